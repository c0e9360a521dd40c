"""Gives a failure one row for each time that it occurred, so that a sentence about it chooses no time of its own.

An outage has its rows in the table. An event, or a finding that no observer saw, gets an unpublished row from its own
edges. Such a row has a duration only if the failure lasted from one edge to the other.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.findings.failed_capabilities import has_logged_recovery
from pveforensics.findings.time_order import time_order
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of, bound_of_edges
from pveforensics.incidents.failures import failure_time, interrupts_web_interface, is_failed_start, is_failure
from pveforensics.incidents.impact.downtime import is_restart
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.linking.relapses import way_of_failing
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.outage_rows import find_rows_of_outages
from pveforensics.incidents.start_times import first_seen
from pveforensics.model import Course, Ending, Finding, GuestOutage, OutageRow, SubjectTotal
from pveforensics.model.incidents import ONLY_EDGES
from pveforensics.model.outages import Aspect, Depth, Effect, Outage
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_SAME_SPAN_US = 15 * SECOND
"""Nodes poll in rounds of their own, so they log the edges of one outage up to this far apart."""


def list_main_rows(index: CaseIndex, view: IncidentView, table: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows of the main failure of an incident in order of time. `table` has all rows of that incident."""
    periods = _list_periods(index, view, table) if is_failure(view.head) else _rows_of_reboots(index, view.group)
    if len(periods) > 1:
        return sorted((*periods, *_rows_of_omitted(view)), key=lambda row: row.start_us)
    if view.first_report and view.first_report.start and view.head.headline.since:
        return [replace(_unpublished(view.head, view.first_report.start, None), ongoing=True)]
    row = _row_from_table(index, view, table) or row_of_failures(index, view.group)
    if row.ongoing:
        return [_lasting_row_from_table(index, view, table, row) or row]
    if is_failed_start(view.head) and _has_one_finished_downtime(view):
        return [_unpublished(view.head, row.start, row.start)]  # The span of the attempts would read as the downtime.
    return [replace(row, condition=ONLY_EDGES) if _differs_from_table(row, table) else row]


def _rows_of_omitted(view: IncidentView) -> Iterator[OutageRow]:
    """Yield a row for each period of the main failure that has no finding, because its rule found too many."""
    head = view.head
    for failure in view.own_problems:
        is_main = (failure.rule, failure.subject) == (head.rule, head.subject)
        for start, end in failure.omitted_periods if is_main else ():
            is_moment = end is None or failure.course is Course.EVENT
            yield (
                _unpublished(failure, start, start) if is_moment else _with_duration(_unpublished(failure, start, end))
            )


def list_restored_rows(view: IncidentView, outages: Sequence[Outage], main: SubjectTotal) -> list[OutageRow]:
    """Return the last row of everything that the main failure broke, if a success dates the end of each."""
    broken = {seen.capability for failure in view.group for seen in failure.observations}
    last_of_each = {outage.capability: outage for outage in outages if outage.capability in broken}
    rows = [_row_until_success(view.head, outage) for outage in last_of_each.values()]
    restored = rows if all(row.end for row in rows) else []
    return [*restored, main.last] if main.seconds and view.depth is Depth.DATA else restored


def list_kept_out_rows(index: CaseIndex, view: IncidentView, outages: Sequence[Outage]) -> list[OutageRow]:
    """Return a row for each guest that could not start, needed a restart, or whose lost link only its repair shows.

    The incident has no row for one that was off before the logs begin, was stopped on request or was only likely cut off.
    """
    rows = [_row_until_success(view.head, outage) for outage in outages if outage.effect is Effect.CANNOT_START]
    cuts = (problem for problem in view.problems if problem.class_ == "network_failure" and problem.guests)
    rows += (_row_of_failure(cut) for cut in cuts if cut.ending is Ending.RECOVERY and cut.impact.effect == "unknown")
    if has_logged_recovery(view.head):
        return rows  # It needed no restart, so a later one only shows that the guest obeys commands.
    restarts = (stop for outage in outages for stop in _restarts_that_ended(index, outage))
    return [*rows, *(_unpublished(view.head, stop.down_from, stop.down_to) for stop in restarts)]


