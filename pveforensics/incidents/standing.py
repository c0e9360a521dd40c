"""Finds the tier, the age and the length of one incident, by which incidents are ordered without knowing any rule."""

from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.history.guests.lock_holders import LOCK_FILE, lock_in_error
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    interrupts_web_interface,
    is_current_failed_start,
    is_failed_start,
    is_orderly_shutdown,
    runs_twice,
)
from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S, interrupts_backups, outage_rows
from pveforensics.incidents.outages import is_loss
from pveforensics.incidents.record import AssessedIncident, Tier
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
from pveforensics.model.outages import Depth
from pveforensics.model.response import ActionResult
from pveforensics.outages.ages import is_spare_service
from pveforensics.outages.known_problems import is_spare_storage
from pveforensics.rulepack.errors import what_error_means
from pveforensics.timebase import DAY, MINUTE, SECOND, WEEK, Meaning

_WEEKEND_US = 3 * DAY
_VITAL = ("guest", "node", "quorum")
_OF_CUT_OFF_NODES = ("network_failure", "quorum_loss", "node_lost")
_OF_REPLICATION = ("replication_failure", "replication_divergence")


class IncidentStanding(NamedTuple):
    """What decides the place of an incident. Its age is the time since its last change."""

    tier: Tier
    age_us: int
    length_us: int
    had_worked: bool = False
    endangers_data: bool = False
    is_news: bool = False
    is_of_unknown_age: bool = False
    """Whether it can have gone unnoticed for weeks, because neither a log nor the metrics show its beginning."""
    holds_up_guest: bool = False
    """Whether a stopped guest is still waiting for one of its tasks."""
    is_inherited: bool = False
    """Whether something that no guest needs has failed throughout logs that are too short to show it as old."""
    is_futile_request: bool = False
    """Whether one request timed out or was refused, changed nothing and left no lock."""

    @property
    def is_long(self) -> bool:
        """Whether something was out for 15 minutes."""
        return self.length_us >= LONG_OUTAGE_S * SECOND


def find_standing(
    index: CaseIndex, incident: AssessedIncident, now_us: int, *, is_excerpt: bool = False
) -> IncidentStanding:
    """Return the standing of an incident at the end of the logs."""
    age_us = now_us - _last_change_us(incident, now_us)
    standing = IncidentStanding(_tier_without_failure(incident), age_us, _length_us(incident, now_us))
    if not incident.has_failed:
        return standing
    if incident.at and _has_left_guest_down(index, incident):
        # Without a list of the guests or a complete log, its row has no end and thus no duration.
        standing = standing._replace(length_us=max(standing.length_us, now_us - incident.at.us))
    endangers_data = any(map(_endangers_data, incident.ongoing))
    age = incident.view.incident.age
    is_mere_attempt = is_failed_start(incident.view.head) and not outage_rows(incident.impact)
    standing = standing._replace(
        had_worked=age is FailureAge.SEEN_WORKING and not is_mere_attempt,
        endangers_data=endangers_data,
        holds_up_guest=_holds_up_guest(index, incident),
        is_of_unknown_age=age is not FailureAge.SEEN_WORKING and _can_go_unnoticed(index, incident),
    )
    return _with_tier(index, incident, standing, now_us, is_excerpt=is_excerpt)


def _with_tier(
    index: CaseIndex, incident: AssessedIncident, standing: IncidentStanding, now_us: int, *, is_excerpt: bool
) -> IncidentStanding:
    """Return the standing of a failure with its tier, and with whether it is news."""
    is_old = incident.view.incident.age is FailureAge.OLD
    if standing.is_of_unknown_age and is_old and is_failed_start(incident.view.head):
        tier = Tier.OLDER_FAILURE if incident.long_standing else Tier.RECENT_FAILURE
        return standing._replace(tier=tier, is_news=not incident.long_standing)
    if standing.is_of_unknown_age and not is_excerpt and _is_inherited(index, incident):
        return standing._replace(tier=Tier.OLDER_FAILURE, is_inherited=True)
    if not is_excerpt and not standing.is_long and _is_futile_request(incident):
        return standing._replace(tier=Tier.TRIFLE, is_futile_request=True, is_news=standing.age_us <= WEEK)
    tier = _tier_of_failure(index, incident, standing, now_us)
    if tier is Tier.HABIT or _was_only_retried(incident):
        return standing._replace(tier=tier)
    return standing._replace(tier=tier, is_news=tier is Tier.URGENT or _began_this_week(incident, standing))


def _began_this_week(incident: AssessedIncident, standing: IncidentStanding) -> bool:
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
    """Return whether a complete log has a harmless failure throughout. Lines that somebody selected are the complaint."""
    if incident.long_standing or incident.at is None or incident.at.meaning is Meaning.OUTPUT:
        return False
    nodes = (index.nodes[name] for name in incident.view.head.nodes if name in index.nodes)
    return any(log.whole for node in nodes for log in node.logs) and is_dispensable(incident)


