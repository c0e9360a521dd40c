"""The repair procedures of `rules/repairs`, as they are written: with placeholders and conditions on facts."""

import enum
from collections.abc import Mapping

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import NO_FIELDS, RepairStage, StepRole
from pveforensics.model.plan_conditions import PlanCondition
from pveforensics.rulepack.clauses import Example

FACT_NAME = r"[a-z][a-z0-9_]*(?:\.(?:node|end|(?:fields|words)\.\w+))?"
"""The name of a fact, or that of a rule's step with one of its parts."""

FACT = LazyPattern(
    r"\{\{|\}\}|"
    rf"\{{(?P<name>{FACT_NAME})"
    r"(?::(?P<singular>[^{}|]*)\|(?P<plural>[^{}|]*))?\}"
)
"""A placeholder for a fact, or for a word that agrees with it in number. A doubled brace is a literal one."""

NEXT_STEP = "next_step"
"""The placeholder for the step at which a reader continues after a skip."""


class GuestStarts(enum.StrEnum):
    """How a procedure that names its `rules` relates to the start of the guests that are down."""

    GUESTS_WAIT = "guests_wait"
    NODE_WAITS = "node_waits"
    INCLUDED = "included"


class RepairRisk(enum.StrEnum):
    """The harm that a step can do on the wrong node or in the wrong state."""

    DATA_LOSS = "data_loss"
    GUEST_STOP = "guest_stop"
    NODE_RESET = "node_reset"
    LOCKOUT = "lockout"


class TrialExtent(enum.StrEnum):
    """How much of a repair has been run against the real programs."""

    REPAIR = "repair"
    """Its failure was caused, and the steps of the resulting report ended it."""
    COMMANDS = "commands"
    NONE = "none"


class RepairTrial(Struct, frozen=True):
    """The record of how a repair was tested."""

    extent: TrialExtent = TrialExtent.NONE
    version: str = ""
    limits: str = ""
    """What the test left out, or why there was none."""
    stopped_when: str = ""
    """What had changed since the collection in a run that stopped at a check, before its first risky step."""


class Conditional(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A part of a repair that applies if all of `when` and none of `unless` hold."""

    when: tuple[str, ...] = ()
    unless: tuple[str, ...] = ()


class ConditionalText(Conditional, frozen=True, kw_only=True):
    """A text that is written once for each item of the list `each`, on the major versions in `pve`."""

    text: str = ""
    each: str = ""
    pve: str = ""


class StepTemplate(ConditionalText, frozen=True, kw_only=True):
    """One step, or all steps of the procedure `include`. The repair ends after a step that is `last`."""

    role: StepRole = StepRole.CHECK
    on: str = ""
    commands: tuple[str, ...] = ()
    expect: str = ""
    otherwise: str = ""
    name: str = ""
    skip_past: str = ""
    """The `name` of a later step. This one can skip it and all steps in between."""
    acts: tuple[str, ...] = ()
    needs: tuple[PlanCondition, ...] = ()
    changes: tuple[PlanCondition, ...] = ()
    risks: tuple[RepairRisk, ...] = ()
    hands_over: bool = False
    decides: bool = False
    allow: Mapping[str, str] = NO_FIELDS
    last: bool = False
    include: str = ""
    given: Mapping[str, str] = NO_FIELDS
    """The facts that the included procedure reads, as texts with the facts of this one."""
    line: int = 0


class RepairExample(Example, frozen=True):
    """A small bundle whose repair must have `commands` in this order, none of `never`, and the phrases in `says`."""

    commands: tuple[str, ...] = ()
    never: tuple[str, ...] = ()
    says: tuple[str, ...] = ()


class Procedure(Conditional, frozen=True, kw_only=True):
    """How to end one state. A procedure without a `goal` is a fragment that others include."""

    id: str
    steps: tuple[StepTemplate, ...] = ()
    rules: tuple[str, ...] = ()
    """The rules whose findings it repairs. Without any, a function in `advice/states` finds the state."""
    answers: tuple[str, ...] = ()
    """Further rules whose findings in the same incident are only symptoms, and need no steps of their own."""
    subject: str = ""
    restores: str = ""
    """The capability that it restores, such as `job:{job}`. It is left out once that is shown to work."""
    starts: GuestStarts = GuestStarts.GUESTS_WAIT
    stage: RepairStage = RepairStage.GUESTS
    goal: str = ""
    goal_many: str = ""
    goal_when: tuple[ConditionalText, ...] = ()
    """The goals that take precedence if their conditions hold for all subjects."""
    table: Mapping[str, str] = NO_FIELDS
    cautions: tuple[ConditionalText, ...] = ()
    afterward: tuple[ConditionalText, ...] = ()
    forbids: tuple[ConditionalText, ...] = ()
    references: tuple[str, ...] = ()
    tested: RepairTrial | None = None
    examples: tuple[RepairExample, ...] = ()
    path: str = ""
    line: int = 0

    @property
    def is_tested(self) -> bool:
        """Whether at least its commands have been run against the real programs."""
        return self.tested is not None and self.tested.extent is not TrialExtent.NONE
