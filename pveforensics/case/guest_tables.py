"""Writes the tables `impact`, `downtimes` and `availability` from the rows of the outages."""

from typing import Any

from pveforensics.case import schema
from pveforensics.case.twins import TwinMaker
from pveforensics.model import AffectedGuest, Case, SubjectTotal

_SHARES = ("availability", "availability_min", "availability_without_requested", "availability_without_requested_min")


def write_impact(case: Case, twins: TwinMaker) -> list[schema.ImpactRow]:
    """Return the sum of the rows of each guest in each incident."""
    return [twins.twin(guest, schema.ImpactRow, **_write_figures(guest.total, twins)) for guest in case.impact]


def write_downtimes(case: Case, twins: TwinMaker) -> list[schema.DowntimeRow]:
    """Return each row of a guest with its facts."""
    guests = ((AffectedGuest.from_row(row), row.was_planned) for row in case.downtimes)
    return [
        twins.twin(guest, schema.DowntimeRow, planned=planned, **_write_figures(guest.total, twins))
        for guest, planned in guests
    ]


def write_availability(case: Case, twins: TwinMaker) -> list[schema.GuestAvailability]:
    """Return the totals of each guest. Rounded like other numbers, a share of 0.9996 would be 1."""
    return [twins.twin(total, **{key: getattr(total, key) for key in _SHARES}) for total in case.availability]


def _write_figures(total: SubjectTotal, twins: TwinMaker) -> dict[str, Any]:
    """Return the keys that qualify the start and the end. `duration_s` includes the pauses, which are `uptime_s`."""
    span_s = _span_s(total)
    figures = {
        "start_bound": total.first.start_bound,
        "end_bound": total.last.end_bound,
        "duration_s": span_s,
        "uptime_s": max(0.0, (span_s or 0) - total.known_seconds),
        "bound": _bound_of_span(total),
        "outage_count": len(total.periods),
        "unplanned_from": total.first.unplanned_from,
    }
    return {key: twins.convert(value) for key, value in figures.items()}


def _span_s(total: SubjectTotal) -> float | None:
    """Return the time from the start of the first row to the end of the last one, or else to that of the logs."""
    first, last = total.first, total.last
    if first is last:
        return last.duration_s
    if first.start and last.end:
        return last.end.seconds_since(first.start)
    if first.start and last.start and last.duration_s is not None:
        return last.start.seconds_since(first.start) + last.duration_s
    return None


def _bound_of_span(total: SubjectTotal) -> str:
    """Return the bound in the form of these tables, in which only `start_bound` marks the estimate of a node's end."""
    if total.seconds is None and len(total.rows) > 1:
        return "about"
    if total.bound == "about" and total.last.ongoing:
        return "at_least"
    return "at_most" if total.bound == "about" and total.first.start_bound == "detected" else total.bound
