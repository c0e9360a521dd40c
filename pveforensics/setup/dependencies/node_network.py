"""What a node needs to reach other networks: an address, a default route and a gateway, and then time and DNS."""

from collections.abc import Iterator
from itertools import chain

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.model.wording import guest_label
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import (
    IpAddress,
    NodeNetwork,
    Stanza,
    Subnet,
    network_of,
    parse_ip,
    parse_subnets,
)
from pveforensics.setup.dependencies.listings import ListedRow, is_whole_output, last_change_of, listing_of
from pveforensics.setup.dependencies.network import INTERFACES_FILE, UNANSWERED, describe_route
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    epoch_time,
    is_recent_edit,
    is_unused_since_edit,
    last_boot_start,
    last_web_clients,
    locate_option,
    newest_rows,
)
from pveforensics.setup.dependencies.node_name import check_hosts_entry, hosts_entries, management_address
from pveforensics.setup.dependencies.packet_filter import find_own_traffic_drop
from pveforensics.setup.dependencies.uplinks import (
    check_uplink,
    check_without_uplink,
    find_diversion,
    find_missing_port,
    spare_nics,
)
from pveforensics.setup.references import parse_properties
from pveforensics.timebase import duration_words

_GUEST_MAC_PREFIX = "bc:24:11:"
_IN_USE = frozenset({"REACHABLE", "DELAY"})
_AGE = LazyPattern(r"([0-9]{1,5})([mhd]?)")
_SECONDS_OF_UNIT = {"": 1, "m": 60, "h": 3600, "d": 86_400}

_MOST_NAME_SERVERS = 3  # The resolver of glibc ignores any further ones.
_UNITS_OF_VPNS = {"tailscale": "tailscaled", "tun": "openvpn", "wg": "wg-quick", "zt": "zerotier"}
"""How the names of the interfaces of each VPN begin, and those of its units."""
_TAILSCALE_DNS = ("100.100.100.100", "fd7a:115c:a1e0::53")


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the interface, the default route and the time source that each node needs."""
    for node in view.nodes:
        network = network_of(view, node)
        user = NodeFunction.NETWORK.on(node)
        route = Resource(ResourceKind.ROUTE, "default", node)
        stanza = uplink_of(network)
        if stanza and not _is_standby(view, network, stanza):
            yield Requirement(user, (network.resource(stanza.name),), RequirementPurpose.REACH, stanza.line_of())
            defect = (
                check_uplink(view, network, stanza)
                or _find_wrong_address(view, network, stanza)
                or _check_route(view, network, stanza)
            )
            yield Requirement(user, (route,), RequirementPurpose.REACH, stanza.line_of("gateway"), "gateway", defect)
        elif defect := check_without_uplink(view, network) or _find_removed_gateway(view, network):
            yield NodeFunction.NETWORK.requires(route, defect)
        is_excerpt = not network.stanzas or network.listing is None
        if is_excerpt and defect is None and (dead := _find_dead_uplink(view, node)):
            yield NodeFunction.NETWORK.requires(route, dead)
        for source in _lost_time_sources(view, node)[:1]:
            lines = distinct_lines(source.line)
            silence = NodeDefect(DefectKind.DOWN, source["source"], evidence=lines, problem="time_source")
            yield NodeFunction.CLOCK.requires(Resource(ResourceKind.SERVER, source["source"], node), silence)


def _find_dead_uplink(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return the interface that all default routes use, or else the only one with an address, if it has no link."""
    if routes := default_routes(view, node):
        dead = routes[0] if all(route["linkdown"] for route in routes) else None
    else:
        dead = _find_only_bridge_down(view, node)
    if dead is None:
        return None
    name = dead["dev"] if routes else dead["iface"]
    facts = {"iface": name, "port": name, "file": f"/{INTERFACES_FILE}"}
    return NodeDefect(DefectKind.DOWN, "UP", "DOWN", evidence=distinct_lines(dead.line), problem="no_link", facts=facts)


def _find_only_bridge_down(view: TimelineIndex, node: str) -> ListedRow | None:
    """Return a bridge with an address from the output of `ip address`, if no interface with an address is up."""
    outputs = view.snapshots_of(node, "ip_addresses") or view.snapshots_of(node, "ip_brief")
    interfaces = {row["iface"]: ListedRow(row, output) for output in outputs for row in output.rows}
    if interfaces.pop("lo", None) is None:
        return None  # The output was filtered or shortened.
    addressed = [row for row in interfaces.values() if row["addresses"] and not row["addresses"].startswith("fe80:")]
    if not all(row["state"].endswith("DOWN") for row in addressed):
        return None
    return next((row for row in addressed if row["iface"].startswith("vmbr")), None)


