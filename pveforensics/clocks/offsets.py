"""Measures each node's offset from the common clock, era by era, as the difference that most anchors agree on.

With two nodes, the anchors show the difference but not which clock is correct. The node with a known time zone is the
reference. If that does not decide it, the first node by name is used.
"""

from bisect import bisect_left, bisect_right, insort
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import accumulate, combinations, groupby, pairwise
from statistics import median
from typing import NamedTuple

from pveforensics.clocks.anchors import AGREE_S, SharedLine, find_shared_lines
from pveforensics.clocks.drift import PIECE_S, find_drift
from pveforensics.clocks.eras import ClockEra, ClockStep
from pveforensics.common.grouping import group_by_key
from pveforensics.model import AnchorPair, Event, Evidence
from pveforensics.timebase import HOUR, SECOND, Instant

NOTICED_S = 3.0  # A smaller offset is within the spread of one token and consensus round, so it is not corrected.
AGREEING = 2
"""The number of anchors that must agree. A single one could be a ring ID that was used twice."""
_STEP_S = 10.0


class ClockError(NamedTuple):
    """How many seconds a node's clock is ahead of the common clock from line `seq` on, with error and evidence."""

    seq: int
    start: Instant | None
    seconds: float
    error: float
    anchors: int
    events: int
    against: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()
    # A difference too small to correct, with the same sign as `seconds`. It widens the error of the node's times.
    doubt: float = 0.0
    kinds: tuple[tuple[str, int], ...] = ()  # The number of anchors of each kind.
    pairs: tuple[AnchorPair, ...] = ()  # Example lines from which a reader can recompute the offset.
    stepped: float = 0.0  # The seconds that clock steps have added since those lines.
    # The seconds per hour that an unsynchronized clock gains. Such a clock has many offsets in close succession.
    drift: float = 0.0


NO_ERROR = ClockError(0, None, 0.0, 0.0, 0, 0)


class CommonClock(NamedTuple):
    """The offsets by node and era, the reference node, the steps that only the anchors reveal, and notes."""

    offsets: Mapping[str, tuple[ClockError, ...]]
    reference: str
    steps: Mapping[str, tuple[ClockStep, ...]]
    notes: tuple[str, ...]


class ClockDifference(NamedTuple):
    """A node's line of an anchor (`sighting`), compared with the lines that other nodes logged for it.

    `others` are on the common clock, and `seconds` holds how far the sighting is ahead of each of them.
    """

    sighting: SharedLine
    seconds: tuple[float, ...]
    others: tuple[tuple[str, SharedLine], ...]

    @property
    def is_sure(self) -> bool:
        """Whether the comparisons agree. They do not for an anchor that occurred twice, which cannot locate a step."""
        return max(self.seconds) - min(self.seconds) <= AGREE_S


_Places = dict[str, dict[str, list[SharedLine]]]  # The lines of each anchor by node, on the common clock.


class AgreedDifference(NamedTuple):
    """A difference that most anchors agree on. If it is too small to correct, `seconds` is 0 and `doubt` holds it."""

    seconds: float
    error: float
    used: tuple[ClockDifference, ...]
    doubt: float = 0.0


