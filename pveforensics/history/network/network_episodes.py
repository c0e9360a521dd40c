"""Groups signs of network problems into episodes, and attributes each episode to the nodes that it points to."""

from __future__ import annotations

import math
import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.span_index import index_intervals
from pveforensics.history.cluster.quorum import track as quorum_windows
from pveforensics.history.network.bonds import surviving_bond
from pveforensics.history.network.carriers import LOST, OF_BOND
from pveforensics.history.network.connectivity import NetworkFault, count_lost_at_once, find_faults, members_before
from pveforensics.history.network.network_cards import HANGS, LEAST_FLAPS
from pveforensics.history.network.network_outages import (
    find_end,
    find_lasting_loss,
    mark_mirrors,
    starts_of_outages,
)
from pveforensics.history.network.network_signs import LOST_CARD, NetworkSign, Pair, find_network_signs
from pveforensics.history.nodes.states import NodeCondition, corosync_at, powered_off, state_at
from pveforensics.index.by_node import first_lines, group_neighbours, remembered, sort_times_by_name
from pveforensics.index.links import ALL as ALL_LINKS
from pveforensics.index.rings import ring_memberships
from pveforensics.index.row_times import end_of_logs
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import STEADY_FROM, ClosedBy, Cluster, Evidence, Interval, is_id_name, join_names
from pveforensics.model.wording import sort_names
from pveforensics.setup.dated import setup_of
from pveforensics.setup.quorum_votes import logged_membership_us
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, SECOND, Instant

_TOO_SHORT_FOR_A_REBOOT_US = 30 * SECOND
_FLAP_PAUSE_US = 10 * MINUTE  # The rule on flapping links joins its findings within the same time.
_STALL_US = 15 * SECOND  # A node that is silent for longer drops out of the membership.
_NEAR_A_PAUSE_US = 5 * MINUTE  # Whatever starves one node of CPU time tends to recur within minutes.
_NOTICED_S = 10  # By then a running corosync has logged that it lost its links or the token.
_CHURN_MEMBERSHIPS = 6
_CHURN_DEPARTURES = 3
_HARM_KINDS = ("corosync_quorum_lost", "watchdog_about_to_expire", "watchdog_expired")


