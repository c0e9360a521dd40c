"""Signs of trouble between nodes: links down, tokens late, nodes lost, storms, pauses; each with its harmless explanation, if any."""

from collections.abc import Iterator, Mapping

from msgspec import Struct

from pveforensics.history.by_node import first_field, first_lines, group_neighbours, remembered, sort_times_by_name
from pveforensics.history.corosync_runs import corosync_runs
from pveforensics.history.rings import losses_by_ring, orderly_leaves, ring_memberships
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers import links
from pveforensics.history.trackers.membership import nodes_never_back
from pveforensics.history.trackers.network_cards import HANGS, UNBOUND, explain_lost_link
from pveforensics.model import Boot, Event, Evidence, Interval
from pveforensics.resources import read_table
from pveforensics.timebase import SECOND, Instant

Pair = tuple[str, str]

_SIGN_OF_LINE = {
    event: sign
    for sign, events in read_table(__file__, "network_signs.toml")["lines"].items()
    for event in events.split()
}
_SIGN_OF_LINE |= dict.fromkeys((*HANGS, UNBOUND), "nic")
_LEAVE_US = 60 * SECOND

LOST_CARD = "lost_card"
"""Explains signs of a card that hangs or was taken away: that is told by itself, unless nodes lost each other by it."""


class NetworkSign(Struct, frozen=True):
    """One sign. `pairs` are the nodes that lost each other by it (each in order of name); `until` None: not over in the log."""

    at: Instant
    until: Instant | None
    reporter: str
    kind: str
    pairs: frozenset[Pair] = frozenset()
    link: str = ""
    mark: str = ""
    count: int = 1
    explained: str = ""
    about: str = ""
    ms: str = ""
    limit: str = ""
    last_link: bool = False
    card: str = ""
    evidence: tuple[Evidence, ...] = ()
    is_interrupted: bool = False
    """`until` is when the reporter's corosync stopped, and not a recovery."""


def node_pair(one: str, other: str) -> Pair:
    """Two nodes in order of name."""
    return (one, other) if one <= other else (other, one)


class HarmlessCauses(Struct, frozen=True):
    """What explains noise: orderly leaves, starts of corosync, and boots."""

    view: TimelineIndex
    leaves: Mapping[str, SortedTimes]
    starts: SortedTimes
    removals: SortedTimes
    """When nodes were removed from the cluster, whose ids no configuration names any more."""
    never_back: Mapping[str, int]
    """Nodes that were gone for good, and since when."""

    def why_gone(self, node: str, at: Instant) -> str:
        """`planned_stop`, `boot_end`, `daemon_crash` or `never_back` if the logs show that the node or its corosync was down then, else empty.

        A link's end may be logged a little earlier than the leave.
        """
        if node in self.leaves and self.leaves[node].any_between(at.us - _LEAVE_US, at.us + 3 * SECOND):
            return "planned_stop"
        boots = self.view.boots_of(node)
        if node not in self.view.nodes and node.startswith("node") and node[4:].isdecimal():
            if self.removals.any_between(at.us - _LEAVE_US, at.us):
                return "planned_stop"
            # it may be any node whose corosync id nobody states
            numbered = self.view.numbered
            nameless = (boot for boot in self.view.boots if boot.node not in numbered)
            boots = tuple(boot for boot in nameless if boot.end is None or at.us - boot.end.us <= _LEAVE_US)
        for boot in boots:
            if boot.manner == "clean" and self._is_shutting_down(boot, at):
                return "planned_stop"
            if boot.manner != "open" and _is_between(boot.end, at, boot.next_start):
                return "planned_stop" if boot.manner == "clean" else "boot_end"
        runs = corosync_runs(self.view, node)
        crashes = (each for each in zip(runs, (*runs[1:], None), strict=False) if each[0].ended == "crash")
        if any(_is_between(run.end, at, after.start if after else None) for run, after in crashes):
            return "daemon_crash"
        return "never_back" if node in self.never_back and at.us >= self.never_back[node] - _LEAVE_US else ""

    def _is_shutting_down(self, boot: Boot, at: Instant) -> bool:
        """True in the last minute of an orderly shutdown if no log says when corosync stopped in it: a log may begin right behind that."""
        if boot.end is None or not 0 <= boot.end.us - at.us <= _LEAVE_US:
            return False
        return boot.node not in self.leaves or not self.leaves[boot.node].any_between(
            boot.end.us - _LEAVE_US, boot.end.us
        )

    def why_late(self, at: Instant) -> str:
        """`planned_stop` or `startup` if some node left in order or started then: tokens are late for a moment whenever one comes or goes."""
        if any(leaves.any_between(at.us - 10 * SECOND, at.us + SECOND) for leaves in self.leaves.values()):
            return "planned_stop"
        return "startup" if self.starts.any_between(at.us - 30 * SECOND, at.us) else ""


