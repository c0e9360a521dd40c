"""The time zone of the report, and the words for times and durations. A time's `meaning` decides its wording."""

from pveforensics.model import Phrase, WallClock
from pveforensics.model.wording import date_words, is_in_repeated_hour, is_same_day, local_time, time_words, zone_words
from pveforensics.timebase import (
    DAY,
    MINUTE,
    SECOND,
    Instant,
    Meaning,
)

Sentence = tuple[Phrase, ...]


def timeline_time(moment: Instant) -> str:
    """Return the words that qualify the time of a timeline row, such as ` by this time`; empty if it is exact."""
    if moment.meaning is Meaning.ITSELF:
        return ""
    if moment.meaning is Meaning.TASK_START:
        return " (the time is the start of the task)"
    return f" {moment.meaning.preposition} this time"


def row_opening(at: Instant) -> str:
    """Return the words that open a row whose time is not exact, such as `By this time`, or else nothing."""
    return opening_time(at).replace(at.utc_words(), "this time") if timeline_time(at) else ""


def opening_time(moment: Instant) -> str:
    """Return the words that open a sentence with its time, such as `At 2026-03-14 01:15:03 UTC`."""
    phrase = sentence_time(moment)
    return phrase[0].upper() + phrase[1:]


def sentence_time(moment: Instant) -> str:
    """Return a time with the preposition that its meaning allows. Each output converts it to its own time zone."""
    preposition = moment.meaning.preposition
    if moment.meaning is Meaning.TASK_START:
        preposition = "in a task that began at"
    elif moment.meaning is Meaning.LAST_LINE_BEFORE_LOSS:
        preposition = "shortly after"
    elif moment.meaning is Meaning.ITSELF and moment.is_approximate:
        preposition = "at about"
    return f"{preposition} {moment.utc_words()}"


class TimePhrases:
    """Writes times for the headline: local time first, then UTC, with the date unless short logs end on that day."""

    def __init__(self, clock: WallClock, start_of_logs: Instant | None, end_of_logs: Instant | None) -> None:
        self.clock = clock
        self.are_logs_long = bool(start_of_logs and end_of_logs and end_of_logs.us - start_of_logs.us > 2 * DAY)
        self.end_of_logs = end_of_logs

    def at(self, word: str, moment: Instant) -> Sentence:
        """Return ` at 02:16 (01:16 UTC)` or ` on 14 Mar at 02:16`; `word` may also be `at about`."""
        date = f" on {date}" if (date := self._date(moment)) else ""
        return (Phrase(f"{date} {word} {self._time(moment)}", strong=True), *self._in_utc(moment))

    def when(self, moment: Instant) -> Sentence:
        """Return a time with the preposition that its meaning allows, such as ` by 02:16` or ` by 02:16 on 14 Mar`."""
        if moment.meaning.is_latest and (date := self._date(moment)):
            return (Phrase(f" by {self._time(moment)} on {date}", strong=True), *self._in_utc(moment))
        # The headline shows only minutes, and the node went down within about a minute of such a line.
        is_near = moment.meaning is Meaning.LAST_LINE_BEFORE_LOSS
        return self.at("at about" if is_near else moment.meaning.preposition, moment)

    def lasting(self, start: Instant, duration: str) -> Sentence:
        """Return ` at 02:16 for 3 min`, or only the time if the duration is unknown."""
        return (*self.when(start), Phrase(f" for {duration}", strong=True)) if duration else self.when(start)

    def before(self, moment: Instant) -> Sentence:
        """Return ` before 02:16` or ` before 14 Mar 02:16`, which leaves the day open."""
        return (Phrase(f" before {self._date_and_time(moment)}", strong=True), *self._in_utc(moment))

    def since(self, moment: Instant) -> Sentence:
        """Return ` since 02:16` or ` since 14 Mar 02:16`, and ` since at least 02:16` for the latest possible start."""
        word = "since at least" if moment.meaning.is_latest else "since"
        return (Phrase(f" {word} {self._date_and_time(moment)}", strong=True), *self._in_utc(moment))

    def as_of(self, moment: Instant) -> Sentence:
        """Return ` as of 02:16` or ` as of 14 Mar 02:16`."""
        return (Phrase(f" as of {self._date_and_time(moment)}"), *self._in_utc(moment))

    def between(self, first: Instant, last: Instant) -> Sentence:
        """Return ` between 02:16 and 02:40`, or one time if both fall within the same minute or a few seconds."""
        if first.us // MINUTE == last.us // MINUTE or last.us - first.us <= 5 * SECOND:
            return self.when(first)
        zones = {zone_words(local_time(moment, self.clock)) for moment in (first, last)}
        begin, end = (self._time(moment, has_zone=len(zones) > 1) for moment in (first, last))
        if is_same_day(first, last, self.clock):
            date = f" on {date}" if (date := self._date(first)) else ""
            text = f"{date} between {begin} and {end}"
        else:
            text = f" between {date_words(first, self.clock)} {begin} and {date_words(last, self.clock)} {end}"
        if last.us - first.us > DAY - MINUTE and len(zones) == 1 and self._in_utc(first, last):
            # Two times in UTC without their dates would read as a period of less than a day.
            return (Phrase(text, strong=True), Phrase(f" {zones.pop()}", quiet=True))
        return (Phrase(text, strong=True), *self._in_utc(first, last))

    def _time(self, moment: Instant, *, has_zone: bool = False) -> str:
        """Return `02:16`, or `02:16 CEST` on request and in the hour that occurs twice."""
        local = local_time(moment, self.clock)
        time = time_words(moment, self.clock)
        return f"{time} {zone_words(local)}" if has_zone or is_in_repeated_hour(local) else time

    def _date(self, moment: Instant) -> str:
        """Return the date to show before a time in the headline, or an empty string if the date is obvious.

        It is obvious if the logs cover at most two days and the time is on their last day. If the bundle has no dated
        logs, nothing else gives the year, so the date includes it, unless the year was only assumed.
        """
        if self.end_of_logs is None:
            return date_words(moment, self.clock, year=not self.clock.year_assumed)
        is_obvious = is_same_day(moment, self.end_of_logs, self.clock) and not self.are_logs_long
        return "" if is_obvious else date_words(moment, self.clock)

    def _date_and_time(self, moment: Instant) -> str:
        return f"{self._date(moment)} {self._time(moment)}".lstrip()

    def _in_utc(self, *moments: Instant) -> Sentence:
        """Return the same times in UTC, such as ` (01:16 UTC)`, or nothing if they equal the local times."""
        if all(time_words(moment, self.clock) == time_words(moment) for moment in moments):
            return ()
        return (Phrase(f" ({'–'.join(map(time_words, moments))} UTC)", quiet=True),)
