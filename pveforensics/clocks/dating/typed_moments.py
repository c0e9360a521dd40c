"""Completes a typed time from the period and the time zone of the logs."""

import contextlib
import datetime as dt
import re
from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.clocks.dating.typed_times import TypedTime
from pveforensics.timebase import load_zone, parse_offset

_DAY = dt.timedelta(days=1)
_SOON = dt.timedelta(days=7)  # A date this shortly after the logs does not mean the year before.
_WESTERNMOST = dt.timedelta(hours=-11)
_LEAP_CYCLE_YEARS = 8
_DAYS_SEARCHED = 62  # Every day of the month occurs within this many days.


class UnknownZoneError(ValueError):
    """The text names a time zone that is neither the cluster's nor the same everywhere."""


class LoggedPeriod(NamedTuple):
    """The times of the first and the last log line. `zone` is None before the bundle has been read.

    `presents` are the times from which somebody may have counted `yesterday`, the likeliest first.
    """

    first: dt.datetime
    last: dt.datetime
    zone: dt.tzinfo | None
    presents: tuple[dt.datetime, ...] = ()

    def is_near(self, moment: dt.datetime) -> bool:
        """Return whether a time is within a day of the logs, so that the start of their first day counts."""
        return self.first - _DAY <= moment <= self.last + _DAY


def moment_of(typed: TypedTime, logs: LoggedPeriod) -> dt.datetime | None:
    """Return the moment in UTC that a reading stands for, or None if there is no such day.

    A missing day or year is the latest one that fits the logs. A day such as `yesterday` counts from the present if
    the logs have that time, and otherwise from their last line. Raises UnknownZoneError.
    """
    from_logs = _moment_until_last(typed, logs)
    if from_logs is None or not typed.has_relative_day:
        return from_logs
    counted = ((_moment_until_last(typed, logs._replace(last=present)), present) for present in logs.presents)
    near = [moment for moment, present in counted if moment and moment <= present and logs.is_near(moment)]
    length = dt.timedelta() if typed.has_clock else _DAY
    logged = [moment for moment in (*near, from_logs) if logs.first - length <= moment <= logs.last]
    # If the logs have neither time, they may just begin too late or end too early on the day that was meant.
    return next(iter(logged or near), from_logs)


def _moment_until_last(typed: TypedTime, logs: LoggedPeriod) -> dt.datetime | None:
    today = logs.last.astimezone(logs.zone or dt.UTC).date()
    if typed.days_back is not None:
        day: dt.date | None = today - typed.days_back * _DAY
    elif typed.month:
        day = _stated_day(typed, logs, today)
    else:
        day = next(_recent_days(typed, logs, today), None)
    is_day_certain = logs.zone is not None or typed.year is not None
    if day is None or (is_day_certain and typed.weekday not in (None, day.weekday())):
        return None
    return _on_day(typed, day, logs)


def _stated_day(typed: TypedTime, logs: LoggedPeriod, today: dt.date) -> dt.date | None:
    """Return the day of a reading that has a month."""
    years = [typed.year] if typed.year else range(today.year + 1, today.year - _LEAP_CYCLE_YEARS, -1)
    days = []
    for year in years:
        with contextlib.suppress(ValueError):  # Only leap years have 29 February.
            days.append(dt.date(year, typed.month or 1, typed.day or 1))
    logged = [day for day in days if day <= today and logs.is_near(_on_day(typed, day, logs))]
    recent = [day for day in days if day <= today + _SOON]
    return next(iter(logged or recent or days), None)


def _recent_days(typed: TypedTime, logs: LoggedPeriod, today: dt.date) -> Iterator[dt.date]:
    """Yield the days that fit a reading without a month, newest first."""
    # In the time zone that the text names, it may already be tomorrow.
    for back in range(1 if typed.is_before_today else -1, _DAYS_SEARCHED):
        day = today - back * _DAY
        fits = typed.day == day.day if typed.day else typed.weekday in (None, day.weekday())
        if fits and (typed.day == today.day or _on_day(typed, day, logs) <= logs.last):
            yield day


def _on_day(typed: TypedTime, day: dt.date, logs: LoggedPeriod) -> dt.datetime:
    """Return the typed time of day on one day, in UTC."""
    local = dt.datetime.combine(day, typed.time, logs.zone or dt.UTC)
    # The cluster's own zone comes first, because an abbreviation such as IST names several. It also tells the two
    # occurrences of the hour apart in which daylight saving time ends.
    for own in (local, local.replace(fold=1)):
        in_utc = own.astimezone(dt.UTC)
        has_zone = typed.zone in ("", (own.tzname() or "").upper())
        if has_zone and typed.utc_time in (None, dt.time(in_utc.hour, in_utc.minute)):
            return in_utc
    return local.replace(tzinfo=_stated_zone(typed, logs)).astimezone(dt.UTC)


def _stated_zone(typed: TypedTime, logs: LoggedPeriod) -> dt.tzinfo:
    """Return the time zone of a reading that is not in the cluster's local time."""
    if typed.utc_time is not None:
        ahead = dt.timedelta(
            hours=typed.time.hour - typed.utc_time.hour, minutes=typed.time.minute - typed.utc_time.minute
        )
        return dt.timezone((ahead - _WESTERNMOST) % _DAY + _WESTERNMOST)
    offset_us = parse_offset(re.sub(r"^([+-])(?=\d(?::?\d\d)?$)", r"\g<1>0", typed.zone))
    if offset_us is not None:
        return dt.timezone(dt.timedelta(microseconds=offset_us))
    if named := load_zone(typed.zone):
        return named
    if logs.zone is None and typed.zone.isalpha():
        return dt.UTC  # It may turn out to be the abbreviation of the cluster's zone.
    for month in (1, 7):
        season = dt.datetime(logs.last.year, month, 1, tzinfo=logs.zone)
        if season.tzname() == typed.zone:
            return dt.timezone(season.utcoffset() or dt.timedelta())
    raise UnknownZoneError(typed.zone)