class _NetworkEpisode(Struct):
    """Signs that concern one node, are close in time and have the same explanation."""

    node: str
    explained: str
    latest_us: int = 0
    over_us: float = 0
    """When the last sign ended. This is infinite while any sign is still open."""
    culprits: list[Culprit] = field(default_factory=list)
    signs: list[NetworkSign] = field(default_factory=list)

    def add(self, culprit: Culprit, signs: list[NetworkSign]) -> None:
        """Add the signs of another burst."""
        self.culprits.append(culprit)
        self.signs += signs
        self.latest_us = max(self.latest_us, *(sign.at.us for sign in signs))
        ends_us = (math.inf if sign.until is None else sign.until.us + sign.repeated_us for sign in signs)
        self.over_us = max(self.over_us, *ends_us)

    @property
    def has_lost_all_peers(self) -> bool:
        """Whether a burst proved that this node alone was cut off."""
        return Culprit((self.node,), "isolated") in self.culprits

    def holds(self, at: Instant) -> bool:
        """Return whether a burst that begins at that time belongs to this episode.

        It must begin within a minute of the end of the episode or, while a sign is open, within ten minutes of the
        latest sign.
        """
        return at.us <= (self.latest_us + 10 * MINUTE if self.over_us == math.inf else self.over_us + MINUTE)


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return the `node:<n>` intervals network_trouble, contact_lost and paused."""
    windows = quorum_windows(view)
    known_losses = _known_losses(view, windows)
    by_role = group_by_key((sign.is_apart, sign) for sign in find_network_signs(view))
    signs, dead_links = by_role[False], tuple(by_role[True])
    pauses = SortedTimes.build(sign.at for sign in signs if sign.kind == "pause")
    faults = list(find_faults(view, signs))
    remaining = _signs_outside(faults, signs)
    episodes = [*_episodes(view, known_losses, dead_links), *_episodes(view, known_losses, remaining)]
    troubles = [_trouble_interval(view, known_losses, episode, pauses) for episode in episodes]
    troubles = _mark_total_outages(view, list(_mark_recurring(troubles)), remaining)
    troubles += (trouble for fault in faults for trouble in _troubles_of_fault(view, known_losses, fault, pauses))
    shapes = {(trouble.node, trouble.fields["shape"]) for trouble in troubles}
    certain = mark_mirrors([trouble for trouble in troubles if not _may_be_duplicate(view, trouble, shapes)])
    paused = (_paused(sign) for sign in signs if sign.kind == "pause")
    losses = (loss for episode in episodes for loss in _first_loss(view, episode))
    return (*paused, *certain, *losses, *_qdevice_troubles(windows, troubles))


def _mark_recurring(troubles: list[Interval]) -> Iterator[Interval]:
    """Yield the intervals, with `recurs` set where a link of the node dropped on several occasions within a day."""
    drops = (each for each in troubles if each.fields["flaps"] != "0" and not each.fields["explained_by"])
    starts = group_by_key((drop.node, drop.start.us) for drop in drops if drop.start)
    for own in starts.values():
        own.sort()
    for trouble in troubles:
        own = starts[trouble.node]
        start_us = trouble.start.us if trouble.start else 0
        occasions = bisect_left(own, start_us + DAY) - bisect_left(own, start_us - DAY)
        yield replace(trouble, fields={**trouble.fields, "recurs": "yes"}) if occasions >= LEAST_FLAPS else trouble


def _signs_outside(faults: Iterable[NetworkFault], signs: Iterable[NetworkSign]) -> tuple[NetworkSign, ...]:
    """Return the signs that none of the recognized faults accounts for."""
    taken = {id(sign) for fault in faults for sign in (*fault.signs, *fault.aftermath)}
    return tuple(sign for sign in signs if id(sign) not in taken)


def _troubles_of_fault(
    view: TimelineIndex, known_losses: KnownLosses, fault: NetworkFault, pauses: SortedTimes
) -> Iterator[Interval]:
    """Yield the same interval for each node that a fault is located at, and for each node that it harmed.

    A node was harmed if it lost quorum, or its watchdog warned or expired, during the fault. The interval is built like
    that of any network episode, and the fault's own pattern, end and evidence then take precedence.
    """
    culprit = _blame(fault.nodes, fault.shape)
    episode = _NetworkEpisode(fault.nodes[0], "", culprits=[culprit], signs=list(fault.signs))
    trouble = _trouble_interval(view, known_losses, episode, pauses)
    fields = {**trouble.fields, **fault.fields, "pattern": fault.pattern, "shape": fault.shape}
    fields |= {"one_sided": "no", "peer_may_be_down": "no"}
    if fault.end is not None:
        trouble = replace(trouble, end=fault.end.at)
        fields["closed_by"] = fault.end.closed_by
    lines = fault.evidence + trouble.evidence
    recovery = _recovery_lines(view, trouble.end) if fields["closed_by"] == ClosedBy.UP else ()
    evidence = tuple(dict.fromkeys(lines[:4] + recovery + lines[4:]))
    last_us = FOREVER_US if trouble.end is None else trouble.end.us + 10 * SECOND
    harmed = (
        node for node in view.nodes if view.times_of(node, *_HARM_KINDS).any_between(fault.signs[0].at.us, last_us)
    )
    for node in dict.fromkeys((*fault.nodes, *harmed)):
        own_log = "yes" if node in fields["reporters"].split() else "no"
        yield replace(trouble, subject=f"node:{node}", fields={**fields, "own_log": own_log}, evidence=evidence)


def _recovery_lines(view: TimelineIndex, end: Instant | None) -> tuple[Evidence, ...]:
    """Return a line that shows the recovery. After a reset it is in another boot than the loss."""
    if end is None:
        return ()
    kinds = ("knet_link_up", "knet_pmtud_link_change", "totem_membership_changed")
    return first_lines(
        (event for node in view.nodes for _, event in view.events_between(node, end.us, end.us, *kinds)), 1
    )


def _mark_total_outages(view: TimelineIndex, troubles: list[Interval], signs: Iterable[NetworkSign]) -> list[Interval]:
    """Give the pattern `all_at_once` to the troubles at whose start all members lost each other."""
    losses = [sign for sign in signs if sign.pairs and not sign.explained]
    marked = []
    for trouble in troubles:
        count = 0
        if trouble.start and trouble.fields["shape"] in ("outage", "partition") and not trouble.fields["explained_by"]:
            first = bisect_left(losses, trouble.start.us - 10 * SECOND, key=lambda sign: sign.at.us)
            last = bisect_left(losses, trouble.start.us + 30 * SECOND, key=lambda sign: sign.at.us)
            count = count_lost_at_once(view, losses[first:last])
        fields = {**trouble.fields, "pattern": "all_at_once", "count": str(count)}
        marked.append(replace(trouble, fields=fields) if count else trouble)
    return marked


def _first_loss(view: TimelineIndex, episode: _NetworkEpisode) -> Iterator[Interval]:
    """Yield `node:<n>` contact_lost at the first time in a network episode that its node lost all links to a peer.

    A late token does not count, because it names no peer, and neither does the failure of one of several links. Nothing
    is yielded for an episode with a harmless explanation, such as a planned reboot.
    """
    last_links = [sign for sign in episode.signs if sign.last_link]
    losses = [sign for sign in last_links if any(episode.node in pair for pair in sign.pairs)]
    if episode.explained or not losses:
        return
    first = min(losses, key=lambda sign: sign.at.us)
    # A list of the remaining members does not name the lost node, so it is cited last.
    lists = _lines_of_member_lists(view, first.reporter)
    lines = tuple(sorted(first.evidence, key=lambda line: line in lists))
    yield Interval(f"node:{episode.node}", "contact_lost", first.at, first.at, {}, lines)


@remembered
def _lines_of_member_lists(view: TimelineIndex, node: str) -> set[Evidence]:
    return {line for _, event in view.dated_events(node, "corosync_sync_members") for line in event.evidence}


def _may_be_duplicate(view: TimelineIndex, trouble: Interval, shapes: set[tuple[str, str]]) -> bool:
    """Return whether the network problem of a node known only by its ID (`node3`) is probably reported twice.

    The ID may belong to a node that has a log under its real name, but whose ID is unknown. If such a node exists, and
    one of the nodes that reported this problem has a problem of the same shape, that other interval describes the same
    event. `shapes` has the node and the shape of every problem.
    """
    if trouble.node in view.nodes or not is_id_name(trouble.node):
        return False
    reporters = set(trouble.fields["reporters"].split())
    may_be = set(view.nodes).difference(view.numbered, reporters)
    return bool(may_be) and any((reporter, trouble.fields["shape"]) in shapes for reporter in reporters)


def _known_losses(view: TimelineIndex, windows: Iterable[Interval]) -> KnownLosses:
    """Collect the context for attribution: the members, the nodes with a log, and losses of quorum or the QDevice."""
    listed = {name for node in view.nodes for ring in ring_memberships(view, node)[:200] for name in ring.members}
    names = tuple(member.name for member in view.members) or tuple(sorted({*view.nodes, *listed}))
    lost = [
        (each.node, each.start) for each in windows if each.start is not None and each.fields.get("opened_by") == "lost"
    ]
    device = [(each.node, each.start) for each in windows if each.start is not None and each.is_about("qdevice")]
    return KnownLosses(names, frozenset(view.nodes), sort_times_by_name(lost), sort_times_by_name(device))


def _episodes(view: TimelineIndex, known_losses: KnownLosses, signs: tuple[NetworkSign, ...]) -> list[_NetworkEpisode]:
    """Group the signs into bursts, attribute each burst to nodes, and join the consecutive bursts of each node.

    A sign is one logged network symptom, such as a link that went down, and a burst is a group of signs that are
    seconds apart.
    """
    gap_us = _longest_gap_in_burst(view)
    episodes: list[_NetworkEpisode] = []
    newest: dict[tuple[str, str], _NetworkEpisode] = {}
    for burst in group_neighbours(signs, lambda group, sign: sign.at.us - group[-1].at.us <= gap_us):
        for explained, part in _by_explanation(burst).items():
            culprit = _culprit_of_burst(view, part, known_losses)
            if not explained and not culprit.decided:
                culprit = _prefer_failing_node(culprit, part[0].at, newest)
            why = "pause" if not explained and culprit.shape == "pause" else explained
            owned = _with_owner_of_dead_links(part, culprit)
            for node in culprit.nodes:
                own_signs = [sign for sign in owned if _belongs_to_node(sign, node, culprit)]
                if not own_signs:
                    continue
                episode = newest.get((node, why))
                if episode is None or not episode.holds(own_signs[0].at):
                    episode = newest[node, why] = _NetworkEpisode(node, why)
                    episodes.append(episode)
                episode.add(culprit, own_signs)
    return _join_slow_flaps(episodes)


def _join_slow_flaps(episodes: list[_NetworkEpisode]) -> list[_NetworkEpisode]:
    """Return the episodes with one for each series in which only the links of a node dropped, minutes apart."""

    def continues(series: list[_NetworkEpisode], episode: _NetworkEpisode) -> bool:
        signs = (*series[-1].signs, *episode.signs)
        are_drops = all(sign.kind == "link" and sign.until and not sign.explained for sign in signs)
        return are_drops and episode.signs[0].at.us - series[-1].over_us <= _FLAP_PAUSE_US

    absorbed = set()
    for own in group_by_key((episode.node, episode) for episode in episodes).values():
        for first, *later in group_neighbours(own, continues):
            if later and _count_flaps([sign for each in (first, *later) for sign in each.signs]) >= LEAST_FLAPS:
                for episode in later:
                    first.add(episode.culprits[0], episode.signs)
                    absorbed.add(id(episode))
    return [episode for episode in episodes if id(episode) not in absorbed]


def _prefer_failing_node(culprit: Culprit, at: Instant, newest: Mapping[tuple[str, str], _NetworkEpisode]) -> Culprit:
    """Return the one end of a lost connection that is still in an episode in which it lost several peers at once."""
    ongoing = (episode for node in culprit.nodes if (episode := newest.get((node, ""))) and episode.holds(at))
    failing = [episode.node for episode in ongoing if episode.has_lost_all_peers]
    return _blame(failing, culprit.shape) if len(culprit.nodes) == 2 and len(failing) == 1 else culprit


def _longest_gap_in_burst(view: TimelineIndex) -> int:
    """Return how far apart the signs of one burst can be, which is the time that a new membership takes.

    That is the token timeout plus the consensus timeout, as the logs state them, plus two seconds.
    """
    longest_us = logged_membership_us(event for _, event in view.events_of_all("totem_token_lost"))
    return max(10 * SECOND, min(longest_us, MINUTE) + 2 * SECOND)


def _with_owner_of_dead_links(signs: list[NetworkSign], culprit: Culprit) -> list[NetworkSign]:
    """Return the signs, of which the spare links that stayed down are about the one node at which they all end."""
    dead = [sign for sign in signs if sign.kind == "link" and sign.until is None and not sign.last_link]
    ends = [set(pair) for pair in {pair for sign in dead for pair in sign.pairs}]
    owner = only_name(set.intersection(*ends)) if len(ends) > 1 else ""
    if owner not in culprit.nodes:
        return signs
    return [replace(sign, about=sign.about or owner) if sign in dead else sign for sign in signs]


def _belongs_to_node(sign: NetworkSign, node: str, culprit: Culprit) -> bool:
    """Return whether a logged network symptom (`sign`) belongs in the episode of `node`, one of the blamed nodes.

    A symptom that is explicitly about one node belongs only to that node. Any other belongs to `node` if `node` is the
    only blamed node, if the symptom names no lost connection, or if `node` is one end of a connection that it names.
    """
    if sign.about:
        return sign.about == node
    return len(culprit.nodes) == 1 or not sign.pairs or any(node in pair for pair in sign.pairs)


def _culprit_of_burst(view: TimelineIndex, signs: list[NetworkSign], known_losses: KnownLosses) -> Culprit:
    """Return the nodes that the signs of one burst are attributed to."""
    if members := setup_of(view).members(signs[0].at):
        known_losses = replace(known_losses, names=tuple(member.name for member in members))
    special = _last_peer_lost(view, signs, known_losses) or _isolated_without_id(view, signs)
    return special or find_culprit(signs, known_losses)


def _isolated_without_id(view: TimelineIndex, signs: list[NetworkSign]) -> Culprit | None:
    """Return the node of unknown ID that lost several peers, while all other logs show the loss of one further ID.

    That ID is its own. Taken for another node, it would put the blame on every ID, and so on the healthy peers.
    """
    ends = {(sign.reporter, name) for sign in signs for pair in sign.pairs if sign.reporter in pair for name in pair}
    lost = group_by_key((reporter, name) for reporter, name in ends if name != reporter)
    for node in sorted(lost.keys() - view.numbered):
        lost_by_others = {name for reporter, names in lost.items() if reporter != node for name in names}
        is_one_id = len(lost_by_others) == 1 and all(map(is_id_name, lost_by_others))
        if is_one_id and len(lost[node]) > 1 and lost_by_others.isdisjoint(lost[node]):
            return _blame([node], "isolated")
    return None


def _last_peer_lost(view: TimelineIndex, signs: list[NetworkSign], known_losses: KnownLosses) -> Culprit | None:
    """Return both nodes, as undecided, if the last two members of a larger cluster lost each other.

    Both lose quorum in that case, so the loss of quorum does not show which of them failed.
    """
    ends = {name for sign in signs if sign.last_link and not sign.explained for pair in sign.pairs for name in pair}
    if len(ends) != 2 or len(known_losses.names) <= 2 or any(sign.kind in ("nic", "pause") for sign in signs):
        return None
    return _blame(ends, "isolated", decided=False) if set(members_before(view, signs)) == ends else None


def _by_explanation(burst: list[NetworkSign]) -> dict[str, list[NetworkSign]]:
    """Return the signs of a burst by their harmless explanation, with the unexplained ones under the empty key.

    A sign that only looks like the noise of a startup counts as unexplained if it accompanies a real loss of a peer.

    A sign is one logged network symptom, such as a link that went down, and a burst is a group of signs that are
    seconds apart.
    """
    losses = [sign for sign in burst if sign.pairs]
    real_loss_us = min((sign.at.us for sign in losses if not sign.explained), default=None)
    parts: dict[str, list[NetworkSign]] = {}
    for sign in burst:
        if real_loss_us is None:
            why = sign.explained or _explain_late_token(sign, losses)
        else:
            why = "" if _accompanies_loss(sign, real_loss_us) else sign.explained
        parts.setdefault(why, []).append(sign)
    return parts


def _explain_late_token(sign: NetworkSign, explained_losses: list[NetworkSign]) -> str:
    """Return the harmless explanation for a late or lost token, or an empty string if there is none.

    When a node leaves for a harmless reason, such as a reboot, corosync waits for it and logs token errors. Such an
    error gets the explanation of the nearest of `explained_losses`. Any other kind of symptom gets none.
    """
    if sign.kind not in ("token_warning", "token_lost") or not explained_losses:
        return ""
    return min(explained_losses, key=lambda loss: abs(loss.at.us - sign.at.us)).explained


def _accompanies_loss(sign: NetworkSign, loss_us: int) -> bool:
    """Return whether a sign that names no peer came shortly before the loss of a peer, or after it.

    A NIC that hangs or was unbound may precede the loss by up to 30 s, and any other sign by up to 5 s.
    """
    lead_us = 30 * SECOND if sign.explained == LOST_CARD else 5 * SECOND
    return not sign.pairs and sign.at.us >= loss_us - lead_us


def _trouble_interval(
    view: TimelineIndex, known_losses: KnownLosses, episode: _NetworkEpisode, pauses: SortedTimes
) -> Interval:
    """Return the `network_trouble` interval of an episode, with all fields that the rules read."""
    signs, node = episode.signs, episode.node
    start = _start_of(signs)
    end, closed_by = find_end(view, node, signs, is_explained=bool(episode.explained))
    last_us = FOREVER_US if end is None else end.us + 2 * SECOND
    is_quorum_lost = any(times.any_between(start.us - SECOND, last_us) for times in known_losses.lost_quorum.values())
    flaps = _count_flaps(signs)
    is_stall = _is_stall(episode, start, end, pauses)
    nic_fields = _describe_nic(view, episode)
    fields = {
        **_name_parties(view, episode, start, end),
        **nic_fields,
        **_count_drops(episode, nic_fields["nic"]),
        **_name_links(signs),
        **_count_signs(signs),
        "flaps": str(flaps),
        "began_with": "retransmits" if _began_with_retransmits(signs, start) else "",
        "redundancy": _redundancy(signs),
        "several_links": "yes" if _has_several_links(view, signs) else "no",
        "quorum": "lost" if is_quorum_lost else "kept",
        "shape": "token" if is_stall else _shape_of_episode(episode, flaps),
        "explained_by": episode.explained,
        "decided": "yes" if all(culprit.decided for culprit in episode.culprits) else "no",
        "closed_by": closed_by,
    }
    if loss := find_lasting_loss(signs, end or end_of_logs(view)):
        fields |= {STEADY_FROM: str(loss.us), "link_state": "down"}
    return Interval(f"node:{node}", "network_trouble", start, end, fields, _evidence(signs))


def _began_with_retransmits(signs: list[NetworkSign], start: Instant) -> bool:
    """Return whether corosync at first only had to repeat messages, while it still reached its peers."""
    first_kinds = {sign.kind for sign in signs if sign.at.us - start.us <= _STALL_US}
    return "storm" in first_kinds and first_kinds.isdisjoint(("link", "left", "nic"))


def _start_of(signs: list[NetworkSign]) -> Instant:
    """Return when corosync first reported the problem. A NIC fails some seconds earlier, which is its own finding."""
    of_corosync = [sign for sign in signs if sign.kind != "nic"]
    return min(sign.at for sign in of_corosync or signs)


def _is_stall(episode: _NetworkEpisode, start: Instant, end: Instant | None, pauses: SortedTimes) -> bool:
    """Return whether a network episode is better explained by a stalled corosync process than by the network.

    A corosync that gets no CPU time misses the token and its link heartbeats, but logs a pause only above a threshold.
    The episode counts as such a stall if it is otherwise unexplained, lasts at most 15 s, and includes a late or lost
    token. No node may have left, no NIC, MTU or key error may be logged, and one of the logged `pauses` must be within
    five minutes.
    """
    kinds = {sign.kind for sign in episode.signs}
    if episode.explained or end is None or end.us - start.us > _STALL_US:
        return False
    if kinds & {"left", "nic", "mtu", "auth"} or not kinds & {"token_warning", "token_lost"}:
        return False
    return pauses.any_between(start.us - _NEAR_A_PAUSE_US, end.us + _NEAR_A_PAUSE_US)


def _name_parties(view: TimelineIndex, episode: _NetworkEpisode, start: Instant, end: Instant | None) -> dict[str, str]:
    """Return the fields that say who lost whom, and whether the logs show that both sides were running."""
    signs, node = episode.signs, episode.node
    reporters = {sign.reporter for sign in signs}
    peers = _lost_peers(view, episode)
    has_nic_error = any(sign.card and sign.reporter == node for sign in signs)
    is_brief = end is not None and end.us - start.us <= _TOO_SHORT_FOR_A_REBOOT_US
    is_one_sided = not has_nic_error and _is_no_peer_shown_alive(view, peers, reporters, start)
    peer_may_be_down = "no"
    if is_one_sided and not is_brief:
        peer_may_be_down = "yes" if len(peers) == 1 else "all"
    return {
        "reporters": _sorted_names(reporters),
        "reporter_names": join_names(sort_names(reporters - {"unknown"}), most=None),
        "one_sided": "yes" if is_one_sided else "no",
        "peers": _sorted_names(peers),
        "peer_names": join_names(peers, most=None),
        "own_log": "yes" if node in reporters else "no",
        "presence": "alive" if node in reporters else _presence_without_report(view, node, start),
        "peer_may_be_down": peer_may_be_down,
        "peers_off": "yes" if is_one_sided and _are_powered_off(view, peers, start) else "no",
    }


def _describe_nic(view: TimelineIndex, episode: _NetworkEpisode) -> dict[str, str]:
    """Return the fields on the node's first NIC that logged an error: its name, the error, its bridge and its bond."""
    first = next((sign for sign in episode.signs if sign.card and sign.reporter == episode.node), None)
    if first is None:
        return {"nic": "", "nic_fault": "", "bridge": "", "bond": ""}
    fault = "hang" if first.mark in HANGS else "link" if first.mark == LOST else "other"
    bridges = setup_of(view).networks_above(episode.node, first.card, first.at).value
    losses = (sign for sign in episode.signs if sign.card and sign.reporter == episode.node)
    # A bond that is switching to another port logs that under its own name.
    bonds = {surviving_bond(view, episode.node, sign.card, sign.at) for sign in losses if sign.mark != OF_BOND}
    return {"nic": first.card, "nic_fault": fault, "bridge": bridges[0] if bridges else "", "bond": only_name(bonds)}


