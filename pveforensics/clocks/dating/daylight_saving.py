"""Recognizes a change to or from daylight saving time in logs whose time zone has no known name."""

import datetime as dt
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.clocks.dating.file_stamps import is_local_time
from pveforensics.clocks.dating.years import StampYears
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import DAY, QUARTER, load_zone, offsets_at

COMMON_ZONES = ("WET", "CET", "EET", "EST5EDT", "CST6CDT", "MST7MDT", "PST8PDT", "Australia/Sydney", "Pacific/Auckland")
_ZONES = (
    *COMMON_ZONES,
    *("America/Anchorage", "America/Halifax", "America/St_Johns", "America/Santiago", "America/Havana"),
    *("America/Nuuk", "America/Adak", "America/Miquelon", "Atlantic/Azores", "Africa/Cairo", "Africa/Casablanca"),
    *("Asia/Jerusalem", "Asia/Beirut", "Australia/Adelaide", "Australia/Lord_Howe", "Pacific/Chatham"),
)
"""One zone for each combination of offsets and dates of change, with the common ones first."""


class ChangedHour(NamedTuple):
    """The local times that a zone repeats in the fall, or skips in the spring."""

    start: int
    end: int
    is_repeated: bool

    def contains(self, local: int) -> bool:
        """Return whether a local time is in this hour."""
        return self.start <= local < self.end


class SeasonalZone(NamedTuple):
    """A time zone with daylight saving time."""

    name: str
    rule: dt.tzinfo

    def has_offset(self, local: int, offset: int) -> bool:
        """Return whether its clocks showed a local time with this UTC offset."""
        first, second = offsets_at(self.rule, local // QUARTER)
        return first >= second and offset in (first, second)

    def changes_on(self, days: Iterable[int]) -> Iterator[ChangedHour]:
        """Yield the changes on these days since 1970."""
        for day in days:
            quarters = range(day * DAY // QUARTER, (day + 1) * DAY // QUARTER)
            before, after = offsets_at(self.rule, quarters.start)[0], offsets_at(self.rule, quarters.stop)[0]
            if before == after:
                continue
            if changed := [quarter for quarter in quarters if len(set(offsets_at(self.rule, quarter))) > 1]:
                yield ChangedHour(changed[0] * QUARTER, (changed[-1] + 1) * QUARTER, before > after)


def load_seasonal_zones() -> list[SeasonalZone]:
    """Return the zones that this machine knows."""
    return [SeasonalZone(name, rule) for name in _ZONES if (rule := load_zone(name))]


def zones_with_offsets(seen: Collection[tuple[int, int]]) -> list[SeasonalZone]:
    """Return the zones that fit all pairs of local time and UTC offset. Without any, a rare zone would be a guess."""
    if not seen:
        return [zone for zone in load_seasonal_zones() if zone.name in COMMON_ZONES]
    return [zone for zone in load_seasonal_zones() if all(zone.has_offset(*pair) for pair in seen)]


class LocalTimes:
    """The timestamps of one log that name no time zone."""

    def __init__(self, scan: ScannedLog, book: StampYears) -> None:
        runs = (run for run in scan.runs if is_local_time(run.first) and is_local_time(run.last))
        edges = ((book.at(run.first_line, run.first), book.at(run.last_line, run.last)) for run in runs)
        self._runs = [(first, last) for first, last in edges if first is not None and last is not None]
        self._days = sorted({day for first, last in self._runs for day in range(first // DAY, last // DAY + 1)})
        self._places = book.places

    def shows_repeated_hour(self, zone: SeasonalZone) -> bool:
        """Return whether the timestamps step back within an hour that a zone repeats."""
        return any(hour.is_repeated for hour in self.possible_changes(zone))

    def possible_changes(self, zone: SeasonalZone) -> Iterator[ChangedHour]:
        """Yield the changes of a zone at which the timestamps jump in the same way."""
        for hour in zone.changes_on(self._days):
            if self._steps_back_in(hour) if hour.is_repeated else self._may_skip(hour):
                yield hour

    def _steps_back_in(self, hour: ChangedHour) -> bool:
        return any(hour.start <= after < before < hour.end for (_, before), (after, _) in pairwise(self._runs))

    def _may_skip(self, hour: ChangedHour) -> bool:
        """Return whether no known line is in an hour. That proves no change, because the log can have been silent."""
        is_spanned = self._runs[0][0] < hour.start and hour.end <= self._runs[-1][1]
        return is_spanned and not any(map(hour.contains, filter(None, self._places)))


def find_zone_of_jump(logs: Sequence[LocalTimes], seen: Collection[tuple[int, int]]) -> SeasonalZone | None:
    """Return the only zone that has the offsets that were seen, and repeats the hour that one of the logs repeats."""
    fitting = [zone for zone in zones_with_offsets(seen) if any(log.shows_repeated_hour(zone) for log in logs)]
    return fitting[0] if len(fitting) == 1 else None
