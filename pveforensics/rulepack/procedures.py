"""The repair procedures of `rules/repairs`, as they are written: with placeholders and conditions on facts."""

from collections.abc import Mapping

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import NO_FIELDS, RepairStage, StepRole
from pveforensics.rulepack.clauses import Example

FACT = LazyPattern(r"\{\{|\}\}|\{([a-z][a-z0-9_]*)\}")
"""A placeholder with the name of its fact, or a doubled brace, which stands for a literal one."""


class ConditionalText(Struct, frozen=True, kw_only=True):
    """A text that applies if all of `when` and none of `unless` hold, once for each item of the list `each`."""

    text: str = ""
    when: tuple[str, ...] = ()
    unless: tuple[str, ...] = ()
    each: str = ""
    pve: str = ""


class StepTemplate(ConditionalText, frozen=True, kw_only=True):
    """One step, or all steps of the procedure `include`. The repair ends after a step that is `last`."""

    role: StepRole = StepRole.CHECK
    on: str = ""
    commands: tuple[str, ...] = ()
    expect: str = ""
    otherwise: str = ""
    acts: tuple[str, ...] = ()
    allow: Mapping[str, str] = NO_FIELDS
    last: bool = False
    include: str = ""
    line: int = 0


class RepairExample(Example, frozen=True):
    """A small bundle whose repair must have `commands` in this order, none of `never`, and the phrases in `says`."""

    commands: tuple[str, ...] = ()
    never: tuple[str, ...] = ()
    says: tuple[str, ...] = ()


class Procedure(Struct, frozen=True, kw_only=True):
    """How to end one state. A procedure without a `goal` is a fragment that others include."""

    id: str
    steps: tuple[StepTemplate, ...]
    stage: RepairStage = RepairStage.GUESTS
    goal: str = ""
    goal_many: str = ""
    table: Mapping[str, str] = NO_FIELDS
    cautions: tuple[ConditionalText, ...] = ()
    afterward: tuple[ConditionalText, ...] = ()
    forbids: tuple[ConditionalText, ...] = ()
    references: tuple[str, ...] = ()
    examples: tuple[RepairExample, ...] = ()
    path: str = ""
    line: int = 0
