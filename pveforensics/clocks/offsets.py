"""How far each node's clock runs from the common one: the difference on which most of its anchors agree, era by era."""

from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import accumulate, combinations, groupby, pairwise
from typing import NamedTuple

from pveforensics.clocks.anchors import AGREE_S, SharedLine, find_shared_lines
from pveforensics.clocks.drift import PIECE_S, find_drift, median
from pveforensics.clocks.eras import ClockEra, ClockStep
from pveforensics.grouping import group_by_key
from pveforensics.model import AnchorPair, Event, Evidence
from pveforensics.timebase import SECOND, Instant

NOTICED_S = 3.0  # an offset below this is within what a round of token and consensus spreads, and shifts nothing
AGREEING = 2
"""Anchors needed. One alone may be a ring id that was formed twice."""
_STEP_S = 10.0


class ClockError(NamedTuple):
    """How far a node's clock runs ahead of the common one from a line on (seconds), how sure that is, and what shows it."""

    seq: int
    start: Instant | None
    seconds: float
    error: float
    anchors: int
    events: int
    against: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()
    doubt: float = (
        0.0  # a difference too small to shift by, signed as `seconds`: it widens the error of every moment of the node
    )
    kinds: tuple[tuple[str, int], ...] = ()  # the anchors, counted by kind
    pairs: tuple[AnchorPair, ...] = ()  # lines to redo the sum from
    stepped: float = 0.0  # what steps since those lines added
    drift: float = (
        0.0  # by how much more it runs ahead each hour, if nobody sets it; its offsets then follow each other closely
    )


NO_ERROR = ClockError(0, None, 0.0, 0.0, 0, 0)


class CommonClock(NamedTuple):
    """The offsets by node and era, the node that they are counted from, steps that only the others' anchors show, and notes."""

    offsets: Mapping[str, tuple[ClockError, ...]]
    reference: str
    steps: Mapping[str, tuple[ClockStep, ...]]
    notes: tuple[str, ...]


class ClockDifference(NamedTuple):
    """A sighting with those of its anchor elsewhere, put on the common clock; `seconds` is by how much it is ahead of each."""

    sighting: SharedLine
    seconds: tuple[float, ...]
    others: tuple[tuple[str, SharedLine], ...]

    @property
    def is_sure(self) -> bool:
        """False for an anchor that came twice: it cannot tell where a step was."""
        return max(self.seconds) - min(self.seconds) <= AGREE_S


_Places = dict[str, dict[str, list[SharedLine]]]  # by anchor and node, its sightings on the common clock


class AgreedDifference(NamedTuple):
    """A difference on which most anchors agree; one too small to shift by is 0 and stands in `doubt`."""

    seconds: float
    error: float
    used: tuple[ClockDifference, ...]
    doubt: float = 0.0


def find_common_clock(
    by_node: Mapping[str, Sequence[Event]], eras: Mapping[str, tuple[ClockEra, ...]], zoned: Iterable[str]
) -> CommonClock:
    """The offsets of all nodes that share enough anchors. `zoned` are the nodes whose zone is known."""
    seen = {node: found for node, found in find_shared_lines(by_node).items() if found}
    reference = _reference(
        seen, frozenset(zoned), frozenset(node for node in eras if all(era.step is None for era in eras[node]))
    )
    offsets = {node: own for node, each in eras.items() if (own := _offsets_of_boots_put_right(each))}
    if not reference:
        return CommonClock(offsets, "", {}, ())
    offsets.setdefault(reference, (NO_ERROR,))
    steps: dict[str, tuple[ClockStep, ...]] = {}
    notes: list[str] = []
    waiting = set(seen) - {reference}
    places: _Places = {}
    _add_shared_lines(places, reference, seen[reference], offsets[reference])
    while waiting:
        node = min(waiting, key=lambda name: (-sum(each.anchor in places for each in seen[name]), name))
        waiting.remove(node)
        measured = tuple(_differences(seen[node], places))
        known = _offsets_by_drift(measured, by_node[node], eras[node])
        found: tuple[ClockStep, ...] = ()
        if not known:
            parts, found = _differences_by_era(eras[node], measured)
            known = _fill_offsets(parts)
        if known:
            offsets[node], steps[node] = known, found
            _add_shared_lines(places, node, seen[node], known)
        elif len(measured) >= 2 * AGREEING and (apart := _seconds_apart(measured)) > _STEP_S:
            notes.append(
                f"The clock offset of {node} is unknown, because events shared with other nodes differ by up to {apart:.0f} s"
            )
    return CommonClock(offsets, reference, steps, tuple(notes))


