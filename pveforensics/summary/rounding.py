"""Rewrites the durations in a text for its reader. The stored numbers stay exact."""

import math
import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.timebase import duration_words

_DURATION = LazyPattern(
    r"`[^`]*`|“[^”]*”|"  # Code and quotations match without any seconds, and so stay as they are.
    r"(?P<bound>\b(?:[Uu]p to|[Aa]t least|[Aa]bout|[Mm]ore than|[Oo]ver) )?"
    r"(?<![\w.,])(?:(?P<minutes>\d{1,2}) min )?(?P<seconds>\d{1,3}) s\b"
)
_LOWER_BOUNDS = ("at least ", "more than ", "over ")
_NEGLIGIBLE_SHARE = 0.1


def round_durations(text: str) -> str:
    """Return a text whose durations of a minute or more have no seconds. Every bound remains true."""
    return _DURATION.sub(_round_to_minutes, text)


def _seconds_of(found: re.Match[str]) -> int:
    return 60 * int(found["minutes"] or 0) + int(found["seconds"] or 0)


def _round_to_minutes(found: re.Match[str]) -> str:
    exact, bound = _seconds_of(found) / 60, found["bound"] or ""
    if exact < 1:
        return found[0]
    if bound.lower() == "up to ":
        minutes = math.ceil(exact)
    else:
        minutes = math.floor(exact if bound.lower() in _LOWER_BOUNDS else exact + 0.5)
    is_coarse = not bound and abs(minutes - exact) > _NEGLIGIBLE_SHARE * exact
    hedge = "about " if is_coarse else ""
    duration = "1 min" if minutes == 1 else duration_words(60 * minutes)
    return f"{bound}{hedge}{duration}"