def _restarts_that_ended(index: CaseIndex, outage: Outage) -> list[GuestOutage]:
    """Return the restart during which a guest first obeyed a command again."""
    if outage.capability.aspect is not Aspect.OPERABLE or outage.restored_at is None:
        return []
    stops = index.downtimes_of(outage.resource.name).around(outage.restored_at)
    return [stop for stop in stops if stop.down_to and is_restart(stop.interval, stop.down_to)]


def _row_until_success(failure: Finding, outage: Outage) -> OutageRow:
    return _unpublished(failure, outage.failures[0].at, outage.restored_at)


def _differs_from_table(row: OutageRow, table: Sequence[OutageRow]) -> bool:
    """Return whether a reader would find only other durations in the table."""
    lengths_s = [other.duration_s for other in table if other.duration_s and not other.planned]
    gaps_s = (abs(seconds - (row.duration_s or 0)) for seconds in lengths_s)
    return row.duration_s is not None and min(gaps_s, default=0) >= 1


def _has_one_finished_downtime(view: IncidentView) -> bool:
    is_of_one_guest = len(view.guests) == len({failure.guests for failure in view.group}) == 1
    return is_of_one_guest and view.guests[0].down_to is not None


def list_periods_of(logs: LogContext, group: Sequence[Finding]) -> list[OutageRow]:
    """Return the rows of findings that one sentence states together: one for each reboot, or else one for all."""
    return _rows_of_reboots(logs, group) or [row_of_failures(logs, group)]


def _rows_of_reboots(logs: LogContext, group: Sequence[Finding]) -> list[OutageRow]:
    """Return a row for each time that one node was shut down. Their span would read as one long absence."""
    are_shutdowns = all(stop.class_ == "planned_shutdown" for stop in group)
    is_of_one_node = len({stop.nodes for stop in group}) == 1
    rows = list(_rows_of_repeats(logs, sorted(group, key=time_order))) if are_shutdowns and is_of_one_node else []
    return rows if len(rows) > 1 else []


def row_of_failures(logs: LogContext, group: Sequence[Finding]) -> OutageRow:
    """Return the unpublished row of findings that one sentence states together."""
    if lasting := _row_of_open_state(logs, group):
        return lasting
    dated = list(filter(failure_time, group))
    if not dated:
        boots = (failure.end for failure in group if failure.is_node_end and failure.end)
        return _unpublished(group[0], None, min(boots, default=None))
    if group[0].is_node_end and group[0].course is Course.EVENT:
        return _row_of_node_ends(logs, dated)
    has_last_sign = any(failure.intermittent or _has_fallen_silent(failure) for failure in group)
    joined = _join([_row_of_failure(failure) for failure in dated])
    if joined.duration_s or has_last_sign:
        return joined
    last_start = max(filter(None, map(failure_time, dated)))
    return _unpublished(group[0], joined.start, last_start if joined.end else None)


def _row_from_table(index: CaseIndex, view: IncidentView, table: Sequence[OutageRow]) -> OutageRow | None:
    """Return the row of a main failure that is an outage with a dated end."""
    head = view.head
    if _is_event(head) or _has_own_times(view) or any(failure.id in index.ongoing for failure in view.group):
        return None
    outages = index.reported.main_outages_of(view.group)
    if not outages or not all(outage.worked_again for outage in outages):
        return None
    row = _join(find_rows_of_outages(index, outages, table))
    # Output shows only that an outage was over, which may have been long before.
    if row.end is None or row.end.meaning is Meaning.OUTPUT or row.end_us - row.start_us < SECOND:
        return None
    return _as_told(head, row, outages)


def _as_told(head: Finding, row: OutageRow, outages: Sequence[Outage]) -> OutageRow:
    """Return a row with the marks that decide whether a sentence gives its length or its edges."""
    if row.end_bound == "earliest" and any(outage.failures[-1].is_open for outage in outages):
        # It outlasted the logs, so the row shows its minimum length. Two close edges would read as its whole extent.
        return replace(row, start_close=False)
    is_continuous = not head.intermittent or (interrupts_web_interface(head) and head.course is Course.FAULT)
    return row if is_continuous and not _is_worded_as_state(head, row) else replace(row, condition=ONLY_EDGES)


