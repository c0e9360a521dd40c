"""Chooses the repairs that the top of the report shows whole, and lists their steps among the other ones."""

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import filterfalse
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.advice.states.guests_down import GUEST_DOWN, GUEST_IN_DOUBT, GUEST_PROCEDURES, GUEST_STOPPED
from pveforensics.advice.states.undo import UNDOS
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Purpose, Remedy, Repair, RepairStage, StepRole
from pveforensics.timebase import DAY, Instant

_MOST_CONCURRENT = 2
_KINDS = {StepRole.CHECK: "look", StepRole.PROTECT: "hold", StepRole.CHANGE: "press", StepRole.VERIFY: "look"}
_HASTES = {RepairStage.DATA: "overwritten", RepairStage.REDUNDANCY: "unprotected", RepairStage.LEFTOVERS: "unprotected"}
_GUEST_START = re.compile(r"(?:qm|pct) start |pvenode startall |ha-manager set \S+ --state started")


def find_concurrent_faults(
    lead: AssessedIncident | None, incidents: Sequence[AssessedIncident], end: Instant | None
) -> set[str]:
    """Return the ongoing findings of the worst other failures of the last day, whose repairs are just as pressing."""
    if lead is None or lead.rank != 1 or lead.is_only_reported or end is None:
        return set()
    others = (other for other in incidents if other is not lead and other.ongoing and not other.long_standing)
    new = sorted((other for other in others if end.us - other.start_us <= DAY), key=attrgetter("rank"))
    return {finding.id for incident in new[:_MOST_CONCURRENT] for finding in incident.ongoing}


def select_repairs(
    repairs: Sequence[Repair], leading: Collection[str], concurrent: Collection[str] = ()
) -> tuple[Repair, ...]:
    """Mark the repairs that protect data, those for these findings and their guests, and all that they require."""
    planned = [repair for repair in repairs if repair.alternative_to is None]
    own = _repairs_of(leading, planned)
    chosen = list(filter(_ends_an_outage, own)) or own
    chosen += filter(_ends_an_outage, _repairs_of(concurrent, planned))
    chosen += [repair for repair in own if repair.stage is RepairStage.LEFTOVERS]
    chosen += _further_undos(chosen, planned)
    chosen += [repair for repair in planned if repair.stage is RepairStage.DATA]
    shown = _with_related(chosen, planned)
    shown.update(_later_starts(shown, planned))
    # The alternative to a follow-up is never pressing.
    goals = {repair.goal for repair in _without_leftovers(planned) if repair.id in shown}
    return tuple(replace(repair, immediate=repair.id in shown or repair.alternative_to in goals) for repair in repairs)


def _repairs_of(findings: Collection[str], planned: Sequence[Repair]) -> list[Repair]:
    return [repair for repair in planned if any(key in findings for key in repair.findings)]


def _further_undos(chosen: Sequence[Repair], planned: Sequence[Repair]) -> list[Repair]:
    """Return all undos if one is chosen, because a single reboot often brings several bad edits to light."""
    undos = [repair for repair in planned if repair.procedure in UNDOS]
    return undos if any(repair.procedure in UNDOS for repair in chosen) else []


def _with_related(chosen: Sequence[Repair], planned: Sequence[Repair]) -> set[str]:
    guests = {guest for repair in chosen for guest in repair.guests}
    for_guests = (repair for repair in planned if _ends_an_outage(repair) and not guests.isdisjoint(repair.guests))
    ids = {repair.id for repair in (*chosen, *for_guests)}
    for repair in reversed(planned):
        if repair.id in ids:
            ids.update(repair.requires)
    return ids


def _later_starts(shown: set[str], planned: Sequence[Repair]) -> list[str]:
    """Return the starts of guests that were stopped on a failed storage, because its repair alone leaves them down."""
    of_storages = (repair for repair in planned if repair.id in shown and repair.stage is RepairStage.STORAGE)
    guests = {guest for repair in of_storages for guest in repair.guests}
    return [start.id for start in planned if start.procedure == GUEST_STOPPED and guests.issuperset(start.guests)]


