"""Splits the value of `--note` into its time and its text, and checks those of `--cause` and `--fix`."""

from collections.abc import Callable, Iterable

from pveforensics.clocks.dating.typed_times import read_time, seconds_back
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import UsageError
from pveforensics.model.case import CAUSE, FIX
from pveforensics.model.wording import MONTHS, WEEKDAYS
from pveforensics.timebase import Instant

LONGEST_NOTE = 2_000
EXAMPLE_STATEMENTS = {CAUSE: "The switch rebooted for a firmware update.", FIX: "Replaced the corosync switch."}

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
_ENDS_IN_ADJECTIVE = LazyPattern(rf"(?i)\b(?:noon|midnight|{'|'.join(WEEKDAYS)})$")
"""These words also describe things, as in `Sunday backup job`."""
_ENDS_IN_ADVERB = LazyPattern(rf"(?i)\b(?:ago|today|yesterday|(?:{_MONTH})(?: \d\d?)?)$")
_CLOCK_TIME = LazyPattern(r"\d:\d\d")
_SEPARATORS = ":,-\N{EN DASH}"


def check_notes(notes: Iterable[str]) -> None:
    """Raise UsageError for a note that is invalid for every bundle, before any work is spent on one."""
    for note in notes:
        split_note(note, lambda _: None)


def clean_statement(kind: str, text: str) -> str:
    """Return the value of `--cause` or `--fix` on one line. Raises UsageError if it is empty or too long."""
    if len(text) > LONGEST_NOTE:
        raise UsageError(f"--{kind} is longer than {LONGEST_NOTE:,} characters. Put the details into notes.")
    if not text.strip():
        raise UsageError(f"--{kind} has no text. Use a sentence such as '{EXAMPLE_STATEMENTS[kind]}'")
    return " ".join(text.split())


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
    text = tokens[_start_of_text(tokens, length) :]
    if text and not text[0].strip(_SEPARATORS):
        text = text[1:]
    if not text:
        raise UsageError("--note has no text. Use a form such as '01:05 Replaced the cable'.")
    return at, " ".join(text)


def _start_of_text(tokens: list[str], length: int) -> int:
    """Return where the text begins after a time of `length` words. Words that may belong to both stay in the text."""
    time, following = " ".join(tokens[:length]), tokens[length : length + 1]
    if not following or not following[0].strip(_SEPARATORS):
        return length
    continues_sentence = _ENDS_IN_ADVERB.search(time) and following[0][0].islower()
    if not continues_sentence and not _ENDS_IN_ADJECTIVE.search(time):
        return length
    return max((end for end, token in enumerate(tokens[:length], 1) if _CLOCK_TIME.search(token)), default=0)


def _describes_next_word(tokens: list[str], length: int) -> bool:
    """Return whether a time of `length` words ends in an adjective, which no new sentence or separator follows."""
    following = tokens[length].strip(_SEPARATORS) if tokens[length:] else ""
    return bool(following and not following.istitle() and _ENDS_IN_ADJECTIVE.search(tokens[length - 1]))


def _leading_time(tokens: list[str], date: Callable[[str], Instant | None]) -> tuple[Instant | None, int]:
    """Return the longest time at the beginning of a note, and the number of its words."""
    for length in range(min(len(tokens), _MOST_WORDS_OF_TIME), 0, -1):
        time = " ".join(tokens[:length]).rstrip(_SEPARATORS)
        has_zone = _ZONE_AT_END.search(time)
        if not (has_zone or _END_OF_TIME.search(time)) or (seconds_back(time) is None and not read_time(time)):
            continue
        if _describes_next_word(tokens, length):
            continue
        try:
            return date(time), length
        except UsageError:
            # A word such as SMART or NAT only looks like a time zone.
            if not has_zone:
                raise
    return None, 0
