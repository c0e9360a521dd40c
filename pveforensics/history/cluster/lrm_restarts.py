"""Finds restarts of an LRM that did not finish while its node kept running. HA freezes the node's guests meanwhile."""

from collections.abc import Iterator, Mapping

from pveforensics.history.cluster.ha_daemons import is_lrm_line
from pveforensics.history.cluster.ha_dumps import nodes_of_services
from pveforensics.history.guests.guest_changes import GuestChange, changes_by_guest, guest_changes
from pveforensics.history.guests.moves import find_stays
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, ClosedBy, Event, Evidence, Interval
from pveforensics.timebase import FOREVER_US, MINUTE, Instant

_RESTART_S = 1200.0
"""An LRM restarts within a minute after its last task has ended. This leaves a wide margin."""
_TASK_S = 7200.0
"""A task that the LRM waits for, such as a migration, can take this long without being stuck."""
_FREEZE_US = 2 * MINUTE
"""The master freezes or unfreezes the guests of a node within this time after its LRM has changed its mode."""
_EXITS = ("ha_watchdog_disarmed", "ha_daemon_stopped", "lrm_exit_without_lock")
_STARTS = ("ha_daemon_started", "lrm_status_changed", "ha_watchdog_armed")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `ha:<n>` restart_stalled, whose `stage` is `exit` if the old LRM hung and `start` if no new one started."""
    rows = (row for dump in view.dumps("ha_status") for row in dump.rows)
    listed = {view.resolve(row["name"]) for row in rows if row["type"] == "lrm"}
    return tuple(stall for node in sorted({*view.nodes, *listed}) for stall in _stalls_of(view, node))


def _stalls_of(view: TimelineIndex, node: str) -> list[Interval]:
    requests = [(at, event.evidence[:1]) for at, event in view.dated_events(node, "lrm_service_restart")]
    stalls = []
    for at, lines in requests or _request_shown_by_master(view, node):
        stall = _hung_exit(view, node, at, lines) or _missing_start(view, node, at, lines)
        if stall is not None:
            stalls.append(stall)
    return stalls


def _request_shown_by_master(view: TimelineIndex, node: str) -> list[tuple[Instant, tuple[Evidence, ...]]]:
    """Return when the master froze the guests of a node whose LRM is listed in restart mode."""
    if not any(status == "restart mode" for _, status, _ in _listings(view, node)):
        return []
    homes = nodes_of_services(view)
    freezes = [change for change in guest_changes(view) if change.to == "freeze" and homes.get(change.guest) == node]
    return [(freeze.at, freeze.evidence[:1]) for freeze in freezes[-1:]]


def _hung_exit(view: TimelineIndex, node: str, requested: Instant, lines: tuple[Evidence, ...]) -> Interval | None:
    """Return the period in which an LRM that was asked to restart did not exit, if that is too long."""
    end, closed_by = _end_of_wait(view, node, requested, *_EXITS, *_STARTS)
    idle_since = _end_of_tasks(view, node, requested, end)
    due = idle_since.plus(_RESTART_S) if idle_since else requested.plus(_TASK_S)
    if end is not None and end.us < due.us:
        return None
    listed = [listing for listing in _listings(view, node) if listing[0].us >= due.us]
    still_restarting = [row_lines for _, status, row_lines in listed if status == "restart mode"]
    if end is None and listed and not still_restarting:
        return None  # The restart has finished in lines that are missing.
    if not still_restarting and not _would_log_exit(view, node, requested, due):
        return None
    guests, guest_lines = _frozen_guests(view, node, requested, is_lasting=end is None)
    fields = {"stage": "exit", "guests": guests, "task": "none" if idle_since else "running", "closed_by": closed_by}
    evidence = distinct_lines(*lines, *(still_restarting[-1] if still_restarting else ()), *guest_lines)
    return Interval(f"ha:{node}", "restart_stalled", requested, end, fields, evidence)


def _would_log_exit(view: TimelineIndex, node: str, requested: Instant, due: Instant) -> bool:
    """Return whether the node's log has the request to restart, and is complete until the LRM should have exited."""
    return bool(view.events_of(node, "lrm_service_restart")) and view.covered(node, requested, due)


def _missing_start(view: TimelineIndex, node: str, requested: Instant, lines: tuple[Evidence, ...]) -> Interval | None:
    """Return the period since an LRM was stopped, if it has not started again and guests are frozen because of that."""
    stop = _next_line(view, node, requested, "ha_daemon_stopped")
    end, _ = _end_of_wait(view, node, requested, *_STARTS)
    if stop is None or end is not None:
        return None
    stopped_at, stop_line = stop
    is_listed_as_working = any(
        at.us > stopped_at.us and status in ("active", "idle") for at, status, _ in _listings(view, node)
    )
    guests, guest_lines = _frozen_guests(view, node, requested, is_lasting=True)
    has_frozen = bool(guests or _freezes_for(view, node, requested))
    if is_listed_as_working or not has_frozen or not view.covered(node, stopped_at, stopped_at.plus(_RESTART_S)):
        return None
    fields = {"stage": "start", "guests": guests, "task": "none", "closed_by": ""}
    evidence = distinct_lines(*lines, *stop_line.evidence[:1], *guest_lines)
    return Interval(f"ha:{node}", "restart_stalled", requested, None, fields, evidence)


