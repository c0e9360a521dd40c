"""The response to an incident: its notification, its actions with their results, and its milestones."""

from collections.abc import Iterable, Sequence
from itertools import pairwise

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.action_index import ActionIndex
from pveforensics.incidents.action_results import (
    JudgedAction,
    grade_actions,
    mark_futile_reboot,
    mark_futile_rejoin,
    tries_again,
)
from pveforensics.incidents.alerts import find_notification
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption, find_disruptions
from pveforensics.incidents.failures import is_failed_start, is_failure
from pveforensics.incidents.fix.conclusion import IncidentFix, conclude_fix
from pveforensics.incidents.fix.credit import mark_fixes, with_return_of_link
from pveforensics.incidents.fix.evident_repairs import can_have_edited, name_repair_of_path, with_evident_repairs
from pveforensics.incidents.fix.workarounds import mark_workaround
from pveforensics.incidents.impact.idle_stops import mark_idle_stop
from pveforensics.incidents.implied_actions import find_ended_processes, find_restored_hostname, with_implied_actions
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.listed_actions import ActionSelection, has_begun_downtime
from pveforensics.incidents.option_effects import is_beside_failure
from pveforensics.incidents.recoveries import RecoveryStep, find_ended_instances, find_recoveries
from pveforensics.incidents.relevance import Relevance, RelevanceTest
from pveforensics.model import Finding, OutageRow, Status
from pveforensics.model.actions import (
    Action,
    ActionTrace,
    Delivery,
    Notification,
    Verb,
)
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Outage
from pveforensics.model.response import ActionResult, ResponseMilestones
from pveforensics.outages.known_problems import DATED_BY_SUCCESS
from pveforensics.sources.task_types import look_up_task
from pveforensics.timebase import MINUTE, Instant

_LONGEST_UPGRADE_US = 10 * MINUTE

_RESULTS = (ActionResult.UNKNOWN, ActionResult.NO_EFFECT, ActionResult.PREPARED, ActionResult.ENDED)


class IncidentResponse(Struct, frozen=True):
    """What was done about one incident."""

    milestones: ResponseMilestones
    actions: Sequence[JudgedAction] = ()
    disruptions: Sequence[Disruption] = ()
    notification: Notification | None = None
    recoveries: Sequence[RecoveryStep] = ()
    fix: IncidentFix = IncidentFix()

    @property
    def steps(self) -> list[JudgedAction]:
        """The actions that can have been meant as a repair."""
        return [judged for judged in self.actions if judged.relevance is not Relevance.NONE]

    @property
    def opening_stop(self) -> Action | None:
        """The last stop or reboot of an affected guest that began the outage, unless that is what failed."""
        sign = self.milestones.first_sign
        others = (judged for judged in self.actions if judged.relevance is Relevance.NONE)
        openings = [
            stop.action
            for stop in others
            if (sign and stop.action.at < sign) or has_begun_downtime(stop.action, stop.disruption)
        ]
        return next((stop for stop in reversed(openings) if stop.has_succeeded is not False), None)


def find_response(
    index: CaseIndex, view: IncidentView, outages: Sequence[Outage], rows: Sequence[OutageRow], status: Status
) -> IncidentResponse | None:
    """Return the response to a failure, or None if there is no dated failure or no log that could show one."""
    failures = list(filter(is_failure, view.problems))
    first_sign = _find_first_sign(view, failures)
    has_read_logs = any(node.logs for node in index.case.nodes) or bool(index.case.history.actions)
    if first_sign is None or status is Status.NO_FAILURE or not has_read_logs:
        return None
    disruptions = find_disruptions(view, first_sign, outages, rows)
    test = RelevanceTest(failures, index.case.history)
    selection = ActionSelection(index, view, test, first_sign, is_ongoing=status is Status.ONGOING)
    graded = list(selection.around(disruptions))
    for disruption in disruptions:
        steps = grade_actions(disruption, list(selection.during(disruption)), first_sign)
        graded += with_implied_actions(index, failures, disruption, list(steps))
    graded += find_restored_hostname(index, failures, disruptions)
    graded += find_ended_processes(index, rows, disruptions)
    graded = with_evident_repairs(index, failures, graded)
    graded = [mark_futile_rejoin(index, mark_futile_reboot(failures, step)) for step in graded]
    recoveries = find_recoveries(index, failures, disruptions, graded, rows)
    actions = _one_result_each(filter(_is_worth_listing, mark_fixes(index, graded, recoveries, test)))
    actions = _without_chores(_without_other_edits(actions, test), test)
    actions = _without_repeated_values(index, actions)
    actions = [mark_idle_stop(index, name_repair_of_path(index, failures, step)) for step in actions]
    actions = [mark_workaround(index, failures, step) for step in actions]
    actions = [_apart_from_later_lock(view.head, step) for step in actions]
    notification = find_notification(index, failures, first_sign)
    return IncidentResponse(
        milestones=_find_milestones(index.actions, first_sign, notification, actions),
        actions=list(map(with_return_of_link, actions)),
        disruptions=disruptions,
        notification=notification,
        recoveries=sorted([*recoveries, *find_ended_instances(index, failures)], key=lambda back: back.at.us),
        fix=conclude_fix(view, status, actions, recoveries),
    )


