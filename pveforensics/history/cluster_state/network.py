"""Finds the addresses of the corosync links, the QDevice and the storage servers."""

import contextlib
import ipaddress
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.history.cluster_config import Configuration, Storage, split_words
from pveforensics.history.cluster_state import (
    IpAddress,
    LinkAddress,
    NetworkAddress,
    QDeviceSettings,
    SharedStorage,
    Subnet,
)
from pveforensics.history.cluster_state.recency import first_line, newest_dump
from pveforensics.history.cluster_state.settings import FileSettings
from pveforensics.history.evidence import lines_of_rows
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Member, Snapshot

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
    if not view.snapshots_of(node, "interfaces"):
        return None
    return tuple(dict.fromkeys(subnet for subnet, _, _ in _interfaces(view, node)))


def _interfaces(view: TimelineIndex, node: str) -> Iterator[tuple[Subnet, Snapshot, Mapping[str, str]]]:
    """Yield each subnet of a node with the file and the row of its interface."""
    for dump in view.snapshots_of(node, "interfaces"):
        for row in dump.rows:
            for network in row.get("networks", "").split():
                yield ipaddress.ip_network(network), dump, row


def _link_address(view: TimelineIndex, node: str, address: NetworkAddress) -> LinkAddress:
    """Add the subnet of the interface that has the address, or else of one whose subnet contains it."""
    matches = [each for each in _interfaces(view, node) if address.ip is not None and address.ip in each[0]]
    if not matches:
        return LinkAddress(address)
    subnet, dump, row = next((each for each in matches if address.ip in _addresses_of(each[2])), matches[0])
    cited = {"line": row.get("_address_line", ""), "text": row.get("_address_text", "")}
    return LinkAddress(address, subnet, row["iface"], first_line(lines_of_rows(dump, cited)))


def _addresses_of(interface: Mapping[str, str]) -> set[IpAddress]:
    parsed = (_parse_ip(each.partition("/")[0]) for each in interface.get("address", "").split())
    return {ip for ip in parsed if ip is not None}


def _parse_ip(host: str) -> IpAddress | None:
    """Parse an address that may have a port, such as `10.0.0.1:6789` or `[fd00::1]:3260`. A name gives None."""
    without_port = host[1:].partition("]")[0] if host.startswith("[") else host.partition(":")[0]
    for candidate in (host, without_port):
        with contextlib.suppress(ValueError):
            return ipaddress.ip_address(candidate)
    return None


def _resolve(view: TimelineIndex, host: str, line: Evidence | None) -> NetworkAddress:
    """Return a host with its IP address. A name is resolved only if the bundle gives it exactly one address."""
    if (ip := _parse_ip(host)) is not None:
        return NetworkAddress(host, ip, line)
    short_name = host.partition(":")[0].partition(".")[0]
    # The addresses of a node's other links are aliases of its name too, but the name does not resolve to them.
    of_links = {address for member in view.cluster.members for address in member.addresses}
    aliases = (alias for alias, name in view.naming.aliases.items() if name == short_name and alias not in of_links)
    ips = {ip for ip in map(_parse_ip, aliases) if ip is not None}
    return NetworkAddress(host, ips.pop() if len(ips) == 1 else None, line)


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
    outages = (each for each in intervals if each.subject.startswith("qdevice:") and each.node in log_ends)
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
    base = configuration.storage(storage.options.get("base", "").partition(":")[0])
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
    outages = (
        interval
        for interval in intervals
        if interval.subject.startswith("storage:") and interval.state == "offline" and interval.end is None
    )
    nodes = {outage.subject.partition("@")[2] for outage in outages if outage.fields.get("storage") == storage.id}
    return tuple(sorted(filter(None, nodes)))


def _member_at(view: TimelineIndex, server: NetworkAddress) -> str:
    """Return the member of the cluster that has the name or address of a server, or an empty string."""
    members = sorted(member.name for member in view.cluster.members)
    named = view.resolve(str(server.ip or server.written))
    if named and named in members:
        return named
    owners = (node for node in members for _, _, row in _interfaces(view, node) if server.ip in _addresses_of(row))
    return next(owners, "")


def _own_ceph_monitors(view: TimelineIndex) -> tuple[NetworkAddress, ...]:
    """Return the monitors in ceph.conf, which a Ceph storage without `monhost` uses."""
    ceph_conf = next(view.dumps("ceph_conf"), None)
    if ceph_conf is None:
        return ()
    lines = (each.evidence[0] for each in view.timeline.settings if each.subject.endswith("/ceph_conf.mon_host"))
    line = first_line(lines)
    # A monitor may be written with its protocols, as in `[v2:10.0.0.1:3300,v1:10.0.0.1:6789]`.
    hosts = (each.split("v1:")[-1].split("v2:")[-1] for each in split_words(ceph_conf.fields.get("mon_host", "")))
    monitors = (_resolve(view, host, line) for host in hosts)
    return tuple({monitor.ip or monitor.written: monitor for monitor in monitors}.values())
