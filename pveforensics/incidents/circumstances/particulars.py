"""Finds the particulars of an incident: the object behind it, and why it lasted or cannot be dated."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.holdups import Holdup
from pveforensics.incidents.causes.root_cause import RootCause
from pveforensics.incidents.circumstances.state_lines import lines_of_start
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import CauseBasis, Change, Criticality, Evidence, Finding, GoodBackup, GuestOutage
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import DAY, HOUR, MINUTE, Instant, Meaning

_NEW_KERNEL_US = 2 * DAY
"""For this long after its first boot, a kernel is worth naming beside a crash."""
_WIDE_GAP_US = HOUR // 2
_CRASHES = ("unclean_boot", "kernel_crash")


class CronRun(NamedTuple):
    """The command or script that cron ran just before some guests were stopped."""

    node: str
    command: str
    guests: tuple[str, ...]
    is_proven: bool
    """Whether the line of cron has the very command of the stop. The log does not show what a script ran."""


class NewKernel(NamedTuple):
    """The first boot of a node with another kernel, and the installation of that kernel if it is logged."""

    boot: Change
    installation: Change | None


class StorageServer(NamedTuple):
    """The address or name of the one server on which the storages of a failure are."""

    address: str
    storages: tuple[str, ...]
    evidence: Sequence[Evidence]
    """The lines that configure it."""


class UnmanagedGuest(NamedTuple):
    """A guest that was no HA resource when its node failed, with the lines that show this."""

    guest: str
    node: str
    evidence: Sequence[Evidence]


class SilentPeriod(NamedTuple):
    """The time without any line in which a node went down."""

    crash: Finding
    last_line: Instant
    booted: Instant


class InterruptedBackup(NamedTuple):
    """The backup of a guest that was running when its node went down, with the next one that succeeded."""

    abort: Finding
    guest: str
    repeat: GoodBackup | None


class Particulars(NamedTuple):
    """What the bundle shows of an incident beyond its findings. Most incidents have none of it."""

    cron_run: CronRun | None = None
    new_kernels: Sequence[NewKernel] = ()
    server: StorageServer | None = None
    lost_qdevice: Finding | None = None
    """The loss of the QDevice by the node that was waiting for quorum."""
    unmanaged: Sequence[UnmanagedGuest] = ()
    """The guests that waited for their node, while HA recovered others."""
    silence: SilentPeriod | None = None
    interrupted_backups: Sequence[InterruptedBackup] = ()
    repeated_backups: Mapping[str, GoodBackup] = {}
    """The next successful backup of each guest whose backup hung."""


def find_particulars(index: CaseIndex, view: IncidentView, cause: RootCause, holdup: Holdup | None) -> Particulars:
    """Return the particulars of one incident."""
    return Particulars(
        cron_run=_find_cron_run(index, view),
        new_kernels=list(_find_new_kernels(index, view, cause)),
        server=_find_server(index, cause.finding),
        lost_qdevice=_find_lost_qdevice(index, holdup),
        unmanaged=list(_find_unmanaged(index, view)),
        silence=_find_silence(index, view),
        interrupted_backups=list(_find_interrupted_backups(index, view)),
        repeated_backups=dict(_find_repeated_backups(index, view)),
    )


def _find_interrupted_backups(index: CaseIndex, view: IncidentView) -> Iterator[InterruptedBackup]:
    """Yield the backups that the end of a node cut off, unless one of them is the main failure."""
    for abort in (problem for problem in view.problems if problem.start and problem not in view.group):
        for run in (match.first.fields for match in abort.facts):
            if run.get("how") != "node_down" or not run.get("interrupted"):
                continue
            yield InterruptedBackup(abort, run["interrupted"], _next_backup(index, run["interrupted"], abort))


def _find_repeated_backups(index: CaseIndex, view: IncidentView) -> Iterator[tuple[str, GoodBackup]]:
    """Yield the backups that made up for those which had hung on an offline storage, unless a crash cut them off."""
    interrupted = {backup.guest for backup in _find_interrupted_backups(index, view)}
    for failure in view.problems:
        hung = (match.first.fields["backing_up"] for match in failure.facts if match.first.fields.get("hung_backup"))
        for guest in hung:
            if failure.start and guest not in interrupted and (repeat := _next_backup(index, guest, failure)):
                yield guest, repeat


def _next_backup(index: CaseIndex, guest: str, failure: Finding) -> GoodBackup | None:
    own = (backup for backup in index.case.history.backups if backup.vmid == guest.partition(":")[2])
    return next((backup for backup in own if backup.at.us > start_us(failure)), None)


def _find_cron_run(index: CaseIndex, view: IncidentView) -> CronRun | None:
    """Return the run of cron before the first of the stops that are the main failure."""
    stops = [stop for stop in view.group if stop.class_ == "guest_stopped"]
    runs = [
        run
        for stop in stops
        for node in stop.nodes
        for run in index.intervals(f"cron:{node}", "before_stop")
        if run.fields["guest"] in stop.guests and _is_near(run.end, stop.start)
    ]
    first = min(runs, key=lambda run: run.start.us if run.start else 0, default=None)
    if first is None or first.start is None:
        return None
    guests = tuple(run.fields["guest"] for run in runs if run.evidence == first.evidence)
    node = first.subject.removeprefix("cron:")
    return CronRun(node, first.fields["command"], guests, bool(first.fields["is_proven"]))


def _is_near(one: Instant | None, other: Instant | None) -> bool:
    return one is not None and other is not None and abs(one.us - other.us) <= MINUTE


def _find_new_kernels(index: CaseIndex, view: IncidentView, cause: RootCause) -> Iterator[NewKernel]:
    """Yield the kernels that were new when a node crashed for no other reason."""
    head = view.head
    is_open_crash = head.class_ in _CRASHES and cause.basis in (CauseBasis.UNKNOWN, CauseBasis.WEIGHED)
    if not (is_open_crash or cause.finding.class_ == "kernel_crash"):
        return
    changes = [change for change in index.case.history.changes if change.kind == "kernel"]
    for boot in (change for change in changes if change.subject == "boot:kernel"):
        ends = (end for end in view.group if boot.node in end.nodes)
        if any(_was_new_at(index, boot, end) for end in ends):
            yield NewKernel(boot, _find_installation(changes, boot))


def _was_new_at(index: CaseIndex, boot: Change, crash: Finding) -> bool:
    """Return whether a node was still running the kernel of a recent first boot when it crashed."""
    crashed = crash.start or index.time_of_node_end(crash)
    if boot.at is None or crashed is None or (boot.reverted_at and boot.reverted_at < crashed):
        return False
    return 0 < crashed.us - boot.at.us <= _NEW_KERNEL_US


def _find_installation(changes: Sequence[Change], boot: Change) -> Change | None:
    packages = (change for change in changes if change.subject == "package:kernel")
    installed = (change for change in packages if (change.node, change.new) == (boot.node, boot.new))
    earlier = [change for change in installed if change.at and boot.at and change.at < boot.at]
    return earlier[-1] if earlier else None


def _find_server(index: CaseIndex, failure: Finding) -> StorageServer | None:
    """Return the server of the storages that were offline, unless a line says why they were."""
    if failure.rule != "storage-offline" or failure.headline.because or not failure.nodes:
        return None
    if any(match.first.fields.get(name) for match in failure.facts for name in ("lost_server", "hung_backup")):
        return None  # Its finding or its story names the server already.
    dependencies = index.case.history.dependencies
    storages = [Resource(ResourceKind.STORAGE, name, failure.nodes[0]) for name in failure.storages]
    servers = set()
    for storage in storages:
        needs = dependencies.needs_of(storage, failure.start)
        servers.add(tuple(need.name for need in needs if need.kind is ResourceKind.SERVER))
    addresses = servers.pop() if len(servers) == 1 else ()
    if len(addresses) != 1:
        return None
    return StorageServer(addresses[0], failure.storages, _lines_of_settings(index, storages))


def _lines_of_settings(index: CaseIndex, storages: Sequence[Resource]) -> tuple[Evidence, ...]:
    states = map(index.case.history.dependencies.state_of, storages)
    return distinct_lines(*(requirement.evidence for state in states for requirement in state.requirements))


def _find_lost_qdevice(index: CaseIndex, holdup: Holdup | None) -> Finding | None:
    """Return the loss of the QDevice during a wait for quorum. The first attempts after any boot can fail."""
    if holdup is None or holdup.obstacle.class_ != "quorum_loss":
        return None
    regained = holdup.obstacle.end or holdup.until
    for loss in index.findings_of_rules(["qdevice-lost"]):
        is_of_node = holdup.node in loss.nodes and loss.criticality is not Criticality.INFO
        has_begun = loss.start is not None and loss.start < regained
        if is_of_node and has_begun and (loss.end is None or loss.end > holdup.booted):
            return loss
    return None


def _find_unmanaged(index: CaseIndex, view: IncidentView) -> Iterator[UnmanagedGuest]:
    """Yield the guests outside HA that came back on their own node, after HA had started its guests elsewhere."""
    stops = [down for down in index.outages_in(view.incident.id) if not down.planned and down.down_to]
    failovers = [down for down in stops if down.recovered_to and not down.was_moved_by_hand]
    for down in stops:
        states = index.intervals(f"failover:{down.guest}", "unmanaged")
        state = next((state for state in states if state.start == down.interval.start), None)
        is_at_home = down.node_after == down.node_before
        if state and is_at_home and any(_has_overtaken(failover, down) for failover in failovers):
            # No line of the HA configuration shows what it lacks, so the late start goes first.
            late_start = lines_of_start(index, down.guest, down.down_to)[:1] if down.down_to else []
            yield UnmanagedGuest(down.guest, down.node_before, [*late_start, *state.evidence])


def _has_overtaken(failover: GuestOutage, down: GuestOutage) -> bool:
    """Return whether HA restarted one guest well before another one that had gone down with the same node."""
    is_of_same_failure = failover.node_before == down.node_before and _is_near(failover.down_from, down.down_from)
    if not is_of_same_failure or failover.down_to is None or down.down_to is None:
        return False
    return down.down_to.us - failover.down_to.us > MINUTE


def _find_silence(index: CaseIndex, view: IncidentView) -> SilentPeriod | None:
    """Return the long gap in the log of the one node that crashed, if nothing else dates the crash."""
    crash = view.head
    if crash.class_ != "unclean_boot" or len(view.group) > 1 or crash.start is None or crash.end is None:
        return None
    is_only_bound = crash.start.meaning is Meaning.LAST_LINE and crash.nodes[0] in index.log_ends
    is_wide = crash.end.us - crash.start.us >= _WIDE_GAP_US
    return SilentPeriod(crash, crash.start, crash.end) if is_only_bound and is_wide else None
