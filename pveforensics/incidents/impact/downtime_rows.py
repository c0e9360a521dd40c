"""One row for each downtime of a guest. The rows of a guest never overlap, so that their durations can be added."""

import copy
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.history.actions.resources import actor_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.downtime import row_of_outages
from pveforensics.incidents.impact.exposed_guests import NodeOutage, find_node_outages
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact.impact_rows import complete_row, select_other_effects
from pveforensics.incidents.requested_stops import with_missed_boots
from pveforensics.model import Evidence, Finding, GuestOutage, GuestState, ImpactRow
from pveforensics.model.wording import sort_names
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_UNAVAILABLE = ("down", "hung", "unreachable")
"""The effects that count as downtime. Where two overlap, the time belongs to the first."""

_MAY_STOP_GUESTS = ("fencing", "ha_failure", "resource_exhaustion", "storage_failure")
"""The classes of failures after which a guest that they name may have been down, even if they state no effect."""

_PLANNED_PAUSES = {"request": "Paused on request", "backup": "Paused for a backup"}

_NodeOutages = Mapping[tuple[Evidence, ...], Sequence[NodeOutage]]
"""The outages of nodes by the lines that show them."""


def list_downtimes(index: CaseIndex, periods: Iterable[ImpactRow]) -> tuple[ImpactRow, ...]:
    """Return the logged stops of all guests and these other `periods` of incidents, sorted by guest and time."""
    index = copy.copy(index)
    others = group_by_key((period.guest, period) for period in periods)
    pauses = group_by_key((pause.guest, pause) for pause in _requested_pauses(index))
    guests = sort_names({*others, *pauses, *(guest for guest, record in index.guests.items() if record.downtimes)})
    # The state at the end of the logs is otherwise known only for the guests of an incident.
    index.guests_at_end = {guest: find_state_of_guest(index, guest) for guest in guests}
    node_outages = group_by_key((outage.evidence, outage) for outage in find_node_outages(index))
    rows: list[ImpactRow] = []
    for guest in guests:
        outages = list(with_missed_boots(index, index.outages_of(guest)))
        rows += _rows_of_guest(index, outages, others[guest], pauses[guest], node_outages)
    return tuple(rows)


def list_stored_downtimes(index: CaseIndex) -> tuple[ImpactRow, ...]:
    """Return the downtimes of a report from a release that stored only the impact."""
    by_guest = group_by_key((row.guest, row) for row in index.case.impact)
    others = (select_other_effects(index, index.outages_of(guest), own) for guest, own in by_guest.items())
    return list_downtimes(index, chain.from_iterable(others))


def row_of_outage(index: CaseIndex, outage: GuestOutage) -> ImpactRow:
    """Return the row of one outage."""
    row = complete_row(index, row_of_outages(index, [outage]))
    row = replace(row, node_before=outage.node_before, node_after=outage.node_after if row.end else "")
    return replace(row, planned=outage.planned, finding=outage.caused_by or "")


def rows_of_planned_stops(index: CaseIndex, stops: Sequence[Finding]) -> list[ImpactRow]:
    """Return a row for each guest that these planned shutdowns stopped, with its last such downtime."""
    ids = {stop.id for stop in stops if stop.class_ == "planned_shutdown"}
    planned = (outage for outage in index.case.guest_outages if outage.planned)
    last = {outage.guest: outage for outage in planned if not ids.isdisjoint(outage.ended_by)}
    return [row_of_outage(index, outage) for outage in last.values()]


def rows_of_undone_stops(index: CaseIndex, stops: Sequence[Finding]) -> list[ImpactRow]:
    """Return the downtime of each guest that somebody stopped and started again."""
    downtimes = ((stop, outage) for stop in stops for guest in stop.guests for outage in index.outages_of(guest))
    return [row_of_outage(index, outage) for stop, outage in downtimes if outage.interval.end == stop.end]


def rows_of_other_stops(index: CaseIndex, incident: str, impact: Sequence[ImpactRow]) -> list[ImpactRow]:
    """Return the finished downtimes of the guests that a planned shutdown in an incident stopped, but did not harm."""
    harmed = {row.guest for row in impact if row.has_known_effect}
    stops = (outage for outage in index.outages_in(incident) if outage.planned and outage.guest not in harmed)
    with_node = (
        stop for stop in stops if any(end.class_ == "planned_shutdown" for end in index.look_up(stop.ended_by))
    )
    rows = {stop.guest: row_of_outage(index, stop) for stop in with_node}
    return [row for row in rows.values() if row.end is not None]


