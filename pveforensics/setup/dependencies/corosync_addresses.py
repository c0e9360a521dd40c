"""Whether each node has the addresses that corosync.conf gives it."""

from collections.abc import Iterator, Sequence

from pveforensics.index.corosync_runs import corosync_runs
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.rings import ring_memberships
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Member, join_names
from pveforensics.model.dependencies import DefectKind, Requirement, Resource, ResourceKind
from pveforensics.setup.collected.interfaces import IpAddress, NodeNetwork, Stanza, network_of, parse_ip
from pveforensics.setup.dependencies.corosync_setup import peer_facts, quorate_member
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.dependencies.network import INTERFACES_FILE, describe_interface
from pveforensics.setup.dependencies.node_defects import NodeDefect, NodeFunction, locate_option
from pveforensics.setup.dependencies.node_name import hosts_entries
from pveforensics.timebase import FOREVER_US, Instant


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the address of each corosync link of each node whose interfaces are listed in full, or that has moved."""
    for member in view.cluster.members if view.cluster.is_from_corosync_conf else ():
        network = network_of(view, member.name)
        if network.listing is None or not network.live_ips:
            yield from _logged_moves(view, member)
            continue
        for link, ip in enumerate(link_addresses(view, member)):
            if ip is not None:
                defect = None if ip in network.live_ips else _describe_loss(view, member, link, ip)
                address = Resource(ResourceKind.ADDRESS, str(ip), member.name)
                yield NodeFunction.CLUSTER_MEMBERSHIP.requires(address, defect)


def _logged_moves(view: TimelineIndex, member: Member) -> Iterator[Requirement]:
    """Yield the corosync address to which the name of a node resolved, if it now has another and the node is alone.

    pmxcfs logs that address whenever it starts. A link that came up afterward shows that the node has kept both.
    """
    node = member.name
    starts = [(at, start) for at, start in view.dated_events(node, "pmxcfs_started") if start.fields.get("ip")]
    former = [start for _, start in starts if start.fields["ip"] in member.addresses][-1:]
    if not former or starts[-1][1].fields["ip"] in member.addresses:
        return
    moved, latest = starts[-1]
    rings = ring_memberships(view, node)
    is_alone = bool(rings) and len(rings[-1].present) == 1
    if not is_alone or view.events_between(node, moved.us, FOREVER_US, "knet_link_up"):
        return
    address = former[0].fields["ip"]
    facts = {"lacks": "old_address", "address": address, "redundant": "no", "resolved": latest.fields["ip"]}
    lines = distinct_lines(*latest.evidence[:1], *_configured_line(view, address), *former[0].evidence[:1])
    since = _time_of_loss(view, node)
    defect = NodeDefect(DefectKind.MISSING, address, evidence=lines, problem="moved", facts=facts, since=since)
    yield NodeFunction.CLUSTER_MEMBERSHIP.requires(Resource(ResourceKind.ADDRESS, address, node), defect)


def link_addresses(view: TimelineIndex, member: Member) -> list[IpAddress | None]:
    """Return the address of each link of a node. A name is looked up in the node's own hosts file."""
    addresses = []
    for written in member.addresses:
        resolved = (entry["address"] for entry in hosts_entries(view, member.name, written))
        addresses.append(parse_ip(next(resolved, written)))
    return addresses


def _describe_loss(view: TimelineIndex, member: Member, link: int, ip: IpAddress) -> NodeDefect:
    """Return the defect of a corosync address that no interface has, with the interface that should have it."""
    network = network_of(view, member.name)
    peers = _working_peers(view, link)
    stanza = _intended_interface(network, ip, peers)
    has_other_link = not network.live_ips.keys().isdisjoint(link_addresses(view, member))
    facts = {"lacks": "address", "address": str(ip), "redundant": "yes" if has_other_link else "no"}
    lines = _configured_line(view, member.addresses[link])
    problem = "unassigned"
    actual = None
    if stanza is not None:
        actual = parse_ip(stanza.addresses[0].partition("/")[0])
        facts |= locate_option(stanza, "address")
        lines = distinct_lines(stanza.line_of("address"), *lines)
        problem = _blame(view, stanza, ip, [peer for peer, _ in peers])
    if stanza is not None and problem == "not_applied":
        facts |= _master_of(network, stanza.name) or _missing_nic(view, network, stanza.name)
    if problem == "wrong_entry":
        is_only_link_mistyped = not has_other_link and member.addresses[link] == str(ip)
        facts |= _edit_on_peer(view) if is_only_link_mistyped else {}
        facts["stale_peers"] = _peers_started_since_edit(view, member)
    if problem == "changed":
        facts |= _changed_hosts_entry(view, member.name, actual) | _absent_peers(view, link)
    return NodeDefect(
        DefectKind.MISSING,
        expected=str(ip),
        actual=str(actual or "") if problem != "not_applied" else "",
        evidence=lines + (network.listing.evidence[:1] if network.listing else ()),
        problem=problem,
        facts=facts,
        since=_time_of_loss(view, member.name),
    )


def _edit_on_peer(view: TimelineIndex) -> dict[str, str]:
    """Return the quorate node on which corosync.conf can be corrected, and the version that it then needs."""
    version = view.cluster.config_version
    return {} if version is None else {**peer_facts(view, quorate_member(view)), "new_version": str(version + 1)}


def _changed_hosts_entry(view: TimelineIndex, node: str, actual: IpAddress | None) -> dict[str, str]:
    """Return the line of /etc/hosts in which the name of a node has followed its interface to the new address."""
    entries = (entry for entry in hosts_entries(view, node, node) if parse_ip(entry["address"]) == actual)
    return next(({"hosts_line": entry["line"]} for entry in entries), {})