def _reference(seen: Mapping[str, tuple[SharedLine, ...]], zoned: frozenset[str], steady: frozenset[str]) -> str:
    """The node with whose clock most others agree; among equals one that never stepped, whose zone is known, with most anchors, first by name."""
    agreeing: Counter[str] = Counter()
    apart: dict[str, float] = defaultdict(float)
    shares: set[str] = set()
    for node, other in combinations(sorted(seen), 2):
        places: _Places = {}
        _add_shared_lines(places, other, seen[other], (NO_ERROR,))
        measured = tuple(_differences(seen[node], places))
        if len(measured) >= AGREEING:
            shares |= {node, other}
        whole = find_agreement(measured)
        if whole is not None and abs(whole.seconds) < NOTICED_S:
            for each in (node, other):
                agreeing[each] += 1
                apart[each] += abs(whole.doubt)
    ranks = {
        each: (-agreeing[each], each not in steady, each not in zoned, round(apart[each], 1), -len(seen[each]), each)
        for each in shares
    }
    return min(shares, key=lambda node: ranks[node], default="")


def _add_shared_lines(places: _Places, node: str, seen: Iterable[SharedLine], offsets: Sequence[ClockError]) -> None:
    """Enter a node's sightings, on the common clock, among those that others are compared with."""
    for sighting in seen:
        offset = offset_at_line(offsets, sighting.seq)
        moved = sighting._replace(at=sighting.at.plus(-(offset.seconds + offset.doubt)))
        places.setdefault(sighting.anchor, {}).setdefault(node, []).append(moved)


def offset_at_line(offsets: Sequence[ClockError], seq: int) -> ClockError:
    """The offset that held when a line was written."""
    return offsets[max(0, bisect_right(offsets, seq, key=lambda offset: offset.seq) - 1)]


def _differences(seen: Iterable[SharedLine], places: _Places) -> Iterator[ClockDifference]:
    for sighting in seen:
        witnesses = list(places.get(sighting.anchor, {}).items())[:3]
        others = tuple((node, other) for node, seen_there in witnesses for other in seen_there)
        if others:
            yield ClockDifference(sighting, tuple(sighting.at.seconds_since(other.at) for _, other in others), others)


def find_agreement(measured: Sequence[ClockDifference]) -> AgreedDifference | None:
    """The difference on which most sightings agree, the smallest among equals; None if fewer than two or not most of them do."""
    marks = sorted((seconds, index) for index, each in enumerate(measured) for seconds in each.seconds)
    best, window, first = (0, 0.0), (0, 0), 0
    inside: Counter[int] = Counter()
    for last, (seconds, index) in enumerate(marks):
        inside[index] += 1
        while marks[first][0] < seconds - AGREE_S:
            inside[marks[first][1]] -= 1
            if not inside[marks[first][1]]:
                del inside[marks[first][1]]
            first += 1
        if (len(inside), -abs(seconds)) > best:
            best, window = (len(inside), -abs(seconds)), (first, last)
    agreeing = marks[window[0] : window[1] + 1]
    used = tuple(measured[index] for index in sorted({index for _, index in agreeing}))
    if len({each.sighting.anchor for each in used}) < AGREEING or 2 * len(used) <= len(measured):
        return None
    values = [min(each.seconds, key=lambda value: abs(value - agreeing[-1][0] + AGREE_S / 2)) for each in used]
    middle = median(values)
    spread = max(median(abs(value - middle) for value in values), 0.5)
    moments = [each.sighting.at.us for each in used]
    # the same round may have come twice, hours apart: so great a difference needs anchors of two moments
    if abs(middle) > 7200 and max(moments) - min(moments) < 5 * SECOND:
        return None
    if abs(middle) >= NOTICED_S:
        return AgreedDifference(middle, spread, used)
    doubt = middle if abs(middle) >= 0.05 else 0.0  # so close lines of one round come on clocks that NTP keeps
    return AgreedDifference(0.0, spread + abs(doubt), used, doubt)


