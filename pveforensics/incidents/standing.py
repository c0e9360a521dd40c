"""Measures the harm, the age and the length of one incident. It orders nothing, which `rank.py` does.

The rows and the outcome decide. Findings are read for what has no row, such as data at risk or a mere message.
"""

import enum
from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.history.guests.lock_holders import LOCK_FILE, lock_in_error
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    is_current_failed_start,
    is_failed_start,
    is_of_background_service,
    is_orderly_shutdown,
    runs_twice,
)
from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S, interrupts_backups, outage_rows
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.outages import is_loss
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import (
    Course,
    Criticality,
    FailureHarm,
    Finding,
    ImpactLevel,
    IncidentCategory,
    OutageRow,
    Status,
)
from pveforensics.model.changes import ChangeRole
from pveforensics.model.incidents import FailureAge
from pveforensics.model.response import ActionResult
from pveforensics.outages.ages import is_spare_service
from pveforensics.outages.known_problems import is_spare_storage
from pveforensics.rulepack.errors import what_error_means
from pveforensics.sources.task_types import FREEZING_TASKS
from pveforensics.timebase import DAY, MINUTE, SECOND, WEEK, Instant, Meaning

_BLIP_US = 10 * SECOND
_LEAST_HARM_S = 1
"""The harm of what lasts without being missed for certain. It yields to any outage, but not to a mere message."""
_MISSED_COPY_S = 10
"""A missed backup or replication yields to any outage too, but not to what may never have worked."""
_SHORTEST_OUTAGE_S = 60
_NEEDED = ("guest", "node", "quorum", "web")
_OF_CUT_OFF_NODES = ("network_failure", "quorum_loss", "node_lost")
_OF_REPLICATION = ("replication_failure", "replication_divergence")


class IncidentHarm(enum.Enum):
    """What an incident did, whenever that was."""

    DATA_AT_RISK = enum.auto()
    FAILURE = enum.auto()
    REQUESTED = enum.auto()
    TRIFLE = enum.auto()
    HABIT = enum.auto()
    RISK = enum.auto()
    SIDE_EFFECT = enum.auto()


class IncidentStanding(Struct, frozen=True, eq=False):
    """The facts by which an incident is placed. Its age is the time since its last change."""

    incident: AssessedIncident
    harm: IncidentHarm
    age_us: int
    length_us: int
    harm_s: float = 0
    """About how many seconds it cost the users of all guests, nodes or services together."""
    had_worked: bool = False
    is_news: bool = False
    is_still_out: bool = False
    is_newly_down: bool = False
    """Whether something is still out that is not known to have failed before the last day."""
    is_of_unknown_age: bool = False
    """Whether it can have gone unnoticed for weeks, because neither a log nor the metrics show its beginning."""
    is_inherited: bool = False
    """Whether something that no guest needs has failed throughout logs that are too short to show it as old."""

    @property
    def is_long(self) -> bool:
        """Whether something was out for 15 minutes."""
        return self.length_us >= LONG_OUTAGE_S * SECOND

    @property
    def is_of_last_day(self) -> bool:
        """Whether it changed on the last day, and is no old problem."""
        return self.age_us <= DAY and not (self.incident.long_standing or self.is_inherited)


def find_standing(index: CaseIndex, incident: AssessedIncident, now_us: int, *, is_excerpt: bool) -> IncidentStanding:
    """Return the standing of an incident at the end of the logs. Whatever a pasted excerpt has is the complaint."""
    age_us, length_us = now_us - _last_change_us(incident, now_us), _length_us(incident, now_us)
    if not incident.has_failed:
        harm_s = _LEAST_HARM_S if incident.is_requested_stop else 0
        return IncidentStanding(incident, _harm_without_failure(incident), age_us, length_us, harm_s)
    if incident.at and _has_left_guest_down(index, incident):
        # Without a list of the guests or a complete log, its row has no end and thus no duration.
        length_us = max(length_us, now_us - incident.at.us)
    was_seen_working = incident.view.incident.age is FailureAge.SEEN_WORKING
    is_mere_attempt = is_failed_start(incident.view.head) and not outage_rows(incident.impact)
    is_of_unknown_age = not (is_excerpt or was_seen_working) and _can_go_unnoticed(index, incident)
    lasting = _list_starts_of_lasting(index, incident)
    standing = IncidentStanding(
        incident,
        IncidentHarm.FAILURE,
        age_us,
        length_us,
        harm_s=_LEAST_HARM_S if is_of_unknown_age or incident.long_standing else _sum_harm_s(incident, length_us),
        had_worked=was_seen_working and not is_mere_attempt,
        is_still_out=bool(lasting),
        is_newly_down=any(start is None or start.us >= now_us - DAY for start in lasting),
        is_of_unknown_age=is_of_unknown_age,
        is_inherited=is_of_unknown_age and _is_inherited(index, incident),
    )
    harm = _harm_of_failure(standing, is_excerpt=is_excerpt)
    return replace(standing, harm=harm, is_news=_is_news(standing, harm))


