"""Detects unsynchronized clocks, which drift away from the other nodes at a constant rate."""

from collections.abc import Sequence
from itertools import combinations, pairwise
from statistics import median
from typing import NamedTuple

from pveforensics.clocks.anchors import AGREE_S
from pveforensics.timebase import MINUTE, SECOND, Instant

_FASTEST = 0.001
"""The highest rate that counts as drift. A clock that moves faster was set.

An undisciplined quartz oscillator is off by a few hundred parts per million, and the clock of a VM by somewhat more.
"""

PIECE_S = 1.0  # One offset applies until the clock has drifted by this many seconds.


class ClockDrift(NamedTuple):
    """A clock that is `seconds` ahead when it shows `at_us`, and that gains `rate` seconds per second."""

    at_us: float
    seconds: float
    rate: float
    error: float

    def seconds_at(self, at: Instant) -> float:
        """Return how many seconds the clock is ahead when it shows the given time."""
        return self.seconds + self.rate * (at.us - self.at_us) / SECOND


class _OffsetSample(NamedTuple):
    """By how many seconds a clock was ahead when it showed `at_us`."""

    at_us: float
    ahead: float


def find_drift(compared: Sequence[tuple[int, float]]) -> ClockDrift | None:
    """Return the constant drift that explains all comparisons, or None.

    Each comparison is the time that the clock showed (in microseconds) and the seconds by which it was ahead. The line
    is fitted by the median of all pairwise slopes, which tolerates outliers.
    """
    samples = _ten_minute_samples(_without_outliers(sorted(compared)))
    samples = samples[:: -(-len(samples) // 60) or 1]  # At most 60 samples are used.
    # Any two points are on a straight line, so they cannot distinguish a drift from a step.
    if len(samples) < 3:
        return None
    total = abs(samples[-1].ahead - samples[0].ahead)
    largest_change = max(abs(later.ahead - earlier.ahead) for earlier, later in pairwise(samples))
    # If most of the difference arises between two neighboring samples, the clock was probably set there.
    if total < AGREE_S or largest_change > 0.7 * total:
        return None
    rate = median(
        (later.ahead - earlier.ahead) * SECOND / (later.at_us - earlier.at_us)
        for earlier, later in combinations(samples, 2)
    )
    middle = median(sample.at_us for sample in samples)
    seconds = median(ahead - rate * (at - middle) / SECOND for at, ahead in samples)
    residual = max(abs(ahead - seconds - rate * (at - middle) / SECOND) for at, ahead in samples)
    # The fit is rejected if the rate is too high for a drift, or if a sample is over 1.5 seconds off the line.
    return ClockDrift(middle, seconds, rate, residual + PIECE_S) if abs(rate) <= _FASTEST and residual <= 1.5 else None


def _without_outliers(compared: Sequence[tuple[int, float]]) -> Sequence[tuple[int, float]]:
    """Drop the comparisons whose offset is farther from the median than any drift could explain.

    Each comparison is a time in microseconds and the seconds by which the clock was ahead, sorted by time. An outlier
    comes from pairing log lines that belong to different occurrences of an event.
    """
    farthest = AGREE_S + _FASTEST * (compared[-1][0] - compared[0][0]) / SECOND
    middle = median(ahead for _, ahead in compared)
    return [each for each in compared if abs(each[1] - middle) <= farthest]


def _ten_minute_samples(compared: Sequence[tuple[int, float]]) -> list[_OffsetSample]:
    """Combine the comparisons within each ten minutes into one sample, using their medians."""
    groups: list[list[_OffsetSample]] = []
    for at_us, ahead in compared:
        if not groups or at_us - groups[-1][0].at_us > 10 * MINUTE:
            groups.append([])
        groups[-1].append(_OffsetSample(at_us, ahead))
    return [_median_sample(group) for group in groups]


def _median_sample(samples: Sequence[_OffsetSample]) -> _OffsetSample:
    """Return a sample with the median time and the median offset of the given ones."""
    at_us = median(sample.at_us for sample in samples)
    ahead = median(sample.ahead for sample in samples)
    return _OffsetSample(at_us, ahead)
