"""What a step needs and changes. A command declares that once in a table, and other work in its procedure."""

import functools
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import msgspec

from pveforensics.model import Remedy, RepairStep, StepRole
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition
from pveforensics.resources import read_table

RESTART_GUARD = "guard-restart"


class Skip(NamedTuple):
    """The steps that one result of a check makes unnecessary or harmful."""

    number: int
    """It distinguishes the skips of one repair."""
    scope: str = ""
    """If the check runs for several subjects, the words that limit the skip to one of them."""


class PlannedStep(NamedTuple):
    """A step with its conditions. One that `hands_over` says when to enable what its repair leaves disabled."""

    step: RepairStep
    needs: tuple[PlanCondition, ...] = ()
    changes: tuple[PlanCondition, ...] = ()
    hands_over: bool = False
    side_effects: tuple[PlanCondition, ...] = ()
    is_risky: bool = False
    skip: Skip | None = None
    """The skip that this step offers."""
    skipped_by: frozenset[Skip] = frozenset()


class _CommandEffect(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of command_effects.toml."""

    match: str
    needs: tuple[str, ...] = ()
    changes: tuple[str, ...] = ()
    may_change: tuple[str, ...] = ()
    guards: tuple[str, ...] = ()


def with_command_effects(declared: PlannedStep) -> PlannedStep:
    """Return a step with the conditions of its commands added. Each command needs its node to be online."""
    step = declared.step
    needs = [PlanCondition(ConditionKind.ONLINE, step.node), *declared.needs]
    changes = list(declared.changes)
    side_effects: list[PlanCondition] = []
    for effect, found in _match_effects(step):
        needs += _fill(effect.needs, found, step.node)
        changes += _fill(effect.changes, found, step.node)
        side_effects += _fill(effect.may_change, found, step.node)
    planned = declared._replace(side_effects=tuple(side_effects))
    return planned._replace(needs=tuple(dict.fromkeys(needs)), changes=tuple(changes)) if step.command else planned


def guards_of(step: RepairStep, acts: Iterable[str] = ()) -> list[str]:
    """Return the IDs of the fragments that must precede a step, which does `acts` besides its command."""
    return [guard for effect, _ in _match_effects(step, acts) for guard in effect.guards]


def guards_of_remedy(remedy: Remedy) -> list[str]:
    """Return the fragments that would precede the remedy of a rule if it were a step of a repair."""
    if remedy.step not in ("press", "later") or not (remedy.command or remedy.acts):
        return []
    return guards_of(RepairStep(StepRole.CHANGE, "", command=remedy.command), remedy.acts)


def all_guards() -> set[str]:
    """Return the IDs of the fragments that any command calls for."""
    return {guard for effect in _load_effects() for guard in effect.guards}


def _match_effects(step: RepairStep, acts: Iterable[str] = ()) -> Iterator[tuple[_CommandEffect, re.Match[str]]]:
    """Yield the entries for the commands of a step, or for those that a manual change quotes."""
    quoted = step.text.split("`")[1::2] if step.role is StepRole.CHANGE else []
    commands = re.split("; | && ", step.command) if step.command else quoted
    for command in (*commands, *acts):
        for effect in _load_effects():
            if found := re.match(effect.match, command):
                yield effect, found


def _fill(templates: Iterable[str], found: re.Match[str], node: str) -> list[PlanCondition]:
    subjects = found.groupdict().get("id", "").split(",")
    return [PlanCondition.parse(text.format(id=subject, node=node)) for text in templates for subject in subjects]


@functools.cache
def _load_effects() -> list[_CommandEffect]:
    return msgspec.convert(read_table(__file__, "command_effects.toml")["command"], list[_CommandEffect])
