"""Adapts the needs of one guest to each other, because each finder sees only its own state."""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import Need
from pveforensics.common.grouping import group_by_key

_MOVING_BACK = ("return-to-newer-data", "guest-without-disk")
_HOLDING = "newer-data-undecided"
_HA_ERROR = "ha-error-state"


def combine_needs(needs: Sequence[Need], corrections: Collection[str]) -> list[Need]:
    """Return the needs that remain. `corrections` are the procedures that let a guest start where it is now."""
    homes = {need.subject: need.facts["home"] for need in needs if need.procedure in _MOVING_BACK}
    homes = {guest: home for guest, home in homes.items() if home}

    def ends_with_move(need: Need) -> bool:
        if need.unsaved:
            return homes.get(need.unsaved.guest) == need.unsaved.node
        return need.procedure in corrections and bool(need.guests) and all(guest in homes for guest in need.guests)

    replaced = group_by_key((guest, need) for need in filter(ends_with_move, needs) for guest in need.guests)
    remaining = (need for need in needs if not ends_with_move(need))
    merged = [_absorb(need, replaced[need.subject]) if need.procedure in _MOVING_BACK else need for need in remaining]
    return list(_inform_ha_errors(merged, corrections))


def _absorb(move: Need, replaced: Sequence[Need]) -> Need:
    findings = [finding for need in (move, *replaced) for finding in need.findings]
    return replace(move, findings=findings, unsaved=next((need.unsaved for need in replaced if need.unsaved), None))


def _inform_ha_errors(needs: Sequence[Need], corrections: Collection[str]) -> Iterator[Need]:
    """Yield the needs. That of an error state learns whether its cause is corrected, and what HA could overwrite."""
    by_guest = group_by_key((guest, need) for need in needs for guest in need.guests)
    for need in needs:
        if need.procedure != _HA_ERROR:
            yield need
            continue
        related = by_guest[need.subject]
        facts: RepairFacts = {
            "is_corrected": any(other.procedure in corrections for other in related),
            "unsaved": [other.facts for other in related if _is_threatened_by_ha(other)],
            "stays_ignored": any(map(suspends_ha, related)),
        }
        yield replace(need, facts={**need.facts, **facts})


def _is_threatened_by_ha(need: Need) -> bool:
    return need.procedure == _HOLDING and need.unsaved is not None and bool(need.unsaved.failback or suspends_ha(need))


def suspends_ha(need: Need) -> bool:
    """Return whether the repair leaves its guest ignored by HA, so that the guest must be started directly."""
    return need.procedure == _HOLDING and need.unsaved is not None and need.unsaved.may_rebalance