def _count_drops(episode: _NetworkEpisode, nic: str) -> dict[str, str]:
    """Return the fields on the link drops of all NICs. `times` is empty unless all of them are those of one NIC."""
    losses = [sign for sign in episode.signs if sign.mark == LOST]
    drops = sum(sign.count for sign in losses)
    own = [sign for sign in losses if sign.reporter == episode.node]
    others = {sign.card for sign in own} - {nic, ""}
    is_repeated = drops > 1 and len(own) == len(losses) and not others
    return {
        "drops": str(drops),
        "times": f"{drops} times" if is_repeated else "",
        "several_nics": "yes" if others else "",
        "other_nics": join_names(sort_names(others)),
    }


def _are_powered_off(view: TimelineIndex, nodes: list[str], start: Instant) -> bool:
    """Return whether all nodes are powered off, and have been missing since the problem that began at `start`."""
    states = (powered_off(view, node) for node in nodes)
    return all(off is not None and off.start is not None and abs(off.start.us - start.us) <= MINUTE for off in states)


def _is_no_peer_shown_alive(view: TimelineIndex, peers: list[str], reporters: set[str], start: Instant) -> bool:
    """Return whether peers were lost, and nothing shows that one of them kept running."""
    noticed = start.plus(_NOTICED_S)
    return bool(peers) and not any(peer in reporters or state_at(view, peer, noticed).is_alive for peer in peers)


