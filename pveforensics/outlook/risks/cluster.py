"""Risks in the cluster's configuration and networks. Each is reported only if the bundle shows it."""

import itertools
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines, line_of_field, lines_of_rows, whole_number
from pveforensics.index.setting_lines import lines_of_options, lines_of_settings, value_of_setting
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Cluster, Evidence, Interval, Member, Snapshot, join_names
from pveforensics.model.dependencies import ResourceKind
from pveforensics.outlook.risks import make_risk
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import Stanza, Subnet, network_of, parse_ip, parse_network
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.dependencies.listings import sections_of
from pveforensics.setup.parts import SERVER_OPTIONS, split_words
from pveforensics.setup.quorum_votes import (
    CONSENSUS_PER_TOKEN,
    DEFAULT_TOKEN_MS,
    NEW_COEFFICIENT_MS,
    SAFE_MEMBERSHIP_MS,
    options_against_qdevice,
    options_that_stop_corosync,
    totem_timeouts,
)
from pveforensics.timebase import SECOND, Instant, duration_words

SMALL_TOKEN_MS, SMALL_STEP_MS = 1000, 100
"""A runtime token is small if it is below the first value plus the second for each node beyond two.

New clusters get 3000 and 125 (pve-cluster 9.1.0).
"""


SharedFault = tuple[str, str, Sequence[Evidence], Mapping[str, object]]
"""The topic, kind, proving lines and facts of a fault that every node has."""

_NODE_NAMES = r"nodelist\..+\.name"
_LINK_ADDRESSES = r"nodelist\..+\.ring\d+_addr"
_TWO_NODE = r"quorum\.two_node"

MIXED = re.compile(r"(?:corosync|libknet1(?:t64)?|pve-cluster|pve-ha-manager|libqb\d+(?:t64)?)$")
"""Matches the packages that communicate between nodes and should therefore have the same version everywhere."""

# Collecting a node's files takes at most this long, so its copy of /etc/pve must include any earlier change.
_LONGEST_COLLECTION_S = 15 * 60


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `config:<topic>@<node>` states of corosync, its networks, HA rules, /etc/pve and package versions."""
    cluster = view.cluster
    if view.timeline.clusters and len(cluster.members) > 1:
        for topic, what, lines, facts in (*_faults_of_votes(view), *_faults_of_settings(view), *_faults_of_token(view)):
            # The line that identifies the file follows the settings, because stored reports refer to it.
            cited = distinct_lines(*lines[:4], *cluster.evidence[:1])
            for member in cluster.members:  # The configuration belongs to all nodes.
                yield make_risk(topic, member.name, what, cited, **facts)
        yield from _decisive_nodes(view)
        yield from _shared_networks(view, configuration, cluster)
        yield from _unknown_ha_nodes(view)
    yield from _missing_ha_guests(view)
    yield from _faults_in_status(view)
    yield from _outdated_corosync_confs(view)
    yield from _old_copies_of_etc_pve(view)
    yield from _mixed_versions(view)
    yield from _faults_of_ha_rules(view, configuration)


def _unknown_ha_nodes(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the groups and rules that list nodes outside the cluster, which HA skips silently."""
    of_rules = dependencies_of_view(view).all_unmet(ResourceKind.HA_GROUP, ResourceKind.HA_RULE)
    by_rule = group_by_key((unmet.user, unmet) for unmet in of_rules if unmet.resource.kind is ResourceKind.NODE)
    for rule, entries in by_rule.items():
        strangers = ", ".join(sorted(entry.resource.name for entry in entries))
        file = sections_of(view, "ha_groups" if rule.kind is ResourceKind.HA_GROUP else "ha_rules")
        section = file.rows.get(rule.name)  # A damaged file has no complete listing.
        lines = lines_of_options(view, section.line, "nodes") if section else entries[0].evidence
        yield make_risk("groups", "", rule.name, lines, strangers=strangers, **entries[0].state_fields)