def _ends_an_outage(repair: Repair) -> bool:
    return not repair.stage.can_wait and repair.procedure != GUEST_STOPPED


def find_answered(repairs: Sequence[Repair]) -> set[str]:
    """Return the ids of the findings that the repairs resolve. Starting a guest does not resolve what stopped it."""
    resolving = (repair for repair in _without_leftovers(repairs) if repair.procedure not in GUEST_PROCEDURES)
    return {key for repair in resolving for key in repair.findings}


def _without_leftovers(repairs: Sequence[Repair]) -> list[Repair]:
    return [repair for repair in repairs if repair.stage is not RepairStage.LEFTOVERS]


def is_outage_addressed(repairs: Sequence[Repair], leading: Collection[str]) -> bool:
    """Return whether a repair deals with these findings, beyond asking about a guest."""
    decided = (
        repair for repair in _without_leftovers(repairs) if repair.procedure not in (GUEST_IN_DOUBT, GUEST_STOPPED)
    )
    return any(key in leading for repair in decided for key in repair.findings)


def merge_with_repairs(
    actions: Sequence[AdvisedStep], repairs: Sequence[Repair], faults: Collection[str]
) -> tuple[AdvisedStep, ...]:
    """Return the steps of the repairs and the actions of the rules as one list, the top of the report first.

    The actions for a fault that has no repair precede the repairs of its effects. They follow those for data and
    quorum, because they might reconnect a node.
    """
    listed = set(map(_action_on_node, actions))
    steps = [step for step in list_repair_steps(repairs) if step.immediate or _action_on_node(step) not in listed]
    first = {repair.id for repair in repairs if repair.stage in (RepairStage.DATA, RepairStage.QUORUM)}
    cut = max((number for number, step in enumerate(steps, 1) if step.immediate and step.repair in first), default=0)
    if not any(step.immediate for step in steps[cut:]):
        return tuple(sorted((*steps, *actions), key=lambda step: not step.immediate))
    behind_downtimes = (key for repair in repairs if repair.procedure == GUEST_DOWN for key in repair.findings)
    unrepaired = {*faults, *behind_downtimes} - find_answered(repairs)

    def comes_first(step: AdvisedStep) -> bool:
        if not step.immediate or step.purpose != Purpose.NOW or step.is_caution:
            return False
        if step.replaces_repair:
            return False  # What it checks may need the other repairs first, and its result would stop the reader.
        return step.haste == "overwritten" or not unrepaired.isdisjoint(step.findings)

    merged = (*steps[:cut], *filter(comes_first, actions), *steps[cut:], *filterfalse(comes_first, actions))
    return tuple(sorted(merged, key=lambda step: not step.immediate))


def _action_on_node(step: AdvisedStep) -> tuple[str, str]:
    return step.remedy.node, step.remedy.command or step.remedy.text


def starts_guest(command: str) -> bool:
    """Return whether a command starts a guest."""
    return _GUEST_START.match(command) is not None


def list_repair_steps(repairs: Sequence[Repair]) -> list[AdvisedStep]:
    """Return the steps of the repairs in the form of `steps`, which has each action once for a node."""
    distinct: dict[tuple[str, str], AdvisedStep] = {}
    planned = (repair for repair in repairs if repair.alternative_to is None)
    for repair in sorted(planned, key=lambda repair: not repair.immediate):
        for step in as_advised_steps(repair):
            distinct.setdefault(_action_on_node(step), step)
    return list(distinct.values())


def as_advised_steps(repair: Repair) -> Iterator[AdvisedStep]:
    """Yield all steps of one repair in the form of `steps`."""
    haste = _HASTES.get(repair.stage, "off")
    for position, step in enumerate(repair.steps):
        remedy = Remedy(
            step.text.removesuffix("."),
            _KINDS[step.role],
            step.command or "",
            caution="" if position else " ".join(repair.cautions),
            node=step.node,
            expect=f"{step.expect} Otherwise: {step.otherwise}".strip() if step.otherwise else step.expect,
        )
        yield AdvisedStep(remedy, haste, repair.findings, repair.immediate, Purpose.NOW, repair.id)
