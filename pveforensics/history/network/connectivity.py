"""Combines the link messages of all nodes to find which nodes could reach each other, and what fault that indicates.

Links are direct evidence. Memberships are not: corosync also drops nodes that are reachable, because every member must
reach every other.

- Silence counts only from a witness: a node whose corosync logged the disturbance, and whose log would show a lost
  link.
- The onset decides. The first 45 s name the fault, because no watchdog fires that early. Losses that follow a reset, a
  crash or a planned stop are consequences of it.
- An outage lasts until connectivity returns, also across resets.

The faults have these signatures:

- One node is isolated: Its peers log `link: host: n ... is down` for it, and keep each other.
- All nodes lose each other (switch): Every pair of three or more members is lost within 15 s.
- Partitions: Groups keep their members and lose the rest.
- One broken path: Only its ends log the link as down, for 10 s or more. A third node reaches both, and repeats `A new
  membership` without `Completed service synchronization`.
- One-way loss: Only one end of a broken path logs the loss, although the other is a witness.
- Packet loss at one node: Its links to several peers drop for seconds, at least six times, each at its own times.

A knet heartbeat needs an answer, so loss in one direction usually takes the link down on both ends. It is then reported
as an isolated node or a broken path.
"""

import math
from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.network.network_outages import EpisodeEnd, sign_ends_us
from pveforensics.history.network.network_signs import NetworkSign, Pair, node_pair
from pveforensics.history.network.packet_sizes import find_stuck_message, probe_path_mtu
from pveforensics.history.nodes.states import state_at
from pveforensics.index import links
from pveforensics.index.by_node import remembered
from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import ring_memberships
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Evidence, join_names
from pveforensics.model.wording import sort_names
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import MINUTE, SECOND

_ONSET_US = 45 * SECOND  # No watchdog fires this early, so a reset that no log shows cannot distort the picture.
_AT_ONCE_US = 15 * SECOND  # Nodes detect one event within this time, even if only the new membership shows it.
_SUSTAINED_US = 10 * SECOND  # By then every node has noticed a peer that is really gone.
_IN_STEP_US = 2 * SECOND  # The links that share a failed port go down and come up within a few heartbeats.
_CALM_US = 2 * MINUTE  # A fault is over after this time without a sign, which is longer than most reboots.
_RESET_US = 30 * SECOND  # The watchdogs of one cluster expire within 10 s, and reset 10 s later.
_LEAST_DROPS = 6
_OTHER_CAUSES = frozenset({"pause", "nic", "mtu", "auth"})
_RING_SIGNS = frozenset({"token_warning", "token_lost", "left", "reformed"})


class NetworkFault(Struct, frozen=True):
    """A fault that only the logs of several nodes, or of some time, show together.

    `pattern` names it, `shape` is the coarser field of `network_trouble`, and `nodes` are where it is located.
    """

    pattern: str
    shape: str
    nodes: tuple[str, ...]
    signs: tuple[NetworkSign, ...]
    fields: Mapping[str, str]
    end: EpisodeEnd | None = None
    evidence: tuple[Evidence, ...] = ()
    aftermath: tuple[NetworkSign, ...] = ()
    """Node losses that result from this fault, because it probably reset a node that has no log."""


