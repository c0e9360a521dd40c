"""Finds where the graph of a disk rose to its limit and stayed there."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby, pairwise
from statistics import fmean
from typing import NamedTuple

from pveforensics.metrics.samples import MetricSample, Quantity

_BLOCK = 4096
_STEADY_PERCENT = 0.02
"""The usage of a full disk hardly changes, because only deleted data makes room."""
_FEWEST_SAMPLES = 5
_REFILLED_WITHIN_S = 300
"""Space that is used up again this soon, as after a log rotation, was no relief."""
_LONGER_THAN_PAUSES = 3
"""A disk that grows in steps has stopped only if it rests this many times as long as before its last step."""
_REMAINING_WRITES = 0.5


class Plateau(NamedTuple):
    """The samples at the limit, those before them, and the first one with more free space."""

    before: Sequence[MetricSample]
    samples: Sequence[MetricSample]
    following: MetricSample | None

    @property
    def has_stopped_writer(self) -> bool:
        """Whether the writes fell, as far as they are known. A disk that is written as before has merely stopped growing."""
        # The rate of the first sample still belongs to the growth.
        before = _write_rates((*self.before[-_FEWEST_SAMPLES:], self.samples[0]))
        during = _write_rates(self.samples[1:])
        return not before or not during or fmean(during) <= _REMAINING_WRITES * fmean(before)


def usage_of(sample: MetricSample) -> float:
    """Return the used percentage of a disk, or 0 if it was not measured."""
    return sample.percent(Quantity.DISK_USED) or 0.0


def find_plateaus(samples: Sequence[MetricSample], is_at_limit: Callable[[MetricSample], bool]) -> Iterator[Plateau]:
    """Yield the plateaus in order of time. A disk that had always been at its level did not stop for lack of space."""
    for is_high, group in groupby(range(len(samples)), key=lambda position: is_at_limit(samples[position])):
        if not is_high:
            continue
        high = list(group)
        for first, last in _spans_at_ceiling(samples, high):
            start = _end_of_growth(samples, first, last)
            level = samples[start : last + 1]
            has_risen = start > 0 and usage_of(samples[start - 1]) < usage_of(level[0])
            if has_risen and len(level) >= _FEWEST_SAMPLES and _outlasts_pauses(level, samples[high[0] : start + 1]):
                yield Plateau(samples[:start], level, next(iter(samples[last + 1 : last + 2]), None))


def _spans_at_ceiling(samples: Sequence[MetricSample], high: Sequence[int]) -> list[tuple[int, int]]:
    """Return the first and last position of each period with the highest usage among these positions."""
    ceiling = max(usage_of(samples[position]) for position in high)
    spans: list[tuple[int, int]] = []
    for position in high:
        if usage_of(samples[position]) < ceiling - _STEADY_PERCENT:
            continue
        previous = spans[-1][1] if spans else None
        is_continued = previous is not None and (
            position == previous + 1 or samples[position].at.seconds_since(samples[previous].at) <= _REFILLED_WITHIN_S
        )
        spans.append((spans.pop()[0] if is_continued else position, position))
    return spans


def _end_of_growth(samples: Sequence[MetricSample], first: int, last: int) -> int:
    """Return the first position at the final level. On a large disk, hours of growth fit into the tolerance."""
    final = samples[max(first, last + 1 - _FEWEST_SAMPLES) : last + 1]
    is_growing = all(_used(earlier) <= _used(later) for earlier, later in pairwise(final))
    level = _used(final[-1]) if is_growing else min(map(_used, final))
    return next(position for position in range(first, last + 1) if _used(samples[position]) >= level - _BLOCK)


def _outlasts_pauses(level: Sequence[MetricSample], growth: Sequence[MetricSample]) -> bool:
    steps = [next(alike) for _, alike in groupby(growth, key=_used)]
    pauses_s = (later.start.seconds_since(earlier.at) - later.resolution_s for earlier, later in pairwise(steps))
    return level[-1].at.seconds_since(level[0].at) >= _LONGER_THAN_PAUSES * max(pauses_s, default=0)


def _used(sample: MetricSample) -> float:
    return sample.values[Quantity.DISK_USED]


def _write_rates(samples: Sequence[MetricSample]) -> list[float]:
    return [sample.values[Quantity.DISK_WRITE] for sample in samples if Quantity.DISK_WRITE in sample.values]