def _is_worded_as_state(failure: Finding, row: OutageRow) -> bool:
    """The rule of a guest's service words a state, "was down", which reads better between two times."""
    return failure.breaks(Aspect.GUEST_SERVICE) and row.end_us - row.start_us >= MINUTE


def _lasting_row_from_table(
    index: CaseIndex, view: IncidentView, table: Sequence[OutageRow], own: OutageRow
) -> OutageRow | None:
    """Return the first row of a logged failure that lasts, if that began before its `own` row."""
    if _has_own_times(view) or not index.is_from_logs(view.head):
        return None
    rows = find_rows_of_outages(index, index.reported.main_outages_of(view.group), table)
    return next((replace(row, duration_s=None) for row in rows if row.ongoing and row.start_us < own.start_us), None)


def _is_event(failure: Finding) -> bool:
    """Return whether a failure only occurs within an outage. A service that keeps failing to start is the outage."""
    is_repeated_start = failure.intermittent and failure.class_ == "service_failure"
    return is_failed_start(failure) or (failure.course is Course.EVENT and not is_repeated_start)


def _has_own_times(view: IncidentView) -> bool:
    """Return whether the main failure has other edges than its outage, as a reset or a second instance does."""
    return view.head.is_node_end or view.depth is Depth.DATA


def _list_periods(index: CaseIndex, view: IncidentView, table: Sequence[OutageRow]) -> list[OutageRow]:
    """Return a row for each time that the subject of the main failure failed in that way."""
    head, reported = view.head, index.reported
    way = way_of_failing(head, reported)
    alike = (failure for failure in view.own_problems if way_of_failing(failure, reported) == way)
    failures = sorted(alike, key=time_order)
    main = [] if _has_own_times(view) else reported.main_outages_of([head]) or reported.of_finding(head)
    if not main or main[0].capability not in reported.named_by(head):
        return list(_rows_of_repeats(index, [failure for failure in failures if failure.rule == head.rule]))
    outages = (outage for failure in failures for outage in reported.of_finding(failure))
    own = dict.fromkeys(outage for outage in outages if outage.capability == main[0].capability)
    rows = find_rows_of_outages(index, own, table)
    if head.course is not Course.EVENT:
        return rows
    return [replace(row, end=row.start, duration_s=None) for row in rows]


def _rows_of_repeats(logs: LogContext, failures: Sequence[Finding]) -> Iterator[OutageRow]:
    """Yield a row for each finding, unless their number says nothing: one has several, or none ever recovered."""
    if any(failure.intermittent for failure in failures) or not all(map(_was_over, failures[:-1])):
        return
    previous = None
    for failure in failures:
        start = failure_time(failure)
        if start and (previous is None or start.seconds_since(previous) >= 1):
            # A node can go down long after its last line.
            row = _unpublished(failure, start, failure.end if start.meaning.is_earliest else start)
            is_open = failure.course is not Course.EVENT and failure.end is None
            yield replace(row, ongoing=is_open and failure.id in logs.ongoing)
            previous = start


def _was_over(failure: Finding) -> bool:
    return failure.course is Course.EVENT or failure.ending in (Ending.RECOVERY, Ending.SILENCE)


def _row_of_open_state(logs: LogContext, group: Sequence[Finding]) -> OutageRow | None:
    """Return the row of a state that is shown to last."""
    first = group[0]
    if first.course is Course.EVENT or any(failure.end or failure.recovered_by for failure in group):
        return None
    if not any(map(logs.is_from_logs, group)):
        return _row_of_collected_state(logs, first)
    start = min(filter(None, (failure.start for failure in group)), default=None)
    is_ongoing = all(failure.id in logs.ongoing or failure.class_ == "guest_stopped" for failure in group)
    if start is None or not is_ongoing or not first.headline.since:
        return None
    if logs.end is not None and abs(logs.end.seconds_since(start)) < 1:
        return None  # The logs end with the failure, so they show nothing about the time after it.
    return replace(_unpublished(first, start, None), ongoing=True)


