"""Evaluates the IPv4 rules that other programs than Proxmox VE have loaded, such as Docker, ufw or fail2ban.

A rule that cannot be evaluated counts in favor of the packet, so a packet is never wrongly called dropped.
"""

from collections.abc import Callable, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.dependencies import DefectKind
from pveforensics.setup.collected.interfaces import Subnet, parse_network
from pveforensics.setup.dependencies.firewall import PROTOCOL_NUMBERS, covers
from pveforensics.setup.dependencies.listings import ListedRow
from pveforensics.setup.dependencies.node_defects import NodeDefect

_DEEPEST_JUMP = 16
_NTP_PORT = 123
_DROPS = ("DROP", "REJECT")
_WITHOUT_VERDICT = ("", "LOG", "NFLOG", "MARK", "TCPMSS")
_EXPRESSION = LazyPattern(r"!?(?:v?map$|[.&@<>]|$)")
"""The collector took this for a value, but it begins a map, a concatenation, a mask, a named set or a comparison."""
_OWNERS = {"DOCKER": "Docker", "ufw-": "ufw"}
"""The programs that set the policy of a chain, by the prefix of the chains to which it jumps."""

_ChainId = tuple[str, str, str]


class FirstPacket(NamedTuple):
    """The first packet of a connection at the hook `input`, `forward` or `output`. An empty value is unknown."""

    hook: str
    source: Subnet | None = None
    destination: Subnet | None = None
    protocol: str = ""
    port: int = 0
    inbound: str = ""
    outbound: str = ""
    is_of_web_client: bool = False
    state: str = "new"


class FilterDrop(NamedTuple):
    """The rule or policy that drops a packet, the chain in which its evaluation began, and the program behind it."""

    rule: ListedRow
    base_chain: str
    owner: str

    @property
    def facts(self) -> dict[str, str]:
        """The facts for a finding and its repair."""
        of_rule = {column: self.rule[column] for column in ("program", "table", "number", "client")}
        return {**of_rule, "filter_chain": self.rule["chain"], "base_chain": self.base_chain, "owner": self.owner}

    def as_defect(self, problem: str, facts: Mapping[str, str], *lines: Evidence | None) -> NodeDefect:
        """Return the defect that cites the rule first, and has further facts."""
        cited = distinct_lines(self.rule.line, *lines)
        all_facts = {**self.facts, **facts}
        return NodeDefect(
            DefectKind.RESTRICTED, "", self.rule["target"], evidence=cited, problem=problem, facts=all_facts
        )


class _ChainResult(NamedTuple):
    """What a chain does. Unless it may accept or certainly drops the packet, the evaluation continues after it."""

    may_accept: bool = False
    drop: ListedRow | None = None


@remembered
def filter_chains(view: TimelineIndex, node: str) -> Mapping[_ChainId, Sequence[ListedRow]] | None:
    """Return the declaration and the rules of each chain, or None unless all of them were collected."""
    for dump in view.snapshots_of(node, "packet_filter")[-1:]:
        if "is_cut" not in dump.fields:
            rules = (ListedRow(row, dump) for row in dump.rows)
            return group_by_key(((rule["program"], rule["table"], rule["chain"]), rule) for rule in rules)
    return None


@remembered
def find_drop(view: TimelineIndex, node: str, packet: FirstPacket) -> FilterDrop | None:
    """Return what certainly drops a packet. It has to pass every chain of its hook."""
    chains = filter_chains(view, node) or {}
    evaluation = _ChainEvaluation(chains, packet)
    for chain, (policy, *rules) in chains.items():
        if policy["hook"] != packet.hook:
            continue
        result = evaluation.result_of(chain, 0)
        drop = result.drop or policy
        if not result.may_accept and drop["target"] in _DROPS:
            return FilterDrop(drop, policy["chain"], _owner_of(drop, rules))
    return None


@remembered
def find_unevaluated_rule(view: TimelineIndex, node: str, packet: FirstPacket) -> tuple[Evidence, ...]:
    """Return the line of the first rule that may decide on a packet, but has an unknown condition or target."""
    chains = filter_chains(view, node) or {}
    evaluation = _ChainEvaluation(chains, packet)
    for chain, rules in chains.items():
        if rules[0]["hook"] == packet.hook:
            evaluation.result_of(chain, 0)
    return distinct_lines(*(rule.line for rule in evaluation.unevaluated[:1]))


def find_own_traffic_drop(view: TimelineIndex, node: str) -> FilterDrop | None:
    """Return what drops the time requests of a node or their replies. Its other requests then usually fail too."""
    request = FirstPacket("output", protocol="udp", port=_NTP_PORT)
    reply = FirstPacket("input", protocol="udp", state="established")
    return find_drop(view, node, request) or find_drop(view, node, reply)


