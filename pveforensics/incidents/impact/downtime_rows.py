"""One row for each downtime of a guest. The rows of a guest never overlap, so that their durations can be added."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.history.actions.resources import actor_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_skipped_at_boot
from pveforensics.incidents.impact.downtime import complete_row, has_dated_stop, row_of_stop
from pveforensics.incidents.impact.exposed_guests import NodeOutage, find_node_outages
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact.impact_rows import adds_to_stops
from pveforensics.incidents.impact.overlaps import list_free_parts
from pveforensics.incidents.requested_stops import with_missed_boots
from pveforensics.model import Evidence, Finding, GuestOutage, GuestState, OutageRow
from pveforensics.model.incidents import NOT_RESTARTED, SKIPPED_AT_BOOT, STILL_STOPPED, UNWRITABLE
from pveforensics.model.outages import Aspect, Capability, Effect, Outage
from pveforensics.model.wording import sort_names
from pveforensics.timebase import Instant

_UNAVAILABLE = ("down", "hung", "unreachable")
"""The effects that count as downtime. Where two overlap, the time belongs to the first."""

_MAY_STOP_GUESTS = ("fencing", "ha_failure", "resource_exhaustion", "storage_failure")
"""The classes of failures after which a guest that they name may have been down, even if they state no effect."""

_PLANNED_PAUSES = {"request": "Paused on request", "backup": "Paused for a backup"}
_SAME_START_S = 1
"""One start can be logged by two programs, and the moment between those lines is no downtime."""

_NodeOutages = Mapping[tuple[Evidence, ...], Sequence[NodeOutage]]
"""The outages of nodes by the lines that show them."""


def list_downtimes(index: CaseIndex, periods: Iterable[OutageRow]) -> list[OutageRow]:
    """Return the logged stops of all guests and these other `periods` of incidents, sorted by guest and time."""
    others = group_by_key((period.subject, period) for period in periods)
    pauses = group_by_key((pause.subject, pause) for pause in _requested_pauses(index))
    guests = sort_names({*others, *pauses, *(stop.guest for stop in index.case.guest_outages)})
    node_outages = group_by_key((outage.evidence, outage) for outage in find_node_outages(index))
    rows = (row for guest in guests for row in _rows_of_guest(index, guest, others[guest], pauses[guest], node_outages))
    return [classify_downtime(index, row) for row in rows]


def list_stored_downtimes(index: CaseIndex) -> list[OutageRow]:
    """Return the downtimes of a report from a release that stored only the impact."""
    stored = (guest.total.first for guest in index.case.impact)
    return list_downtimes(index, (row for row in stored if adds_to_stops(index, row)))


def find_guests_left_stopped(index: CaseIndex) -> Iterator[tuple[str, Finding]]:
    """Yield each guest that a planned shutdown stopped and that nothing shows running afterward, with that shutdown."""
    for guest in filter(index.outages_of, index.guests):
        last = index.outages_of(guest)[-1]
        stops = [end for end in index.look_up(last.ended_by) if end.class_ == "planned_shutdown"]
        is_left = bool(stops) and row_of_stop(index, last).end is None
        if is_left and find_state_of_guest(index, guest).state is not GuestState.RUNNING:
            yield guest, stops[0]


def _rows_of_guest(
    index: CaseIndex, guest: str, others: Sequence[OutageRow], pauses: Sequence[OutageRow], node_outages: _NodeOutages
) -> list[OutageRow]:
    """Return the logged stops of a guest, and the rest of the time for which the report calls it unavailable."""
    stops = list(with_missed_boots(index, index.outages_of(guest)))
    rows = [row_of_stop(index, stop) for stop in stops]
    taken = SpanIndex(_spans_of_stops(stops, rows), lambda span: open_span(span.start, span.end))
    rows += (_planned_part(index, stop, stop.unplanned_from) for stop in stops if stop.unplanned_from)
    unavailable = (_with_cause(index, row) for effect in _UNAVAILABLE for row in others if row.effect == effect)
    doubts = filter(None, (_row_of_doubt(index, row, node_outages) for row in others if row.effect == "unknown"))
    rows += _fill_gaps(index, (*unavailable, *pauses, *doubts), taken)
    return sorted(rows, key=attrgetter("time_order"))


def _fill_gaps(index: CaseIndex, periods: Iterable[OutageRow], taken: SpanIndex[OutageRow]) -> Iterator[OutageRow]:
    """Yield what is left of each period after the times that are taken, and after the periods before it."""
    for period in periods:
        for part in list_free_parts(period, taken, _SAME_START_S):
            yield part if part is period else complete_row(index, part)
            if part.effect != "unknown" and part.start and (part.end or part.ongoing):
                taken.add(part)


def _requested_pauses(index: CaseIndex) -> Iterator[OutageRow]:
    """Yield a planned row for each pause that a user or a backup requested, and that has ended."""
    for pause in index.case.history.intervals:
        if pause.state != "resumed" or pause.fields.get("why") not in _PLANNED_PAUSES or not pause.evidence:
            continue
        row = OutageRow(pause.fields["guest"], "hung", "logged", pause.start, pause.end, planned=True)
        row = row.with_facts(text=_PLANNED_PAUSES[pause.fields["why"]])
        row = row.with_facts(node_before=pause.node, node_after=pause.node)
        yield complete_row(index, replace(row, evidence=pause.evidence, actor=actor_of(pause.evidence[0])))


def _planned_part(index: CaseIndex, stop: GuestOutage, end: Instant) -> OutageRow:
    """Return the row of the planned time before a guest failed to start. It belongs to the reboot, if there was one."""
    down = replace(stop.interval, end=end, fields={**stop.interval.fields, "end_basis": ""})
    request = replace(stop, interval=down, planned=True, unplanned_from=None, is_failed_restart=False, is_repair=False)
    request = replace(request, incident="", caused_by=next(iter(stop.ended_by), None))
    row = row_of_stop(index, replace(request, stays_down="", data_age_s=None, node_after=""))
    until = "the boot left it off" if stop.stays_down == "no_onboot" else "its start failed"
    return row.with_facts(text=f"Stopped on request, until {until}", restarted_by="", starter="", lost_by_restore=False)


def _spans_of_stops(stops: Sequence[GuestOutage], rows: Sequence[OutageRow]) -> Iterator[OutageRow]:
    """Yield the period of each logged stop, which supplies the edges that are too uncertain for its row."""
    for stop, row in zip(stops, rows, strict=True):
        start = row.start if row.start and not stop.unplanned_from else stop.down_from
        if start:
            start_bound = row.start_bound if row.start else "about"
            end_bound = row.end_bound if row.end else "earliest"
            yield replace(row, start=start, end=stop.down_to, start_bound=start_bound, end_bound=end_bound)


def _failures_behind(index: CaseIndex, row: OutageRow) -> Sequence[Finding]:
    """Return the failures of a row's incident that have its effect on its guest."""
    naming = index.failures_in(row.incident or "", row.subject)
    return [finding for finding in naming if finding.impact.effect == row.effect] or naming


