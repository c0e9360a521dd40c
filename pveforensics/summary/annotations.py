"""Dates the notes of the administrator and assigns them to incidents. That happens last, so they decide nothing."""

from collections.abc import Iterable

from pveforensics.clocks.dating.typed_notes import clean_statement, split_note
from pveforensics.clocks.dating.typed_times import read_time
from pveforensics.clocks.dating.window import parse_incident_time, present_of
from pveforensics.model import Case, IncidentCategory, IncidentSummary, Status
from pveforensics.model.case import CAUSE, FIX, Annotation
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant


def make_annotations(case: Case, notes: Iterable[str], cause: str | None, fix: str | None) -> tuple[Annotation, ...]:
    """Return each note once, in order of time and with the undated ones last. Raises UsageError for an invalid one."""
    dated = dict.fromkeys(split_note(note, lambda time: date_note(case, time)) for note in notes)
    annotations = [Annotation(at, text, _incident_at(case, at) if at else None) for at, text in dated]
    for kind, statement in ((CAUSE, cause), (FIX, fix)):
        if statement is not None:
            annotations.append(Annotation(None, clean_statement(kind, statement), case.summary.incident, kind))
    return tuple(sorted(annotations, key=lambda note: note.at.us if note.at else FOREVER_US))


def date_note(case: Case, time: str) -> Instant:
    """Return the time of a note. Without a date, it is the last or the next such time, whichever is nearer the incident.

    Unlike `--at`, a note can be about work that was done after the logs were collected.
    """
    first = min((start for node in case.nodes for start, _ in node.coverage), default=None)
    last, clock = case.at_end.at, case.summary.clock
    past = parse_incident_time(time, last, clock, first, presents=[present_of(case.options)], option="--note")
    readings = read_time(time)
    if last is None or not readings or any(typed.month or typed.days_back is not None for typed in readings):
        return past
    upcoming = parse_incident_time(time, last.plus(DAY / SECOND), clock, first, option="--note")
    start_us, end_us = _period_of_interest(case, last)
    return min(past, upcoming, key=lambda at: max(start_us - at.us, at.us - end_us, 0))


def _period_of_interest(case: Case, last: Instant) -> tuple[int, int]:
    """Return the time from the start of the leading incident to the end of the logs."""
    starts = (incident.start for incident in case.summary.incidents if incident.incident == case.summary.incident)
    return (next(starts, None) or last).us, last.us


def _incident_at(case: Case, at: Instant) -> str | None:
    """Return the nearest incident within an hour. Of equally near ones, the subject of the report comes first.

    Whoever states an outage writes the notes of its time about that, whatever else happened then.
    """
    for ticket in case.reported:
        is_in_its_time = ticket.start and ticket.start <= at and (ticket.end is None or at.us < ticket.end.us + MINUTE)
        if is_in_its_time and ticket.incident == case.summary.incident and not ticket.confirmed:
            return ticket.incident

    def nearest_first(incident: IncidentSummary) -> tuple[bool, int, bool, int, str]:
        is_subject = incident.incident == case.summary.incident
        return incident.long_standing, _distance_us(incident, at), not is_subject, incident.rank, incident.incident

    happened = (incident for incident in case.summary.incidents if incident.category != IncidentCategory.RISK)
    near = [incident for incident in happened if _distance_us(incident, at) <= HOUR]
    return min(near, key=nearest_first).incident if near else None


def _distance_us(incident: IncidentSummary, at: Instant) -> int:
    start = incident.start or incident.end
    if start is None:
        return FOREVER_US
    end_us = FOREVER_US if incident.status == Status.ONGOING else (incident.end or start).us
    return max(start.us - at.us, at.us - end_us, 0)
