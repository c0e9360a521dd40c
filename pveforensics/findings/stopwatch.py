"""Beside each fence the times that the protocol sets for this cluster, and the measured ones."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.model import Facts, Finding, Interval, Measure
from pveforensics.timebase import SECOND, Instant, parse_moment

EXPIRY_S = 60.0  # a client is given up 60 s after its last update (pve-ha-manager:src/watchdog-mux.c `CLIENT_WATCHDOG_TIMEOUT`)
WARNING_S = 50.0  # PVE 9 warns 10 s before
DEVICE_S = 10.0  # the kernel's watchdog resets 10 s after its last feeding
ROUND_S = 10.0  # LRM and CRM work in rounds of 10 s: the last renewal lies up to one before the cut
LOCK_S = 120.0  # a lock is free 120 s after its last renewal (pve-cluster:src/pmxcfs/memdb.c `CFS_LOCK_TIMEOUT`)
FENCE_DELAY_S = (
    60.0  # a node is missed for 60 s before it is fenced (pve-ha-manager:src/PVE/HA/NodeStatus.pm `$fence_delay`)
)
_CONSENSUS = 1.2  # this and the next three: corosync:exec/totemconfig.c
_COEFFICIENT_MS = 650
_DEFAULT_MS = [1000, 3000]
_WARNED = 0.75
_STAMP_S = 1.0
_BEFORE_S = 300.0
_AFTER_S = 900.0

Range = tuple[float, float]
Sign = tuple[Instant, str]


class TokenTimeout:
    """The runtime token of the cluster in seconds, shortest and longest that it can have been, and what tells it."""

    def __init__(self, facts: Facts) -> None:
        """By corosync's own word (`token timed out (3650ms)`), else by the configuration, else by both defaults."""
        tokens = (event.fields.get("token_ms", "") for event in facts.events if event.kind == "totem_token_lost")
        stated = sorted(int(word) for word in tokens if word.isascii() and word.isdigit() and len(word) < 8)
        self.told_by, more = "corosync's own lines", 0
        if not stated:
            cluster = facts.history.cluster
            coefficient = cluster.token_coefficient_ms if cluster.token_coefficient_ms is not None else _COEFFICIENT_MS
            more = max(0, (len(cluster.members) or len(facts.nodes)) - 2) * coefficient
            stated, self.told_by = _DEFAULT_MS, "the defaults of corosync 2.x and 3.0 (1000 ms) to 3.1 (3000 ms)"
            if cluster.token_ms is not None:
                stated, self.told_by = [cluster.token_ms], "corosync.conf"
        self.low, self.high = (stated[0] + more) / 1000, (stated[-1] + more) / 1000
        # Seconds from the cut of a network to the new membership: token and consensus.
        self.new_ring: Range = (self.low * (1 + _CONSENSUS), self.high * (1 + _CONSENSUS))


def add_stopwatch(findings: Sequence[Finding], facts: Facts) -> tuple[Finding, ...]:
    """The findings, each of class `fencing` with its stopwatch; all others as they are."""
    if not any(finding.class_ == "fencing" for finding in findings):
        return tuple(findings)
    watch = _Stopwatch(facts)
    return tuple(
        replace(f, stopwatch=tuple(watch.measure_steps(f))) if f.class_ == "fencing" and f.nodes else f
        for f in findings
    )


