"""Finds the nodes that left the cluster and that their BMC then showed as powered off."""

from pveforensics.history.cluster.membership import unreachable_nodes
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.timebase import MINUTE

_WRITES_UNTIL_OFF_US = 3 * MINUTE
"""A node that logs for longer after its peers lost it was not lost because it powered off."""


@remembered
def powered_off(view: TimelineIndex, node: str) -> Interval | None:
    """Return `node:<n>` powered_off, from the unexpected loss after which the node never returned.

    The output of a BMC rarely has a date, so it counts only if the logs agree that the node is still missing.
    """
    dumps = view.snapshots_of(node, "chassis_status")
    losses = [loss for loss in unreachable_nodes(view) if loss.node == node]
    if not dumps or not losses or dumps[-1].fields["power"] != "off":
        return None
    dump, loss = dumps[-1], losses[-1]
    if loss.start is None or loss.end is not None or loss.fields["manner"] != "vanished":
        return None
    last_sign = view.last_sign(node)
    has_kept_logging = last_sign is not None and last_sign.us > loss.start.us + _WRITES_UNTIL_OFF_US
    is_outdated = dump.at is not None and dump.at.us < loss.start.us
    if has_kept_logging or is_outdated:
        return None
    return Interval(f"node:{node}", "powered_off", loss.start, None, {}, (*dump.evidence[:1], *loss.evidence[:1]))
