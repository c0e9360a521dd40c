"""Counts and lengths of time as a comparison states them."""

from pveforensics.model.wording import count_words

_MINUTE_S = 60
_HOUR_S = 3600
_DAY_S = 86400


def times_words(count: int) -> str:
    """Return `once`, `twice` or `3 times`."""
    return {1: "once", 2: "twice"}.get(count, f"{count:,} times")


def length_words(seconds: float) -> str:
    """Return a length of time in one unit, such as `3 days` or `30 hours`.

    It is rounded down unless it is within a tenth of the next unit, so that it does not overstate what logs cover.
    """
    for unit_s, unit in ((_DAY_S, "day"), (_HOUR_S, "hour"), (_MINUTE_S, "minute")):
        count = int(seconds / unit_s + 0.1)
        if count >= 2:
            return count_words(count, unit)
    return count_words(int(seconds), "second")