def is_dispensable(incident: AssessedIncident) -> bool:
    """Return whether nothing is out but storages and services on which no guest depends."""
    problems = incident.view.problems
    are_spare = all(is_spare_storage(problem) or is_spare_service(problem) for problem in problems)
    return are_spare and bool(incident.ongoing) and not incident.impact


def is_ended_lesser_failure(incident: AssessedIncident) -> bool:
    """Return whether a failure is over, and had cost nobody a guest, a node, quorum or the web interface."""
    was_noticeable = incident.is_outage or any(row.kind in (*_VITAL, "web") for row in _rows_of_losses(incident))
    return incident.status is Status.RECOVERED and not was_noticeable


def is_ended_stop_of_one_guest(incident: AssessedIncident) -> bool:
    """Return whether nothing was out but a single guest, which is back with all its data."""
    rows = _rows_of_losses(incident)
    is_of_one_guest = len({row.subject for row in rows}) == 1 and rows[0].kind == "guest"
    has_lost_data = incident.view.depth is Depth.DATA
    return incident.status is Status.RECOVERED and is_of_one_guest and not has_lost_data


def has_web_outage(incident: AssessedIncident) -> bool:
    """Return whether a web interface was out while the guests, the nodes and quorum were not."""
    is_of_web = any(map(interrupts_web_interface, incident.view.problems))
    return incident.is_outage and is_of_web and not has_vital_outage(incident)


def has_vital_outage(incident: AssessedIncident) -> bool:
    """Return whether a guest, a node or quorum was out."""
    return incident.is_outage and any(row.kind in _VITAL for row in _rows_of_losses(incident))


def is_within_outage_of_cluster(stop: AssessedIncident, outage: AssessedIncident) -> bool:
    """Return whether something began while another incident had taken out several guests, and a node or quorum."""
    rows = _rows_of_losses(outage)
    guests = {row.subject for row in rows if row.kind == "guest"}
    of_nodes = (row for row in rows if row.kind in ("node", "quorum"))
    return len(guests) > 1 and any(row.start_us <= stop.start_us <= row.end_us for row in of_nodes)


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


def _is_long_outage_of_weekend(standing: IncidentStanding) -> bool:
    return standing.age_us <= _WEEKEND_US and standing.had_worked and standing.is_long


def _was_prepared(incident: AssessedIncident) -> bool:
    """Return whether a backup, a deletion and a restore were work on request, even if the guest ran on in between."""
    return all(any(match.first.fields.get("prepared") for match in each.facts) for each in incident.view.problems)


def _tier_of_failure(index: CaseIndex, incident: AssessedIncident, standing: IncidentStanding, now_us: int) -> Tier:
    if standing.endangers_data:
        return Tier.URGENT
    if incident.view.incident.is_habit:
        return Tier.HABIT
    if _was_only_retried(incident):
        return Tier.TRIFLE
    is_recent = standing.age_us <= DAY and not incident.long_standing
    if is_recent and _was_prepared(incident):
        return Tier.REQUESTED
    if _counts_as_outage(index, incident, standing):
        if is_recent and _is_newly_down(index, incident, now_us - DAY):
            return Tier.URGENT
        return Tier.RECENT_OUTAGE if is_recent or _is_long_outage_of_weekend(standing) else Tier.OLDER_FAILURE
    if _is_trifle(incident, standing):
        return Tier.TRIFLE
    return Tier.RECENT_FAILURE if is_recent else Tier.OLDER_FAILURE


def _tier_without_failure(incident: AssessedIncident) -> Tier:
    if incident.is_requested_stop or incident.is_routine_work:
        return Tier.REQUESTED
    return Tier.RISK if incident.category is IncidentCategory.RISK else Tier.SIDE_EFFECT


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
    lengths_s = [*map(sum, by_subject.values()), *(row.affected_s for row in outage_rows(incident.impact))]
    if incident.is_routine_work:
        lengths_s += (row.duration_s or 0 for row in incident.planned_downtimes)
        lengths_s += ((min(end_us(stop), now_us) - start_us(stop)) / SECOND for stop in incident.view.group)
    if any(lengths_s) or incident.at is None:
        return round(max(lengths_s, default=0) * SECOND)
    is_lasting = bool(incident.ongoing) or incident.is_requested_stop
    return (now_us if is_lasting else (incident.end or incident.at).us) - incident.at.us