def _harm_without_failure(incident: AssessedIncident) -> IncidentHarm:
    if incident.is_requested_stop or incident.is_routine_work:
        return IncidentHarm.REQUESTED
    return IncidentHarm.RISK if incident.category is IncidentCategory.RISK else IncidentHarm.SIDE_EFFECT


def _harm_of_failure(standing: IncidentStanding, *, is_excerpt: bool) -> IncidentHarm:
    incident = standing.incident
    if any(map(_endangers_data, incident.ongoing)):
        return IncidentHarm.DATA_AT_RISK
    is_old_failed_start = incident.view.incident.age is FailureAge.OLD and is_failed_start(incident.view.head)
    if standing.is_inherited or (standing.is_of_unknown_age and is_old_failed_start):
        return IncidentHarm.FAILURE  # Nobody has lost anything that had worked.
    has_mattered = any((is_excerpt, standing.is_long, incident.is_outage, incident.ongoing))
    if not has_mattered and is_futile_request(incident.view, incident.rows):
        return IncidentHarm.TRIFLE
    if incident.view.incident.is_habit:
        return IncidentHarm.HABIT
    if _was_only_retried(incident):
        return IncidentHarm.TRIFLE
    if standing.is_of_last_day and _was_prepared(incident):
        return IncidentHarm.REQUESTED
    return IncidentHarm.TRIFLE if _is_trifle(incident, standing) else IncidentHarm.FAILURE


def _is_news(standing: IncidentStanding, harm: IncidentHarm) -> bool:
    """Return whether a failure endangers data, or is shown to have begun or ended in the last week."""
    incident = standing.incident
    if harm is IncidentHarm.DATA_AT_RISK:
        return True
    if harm is IncidentHarm.HABIT or standing.is_inherited:
        return False
    if harm is IncidentHarm.TRIFLE and _was_only_retried(incident):
        return False
    has_shown_beginning = standing.had_worked or not incident.long_standing
    return has_shown_beginning and standing.age_us <= WEEK


def counted_at_us(incident: AssessedIncident, now_us: int) -> int:
    """Return the end of an incident, or its start while it lasts. A state without a start is as new as the bundle."""
    if incident.ongoing:
        return max(incident.start_us, *(relapse.us for relapse in incident.relapses), 0) or now_us
    restored = incident.totals.end
    ends = (incident.end, restored if restored and restored.meaning is not Meaning.OUTPUT else None)
    return max((end.us for end in ends if end), default=incident.start_us or now_us)


