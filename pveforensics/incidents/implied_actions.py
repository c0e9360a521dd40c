"""The actions that left no line of their own, but without which a later success would have been impossible."""

from collections.abc import Iterator, Sequence
from itertools import chain

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.cluster import HA_ROUND_US
from pveforensics.history.actions.resources import CONFIGURATION
from pveforensics.history.guests.lock_holders import LOCK_FILE, lock_in_error
from pveforensics.incidents.action_index import INTERRUPTIONS
from pveforensics.incidents.action_results import STOPS, JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.state_lines import lines_of_result
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.model import Event, Finding, Interval, OutageRow
from pveforensics.model.action_wording import name_resource
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.model.outages import Aspect
from pveforensics.model.response import ActionResult
from pveforensics.timebase import DAY, FOREVER_US, Instant, Meaning

DIVERGED_REPLICA = "the diverged replica"
_HOSTNAME = Resource(ResourceKind.FUNCTION, "the hostname")
_NAMES_NODE = ("pmxcfs_started", "pmxcfs_start_failed")


def with_implied_actions(
    index: CaseIndex, failures: Sequence[Finding], disruption: Disruption, steps: list[JudgedAction]
) -> list[JudgedAction]:
    """Return the graded steps of a disruption with those that its end implies."""
    if disruption.is_of_job and not disruption.guest:
        return [*steps, *_removal_of_replica(index, failures, disruption)]
    task = next(filter(_is_final_task, steps), None)
    endings = (step for step in steps if step.result is ActionResult.ENDED and step.action.guest)
    ending = next(endings, task if disruption.aspect is Aspect.UNLOCKED else None)
    if ending is None or not ending.is_by_person:
        return steps
    implied = _find_unlock(index, failures, task or ending) or _find_move(index, ending)
    return _insert(implied, steps) if implied else steps


def _is_final_task(step: JudgedAction) -> bool:
    return step.is_final_change and bool(step.action.guest and step.action.has_succeeded)


def _insert(implied: JudgedAction, steps: list[JudgedAction]) -> list[JudgedAction]:
    """Return the steps with an implied one, unless it is logged as well."""
    if any(step.action.verb is implied.action.verb for step in steps):
        return steps
    # If the configuration was saved last by this action, the time of that file dates it.
    for position, step in enumerate(steps):
        is_save = step.action.trace is ActionTrace.FILE_TIME and step.action.at <= implied.action.at
        if step.is_final_change and step.action.guest and is_save:
            deed = implied.action
            named = replace(step.action, verb=deed.verb, part=deed.part, detail=deed.detail, phrase=None)
            return [*steps[:position], replace(implied, action=named), *steps[position + 1 :]]
    return [implied, *steps]


def _find_unlock(index: CaseIndex, failures: Sequence[Finding], success: JudgedAction) -> JudgedAction | None:
    """Return the removal of a lock that had refused a task. With --skiplock, a guest starts although it is locked."""
    guest = success.action.guest
    refusals = (task for task in failures if guest in task.guests and _has_met_lock(task))
    refusal = next((task for task in refusals if task.start and task.start < success.action.at), None)
    if refusal is None or any(index.intervals(f"lock:{guest}@{node}", "set") for node in index.nodes):
        return None
    # The task that was no longer refused shows the unlock. The refusal only shows that there was a lock.
    lines = (*lines_of_result(index, success.action)[:1], *refusal.proof[:1])
    unlock = replace(_before(success.action, Verb.UNLOCK), evidence=lines)
    return _as_indispensable(unlock, success.disruption)


def _as_indispensable(action: Action, disruption: Disruption) -> JudgedAction:
    return JudgedAction(action, disruption, is_final_change=True, is_indispensable=True)


def _has_met_lock(failure: Finding) -> bool:
    reasons = (match.first.fields.get("reason", "") for match in failure.facts[-1:])
    return any(lock_in_error(reason) not in ("", LOCK_FILE) for reason in reasons)