def _error_shown_by(used: Sequence[ClockDifference], examples: Iterable[ClockDifference]) -> ClockError:
    """An error of 0 with what shows it."""
    against = tuple(dict.fromkeys(each.others[0][0] for each in used))
    lines = tuple(line for each in examples for line in each.sighting.evidence)
    kinds = Counter(each.sighting.kind for each in used)
    return NO_ERROR._replace(anchors=len(used), against=against, evidence=lines, kinds=tuple(sorted(kinds.items())))


def _offsets_by_drift(
    measured: Sequence[ClockDifference], line: Sequence[Event], eras: Sequence[ClockEra]
) -> tuple[ClockError, ...]:
    """An offset for every second that a clock ran apart, if it drifts; nothing for one that steps or keeps its distance."""
    sure = [each for each in measured if each.is_sure]
    if any(era.step is not None for era in eras) or len(sure) < AGREEING or _seconds_apart(sure) < AGREE_S:
        return ()
    drift = find_drift([(each.sighting.at.us, median(each.seconds)) for each in sure])
    if drift is None:
        return ()
    shown = _error_shown_by(sure, (sure[0], sure[-1]))._replace(error=drift.error, drift=drift.rate * 3600)
    ahead = ((drift.seconds_at(event.at), event) for event in line if event.at is not None)
    pieces = (list(piece) for _, piece in groupby(ahead, key=lambda each: round(each[0] / PIECE_S)))
    return tuple(
        shown._replace(seq=piece[0][1].seq, start=piece[0][1].at, seconds=piece[0][0], events=len(piece))
        for piece in pieces
    )


def _differences_by_era(
    eras: tuple[ClockEra, ...], measured: Sequence[ClockDifference]
) -> tuple[list[tuple[ClockEra, AgreedDifference | None]], tuple[ClockStep, ...]]:
    """Each era with the difference that its own anchors prove; eras are parted where the others' anchors show a step in them."""
    inside = group_by_key(
        (max(0, bisect_right(eras, each.sighting.seq, key=lambda era: era.seq) - 1), each) for each in measured
    )
    parts: list[tuple[ClockEra, AgreedDifference | None]] = []
    steps: list[ClockStep] = []
    for index, era in enumerate(eras):
        runs = _runs(inside[index])
        if len(runs) < 2:
            parts.append((era, find_agreement(inside[index])))
            continue
        parts.append((era._replace(events=len(runs[0])), find_agreement(runs[0])))
        for before, run in pairwise(runs):
            tail, head, size = before[-1].sighting, run[0].sighting, _middle_value(run) - _middle_value(before)
            steps.append(
                ClockStep(head.seq, tail.at, head.at, size, "other_nodes", tail.evidence + head.evidence, exact=False)
            )
            parts.append((ClockEra(head.seq, head.at, size, len(run)), find_agreement(run)))
    unproven = any(_step_of(era) and None in (own, before) for (_, before), (era, own) in pairwise(parts))
    whole = find_agreement(measured)
    if (
        whole is not None
        and not unproven
        and all(own is None or abs(own.seconds - whole.seconds) <= AGREE_S for _, own in parts)
    ):
        return [(eras[0]._replace(events=sum(era.events for era in eras)), whole)], ()
    return parts, tuple(steps)


