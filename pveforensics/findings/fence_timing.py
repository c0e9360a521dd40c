"""The fencing timing check: how long each step of a fence should take in this cluster, and how long it took."""

import math
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache, partial

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import index_intervals
from pveforensics.history.network.carriers import Carriers
from pveforensics.model import Cluster, Facts, Finding, Interval, Measure
from pveforensics.timebase import SECOND, Instant, parse_moment

# A client expires 60 s after its last update (pve-ha-manager:src/watchdog-mux.c `CLIENT_WATCHDOG_TIMEOUT`).
EXPIRY_S = 60.0
WARNING_S = 50.0  # Proxmox VE 9 logs a warning 10 s before the expiry.
DEVICE_S = 10.0  # The kernel's watchdog resets the node 10 s after its last update.
# The LRM and CRM work in rounds of 10 s, so the last renewal is up to one round before a network failure.
ROUND_S = 10.0
LOCK_S = 120.0  # A lock expires 120 s after its last renewal (pve-cluster:src/pmxcfs/memdb.c `CFS_LOCK_TIMEOUT`).
# A node is fenced after it has been offline for 60 s (pve-ha-manager:src/PVE/HA/NodeStatus.pm `$fence_delay`).
FENCE_DELAY_S = 60.0
_CONSENSUS = 1.2  # This value and the next three are from corosync:exec/totemconfig.c.
_COEFFICIENT_MS = 650
_DEFAULT_MS = [1000, 3000]
_TOKEN_WARNING_SHARE = 0.75
_STAMP_S = 1.0
_BEFORE_S = 300.0
_AFTER_S = 900.0
_MOST_DIGITS = 7  # A longer number of milliseconds is no plausible timeout.

Range = tuple[float, float]
Sign = tuple[Instant, str]
CarriersOfNode = Callable[[str], Carriers]


class TokenTimeout:
    """The shortest and longest possible token timeout of the cluster in seconds, and the source of these values."""

    def __init__(self, facts: Facts, earlier: Cluster | None = None) -> None:
        """Take the timeout from the log (`token timed out (3650ms)`), the configuration or the two known defaults."""
        cluster = earlier or facts.history.cluster
        candidates_ms = _logged_timeouts_ms(facts, "token_ms")
        if candidates_ms:
            self.source = "the corosync log"
        else:
            candidates_ms, self.source = _configured_tokens_ms(facts, cluster)
        self.low = min(candidates_ms) / 1000
        self.high = max(candidates_ms) / 1000
        # After a network failure, the new membership takes the token timeout plus the consensus timeout.
        shortest, longest = _consensus_range(facts, cluster, (self.low, self.high))
        self.new_ring: Range = (self.low + shortest, self.high + longest)


def _logged_timeouts_ms(facts: Facts, field: str) -> list[int]:
    """Return the values of one timeout that corosync logged when it lost the token, in ascending order."""
    values = (event.fields.get(field, "") for event in facts.events if event.kind == "totem_token_lost")
    return sorted(int(value) for value in values if value.isascii() and value.isdigit() and len(value) <= _MOST_DIGITS)


def _configured_tokens_ms(facts: Facts, cluster: Cluster) -> tuple[list[int], str]:
    """Return the token timeouts that the configuration or the defaults allow, and the name of that source.

    Corosync adds the token coefficient once for each node beyond the first two.
    """
    coefficient_ms = _COEFFICIENT_MS if cluster.token_coefficient_ms is None else cluster.token_coefficient_ms
    node_count = len(cluster.members) or len(facts.nodes)
    added_ms = max(0, node_count - 2) * coefficient_ms
    if cluster.token_ms is not None:
        return [cluster.token_ms + added_ms], "corosync.conf"
    return [default_ms + added_ms for default_ms in _DEFAULT_MS], "the corosync defaults"


def _consensus_range(facts: Facts, cluster: Cluster, token: Range) -> Range:
    """Return the consensus timeout in seconds: as corosync logged it, else as configured, else by the token."""
    logged = _logged_timeouts_ms(facts, "consensus_ms")
    if logged:
        return logged[0] / 1000, logged[-1] / 1000
    if configured := cluster.consensus_ms:
        return configured / 1000, configured / 1000
    shortest, longest = token
    return shortest * _CONSENSUS, longest * _CONSENSUS