def find_guests_left_stopped(index: CaseIndex) -> Iterator[tuple[str, Finding]]:
    """Yield each guest that a planned shutdown stopped and that nothing shows running afterward, with that shutdown."""
    for guest in index.guests:
        for last in index.outages_of(guest)[-1:]:
            stops = [end for end in index.look_up(last.ended_by) if end.class_ == "planned_shutdown"]
            is_left = bool(stops) and row_of_outage(index, last).end is None
            if is_left and find_state_of_guest(index, guest).state is not GuestState.RUNNING:
                yield guest, stops[0]


def _rows_of_guest(
    index: CaseIndex,
    outages: Sequence[GuestOutage],
    others: Sequence[ImpactRow],
    pauses: Sequence[ImpactRow],
    node_outages: _NodeOutages,
) -> list[ImpactRow]:
    """Return the downtimes in the guest's record, and the rest of the time for which the report calls it unavailable."""
    rows = [_unplanned_part(index, _counted_row(index, outage)) for outage in outages]
    taken = SpanIndex(_spans_of_recorded(outages, rows), lambda span: open_span(span.start, span.end))
    rows += (_planned_part(index, outage, outage.unplanned_from) for outage in outages if outage.unplanned_from)
    unavailable = (row for effect in _UNAVAILABLE for row in others if row.effect == effect)
    for period in (*(_row_of_finding(index, row) for row in unavailable), *pauses):
        for part in _outside(period, taken):
            rows.append(part)
            if _has_both_edges(part):
                taken.add(part)
    for row in others:
        if row.effect == "unknown" and (doubt := _row_of_doubt(index, row, node_outages)):
            rows += _outside(doubt, taken)
    return sorted(rows, key=order_of_time)


def _counted_row(index: CaseIndex, outage: GuestOutage) -> ImpactRow:
    """Return the row of an outage for the table, in which a guest that is still stopped counts until the logs end."""
    row = row_of_outage(index, outage)
    is_stopped = index.guests_at_end[outage.guest].state is GuestState.STOPPED and not outage.removed
    if row.restart != "not_logged" or not is_stopped:
        return row
    so_far = complete_row(index, replace(row, ongoing=True))
    return replace(row, ongoing=True, duration_s=so_far.duration_s, bound=so_far.bound)


def _requested_pauses(index: CaseIndex) -> Iterator[ImpactRow]:
    """Yield a planned row for each pause that a user or a backup requested, and that has ended."""
    for pause in index.case.history.intervals:
        if pause.state != "resumed" or pause.fields.get("why") not in _PLANNED_PAUSES or not pause.evidence:
            continue
        text = _PLANNED_PAUSES[pause.fields["why"]]
        row = ImpactRow(pause.fields["guest"], "", effect="hung", text=text, evidence=pause.evidence)
        row = complete_row(index, replace(row, start=pause.start, end=pause.end, actor=actor_of(pause.evidence[0])))
        yield replace(row, planned=True, node_before=pause.node, node_after=pause.node)


def _unplanned_part(index: CaseIndex, row: ImpactRow) -> ImpactRow:
    """Return a row without the planned time before the failure."""
    if not row.planned_s:
        return row
    unplanned = complete_row(index, replace(row, start=row.unplanned_from, duration_s=None))
    return replace(row, start=unplanned.start, duration_s=unplanned.duration_s)


def _planned_part(index: CaseIndex, outage: GuestOutage, end: Instant) -> ImpactRow:
    """Return the row of the planned time before a guest failed to start. It belongs to no incident."""
    down = replace(outage.interval, end=end, fields={**outage.interval.fields, "end_basis": ""})
    stop = replace(
        outage, interval=down, planned=True, unplanned_from=None, incident="", stays_down="", data_age_s=None
    )
    row = row_of_outage(index, replace(stop, caused_by=next(iter(outage.ended_by), None), node_after=""))
    until = "the boot left it off" if outage.stays_down == "no_onboot" else "its start failed"
    return replace(
        row, text=f"Stopped on request, until {until}", restarted_by="", lost_by_restore=False, lost_by_failover=False
    )


def order_of_time(row: ImpactRow) -> tuple[bool, int]:
    """Return the key that sorts rows by time, with the undated ones last."""
    at = row.start or row.end
    return at is None, at.us if at else 0


