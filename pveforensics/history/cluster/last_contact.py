"""When the peers of a node last had contact with it, which can be long after its own last log line."""

from msgspec import Struct

from pveforensics.index.links import last_link_outages
from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import leaves_by_node, rings_by_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.columns import HEARTBEAT_S
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import Evidence, cite_sample
from pveforensics.timebase import SECOND, Instant, Meaning

_DETECTION_US = 15 * SECOND  # Peers notice a dead node within this time, so a smaller difference proves nothing.
_BEFORE_RING_US = 60 * SECOND  # Links and token fail at most this long before the new membership is formed.
ERROR_TO_RESET_S = 50  # The watchdog's 60 s, less one round of the LRM.
_COARSEST_S = 1800  # A longer average would hardly narrow the time.
_FIRST_ERRORS = ("totem_token_warning", "totem_token_lost", "corosync_quorum_lost", "ha_lock_lost")


class LastContact(Struct, frozen=True):
    """The first sign that a peer had lost a node, or else its last sample. Until then, the node was running."""

    at: Instant
    evidence: tuple[Evidence, ...]
    basis: str = "peers"


def find_last_contact(view: TimelineIndex, node: str, last_line: Instant, next_boot: Instant) -> LastContact | None:
    """Return when the first peer lost a node, if that was clearly after its last line and before its next boot."""
    losses = (_first_loss(view, peer, node, last_line, next_boot) for peer in view.nodes if peer != node)
    first = min(filter(None, losses), key=lambda loss: loss.at.us, default=None)
    if first is None:
        return _last_sample(view, node, last_line, next_boot)
    doubt_us = _DETECTION_US + first.at.error_us + last_line.error_us
    if first.at.us - last_line.us <= doubt_us:
        return None
    return LastContact(first.at.meant_as(Meaning.PEER_REPORT), first.evidence)


def _last_sample(view: TimelineIndex, node: str, last_line: Instant, next_boot: Instant) -> LastContact | None:
    """Return how long the samples of a node continue after its last line, if that is clearly longer."""
    store = view.timeline.metric_store
    contact = None
    reached = last_line
    for sample in store.samples(MetricSubject("node", node), last_line, next_boot, coarsest_s=_COARSEST_S):
        # An average shows only that the node ran in a part of its period, and rrdtool bridges a short reboot.
        at = sample.start if sample.is_average else sample.at
        may_be_bridged = sample.is_average and next_boot.seconds_since(at) < HEARTBEAT_S
        may_be_later_boot = at.seconds_since(reached) > HEARTBEAT_S
        if may_be_bridged or may_be_later_boot:
            break
        reached = sample.at
        if at.us - last_line.us > _DETECTION_US + at.error_us:
            contact = LastContact(at.meant_as(Meaning.LAST_LINE), (cite_sample(sample),), basis="samples")
    return contact


def earliest_watchdog_reset(view: TimelineIndex, node: str, last_line: Instant, next_boot: Instant) -> Instant | None:
    """Return the earliest time of a reset by the HA watchdog, if the log ends too soon after the loss of the LRM's lock.

    The last lines before a reset often do not reach the disk. The watchdog runs from the last renewal of the lock,
    which is at most one round of the LRM before the first error.
    """
    window = node, last_line.us - _BEFORE_RING_US, last_line.us
    changes = view.events_between(*window, "lrm_status_changed")
    if not changes or changes[-1][1].fields.get("to") != "lost_agent_lock":
        return None
    errors = view.events_between(*window, *_FIRST_ERRORS)
    if not any(event.kind == "corosync_quorum_lost" for _, event in errors):
        return None
    due = min(at for at, _ in errors).plus(ERROR_TO_RESET_S)
    is_clearly_later = due.us - last_line.us > _DETECTION_US
    return due.meant_as(Meaning.LAST_LINE_BEFORE_LOSS) if is_clearly_later and due.us < next_boot.us else None


def is_lost_soon_after(view: TimelineIndex, node: str, last_line: Instant) -> bool:
    """Return whether a peer lost a node within a minute of its last line. Clocks may put the loss before that line."""
    window = last_line.us - _BEFORE_RING_US + 1, last_line.us + _BEFORE_RING_US - 1
    rings = (ring for peer in view.nodes if peer != node for ring in rings_by_time(view, peer).between(*window))
    return any(node in ring.departed for ring in rings)


def has_left_cleanly(view: TimelineIndex, node: str, first_us: int, last_us: int) -> bool:
    """Return whether a peer saw the node's corosync stop cleanly between two times."""
    leaves = leaves_by_node(view).get(node)
    return leaves is not None and leaves.any_between(first_us, last_us)


def _first_loss(view: TimelineIndex, peer: str, node: str, since: Instant, until: Instant) -> LastContact | None:
    """Return the first sign by which one peer lost a node, if the node left its membership between the two times."""
    for ring in rings_by_time(view, peer).between(since.us, until.us - 1):
        if node in ring.departed:
            return _first_sign_of_loss(view, ring, node)
    return None


def _first_sign_of_loss(view: TimelineIndex, ring: RingMembership, node: str) -> LastContact:
    """Return the last link failure or the first token timeout before a membership, whichever is earlier."""
    window = ring.at.us - _BEFORE_RING_US, ring.at.us
    links = [outage for outage in last_link_outages(view, ring.node).between(*window) if outage.link.peer == node]
    timeouts = view.events_between(ring.node, *window, "totem_token_warning", "totem_token_lost")
    signs = [LastContact(outage.start, outage.evidence[:1]) for outage in links[-1:] if outage.start]
    signs += (LastContact(at, event.evidence[:1]) for at, event in timeouts[:1])
    return min(signs, key=lambda sign: sign.at.us, default=LastContact(ring.at, ring.evidence[:1]))