def _find_move(index: CaseIndex, ending: JudgedAction) -> JudgedAction | None:
    """Return the move of a guest that started on another node than that of its last task, without a migration."""
    start = ending.action
    earlier = index.actions.on_resource(start.resource, 0, start.at.us - 1)
    tasks = list(filter(_shows_node, earlier))
    # The first attempts on the new node can have failed for another reason.
    while tasks and tasks[-1].has_succeeded is False and (tasks[-1].verb, tasks[-1].node) == (Verb.START, start.node):
        start = tasks.pop()
    if not tasks or tasks[-1].verb is Verb.MIGRATE or tasks[-1].node in ("", start.node):
        return None
    # HA moves a guest by itself, and a request to HA can be made on any node.
    if (
        start.at.us < ending.disruption.start_us
        or start.trace is not ActionTrace.TASK
        or tasks[-1].has_succeeded is None
        or start.node in _find_recovery_targets(index, start, tasks[-1].at)
    ):
        return None
    move = replace(_before(start, Verb.MOVE), part=CONFIGURATION, detail=f"from {tasks[-1].node} to {start.node}")
    # The first task on the new node dates the move, and only the successful one shows that it helped.
    result = tuple(lines_of_result(index, ending.action)[:1])
    lines = (*start.evidence[:1], *result, *tasks[-1].evidence[:1])
    return JudgedAction(replace(move, evidence=lines, result_lines=result), ending.disruption, is_final_change=True)


def _find_recovery_targets(index: CaseIndex, start: Action, since: Instant) -> set[str]:
    """Return the nodes to which HA recovered a guest before a start. The manager's clock can be a little ahead."""
    arrivals = index.series(f"guest:{start.guest}", "hosted").starts.touching(since.us, start.at.us + HA_ROUND_US)
    return {stay.fields["node"] for stay in arrivals if stay.fields["arrived_by"] == "recovery"}


def _shows_node(task: Action) -> bool:
    may_have_migrated = task.verb is Verb.MIGRATE and task.has_succeeded is not False
    return may_have_migrated or (task.verb in (Verb.START, *STOPS) and bool(task.node))


def _before(success: Action, verb: Verb) -> Action:
    at = success.at.meant_as(Meaning.DETECTED)
    return Action(at, success.node, verb, success.resource, ActionTrace.EFFECT, is_inferred=True)


def find_restored_hostname(
    index: CaseIndex, failures: Sequence[Finding], disruptions: Sequence[Disruption]
) -> Iterator[JudgedAction]:
    """Yield that a node got its own name back, if the failure cites a start of pmxcfs under another one."""
    misnamed = _find_misnamed_start(index, failures)
    ended = (disruption for disruption in disruptions if not disruption.is_side_effect)
    first = min(ended, key=lambda disruption: disruption.end_us, default=None)
    if misnamed is None or first is None or first.end is None:
        return
    for rename in _find_renames_after(index, misnamed)[:1]:
        if rename.at.us <= first.end_us + ROUNDING_US:
            yield _as_indispensable(rename, first)


def _find_misnamed_start(index: CaseIndex, failures: Sequence[Finding]) -> Event | None:
    cited = (event for failure in failures for event in index.events_cited_by(failure) if event.kind in _NAMES_NODE)
    return next((event for event in cited if event.fields.get("node", event.node) != event.node), None)


def _find_renames_after(index: CaseIndex, misnamed: Event) -> list[Action]:
    """Return what each later start of pmxcfs under the name of its node implies."""
    node, since_us = misnamed.node, misnamed.at.us if misnamed.at else FOREVER_US
    phrase = EditPhrase("change", _HOSTNAME.name, f"back from {misnamed.fields['node']} to {node}")
    renames = []
    for start in index.events(node, "pmxcfs_started"):
        if start.at and start.at.us > since_us and start.fields.get("node") == node:
            # The name is read at a boot, unless somebody sets it on the running node.
            boots = index.series(f"node:{node}", "running").starts.touching(since_us, start.at.us)
            at = ((boots[-1].start if boots else None) or start.at).meant_as(Meaning.DETECTED)
            rename = Action(at, node, Verb.RENAME, _HOSTNAME, ActionTrace.EFFECT, start.evidence[:1])
            renames.append(replace(rename, phrase=phrase, is_inferred=True))
    return renames