def add_fence_timing(findings: Sequence[Finding], facts: Facts, carriers: CarriersOfNode) -> tuple[Finding, ...]:
    """Return the findings, with the fencing timing check added to those of the class `fencing`."""
    if not any(finding.class_ == "fencing" for finding in findings):
        return tuple(findings)
    timer_of = cache(partial(_FenceTimer, facts, carriers))
    return tuple(
        replace(finding, stopwatch=tuple(timer_of(facts.history.cluster_at(finding.start)).measure_steps(finding)))
        if finding.class_ == "fencing" and finding.nodes
        else finding
        for finding in findings
    )


def is_on_time(measured_s: float | None, expected_s: Range) -> bool:
    """Return whether a step took the expected time. Both are rounded as they are printed, so a reader can verify it."""
    if measured_s is None:
        return False
    low, high = (round(edge) for edge in expected_s)
    return low <= round(measured_s, 1 if measured_s < 10 else 0) <= high


class _FenceTimer:
    """Measures the steps of a fence. Events are sorted by time, because a case can have hundreds of fences."""

    def __init__(self, facts: Facts, carriers: CarriersOfNode, cluster: Cluster) -> None:
        self._carriers = carriers
        self._token = TokenTimeout(facts, cluster)
        self._events = sorted(((event.at, event) for event in facts.events if event.at is not None), key=_microseconds)
        by_state = group_by_key(((state.subject, state.state), state) for state in facts.history.intervals)
        self._intervals = {
            (subject, state): index_intervals(intervals)
            for (subject, state), intervals in by_state.items()
            if subject.startswith(("node:", "ha:master"))
        }

    def measure_steps(self, finding: Finding) -> Iterator[Measure]:
        """Yield the expected and measured duration of each step by which a node was fenced.

        The steps are those of corosync, the watchdog and the HA manager. The corosync steps come from the node's own
        log if it shows the loss of quorum, and otherwise from the log of one peer.
        """
        node = finding.nodes[0]
        center = finding.start or finding.end
        timed_kinds = self._events_by_node_near(center)
        own_events = timed_kinds.pop(node, [])
        inquorate = self._nearest_state(node, "inquorate", center)
        fencing = self._nearest_state(node, "fence_claimed", center)
        end = self._nearest_state(node, "ended", center)
        quorum_lost_at = inquorate.start if inquorate and inquorate.fields.get("opened_by") in ("lost", "ha") else None

        # The peers' membership changes may concern any node, so only the one in which this node left counts.
        formed_at: Instant | None
        if quorum_lost_at is not None:
            formed_at = _last_before(quorum_lost_at, own_events, "totem_membership_changed") or quorum_lost_at
            witnesses = own_events
        else:
            formed_at = self._when_peers_lost(node, center)
            witnesses = _events_of_one_peer(timed_kinds.values(), formed_at)
        nic_down_at = self._when_link_was_lost(node, formed_at) if formed_at else None

        observer = "" if witnesses is own_events else " on another node"
        yield from self._measure_corosync(nic_down_at, formed_at, witnesses, observer)
        yield from _measure_watchdog(self._token.new_ring, quorum_lost_at, own_events, end.start if end else None)
        yield _measure_fence_delay(fencing)
        yield self._measure_whole_fence(node, nic_down_at, formed_at, fencing)

    def _when_link_was_lost(self, node: str, formed_at: Instant) -> Instant | None:
        """Return the last loss of a NIC or a whole bond that lasted until a membership. An old one did not cause it."""
        losses = self._carriers(node).during(formed_at.us, formed_at.us + SECOND)
        starts = (loss.start for loss in losses if not loss.bond)
        return max((start for start in starts if formed_at.seconds_since(start) <= EXPIRY_S), default=None)

    def _when_peers_lost(self, node: str, center: Instant | None) -> Instant | None:
        """Return when the other nodes formed a membership without the node."""
        gone = self._nearest_state(node, "unreachable", center)
        return gone.start if gone and gone.fields.get("manner") == "vanished" else None

    def _measure_corosync(
        self, nic_down_at: Instant | None, new_membership_at: Instant | None, timed_kinds: Sequence[Sign], observer: str
    ) -> Iterator[Measure]:
        """Yield the durations from a lost link to the token warning, and from there to the new corosync membership.

        A third step covers the whole time from the loss of the NIC link. `timed_kinds` has the time and kind of one
        node's events, and `observer` is a suffix for the label if that node is a peer. An unknown time is None.
        """
        token = self._token
        shortest, longest = token.new_ring
        warned_at = _last_before(new_membership_at, timed_kinds, "totem_token_warning", within=60.0)
        link_down_at = next(iter(_shortly_before(warned_at, timed_kinds, "knet_link_down", within=20.0)), None)
        timeout = f"{token.low:g} s" if token.low == token.high else f"{token.low:g} to {token.high:g} s"
        note = f"The expected time assumes a token timeout of {timeout}, based on {token.source}."
        after_warning = (shortest - _TOKEN_WARNING_SHARE * token.low, longest - _TOKEN_WARNING_SHARE * token.high)
        yield _measure(f"Corosync link down to token warning{observer}", (0.0, token.high / 2), link_down_at, warned_at)
        yield _measure("Token warning to new membership", after_warning, warned_at, new_membership_at, note)
        yield _measure("NIC link down to new membership", token.new_ring, nic_down_at, new_membership_at)

    def _measure_whole_fence(
        self, node: str, nic_down_at: Instant | None, new_membership_at: Instant | None, fencing: Interval | None
    ) -> Measure:
        """Measure the time from the network failure until the HA manager acknowledged the fence of the node.

        `fencing` is the period in which the manager was fencing the node. The measurement starts when the NIC went
        down. If no line shows that, it starts at the new membership, and the expected time is shortened by the time
        that corosync needs to form one.
        """
        low = LOCK_S - ROUND_S
        high = LOCK_S + ROUND_S
        note = ""
        if self._was_master(node, new_membership_at):
            low = LOCK_S + FENCE_DELAY_S
            high = low + ROUND_S
            note = (
                "The node was the HA master. Its manager lock must expire before a new master starts the fence delay."
            )
        acknowledged = fencing.end if fencing and fencing.fields.get("acknowledged") == "yes" else None
        if nic_down_at is not None:
            return _measure("NIC link down to fence acknowledged", (low, high), nic_down_at, acknowledged, note)
        shortest, longest = self._token.new_ring
        expected = (low - longest, high - shortest)
        return _measure("Membership loss to fence acknowledged", expected, new_membership_at, acknowledged, note)

    def _events_by_node_near(self, center: Instant | None) -> dict[str, list[Sign]]:
        """Return when each node wrote which kinds of lines around a moment."""
        if center is None:
            return {}
        first = bisect_left(self._events, center.us - _BEFORE_S * SECOND, key=_microseconds)
        last = bisect_right(self._events, center.us + _AFTER_S * SECOND, key=_microseconds)
        return dict(group_by_key((event.node, (at, event.kind)) for at, event in self._events[first:last]))

    def _nearest_state(self, node: str, state: str, center: Instant | None) -> Interval | None:
        """Return the node's interval of this state that begins nearest to the finding."""
        intervals = self._intervals.get((f"node:{node}", state))
        if center is None or intervals is None:
            return None
        around = intervals.around(center, round(_AFTER_S * SECOND))
        begun = [(interval.start.seconds_since(center), interval) for interval in around if interval.start]
        near = [(abs(away), each) for away, each in begun if -_BEFORE_S <= away <= _AFTER_S]
        return min(near, key=lambda pair: pair[0])[1] if near else None

    def _was_master(self, node: str, moment: Instant | None) -> bool:
        """Return whether the logs show that the node was the HA master at this time.

        A term as master that ended up to one round earlier still counts.
        """
        terms = self._intervals.get(("ha:master", node))
        if moment is None or terms is None:
            return False
        return bool(terms.touching(moment.us - round(ROUND_S * SECOND), moment.us))