def _is_of_idle_guests(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether nothing is out but guests that do not start, and that nothing shows to have been running."""
    problems = incident.view.problems
    if any(is_loss(each) or _endangers_data(each) for each in problems):
        return False
    guests = {guest for problem in problems for guest in problem.guests}.union(row.guest for row in incident.impact)
    states = [index.record_of(guest).unstarted for guest in guests]
    return bool(states) and all(state is not None and state.fields.get("undated") for state in states)


def _can_go_unnoticed(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether people can have lived with a failure for weeks, if nothing shows when it began."""
    if incident.status is Status.RECOVERED or incident.has_relapsed:
        return False
    if is_failed_start(incident.view.head):
        return _is_of_idle_guests(index, incident)
    if any(change.role is ChangeRole.CAUSE for change in incident.changes):
        return False  # The change dates it.
    has_stalled_guest = any(row.has_known_effect and row.effect != "unreachable" for row in incident.impact)
    return not has_stalled_guest and not any(map(_matters_at_any_age, incident.view.problems))


def _matters_at_any_age(failure: Finding) -> bool:
    """Return whether a node, its quorum or a daemon is out, a guest's port is detached, or data is in danger."""
    if is_loss(failure) or _endangers_data(failure) or failure.traits.harm is FailureHarm.DAMAGES_DATA:
        return True
    if failure.class_ in ("service_failure", "ha_failure"):
        return not is_spare_service(failure)
    # A guest's own settings can isolate it on purpose.
    is_cut_off = failure.class_ in _OF_CUT_OFF_NODES and failure.rule != "guest-disconnected"
    return is_cut_off and failure.traits.harm is not FailureHarm.NONE


def _is_inherited(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether a failure of unknown age is harmless, and can pass for a known problem."""
    is_logged = incident.at is not None and incident.at.meaning is not Meaning.OUTPUT
    if incident.long_standing or not is_logged:
        return False
    nodes = (index.nodes[name] for name in incident.view.head.nodes if name in index.nodes)
    # Somebody who selected lines from a log is complaining about exactly those.
    has_complete_log = any(log.whole for node in nodes for log in node.logs)
    return has_complete_log and is_dispensable(incident)


def is_dispensable(incident: AssessedIncident) -> bool:
    """Return whether nothing is out but storages and services on which no guest depends."""
    problems = incident.view.problems
    are_spare = all(is_spare_storage(problem) or is_spare_service(problem) for problem in problems)
    return are_spare and bool(incident.ongoing) and not incident.impact


def is_mere_message(incident: AssessedIncident) -> bool:
    """Return whether a failure is not known to have stopped anything, or to have left data less protected."""
    problems = incident.view.problems
    if incident.rows or incident.view.depth is not None or incident.rating.level is ImpactLevel.MAJOR:
        return False
    has_failed_operation = any(is_failed_start(problem) or _has_cost_a_copy(problem) for problem in problems)
    return not has_failed_operation and not any(map(_impairs_storage, incident.ongoing))


def _impairs_storage(failure: Finding) -> bool:
    is_of_storage = failure.class_ == "storage_failure" or bool(failure.storages)
    return is_of_storage and failure.criticality.rank >= Criticality.MEDIUM.rank


def _was_prepared(incident: AssessedIncident) -> bool:
    """Return whether a backup, a deletion and a restore were work on request, even if the guest ran on in between."""
    return all(any(match.first.fields.get("prepared") for match in each.facts) for each in incident.view.problems)


def _last_change_us(incident: AssessedIncident, now_us: int) -> int:
    """Return when a subject of an incident last failed or recovered. An error that is repeated changes nothing."""
    if incident.long_standing:
        return incident.start_us
    if is_orderly_shutdown(incident.view.head):
        return max(map(start_us, incident.view.group))
    rows = _rows_of_losses(incident) if incident.ongoing else []
    edges = (edge for row in rows for edge in (row.start, row.end) if edge and edge.meaning is not Meaning.OUTPUT)
    return max([counted_at_us(incident, now_us), *(edge.us for edge in edges)])


def _rows_of_losses(incident: AssessedIncident) -> list[OutageRow]:
    """Return the rows of what was unavailable. A job fails only when it runs."""
    return [row for row in incident.rows if not row.planned and row.kind not in ("backup", "replication")]


def _length_us(incident: AssessedIncident, now_us: int) -> int:
    """Return for how long the subject that was out the longest was out, without the pauses between its periods."""
    by_subject = group_by_key((row.subject, row.duration_s or 0) for row in _rows_of_losses(incident))
    lengths_s = [*map(sum, by_subject.values()), *(row.total.known_seconds for row in outage_rows(incident.impact))]
    if incident.is_routine_work:
        lengths_s += (guest.total.known_seconds for guest in incident.planned_downtimes if guest.end)
        lengths_s += ((min(end_us(stop), now_us) - start_us(stop)) / SECOND for stop in incident.view.group)
    if any(lengths_s) or incident.at is None:
        return round(max(lengths_s, default=0) * SECOND)
    is_lasting = bool(incident.ongoing) or incident.is_requested_stop
    return (now_us if is_lasting else (incident.end or incident.at).us) - incident.at.us


def _sum_harm_s(incident: AssessedIncident, length_us: int) -> float:
    """Return the seconds that an incident cost its users. An outage, whose length may be unknown, costs a minute."""
    if incident.view.head.rule == "certificate-withdrawn":
        return _LEAST_HARM_S  # It may have been a test.
    rows = _rows_of_losses(incident)
    if incident.category is IncidentCategory.OUTAGE:
        # A node that takes its guests with it does not count on top of them.
        by_kind = group_by_key((row.kind, row.duration_s or 0) for row in rows)
        return max(*map(sum, by_kind.values()), length_us / SECOND, _SHORTEST_OUTAGE_S)
    if any(row.kind in ("quorum", "web", "service") for row in rows):
        return _SHORTEST_OUTAGE_S
    return _MISSED_COPY_S if any(map(_has_cost_a_copy, incident.view.problems)) else 0


def _was_worked_on(incident: AssessedIncident) -> bool:
    """Return whether a failure has ended, and somebody had taken a step that is known to be about it."""
    if incident.status is not Status.RECOVERED or incident.response is None:
        return False
    steps = (judged for judged in incident.response.actions if judged.is_by_person)
    has_step = any(step.is_final_change or step.result is not ActionResult.UNKNOWN for step in steps)
    return has_step or incident.correction is not None


def _list_starts_of_lasting(index: CaseIndex, incident: AssessedIncident) -> list[Instant | None]:
    """Return when each guest, node, quorum, web interface, storage of guests or replication failed that is still out."""
    starts = [row.start for row in _rows_of_losses(incident) if _is_still_out(row)]
    starts += (failure.start for failure in incident.ongoing if is_loss(failure) or _stops_replication(failure))
    is_critical = bool(incident.ongoing) and incident.rating.level is ImpactLevel.CRITICAL
    if is_critical or _has_left_guest_down(index, incident) or _holds_up_guest(index, incident):
        starts.append(incident.at)
    return starts


def _is_still_out(row: OutageRow) -> bool:
    """Return True also for a guest without a known restart, so that a repaired outage does not hide it."""
    lacks_restart = (row.kind, row.effect, row.end) == ("guest", "down", None)
    return lacks_restart or (row.ongoing and row.kind in _NEEDED)


def _stops_replication(failure: Finding) -> bool:
    return failure.class_ in _OF_REPLICATION or (failure.is_about("service") and failure.subject_name == "pvescheduler")


def _holds_up_guest(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether a stopped guest is still waiting for one of its tasks."""
    tasks = (failure for failure in incident.ongoing if failure.rule == "guest-task-unfinished")
    return any(index.record_of(guest).open_downtime for task in tasks for guest in task.guests)


def _endangers_data(failure: Finding) -> bool:
    is_overwriting = failure.traits.harm is FailureHarm.OVERWRITES_DATA and failure.impact.effect == "data_lost"
    return is_overwriting or runs_twice(failure)


def _is_trifle(incident: AssessedIncident, standing: IncidentStanding) -> bool:
    """Return whether a failure is a minor message, or has passed without help and without being missed."""
    problems = incident.view.problems
    if incident.long_standing or _was_worked_on(incident) or _has_cost_something(incident):
        return False
    if all(map(_is_minor_message, problems)) and is_mere_message(incident):
        return True
    if not incident.ongoing and all(is_spare_storage(each) or is_of_background_service(each) for each in problems):
        return True
    has_ended = incident.status is Status.RECOVERED and incident.view.head.course is not Course.EVENT
    return has_ended and incident.at is not None and standing.length_us <= _BLIP_US


def _has_cost_something(incident: AssessedIncident) -> bool:
    """Return whether a guest or a node was out, or a backup or a replication was missed."""
    if any(row.has_known_effect for row in incident.impact) or any(row.kind == "node" for row in incident.rows):
        return True
    return any(problem.is_node_end or _has_cost_a_copy(problem) for problem in incident.view.problems)


def _is_minor_message(failure: Finding) -> bool:
    # A task that failed has an effect, because what somebody asked for was not done.
    return failure.criticality is Criticality.LOW and failure.class_ != "task_failure"


def _has_cost_a_copy(failure: Finding) -> bool:
    """Return whether a backup or a replication was missed. An offline backup server shows neither."""
    return failure.class_ in _OF_REPLICATION or (interrupts_backups(failure) and not failure.is_about("storage"))


def _has_left_guest_down(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether a guest that had run failed to start, and has no later start in a log that reaches the end."""
    for failure in filter(is_failed_start, incident.view.problems):
        for record in map(index.record_of, failure.guests):
            is_unstarted = record.open_downtime is not None and is_current_failed_start(failure, record.unstarted)
            if is_unstarted and index.has_current_log(record.last_node):
                return True
    return False


def is_futile_request(view: IncidentView, rows: Sequence[OutageRow]) -> bool:
    """Return whether nothing failed but one request, after which its guest was as before."""
    if any(row.kind != "lock" for row in rows):
        return False
    tasks = [problem for problem in view.problems if problem.class_ != "stuck_lock"]
    if len(tasks) != 1 or not _is_minor_operation(tasks[0]) or is_failed_start(tasks[0]) or tasks[0].intermittent:
        return False
    if rows:
        return all(row.end for row in rows)
    return _was_refused_once(tasks[0])


def _was_refused_once(task: Finding) -> bool:
    """Return whether a task failed only once, and was unsupported, timed out or was a mere pause."""
    if len(task.facts) != 1:
        return False
    fields = task.facts[0].first.fields
    error = fields.get("reason", "")
    is_refused = what_error_means(error) in ("timed_out", "unsupported") or lock_in_error(error) == LOCK_FILE
    return is_refused or fields.get("type") in FREEZING_TASKS


def _was_only_retried(incident: AssessedIncident) -> bool:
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