class _ErrorPeriod(Struct, frozen=True):
    """The signs of one period of network errors. `onset` holds those of its first seconds."""

    view: TimelineIndex
    signs: Sequence[NetworkSign]
    onset: Sequence[NetworkSign]

    @property
    def cuts(self) -> list[NetworkSign]:
        """The signs of the onset that show a node losing its last link to a peer."""
        return [sign for sign in self.onset if sign.is_cut]

    @property
    def lost_pairs(self) -> set[Pair]:
        """The pairs of nodes between which no link worked at some time of the onset."""
        return {pair for sign in self.cuts for pair in sign.pairs}

    def is_witness(self, node: str) -> bool:
        """Return whether the absence of link errors in a node's log proves that its links stayed up.

        The log must be uncut, continue for at least 10 s after the errors began, and be one that would contain link
        messages. The node must also have logged a token or membership problem in those first seconds, which shows that
        its corosync was running.
        """
        start = self.onset[0].at
        last = self.view.last_sign(node) if node in self.view.nodes else None
        if last is None or last.us < start.us + _SUSTAINED_US or self.view.is_cut(node):
            return False
        logs_links = bool(self.view.events_of(node, *links.KINDS)) or self.view.covered(node, start, start.plus(10))
        return logs_links and any(sign.reporter == node and sign.kind in _RING_SIGNS for sign in self.onset)

    def has_fallen_silent(self, node: str) -> bool:
        """Return whether a node's log shows neither these errors nor that the node outlived their start."""
        if self.view.last_sign(node) is None or any(sign.reporter == node for sign in self.onset):
            return False
        return not state_at(self.view, node, self.onset[0].at.plus(_SUSTAINED_US / SECOND)).is_alive

    def is_reachable(self, one: str, other: str) -> bool:
        """Return whether a log shows that the links between two nodes stayed up. Knet tests both directions."""
        return node_pair(one, other) not in self.lost_pairs and (self.is_witness(one) or self.is_witness(other))


def find_faults(view: TimelineIndex, signs: Sequence[NetworkSign]) -> Iterator[NetworkFault]:
    """Yield the faults that the logs of all nodes show together. Signs outside of a fault are reported per node."""
    for period in _periods([sign for sign in signs if not sign.explained]):
        fault = _name_fault(view, period)
        if fault is not None:
            yield fault


def _periods(signs: Sequence[NetworkSign]) -> Iterator[list[NetworkSign]]:
    """Split network symptoms (`signs`), which are sorted by time, into separate periods of errors.

    A new period begins after two calm minutes. A complete loss of contact with a peer keeps the period open until
    contact returns, even if the nodes are reset meanwhile. So does a flood of corosync retransmits (`storm`).
    """
    period: list[NetworkSign] = []
    over_us = -math.inf
    for sign, end_us in zip(signs, sign_ends_us(signs), strict=True):
        if period and sign.at.us > over_us + _CALM_US:
            yield period
            period = []
        period.append(sign)
        # A redundant link may be down for weeks, and so may a node. Neither merges all later errors into one period.
        is_loss_with_known_end = sign.last_link and end_us != math.inf
        # A retransmit storm also keeps the period open until it ends. Any other sign counts only at its start.
        own_end_us = end_us if is_loss_with_known_end or sign.kind == "storm" else sign.at.us
        over_us = max(over_us, own_end_us + sign.repeated_us)
    if period:
        yield period


def _name_fault(view: TimelineIndex, period: list[NetworkSign]) -> NetworkFault | None:
    """Return the network fault that one period of errors matches: packet loss, a broken path or lost large packets.

    A sign is one logged symptom of a network problem, such as a link that went down or a lost token. The fault begins
    when a node first loses its last link to a peer, or with the first flood of retransmits (`storm`). The result is
    None if neither happened, if no pattern matches, or if the first 45 s (the onset) show a more specific cause, such
    as a failed NIC.
    """
    first = next((sign for sign in period if sign.is_cut or sign.kind == "storm"), None)
    if first is None:
        return None
    signs = [sign for sign in period if sign.at.us >= first.at.us - _SUSTAINED_US]
    onset = [sign for sign in signs if sign.at.us <= first.at.us + _ONSET_US]
    if any(sign.kind in _OTHER_CAUSES for sign in onset):
        return None
    picture = _ErrorPeriod(view, signs, onset)
    fault = _packet_loss(picture) or _broken_path(picture) or _large_packets(picture)
    return None if fault is None else replace(fault, aftermath=_unlogged_resets(picture))


def _unlogged_resets(picture: _ErrorPeriod) -> tuple[NetworkSign, ...]:
    """Return the later connection losses of nodes without a log that coincide with a watchdog expiry elsewhere.

    Such a node was probably reset by its own watchdog, like the nodes whose logs show an expiry. Its loss is then an
    effect of the network fault and not a new fault. Symptoms from the first seconds of the fault (the onset) are not
    considered. Symptoms near an expiry that name no peer at all are included.
    """
    view = picture.view
    expiries = SortedTimes.build(at for at, _ in view.events_of_all("watchdog_expired"))
    late = picture.signs[len(picture.onset) :]
    near = [sign for sign in late if expiries.any_between(sign.at.us - _RESET_US, sign.at.us + _AT_ONCE_US)]
    return tuple(sign for sign in near if all(not set(pair) <= set(view.nodes) for pair in sign.pairs))


