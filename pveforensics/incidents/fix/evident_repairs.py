"""Concludes from an error that stopped what must have been done about it, where the trace alone does not show that."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.matched_facts import matches_of
from pveforensics.history.actions.resources import METADATA
from pveforensics.history.jobs.stuck_locks import STOPPED_AT
from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import lacks_path_in_hook
from pveforensics.incidents.option_effects import find_in_errors
from pveforensics.model import Finding, StepMatch
from pveforensics.model.action_wording import name_resource
from pveforensics.model.actions import START_AT_BOOT, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.model.response import ActionResult

MOUNT_POINT = LazyPattern(r"mp\d+")


def with_evident_repairs(
    index: CaseIndex, failures: Sequence[Finding], steps: Sequence[JudgedAction]
) -> list[JudgedAction]:
    """Return the graded steps with those that left no trace, although a later start shows their effect."""
    locks = matches_of([failure for failure in failures if failure.rule == "lock-held-by-task"], "lock")
    marked = [replace(step, result=ActionResult.PREPARED) if _has_ended_wait(step, locks) else step for step in steps]
    return [*_find_interrupted_delays(index, failures, steps), *marked]


def _has_ended_wait(step: JudgedAction, locks: Sequence[StepMatch]) -> bool:
    """Return whether a step is the stop that let a shutdown task finish and release its lock."""
    stop = step.action
    if stop.verb is not Verb.STOP or not stop.has_succeeded:
        return False
    released = (lock for lock in locks if STOPPED_AT in lock.fields and lock.fields["guest"] == stop.guest)
    return any(stop.at.us <= int(lock.fields[STOPPED_AT]) <= stop.last_us for lock in released)


def can_have_edited(action: Action, option: str) -> bool:
    """Return whether an action is an edit of an option, or replaced an unknown part of the configuration."""
    is_edit = action.verb in (Verb.CHANGE, Verb.SET, Verb.REMOVE, Verb.RESTORE, Verb.ROLL_BACK)
    options = action.options or ([action.change.key] if action.change and action.change.key else [])
    return option in options if options else is_edit


def _find_interrupted_delays(
    index: CaseIndex, failures: Sequence[Finding], steps: Sequence[JudgedAction]
) -> Iterator[JudgedAction]:
    """Yield the end of each wait after which the same boot went on early. An edit of the option does not end a wait."""
    autostarts = [step for step in steps if step.action.actor == START_AT_BOOT]
    for delay in (failure for failure in failures if failure.rule == "guests-behind-startup-delay"):
        first = min(
            (step for step in autostarts if step.action.guest in delay.guests and step.result is ActionResult.ENDED),
            key=lambda step: step.action.at.us,
            default=None,
        )
        if first is None or delay.start is None:
            continue
        if not index.returns_of(first.action.node).any_between(delay.start.us, first.action.at.us):
            rest = f"so that {name_resource(first.disruption.resource)} could start"
            yield _imply(first, Verb.ABORT, EditPhrase("interrupt", "the running delay", rest))


def _imply(success: JudgedAction, verb: Verb, phrase: EditPhrase) -> JudgedAction:
    """Return the step without which another one could not have come as far as it did."""
    shown = success.action
    action = Action(shown.at, shown.node, verb, shown.resource, ActionTrace.EFFECT, shown.evidence[:1])
    action = replace(action, phrase=phrase, is_inferred=True)
    return JudgedAction(action, success.disruption, is_final_change=True, is_indispensable=True)


def name_repair_of_path(index: CaseIndex, failures: Sequence[Finding], step: JudgedAction) -> JudgedAction:
    """Return a step that says what it did to a path, if only the time of that path shows it and it fixed an error."""
    change, path = step.action, step.action.resource
    is_vague = change.trace is ActionTrace.FILE_TIME and change.verb is Verb.CHANGE and not change.phrase
    if not is_vague or step.result is not ActionResult.PREPARED or path is None or path.kind is not ResourceKind.PATH:
        return step
    scripts = find_in_errors(failures, "hook-script-not-executable", "script")
    is_refused_script = any(path.name.endswith(f"/{script.partition(':')[2]}") for script in scripts)
    if is_refused_script and change.part == METADATA:
        return replace(step, action=replace(change, phrase=EditPhrase("mark", "the hook script", "as executable")))
    if change.part != METADATA and any(has_lacked_source(index, failure, path.name) for failure in failures):
        return replace(step, action=replace(change, phrase=EditPhrase("create", f"directory {path.name}", "")))
    return step


def has_lacked_source(index: CaseIndex, failure: Finding, path: str) -> bool:
    """Return whether containers that mount a path failed for lack of one."""
    return lacks_path_in_hook(failure) and is_mount_source(index, failure.guests, path)


def is_mount_source(index: CaseIndex, guests: Sequence[str], path: str) -> bool:
    """Return whether one of the guests has a bind mount of a path. A hook script is a path too, but no source."""
    dependencies = index.case.history.dependencies
    states = (dependencies.state_of(dependencies.guest(guest)) for guest in guests)
    mounts = (need for state in states for need in state.requirements if MOUNT_POINT.fullmatch(need.key))
    return any(source.name == path for mount in mounts for source in mount.any_of)
