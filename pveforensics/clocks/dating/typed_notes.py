"""Splits the value of `--note` into its time and its text."""

from collections.abc import Callable, Iterable

from pveforensics.clocks.dating.typed_times import read_time, seconds_back
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import UsageError
from pveforensics.model.wording import MONTHS, WEEKDAYS
from pveforensics.timebase import Instant

LONGEST_NOTE = 2_000

_MOST_WORDS_OF_TIME = 9
_MONTH = "|".join((*MONTHS, *(name[:3] for name in MONTHS)))
_END_OF_TIME = LazyPattern(
    rf"""(?ix) (?: \d:\d\d\S* | \d\ ?[ap]\.?m\.? | \d{{4}}-\d\d-\d\d\S* | \d[./]\d\d?[./]\d{{4}} | ^-\d\S*(?:\ [a-z]+)? | ^@\d+
    | \d\ (?:{_MONTH})(?:\ 20\d\d)? | \b(?:{_MONTH})\ \d\d?(?:,?\ 20\d\d)? | \ (?:utc|gmt)?[+-]\d[\d:]* | \ utc\)
    | \b(?:ago|noon|midnight|today|yesterday|o'clock|uhr|{"|".join(WEEKDAYS)}) )$"""
)
"""`--at` also takes bare numbers and filler words, which would swallow the start of `01:05 The 2 disks were replaced`."""
_ZONE_AT_END = LazyPattern(r"(?:\d:\d\d|[aApP][mM]) (?:[A-Z]{1,4}T|UTC|MSK|[A-Z][a-z]+/[A-Z]\S+)$")
_MEANT_AS_TIME = LazyPattern(r"\d\d?:\d\d(?::\d\d)? |\d{4}-\d\d-\d\d")
_SEPARATORS = ":,-\N{EN DASH}"


def check_notes(notes: Iterable[str]) -> None:
    """Raise UsageError for a note that is invalid for every bundle, before any work is spent on one."""
    for note in notes:
        split_note(note, lambda _: None)


def split_note(note: str, date: Callable[[str], Instant | None]) -> tuple[Instant | None, str]:
    """Return the time that `date` gives the beginning of a note, if that is a time, and the rest on one line.

    Raises UsageError if the time is invalid, or if the text is empty or too long.
    """
    if len(note) > LONGEST_NOTE:
        raise UsageError(f"--note is longer than {LONGEST_NOTE:,} characters. Split it into several notes.")
    tokens = note.split()
    at, length = _leading_time(tokens, date)
    if not length and _MEANT_AS_TIME.match(" ".join(tokens)):
        raise UsageError("--note begins with an invalid time. Use a form such as '01:05 Replaced the cable'.")
    text = tokens[length:]
    if text and not text[0].strip(_SEPARATORS):
        text = text[1:]
    if not text:
        raise UsageError("--note has no text. Use a form such as '01:05 Replaced the cable'.")
    return at, " ".join(text)


def _leading_time(tokens: list[str], date: Callable[[str], Instant | None]) -> tuple[Instant | None, int]:
    """Return the longest time at the beginning of a note, and the number of its words."""
    for length in range(min(len(tokens), _MOST_WORDS_OF_TIME), 0, -1):
        time = " ".join(tokens[:length]).rstrip(_SEPARATORS)
        has_zone = _ZONE_AT_END.search(time)
        if not (has_zone or _END_OF_TIME.search(time)) or (seconds_back(time) is None and not read_time(time)):
            continue
        try:
            return date(time), length
        except UsageError:
            # A word such as SMART or NAT only looks like a time zone.
            if not has_zone:
                raise
    return None, 0
