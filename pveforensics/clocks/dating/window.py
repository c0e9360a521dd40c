"""Handles `--since` and `--until`, which limit the part of the timeline that is analyzed, and `--at`."""

import datetime as dt
import re
import warnings
from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import UsageError
from pveforensics.model import Coverage, NodeClock, Options, WallClock
from pveforensics.model.wording import full_time_words
from pveforensics.timebase import DAY, Instant, find_main_zone, load_zone

_BACK = LazyPattern(r"-?\s*(?P<count>\d+(?:\.\d+)?|an?|one)\s*(?P<unit>[a-z]+?)s?(?:\s+ago)?", re.IGNORECASE)
_SECONDS = {
    **dict.fromkeys(("s", "sec", "second"), 1),
    **dict.fromkeys(("m", "min", "minute"), 60),
    **dict.fromkeys(("h", "hour"), 3600),
    **dict.fromkeys(("d", "day"), 86400),
    **dict.fromkeys(("w", "week"), 604800),
}
_DAY_WORDS = LazyPattern(r"(?P<day>today|yesterday)\s*(?:at\s+)?(?P<rest>.*)", re.IGNORECASE)
_FORMS = "-2h, '2 hours ago', 'yesterday 22:00', 09:00, 'Nov 22 09:00' or 2026-11-22T09:00:00Z"
_EARLIEST_END = Instant.of_datetime(dt.datetime(1990, 1, 2, tzinfo=dt.UTC))
_LATEST_END = Instant.of_datetime(dt.datetime(2196, 12, 30, tzinfo=dt.UTC))
_ROUGH_TIME_S = 3600


def parse_window(
    options: Options, last: Instant | None, zone: dt.tzinfo = dt.UTC
) -> tuple[Instant | None, Instant | None]:
    """Return the times of `--since` and `--until`, with None for an option that is not set.

    Relative and incomplete times refer to the `last` log line, in the cluster's time `zone`. Raises UsageError for an
    invalid time.
    """
    since = _parse_window_option("--since", options.since, last, zone)
    until = _parse_window_option("--until", options.until, last, zone)
    if since is None or until is None or since <= until:
        return since, until
    # If the logs end within a range such as 02:10 to 02:30, its end does not mean the day before.
    if last is not None and _seconds_back((options.until or "").strip()) is None:
        until = _parse_window_option("--until", options.until, _end_of_day(last, zone), zone) or until
    if since > until:
        raise UsageError(f"--since {options.since} is later than --until {options.until}")
    return since, until


def check_window(options: Options) -> None:
    """Raise UsageError if `--since` or `--until` is invalid for every bundle, whenever its logs end."""
    try:
        parse_window(options, _EARLIEST_END)
    except UsageError:
        parse_window(options, _LATEST_END)


def check_incident_time(text: str | None) -> None:
    """Raise UsageError if `--at` is invalid for every bundle, whenever its logs end."""
    if text:
        parse_incident_time(text, _LATEST_END)


def parse_incident_time(text: str, last: Instant | None, clock: WallClock = WallClock()) -> Instant:
    """Return the time of `--at` for logs that end at `last`. Raises UsageError if it is invalid or cannot be dated."""
    if last is None:
        moment = parse_incident_time(text, _LATEST_END, clock)
        if moment != parse_incident_time(text, _EARLIEST_END, clock):
            raise UsageError(f"--at {text}: expected a complete date, because the input has no dated log line")
        return moment
    zone = load_zone(clock.zone) or dt.UTC
    if _seconds_back(text.strip()) is None:
        # People round. If the logs end at 10:07, then 10:15 does not mean the day before.
        last = min(last.plus(_ROUGH_TIME_S), _end_of_day(last, zone))
    parsed = _parse_window_option("--at", text, last, zone)
    if parsed is None or not 0 <= parsed.us <= _LATEST_END.us + 2 * DAY:
        raise UsageError(f"--at {text}: expected a time such as {_FORMS}")
    return parsed


def _end_of_day(moment: Instant, zone: dt.tzinfo) -> Instant:
    return Instant.of_datetime(moment.as_datetime().astimezone(zone).replace(hour=23, minute=59, second=59))


def zone_of_cluster(clocks: Mapping[str, NodeClock]) -> dt.tzinfo:
    """Return the time zone that most nodes use, or UTC if none is known."""
    name = find_main_zone(clock.timezone for clock in clocks.values())
    return (load_zone(name) if name else None) or dt.UTC