def _row_of_collected_state(logs: LogContext, state: Finding) -> OutageRow | None:
    """Return the row of a state that its rule can put in the present. It begins with the output or sample that shows it."""
    seen = first_seen(logs, state) if is_failure(state) else None
    is_sampled = bool(state.headline.since) and any(line.derived and line.at == seen for line in state.evidence)
    row = _unpublished(state, seen if seen and (seen.meaning is Meaning.OUTPUT or is_sampled) else None, None)
    return replace(row, ongoing=True) if state.headline.now else None


def _row_of_failure(failure: Finding) -> OutageRow:
    end = failure.end or (failure.logged_end if is_failed_start(failure) else None)
    row = _unpublished(failure, failure_time(failure), end)
    is_continuous = failure.course is not Course.EVENT and not failure.intermittent
    has_logged_end = failure.end is not None and failure.ending is Ending.RECOVERY and not failure.recovered_by
    return _with_duration(row) if is_continuous and has_logged_end else row


def _has_fallen_silent(finding: Finding) -> bool:
    """Return whether an outage is known to be over, and only its last message dates its end."""
    has_stopped = finding.ending in (Ending.SILENCE, Ending.LAPSED)
    return finding.course is Course.OUTAGE and has_stopped and finding.recovered_by is not None


def _row_of_node_ends(logs: LogContext, group: Sequence[Finding]) -> OutageRow:
    """Return the row from the earliest to the latest time at which these nodes can have gone down."""
    starts = sorted(filter(None, map(failure_time, group)))
    first = starts[0]
    confirmations = [at for fence in group if (at := logs.fence_confirmed_at(fence))]
    if len(confirmations) == len(group):
        fenced = max(confirmations).meant_as(Meaning.DETECTED)
        # HA's order to fence came after the loss, so it is no lower bound.
        return _unpublished(group[0], fenced if first.meaning is Meaning.FENCE_ORDER else first, fenced)
    unnoticed = (failure for failure in group if failure.start and failure.start.meaning is Meaning.LAST_LINE)
    boots = list(filter(None, (failure.end or failure.logged_end for failure in unnoticed)))
    if boots and _were_down_together(logs, starts, min(boots)):
        boots = [min(boots)]
    last = max([*starts, *boots])
    if last.us - first.us >= MINUTE:
        return _unpublished(group[0], first, last)
    return _unpublished(group[0], first.meant_as(Meaning.LAST_LINE_BEFORE_LOSS) if boots else first, first)


def _were_down_together(logs: LogContext, last_lines: Sequence[Instant], first_boot: Instant) -> bool:
    """Return whether all nodes were down by the first boot. One that outlives a peer logs its loss within seconds."""
    is_simultaneous = last_lines[-1].us - last_lines[0].us <= MINUTE
    return logs.count_nodes(first_boot) > 1 and is_simultaneous and last_lines[-1] < first_boot


def _join(rows: Sequence[OutageRow]) -> OutageRow:
    """Return one row that spans those of several subjects. It has a duration only if that holds for each."""
    first = min(rows, key=lambda row: row.start_us)
    last = max(rows, key=lambda row: row.end_us if row.end else row.start_us)
    end = last.end or (None if last is first else last.start)
    span = replace(first, end=end, end_bound=last.end_bound, duration_s=None)
    lags_us = (max(row.start_us - span.start_us, span.end_us - row.end_us) for row in rows)
    are_alike = all(row.duration_s is not None for row in rows) and max(lags_us) <= _SAME_SPAN_US
    if not are_alike or span.end_us - span.start_us < SECOND:
        return span
    longest = max(rows, key=lambda row: row.duration_s or 0)
    return replace(span, duration_s=longest.duration_s, bound=longest.bound)


def _with_duration(row: OutageRow) -> OutageRow:
    seconds = (row.end_us - row.start_us) / SECOND
    return replace(row, duration_s=seconds, bound=bound_of_edges(row.start_bound, row.end_bound))


def _unpublished(failure: Finding, start: Instant | None, end: Instant | None) -> OutageRow:
    return OutageRow(
        f"finding:{failure.id}",
        Effect.FAILING.value,
        start=start,
        end=end,
        start_bound=bound_of(start.meaning) if start else "exact",
        end_bound=bound_of(end.meaning) if end else "exact",
        basis="logged",
        evidence=failure.proof or failure.evidence[:1],
    )
