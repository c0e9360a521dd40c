"""Time constants, the `Instant` type with its error margin, and helpers for time zones, calendars and durations."""

from __future__ import annotations

import datetime as dt
import enum
import functools
import io
import math
import re
import zoneinfo
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Sequence

from msgspec import Struct

SECOND = 1_000_000
"""Microseconds in a second. Inside the program, every time and duration is an integer number of microseconds."""
MINUTE = 60 * SECOND
HOUR = 60 * MINUTE
DAY = 24 * HOUR
WEEK = 7 * DAY
LONGEST_DAILY_PAUSE = DAY + 2 * HOUR  # A daily job can start late, and a day can have 25 hours.
FOREVER_US = 1 << 60
"""A duration that never runs out, or a time after all others (about the year 38,500).

It leaves room in an int64, so that it can be negated and added to any time, or to itself, in NumPy arrays.
"""

_EPOCH = dt.datetime(1970, 1, 1, tzinfo=dt.UTC)
_EPOCH_WITHOUT_ZONE = _EPOCH.replace(tzinfo=None)


class TimeBasis(enum.StrEnum):
    """How a time was determined, from most to least reliable."""

    STATED = "stated"
    ZONE_INFERRED = "zone inferred"
    YEAR_INFERRED = "year inferred"
    ALIGNED = "aligned"


class Meaning(enum.StrEnum):
    """What a time stands for. The code that chooses a time sets it, because later code cannot tell."""

    ITSELF = "itself"
    """The time at which it happened."""
    LAST_LINE = "last_line"
    """The last line before a log stops. It happened then or later."""
    LAST_LINE_BEFORE_LOSS = "last_line_before_loss"
    """A last line after which peers or the watchdog show the node going down within about a minute."""
    TASK_START = "task_start"
    """The start of the task in which it happened, then or later."""
    PEER_REPORT = "peer_report"
    """The time at which other nodes noticed it, seconds after it happened."""
    DETECTED = "detected"
    """The time at which a timeout or a periodic check noticed it. It happened then or earlier."""
    FENCE_ORDER = "fence_order"
    """The time at which HA began to fence the node, which was lost earlier."""
    LOG_START = "log_start"
    """The start of a log that already shows it. It happened then or earlier."""
    OUTPUT = "output"
    """The time of a command output that shows it. It happened then or earlier."""

    @property
    def is_earliest(self) -> bool:
        """Whether the true time is this one or later."""
        return self in (Meaning.LAST_LINE, Meaning.LAST_LINE_BEFORE_LOSS, Meaning.TASK_START)

    @property
    def is_latest(self) -> bool:
        """Whether the true time is this one or earlier, by an unknown amount."""
        return self in (Meaning.DETECTED, Meaning.FENCE_ORDER, Meaning.LOG_START, Meaning.OUTPUT)

    @property
    def preposition(self) -> str:
        """The words before such a time in a sentence that says when something happened."""
        if self.is_earliest:
            return "at or after"
        if self.is_latest:
            return "by"
        return "at about" if self is Meaning.PEER_REPORT else "at"


