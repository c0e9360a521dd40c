"""Whether the kernel of a node passes on the traffic of its guests: bridged, routed or with NAT."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.dependencies import DefectKind, Requirement, Resource, ResourceKind
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import Stanza, Subnet, network_of, parse_ip, parse_network, parse_subnets
from pveforensics.setup.dependencies.guest_networks import RunningDevice, running_devices
from pveforensics.setup.dependencies.listings import ListedRow
from pveforensics.setup.dependencies.node_defects import NodeDefect, NodeFunction, newest_rows
from pveforensics.setup.dependencies.node_network import default_routes
from pveforensics.setup.dependencies.packet_filter import (
    FirstPacket,
    filter_chains,
    find_drop,
    find_unevaluated_rule,
    has_interface,
)
from pveforensics.setup.service_table import WEB_PORT


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield an unmet requirement for each bridge whose running guests the node does not forward for."""
    settings = {dump.node: ListedRow(row, dump) for dump in view.dumps("forwarding") for row in dump.rows}
    for node, of_node in settings.items():
        for bridge, devices in _devices_by_bridge(view, node).items():
            if defect := _check_forwarding(view, of_node, bridge, devices):
                yield NodeFunction.FORWARDING.requires(Resource(ResourceKind.FIREWALL, bridge, node), defect)


def find_unevaluated_forwarding(view: TimelineIndex, node: str) -> tuple[Evidence, ...]:
    """Return the line of a rule that may drop the bridged traffic of a running guest, but cannot be evaluated."""
    if not any(row["bridge_filter"] == "1" for row, _ in newest_rows(view, node, "forwarding")):
        return ()
    packets = map(_bridged_packet, _devices_by_bridge(view, node))
    return next(filter(None, (find_unevaluated_rule(view, node, packet) for packet in packets)), ())


def _devices_by_bridge(view: TimelineIndex, node: str) -> Mapping[str, Sequence[RunningDevice]]:
    """Return the devices by their Linux bridge. Unless that is VLAN aware, each tag has a bridge of its own."""
    network = network_of(view, node)
    attached = []
    for device in running_devices(view).get(node, ()):
        if network.option(device.bridge, "bridge-ports"):
            of_vlan = f"{device.bridge}v{device.tag}"
            attached.append((of_vlan if of_vlan in network.live else device.bridge, device))
    return group_by_key(attached)


def _check_forwarding(
    view: TimelineIndex, settings: ListedRow, bridge: str, devices: Sequence[RunningDevice]
) -> NodeDefect | None:
    """Return why the traffic of these network devices is not forwarded, with the guests that depend on them."""
    network = network_of(view, settings.source.node)
    # By default, tagged frames bypass the packet filter. They have no tag on the bridge of a VLAN or of a firewall.
    affected = [device for device in devices if not device.tag or device.bridge != bridge]
    defect = None
    if network.live_ports(bridge):
        defect = _check_bridging(view, settings, bridge) if affected else None
    elif stanza := network.stanzas.get(bridge):
        affected = [device for device in affected if _is_only_way_out(view, device.sid, device.properties)]
        defect = _check_routing(view, settings, stanza, affected) if affected else None
    drops = _drops_on_firewall_bridges(view, settings, devices)
    sids = [*(device.sid for device in affected if defect), *drops]
    defect = defect or next(iter(drops.values()), None)
    return _with_facts_for_repair(defect, bridge, sids, has_firewall_bridges=bool(drops)) if defect else None


def _with_facts_for_repair(
    defect: NodeDefect, bridge: str, sids: Sequence[str], *, has_firewall_bridges: bool
) -> NodeDefect:
    """Add the guests that are cut off, and the interfaces for which `forward-guest-traffic.yaml` accepts traffic."""
    facts = {**defect.facts, "bridge": bridge, "sids": " ".join(dict.fromkeys(sids))}
    if defect.problem == "filter":
        facts["outbound"] = bridge  # Bridged traffic leaves by the bridge on which it came in.
    if has_firewall_bridges:
        facts["firewall_bridges"] = "yes"  # The bridges of `firewall=1` need a rule of their own.
    return replace(defect, facts=facts)


def _drops_on_firewall_bridges(
    view: TimelineIndex, settings: ListedRow, devices: Sequence[RunningDevice]
) -> dict[str, NodeDefect]:
    """Return what drops each guest's traffic on the bridge that `firewall=1` adds, even if the firewall is off."""
    live = network_of(view, settings.source.node).live
    behind = (device for device in devices if device.firewall_bridge in live)
    return {device.sid: drop for device in behind if (drop := _check_bridging(view, settings, device.firewall_bridge))}


