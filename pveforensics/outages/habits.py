"""Finds the failures that recur at the same hours on consecutive days, like a backup server that sleeps."""

from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.span_index import SpanIndex
from pveforensics.model import Finding
from pveforensics.timebase import DAY, HOUR, MINUTE

_SAME_HOUR_US = HOUR + MINUTE
"""A schedule moves by this much with daylight saving time, as seen by a poll."""
_LONG_US = 15 * MINUTE


class SeenPeriod(NamedTuple):
    """The logged part of a failure. The edge of a log or of a boot can hide its start or its end."""

    failure: Finding
    start_us: int
    length_us: int
    is_start_hidden: bool
    is_end_hidden: bool

    @property
    def end_us(self) -> int:
        """When it was last seen."""
        return self.start_us + self.length_us

    @property
    def is_long(self) -> bool:
        """Whether it lasted for 15 minutes."""
        return self.length_us >= _LONG_US


def find_habitual(periods: Sequence[SeenPeriod]) -> list[Finding]:
    """Return the failures of one subject that lie within its usual hours."""
    starts_us = sorted(period.start_us for period in periods)
    if all(later - earlier < _LONG_US for earlier, later in pairwise(starts_us)):
        return []  # What fails around the clock has no usual hours.
    by_time = SpanIndex(periods, lambda period: (period.start_us, period.end_us))
    daily = []
    for period in periods:
        next_us = period.start_us + DAY
        near = by_time.touching(next_us - _SAME_HOUR_US, next_us + _SAME_HOUR_US)
        if repeat := next((later for later in near if _is_repeated_by(period, later)), None):
            daily.append(repeat if period.is_start_hidden else period)
    # Equal hours are kept once, because a long log of many nodes has thousands of periods.
    usual = {(period.start_us % DAY // _LONG_US, period.length_us // _LONG_US): period for period in daily}
    return [period.failure for period in periods if any(_is_within(period, hours) for hours in usual.values())]


def _is_repeated_by(period: SeenPeriod, later: SeenPeriod) -> bool:
    """Return whether the next day has the same edges. One of them may be hidden."""
    start_shift_us = later.start_us - period.start_us - DAY
    end_shift_us = later.end_us - period.end_us - DAY
    ends_alike = abs(end_shift_us) <= _SAME_HOUR_US
    if abs(start_shift_us) <= _SAME_HOUR_US:
        return ends_alike or (later.is_end_hidden and end_shift_us < 0)
    return ends_alike and period.is_start_hidden and not later.is_end_hidden


def _is_within(period: SeenPeriod, hours: SeenPeriod) -> bool:
    """Return whether a period lies within the hours of one on any day, and is not clearly longer."""
    offset_us = (period.start_us - hours.start_us + _SAME_HOUR_US) % DAY - _SAME_HOUR_US
    ends_in_time = offset_us + period.length_us <= hours.length_us + _SAME_HOUR_US
    return ends_in_time and period.length_us < 2 * hours.length_us + _LONG_US
