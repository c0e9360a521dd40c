"""Words how often the same kind of incident had happened before."""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.wording import date_words, is_same_day
from pveforensics.summary.times import sentence_time
from pveforensics.summary.total_words import times_words


def count_earlier_incidents(logs: LogContext, incidents: Sequence[AssessedIncident]) -> Iterator[tuple[str, str]]:
    """Yield the ID of each incident that had happened before, with a sentence on how often and since when."""
    failures = (incident for incident in incidents if incident.has_failed and not incident.long_standing)
    in_order = sorted(filter(attrgetter("at"), failures), key=attrgetter("start_us"))
    for first, *repeats in group_by_key((incident.repeat_key, incident) for incident in in_order).values():
        later = (incident for incident in repeats if first.end and incident.start_us > first.end.us)
        date = date_words(first.at, logs.clock) if first.at else ""
        # A limit on the findings of a rule drops the oldest ones.
        is_complete = not first.view.head.omitted_repeats
        for count, incident in enumerate(later, 1):
            how_often = times_words(count) if is_complete else f"at least {times_words(count)}"
            moment = _time_on_same_day(logs, first, incident) or f"on {date}"
            when = moment if count == 1 else f"first {moment}"
            since = when if is_complete else f"as early as {date}"
            yield incident.id, f"The same kind of failure had occurred {how_often} before, {since}."


def _time_on_same_day(logs: LogContext, first: AssessedIncident, later: AssessedIncident) -> str:
    """Return the time of the first incident if its date would be that of the later one."""
    if first.at and later.at and is_same_day(first.at, later.at, logs.clock):
        return sentence_time(first.at)
    return ""