def _counts_as_outage(index: CaseIndex, incident: AssessedIncident, standing: IncidentStanding) -> bool:
    """Return whether guests, a node, quorum or data were affected, a lesser loss lasted, or somebody repaired it."""
    if incident.rating.level is ImpactLevel.CRITICAL or any(row.has_known_effect for row in incident.impact):
        return True
    if any(row.kind in _VITAL for row in _rows_of_losses(incident)) or _has_left_guest_down(index, incident):
        return True
    losses = list(filter(is_loss, incident.view.problems))
    if any(loss.is_node_end or loss.class_ == "quorum_loss" or runs_twice(loss) for loss in losses):
        return True
    has_lasted = standing.is_long or incident.status is not Status.RECOVERED
    return (bool(losses) and has_lasted) or _has_continuing_loss(incident) or _was_worked_on(incident)


def _has_continuing_loss(incident: AssessedIncident) -> bool:
    """Return whether services that the node needs are still down, or a storage with the disks of guests still hangs."""
    if any(failure.is_about("service") and failure.impact.effect == "down" for failure in incident.ongoing):
        return True
    does_storage_hang = any(row.ongoing and (row.kind, row.effect) == ("storage", "hung") for row in incident.rows)
    return does_storage_hang and any(row.observed == "on_storage" for row in incident.impact)


def _was_worked_on(incident: AssessedIncident) -> bool:
    """Return whether a failure has ended, and somebody had taken a step that is known to be about it."""
    if incident.status is not Status.RECOVERED or incident.response is None:
        return False
    steps = (judged for judged in incident.response.actions if judged.is_by_person)
    has_step = any(step.is_final_change or step.result is not ActionResult.UNKNOWN for step in steps)
    return has_step or incident.correction is not None


def _is_newly_down(index: CaseIndex, incident: AssessedIncident, since_us: int) -> bool:
    """Return whether something is still down that is not known to have failed before a time."""
    starts = [row.start for row in _rows_of_losses(incident) if row.ongoing]
    starts += (failure.start for failure in incident.ongoing if is_loss(failure))
    is_critical = bool(incident.ongoing) and incident.rating.level is ImpactLevel.CRITICAL
    if is_critical or _has_left_guest_down(index, incident):
        starts.append(incident.at)
    return any(start is None or start.us >= since_us for start in starts)


def _endangers_data(failure: Finding) -> bool:
    is_overwriting = failure.traits.harm is FailureHarm.OVERWRITES_DATA and failure.impact.effect == "data_lost"
    return is_overwriting or runs_twice(failure)


def _is_trifle(incident: AssessedIncident, standing: IncidentStanding) -> bool:
    """Return whether a failure that is no outage was over within a minute, or is a minor message without an effect."""
    problems = incident.view.problems
    if incident.long_standing or any(map(_has_cost_a_copy, problems)):
        return False
    # A task that failed has an effect, because what somebody asked for was not done.
    is_minor = all(each.criticality is Criticality.LOW and each.class_ != "task_failure" for each in problems)
    if is_minor and is_mere_message(incident):
        return True
    has_ended = incident.status is Status.RECOVERED and incident.view.head.course is not Course.EVENT
    return has_ended and incident.at is not None and standing.length_us <= MINUTE


def _has_cost_a_copy(failure: Finding) -> bool:
    """Return whether a backup or a replication was missed. An offline backup server shows neither."""
    return failure.class_ in _OF_REPLICATION or (interrupts_backups(failure) and not failure.is_about("storage"))


def _holds_up_guest(index: CaseIndex, incident: AssessedIncident) -> bool:
    tasks = (failure for failure in incident.ongoing if failure.rule == "guest-task-unfinished")
    return any(index.record_of(guest).open_downtime for task in tasks for guest in task.guests)


def _has_left_guest_down(index: CaseIndex, incident: AssessedIncident) -> bool:
    """Return whether a guest that had run failed to start, and has no later start in a log that reaches the end."""
    for failure in filter(is_failed_start, incident.view.problems):
        for record in map(index.record_of, failure.guests):
            is_unstarted = record.open_downtime is not None and is_current_failed_start(failure, record.unstarted)
            if is_unstarted and index.has_current_log(record.last_node):
                return True
    return False


def _is_futile_request(incident: AssessedIncident) -> bool:
    """Return whether nothing failed but one request, after which its guest was as before."""
    problems = incident.view.problems
    if incident.ongoing or incident.is_outage or any(row.kind != "lock" for row in incident.rows):
        return False
    tasks = [problem for problem in problems if problem.class_ != "stuck_lock"]
    if len(tasks) != 1 or not _is_minor_operation(tasks[0]) or is_failed_start(tasks[0]) or tasks[0].intermittent:
        return False
    if incident.rows:
        return all(row.end for row in incident.rows)
    return _timed_out_once(tasks[0])


def _timed_out_once(task: Finding) -> bool:
    """Return whether a task failed only once, while it waited for its guest or for the lock file."""
    errors = [match.first.fields.get("reason", "") for match in task.facts]
    return len(errors) == 1 and (what_error_means(errors[0]) == "timed_out" or lock_in_error(errors[0]) == LOCK_FILE)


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
