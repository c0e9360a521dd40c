"""Dates the notes of the administrator and assigns them to incidents. That happens last, so they decide nothing."""

from collections.abc import Iterable

from pveforensics.clocks.dating.typed_notes import split_note
from pveforensics.clocks.dating.window import parse_incident_time
from pveforensics.model import Case, IncidentCategory, IncidentSummary, Status
from pveforensics.model.case import Annotation
from pveforensics.timebase import FOREVER_US, HOUR, Instant


def make_annotations(case: Case, notes: Iterable[str]) -> tuple[Annotation, ...]:
    """Return each note once, in order of time and with the undated ones last. Raises UsageError for an invalid one."""
    first = min((start for node in case.nodes for start, _ in node.coverage), default=None)

    def date(time: str) -> Instant:
        return parse_incident_time(time, case.at_end.at, case.summary.clock, first, option="--note")

    dated = dict.fromkeys(split_note(note, date) for note in notes)
    annotations = (Annotation(at, text, _incident_at(case, at) if at else None) for at, text in dated)
    return tuple(sorted(annotations, key=lambda note: note.at.us if note.at else FOREVER_US))


def _incident_at(case: Case, at: Instant) -> str | None:
    """Return the nearest incident within an hour. Of equally near ones, the subject of the report comes first."""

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
