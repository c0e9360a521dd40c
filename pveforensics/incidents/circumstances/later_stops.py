"""Finds the planned stops that came soon after a guest of an incident was back."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.history.actions.resources import guest_resource
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import BRIEF_S
from pveforensics.incidents.impact.downtime_rows import row_of_outage
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import GuestOutage, ImpactRow, OutageRow
from pveforensics.model.actions import Verb
from pveforensics.model.outages import NEARBY_US
from pveforensics.timebase import FOREVER_US, Instant


class LaterStop(NamedTuple):
    """A finished stop. `is_move_back` means that the guest went to a node on which it had been stopped before."""

    start: Instant
    outage: GuestOutage
    row: ImpactRow
    is_move_back: bool


def find_later_stops(index: CaseIndex, incident: AssessedIncident) -> list[LaterStop]:
    """Return the stops in order of time. An unplanned one is an incident, and the status has a lasting one."""
    if not (incident.has_failed or incident.is_undone_stop):
        return []
    stops = []
    for start, outage in _find_planned_stops(index, incident):
        row = row_of_outage(index, outage)
        if (row.duration_s or 0) >= BRIEF_S:
            stops.append(LaterStop(start, outage, row, _is_move_back(index, start, outage)))
    return sorted(stops, key=lambda stop: stop.start.us)


def _find_planned_stops(index: CaseIndex, incident: AssessedIncident) -> Iterator[tuple[Instant, GuestOutage]]:
    """Yield the finished stops with their start, except for backups, which are routine."""
    for guest, back_us in _returns_us(incident).items():
        for outage in index.outages_of(guest):
            start = outage.down_from
            if start is None or outage.down_to is None or not outage.planned or outage.unplanned_from:
                continue
            is_soon = back_us <= start.us <= back_us + NEARBY_US
            if is_soon and outage.kind_of_stop != "backup" and not _is_new_guest(index, guest, back_us, start.us):
                yield start, outage


def _is_new_guest(index: CaseIndex, guest: str, first_us: int, last_us: int) -> bool:
    """Return whether the ID of a guest was given to another one in a period."""
    actions = index.actions.on_resource(guest_resource(guest), first_us, last_us)
    return any(action.verb is Verb.CREATE and action.has_succeeded and not action.part for action in actions)


def _returns_us(incident: AssessedIncident) -> dict[str, int]:
    """Return when each guest of an incident was back for the last time, or FOREVER_US if that is unknown."""
    rows = (row for row in incident.rows if row.kind == "guest" and not row.is_reported)
    ends = [(row.subject, _return_us(row)) for row in rows]
    if incident.is_undone_stop:
        ends += ((row.guest, row.end.us) for row in incident.planned_downtimes if row.end)
    return dict(sorted(ends))


def _return_us(row: OutageRow) -> int:
    """Return the end of a row, unless that is only the last sign of a failure that may have lasted until the stop."""
    may_have_lasted = row.end_bound == "earliest" and not row.end_close
    return FOREVER_US if may_have_lasted else row.end_us


def _is_move_back(index: CaseIndex, start: Instant, move: GuestOutage) -> bool:
    earlier = (outage for outage in index.outages_of(move.guest) if outage.down_from and outage.down_from < start)
    return any(outage.node_before == move.node_after for outage in earlier)
