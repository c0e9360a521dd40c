"""Finds the addresses of the corosync links, the QDevice and the storage servers."""

from collections.abc import Sequence

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Member
from pveforensics.outlook.cluster_state import LinkAddress, NetworkAddress, QDeviceSettings, SharedStorage
from pveforensics.outlook.cluster_state.recency import first_line, newest_dump
from pveforensics.outlook.cluster_state.settings import FileSettings
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import Subnet, network_of
from pveforensics.setup.dependencies.network import resolve_host
from pveforensics.setup.parts import Storage, split_words

_MOST_LINKS = 8  # Kronosnet supports the links 0 to 7.
_RETRY_S = 30  # corosync-qdevice logs a failed connection every 8 s by default.


def links_of_member(view: TimelineIndex, corosync: FileSettings, member: Member) -> dict[int, LinkAddress]:
    """Return the addresses of a node by link number. The numbers may have gaps."""
    keys = {number: f"nodelist.{member.name}.ring{number}_addr" for number in range(_MOST_LINKS)}
    written = {number: corosync.value(key) for number, key in keys.items() if corosync.value(key)}
    # The section of a node without a `name` is filed under another key.
    written = written or dict(enumerate(member.addresses[:_MOST_LINKS]))
    return {
        number: _link_address(view, member.name, _resolve(view, host, corosync.line(keys[number])))
        for number, host in written.items()
    }


def subnets_of_node(view: TimelineIndex, node: str) -> tuple[Subnet, ...] | None:
    """Return the subnets of a node's interfaces, or None if the bundle lacks its network configuration."""
    stanzas = network_of(view, node).stanzas.values()
    return tuple(dict.fromkeys(subnet for stanza in stanzas for subnet in stanza.subnets)) if stanzas else None


def _link_address(view: TimelineIndex, node: str, address: NetworkAddress) -> LinkAddress:
    """Add the subnet of the interface that has the address, or else of one whose subnet contains it."""
    near = network_of(view, node).stanza_near(address.ip) if address.ip else None
    if near is None:
        return LinkAddress(address)
    stanza, subnet = near
    return LinkAddress(address, subnet, stanza.name, stanza.line_of("address"))


def _resolve(view: TimelineIndex, host: str, line: Evidence | None) -> NetworkAddress:
    return NetworkAddress(host, resolve_host(view, host), line)


def find_qdevice(view: TimelineIndex, corosync: FileSettings, intervals: Sequence[Interval]) -> QDeviceSettings | None:
    """Return the QDevice with the defaults of corosync-qdevice(8), or None if the cluster has none."""
    if not view.cluster.qdevice:
        return None
    host = corosync.value("quorum.device.net.host")
    host_line = corosync.line("quorum.device.net.host")
    has_commands = any(key.startswith("quorum.device.heuristics.exec_") for key in corosync.by_key)
    return QDeviceSettings(
        votes=view.cluster.qdevice_votes,
        algorithm=corosync.value("quorum.device.net.algorithm", "ffsplit"),
        host=_resolve(view, host, host_line) if host else None,
        tie_breaker=corosync.value("quorum.device.net.tie_breaker", "lowest"),
        has_heuristics=has_commands and corosync.value("quorum.device.heuristics.mode", "off") != "off",
        is_offline=_has_no_vote_in_status(view) or _is_unreachable_in_logs(view, intervals),
        evidence=corosync.line("quorum.device.net.algorithm", "quorum.device.net.host", "quorum.device.model"),
    )


def _has_no_vote_in_status(view: TimelineIndex) -> bool:
    """Return whether the newest quorum status of each node shows the QDevice without a vote for any member."""
    latest = (newest_dump(view, view.snapshots_of(node, "quorum_status")) for node in view.nodes)
    flags = [row["qdevice"].split(",") for dump in latest if dump for row in dump.rows if row.get("qdevice")]
    return bool(flags) and not any("V" in each for each in flags)


def _is_unreachable_in_logs(view: TimelineIndex, intervals: Sequence[Interval]) -> bool:
    """Return whether each node that has a log was still failing to connect to the QDevice when that log ended."""
    log_ends = {member.name: end for member in view.cluster.members if (end := view.last_sign(member.name))}
    outages = (each for each in intervals if each.is_about("qdevice") and each.node in log_ends)
    failing = {each.node for each in outages if each.end and log_ends[each.node].seconds_since(each.end) <= _RETRY_S}
    return bool(failing) and failing == log_ends.keys()


def find_shared_storages(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> dict[str, SharedStorage]:
    """Return the enabled shared storages with their servers."""
    storages = (each for each in (configuration.storages or {}).values() if each.shared and not each.disabled)
    return {storage.id: _shared_storage(view, configuration, storage, intervals) for storage in storages}


def _shared_storage(
    view: TimelineIndex, configuration: Configuration, storage: Storage, intervals: Sequence[Interval]
) -> SharedStorage:
    """Return a storage with its own servers, or with those of the storage that it is built on."""
    base = configuration.storage(storage.base)
    provider = base or storage
    servers = tuple(_resolve(view, host, provider.evidence) for host in provider.servers)
    is_ceph = storage.type in ("rbd", "cephfs")
    is_ceph_on_nodes = is_ceph and all(_member_at(view, server) for server in servers)
    if is_ceph and not servers:
        servers = _own_ceph_monitors(view)
    # The server of Ceph or GlusterFS is only the first contact, and the data is on other hosts too.
    has_one_server = len(servers) == 1 and not is_ceph and provider.type != "glusterfs"
    return SharedStorage(
        storage.id,
        servers,
        is_ceph_on_nodes,
        base.id if base else "",
        storage.evidence,
        is_ceph=is_ceph,
        serving_node=_member_at(view, servers[0]) if has_one_server else "",
        offline_on=_nodes_without(storage, intervals),
    )


def _nodes_without(storage: Storage, intervals: Sequence[Interval]) -> tuple[str, ...]:
    """Return the nodes on which an outage of the storage has no end."""
    outages = (state for state in intervals if state.qualified_state == "storage.offline" and state.end is None)
    nodes = {outage.node for outage in outages if outage.fields.get("storage") == storage.id}
    return tuple(sorted(filter(None, nodes)))


def _member_at(view: TimelineIndex, server: NetworkAddress) -> str:
    """Return the member of the cluster that has the name or address of a server, or an empty string."""
    members = sorted(member.name for member in view.cluster.members)
    named = view.resolve(str(server.ip or server.written))
    if named and named in members:
        return named
    owners = (node for node in members if server.ip and network_of(view, node).interfaces_with([str(server.ip)]))
    return next(owners, "")


def _own_ceph_monitors(view: TimelineIndex) -> tuple[NetworkAddress, ...]:
    """Return the monitors in ceph.conf, which a Ceph storage without `monhost` uses."""
    ceph_conf = next(view.dumps("ceph_conf"), None)
    if ceph_conf is None:
        return ()
    lines = (each.evidence[0] for each in view.timeline.settings if each.setting_key == "ceph_conf.mon_host")
    line = first_line(lines)
    # A monitor may be written with its protocols, as in `[v2:10.0.0.1:3300,v1:10.0.0.1:6789]`.
    hosts = (each.split("v1:")[-1].split("v2:")[-1] for each in split_words(ceph_conf.fields.get("mon_host", "")))
    monitors = (_resolve(view, host, line) for host in hosts)
    return tuple({monitor.ip or monitor.written: monitor for monitor in monitors}.values())