def _presence_without_report(view: TimelineIndex, node: str, start: Instant) -> str:
    """Return what is known of a node whose loss only its peers logged: `alive`, `silent`, `down` or `unseen`.

    To its peers, a dead node looks like a dead network, so only `alive` supports a network fault. A `silent` node was
    running, but its corosync was not, or logged nothing in a log that would show its errors.
    """
    noticed = start.plus(_NOTICED_S)
    status = state_at(view, node, noticed)
    if not status.is_alive:
        return "down" if status.condition is NodeCondition.DOWN else "unseen"
    would_show_errors = view.covered(node, start, noticed) and not view.is_cut(node)
    is_corosync_down = corosync_at(view, node, noticed).is_running is False
    return "silent" if would_show_errors or is_corosync_down else "alive"


def _lost_peers(view: TimelineIndex, episode: _NetworkEpisode) -> list[str]:
    """Return the sorted names of the peers to which the episode's node lost a connection."""
    paired = {name for sign in episode.signs for pair in sign.pairs if episode.node in pair for name in pair}
    return sort_names(view.without_doubles(sorted(paired - {episode.node})))


def _name_links(signs: list[NetworkSign]) -> dict[str, str]:
    """Return the fields that name the affected corosync links, and whether any of them came up again."""
    links = {sign.link for sign in signs if sign.link}
    numbers = {link.rpartition("/")[2] for link in links} - {ALL_LINKS}
    has_returned = any(sign.kind == "link" and sign.until is not None and not sign.is_interrupted for sign in signs)
    return {
        "links": _sorted_names(links),
        "numbers": join_names(sorted(numbers)),
        "link_state": "unstable" if has_returned else "down",
    }