def _bridged_packet(bridge: str) -> FirstPacket:
    return FirstPacket("forward", protocol="tcp", inbound=bridge, outbound=bridge)


def _is_only_way_out(view: TimelineIndex, sid: str, device: Mapping[str, str]) -> bool:
    """Return whether a guest has its gateway on an internal bridge, or no other bridge with an uplink."""
    guest = configuration_of_view(view).guests[sid]
    return "gw" in device or not any(map(network_of(view, guest.node).live_ports, guest.bridges))


def _check_bridging(view: TimelineIndex, settings: ListedRow, bridge: str) -> NodeDefect | None:
    if settings["bridge_filter"] != "1":
        return None
    return _find_filter_drop(view, settings, _bridged_packet(bridge))


def _check_routing(
    view: TimelineIndex, settings: ListedRow, bridge: Stanza, devices: Sequence[RunningDevice]
) -> NodeDefect | None:
    """Return why the guests of an internal bridge do not get out, if they are meant to."""
    node = settings.source.node
    subnet = next((subnet for subnet in bridge.subnets if subnet.version == 4), None)
    uplink = next((route["dev"] for route in default_routes(view, node)), bridge.name)
    if subnet is None or uplink == bridge.name or filter_chains(view, node) is None:
        return None
    has_nat = _has_nat(view, settings, subnet, uplink)
    if has_nat is None and not _is_gateway(bridge, devices):
        return None
    lines = distinct_lines(settings.line, bridge.line_of("address"))
    facts = {"subnet": str(subnet), "outbound": uplink, "lacks_nat": "yes" if subnet.is_private and not has_nat else ""}
    # ifupdown2 enables forwarding on each bridge that has an address, but the replies need it on the uplink too.
    if settings["ip_forward"] == "0" and not {bridge.name, uplink}.issubset(settings["interfaces"].split()):
        return NodeDefect(DefectKind.DISABLED, "1", "0", evidence=lines, problem="disabled", facts=facts)
    if has_nat is False:
        return NodeDefect(DefectKind.MISSING, evidence=lines, problem="no_nat", facts={**facts, "lacks_nat": "yes"})
    packet = FirstPacket("forward", subnet, protocol="tcp", inbound=bridge.name, outbound=uplink)
    return _find_filter_drop(view, settings, packet)


def _is_gateway(bridge: Stanza, devices: Sequence[RunningDevice]) -> bool:
    return any(bridge.has_address(parse_ip(device.properties.get("gw", ""))) for device in devices)


def _has_nat(view: TimelineIndex, settings: ListedRow, subnet: Subnet, uplink: str) -> bool | None:
    """Return whether NAT can work for a subnet, or None if neither a rule nor a `post-up` line asks for it."""
    chains = filter_chains(view, settings.source.node) or {}
    translations = [rule for rules in chains.values() for rule in rules if rule["target"] in ("MASQUERADE", "SNAT")]
    own = [rule for rule in translations if parse_network(rule["source"]) == subnet]
    if not own and subnet not in parse_subnets(settings["configured_nat"].split()):
        return None
    return any(_may_translate(view, rule, uplink) for rule in own or translations)


def _may_translate(view: TimelineIndex, rule: ListedRow, uplink: str) -> bool:
    """Return whether a NAT rule is for the uplink, or for another interface with an address, such as a VPN."""
    if not rule["out"] or rule["out"].startswith("!"):
        return True
    interfaces = {uplink, *network_of(view, rule.source.node).live_ips.values()}
    return any(has_interface(rule["out"].split(","), name) is not False for name in interfaces)


def _find_filter_drop(view: TimelineIndex, settings: ListedRow, packet: FirstPacket) -> NodeDefect | None:
    """Return a policy or a general rule that drops the traffic. A rule for this very network isolates it on purpose."""
    drop = find_drop(view, settings.source.node, packet)
    if drop is None or drop.rule["in"] or drop.rule["source"]:
        return None
    # The common line joins both effects of one filter in one incident.
    of_node = find_drop(view, settings.source.node, FirstPacket("input", protocol="tcp", port=WEB_PORT))
    common_line = of_node.rule.line if of_node and of_node.owner == drop.owner else None
    problem = "filter" if packet.inbound == packet.outbound else "routed_filter"
    defect = drop.as_defect(problem, {"outbound": packet.outbound}, settings.line, common_line)
    return replace(defect, expected="ACCEPT")
