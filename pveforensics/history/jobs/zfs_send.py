"""Finds the failed transfers of syncoid, znapzend, pve-zsync and `zfs send`, and the later runs that succeeded."""

import re
from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct, field

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import for_every_node
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.rulepack.reasons import find_reason_around
from pveforensics.rulepack.unknown_names import KINDS_WITH_SENDER
from pveforensics.timebase import HOUR, MINUTE, Instant

_STARTED, _COMMAND, _FINISHED = "zfs_send.started", "zfs_send.command", "zfs_send.finished"
_FAILED, _RUN_FAILED, _ZSYNC_FAILED = "zfs_send.failed", "zfs_send.run_failed", "pvezsync.job_failed"
_DIVERGED = ("zfs_send.diverged", "replication.divergence", "replication.target_conflict")
_KINDS = (_STARTED, _COMMAND, _FINISHED, _FAILED, _RUN_FAILED, _ZSYNC_FAILED, *_DIVERGED, *KINDS_WITH_SENDER)

_HOW_DIVERGED = {
    "zfs-recv-modified": "modified",
    "zfs-recv-not-match": "other_snapshot",
    "zfs-recv-restore-exists": "other_snapshot",
    "zfs-recv-dest-exists": "exists",
    "zfs-send-no-incsource": "base_missing",
}
"""The signatures that show something other than `no_common`, a target whose snapshots the source does not have."""

_MERE_EFFECTS = ("zfs-send-warning", "zsync-copy-failed")

_SAME_RUN_US = 5 * MINUTE
"""The errors of one transfer, and the transfers of one run to several targets, are at most this far apart."""
_MOST_NAMED = 3
_MOST_HARMLESS_SKIPS = 2

_SOURCE = re.compile(r"\bzfs (?:send|snapshot) (?:-t \S+ |-\S* +|@\S+ )*(?P<name>[\w][^\s@|]*)@")
_TARGET = re.compile(r"\bzfs (?:recv|receive) +(?:-[ox] \S+ +|-\S* +)*(?P<name>[\w][^\s@|;]*)")
_SSH_HOST = re.compile(r"\| *(?:\S*/)?ssh +(?:-[bcFiJlmopS] *\S+ +|-\S+ +)*(?P<name>[\w\[][^\s|]*)")
_DISK = LazyPattern(r"(?:^|/)(?:(?:vm|base)-(?P<vm>\d{3,9})|(?:subvol|basevol)-(?P<ct>\d{3,9}))-[^/]+$")


class _ZfsTransfer(Struct):
    """One attempt to replicate one dataset. `host` is that of the target, and `job` identifies a pve-zsync job."""

    first: Event
    source: str = ""
    target: str = ""
    host: str = ""
    job: str = ""
    errors: list[Event] = field(default_factory=list)
    is_over: bool = False
    """Whether the tool logged the end of the run or went on to another dataset."""

    @property
    def divergence(self) -> Event | None:
        """The first error that shows a diverged target."""
        return next((error for error in self.errors if error.kind in _DIVERGED), None)

    @property
    def at(self) -> Instant | None:
        """The time of the first error, or else of the start."""
        return (self.errors[0] if self.errors else self.first).at

    def fits(self, other: "_ZfsTransfer") -> bool:
        """Return whether both can be about the same dataset and target, as far as their lines name them."""
        pairs = ((self.source, other.source), (self.target, other.target))
        if comparable := [(own, others) for own, others in pairs if own and others]:
            return all(own == others for own, others in comparable)
        # A replica usually has the last name of its source.
        names = {(transfer.target or transfer.source).rpartition("/")[2] for transfer in (self, other)}
        return len(names - {""}) <= 1

    def add(self, other: "_ZfsTransfer") -> None:
        """Merge in what a further line shows."""
        self.source = self.source or other.source
        self.target = self.target or other.target
        self.host = self.host or other.host
        self.job = self.job or other.job
        self.errors += other.errors