def _is_between(end: Instant | None, at: Instant, back: Instant | None) -> bool:
    return end is not None and end.us - SECOND <= at.us and (back is None or at.us < back.us)


def find_harmless_causes(view: TimelineIndex) -> HarmlessCauses:
    """The explanations at hand, from the logs of all nodes."""
    runs = [run for node in view.nodes for run in corosync_runs(view, node)]
    removed = [(view.resolve(event.fields["node"]), at) for at, event in view.events_of_all("change.node_removed")]
    leaves = [
        *removed,
        *orderly_leaves(view),
        *((run.node, run.end) for run in runs if run.ended == "clean" and run.end is not None),
    ]
    return HarmlessCauses(
        view,
        sort_times_by_name(leaves),
        SortedTimes.build(run.start for run in runs if run.start is not None),
        SortedTimes.build(at for _, at in removed),
        nodes_never_back(view),
    )


@remembered
def find_network_signs(view: TimelineIndex) -> tuple[NetworkSign, ...]:
    """All signs of all nodes, by time."""
    calm = find_harmless_causes(view)
    readers = (_signs_of_links, _signs_of_rings, _signs_of_lines, _storms)
    # what a node says only if it lost others by a fault
    failures = SortedTimes.build(
        at for at, _ in view.events_of_all("totem_token_lost", "totem_leave_not_received", "corosync_quorum_lost")
    )
    cut = {node for node in view.nodes if view.is_cut(node)}
    signs = (sign for node in view.nodes for read in readers for sign in read(calm, node))
    # the ends that lines of a cut log lack may have told of an orderly leave
    certain = (
        each
        for each in signs
        if each.reporter not in cut
        or not each.pairs
        or failures.any_between(each.at.us - _LEAVE_US, each.at.us + _LEAVE_US)
    )
    return tuple(sorted(certain, key=lambda sign: sign.at.us))