def window_note(since: Instant | None, until: Instant | None, zone: dt.tzinfo) -> str:
    """Return a note that states the analyzed period in the cluster's time zone."""
    edges = ((word, each.as_datetime().astimezone(zone)) for word, each in (("from", since), ("to", until)) if each)
    return f"The analysis is limited to the logs {' '.join(f'{word} {full_time_words(at)}' for word, at in edges)}"


def _parse_window_option(option: str, text: str | None, last: Instant | None, zone: dt.tzinfo) -> Instant | None:
    """Parse `text`, the value of `--since`, `--until` or `--at`. The result is None if the option is not set.

    A relative time such as `2 hours ago` counts back from `last`, the time of the newest log line, and gives None if
    there is no such line. Raises UsageError, which names the `option`, if the text is not a time.
    """
    if not text:
        return None
    seconds = _seconds_back(text.strip())
    if seconds is not None:
        # A span of 1e10 seconds (over 300 years) reaches back before any log, so it counts as not set.
        return last.plus(-seconds) if last is not None and seconds < 1e10 else None
    # Without a dated line, an arbitrary day supplies the missing parts, so that the text is still validated.
    newest = last.as_datetime() if last is not None else dt.datetime(2000, 1, 2, tzinfo=dt.UTC)
    try:
        return Instant.of_datetime(_parse_partial_time(text.strip(), newest.astimezone(zone)))
    except (ValueError, OverflowError, TypeError, RuntimeWarning):  # RuntimeWarning means an unknown time zone.
        raise UsageError(f"{option} {text}: expected a time such as {_FORMS}") from None


def _seconds_back(text: str) -> float | None:
    """Return the seconds in a relative time such as `-2h`, `2h` or `2 hours ago`, or None for any other text."""
    found = _BACK.fullmatch(text)
    size = _SECONDS.get(found["unit"].lower()) if found else None
    if found is None or size is None:
        return None
    return (float(found["count"]) if found["count"][0].isdigit() else 1.0) * size


def _parse_partial_time(text: str, last: dt.datetime) -> dt.datetime:
    """Parse a time such as `yesterday 22:00` or `Nov 22 09:00`.

    A missing day or year is the latest one that does not put the time after the `last` log line.
    A time on a day that the text names stays on that day.
    """
    midnight = last.replace(hour=0, minute=0, second=0, microsecond=0)
    if found := _DAY_WORDS.fullmatch(text):
        day = midnight - dt.timedelta(days=found["day"].lower() == "yesterday")
        return _parse(found["rest"], day) if found["rest"] else day
    moment = _parse(text, midnight)
    if moment <= last:
        return moment
    # Parsing again with a different default date reveals whether the text states a complete date.
    other = _parse(text, midnight.replace(year=midnight.year - 1, month=1, day=1))
    if other.date() == moment.date():
        return moment  # A complete date is allowed to be after the last line.
    if moment.date() != last.date():
        return moment.replace(year=moment.year - 1)
    # A later time on the last day means the day before, unless the text names this day.
    day_before = midnight - dt.timedelta(days=1)
    names_day = _parse(text, day_before).day == moment.day
    return moment if names_day else moment - dt.timedelta(days=1)


def _parse(text: str, default: dt.datetime) -> dt.datetime:
    """Parse a time, taking missing parts from `default`. Raises RuntimeWarning for an unknown time zone."""
    from dateutil import parser  # noqa: PLC0415 - most runs have no window

    with warnings.catch_warnings():
        warnings.simplefilter("error", parser.UnknownTimezoneWarning)
        moment: dt.datetime = parser.parse(text, default=default)
    return moment


def shift_window(since: Instant | None, until: Instant | None, seconds: float) -> tuple[Instant | None, Instant | None]:
    """Return the window as a clock shows it that is ahead by the given seconds."""
    return since.plus(seconds) if since else None, until.plus(seconds) if until else None


def is_in_window(us: int | None, since: Instant | None, until: Instant | None, last: Instant | None = None) -> bool:
    """Return whether an event from `us` to `last` overlaps the window. An undated event is always kept."""
    if us is None:
        return True
    end_us = max(us, last.us) if last else us
    return (since is None or end_us >= since.us) and (until is None or us <= until.us)


def clip_coverage(coverage: Iterable[Coverage], since: Instant | None, until: Instant | None) -> tuple[Coverage, ...]:
    """Return the parts of the coverage that are within the window."""
    clipped = (
        replace(each, start=max(each.start, since or each.start), end=min(each.end, until or each.end))
        for each in coverage
    )
    return tuple(each for each in clipped if each.start <= each.end)
