"""Interprets the schedules of jobs."""

import functools
import itertools
import re
from bisect import bisect_right
from datetime import datetime, timedelta

from pveforensics.common.lazy_pattern import LazyPattern

DAY_S = 86_400.0
DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
NAMED_DAYS = {
    "daily": 1,
    "weekly": 7,
    "monthly": 31,
    "quarterly": 92,
    "semiannually": 184,
    "semi-annually": 184,
    "yearly": 366,
    "annually": 366,
}
"""The longest interval of each named schedule, in days."""

_NAMED_INTERVALS_S = {"minutely": 60.0, "hourly": 3600.0} | {name: days * DAY_S for name, days in NAMED_DAYS.items()}
_SHORTHANDS = {"minutely": "*:*", "hourly": "*:00", "daily": "0:00", "weekly": "mon 0:00"}
_PART = LazyPattern(r"(?P<first>\*|\d{1,2})(?:\.\.(?P<last>\d{1,2}))?(?:/(?P<step>\d{1,2}))?$", re.ASCII)
_DAY = LazyPattern(rf"({'|'.join(DAYS)})[a-z]*")
_MINUTES_PER_DAY = 24 * 60


@functools.lru_cache(maxsize=64)  # Hundreds of jobs share a few schedules.
def longest_interval(schedule: str) -> float | None:
    """Return the longest time between two runs of a schedule, in seconds.

    For example, `*/15` gives 900. Return None for a schedule that is not supported, such as one with a date.
    """
    parts = schedule.strip().lower().split()
    if len(parts) == 1 and parts[0] in _NAMED_INTERVALS_S:
        return _NAMED_INTERVALS_S[parts[0]]
    runs = _minutes_of_week(schedule)
    if not runs:
        return None
    runs += (runs[0] + 7 * _MINUTES_PER_DAY,)  # The last gap ends with the first run of the next week.
    return 60.0 * max(later - earlier for earlier, later in itertools.pairwise(runs))


def next_scheduled(schedule: str, after: datetime) -> datetime | None:
    """Return the first run of a schedule after a local time, or None if the schedule is not supported."""
    runs = _minutes_of_week(schedule)
    if not runs:
        return None
    monday = after.replace(hour=0, minute=0, second=0, microsecond=0) - timedelta(days=after.weekday())
    index = bisect_right(runs, (after - monday) // timedelta(minutes=1))
    weeks, index = divmod(index, len(runs))
    return monday + timedelta(weeks=weeks, minutes=runs[index])


@functools.lru_cache(maxsize=64)
def _minutes_of_week(schedule: str) -> tuple[int, ...]:
    """Return the sorted minutes after Monday midnight that a schedule selects, or none if it is not supported."""
    text = schedule.strip().lower()
    parts = _SHORTHANDS.get(text, text).replace("*-*-* ", "").split()
    days = set(range(7))
    if parts and parts[0][:3] in DAYS:
        numbered_days = _DAY.sub(lambda day: str(DAYS.index(day[1])), parts.pop(0).strip(","))
        days = _values(numbered_days, 7)
    minutes = _minutes_of_day(parts[0] if parts else "0:00")
    if not days or not minutes or len(parts) > 1:
        return ()
    return tuple(sorted(day * _MINUTES_PER_DAY + minute for day in days for minute in minutes))


def _minutes_of_day(time: str) -> list[int]:
    """Return the minutes after midnight that `hours:minutes` selects. A value without a colon selects minutes."""
    hours, minutes = time.split(":")[:2] if ":" in time else ("*", time)
    return [60 * hour + minute for hour, minute in itertools.product(_values(hours, 24), _values(minutes, 60))]


def _values(text: str, limit: int) -> set[int]:
    """Expand a schedule field such as `8..17,22`, `*/15` or `30/10` into numbers below `limit`.

    A range of weekdays such as `5..1` wraps around the end of the week. The result is empty if any part is invalid.
    """
    found: set[int] = set()
    for part in map(_PART.match, text.split(",")):
        numbers = _range_of_part(part, limit) if part else None
        if not numbers:
            return set()
        found |= {value % limit for value in numbers}
    return found


def _range_of_part(part: re.Match[str], limit: int) -> range | None:
    """Return the numbers of one part of a schedule field, such as `8..17`, or None if the part is invalid."""
    is_weekday_field = limit == 7  # Only a range of weekdays may run past the limit.
    first = 0 if part["first"] == "*" else int(part["first"])
    last = limit - 1 if part["step"] or part["first"] == "*" else first
    if part["last"]:
        last = int(part["last"])
    if last < first and is_weekday_field:
        last += 7
    step = int(part["step"] or 1)
    exceeds_limit = first >= limit or (last >= limit and not is_weekday_field)
    if first > last or exceeds_limit or step < 1:
        return None
    return range(first, last + 1, step)
