"""The words for times. A time's `meaning` decides its wording, and each output converts it to its own time zone."""

from collections.abc import Iterable

from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_SAME_MOMENT_US = 5 * SECOND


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


def at_time(moment: Instant) -> str:
    """Return words such as ` at …` or ` by …` for a headline, which shows only minutes."""
    # The node went down within about a minute of such a line.
    is_near = moment.meaning is Meaning.LAST_LINE_BEFORE_LOSS
    return f" {'at about' if is_near else moment.meaning.preposition} {moment.utc_words()}"


def since_time(moment: Instant) -> str:
    """Return ` since …`, or ` since at least …` for the latest possible start."""
    return f" {'since at least' if moment.meaning.is_latest else 'since'} {moment.utc_words()}"


def is_same_moment(first: Instant, last: Instant) -> bool:
    """Return whether a later time follows within a few seconds."""
    return last.us - first.us <= _SAME_MOMENT_US


def is_one_time(first: Instant, last: Instant) -> bool:
    """Return whether two times fall within the same minute or a few seconds."""
    return first.us // MINUTE == last.us // MINUTE or is_same_moment(first, last)


def between_times(first: Instant, last: Instant) -> str:
    """Return ` between … and …`, or one time if a headline would show both alike."""
    return at_time(first) if is_one_time(first, last) else f" between {first.utc_words()} and {last.utc_words()}"


def word_spread(times: Iterable[Instant]) -> str:
    """Return ` (within 3 s)` for a row that joins events from different seconds, or else when the last one came."""
    ordered = sorted(times)
    spread = ordered[-1].us // SECOND - ordered[0].us // SECOND if ordered else 0
    if spread * SECOND >= MINUTE:
        return f" (the last at {ordered[-1].utc_words()})"
    return f" (within {spread + 1} s)" if spread else ""
