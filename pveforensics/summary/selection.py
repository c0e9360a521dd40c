"""Relates the leading incident to the ticket, to the time of `--at`, and to the end of the logs."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import distance_us, find_asked_period, list_answers
from pveforensics.incidents.standing import counted_at_us
from pveforensics.model import Status
from pveforensics.model.wording import count_words, date_words
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.tickets.headline import describe_tickets
from pveforensics.timebase import DAY


def describe_selection(index: CaseIndex, incidents: Sequence[AssessedIncident], lead: AssessedIncident | None) -> str:
    """Return what the tickets report, or that the report is not about the time of `--at`."""
    if lead and lead.tickets:
        return describe_tickets(index, list_answers(index, incidents))
    asked = find_asked_period(index.case.options)
    if asked is None or index.case.guest_story is not None:
        return ""
    when = f"on {date_words(asked.start, index.clock)}" if asked.is_day else f"at {asked.start.utc_words()}"
    is_covered = index.start and index.end and asked.distance_us(index.start.us, index.end.us) == 0
    absence = f"No incident was found {when}" if is_covered else f"The logs do not cover the time {when}"
    if lead is None or not lead.has_happened:
        return f"{absence}."
    return f"{absence}, so this report is about the nearest incident." if distance_us(lead, asked) else ""


def state_age(logs: LogContext, incident: AssessedIncident) -> Iterator[Sentence]:
    """Yield how long ago a failure ended, if that is more than a day."""
    if logs.end is None or not incident.has_failed or incident.ongoing or incident.long_standing or incident.tickets:
        return
    age_us = logs.end.us - counted_at_us(incident, logs.end.us)
    if age_us > DAY:
        verb = "ended" if incident.status is Status.RECOVERED else "was last logged"
        yield Sentence(
            f"This incident {verb} about {count_words(round(age_us / DAY), 'day')} before the end of the logs"
        )
