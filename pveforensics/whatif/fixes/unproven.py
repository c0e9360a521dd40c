"""Says what it would take to cure a harm for which no change could be proven."""

from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.placement.checks import PlacementRow
from pveforensics.outlook.placement.selection import ChoiceReason
from pveforensics.whatif.connectivity import StorageLossCause
from pveforensics.whatif.failures import FailureKind
from pveforensics.whatif.fixes.cluster_changes import QuorumOptionRemoval, TimeoutReduction
from pveforensics.whatif.fixes.draft import FixStep
from pveforensics.whatif.fixes.guest_candidates import is_obstacle
from pveforensics.whatif.outcome import GuestOutcome, Harm, HarmKind, ScenarioOutcome

_KEY_OF_ROW = {
    PlacementRow.SHARED_STORAGE_INACTIVE: "needs_active_storage",
    PlacementRow.STORAGE_UNDEFINED: "needs_active_storage",
    PlacementRow.LOCAL_STORAGE: "needs_portable_disks",
    PlacementRow.FOREIGN_VOLUME: "needs_portable_disks",
    PlacementRow.FALSELY_SHARED: "needs_portable_disks",
    PlacementRow.PCI_DEVICE: "needs_device",
    PlacementRow.OTHER_PCI_DEVICE: "needs_device",
    PlacementRow.LOCAL_SNIPPET: "needs_shared_snippets",
    PlacementRow.LOCAL_MEMORY_IMAGE: "needs_resume",
}
_KEY_OF_REASON = {
    ChoiceReason.NONE_APART: "needs_node_apart",
    ChoiceReason.NONE_ONLINE: "needs_online_node",
}


def required_step(state: ClusterState, outcome: ScenarioOutcome, harm: Harm) -> FixStep:
    """Return the general advice for a harm."""
    if outcome.fenced_while_forming:
        return TimeoutReduction().step(state)
    if harm.kind is HarmKind.NO_QUORUM:
        return FixStep(_quorum_key(state, outcome))
    if harm.kind is HarmKind.NO_REJOIN:
        return QuorumOptionRemoval().step(state)
    if harm.kind is HarmKind.OVERCOMMITTED:
        return FixStep("needs_memory", {"target": harm.subject})
    guest = outcome.guests.get(harm.subject)
    if guest is None:
        return FixStep("needs_evacuation", {"target": harm.subject})
    if harm.kind is HarmKind.TWICE:
        return FixStep("needs_one_partition")
    if harm.kind is HarmKind.HANGS:
        return _storage_step(state, outcome, guest)
    return FixStep(_placement_key(guest), guests=(guest.sid,))


def _storage_step(state: ClusterState, outcome: ScenarioOutcome, guest: GuestOutcome) -> FixStep:
    """Return the advice for the first storage that a hanging guest has lost."""
    storage = state.shared_storages[guest.storages[0]]
    cause = outcome.connectivity.lost_storages[guest.node or guest.home][storage.id].cause
    if cause is StorageLossCause.CEPH_MONITORS and not state.configuration.is_under_ha(guest.sid):
        return FixStep("needs_ha", guests=(guest.sid,))
    values = {"storage": storage.id, "target": storage.serving_node}
    if cause in (StorageLossCause.LINK, StorageLossCause.CEPH_MONITORS):
        return FixStep("needs_storage_path", values)
    if storage.serving_node:
        return FixStep("needs_storage_server", values)
    if storage.has_too_few_monitors:
        return FixStep("needs_monitors", values)
    return FixStep("check_ceph_backups" if storage.is_ceph else "check_storage_redundancy", values)


def _quorum_key(state: ClusterState, outcome: ScenarioOutcome) -> str:
    if any(failure.kind is FailureKind.LINK for failure in outcome.failures):
        return "needs_independent_links"
    return "needs_cluster" if len(state.nodes) == 1 else "needs_votes"


def _placement_key(guest: GuestOutcome) -> str:
    checks = [check for start in guest.starts for check in start.checks]
    checks += (move.obstacle for move in guest.moves if move.obstacle is not None)
    obstacles = list(filter(is_obstacle, checks))
    if obstacles:
        return next((_KEY_OF_ROW[each.row] for each in obstacles if each.row in _KEY_OF_ROW), "needs_prepared_node")
    reasons = (move.choice.reason for move in guest.moves)
    return next((_KEY_OF_REASON[reason] for reason in reasons if reason in _KEY_OF_REASON), "needs_allowed_node")
