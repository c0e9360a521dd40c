"""Tracks which votes a node was missing when it lost quorum, and what had happened to the nodes that held them."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, index_intervals, span_of_times
from pveforensics.history.cluster.membership import losses_by_start, unreachable_nodes
from pveforensics.history.cluster.quorum import windows_without_quorum
from pveforensics.history.nodes.node_life import lives_with_ends
from pveforensics.history.nodes.states import state_at, went_down
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import ring_memberships
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Cluster, Event, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.quorum_votes import quorum_by_votes
from pveforensics.timebase import MINUTE, SECOND, Instant

_SLACK_US = 3 * SECOND
_SEPARATE_US = 15 * SECOND
"""Votes that went missing closer together than this may have been lost to the same fault."""
_CONTACT_LOSSES = ("totem_token_lost", "totem_token_warning", "corosync_quorum_lost")
_QDEVICE_ERRORS = ("qdevice_lost", "qdevice_server_timeout", "qdevice_connect_failed", "qdevice_disconnected")


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` votes_lost for each loss of quorum in which other nodes left the membership.

    `lost` names the nodes that left last, and `how` says why: `planned`, `down` (their logs end there without a
    shutdown), `running` (at least one was still running) or `unknown`. `away` (planned) and `absent` (not planned)
    name nodes that had left earlier and whose votes would have kept quorum, as `qdevice` does for the QDevice: it
    was `lost`, or its client on this node was `down`.
    """
    for window in windows_without_quorum(view, node):
        at = window.start
        if at is None or window.fields["opened_by"] != "lost":
            continue
        if rings := _departures(view, node).between(at.us - _SLACK_US, at.us + _SLACK_US):
            yield _describe_loss(view, rings[0], at, window.end)