def uplink_of(network: NodeNetwork) -> Stanza | None:
    """Return the interface with the node's gateway, preferably that of IPv4, or else the one that uses DHCP."""
    stanzas = [stanza for stanza in network.stanzas.values() if "vrf" not in stanza.options]
    static = sorted((stanza for stanza in stanzas if stanza.gateway), key=lambda stanza: ":" in stanza.gateway)
    dynamic = [stanza for stanza in stanzas if stanza.options.get("method") == "dhcp"]
    addressed = (stanza for stanza in static + dynamic if stanza.name in network.live_ips.values())
    return next(chain(addressed, static, dynamic), None)


def _is_standby(view: TimelineIndex, network: NodeNetwork, stanza: Stanza) -> bool:
    """Return whether other interfaces have both the node's address and its default route, as next to a rescue port."""
    named = (parse_ip(entry["address"]) for entry in hosts_entries(view, network.node, network.node))
    holders = {network.live_ips[ip] for ip in named if ip and ip in network.live_ips}
    routing = {route["dev"] for route in default_routes(view, network.node) if not route["linkdown"]}
    is_bypassed = bool(holders) and bool(routing) and stanza.name not in holders | routing
    return is_bypassed and is_gateway_responding(view, network.node) is not False


def default_routes(view: TimelineIndex, node: str) -> list[ListedRow]:
    """Return the default routes of IPv4, or those of IPv6 on a node that has no IPv4 gateway."""
    tables = view.snapshots_of(node, "ip_routes")
    routes = [ListedRow(row, table) for table in tables for row in table.rows if row["destination"] == "default"]
    of_ipv4 = [route for route in routes if ":" not in route["via"]]
    stanza = uplink_of(network_of(view, node))
    return of_ipv4 if of_ipv4 or (stanza and "." in stanza.gateway) else routes


def is_gateway_responding(view: TimelineIndex, node: str) -> bool | None:
    """Return whether a gateway of the node responds, or None if it was neither asked nor used lately."""
    entries = [_gateway_entry(view, node, route) for route in default_routes(view, node)]
    if any(entry["replies"] == "yes" or entry["state"] in _IN_USE for entry in entries if entry):
        return True
    return False if entries and all(entry and entry["state"] in UNANSWERED for entry in entries) else None


def _gateway_entry(view: TimelineIndex, node: str, route: ListedRow) -> ListedRow | None:
    """Return what the ping of the collection script showed, or else the gateway's entry in the neighbor table.

    A lost ping alone shows nothing, because routers filter them. The ARP request that it causes does.
    """
    name = f"{route['via']}/{route['dev']}"
    probe = listing_of(view, node, "gateway_replies", "address", "dev").rows.get(name)
    if probe and (probe["replies"] == "yes" or probe["state"] in ("REACHABLE", *UNANSWERED)):
        return probe
    return listing_of(view, node, "ip_neighbors", "address", "dev").rows.get(name)


def has_recent_traffic(view: TimelineIndex, node: str) -> bool:
    """Return whether a host other than a guest is in use in the network of the gateway, as the one that collects by SSH."""
    uplinks = {route["dev"] for route in default_routes(view, node)}
    neighbors = listing_of(view, node, "ip_neighbors", "address", "dev").rows.values()
    hosts = (row for row in neighbors if row["dev"] in uplinks and not _is_guest_mac(row["lladdr"]))
    return any(row["state"] in _IN_USE for row in hosts)


def is_isolated(view: TimelineIndex, node: str) -> bool:
    """Return whether nothing shows that a node has ever used its gateway. The installer insists on having one.

    That takes the log of a boot and the state of chrony, because chrony asks the internet for the time by default.
    """
    edited = last_change_of(view, node, INTERFACES_FILE)
    is_observed = last_boot_start(view, node) and view.snapshots_of(node, "chrony_sources")
    if not is_observed or is_recent_edit(view, node, edited):
        return False
    network = network_of(view, node)
    gateways = {parse_ip(stanza.gateway) for stanza in network.stanzas.values()}
    neighbors = listing_of(view, node, "ip_neighbors", "address", "dev").rows.values()
    if any(row["lladdr"] and parse_ip(row["address"]) in gateways for row in neighbors):
        return False  # Its MAC address shows that the gateway has responded.
    return not any(ip in gateways or _is_remote(network, ip) for ip in _known_peers(view, node))


