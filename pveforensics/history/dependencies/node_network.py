"""What a node needs to reach other networks: an address, a default route and a gateway, and then a time source."""

from collections.abc import Iterator

from pveforensics.history.cluster_config.interfaces import NodeNetwork, Stanza, network_of, parse_ip, parse_subnets
from pveforensics.history.dependencies.listings import ListedRow, is_whole_output, listing_of
from pveforensics.history.dependencies.node_defects import NodeDefect, NodeFunction, locate_option
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind

_UNANSWERED = ("FAILED", "INCOMPLETE")


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the interface, the default route and the time source that each node needs."""
    for node in view.nodes:
        network = network_of(view, node)
        if stanza := uplink_of(network):
            user = NodeFunction.NETWORK.on(node)
            yield Requirement(user, (network.resource(stanza.name),), RequirementPurpose.REACH, stanza.line_of())
            defect = _check_address(network, stanza) or _check_route(view, network, stanza)
            route = Resource(ResourceKind.ROUTE, "default", node)
            yield Requirement(user, (route,), RequirementPurpose.REACH, stanza.line_of("gateway"), "gateway", defect)
        for source in _lost_time_sources(view, node)[:1]:
            lines = distinct_lines(source.line)
            silence = NodeDefect(DefectKind.DOWN, source["source"], evidence=lines, problem="time_source")
            server = Resource(ResourceKind.SERVER, source["source"], node)
            yield Requirement(NodeFunction.CLOCK.on(node), (server,), RequirementPurpose.REACH, defect=silence)


def uplink_of(network: NodeNetwork) -> Stanza | None:
    """Return the interface with the node's gateway, preferably that of IPv4, or else the one that uses DHCP."""
    stanzas = [stanza for stanza in network.stanzas.values() if "vrf" not in stanza.options]
    static = sorted((stanza for stanza in stanzas if stanza.gateway), key=lambda stanza: ":" in stanza.gateway)
    dynamic = [stanza for stanza in stanzas if stanza.options.get("method") == "dhcp"]
    dynamic.sort(key=lambda stanza: stanza.name not in network.live_ips.values())
    return next(iter(static + dynamic), None)


def default_routes(view: TimelineIndex, node: str) -> list[ListedRow]:
    """Return the default routes of IPv4, or those of IPv6 on a node that has no IPv4 gateway."""
    tables = view.snapshots_of(node, "ip_routes")
    routes = [ListedRow(row, table) for table in tables for row in table.rows if row["destination"] == "default"]
    of_ipv4 = [route for route in routes if ":" not in route["via"]]
    stanza = uplink_of(network_of(view, node))
    return of_ipv4 if of_ipv4 or (stanza and "." in stanza.gateway) else routes


def is_gateway_responding(view: TimelineIndex, node: str) -> bool | None:
    """Return whether the neighbor table has a gateway of the node. It has no entry for one that was not used lately."""
    neighbors = listing_of(view, node, "ip_neighbors", "address", "dev").rows
    entries = [neighbors.get(f"{route['via']}/{route['dev']}") for route in default_routes(view, node)]
    states = {entry["state"] if entry else "" for entry in entries}
    if states & {"REACHABLE", "DELAY"}:
        return True
    return False if states and states.issubset(_UNANSWERED) else None


def _check_address(network: NodeNetwork, stanza: Stanza) -> NodeDefect | None:
    """Return the defect of an uplink without any address, unless a further interface may replace it."""
    if network.listing is None or network.listing.kind != "ip_addresses":
        return None
    uplinks = (other for other in network.stanzas.values() if other.gateway or other.options.get("method") == "dhcp")
    live = list(filter(None, (network.find_live(uplink.name) for uplink in uplinks)))
    subnets = parse_subnets(address for interface in live for address in interface.addresses)
    # After an edit that was not applied, the address is still on its previous interface.
    if any(not subnet.is_link_local for subnet in subnets) or any(map(stanza.has_address, network.live_ips)):
        return None
    return NodeDefect(
        DefectKind.INACTIVE,
        expected=" ".join(stanza.addresses[:1]),
        evidence=distinct_lines(*(interface.evidence for interface in live)) or network.listing.evidence[:1],
        problem="no_address" if stanza.addresses else "no_lease",
        facts=locate_option(stanza, ""),
    )


def _check_route(view: TimelineIndex, network: NodeNetwork, stanza: Stanza) -> NodeDefect | None:
    """Return why the node has no default route, or why its gateway is of no use."""
    routes = default_routes(view, network.node)
    gateway = parse_ip(routes[0]["via"] if routes else stanza.gateway)
    if gateway is None:
        return None
    subnets = [subnet for subnet in stanza.subnets if subnet.version == gateway.version]
    facts = {**locate_option(stanza, "gateway"), "gateway": str(gateway), "subnet": str(subnets[0]) if subnets else ""}
    # Hosting providers use a gateway outside the subnet on purpose, so that only explains a failure.
    is_outside = bool(subnets) and not gateway.is_link_local and network.stanza_near(gateway) is None
    if routes:
        return _check_gateway(view, network.node, facts, is_outside=is_outside)
    for table in view.snapshots_of(network.node, "ip_routes"):
        destinations = parse_subnets(row["destination"] for row in table.rows)
        if is_whole_output(view, table) and any(subnet.version == gateway.version for subnet in destinations):
            problem = "outside" if is_outside else "no_route"
            return NodeDefect(
                DefectKind.MISSING, str(gateway), evidence=table.evidence[:1], problem=problem, facts=facts
            )
    return None


def _check_gateway(view: TimelineIndex, node: str, facts: dict[str, str], *, is_outside: bool) -> NodeDefect | None:
    """Return a gateway that does not respond to ARP. Without a neighbor table, one that served the time is suspect."""
    gateway = facts["gateway"]
    neighbor = listing_of(view, node, "ip_neighbors", "address").rows.get(gateway)
    silent = distinct_lines(*(source.line for source in _lost_time_sources(view, node) if source["source"] == gateway))
    if neighbor is not None and is_gateway_responding(view, node) is False:
        lines = distinct_lines(neighbor.line, *silent)
        problem = "outside" if is_outside else "silent"
        return NodeDefect(DefectKind.DOWN, "REACHABLE", neighbor["state"], evidence=lines, problem=problem, facts=facts)
    if neighbor is None and silent:
        return NodeDefect(DefectKind.DOWN, evidence=silent, problem="suspect", facts={**facts, "basis": "suspected"})
    return None


def _lost_time_sources(view: TimelineIndex, node: str) -> list[ListedRow]:
    """Return the sources that chrony had reached before, if none of its sources responds now."""
    tables = (table for table in view.snapshots_of(node, "chrony_sources")[-1:] if table.fields["responding"] == "none")
    return [ListedRow(row, table) for table in tables for row in table.rows if row["last_reply"] not in ("", "-")]