def _with_cause(index: CaseIndex, row: OutageRow) -> OutageRow:
    """Return a row that rests on a finding, such as a hang or a failed start, with that finding and its node."""
    node = index.record_of(row.subject).node_at(row.start)
    failure = next(iter(_failures_behind(index, row)), None)
    if failure is None:
        return row.with_facts(node_before=node)
    only_node = failure.nodes[0] if len(failure.nodes) == 1 and failure.nodes[0] in index.nodes else ""
    return row.with_facts(node_before=node or only_node, finding=failure.id)


def _row_of_doubt(index: CaseIndex, row: OutageRow, node_outages: _NodeOutages) -> OutageRow | None:
    """Return a row without a duration for a guest that may have been down. A failed job alone raises no such doubt."""
    for outage in node_outages.get(row.evidence, ()):
        # One line can report the loss of several nodes.
        node = index.record_of(row.subject).node_at(outage.start)
        if node in ("", outage.node):
            finding = next((finding.id for finding in outage.find_reports(index.dated_findings)), "")
            return replace(row, start=outage.start, start_bound="about").with_facts(node_before=node, finding=finding)
    may_have_stopped = any(failure.class_ in _MAY_STOP_GUESTS for failure in _failures_behind(index, row))
    is_in_doubt = may_have_stopped and row.facts.restart != "doubled" and row.facts.observed != "spared"
    return _with_cause(index, row) if is_in_doubt else None


