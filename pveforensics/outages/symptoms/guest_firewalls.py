"""Finds the guests whose own firewall drops all traffic in one direction (pve-firewall:src/PVE/Firewall.pm).

Whatever cannot be evaluated counts in favor of the traffic.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.marks import WITHHELD
from pveforensics.history.changes.edits import find_edits
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import web_requests
from pveforensics.model import Evidence
from pveforensics.setup.collected.interfaces import parse_ip, parse_subnets
from pveforensics.setup.dependencies.firewall import firewall_files, is_firewall_stopped, uses_nftables
from pveforensics.setup.dependencies.guest_networks import network_devices
from pveforensics.setup.dependencies.listings import ListedRow, last_change_of
from pveforensics.setup.parts import Guest, is_set
from pveforensics.setup.references import parse_properties
from pveforensics.setup.versions.earlier_values import differences_at
from pveforensics.setup.versions.settings import CLUSTER_FIREWALL, LINE_SEPARATOR, FileId
from pveforensics.sources.documents.settings.firewall import parse_entry
from pveforensics.timebase import MINUTE, Instant

OUTBOUND_ONLY = "outbound_only"
"""The default policy drops incoming connections but not replies, which suits a guest that offers no service."""
CERTAIN_BLOCKS = ("firewall_in", "firewall_out")
POSSIBLE_BLOCK = "firewall"
"""Only the traffic can show whether such a firewall has shut anybody out."""

_Sections = Mapping[str, Sequence[ListedRow]]
_DEFAULT_POLICIES = {"IN": "DROP", "OUT": "ACCEPT"}
_CONDITIONS = ("macro", "source", "dest", "proto", "dport", "other")


class FirewallBlock(NamedTuple):
    """`how` is `firewall_in`, `firewall_out`, `ip_filter` or `OUTBOUND_ONLY`."""

    how: str
    evidence: tuple[Evidence, ...]


def find_firewall_block(view: TimelineIndex, guest: Guest, key: str) -> FirewallBlock | None:
    """Return what drops the traffic of the network device `key`, if the firewall is enabled on all three levels."""
    files = _firewall_files(view, guest.node)
    return _find_block(view, guest, key, files.get(guest.vmid, {}), files.get("", {}))


def find_default_drop(view: TimelineIndex, guest: Guest) -> tuple[Evidence, ...]:
    """Return the lines by which a guest's firewall is set to drop the incoming connections that no rule accepts."""
    files = _firewall_files(view, guest.node)
    own, cluster = files.get(guest.vmid, {}), files.get("", {})
    for key in network_devices(guest):
        general = (rule for rule in _rules(own, cluster, key) if not any(rule[part] for part in _CONDITIONS))
        if (switches := _find_switches(guest, key, own, cluster)) and (drop := _find_drop(own, general, "IN")):
            return distinct_lines(drop.line, *switches)
    return ()


def list_accepted_ports(view: TimelineIndex, guest: Guest) -> list[str]:
    """Return the ports of the rules that admit connections to a guest, or none if a rule admits anything else."""
    files = _firewall_files(view, guest.node)
    rules = (
        rule for key in network_devices(guest) for rule in _rules(files.get(guest.vmid, {}), files.get("", {}), key)
    )
    accepting = [rule for rule in rules if (rule["direction"], rule["action"]) == ("IN", "ACCEPT")]
    if not all(rule["proto"] in ("tcp", "udp") and rule["dport"].isdecimal() for rule in accepting):
        return []
    return list(dict.fromkeys(f"{rule['proto'].upper()} port {rule['dport']}" for rule in accepting))


def find_earlier_block(view: TimelineIndex, guest: Guest, key: str, at: Instant | None) -> str:
    """Return one of the `CERTAIN_BLOCKS` that held at a time, `POSSIBLE_BLOCK`, or an empty string.

    An edit is logged without the position of its rule, so a block is certain only if it holds in any order.
    """
    own, cluster = (_file_at(view, guest.node, owner, at) for owner in (guest.vmid, ""))
    if own is None or cluster is None:
        return ""
    accepts_first = sorted(own.get("rules", ()), key=lambda rule: rule["action"] in ("DROP", "REJECT"))
    # The rules that the guest has in the end show whether it offers a service.
    collected = _firewall_files(view, guest.node).get(guest.vmid, {}).get("rules", ())
    intended = [replace(rule, values={**rule.values, "enabled": "no"}) for rule in collected]
    best, worst = ({**own, "rules": [*rules, *intended]} for rules in (accepts_first, accepts_first[::-1]))
    block = _find_block(view, guest, key, best, cluster)
    if block and block.how in CERTAIN_BLOCKS:
        return block.how
    return POSSIBLE_BLOCK if _find_block(view, guest, key, worst, cluster) else ""


def _file_at(view: TimelineIndex, node: str, owner: str, at: Instant | None) -> _Sections | None:
    """Return a file with the options and rules that it had at a time, or None if one of them is unknown."""
    sections = dict(_firewall_files(view, node).get(owner, {}))
    source = next((row.source for rows in sections.values() for row in rows), None)
    differences = differences_at(view, FileId(f"/etc/pve/firewall/{owner or 'cluster'}.fw"), at)
    for (_, key), dated in differences.items():
        if dated.value is None or source is None or WITHHELD in dated.value or key == "group":
            return None
        if key == "rules":
            texts = filter(None, dated.value.split(LINE_SEPARATOR))
            sections[key] = [ListedRow(parse_entry(key, text), source) for text in texts]
        else:
            others = [row for row in sections.get("options", ()) if row["key"] != key]
            earlier = [ListedRow({"key": key, "value": dated.value}, source)] if dated.value else []
            sections["options"] = [*others, *earlier]
    return sections