def find_common_clock(
    by_node: Mapping[str, Sequence[Event]],
    eras: Mapping[str, tuple[ClockEra, ...]],
    zoned: Iterable[str],
    manual: Mapping[str, float],
) -> CommonClock:
    """Return how far each node's clock is from that of a reference node, so that all logs can share one clock.

    An anchor is an event that several nodes logged at the same moment, such as a new corosync membership. Nodes are
    aligned one at a time, beginning with the one that shares the most anchors with the nodes already aligned. A
    constant drift is tried first, and then one offset for each era (a period without a boot or clock step). A node
    whose anchors disagree widely gets a note instead. `zoned` are the nodes whose time zone is known. `manual`
    has the offsets that the user set. Those nodes are measured too, so that the two values can be compared.
    """
    seen = {node: found for node, found in find_shared_lines(by_node).items() if found}
    wrong = frozenset(node for node, seconds in manual.items() if seconds)
    reference = _choose_reference(seen, frozenset(zoned), _nodes_without_steps(eras), wrong)
    offsets = {node: own for node, each in eras.items() if (own := _offsets_of_corrected_boots(each))}
    if not reference:
        return CommonClock(offsets, "", {}, ())
    offsets.setdefault(reference, (NO_ERROR,))
    steps: dict[str, tuple[ClockStep, ...]] = {}
    notes: list[str] = []
    waiting = set(seen) - {reference}
    places: _Places = {}
    _add_shared_lines(places, reference, seen[reference], offsets[reference])
    while waiting:
        node = max(sorted(waiting), key=lambda name: sum(line.anchor in places for line in seen[name]))
        waiting.remove(node)
        measured = tuple(_differences(seen[node], places))
        node_offsets = _offsets_by_drift(measured, by_node[node], eras[node])
        found: tuple[ClockStep, ...] = ()
        if not node_offsets:
            parts, found = _differences_by_era(eras[node], measured)
            node_offsets = _fill_offsets(parts)
        if node_offsets:
            offsets[node] = node_offsets
            steps[node] = found
            _add_shared_lines(places, node, seen[node], node_offsets)
        elif node not in manual:
            notes += _notes_on_unknown_offset(node, measured)
    return CommonClock(offsets, reference, steps, tuple(notes))


def _notes_on_unknown_offset(node: str, measured: Sequence[ClockDifference]) -> list[str]:
    """Return a note if a node without an agreed offset has enough measurements to show that they disagree widely."""
    if len(measured) < 2 * AGREEING or (apart := _seconds_apart(measured)) <= _STEP_S:
        return []
    reason = f"events shared with other nodes differ by up to {apart:.0f} s"
    return [f"The clock offset of {node} is unknown, because {reason}. Use `--clock-offset` to set it"]


def _nodes_without_steps(eras: Mapping[str, tuple[ClockEra, ...]]) -> frozenset[str]:
    """Return the nodes whose logs show no step of the clock."""
    return frozenset(node for node, own_eras in eras.items() if all(era.step is None for era in own_eras))


def _choose_reference(
    seen: Mapping[str, tuple[SharedLine, ...]], zoned: frozenset[str], steady: frozenset[str], wrong: frozenset[str]
) -> str:
    """Return the node whose clock agrees with the most other nodes, or an empty string if none can be compared.

    Ties go to a clock that never stepped (`steady`), then to a known time zone (`zoned`), the closest agreement, the
    most anchors, and the first name. A clock that the user declared `wrong` is chosen only if there is no other.

    An anchor is an event that several nodes logged at the same moment, such as a new corosync membership. `seen` has
    the anchor lines of each node.
    """
    agreeing: Counter[str] = Counter()
    total_difference_s: dict[str, float] = defaultdict(float)
    comparable_nodes: set[str] = set()
    for node, other in combinations(sorted(seen), 2):
        places: _Places = {}
        _add_shared_lines(places, other, seen[other], (NO_ERROR,))
        measured = tuple(_differences(seen[node], places))
        if len(measured) >= AGREEING:
            comparable_nodes |= {node, other}
        agreement = find_agreement(measured)
        if agreement is not None and abs(agreement.seconds) < NOTICED_S:
            for each in (node, other):
                agreeing[each] += 1
                total_difference_s[each] += abs(agreement.doubt)
    ranks = {
        each: (
            each in wrong,
            -agreeing[each],
            each not in steady,
            each not in zoned,
            round(total_difference_s[each], 1),
            -len(seen[each]),
            each,
        )
        for each in comparable_nodes
    }
    return min(comparable_nodes, key=lambda node: ranks[node], default="")


def _add_shared_lines(places: _Places, node: str, seen: Iterable[SharedLine], offsets: Sequence[ClockError]) -> None:
    """Add a node's anchor lines to `places`, on the common clock, so that further nodes can be compared with them."""
    for sighting in seen:
        offset = offset_at_line(offsets, sighting.seq)
        moved = sighting._replace(at=sighting.at.plus(-(offset.seconds + offset.doubt)))
        places.setdefault(sighting.anchor, {}).setdefault(node, []).append(moved)


def offset_at_line(offsets: Sequence[ClockError], seq: int) -> ClockError:
    """Return the offset that applied when line `seq` was written."""
    return offsets[max(0, bisect_right(offsets, seq, key=lambda offset: offset.seq) - 1)]