def classify_downtime(index: CaseIndex, row: OutageRow) -> OutageRow:
    """Return a row with its basis and its condition. Only its own log would prove that a guest hung or was unreachable."""
    facts = row.facts
    hang = _find_hang(index, row)
    is_inferred_hang = hang is not None and hang.failures[0].is_inferred
    is_inferred = facts.presumed or bool(facts.disk_access) or row.effect == "unreachable" or is_inferred_hang
    return replace(
        row,
        effect=Effect.PAUSED.value if _is_pause(index, row, hang) else row.effect,
        basis="inferred" if is_inferred or row.presumed_running else "logged",
        presumed_running=row.presumed_running and not is_inferred,
        during_repair=row.during_repair or facts.finding in index.during_repair,
        condition=SKIPPED_AT_BOOT if _was_skipped_at_boot(index, row) else _condition_of(row),
        stopped_at=row.stopped_at or _stop_for_failed_reboot(index, row),
    )


def _find_hang(index: CaseIndex, row: OutageRow) -> Outage | None:
    if row.effect != "hung" or row.start is None:
        return None
    return index.outages.during(Capability(Aspect.UNPAUSED, row.subject), row.start_us)


def _is_pause(index: CaseIndex, row: OutageRow, hang: Outage | None) -> bool:
    if row.effect != "hung" or row.facts.disk_access:
        return False
    if row.planned or (row.ongoing and index.record_of(row.subject).pause):
        return True
    return hang is not None and hang.effect is Effect.PAUSED


def _was_skipped_at_boot(index: CaseIndex, row: OutageRow) -> bool:
    """Return whether a downtime outlasted a requested reboot, because the boot did not start its guest."""
    if not row.planned or row.end is None:
        return False
    skipped = filter(is_skipped_at_boot, index.dated_findings.around(row.end))
    return any(row.subject in stop.guests and stop.end == row.end for stop in skipped)


def _condition_of(row: OutageRow) -> str:
    """Return the condition of a guest that cannot write, or of a requested stop after which the log shows no start."""
    if row.effect == "hung" and row.facts.disk_access == UNWRITABLE:
        return UNWRITABLE
    is_left_by_boot = row.unplanned_from is not None and row.facts.stays_down == "no_onboot"
    if not (row.planned or is_left_by_boot) or row.facts.restart != "not_logged":
        return ""
    return STILL_STOPPED if row.facts.stays_down in ("no_onboot", "stopped_on_request") else NOT_RESTARTED


def _stop_for_failed_reboot(index: CaseIndex, row: OutageRow) -> Instant | None:
    """Return when a guest was stopped, if it came up cut off after a reboot from which another one did not return.

    The row of the other guest begins with its stop, and the guests of one reboot must be counted alike.
    """
    if row.planned or row.effect != "unreachable" or row.start is None:
        return None
    failed = (stop for stop in index.outages_in(row.incident or "") if stop.is_failed_restart)
    reboots = {reboot for stop in failed for reboot in stop.ended_by}
    for stop in index.downtimes_of(row.subject).around(row.start):
        is_of_reboot = stop.planned and not reboots.isdisjoint(stop.ended_by)
        if is_of_reboot and stop.down_to == row.start and has_dated_stop(stop.interval):
            return stop.down_from
    return None
