"""Handles `--since` and `--until`, which limit the part of the timeline that is analyzed, and `--at`."""

import datetime as dt
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.clocks.dating.typed_moments import LoggedPeriod, UnknownZoneError, moment_of
from pveforensics.clocks.dating.typed_times import TypedTime, read_time, seconds_back
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import UsageError
from pveforensics.model import Coverage, NodeClock, Options, WallClock
from pveforensics.model.wording import full_time_words
from pveforensics.timebase import DAY, Instant, find_main_zone, load_zone, parse_moment

_FORMS = "-2h, '2 hours ago', 'yesterday 22:00', 'Friday 22:00', 09:00, 'Nov 22 09:00' or 2026-11-22T09:00:00Z"
_EARLIEST_END = Instant.of_datetime(dt.datetime(1990, 1, 2, tzinfo=dt.UTC))
_LATEST_END = Instant.of_datetime(dt.datetime(2196, 12, 30, tzinfo=dt.UTC))
_ROUGH_TIME_S = 3600
_LONGEST_WITHOUT_DAY_S = 18 * 3600
"""Two times of day that are further apart were more likely swapped."""
_HALF_OF_DAY = LazyPattern(r"(?i)\d ?[ap]\.?m\b|\bnoon\b")
_HOUR_OF_DIAL = LazyPattern(r"(?:0?[1-9]|1[0-2])(?::\d\d){1,2}")
"""After a start with am or pm, such a time is the next one that a 12-hour clock shows."""


def parse_window(
    options: Options, last: Instant | None, zone: dt.tzinfo | None = None, first: Instant | None = None
) -> tuple[Instant | None, Instant | None]:
    """Return the times of `--since` and `--until`, with None for an option that is not set.

    Relative and incomplete times refer to logs from `first` to `last`, in the cluster's time `zone`. Without a zone,
    the bundle has not been read yet, and the times are estimates. Raises UsageError for an invalid time.
    """
    presents = [present_of(options)]
    since = _parse_option("--since", options.since, first, last, zone, presents)
    until = _parse_option("--until", options.until, first, last, zone, presents)
    if since is None or until is None or since <= until:
        return since, until
    if zone is None and not _is_order_certain(options, last):
        return since, None
    # If the logs end within a range such as 02:10 to 02:30, its end does not mean the day before.
    if last is not None and seconds_back(options.until or "") is None:
        until = _parse_option("--until", options.until, first, _end_of_day(last, zone), zone, presents) or until
    if since > until:
        raise UsageError(f"--since {options.since} is later than --until {options.until}")
    return since, until


def present_of(options: Options) -> Instant:
    """Return the time of the analysis, from which a day such as `yesterday` counts."""
    return parse_moment(options.now) if options.now else Instant.of_datetime(dt.datetime.now(dt.UTC))


def has_relative_day(text: str) -> bool:
    """Return whether a time such as `yesterday 22:00` or `Friday` would mean another date on a later day."""
    return seconds_back(text) is None and any(typed.has_relative_day for typed in read_time(text))


def in_zone(text: str, zone: str) -> str:
    """Return a time of day with the name of a time zone, unless it has its own. Any other text stays as it is."""
    readings = read_time(text) if seconds_back(text) is None else []
    lacks_zone = bool(readings) and all(each.has_clock and not (each.zone or each.utc_time) for each in readings)
    return f"{text} {zone}" if lacks_zone else text


def _is_order_certain(options: Options, last: Instant | None) -> bool:
    """Return whether `--since` and `--until` can be compared before the bundle has been read."""
    since, until = read_time(options.since or ""), read_time(options.until or "")
    readings = [*since, *until]
    if len(since) > 1 or len(until) > 1 or len({typed.zone for typed in readings}) > 1:
        return False
    if all(typed.year for typed in readings):
        return True
    return last is not None and not any(typed.day or typed.month or typed.weekday is not None for typed in readings)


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


