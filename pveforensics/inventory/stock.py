"""Compares what a bundle contains for each node with what it should contain.

The result is also a JSON document with the schema `pveforensics.inventory/1` (see docs/reference/inventory.md).
"""

import itertools
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.inventory import wanted
from pveforensics.model import (
    Boot,
    BundleInfo,
    Cluster,
    Coverage,
    History,
    NodeClock,
    NotRead,
    Options,
    SourceInfo,
    Timeline,
    is_id_name,
)
from pveforensics.sources.host_names import machine_name, short_host_name
from pveforensics.sources.read import Sources, distinct_not_read
from pveforensics.sources.readings import NodeNames
from pveforensics.timebase import MINUTE, Instant, find_main_zone, merge_spans
from pveforensics.version import __version__

_FAILED_OUTCOMES = ("failed", "limit", "hangs", "skipped")
"""The outcomes in the collector's manifest that mean that a file is missing (see docs/reference/collect.md)."""

MISSING_NODE = "missing"
"""The outcome with which `collect --cluster` records a node that it could not collect."""

_NEAR_US = 10 * MINUTE
"""A boot that begins within this time after a gap is considered the end of that gap."""


class FilesOfKind(Struct, frozen=True):
    """A node's files of one kind: their number, size as read, line count, and first and last timestamp."""

    kind: str
    files: int
    size: int
    lines: int
    first: Instant | None = None
    last: Instant | None = None
    is_log: bool = False


class LogGap(Struct, frozen=True):
    """A period that no complete system log of a node covers. `boot` is True if a boot follows."""

    start: Instant
    end: Instant
    boot: bool = False


class CollectFailure(Struct, frozen=True):
    """A file or node that the collector could not get, with the outcome (such as `failed`) and the reason that it gave."""

    what: str
    outcome: str
    why: str


class NodeInventory(Struct, frozen=True):
    """What the bundle contains for one node.

    `member` is False if corosync.conf does not list the node, and None without a corosync.conf. `coverage` holds the
    periods that any log covers, `whole` those that a complete system log covers, and `gaps` those between the latter.
    `has_stated_name` is False if the name comes only from a path or a corosync id, so that it may not be a host name.
    """

    name: str
    nodeid: int | None
    member: bool | None
    files: int
    has_log: bool
    clock: NodeClock
    coverage: tuple[tuple[Instant, Instant], ...] = ()
    whole: tuple[tuple[Instant, Instant], ...] = ()
    gaps: tuple[LogGap, ...] = ()
    boots: tuple[Instant, ...] = ()
    holdings: tuple[FilesOfKind, ...] = ()
    failed: tuple[CollectFailure, ...] = ()
    has_stated_name: bool = True


class Inventory(Struct, frozen=True):
    """What the bundles contain. The clocks are not compared, so only offsets that the user set are corrected."""

    version: str
    rules_sha256: str
    options: Options
    bundles: tuple[BundleInfo, ...]
    cluster: Cluster
    nodes: tuple[NodeInventory, ...]
    sources: tuple[SourceInfo, ...]
    not_read: tuple[NotRead, ...]
    asked: tuple[wanted.WantedEvidence, ...]
    notes: tuple[str, ...] = ()
    timezone: str | None = None
    """The time zone of most nodes, if any is known."""

    @property
    def complete(self) -> bool:
        """Whether no file was damaged, unsafe or over a limit."""
        return not any(skipped.damage for skipped in self.not_read)


def make_inventory(
    intake: Sources, naming: NodeNames, timeline: Timeline, history: History, options: Options, rules_sha256: str
) -> Inventory:
    """Return the inventory of one run. Only the cluster, the boots and the notes of the history are used."""
    cluster, boots = history.cluster, history.boots
    members = {short_host_name(member.name) for each in timeline.clusters for member in each.members if member.name}
    nodes = tuple(_inventory_of_node(name, members, naming, timeline, boots) for name in naming.nodes)
    return Inventory(
        version=__version__,
        rules_sha256=rules_sha256,
        options=options,
        bundles=intake.infos,
        cluster=cluster,
        nodes=nodes,
        sources=timeline.sources,
        not_read=distinct_not_read(intake.not_read),
        asked=tuple(_missing_evidence(nodes, naming, timeline)),
        notes=(*naming.notes, *timeline.notes, *history.notes),
        timezone=find_main_zone(clock.timezone for clock in timeline.clocks.values()),
    )