def _has_several_links(view: TimelineIndex, signs: list[NetworkSign]) -> bool:
    """Return whether the configuration or the number of a link shows that corosync has a redundant link."""
    numbers = {sign.link.rpartition("/")[2] for sign in signs if sign.link}
    cluster = setup_of(view).votes(signs[0].at)
    first_use = _first_use_of_second_link(view)
    is_logged = first_use is not None and (cluster.rewritten is None or first_use < signs[0].at)
    return cluster.or_else(Cluster()).links > 1 or is_logged or bool(numbers - {"0", ALL_LINKS})


@remembered
def _first_use_of_second_link(view: TimelineIndex) -> Instant | None:
    """Return when any node first logged that a link other than link 0 came up."""
    ups = view.events_of_all("knet_link_up")
    return min((at for at, event in ups if event.fields.get("link", "0") != "0"), default=None)


def _count_signs(signs: list[NetworkSign]) -> dict[str, str]:
    """Return the fields that count token losses, memberships, retransmits and separate outages."""
    lines = Counter[str]()
    for sign in signs:
        lines[sign.kind] += sign.count
    is_folded = any(sign.repeated_us for sign in signs)
    outages = max(len(starts_of_outages(signs)), _count_flaps(signs) if is_folded else 0)
    return {
        "token_losses": str(lines["token_lost"]),
        "token_warnings": str(lines["token_warning"]),
        "memberships": str(len({sign.mark for sign in signs if sign.kind in ("left", "reformed")})),
        "retransmits": str(lines["storm"]),
        "repeated": str(outages) if outages > 1 else "",
    }


