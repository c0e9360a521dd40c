"""Decides whose view of /etc/pve is outdated, because the node had no quorum or its pmxcfs received no updates."""

from pveforensics.history.cluster.blocked_pmxcfs import blocked_pmxcfs
from pveforensics.history.cluster.membership import losses_of_node
from pveforensics.history.cluster.quorum import windows_without_quorum
from pveforensics.history.nodes.hangs import hung_pmxcfs
from pveforensics.index.by_node import remembered
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, ClosedBy, Snapshot
from pveforensics.timebase import MINUTE

_LAG_US = MINUTE
"""Every LRM writes its status every few seconds, and a working pmxcfs replicates each write at once."""


def is_from_outdated_copy(view: TimelineIndex, dump: Snapshot) -> bool:
    """Return whether a file was collected on a node whose /etc/pve is outdated. The file may describe another node."""
    return _has_outdated_copy(view, view.collecting_node(dump))


def find_outdated_nodes(view: TimelineIndex) -> frozenset[str]:
    """Return the nodes whose /etc/pve is outdated."""
    return frozenset(node for node in view.nodes if _has_outdated_copy(view, node))


def has_ended_without_quorum(view: TimelineIndex, node: str) -> bool:
    """Return whether nothing shows that a node regained quorum after its last loss. A reboot alone does not."""
    last_loss = windows_without_quorum(view, node)[-1:]
    return any(loss.fields["closed_by"] not in (ClosedBy.GAINED, ClosedBy.DUMP, ClosedBy.SEEN) for loss in last_loss)


@remembered
def _has_outdated_copy(view: TimelineIndex, node: str) -> bool:
    """Return whether the last thing known of a node is that it was outside the quorum or that its pmxcfs failed."""
    lacks_quorum = has_ended_without_quorum(view, node)
    absences = (lost for lost in losses_of_node(view, node) if lost.fields.get("side") == "quorate")
    lasting = (state for state in (*absences, *blocked_pmxcfs(view, node)) if LAPSED_AT not in state.fields)
    return lacks_quorum or any(state.end is None for state in lasting) or hung_pmxcfs(view, node) is not None


def is_outdated_status(view: TimelineIndex, status: Snapshot) -> bool:
    """Return whether `ha-manager status` shows a frozen /etc/pve, which proves nothing about the other nodes.

    A node can have quorum and still receive no updates. Then either its pmxcfs is known to be blocked, or another
    node's output has a timestamp that this one should already have shown.
    """
    if status.fields.get("quorate") == "no":
        return True
    if status.at is None:
        return False
    if _was_pmxcfs_stuck(view, status.node, status.at.us):
        return True
    shown = _lrm_times_us(view, status)
    others = (dump for dump in view.dumps("ha_status") if dump.node != status.node)
    elsewhere = (pair for dump in others for pair in _lrm_times_us(view, dump).items())
    return any(name in shown and shown[name] + _LAG_US < written_us <= status.at.us for name, written_us in elsewhere)


def _was_pmxcfs_stuck(view: TimelineIndex, node: str, at_us: int) -> bool:
    blockages = (state for state in blocked_pmxcfs(view, node) if state.end is None and state.fields["how"] == "stuck")
    return any(state.start and state.start.us < at_us for state in blockages) or hung_pmxcfs(view, node) is not None


def _lrm_times_us(view: TimelineIndex, status: Snapshot) -> dict[str, int]:
    """Return when each LRM last wrote its status, as one output shows it."""

    def read() -> dict[str, int]:
        rows = (row for row in status.rows if row["type"] == "lrm")
        times = ((row["name"], row_time(view, status.node, row.get("at", ""))) for row in rows)
        return {name: at.us for name, at in times if at is not None}

    return view.remember(("LRM times", status.evidence), read)