def _inventory_of_node(
    name: str, members: set[str], naming: NodeNames, timeline: Timeline, boots: Sequence[Boot]
) -> NodeInventory:
    """Return what the bundle contains for one node. `members` are the node names in corosync.conf."""
    ids = [nodeid for nodeid, known in naming.ids.items() if known == name]
    starts = _boot_times(name, timeline, boots)
    spans = [span for span in timeline.coverage if span.node == name]
    whole = merge_spans((span.start, span.end) for span in spans if span.whole)
    sources = _sources_of_node(name, timeline, spans)
    return NodeInventory(
        name=name,
        nodeid=min(ids, default=None),
        member=name in members if members else None,
        files=len(sources),
        has_log=name in naming.in_bundle,
        clock=timeline.clocks.get(name, NodeClock()),
        coverage=merge_spans((span.start, span.end) for span in spans),
        whole=whole,
        gaps=tuple(_gaps_between(whole, starts)),
        boots=starts,
        holdings=tuple(_holdings(sources)),
        failed=(*_collect_failures(name, timeline), *_failures_to_reach(name, timeline)),
        has_stated_name=name not in naming.name_bases and (name in naming.in_bundle | members or not is_id_name(name)),
    )


def _gaps_between(spans: Sequence[tuple[Instant, Instant]], boot_times: Sequence[Instant]) -> Iterator[LogGap]:
    """Yield the gaps between the spans that a node's logs cover, and mark those that end with a boot."""
    for (_, start), (end, _) in itertools.pairwise(spans):
        ends_with_boot = any(start <= boot and boot.us <= end.us + _NEAR_US for boot in boot_times)
        yield LogGap(start, end, ends_with_boot)


def _collect_failures(name: str, timeline: Timeline) -> Iterator[CollectFailure]:
    """Yield the files that the manifest of `pveforensics collect` lists as missing for a node."""
    for dump in timeline.snapshots:
        if dump.kind != "collect_manifest" or dump.node != name:
            continue
        for row in dump.rows:
            if row.get("outcome") in _FAILED_OUTCOMES:
                yield CollectFailure(row.get("what", ""), row["outcome"], row.get("why", ""))


def _failures_to_reach(name: str, timeline: Timeline) -> Iterator[CollectFailure]:
    """Yield the reasons why `collect --cluster` missed a node, unless another bundle has its collection."""
    manifests = [dump for dump in timeline.snapshots if dump.kind == "collect_manifest"]
    if any(dump.node == name for dump in manifests):
        return
    for dump in manifests:
        for row in dump.rows:
            if row.get("outcome") == MISSING_NODE and machine_name(row["what"]) == machine_name(name):
                yield CollectFailure(name, MISSING_NODE, row["why"])


def _boot_times(name: str, timeline: Timeline, boots: Sequence[Boot]) -> tuple[Instant, ...]:
    """Return the times at which a node booted.

    The start of a log counts only if a boot message is nearby. Otherwise the node booted earlier, at an unknown time.
    """
    log_starts_us = {span.start.us for span in timeline.coverage if span.node == name}
    boot_messages_us = [
        event.at.us
        for event in timeline.events
        if event.node == name and event.kind.startswith("boot_") and event.at is not None
    ]
    found = {boot.start for boot in boots if boot.node == name and boot.start is not None}
    return tuple(
        sorted(
            start
            for start in found
            if start.us not in log_starts_us or any(abs(start.us - mark) <= _NEAR_US for mark in boot_messages_us)
        )
    )


