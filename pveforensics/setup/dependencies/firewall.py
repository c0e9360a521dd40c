"""Evaluates the rules of a node's firewall (pve-firewall:src/PVE/Firewall.pm, `enable_host_firewall`).

Whatever cannot be evaluated counts in favor of the connection, so a connection is never wrongly called blocked.
"""

from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import copy_of_file
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Snapshot
from pveforensics.setup.collected.build import copies_of_view
from pveforensics.setup.collected.interfaces import Subnet, parse_network
from pveforensics.setup.dependencies.node_defects import is_in_this_boot, newest_rows
from pveforensics.setup.service_table import any_unit_named_by
from pveforensics.timebase import Instant

_MOST_RULES = 2_000
_BLACKLIST = "ipset blacklist"
_SERVICE_NAMES = {22: "ssh", 443: "https"}
PROTOCOL_NUMBERS = {"tcp": "6", "udp": "17"}
_MACROS_OF_PORT = {22: ("SSH",), 443: ("HTTPS", "Web"), 8006: ("PMG",)}
"""The macros that include a port for which connections are evaluated."""


class FirewallLine(Struct, frozen=True):
    """An option, alias or rule, with the path of its file on the node."""

    row: Mapping[str, str]
    file: str
    evidence: tuple[Evidence, ...]

    @property
    def is_beyond_model(self) -> bool:
        """Whether a rule has an unknown action, or a condition that is not evaluated, such as a source port."""
        return bool(self.row["other"]) or self.row["action"] not in ("ACCEPT", "DROP", "REJECT")

    @property
    def facts(self) -> dict[str, str]:
        """Where it is, for a finding and its repair."""
        return {"file": self.file, "name": self.file.rpartition("/")[2], "number": self.row["line"]}

    @property
    def is_in_blacklist(self) -> bool:
        """Whether it is an entry of the IP set `blacklist`, which no rule can override."""
        return self.row["section"] == _BLACKLIST


def covers(networks: Sequence[Subnet | None], clients: Subnet) -> bool | None:
    """Return whether the networks have all of the clients or none of them, and otherwise None."""
    overlapping = [net for net in networks if net and net.version == clients.version and net.overlaps(clients)]
    if any(network.prefixlen <= clients.prefixlen for network in overlapping):
        return True
    return None if overlapping or None in networks else False


class HostFirewall:
    """The firewall of one node. `local_network` is the subnet of the address to which its name resolves."""

    def __init__(self, lines: Sequence[FirewallLine], local_network: Subnet | None) -> None:
        self._sections = group_by_key((line.row["section"].lower(), line) for line in lines)
        self._options = {line.row["key"]: line for line in self._sections["options"]}
        aliases = {line.row["key"].lower(): parse_network(line.row["value"]) for line in self._sections["aliases"]}
        self._aliases = {"local_network": local_network, **aliases}
        self.files = tuple(dict.fromkeys(line.file for line in lines))
        self.is_nftables = any(_selects_nftables(line.row) for line in self._sections["options"])
        self.switch = self._options["enable"]
        self.management_networks = [self._aliases["local_network"], *self._members_of("management")]
        self.management_names = [str(network) for network in dict.fromkeys(self.management_networks) if network]

    def find_block(self, clients: Subnet, port: int) -> FirewallLine | None:
        """Return the rule that drops all connections of these clients to a management port, or else the `switch`."""
        if entry := self._blacklisting(clients):
            return entry
        if rule := self.find_rule(clients, port):
            return None if rule.row["action"] == "ACCEPT" else rule
        is_dropped = self._drops_by_default() and covers(self.management_networks, clients) is False
        return self.switch if is_dropped else None

    def find_rule(
        self, peers: Subnet, port: int, protocol: str = "tcp", iface: str = "", direction: str = "IN"
    ) -> FirewallLine | None:
        """Return the first rule that may admit the traffic with these peers, or that certainly drops all of it."""
        remote, local = ("source", "dest") if direction == "IN" else ("dest", "source")
        for rule in self._rules_for(port, protocol, direction):
            applies = covers(self._networks_of(rule.row[remote]), peers) if rule.row[remote] else True
            if applies is not False and rule.row["action"] == "ACCEPT":
                return rule
            if rule.is_beyond_model:
                continue
            if applies and rule.row["iface"] in ("", iface) and not rule.row[local]:
                return rule
        return None

    def find_unevaluated(self, clients: Subnet, port: int) -> FirewallLine | None:
        """Return a rule with an unknown condition that may decide on the connections of these clients."""
        deciding = self.find_rule(clients, port)
        for rule in self._rules_for(port):
            source = rule.row["source"]
            if rule.is_beyond_model and (not source or covers(self._networks_of(source), clients) is not False):
                return rule
            if rule is deciding:
                break
        return None

    def _blacklisting(self, clients: Subnet) -> FirewallLine | None:
        """Return the entry of the IP set `blacklist` for these clients. Only pve-firewall applies it, before any rule."""
        if self.is_nftables or not covers(self._members_of("blacklist"), clients):
            return None
        entries = self._sections[_BLACKLIST]
        return next(entry for entry in entries if covers([self._network_of(entry.row["value"])], clients))

    def admits_only_management(self, port: int) -> bool:
        """Return whether no rule concerns a port, so that only the `management_networks` can reach it."""
        blacklist = self._members_of("blacklist")
        if any(covers(blacklist, network) is not False for network in self.management_networks if network):
            return False
        return self._drops_by_default() and not any(self._rules_for(port)) and None not in self.management_networks

    def _drops_by_default(self) -> bool:
        return "policy_in" not in self._options or self._options["policy_in"].row["value"] != "ACCEPT"

    def _rules_for(self, port: int, protocol: str = "tcp", direction: str = "IN") -> Iterator[FirewallLine]:
        """Yield the enabled rules for a port in their order, with each security group expanded once."""
        expanded = set()
        for rule in self._sections["rules"]:
            group = rule.row["action"].lower()
            if _concerns_port(rule.row, port, protocol, direction):
                yield rule
            elif (rule.row["direction"], rule.row["enabled"]) == ("GROUP", "yes") and group not in expanded:
                expanded.add(group)
                of_group = self._sections[f"group {group}"]
                members = (member for member in of_group if _concerns_port(member.row, port, protocol, direction))
                yield from (member for member in members if not rule.row["iface"] or member.row["action"] == "ACCEPT")

    def _networks_of(self, source: str) -> list[Subnet | None]:
        """Return the networks of an IP set, an alias or a list. None stands for one that is unknown."""
        if not source.startswith("+"):
            return [self._network_of(entry) for entry in source.split(",")]
        name = source[1:].removeprefix("dc/").lower()
        return self.management_networks if name == "management" else self._members_of(name) or [None]

    def _members_of(self, ipset: str) -> list[Subnet | None]:
        members = [self._network_of(line.row["value"]) for line in self._sections[f"ipset {ipset}"]]
        return [None] if None in members else members  # An entry with `!` is an exception to the others.

    def _network_of(self, entry: str) -> Subnet | None:
        return parse_network(entry) or self._aliases.get(entry.removeprefix("dc/").lower())


