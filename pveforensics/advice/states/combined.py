"""Adapts the needs of one guest to each other, because each finder sees only its own state."""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts, select_facts
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.requirements.task_errors import TaskError
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.rulepack.procedures import ConditionalText

_MOVING_BACK = ("return-to-newer-data", "guest-without-disk")
_HOLDING = "newer-data-undecided"
_HA_ERROR = "ha-error-state"
_STALE_LOCK = "stale-lock"
_UNMET_REQUIREMENT = "requirement-unmet"
_RECONNECT = "reconnect-guests"
_NEW_BRIDGE = "requirement-network"
_RENAMED = "renamed-node"
_ENABLE_STORAGE = "requirement-storage-disabled"
_LOST_SHARE = "share-unavailable"
_START_ERROR = "guest-start-error"
_HA_GUESTS = ConditionalText(each="guest_records", when=("is_ha",))
"""Selects the guests that HA moves to the new name of their node and starts there."""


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
    distinct = _without_manual_reconnects([_with_starts_by_ha(need) for need in merged])
    return list(_inform_ha_errors(_with_one_repair_per_disabled_storage(distinct), corrections))


def _absorb(move: Need, replaced: Sequence[Need]) -> Need:
    findings = [finding for need in (move, *replaced) for finding in need.findings]
    return replace(move, findings=findings, unsaved=next((need.unsaved for need in replaced if need.unsaved), None))


def _with_starts_by_ha(need: Need) -> Need:
    """Return a need, with the guests that HA starts if it is about a renamed standalone node."""
    if need.procedure != _RENAMED or need.facts.get("renamed.fields.clustered"):
        return need
    return replace(need, settles=[str(record["guest"]) for record in select_facts(_HA_GUESTS, need.facts)])


def _without_manual_reconnects(needs: Sequence[Need]) -> list[Need]:
    """Return the needs without the advice to select another bridge, if a command does that for each of its guests."""
    moves = (need for need in needs if need.procedure == _NEW_BRIDGE and need.facts.get("need.fields.new_value"))
    by_device = {(guest, need.facts["need.fields.resource"]): need for need in moves for guest in need.guests}
    remaining = {need: need for need in needs}
    for need in needs:
        if need.procedure != _RECONNECT or need.facts.get("cut.fields.how") != "no_bridge":
            continue
        devices = [(guest, need.facts["cut.fields.bridge"]) for guest in need.guests]
        if devices and all(device in by_device for device in devices):
            move = by_device[devices[0]]
            remaining[move] = replace(move, findings=(*move.findings, *need.findings))
            del remaining[need]
    return list(remaining.values())


def _with_one_repair_per_disabled_storage(needs: Sequence[Need]) -> list[Need]:
    """Return the needs without those for the outage of a disabled storage, whose repair begins with its server."""
    remaining = {need: need for need in needs}
    for enabling in (need for need in needs if need.procedure == _ENABLE_STORAGE):
        replaced = [need for need in remaining if _is_ended_by_enabling(need, enabling)]
        remaining[enabling] = _absorb(enabling, replaced)
        for need in replaced:
            del remaining[need]
    return list(remaining.values())


def _is_ended_by_enabling(need: Need, enabling: Need) -> bool:
    """Return whether a need is for the same share, or for a start whose last attempt could not activate the storage."""
    if need.procedure != _START_ERROR:
        return need.procedure == _LOST_SHARE and need.subject == enabling.subject
    storage = Resource(ResourceKind.STORAGE, str(enabling.facts["need.fields.resource"]), str(enabling.facts["node"]))
    attempts = (match.first for match in need.findings[-1].facts[-1:] if match.first.node == storage.node)
    errors = (TaskError(attempt.fields.get("reason", ""), ()) for attempt in attempts)
    return any(error.is_one_of("errors_about_late_storage") and error.names(storage) for error in errors)


def _inform_ha_errors(needs: Sequence[Need], corrections: Collection[str]) -> Iterator[Need]:
    """Yield the needs. That of an error state learns whether its cause is corrected, and what HA could overwrite."""
    by_guest = group_by_key((guest, need) for need in needs for guest in need.guests)
    unblocked = {guest for need in needs for guest in _unblocked_by(need)}
    for need in needs:
        if need.procedure != _HA_ERROR:
            yield need
            continue
        related = by_guest[need.subject]
        facts: RepairFacts = {
            "is_corrected": need.subject in unblocked or any(other.procedure in corrections for other in related),
            "unsaved": [other.facts for other in related if _is_threatened_by_ha(other)],
            "stays_ignored": any(map(suspends_ha, related)),
        }
        yield replace(need, facts={**need.facts, **facts})


def _unblocked_by(need: Need) -> Sequence[str]:
    """Return the guests whose lock a repair removes, or for which it restores a part of the node, such as a mount."""
    if need.procedure == _STALE_LOCK:
        return need.guests
    return [guest for finding in need.findings if finding.rule == _UNMET_REQUIREMENT for guest in finding.guests]


def _is_threatened_by_ha(need: Need) -> bool:
    return need.procedure == _HOLDING and need.unsaved is not None and bool(need.unsaved.failback or suspends_ha(need))


def suspends_ha(need: Need) -> bool:
    """Return whether the repair leaves its guest ignored by HA, so that the guest must be started directly."""
    return need.procedure == _HOLDING and need.unsaved is not None and need.unsaved.may_rebalance