def _signs_of_fault(picture: _ErrorPeriod, pairs: set[Pair]) -> tuple[NetworkSign, ...]:
    """Return the signs of the period that a fault between these pairs of nodes explains.

    Once a link between other nodes goes down, that sign and all later signs about those nodes' connection are left out.
    For example, a fault between A and B does not explain that A lost its link to C, or that C then left A's membership.
    Signs of a more specific cause, such as a failed NIC, are also left out.
    """
    unrelated_pairs: set[Pair] = set()
    fault_signs = []
    for sign in picture.signs:
        if sign.kind == "link" and not sign.pairs <= pairs:
            unrelated_pairs |= sign.pairs
        elif sign.kind not in _OTHER_CAUSES and sign.pairs.isdisjoint(unrelated_pairs):
            fault_signs.append(sign)
    return tuple(fault_signs)


def _broken_path(picture: _ErrorPeriod) -> NetworkFault | None:
    """Return the fault if some nodes lost contact for a sustained time while another node reached all of them.

    For example, A and B cannot reach each other for at least 10 s, but C reaches both. A and B are then the `ends` of
    the broken path, and C is listed in `via`.
    """
    pairs = picture.lost_pairs
    is_sustained = any(sign.until is None or sign.until.us - sign.at.us >= _SUSTAINED_US for sign in picture.cuts)
    if not is_sustained:
        return None
    ends = sort_names({name for pair in pairs for name in pair})
    others = set(members_before(picture.view, picture.onset)).difference(ends)
    via = sort_names(node for node in others if all(picture.is_reachable(node, end) for end in ends))
    # A peer does not always log the link to a dead node as down, which then looks like one broken path.
    if not via or any(map(picture.has_fallen_silent, ends)):
        return None
    paths = " and between ".join(join_names(sort_names(pair)) for pair in sorted(pairs))
    fields = {"path": paths, "via": join_names(via, most=None)}
    signs = _signs_of_fault(picture, pairs)
    return NetworkFault("broken_path", "partition", tuple(ends), signs, fields | _direction(picture, ends, signs))


def _direction(picture: _ErrorPeriod, ends: Sequence[str], signs: Sequence[NetworkSign]) -> dict[str, str]:
    """Return the fields that mark a path as broken in one direction, or no fields if nothing shows that.

    This applies to a single path on which one end logged no link failure, although its log would show one.
    """
    reporters = {sign.reporter for sign in signs if sign.kind == "link"}
    silent = [node for node in ends if node not in reporters and picture.is_witness(node)]
    return {"silent_end": silent[0], "direction": "one_way"} if len(ends) == 2 and silent else {}


def _packet_loss(picture: _ErrorPeriod) -> NetworkFault | None:
    """Return the fault if the links from one node to several peers dropped repeatedly and independently.

    The suspect is the one node that is part of every lost pair. At least `_LEAST_DROPS` of its outages, and at least
    half of them, must be brief.
    """
    pairs = picture.lost_pairs
    common = set.intersection(*map(set, pairs)) if len(pairs) > 1 else set()
    if len(common) != 1:
        return None
    (node,) = common
    own_pairs = {pair for sign in picture.signs for pair in sign.pairs if node in pair}
    drops = [sign for sign in picture.signs if sign.is_cut and sign.pairs <= own_pairs]
    brief = [sign for sign in drops if not sign.is_interrupted and _length_us(sign) <= _AT_ONCE_US]
    # Each drop is compared with every other one, so only the first 100 are examined.
    if len(brief) < max(_LEAST_DROPS, len(drops) / 2) or not _is_out_of_step(brief[:100]):
        return None
    signs = _signs_of_fault(picture, own_pairs)
    return NetworkFault("packet_loss", "flapping", (node,), signs, {"suspect": node})


