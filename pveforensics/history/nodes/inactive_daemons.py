"""Finds the daemons that were not running although they had not failed: they were stopped, or a boot left them out."""

from collections.abc import Iterator

from pveforensics.history.episodes import is_stopping
from pveforensics.history.nodes.daemon_stops import (
    DAEMONS,
    LONGEST_RESTART_S,
    OWN_STARTS,
    STARTED,
    STARTING,
    DatedEvent,
    all_lines_of_daemons,
    daemon_stops,
    find_next_start,
    lines_of_daemons,
    own_lines,
)
from pveforensics.index.by_node import boot_end_after, for_every_node
from pveforensics.index.corosync_runs import UNREACHABLE
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, ClosedBy, Event, Interval
from pveforensics.setup.service_table import COROSYNC, PMXCFS
from pveforensics.timebase import FOREVER_US, Instant

_UNITS = tuple(unit for unit in DAEMONS if unit != PMXCFS)
"""The clients of pmxcfs log its absence, so it has states of its own."""
_PAUSED_FOR_MAINTENANCE = ("pvescheduler", "qmeventd", "pve-ha-crm", "pve-ha-lrm")
"""Nobody waits for these. A stop that has ended is planned work, and what failed in it has findings of its own."""
_CLOSED_BY_KIND = {**dict.fromkeys((STARTED, *OWN_STARTS), ClosedBy.STARTED), STARTING: ClosedBy.LAST_MESSAGE}


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `service:<unit>@<n>` inactive. Its field `how` is `stopped` or `not_started`."""
    for stop in daemon_stops(view, node):
        if stop.unit in _UNITS and not stop.is_restart and not is_stopping(view, node, stop.requested):
            yield from _until_start(view, stop.unit, "stopped", (stop.stopped, stop.line), stop.start)
    for boot in view.boots_of(node):
        yield from _left_out_by(view, boot)


def find_startup_without(view: TimelineIndex, boot: Boot, unit: str) -> DatedEvent | None:
    """Return the completion of a boot that did not try to start a daemon. systemd logs nothing about a disabled unit."""
    if boot.start is None:
        return None
    for completed, target in view.events_between(boot.node, boot.start.us, _end_us(boot), "boot_target_multiuser")[:1]:
        tried = lines_of_daemons(view, boot.node, boot.start.us, completed.us)
        # A log that lacks the starts of most daemons has lost lines, as when journald drops a burst.
        has_most_starts = 2 * len(tried.keys() & DAEMONS) > len(DAEMONS)
        if unit not in tried and has_most_starts and view.covered(boot.node, boot.start, completed):
            return completed, target
    return None


def _end_us(boot: Boot) -> int:
    return boot.end.us if boot.end else FOREVER_US


def _left_out_by(view: TimelineIndex, boot: Boot) -> Iterator[Interval]:
    for unit in (*_UNITS, COROSYNC):
        startup = find_startup_without(view, boot, unit)
        if startup is None or not _is_meant_to_run(view, boot, unit, startup[0]):
            continue
        later = lines_of_daemons(view, boot.node, startup[0].us, _end_us(boot))[unit]
        if not _has_run_before(view, boot, unit, next(iter(later), None)):
            yield from _until_start(view, unit, "not_started", startup, find_next_start(later))


def _is_meant_to_run(view: TimelineIndex, boot: Boot, unit: str, completed: Instant) -> bool:
    """Return False for corosync unless pmxcfs waits for it, and for a daemon that may not have been installed yet."""
    if unit == COROSYNC:
        return boot.start is not None and view.times_of(boot.node, UNREACHABLE).any_between(boot.start.us, completed.us)
    return any(at.us <= _end_us(boot) for at, _ in all_lines_of_daemons(view, boot.node)[unit][:1])


def _has_run_before(view: TimelineIndex, boot: Boot, unit: str, first: DatedEvent | None) -> bool:
    """Return whether a daemon was running before the first line on its unit, so that only its start is not in the log."""
    if first is not None and first[1].kind == "service.stopped":
        return True
    # A daemon logs its first lines before systemd reports its start.
    until_us = first[0].plus(-LONGEST_RESTART_S).us if first else _end_us(boot)
    return boot.start is not None and bool(own_lines(view, boot.node, unit).between(boot.start.us, until_us))


def _until_start(
    view: TimelineIndex, unit: str, how: str, beginning: DatedEvent, start: DatedEvent | None
) -> Iterator[Interval]:
    """Yield the state until the start of a daemon or the end of its boot, if the log would show an earlier start."""
    since, line = beginning
    node = line.node
    end = start[0] if start else boot_end_after(view, node, since)
    logged_until = next((last for first, last in view.whole_coverage(node) if first <= since <= last), None)
    if logged_until is None or (start and start[0] > logged_until):
        return
    if (end or logged_until).seconds_since(since) <= LONGEST_RESTART_S:
        return
    fields = {"unit": unit, "how": how, "closed_by": _closed_by(start[1] if start else None, end)}
    if how == "stopped" and end is not None and unit in _PAUSED_FOR_MAINTENANCE:
        fields["maintenance"] = "yes"
    lines = (*line.evidence[:1], *(start[1].evidence[:1] if start else ()))
    yield Interval(f"service:{unit}@{node}", "inactive", since, end, fields, lines)


def _closed_by(start: Event | None, end: Instant | None) -> ClosedBy:
    if start is None:
        return ClosedBy.BOOT_END if end else ClosedBy.NOTHING
    return _CLOSED_BY_KIND.get(start.kind, ClosedBy.AGAIN)