class _Stopwatch:
    """The dated events of a case by time, and its intervals by subject and state: of hundreds of fences each looks at what is near."""

    def __init__(self, facts: Facts) -> None:
        self._token = TokenTimeout(facts)
        self._events = sorted(((event.at, event) for event in facts.events if event.at is not None), key=_microseconds)
        self._intervals: dict[tuple[str, str], list[Interval]] = defaultdict(list)
        for interval in facts.history.intervals:
            self._intervals[interval.subject, interval.state].append(interval)

    def measure_steps(self, finding: Finding) -> Iterator[Measure]:
        """The steps of corosync, of the node and of its peers: as the node saw them, or in its peers' words where its own log is missing."""
        node, center = finding.nodes[0], finding.start or finding.end
        own, theirs = self._signs_near(node, center)
        lost, claim, end = (self._nearest_state(node, name, center) for name in ("inquorate", "fence_claimed", "ended"))
        fields = claim.fields if claim else {}
        expired = next((at for at, kind in own if kind in ("watchdog_expired", "watchdog_client_died")), None)
        quorum = lost.start if lost and lost.fields.get("opened_by") in ("lost", "ha") else None
        pivot = quorum or expired or (claim.start if claim else None) or center
        formed = _last_before(pivot, own, "totem_membership_changed") or quorum
        reached, witnesses = formed or pivot, own if formed else theirs
        formed = formed or _last_before(pivot, theirs, "totem_membership_changed", within=60.0)
        warned = _last_before(reached, witnesses, "totem_token_warning", within=60.0)
        link = next(iter(_shortly_before(warned or reached, witnesses, "knet_link_down", within=20.0)), None)
        carrier = next(iter(_shortly_before(reached, own, "nic_link_down", "bond_all_slaves_down", within=60.0)), None)

        token, takes = self._token, self._token.new_ring
        by = f"token {token.low:g} s" if token.low == token.high else f"token {token.low:g} to {token.high:g} s"
        by += f", told by {token.told_by}"
        yield _measure("link down to token warning", (0.0, token.high / 2), link, warned, by)
        yield _measure(
            "token warning to new membership",
            (takes[0] - _WARNED * token.low, takes[1] - _WARNED * token.high),
            warned,
            formed,
            by,
        )
        yield _measure(
            "network cut to new membership",
            takes,
            carrier,
            formed,
            by if carrier else f"{by}; no line shows the cut itself",
        )
        yield from _measure_watchdog(takes, quorum, own, expired, end.start if end else None)
        delay = (FENCE_DELAY_S - ROUND_S, FENCE_DELAY_S + ROUND_S)
        moved = "another node became master meanwhile and counted anew"
        unknown, fenced = (
            parse_moment(fields[name]) if fields.get(name) else None for name in ("to_unknown", "to_fence")
        )
        yield _measure("node unknown to fence, as the master saw it", delay, unknown, fenced, late=moved)

        cut, notes, expected = carrier, [], (LOCK_S - ROUND_S, LOCK_S + ROUND_S)
        if cut is None and formed is not None:
            cut = formed.plus(-sum(takes) / 2)
            notes.append("the cut is reckoned back from the new membership")
        if self._was_master(node, reached):
            expected = (LOCK_S + FENCE_DELAY_S, LOCK_S + FENCE_DELAY_S + ROUND_S)
            notes.append("the fenced node was the master: its own lock runs out first, then the fence delay")
        slack = max((at.error_us / SECOND for at, _ in own), default=0.0) + (takes[1] - takes[0]) / 2
        late = "somebody renewed the lock longer than the cut suggests, the master changed, or the clocks differ"
        early = "the lock was free before it could run out: it was released in order, or the clocks differ"
        acknowledged = claim.end if claim and fields.get("acknowledged") == "yes" else None
        yield _measure(
            "network cut to fence acknowledged",
            expected,
            cut,
            acknowledged,
            "; ".join(notes),
            slack=slack,
            late=late,
            early=early,
        )

    def _signs_near(self, node: str, center: Instant | None) -> tuple[list[Sign], list[Sign]]:
        """When which kinds of lines were written around a moment: by the node, and by all others."""
        if center is None:
            return [], []
        first = bisect_left(self._events, center.us - _BEFORE_S * SECOND, key=_microseconds)
        around = self._events[first : bisect_right(self._events, center.us + _AFTER_S * SECOND, key=_microseconds)]
        own, theirs = (
            [(at, event.kind) for at, event in around if (event.node == node) is mine] for mine in (True, False)
        )
        return own, theirs

    def _nearest_state(self, node: str, state: str, center: Instant | None) -> Interval | None:
        """The interval of that state whose beginning lies nearest to the finding's."""
        begun = [
            (each.start.seconds_since(center), each)
            for each in self._intervals[f"node:{node}", state]
            if center and each.start
        ]
        near = [(abs(away), each) for away, each in begun if -_BEFORE_S <= away <= _AFTER_S]
        return min(near, key=lambda pair: pair[0])[1] if near else None

    def _was_master(self, node: str, moment: Instant | None) -> bool:
        """True if a line tells that the node was the HA master at a moment."""
        return moment is not None and any(
            (each.start is None or each.start.us <= moment.us)
            and (each.end is None or each.end.us >= moment.us - ROUND_S * SECOND)
            for each in self._intervals["ha:master", node]
        )


