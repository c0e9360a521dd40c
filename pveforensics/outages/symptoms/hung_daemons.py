"""Dates the hang of a daemon that had to be killed. The kill proves the hang, and the work that it missed shows since when."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.span_index import SpanIndex, index_intervals
from pveforensics.history.cluster.blocked_pmxcfs import blocked_pmxcfs
from pveforensics.history.episodes import is_stopping
from pveforensics.history.nodes.daemon_stops import DAEMONS, KILLS, DaemonStop, daemon_stops, killed_daemon
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.storage_status import POLL_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import times_of_completed_changes
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import ClosedBy, Event, Evidence, Interval, cite_sample
from pveforensics.outages.observers.clients import find_client_pauses
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.service_table import unit_named_by
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, Instant, Meaning

_TIMED_OUT = "596"
"""pveproxy responds with this status if the daemon to which it passed a request does not."""
_FEWEST_TIMEOUTS = 2
_RESTART_SETTLES_US = 2 * MINUTE
"""The requests that were waiting for the old daemon have timed out, and their minute is over, after this time."""
_TICKET_RENEWAL_US = 16 * MINUTE
"""An open web interface needs pvedaemon at least this often, to renew its ticket."""
_LONGEST_IDLE_US = 12 * HOUR
_POLLED_MINUTES = 5
"""Requests in this many consecutive minutes come from a client that polls."""
_SHORTEST_SILENCE_S = 120
_LAST_SECOND = 59
"""The summary has only the minute of a response, so its last second is the bound."""


class _MissedWork(NamedTuple):
    """A time at which a daemon was not doing its work, or after which it did no more."""

    at: Instant
    evidence: tuple[Evidence, ...]


class _StatusCounts(NamedTuple):
    """The number of responses with each HTTP status. The first came no later than `at`, and the last by `last`."""

    at: Instant
    last: Instant
    counts: Mapping[str, int]
    evidence: tuple[Evidence, ...]


def track(view: TimelineIndex, _: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the state `stalled` of `service:<unit>@<node>`. A kill alone is only a slow stop."""
    reported = set()
    for killed, kill in view.events_of_all(*KILLS):
        unit = killed_daemon(kill)
        if unit not in DAEMONS:
            continue
        node = kill.node
        starts = _starts_of(view, node, unit)
        boot = view.boot_at(node, killed)
        booted_us = boot.start.us if boot and boot.start else 0
        since_us = max([booted_us, *(at.us for at, _ in starts if at < killed)])
        missed = _find_missed_work(view, kill, since_us, killed, intervals)
        if missed is None or (node, unit, since_us) in reported:
            continue
        reported.add((node, unit, since_us))
        end, last = next(((at, start) for at, start in starts if at >= killed), (killed, kill))
        closed_by = ClosedBy.LAST_MESSAGE if last is kill else ClosedBy.BACK
        lines = distinct_lines(*missed.evidence, *kill.evidence[:1], *last.evidence[:1])
        # The time for which the node was off is no part of the hang.
        end = killed if is_stopping(view, node, killed) else end
        fields = {"name": unit, "unit": unit, "closed_by": closed_by}
        yield Interval(f"service:{unit}@{node}", "stalled", missed.at, end, fields, lines)


def _starts_of(view: TimelineIndex, node: str, unit: str) -> list[tuple[Instant, Event]]:
    starts = view.events_between(node, 0, FOREVER_US, "service.started")
    return [(at, start) for at, start in starts if unit_named_by(start) == unit]


def _find_missed_work(
    view: TimelineIndex, kill: Event, since_us: int, killed: Instant, intervals: Sequence[Interval]
) -> _MissedWork | None:
    """Return the first sign of a hang, unless the observer of the clients or the errors of pmxcfs report it already."""
    node = kill.node
    missed = None
    match killed_daemon(kill):
        case "pvedaemon":
            missed = _first_timeout(view, node, since_us, killed)
        case "pvestatd":
            missed = _last_sample(view, node, since_us, killed)
        case "pveproxy" if not is_stopping(view, node, killed):
            if any(
                pause.first_missed <= killed <= pause.resumed for pause in find_client_pauses(view, node, intervals)
            ):
                return None
            missed = _last_poll(view, node, since_us, killed)
        case "pve-cluster" if _blocks_of_pmxcfs(view, node).around(killed, MINUTE):
            return None
    missed = missed or _ignored_request(view, kill)
    return None if missed is None or is_stopping(view, node, missed.at) else missed


