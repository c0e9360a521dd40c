"""Decides whether a command for the packet filter concerns only other traffic than that which a failure lacked."""

from collections.abc import Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.incidents.causes.prerequisites import PARTS, Prerequisites
from pveforensics.model import Cluster
from pveforensics.setup.collected.interfaces import parse_ip, parse_network

_PORTS = LazyPattern(r"[ -][sd]ports? (\d{1,5}(?:,\d{1,5})*)(?!\S)")
"""Single ports. A range can also have those that clients pick at random."""
_FORWARDS = LazyPattern(r" -[ADIP] FORWARD\b|^nft .* forward ")
_REMOTE_END = LazyPattern(r"(?i) (?:input\b.* (?:-s|--source|saddr)|output\b.* (?:-d|--destination|daddr)) (\S+)")


def filters_other_traffic(command: str, needs: Prerequisites, cluster: Cluster) -> bool:
    """Return whether a rule is limited to a chain, ports or hosts that a failure is known not to have used."""
    is_of_own_connection = any(part.ports for part in needs.parts)
    if is_of_own_connection and _FORWARDS.search(command):
        return True
    if "!" in command:
        return False  # A negated condition matches everything else.
    return _has_other_ports(command, needs) or _has_other_hosts(command, _remote_hosts(needs, cluster))


def _has_other_ports(command: str, needs: Prerequisites) -> bool:
    used = [ports for part in needs.parts for ports in part.ports]
    named = [int(port) for ports in _PORTS.findall(command) for port in ports.split(",")]
    return bool(used and named) and not any(first <= port <= last for first, last in used for port in named)


def _has_other_hosts(command: str, hosts: Sequence[str]) -> bool:
    remote_end = _REMOTE_END.search(command)
    network = parse_network(remote_end[1]) if remote_end else None
    if network is None or not hosts:
        return False
    return all(address is not None and address not in network for address in map(parse_ip, hosts))


def _remote_hosts(needs: Prerequisites, cluster: Cluster) -> list[str]:
    """Return all hosts that a failure can have lacked. Those of a QDevice and of Ceph's OSDs are not recorded."""
    if PARTS["ceph"] in needs.parts or PARTS["ceph_monitors"] in needs.parts:
        return []
    servers = [thing.removeprefix("server:") for thing in needs.things if thing.startswith("server:")]
    if PARTS["cluster_traffic"] not in needs.parts:
        return servers
    if cluster.qdevice or not cluster.is_from_corosync_conf:
        return []
    return [*servers, *(address for member in cluster.members for address in member.addresses)]