def _known_peers(view: TimelineIndex, node: str) -> Iterator[IpAddress]:
    """Yield the time sources and web clients that a node has exchanged packets with, and its storage servers."""
    hosts = [event.fields.get("source", "") for event in view.events_of(node, "time.source")]
    hosts += [source["source"] for source in _lost_time_sources(view, node)]
    hosts += [server for storage in configuration_of_view(view).storages_on(node) for server in storage.servers]
    yield from filter(None, map(parse_ip, dict.fromkeys(hosts)))
    clients = last_web_clients(view, node)
    own = network_of(view, node).live_ips
    if clients and not clients.is_local and not any(ip in clients.network for ip in own):
        yield clients.network.network_address


def _is_remote(network: NodeNetwork, ip: IpAddress) -> bool:
    return not ip.is_loopback and network.stanza_near(ip) is None


def _find_removed_gateway(view: TimelineIndex, network: NodeNetwork) -> NodeDefect | None:
    """Return the lack of a gateway after a recent edit, if the node has no route to something that it has used."""
    node = network.node
    interface, _ = management_address(view, node)
    if default_routes(view, node) or not is_recent_edit(view, node, last_change_of(view, node, INTERFACES_FILE)):
        return None
    for ip in _known_peers(view, node) if interface else ():
        route = describe_route(view, Resource(ResourceKind.ROUTE, str(ip), node))
        if route.defect is not None and ip.version == 4 and _is_remote(network, ip):
            facts = locate_option(network.stanzas[interface], "")
            evidence = distinct_lines(network.stanzas[interface].line_of(), *route.defect.evidence)
            return NodeDefect(DefectKind.MISSING, evidence=evidence, problem="no_gateway", facts=facts)
    return None


def _check_route(view: TimelineIndex, network: NodeNetwork, stanza: Stanza) -> NodeDefect | None:
    """Return why the node has no default route, or why its gateway is of no use."""
    routes = default_routes(view, network.node)
    gateway = parse_ip(routes[0]["via"] if routes else stanza.gateway)
    if gateway is None:
        return None
    if routes and network.option(routes[0]["dev"], "gateway"):
        stanza = network.stanzas[routes[0]["dev"]]
    subnets = [subnet for subnet in stanza.subnets if subnet.version == gateway.version]
    facts = {**locate_option(stanza, "gateway"), "gateway": str(gateway), "subnet": str(subnets[0]) if subnets else ""}
    # Hosting providers use a gateway outside the subnet on purpose, so that only explains a failure.
    is_outside = bool(subnets) and not gateway.is_link_local and network.stanza_near(gateway) is None
    if not routes:
        return _find_missing_route(view, network.node, gateway, facts, is_outside=is_outside)
    if diversion := find_diversion(view, network, stanza, gateway):
        return diversion
    silence = _check_gateway(view, network.node, facts, is_outside=is_outside)
    return silence and _explain_silence(view, network, stanza, silence)


def _explain_silence(view: TimelineIndex, network: NodeNetwork, stanza: Stanza, silence: NodeDefect) -> NodeDefect:
    """Return a silent gateway with the part of the configuration that accounts for it, if there is one."""
    neighbors = listing_of(view, network.node, "ip_neighbors", "address", "dev").rows.values()
    has_neighbors = any(row["dev"] == stanza.name and row["state"] not in UNANSWERED for row in neighbors)
    if has_neighbors and is_isolated(view, network.node):
        return replace(silence, problem="unused")
    named = network.interfaces_with(entry["address"] for entry in hosts_entries(view, network.node, network.node))
    if named and stanza.name not in named and "." in network.option(named[0], "gateway"):
        return replace(silence, problem="second_gateway", facts={**silence.facts, "other": named[0]})
    return find_missing_port(network, stanza) or _blame_edited_path(view, network, stanza, silence) or silence