def check_ticket_options(options: Options) -> None:
    """Raise UsageError if `--outage`, `--at` or `--ended` is invalid for every bundle, whenever its logs end."""
    check_incident_time(options.at)
    if any(not subject.strip() for subject in options.outages):
        raise UsageError("--outage: expected a guest, a node, or a subject such as web:pve1 or storage:nas")
    if not options.ended:
        return
    if not (options.outages and options.at):
        raise UsageError("--ended needs --outage and --at, which say what was out and since when")
    parse_incident_time(options.ended, _LATEST_END, option="--ended")


class TicketTimes(NamedTuple):
    """The times of `--at` and `--ended`. `day_end` is the end of the day of `--at` if that is only a date."""

    start: Instant | None = None
    end: Instant | None = None
    day_end: Instant | None = None


def parse_ticket_times(
    options: Options, last: Instant | None, clock: WallClock, first: Instant | None, collected: Instant | None = None
) -> TicketTimes:
    """Return the times of a ticket for logs from `first` to `last`. Raises UsageError if they are invalid.

    Command output that was `collected` after the logs end also shows which day is meant.
    """
    if not options.at:
        return TicketTimes()
    zone = load_zone(clock.zone)
    newest = max(filter(None, (last, collected)), default=None)

    def reference_of(text: str) -> Instant | None:
        return newest if seconds_back(text) is None else last or newest

    presents = [present_of(options)]
    start = parse_incident_time(options.at, reference_of(options.at), clock, first, presents=presents)
    day_end = find_end_of_date(options.at, start, clock)
    if not options.ended:
        return TicketTimes(start, None, day_end)
    # A time without a day belongs to the start, however long the logs continue.
    has_no_day = _has_no_day(options.ended)
    reference = start.plus(_LONGEST_WITHOUT_DAY_S - _ROUGH_TIME_S) if has_no_day else reference_of(options.ended)
    # If the start was counted from the present, so is the end, even though it may be after the logs.
    are_relative = has_relative_day(options.at) and has_relative_day(options.ended)
    if are_relative and start == parse_incident_time(options.at, presents[0], clock, first):
        reference = presents[0]
    end = parse_incident_time(options.ended, reference, clock, first, presents=presents, option="--ended")
    if _is_only_date(options.ended):
        end = _end_of_day(end, zone)
    elif has_no_day and _HALF_OF_DAY.search(options.at) and _HOUR_OF_DIAL.fullmatch(options.ended.strip()):
        end = Instant(start.us + (end.us - start.us) % (DAY // 2))
    if end < start:
        raise UsageError(f"--ended {options.ended} is before --at {options.at}. If it was a day later, add that day.")
    return TicketTimes(start, end, day_end)


def find_end_of_date(text: str, start: Instant, clock: WallClock) -> Instant | None:
    """Return the end of the day if the text that gave this start is only a date, which stands for all of that day."""
    return _end_of_day(start, load_zone(clock.zone)) if _is_only_date(text) else None


def _is_only_date(text: str) -> bool:
    readings = read_time(text) if seconds_back(text) is None else ()
    return bool(readings) and not any(typed.has_clock or typed.time != dt.time() for typed in readings)


def _has_no_day(text: str) -> bool:
    readings = read_time(text) if seconds_back(text) is None else ()
    return bool(readings) and all((typed.day, typed.days_back, typed.weekday) == (None,) * 3 for typed in readings)


def parse_incident_time(
    text: str,
    last: Instant | None,
    clock: WallClock | None = None,
    first: Instant | None = None,
    *,
    presents: Sequence[Instant] = (),
    option: str = "--at",
) -> Instant:
    """Return the time of `--at` for logs from `first` to `last`. Raises UsageError if it cannot be dated.

    Without a `clock`, the bundle has not been read yet, and the time is an estimate. See `LoggedPeriod` for `presents`.
    """
    if last is None:
        moment = parse_incident_time(text, _LATEST_END, clock, option=option)
        if moment != parse_incident_time(text, _EARLIEST_END, clock, option=option):
            raise UsageError(f"{option} {text}: expected a complete date, because the input has no dated log line")
        return moment
    zone = (load_zone(clock.zone) or dt.UTC) if clock else None
    if seconds_back(text) is None:
        # People round. If the logs end at 10:07, then 10:15 does not mean the day before.
        last = min(last.plus(_ROUGH_TIME_S), _end_of_day(last, zone))
    parsed = _parse_option(option, text, first, last, zone, presents)
    if parsed is None or not 0 <= parsed.us <= _LATEST_END.us + 10 * DAY:
        raise UsageError(f"{option} {text}: expected a time such as {_FORMS}")
    return parsed


def _end_of_day(moment: Instant, zone: dt.tzinfo | None) -> Instant:
    return Instant.of_datetime(moment.as_datetime().astimezone(zone or dt.UTC).replace(hour=23, minute=59, second=59))


def zone_of_cluster(clocks: Mapping[str, NodeClock]) -> dt.tzinfo:
    """Return the time zone that most nodes use, or UTC if none is known."""
    name = find_main_zone(clock.timezone for clock in clocks.values())
    return (load_zone(name) if name else None) or dt.UTC


def window_note(since: Instant | None, until: Instant | None, zone: dt.tzinfo) -> str:
    """Return a note that states the analyzed period in the cluster's time zone."""
    edges = ((word, each.as_datetime().astimezone(zone)) for word, each in (("from", since), ("to", until)) if each)
    return f"The analysis is limited to the logs {' '.join(f'{word} {full_time_words(at)}' for word, at in edges)}"


def _parse_option(
    option: str,
    text: str | None,
    first: Instant | None,
    last: Instant | None,
    zone: dt.tzinfo | None,
    presents: Sequence[Instant],
) -> Instant | None:
    """Parse `text`, the value of `--since`, `--until` or `--at`. The result is None if the option is not set.

    A relative time such as `2 hours ago` counts back from `last`, the time of the newest log line, and gives None if
    there is no such line. Raises UsageError, which names the `option`, if the text is not one time.
    """
    if not text:
        return None
    seconds = seconds_back(text)
    if seconds is not None:
        # A span of 1e10 seconds (over 300 years) reaches back before any log, so it counts as not set.
        return last.plus(-seconds) if last is not None and seconds < 1e10 else None
    # Without a dated line, an arbitrary day supplies the missing parts, so that the text is still validated.
    newest = last or _EARLIEST_END
    logs = LoggedPeriod(
        (first or newest).as_datetime(), newest.as_datetime(), zone, tuple(each.as_datetime() for each in presents)
    )
    try:
        return Instant.of_datetime(_choose_moment(f"{option} {text}", read_time(text), logs))
    except UnknownZoneError as error:
        raise UsageError(f"{option} {text}: the time zone {error} is unknown. Use an offset such as UTC+1.") from None
    except OverflowError:
        raise UsageError(f"{option} {text}: expected a time such as {_FORMS}") from None


def _choose_moment(argument: str, readings: Sequence[TypedTime], logs: LoggedPeriod) -> dt.datetime:
    """Return the only reading of an argument, or else the only one within the logs. Raises UsageError otherwise."""
    if not readings:
        raise UsageError(f"{argument}: expected a time such as {_FORMS}")
    moments = sorted({moment for typed in readings if (moment := moment_of(typed, logs))})
    if not moments:
        raise UsageError(f"{argument}: the weekday does not match the date")
    if logs.zone is None:
        return moments[0]  # The earliest reading makes `--local` collect the logs for all of them.
    likely = [moment for moment in moments if logs.is_near(moment)] or moments
    if len(likely) > 1:
        choices = " or ".join(f"'{full_time_words(moment.astimezone(logs.zone))}'" for moment in likely)
        raise UsageError(f"{argument} is ambiguous. Use {choices}.")
    return likely[0]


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
