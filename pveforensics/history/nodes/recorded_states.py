"""The hangs, pauses and changes of the packet filter that the recorder saw, without those that are routine."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.episodes import is_due_to_shutdown, is_starting
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.history.nodes.states import state_at
from pveforensics.history.storage.named_storages import unmounted_path
from pveforensics.index.by_node import remembered
from pveforensics.index.recorded import RecordedLine, RecordedPeriod, recorded_periods
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import without_port
from pveforensics.sources.task_types import PAUSING_TASKS
from pveforensics.timebase import SECOND, Instant

_SHORTEST_US = 30 * SECOND
"""A busy storage, a restart of a service and the end of a migration all pass within this time."""
_NEAR_US = 30 * SECOND
_FAULTY_GUESTS = ("io-error", "internal-error", "guest-panicked", "signaled")
_HALTED_GUESTS = ("paused", "frozen")
"""Backups, snapshots and migrations halt a guest on purpose, and hold its lock meanwhile."""
_POWERED_OFF = "shutdown"
"""QEMU keeps running after its guest has powered off, until qmeventd ends it."""
_ASLEEP = "suspended"
_STILL_HALTED = (*_FAULTY_GUESTS, *_HALTED_GUESTS, _ASLEEP, "unknown")
_FAILED_STORAGES = ("hung", "failing")
_UNMOUNT_US = 10 * SECOND
"""The recorder probes what it finds at a path within this time."""
_ADDRESS = LazyPattern(r"[\d.]+|.*:.*")
_WORKING_STATES = ("responding", "running", "attached", "loaded")
_GUEST_PORT = LazyPattern(r"(?:tap|veth|fwpr)(\d+)[ip]\d+")


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the states `recorded.service`, `recorded.storage` and `recorded.guest`, and `recorded.running`."""
    for node in view.nodes:
        periods = recorded_periods(view, node)
        runs = [period for period in periods["service"] if period.first.name == "recorder"]
        if runs and runs[-1].end is None:
            yield Interval(f"recorded:recorder@{node}", "running", runs[-1].first.at, None, {}, runs[-1].first.evidence)
        targets = SpanIndex(periods["target"], lambda period: (period.first.at.us, period.until_us))
        for period in (each for kind in ("service", "storage", "guest") for each in _failures(view, node, kind)):
            if _has_lasted(view, period):
                is_storage = period.first.kind == "storage"
                yield _as_state(period, _fields_of_storage(view, period, targets) if is_storage else {})


def _failures(view: TimelineIndex, node: str, kind: str) -> Iterator[RecordedPeriod]:
    """Yield each failure as one period, however often its state changed before it was over."""
    return (_join(view, series) for series in _failure_series(view, node, kind))


def _failure_series(view: TimelineIndex, node: str, kind: str) -> list[list[RecordedPeriod]]:
    found: list[list[RecordedPeriod]] = []
    latest: dict[str, list[RecordedPeriod]] = {}
    for period in recorded_periods(view, node)[kind]:
        series = latest.get(period.first.name)
        if series and series[-1].following is period.first and _prolongs(series, period.first):
            series.append(period)
        elif _is_failure(view, period):
            found.append([period])
            latest[period.first.name] = found[-1]
    return found


def _prolongs(series: Sequence[RecordedPeriod], line: RecordedLine) -> bool:
    if line.kind == "guest":
        return line.state in (series[0].first.state, *_STILL_HALTED)
    if line.kind != "storage":
        return False
    if line.state == "flapping":
        # Each call on a soft mount waits and then fails. Any other storage flaps because it works now and then.
        return len(series) > 1 or "error" in line.fields
    return line.state in (*_FAILED_STORAGES, "unmounted")


def _join(view: TimelineIndex, series: Sequence[RecordedPeriod]) -> RecordedPeriod:
    last = series[-1]
    if last.first.state == "unknown" and last.following is None:
        last = series[-2]  # Nothing shows that the failure has lasted.
    following = last.following or (last.first if last.first.state == "unmounted" else None)
    if following and following.kind == "storage" and _is_of_parent_mount(view, last.node, following):
        following = following._replace(state="unmounted", evidence=())
    return replace(last, first=series[0].first, previous=series[0].previous, following=following)


