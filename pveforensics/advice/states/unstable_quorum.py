"""Finds the signs that a node may lose quorum again, which resets it as soon as HA is active."""

from collections import Counter

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.index.row_times import end_of_logs
from pveforensics.model import Finding
from pveforensics.model.wording import sort_names
from pveforensics.timebase import DAY, Instant

_LOSS = "lost-quorum"
_WARNINGS = ("node-cut-off", "flapping-link", "self-fence")


def stability_facts(context: StateContext) -> RepairFacts:
    """Return whether the cluster network has failed on the last day, and which nodes have lost quorum repeatedly."""
    end = end_of_logs(context.view)
    failures = [each for each in context.index.findings_of_rules((_LOSS, *_WARNINGS)) if _is_recent(each, end)]
    losses = Counter(node for failure in failures if failure.rule == _LOSS for node in failure.nodes)
    return {
        "may_lose_quorum": bool(failures),
        "unstable_nodes": sort_names(node for node, count in losses.items() if count > 1),
    }


def _is_recent(finding: Finding, end: Instant | None) -> bool:
    return finding.end is None or end is None or end.us - finding.end.us <= DAY
