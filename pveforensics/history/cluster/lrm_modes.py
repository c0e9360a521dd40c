"""Interprets the LRMs in maintenance or disarm mode. `ha-manager status` never flags these as dead.

It prints the last mode that a node wrote, however long ago (pve-ha-manager:src/PVE/API2/HA/Status.pm).
"""

from collections.abc import Mapping

from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot

UNFLAGGED_MODES = ("maintenance mode", "disarm mode")
_OUTDATED_S = 60


def is_outdated_mode(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> bool:
    """Return whether a row shows an LRM in one of these modes that has stopped writing its status."""
    if row.get("type") != "lrm" or row.get("status") not in UNFLAGGED_MODES:
        return False
    written = row_time(view, dump.node, row.get("at", ""))
    newest = row_time(view, dump.node, max(other.get("at", "") for other in dump.rows))
    return written is not None and newest is not None and newest.seconds_since(written) > _OUTDATED_S
