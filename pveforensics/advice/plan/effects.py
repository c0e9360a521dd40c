"""What a step needs and changes. A command declares that once in a table, and other work in its procedure."""

import functools
import re
from collections.abc import Iterable
from typing import NamedTuple

import msgspec

from pveforensics.model import RepairStep
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition
from pveforensics.resources import read_table


class PlannedStep(NamedTuple):
    """A step with its conditions. One that `hands_over` says when to enable what its repair leaves disabled."""

    step: RepairStep
    needs: tuple[PlanCondition, ...] = ()
    changes: tuple[PlanCondition, ...] = ()
    hands_over: bool = False


class _CommandEffect(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of command_effects.toml."""

    match: str
    needs: tuple[str, ...] = ()
    changes: tuple[str, ...] = ()


def with_command_effects(declared: PlannedStep) -> PlannedStep:
    """Return a step with the conditions of its commands added. Each command needs its node to be online."""
    step = declared.step
    if not step.command:
        return declared
    needs = [PlanCondition(ConditionKind.ONLINE, step.node), *declared.needs]
    changes = list(declared.changes)
    for command in re.split("; | && ", step.command):
        for effect in _load_effects():
            if found := re.match(effect.match, command):
                needs += _fill(effect.needs, found, step.node)
                changes += _fill(effect.changes, found, step.node)
    return declared._replace(needs=tuple(dict.fromkeys(needs)), changes=tuple(changes))


def _fill(templates: Iterable[str], found: re.Match[str], node: str) -> list[PlanCondition]:
    subjects = found.groupdict().get("id", "").split(",")
    return [PlanCondition.parse(text.format(id=subject, node=node)) for text in templates for subject in subjects]


@functools.cache
def _load_effects() -> list[_CommandEffect]:
    return msgspec.convert(read_table(__file__, "command_effects.toml")["command"], list[_CommandEffect])
