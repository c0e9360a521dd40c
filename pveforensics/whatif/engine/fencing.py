"""Decides which nodes reset themselves when they lose quorum (pve-ha-manager:src/PVE/HA/LRM.pm)."""

from pveforensics.whatif.engine.manager import HaStack

_STATES_WITH_WATCHDOG = frozenset({"active", "lost_agent_lock"})


def has_armed_watchdog(stack: HaStack, node: str) -> bool | None:
    """Return whether a node fences itself without quorum, or None if that cannot be determined.

    Only the LRM decides. An idle one does not reset its node, even if that node is the master.
    """
    state = stack.index.state
    if state.ha.is_disarmed:
        return False
    if node in stack.given_guests or any(service.is_active for service in stack.services_on({node})):
        return True
    lrm = state.nodes[node].lrm
    if lrm is not None:
        return lrm.state in _STATES_WITH_WATCHDOG
    # An LRM stays active for ten minutes after its last resource has left, and as long as it has a stopped one.
    is_ha_unused = state.configuration.resources == ()
    return False if is_ha_unused or state.nodes[node].in_maintenance else None
