"""Words the fix of an incident in one sentence, for the top of its story."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.fix.conclusion import FixKind, IncidentFix
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.steps import key_of_action
from pveforensics.model import Evidence, join_names
from pveforensics.model.action_wording import describe_deed
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.wording import list_guests
from pveforensics.summary.citations import first_lines
from pveforensics.summary.sequence.step_words import in_brief

_MOST_LISTED_ACTIONS = 3


class FixWords(NamedTuple):
    """The sentence, and the line of each deed that it names."""

    text: str = ""
    lines: tuple[Evidence, ...] = ()


def word_fix(incident: AssessedIncident) -> FixWords:
    """Return what somebody changed to end an incident. A boot, a failover or a restart is no such change."""
    fix = incident.response.fix if incident.response else IncidentFix()
    if fix.kind not in (FixKind.CHANGE, FixKind.AFTERMATH):
        return FixWords()
    # It ended only an earlier period. The list has it at its time.
    if any(relapse > fix.changes[-1].action.at for relapse in incident.relapses):
        return FixWords()
    groups = _group_by_action(fix.changes)[-_MOST_LISTED_ACTIONS:]
    lines = first_lines(line for group in groups for action in group for line in _lines_of_action(action))
    deeds = _describe_changes(fix.changes, groups)
    if incident.trigger and _has_same_words(incident.trigger.action, fix.changes[-1].action):
        deeds += " again"
    if fix.kind is FixKind.AFTERMATH and _has_lost_data(incident, fix.changes):
        return FixWords()
    if fix.kind is FixKind.AFTERMATH:
        return FixWords(_describe_return(fix.changes, deeds), lines)
    likely = hedge(likely_if(fix.is_likely))
    result = "worked around" if fix.is_workaround else "fixed"
    return FixWords(f"The fault was {likely}{result} when {deeds}.", lines)


def _has_lost_data(incident: AssessedIncident, changes: Sequence[JudgedAction]) -> bool:
    """Return whether a guest was moved to older disks, for which the move deserves no credit."""
    moved = {change.action.guest for change in changes if change.action.verb is Verb.MOVE}
    return any(row.lost_by_failover and row.guest in moved for row in incident.impact)


def _group_by_action(changes: Sequence[JudgedAction]) -> list[list[Action]]:
    return list(group_by_key((key_of_action(action), action) for action in map(in_brief, changes)).values())


def _describe_changes(changes: Sequence[JudgedAction], shown: Sequence[Sequence[Action]]) -> str:
    """Return one clause for each kind of work. Somebody who did several things in a row is named once."""
    has_one_node = len({change.action.node for change in changes}) == 1
    clauses = []
    previous_actor = ""
    for group in shown:
        actor = group[0].actor
        clause = describe_deed(*group, names_node=group is shown[-1] or not has_one_node)
        clauses.append(clause.removeprefix(f"{actor} ") if actor == previous_actor else clause)
        previous_actor = actor
    return join_names(clauses)


def _has_same_words(trigger: Action, fix: Action) -> bool:
    """Return whether both are edits of one thing, and the sentence on the fix does not have its values."""
    is_vague = trigger.verb is fix.verb is Verb.CHANGE and not (trigger.detail or fix.detail or fix.phrase)
    return is_vague and (trigger.resource, trigger.part) == (fix.resource, fix.part)


def _describe_return(steps: Sequence[JudgedAction], deed: str) -> str:
    """Return which guests an edit brought back, or an empty string if it repaired something else."""
    if not all(step.disruption.is_downtime for step in steps):
        return ""
    guests = {step.action.guest for step in steps} - {""}
    subject = list_guests(guests) if guests else "The last guests"
    if len(guests) == 1:
        deed = _with_pronouns(deed, subject, {step.action.part for step in steps} - {""})
    return f"{subject} came back after {deed}."


def _with_pronouns(deed: str, guest: str, parts: Iterable[str]) -> str:
    """Return a clause with `its configuration` and `it` for a guest that the sentence has already named."""
    for part in parts:
        deed = deed.replace(f"{part} of {guest}", f"its {part.removeprefix('the ')}")
    return deed if f"of {guest}" in deed else deed.replace(guest, "it")


def _lines_of_action(action: Action) -> tuple[Evidence, ...]:
    """Return the command with which something was done, or else the result of its task, or else its first line."""
    is_shown_by_result = bool(action.guest and action.has_succeeded) and not (action.command or action.is_inferred)
    is_shown_by_result |= action.trace is ActionTrace.EFFECT
    return ((action.result_lines if is_shown_by_result else ()) or action.evidence)[:1]