def _differences(seen: Iterable[SharedLine], places: _Places) -> Iterator[ClockDifference]:
    """Compare each anchor line of a node with the lines of up to three nodes that are on the common clock."""
    for sighting in seen:
        witnesses = list(places.get(sighting.anchor, {}).items())[:3]
        others = tuple((node, other) for node, seen_there in witnesses for other in seen_there)
        if others:
            yield ClockDifference(sighting, tuple(sighting.at.seconds_since(other.at) for _, other in others), others)


def find_agreement(measured: Sequence[ClockDifference]) -> AgreedDifference | None:
    """Return the clock difference that most measurements agree on. In a tie, the smallest difference wins.

    The result is None unless a majority of the measurements, from at least two anchors, agree.

    Each measurement compares the times at which nodes logged one shared event (an anchor). A difference under
    `NOTICED_S` is too small to correct, and is returned as 0 with the measured value in `doubt`.
    """
    agreeing = _largest_agreeing_group(measured)
    used = tuple(measured[index] for index in sorted({index for _, index in agreeing}))
    if len({each.sighting.anchor for each in used}) < AGREEING or 2 * len(used) <= len(measured):
        return None
    highest, _ = agreeing[-1]
    # A measurement can have several candidate values. The one nearest to the center of the window is used.
    values = [min(each.seconds, key=lambda value: abs(value - highest + AGREE_S / 2)) for each in used]
    middle = median(values)
    spread = max(median(abs(value - middle) for value in values), 0.5)
    times = [each.sighting.at.us for each in used]
    # The same round can occur twice, hours apart. A difference that large therefore needs anchors from two times.
    is_single_round = max(times) - min(times) < 5 * SECOND
    if abs(middle) > 2 * HOUR // SECOND and is_single_round:
        return None
    if abs(middle) >= NOTICED_S:
        return AgreedDifference(middle, spread, used)
    doubt = middle if abs(middle) >= 0.05 else 0.0  # Even with NTP, the lines of one round are up to 50 ms apart.
    return AgreedDifference(0.0, spread + abs(doubt), used, doubt)


def _largest_agreeing_group(measured: Sequence[ClockDifference]) -> list[tuple[float, int]]:
    """Slide a window of `AGREE_S` seconds over all differences, and return the one with the most measurements.

    The result holds each difference in the window, in ascending order, with the index of its measurement.
    """
    differences = sorted((seconds, index) for index, each in enumerate(measured) for seconds in each.seconds)
    best_rank, best_window = (0, 0.0), slice(0, 1)
    in_window: Counter[int] = Counter()
    first = 0
    for last, (seconds, index) in enumerate(differences):
        in_window[index] += 1
        while differences[first][0] < seconds - AGREE_S:
            _, leaving = differences[first]
            in_window[leaving] -= 1
            if not in_window[leaving]:
                del in_window[leaving]
            first += 1
        rank = (len(in_window), -abs(seconds))
        if rank > best_rank:
            best_rank, best_window = rank, slice(first, last + 1)
    return differences[best_window]


def _error_shown_by(used: Sequence[ClockDifference], examples: Iterable[ClockDifference]) -> ClockError:
    """Return an offset of 0 that carries the evidence of these measurements. The caller fills in the values."""
    against = tuple(dict.fromkeys(each.others[0][0] for each in used))
    lines = tuple(line for each in examples for line in each.sighting.evidence)
    kinds = Counter(each.sighting.kind for each in used)
    return NO_ERROR._replace(anchors=len(used), against=against, evidence=lines, kinds=tuple(sorted(kinds.items())))


def _offsets_by_drift(
    measured: Sequence[ClockDifference], line: Sequence[Event], eras: Sequence[ClockEra]
) -> tuple[ClockError, ...]:
    """Describe a clock that drifts at a constant rate as a series of fixed offsets, one for each second of drift.

    `measured` compares the node's clock with other nodes, and `line` holds its events in written order. Each offset
    applies from its first event on. The result is empty if the clock was stepped, if there are too few reliable
    measurements, or if they show no constant drift.
    """
    reliable = [each for each in measured if each.is_sure]
    if any(era.step is not None for era in eras) or len(reliable) < AGREEING or _seconds_apart(reliable) < AGREE_S:
        return ()
    drift = find_drift([(each.sighting.at.us, median(each.seconds)) for each in reliable])
    if drift is None:
        return ()
    template = _error_shown_by(reliable, (reliable[0], reliable[-1]))._replace(
        error=drift.error, drift=drift.rate * 3600
    )
    ahead = ((drift.seconds_at(event.at), event) for event in line if event.at is not None)
    offsets = []
    for _, group in groupby(ahead, key=lambda each: round(each[0] / PIECE_S)):
        piece = list(group)
        seconds, first = piece[0]
        offsets.append(template._replace(seq=first.seq, start=first.at, seconds=seconds, events=len(piece)))
    return tuple(offsets)


