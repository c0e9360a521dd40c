"""What HA does when nodes lose quorum, fail or are shut down."""

from collections.abc import Collection, Sequence
from enum import Enum, auto

from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.engine.manager import HaStack
from pveforensics.whatif.engine.service import ManagedService, ServiceState
from pveforensics.whatif.failures import Failure, FailureKind

_STATES_WITH_WATCHDOG = frozenset({"active", "lost_agent_lock"})


def has_armed_watchdog(stack: HaStack, node: str) -> bool | None:
    """Return whether a node fences itself without quorum, or None if that cannot be determined.

    Only the LRM decides. An idle one does not reset its node, even if that node is the master.
    See pve-ha-manager:src/PVE/HA/LRM.pm.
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


def await_fencing(stack: HaStack, lost: Collection[str], in_maintenance: Collection[str]) -> list[ManagedService]:
    """Put the resources that HA recovers from the lost nodes into the state `fence`, and return them.

    Frozen, disabled and failed resources stay. So do the stopped ones of a node in maintenance, unless a started one
    makes the master fence that node, which ends its maintenance state.
    """
    stack.scheduler.withdraw(lost)
    services = stack.services_on(lost)
    with_started = {service.node for service in services if service.is_active}
    spared = set(in_maintenance) - with_started
    waiting = [service for service in services if _is_recoverable(service) and service.node not in spared]
    for service in waiting:
        stack.change(service, ServiceState.FENCE)
    return waiting


def _is_recoverable(service: ManagedService) -> bool:
    return service.is_active or (service.state is ServiceState.STOPPED and service.resource.state != "disabled")


def recover(stack: HaStack, waiting: Sequence[ManagedService], delay_s: int, fence_order: Sequence[str] = ()) -> None:
    """Fence the nodes in `fence_order` one after the other, then all others at once, and recover their resources."""
    # Until the first node is fenced, the master already applies the rules to the remaining nodes.
    stack.settle()
    batches = [[service for service in waiting if service.node == node] for node in fence_order]
    batches.append([service for service in waiting if service.node not in fence_order])
    for batch in filter(None, batches):
        for service in batch:
            service.is_running, service.after_s = False, delay_s
            stack.change(service, ServiceState.RECOVERY)
        stack.settle()


class StopMode(Enum):
    """How a node hands over its HA resources."""

    FREEZE = auto()  # They are stopped and wait for the node to return.
    FAILOVER = auto()  # They are stopped and then recovered.
    MIGRATE = auto()  # The node enters maintenance, and stops only when the running ones have left.


def stop_mode(state: ClusterState, failure: Failure) -> StopMode:
    """Return how the shutdown policy treats a planned stop. See `shutdown_request` in LRM.pm."""
    policy = state.ha.shutdown_policy
    if state.ha.is_disarmed:
        return StopMode.FREEZE
    if policy == "migrate" or state.nodes[failure.node].in_maintenance:
        return StopMode.MIGRATE
    if policy == "failover":
        return StopMode.FAILOVER
    is_frozen = policy == "freeze" or failure.kind is FailureKind.REBOOT
    return StopMode.FREEZE if is_frozen else StopMode.FAILOVER


def freeze(stack: HaStack, nodes: Collection[str]) -> None:
    """Freeze the started and stopped resources of the nodes."""
    for service in stack.services_on(nodes):
        if service.state in (ServiceState.STARTED, ServiceState.STOPPED):
            stack.change(service, ServiceState.FREEZE)


def evacuate(stack: HaStack, nodes: Collection[str]) -> None:
    """Put the nodes into maintenance, and migrate their running resources."""
    stack.scheduler.withdraw(nodes)
    stack.involve(stack.index.guests_on(nodes))
    stack.settle()


def nodes_that_wait(stack: HaStack, nodes: Collection[str]) -> set[str]:
    """Return those of the nodes in maintenance that cannot stop, because a running resource is left."""
    return {service.node for service in stack.services_on(nodes) if service.is_active}
