"""Words a step: who did what, how often, and what came of it."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.masking import mask_secrets
from pveforensics.findings.matched_facts import agreed_fields
from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.causes.aggravations import AddedHarm
from pveforensics.incidents.disruptions import Disruption
from pveforensics.incidents.failures import quoted_reason
from pveforensics.incidents.fix.conclusion import FixKind, IncidentFix
from pveforensics.incidents.sequence.entries import Entry, ListedActions
from pveforensics.incidents.sequence.steps import STEP_PAUSE_US
from pveforensics.model import join_names
from pveforensics.model.action_wording import describe_actions, name_command, name_resource
from pveforensics.model.actions import START_AT_BOOT, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.outages import Aspect
from pveforensics.model.response import ActionResult
from pveforensics.model.wording import guest_label, list_guests, list_nodes, sort_names
from pveforensics.rulepack.reasons import is_bare_timeout
from pveforensics.summary.quotes import quote_error, quote_message
from pveforensics.summary.sequence.remarks import word_reason
from pveforensics.summary.times import is_same_moment, word_spread
from pveforensics.timebase import HOUR, MINUTE, Instant

_MOST_NAMES = 3
_LONGEST_OPTIONS = 160
_STATUS_WITHOUT_RESULT = "unexpected status"
"""A task has it if its process ended without a result. After a crash, no line has that status or its time."""
_HARMS = {
    AddedHarm.OLD_REPLICA: "That left the replica of {guest} outdated.",
    AddedHarm.NO_REPLICA: "{guest} had no replica on {node}.",
    AddedHarm.REMOVED_REPLICA: "That left {guest} without a replication job.",
    AddedHarm.WRONG_NODE: "Afterward, HA could place {guest} on {node}, which lacked its disk.",
    AddedHarm.NO_NODE: "Afterward, HA had no node on which it could recover {guest}.",
    AddedHarm.SECOND_COPY: "The first instance of {guest} was still running.",
}

_Step = Sequence[JudgedAction]


class RowWords(NamedTuple):
    """The text of a row for the team, and the `short` one without commands and logins."""

    text: str
    short: str


def word_step(entry: Entry, others: Sequence[Entry], fix: IncidentFix) -> RowWords:
    """Return the sentences of a step among the `others` of its list."""
    deeds = entry.source
    assert isinstance(deeds, ListedActions)
    if _is_failed_autostart(deeds):
        text = _word_failed_autostart(entry, deeds)
        return RowWords(text, text)
    actions = list(map(_without_login, entry.actions)) if entry.repeats_login else entry.actions
    sequel = "".join(f" {sentence}" for sentence in filter(None, _word_sequel(deeds, others, fix)))
    repeats = word_repeats(entry) or _word_last_of_series(actions)
    had_effect = bool(entry.mark)
    for_team = _describe_deed(actions, had_effect=had_effect) + (name_command(actions) or _quote_options(actions[0]))
    for_others = _describe_deed(list(map(in_brief, deeds.steps)), had_effect=had_effect)
    return RowWords(f"{for_team}{repeats}.{sequel}", f"{for_others}{repeats}.{sequel}")


def _is_failed_autostart(deeds: ListedActions) -> bool:
    task = deeds.steps[0].action
    has_one_error = all(step.action.error == task.error for step in deeds.steps)
    is_plain = has_one_error and task.error != _STATUS_WITHOUT_RESULT and not deeds.output
    return task.actor == START_AT_BOOT and task.verb is Verb.START and task.has_succeeded is False and is_plain


def _word_failed_autostart(entry: Entry, deeds: ListedActions) -> str:
    failure = f"{list_guests(entry.guests, _MOST_NAMES)} failed to start on {list_nodes(entry.nodes)} at boot"
    return f"{failure}{word_repeats(entry)}{_word_reason(deeds)}. {_describe_dropped_disk(deeds)}".rstrip()


def _quote_options(edit: Action) -> str:
    """Return the logged content of an edit that its sentence does not give, such as that of several options."""
    # A phrase is about the one option whose change is known. Another one can have been removed or be withheld.
    is_fully_worded = edit.phrase is not None and len(edit.options) <= 1
    if edit.verb is not Verb.CHANGE or is_fully_worded or edit.is_routine:
        return ""
    # With its dash, the name of an option would read as its removal.
    keys = "" if edit.detail else ", ".join(edit.options)
    readable = (text for text in (edit.logged_options, keys) if 0 < len(text) <= _LONGEST_OPTIONS and "`" not in text)
    return next((f" (`{text}`)" for text in readable), "")


def word_repeats(entry: Entry) -> str:
    """Return how often a row occurred, such as ` (twice, last at 04:12:05 UTC)`, or nothing."""
    if entry.last is None:
        return ""
    times = "twice" if entry.count == 2 else f"{entry.count:,} times"
    if entry.last.us - entry.at.us < MINUTE:
        return f" ({times} within a minute)"
    return f" ({times}, last at {_time_after(entry.at, entry.last)})"


def _word_last_of_series(actions: Sequence[Action]) -> str:
    """Return when the last object had its turn, if the time of the row would mislead about it."""
    first, last = actions[0].at, actions[-1].at
    if last.us - first.us >= MINUTE:
        return f" (the last at {_time_after(first, last)})"
    are_guests_in_turn = len({action.guest for action in actions}) > 1 and not is_same_moment(first, last)
    return word_spread((first, last)) if are_guests_in_turn else ""


def _word_sequel(deeds: ListedActions, others: Sequence[Entry], fix: IncidentFix) -> Iterator[str]:
    steps = deeds.steps
    # The table of outages has the time of each recovery, and the lead has the fix.
    is_fix = fix.kind is FixKind.CHANGE and any(steps[0].action == change.action for change in fix.changes)
    if _has_restored_part(steps[0], fix.kind):
        yield _describe_part(steps)
    elif deeds.has_left_guest_down and len(steps) == 1:
        yield f"The guest stopped, and its start failed{_word_reason(deeds)}."
    elif reasons := _describe_reasons_by_guest(deeds):
        yield reasons
    elif steps[0].result is not ActionResult.ENDED and not is_fix:
        yield _what_followed(steps, _word_reason(deeds)) or _explain_replication_run(steps, others)
    if deeds.output:
        yield f"The task had logged {quote_message(deeds.output.text)}."
    yield _describe_dropped_disk(deeds)
    if stopped := {stop.guest for stop in deeds.stopped_guests}:
        effect = "began to stop" if steps[0].action.is_unconfirmed_reboot else "stopped"
        yield f"The shutdown {effect} {list_guests(stopped)}."
    if harm := deeds.aggravation:
        yield _HARMS.get(harm.harm, "").format(guest=guest_label(harm.guest), node=harm.node)


def _describe_reasons_by_guest(deeds: ListedActions) -> str:
    """Return a sentence for each reason if the guests of a step failed for different ones, or else nothing."""
    failed = (step.action for step in deeds.steps if step.action.has_succeeded is False)
    own = {task.guest: [each for each in deeds.failures if task.guest in each.guests] for task in failed}
    by_reason = group_by_key((_word_reason(deeds._replace(failures=own[guest])), guest) for guest in own if own[guest])
    if len(by_reason) < 2:
        return ""
    if len(by_reason) > _MOST_NAMES:
        return "The attempts failed for different reasons."
    return " ".join(f"For {list_guests(guests)}, it failed{reason}." for reason, guests in by_reason.items())


def _describe_dropped_disk(deeds: ListedActions) -> str:
    """Return what became of the disk that a failed start lacked, unless the guest still uses it."""
    task = agreed_fields([match.first for failure in deeds.failures[:1] for match in failure.facts])
    if key := task.get("detached_as"):
        return f"That disk is now detached, and the configuration lists it as {key}."
    return "The guest no longer has that disk." if task.get("dropped") and task.get("named_volume") else ""


def _describe_deed(actions: Sequence[Action], *, had_effect: bool) -> str:
    if actions[0].verb is Verb.BOOT and not actions[0].actor:
        return f"{list_nodes(action.node for action in actions)} booted"
    if len({action.is_automatic for action in actions}) > 1:
        actions = [replace(action, actor="", login=None) for action in actions]
    return describe_actions(actions, had_effect=had_effect)


def _has_restored_part(step: JudgedAction, kind: FixKind) -> bool:
    """Return whether a step has to say what it restored. A certain edit of a guest shows that by itself."""
    return kind is FixKind.PARTIAL and bool(step.repaired) and (step.is_likely_fix or not step.action.guest)


def _describe_part(group: _Step) -> str:
    """Return what a change restored in an incident that goes on."""
    repaired = [subject for judged in group for subject in judged.repaired]
    names = join_names(sort_names(set(map(_name_subject, repaired))), _MOST_NAMES)
    return f"This {hedge(likely_if(group[0].is_likely_fix))}restored {names}, but did not end the incident."


def _name_subject(disruption: Disruption) -> str:
    resource = disruption.resource
    if resource.kind is ResourceKind.NODE and disruption.aspect is Aspect.REACHABLE:
        return f"the network connection of {resource.name}"
    return name_resource(resource)


def _what_followed(steps: _Step, reason: str) -> str:
    first = steps[0]
    if first.action.has_succeeded is False:
        return _describe_failure(steps, reason)
    if first.action.is_idle_stop:
        return "The guest was already down."
    if first.action.is_unconfirmed_reboot and first.result is ActionResult.UNKNOWN:
        return "The log does not show whether the shutdown finished."
    if any(judged.is_harmful for judged in steps):
        return "This made the outage worse."
    if first.result is ActionResult.NO_EFFECT:
        return _describe_continuation(first.disruption)
    return hedge(likely_if(first.is_likely_fix), "This was {adverb} the fix.")


def _describe_failure(steps: _Step, reason: str) -> str:
    attempts = {1: "It", 2: "Both attempts"}.get(len(steps), "All attempts")
    task = steps[0].action
    if all(judged.action.lacked_quorum and judged.action.node == task.node for judged in steps):
        return f"{attempts} failed while {task.node} had no quorum."
    if len(steps) == 1:
        return _describe_single_failure(steps[0], reason)
    # A finding proves the reason only for its own attempt.
    has_one_error = all(task.error and judged.action.error == task.error for judged in steps)
    return f"{attempts} failed, the first{reason}." if reason and not has_one_error else f"{attempts} failed{reason}."


def _describe_single_failure(step: JudgedAction, reason: str) -> str:
    task = step.action
    if task.error == _STATUS_WITHOUT_RESULT:
        return "It was interrupted."
    if task.end and task.end.us - task.at.us > STEP_PAUSE_US:
        return f"It failed at {_time_after(task.at, task.end)}{reason}."
    return f"It failed{reason}."


def _word_reason(deeds: ListedActions) -> str:
    """Return why a task failed, or else its error. The command of a timeout says nothing about its reason."""
    task = deeds.steps[0].action
    if stated := next((each for each in deeds.failures if each.headline.because), None):
        return word_reason([stated])
    has_detail = any(failure.headline.detail for failure in deeds.failures)
    error = next(filter(None, map(quoted_reason, deeds.failures)), "" if has_detail else mask_secrets(task.error))
    if not error:
        return ""
    return " with a timeout" if is_bare_timeout(error) else f" with the error {quote_error(error)}"


def _explain_replication_run(steps: _Step, others: Sequence[Entry]) -> str:
    """Return why jobs were started if their failure was a side effect, which the rest of the story may leave out."""
    if not all(_is_rerun_of_job(judged) and judged.disruption.is_side_effect for judged in steps):
        return ""
    jobs = {judged.action.resource for judged in steps}
    listed = (judged for other in others if isinstance(other.source, ListedActions) for judged in other.source.steps)
    # Among several runs of a job, the sentence would read as the result of the previous one, which is unknown.
    if any(_is_rerun_of_job(run) and run.action.resource in jobs and run not in steps for run in listed):
        return ""
    return f"{'The job' if len(jobs) == 1 else 'The jobs'} had failed earlier."


def _is_rerun_of_job(step: JudgedAction) -> bool:
    action, failure = step.action, step.disruption
    is_start_of_job = action.verb is Verb.START and failure.aspect is Aspect.JOB and action.resource == failure.resource
    return is_start_of_job and failure.start_us < action.at.us


def _describe_continuation(disruption: Disruption) -> str:
    # A state such as a hang or a lost quorum lasts without further errors.
    return "The outage continued." if disruption.is_lasting else "The errors continued."


def _time_after(step: Instant, at: Instant) -> str:
    """Return a time within a step. It needs no date if it is close to that of the step."""
    return at.utc_words().partition(" ")[2] if at.us - step.us < HOUR else at.utc_words()


def in_brief(judged: JudgedAction) -> Action:
    """Return an action without the login and the state of a file, which only the team sees."""
    action = judged.action
    if action.is_automatic:
        return action
    is_state_of_file = action.trace is ActionTrace.FILE_TIME and not action.change and action.verb is not Verb.MOVE
    return replace(_without_login(action), detail="" if is_state_of_file else action.detail)


def _without_login(action: Action) -> Action:
    return replace(action, actor=action.author, login=None)