def without_trigger(index: CaseIndex, response: IncidentResponse, trigger: Action) -> IncidentResponse:
    """Return a response that does not begin with its trigger. A lesser failure can have given an earlier first sign."""
    if not response.actions or response.actions[0].action != trigger or response.milestones.first_sign is None:
        return response
    actions = response.actions[1:]
    milestones = _find_milestones(index.actions, response.milestones.first_sign, response.notification, actions)
    return replace(response, actions=actions, milestones=milestones)


def with_harmful_step(response: IncidentResponse, trigger: Action) -> IncidentResponse:
    """Return a response in which the attempt that set off the main failure is marked."""
    return replace(
        response, actions=[replace(judged, is_harmful=judged.action == trigger) for judged in response.actions]
    )


def _find_first_sign(view: IncidentView, failures: Sequence[Finding]) -> Instant | None:
    """Return when something first failed. The status of a job is dated by its last success, so it is the last resort.

    A replication that had been failing before a node went down is background to that outage.
    """
    if view.head.is_node_end and view.head.start:
        failures = [failure for failure in failures if not failure.jobs]
    dated = [(failure.rule in DATED_BY_SUCCESS, failure.start) for failure in failures if failure.start]
    return min(dated)[1] if dated else None


def _find_milestones(
    known: ActionIndex, first_sign: Instant, notification: Notification | None, actions: Sequence[JudgedAction]
) -> ResponseMilestones:
    is_notified = notification is not None and notification.delivery in (Delivery.SENT, Delivery.MAIL_SENT)
    responses = (judged for judged in actions if judged.action.at.us >= first_sign.us)
    return ResponseMilestones(
        first_sign=first_sign,
        notified=notification.at if notification and is_notified else None,
        first_action=next((judged.action.at for judged in responses if _is_response_of_person(known, judged)), None),
    )


def _is_response_of_person(known: ActionIndex, judged: JudgedAction) -> bool:
    """Return False for a restart during an upgrade, unless it names somebody or concerns what failed."""
    if judged.action.actor or judged.relevance >= Relevance.NEEDED:
        return judged.is_by_person
    at_us = judged.action.at.us
    nearby = known.on_resource(None, at_us - _LONGEST_UPGRADE_US, at_us + _LONGEST_UPGRADE_US)
    is_upgrade = any(action.resource and action.resource.kind is ResourceKind.PACKAGE for action in nearby)
    return judged.is_by_person and not is_upgrade


def _apart_from_later_lock(head: Finding, step: JudgedAction) -> JudgedAction:
    """Return the task that left a stale lock, or the removal of a lock before that task, as other work."""
    action = step.action
    if head.rule != "lock-without-task" or head.start is None or action.guest not in head.guests:
        return step
    has_ended_then = action.has_succeeded is False and abs(action.last_us - head.start.us) <= ROUNDING_US
    verbs_of_setters = {look_up_task(lock.fields["task"]).verb for lock in matches_of([head], "lock")}
    is_setter = has_ended_then and action.verb in verbs_of_setters
    is_earlier_unlock = action.verb is Verb.UNLOCK and action.at.us < head.start.us
    return replace(step, relevance=Relevance.NONE) if is_setter or is_earlier_unlock else step


def _is_worth_listing(judged: JudgedAction) -> bool:
    """Return False for what may be no action at all. Proxmox VE saves the configuration of a guest by itself."""
    action = judged.action
    is_doubtful = action.is_harmless or (action.guest and action.trace is ActionTrace.FILE_TIME and not action.actor)
    return judged.is_final_change or judged.result.is_credited or not is_doubtful


