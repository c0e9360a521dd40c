"""What to do: the remedies of findings, and repairs."""

import enum
from collections.abc import Iterable

from msgspec import Struct


class FixAim(enum.StrEnum):
    """What a rule declares its fix to be for. Only one that restores something becomes needless with a recovery."""

    RESTORE = "restore"
    """It restores what the finding broke."""
    PROTECT_DATA = "protect_data"
    PREVENT = "prevent"
    DIAGNOSE = "diagnose"


class Remedy(Struct, frozen=True, gc=False):
    """A check (`look`), an action to avoid (`hold`), a fix (`press`) or a follow-up (`later`).

    `node` is where to run the command, `expect` describes its output, and a dangerous command has a `caution`. `pve`
    lists the major versions that have the command, or is empty for all. `acts` is what a step does in addition to its
    command, and `forbids` is what no other step may do. Both hold the beginnings of commands.

    `haste` is one of HASTES, or empty for the default of the finding's class. A step with `while_down` is obsolete once
    the finding's guests are running again. `follows_check` marks a step that depends on the result of a `look`, and
    `reaches` names a node that the command connects to.
    """

    text: str
    step: str = "press"
    command: str = ""
    caution: str = ""
    node: str = ""
    expect: str = ""
    pve: str = ""
    acts: tuple[str, ...] = ()
    forbids: tuple[str, ...] = ()
    haste: str = ""
    while_down: bool = False
    follows_check: bool = False
    reaches: str = ""
    while_same_boot: bool = False
    """The step is done or moot once the finding's nodes have booted again."""
    while_offline: bool = False
    """The step is moot once the finding's nodes are online again and no guest is down."""
    lasting: bool = False
    """The step is moot once the problem is over."""
    goal: str = ""
    """What the step achieves. Steps with the same goal are one action, however their rules word it."""
    cause: str = ""
    """The step applies only if one of these words is the finding's leading cause, or with `unknown`, if no cause is likely."""
    requires: "Precondition | None" = None
    """What must hold before the step is safe. After `give_advice`, the check that establishes it has this too."""
    standalone: str = ""
    """The text that replaces `text` on a node that belongs to no cluster."""
    repair: str = ""
    """In the remedies of a finding, the ID of the repair that the step was copied from."""
    aim: FixAim | None = None
    """What a fix is for. The check of its precondition has this too. A user's rule need not declare it."""


class Precondition(Struct, frozen=True):
    """What must hold before a dangerous step is taken, and the check that establishes it.

    `id` names the evidence that can establish it, and is empty if only the check can. Without such evidence, the report
    has the check in place of the step. Its expected result then names the step, with the command only if
    `quotes_command` is set. `otherwise` says what to do about any other result.
    """

    check: Remedy
    id: str = ""
    otherwise: str = ""
    quotes_command: bool = False
    withheld: str = ""
    """The command or text of the step that this check replaces in a report."""
    action: str = ""
    """The sentences that describe that step, beginning in lowercase."""

    def outcomes(self, actions: Iterable[str]) -> str:
        """Return the expected result of the check, followed by what to do in either case."""
        otherwise = f" With any other result, {self.otherwise}" if self.otherwise else ""
        return f"{self.check.expect} Only in that case, {' Likewise, '.join(dict.fromkeys(actions))}{otherwise}"


class Purpose(enum.StrEnum):
    """What a step is for."""

    NOW = "now"  # It ends an outage or protects data, or it checks a state that the logs leave open.
    DIAGNOSE = "diagnose"
    PREVENT = "prevent"


class AdvisedStep(Struct, frozen=True, gc=False):
    """One thing to do after reading the report, how urgent it is, and the ids of all findings that ask for it."""

    remedy: Remedy
    haste: str
    findings: tuple[str, ...]
    immediate: bool = False
    purpose: str = ""
    """A `Purpose`. It is empty until the steps are ordered."""
    repair: str = ""
    """The id of the repair from which this step was copied, if any."""
    replaces_repair: bool = False
    """Whether it is the check to which the gate has reduced a repair, because the failure may be over."""

    @property
    def is_caution(self) -> bool:
        """Whether it only states what not to do. A `hold` step with a command is an action."""
        return self.remedy.step == "hold" and not self.remedy.command

    @property
    def main_finding(self) -> str:
        """The id of the finding that decides its rank, or an empty string if it has none."""
        return self.findings[0] if self.findings else ""


class DoneMeasure(Struct, frozen=True):
    """Prevention for an incident that the collected configuration already has."""

    incident: str
    text: str
    goal: str = ""


class RepairStage(enum.StrEnum):
    """What a repair restores. Related repairs are carried out in this order, unless a step needs another."""

    DATA = "data"
    QUORUM = "quorum"
    STORAGE = "storage"
    SERVICES = "services"
    GUESTS = "guests"
    REDUNDANCY = "redundancy"
    LEFTOVERS = "leftovers"
    """What was switched off or overridden during a failure."""

    @property
    def rank(self) -> int:
        """The position of the stage, from 0 for `data`."""
        return list(RepairStage).index(self)

    @property
    def can_wait(self) -> bool:
        """Whether no guest and no other repair depends on it."""
        return self in (RepairStage.REDUNDANCY, RepairStage.LEFTOVERS)


class StepRole(enum.StrEnum):
    """The part that a step plays in a repair."""

    CHECK = "check"
    PROTECT = "protect"
    CHANGE = "change"
    VERIFY = "verify"


class RepairStep(Struct, frozen=True, gc=False):
    """One command of a repair, or manual work if `command` is None."""

    role: StepRole
    text: str
    node: str = ""
    command: str | None = None
    expect: str = ""
    otherwise: str = ""
    continues: bool = False
    """True for a further command of the previous step. It has the same text, and gets no number of its own."""
    decides: bool = False
    """True for the check that shows whether there is any data to save."""


FOR_EVERY_ROW = (
    "The steps name only the first row of the table. Complete each step for every row before the next. "
    "The cautions apply to every row."
)
"""The caution of every repair that has a table."""

IF_INTERRUPTED = "If you stop early, replication stays disabled. Repeat these steps later, or collect again and follow the new report."
"""The caution of every repair that enables a replication job only after other changes."""


class Repair(Struct, frozen=True, kw_only=True):
    """The procedure that ends one state, with the names of this cluster. `immediate` ones open the report."""

    id: str
    incident: str = ""
    procedure: str = ""
    stage: RepairStage = RepairStage.GUESTS
    goal: str
    cautions: tuple[str, ...] = ()
    steps: tuple[RepairStep, ...] = ()
    afterward: tuple[str, ...] = ()
    table: tuple[tuple[str, ...], ...] = ()
    """A header and a row for each subject, if there are so many that the steps name only the first."""
    findings: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    immediate: bool = False
    requires: tuple[str, ...] = ()
    """The ids of the earlier repairs that must be completed first."""
    alternative_to: str | None = None
    """The goal of the repair that this one replaces if its condition holds."""
    precaution: bool = False
    """Whether the bundle does not show that the data which it saves still exists."""
    untested: bool = False
    """Whether it has a risky step and has never been run against the real programs."""
    manual: str = ""
    """The section of the Proxmox VE manual to continue with, if the repair ends with the check that decides."""
