"""What the bundle cannot show: missing and damaged logs, and the evidence that would settle a cause."""

from collections.abc import Sequence

from pveforensics.advice.pacemaker import is_pacemaker_cluster
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.causes.root_cause import is_cause_settled
from pveforensics.incidents.circumstances.extent import expected_votes_beyond_nodes, find_nodes_with_only
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.system_logs import lacks_system_logs
from pveforensics.model import (
    CONFIRMED,
    LIKELY,
    LIMIT,
    NO_SPACE_TO_COLLECT,
    NOT_COLLECTED,
    CauseBasis,
    ExplanationSentence,
    Finding,
    NotRead,
    Status,
    join_names,
)
from pveforensics.model.evidence import is_unfinished_query
from pveforensics.model.summary import QUESTIONS
from pveforensics.model.wording import count_words, list_nodes

_STORAGE_COMMANDS = ("storage", "pvesm", "df", "zpool", "zfs", "lvs", "pvs", "lsblk", "ceph", "iscsi", "multipath")
_CLUSTER_COMMANDS = ("pvecm", "corosync", "ip-")
_DECIDING_COMMANDS = {
    "ha_failure": ("ha-manager",),
    "hardware_error": ("smart", "ipmi", "zpool", "dmesg"),
    "network_failure": _CLUSTER_COMMANDS,
    "node_lost": _CLUSTER_COMMANDS,
    "quorum_loss": _CLUSTER_COMMANDS,
    "replication_divergence": ("pvesr", "zfs"),
    "replication_failure": ("pvesr", "zfs"),
    "resource_exhaustion": _STORAGE_COMMANDS,
    "service_failure": ("systemctl", "unit-", "processes", "web-response"),
    "storage_failure": _STORAGE_COMMANDS,
    "stuck_lock": ("guest-locks", "cluster-locks", "processes"),
    "task_failure": ("qm-", "pct-", "guest-", "container-"),
    "unclean_boot": ("ipmi", "dmesg"),
}
"""By class of failure, how the names of the outputs begin that can show its cause or its end."""
_PACEMAKER = "The logs show a Pacemaker cluster, not Proxmox VE, so actions for Proxmox VE are omitted."


def describe_gaps(index: CaseIndex, incident: AssessedIncident | None = None) -> list[str]:
    """Return a sentence on each gap that concerns the whole bundle, or that can matter to one incident."""
    damaged = [entry for entry in index.case.not_read if entry.damage]
    if incident is not None:
        nodes = {source.path: source.node for source in index.case.sources}
        damaged = [entry for entry in damaged if _can_matter(entry, nodes.get(entry.path, ""), incident)]
    other_stack = [_PACEMAKER] if is_pacemaker_cluster(index.case) else []
    return [*other_stack, *_missing_logs(index), *_uncollected_logs(index), *_damaged_files(damaged)]


def _can_matter(entry: NotRead, node: str, incident: AssessedIncident) -> bool:
    """Return False for a command that timed out, unless it could have answered an open question of the incident."""
    if not is_unfinished_query(entry.path, entry.reason):
        return True
    has_open_cause = incident.shown_status is Status.ONGOING and incident.cause.basis is CauseBasis.UNKNOWN
    if incident.shown_status is not Status.UNKNOWN and not has_open_cause:
        return False
    failures = (failure for failure in incident.view.problems if node in failure.nodes)
    command = entry.path.rpartition("/")[2]
    return any(command.startswith(_DECIDING_COMMANDS.get(failure.class_, ())) for failure in failures)


def _missing_logs(index: CaseIndex) -> list[str]:
    """Return a sentence on the nodes that have no system log, or an empty list if every node has one."""
    logged = {source.node for source in index.case.sources if source.format} | index.log_ends.keys()
    if not logged or lacks_system_logs(index.case):
        return ["The bundle has no system logs."]
    if share := _share_of_logged_nodes(index, logged):
        return share
    missing = find_nodes_with_only(index, "none")
    if not missing:
        loose = find_nodes_with_only(index, "excerpts")
        sentence = [f"The bundle has no system logs from {list_nodes(loose)}, only excerpts."] if loose else []
        return _votes_without_logs(index) or sentence
    # A log whose node has no real name may belong to one of the missing nodes.
    if UNKNOWN_NODE in logged or any(node.name_basis in ("placeholder", "id") for node in index.nodes.values()):
        return [f"No log could be attributed to {join_names(missing)}."]
    logs = "logs" if index.nodes_with_task_logs().isdisjoint(missing) else "system logs"
    return [f"The bundle has no {logs} from {list_nodes(missing)}."]


