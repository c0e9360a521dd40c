"""Time bombs in the cluster's configuration and networks: what has done no harm yet. Each is told only where the bundle shows it."""

import contextlib
import ipaddress
import itertools
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.grouping import group_by_key
from pveforensics.history.estate import Estate, Storage, split_words
from pveforensics.history.evidence import distinct_lines, evidence_of_row, lines_of_rows, whole_number
from pveforensics.history.time_bombs import time_bomb
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Cluster, Evidence, Interval, Member, join_names
from pveforensics.timebase import SECOND, Instant, duration_words

SMALL_TOKEN_MS, SMALL_STEP_MS = 1000, 100
"""A runtime token below this, and so much more for each node beyond two, is small: new clusters get 3000 and 125 (pve-cluster 9.1.0)."""

DEFAULT_TOKEN_MS, DEFAULT_COEFFICIENT_MS = 3000, 650
"""corosync 3.1 and later (corosync:exec/totemconfig.c)."""

Network = ipaddress.IPv4Network | ipaddress.IPv6Network

SharedFault = tuple[str, str, Mapping[str, object]]
"""Topic, what it is, and facts, of a fault that every node has."""

MIXED = re.compile(r"(?:corosync|libknet1(?:t64)?|pve-cluster|pve-ha-manager|libqb\d+(?:t64)?)$")
"""Packages that speak with each other across the nodes."""


def track(view: TimelineIndex, estate: Estate, _: Sequence[Interval]) -> Iterator[Interval]:
    """`config:<topic>@<node>` with the states votes, links, flags, token, copies, network, paths, migration, ceph, versions, rules, groups, tree."""
    cluster = view.cluster
    if view.timeline.clusters and len(cluster.members) > 1:
        for topic, what, facts in (*_faults_of_quorum(view, cluster), *_token(cluster)):
            for member in cluster.members:  # the configuration is all nodes' own
                yield time_bomb(topic, member.name, what, cluster.evidence, **facts)
        total, others = sum(member.votes for member in cluster.members), len(cluster.members) - 1
        for member in cluster.members if others > 1 and not cluster.qdevice else ():
            if total - member.votes < total // 2 + 1:  # without it the others have no quorum
                yield time_bomb(
                    "votes", member.name, "decisive", cluster.evidence, votes=member.votes, total=total, others=others
                )
        yield from _shared_networks(view, estate, cluster)
        for each in (*(estate.groups or {}).values(), *(estate.rules or ())):
            # HA skips nodes that are no members without a word
            if strangers := sorted(set(each.nodes) - {member.name for member in cluster.members}):
                yield time_bomb("groups", "", each.id, distinct_lines(each.evidence), strangers=", ".join(strangers))
    yield from _faults_in_status(view)
    yield from _copies(view)
    yield from _old_copies_of_etc_pve(view)
    yield from _versions(view)
    for rule, why in estate.ignored:
        yield time_bomb("rules", "", rule.id, distinct_lines(rule.evidence), reason=why)
    if estate.groups and estate.rules:
        lines = distinct_lines(*(each.evidence for each in (*estate.groups.values(), *estate.rules)))[:4]
        yield time_bomb("rules", "", "half_upgraded", lines)


# --- corosync.conf ---------------------------------------------------------------------------


def _votes(nodes: int, *, two_node: bool) -> tuple[str, dict[str, object]] | None:
    """What is wrong with the votes of so many nodes that have one each and no device beside them."""
    if nodes == 2:
        return "two_node_flag" if two_node else "two_nodes", {}
    return None if nodes % 2 else ("even", {"votes": nodes})


def _faults_in_status(view: TimelineIndex) -> Iterator[Interval]:
    """The same from `pvecm status`: where no configuration tells, if it shows all votes of the cluster as present and no device among them."""
    newest = max((dump.at for dump in view.dumps("quorum_status") if dump.at), default=None)
    for dump in view.dumps("quorum_status"):
        flags, nodes = dump.fields.get("flags", "").split(), _number(dump.fields, "nodes") or len(dump.rows)
        if "2Node" in flags and nodes > 2:  # a leftover of the cluster's first days
            yield time_bomb("flags", dump.node, "two_node", dump.evidence, nodes=nodes)
        if any(row["local"] == "yes" and "NV" in row["qdevice"].split(",") for row in dump.rows):
            yield time_bomb("votes", dump.node, "silent_qdevice", dump.evidence)
        expected, total = _number(dump.fields, "expected_votes"), _number(dump.fields, "total")
        is_known = view.timeline.clusters or "Qdevice" in flags or any(row["qdevice"] for row in dump.rows)
        is_known = is_known or dump.at != newest  # nodes may have joined or left since
        if (
            not is_known
            and expected == total == len(dump.rows) > 0
            and (fault := _votes(expected, two_node="2Node" in flags))
        ):
            yield time_bomb("votes", dump.node, fault[0], dump.evidence, **fault[1])


