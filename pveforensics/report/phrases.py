"""Small helpers for the times and texts of a JSON report."""

import functools

from pveforensics.model.wording import count_words
from pveforensics.timebase import parse_moment, rfc3339


@functools.lru_cache(maxsize=65536)
def time_us(time: str | None) -> int | None:
    """Return the microseconds since 1970 of a time in the JSON report, or None if it is missing or invalid."""
    try:
        return parse_moment(time).us if time else None
    except ValueError:
        return None


def known_times(*times: str | None) -> list[int]:
    """Return the microseconds of those times that are known."""
    return [us for us in map(time_us, times) if us is not None]


def stamp_words(us: int) -> str:
    """Return `2026-03-14 02:14:31`, in UTC."""
    return rfc3339(us)[:19].replace("T", " ")


def capitalize(text: str) -> str:
    """Return the text with a capital first letter, and the rest unchanged."""
    return text[:1].upper() + text[1:]


def as_sentence(text: str) -> str:
    """Return the text with a final period, unless it is empty or already ends a sentence."""
    text = text.strip()
    return text if not text or text.endswith((".", "!", "?")) else f"{text}."


def size_in_decimal(count: int) -> str:
    """Return `812 bytes` or `3.4 MB`."""
    for unit, step in (("GB", 10**9), ("MB", 10**6), ("kB", 10**3)):
        if count >= step:
            return f"{count / step:.1f} {unit}"
    return count_words(count, "byte")
