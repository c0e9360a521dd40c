"""Clocks that nobody sets: they run apart from the others by the same part of a second in every hour."""

from collections.abc import Iterable, Sequence
from itertools import combinations, pairwise
from typing import NamedTuple

from pveforensics.clocks.anchors import AGREE_S
from pveforensics.timebase import SECOND, Instant

_FASTEST = 0.001
"""A quartz that nobody disciplines is off by some 100 parts in a million, one of a guest by some more; beyond that it was set."""

PIECE_S = 1.0  # an offset holds for the lines over which the clock moved by no more than this against the others


class ClockDrift(NamedTuple):
    """A clock that is `seconds` ahead when it shows `at_us` itself, and by `rate` seconds more each second."""

    at_us: float
    seconds: float
    rate: float
    error: float

    def seconds_at(self, at: Instant) -> float:
        """How far ahead it is when it shows this."""
        return self.seconds + self.rate * (at.us - self.at_us) / SECOND


def find_drift(compared: Sequence[tuple[int, float]]) -> ClockDrift | None:
    """The drift on which all comparisons agree; each is what the clock showed (microseconds) and by how many seconds it was ahead."""
    rounds = _rounds(_within_reach(sorted(compared)))
    rounds = rounds[:: -(-len(rounds) // 60) or 1]
    # two moments can always be joined by a straight line: a step between them looks the same
    if len(rounds) < 3 or abs(rounds[-1][1] - rounds[0][1]) < AGREE_S:
        return None
    # where most of the difference comes between two neighbouring moments, the clock was rather set there
    if max(abs(later[1] - earlier[1]) for earlier, later in pairwise(rounds)) > 0.7 * abs(rounds[-1][1] - rounds[0][1]):
        return None
    rate = median(
        (later[1] - earlier[1]) * SECOND / (later[0] - earlier[0]) for earlier, later in combinations(rounds, 2)
    )
    middle = median(at for at, _ in rounds)
    seconds = median(ahead - rate * (at - middle) / SECOND for at, ahead in rounds)
    off_line = max(abs(ahead - seconds - rate * (at - middle) / SECOND) for at, ahead in rounds)
    return ClockDrift(middle, seconds, rate, off_line + PIECE_S) if abs(rate) <= _FASTEST and off_line <= 1.5 else None


def _within_reach(compared: Sequence[tuple[int, float]]) -> Sequence[tuple[int, float]]:
    """Without those that no quartz could have run apart by in the whole time: there two lines of different rounds were compared."""
    farthest = AGREE_S + _FASTEST * (compared[-1][0] - compared[0][0]) / SECOND
    middle = median(ahead for _, ahead in compared)
    return [each for each in compared if abs(each[1] - middle) <= farthest]


def _rounds(compared: Sequence[tuple[int, float]]) -> list[tuple[float, float]]:
    """What was compared within some minutes, as one."""
    rounds: list[list[tuple[int, float]]] = []
    for each in compared:
        if not rounds or each[0] - rounds[-1][0][0] > 600 * SECOND:
            rounds.append([])
        rounds[-1].append(each)
    return [(median(at for at, _ in together), median(ahead for _, ahead in together)) for together in rounds]


def median(values: Iterable[float]) -> float:
    """The middle one, or the mean of both; that of the library loads decimals and fractions too."""
    ordered = sorted(values)
    return (ordered[(len(ordered) - 1) // 2] + ordered[len(ordered) // 2]) / 2
