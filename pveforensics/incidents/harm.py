"""Measures what an incident cost and when it counts, so that incidents can be compared without knowing any rule."""

from enum import IntEnum
from typing import NamedTuple

from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_current_failed_start, is_failed_start
from pveforensics.incidents.impact.impact_level import interrupts_backups, outage_rows
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Course, Criticality, Finding, ImpactLevel, Status
from pveforensics.model.outages import Depth
from pveforensics.outages.known_problems import FAR_MORE
from pveforensics.timebase import MINUTE, SECOND, Meaning

_SHORTEST_S = 60.0
"""Whatever stopped counts for at least this long, because a single error does not show its duration."""
_OF_REPLICATION = ("replication_failure", "replication_divergence")


class LossKind(IntEnum):
    """What was lost, the worst last."""

    NOTHING = 0
    OTHER = 1
    BACKUP_OR_REPLICA = 2
    NODE_OR_MANAGEMENT = 3
    GUESTS = 4
    DATA = 5


class IncidentHarm(NamedTuple):
    """The worst kind of loss in an incident, and how much of it there was. Amounts of one kind can be compared."""

    kind: LossKind
    amount: float
    severity: int

    def far_exceeds(self, other: "IncidentHarm") -> bool:
        """Return whether this is of a worse kind, or ten times as much. Mere messages have only their severity."""
        if self.kind is not other.kind:
            return self.kind > other.kind
        if self.kind is LossKind.NOTHING:
            return self.severity > other.severity
        return self.amount >= FAR_MORE * other.amount


def measure_harm(incident: AssessedIncident, now_us: int) -> IncidentHarm:
    """Return the harm that an incident has done by the end of the logs."""
    kind = kind_of_harm(incident)
    severity = incident.view.head.criticality.rank
    if kind is LossKind.DATA:
        amount = sum(row.data_age_s or 0 for row in incident.impact) or _seconds_of(incident, now_us)
    elif kind is LossKind.GUESTS and (rows := outage_rows(incident.impact)):
        # While guests are down, their number matters, and not which of them has waited longer.
        lasting = sum(row.ongoing for row in rows)
        amount = lasting * _SHORTEST_S or sum(row.affected_s or _seconds_of(incident, now_us) for row in rows)
    elif kind is LossKind.BACKUP_OR_REPLICA:
        amount = len(incident.impact) * _SHORTEST_S
    else:
        amount = _seconds_of(incident, now_us)
    return IncidentHarm(kind, max(amount, _SHORTEST_S), severity)


def counted_at_us(incident: AssessedIncident, now_us: int) -> int:
    """Return the end of an incident, or its start while it lasts. A state without a start is as new as the bundle."""
    if incident.ongoing:
        return max(incident.start_us, *(period.start.us for period in incident.relapses), 0) or now_us
    restored = incident.totals.end
    ends = (incident.end, restored if restored and restored.meaning is not Meaning.OUTPUT else None)
    return max((end.us for end in ends if end), default=incident.start_us or now_us)


def is_newly_failing(incident: AssessedIncident) -> bool:
    """Return whether a failure lasts and is known to be new. A fault in command output may be weeks old."""
    head = incident.view.head
    is_dated = incident.at is not None and incident.at.meaning is not Meaning.OUTPUT
    can_go_unnoticed = head.course is Course.FAULT and head.class_ != "service_failure" and not incident.is_outage
    return bool(incident.ongoing) and (is_dated or not can_go_unnoticed)


def has_left_guest_down(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether a guest that had run failed to start, and has no later start in a log that reaches the end."""
    for failure in filter(is_failed_start, incident.view.problems):
        for record in map(index.record_of, failure.guests):
            is_unstarted = record.open_downtime is not None and is_current_failed_start(failure, record.unstarted)
            if is_unstarted and index.has_current_log(record.last_node):
                return True
    return False


def was_only_retried(incident: AssessedIncident) -> bool:
    """Return whether minor tasks or jobs failed, and succeeded when they were repeated without any change."""
    if incident.is_outage or incident.status is not Status.RECOVERED:
        return False
    if not all(map(_is_minor_operation, incident.view.problems)):
        return False
    return not incident.was_repaired_by_change


def _is_minor_operation(failure: Finding) -> bool:
    is_operation = failure.class_ in ("task_failure", "replication_failure") and not interrupts_backups(failure)
    has_missed_runs = bool(failure.jobs) and end_us(failure) - start_us(failure) > MINUTE
    return is_operation and failure.criticality is Criticality.LOW and not has_missed_runs


def kind_of_harm(incident: AssessedIncident) -> LossKind:
    """Return the worst kind of loss in an incident."""
    view = incident.view
    if view.depth is Depth.DATA or any(row.data_age_s or row.effect == "data_lost" for row in incident.impact):
        return LossKind.DATA
    # A start that merely failed does not show that a guest which had been in use was down.
    has_failed_start = any(map(is_failed_start, view.problems))
    rows = outage_rows(incident.impact)
    if any(row.duration_s or row.ongoing for row in rows) or (rows and not has_failed_start):
        return LossKind.GUESTS
    if _has_cost_node_or_management(incident):
        return LossKind.NODE_OR_MANAGEMENT
    if any(map(_has_cost_a_copy, view.problems)):
        return LossKind.BACKUP_OR_REPLICA
    is_major = incident.rating.level is ImpactLevel.MAJOR
    has_stopped_something = is_major or view.depth is not None or any(map(_impairs_storage, incident.ongoing))
    return LossKind.OTHER if has_stopped_something else LossKind.NOTHING


def _has_cost_node_or_management(incident: AssessedIncident) -> bool:
    view, level = incident.view, incident.rating.level
    if incident.is_outage or level is ImpactLevel.CRITICAL or any(map(is_failed_start, view.problems)):
        return True
    if view.head.class_ == "storage_failure" or level is ImpactLevel.NONE:
        return False
    return view.depth is not None and view.depth <= Depth.SERVICE


def _has_cost_a_copy(failure: Finding) -> bool:
    """Return whether a backup or a replication was missed. A backup server that is away shows neither."""
    return failure.class_ in _OF_REPLICATION or (interrupts_backups(failure) and not failure.is_about("storage"))


def _impairs_storage(failure: Finding) -> bool:
    is_of_storage = failure.class_ == "storage_failure" or bool(failure.storages)
    return is_of_storage and failure.criticality.rank >= Criticality.MEDIUM.rank


def _seconds_of(incident: AssessedIncident, now_us: int) -> float:
    """Return for how long the main failure has lasted, without the pauses between its periods."""
    if incident.relapses:
        return sum((period.end.us if period.end else now_us) - period.start.us for period in incident.relapses) / SECOND
    if incident.at is None or incident.end is None:
        return _SHORTEST_S
    return ((now_us if incident.ongoing else incident.end.us) - incident.at.us) / SECOND
