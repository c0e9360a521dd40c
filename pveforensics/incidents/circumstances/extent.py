"""Finds how far the evidence reaches: which nodes have logs, and for which times."""

from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Case
from pveforensics.model.wording import sort_names
from pveforensics.timebase import Instant


def find_nodes_with_only(index: CaseIndex, logs: str) -> list[str]:
    """Return the nodes whose state `no_log` says that they have only these logs."""
    gaps = (gap for node in index.nodes.keys() - {UNKNOWN_NODE} for gap in index.intervals(f"node:{node}", "no_log"))
    return sort_names(gap.node for gap in gaps if gap.fields.get("logs") == logs)


def expected_votes_beyond_nodes(index: CaseIndex) -> int | None:
    """Return the expected votes of a cluster of unknown size, if its known nodes and its QDevice are fewer."""
    cluster = index.case.history.cluster
    votes = (cluster.expected_votes or 0) - cluster.qdevice_votes
    return None if index.size.is_exact or votes <= len(index.nodes) else cluster.expected_votes


def find_time_of_collection(index: CaseIndex) -> Instant | None:
    """Return the latest time at which command output lists a node or guest, or else that any output states."""
    listed = (each.start for each in index.case.history.intervals if each.state == "listed" and each.start)
    return max(listed, key=lambda moment: moment.us, default=index.case.history.last_output)


def is_logged_between(index: CaseIndex, node: str, start: Instant, end: Instant) -> bool:
    """Return whether the log of a node covers any of a period."""
    return bool(index.node_series(node).coverage.touching(start.us, end.us))


def find_nodes_with_logs(case: Case) -> list[str]:
    """Return the nodes that have a log of their own, or lines in a log of several nodes."""
    owners = {source.path: source.node for source in case.sources if source.format}
    writers = {event.node for event in case.events if any(line.path in owners for line in event.evidence)}
    logged = writers.union(owners.values()) - {UNKNOWN_NODE}
    return [node.name for node in case.nodes if node.in_bundle and node.name in logged]


def has_recognized_lines(case: Case) -> bool:
    """Return whether any line of the input was recognized."""
    return bool(case.events) or any(source.recognized for source in case.sources)