def _faults_of_quorum(view: TimelineIndex, cluster: Cluster) -> Iterator[SharedFault]:
    nodes, votes = len(cluster.members), sum(member.votes for member in cluster.members)
    if not cluster.qdevice and nodes in (2, votes) and (fault := _votes(nodes, two_node=cluster.two_node)):
        yield "votes", *fault
    if cluster.links == 1:
        yield "links", "one_link", {}
    if cluster.two_node and nodes > 2:
        yield "flags", "two_node", {"nodes": nodes}
    settings = (each.state for each in view.timeline.settings if each.subject.endswith("/quorum.expected_votes"))
    stated = view.setting(cluster.members[0].name, "quorum.expected_votes") or next(settings, "")
    votes += cluster.qdevice_votes if cluster.qdevice else 0
    if stated.isdigit() and int(stated) != votes:
        yield "flags", "expected_votes", {"expected": stated, "votes": votes}


def _token(cluster: Cluster) -> Iterator[SharedFault]:
    more = max(0, len(cluster.members) - 2)
    token = cluster.token_ms if cluster.token_ms is not None else DEFAULT_TOKEN_MS
    coefficient = cluster.token_coefficient_ms if cluster.token_coefficient_ms is not None else DEFAULT_COEFFICIENT_MS
    facts = {"runtime": token + more * coefficient, "nodes": len(cluster.members)}
    stated = cluster.token_ms is not None or cluster.token_coefficient_ms is not None
    if stated and (token < SMALL_TOKEN_MS or facts["runtime"] < SMALL_TOKEN_MS + more * SMALL_STEP_MS):
        yield "token", "small", {**facts, "token": token, "coefficient": coefficient}
    both = 2.2 * facts["runtime"] / 1000  # consensus is 1.2 times the token unless it is set
    # token and consensus together near the 50 to 60 s after which HA fences: then the loss of one node fences healthy ones
    if both >= 45.0:
        yield "token", "long", {**facts, "seconds": f"{both:.0f}"}


def _copies(view: TimelineIndex) -> Iterator[Interval]:
    """corosync.conf is one on all nodes and in /etc/pve: another config_version means that a change did not reach a node, or was made by hand."""
    stated = ((cluster.config_version, line) for cluster in view.timeline.clusters for line in cluster.evidence[:1])
    versions = group_by_key(
        (version, line) for version, line in stated if version is not None and line.path.endswith("corosync.conf")
    )
    if len(versions) < 2:
        return
    newest = max(versions)
    for version, lines in sorted(versions.items()):
        of_node = {view.naming.node_of_path.get(line.path, ""): line for line in reversed(lines)}
        for node, line in sorted(of_node.items()) if version != newest else ():
            other = versions[newest][0]
            yield time_bomb(
                "copies",
                node,
                "older",
                (line, other),
                path=line.path,
                version=version,
                newer_path=other.path,
                newer=newest,
            )


# --- dumps -----------------------------------------------------------------------------------


def _old_copies_of_etc_pve(view: TimelineIndex) -> Iterator[Interval]:
    """`since` the last change of a node's copy, `behind` how long that was before the newest one, `version`, `newer`, `missing` files.

    Such a node was cut off while /etc/pve was changed, and still works by what it has. Copies are never made at one moment, and it changes
    all the time. So one is old only if it lacks a change from well before the end of its own node's logs.
    """
    copies = {
        view.resolve(dump.node): dump
        for dump in view.dumps_of_known_nodes("config_db")
        if _number(dump.fields, "version")
    }
    if len(copies) < 2:
        return
    best, newest = max(copies.items(), key=lambda each: _number(each[1].fields, "version"))
    for node, dump in sorted(copies.items()):
        version, last = _number(dump.fields, "version"), view.last_sign(node)
        # the files that were changed since, with the epoch second of their last change; the whole's own under an empty name
        rows = ({"path": "", **newest.fields}, *newest.rows)
        missed = {
            row.get("path", ""): _number(row, "mtime")
            for row in rows
            if _number(row, "version") > version and _number(row, "mtime")
        }
        # the files of one node are collected within this time: a change from before that has to be in its copy
        if node == best or last is None or not missed or min(missed.values()) > last.us // SECOND - 900:
            continue
        mine, theirs = _number(dump.fields, "mtime"), _number(newest.fields, "mtime")
        facts = {
            "version": version,
            "newer": _number(newest.fields, "version"),
            "other": best,
            "since": Instant(mine * SECOND, SECOND).iso() if mine else "",
            "behind": duration_words(theirs - mine) if theirs > mine > 0 else "",
            "missing": join_names(sorted(filter(None, missed)), 5),
        }
        yield time_bomb("tree", node, "older", (*dump.evidence[:1], *newest.evidence[:1]), **facts)


