"""What bridges, bonds, VLANs, SDN networks and routes need."""

from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import (
    Defect,
    DefectKind,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import (
    IpAddress,
    LiveInterface,
    NodeNetwork,
    Subnet,
    network_of,
    parse_ip,
    parse_subnets,
)
from pveforensics.setup.dependencies.listings import (
    ListedRow,
    is_whole_output,
    listing_of,
    missing,
    option_line,
    sections_of,
    similar_names,
)
from pveforensics.setup.parts import split_words

INTERFACES_FILE = "etc/network/interfaces"

UNANSWERED = ("FAILED", "INCOMPLETE")
"""The states of a neighbor that does not respond to ARP."""

PHYSICAL_NIC = LazyPattern(r"(?a)(?:en|eth|nic|ib|wl)\w+")
_PORT_PATTERNS = frozenset({"all", "glob", "regex"})
"""The keywords of `bridge-ports` that stand for ports without naming them."""


def describe_interface(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the state of a bridge, bond, VLAN or NIC, and the interfaces that are directly below it."""
    network = network_of(view, resource.node)
    live = network.find_live(resource.name)
    uplink = _uplink_requirement(network, resource)
    is_configured = resource.name in network.stanzas
    if resource.kind is ResourceKind.NIC:
        # A tunnel also looks like a NIC, but it needs a route.
        is_complete = bool(PHYSICAL_NIC.fullmatch(resource.name))
    else:
        is_complete = uplink is not None or network.is_internal_bridge(resource.name)
    return ResourceState(
        requirements=(uplink,) if uplink else (),
        defect=_link_defect(live, resource) if live else _absence(network, resource),
        is_seen=live is not None or (is_configured and network.listing is None),
        is_complete=is_complete,
    )


def _uplink_requirement(network: NodeNetwork, resource: Resource) -> Requirement | None:
    """Return the need for one working port. The running ports count, because an edit may not have been applied."""
    attached = network.live_ports(resource.name)
    ports = attached or network.configured_ports(resource.name)
    if not ports or not _PORT_PATTERNS.isdisjoint(ports):
        return None
    stanza = network.stanzas.get(resource.name)
    return Requirement(
        user=resource,
        any_of=tuple(dict.fromkeys(map(network.resource, ports))),
        purpose=RequirementPurpose.REACH if resource.kind is ResourceKind.BRIDGE else RequirementPurpose.RUN,
        evidence=stanza.line_of(stanza.ports_key) if stanza else None,
        key=stanza.ports_key if stanza else "",
        defect=None if attached else _detachment(network, resource, ports),
    )


def _detachment(network: NodeNetwork, master: Resource, ports: Sequence[str]) -> Defect | None:
    """Return the defect of existing ports of which none is attached. `ip` does not show the ports of Open vSwitch."""
    is_listed = network.listing is not None and master.name in network.live
    if not is_listed or master.kind is ResourceKind.VLAN or network.option(master.name, "ovs-type"):
        return None
    existing = list(filter(None, map(network.find_live, ports)))
    if len(existing) < len(ports):
        return None
    lines = distinct_lines(*(port.evidence for port in existing))
    return Defect(DefectKind.DETACHED, master.name, existing[0].master, evidence=lines)


def _link_defect(live: LiveInterface, resource: Resource) -> Defect | None:
    """Return whether an interface is down. Guests start on a bridge in any state, and an empty one has no carrier."""
    if resource.kind is ResourceKind.BRIDGE:
        return None
    if "UP" not in live.flags:
        return Defect(DefectKind.DOWN, "UP", "DOWN", evidence=distinct_lines(live.evidence))
    if "NO-CARRIER" in live.flags:
        return Defect(DefectKind.DOWN, "UP", "NO-CARRIER", evidence=distinct_lines(live.evidence))
    return None


def _absence(network: NodeNetwork, resource: Resource) -> Defect | None:
    """Return the defect of an interface that no output shows, if that proves anything."""
    name = resource.name
    stanza = network.stanzas.get(name)
    is_undefined_bridge = resource.kind is ResourceKind.BRIDGE and stanza is None
    if network.listing is None:
        if is_undefined_bridge and network.has_all_stanzas:
            return missing(name, network.bridges, distinct_lines(network.stanzas["lo"].line_of()))
        return None
    proof = network.listing.evidence[:1]
    if resource.kind is ResourceKind.NIC:
        successors = similar_names(name, _unconfigured_nics(network), least_ratio=0)
        lines = distinct_lines(*(network.live[nic].evidence for nic in successors))
        return Defect(DefectKind.MISSING, name, similar=successors, evidence=lines or proof)
    if stanza is None:
        return missing(name, network.bridges if is_undefined_bridge else (), proof)
    if stanza.ports_key == "ovs-bonds":
        return None  # Such a bond exists only inside Open vSwitch.
    return Defect(DefectKind.INACTIVE, name, evidence=distinct_lines(stanza.line_of(), *proof))


def _unconfigured_nics(network: NodeNetwork) -> Iterator[str]:
    """Yield the NICs that nothing uses or configures, among which a renamed one is."""
    for name, nic in network.live.items():
        is_configured = not network.stanzas.keys().isdisjoint((name, *nic.altnames))
        if PHYSICAL_NIC.fullmatch(name) and not nic.master and not is_configured:
            yield name


def lacks_bridge(configuration: Configuration, name: str, node: str, home: str) -> bool:
    """Return whether a node lacks a bridge of the node `home`. One that both lack may be in a file that was left out."""
    if node not in configuration.bridges or name in configuration.vnets:
        return False
    return name in configuration.bridges.get(home, ()) and name not in configuration.bridges[node]


def guest_network(view: TimelineIndex, name: str, node: str) -> Resource:
    """Return the bridge or SDN VNet that a `bridge` option names."""
    is_vnet = name in configuration_of_view(view).vnets
    return Resource(ResourceKind.VNET if is_vnet else ResourceKind.BRIDGE, name, node)


def applied_section(view: TimelineIndex, node: str, section: str, name: str) -> ListedRow | None:
    """Return a `vnet` or `zone` as it was last applied. A start reads that, and ignores edits that are pending."""
    return listing_of(view, node, "sdn_running", "section", "name").rows.get(f"{section}/{name}")


def describe_vnet(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the zone of a VNet, and whether the SDN configuration has been applied on the node."""
    applied = applied_section(view, resource.node, "vnet", resource.name)
    section = applied or sections_of(view, "sdn_vnets").rows.get(resource.name)
    if section is None:
        return ResourceState()
    network = network_of(view, resource.node)
    zone = Resource(ResourceKind.ZONE, section["zone"], resource.node)
    need = Requirement(resource, (zone,), RequirementPurpose.START, option_line(view, section.line, "zone"), "zone")
    is_seen = resource.name in network.live
    if is_seen and applied is None and _has_pending_edit(view, zone):
        return ResourceState(is_seen=True)
    defect = None
    if network.listing is not None and not is_seen:
        lines = distinct_lines(section.line, *network.listing.evidence[:1])
        defect = Defect(DefectKind.INACTIVE, resource.name, evidence=lines)
    return ResourceState((need,), defect, is_seen, is_complete=True)


def _has_pending_edit(view: TimelineIndex, zone: Resource) -> bool:
    """Return whether the zone of a running VNet is configured in a way with which that VNet could not exist."""
    state = describe_zone(view, zone)
    section = sections_of(view, "sdn_zones").rows.get(zone.name)
    bridge = section["bridge"] if section else ""
    network = network_of(view, zone.node)
    return state.defect is not None or (bool(bridge) and bridge not in network.live and bridge not in network.stanzas)


def describe_zone(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return whether an SDN zone includes the node, and the bridge that carries a VLAN or QinQ zone."""
    zones = sections_of(view, "sdn_zones")
    zone = applied_section(view, resource.node, "zone", resource.name) or zones.rows.get(resource.name)
    if zone is None:
        return ResourceState(defect=zones.absence_of(resource.name, zones.rows))
    nodes = split_words(zone["nodes"])
    if nodes and resource.node not in nodes and resource.node in configuration_of_view(view).nodes:
        lines = distinct_lines(option_line(view, zone.line, "nodes"))
        return ResourceState(defect=Defect(DefectKind.RESTRICTED, resource.node, ", ".join(nodes), evidence=lines))
    if not zone["bridge"]:
        return ResourceState(is_seen=True)
    bridge = Resource(ResourceKind.BRIDGE, zone["bridge"], resource.node)
    need = Requirement(resource, (bridge,), RequirementPurpose.REACH, option_line(view, zone.line, "bridge"), "bridge")
    return ResourceState((need,), is_seen=True, is_complete=True)


def describe_server(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the route to a storage server, and whether the server has failed to respond to ARP."""
    ip = resolve_host(view, resource.name)
    if ip is None:
        return ResourceState()
    route = Resource(ResourceKind.ROUTE, str(ip), resource.node)
    neighbor = listing_of(view, resource.node, "ip_neighbors", "address").rows.get(str(ip))
    defect = None
    if neighbor is not None and neighbor["state"] in UNANSWERED:
        defect = neighbor.defect(DefectKind.DOWN, "REACHABLE", neighbor["state"])
    return ResourceState((Requirement(resource, (route,), RequirementPurpose.RUN),), defect, is_complete=True)


@remembered
def resolve_host(view: TimelineIndex, host: str) -> IpAddress | None:
    """Return the IP address of a host. A name is resolved only if the bundle gives it exactly one address."""
    if (ip := parse_ip(host)) is not None:
        return ip
    short_name = host.partition(":")[0].partition(".")[0]
    # The addresses of a node's other links are aliases of its name too, but the name does not resolve to them.
    of_links = {address for member in view.cluster.members for address in member.addresses}
    aliases = (alias for alias, name in view.naming.aliases.items() if name == short_name and alias not in of_links)
    ips = {ip for ip in map(parse_ip, aliases) if ip is not None}
    return ips.pop() if len(ips) == 1 else None


def describe_route(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the interface through which a node reaches an IP address."""
    ip = parse_ip(resource.name)
    if ip is None:
        return ResourceState()
    network = network_of(view, resource.node)
    stanza = network.interface_to(ip)
    if ip.is_loopback or (stanza is not None and stanza.has_address(ip)):
        return ResourceState(is_seen=True, is_complete=True)
    route = best_route(view, resource.node, ip)
    # An interface that has failed loses its routes, so the configured subnet counts before the default route.
    is_local = network.stanza_near(ip) is not None
    if route is not None and not (is_local and route["destination"] == "default"):
        interface, line = route["dev"], route.line
    elif stanza is not None:
        interface, line = stanza.name, stanza.line_of("address" if is_local else "gateway")
    else:
        interface, line = "", None
    need = Requirement(resource, (network.resource(interface),), RequirementPurpose.RUN, line)
    return ResourceState(
        requirements=(need,) if interface else (),
        defect=None if route else _lack_of_route(view, resource.node, ip),
        is_seen=route is not None,
        is_complete=bool(interface) and (route is not None or is_local),
    )


def best_route(view: TimelineIndex, node: str, ip: IpAddress) -> ListedRow | None:
    """Return the most specific route to an address, and the first of equal ones."""
    matches = [(subnet, row) for subnet, row in _routes(view, node) if ip in subnet]
    return max(matches, key=lambda match: match[0].prefixlen)[1] if matches else None


@remembered
def _routes(view: TimelineIndex, node: str) -> Sequence[tuple[Subnet, ListedRow]]:
    """Return the routes of a node with their destinations."""
    routes = []
    for table in view.snapshots_of(node, "ip_routes"):
        for row in table.rows:
            everything = "::/0" if ":" in row["via"] else "0.0.0.0/0"
            destination = everything if row["destination"] == "default" else row["destination"]
            routes += [(subnet, ListedRow(row, table)) for subnet in parse_subnets([destination])]
    return routes


def _lack_of_route(view: TimelineIndex, node: str, ip: IpAddress) -> Defect | None:
    """Return the defect of an address without a route, if the whole table of its IP version is in the bundle."""
    # `ip route get` prints only the route to one host.
    to_networks = ((subnet, row) for subnet, row in _routes(view, node) if subnet.num_addresses > 1)
    table = next((row.source for subnet, row in to_networks if subnet.version == ip.version), None)
    return missing(str(ip), (), table.evidence[:1]) if table and is_whole_output(view, table) else None
