"""Recovers the HA resources of the nodes that the quorate partition has lost."""

from collections.abc import Collection, Sequence

from pveforensics.whatif.engine.manager import HaStack
from pveforensics.whatif.engine.service import ManagedService, ServiceState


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
