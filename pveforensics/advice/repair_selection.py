"""Chooses the repairs that the first screen shows whole, and lists their steps among the other ones."""

import re
from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.states.guests_down import GUEST_IN_DOUBT, GUEST_PROCEDURES, GUEST_STOPPED
from pveforensics.model import AdvisedStep, Purpose, Remedy, Repair, RepairStage, RepairStep, StepRole

_KINDS = {StepRole.CHECK: "look", StepRole.PROTECT: "hold", StepRole.CHANGE: "press", StepRole.VERIFY: "look"}
_HASTES = {RepairStage.DATA: "overwritten", RepairStage.REDUNDANCY: "unprotected"}
_NODE_PROCEDURES = frozenset({"node-down", "corosync-down"})
_GUEST_START = re.compile(r"(?:qm|pct) start |ha-manager set \S+ --state started")


def select_repairs(repairs: Sequence[Repair], leading: Collection[str]) -> tuple[Repair, ...]:
    """Mark all repairs that protect data, and those that end the outage of the `leading` findings or else the first.

    Repairs are carried out in order, so those that precede a marked one are marked too.
    """
    own = [repair for repair in repairs if any(key in leading for key in repair.findings)]
    shown = [repair for repair in own if repair.stage is not RepairStage.REDUNDANCY] or own[:1] or repairs[:1]
    ids = {repair.id for repair in shown}
    guests = {guest for repair in shown for guest in repair.guests}

    def is_shown(repair: Repair) -> bool:
        is_for_same_guest = repair.stage is not RepairStage.REDUNDANCY and not guests.isdisjoint(repair.guests)
        return repair.id in ids or repair.stage is RepairStage.DATA or is_for_same_guest

    last = max((position for position, repair in enumerate(repairs) if is_shown(repair)), default=0)
    return tuple(replace(repair, immediate=position <= last) for position, repair in enumerate(repairs))


def find_answered(repairs: Sequence[Repair]) -> set[str]:
    """Return the ids of the findings that the repairs resolve. Starting a guest does not resolve what stopped it."""
    return {key for repair in repairs if repair.procedure not in GUEST_PROCEDURES for key in repair.findings}


def is_outage_addressed(repairs: Sequence[Repair], leading: Collection[str]) -> bool:
    """Return whether a repair deals with these findings, beyond asking about a guest."""
    decided = (repair for repair in repairs if repair.procedure not in (GUEST_IN_DOUBT, GUEST_STOPPED))
    return any(key in leading for repair in decided for key in repair.findings)


def list_repair_steps(repairs: Sequence[Repair]) -> list[AdvisedStep]:
    """Return the steps of the repairs in the form of `steps`, which has each action once for a node."""
    distinct: dict[tuple[str, str], AdvisedStep] = {}
    for repair in sorted(repairs, key=lambda repair: not repair.immediate):
        for step in _as_advised_steps(repair):
            distinct.setdefault((step.remedy.node, step.remedy.command or step.remedy.text), step)
    return list(distinct.values())


def _as_advised_steps(repair: Repair) -> Iterator[AdvisedStep]:
    haste = _HASTES.get(repair.stage, "off")
    has_node_returned = False
    for position, step in enumerate(repair.steps):
        remedy = Remedy(
            step.text.removesuffix("."),
            _KINDS[step.role],
            step.command or "",
            caution="" if position else " ".join(repair.cautions),
            node=step.node,
            expect=f"{step.expect} Otherwise: {step.otherwise}".strip() if step.otherwise else step.expect,
            restores=_what_is_restored(repair, step),
            follows_return=has_node_returned,
        )
        has_node_returned |= remedy.restores == "node"
        yield AdvisedStep(remedy, haste, repair.findings, repair.immediate, Purpose.NOW, repair.id)


def _what_is_restored(repair: Repair, step: RepairStep) -> str:
    """Return the value of `Remedy.restores`, which is part of the released Python API."""
    if _GUEST_START.match(step.command or ""):
        return "guest"
    return "node" if step.role is StepRole.CHANGE and repair.procedure in _NODE_PROCEDURES else ""