def _count_flaps(signs: list[NetworkSign]) -> int:
    """Return how often one link went down at most, as one of its ends logged it."""
    drops = Counter[str]()
    for sign in signs:
        drops[sign.mark] += sign.count if sign.kind == "link" else 0
    return max(drops.values(), default=0)


def _sorted_names(names: Iterable[str]) -> str:
    """Return the distinct names, sorted and separated by spaces."""
    return " ".join(sorted(set(names)))


def _redundancy(signs: list[NetworkSign]) -> str:
    """Return `lost` if no corosync link was left, `held` if another link took over, and otherwise `unknown`."""
    if any(sign.last_link or sign.kind == "token_lost" for sign in signs):
        return "lost"
    return "held" if any(sign.kind == "link" for sign in signs) else "unknown"


def _shape_of_episode(episode: _NetworkEpisode, flaps: int) -> str:
    """Return the `shape` of an episode. If its bursts differ in shape, the most severe one counts.

    Patterns of the whole episode take precedence over its bursts: `flapping` if one link dropped three times (`flaps`),
    `churn` if peers left again and again, and `link` if a redundant link kept the membership intact.
    """
    if episode.explained == "pause":
        return "pause"
    if flaps >= LEAST_FLAPS:
        return "flapping"
    if _is_churn(episode.signs):
        return "churn"
    has_changed_membership = any(sign.kind in ("left", "token_lost", "reformed") for sign in episode.signs)
    if _redundancy(episode.signs) == "held" and not has_changed_membership:
        return "link"
    shapes = [culprit.shape for culprit in episode.culprits]
    order = (
        "outage",
        "isolated",
        "partition",
        "asymmetric",
        "link",
        "mtu",
        "storm",
        "auth",
        "nic",
        "receive",
        "pause",
        "token",
    )
    return next((shape for shape in order if shape in shapes), "token")


