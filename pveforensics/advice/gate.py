"""The gate that every repair passes. It asks for the health of what the repair restores, whatever its rule believes."""

from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from pveforensics.advice.placeholders import fill_shell
from pveforensics.advice.states.context import Need, StateContext
from pveforensics.model import RepairStage
from pveforensics.model.outages import Capability, Health
from pveforensics.rulepack.procedures import Procedure


def admit_needs(needs: Iterable[Need], procedures: Mapping[str, Procedure], context: StateContext) -> Iterator[Need]:
    """Yield the needs except those of what works again. The fact `is_unconfirmed` asks for a check before the repair."""
    for need in needs:
        procedure = procedures[need.procedure]
        health = Health.FAILING if protects_data(need, procedure) else _health_of(need, procedure, context)
        if health is not Health.WORKING:
            yield replace(need, facts={**need.facts, "is_unconfirmed": health is Health.UNKNOWN})


def protects_data(need: Need, procedure: Procedure) -> bool:
    """Return whether a repair saves data. A job that works again is exactly what would destroy that data."""
    return need.unsaved is not None or (need.stage or procedure.stage) is RepairStage.DATA


def _health_of(need: Need, procedure: Procedure, context: StateContext) -> Health:
    """Return the health of what a repair restores. A need without findings comes from the collected state."""
    if not need.findings or any(finding.id in context.index.ongoing for finding in need.findings):
        return Health.FAILING
    restored = fill_shell(procedure.restores, need.facts) if procedure.restores else None
    last_signs = [finding.end or finding.logged_end or finding.start for finding in need.findings]
    if not restored or not all(last_signs):
        return Health.UNKNOWN
    last_failure = max(filter(None, last_signs))
    return context.index.outages.health(Capability.parse(restored), last_failure.us)
