"""Finds the trouble that is older than a week, has not become worse and keeps no guest down."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident, LongStandingTrouble
from pveforensics.model import Course, Criticality, FailureHarm, Finding, ImpactLevel, IncidentCategory, Status
from pveforensics.timebase import DAY, HOUR, LONGEST_DAILY_PAUSE, Meaning

WEEK_US = 7 * DAY

_GRAVE_HARMS = (FailureHarm.RUNS_TWICE, FailureHarm.SPLIT_BRAIN, FailureHarm.OVERWRITES_DATA, FailureHarm.DAMAGES_DATA)
_NEVER_PLAYED_DOWN = ("replication_divergence", "hardware_error", "kernel_crash", "resource_exhaustion")
"""Each further error of a disk or a kernel, and each further process that is killed, is a change for the worse."""


def mark_long_standing(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents with their long-standing trouble. A reboot or a migration can split one into several."""
    # A short excerpt cannot show that nothing else has happened since.
    if index.start is None or index.end is None or index.end.us - index.start.us < DAY:
        return list(incidents)
    candidates = sorted(filter(_may_be_played_down, incidents), key=attrgetter("start_us"))
    troubles: dict[AssessedIncident, LongStandingTrouble] = {}
    for alike in group_by_key((_kind_of(incident.view.head), incident) for incident in candidates).values():
        series = _last_series(alike)
        if trouble := _judge_series(series, index.end.us):
            troubles |= dict.fromkeys(series, trouble)
    return [replace(incident, long_standing=troubles.get(incident)) for incident in incidents]


def findings_of_trouble(incidents: Iterable[AssessedIncident]) -> set[str]:
    """Return the IDs of the findings of those incidents that are long-standing."""
    return {finding.id for incident in incidents if incident.long_standing for finding in incident.view.findings}


def has_new_error(index: CaseIndex) -> bool:
    """Return whether an unrecognized error may have first appeared in the last week, and so may be a new failure."""
    week_ago_us = index.end.us - WEEK_US if index.end else 0
    return any(error.at is None or error.at.us > week_ago_us for error in index.case.unresolved_errors)


def _may_be_played_down(incident: AssessedIncident) -> bool:
    if incident.category is not IncidentCategory.WARNING or incident.at is None:
        return False
    has_harmed_guests = any(row.effect != "unknown" for row in incident.impact)
    is_grave = incident.rating.level is ImpactLevel.CRITICAL or any(map(_is_grave, incident.view.problems))
    return not has_harmed_guests and not is_grave


def _is_grave(failure: Finding) -> bool:
    is_catastrophic = failure.criticality is Criticality.CATASTROPHIC
    return is_catastrophic or failure.class_ in _NEVER_PLAYED_DOWN or failure.traits.harm in _GRAVE_HARMS


def _kind_of(failure: Finding) -> tuple[object, ...]:
    things = (*failure.storages, *failure.jobs) or failure.guests or (failure.subject,)
    return failure.rule, frozenset(things)


def _last_series(alike: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the newest incidents that neither a recovery nor a long pause separates."""
    series = list(alike[:1])
    for earlier, later in pairwise(alike):
        longest_pause_us = LONGEST_DAILY_PAUSE if later.view.head.course is Course.EVENT else HOUR
        is_continued = bool(earlier.ongoing) or later.start_us - _last_sign_us(earlier) <= longest_pause_us
        if earlier.status is Status.RECOVERED or not is_continued:
            series = []
        series.append(later)
    return series


def _last_sign_us(incident: AssessedIncident) -> int:
    return incident.end.us if incident.end else incident.start_us


def _judge_series(series: Sequence[AssessedIncident], end_us: int) -> LongStandingTrouble | None:
    """Return the trouble if the series persists, and everything that it affects was already affected a week ago."""
    first, last = series[0], series[-1]
    week_ago_us = end_us - WEEK_US
    keeps_failing = last.status is not Status.RECOVERED and end_us - _last_sign_us(last) <= LONGEST_DAILY_PAUSE
    if first.at is None or first.at.us > week_ago_us or not (last.ongoing or keeps_failing):
        return None
    if _has_spread(series, week_ago_us):
        return None
    events = (failure for incident in series for failure in incident.view.group if failure.course is Course.EVENT)
    starts = (match.first.start for event in events for match in event.facts)
    return LongStandingTrouble(first.at, last.id, days=len({start.us // DAY for start in starts if start}))


def _has_spread(series: Sequence[AssessedIncident], since_us: int) -> bool:
    harms = [harm for incident in series for problem in incident.view.problems for harm in _dated_harms(problem)]
    old = {harm for at_us, harm in harms if at_us <= since_us}
    return any(harm not in old for _, harm in harms)


def _dated_harms(problem: Finding) -> Iterator[tuple[int, tuple[str, str]]]:
    """Yield each guest or else node that a problem affects, with the time. Command output does not date its onset."""
    if problem.start is None or problem.start.meaning is Meaning.OUTPUT:
        return
    matched = [(match.first.start, match.guests or (match.first.node,)) for match in problem.facts]
    for start, names in matched or [(problem.start, problem.guests or problem.nodes)]:
        yield from (((start or problem.start).us, (problem.class_, name)) for name in names)
