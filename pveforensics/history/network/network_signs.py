"""Collects the signs of network problems between nodes, each with its harmless explanation if it has one.

The signs are lost links, late tokens, lost members, retransmit storms and pauses of corosync.
"""

from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.history.cluster.membership import nodes_never_back, return_after_log_end
from pveforensics.history.network.bonds import is_fault_of_bond
from pveforensics.history.network.carriers import interface_of, is_return
from pveforensics.history.network.final_isolation import final_isolation
from pveforensics.history.network.network_cards import HANGS, UNBOUND, boots_by_absence, explain_lost_link
from pveforensics.history.nodes.boot_records import start_of_first_boot
from pveforensics.index import links
from pveforensics.index.by_node import first_lines, group_neighbours, remembered, sort_times_by_name
from pveforensics.index.corosync_runs import corosync_runs
from pveforensics.index.rings import losses_by_ring, orderly_leaves, ring_memberships
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, BootManner, Event, Evidence, Interval, is_id_name
from pveforensics.resources import read_table
from pveforensics.timebase import MINUTE, SECOND, Instant

Pair = tuple[str, str]

_SIGN_OF_LINE = {
    event: sign
    for sign, events in read_table(__file__, "network_signs.toml")["lines"].items()
    for event in events.split()
}
_SIGN_OF_LINE |= dict.fromkeys((*HANGS, UNBOUND), "nic")
_LEAVE_US = MINUTE
_FAILOVER_US = 5 * SECOND  # Knet has moved to another link within this time after a NIC failed.

LOST_CARD = "lost_card"
"""The explanation for a hung or unbound NIC, or a failed bond. That has its own state, unless a peer was lost too."""


class NetworkSign(Struct, frozen=True):
    """One sign of a network problem, as one node logged it.

    `pairs` are the nodes that lost each other, each pair sorted by name. `until` is None if the log shows no end.
    """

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
    is_apart: bool = False
    """The link was down during an isolation, but also while another link carried the traffic."""
    repeated_us: int = 0
    """For how long equal flaps of its link followed, which `count` includes."""

    @property
    def is_cut(self) -> bool:
        """Whether it shows that a node lost its last link to a peer."""
        return self.kind == "link" and self.last_link


def node_pair(one: str, other: str) -> Pair:
    """Return two nodes sorted by name."""
    return (one, other) if one <= other else (other, one)