def _microseconds(sign: tuple[Instant, object]) -> int:
    return sign[0].us


def _shortly_before(
    moment: Instant | None, timed_kinds: Iterable[Sign], *kinds: str, within: float = 30.0
) -> list[Instant]:
    """Return the times of the lines of these kinds from shortly before a moment until one second after it."""
    return [
        at for at, kind in timed_kinds if moment and kind in kinds and -within <= at.seconds_since(moment) <= _STAMP_S
    ]


def _last_before(
    moment: Instant | None, timed_kinds: Iterable[Sign], kind: str, within: float = 30.0
) -> Instant | None:
    """Return the time of the last line of this kind in the `within` seconds before a moment, or None."""
    return next(reversed(_shortly_before(moment, timed_kinds, kind, within=within)), None)


def _events_of_one_peer(peers: Iterable[list[Sign]], new_membership_at: Instant | None) -> list[Sign]:
    """Return the lines of one peer that missed the token. Logs differ in clock and precision, so they are not mixed.

    A peer that also logged the lost link is preferred. The result is empty if no peer logged a token warning.
    """
    warned = [peer for peer in peers if _shortly_before(new_membership_at, peer, "totem_token_warning", within=60.0)]
    with_link = [peer for peer in warned if _shortly_before(new_membership_at, peer, "knet_link_down", within=80.0)]
    return next(iter(with_link or warned), [])


