"""Finds what ended each backup failure: the next good backup of its guest, or the removal of that guest."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.backups.good_backups import good_backups_of
from pveforensics.history.backups.guest_lives import last_removal
from pveforensics.history.backups.runs import runs_of_node
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.timebase import SECOND, Instant

_Success = tuple[Instant, tuple[Evidence, ...]]


def find_repeated_backups(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `worked:<thing>` again for `backup:<guest>[:<storage>]`, and for `backups@<n>` if no guest is known."""
    failures = [interval for interval in intervals if _is_backup_failure(interval)]
    of_guests = group_by_key(
        ((guest, failure.fields["target"]), failure)
        for failure in failures
        for guest in failure.fields["guest"].split()
    )
    for (guest, storage), own in of_guests.items():
        thing = ":".join(filter(None, ("backup", guest, storage)))
        yield from _first_after_each(thing, own, _successes_of_guest(view, guest.partition(":")[2], storage))
    of_nodes = group_by_key((failure.node, failure) for failure in failures if not failure.fields["guest"])
    for node, own in of_nodes.items():
        jobs = (run for run in runs_of_node(view, node) if run.task.has_succeeded and not run.task.tid)
        yield from _first_after_each(
            f"backups@{node}", own, [(run.task.end or run.start, run.task.evidence) for run in jobs]
        )


def _is_backup_failure(interval: Interval) -> bool:
    if interval.state == "failed":
        return interval.fields.get("how") == "backup"
    return interval.state == "aborted" and interval.subject.startswith("backup:")


def _successes_of_guest(view: TimelineIndex, vmid: str, storage: str) -> list[_Success]:
    backups = [backup for backup in good_backups_of(view, vmid, storage) if not backup.has_later_error]
    # A task log repeats a backup of the journal, but only with its start.
    last_end_us = max((backup.end.us for backup in backups if backup.end), default=0)
    successes = [
        (backup.end or backup.at, backup.evidence) for backup in backups if backup.end or backup.at.us > last_end_us
    ]
    removal = last_removal(view, vmid)
    if removal is not None and removal.end is not None:
        successes.append((removal.end, removal.evidence))
    return successes


def _first_after_each(thing: str, failures: Sequence[Interval], successes: Sequence[_Success]) -> Iterator[Interval]:
    ordered = sorted(successes, key=lambda success: success[0].us)
    times_us = [at.us - at.error_us for at, _ in ordered]
    ends = filter(None, (failure.end or failure.start for failure in failures))
    # The last success is always included, because a failure can cite lines from after its end.
    positions = {len(ordered) - 1, *(bisect_right(times_us, end.us + SECOND) for end in ends)}
    for position, (at, lines) in enumerate(ordered):
        if position in positions:
            yield Interval(f"worked:{thing}", "again", at, at, evidence=lines[:1])
