"""What HA does with the resources of a node that is rebooted or shut down (`shutdown_request` in LRM.pm)."""

from collections.abc import Collection
from enum import Enum, auto

from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.whatif.engine.manager import HaStack
from pveforensics.whatif.engine.service import ServiceState
from pveforensics.whatif.failures import Failure, FailureKind


class StopMode(Enum):
    """How a node hands over its HA resources."""

    FREEZE = auto()  # They are stopped and wait for the node to return.
    FAILOVER = auto()  # They are stopped and then recovered.
    MIGRATE = auto()  # The node enters maintenance, and stops only when the running ones have left.


def stop_mode(state: ClusterState, failure: Failure) -> StopMode:
    """Return how the shutdown policy treats a planned stop."""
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