def _measure_watchdog(
    membership_delay_s: Range, lost: Instant | None, own: Sequence[Sign], last: Instant | None
) -> Iterator[Measure]:
    """Yield the steps from the loss of quorum to the reset of the node.

    `membership_delay_s` is the time that a new membership needs, `lost` is when quorum was lost, `own` has the node's
    lines, and `last` is the time of its last line.

    The watchdog expires, and the node is reset shortly after. If the client of the watchdog died instead, there is only
    one step, from that message to the last line.
    """
    stops = ((at, kind) for at, kind in own if kind in ("watchdog_expired", "watchdog_client_died"))
    stopped, how = next(stops, (None, ""))
    if how == "watchdog_client_died":  # The updates stop at once, so nothing expires.
        yield _measure("Loss of the watchdog client to last log line", (0.0, DEVICE_S), stopped, last)
        return
    expired = stopped
    # The last update is up to one round before the network failure, and quorum is lost with the new membership.
    expected = (max(0.0, EXPIRY_S - ROUND_S - membership_delay_s[1]), max(0.0, EXPIRY_S - membership_delay_s[0]))
    yield _measure("Quorum loss to watchdog expiry", expected, lost, expired)
    grace = EXPIRY_S - WARNING_S
    # The LRM and the CRM are separate clients, and the one that expires first was also warned about first.
    warnings = _shortly_before(expired, own, "watchdog_about_to_expire", within=grace + 2 * _STAMP_S)
    warned = next(iter(warnings), None) or _last_before(expired, own, "watchdog_about_to_expire")
    yield _measure("Watchdog warning to expiry", (grace - _STAMP_S, grace + _STAMP_S), warned, expired)
    yield _measure("Watchdog expiry to last log line", (0.0, DEVICE_S), expired, last)


def _measure_fence_delay(fencing: Interval | None) -> Measure:
    """Measure how long the HA manager kept the node in the state `unknown` before it changed to `fence`."""
    fields = fencing.fields if fencing else {}
    unknown, fenced = (parse_moment(fields[name]) if fields.get(name) else None for name in ("to_unknown", "to_fence"))
    expected = (FENCE_DELAY_S - ROUND_S, FENCE_DELAY_S + ROUND_S)
    return _measure("HA node state unknown to fence", expected, unknown, fenced)


def _measure(name: str, expected: Range, start: Instant | None, end: Instant | None, note: str = "") -> Measure:
    """Return one step. Its range is widened to whole seconds, which is how the report prints it.

    The step has no measured time if an edge is unknown, or if it ends over a timestamp's resolution before its start.
    """
    rounded = (float(math.floor(expected[0])), float(math.ceil(expected[1])))
    if start is None or end is None or end.seconds_since(start) < -_STAMP_S:
        return Measure(name, rounded, None, "", start)
    return Measure(name, rounded, max(0.0, round(end.seconds_since(start), 1)), note, start)
