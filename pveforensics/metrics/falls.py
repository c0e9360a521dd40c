"""Finds the periods in which a rate fell. A fall dates an outage, but it looks the same when the users go home."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from statistics import fmean
from typing import NamedTuple

from pveforensics.metrics.rates import Rate, RateSeries
from pveforensics.metrics.samples import Quantity
from pveforensics.timebase import MINUTE, Instant, Meaning

MINUTES_BEFORE = 5
"""A fall is compared with this many minutes."""
SHORTEST_MINUTES = 3
_MINUTES_OF_RETURN = 2
"""A guest that boots without a network still sends some packets, but not for this long."""
_REMAINING_SHARE = 0.25
_STEADY_SHARE = 0.5
_LOWEST_LEVEL = 10
"""The ARP packets of an idle guest add up to fewer bytes per second than this."""
_LONGEST_PAUSE_US = 10 * MINUTE
"""What a guest did before a longer stop, or a longer gap in its samples, is no measure for the time afterward."""

Level = Callable[[Sequence[float]], float]
"""Returns the rate against which a fall is measured, given the mean of each earlier minute, or else zero."""


class Fall(NamedTuple):
    """The low rates from `first` to `last`. `usual` and `remaining` are the means before and during the fall."""

    quantity: Quantity
    usual: float
    remaining: float
    before: Rate
    first: Rate
    last: Rate
    returned: Rate | None

    @property
    def start(self) -> Instant:
        """When it began. An average gives only a bound, which is the one that leaves a bound for the duration."""
        if not self.first.sample.is_average:
            return self.first.start
        if self.returned:
            return self.before.start.meant_as(Meaning.LAST_LINE)
        return self.first.end.meant_as(Meaning.DETECTED)

    @property
    def end(self) -> Instant | None:
        """When the rate returned, or None if the samples do not show that."""
        if self.returned is None:
            return None
        return self.returned.end.meant_as(Meaning.DETECTED) if self.returned.sample.is_average else self.returned.end

    def began_between(self, first_us: int, last_us: int) -> bool:
        """Return whether it can have begun in a period. The last rate before it may already include a part of it."""
        return self.before.start.us <= last_us and first_us <= self.first.start.us + _part_of(self.first)

    def ended_between(self, first_us: int, last_us: int) -> bool:
        """Return whether the rate can have returned in a period."""
        if self.returned is None:
            return False
        return self.returned.start.us - _part_of(self.last) <= last_us and first_us <= self.returned.end.us


def _part_of(low: Rate) -> int:
    """Return for how many microseconds a low rate can still have been at the usual level."""
    return round(_REMAINING_SHARE * (low.end.us - low.start.us))


def steady_mean(minutes: Sequence[float]) -> float:
    """Return the mean of steady traffic. Bursts end all the time, so they have no level."""
    mean = fmean(minutes)
    return mean if min(minutes) >= _STEADY_SHARE * mean else 0.0


def find_falls(series: RateSeries, level_of: Level = steady_mean) -> Iterator[Fall]:
    """Yield each time that a rate stayed below a quarter of its level for three minutes or more."""
    position = 1
    while position < len(series.rates):
        limit = _limit_of_fall(series, position, level_of)
        if limit:
            stop = _find_return(series, position, limit)
            yield make_fall(series, position, stop)
            position = stop
        position += 1


def make_fall(series: RateSeries, first: int, stop: int) -> Fall:
    """Return the rates from position `first` up to position `stop` as a fall. Five minutes must precede them."""
    rates = series.rates
    usual = fmean(series.minutes_before(first - 1, MINUTES_BEFORE))
    returned = rates[stop] if stop < len(rates) else None
    remaining = series.mean_between(first, stop)
    return Fall(series.quantity, usual, remaining, rates[first - 1], rates[first], rates[stop - 1], returned)


def count_lulls(series: RateSeries, fall: Fall) -> int:
    """Return how often a rate was as low before a fall, for as long as a fall must last."""
    minutes = int(series.seconds_between(0, series.position_at(fall.before.start))) // 60
    runs = groupby(mean < _REMAINING_SHARE * fall.usual for mean in series.minutes_from(0, minutes))
    return sum(is_low and len(list(run)) >= SHORTEST_MINUTES for is_low, run in runs)


def _limit_of_fall(series: RateSeries, position: int, level_of: Level) -> float:
    """Return the rate below which a fall that begins at a position stays, or zero if none begins there."""
    previous, rate = series.rates[position - 1 : position + 1]
    if rate.value >= previous.value or rate.start.us - previous.end.us > _LONGEST_PAUSE_US:
        return 0.0
    before = series.minutes_before(position - 1, MINUTES_BEFORE)
    level = level_of(before) if before else 0.0
    limit = _REMAINING_SHARE * level
    if level < _LOWEST_LEVEL or rate.value >= limit:
        return 0.0
    during = series.minutes_from(position, SHORTEST_MINUTES)
    is_fall = len(during) == SHORTEST_MINUTES and during[0] < limit and fmean(during) < limit
    return limit if is_fall else 0.0


def _find_return(series: RateSeries, first: int, limit: float) -> int:
    """Return the position from which the rate stays above a limit, or the number of rates if it does not."""
    for position in range(first + 1, len(series.rates)):
        if series.rates[position].value < limit:
            continue
        # The samples may end within the first minute.
        minutes = series.minutes_from(position, _MINUTES_OF_RETURN) or [
            series.mean_between(position, len(series.rates))
        ]
        if min(minutes) >= limit:
            return position
    return len(series.rates)