@remembered
def _blocks_of_pmxcfs(view: TimelineIndex, node: str) -> SpanIndex[Interval]:
    return index_intervals(state for state in blocked_pmxcfs(view, node) if state.fields["how"] != "refused")


@remembered
def _stops_by_kill(view: TimelineIndex, node: str) -> Mapping[Evidence, DaemonStop]:
    return {stop.kill.evidence[0]: stop for stop in daemon_stops(view, node) if stop.kill}


def _ignored_request(view: TimelineIndex, kill: Event) -> _MissedWork | None:
    """Return the request to stop to which a daemon did not react at all, unless it had been working until then."""
    stop = _stops_by_kill(view, kill.node).get(kill.evidence[0])
    if stop is None or not stop.was_ignored or _was_working(view, kill.node, stop.unit, stop.requested):
        return None
    return _MissedWork(stop.requested.meant_as(Meaning.DETECTED), ())


def _was_working(view: TimelineIndex, node: str, unit: str, at: Instant) -> bool:
    """Return whether pvestatd was only in the middle of a round, or a daemon of the API had just served a request."""
    if unit == "pvestatd":
        return bool(view.timeline.metric_store.samples(MetricSubject("node", node), at.plus(-POLL_S), at))
    recent_us = at.us - MINUTE
    if unit == "pvedaemon":
        return _last_work_us(view, node, recent_us, at) > recent_us
    served = _statuses_between(view, node, recent_us, at.us) if unit == "pveproxy" else ()
    return any("200" in responses.counts for responses in served)


def _first_timeout(view: TimelineIndex, node: str, since_us: int, killed: Instant) -> _MissedWork | None:
    """Return the first of the timeouts that began after the last work of pvedaemon and ended with its kill.

    A request for another node times out in the same way, and one busy worker is enough for the kill.
    """
    timeouts = _timeouts_before_kill(view, node, _last_work_us(view, node, since_us, killed), killed)
    if _count_timeouts(timeouts) < _FEWEST_TIMEOUTS or timeouts[0].at >= killed:
        return None
    if _have_timeouts_continued(view, node, timeouts, killed):
        return None
    return _MissedWork(timeouts[0].at.meant_as(Meaning.DETECTED), timeouts[0].evidence)


def _last_work_us(view: TimelineIndex, node: str, since_us: int, killed: Instant) -> int:
    """Return when a request last reached pvedaemon. pveproxy serves most of those that only read without it."""
    lines = view.events_between(node, since_us, killed.us, "auth.success", "task.start", "guest.updated")
    logged = (event.last or at for at, event in lines if event.program == "pvedaemon")
    changes = (at for at in times_of_completed_changes(view, node) if at < killed)
    return max([since_us, *(at.us for at in (*logged, *changes))])


def _timeouts_before_kill(view: TimelineIndex, node: str, worked_us: int, killed: Instant) -> list[_StatusCounts]:
    """Return the series of timeouts that lasted until a kill, in order of time."""
    series: list[_StatusCounts] = []
    longest_gap_us = _LONGEST_IDLE_US
    for responses in reversed(_statuses_between(view, node, worked_us, killed.us + MINUTE)):
        if _TIMED_OUT not in responses.counts:
            longest_gap_us = _TICKET_RENEWAL_US if responses.at < killed else longest_gap_us
            continue
        following = series[-1].at if series else killed
        if following.us - responses.last.us > longest_gap_us:
            break
        series.append(responses)
        longest_gap_us = _LONGEST_IDLE_US
    return series[::-1]