def _length_us(sign: NetworkSign) -> float:
    """Return how long an outage lasted, which is infinite if its end is unknown."""
    return math.inf if sign.until is None else sign.until.us - sign.at.us


def _is_out_of_step(drops: Sequence[NetworkSign]) -> bool:
    """Return whether links drop independently, as with random loss. A port that flaps takes all of them at once.

    A link must have dropped twice on average to show a pattern. The links are independent if at least a third of the
    drops were not accompanied by a simultaneous drop of every other link.

    The `mark` of a drop identifies its link as seen from one end, so `directions` holds all links that dropped.
    """
    directions = {sign.mark for sign in drops}
    if len(drops) < 2 * len(directions):
        return False
    independent_count = sum({other.mark for other in drops if _is_in_step(sign, other)} != directions for sign in drops)
    return independent_count >= len(drops) / 3


def _is_in_step(one: NetworkSign, other: NetworkSign) -> bool:
    """Return whether two outages began and ended at nearly the same times."""
    starts_apart = one.at.us - other.at.us
    ends_apart = starts_apart + _length_us(one) - _length_us(other)
    return max(abs(starts_apart), abs(ends_apart)) <= _IN_STEP_US


def _large_packets(picture: _ErrorPeriod) -> NetworkFault | None:
    """Return a `large_packets` fault if corosync keeps retransmitting the same message while its links stay up.

    Small packets (heartbeats and the token) then arrive and large ones do not, which points to an MTU problem. The
    first seconds of the period must show nothing but floods of retransmits (`storm`). The fault is located at the node
    that the path MTU messages point to, or else at all nodes that logged retransmits.
    """
    if any(sign.kind != "storm" for sign in picture.onset):
        return None
    storms = tuple(sign for sign in picture.signs if sign.kind == "storm")
    stuck = next(
        filter(None, (find_stuck_message(picture.view, sign) for sign in storms if sign in picture.onset)), None
    )
    if stuck is None:
        return None
    probe = probe_path_mtu(picture.view, storms)
    nodes = (probe.suspect,) if probe.suspect else tuple(sort_names({sign.reporter for sign in storms}))
    fields = {"message": stuck.number, "suspect": probe.suspect}
    end = None if probe.restored is None else EpisodeEnd(probe.restored, ClosedBy.UP)
    return NetworkFault("large_packets", "storm", nodes, storms, fields, end, stuck.evidence + probe.evidence)


@remembered
def _rings_with_members(view: TimelineIndex, node: str) -> TimeSequence[RingMembership]:
    return TimeSequence((ring for ring in ring_memberships(view, node) if ring.members), lambda ring: ring.at)


def members_before(view: TimelineIndex, signs: Sequence[NetworkSign]) -> tuple[str, ...]:
    """Return the members of the cluster before these signs: by a logged membership, or else all known nodes."""
    first = signs[0]
    if ring := _rings_with_members(view, first.reporter).last_until(first.at.us - 1):
        return ring.members
    # A log may begin while a node is already missing. The membership that the fault led to shows who was there.
    following = _rings_with_members(view, first.reporter).first_from(first.at.us)
    if following is not None and following.departed and following.at.us - first.at.us <= MINUTE:
        stayed = (name for name in following.members if name not in following.joined)
        return tuple(dict.fromkeys((*stayed, *following.departed)))
    return tuple(member.name for member in setup_of(view).members(first.at)) or tuple(view.nodes)


def count_lost_at_once(view: TimelineIndex, signs: Sequence[NetworkSign]) -> int:
    """Return the number of members if three or more all lost each other at once, and otherwise 0.

    `signs` are logged network symptoms, sorted by time. Every pair of members must have lost its last link within 15 s
    of the first such loss.
    """
    losses = [sign for sign in signs if sign.last_link and sign.pairs]
    if not losses:
        return 0
    onset = [sign for sign in losses if sign.at.us <= losses[0].at.us + _AT_ONCE_US]
    lost = {pair for sign in onset for pair in sign.pairs}
    members = set(members_before(view, onset)).union(*lost)
    is_complete = len(lost) == math.comb(len(members), 2)
    return len(members) if is_complete and len(members) > 2 else 0
