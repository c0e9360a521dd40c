"""Warns in each incident whose times may be wrong, because daylight saving time may have begun or ended during it."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.model import Case, IncidentSummary, Status
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement
from pveforensics.timebase import FOREVER_US

_DOUBT = Statement(
    kinds.QUESTION,
    "The clocks may have changed for daylight saving time, so the order and the durations are ambiguous by one hour "
    "unless `--timezone` is set.",
).finish()


def warn_about_hours(case: Case, hours: Sequence[tuple[int, int]]) -> Case:
    """Return the case with the warning in the narratives of the incidents that touch one of these hours."""
    summary = case.summary
    doubted = {incident.incident for incident in summary.incidents if any(_touches(incident, *hour) for hour in hours)}
    incidents = tuple(
        replace(incident, narrative=(*incident.narrative, _DOUBT)) if incident.incident in doubted else incident
        for incident in summary.incidents
    )
    narrative = (*summary.narrative, _DOUBT) if summary.incident in doubted else summary.narrative
    return replace(case, summary=replace(summary, incidents=incidents, narrative=narrative))


def _touches(incident: IncidentSummary, start_us: int, end_us: int) -> bool:
    if incident.start is None or incident.long_standing or not incident.narrative:
        return False
    last = max(filter(None, (incident.start, incident.end, incident.milestones.restored)))
    last_us = FOREVER_US if incident.status is Status.ONGOING else last.us
    return incident.start.us < end_us and last_us >= start_us