def _spans_of_recorded(outages: Sequence[GuestOutage], rows: Sequence[ImpactRow]) -> Iterator[ImpactRow]:
    """Yield the period of each recorded downtime. The record supplies the edges that are too uncertain to report."""
    for outage, row in zip(outages, rows, strict=True):
        start = row.start if row.start and not outage.unplanned_from else outage.interval.start
        if start:
            start_bound = row.start_bound if row.start else "about"
            end_bound = row.end_bound if row.end else "earliest"
            yield replace(row, start=start, end=outage.interval.end, start_bound=start_bound, end_bound=end_bound)


def _failures_behind(index: CaseIndex, row: ImpactRow) -> Sequence[Finding]:
    """Return the failures of a row's incident that have its effect on its guest."""
    naming = index.failures_in(row.incident, row.guest)
    return [finding for finding in naming if finding.impact.effect == row.effect] or naming


def _row_of_finding(index: CaseIndex, row: ImpactRow) -> ImpactRow:
    """Return a row of the impact table that rests on a finding, such as a hang or a failed start."""
    result = replace(row, planned=False, node_before=index.record_of(row.guest).node_at(row.start))
    failure = next(iter(_failures_behind(index, row)), None)
    if failure is None:
        return result
    only_node = failure.nodes[0] if len(failure.nodes) == 1 and failure.nodes[0] in index.nodes else ""
    return replace(result, node_before=result.node_before or only_node, finding=failure.id)


def _row_of_doubt(index: CaseIndex, row: ImpactRow, node_outages: _NodeOutages) -> ImpactRow | None:
    """Return a row without a duration for a guest that may have been down. A failed job alone raises no such doubt."""
    known_node = index.record_of(row.guest).node_at
    for outage in node_outages.get(row.evidence, ()):
        # One line can report the loss of several nodes.
        if known_node(outage.start) in ("", outage.node):
            finding = next((finding.id for finding in outage.find_reports(index.dated_findings)), "")
            dated = replace(row, start=outage.start, start_bound="about")
            return replace(dated, planned=False, node_before=known_node(outage.start), finding=finding)
    may_have_stopped = any(failure.class_ in _MAY_STOP_GUESTS for failure in _failures_behind(index, row))
    is_in_doubt = may_have_stopped and row.restart != "doubled" and row.observed != "spared"
    return _row_of_finding(index, row) if is_in_doubt else None


def _has_both_edges(row: ImpactRow) -> bool:
    return row.start is not None and (row.end is not None or row.ongoing)


def _outside(row: ImpactRow, taken: SpanIndex[ImpactRow]) -> list[ImpactRow]:
    """Return the parts of a row that no other row covers."""
    if row.start is None:
        near = taken.touching(FOREVER_US, FOREVER_US)
    else:
        near = taken.touching(*open_span(row.start, row.start.plus(row.duration_s or 0)))
    parts = [row]
    for span in near:
        parts = [rest for part in parts for rest in _without(part, span)]
    return parts


def _without(row: ImpactRow, span: ImpactRow) -> Iterator[ImpactRow]:
    """Yield what is left of a row before and after a period. A row without a duration is kept or dropped whole."""
    if row.start is None or span.start is None:
        if not (row.ongoing and span.end is None):
            yield row
        return
    last = row.start.plus(row.duration_s or 0)
    begins_later = span.end is not None and span.end.us <= row.start.us
    ends_earlier = row.start.us < span.start.us and last.us <= span.start.us
    if begins_later or ends_earlier:
        yield row
        return
    if row.start.us < span.start.us:
        before = replace(row, end=span.start, end_bound=span.start_bound, ongoing=False)
        yield _shortened(before, span.start.seconds_since(row.start), span.start_bound)
    # One start can be logged by two programs, and the moment between those lines is no downtime.
    if span.end is not None and span.end.us + SECOND < last.us:
        after = replace(row, start=span.end, start_bound=span.end_bound)
        yield _shortened(after, last.seconds_since(span.end), span.end_bound)


def _shortened(row: ImpactRow, seconds: float, bound_of_cut: str) -> ImpactRow:
    """Return a row with its remaining duration, which is only an estimate if the time of the cut is not exact."""
    return replace(row, duration_s=seconds, bound=row.bound if bound_of_cut == "exact" else "about")