def _have_timeouts_continued(view: TimelineIndex, node: str, before: Sequence[_StatusCounts], killed: Instant) -> bool:
    """Return whether timeouts kept coming after a restart, with no longer pause than they had before."""
    restarted_us = _last_kill_before_work(view, node, killed).us + _RESTART_SETTLES_US
    later = [each for each in _statuses_of(view, node) if _TIMED_OUT in each.counts and each.last.us > restarted_us]
    if _count_timeouts(later) < _FEWEST_TIMEOUTS:
        return False
    times_us = [*(responses.at.us for responses in before), killed.us]
    longest_pause_us = max(following_us - earlier_us for earlier_us, following_us in pairwise(times_us))
    return later[0].at.us - restarted_us <= longest_pause_us


def _last_kill_before_work(view: TimelineIndex, node: str, killed: Instant) -> Instant:
    """Return the last of the kills with no work between them. A new daemon hangs too for as long as the cause lasts."""
    for at, event in view.events_between(node, killed.us + 1, FOREVER_US, *KILLS):
        if killed_daemon(event) != "pvedaemon":
            continue
        if _last_work_us(view, node, killed.us, at) > killed.us:
            break
        killed = at
    return killed


def _count_timeouts(minutes: Sequence[_StatusCounts]) -> int:
    return sum(responses.counts[_TIMED_OUT] for responses in minutes)


def _last_poll(view: TimelineIndex, node: str, since_us: int, killed: Instant) -> _MissedWork | None:
    """Return the last minute in which pveproxy served a polling client, if requests resumed right after the kill."""
    polled = _statuses_between(view, node, since_us, killed.us)[-_POLLED_MINUTES:]
    is_steady = len(polled) == _POLLED_MINUTES and polled[-1].at.us - polled[0].at.us == (_POLLED_MINUTES - 1) * MINUTE
    if not is_steady or killed.seconds_since(polled[-1].last) < _SHORTEST_SILENCE_S:
        return None
    if not _statuses_between(view, node, killed.us, killed.us + 2 * MINUTE):
        return None
    return _MissedWork(polled[-1].at.plus(-_LAST_SECOND).meant_as(Meaning.LAST_LINE_BEFORE_LOSS), polled[-1].evidence)


def _last_sample(view: TimelineIndex, node: str, since_us: int, killed: Instant) -> _MissedWork | None:
    """Return the last sample of pvestatd, if it had stopped taking them well before its kill and any shutdown."""
    runs = view.timeline.metric_store.runs(MetricSubject("node", node), _SHORTEST_SILENCE_S)
    for run in [run for run in runs if run.first.at < killed][-1:]:
        overdue = run.last.at.plus(_SHORTEST_SILENCE_S)
        if since_us < run.last.at.us and overdue < killed and not is_stopping(view, node, overdue):
            return _MissedWork(run.last.at.meant_as(Meaning.LAST_LINE_BEFORE_LOSS), (cite_sample(run.last),))
    return None


def _statuses_between(view: TimelineIndex, node: str, after_us: int, last_us: int) -> list[_StatusCounts]:
    return [responses for responses in _statuses_of(view, node) if after_us < responses.at.us <= last_us]


@remembered
def _statuses_of(view: TimelineIndex, node: str) -> list[_StatusCounts]:
    """Return the minutes in the summary of `collect`, or else the failed requests for the node in its access log."""
    summaries = view.snapshots_of(node, "web_statuses")
    if not summaries:
        errors = view.events_with(node, "target", node, "web.peer_unreachable")
        return [
            _StatusCounts(at, error.last or at, {error.fields["code"]: error.count}, error.evidence[:1])
            for at, error in errors
        ]
    minutes = []
    for row in summaries[-1].rows:
        start = row_time(view, node, row["time"])
        pairs = (pair.partition(":") for pair in row["counts"].split())
        counts = {status: whole_number(count) for status, _, count in pairs}
        if start and counts:
            end = start.plus(_LAST_SECOND)
            minutes.append(_StatusCounts(end, end, counts, lines_of_rows(summaries[-1], row)))
    return minutes