class Instant(Struct, frozen=True, gc=False):
    """A point in time: microseconds since 1970 in UTC, its possible error, how it was determined, and its meaning.

    Equality compares only the time. When sorting equal times, the one with the smaller error comes first. The
    meaning takes no part in any comparison.
    """

    us: int
    error_us: int = 0
    basis: TimeBasis = TimeBasis.STATED
    meaning: Meaning = Meaning.ITSELF

    @property
    def is_approximate(self) -> bool:
        """Whether the seconds are meaningless, as in the output of `last` or the name of a crash dump."""
        return self.error_us >= 30 * SECOND

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Instant) and other.us == self.us

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash(self.us)

    def __lt__(self, other: Instant) -> bool:
        if self.us != other.us:
            return self.us < other.us
        return (self.error_us, self.basis) < (other.error_us, other.basis)

    def __gt__(self, other: Instant) -> bool:
        return other < self

    def __le__(self, other: Instant) -> bool:
        return not other < self

    def __ge__(self, other: Instant) -> bool:
        return not self < other

    def seconds_since(self, other: Instant) -> float:
        """Return the seconds from `other` to this time. The result is negative if this time is earlier."""
        return (self.us - other.us) / SECOND

    def plus(self, seconds: float) -> Instant:
        """Return the time `seconds` later (earlier if negative), with the same error, basis and meaning."""
        return Instant(self.us + round(seconds * SECOND), self.error_us, self.basis, self.meaning)

    def meant_as(self, meaning: Meaning) -> Instant:
        """Return the same time with another meaning."""
        return Instant(self.us, self.error_us, self.basis, meaning)

    def iso(self) -> str:
        """Return the time as RFC 3339 in UTC with milliseconds, as in the JSON report."""
        return rfc3339(self.us)

    def utc_words(self) -> str:
        """Return the time for use in a sentence, such as `2026-03-14 02:14:31 UTC`."""
        return f"{rfc3339(self.us)[:19].replace('T', ' ')} UTC"

    def as_datetime(self) -> dt.datetime:
        """Return the time as an aware datetime in UTC."""
        return _EPOCH + dt.timedelta(microseconds=self.us)

    @classmethod
    def of_datetime(cls, moment: dt.datetime, *, error_us: int = 0) -> Instant:
        """Return the instant of an aware datetime."""
        return cls((moment - _EPOCH) // dt.timedelta(microseconds=1), error_us)


def longest_pause_us(first: Instant, last: Instant, count: int) -> int:
    """Return how long a message that was logged `count` times may pause while its problem persists.

    That is three of its usual intervals, but at least a minute.
    """
    usual_us = (last.us - first.us) // max(1, count - 1)
    return max(MINUTE, 3 * usual_us)


def is_still_repeating(first: Instant, last: Instant, until: Instant) -> bool:
    """Return whether a message had been logged for several rounds of a daemon, and had not stopped by `until`."""
    return last.us - first.us >= 15 * SECOND and until.us - last.us <= 30 * SECOND


def is_in_one_span(spans: Sequence[tuple[Instant, Instant]], first: Instant, last: Instant) -> bool:
    """Return whether one of the spans that `merge_spans` gave includes both times."""
    begun = bisect_right(spans, first.us, key=lambda span: span[0].us)
    return begun > 0 and last.us <= spans[begun - 1][1].us


def merge_spans(spans: Iterable[tuple[Instant, Instant]], gap_us: int = 0) -> tuple[tuple[Instant, Instant], ...]:
    """Return the union of the spans in time order. Spans that are at most `gap_us` apart are joined."""
    merged: list[tuple[Instant, Instant]] = []
    for start, end in sorted(spans, key=lambda span: (span[0].us, span[1].us)):
        if merged and start.us <= merged[-1][1].us + gap_us:
            merged[-1] = (merged[-1][0], max(merged[-1][1], end))
        else:
            merged.append((start, end))
    return tuple(merged)


@functools.lru_cache(maxsize=4096)
def rfc3339(us: int) -> str:
    """Format microseconds since 1970 as RFC 3339 with milliseconds. It is cached, because reports repeat times."""
    moment = _EPOCH_WITHOUT_ZONE + dt.timedelta(0, 0, us)
    return moment.isoformat("T", "milliseconds") + "Z"


# --- calendars and zones -----------------------------------------------------------------------
# "Local microseconds" are the time on a wall clock, counted as if it were UTC. They are plain integers, so
# differences and changes of year need no time zone. Subtracting a UTC offset turns them into an Instant.

QUARTER = HOUR // 4
"""Offsets from UTC are multiples of a quarter of an hour."""

_OFFSET = re.compile(r"(?:UTC|GMT)?([+-])(\d\d):?(\d\d)?(?::?(\d\d))?", re.ASCII)
_LOCAL = re.compile(r"(\d{4})-(\d\d)-(\d\d)[ T](\d\d):(\d\d)(?::(\d\d))?(?:[.,](\d{1,9}))?", re.ASCII)
_ABBREVIATIONS = {
    "UTC": 0,
    "GMT": 0,
    "Z": 0,
    "WET": 0,
    "WEST": 1,
    "CET": 1,
    "CEST": 2,
    "EET": 2,
    "EEST": 3,
    "MSK": 3,
    "JST": 9,
    "KST": 9,
    "EST": -5,
    "EDT": -4,
    "CDT": -5,
    "MST": -7,
    "MDT": -6,
    "PST": -8,
    "PDT": -7,
}
_RULES = {
    "WET": "WET",
    "WEST": "WET",
    "CET": "CET",
    "CEST": "CET",
    "EET": "EET",
    "EEST": "EET",
    "MSK": "Europe/Moscow",
    "UTC": "UTC",
    "JST": "Asia/Tokyo",
    "KST": "Asia/Seoul",
    "EST": "EST5EDT",
    "EDT": "EST5EDT",
    "CDT": "CST6CDT",
    "MST": "MST7MDT",
    "MDT": "MST7MDT",
    "PST": "PST8PDT",
    "PDT": "PST8PDT",
}


def local_us(year: int, month: int, day: int, second_of_day: int = 0, micro: int = 0) -> int | None:
    """Return the local microseconds of a date and time, or None if the date does not exist.

    A leap second is counted as the following second.
    """
    try:
        return (dt.date(year, month, day).toordinal() - _EPOCH.toordinal()) * DAY + second_of_day * SECOND + micro
    except (ValueError, OverflowError):
        return None


@functools.lru_cache(maxsize=256)  # Several readers go through the times of one task log.
def parse_local(text: str) -> int | None:
    """Parse `YYYY-MM-DD HH:MM[:SS[.ffffff]]` as local microseconds, or return None. A zone after it is ignored."""
    found = _LOCAL.match(text.strip())
    if not found:
        return None
    year, month, day, hour, minute = map(int, found.group(1, 2, 3, 4, 5))
    second = int(found[6] or 0)
    if hour > 23 or minute > 59 or second > 60:
        return None
    micro = int((found[7] or "0").ljust(6, "0")[:6])
    return local_us(year, month, day, hour * 3600 + minute * 60 + second, micro)


def parse_offset(text: str) -> int | None:
    """Parse `+0100`, `+01:00`, `Z` or a zone abbreviation as microseconds east of UTC, or return None.

    `CST`, `IST` and `BST` are not accepted, because each of them names several time zones.
    """
    word = text.strip().strip("()")
    if word.upper() in _ABBREVIATIONS:
        return _ABBREVIATIONS[word.upper()] * HOUR
    found = _OFFSET.fullmatch(word)
    if not found or int(found[2]) > 15 or int(found[3] or 0) > 59 or int(found[4] or 0) > 59:
        return None
    size = (int(found[2]) * 3600 + int(found[3] or 0) * 60 + int(found[4] or 0)) * SECOND
    return -size if found[1] == "-" else size


def zone_of_abbreviation(text: str) -> str | None:
    """Return the IANA zone that uses an abbreviation, such as `CET` for `CEST`, or None."""
    return _RULES.get(text.strip().strip("()").upper())


_WRITTEN_OFFSET = re.compile(r"[+-]\d\d:\d\d")


@functools.lru_cache(maxsize=64)
def load_zone(name: str) -> dt.tzinfo | None:
    """Return the time zone for an IANA name or an offset such as `+01:00`, or None if it is unknown."""
    if _WRITTEN_OFFSET.fullmatch(name) and (offset := parse_offset(name)) is not None:
        return dt.timezone(dt.timedelta(microseconds=offset))
    # ZoneInfo treats the name as a path, so it must not lead out of the zone database.
    if not name or name.startswith("/") or ".." in name or "\0" in name:
        return None
    try:
        return zoneinfo.ZoneInfo(name.strip())
    except (zoneinfo.ZoneInfoNotFoundError, ValueError, OSError):
        return None


def name_offsets(seen: Iterable[tuple[int, int]]) -> str:
    """Return a name for the time zone in which these pairs of local time and UTC offset were observed.

    A single offset is its own name, such as `+01:00`. Several offsets get the name of a known zone that fits all of
    them, such as `CET`, or otherwise are listed.
    """
    pairs = tuple(seen)
    offsets = [offset_text(offset) for offset in sorted({offset for _, offset in pairs})]
    if len(offsets) < 2:
        return "UTC" if offsets == ["+00:00"] else "".join(offsets)
    zones = ((name, load_zone(name)) for name in dict.fromkeys(_RULES.values()))
    fitting = (
        name
        for name, zone in zones
        if zone and all(offset in offsets_at(zone, local // QUARTER) for local, offset in pairs)
    )
    return next(fitting, "/".join(offsets[:3]))


def offset_text(offset: int) -> str:
    """Format a UTC offset in microseconds as `+01:00`."""
    minutes = abs(offset) // (60 * SECOND)
    return f"{'-' if offset < 0 else '+'}{minutes // 60:02}:{minutes % 60:02}"


def zone_of_bytes(data: bytes) -> dt.tzinfo | None:
    """Return the time zone in a TZif file (a copy of `/etc/localtime`), or None if the data is not valid."""
    if not data.startswith(b"TZif"):
        return None
    try:
        zone = zoneinfo.ZoneInfo.from_file(io.BytesIO(data))
        # Using the zone once reveals damage that loading it does not.
        dt.datetime(2024, 7, 1, tzinfo=zone).utcoffset()
    except Exception:  # noqa: BLE001 - a damaged file makes zoneinfo raise struct.error, IndexError and more
        return None
    return zone


@functools.lru_cache(maxsize=65536)
def offsets_at(zone: dt.tzinfo, quarter: int) -> tuple[int, int]:
    """Return the UTC offsets in microseconds for the first and second occurrence of a local quarter hour.

    `quarter` is the local time divided by `QUARTER`. The offsets differ only in the hour that repeats in the fall
    (first > second) and the one that is skipped in the spring (first < second).
    """
    try:
        moment = dt.datetime(1970, 1, 1, tzinfo=zone) + dt.timedelta(seconds=quarter * 900)
        passes = [moment.replace(fold=fold).utcoffset() or dt.timedelta() for fold in (0, 1)]
    except (OverflowError, ValueError):
        return 0, 0
    microsecond = dt.timedelta(microseconds=1)
    return passes[0] // microsecond, passes[1] // microsecond


def parse_moment(text: str) -> Instant:
    """Parse an RFC 3339 timestamp. Raises ValueError if it is invalid or has no UTC offset."""
    moment = dt.datetime.fromisoformat(text.strip().replace(" ", "T", 1))
    if moment.tzinfo is None:
        raise ValueError(f"{text!r} has no offset from UTC")
    return Instant.of_datetime(moment)


def find_main_zone(names: Iterable[str | None]) -> str | None:
    """Return the most frequent of the valid time zones, or None if there is none. A tie is decided by name."""
    counts = Counter(name for name in names if name and load_zone(name) is not None)
    return min(counts, key=lambda name: (-counts[name], name), default=None)


def duration_words(seconds: float) -> str:
    """Format a duration with at most two units, such as `0.4 s`, `62 s`, `4 min 51 s`, `2 h 3 min` or `3 d 4 h`."""
    if seconds < 0:
        return "-" + duration_words(-seconds)
    # Tenths are shown only for durations that round to less than 10 seconds.
    if seconds < 9.95:
        return f"{seconds:.1f}".removesuffix(".0") + " s"
    whole = round(seconds)
    # Each row has the upper limit, and the size and name of the larger and the smaller unit. Durations under two
    # minutes stay in seconds.
    for limit, size, unit, part, word in (
        (3600, 60, "min", 1, "s"),
        (2 * 86400, 3600, "h", 60, "min"),
        (math.inf, 86400, "d", 3600, "h"),
    ):
        if 120 <= whole < limit:
            rest = whole % size // part
            return f"{whole // size} {unit}" + (f" {rest} {word}" if rest else "")
    return f"{whole} s"


def upper_bound_words(seconds: float) -> str:
    """Return the duration that follows `up to`. It is rounded up, so that the bound remains true."""
    step = _smallest_unit_shown(seconds)
    return duration_words(math.ceil(round(seconds / step, 6)) * step)


def lower_bound_words(seconds: float) -> str:
    """Return the duration that follows `at least`. It is rounded down, so that the bound remains true."""
    step = _smallest_unit_shown(seconds)
    return duration_words(math.floor(round(seconds / step, 6)) * step)


def _smallest_unit_shown(seconds: float) -> float:
    """Return the resolution of `duration_words` in seconds."""
    return next((step for limit, step in ((10, 0.1), (3600, 1), (2 * 86400, 60)) if seconds < limit), 3600)


def ordinal_word(number: int) -> str:
    """Return `first` to `tenth` as words, and larger ordinals in digits, such as `11th` or `21st`."""
    ordinals = ("first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth")
    if number <= len(ordinals):
        return ordinals[number - 1]
    ending = "th" if number % 100 in (11, 12, 13) else {1: "st", 2: "nd", 3: "rd"}.get(number % 10, "th")
    return f"{number}{ending}"
