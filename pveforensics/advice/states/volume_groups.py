"""Finds the LVM volume groups that cannot be activated because their name is ambiguous."""

from collections.abc import Iterator

from pveforensics.advice.states.context import Need, StateContext
from pveforensics.common.grouping import group_by_key


def find_duplicate_volume_groups(context: StateContext) -> Iterator[Need]:
    """Yield one need for each node with duplicates."""
    findings = context.open_findings("volume-group-twice")
    for node, of_node in group_by_key((node, finding) for finding in findings for node in finding.nodes).items():
        yield Need("duplicate-volume-group", subject=node, facts={"node": node}, findings=of_node, nodes=(node,))