class _FailedDataset(Struct):
    """The consecutive failed transfers of one dataset, and the transfer that succeeded after them."""

    transfers: list[_ZfsTransfer]
    worst: _ZfsTransfer
    """The first transfer that shows a diverged target, or else the latest one."""
    success: _ZfsTransfer | None = None

    def add(self, transfer: _ZfsTransfer) -> None:
        """Add a further failed transfer."""
        self.transfers.append(transfer)
        if self.worst.divergence is None:
            self.worst = transfer


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the intervals `send:<dataset>@<n>` diverged and failed.

    Datasets that fail in the same way within an hour, as in a recursive run, share an interval.
    """
    events = [event for event in view.events_of(node, *_KINDS) if event.fields.get("sender") and event.evidence]
    by_writer = group_by_key(((event.program, "" if event.at else event.evidence[0].path), event) for event in events)
    transfers = [transfer for lines in by_writer.values() for transfer in _transfers(lines)]
    transfers.sort(key=lambda transfer: (transfer.at is None, transfer.at.us if transfer.at else 0))
    groups: list[list[_FailedDataset]] = []
    for failure in _failures(view, node, transfers):
        if group := next((group for group in reversed(groups) if _are_alike(group[0], failure)), None):
            group.append(failure)
        else:
            groups.append([failure])
    return (_as_interval(node, group) for group in groups)


def _transfers(events: Iterable[Event]) -> list[_ZfsTransfer]:
    """Group the lines of one program into transfers."""
    transfers: list[_ZfsTransfer] = []
    run: list[_ZfsTransfer] = []
    for event in events:
        if _is_quoted_command(event):
            continue
        line = _read_line(event)
        run = [transfer for transfer in run if _can_continue(transfer, event)]
        if event.kind in (_STARTED, _FINISHED) and transfers:
            transfers[-1].is_over = True
        if event.kind == _FINISHED:
            run = []
        elif known := _transfer_of_line(run, line):
            known.add(line)
        else:
            transfers.append(line)
            run.append(line)
    return transfers


def _is_quoted_command(event: Event) -> bool:
    """Return whether a command line is part of an error of pve-zsync, so that it begins no transfer."""
    return event.kind == _COMMAND and any(text.endswith("COMMAND:") for text in event.evidence[0].before[-1:])


def _can_continue(transfer: _ZfsTransfer, event: Event) -> bool:
    """Return whether a later line can still belong to a transfer. One that has not failed may run for hours."""
    last = transfer.errors[-1].at if transfer.errors else transfer.first.at
    if last is None or event.at is None:
        return event.kind != _COMMAND
    is_running = not transfer.errors and not transfer.is_over
    return event.at.us - last.us <= (24 * HOUR if is_running else _SAME_RUN_US)


def _transfer_of_line(run: Sequence[_ZfsTransfer], line: _ZfsTransfer) -> _ZfsTransfer | None:
    """Return the transfer of the current run that an error belongs to. Any other line begins a new transfer."""
    if not line.errors:
        return None
    if line.first.kind == _RUN_FAILED:
        return next((transfer for transfer in reversed(run) if transfer.errors), None)
    # pve-zsync names its job first, and the command and its errors below that.
    if line.first.kind == _ZSYNC_FAILED:
        return next((transfer for transfer in run[-1:] if not transfer.job and transfer.fits(line)), None)
    return next((transfer for transfer in reversed(run) if transfer.fits(line)), None)


def _read_line(event: Event) -> _ZfsTransfer:
    """Return what one line shows about its transfer."""
    fields = event.fields
    # pve-zsync prints the command two lines above its errors, and syncoid quotes each part of it several times.
    text = " ".join((*event.evidence[0].before[-2:], event.evidence[0].text)) if _is_zsync(event) else ""
    command = re.sub(r"['\"\\]", "", fields.get("command") or text)
    source = fields.get("source") or fields.get("snap", "") or _find(_SOURCE, command)
    named_target = fields.get("target") or fields.get("example") or _find(_TARGET, command)
    is_zfs_error = event.kind in KINDS_WITH_SENDER
    host, target = _split_host((fields.get("dataset", "") if is_zfs_error else "") or named_target)
    host = host or fields.get("host") or _find(_SSH_HOST, command.partition("zfs send")[2])
    return _ZfsTransfer(
        event,
        source="" if source.isdecimal() else _split_host(source)[1],
        target=target,
        host=host.rpartition("@")[2],
        job=f"{fields['name']}/{source}" if event.kind == _ZSYNC_FAILED else "",
        errors=[] if event.kind in (_STARTED, _COMMAND, _FINISHED) else [event],
    )


def _is_zsync(event: Event) -> bool:
    return event.fields["sender"] == "pve-zsync" and event.kind != _ZSYNC_FAILED


def _find(pattern: re.Pattern[str], command: str) -> str:
    found = pattern.search(command)
    return found["name"] if found else ""


def _split_host(name: str) -> tuple[str, str]:
    """Return the host and the dataset of a name such as `root@vault:tank/a@snapshot`, which may lack both ends."""
    found = re.fullmatch(r"(?:(?P<host>(?:[\w.-]+@)?[\w.-]+):)?(?P<dataset>[^@#]*).*", name)
    return (found["host"] or "", found["dataset"]) if found else ("", "")


def _failures(view: TimelineIndex, node: str, transfers: Iterable[_ZfsTransfer]) -> list[_FailedDataset]:
    """Return the series of failed transfers of each dataset."""
    failures: list[_FailedDataset] = []
    unresolved: list[_FailedDataset] = []
    for transfer in transfers:
        earlier = [failure for failure in unresolved if _is_retry(failure.worst, transfer)]
        if transfer.errors and earlier:
            earlier[0].add(transfer)
        elif transfer.errors:
            failures.append(_FailedDataset([transfer], transfer))
            unresolved.append(failures[-1])
        elif earlier and _has_succeeded(view, node, transfer):
            for failure in earlier:
                failure.success = transfer if _is_later_run(failure.transfers[-1], transfer) else None
            unresolved = [failure for failure in unresolved if failure.success is None]
    return [failure for failure in failures if not _is_brief_overlap(failure)]


def _is_brief_overlap(failure: _FailedDataset) -> bool:
    """Return whether only a run or two were skipped because a large transfer was still running."""
    errors = [error for transfer in failure.transfers for error in transfer.errors]
    was_only_busy = all(error.signature == "syncoid.target-busy" for error in errors)
    return was_only_busy and sum(error.count for error in errors) <= _MOST_HARMLESS_SKIPS


def _is_retry(failed: _ZfsTransfer, later: _ZfsTransfer) -> bool:
    """Return whether a transfer repeats a failed one. Any transfer repeats one that failed before naming a dataset."""
    is_other_host = bool(failed.host and later.host) and failed.host != later.host
    if is_other_host or failed.first.fields["sender"] != later.first.fields["sender"] or failed.job != later.job:
        return False
    if not (failed.source or failed.target):
        return not later.errors or not (later.source or later.target or later.divergence)
    return bool(later.source or later.target) and failed.fits(later)


def _is_later_run(failed: _ZfsTransfer, later: _ZfsTransfer) -> bool:
    """Return whether a transfer is not merely one to a second target, which older versions of syncoid do not name."""
    if failed.at is None or later.at is None:
        return False
    return bool(failed.target and later.target) or later.at.us - failed.at.us > _SAME_RUN_US


def _has_succeeded(view: TimelineIndex, node: str, transfer: _ZfsTransfer) -> bool:
    """Return whether a transfer without errors is over. The tools log no success, so a log that continues must do."""
    last_sign = view.last_sign(node)
    if transfer.first.kind != _STARTED or transfer.at is None or last_sign is None:
        return False
    return transfer.is_over or last_sign.us - transfer.at.us > _SAME_RUN_US


def _are_alike(one: _FailedDataset, other: _FailedDataset) -> bool:
    """Return whether two datasets began to fail together, in the same way, and are both fixed or both not."""

    def traits(failure: _FailedDataset) -> tuple[object, ...]:
        worst = failure.worst
        return worst.first.fields["sender"], bool(worst.job), worst.host, _how(worst), failure.success is None

    start, other_start = one.transfers[0].at, other.transfers[0].at
    is_together = abs(start.us - other_start.us) <= HOUR if start and other_start else start is other_start
    return is_together and traits(one) == traits(other)


def _how(transfer: _ZfsTransfer) -> str:
    """Return how the target of a transfer has diverged, or "" if it failed for another reason."""
    return _HOW_DIVERGED.get(transfer.divergence.signature, "no_common") if transfer.divergence else ""


def _as_interval(node: str, group: Sequence[_FailedDataset]) -> Interval:
    """Return the interval of datasets that failed alike."""
    transfers = [failure.worst for failure in group]
    first = transfers[0]
    successes = [failure.success.first for failure in group if failure.success]
    recovery = sorted(successes, key=lambda event: event.at.us if event.at else 0)[-1:]
    proofs = [transfer.divergence or transfer.errors[0] for transfer in transfers[:_MOST_NAMED]]
    cited = (*proofs, *first.errors[:4], *group[-1].transfers[-1].errors[-1:], *recovery)
    return Interval(
        f"send:{first.source or first.target or 'unknown'}@{node}",
        "diverged" if first.divergence else "failed",
        group[0].transfers[0].at,
        recovery[0].at if recovery else None,
        {**_describe(transfers), "closed_by": ClosedBy.SUCCEEDED if recovery else ClosedBy.NOTHING},
        distinct_lines(*(event.evidence[0] for event in cited)),
    )


def _describe(transfers: Sequence[_ZfsTransfer]) -> dict[str, str]:
    """Return the fields of an interval.

    `target` is that of the first dataset. `replica` names the target of a single dataset with its host, and `replicas`
    those of several.
    """
    first = transfers[0]
    prefix = f"{first.host}:" if first.host else ""
    replicas = [prefix + transfer.target for transfer in transfers if transfer.target]
    is_single = len(transfers) == 1
    return {
        "tool": first.first.fields["sender"],
        "jobs": " ".join(dict.fromkeys(transfer.job for transfer in transfers if transfer.job)),
        "how": _how(first),
        "error": _error_of(first),
        "target": first.target,
        "host": first.host,
        "datasets": _list_names(transfer.source for transfer in transfers),
        "replica": _list_names(replicas) if is_single else "",
        "replicas": "" if is_single else _list_names(replicas),
        "guests": " ".join(dict.fromkeys(filter(None, map(_guest_of, transfers)))),
    }


def _list_names(names: Iterable[str]) -> str:
    """Return the first few names, and the number of the others."""
    distinct = sorted(set(filter(None, names)))
    others = len(distinct) - _MOST_NAMED
    return ", ".join(distinct[:_MOST_NAMED]) + (f" and {others} more" if others > 0 else "")


def _guest_of(transfer: _ZfsTransfer) -> str:
    disk = _DISK.search(transfer.source) or _DISK.search(transfer.target)
    return f"{disk.lastgroup}:{disk[disk.lastgroup]}" if disk and disk.lastgroup else ""


def _error_of(transfer: _ZfsTransfer) -> str:
    """Return why a transfer failed. A sender that reports a broken pipe only shows that the receiver has failed."""
    for error in transfer.errors:
        line = error.evidence[0]
        if error.kind in KINDS_WITH_SENDER and error.signature not in _MERE_EFFECTS and line.match:
            return line.text[line.match[0] :].strip()
    stated = next(
        (error.fields["reason"] for error in transfer.errors if error.kind == _FAILED and "reason" in error.fields), ""
    )
    nearby = find_reason_around(error.evidence[0] for error in transfer.errors).text
    # The failed command and the tool's own message say less than a line next to them, such as an error of SSH.
    is_other_message = bool(nearby) and "zfs send" not in nearby and not (stated and stated in nearby)
    return nearby if is_other_message else stated