def _owner_of(drop: ListedRow, base_rules: Sequence[ListedRow]) -> str:
    if drop["chain"].startswith("f2b-"):
        return "fail2ban"
    names = [drop["chain"]] if drop["number"] else [rule["target"] for rule in base_rules]
    owners = (owner for prefix, owner in _OWNERS.items() if any(name.startswith(prefix) for name in names))
    return next(owners, "nftables" if drop["program"] == "nft" else "iptables")


class _ChainEvaluation:
    """Follows one packet through the chains, each of them once."""

    def __init__(self, chains: Mapping[_ChainId, Sequence[ListedRow]], packet: FirstPacket) -> None:
        self._chains = chains
        self._packet = packet
        self._results: dict[_ChainId, _ChainResult] = {}
        self.unevaluated: list[ListedRow] = []

    def result_of(self, chain: _ChainId, depth: int) -> _ChainResult:
        """Return what a chain does. ACCEPT is treated like any other target that is no listed chain."""
        if chain not in self._chains or depth > _DEEPEST_JUMP:
            return _ChainResult(may_accept=True)
        if chain not in self._results:
            self._results[chain] = self._evaluate(chain, depth)
        return self._results[chain]

    def _evaluate(self, chain: _ChainId, depth: int) -> _ChainResult:
        may_have_returned = False
        for rule in self._chains[chain][1:]:
            target = _target_of(rule, self._packet)
            applies = _matches(rule, self._packet)
            if applies is False or target in _WITHOUT_VERDICT:
                continue
            if target == "RETURN":
                may_have_returned = True
                continue
            is_drop = target in _DROPS
            result = _ChainResult(drop=rule) if is_drop else self.result_of((*chain[:2], target), depth + 1)
            if _is_beyond_model(rule) and (result.drop or result.may_accept):
                self.unevaluated.append(rule)
            if result.may_accept or (result.drop and applies and not may_have_returned):
                return result
        return _ChainResult()


def _target_of(rule: ListedRow, packet: FirstPacket) -> str:
    """Return the target of a rule. Older collectors gave none to a verdict map that has no entry for new connections."""
    is_map_of_replies = rule["states"] == "vmap" and packet.state != "new"
    return rule["target"] or ("VMAP" if is_map_of_replies else "")


def _is_beyond_model(rule: ListedRow) -> bool:
    return bool(rule["other"]) or rule["target"] in ("VMAP", "GOTO", "QUEUE", "NFQUEUE")


def _matches(rule: ListedRow, packet: FirstPacket) -> bool | None:
    """Return whether a rule applies to a packet, or None if it may."""
    names_client = packet.is_of_web_client and bool(rule["client"])
    results = {
        _test(rule["proto"], lambda names: _has_protocol(names, packet.protocol)),
        _test(rule["dport"], lambda ranges: _has_port(ranges, packet.port)),
        _test(rule["source"], lambda networks: names_client or _has_addresses(networks, packet.source)),
        _test(rule["dest"], lambda networks: _has_addresses(networks, packet.destination)),
        _test(rule["in"], lambda patterns: has_interface(patterns, packet.inbound)),
        _test(rule["out"], lambda patterns: has_interface(patterns, packet.outbound)),
        _test(rule["states"].lower(), lambda states: packet.state in states),
    }
    if False in results:
        return False
    return None if None in results or rule["other"] else True


def _test(condition: str, test: Callable[[list[str]], bool | None]) -> bool | None:
    if not condition:
        return True
    if _EXPRESSION.match(condition):
        return None
    result = test(condition.removeprefix("!").split(","))
    return None if result is None else result != condition.startswith("!")


def _has_protocol(names: Sequence[str], protocol: str) -> bool | None:
    return not {protocol, PROTOCOL_NUMBERS[protocol], "all"}.isdisjoint(names) if protocol else None


def _has_port(ranges: Sequence[str], port: int) -> bool | None:
    bounds = [entry.replace("-", ":").split(":") for entry in ranges]
    if not port or not all(bound.isdecimal() for pair in bounds for bound in pair):
        return None
    return any(whole_number(pair[0]) <= port <= whole_number(pair[-1]) for pair in bounds)


def _has_addresses(networks: Sequence[str], addresses: Subnet | None) -> bool | None:
    return covers(list(map(parse_network, networks)), addresses) if addresses else None


def has_interface(patterns: Sequence[str], name: str) -> bool | None:
    """Return whether names such as `vmbr0` or `br-+` include an interface. An unknown one is not the loopback."""
    if not name or any(pattern.startswith("@") for pattern in patterns):
        return False if list(patterns) == ["lo"] else None
    return any(fnmatchcase(name, pattern.replace("+", "*")) for pattern in patterns)