def _is_churn(signs: list[NetworkSign]) -> bool:
    """Return whether peers left in many memberships, and one node lost the same peer repeatedly.

    The number of memberships alone is not enough, because a single outage forms one for each partition.
    """
    departures = [sign for sign in signs if sign.kind == "left" and sign.pairs]
    if len({sign.mark for sign in departures}) < _CHURN_MEMBERSHIPS:
        return False
    losses = Counter((sign.reporter, pair) for sign in departures for pair in sign.pairs if sign.reporter in pair)
    return max(losses.values(), default=0) >= _CHURN_DEPARTURES


def _evidence(signs: list[NetworkSign]) -> tuple[Evidence, ...]:
    """Return a few lines for each kind of sign and each reporter, so that a frequent message crowds out no other."""
    taken, lines = Counter[tuple[str, str]](), list[Evidence]()
    for sign in signs:
        taken[sign.kind, sign.reporter] += 1
        if taken[sign.kind, sign.reporter] <= 3:
            lines += sign.evidence[:2]
    return tuple(dict.fromkeys(lines))[:40]


def _paused(sign: NetworkSign) -> Interval:
    """Return the interval of a corosync pause. Corosync logs the length of a pause when it is over."""
    # The length is capped at one day, so that a corrupt number cannot produce an invalid time.
    ms = min(float(sign.ms), 86_400_000) if re.fullmatch(r"\d{1,20}(\.\d+)?", sign.ms, re.ASCII) else 0
    fields = {"ms": sign.ms, "threshold": sign.limit}
    return Interval(f"node:{sign.reporter}", "paused", sign.at.plus(-ms / 1000), sign.at, fields, sign.evidence)


def _qdevice_troubles(windows: Iterable[Interval], troubles: list[Interval]) -> Iterator[Interval]:
    """Yield each loss of the QDevice that is not already part of a network problem of the same node.

    A loss is part of a problem if it lies between 3 s before its start and 20 s after its end.
    """
    fields = {"shape": "qdevice", "explained_by": "", "redundancy": "unknown", "quorum": "kept", "decided": "yes"}
    dated = index_intervals(trouble for trouble in troubles if trouble.start is not None)
    for lost in windows:
        at = lost.start
        if at is None or not lost.is_about("qdevice"):
            continue
        if not any(trouble.node == lost.node for trouble in dated.touching(at.us - 20 * SECOND, at.us + 3 * SECOND)):
            own_fields = {"reporters": lost.node, "closed_by": lost.fields["closed_by"], **fields}
            yield Interval(f"node:{lost.node}", "network_trouble", at, lost.end, own_fields, lost.evidence)


class KnownLosses(Struct, frozen=True):
    """The context for attribution: the members, the nodes with a log, and when each lost quorum or its QDevice."""

    names: tuple[str, ...]
    logged: frozenset[str]
    lost_quorum: Mapping[str, SortedTimes] = field(default_factory=dict)
    lost_device: Mapping[str, SortedTimes] = field(default_factory=dict)


class Culprit(Struct, frozen=True):
    """The nodes that a problem is attributed to, its shape, and whether the logs prove the attribution."""

    nodes: tuple[str, ...]
    shape: str
    decided: bool = True


def find_culprit(signs: list[NetworkSign], known_losses: KnownLosses) -> Culprit:
    """Return the nodes that the signs of one burst point to.

    For example, if A lost C and B lost C, then C is part of every lost connection and is blamed.

    A sign is one logged network symptom, such as a link that went down, and a burst is a group of signs that are
    seconds apart.
    """
    # A sign that already names the node that it is about needs no inference.
    if named_nodes := {sign.about for sign in signs if sign.about}:
        return _blame(named_nodes, "link")
    if _loses_only_large_packets(signs):
        return _blame({sign.reporter for sign in signs}, "mtu")
    pairs = {two for sign in signs for two in sign.pairs}
    pausers = {sign.reporter for sign in signs if sign.kind == "pause"}
    if not pairs:
        return _blame_without_lost_connection(signs, pausers, known_losses)
    common = set.intersection(*map(set, pairs))
    if not common:
        return _blame_several_nodes(signs, pairs, known_losses)
    if len(common) == 2:
        return _blame_within_pair(signs, common, pausers, known_losses)
    if common & pausers:
        return _blame(common, "pause")
    has_lost_all_peers = len(pairs) >= len(known_losses.names) - 1
    return _blame(common, "isolated" if has_lost_all_peers else "link")