def _is_of_parent_mount(view: TimelineIndex, node: str, line: RecordedLine) -> bool:
    """Return whether a directory responded because it was unmounted. The recorder of 0.6.0 then probed its parent."""
    storage = setup_of(view).storages(line.at).or_else({}).get(line.name)
    if storage is None or storage.type != "dir" or "unmounted" in (line.state, line.fields.get("was")):
        return False
    near = (line.at.us - _UNMOUNT_US, line.at.us + _UNMOUNT_US)
    unmounts = view.events_between(node, *near, "filesystem.unmounted", "storage.unmounted")
    return any(f"{storage.options.get('path')}/".startswith(f"{unmounted_path(event)}/") for _, event in unmounts)


def track_detached_ports(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `recorded.port` for each period in which the only port of a guest was not in its bridge."""
    for node in view.nodes:
        of_guests = ((_GUEST_PORT.fullmatch(each.first.name), each) for each in recorded_periods(view, node)["port"])
        for vmid, periods in group_by_key((port[1], period) for port, period in of_guests if port).items():
            guest = setup_of(view).id_of(vmid)
            if guest and len({period.first.name for period in periods}) == 1:
                detached = (period for period in periods if period.first.state == "detached")
                yield from (_as_state(each, {"name": guest}) for each in detached if _has_lasted(view, each))


def _as_state(period: RecordedPeriod, fields: dict[str, str]) -> Interval:
    line = period.first
    described = {"name": line.name, "how": line.state, "closed_by": _closed_by(period), **fields}
    lines = (*line.evidence, *(period.following.evidence if period.following else ()))
    return Interval(f"recorded:{line.name}@{period.node}", line.kind, line.at, period.end, described, lines)


def _has_lasted(view: TimelineIndex, period: RecordedPeriod) -> bool:
    """Return whether the recorder saw a state begin, which was neither brief nor part of a shutdown."""
    is_long = period.until_us - period.first.at.us >= _SHORTEST_US
    return period.is_change and is_long and not is_due_to_shutdown(view, period.node, period.first.at)


def _is_failure(view: TimelineIndex, period: RecordedPeriod) -> bool:
    line = period.first
    if line.kind != "guest":
        # The log of a unit shows better why it refuses connections, and whether that was planned.
        return line.state == "hung" or (line.kind == "storage" and line.state == "failing")
    if line.state == _POWERED_OFF:
        return "lock" not in line.fields  # qmeventd keeps the process of a VM until its backup is complete.
    if line.state == _ASLEEP:
        return _was_running(period) and _should_run(view, period)
    if line.state not in _HALTED_GUESTS:
        return line.state in _FAULTY_GUESTS
    requests = requests_between(view, line.name, line.at.us - _NEAR_US, line.at.us + _NEAR_US)
    is_requested = any(request.type in PAUSING_TASKS for request in requests)
    return _was_running(period) and "lock" not in line.fields and not is_requested


def _was_running(period: RecordedPeriod) -> bool:
    """Return whether the last known state of a guest was `running`. A slow pvestatd leaves it unknown for a while."""
    while period.previous and period.first.fields.get("was") == "unknown":
        period = period.previous
    return period.first.fields.get("was") == "running"


def _should_run(view: TimelineIndex, period: RecordedPeriod) -> bool:
    """Return whether a guest is meant to be always on. A desktop may well go to sleep."""
    guest, at = period.first.name, period.first.at
    return bool(starts_at_boot(view, guest, period.node, at) or setup_of(view).ha_resource(guest, at).value)


def _closed_by(period: RecordedPeriod) -> ClosedBy:
    """Return how a failure ended. Only a state in which the subject works is a recovery."""
    if period.end is None or period.following is None or period.following.state in _WORKING_STATES:
        return period.closed_by
    return ClosedBy.STOPPED


def _fields_of_storage(view: TimelineIndex, hang: RecordedPeriod, targets: SpanIndex[RecordedPeriod]) -> dict[str, str]:
    """Return what the pings showed of the server of a storage once it was hanging, and how it was `left`."""
    lines = (target.first for target in targets.around(hang.first.at.plus(15)))
    pinged = (line for line in lines if serves_storage(view, line, hang.first.name))
    fields = next(({"server": line.name, "pings": line.state} for line in pinged), {})
    is_unmounted = hang.following is not None and hang.following.state == "unmounted"
    return {**fields, "left": "unmounted"} if is_unmounted else fields


def serves_storage(view: TimelineIndex, target: RecordedLine, name: str) -> bool | None:
    """Return whether a pinged address is that of a storage, or None if the bundle does not show that."""
    if name in target.fields.get("storages", "").split(","):
        return True
    storage = setup_of(view).storages(target.at).or_else({}).get(name)
    if storage is None:
        return None
    servers = list(map(without_port, storage.servers))
    if target.name in servers:
        return True
    return False if all(map(_ADDRESS.fullmatch, servers)) else None


@remembered
def _storage_hangs(view: TimelineIndex, node: str) -> SpanIndex[RecordedPeriod]:
    failures = _failure_series(view, node, "storage")
    hangs = (_join(view, series) for series in failures if any(period.first.state == "hung" for period in series))
    return SpanIndex(hangs, lambda period: (period.first.at.us, period.until_us))


def recorded_hangs(view: TimelineIndex, node: str, storage: str, first: Instant, last: Instant) -> list[RecordedPeriod]:
    """Return the hangs of a storage that pvestatd can have reported in a period. It notices an end with a delay."""
    hangs = _storage_hangs(view, node).touching(first.us - _NEAR_US, last.us)
    return [hang for hang in hangs if hang.first.name == storage]


@remembered
def _stale_mounts(view: TimelineIndex, node: str) -> SpanIndex[RecordedPeriod]:
    periods = recorded_periods(view, node)["storage"]
    stale = (period for period in periods if period.first.fields.get("error") == "ESTALE")
    return SpanIndex(stale, lambda period: (period.first.at.us, period.until_us))


def has_recorded_stale_handle(view: TimelineIndex, node: str, storage: str, at: Instant) -> bool:
    """Return whether the recorder found the mount of a storage stale at a time, give or take one of its rounds."""
    return any(period.first.name == storage for period in _stale_mounts(view, node).around(at, _NEAR_US))


def track_filter_changes(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `recorded.filter` for each change of the packet filter with which the node lost a connection.

    Filters change for many harmless reasons, so a change counts only if undoing it ended the loss, or if both last.
    """
    for node in view.nodes:
        changes = [period for period in recorded_periods(view, node)["filter"] if period.is_change]
        losses = (state for state in intervals if state.node == node and _is_lost_connection(view, state))
        by_start = SpanIndex(losses if changes else (), lambda state: span_of_times(state.start))
        for change in (change for change in changes if change.first.state == "loaded"):
            # A large rule set is listed rarely, so the loss can be logged first.
            followed = by_start.around(change.first.at, _NEAR_US)
            has_other_cause = any(loss.fields.get("fault", "silent") != "silent" for loss in followed)
            if not has_other_cause and any(_lasts_as_long(view, change, loss.end) for loss in followed):
                yield _as_state(change, {})


def _is_lost_connection(view: TimelineIndex, state: Interval) -> bool:
    if state.start is None:
        return False
    if state.qualified_state == "link.down":
        return state_at(view, state.link[1], state.start.plus(15)).is_alive
    return state.qualified_state in ("recorded.path", "recorded.storage", "qdevice.lost")


def _lasts_as_long(view: TimelineIndex, change: RecordedPeriod, loss_end: Instant | None) -> bool:
    if change.end is None or loss_end is None:
        # pve-firewall loads its rules after each boot.
        return change.end is loss_end and not is_starting(view, change.node, change.first.at)
    return abs(loss_end.us - change.end.us) <= _NEAR_US