def _next_line(view: TimelineIndex, node: str, since: Instant, *kinds: str) -> tuple[Instant, Event] | None:
    later = view.events_between(node, since.us, FOREVER_US, *kinds)
    return next(((at, event) for at, event in later if is_lrm_line(event)), None)


def _end_of_wait(view: TimelineIndex, node: str, since: Instant, *kinds: str) -> tuple[Instant | None, ClosedBy]:
    """Return the first of these: an LRM message of these kinds, the end of the boot, or the end of the freeze."""
    ends = []
    if line := _next_line(view, node, since, *kinds):
        ends.append((line[0], ClosedBy.CHANGE))
    if boot_end := view.ends_of_boots(node, BootManner.CLEAN, BootManner.UNCLEAN).after(since.us):
        ends.append((boot_end, ClosedBy.BOOT_END))
    frozen = {freeze.guest for freeze in _freezes_for(view, node, since)}
    unfreezes = (change for change in guest_changes(view) if change.was == "freeze" and change.guest in frozen)
    ends += [(change.at, ClosedBy.CHANGE) for change in unfreezes if change.at.us > since.us]
    return min(ends, key=lambda end: end[0].us, default=(None, ClosedBy.NOTHING))


def _end_of_tasks(view: TimelineIndex, node: str, requested: Instant, until: Instant | None) -> Instant | None:
    """Return since when the LRM has had no task to wait for, or None if one of its tasks has no logged end."""
    first_us = requested.plus(-_TASK_S).us
    running = set()
    idle_since = requested
    for at, event in view.events_between(node, first_us, until.us if until else FOREVER_US, "task.start", "task.end"):
        if event.program != "pve-ha-lrm":
            continue
        if event.kind == "task.start":
            running.add(event.fields.get("upid"))
        else:
            running.discard(event.fields.get("upid"))
            idle_since = max(idle_since, at)
    return None if running else idle_since


def _listings(view: TimelineIndex, node: str) -> Iterator[tuple[Instant, str, tuple[Evidence, ...]]]:
    """Yield the time, the status and the line of each row of `ha-manager status` for the LRM of a node."""
    for dump in view.dumps("ha_status"):
        for row in dump.rows:
            is_own_lrm = row["type"] == "lrm" and view.resolve(row["name"]) == node
            if is_own_lrm and (at := row_time(view, dump.node, row.get("at", ""))):
                yield at, row["status"], lines_of_rows(dump, row)


def _freezes_for(view: TimelineIndex, node: str, requested: Instant) -> list[GuestChange]:
    """Return the freezes that the master logged at the time of a request, except for guests of other nodes."""
    freezes = (change for change in guest_changes(view) if change.to == "freeze")
    near = [freeze for freeze in freezes if abs(freeze.at.us - requested.us) <= _FREEZE_US]
    homes = nodes_of_services(view) if near else {}
    return [freeze for freeze in near if _find_home(view, freeze, homes) in (node, "")]


def _find_home(view: TimelineIndex, freeze: GuestChange, homes: Mapping[str, str]) -> str:
    """Return the node of a frozen guest, which the line of the master does not name, or an empty string."""
    if freeze.guest in homes:
        return homes[freeze.guest]
    stays = list(find_stays([change for change in changes_by_guest(view)[freeze.guest] if change.at <= freeze.at]))
    return stays[-1].fields["node"] if stays and stays[-1].end is None else ""


def _may_be_of_other_node(view: TimelineIndex, freeze: GuestChange, node: str) -> bool:
    """Return whether the node of a frozen guest is unknown, and the LRM of another node stopped at that time too."""
    if _find_home(view, freeze, nodes_of_services(view)):
        return False
    period = freeze.at.us - _FREEZE_US, freeze.at.us + _FREEZE_US
    return any(view.events_between(other, *period, "lrm_service_restart") for other in view.nodes if other != node)


def _frozen_guests(
    view: TimelineIndex, node: str, requested: Instant, *, is_lasting: bool
) -> tuple[str, tuple[Evidence, ...]]:
    """Return the guests that were frozen for a restart, and the lines that show it.

    Status output describes the time of its collection, so it counts only for a restart that has not finished.
    """
    own = (freeze for freeze in _freezes_for(view, node, requested) if not _may_be_of_other_node(view, freeze, node))
    shown = {freeze.guest: freeze.evidence[:1] for freeze in own}
    for dump in view.dumps("ha_status") if is_lasting else ():
        for row in dump.rows:
            if row["type"] == "service" and row["status"] == "freeze" and view.resolve(row["node"]) == node:
                shown.setdefault(row["name"], lines_of_rows(dump, row))
    return " ".join(sorted(shown)), tuple(line for lines in shown.values() for line in lines)[:3]
