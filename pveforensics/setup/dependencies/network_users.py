"""What an interface of a node is used for."""

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind, Resource, ResourceKind
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.node_defects import NodeDefect, NodeFunction
from pveforensics.timebase import Instant


def networks_above(view: TimelineIndex, node: str, interface: str, at: Instant | None = None) -> list[str]:
    """Return the bridges and VNets that have no uplink without an interface, which may be a bridge itself."""
    failed = network_of(view, node).resource(interface)
    affected = (failed, *dependencies_of_view(view).users_of(failed, at))
    return [resource.name for resource in affected if resource.kind in (ResourceKind.BRIDGE, ResourceKind.VNET)]


def bond_of(view: TimelineIndex, node: str, nic: str) -> str:
    """Return the bond that has a NIC as a configured port, or an empty string."""
    network = network_of(view, node)
    bonds = (name for name in network.stanzas if network.resource(name).kind is ResourceKind.BOND)
    return next((bond for bond in bonds if nic in network.configured_ports(bond)), "")


@remembered
def is_spare_interface(view: TimelineIndex, node: str, interface: str) -> bool:
    """Return whether an interface is configured without an address, and no bridge, bond or VLAN uses it."""
    network = network_of(view, node)
    stanza = network.stanzas.get(interface)
    if stanza is None or stanza.is_addressed or not stanza.options.keys().isdisjoint(("bond-master", "ovs-bridge")):
        return False
    # A port that has dropped off its bus is no longer among the running ports, which the model follows.
    is_port = any(interface in network.configured_ports(name) for name in network.stanzas)
    return not is_port and not dependencies_of_view(view).is_needed(network.resource(interface))


def is_spare_bridge(view: TimelineIndex, node: str, bridge: str) -> bool:
    """Return whether the configuration shows that neither the node nor a guest of any node needs a bridge."""
    network = network_of(view, node)
    guests = configuration_of_view(view).guests.values()
    if not network.stanzas or not guests:
        return False
    above = {bridge, *(user.name for user in dependencies_of_view(view).users_of(network.resource(bridge)))}
    if any(stanza.is_addressed and name in above for name, stanza in network.stanzas.items()):
        return False
    needed = {name for guest in guests for name in guest.bridges}
    # A bridge that no file defines may be an SDN network on top of this one.
    return needed.isdisjoint(above) and needed.issubset(network.stanzas)


def is_inactive_uplink(view: TimelineIndex, resource: Resource) -> bool:
    """Return whether a bridge is inactive or missing for the reason for which its node has no network."""
    dependencies = dependencies_of_view(view)
    own = dependencies.state_of(resource).defect
    if resource.kind is not ResourceKind.BRIDGE or own is None:
        return False
    defects = (unmet.defect for unmet in dependencies.unmet(NodeFunction.NETWORK.on(resource.node)))
    problems = ("unconfigured",) if own.kind is DefectKind.MISSING else ("service", "no_ifupdown")
    return any(
        defect.problem in problems or defect.facts.get("iface") == resource.name
        for defect in defects
        if isinstance(defect, NodeDefect)
    )
