"""What the network device of a guest needs from its bridge (pve-common:src/PVE/Network.pm)."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.dependencies import Defect, DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import NodeNetwork, network_of
from pveforensics.setup.dependencies.listings import listing_of, sections_of
from pveforensics.setup.dependencies.network import applied_section, guest_network
from pveforensics.setup.dependencies.node_defects import listed_status
from pveforensics.setup.parts import Guest, bridge_of, is_set, port_names, split_words
from pveforensics.setup.references import GuestReference, parse_properties


class RunningDevice(NamedTuple):
    """The network device `key` of a running guest. `tag` is 0 if it has no VLAN tag."""

    guest: Guest
    key: str
    bridge: str
    tag: int
    properties: Mapping[str, str]

    @property
    def sid(self) -> str:
        """The ID of the guest, such as `vm:100`."""
        return self.guest.sid

    @property
    def firewall_bridge(self) -> str:
        """The bridge that pve-firewall needs between the device and its own bridge."""
        return f"fwbr{self.guest.vmid}i{self.key.removeprefix('net')}"


@remembered
def running_devices(view: TimelineIndex) -> Mapping[str, Sequence[RunningDevice]]:
    """Return the network devices of the running guests by node."""
    devices = []
    for guest in configuration_of_view(view).guests.values():
        for key in network_devices(guest) if listed_status(view, guest) == "running" else ():
            properties = parse_properties(guest.options[key])
            tag = whole_number(properties.get("tag"))
            devices.append(RunningDevice(guest, key, bridge_of(guest.options[key]), tag, properties))
    return group_by_key((device.guest.node, device) for device in devices)


def network_devices(guest: Guest) -> list[str]:
    """Return the keys of the network devices that are attached to a bridge."""
    return [key for key, value in guest.options.items() if key.startswith("net") and bridge_of(value)]


def network_requirements(
    view: TimelineIndex, guest: Guest, user: Resource, device: GuestReference
) -> Iterator[Requirement]:
    """Yield the need for a bridge, followed by an unmet requirement for each way in which it does not fit."""
    bridge = guest_network(view, device.name, user.node)
    yield Requirement(user, (bridge,), RequirementPurpose.START, device.evidence, device.key)
    network = network_of(view, user.node)
    properties = parse_properties(guest.options[device.key])
    checks = []
    # QEMU passes an MTU only to a VirtIO device.
    if "virtio" in (*properties, properties.get(""), properties.get("model")):
        mtu = whole_number(properties.get("mtu"))
        checks.append((bridge, RequirementPurpose.START, _small_mtu(network, bridge, mtu)))
    if not is_set(properties, "link_down"):
        checks.append((bridge, RequirementPurpose.REACH, _unplugged_port(view, network, guest, device)))
    if tag := whole_number(properties.get("tag")):
        vlan = Resource(ResourceKind.VLAN_TAG, f"{bridge.name}.{tag}", user.node)
        checks.append((vlan, RequirementPurpose.START, _refused_tag(view, network, bridge)))
        filtered = _filtered_tag(view, network, bridge.name, tag)
        if filtered and not _may_be_served_inside(view, guest, bridge.name, tag):
            checks.append((vlan, RequirementPurpose.REACH, filtered))
    for resource, purpose, defect in checks:
        if defect is not None:
            yield Requirement(user, (resource,), purpose, device.evidence, device.key, defect)


def _small_mtu(network: NodeNetwork, bridge: Resource, mtu: int) -> Defect | None:
    live = network.live.get(bridge.name)
    if live is None or not 0 < live.mtu < mtu:
        return None
    return Defect(DefectKind.INSUFFICIENT, f"MTU {mtu}", f"MTU {live.mtu}", evidence=distinct_lines(live.evidence))


def _unplugged_port(view: TimelineIndex, network: NodeNetwork, guest: Guest, device: GuestReference) -> Defect | None:
    """Return the defect of a running guest whose port is on no bridge, as after a restart of `networking`."""
    if "ovs-netdev" in network.live:  # The ports of the userspace datapath of Open vSwitch have no master.
        return None
    for name in port_names(guest.vmid, device.key):
        port = network.live.get(name)
        if port is None or port.master or not has_live_port(network, guest, device.key):
            continue
        # A stopped guest can leave a port behind, which is down. So is a port that ifupdown2 took off its bridge.
        if "UP" in port.flags or listed_status(view, guest) == "running":
            return Defect(DefectKind.DETACHED, device.name, name, evidence=distinct_lines(port.evidence))
    return None


def has_live_port(network: NodeNetwork, guest: Guest, key: str) -> bool:
    """Return whether `ip` lists the interface of a network device, which exists only while its guest is running."""
    prefix = "veth" if guest.is_container else "tap"
    return f"{prefix}{guest.vmid}i{key.removeprefix('net')}" in network.live


def _is_vlan_aware(network: NodeNetwork, bridge: str) -> bool:
    live = network.live.get(bridge)
    is_configured = network.option(bridge, "bridge-vlan-aware") in ("yes", "on", "1")
    return is_configured or (live is not None and live.is_vlan_aware)


def _refused_tag(view: TimelineIndex, network: NodeNetwork, bridge: Resource) -> Defect | None:
    """Return the defect of a network that takes no VLAN tag. Unless it is VLAN aware, it needs a physical port."""
    if _is_vlan_aware(network, bridge.name):
        return None
    if bridge.kind is ResourceKind.VNET:
        applied = applied_section(view, network.node, "vnet", bridge.name)
        vnet = applied or sections_of(view, "sdn_vnets").rows[bridge.name]
        return None if is_set(vnet.values, "vlanaware") else vnet.defect(DefectKind.DISABLED, "vlanaware 1")
    if not network.is_internal_bridge(bridge.name) or network.live_ports(bridge.name):
        return None
    line = network.stanzas[bridge.name].line_of("bridge-ports")
    return Defect(DefectKind.DISABLED, "bridge-vlan-aware yes", evidence=distinct_lines(line))


def _filtered_tag(view: TimelineIndex, network: NodeNetwork, bridge: str, tag: int) -> Defect | None:
    """Return the defect of a VLAN that no uplink of a VLAN-aware bridge carries."""
    ports = network.live_ports(bridge) or network.configured_ports(bridge)
    if not ports or not _is_vlan_aware(network, bridge):
        return None
    listed = listing_of(view, network.node, "bridge_vlans", "port").rows
    if all(port in listed for port in ports):
        vlans = " ".join(listed[port]["vlans"] for port in ports)
        lines = [listed[port].line for port in ports]
    elif network.option(bridge, "bridge-vids") and str(tag) != (network.option(bridge, "bridge-pvid") or "1"):
        vlans = " ".join(network.option(name, "bridge-vids") for name in (bridge, *ports)).strip()
        lines = []
    else:
        return None
    if _includes_vlan(vlans, tag):
        return None
    configured = network.stanzas[bridge].line_of("bridge-vids") if bridge in network.stanzas else None
    return Defect(DefectKind.MISSING, str(tag), vlans, evidence=distinct_lines(configured, *lines))


def find_internal_vlan(view: TimelineIndex, node: str) -> tuple[Evidence, ...]:
    """Return the line of a network device whose VLAN no uplink carries, but which the node or a guest may route."""
    network = network_of(view, node)
    for device in running_devices(view).get(node, ()):
        is_internal = device.tag and _filtered_tag(view, network, device.bridge, device.tag)
        if is_internal and _may_be_served_inside(view, device.guest, device.bridge, device.tag):
            return distinct_lines(device.guest.lines.get(device.key))
    return ()


def _may_be_served_inside(view: TimelineIndex, guest: Guest, bridge: str, tag: int) -> bool:
    """Return whether a VLAN may need no uplink. For a container, the reply or silence of its gateway decides."""
    inside = listing_of(view, guest.node, "container_states", "vmid").rows.get(guest.vmid)
    if inside is not None and inside["replies"] in ("yes", "no") and len(network_devices(guest)) == 1:
        return inside["replies"] == "yes"
    return _has_possible_router(view, guest.node, bridge, tag)


@remembered
def _has_possible_router(view: TimelineIndex, node: str, bridge: str, tag: int) -> bool:
    """Return whether the node or a running guest is attached to both a VLAN and another network."""
    own = network_of(view, node).stanzas.get(f"{bridge}.{tag}")
    if own is not None and own.is_addressed and not own.gateway:
        return True
    attached = [device for device in running_devices(view).get(node, ()) if device.bridge == bridge]
    members = {device.sid for device in attached if device.tag == tag}
    return any(_may_route(device, tag) and members != {device.sid} for device in attached)


def _may_route(device: RunningDevice, tag: int) -> bool:
    if "trunks" in device.properties:
        return _includes_vlan(device.properties["trunks"].replace(";", " "), tag)
    # The port of an untagged device carries all VLANs, and a VM can set them up without any sign on the node.
    if not device.tag and not device.guest.is_container:
        return True
    return device.tag in (0, tag) and len(network_devices(device.guest)) > 1


def _includes_vlan(vlans: str, tag: int) -> bool:
    """Return whether a list such as `1 10-20` includes a VLAN."""
    ranges = (part.split("-") for part in split_words(vlans))
    return any(whole_number(bounds[0]) <= tag <= whole_number(bounds[-1]) for bounds in ranges)
