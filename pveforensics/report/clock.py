"""Writes the times of one report: in one time zone, with the date wherever the day differs from the report's own."""

import copy
import datetime
from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.incidents.durations import word_edge
from pveforensics.model import WallClock
from pveforensics.model.wording import (
    MONTHS,
    WEEKDAYS,
    date_words,
    is_in_repeated_hour,
    local_time,
    zone_words,
)
from pveforensics.report.phrases import known_times, stamp_words, time_us
from pveforensics.timebase import DAY, Instant


class ReportClock:
    """The local time of a report. The header shows the date of `day`, and `span` is the period of the logs.

    `incident` holds the times of the leading incident.
    """

    def __init__(
        self, wall: WallClock, day: int | None, span: tuple[int, int] | None = None, incident: Sequence[int] = ()
    ) -> None:
        self._incident = incident
        self.wall = wall
        self.day = day
        self.span = span
        self.is_rounded = False
        """Whether times are written without their seconds."""
        self._dates_every_time = False
        self._undated_day = day
        self._local_times: dict[int, datetime.datetime] = {}
        self._zone_names: dict[int, str] = {}
        self.is_utc = wall.zone == "UTC"
        self.utc: ReportClock = self if self.is_utc else ReportClock(WallClock(), day, span)

    def for_list(self, times: Iterable[int | None]) -> "ReportClock":
        """Return the clock for a list of times. If any of them needs a date, it writes the date for all.

        Otherwise, a time on the day of the report would seem to belong to the date of the row above it.
        """
        known = [us for us in times if us is not None]
        clock = copy.copy(self)
        clock._dates_every_time = any(map(self.date_if_different, known))  # noqa: SLF001 - a copy of this object
        clock.utc = clock if self.is_utc else self.utc.for_list(known)
        return clock

    def with_dates(self) -> "ReportClock":
        """Return the clock for times that are usually of other days, such as those of earlier backups."""
        clock = copy.copy(self)
        clock._dates_every_time = True  # noqa: SLF001 - a copy of this object
        clock.utc = clock if self.is_utc else self.utc.with_dates()
        return clock

    def with_rounding(self, *, is_rounded: bool = True) -> "ReportClock":
        """Return the clock for a reader to whom seconds do not matter, or the exact one again."""
        clock = copy.copy(self)
        clock.is_rounded = is_rounded
        clock.utc = clock if self.is_utc else self.utc.with_rounding(is_rounded=is_rounded)
        return clock

    def relative_to(self, us: int) -> "ReportClock":
        """Return the clock that writes the date unless a time is on the same day as this one."""
        clock = copy.copy(self)
        clock._undated_day, clock._dates_every_time = us, False  # noqa: SLF001 - a copy of this object
        clock.utc = clock if self.is_utc else self.utc.relative_to(us)
        return clock

    def for_day(self, us: int) -> "ReportClock":
        """Return the clock for a page about another incident, which began at this time."""
        return ReportClock(self.wall, us, self.span, (us,))

    def local(self, us: int) -> datetime.datetime:
        """Return what the wall clock shows at a time. Writing one time needs this several times."""
        if us not in self._local_times:
            self._local_times[us] = local_time(Instant(us), self.wall)
        return self._local_times[us]

    @property
    def label(self) -> str:
        """Return the name of the time zone, such as `CET` or `UTC-4`, or `CET/CEST` if the logs span a change."""
        moments = self.span or (self.day or 0,)
        return "/".join(dict.fromkeys(map(self.zone_name, moments)))

    def zone_name(self, us: int) -> str:
        """Return the name of the time zone at a time."""
        if us not in self._zone_names:
            self._zone_names[us] = zone_words(self.local(us))
        return self._zone_names[us]

    def time(self, us: int, *, seconds: bool = False) -> str:
        """Return `02:16` or `02:16:05`."""
        return self.local(us).time().isoformat("seconds" if seconds and not self.is_rounded else "minutes")

    def zone_if_different(self, us: int) -> str:
        """Return ` CEST` for a time beyond a daylight saving change or in the hour that it repeats, else nothing."""
        is_same_zone = self.day is None or self.zone_name(us) == self.zone_name(self.day)
        return "" if is_same_zone and not is_in_repeated_hour(self.local(us)) else f" {self.zone_name(us)}"

    def date(self, us: int) -> str:
        """Return `14 Mar`, with the year if it is not that of the report."""
        is_other_year = self.day is None or self.local(us).year != self.local(self.day).year
        return date_words(Instant(us), self.wall, year=is_other_year)

    def date_if_different(self, us: int) -> str:
        """Return the date, or nothing on the day of the report."""
        day = self._undated_day
        is_same_day = day is not None and self.local(us).date() == self.local(day).date()
        return "" if is_same_day and not self._dates_every_time else self.date(us)

    def stamp(self, us: int) -> str:
        """Return `02:16:05` or `13 Mar 23:58:00`."""
        return f"{self.date_if_different(us)} {self.time(us, seconds=True)}{self.zone_if_different(us)}".lstrip()

    def with_zone(self, us: int) -> str:
        """Return `02:31 CET`, or `15 Mar 02:31 CET` on another day than that of the report."""
        return f"{self.date_if_different(us)} {self.time(us)} {self.zone_name(us)}".lstrip()

    def with_preposition(self, word: str, us: int, *, has_zone: bool = False) -> str:
        """Return `at 02:31`, or `on 15 Mar at 02:31` on another day than that of the report."""
        date = self.date_if_different(us)
        zone = f" {self.zone_name(us)}" if has_zone else self.zone_if_different(us)
        time = f"{word} {self.time(us)}{zone}"
        return f"on {date} {time}" if date else time

    def with_utc(self, us: int) -> str:
        """Return `14 Mar 02:31 (01:31 UTC)`; the date is repeated if it is another one in UTC."""
        local = f"{self.date(us)} {self.time(us)}"
        if self.local(us).utcoffset() == datetime.timedelta():
            return f"{local} UTC"
        is_same_date = self.local(us).date() == self.utc.local(us).date()
        utc = self.utc.time(us) if is_same_date else f"{self.utc.date(us)} {self.utc.time(us)}"
        return f"{local} ({utc} UTC)"

    @property
    def day_line(self) -> str:
        """Return the date for the header, such as `Saturday 14 March 2026`, with a note if the year was assumed."""
        if self.day is None:
            return "Date unknown"
        local = self.local(self.day)
        date = f"{local.day} {MONTHS[local.month - 1]} {local.year}"
        return f"{date} (year assumed)" if self.wall.year_assumed else f"{WEEKDAYS[local.weekday()]} {date}"

    @property
    def zone_line(self) -> str:
        """Return a line such as `Times in CET`, with a note if the time zone was assumed."""
        # A time in the other zone names that zone itself, so the line needs only those of the incident.
        zones = "/".join(dict.fromkeys(map(self.zone_name, sorted(self._incident)))) or self.label
        return f"Times in {zones}" + (" (time zone assumed)" if self.wall.assumed else "")

    def resolve(self, date: str | None, time: str, near: int | None) -> int | None:
        """Return the microseconds since 1970 of a UTC `date` and `time` from a sentence, or None if that is unknown.

        If the sentence gives only a time such as `02:16:05`, the day is inferred from `near`, a related time that
        defaults to the time of the report. If all logs are from the same UTC day as `near`, that day is used.
        Otherwise, the result is the occurrence of that time of day within 12 hours before or after `near`.
        """
        if date:
            return time_us(f"{date}T{time}Z")
        since_midnight = time_us(f"1970-01-01T{time}Z")
        near = self.day if near is None else near
        if since_midnight is None or near is None:
            return None
        if self.span is not None and self.span[0] // DAY == self.span[1] // DAY == near // DAY:
            return near // DAY * DAY + since_midnight
        ahead = (since_midnight - near) % DAY
        return near + ahead - (DAY if ahead > DAY // 2 else 0)


def clock_of(doc: schema.Document) -> ReportClock:
    """Return the clock of a report that has its summary."""
    spans = (span for node in doc.nodes for span in node.coverage)
    edges = [us for span in spans for us in known_times(span.start, span.end)]
    rows = (row.at for row in doc.story if row.incident == doc.summary.incident)
    incident = list(known_times(doc.summary.at, *rows)) if doc.summary.incident else []
    logged = (min(edges), max(edges)) if edges else None
    return ReportClock(doc.summary.clock, time_us(doc.summary.at), logged, incident)


def bounded_timestamp(row: schema.StoryStatement) -> str:
    """Return the time of a row as `timestamp` does, after a word such as `by` if it is only a bound."""
    return word_edge(row.bound, timestamp(row.at), context="list")


def timestamp(time: str | None, otherwise: str = "Unknown") -> str:
    """Return a time of the JSON report as `2026-03-14 02:14:31 UTC`, or `otherwise` if it is missing.

    Sentences contain times in this form, which each output converts to local time.
    """
    us = time_us(time)
    return otherwise if us is None else f"{stamp_words(us)} UTC"


def date_recovery(recovery: Instant | None, checked_us: int | None, clock: ReportClock) -> str:
    """Return what follows the word "Recovered", such as ` at 02:13 CET, last checked at 02:40`."""
    if recovery is None:
        return "" if checked_us is None else f", last checked {clock.with_preposition('at', checked_us, has_zone=True)}"
    clock = clock.for_list((recovery.us, checked_us))
    ended = clock.with_preposition("by" if recovery.meaning.is_latest else "at", recovery.us, has_zone=True)
    if checked_us is None or clock.with_zone(max(checked_us, recovery.us)) == clock.with_zone(recovery.us):
        return f" {ended}"
    return f" {ended}, last checked {clock.for_day(recovery.us).with_preposition('at', checked_us)}"
