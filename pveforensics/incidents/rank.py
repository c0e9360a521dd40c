"""Ranks the incidents with one sort key. People collect a bundle because something is wrong now or has just happened.

The key is `Priority`. It reads what each incident stopped and when, and knows no rule.
"""

from collections.abc import Iterable, Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failed_start, nodes_of
from pveforensics.incidents.impact.impact_level import interrupts_backups
from pveforensics.incidents.long_standing import WEEK_US, findings_of_trouble
from pveforensics.incidents.record import AssessedIncident, Priority, Standing
from pveforensics.model import Course, Criticality, Finding, ImpactLevel, IncidentCategory, Status
from pveforensics.model.outages import Depth
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, Meaning

_SAME_EPISODE_US = 5 * MINUTE
"""A failure without a recovery that is logged this shortly before another one may be a part of it."""

_CLASSES_ABOUT_DATA = ("storage_failure", "replication_failure", "replication_divergence")


def rank_incidents(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents in their given order, each with its priority and its rank.

    Routine work is left out unless it comes first, or the user may be asking for it with `--at`.
    """
    situation = _Situation(index, incidents)
    priorities: dict[AssessedIncident, Priority] = {}
    for standing, rivals in group_by_key((situation.standing_of(each), each) for each in incidents).items():
        newest = max(rivals, key=lambda rival: _onset_us(rival) or 0)
        priorities |= {incident: _priority(incident, standing, newest) for incident in rivals}
    ordered = sorted(incidents, key=priorities.__getitem__, reverse=True)
    has_asked_time = bool(index.case.options.at)
    others = (each for each in ordered[1:] if not each.is_routine_work or (each.is_undone_stop and has_asked_time))
    ranks = {incident: rank for rank, incident in enumerate((*ordered[:1], *others), 1)}
    return [replace(each, priority=priorities[each], rank=ranks[each]) for each in incidents if each in ranks]


def first_ranked(incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    """Return the one of these incidents that matters most."""
    return min(incidents, key=attrgetter("rank"), default=None)


def _priority(incident: AssessedIncident, standing: Standing, newest: AssessedIncident) -> Priority:
    # Among old trouble, and failures that are over and caused no outage, the worst says more than the newest.
    does_time_matter = standing > Standing.PAST and not incident.long_standing
    depth = Depth.GUEST if incident.is_undone_stop else incident.view.depth
    is_open_outage = incident.is_outage and incident.status is not Status.RECOVERED
    # A state that has no known start is still there, so it is newer than whatever has recovered.
    is_serious = incident.rating.level.rank >= ImpactLevel.MAJOR.rank or _onset_us(incident) is None
    return Priority(
        standing=standing,
        is_latest=does_time_matter and _may_include(incident, newest),
        may_do_harm_now=is_open_outage or (is_serious and _does_harm_now(incident)),
        reach=0 if depth is None else len(Depth) - depth,
        severity=incident.view.head.criticality.rank,
        start_us=incident.start_us,
    )


class _Situation:
    """What the standing of one incident depends on among the others."""

    def __init__(self, index: CaseIndex, incidents: Sequence[AssessedIncident]) -> None:
        failures = [incident for incident in incidents if incident.has_failed and not incident.long_standing]
        shutdowns = (finding for finding in index.case.findings if finding.class_ == "planned_shutdown")
        risks = (incident.view.head for incident in incidents if incident.category is IncidentCategory.RISK)
        self._newest_failure_us = max(map(attrgetter("start_us"), failures), default=0)
        self._end_us = index.end.us if index.end else self._newest_failure_us
        self._last_shutdown_us = max(map(start_us, shutdowns), default=0)
        self._is_anything_ongoing = bool(index.ongoing - findings_of_trouble(incidents))
        self._has_serious_risk = any(risk.criticality.rank >= Criticality.HIGH.rank for risk in risks)
        self._outage_age_us = self._least_age_us(filter(attrgetter("is_outage"), failures))
        self._has_anything_stopped = self._least_age_us(filter(_has_stopped_something, failures)) <= WEEK_US
        self._has_lasting_harm = any(map(_does_harm_now, failures))
        troubles_us = (incident.long_standing.since.us for incident in incidents if incident.long_standing)
        self._has_news = self._is_any_newer(failures, max(troubles_us, default=0))

    def standing_of(self, incident: AssessedIncident) -> Standing:
        """Return the most significant part of an incident's sort key."""
        if incident.is_undone_stop:
            # Its downtime says more than a message, but not more than something that failed.
            return Standing.BACKGROUND if self._has_anything_stopped else Standing.PAST
        if incident.is_routine_work:
            return Standing.BACKGROUND if self._has_serious_risk else Standing.PLANNED
        if incident.is_requested_stop:
            is_last_event = not self._is_anything_ongoing and incident.start_us > self._newest_failure_us
            return Standing.REQUESTED_STOP if is_last_event else Standing.BACKGROUND
        if incident.category is IncidentCategory.RISK:
            return Standing.RISK
        if incident.long_standing:
            may_lead = not self._has_news and incident.id == incident.long_standing.newest
            return Standing.ONLY_TROUBLE if may_lead else Standing.OLD_TROUBLE
        return self._standing_of_failure(incident) if incident.has_failed else Standing.BACKGROUND

    def _standing_of_failure(self, incident: AssessedIncident) -> Standing:
        if self._is_outdated(incident):
            return Standing.BACKGROUND
        if self._is_critical_now(incident):
            return Standing.CRITICAL_NOW
        if incident.is_outage or (_was_repaired_by_hand(incident) and self._outage_age_us > DAY):
            return Standing.FAILURE
        if incident.status is Status.RECOVERED or (_is_past_message(incident) and self._has_anything_stopped):
            return Standing.PAST
        return Standing.SIDE_ISSUE if self._is_side_issue(incident) else Standing.FAILURE

    def _is_side_issue(self, incident: AssessedIncident) -> bool:
        """Return whether a failure without an outage must not displace a more harmful one, even if it is newer."""
        if _has_cost(incident):
            # A fault that only command output shows may be weeks older than last night's outage.
            return _onset_us(incident) is None and _can_go_unnoticed(incident) and self._outage_age_us <= DAY
        return self._has_lasting_harm or self._outage_age_us <= (DAY if _has_stopped_something(incident) else WEEK_US)

    def _age_us(self, incident: AssessedIncident) -> int:
        """Return how long ago an incident ended. One that is ongoing or undated has no age."""
        if incident.ongoing or incident.end is None:
            return 0
        return self._end_us - incident.end.us

    def _least_age_us(self, incidents: Iterable[AssessedIncident]) -> int:
        return min(map(self._age_us, incidents), default=FOREVER_US)

    def _is_any_newer(self, failures: Sequence[AssessedIncident], trouble_us: int) -> bool:
        """Return whether a failure is news. A run that succeeds at its retry, as others did a week ago, is none."""
        familiar = {failure.view.head.rule for failure in failures if self._age_us(failure) > WEEK_US}
        for failure in failures:
            standing = self._standing_of_failure(failure)
            is_routine = standing is Standing.PAST and failure.view.head.rule in familiar
            is_newer = self._end_us - self._age_us(failure) > trouble_us
            if is_newer and standing is not Standing.BACKGROUND and not is_routine:
                return True
        return False

    def _is_critical_now(self, incident: AssessedIncident) -> bool:
        """Return whether an incident keeps guests down, puts data at risk or leaves the cluster without quorum."""
        if not incident.ongoing or incident.rating.level is not ImpactLevel.CRITICAL:
            return False
        # Nobody has missed a guest that needed only a start for a week, so it must not hide last night's outage.
        needs_only_a_start = not incident.absent_nodes and all(rest.course is Course.EVENT for rest in incident.ongoing)
        return not (needs_only_a_start and self._end_us - incident.start_us > WEEK_US)

    def _is_outdated(self, incident: AssessedIncident) -> bool:
        """Return whether a minor failure is so old that a serious risk or later planned work is of more interest."""
        is_minor = incident.rating.level.rank <= ImpactLevel.MINOR.rank
        if not is_minor or incident.end is None or self._age_us(incident) < WEEK_US:
            return False
        if self._has_serious_risk and incident.status is Status.RECOVERED:
            return True
        is_small = not incident.is_outage and incident.view.head.criticality is Criticality.LOW
        return is_small and incident.end.us < self._last_shutdown_us


def _has_stopped_something(incident: AssessedIncident) -> bool:
    """Return whether anything was unavailable, if only a service or a job."""
    return incident.is_outage or incident.view.depth is not None


def _has_cost(incident: AssessedIncident) -> bool:
    """Return whether a failure kept a guest down, cost data, a backup or a replica, or leaves guests unprotected."""
    is_major = incident.rating.level.rank >= ImpactLevel.MAJOR.rank
    has_hit_guest = any(row.has_known_effect for row in incident.impact)
    return is_major or has_hit_guest or any(map(_is_costly, incident.view.problems))


def _is_costly(failure: Finding) -> bool:
    is_about_data = failure.class_ in _CLASSES_ABOUT_DATA or bool(failure.storages)
    is_serious = failure.criticality.rank >= Criticality.MEDIUM.rank
    return (is_about_data and is_serious) or interrupts_backups(failure) or is_failed_start(failure)


def _is_past_message(incident: AssessedIncident) -> bool:
    """Return whether errors that harmed nothing have stopped. They may have no recovery of their own."""
    is_harmless = not _has_stopped_something(incident) and not _has_cost(incident)
    return is_harmless and not incident.ongoing and incident.end is not None


def _does_harm_now(incident: AssessedIncident) -> bool:
    return bool(incident.ongoing) and _has_cost(incident)


def _was_repaired_by_hand(incident: AssessedIncident) -> bool:
    """Return whether something was out until a person attended to it. A task that was merely repeated does not count."""
    actions = incident.response.actions if incident.response else ()
    is_attended = any(judged.is_by_person and judged.action.actor for judged in actions)
    is_mere_retry = incident.view.head.class_ == "task_failure" and not _has_needed_change(incident)
    return is_attended and _has_stopped_something(incident) and not is_mere_retry


def _has_needed_change(incident: AssessedIncident) -> bool:
    """Return whether something had to be changed before a task succeeded, such as the free space of its storage."""
    unlogged = incident.response.unlogged if incident.response else None
    return incident.correction is not None or (unlogged is not None and unlogged.change is not None)


def _onset_us(incident: AssessedIncident) -> int | None:
    """Return when an incident began, or None if it may be of any age."""
    if incident.at is None or (incident.at.meaning is Meaning.OUTPUT and _can_go_unnoticed(incident)):
        return None
    return incident.at.us


def _can_go_unnoticed(incident: AssessedIncident) -> bool:
    """Return whether a fault can last for weeks before anybody notices. An outage or a hung service does not."""
    head = incident.view.head
    return head.course is Course.FAULT and head.class_ != "service_failure" and not incident.is_outage


def _may_include(earlier: AssessedIncident, later: AssessedIncident) -> bool:
    """Return whether a later incident may only be another symptom of an earlier one, although nothing links them."""
    if earlier is later or _onset_us(earlier) is None or earlier.end is None or later.at is None:
        return True
    shares_node = not set(nodes_of(earlier.view.problems)).isdisjoint(nodes_of(later.view.problems))
    delay_us = later.start_us - earlier.start_us
    if earlier.ongoing and delay_us > DAY and later.is_outage:
        return False  # A failure that has lasted for weeks does not hide last night's outage.
    if earlier.ongoing and (delay_us <= _SAME_EPISODE_US or (shares_node and _may_be_symptom(later, earlier))):
        return True
    margin_us = _SAME_EPISODE_US if shares_node and not earlier.is_main_failure_over else 0
    return later.start_us <= earlier.end.us + margin_us


def _may_be_symptom(later: AssessedIncident, lasting: AssessedIncident) -> bool:
    """Return whether an incident is only seen in command output, or is a lesser one on the day of a lasting outage."""
    is_lesser = lasting.is_outage and not later.is_outage and later.start_us - lasting.start_us <= DAY
    return is_lesser or (later.at is not None and later.at.meaning is Meaning.OUTPUT)
