"""Finds the signs that a node may lose quorum again, which resets it as soon as HA is active."""

from collections import Counter
from collections.abc import Iterator

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.index.row_times import end_of_logs
from pveforensics.model import Finding
from pveforensics.model.wording import sort_names
from pveforensics.timebase import DAY, Instant

_LOSS = "lost-quorum"
_WARNINGS = ("node-cut-off", "flapping-link", "self-fence")


def stability_facts(context: StateContext) -> RepairFacts:
    """Return whether the cluster network has failed on the last day, and whether a node has dropped out repeatedly."""
    end = end_of_logs(context.view)
    failures = [each for each in context.index.findings_of_rules((_LOSS, *_WARNINGS)) if _is_recent(each, end)]
    losses = Counter(node for failure in failures if failure.rule == _LOSS for node in failure.nodes)
    dropouts = losses + Counter(_fenced_without_logged_loss(context, end))
    is_repeated = any(count > 1 for count in dropouts.values())
    return {
        "may_lose_quorum": bool(failures) or is_repeated,
        "has_repeated_dropouts": is_repeated,
        "unstable_nodes": sort_names(node for node, count in losses.items() if count > 1),
    }


def _fenced_without_logged_loss(context: StateContext, end: Instant | None) -> Iterator[str]:
    """Yield the node of each recent fence whose log ends before the loss of quorum, or is missing."""
    for fence in context.case.findings:
        incident = context.incident_of(fence)
        if incident is None or fence.class_ != "fencing" or not _is_recent(fence, end):
            continue
        causes = context.index.look_up(incident.view.causes_of.get(fence.id, ()))
        if all(cause.rule != _LOSS for cause in causes):
            yield from fence.nodes


def _is_recent(finding: Finding, end: Instant | None) -> bool:
    return finding.end is None or end is None or end.us - finding.end.us <= DAY
