"""What stops corosync packets on a node that is outside the cluster: its interface, its subnet or a firewall."""

from collections.abc import Iterator
from ipaddress import ip_network
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.index.corosync_runs import corosync_runs
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Member, join_names
from pveforensics.model.dependencies import DefectKind, Requirement, Resource, ResourceKind
from pveforensics.setup.collected.interfaces import Subnet, network_of, parse_subnets
from pveforensics.setup.dependencies.corosync_addresses import link_addresses
from pveforensics.setup.dependencies.corosync_setup import first_effect, is_corosync_down, outsiders
from pveforensics.setup.dependencies.firewall import FirewallLine, uses_nftables
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.dependencies.node_defects import NodeDefect, NodeFunction, locate_option
from pveforensics.setup.dependencies.packet_filter import FilterDrop, FirstPacket, find_drop
from pveforensics.setup.dependencies.remote_access import host_firewall
from pveforensics.timebase import Instant

_FIRST_PORT = 5405  # Each further link uses the next port.

_Obstacle = tuple[Resource, NodeDefect]


class _CorosyncLink(NamedTuple):
    node: str
    iface: str
    port: int
    address: Subnet
    peers: list[Subnet]

    @property
    def peer_range(self) -> str:
        """The smallest subnet that has all peers."""
        subnet = self.peers[0]
        while subnet.prefixlen and not all(peer.network_address in subnet for peer in self.peers):
            subnet = subnet.supernet()
        return str(subnet)


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the obstacle on each link of each node whose corosync is running but reaches no peer."""
    for member in outsiders(view):
        if is_corosync_down(view, member.name):
            continue
        found = (
            _dead_interface(view, link)
            or _bridge_port(view, link)
            or _narrow_subnet(view, link)
            or _firewall_rule(view, link)
            or _filter_rule(view, link)
            or _filter_rules_of_peers(view, link)
            for link in _links_of(view, member)
        )
        for part, defect in dict(filter(None, found)).items():
            changed = last_change_of(view, member.name, part.name[1:]) if part.kind is ResourceKind.FILE else None
            dated = replace(defect, since=_first_loss(view, member.name, changed))
            yield NodeFunction.COROSYNC_TRAFFIC.requires(part, dated)


def _links_of(view: TimelineIndex, member: Member) -> Iterator[_CorosyncLink]:
    interfaces = network_of(view, member.name).live_ips
    of_peers = [link_addresses(view, peer) for peer in view.cluster.members if peer is not member]
    for number, own_ip in enumerate(link_addresses(view, member)):
        peers = [ip_network(ip) for addresses in of_peers for ip in addresses[number : number + 1] if ip]
        if own_ip is not None and own_ip in interfaces and peers:
            yield _CorosyncLink(member.name, interfaces[own_ip], _FIRST_PORT + number, ip_network(own_ip), peers)


def _first_loss(view: TimelineIndex, node: str, changed: Instant | None) -> Instant | None:
    losses = (at for at, _ in view.dated_events(node, "knet_no_active_links", "totem_token_lost"))
    return first_effect(view, node, changed, (*losses, *(run.start for run in corosync_runs(view, node))))


def _dead_interface(view: TimelineIndex, link: _CorosyncLink) -> _Obstacle | None:
    """Return the interface of a link, or its only port, if it is disabled or has lost its carrier unlogged."""
    node = link.node
    network = network_of(view, node)
    upper = network.live[link.iface]
    ports = network.live_ports(upper.name)
    interface = network.live.get(ports[0], upper) if len(ports) == 1 and "UP" in upper.flags else upper
    if interface.flags and "UP" not in interface.flags:
        problem = "disabled"
    elif "NO-CARRIER" in interface.flags and _is_carrier_news(view, node, interface.name):
        problem = "no_carrier"
    else:
        return None
    lines = distinct_lines(interface.evidence)
    defect = NodeDefect(DefectKind.DOWN, evidence=lines, problem=problem, facts={"iface": interface.name})
    return network.resource(interface.name), defect


def _is_carrier_news(view: TimelineIndex, node: str, name: str) -> bool:
    """Return whether a lost carrier has neither a finding of its own, nor a peer that is off behind a direct cable."""
    is_nic = network_of(view, node).resource(name).kind is ResourceKind.NIC
    has_running_peer = any(view.snapshots_of(peer, "quorum_status") for peer in view.nodes if peer != node)
    return is_nic and has_running_peer and not view.events_with(node, "ifname", name, "nic_link_down")


def _bridge_port(view: TimelineIndex, link: _CorosyncLink) -> _Obstacle | None:
    """Return an interface that has kept its address as the port of a bridge, which receives its packets instead."""
    network = network_of(view, link.node)
    port = network.live[link.iface]
    if port.master not in network.bridges:
        return None
    facts = {"iface": port.name, "master": port.master}
    defect = NodeDefect(DefectKind.MISMATCH, evidence=distinct_lines(port.evidence), problem="port", facts=facts)
    return network.resource(port.name), defect


def _narrow_subnet(view: TimelineIndex, link: _CorosyncLink) -> _Obstacle | None:
    """Return a prefix length that leaves out all peers, although their own subnet includes this node."""
    network = network_of(view, link.node)
    stanza = network.stanzas.get(link.iface)
    if stanza is None or len(stanza.subnets) != 1 or any(map(stanza.subnets[0].overlaps, link.peers)):
        return None
    own = stanza.subnets[0]
    shared = next(filter(own.overlaps, _subnets_of_peers(view, link)), None)
    if shared is None or "/" not in stanza.addresses[0]:
        return None
    defect = NodeDefect(
        DefectKind.MISMATCH,
        expected=f"/{shared.prefixlen}",
        actual=f"/{own.prefixlen}",
        evidence=distinct_lines(stanza.line_of("address")),
        problem="prefix",
        facts=locate_option(stanza, "address"),
    )
    return network.resource(link.iface), defect


def _subnets_of_peers(view: TimelineIndex, link: _CorosyncLink) -> Iterator[Subnet]:
    """Yield the subnets in which the other nodes have their addresses of a link."""
    ips = {peer.network_address for peer in link.peers}
    for network in (network_of(view, member.name) for member in view.cluster.members):
        for ip in ips & network.live_ips.keys():
            subnets = parse_subnets(network.live[network.live_ips[ip]].addresses)
            yield from (subnet for subnet in subnets if ip in subnet)


def _firewall_rule(view: TimelineIndex, link: _CorosyncLink) -> _Obstacle | None:
    """Return the custom rule that keeps both sides from opening a connection.

    Both ends send from the port on which they listen, and the firewall admits replies. An inbound rule alone is
    therefore harmless, and so is an outbound rule that the peers do not share.
    """
    rule = _dropping_rule(view, link, "OUT")
    if rule is None or not (rule.file.endswith("/cluster.fw") or _dropping_rule(view, link, "IN")):
        return None
    owner = "proxmox-firewall" if uses_nftables(view, link.node) else "pve-firewall"
    facts = {**rule.facts, "owner": owner, "subnet": link.peer_range}
    action = rule.row["action"]
    defect = NodeDefect(DefectKind.RESTRICTED, actual=action, evidence=rule.evidence, problem="firewall", facts=facts)
    return Resource(ResourceKind.FILE, rule.file, link.node), defect


def _dropping_rule(view: TimelineIndex, link: _CorosyncLink, direction: str) -> FirewallLine | None:
    firewall = host_firewall(view, link.node)
    if firewall is None:
        return None
    rules = [firewall.find_rule(peer, link.port, "udp", link.iface, direction) for peer in link.peers]
    return rules[0] if all(rule and rule.row["action"] != "ACCEPT" for rule in rules) else None


def _filter_rule(view: TimelineIndex, link: _CorosyncLink) -> _Obstacle | None:
    """Return the rule of iptables or nftables that drops even the replies of all peers."""
    reply = FirstPacket("input", protocol="udp", port=link.port, inbound=link.iface, state="established")
    drops = [find_drop(view, link.node, reply._replace(source=peer)) for peer in link.peers]
    drop = drops[0]
    if drop is None or None in drops or link.peers[0].version != 4:
        return None
    defect = drop.as_defect("filter", {"subnet": link.peer_range})
    return Resource(ResourceKind.PORT, str(link.port), link.node), defect


def _filter_rules_of_peers(view: TimelineIndex, link: _CorosyncLink) -> _Obstacle | None:
    """Return the rules with which all other nodes drop the packets of a node. They outlast its reset."""
    if link.address.version != 4:
        return None
    peers = [member for member in view.cluster.members if member.name != link.node]
    drops = []
    for peer in peers:
        drop = _drop_on_peer(view, link, peer)
        if drop is None:
            return None
        drops.append(drop)
    first = drops[0]
    chains = {(drop.rule["program"], drop.rule["table"], drop.base_chain) for drop in drops}
    defect = NodeDefect(
        DefectKind.RESTRICTED,
        actual=first.rule["target"],
        evidence=distinct_lines(*(drop.rule.line for drop in drops)),
        problem="peer_filter",
        facts={
            **(first.facts if len(chains) == 1 else {}),
            "subnet": str(link.address),
            "peers": join_names([peer.name for peer in peers]),
        },
    )
    return Resource(ResourceKind.PORT, str(link.port), link.node), defect


def _drop_on_peer(view: TimelineIndex, link: _CorosyncLink, peer: Member) -> FilterDrop | None:
    interfaces = network_of(view, peer.name).live_ips
    inbound = next((name for ip, name in interfaces.items() if ip_network(ip) in link.peers), "")
    reply = FirstPacket("input", link.address, protocol="udp", port=link.port, inbound=inbound, state="established")
    return find_drop(view, peer.name, reply)
