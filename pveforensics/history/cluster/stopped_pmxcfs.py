"""Finds the times when pve-cluster was stopped on a running node, as opposed to a restart or a failure."""

from collections.abc import Iterator

from pveforensics.history.cluster.blocked_pmxcfs import HEALED, PMXCFS, blocked_pmxcfs
from pveforensics.history.episodes import is_due_to_shutdown
from pveforensics.history.nodes.daemon_stops import LONGEST_RESTART_S, STARTED, DatedEvent, lines_of_daemons
from pveforensics.index.by_node import boot_end_after, for_every_node
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.setup.service_table import unit_of
from pveforensics.timebase import FOREVER_US, SECOND, Instant


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `service:pve-cluster@<n>` stopped. The log must show refused clients, or systemd the inactive unit."""
    listed = _listed_as_inactive(view, node)
    stops = (_logged_stop(view, node, at, event) for at, event in view.dated_events(node, "pmxcfs_stopping"))
    logged = [stop for stop in stops if stop is not None]
    yield from logged
    if listed is not None and all(_began_before(stop, listed) for stop in logged):
        yield listed


def _began_before(logged: Interval, listed: Interval) -> bool:
    """Return whether a logged stop is an earlier one than the stop that systemd shows."""
    return logged.end is not None and listed.start is not None and logged.end.us < listed.start.us


def _logged_stop(view: TimelineIndex, node: str, at: Instant, event: Event) -> Interval | None:
    """Return the time from a stop of pmxcfs to its next start, if that took longer than a restart."""
    if is_due_to_shutdown(view, node, at):
        return None
    boot_end = boot_end_after(view, node, at)
    until_us = boot_end.us if boot_end else FOREVER_US
    starts = view.events_between(node, at.us + 1, until_us, *sorted(HEALED), "pmxcfs_start_failed")
    end, closed_by = (
        (starts[0][0], ClosedBy.STARTED) if starts else (boot_end, ClosedBy.BOOT_END if boot_end else ClosedBy.NOTHING)
    )
    last = end or view.last_sign(node)
    if last is None or last.seconds_since(at) < LONGEST_RESTART_S:
        return None
    if starts and starts[0][1].kind == "pmxcfs_start_failed":
        closed_by = ClosedBy.AGAIN  # From here on, the failed start is the problem.
    refusals = _refusals_between(view, node, at, last)
    if not refusals:
        return None
    restart = starts[0][1].evidence[:1] if starts else ()
    if closed_by is ClosedBy.STARTED:
        end, ready = _completion_of_start(view, node, starts[0])
        restart = ready.evidence[:1]
    lines = distinct_lines(*event.evidence[:1], *refusals[0].evidence[:1], *refusals[-1].evidence[-1:], *restart)
    return Interval(f"service:pve-cluster@{node}", "stopped", at, end, {"closed_by": closed_by}, lines)


def _completion_of_start(view: TimelineIndex, node: str, first_line: DatedEvent) -> DatedEvent:
    """Return systemd's report of a start, or else the first line of pmxcfs, which precedes its first reply to a client."""
    began, _ = first_line
    of_unit = lines_of_daemons(view, node, began.us, began.plus(LONGEST_RESTART_S).us)[PMXCFS]
    # Any other line of the unit belongs to a later start, as after pmxcfs was run manually.
    return of_unit[0] if of_unit and of_unit[0][1].kind == STARTED else first_line


def _refusals_between(view: TimelineIndex, node: str, first: Instant, last: Instant) -> list[Interval]:
    """Return the periods of refused connections to pmxcfs that began in a span."""
    refused = (blocked for blocked in blocked_pmxcfs(view, node) if blocked.fields["how"] == "refused")
    return [blocked for blocked in refused if blocked.start and first.us - SECOND <= blocked.start.us <= last.us]


def _listed_as_inactive(view: TimelineIndex, node: str) -> Interval | None:
    """Return the stop that the newest `systemctl status` shows. A unit that never started in this boot has no time."""
    rows = ((dump, row) for dump in view.snapshots_of(node, "unit_status") for row in dump.rows)
    states = [(dump, row) for dump, row in rows if unit_of(row["unit"]) == "pve-cluster" and row.get("since")]
    if not states or states[-1][1]["active"] != "inactive":
        return None
    dump, row = states[-1]
    since = row_time(view, node, row["since"])
    return Interval(f"service:pve-cluster@{node}", "stopped", since, None, {"closed_by": ""}, lines_of_rows(dump, row))