class HarmlessCauses(Struct, frozen=True):
    """The events that explain network messages without a network fault: clean leaves, corosync starts and boots."""

    view: TimelineIndex
    leaves: Mapping[str, SortedTimes]
    starts: SortedTimes
    removals: SortedTimes
    """When nodes were removed from the cluster, whose ids no configuration names any more."""
    never_back: Mapping[str, int]
    """The nodes that never rejoined, each with the time of its loss."""

    def why_gone(self, node: str, at: Instant) -> str:
        """Return why the node or its corosync was down at that time, or the empty text if no log shows that it was.

        The reasons are `planned_stop`, `boot_end`, `daemon_crash` and `never_back`.
        """
        # The loss of a link may be logged slightly before the leave.
        if node in self.leaves and self.leaves[node].any_between(at.us - _LEAVE_US, at.us + 3 * SECOND):
            return "planned_stop"
        if self._is_known_only_by_id(node) and self.removals.any_between(at.us - _LEAVE_US, at.us):
            return "planned_stop"
        if reason := self._why_powered_down(node, at):
            return reason
        if self._has_corosync_crashed(node, at):
            return "daemon_crash"
        return "never_back" if node in self.never_back and at.us >= self.never_back[node] - _LEAVE_US else ""

    def why_lost(self, observer: str, node: str, at: Instant, back: Instant | None) -> str:
        """Return `why_gone`, or `boot_end` if a node stayed lost until the boot with which its log begins."""
        if reason := self.why_gone(node, at):
            return reason
        booted = start_of_first_boot(self.view, node)
        # Without a return, the observer missed the node for as long as it logged.
        until = back or self.view.last_sign(observer)
        return "boot_end" if booted and until and at.us < booted.us < until.us else ""

    def _is_known_only_by_id(self, node: str) -> bool:
        """Return whether the name is a placeholder, such as `node3`, for a corosync ID without a known host name."""
        return node not in self.view.nodes and is_id_name(node)

    def _why_powered_down(self, node: str, at: Instant) -> str:
        """Return `planned_stop` or `boot_end` if the node was shutting down or between two boots at that time."""
        for boot in self._possible_boots(node, at):
            if boot.manner == BootManner.CLEAN and self._is_shutting_down(boot, at):
                return "planned_stop"
            if self._was_cut_off_first(boot, at):
                continue
            # After a fast reboot, the peers report the loss only when the node is already running again.
            is_noticed_late = boot.next_start and boot.end and 0 <= at.us - boot.end.us <= _LEAVE_US
            if boot.has_ended and (is_noticed_late or _is_between(boot.end, at, boot.next_start)):
                return "planned_stop" if boot.manner == BootManner.CLEAN else "boot_end"
        return ""

    def _was_cut_off_first(self, boot: Boot, at: Instant) -> bool:
        """Return whether a loss is that of the links with which the log of a boot ends. The node was still running."""
        if boot.manner != BootManner.UNCLEAN or boot.end is None:
            return False
        isolation = final_isolation(self.view, boot.node, boot.end)
        return isolation is not None and at.us - isolation.at.us <= _LEAVE_US

    def _possible_boots(self, node: str, at: Instant) -> Sequence[Boot]:
        """Return the boots that may explain why `node` was absent at `at`.

        For a named node, these are its own boots. A placeholder such as `node3` may be any node whose corosync ID is
        unknown, so the boots of all those nodes count, except the ones that ended more than a minute before `at`.
        """
        ended = boots_by_absence(self.view).around(at, _LEAVE_US)
        if not self._is_known_only_by_id(node):
            return [boot for boot in ended if boot.node == node]
        numbered = self.view.numbered
        without_id = (boot for boot in ended if boot.node not in numbered)
        return [boot for boot in without_id if boot.end is None or at.us - boot.end.us <= _LEAVE_US]

    def _has_corosync_crashed(self, node: str, at: Instant) -> bool:
        """Return whether the node's corosync had crashed and was not yet running again at that time."""
        crashes = _corosync_crashes(self.view, node).around(at, SECOND)
        return any(_is_between(end, at, back) for end, back in crashes)

    def _is_shutting_down(self, boot: Boot, at: Instant) -> bool:
        """Return whether `at` is in the last minute of a cleanly ended boot, with no clean leave logged in that minute.

        The logged leave of corosync normally dates a shutdown. This is the fallback for a log that begins just after
        corosync stopped.
        """
        if boot.end is None or not 0 <= boot.end.us - at.us <= _LEAVE_US:
            return False
        leaves = self.leaves.get(boot.node)
        return leaves is None or not leaves.any_between(boot.end.us - _LEAVE_US, boot.end.us)

    def why_late(self, at: Instant) -> str:
        """Return `planned_stop` or `startup` if a node just left cleanly or started, which delays the token briefly."""
        if any(leaves.any_between(at.us - 10 * SECOND, at.us + SECOND) for leaves in self.leaves.values()):
            return "planned_stop"
        return "startup" if self.starts.any_between(at.us - 30 * SECOND, at.us) else ""


@remembered
def _corosync_crashes(view: TimelineIndex, node: str) -> SpanIndex[tuple[Instant | None, Instant | None]]:
    """Return when a node's corosync crashed, each time with its next start."""
    runs = corosync_runs(view, node)
    next_starts = (*(run.start for run in runs[1:]), None)
    crashes = ((run.end, back) for run, back in zip(runs, next_starts, strict=False) if run.ended == "crash")
    return SpanIndex(crashes, lambda crash: open_span(*crash))


def _is_between(end: Instant | None, at: Instant, back: Instant | None) -> bool:
    """Return whether a time is between a known end, less one second, and the return, if there was one."""
    return end is not None and end.us - SECOND <= at.us and (back is None or at.us < back.us)


def find_harmless_causes(view: TimelineIndex) -> HarmlessCauses:
    """Collect the harmless explanations from the logs of all nodes."""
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
    """Return the logged symptoms (signs) of network problems on all nodes, sorted by time.

    They are lost corosync links, membership changes, single messages such as a late token, and bursts of retransmits.
    """
    causes = find_harmless_causes(view)
    readers = (_signs_of_links, _signs_of_rings, _signs_of_lines, _storms)
    # A node logs these messages only if it lost peers through a fault.
    failures = SortedTimes.build(
        at for at, _ in view.events_of_all("totem_token_lost", "totem_leave_not_received", "corosync_quorum_lost")
    )
    signs = (sign for node in view.nodes for read in readers for sign in read(causes, node))
    # Truncated lines may hide a clean leave, so a loss in such a log counts only near a failure message.
    certain = (
        each
        for each in signs
        if not view.is_cut(each.reporter)
        or not each.pairs
        or failures.any_between(each.at.us - _LEAVE_US, each.at.us + _LEAVE_US)
    )
    return tuple(_with_signs_of_dead_links(sorted(certain, key=lambda sign: sign.at.us)))