def _sources_of_node(name: str, timeline: Timeline, spans: Sequence[Coverage]) -> list[SourceInfo]:
    covering_paths = {span.path for span in spans}  # A central log counts for every node that appears in it.
    own = (source for source in timeline.sources if source.node == name or source.path in covering_paths)
    return [_share_of_node(source, name, spans) for source in own]


def _share_of_node(source: SourceInfo, name: str, spans: Sequence[Coverage]) -> SourceInfo:
    """Return a log of several nodes with the line count and the period of one of them, and any other file as it is."""
    if not source.lines_of_nodes:
        return source
    own = [span for span in spans if span.path == source.path]
    return replace(
        source,
        lines=dict(source.lines_of_nodes).get(name, 0),
        first=min((span.start for span in own), default=source.first),
        last=max((span.end for span in own), default=source.last),
    )


def _holdings(sources: Iterable[SourceInfo]) -> Iterator[FilesOfKind]:
    """Summarize the files by kind. Kinds with timestamps come first, largest first, followed by the rest by name."""
    found = []
    for kind, group in group_by_key((source.kind, source) for source in sources).items():
        first = min((source.first for source in group if source.first is not None), default=None)
        last = max((source.last for source in group if source.last is not None), default=None)
        size, lines = sum(source.size for source in group), sum(source.lines for source in group)
        is_log = first is not None or any(source.format for source in group)
        found.append(FilesOfKind(kind, len(group), size, lines, first, last, is_log))
    yield from sorted(
        found, key=lambda each: (each.first is None, -each.lines if each.first is not None else 0, each.kind)
    )


# --- what to collect next time -------------------------------------------------------------------


def _missing_evidence(
    nodes: Sequence[NodeInventory], naming: NodeNames, timeline: Timeline
) -> Iterator[wanted.WantedEvidence]:
    """Yield what is missing for each node, then for the cluster.

    A node without files gets one request for everything.
    """
    have = {node.name: _evidence_of_node(node, timeline) for node in nodes}
    anywhere = frozenset().union(*have.values()) if have else frozenset()
    facts = _known_features(anywhere, naming, timeline)
    for node in nodes:
        known = facts | ({"boot"} if node.boots else set())
        if node.files:
            yield from (
                replace(want, node=node.name) for want in wanted.missing_evidence(have[node.name], anywhere, known)
            )
        elif node.member is not False:
            command = wanted.collect_command(node.name if node.has_stated_name else wanted.ANY_NODE)
            yield replace(wanted.ALL_OF_A_NODE, node=node.name, command=command)
    yield from wanted.missing_evidence(anywhere, anywhere, facts, wanted.CLUSTER)


def _evidence_of_node(node: NodeInventory, timeline: Timeline) -> frozenset[str]:
    """Return the kinds of files and command output that a node has, and the requirements that its logs meet.

    The requirements are a complete system log (`LOG`), a log from before the last boot (`BOOT_BEFORE`), and a reliably
    known time zone (`ZONE`). `node.whole` holds the periods that a complete system log covers.
    """
    found = {holding.kind for holding in node.holdings}
    found |= {snapshot.kind for snapshot in timeline.snapshots if snapshot.node == node.name}
    if node.whole:
        found.add(wanted.LOG)
    if not node.whole or not node.boots or node.whole[0][0].us < node.boots[-1].us - MINUTE:
        # This also counts as met without a boot, and without a complete log, which is then requested instead.
        found.add(wanted.BOOT_BEFORE)
    if node.clock.timezone and "weak" not in node.clock.timezone_basis:
        found.add(wanted.ZONE)
    return frozenset(found)