def _microseconds(sign: tuple[Instant, object]) -> int:
    return sign[0].us


def _shortly_before(moment: Instant | None, signs: Iterable[Sign], *kinds: str, within: float = 30.0) -> list[Instant]:
    """When lines of these kinds were written shortly before a moment, or at most a second behind it."""
    return [at for at, kind in signs if moment and kind in kinds and -within <= at.seconds_since(moment) <= _STAMP_S]


def _last_before(moment: Instant | None, signs: Iterable[Sign], kind: str, within: float = 30.0) -> Instant | None:
    return next(reversed(_shortly_before(moment, signs, kind, within=within)), None)


def _measure_watchdog(
    takes: Range, lost: Instant | None, own: Sequence[Sign], expired: Instant | None, last: Instant | None
) -> Iterator[Measure]:
    """From the loss of quorum to the reset of the node."""
    late = "later than a renewal just before the cut allows: the lock was renewed after the quorum was lost in the log, or the clock stepped back"
    early = "earlier than a lost quorum explains: renewals failed before it (storage, pmxcfs), or the clock was stepped forward"
    expected = (max(0.0, EXPIRY_S - ROUND_S - takes[1]), max(0.0, EXPIRY_S - takes[0]))
    yield _measure("quorum lost to watchdog expired", expected, lost, expired, late=late, early=early)
    yield Measure("last lock renewal to the 50 s warning", (WARNING_S, WARNING_S), None, "renewals are not logged")
    yield Measure("last lock renewal to watchdog expired", (EXPIRY_S, EXPIRY_S), None, "renewals are not logged")
    about = next((at for at, kind in own if kind == "watchdog_about_to_expire"), None)
    off = "the multiplexer compares wall clocks: a step of the clock or a starved host lies between the two lines"
    yield _measure(
        "50 s warning to watchdog expired",
        (EXPIRY_S - WARNING_S, EXPIRY_S - WARNING_S),
        about,
        expired,
        late=off,
        early=off,
    )
    lives = "the node wrote on: the device did not reset it in its 10 s, or another client was fed on"
    note = "the reset itself leaves no line: measured to the last one"
    yield _measure("watchdog expired to reset", (0.0, DEVICE_S), expired, last, note, late=lives)


def _measure(
    name: str,
    expected: Range,
    start: Instant | None,
    end: Instant | None,
    note: str = "",
    *,
    slack: float = 0.0,
    late: str = "longer than expected: lines are late, or the moments belong to different rounds",
    early: str = "shorter than expected: the lines are late, or the clocks differ",
) -> Measure:
    """One step; a deviation beyond the stamps' and clocks' error is explained."""
    low, high = expected
    rounded = (round(low, 2), round(high, 2))
    if start is None or end is None:
        return Measure(name, rounded, None, note, start)
    measured = round(end.seconds_since(start), 1)
    doubt = _STAMP_S + slack + (start.error_us + end.error_us) / SECOND
    why = late if measured > high + doubt else early if measured < low - doubt else ""
    if not why and not low - _STAMP_S <= measured <= high + _STAMP_S:
        why = f"within the doubt of stamps and clocks (± {doubt:.1f} s)"
    return Measure(name, rounded, measured, "; ".join(filter(None, (note, why))), start)
