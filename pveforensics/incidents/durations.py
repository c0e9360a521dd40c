"""Durations with the bounds that follow from the meaning of their edges."""

import math
from collections.abc import Sequence
from typing import Literal

from pveforensics.model import AffectedGuest
from pveforensics.timebase import Instant, Meaning, duration_words, lower_bound_words, upper_bound_words

BRIEF_S = 5
"""A guest takes longer than this to shut down and boot, which the length of its stop leaves out."""
_FEWEST_MINUTES = 2
_NEGLIGIBLE_SHARE = 0.1
_EdgeContext = Literal["table", "list", "from", "until"]
_EDGE_WORDS: dict[_EdgeContext, dict[str, str]] = {
    "table": {"earliest": "after {}", "latest": "no later than {}"},
    "list": {"earliest": "after {}", "latest": "by {}"},
    "from": {"earliest": "{} at the earliest", "latest": "{} or earlier"},
    "until": {"earliest": "at least {}", "latest": "{} at the latest"},
}
_MEANINGS = {"earliest": Meaning.LAST_LINE, "latest": Meaning.DETECTED}


def bound_of(meaning: Meaning) -> str:
    """Return how a table qualifies a time: `exact`, `earliest`, `latest` or `detected`."""
    if meaning.is_earliest:
        return "earliest"
    if meaning.is_latest:
        return "latest"
    return "detected" if meaning is Meaning.PEER_REPORT else "exact"


def with_bound(at: Instant, bound: str) -> Instant:
    """Return the time of an edge with a meaning that says at least what the bound of its row does."""
    return at.meant_as(_MEANINGS[bound]) if bound in _MEANINGS and bound_of(at.meaning) != bound else at


def word_edge(bound: str, time: str = "", context: _EdgeContext = "table") -> str:
    """Return a time with its bound, in the words for a table, for the list, or for after `from` or `until`."""
    if bound in ("about", "detected"):
        return f"about {time}"
    return _EDGE_WORDS[context].get(bound, "{}").format(time)


def bounded_duration(seconds: float, bound: str) -> str:
    """Return a duration with its bound, such as `at least 81 s`, or from two minutes on, `about 4 min`.

    This is the only rounding of a downtime. A bound is rounded so that it remains true.
    """
    minutes = seconds / 60
    has_seconds = not _FEWEST_MINUTES <= round(seconds) / 60 < 60
    if bound == "at_least":
        return f"at least {lower_bound_words(seconds if has_seconds else 60 * math.floor(minutes))}"
    if bound == "at_most":
        return f"up to {upper_bound_words(seconds if has_seconds else 60 * math.ceil(minutes))}"
    shown_s = seconds if has_seconds else 60 * math.floor(minutes + 0.5)
    is_estimate = bound == "about" or abs(shown_s - seconds) > _NEGLIGIBLE_SHARE * seconds
    return f"about {duration_words(shown_s)}" if is_estimate else duration_words(shown_s)


def bound_of_span(start: Instant, end: Instant) -> str:
    """Return how the time between two edges is to be read: `exact`, `at_least`, `at_most` or `about`."""
    return bound_of_edges(bound_of(start.meaning), bound_of(end.meaning))


def bound_of_edges(start_bound: str, end_bound: str) -> str:
    """Return the same for edges with these bounds."""
    may_be_longer = start_bound == "latest" or end_bound == "earliest"
    may_be_shorter = start_bound == "earliest" or end_bound == "latest"
    if may_be_longer:
        return "about" if may_be_shorter else "at_least"
    if may_be_shorter:
        return "at_most"
    return "about" if "about" in (start_bound, end_bound) else "exact"


def bound_so_far(start_bound: str) -> str:
    """Return the same for an outage that is ongoing. From its earliest possible start, it has lasted at most that long."""
    return "at_most" if start_bound == "earliest" else "at_least"


def joint_data_age(rows: Sequence[AffectedGuest]) -> str:
    """Return the greatest age of the data with which these guests restarted, such as `up to 15 min`."""
    return bounded_duration(max(row.data_age_s or 0 for row in rows), "at_most")