def _known_features(anywhere: frozenset[str], naming: NodeNames, timeline: Timeline) -> frozenset[str]:
    """Return the features known to be in use, so that a cluster without replication is not asked for its status."""
    rows = {
        kind: [row for dump in timeline.snapshots if dump.kind == kind for row in dump.rows] for kind in _FEATURE_DUMPS
    }
    features = {
        "cluster": len(naming.nodes) > 1 or "corosync.conf" in anywhere,
        "ha": bool(
            rows["ha_resources"]
            or any(row.get("type") == "service" for row in (*rows["ha_status"], *rows["manager_status"]))
        ),
        "replication": bool(rows["replication_cfg"] or rows["pvesr_list"] or rows["pvesr_status"]),
        "zfs": bool(
            {"zfs_list", "zpool_status"} & anywhere or any(row.get("_type") == "zfspool" for row in rows["storage_cfg"])
        ),
    }
    return frozenset(name for name, holds in features.items() if holds)


_FEATURE_DUMPS = (
    "ha_resources",
    "ha_status",
    "manager_status",
    "replication_cfg",
    "pvesr_list",
    "pvesr_status",
    "storage_cfg",
)


SCHEMA = "pveforensics.inventory/1"


def inventory_document(inventory: Inventory) -> dict[str, Any]:
    """Return the inventory as plain JSON values, with every key of the schema present."""
    options, cluster = inventory.options, inventory.cluster
    # As in the JSON report, only the directory name of a rule pack is given. Its path would identify the analyst's
    # machine.
    chosen = {
        "since": options.since,
        "until": options.until,
        "timezone": options.timezone,
        **options.manual_clocks(),
        "year": options.year,
        "redact": options.redact,
        "rules": [Path(path).resolve().name for path in options.rules],
    }
    return {
        "schema": SCHEMA,
        "generator": {
            "name": "pveforensics",
            "version": inventory.version,
            "rules_sha256": inventory.rules_sha256,
            "options": {name: value for name, value in chosen.items() if value},
            "now": options.now,
        },
        "complete": inventory.complete,
        "bundles": _rows(inventory.bundles, "name size sha256"),
        "cluster": {
            "name": cluster.name,
            "nodes": [member.name for member in cluster.members],
            **_fields(cluster, "expected_votes quorum qdevice"),
        },
        "nodes": [_document_of_node(node) for node in inventory.nodes],
        "sources": _rows(inventory.sources, "path node kind size sha256 lines first last"),
        "not_read": _rows(inventory.not_read, "path reason damage"),
        "collect": [
            {"id": each.id, "node": each.node or None, **_fields(each, "what question why command decisive")}
            for each in inventory.asked
        ],
        "notes": list(dict.fromkeys(inventory.notes)),
    }


def _fields(value: object, names: str) -> dict[str, Any]:
    """Return the attributes with the given space-separated names as a dictionary, with times in RFC 3339."""
    found = {name: getattr(value, name) for name in names.split()}
    return {name: each.iso() if isinstance(each, Instant) else each for name, each in found.items()}


def _rows(values: Iterable[object], names: str) -> list[dict[str, Any]]:
    """Return one dictionary for each value, with the attributes that `names` lists separated by spaces."""
    return [_fields(value, names) for value in values]


def _document_of_node(node: NodeInventory) -> dict[str, Any]:
    """Return a node's entry in the `nodes` list of the JSON inventory."""
    return {
        **_fields(node, "name nodeid member"),
        "in_bundle": node.has_log,
        "files": node.files,
        **_fields(node.clock, "timezone timezone_basis year_basis"),
        "clock_offset_s": node.clock.offset_s,
        "coverage": [{"start": start.iso(), "end": end.iso()} for start, end in node.coverage],
        "whole": [{"start": start.iso(), "end": end.iso()} for start, end in node.whole],
        "gaps": [
            {
                **_fields(gap, "start end"),
                "seconds": round(gap.end.seconds_since(gap.start), 3),
                "boot_follows": gap.boot,
            }
            for gap in node.gaps
        ],
        "boots": [boot.iso() for boot in node.boots],
        "kinds": _rows(node.holdings, "kind files size lines first last"),
        "failed": _rows(node.failed, "what outcome why"),
    }