def _blame_edited_path(
    view: TimelineIndex, network: NodeNetwork, stanza: Stanza, silence: NodeDefect
) -> NodeDefect | None:
    """Return the VLAN or the port of an uplink through which nobody has reached the node since the last edit."""
    node = network.node
    neighbors = listing_of(view, node, "ip_neighbors", "address", "dev").rows.values()
    states = [row["state"] for row in neighbors if row["dev"] == stanza.name and not _is_guest_mac(row["lladdr"])]
    if "REACHABLE" in states or not is_unused_since_edit(view, node, last_change_of(view, node, INTERFACES_FILE)):
        return None
    # A stale entry may be older than the edit. If only the gateway is silent, its address may be the mistake.
    are_others_silent = sum(state in UNANSWERED for state in states) > 1
    gateway = parse_ip(stanza.gateway)
    is_path_dead = are_others_silent or (gateway is not None and gateway in _known_peers(view, node))
    ports = network.configured_ports(stanza.name)
    is_tagged = any(network.resource(name).kind is ResourceKind.VLAN for name in (stanza.name, *ports))
    if is_tagged and (is_path_dead or "STALE" not in states):
        return replace(silence, problem="vlan", facts=locate_option(stanza, ""))
    if not is_path_dead or len(ports) != 1:
        return None
    facts = {**locate_option(stanza, stanza.ports_key), "port": ports[0], "spare": spare_nics(network)}
    lines = distinct_lines(stanza.line_of(stanza.ports_key), *silence.evidence)
    return replace(silence, problem="edited_port", facts=facts, evidence=lines)


def _is_guest_mac(address: str) -> bool:
    return address.startswith(_GUEST_MAC_PREFIX)


def _find_wrong_address(view: TimelineIndex, network: NodeNetwork, stanza: Stanza) -> NodeDefect | None:
    """Return an address outside the subnet of the gateway, while the one in /etc/hosts is within that subnet."""
    entry = check_hosts_entry(view, network.node)
    gateway = parse_ip(stanza.gateway)
    if entry is None or entry.problem != "outdated" or gateway is None or not stanza.subnets:
        return None
    former = parse_subnets([f"{entry.actual}/{stanza.subnets[0].prefixlen}"])
    if network.stanza_near(gateway) or not any(gateway in subnet for subnet in former):
        return None
    if _has_neighbor_in(view, network.node, stanza.subnets[0]):
        return None  # The network was renumbered, so the gateway is the outdated value.
    live = network.find_live(stanza.name)
    lines = distinct_lines(stanza.line_of("address"), *entry.evidence, live.evidence if live else None)
    facts = locate_option(stanza, "address")
    return NodeDefect(
        DefectKind.MISMATCH, entry.actual, entry.expected, evidence=lines, problem="wrong_address", facts=facts
    )


def _has_neighbor_in(view: TimelineIndex, node: str, subnet: Subnet) -> bool:
    neighbors = listing_of(view, node, "ip_neighbors", "address").rows
    addresses = (parse_ip(address) for address, row in neighbors.items() if row["state"] not in UNANSWERED)
    return any(ip in subnet for ip in addresses if ip)


def _find_missing_route(
    view: TimelineIndex, node: str, gateway: IpAddress, facts: dict[str, str], *, is_outside: bool
) -> NodeDefect | None:
    for table in view.snapshots_of(node, "ip_routes"):
        destinations = parse_subnets(row["destination"] for row in table.rows)
        # A VPN replaces the default route with one for each half of the addresses.
        if any(subnet.prefixlen == 1 for subnet in destinations):
            return None
        if is_whole_output(view, table) and any(subnet.version == gateway.version for subnet in destinations):
            problem = "outside" if is_outside else "no_route"
            return NodeDefect(
                DefectKind.MISSING, str(gateway), evidence=table.evidence[:1], problem=problem, facts=facts
            )
    return None


def _check_gateway(view: TimelineIndex, node: str, facts: dict[str, str], *, is_outside: bool) -> NodeDefect | None:
    """Return a gateway that does not respond to ARP. Without a current ARP entry, one that served the time is suspect."""
    gateway = facts["gateway"]
    neighbor = _gateway_entry(view, node, default_routes(view, node)[0])
    silent = distinct_lines(*(source.line for source in _lost_time_sources(view, node) if source["source"] == gateway))
    if neighbor is not None and is_gateway_responding(view, node) is False:
        lines = distinct_lines(neighbor.line, *silent)
        problem = "outside" if is_outside else "silent"
        facts = {**facts, "last_reply": _age_of_reply(view, node, gateway)}
        return NodeDefect(DefectKind.DOWN, "REACHABLE", neighbor["state"], evidence=lines, problem=problem, facts=facts)
    if silent and not is_gateway_responding(view, node) and not find_own_traffic_drop(view, node):
        facts = {**facts, "basis": "suspected", **_describe_tunnel(view, node)}
        return NodeDefect(DefectKind.DOWN, evidence=silent, problem="suspect", facts=facts)
    return None


