"""What is left to do about one incident. The repairs and cautions of other problems are not part of its story."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import Purpose
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.report.what_to_do import AdvisedAction, without_repeated_conditions


class StoryRepair(NamedTuple):
    """The IDs of the procedures that a story shows whole, the steps that are part of none, and the cautions."""

    ids: list[str]
    steps: list[AdvisedAction]
    cautions: list[AdvisedAction]


def choose_repair(view: Viewpoint) -> StoryRepair:
    """Return what is pressing."""
    own = [action for action in view.report.actions if action.is_immediate and _is_own(view, action.finding_ids)]
    if view.is_old_news and not _is_data_at_risk(view, own):
        # Under an all-clear, the repair of a known problem is only a follow-up.
        return StoryRepair([], _choose_steps(view, [action for action in own if not action.finding_ids]), [])
    procedures, steps = _choose_procedures(view), _choose_steps(view, own)
    # Once nothing is left to do, a caution has no step to which it applies.
    is_work_left = bool(procedures or steps) or not view.has_recovered
    cautions = [action for action in own if action.is_caution and (is_work_left or action.protects_data)]
    return StoryRepair(procedures, steps, cautions)


def _is_data_at_risk(view: Viewpoint, actions: Sequence[AdvisedAction]) -> bool:
    own = (repair for repair in view.report.repairs if _is_own(view, repair.findings))
    return any(repair.protects_data for repair in own) or any(action.protects_data for action in actions)


def _choose_procedures(view: Viewpoint) -> list[str]:
    """Return the IDs of the pressing repairs, with their alternatives."""
    pressing = [repair for repair in view.report.doc.repairs if repair.immediate]
    planned = [repair for repair in pressing if repair.alternative_to is None]
    chosen = _add_required(_find_own(view, planned), planned)
    goals = {repair.goal for repair in planned if repair.id in chosen}
    return [repair.id for repair in pressing if repair.id in chosen or repair.alternative_to in goals]


def _find_own(view: Viewpoint, planned: Sequence[schema.Repair]) -> set[str]:
    """Return the IDs of the repairs of this incident, and of all others that the same guests need."""
    own = [repair for repair in planned if _is_own(view, repair.findings)]
    guests = {guest for repair in own for guest in repair.guests}
    return {repair.id for repair in planned if repair in own or not guests.isdisjoint(repair.guests)}


def _add_required(ids: set[str], planned: Sequence[schema.Repair]) -> set[str]:
    """Return these IDs and those of all repairs that must precede them."""
    chosen = set(ids)
    for repair in reversed(planned):
        if repair.id in chosen:
            chosen.update(repair.requires)
    return chosen


def _is_own(view: Viewpoint, findings: Sequence[str]) -> bool:
    """Return whether advice is for this story. That without a finding, such as what to collect, is for any."""
    return not findings or not view.findings.isdisjoint(findings)


def _choose_steps(view: Viewpoint, actions: Sequence[AdvisedAction]) -> list[AdvisedAction]:
    """Return the steps for now, and then those that find the cause. After a recovery, mere checks are a follow-up."""
    steps = [action for action in actions if action.purpose == Purpose.NOW and not action.is_caution]
    if view.has_recovered:
        return steps if any(step.command and not step.is_check for step in steps) else []
    # If the headline is about a risk, its correction is all that there is to do.
    purposes = (Purpose.DIAGNOSE, Purpose.PREVENT) if view.head and not view.has_happened else (Purpose.DIAGNOSE,)
    return steps + [action for action in actions if action.purpose in purposes and not action.is_caution]


def tell_repair(view: Viewpoint, repair: StoryRepair) -> Iterator[schema.StoryStatement]:
    """Yield the steps and the cautions. The procedures are stored once, under `repairs`."""
    yield from (_state_action(view, step, StatementKind.ACTION) for step in without_repeated_conditions(repair.steps))
    yield from (_state_action(view, caution, StatementKind.CAUTION) for caution in repair.cautions)


def _state_action(view: Viewpoint, action: AdvisedAction, kind: StatementKind) -> schema.StoryStatement:
    """Return a recommended step with its caution and its command."""
    lines = view.proof_of(action.finding_ids[:1])
    statement = state(StoryPart.REPAIR, kind, StoryBasis.DERIVED, action.text_with_caution, lines)
    return replace(statement, command=command_of(action), is_internal=True)


def command_of(action: AdvisedAction) -> schema.StoryCommand | None:
    """Return what to type for a step and what to expect, if it has either."""
    if not (action.command or action.expected):
        return None
    return schema.StoryCommand(node=action.node, line=action.command, expected=action.expected)