def vmids_with_firewall(view: TimelineIndex) -> list[str]:
    """Return the guests of which any node has a firewall file."""
    return sorted({owner for node in view.nodes for owner in _firewall_files(view, node) if owner})


def _find_block(
    view: TimelineIndex, guest: Guest, key: str, own: _Sections, cluster: _Sections
) -> FirewallBlock | None:
    device = parse_properties(guest.options[key])
    switches = _find_switches(guest, key, own, cluster)
    if not switches or not _is_applied(view, guest.node):
        return None
    allowed = own.get(f"ipset ipfilter-{key}", ())
    # pve-firewall adds the configured address to the set, whereas proxmox-firewall takes the set as it is written.
    if uses_nftables(view, guest.node) and _excludes(allowed, device.get("ip", "")):
        return FirewallBlock("ip_filter", distinct_lines(allowed[0].line, *switches))
    return _find_closed_direction(own, cluster, key, switches)


def _find_switches(guest: Guest, key: str, own: _Sections, cluster: _Sections) -> list[Evidence | None]:
    """Return the lines that enable the firewall of a network device, unless one of its three levels is disabled."""
    switches = [row.line for file in (own, cluster) if (row := _option(file, "enable")) and row["value"] != "0"]
    return switches if len(switches) == 2 and is_set(parse_properties(guest.options[key]), "firewall") else []


def _find_closed_direction(
    own: _Sections, cluster: _Sections, key: str, switches: Sequence[Evidence | None]
) -> FirewallBlock | None:
    if drop := _find_drop(own, _rules(own, cluster, key), "IN"):
        has_services = any(_offers_service(rule, cluster) for rule in own.get("rules", ()))
        if has_services or _find_drop(own, _rules(own, cluster, key), "OUT"):
            return FirewallBlock("firewall_in", distinct_lines(drop.line, *switches))
        return FirewallBlock(OUTBOUND_ONLY, distinct_lines(drop.line, *switches))
    if drop := _find_drop(own, _rules(own, cluster, key), "OUT"):
        return FirewallBlock("firewall_out", distinct_lines(drop.line, *switches))
    return None


def _offers_service(rule: ListedRow, cluster: _Sections) -> bool:
    """Return whether a rule, even a disabled one, suggests that its guest is meant to accept connections."""
    members = cluster.get(f"group {rule['action'].lower()}", ()) if rule["direction"] == "GROUP" else [rule]
    return any((member["direction"], member["action"]) == ("IN", "ACCEPT") for member in members)


def _is_applied(view: TimelineIndex, node: str) -> bool:
    """Return whether the configured rules are in effect. A service that cannot load them logs that every 10 seconds."""
    if is_firewall_stopped(view, node):
        return False
    errors = view.events_of(node, "service.firewall_not_applied")[-1:]
    times = filter(None, (error.last or error.at for error in errors))
    return all(end_of_logs_us(view) - failed.us > 2 * MINUTE for failed in times)


@remembered
def times_of_enabling(view: TimelineIndex, node: str) -> Sequence[Instant]:
    """Return when the firewall of the datacenter may have been enabled. Most edits of its file only change rules."""
    times = [edit.at for edit in find_edits(view) if (edit.subject, edit.key) == ("firewall:cluster", "enable")]
    times += (request.at for request in web_requests(view) if request.path == "cluster/firewall/options")
    rows = [row for section in _firewall_files(view, node).get("", {}).values() for row in section]
    if all(row["key"] == "enable" for row in rows):
        times.append(last_change_of(view, node, CLUSTER_FIREWALL.removeprefix("/")))
    return list(filter(None, times))


@remembered
def _firewall_files(view: TimelineIndex, node: str) -> Mapping[str, _Sections]:
    """Return the sections of the complete files by VMID. That of the datacenter has an empty one."""
    return {
        dump.fields["owner"]: group_by_key((row["section"], ListedRow(row, dump)) for row in dump.rows)
        for dump in firewall_files(view, node)
        if dump.fields["scope"] != "host" and "is_cut" not in dump.fields
    }


def _option(file: _Sections, key: str) -> ListedRow | None:
    return next((row for row in file.get("options", ()) if row["key"] == key), None)


def _rules(own: _Sections, cluster: _Sections, key: str) -> Iterator[ListedRow]:
    """Yield the enabled rules of a network device in their order, with each security group expanded once."""
    expanded = set()
    for rule in own.get("rules", ()):
        if rule["enabled"] != "yes" or rule["iface"] not in ("", key):
            continue
        group = f"group {rule['action'].lower()}"
        if rule["direction"] != "GROUP":
            yield rule
        elif group not in expanded:
            expanded.add(group)
            yield from (member for member in cluster.get(group, ()) if member["enabled"] == "yes")


def _find_drop(own: _Sections, rules: Iterator[ListedRow], direction: str) -> ListedRow | None:
    """Return the rule or option that drops everything in a direction before any rule accepts something."""
    for rule in (rule for rule in rules if rule["direction"] == direction):
        if rule["action"] == "ACCEPT":
            return None
        if not any(rule[condition] for condition in _CONDITIONS):
            return rule
    policy = _option(own, f"policy_{direction.lower()}")
    action = policy["value"] if policy else _DEFAULT_POLICIES[direction]
    return None if action == "ACCEPT" else policy or _option(own, "enable")


def _excludes(members: Sequence[ListedRow], address: str) -> bool:
    """Return whether an IP set without aliases lacks the static address of a container."""
    ip = parse_ip(address.partition("/")[0])
    networks = parse_subnets(member["value"] for member in members)
    return ip is not None and 0 < len(networks) == len(members) and not any(ip in network for network in networks)
