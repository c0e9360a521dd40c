"""Words how often something failed: the relapses within an incident, and the earlier incidents of its kind."""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import bound_of_span, bounded_duration
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.periods import FailurePeriod
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.wording import date_words

_TIMES = {1: "once", 2: "twice", 3: "three times", 4: "four times", 5: "five times"}


def times_words(count: int) -> str:
    """Return `twice`, `three times` or `12 times`."""
    return _TIMES.get(count, f"{count:,} times")


def total_duration(periods: Sequence[FailurePeriod]) -> str:
    """Return the sum of the rows of these periods with its bound, or nothing unless each has a duration."""
    spans = [(period.start, period.end) for period in periods if period.is_row and period.end]
    seconds = [end.seconds_since(start) for start, end in spans]
    if len(spans) < len(periods) or min(seconds) < 1:
        return ""
    bounds = {bound_of_span(start, end) for start, end in spans} - {"exact"} or {"exact"}
    # A period that was only last seen can have been far longer, so a sum with upper bounds would be no estimate.
    if len(bounds) > 1 and any(end.meaning.is_earliest for _, end in spans):
        return ""
    return bounded_duration(sum(seconds), bounds.pop() if len(bounds) == 1 else "about")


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
            when = f"on {date}" if count == 1 else f"first on {date}"
            since = when if is_complete else f"as early as {date}"
            yield incident.id, f"The same kind of failure had occurred {how_often} before, {since}."