def _differences_by_era(
    eras: tuple[ClockEra, ...], measured: Sequence[ClockDifference]
) -> tuple[list[tuple[ClockEra, AgreedDifference | None]], tuple[ClockStep, ...]]:
    """Return each era with the difference that its anchors prove, and the steps that only the anchors reveal.

    An era is split at such a step. If all eras agree with one overall difference, they are returned as one.

    An era is a period in which a node's clock ran without a boot or a clock step. An anchor is an event that several
    nodes logged at the same moment, such as a new corosync membership. If the measured difference changes within an
    era, the clock was stepped there without a log message.
    """
    measured_by_era = group_by_key(
        (max(0, bisect_right(eras, each.sighting.seq, key=lambda era: era.seq) - 1), each) for each in measured
    )
    parts: list[tuple[ClockEra, AgreedDifference | None]] = []
    steps: list[ClockStep] = []
    for index, era in enumerate(eras):
        runs = _runs_of_equal_difference(measured_by_era[index])
        if len(runs) < 2:
            parts.append((era, find_agreement(measured_by_era[index])))
            continue
        parts.append((era._replace(events=len(runs[0])), find_agreement(runs[0])))
        for before, run in pairwise(runs):
            tail = before[-1].sighting
            head = run[0].sighting
            step_s = _middle_value(run) - _middle_value(before)
            steps.append(
                ClockStep(head.seq, tail.at, head.at, step_s, "other_nodes", tail.evidence + head.evidence, exact=False)
            )
            parts.append((ClockEra(head.seq, head.at, step_s, len(run)), find_agreement(run)))
    overall = find_agreement(measured)
    if overall is not None and _is_one_difference_enough(parts, overall):
        merged_era = eras[0]._replace(events=sum(era.events for era in eras))
        return [(merged_era, overall)], ()
    return parts, tuple(steps)


def _is_one_difference_enough(
    parts: Sequence[tuple[ClockEra, AgreedDifference | None]], whole: AgreedDifference
) -> bool:
    """Return whether one clock difference (`whole`) can replace those of the separate periods of a node's log.

    `parts` has each period with its measured difference, or None if it has none. Every measured difference must agree
    with `whole`. A clock step also needs a measurement on both sides, because it could otherwise hide a change.
    """
    for (_, before), (era, after) in pairwise(parts):
        if _step_of(era) and (before is None or after is None):
            return False
    return all(own is None or abs(own.seconds - whole.seconds) <= AGREE_S for _, own in parts)


def _runs_of_equal_difference(measured: Sequence[ClockDifference]) -> list[list[ClockDifference]]:
    """Split measurements of a clock difference into runs of consecutive ones with about the same value.

    Ambiguous measurements are ignored. A run shorter than 30 seconds is dropped, because its lines may merely have been
    logged late. The remaining neighbors are joined again unless they differ by enough for a clock step.
    """
    runs = _join_near([[each] for each in measured if each.is_sure], AGREE_S)
    return _join_near([run for run in runs if run[-1].sighting.at.us - run[0].sighting.at.us >= 30 * SECOND], _STEP_S)


def _join_near(runs: Iterable[list[ClockDifference]], apart: float) -> list[list[ClockDifference]]:
    """Join each run to the previous one if their median differences are at most `apart` seconds apart."""
    joined: list[list[ClockDifference]] = []
    last_values: list[float] = []  # The differences of the last run stay sorted, because it can grow very long.
    for run in runs:
        values = sorted(median(measurement.seconds) for measurement in run)
        if joined and abs(_median_of_sorted(values) - _median_of_sorted(last_values)) <= apart:
            joined[-1] += run
            for value in values:
                insort(last_values, value)
        else:
            joined.append(run)
            last_values = values
    return joined


