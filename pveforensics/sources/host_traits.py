"""Gathers what the files of each node show about its cluster and its guests, before the nodes are analyzed as one."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from pveforensics.sources.documents.dumps.unit_status import STANDALONE
from pveforensics.sources.identity import UNKNOWN, name_said
from pveforensics.sources.readings import Document, MatchedLine, NodeNames, ScannedLog, UndatedSnapshot

_KINDS_OF_CLUSTERS = (
    *("pmxcfs_quorum_", "pmxcfs_members", "pmxcfs_sync_", "pmxcfs_data_", "pmxcfs_cpg_", "pmxcfs_corosync_"),
    *("pmxcfs_cluster_", "pmxcfs_local_mode", "cluster_not_ready_", "guests_waiting_for_quorum", "quorum_wait_"),
    *("ha_service_", "ha_lock_", "ha_watchdog_", "crm_node_", "crm_service_", "crm_command", "node_fence_"),
    *("migration.", "replication.job_", "replication.run_", "replication.sync_", "change.node_", "web.peer_"),
)
"""The lines about a peer, the quorum, HA, a migration or replication have kinds that begin like this."""
_TASKS_OF_CLUSTERS = ("migrate", "migrateall", "tunnel", "hastart", "hastop", "clustercreate", "clusterjoin")
"""The types of the tasks that involve another node or HA end like this."""
_DUMPS_OF_CLUSTERS = frozenset({"quorum_status", "members", "ha_status", "pvesr_list", "pvesr_status"})
"""On a standalone host, these list nothing."""
_DUMPS_OF_GUESTS = frozenset({"guest_config", "qm_list", "pct_list", "task_log", "task_list"})


@dataclass
class HostTraits:
    """What the files of one node show. `peers` are the other nodes that they name, and `guests` has guest IDs."""

    shows_cluster: bool = False
    reports_no_cluster: bool = False
    has_started_pmxcfs: bool = False
    peers: set[str] = field(default_factory=set)
    guests: set[str] = field(default_factory=set)


def gather_traits(logs: Sequence[ScannedLog], documents: Sequence[Document], names: NodeNames) -> dict[str, HostTraits]:
    """Return the traits of each node that has files. Those of files without a node are under `UNKNOWN`."""
    traits: dict[str, HostTraits] = defaultdict(HostTraits)
    for log in logs:
        traits[names.node_of_path[log.path]].shows_cluster |= _has_cluster_program(log)
        for line in log.records:
            _add_line(traits[names.node_of_line(line.host, log.path)], line, names, is_whole=log.whole)
    for document in documents:
        node = names.node_of_path.get(document.path, UNKNOWN)
        for cluster in document.clusters:
            traits[node].shows_cluster = True
            traits[node].peers.update(name_said(member.name, names.aliases) for member in cluster.members)
        for dump in document.snapshots:
            _add_dump(traits[node], dump, names)
    for node, own in traits.items():
        own.peers -= {node, ""}
    return dict(traits)


def _has_cluster_program(log: ScannedLog) -> bool:
    """Return whether corosync has logged, or pmxcfs has logged only what no signature covers, as `received log`."""
    if any(program.startswith("corosync") for program in log.programs):
        return True
    return "pmxcfs" in log.programs and all(line.program != "pmxcfs" for line in log.records)


def _add_line(own: HostTraits, line: MatchedLine, names: NodeNames, *, is_whole: bool) -> None:
    if line.program.startswith("corosync") or line.kind.startswith(_KINDS_OF_CLUSTERS):
        own.shows_cluster = True
        own.peers.update(names.aliases.get(value.lower(), "") for value in line.fields.values())
    elif line.kind == "pmxcfs_started":
        own.has_started_pmxcfs |= is_whole
    if "upid" in line.fields:
        _add_guests_and_tasks(own, [line.fields], names)


def _add_dump(own: HostTraits, dump: UndatedSnapshot, names: NodeNames) -> None:
    own.reports_no_cluster |= _reports_no_cluster(dump)
    if dump.kind in _DUMPS_OF_CLUSTERS and (dump.rows or dump.fields.get("cluster_name")):
        own.shows_cluster = True
        own.peers.update(names.aliases.get(row.get("name", "").lower(), "") for row in dump.rows)
    if dump.kind in _DUMPS_OF_GUESTS:
        _add_guests_and_tasks(own, (dump.fields, *dump.rows), names)


def _add_guests_and_tasks(own: HostTraits, rows: Sequence[Mapping[str, str]], names: NodeNames) -> None:
    for fields in rows:
        if (guest := fields.get("vmid") or fields.get("tid", "")).isdecimal():
            own.guests.add(guest)
        own.shows_cluster = own.shows_cluster or fields.get("type", "").endswith(_TASKS_OF_CLUSTERS)
        if node := fields.get("node"):
            own.peers.add(names.aliases.get(node.lower(), ""))


def _reports_no_cluster(dump: UndatedSnapshot) -> bool:
    """Return whether `.members`, the list of the files of corosync or the status of its unit shows no cluster."""
    if dump.kind in ("members", "corosync_files"):
        return not (dump.rows or dump.fields.keys() & {"cluster_name", "is_cut"})
    return dump.kind == "unit_status" and any(row.get("result") == STANDALONE for row in dump.rows)