def _loses_only_large_packets(signs: list[NetworkSign]) -> bool:
    """Return whether the signs are an MTU problem and nothing but its effects, retransmits and late tokens."""
    kinds = {sign.kind for sign in signs}
    return "mtu" in kinds and kinds <= {"mtu", "storm", "token_warning"}


def _blame(nodes: Iterable[str], shape: str, *, decided: bool = True) -> Culprit:
    """Return the attribution of a problem to these nodes, sorted and without duplicates."""
    return Culprit(tuple(sorted(set(nodes))), shape, decided)


def _blame_without_lost_connection(signs: list[NetworkSign], pausers: set[str], known_losses: KnownLosses) -> Culprit:
    """Return the nodes to blame for network symptoms (`signs`) in which no connection between two nodes was lost.

    Nodes whose corosync was paused (`pausers`) are blamed first, and then those that logged a NIC, MTU, key or receive
    error. Otherwise the result is undecided. A flood of retransmits (`storm`) is attributed to all members, and
    anything else to the nodes that logged it.
    """
    reporters = group_by_key((sign.kind, sign.reporter) for sign in signs)
    if pausers:
        return _blame(pausers, "pause")
    for kind in ("nic", "mtu", "auth", "receive"):
        if kind in reporters:
            return _blame(reporters[kind], kind)
    # A retransmit list is often logged by a peer of the faulty node, so it does not point to its reporter.
    if "storm" in reporters:
        return _blame(known_losses.names, "storm", decided=False)
    return _blame(set().union(*reporters.values()), "token", decided=False)


def _blame_within_pair(
    signs: list[NetworkSign], two: set[str], pausers: set[str], known_losses: KnownLosses
) -> Culprit:
    """Attribute a burst in which only two nodes lost each other.

    One of them is blamed if it alone paused, or lost quorum, its QDevice or a NIC. Otherwise the result is undecided.

    A sign is one logged network symptom, such as a link that went down, and a burst is a group of signs that are
    seconds apart.
    """
    if len(two & pausers) == 1:
        return _blame(two & pausers, "pause")
    has_other_members = len(known_losses.names) > 2
    shape = "link" if has_other_members else "isolated"
    nodes_with_loss = (
        _nodes_that_lost(moments, signs) for moments in (known_losses.lost_quorum, known_losses.lost_device)
    )
    for affected in (*nodes_with_loss, {sign.reporter for sign in signs if sign.kind == "nic"}):
        if len(affected & two) == 1:
            return _blame(affected & two, shape)
    without_log = two - known_losses.logged
    if has_other_members and len(without_log) == 1:
        return _blame(without_log, "link", decided=False)  # The node with a log lost none of its other peers.
    # The loss is asymmetric if both nodes have a log but only one of them reported it.
    one_sided = (
        has_other_members and not without_log and len({sign.reporter for sign in signs if sign.pairs} & two) == 1
    )
    return _blame(two, "asymmetric" if one_sided else shape, decided=False)


def _nodes_that_lost(moments: Mapping[str, SortedTimes], signs: list[NetworkSign]) -> set[str]:
    """Return the nodes with a loss, of quorum or of the QDevice, within a minute after the first sign."""
    first = min(sign.at.us for sign in signs)
    return {node for node, losses in moments.items() if losses.any_between(first - SECOND, first + MINUTE)}


def _blame_several_nodes(signs: list[NetworkSign], pairs: set[Pair], known_losses: KnownLosses) -> Culprit:
    """Attribute a burst in which no single node is part of every lost connection.

    All nodes are blamed if every connection was lost. In a partition, the nodes that lost quorum are blamed. Otherwise
    the result is undecided.

    A sign is one logged network symptom, such as a link that went down, and a burst is a group of signs that are
    seconds apart.
    """
    lost_peer_counts = Counter(name for two in pairs for name in two)
    member_count = len(known_losses.names)
    inquorate = _nodes_that_lost(known_losses.lost_quorum, signs) & set(lost_peer_counts)
    if len(lost_peer_counts) == member_count and set(lost_peer_counts.values()) == {member_count - 1}:
        return _blame(lost_peer_counts, "outage")
    if inquorate and inquorate != set(lost_peer_counts) and all(set(two) & inquorate for two in pairs):
        return _blame(inquorate, "partition")
    if not inquorate and (silent := _lost_without_log(pairs, known_losses)):
        # The nodes with a log kept each other and their quorum. The others may just as well have lost power.
        return _blame(silent, "isolated")
    return _blame(lost_peer_counts, "partition", decided=False)


def _lost_without_log(pairs: set[Pair], known_losses: KnownLosses) -> set[str]:
    """Return the nodes without a log, if every lost connection led to one of them."""
    silent = [set(two) - known_losses.logged for two in pairs]
    return set().union(*silent) if all(silent) else set()
