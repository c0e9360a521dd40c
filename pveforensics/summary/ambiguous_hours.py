"""Warns in each incident whose times may be wrong, because of daylight saving time or a guessed order of day and month."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.model import Case, ExplanationSentence, IncidentSummary, Status
from pveforensics.model.evidence import GUESSED_DATES
from pveforensics.summary.explanation.questions import ask
from pveforensics.timebase import FOREVER_US

_DOUBT_OF_HOUR = ask(
    "The clocks may have changed for daylight saving time, so the order and the durations are ambiguous by one hour "
    "unless `--timezone` is set."
)
_DOUBT_OF_DATE = ask(
    "The day and the month may be swapped, because nothing in the bundle shows in which order a file writes them."
)


def warn_about_times(case: Case, hours: Sequence[tuple[int, int]]) -> Case:
    """Return the case with a warning in each incident that touches one of these hours, or a log with guessed dates."""
    paths = {entry.path for entry in case.not_read if entry.reason.startswith(GUESSED_DATES)}
    guessed = [(log.first.us, log.last.us + 1) for log in case.sources if log.path in paths and log.first and log.last]
    return _add_doubt(_add_doubt(case, hours, _DOUBT_OF_HOUR), guessed, _DOUBT_OF_DATE)


def _add_doubt(case: Case, periods: Sequence[tuple[int, int]], doubt: ExplanationSentence) -> Case:
    def with_doubt(incident: IncidentSummary) -> IncidentSummary:
        is_doubted = any(_touches(incident, *period) for period in periods)
        return replace(incident, explanation=(*incident.explanation, doubt)) if is_doubted else incident

    return replace(case, summary=replace(case.summary, incidents=tuple(map(with_doubt, case.summary.incidents))))


def _touches(incident: IncidentSummary, start_us: int, end_us: int) -> bool:
    if incident.start is None or incident.long_standing:
        return False
    last = max(filter(None, (incident.start, incident.end, incident.milestones.restored)))
    last_us = FOREVER_US if incident.status is Status.ONGOING else last.us
    return incident.start.us < end_us and last_us >= start_us