def _missing_ha_guests(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the guests that an HA resource or rule names although they do not exist."""
    of_ha = dependencies_of_view(view).all_unmet(ResourceKind.HA_RESOURCE, ResourceKind.HA_RULE)
    absent = (unmet for unmet in of_ha if unmet.resource.kind is ResourceKind.GUEST)
    by_guest = group_by_key((unmet.resource.name, unmet) for unmet in absent)
    for guest, entries in by_guest.items():
        rules = ", ".join(entry.user.name for entry in entries if entry.user.kind is ResourceKind.HA_RULE)
        lines = distinct_lines(*(line for entry in entries for line in entry.evidence))
        yield make_risk("ha_guests", "", guest, lines, guest=guest, rules=rules, **entries[0].state_fields)


def _faults_of_ha_rules(view: TimelineIndex, configuration: Configuration) -> Iterator[Interval]:
    """Yield the rules that HA ignores, and `half_upgraded` if HA groups exist next to the rules that replace them."""
    for rule, why in configuration.ignored:
        lines = lines_of_options(view, rule.evidence, "resources", "affinity", "nodes")
        yield make_risk("rules", "", rule.id, lines, reason=why)
    if configuration.groups and configuration.rules:
        first_group = next(iter(configuration.groups.values()))
        lines = distinct_lines(first_group.evidence, configuration.rules[0].evidence)
        yield make_risk("rules", "", "half_upgraded", lines)


# --- corosync.conf ---------------------------------------------------------------------------


def _conf_lines(view: TimelineIndex, *keys: str, value: str = "") -> tuple[Evidence, ...]:
    """Return the lines of the newest corosync.conf that set the keys."""
    return lines_of_settings(view, next(iter(view.cluster.evidence), None), *keys, value=value)


def _risk_of_tie(nodes: int, *, two_node: bool) -> tuple[str, dict[str, object]] | None:
    """Return the risk and its facts for a cluster with one vote per node and no QDevice, or None if there is none.

    Two nodes are a risk with or without the `two_node` flag. Any other even number can split into equal partitions.
    """
    if nodes == 2:
        return "two_node_flag" if two_node else "two_nodes", {}
    return None if nodes % 2 else ("even", {"votes": nodes})


def _faults_in_status(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the risks that the flags and votes in `pvecm status` show."""
    newest = max((dump.at for dump in view.dumps("quorum_status") if dump.at), default=None)
    for dump in view.dumps("quorum_status"):
        yield from _faults_of_tie_breakers(dump)
        # If corosync.conf is available, its votes are checked elsewhere, and only lowered expected votes are reported
        # here.
        if view.timeline.clusters:
            expected = _number(dump.fields, "expected_votes")
            if 0 < expected < (view.cluster.expected_votes or 0):
                yield make_risk("expected", dump.node, "lower", line_of_field(dump, "expected_votes"), shown=expected)
        elif dump.at == newest:  # Nodes may have joined or left since an older output.
            yield from _votes_in_status(view, dump)


def _faults_of_tie_breakers(dump: Snapshot) -> Iterator[Interval]:
    """Yield a `two_node` flag that is left over in a larger cluster, and a QDevice that casts no vote."""
    nodes = _number(dump.fields, "nodes") or len(dump.rows)
    if "2Node" in dump.fields.get("flags", "").split() and nodes > 2:
        yield make_risk("flags", dump.node, "two_node", line_of_field(dump, "flags"), nodes=nodes)
    # In the Qdevice column of `pvecm status`, `NV` means that the QDevice casts no vote for that node.
    if not_voting := [row for row in dump.rows if row["local"] == "yes" and "NV" in row["qdevice"].split(",")]:
        yield make_risk("votes", dump.node, "silent_qdevice", lines_of_rows(dump, *not_voting))


def _may_be_pair(view: TimelineIndex, dump: Snapshot) -> bool:
    """Return whether nothing suggests a larger cluster whose expected votes were lowered."""
    return len(view.nodes) <= 2 and _number(dump.fields, "node_id") <= 2 and "flags" in dump.fields


def _votes_in_status(view: TimelineIndex, dump: Snapshot) -> Iterator[Interval]:
    """Yield a risk if `pvecm status` shows an even number of nodes without a QDevice or automatic tie-breaker.

    The output is used only if it shows how the votes are distributed. That is so if all expected votes are present and
    there are as many votes as nodes, or if one of two votes is present, because the other belongs to a single node.
    """
    flags = dump.fields.get("flags", "").split()
    has_tie_breaker = "Qdevice" in flags or "AutoTieBreaker" in flags or any(row["qdevice"] for row in dump.rows)
    expected = _number(dump.fields, "expected_votes")
    total = _number(dump.fields, "total")
    is_complete = "is_cut" not in dump.fields and expected == total == len(dump.rows) > 0
    is_half_of_pair = expected == 2 and total == 1 and _may_be_pair(view, dump)
    if not (is_complete or is_half_of_pair) or has_tie_breaker:
        return
    if fault := _risk_of_tie(expected, two_node="2Node" in flags):
        risk, facts = fault
        lines = distinct_lines(*line_of_field(dump, "expected_votes"), *line_of_field(dump, "flags"))
        yield make_risk("votes", dump.node, risk, lines, **facts, qdevice_obstacles="unchecked")


def _faults_of_votes(view: TimelineIndex) -> Iterator[SharedFault]:
    """Yield the risk that a cluster without a QDevice or tie-breaker loses quorum or splits because of its votes.

    In a pair with unequal votes, quorum depends on the node with more votes. Other pairs and any even number of nodes
    can tie. Each risk is yielded as its topic, kind, lines to cite and facts for the rule.
    """
    cluster = view.cluster
    if cluster.qdevice or cluster.auto_tie_breaker:
        return
    nodes = len(cluster.members)
    votes = [member.votes for member in cluster.members]
    obstacles = join_names(options_against_qdevice(cluster), None) or "none"
    is_unequal_pair = nodes == 2 and votes[0] != votes[1]
    if is_unequal_pair and not cluster.two_node:
        decisive = max(cluster.members, key=lambda member: member.votes)
        lines = _conf_lines(view, r"nodelist\..+\.quorum_votes")
        yield "votes", "two_nodes_one_decides", lines, {"decisive": decisive.name, "qdevice_obstacles": obstacles}
    # Counting nodes is valid only for a pair, or if there are as many votes as nodes.
    elif nodes in (2, sum(votes)) and (fault := _risk_of_tie(nodes, two_node=cluster.two_node)):
        risk, facts = fault
        if risk == "two_node_flag":
            lines = _conf_lines(view, _TWO_NODE, _NODE_NAMES)
        else:
            lines = (*_flags_without_qdevice(view), *_conf_lines(view, r"quorum\.provider", _NODE_NAMES))
        yield "votes", risk, lines, {**facts, "qdevice_obstacles": obstacles}


def _flags_without_qdevice(view: TimelineIndex) -> tuple[Evidence, ...]:
    """Return the flags in `pvecm status`, because no single line of corosync.conf shows that it has no QDevice."""
    for dump in view.dumps("quorum_status"):
        flags = dump.fields.get("flags", "").split()
        if flags and "Qdevice" not in flags:
            return line_of_field(dump, "flags")
    return ()


def _faults_of_settings(view: TimelineIndex) -> Iterator[SharedFault]:
    """Yield the risks of a single link, of quorum options that do not fit, and of a wrong `expected_votes`."""
    cluster = view.cluster
    if cluster.links == 1:
        yield "links", "one_link", _conf_lines(view, _LINK_ADDRESSES, r"totem\.interface\..+"), {}
    if options := options_that_stop_corosync(cluster):
        lines = _conf_lines(view, *(rf"quorum\.{option}" for option in options), r"quorum\.device\.model")
        yield "flags", "against_qdevice", lines, {"options": join_names(options, None)}
    elif cluster.two_node and len(cluster.members) > 2:
        yield "flags", "two_node", _conf_lines(view, _TWO_NODE), {"nodes": len(cluster.members)}
    stated = value_of_setting(view, next(iter(view.cluster.evidence), None), "quorum.expected_votes")
    votes = sum(member.votes for member in cluster.members) + (cluster.qdevice_votes if cluster.qdevice else 0)
    if stated.isdigit() and whole_number(stated) != votes:
        lines = _conf_lines(view, r"quorum\.expected_votes")
        yield "flags", "expected_votes", lines, {"expected": stated, "votes": votes}


def _decisive_nodes(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the nodes without whose votes the other nodes have no quorum."""
    cluster = view.cluster
    total, others = sum(member.votes for member in cluster.members), len(cluster.members) - 1
    if others < 2 or cluster.qdevice:
        return
    for member in cluster.members:
        if total - member.votes < total // 2 + 1:
            lines = _conf_lines(view, rf"nodelist\.{re.escape(member.name)}\.quorum_votes")
            yield make_risk("votes", member.name, "decisive", lines, votes=member.votes, total=total, others=others)


def _faults_of_token(view: TimelineIndex) -> Iterator[SharedFault]:
    """Yield a risk if the token timeout is too short, or so long that HA may fence before a new membership forms.

    Each risk is yielded as its topic, kind, lines to cite and facts for the rule.
    """
    cluster = view.cluster
    nodes_beyond_two = max(0, len(cluster.members) - 2)
    timeouts = totem_timeouts(cluster)
    token, coefficient, runtime, consensus = timeouts
    facts = {"runtime": runtime, "nodes": len(cluster.members)}
    is_stated = cluster.token_ms is not None or cluster.token_coefficient_ms is not None
    # With the default timeouts, the number of nodes is what makes the token long.
    lines = _conf_lines(view, r"totem\.token(?:_coefficient)?" if is_stated else _NODE_NAMES)
    if is_stated and (token < SMALL_TOKEN_MS or runtime < SMALL_TOKEN_MS + nodes_beyond_two * SMALL_STEP_MS):
        yield "token", "small", lines, {**facts, "token": token, "coefficient": coefficient}
    if not timeouts.is_long:
        return
    if cluster.consensus_ms:
        lines = _conf_lines(view, r"totem\.consensus", r"totem\.token(?:_coefficient)?")
    facts |= {"token": token, "coefficient": coefficient, "consensus": consensus}
    too_high = " ".join(_timeouts_to_lower(token, coefficient, nodes_beyond_two, cluster.consensus_ms or 0))
    yield "token", "long", lines, {**facts, "seconds": f"{timeouts.membership / 1000:.0f}", "too_high": too_high}


def _timeouts_to_lower(token: int, coefficient: int, nodes_beyond_two: int, stated_consensus: int) -> Iterator[str]:
    """Yield the totem settings that have to be lowered for a new membership to form well before HA fences.

    Each setting is judged on the assumption that the ones before it have been lowered. Values are in milliseconds, and
    `stated_consensus` is 0 if corosync.conf does not set it.
    """
    if token > DEFAULT_TOKEN_MS:
        yield "token"
    base = min(token, DEFAULT_TOKEN_MS)
    runtime = base + nodes_beyond_two * coefficient
    if coefficient > NEW_COEFFICIENT_MS and (1 + CONSENSUS_PER_TOKEN) * runtime > SAFE_MEMBERSHIP_MS:
        yield "token_coefficient"
        runtime = base + nodes_beyond_two * NEW_COEFFICIENT_MS
    if stated_consensus > CONSENSUS_PER_TOKEN * runtime:
        yield "consensus"


def _outdated_corosync_confs(view: TimelineIndex) -> Iterator[Interval]:
    """Yield a risk for each copy of corosync.conf whose config_version is older than the newest one.

    The file should be identical on all nodes and in /etc/pve. A difference means that a change did not reach a node or
    was made manually.
    """
    stated = (
        (cluster.config_version, lines_of_settings(view, head, r"totem\.config_version")[0])
        for cluster in view.timeline.clusters
        for head in cluster.evidence[:1]
    )
    versions = group_by_key(
        (version, line) for version, line in stated if version is not None and line.path.endswith("corosync.conf")
    )
    if len(versions) < 2:
        return
    *older, newest = sorted(versions)
    newest_line = versions[newest][0]
    for version in older:
        first_line_by_node = {view.naming.node_of_path.get(line.path, ""): line for line in reversed(versions[version])}
        for node, line in sorted(first_line_by_node.items()):
            facts = {"path": line.path, "version": version, "newer_path": newest_line.path, "newer": newest}
            yield make_risk("copies", node, "older", (line, newest_line), **facts)


# --- dumps -----------------------------------------------------------------------------------


def _old_copies_of_etc_pve(view: TimelineIndex) -> Iterator[Interval]:
    """Yield a risk for each node whose config.db lacks changes that another node has.

    Such a node was disconnected while /etc/pve changed and still uses its old copy. Copies are never collected at the
    same time, and /etc/pve changes constantly. A copy therefore counts as old only if it lacks a change from well
    before the end of its node's logs.

    `since` is the last change of the old copy, and `behind` is how long that was before the newest change. `version`
    and `newer` are the database versions, and `missing` lists the changed files.
    """
    databases = view.dumps_of_known_nodes("config_db")
    copies = {view.resolve(dump.node): dump for dump in databases if _number(dump.fields, "version")}
    if len(copies) < 2:
        return
    newest_node = max(copies, key=lambda node: _number(copies[node].fields, "version"))
    newest = copies[newest_node]
    newest_mtime = _number(newest.fields, "mtime")
    for node, dump in sorted(copies.items()):
        version = _number(dump.fields, "version")
        last_sign = view.last_sign(node)
        missed = _changes_after(version, newest)
        if node == newest_node or last_sign is None or not missed:
            continue
        if min(missed.values()) > last_sign.us // SECOND - _LONGEST_COLLECTION_S:
            continue
        mtime = _number(dump.fields, "mtime")
        facts = {
            "version": version,
            "newer": _number(newest.fields, "version"),
            "other": newest_node,
            "since": Instant(mtime * SECOND, SECOND).iso() if mtime else "",
            "behind": duration_words(newest_mtime - mtime) if newest_mtime > mtime > 0 else "",
            "missing": join_names(sorted(filter(None, missed)), 5),
        }
        yield make_risk("tree", node, "older", (*dump.evidence[:1], *newest.evidence[:1]), **facts)


def _changes_after(version: int, database: Snapshot) -> dict[str, int]:
    """Return the files of a config.db that changed after the database version `version`, with their mtime.

    The database's own version and modification time are included like a file, under an empty path.
    """
    rows = ({"path": "", **database.fields}, *database.rows)
    return {
        row.get("path", ""): _number(row, "mtime")
        for row in rows
        if _number(row, "version") > version and _number(row, "mtime")
    }


def _number(row: Mapping[str, str], key: str) -> int:
    return whole_number(row.get(key))


class _Installed(NamedTuple):
    """The version of a package on one node, and the line that shows it."""

    version: str
    line: Evidence | None


def _mixed_versions(view: TimelineIndex) -> Iterator[Interval]:
    """Yield a risk for each node that has a cluster package whose version differs between nodes."""
    mixed = dict(_packages_with_mixed_versions(view))
    descriptions: list[str] = []
    lines: list[Evidence | None] = []
    nodes: set[str] = set()
    for package, by_node in mixed.items():
        versions = ", ".join(f"{by_node[node].version} on {node}" for node in sorted(by_node))
        descriptions.append(f"{package} {versions}")
        lines.extend(installed.line for installed in by_node.values())
        nodes.update(by_node)
    cited = distinct_lines(*lines)[:8]
    for node in sorted(nodes):
        yield make_risk("versions", node, ", ".join(mixed), cited, installed="; ".join(descriptions))


def _packages_with_mixed_versions(view: TimelineIndex) -> Iterator[tuple[str, dict[str, _Installed]]]:
    """Yield each cluster package that is installed in several versions, with its version on each node."""
    packages: dict[str, dict[str, _Installed]] = defaultdict(dict)
    for dump in view.dumps_of_known_nodes("pveversion"):
        for row in dump.rows:
            if MIXED.fullmatch(row["package"]) and row["version"][:1].isdigit():
                packages[row["package"]].setdefault(dump.node, _Installed(row["version"], dump.line_of_row(row)))
    for package, by_node in sorted(packages.items()):
        if len({installed.version for installed in by_node.values()}) > 1:
            yield package, by_node


# --- networks ----------------------------------------------------------------------------------------


def _shared_networks(view: TimelineIndex, configuration: Configuration, cluster: Cluster) -> Iterator[Interval]:
    """Yield the corosync links that share a network with storage, migration, Ceph or another link."""
    for member in cluster.members:
        stanzas = network_of(view, member.name).stanzas.values()
        if stanzas and configuration.storages is None:
            why = "storage.cfg is not in the bundle"
            yield make_risk("network", member.name, "all_links", (), present="unknown", why=why)
        for stanza in stanzas:
            yield from _networks_of_interface(view, configuration, member, stanza)
    for topic, cidr, user, lines in _networks_with_bulk_traffic(view):
        if network := parse_network(cidr):
            for member in cluster.members:
                yield from _shared_links(view, member, topic, network, user, lines)


def _networks_of_interface(
    view: TimelineIndex, configuration: Configuration, member: Member, stanza: Stanza
) -> Iterator[Interval]:
    """Yield the links that share a network of one interface with each other or with a storage server."""
    address = distinct_lines(stanza.line_of("address"))
    for network in stanza.subnets:
        links = _addresses_in(member.addresses, network)
        if len(links) > 1:
            facts = {"addresses": ", ".join(links), "network": network, "interface": stanza.name}
            yield make_risk("paths", member.name, "one_network", (*_lines_of_links(view, links), *address), **facts)
        enabled = (each for each in (configuration.storages or {}).values() if not each.disabled)
        storages = [each for each in enabled if _addresses_in(each.servers, network)]
        if storages:
            servers = [lines_of_options(view, each.evidence, *SERVER_OPTIONS)[:1] for each in storages]
            lines = (*itertools.chain(*servers), *address)
            named = f"storage {', '.join(each.id for each in storages)}"
            yield from _shared_links(view, member, "network", network, named, lines)


def _lines_of_links(view: TimelineIndex, addresses: Sequence[str]) -> tuple[Evidence, ...]:
    return distinct_lines(*(line for each in addresses for line in _conf_lines(view, _LINK_ADDRESSES, value=each)))


def _networks_with_bulk_traffic(view: TimelineIndex) -> Iterator[tuple[str, str, str, Sequence[Evidence]]]:
    """Yield the topic, CIDR, user and source lines of each migration, replication and Ceph network.

    These come from cluster-wide settings, so no node's interface configuration is needed.
    """
    # Both transfer entire disks (pve-cluster:src/PVE/DataCenterConfig.pm).
    for user in ("migration", "replication"):
        key = f"datacenter.{user}.network"
        settings = [each for each in reversed(view.timeline.settings) if each.setting_key == key]
        for network, lines in {setting.state: setting.evidence for setting in settings}.items():
            yield "migration", network, user, lines
    # Recovery after a disk failure saturates Ceph's networks for hours.
    ceph_conf = next(view.dumps("ceph_conf"), None)
    if ceph_conf is None:
        return
    key_of_network: dict[str, str] = {}
    for key in ("cluster_network", "public_network"):
        key_of_network.update(dict.fromkeys(split_words(ceph_conf.fields.get(key, "")), key))
    for network, key in key_of_network.items():
        yield "ceph", network, f"Ceph ({key})", lines_of_settings(view, ceph_conf.evidence[0], rf"ceph_conf\.{key}")


def _shared_links(
    view: TimelineIndex, member: Member, topic: str, network: Subnet, user: str, lines: Sequence[Evidence]
) -> Iterator[Interval]:
    """Yield a risk if the member has corosync links in a network that `user` can saturate."""
    links = _addresses_in(member.addresses, network)
    if links:
        what = "all_links" if len(links) == view.cluster.links else "one_of_several"
        shown = distinct_lines(*_lines_of_links(view, links), *lines)
        yield make_risk(topic, member.name, what, shown, addresses=", ".join(links), network=network, user=user)


def _addresses_in(texts: Iterable[str], network: Subnet) -> list[str]:
    """Return those of the texts that are IP addresses in the network, with or without a port."""
    return [text for text in texts if (ip := parse_ip(text)) is not None and ip in network]