def _without_other_edits(steps: Sequence[JudgedAction], test: RelevanceTest) -> list[JudgedAction]:
    """Return the steps without the edits that were no attempts, if the fix of a failed start is a known option."""
    if not any(map(_is_fix_of_option, steps)) or not any(map(is_failed_start, test.failures)):
        return list(steps)
    untried = {step.action for pair in pairwise(steps) if _is_taken_back(*pair) for step in pair}
    saved = {step.action for step in steps if _is_only_saved_file(step)}
    unrelated = {edit for edit in untried | saved if not test.addresses_error(edit)}
    return [step for step in steps if step.action not in unrelated]


def _without_chores(steps: Sequence[JudgedAction], test: RelevanceTest) -> list[JudgedAction]:
    """Return the steps without the edits that cannot bear on the failure, unless somebody tried whether they helped."""
    taken_back = {step.action for pair in pairwise(steps) if _is_taken_back(*pair) for step in pair}
    chores = set()
    for position, step in enumerate(steps):
        if not _is_unrelated_edit(step, test):
            continue
        was_tried = any(tries_again(later.action, step.disruption) for later in steps[position + 1 :])
        if step.action in taken_back or not was_tried:
            chores.add(step.action)
    return [step for step in steps if step.action not in chores]


def _without_repeated_values(index: CaseIndex, steps: Sequence[JudgedAction]) -> list[JudgedAction]:
    """Return the steps without the edits that changed nothing, if the fix is another option.

    Without a known fix, such an edit may have undone a change that was made with an editor.
    """
    if not any(map(_is_fix_of_option, steps)):
        return list(steps)
    return [step for step in steps if step.result is not ActionResult.UNKNOWN or not _repeats_value(index, step.action)]


def _repeats_value(index: CaseIndex, edit: Action) -> bool:
    """Return whether an edit set an option to the value that the previous edit of that option had set."""
    if edit.verb is not Verb.SET or len(edit.options) != 1:
        return False
    earlier = index.actions.on_resource(edit.resource, 0, edit.at.us - 1)
    previous = next((action for action in reversed(earlier) if can_have_edited(action, edit.options[0])), None)
    if previous is None or previous.has_succeeded is False:
        return False
    return (previous.verb, previous.options, previous.detail) == (edit.verb, edit.options, edit.detail)


def _is_unrelated_edit(step: JudgedAction, test: RelevanceTest) -> bool:
    edit = step.action
    if step.result is not ActionResult.UNKNOWN or edit.resource != step.disruption.resource:
        return False
    return is_beside_failure(edit.options, test.failures, step.disruption) and not test.addresses_error(edit)


def _is_fix_of_option(step: JudgedAction) -> bool:
    return step.result is ActionResult.PREPARED and not step.is_likely_fix and bool(step.action.options)


def _is_taken_back(first: JudgedAction, second: JudgedAction) -> bool:
    """Return whether options were set, and removed again in the next step."""
    added, removed = first.action, second.action
    is_same = bool(added.options) and (added.resource, added.options) == (removed.resource, removed.options)
    has_no_result = first.result is second.result is ActionResult.UNKNOWN
    return is_same and has_no_result and (added.verb, removed.verb) == (Verb.SET, Verb.REMOVE)


def _is_only_saved_file(step: JudgedAction) -> bool:
    """Return whether nothing is known of a step but the time of a file."""
    action = step.action
    is_file_time = action.verb is Verb.CHANGE and action.trace is ActionTrace.FILE_TIME
    return is_file_time and step.result is ActionResult.UNKNOWN and not (action.detail or action.guest)


def _one_result_each(every: Iterable[JudgedAction]) -> list[JudgedAction]:
    """Return each action once, in order of time."""
    best = {judged.action: judged for judged in sorted(every, key=_precedence)}
    steps = sorted(
        best.values(),
        key=lambda judged: (judged.action.at.us, not judged.is_final_change, not judged.action.is_inferred),
    )
    # sudo logs no exit code. A file can be moved only once, so an earlier run of the same command was refused.
    moves = {step.action.command: step for step in steps if step.action.verb is Verb.MOVE and step.action.command}
    return [step for step in steps if moves.get(step.action.command, step).action.at == step.action.at]


def _precedence(judged: JudgedAction) -> tuple[int, ...]:
    """Return how much a result counts, if an action fell into several disruptions."""
    disruption = judged.disruption
    return (
        _RESULTS.index(judged.result),
        judged.is_final_change,
        judged.relevance,
        -disruption.start_us,
        disruption.end_us,
    )