def _median_of_sorted(ordered: Sequence[float]) -> float:
    """Return the median of the one or two values in the middle, so that a long list is not sorted again each time."""
    return median(ordered[(len(ordered) - 1) // 2 : len(ordered) // 2 + 1])


def _middle_value(measured: Sequence[ClockDifference]) -> float:
    """Return the typical clock difference of the measurements in seconds, as the median of their medians."""
    return median(median(each.seconds) for each in measured)


def _seconds_apart(measured: Sequence[ClockDifference]) -> float:
    """Return the range of the measured differences, using the smallest difference of each measurement."""
    nearest = [min(each.seconds, key=abs) for each in measured]
    return max(nearest) - min(nearest)


def _fill_offsets(parts: Sequence[tuple[ClockEra, AgreedDifference | None]]) -> tuple[ClockError, ...]:
    """Return the offset of every era, or nothing if no era has a proven difference.

    An era without its own difference uses that of the nearest era that has one (the later one in a tie), plus the steps
    between them.

    An era is a period in which a node's clock ran without a boot or a clock step. `parts` has each era with its
    measured difference from the other nodes, or None. An offset under `NOTICED_S` is too small to correct and becomes
    0.
    """
    proven = [(index, own) for index, (_, own) in enumerate(parts) if own is not None]
    cumulative_steps_s = list(accumulate(_step_of(era) for era, _ in parts))
    found: list[ClockError] = []
    for index, (era, _) in enumerate(parts) if proven else ():
        later = bisect_left(proven, index, key=lambda each: each[0])
        near = proven[max(0, later - 1) : later + 1]
        earlier_index, _ = near[0]
        later_index, _ = near[-1]
        source_index, own = near[0] if index - earlier_index < later_index - index else near[-1]
        steps_between_s = round(cumulative_steps_s[index] - cumulative_steps_s[source_index], 6)
        seconds = own.seconds + steps_between_s
        offset = _error_shown_by(own.used, own.used[:2])._replace(
            seq=era.seq,
            start=era.start,
            error=own.error,
            events=era.events,
            doubt=own.doubt,
            pairs=_example_pairs(own),
            stepped=steps_between_s,
        )
        found.append(offset._replace(seconds=0.0 if abs(seconds) < NOTICED_S else seconds))
    return tuple(found)


def _offsets_of_corrected_boots(eras: Sequence[ClockEra]) -> tuple[ClockError, ...]:
    """Return the offsets that a node's own time service proves, or nothing if there are none.

    If the clock was set forward soon after a boot, it was behind by that amount until then.

    An era is a period in which a node's clock ran without a boot or a clock step. The era from such a boot to the
    correction gets that (negative) offset, and all other eras get 0.
    """
    sizes = [*(era.step or 0.0 for era in eras), 0.0]
    # Such an era begins with a backward step that the next era's step cancels exactly (see `_falls_at_boots`).
    behind = [own if own == -following < 0 else 0.0 for own, following in pairwise(sizes)]
    if not any(behind):
        return ()
    return tuple(
        NO_ERROR._replace(seq=era.seq, start=era.start, seconds=seconds, events=era.events)
        for era, seconds in zip(eras, behind, strict=True)
    )


def _step_of(era: ClockEra) -> float:
    """Return the step at the start of an era, or 0 if it is so small that anchors still agree across it."""
    return era.step if era.step is not None and abs(era.step) > AGREE_S else 0.0


def _example_pairs(own: AgreedDifference) -> tuple[AnchorPair, ...]:
    """Return up to three pairs of log lines from which a reader can recompute a measured clock difference.

    The pairs are spread over all measurements. Each has this node's line for a shared event, and the line of another
    node whose distance in time is closest to the agreed difference.
    """
    found = []
    # The stride is a third of the anchors, rounded up.
    for each in own.used[:: max(1, -(-len(own.used) // 3))]:
        pairs = zip(each.seconds, each.others, strict=True)
        _, (node, other) = min(pairs, key=lambda pair: abs(pair[0] - own.seconds - own.doubt))
        if each.sighting.evidence and other.evidence:
            found.append(AnchorPair(each.sighting.kind, node, each.sighting.evidence[0], other.evidence[0]))
    return tuple(found)