def find_ended_processes(
    index: CaseIndex, rows: Sequence[OutageRow], disruptions: Sequence[Disruption]
) -> Iterator[JudgedAction]:
    """Yield the end of each hung VM that no task and no end of its node accounts for."""
    if any((row.kind, row.effect) == ("node", "down") for row in rows):
        return
    hang_ends = {(row.subject, row.end_us) for row in rows if row.effect == "hung" and row.subject.startswith("vm:")}
    stops = (row for row in rows if row.effect == "down" and (row.subject, row.start_us) in hang_ends)
    outages = group_by_key((disruption.guest, disruption) for disruption in disruptions)
    for stop in stops:
        for outage in outages[stop.subject]:
            yield from _end_without_task(index, stop, outage)


def _end_without_task(index: CaseIndex, stop: OutageRow, outage: Disruption) -> Iterator[JudgedAction]:
    if stop.start is None or not outage.start_us <= stop.start_us <= outage.end_us:
        return
    earlier = index.actions.on_resource(outage.resource, 0, stop.start_us + ROUNDING_US)
    # A shutdown can begin before the hang is noticed, and still be what ends the process.
    tasks = [task for task in earlier if task.last_us >= outage.start_us]
    lines = index.lines_at(stop.start, stop.evidence)[:1]
    if lines and not any(_can_have_stopped(task, stop.start_us) for task in tasks):
        process = f"the hung QEMU process of {name_resource(outage.resource)}"
        end = Action(stop.start, lines[0].node, Verb.STOP, outage.resource, ActionTrace.EFFECT, lines, is_inferred=True)
        yield JudgedAction(replace(end, phrase=EditPhrase("terminate", process, "without a task")), outage)


def _can_have_stopped(task: Action, stopped_us: int) -> bool:
    has_failed_before = task.has_succeeded is False and task.last_us + ROUNDING_US < stopped_us
    return (task.verb in INTERRUPTIONS or task.is_ha_request or task.verb is Verb.MIGRATE) and not has_failed_before


def _removal_of_replica(index: CaseIndex, failures: Sequence[Finding], job: Disruption) -> Iterator[JudgedAction]:
    """Yield what became of a diverged replica. A job begins a full sync only if its target lacks the volume."""
    divergences = (failure for failure in failures if failure.class_ == "replication_divergence")
    own = [failure for failure in divergences if job.resource.name in failure.jobs]
    if job.end is None or not own:
        return
    # The renamed disks remain after the next run has overwritten the log of the full sync.
    traces: list[tuple[Instant, Verb, Event | Interval]]
    traces = [(job.end, Verb.RENAME, disk) for failure in own for disk in find_set_aside_disks(index, failure)]
    for sync in chain.from_iterable(index.events(node, "replication.sync_full") for node in index.nodes):
        if sync.at and sync.at.us > job.start_us and sync.fields["jobid"] == job.resource.name:
            traces.append((min(sync.at, job.end), Verb.REMOVE, sync))
    for at, verb, trace in traces[:1]:
        action = Action(
            at.meant_as(Meaning.DETECTED), trace.node, verb, job.resource, ActionTrace.EFFECT, trace.evidence[:1]
        )
        removal = replace(action, part=DIVERGED_REPLICA, is_inferred=True)
        yield _as_indispensable(removal, job)


def find_set_aside_disks(index: CaseIndex, divergence: Finding) -> list[Interval]:
    """Return the renamed disks of the replica that diverged. One with an older last sync is from another occasion."""
    failed = divergence.start
    if failed is None:
        return []
    subjects = (f"job:{job}@{node}" for job in divergence.jobs for node in divergence.nodes)
    disks = (disk for subject in subjects for disk in index.intervals(subject, "set_aside"))
    return [disk for disk in disks if disk.start and 0 < failed.us - disk.start.us <= DAY]