def _number(row: Mapping[str, str], key: str) -> int:
    return whole_number(row.get(key))


def _versions(view: TimelineIndex) -> Iterator[Interval]:
    """Packages of the cluster stack that differ between nodes."""
    versions: dict[str, dict[str, tuple[str, Evidence | None]]] = defaultdict(dict)
    for dump in view.dumps_of_known_nodes("pveversion"):
        for row in dump.rows:
            if MIXED.fullmatch(row["package"]) and row["version"][:1].isdigit():
                versions[row["package"]].setdefault(dump.node, (row["version"], evidence_of_row(dump, row)))
    mixed = {
        package: nodes
        for package, nodes in sorted(versions.items())
        if len({version for version, _ in nodes.values()}) > 1
    }
    if mixed:
        texts = (
            (package, ", ".join(f"{version} on {node}" for node, (version, _) in sorted(nodes.items())))
            for package, nodes in mixed.items()
        )
        installed = "; ".join(f"{package} {text}" for package, text in texts)
        lines = distinct_lines(*(line for nodes in mixed.values() for _, line in nodes.values()))[:8]
        for node in sorted({node for nodes in mixed.values() for node in nodes}):
            yield time_bomb("versions", node, ", ".join(mixed), lines, installed=installed)


# --- networks ----------------------------------------------------------------------------------------


def _shared_networks(view: TimelineIndex, estate: Estate, cluster: Cluster) -> Iterator[Interval]:
    """Corosync beside storage, migration or Ceph, and two links that share one network."""
    members = {member.name: member for member in cluster.members}
    for dump in view.dumps("interfaces"):
        if dump.node in members and estate.storages is None:
            yield time_bomb(
                "network", dump.node, "all_links", (), present="unknown", why="storage.cfg is not in the bundle"
            )
        # the node's own addresses with their masks
        networks = (
            (row, network)
            for row in dump.rows
            for network in map(ipaddress.ip_network, row.get("networks", "").split())
        )
        for row, network in networks if dump.node in members else ():
            links, line = _addresses_in(members[dump.node].addresses, network), lines_of_rows(dump, row)
            if len(links) > 1:
                facts = {"addresses": ", ".join(links), "network": network, "interface": row["iface"]}
                yield time_bomb("paths", dump.node, "one_network", line, **facts)
            storages = [each for each in (estate.storages or {}).values() if _addresses_in(_servers_of(each), network)]
            if storages:
                shown = distinct_lines(*line, *(each.evidence for each in storages))
                named = f"storage {', '.join(each.id for each in storages)}"
                yield from _shared_links(cluster, members[dump.node], "network", network, named, shown)
    for topic, text, user, lines in _named_networks(view):
        with contextlib.suppress(ValueError):
            network = ipaddress.ip_network(text.strip(), strict=False)
            for member in cluster.members:
                yield from _shared_links(cluster, member, topic, network, user, lines)


def _servers_of(storage: Storage) -> list[str]:
    servers = [storage.options.get(key, "") for key in ("server", "portal", "monhost") if not storage.disabled]
    return [word for text in servers for word in split_words(text)]


def _named_networks(view: TimelineIndex) -> Iterator[tuple[str, str, str, Sequence[Evidence]]]:
    """Topic, the network as a setting names it, who fills it, and the lines: no node's own file is needed."""
    for way in ("migration", "replication"):  # both move whole disks (pve-cluster:src/PVE/DataCenterConfig.pm)
        settings = (
            each for each in reversed(view.timeline.settings) if each.subject.endswith(f"/datacenter.{way}.network")
        )
        yield from (
            ("migration", text, way, lines) for text, lines in {each.state: each.evidence for each in settings}.items()
        )
    for dump in itertools.islice(
        view.dumps("ceph_conf"), 1
    ):  # recovery after a lost disk fills Ceph's networks for hours
        named = [
            (text, key)
            for key in ("cluster_network", "public_network")
            for text in split_words(dump.fields.get(key, ""))
        ]
        yield from (("ceph", text, f"Ceph ({key})", dump.evidence) for text, key in dict(named).items())


def _shared_links(
    cluster: Cluster, member: Member, topic: str, network: Network, user: str, lines: Sequence[Evidence]
) -> Iterator[Interval]:
    """The member's links in a network that `user` fills."""
    links = _addresses_in(member.addresses, network)
    if links:
        what = "all_links" if len(links) == cluster.links else "one_of_several"
        yield time_bomb(topic, member.name, what, lines, addresses=", ".join(links), network=network, user=user)


def _addresses_in(texts: Iterable[str], network: Network) -> list[str]:
    found = []
    for text in texts:
        with contextlib.suppress(ValueError):  # a name, or nothing
            if ipaddress.ip_address(text.strip("[]")) in network:
                found.append(text)
    return found
