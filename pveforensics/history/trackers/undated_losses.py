"""Lost quorum, lost peers and watchdogs that only lines without a date tell: that it happened is known, when is not."""

from collections.abc import Iterator
from itertools import groupby, pairwise

from pveforensics.history.by_node import first_field, first_lines, for_every_node
from pveforensics.history.corosync_runs import DISCONNECTED, corosync_of
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_ends import FINAL
from pveforensics.history.trackers.network_cards import network_trouble
from pveforensics.history.trackers.quorum import GAINED, LOST, windows_without_quorum
from pveforensics.model import Event, Interval, join_names

_LOSSES = ("totem_token_lost", "totem_leave_not_received", "knet_link_down")
_EXPIRED = frozenset({"watchdog_expired", "watchdog_client_died"})
_BOOTS = frozenset({"boot_started", "boot_separator"})
_ORDERLY = frozenset(
    {
        "corosync_started",
        "corosync_shutdown",
        "corosync_stopping",
        "corosync_stopped",
        "corosync_node_shutdown_announced",
    }
)
"""Lines after which a lost link or token is the noise of a start or of an orderly stop."""


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """`node:<n>` inquorate and network_trouble without edges, for nodes of whose corosync no dated line is at hand; and expired_undated."""
    quoted = sorted(
        (e for e in view.events_of(node) if e.at is None and e.evidence), key=lambda e: (e.evidence[0].path, e.seq)
    )
    files = [list(lines) for _, lines in groupby(quoted, key=lambda event: event.evidence[0].path)]
    for lines in files:
        # watchdogs that expired right before a boot, by the order of the lines in a file that has no dates
        for event, following in pairwise(event for event in lines if event.kind in {*_EXPIRED, *_BOOTS, *FINAL}):
            if event.kind in _EXPIRED and following.kind in _BOOTS:
                yield Interval(f"node:{node}", "expired_undated", None, None, {}, first_lines((event, following), 6))
    if view.is_cut(node) or any(event.at is not None for event in corosync_of(view, node)):
        return
    # dated lines may already open a window for the node, such as one that starts without quorum
    dated = any(view.dated_events(node, *LOST, *GAINED)) or any(
        each.state == "inquorate" for each in windows_without_quorum(view, node)
    )
    for lines in files:
        if not dated:
            yield from _quorum(node, lines)
        yield from _network(view, node, lines)


def _quorum(node: str, quoted: list[Event]) -> Iterator[Interval]:
    """One window of unknown edges if the loss is told and is not pmxcfs' word on its own corosync having gone."""
    kinds = {event.kind for event in quoted}
    if "corosync_quorum_lost" not in kinds and (DISCONNECTED in kinds or kinds & _ORDERLY):
        return
    losses = [event for event in quoted if event.kind in LOST]
    if not losses:
        return
    back = [event for event in quoted if event.kind in GAINED and event.seq > losses[-1].seq]
    fields = {
        "opened_by": "quote",
        "closed_by": "gained" if back else "",
        "members": "",
        "votes": "",
        "expected": "",
        "needed": "",
    }
    yield Interval(f"node:{node}", "inquorate", None, None, fields, first_lines((*losses, *back), 6))


def _network(view: TimelineIndex, node: str, quoted: list[Event]) -> Iterator[Interval]:
    """The peers that the quotes name as lost, unless a start or an orderly stop stands beside them."""
    losses = _unplanned_losses(quoted)
    storm = [event for event in quoted if event.kind == "totem_retransmit"]
    signs = losses or (storm if sum(event.count for event in storm) >= 5 else [])
    if not signs:
        return
    peers = _lost_peers(view, node, losses)
    tokens = sum(event.count for event in losses if event.kind == "totem_token_lost")
    counted = {"token_losses": str(tokens), "retransmits": str(sum(event.count for event in storm))}
    about = {"reporters": node, **counted, "shape": "unknown" if losses else "storm"}
    rejoins = _rejoins(view, quoted, losses, peers)
    if rejoins:
        about |= {"closed_by": "up", "rejoined": join_names(peers, most=None)}
        signs = [*signs[:4], *rejoins]
    lines = first_lines(signs, 6)
    names = {"peers": " ".join(peers), "peer_names": join_names(peers, most=None)}
    yield network_trouble(node, None, None, lines, **about, **names)
    if len(peers) == 1:
        yield network_trouble(peers[0], None, None, lines, **about, peers=node, peer_names=node, mirror_of=node)


def _unplanned_losses(quoted: list[Event]) -> list[Event]:
    calm = [(event.seq, event.evidence[0].line) for event in quoted if event.kind in _ORDERLY]
    lost = [event for event in quoted if event.kind in _LOSSES]
    return [
        event
        for event in lost
        if not any(seq <= event.seq and abs(event.evidence[0].line - line) <= 40 for seq, line in calm)
    ]


def _lost_peers(view: TimelineIndex, node: str, losses: list[Event]) -> list[str]:
    named = {view.resolve(word) for event in losses for word in first_field(event, "failed", "node").split()}
    return sorted(named - {node})


def _rejoins(view: TimelineIndex, quoted: list[Event], losses: list[Event], peers: list[str]) -> list[Event]:
    """Return the memberships in which peers joined after the last loss, if all lost peers did and none left again."""
    if not peers:
        return []
    changes = [event for event in quoted if event.kind == "totem_membership_changed" and event.seq > losses[-1].seq]
    missing = set(peers)
    for event in changes:
        missing |= {view.resolve(word) for word in event.fields.get("left", "").split()}
        missing -= {view.resolve(word) for word in event.fields.get("joined", "").split()}
    return [] if missing else [event for event in changes if event.fields.get("joined")]