def _runs(measured: Sequence[ClockDifference]) -> list[list[ClockDifference]]:
    """Stretches of an era in which the anchors agree, if there are several and each is long enough to be no late line."""
    runs = _join_near([[each] for each in measured if each.is_sure], AGREE_S)
    return _join_near([run for run in runs if run[-1].sighting.at.us - run[0].sighting.at.us >= 30 * SECOND], _STEP_S)


def _join_near(runs: Iterable[list[ClockDifference]], apart: float) -> list[list[ClockDifference]]:
    """Runs whose differences are no further apart than that from those of the run before become one with it."""
    joined: list[list[ClockDifference]] = []
    for run in runs:
        if joined and abs(_middle_value(run) - _middle_value(joined[-1])) <= apart:
            joined[-1] += run
        else:
            joined.append(run)
    return joined


def _middle_value(measured: Sequence[ClockDifference]) -> float:
    return median(median(each.seconds) for each in measured)


def _seconds_apart(measured: Sequence[ClockDifference]) -> float:
    nearest = [min(each.seconds, key=abs) for each in measured]
    return max(nearest) - min(nearest)


def _fill_offsets(parts: Sequence[tuple[ClockEra, AgreedDifference | None]]) -> tuple[ClockError, ...]:
    """The offset of every era: its own, else that of the nearest proven one (the later of two) and the steps between them."""
    proven = [(index, own) for index, (_, own) in enumerate(parts) if own is not None]
    stepped = list(accumulate(_step_of(era) for era, _ in parts))
    found: list[ClockError] = []
    for index, (era, _) in enumerate(parts) if proven else ():
        later = bisect_left(proven, index, key=lambda each: each[0])
        near = proven[max(0, later - 1) : later + 1]
        source, own = near[0] if index - near[0][0] < near[-1][0] - index else near[-1]
        moved = round(stepped[index] - stepped[source], 6)
        seconds = own.seconds + moved
        shown = _error_shown_by(own.used, own.used[:2])._replace(
            seq=era.seq,
            start=era.start,
            error=own.error,
            events=era.events,
            doubt=own.doubt,
            pairs=_example_pairs(own),
            stepped=moved,
        )
        found.append(shown._replace(seconds=0.0 if abs(seconds) < NOTICED_S else seconds))
    return tuple(found)


def _offsets_of_boots_put_right(eras: Sequence[ClockEra]) -> tuple[ClockError, ...]:
    """What a node's own time service proves: a boot ran as far behind as it was set forward soon after; empty if there is none."""
    sizes = [*(era.step or 0.0 for era in eras), 0.0]
    behind = [own if own == -following < 0 else 0.0 for own, following in pairwise(sizes)]
    if not any(behind):
        return ()
    return tuple(
        NO_ERROR._replace(seq=era.seq, start=era.start, seconds=seconds, events=era.events)
        for era, seconds in zip(eras, behind, strict=True)
    )


def _step_of(era: ClockEra) -> float:
    """The step at the beginning of an era, if it is one that anchors would not agree across."""
    return era.step if era.step is not None and abs(era.step) > AGREE_S else 0.0


def _example_pairs(own: AgreedDifference) -> tuple[AnchorPair, ...]:
    """Some of the anchors, spread over the era, each with this node's line and the one elsewhere that agrees best."""
    found = []
    for each in own.used[:: max(1, -(-len(own.used) // 3))]:
        pairs = zip(each.seconds, each.others, strict=True)
        _, (node, other) = min(pairs, key=lambda pair: abs(pair[0] - own.seconds - own.doubt))
        if each.sighting.evidence and other.evidence:
            found.append(AnchorPair(each.sighting.kind, node, each.sighting.evidence[0], other.evidence[0]))
    return tuple(found)