def _describe_tunnel(view: TimelineIndex, node: str) -> dict[str, str]:
    """Return a VPN interface that is up, and so can divert traffic, with the last start of its daemon."""
    for interface in network_of(view, node).live.values():
        units = [unit for prefix, unit in _UNITS_OF_VPNS.items() if interface.name.startswith(prefix)]
        if units and "UP" in interface.flags and interface.addresses:
            started = view.dated_events(node, "service.started")
            starts = [at for at, event in started if event.fields.get("unit", "").startswith(units[0])]
            return {"tunnel": interface.name, "tunnel_started": starts[-1].utc_words() if starts else ""}
    return {}


def _age_of_reply(view: TimelineIndex, node: str, address: str) -> str:
    """Return how long ago a time source last responded, from a value of chrony such as `923` or `17m`."""
    sources = (source for source in _lost_time_sources(view, node) if source["source"] == address)
    age = next((_AGE.fullmatch(source["last_reply"]) for source in sources), None)
    return duration_words(int(age[1]) * _SECONDS_OF_UNIT[age[2]]) if age else ""


def _lost_time_sources(view: TimelineIndex, node: str) -> list[ListedRow]:
    """Return the sources that chrony had reached before, if none of its sources responds now."""
    tables = (table for table in view.snapshots_of(node, "chrony_sources")[-1:] if table.fields["responding"] == "none")
    return [ListedRow(row, table) for table in tables for row in table.rows if row["last_reply"] not in ("", "-")]


def build_name_servers(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield an unmet requirement for each node of whose DNS servers none can respond. No query is sent to them."""
    for node in view.nodes:
        for row, lines in newest_rows(view, node, "name_servers"):
            is_edited = is_recent_edit(view, node, epoch_time(row["modified"]))
            addresses = row["addresses"].split()[:_MOST_NAME_SERVERS] or [""]
            defects = [_check_name_server(view, node, address, is_edited=is_edited) for address in addresses]
            if defects[0] is not None and all(defects):
                defect = replace(defects[0], evidence=(*lines, *defects[0].evidence))
                yield NodeFunction.DNS.requires(Resource(ResourceKind.FILE, row["path"], node), defect)


def _check_name_server(view: TimelineIndex, node: str, address: str, *, is_edited: bool) -> NodeDefect | None:
    """Return why a server cannot respond. The installer accepts 127.0.0.1 for a node that is to have no DNS."""
    network = network_of(view, node)
    ip = parse_ip(address)
    if ip is None or ip.is_loopback:
        is_unserved = listing_of(view, node, "listening_ports", "port").absence_of("53") is not None
        problem = "not_listening" if address else "none"
        is_missed = is_unserved and is_edited and bool(default_routes(view, node))
        return NodeDefect(DefectKind.MISSING, address, problem=problem) if is_missed else None
    if address in _TAILSCALE_DNS and network.listing and "tailscale0" not in network.live:
        return NodeDefect(DefectKind.MISSING, address, evidence=network.listing.evidence[:1], problem="tailscale")
    neighbor = listing_of(view, node, "ip_neighbors", "address").rows.get(address)
    if neighbor is None or neighbor["state"] not in UNANSWERED or (is_isolated(view, node) and not is_edited):
        return None
    facts = {"server": next(_guests_at(view, address), "")}
    return NodeDefect(DefectKind.DOWN, address, evidence=distinct_lines(neighbor.line), problem="silent", facts=facts)


def _guests_at(view: TimelineIndex, address: str) -> Iterator[str]:
    for guest in configuration_of_view(view).guests.values():
        nics = (parse_properties(value) for key, value in guest.options.items() if key.startswith(("net", "ipconfig")))
        if any(nic.get("ip", "").startswith(f"{address}/") for nic in nics):
            yield guest_label(guest.sid)