def _with_signs_of_dead_links(signs: Sequence[NetworkSign]) -> Iterator[NetworkSign]:
    """Yield the signs, and keep the NIC error and the late token of a failover with the link that failed first."""
    dead_links = SortedTimes.build(sign.at for sign in signs if sign.is_apart)
    other_losses = SortedTimes.build(sign.at for sign in signs if sign.pairs and not sign.is_apart)
    for sign in signs:
        near = sign.at.us - _FAILOVER_US, sign.at.us + _FAILOVER_US
        is_of_failover = sign.kind in ("nic", "token_warning") and dead_links.any_between(*near)
        yield replace(sign, is_apart=True) if is_of_failover and not other_losses.any_between(*near) else sign


def _signs_of_links(causes: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    """Yield a sign for each outage of a corosync link that the node logged."""
    for outage in links.link_outages(causes.view, node):
        _, other, link = outage.link
        if outage.start is None or _was_absent_before(causes.view, node, other, outage):
            continue
        pair = node_pair(node, other)
        why_gone, gone_node = _first_gone(causes, node, other, outage.start, outage.end)
        sign = NetworkSign(
            at=outage.start,
            until=outage.end,
            reporter=node,
            kind="link",
            pairs=frozenset({pair}),
            link=f"{pair[0]}-{pair[1]}/{link}",
            mark=f"{node}>{other}/{link}",
            count=int(outage.fields.get(links.TIMES, 1)),
            repeated_us=int(outage.fields.get(links.LAST_DROP, outage.start.us)) - outage.start.us,
            explained=why_gone,
            about=gone_node,
            last_link=outage.fields.get("last_link") == "yes",
            evidence=outage.evidence,
            is_interrupted=outage.fields["ended"] == "stopped",
        )
        yield from _split_at_isolation(sign, outage)


def _split_at_isolation(sign: NetworkSign, outage: Interval) -> Iterator[NetworkSign]:
    """Yield the sign of a link. One that was down before or after an isolation is also a fault of its own."""
    if sign.last_link and links.RECONNECTED in outage.fields:
        reconnected = Instant(int(outage.fields[links.RECONNECTED]))
        yield replace(sign, until=reconnected, is_interrupted=False, evidence=sign.evidence[:1])
        yield replace(sign, last_link=False, is_apart=True)
    else:
        yield replace(sign, is_apart=links.WAS_MISSED in outage.fields)


def _first_gone(causes: HarmlessCauses, node: str, peer: str, at: Instant, back: Instant | None) -> tuple[str, str]:
    """Return why one end of a lost link was absent, and its name, or two empty strings. The peer comes first."""
    if why := causes.why_lost(node, peer, at, back):
        return why, peer
    why = causes.why_gone(node, at)
    return why, node if why else ""


def _was_absent_before(view: TimelineIndex, node: str, peer: str, outage: Interval) -> bool:
    """Return whether a link that goes down at the very start of the log led to a peer that was already absent.

    That is so if either node joins with the next membership, or if the link stays down without a new membership.
    """
    spans = view.coverage_of(node)
    if not spans or outage.start is None or outage.start.us > spans[0].start.us + 2 * SECOND:
        return False
    ring = next((ring for ring in ring_memberships(view, node) if ring.at.us >= outage.start.us), None)
    if ring is not None:
        return peer in ring.joined or node in ring.joined
    return outage.end is None and max(span.end.us for span in spans) - outage.start.us > _LEAVE_US


def _signs_of_rings(causes: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    """Yield a sign for each node that left a membership, and for each ring that formed again with the same members."""
    previous_members: tuple[str, ...] | None = None
    for ring, losses in losses_by_ring(ring_memberships(causes.view, node), node):
        for lost, back in losses:
            if back == ring.at and lost not in ring.members:
                continue  # The node returned at a time that no log shows.
            # The remaining members lost that node too, unless it left and rejoined within this one change.
            others = set() if lost in ring.members else set(ring.members) - set(ring.departed)
            pairs = frozenset(node_pair(name, lost) for name in {node, *others})
            why = causes.why_lost(node, lost, ring.at, back)
            yield NetworkSign(
                at=ring.at,
                until=back or return_after_log_end(causes.view, node, lost),
                reporter=node,
                kind="left",
                pairs=pairs,
                mark=ring.id,
                explained=why,
                about=lost if why else "",
                last_link=True,
                evidence=ring.evidence[:3],
            )
        if ring.id and not ring.departed and not ring.joined and ring.members == previous_members:
            why = causes.why_late(ring.at)
            yield NetworkSign(
                at=ring.at,
                until=ring.at,
                reporter=node,
                kind="reformed",
                mark=ring.id,
                explained=why,
                evidence=ring.evidence[:1],
            )
        previous_members = ring.members


def _signs_of_lines(causes: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    """Yield a network symptom (sign) for each message that is one by itself, such as a late token or a NIC error.

    `explained` names a reason not to report the symptom as a network fault, such as a boot or a clean leave of a node.
    Authentication errors get no such reason.
    """
    card_failed_us: dict[str, int] = {}
    for at, event in causes.view.dated_events(node, *_SIGN_OF_LINE):
        kind, fields = _SIGN_OF_LINE[event.kind], event.fields
        card = explained = ""
        if kind == "nic":
            # A bond reports the recovery of a port with the same kind of event as its failure.
            if is_return(event):
                continue
            card = interface_of(event)
            explained = _explain_nic(causes.view, node, at, event)
        elif kind != "auth":
            explained = causes.why_late(at)
        if event.kind in HANGS or event.kind == UNBOUND:
            card_failed_us[card] = (event.last or at).us
        # The messages that follow a hang or an unbind of a NIC are its effects, and that fault is reported separately.
        if card in card_failed_us and at.us - card_failed_us[card] <= 10 * SECOND:
            explained = explained or LOST_CARD
        peer = fields.get("node") if event.kind == "knet_mtu_misconfigured" else None
        pairs = frozenset({node_pair(node, causes.view.resolve(peer))} if peer else ())
        yield NetworkSign(
            at=at,
            until=event.last or at,
            reporter=node,
            kind=kind,
            pairs=pairs,
            mark=event.kind,
            count=event.count,
            explained=explained,
            ms=fields.get("ms", ""),
            limit=fields.get("limit", ""),
            card=card,
            evidence=event.evidence[:2],
        )


def _explain_nic(view: TimelineIndex, node: str, at: Instant, event: Event) -> str:
    if harmless := explain_lost_link(view, node, event):
        return harmless
    return LOST_CARD if is_fault_of_bond(view, node, interface_of(event), at) else ""


def _storms(causes: HarmlessCauses, node: str) -> Iterator[NetworkSign]:
    """Yield a symptom (sign) for each burst of corosync `Retransmit List` messages, called a storm.

    Messages at most two minutes apart form one burst. Occasional retransmits are harmless, so a burst needs five
    messages in a minute or twenty in ten minutes. If the node's log is only a brief excerpt (`is_glimpse`), two in a
    minute are enough.
    """
    lines = ((at, event.last or at, event) for at, event in causes.view.dated_events(node, "totem_retransmit"))
    for group in group_neighbours(lines, lambda group, line: line[0].us - group[-1][1].us <= 2 * MINUTE):
        least = 2 if causes.view.is_glimpse(node) else 5
        if _most_lines(group, MINUTE) >= least or _most_lines(group, 10 * MINUTE) >= 20:
            start, _, _ = group[0]
            _, end, _ = group[-1]
            # A start or a clean leave delays messages only briefly, so it cannot explain a longer storm.
            why = causes.why_late(start) if end.us - start.us <= _LEAVE_US else ""
            events = [event for _, _, event in group]
            count = sum(event.count for event in events)
            yield NetworkSign(
                at=start,
                until=end,
                reporter=node,
                kind="storm",
                count=count,
                explained=why,
                evidence=first_lines(events[:2], 2),
            )


def _most_lines(group: list[tuple[Instant, Instant, Event]], width: int) -> int:
    """Return the highest number of lines within any span of `width` microseconds."""
    best = in_span = first = 0
    for at, _, event in group:
        in_span += event.count
        while at.us - group[first][0].us > width:
            in_span -= group[first][2].count
            first += 1
        best = max(best, in_span)
    return best