def _signs_of_links(calm: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    for outage in links.link_outages(calm.view, node):
        _, other, link = outage.subject.partition(":")[2].split("/", 2)
        if outage.start is None or _was_away_before(calm.view, node, other, outage):
            continue
        pair = node_pair(node, other)
        gone = next(((why, end) for end in (other, node) if (why := calm.why_gone(end, outage.start))), ("", ""))
        yield NetworkSign(
            outage.start,
            outage.end,
            node,
            "link",
            frozenset({pair}),
            f"{pair[0]}-{pair[1]}/{link}",
            f"{node}>{other}/{link}",
            explained=gone[0],
            about=gone[1],
            last_link=outage.fields.get("last_link") == "yes",
            evidence=outage.evidence,
            is_interrupted=outage.fields["ended"] == "stopped",
        )


def _was_away_before(view: TimelineIndex, node: str, peer: str, outage: Interval) -> bool:
    """True if the log begins as the link goes down, and the peer had left or the node itself begun before: one joins, or the peer stays away without being lost."""
    spans = view.coverage_of(node)
    if not spans or outage.start is None or outage.start.us > spans[0].start.us + 2 * SECOND:
        return False
    ring = next((ring for ring in ring_memberships(view, node) if ring.at.us >= outage.start.us), None)
    if ring is not None:
        return peer in ring.joined or node in ring.joined
    return outage.end is None and max(span.end.us for span in spans) - outage.start.us > _LEAVE_US


def _signs_of_rings(calm: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    """Nodes that a membership lacks, and rings formed again with the same members."""
    before: tuple[str, ...] | None = None
    for ring, losses in losses_by_ring(ring_memberships(calm.view, node), node):
        for lost, back in losses:
            if back == ring.at and lost not in ring.members:
                continue  # The node returned at a time that no log shows.
            others = set() if lost in ring.members else set(ring.members) - set(ring.departed)
            pairs = frozenset(node_pair(name, lost) for name in {node, *others})
            why = calm.why_gone(lost, ring.at)
            yield NetworkSign(
                ring.at,
                back,
                node,
                "left",
                pairs,
                mark=ring.id,
                explained=why,
                about=lost if why else "",
                last_link=True,
                evidence=ring.evidence[:3],
            )
        if ring.id and not ring.departed and not ring.joined and ring.members == before:
            why = calm.why_late(ring.at)
            yield NetworkSign(
                ring.at, ring.at, node, "reformed", mark=ring.id, explained=why, evidence=ring.evidence[:1]
            )
        before = ring.members


def _signs_of_lines(calm: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    lost: dict[str, int] = {}
    for at, event in calm.view.dated_events(node, *_SIGN_OF_LINE):
        kind, fields = _SIGN_OF_LINE[event.kind], event.fields
        card = explained = ""
        if kind == "nic":
            if fields.get("state", "").startswith(("up", "active")):
                continue
            card = first_field(event, "ifname", "iface", "ifname2", "slave", "bond")
            explained = explain_lost_link(calm.view, node, event)
        elif kind != "auth":
            explained = calm.why_late(at)
        if event.kind in HANGS or event.kind == UNBOUND:
            lost[card] = (event.last or at).us
        if card in lost and at.us - lost[card] <= 10 * SECOND:
            explained = explained or LOST_CARD
        peer = fields.get("node") if event.kind == "knet_mtu_misconfigured" else None
        pairs = frozenset({node_pair(node, calm.view.resolve(peer))} if peer else ())
        yield NetworkSign(
            at,
            event.last or at,
            node,
            kind,
            pairs,
            mark=event.kind,
            count=event.count,
            explained=explained,
            ms=fields.get("ms", ""),
            limit=fields.get("limit", ""),
            card=card,
            evidence=event.evidence[:2],
        )


def _storms(calm: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    """Retransmit lists count from five a minute or twenty in ten minutes; two in an hour harm nobody."""
    lines = ((at, event.last or at, event) for at, event in calm.view.dated_events(node, "totem_retransmit"))
    for group in group_neighbours(lines, lambda group, line: line[0].us - group[-1][1].us <= 120 * SECOND):
        least = 2 if calm.view.is_glimpse(node) else 5
        if _most_lines(group, 60 * SECOND) >= least or _most_lines(group, 600 * SECOND) >= 20:
            start, end = group[0][0], group[-1][1]
            why = calm.why_late(start) if end.us - start.us <= _LEAVE_US else ""
            events = [event for _, _, event in group]
            count = sum(event.count for event in events)
            yield NetworkSign(
                start, end, node, "storm", count=count, explained=why, evidence=first_lines(events[:2], 2)
            )


def _most_lines(group: list[tuple[Instant, Instant, Event]], width: int) -> int:
    """The most lines in any span of that width."""
    best = in_span = first = 0
    for at, _, event in group:
        in_span += event.count
        while at.us - group[first][0].us > width:
            in_span -= group[first][2].count
            first += 1
        best = max(best, in_span)
    return best
