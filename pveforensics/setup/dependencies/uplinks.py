"""Why the interface with the gateway of a node is not set up, or does not get the traffic for its subnet."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind, ResourceKind
from pveforensics.setup.collected.interfaces import IpAddress, LiveInterface, NodeNetwork, Stanza, parse_subnets
from pveforensics.setup.dependencies.listings import ListedRow, last_change_of, listing_of
from pveforensics.setup.dependencies.network import INTERFACES_FILE, PHYSICAL_NIC, UNANSWERED, best_route
from pveforensics.setup.dependencies.node_defects import NodeDefect, is_in_this_boot, last_boot_start, locate_option
from pveforensics.setup.dependencies.node_name import hosts_entries
from pveforensics.setup.dependencies.packages import broken_packages
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.timebase import Instant


def check_uplink(view: TimelineIndex, network: NodeNetwork, stanza: Stanza) -> NodeDefect | None:
    """Return the defect of an uplink that is down or has no address, unless a further interface may replace it."""
    if network.listing is None or network.listing.kind != "ip_addresses":
        return None
    uplinks = (other for other in network.stanzas.values() if other.gateway or other.options.get("method") == "dhcp")
    live = list(filter(None, (network.find_live(uplink.name) for uplink in uplinks)))
    defect = NodeDefect(
        DefectKind.INACTIVE,
        expected=" ".join(stanza.addresses[:1]),
        evidence=distinct_lines(*(interface.evidence for interface in live)) or network.listing.evidence[:1],
        problem="no_lease" if stanza.options.get("method") == "dhcp" else "no_address",
        facts=locate_option(stanza, ""),
    )
    if not _has_address(network, stanza, live):
        return _explain_by_service(view, network.node, defect) or _explain_by_stanza(view, network, stanza, defect)
    if live and not any("UP" in interface.flags for interface in live):
        return replace(defect, problem="down", facts={**defect.facts, "port": live[0].name})
    return None


def check_without_uplink(view: TimelineIndex, network: NodeNetwork) -> NodeDefect | None:
    """Return the defect of a node that has neither a gateway nor any address, although /etc/hosts gives it one."""
    named = _named_address(view, network.node)
    if not named or network.listing is None or network.listing.kind != "ip_addresses":
        return None
    if not all(ip.is_loopback or ip.is_link_local for ip in network.live_ips):
        return None
    if configured := network.interfaces_with([named]):
        return check_uplink(view, network, network.stanzas[configured[0]])
    if not network.stanzas and not view.snapshots_of(network.node, "collect_manifest"):
        return None
    return NodeDefect(
        DefectKind.MISSING,
        named,
        evidence=network.listing.evidence[:1],
        problem="unconfigured",
        facts={"file": f"/{INTERFACES_FILE}", "spare": spare_nics(network)},
        since=_boot_with_current_file(view, network.node),
    )


def _named_address(view: TimelineIndex, node: str) -> str:
    return next((entry["address"] for entry in hosts_entries(view, node, node)), "")


def _boot_with_current_file(view: TimelineIndex, node: str) -> Instant | None:
    """Return the start of the current boot, unless the network configuration was edited after it."""
    booted = last_boot_start(view, node)
    edited = last_change_of(view, node, INTERFACES_FILE)
    return booted if booted and edited and edited.us < booted.us else None


def _has_address(network: NodeNetwork, stanza: Stanza, uplinks: Sequence[LiveInterface]) -> bool:
    subnets = parse_subnets(address for interface in uplinks for address in interface.addresses)
    # Router advertisements give an interface an IPv6 address even if its own setup has failed.
    needs_ipv4 = "." in stanza.gateway
    is_usable = any(not subnet.is_link_local and (subnet.version == 4 or not needs_ipv4) for subnet in subnets)
    # After an edit that was not applied, the address is still on its previous interface.
    return is_usable or any(map(stanza.has_address, network.live_ips))


def _explain_by_service(view: TimelineIndex, node: str, defect: NodeDefect) -> NodeDefect | None:
    """Return the defect with its reason, if nothing on the node applies /etc/network/interfaces."""
    service = listed_service(view, node, "networking")
    package = broken_packages(view, node).get("ifupdown2")
    booted = last_boot_start(view, node)
    starts = view.events_with(node, "unit", "networking", "service.started")
    if booted and all(at.us < booted.us for at, _ in starts):
        defect = replace(defect, since=booted)
    has_no_unit_file = service.active == "inactive" and not service.startup
    if package or has_no_unit_file:
        lines = package.evidence if package else service.evidence
        return replace(defect, problem="no_ifupdown", evidence=(*defect.evidence, *lines))
    if service.active == "inactive":
        state = service.startup if service.startup in ("masked", "disabled") else "not running"
        return replace(defect, problem="service", actual=state, evidence=(*defect.evidence, *service.evidence))
    return None


def _explain_by_stanza(view: TimelineIndex, network: NodeNetwork, stanza: Stanza, defect: NodeDefect) -> NodeDefect:
    """Return the defect with the mistake in the configuration, or else with the error of ifupdown2, if either is known."""
    started = {name for other in network.stanzas.values() for name in other.file.fields.get("auto", "").split()}
    if started and stanza.name not in started:
        since = _boot_with_current_file(view, network.node)
        lines = distinct_lines(stanza.line_of(), *defect.evidence)
        return replace(defect, problem="no_auto", since=since, evidence=lines)
    if invalid := [address for address in stanza.addresses if not parse_subnets([address])]:
        lines = distinct_lines(stanza.line_of("address"))
        facts = locate_option(stanza, "address")
        return replace(defect, problem="invalid", actual=invalid[0], evidence=lines, facts=facts)
    if defect.problem == "no_address" and not stanza.addresses:
        return replace(defect, problem="unconfigured", expected=_named_address(view, network.node))
    nics = network.configured_ports(stanza.name) or [stanza.name]
    if all(PHYSICAL_NIC.fullmatch(nic) and not network.find_live(nic) for nic in nics):
        return replace(defect, problem="no_nic", facts={**defect.facts, "port": nics[0], "spare": spare_nics(network)})
    if missing := find_missing_port(network, stanza):
        return missing
    return _with_logged_error(view, network.node, stanza, defect)


def _with_logged_error(view: TimelineIndex, node: str, stanza: Stanza, defect: NodeDefect) -> NodeDefect:
    for at, error in view.events_with(node, "iface", stanza.name, "net.ifreload_error")[-1:]:
        if is_in_this_boot(view, node, at):
            facts = {**defect.facts, "error": error.fields["detail"]}
            return replace(defect, evidence=(*defect.evidence, *error.evidence[:1]), facts=facts, since=at)
    return defect


def find_missing_port(network: NodeNetwork, stanza: Stanza) -> NodeDefect | None:
    """Return a bridge without a port while a NIC is unused. Otherwise, its router is probably a guest."""
    if not _is_portless_bridge(network, stanza.name) or network.configured_ports(stanza.name):
        return None
    spare = spare_nics(network)
    if not spare:
        return None
    facts = {**locate_option(stanza, "bridge-ports"), "spare": spare}
    lines = distinct_lines(stanza.line_of("bridge-ports"))
    return NodeDefect(DefectKind.DETACHED, evidence=lines, problem="no_port", facts=facts)


def spare_nics(network: NodeNetwork) -> str:
    """Return the first NICs that the configuration does not use, as in `eno1 or eno2`."""
    used = {port for name in network.stanzas for port in network.configured_ports(name)}
    used |= {name for name, other in network.stanzas.items() if other.is_addressed}
    spare = [name for name in network.live if PHYSICAL_NIC.fullmatch(name) and name not in used]
    return " or ".join(spare[:4])


def _is_portless_bridge(network: NodeNetwork, name: str) -> bool:
    is_linux_bridge = network.resource(name).kind is ResourceKind.BRIDGE and not network.option(name, "ovs-type")
    return is_linux_bridge and network.listing is not None and not network.live_ports(name)


def find_diversion(view: TimelineIndex, network: NodeNetwork, stanza: Stanza, gateway: IpAddress) -> NodeDefect | None:
    """Return a route that takes the subnet of the uplink elsewhere. A second NIC on the same switch does no harm."""
    subnet = next((subnet for subnet in stanza.subnets if gateway in subnet), None)
    if subnet is None:
        return None
    facts = {**locate_option(stanza, ""), "subnet": str(subnet)}
    lookup = listing_of(view, network.node, "gateway_routes", "address").rows.get(str(gateway))
    if lookup and lookup["table"] not in ("", "local") and lookup["dev"] not in network.stanzas:
        facts |= {"other": lookup["dev"], "table": lookup["table"]}
        return NodeDefect(DefectKind.MISMATCH, evidence=distinct_lines(lookup.line), problem="diverted", facts=facts)
    route = best_route(view, network.node, gateway)
    if route is None or route["dev"] == stanza.name or not _is_dead_end(view, network, route, gateway):
        return None
    facts |= {"other": route["dev"], "destination": route["destination"]}
    if route["dev"] in network.stanzas and network.stanzas[route["dev"]].addresses:
        other = network.stanzas[route["dev"]]
        facts |= {**locate_option(other, "address"), "iface": stanza.name, "address": other.addresses[0]}
    return NodeDefect(DefectKind.IN_USE, evidence=distinct_lines(route.line), problem="overlap", facts=facts)


def _is_dead_end(view: TimelineIndex, network: NodeNetwork, route: ListedRow, gateway: IpAddress) -> bool:
    """Return whether the interface of a route has no link or no port, or the gateway does not respond there."""
    if route["destination"] == "default":
        return False
    neighbor = listing_of(view, network.node, "ip_neighbors", "address", "dev").rows.get(f"{gateway}/{route['dev']}")
    is_unanswered = neighbor is not None and neighbor["state"] in UNANSWERED
    return is_unanswered or bool(route["linkdown"]) or _is_portless_bridge(network, route["dev"])