def _concerns_port(rule: Mapping[str, str], port: int, protocol: str, direction: str) -> bool:
    """Return whether a rule is enabled and applies to packets to a TCP or UDP port."""
    protocols = ("", protocol, PROTOCOL_NUMBERS[protocol])
    if (rule["enabled"], rule["direction"]) != ("yes", direction) or rule["proto"].lower() not in protocols:
        return False
    if rule["macro"]:
        return rule["macro"] in _MACROS_OF_PORT.get(port, ())
    if _SERVICE_NAMES.get(port) in rule["dport"].split(","):
        return True
    ranges = (entry.partition(":") for entry in rule["dport"].split(","))
    return not rule["dport"] or any(whole_number(low) <= port <= whole_number(high or low) for low, _, high in ranges)


def firewall_of(view: TimelineIndex, node: str, local_network: Subnet | None, copy_on: str = "") -> HostFirewall | None:
    """Return the firewall of a node, or None if it is off or its configuration was not collected in full.

    `copy_on` names another node from whose /etc/pve the configuration is read.
    """
    if is_firewall_stopped(view, node):
        return None
    firewall = configured_firewall(view, node, local_network, copy_on)
    return firewall if firewall and firewall.switch.row["value"] != "0" else None


def is_firewall_stopped(view: TimelineIndex, node: str) -> bool:
    """Return whether the status of pve-firewall, or else its last line in the current boot, shows it stopped."""
    if states := [row["state"] for row, _ in newest_rows(view, node, "firewall_status")]:
        return "stopped" in states
    for at, line in _jobs_of_service(view, node)[-1:]:
        return line.kind == "service.stopped" and is_in_this_boot(view, node, at)
    return False


@remembered
def _jobs_of_service(view: TimelineIndex, node: str) -> Sequence[tuple[Instant, Event]]:
    jobs = view.dated_events(node, "service.stopped", "service.starting", "service.started")
    return [(at, line) for at, line in jobs if any_unit_named_by(line) == "pve-firewall"]


def firewall_files(view: TimelineIndex, node: str) -> Sequence[Snapshot]:
    """Return the firewall configuration of the cluster. A plain bundle often has only one copy of /etc/pve."""
    own = view.snapshots_of(node, "firewall_config")
    if own or node not in view.nodes or view.snapshots_of(node, "collect_manifest"):
        return own
    files = copies_of_view(view).all("firewall_config")
    return [file for file in files if copy_of_file(file) == copy_of_file(files[0])]


def configured_firewall(
    view: TimelineIndex, node: str, local_network: Subnet | None, copy_on: str = ""
) -> HostFirewall | None:
    """Return the firewall that a node has while its service runs and that of the datacenter is enabled."""
    files = firewall_files(view, copy_on or node)
    dumps = {dump.fields["scope"]: dump for dump in files if _applies_to(dump, node)}
    cluster = dumps.get("cluster")
    host = dumps.get("host")
    if cluster is None or not _enable_option(cluster) or (host and _enable_option(host) == "0"):
        return None
    lines = []
    for path, dump in ((f"/etc/pve/nodes/{node}/host.fw", host), ("/etc/pve/firewall/cluster.fw", cluster)):
        if dump is None:
            continue
        if "is_cut" in dump.fields or len(dump.rows) > _MOST_RULES:
            return None
        lines += [FirewallLine(row, path, lines_of_rows(dump, row)) for row in dump.rows]
    return HostFirewall(lines, local_network)


@remembered
def uses_nftables(view: TimelineIndex, node: str) -> bool:
    """Return whether proxmox-firewall applies the rules of a node in place of pve-firewall."""
    own = (dump for dump in firewall_files(view, node) if dump.fields["owner"] == node)
    return any(_selects_nftables(row) for dump in own for row in dump.rows)


def _selects_nftables(row: Mapping[str, str]) -> bool:
    return (row["section"], row["key"], row["value"]) == ("options", "nftables", "1")


def _applies_to(dump: Snapshot, node: str) -> bool:
    return dump.fields["scope"] == "cluster" or dump.fields["owner"] == node


def _enable_option(dump: Snapshot) -> str:
    return next((row["value"] for row in dump.rows if (row["section"], row["key"]) == ("options", "enable")), "")
