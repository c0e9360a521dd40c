"""The words for times. A time's `meaning` decides its wording, and each output converts it to its own time zone."""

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


def between_times(first: Instant, last: Instant) -> str:
    """Return ` between … and …`, or one time if both fall within the same minute or a few seconds."""
    if first.us // MINUTE == last.us // MINUTE or last.us - first.us <= _SAME_MOMENT_US:
        return at_time(first)
    return f" between {first.utc_words()} and {last.utc_words()}"