def find_failed_qdevice_clients(
    view: TimelineIndex, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the losses of quorum that the vote of the QDevice would have prevented, had its client been running."""
    outages = group_by_key((state.node, state) for state in intervals if _is_outage_of_qdevice_client(state))
    for position, loss in enumerate(intervals if outages else ()):
        if loss.state != "votes_lost" or loss.start is None:
            continue
        was_down = any(_spans(outage, loss.start) for outage in outages[loss.node])
        if was_down and _needed_only_qdevice(view, loss.node, loss.start):
            yield position, {"qdevice": "down", "faults": "several"}


def _is_outage_of_qdevice_client(state: Interval) -> bool:
    return state.qualified_state == "service.down" and state.fields.get("unit") == "corosync-qdevice"


def _needed_only_qdevice(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a node lacked only the vote of a QDevice. The client also fails where none is configured."""
    if not setup_of(view).votes(at).or_else(Cluster()).qdevice:
        return False
    return any(map(_is_one_vote_short, _departures(view, node).between(at.us - _SLACK_US, at.us + _SLACK_US)))


def _is_one_vote_short(ring: RingMembership) -> bool:
    """If more nodes left than remained, one more vote from the QDevice would not have kept quorum."""
    return len(ring.departed) <= len(ring.members)


@remembered
def _departures(view: TimelineIndex, node: str) -> TimeSequence[RingMembership]:
    rings = (ring for ring in ring_memberships(view, node) if ring.departed and ring.members)
    return TimeSequence(rings, lambda ring: ring.settled or ring.at)


def _describe_loss(view: TimelineIndex, ring: RingMembership, at: Instant, end: Instant | None) -> Interval:
    """Return the `votes_lost` interval for one membership. `track` describes its fields."""
    how = _common_fate({_fate_of(view, peer, ring) for peer in ring.departed})
    earlier = _earlier_departures(view, ring)
    away = sorted({each.node for each in earlier if each.fields["manner"] == "clean"})
    # A failing network can drop one peer after the other, which is one fault.
    absent = sorted({each.node for each in earlier} - set(away)) if how in ("planned", "down") else []
    errors = _qdevice_errors(view, ring, how)
    planned = [*away, *(ring.departed if how == "planned" else ())]
    fields = {
        "lost": " ".join(ring.departed),
        "how": how,
        "away": " ".join(away),
        "absent": " ".join(absent),
        "qdevice": "lost" if errors else "",
        "rebooted": " ".join(peer for peer in planned if _was_rebooting(view, peer, at)),
        "faults": "several" if away or absent or errors else "one",
    }
    lines = distinct_lines(*ring.evidence[:2], *first_lines(earlier, 2), *first_lines(errors, 1))
    return Interval(f"node:{ring.node}", "votes_lost", at, end, fields, lines)


def _common_fate(fates: set[str]) -> str:
    """Return one summary for the departed peers: their shared fate, `running` if any was, or `unknown`."""
    if len(fates) == 1:
        return next(iter(fates))
    return "running" if "running" in fates else "unknown"


def _fate_of(view: TimelineIndex, peer: str, ring: RingMembership) -> str:
    """Return why a peer left a membership: `planned`, `running` (it was cut off), `down` or `unknown`."""
    left_us = ring.at.us
    losses = losses_by_start(view, peer).between(left_us - _SLACK_US, left_us + _SLACK_US)
    if peer not in ring.failed and any(loss.fields["manner"] == "clean" for loss in losses):
        return "planned"
    after_loss = Instant(left_us + _SLACK_US)
    down = went_down(view, peer, ring.at.plus(-60), after_loss)
    if down is None and state_at(view, peer, after_loss).is_alive:
        return "running"
    # A peer that noticed the loss itself was running, even if its last lines did not reach the disk.
    last_sign = down.since if down is not None and down.since is not None else after_loss
    if view.events_between(peer, min(left_us, last_sign.us) - MINUTE, last_sign.us, *_CONTACT_LOSSES):
        return "running"
    # A fence that only the peers report leaves open whether the node was merely cut off at first.
    has_crashed = down is not None and down.boot is not None and down.boot.manner == BootManner.UNCLEAN
    return "down" if has_crashed else "unknown"


def _earlier_departures(view: TimelineIndex, ring: RingMembership) -> list[Interval]:
    """Return the losses of nodes that were already missing, if their votes would have kept quorum."""
    present = {*ring.members, *ring.departed}
    seen = (loss for loss in _all_losses(view).around(ring.at) if ring.node in loss.fields["seen_by"].split())
    earlier = [each for each in seen if each.node not in present and _spans(each, ring.at)]
    cluster = setup_of(view).votes(ring.at).or_else(Cluster())
    with_them = quorum_by_votes(cluster, tuple({*ring.members, *(each.node for each in earlier)}))
    return [] if with_them.quorate is False else earlier


@remembered
def _all_losses(view: TimelineIndex) -> SpanIndex[Interval]:
    return index_intervals(unreachable_nodes(view))


def _spans(loss: Interval, at: Instant) -> bool:
    """Return whether a node or a service had been lost before that time and had not returned yet."""
    return loss.start is not None and loss.start.us < at.us and (loss.end is None or at.us <= loss.end.us)


def _qdevice_errors(view: TimelineIndex, ring: RingMembership, how: str) -> list[Event]:
    """Return the errors that show that the QDevice had been lost independently of the peers.

    `ring` is the corosync membership with which the node lost quorum, and `how` says why the peers left it. Only errors
    that were still being logged in the five minutes before that membership count.
    """
    if not _is_one_vote_short(ring):
        return []
    # An isolated node loses its peers and the QDevice together, so the errors must begin earlier.
    last_us = ring.at.us if how in ("planned", "down") else ring.at.us - _SEPARATE_US
    return _qdevice_errors_by_span(view, ring.node).touching(ring.at.us - 5 * MINUTE, last_us)


@remembered
def _qdevice_errors_by_span(view: TimelineIndex, node: str) -> SpanIndex[Event]:
    errors = (event for _, event in view.dated_events(node, *_QDEVICE_ERRORS))
    return SpanIndex(errors, lambda event: span_of_times(event.at, event.last))


def _was_rebooting(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the last boot that a node began by that time ended with a clean reboot."""
    begun = [ending for life, ending in lives_with_ends(view, node) if life.start is None or life.start.us <= at.us]
    return bool(begun) and begun[-1].manner == BootManner.CLEAN and begun[-1].by == "reboot"