def _absent_peers(view: TimelineIndex, link: int) -> dict[str, str]:
    """Return the members that the collection could not reach, if no node has quorum. They may have been moved as well."""
    rows = (row for manifest in view.dumps("collect_manifest") for row in manifest.rows if row.get("login_problem"))
    unreached = {view.resolve(row["what"]) for row in rows}
    unlisted = (member for member in view.cluster.members if not network_of(view, member.name).live_ips)
    absent = [member for member in unlisted if member.name in unreached and link < len(member.addresses)]
    if not absent or quorate_member(view):
        return {}
    addresses = join_names([member.addresses[link] for member in absent], None)
    return {"absent_peers": " ".join(member.name for member in absent), "absent_addresses": addresses}


def _peers_started_since_edit(view: TimelineIndex, member: Member) -> str:
    """Return the other nodes whose corosync has loaded the wrong address, and so refuses to reload the right one."""
    stale = []
    for peer in (other.name for other in view.cluster.members if other is not member):
        writes = (at for at, _ in view.dated_events(peer, "pmxcfs_corosync_conf_written"))
        edited = max(writes, default=last_change_of(view, peer, "etc/corosync/corosync.conf"))
        if edited and any(run.start and run.start > edited for run in corosync_runs(view, peer)):
            stale.append(peer)
    return " ".join(stale)


def _master_of(network: NodeNetwork, iface: str) -> dict[str, str]:
    """Return the bridge or bond that has an interface as its port. ifupdown2 ignores the address of a port."""
    live = network.find_live(iface)
    return {"lacks": "own_interface", "master": live.master} if live and live.master in network.stanzas else {}


def _missing_nic(view: TimelineIndex, network: NodeNetwork, iface: str) -> dict[str, str]:
    """Return the `port` that an interface lacks, and its likely `successor`. Both names go into a sed script."""
    port = network.resource(next(iter(network.configured_ports(iface)), iface))
    defect = describe_interface(view, port).defect
    if port.kind is not ResourceKind.NIC or defect is None or defect.kind is not DefectKind.MISSING:
        return {}
    successor = next(iter(defect.similar), "")
    is_safe = port.name.isalnum() and successor.isalnum()
    return {"lacks": "nic", "port": port.name, "successor": successor if is_safe else ""}


def _blame(view: TimelineIndex, stanza: Stanza, ip: IpAddress, peers: Sequence[IpAddress]) -> str:
    """Return which side is wrong. It is corosync.conf if `ip` is outside the subnet of the peers, or they refused it."""
    if stanza.has_address(ip):
        return "not_applied"
    is_listed_wrongly = any(peer in subnet and ip not in subnet for subnet in stanza.subnets for peer in peers)
    return "wrong_entry" if is_listed_wrongly or _was_refused(view, stanza, ip) else "changed"


def _was_refused(view: TimelineIndex, stanza: Stanza, ip: IpAddress) -> bool:
    """Return whether a corosync that is still running has refused `ip` in place of the address of an interface."""
    for at, refusal in view.events_of_all_with("after", str(ip), "corosync_address_kept"):
        former = parse_ip(refusal.fields["before"])
        has_restarted = any(run.start and run.start > at for run in corosync_runs(view, refusal.node))
        if former and stanza.has_address(former) and not has_restarted:
            return True
    return False


def _working_peers(view: TimelineIndex, link: int) -> list[tuple[IpAddress, str]]:
    """Return the address and the interface of a link on each node that has that address."""
    peers = []
    for member in view.cluster.members:
        interfaces = network_of(view, member.name).live_ips
        of_link = link_addresses(view, member)[link : link + 1]
        peers += [(ip, interfaces[ip]) for ip in of_link if ip and ip in interfaces]
    return peers


def _intended_interface(network: NodeNetwork, ip: IpAddress, peers: Sequence[tuple[IpAddress, str]]) -> Stanza | None:
    """Return the interface in the subnet of an address, or else the one that the peers use, or else the only one."""
    if near := network.stanza_near(ip):
        return near[0]
    addressed = [stanza for stanza in network.stanzas.values() if stanza.addresses]
    of_peers = {interface for _, interface in peers}
    candidates = [stanza for stanza in addressed if stanza.name in of_peers] or addressed
    return candidates[0] if len(candidates) == 1 else None


def _configured_line(view: TimelineIndex, written: str) -> tuple[Evidence, ...]:
    """Return the line of corosync.conf that has an address."""
    settings = (setting for setting in view.timeline.settings if setting.setting_key.endswith("_addr"))
    return next((setting.evidence for setting in settings if setting.state == written), view.cluster.evidence)[:1]


def _time_of_loss(view: TimelineIndex, node: str) -> Instant | None:
    """Return the first lost link, boot or corosync start since a link last came up and either file was last edited."""
    edits = (last_change_of(view, node, path) for path in (INTERFACES_FILE, "etc/corosync/corosync.conf"))
    last_up = max((at for at, _ in view.dated_events(node, "knet_link_up")), default=None)
    earliest = max(filter(None, (*edits, last_up)), default=None)
    if earliest is None:
        return None
    losses = [at for at, _ in view.events_between(node, earliest.us, FOREVER_US, "knet_link_down")[:1]]
    starts = (run.start for run in corosync_runs(view, node) if run.start and run.start.us > earliest.us)
    return min(filter(None, (*losses, *starts, view.starts_of_boots(node).after(earliest.us))), default=None)
