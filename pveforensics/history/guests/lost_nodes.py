"""Until when the guests of a failed node can have written data, and when that node returned."""

from pveforensics.history.cluster.membership import losses_by_span
from pveforensics.history.nodes.states import WATCHDOG_S, ends_by_time, misses_of_node
from pveforensics.index.by_node import boot_end_after, remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_RESET_S = 10  # The watchdog resets a node this long after its last update.


def when_node_was_lost(view: TimelineIndex, node: str, outage_start: Instant) -> Instant:
    """Return when a node failed, within the ten minutes before the outage of its guest was detected.

    A known end of the node is the best evidence. The next best is the CRM, which marks a node as unknown a minute
    before it recovers the guests.
    """
    window = outage_start.us - 10 * MINUTE, outage_start.us
    if recent_ends := [down.since for down in ends_by_time(view, node).between(*window) if down.since is not None]:
        return max(recent_ends)
    return min((loss.at for loss in misses_of_node(view, node).between(*window)), default=outage_start)


def seconds_unseen(view: TimelineIndex, node: str, lost: Instant, restarted: Instant | None) -> float:
    """Return how long a node may have kept running, and its guests writing, after the last record of it."""
    if lost.meaning is Meaning.LAST_LINE_BEFORE_LOSS:
        return _seconds_until_reset(view, node, lost)
    if lost.meaning is not Meaning.LAST_LINE:
        return 0.0
    # A node that the CRM had just missed had only seconds left before its watchdog reset.
    missed = misses_of_node(view, node).first_from(lost.us - MINUTE)
    bounds = (missed.at if missed else None, view.starts_of_boots(node).after(lost.us), restarted)
    latest = min(filter(None, bounds), default=lost)
    return max(0.0, latest.seconds_since(lost))


def _seconds_until_reset(view: TimelineIndex, node: str, last_line: Instant) -> float:
    """Return how long a node can have outlived its last line, if its peers or its watchdog show its end soon after."""
    losses = losses_by_span(view, node).touching(last_line.us, last_line.us + 2 * MINUTE)
    missed = next((loss.start for loss in losses if loss.start), None)
    if view.times_of(node, "watchdog_expired").any_between(last_line.us - _RESET_S * SECOND, last_line.us):
        seconds: float = _RESET_S
    elif missed is None:
        seconds = WATCHDOG_S + _RESET_S
    elif missed.us > last_line.us:
        seconds = missed.seconds_since(last_line)
    else:
        # It was cut off, and kept running until its watchdog fired.
        seconds = max(_RESET_S, WATCHDOG_S + _RESET_S - last_line.seconds_since(missed))
    booted = view.starts_of_boots(node).after(last_line.us)
    return min(seconds, booted.seconds_since(last_line)) if booted else seconds


def when_node_returned(view: TimelineIndex, node: str, lost: Instant) -> Instant | None:
    """Return when the HA manager saw a failed node online again, or else when it booted or rejoined its peers."""
    returned = _marked_online(view, node).first_from(lost.us + 1) or view.starts_of_boots(node).after(lost.us)
    losses = losses_by_span(view, node).touching(lost.us, lost.us + 2 * MINUTE)
    rejoined = (loss.end for loss in losses if loss.fields.get("closed_by") == ClosedBy.JOINED)
    return returned or max(filter(None, rejoined), default=None)


def when_node_was_free(view: TimelineIndex, node: str, lost: Instant, moved: Instant | None) -> Instant | None:
    """Return when a guest had `moved` off a node that stayed up and in the cluster. Such a node has no return to wait for."""
    if moved is None or not view.covered(node, lost, moved):
        return None
    boot_end = boot_end_after(view, node, lost.plus(-1))
    has_gone_down = boot_end is not None and boot_end <= moved
    was_missed = bool(losses_by_span(view, node).touching(lost.us, moved.us))
    return None if has_gone_down or was_missed else moved


@remembered
def _marked_online(view: TimelineIndex, node: str) -> TimeSequence[Instant]:
    changes = view.events_of_all_with("node", node, "crm_node_state_changed")
    return TimeSequence(sorted(at for at, event in changes if event.fields.get("to") == "online"), lambda at: at)