def _share_of_logged_nodes(index: CaseIndex, logged: set[str]) -> list[str]:
    """Return a sentence that counts the nodes with a log, if the cluster has nodes whose names are unknown."""
    if UNKNOWN_NODE in logged or "" in logged or index.size.nodes <= len(index.nodes):
        return []
    total = index.size.nodes if index.size.is_exact else f"at least {index.size.nodes}"
    return [f"The bundle has logs from {len(logged)} of {total} nodes."]


def _votes_without_logs(index: CaseIndex) -> list[str]:
    """Return a sentence for a cluster whose other nodes show only in its votes. A node can have several votes."""
    expected = expected_votes_beyond_nodes(index)
    if expected is None:
        return []
    logged = count_words(len(index.nodes), "node")
    return [f"The cluster expects {expected} votes, but the bundle has logs from only {logged}."]


def _uncollected_logs(index: CaseIndex) -> list[str]:
    """Return the sentences on logs that `collect` shortened or left out. Each limit has its own."""
    return [
        *_logs_beyond_limit(index, NOT_COLLECTED, "reached its size limit (`--max-size`)"),
        *_logs_beyond_limit(index, NO_SPACE_TO_COLLECT, "had too little space in `TMPDIR` or the output directory"),
    ]


def _logs_beyond_limit(index: CaseIndex, beginning: str, predicate: str) -> list[str]:
    """Return the sentences on the remarks with this beginning. They name the logs of the first such node."""
    remarks = [entry for entry in index.case.not_read if entry.reason.startswith(beginning)]
    if not remarks:
        return []
    nodes = {source.path: source.node for source in index.case.sources}
    first, *others = (nodes.get(remark.path) or remark.path for remark in remarks)
    lack = remarks[0].reason.removeprefix(beginning)
    sentences = [f"The collection on {first} {predicate}, so {lack}."]
    if others:
        sentences.append(f"The logs of {list_nodes(others)} are incomplete for the same reason.")
    return sentences


def _damaged_files(damaged: Sequence[NotRead]) -> list[str]:
    """Return a sentence on the files that were damaged or hit a limit, which names the first, or an empty list."""
    if not damaged:
        return []
    if all(each.reason.startswith(LIMIT) for each in damaged):
        others = f" Further limits were reached ({len(damaged) - 1})." if len(damaged) > 1 else ""
        return [f"The analysis of {damaged[0].path} is incomplete: {damaged[0].reason.removeprefix(LIMIT)}.{others}"]
    first = f"{damaged[0].path} ({damaged[0].reason.rstrip('.')})"
    files = len({each.path for each in damaged})
    if files == 1:
        return [f"1 file had a reading problem: {first}."]
    return [f"{files} files had a reading problem, including {first}."]


def describe_deciding_evidence(head: Finding, root: Finding, question: str = "the cause") -> list[str]:
    """Return a sentence on what would settle the cause of an incident, or an empty list if the logs state it."""
    if is_cause_settled(head, root):
        return []
    wanted = _deciding_evidence(root) or _deciding_evidence(head)
    return [f"To determine {question}, check {wanted}."] if wanted else []


def _deciding_evidence(finding: Finding) -> str:
    """Return what to check to settle the cause of a finding; empty if that cause is stated or confirmed.

    If one cause leads, this is the evidence that would confirm it. Otherwise, it is that of the first cause that names
    any.
    """
    if not finding.causes or finding.headline.because:
        return ""
    best = finding.causes[0]
    if best in claimed_causes(finding) or (best.cause != "unknown" and best.confidence >= LIKELY):
        return best.decided_by if best.confidence < CONFIRMED else ""
    return next((each.decided_by for each in finding.causes if each.decided_by), "")


def list_gaps(index: CaseIndex, lead: AssessedIncident, explanation: Sequence[ExplanationSentence]) -> tuple[str, ...]:
    """Return the gaps of the whole bundle as sentences that continue the open questions of the leading incident."""
    gaps = describe_gaps(index, lead)
    if _missing_logs(index) and not any(sentence.kind in QUESTIONS for sentence in explanation):
        has_failed = any(map(is_failure, index.case.findings))
        gaps.insert(0, "Whether anything else failed at that time." if has_failed else "Whether anything has failed.")
    return tuple(gaps)
