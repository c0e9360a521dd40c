"""Finds the failures that come and go at the same hours on consecutive days, like a backup server that sleeps."""

from collections.abc import Iterator, Sequence

from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.model import Criticality, Finding
from pveforensics.timebase import DAY, HOUR, MINUTE

_SAME_HOUR_US = HOUR + MINUTE
"""A schedule moves by this much with daylight saving time, as seen by a poll."""
_LONG_US = 15 * MINUTE


def find_habitual(failures: Sequence[Finding], spans: Sequence[Span], end_us: int) -> list[Finding]:
    """Return the failures of one subject that lie within its usual hours. `spans` has the time of each, in order.

    A reboot or the edge of a log can cut a period, so a part of those hours is enough.
    """
    usual = SpanIndex(_find_daily(spans, end_us), lambda span: span)
    habitual = []
    for failure, (first_us, last_us) in zip(failures, spans, strict=True):
        is_serious = failure.criticality.rank >= Criticality.HIGH.rank
        if failure.class_ == "storage_failure" and is_serious and last_us - first_us >= _LONG_US:
            continue  # Guests depend on this storage, so it is an outage at any hour.
        near = usual.touching(first_us - 3 * DAY, first_us + 3 * DAY)
        if any(_is_within_hours((first_us, last_us), hours) for hours in near):
            habitual.append(failure)
    return habitual


def _find_daily(spans: Sequence[Span], end_us: int) -> Iterator[Span]:
    """Yield the periods that were repeated on the next day. The repetition may still be in progress."""
    by_time = SpanIndex(spans, lambda span: span)
    for span in spans:
        first_us, last_us = (edge_us + DAY for edge_us in span)
        for later in by_time.touching(first_us - _SAME_HOUR_US, first_us + _SAME_HOUR_US):
            starts_alike = abs(later[0] - first_us) <= _SAME_HOUR_US
            ends_alike = abs(later[1] - min(last_us, end_us)) <= _SAME_HOUR_US
            if starts_alike and ends_alike:
                yield span
                break


def _is_within_hours(span: Span, hours: Span) -> bool:
    """Return whether a period lies within the hours of one on any day, and is not clearly longer."""
    length_us, usual_us = span[1] - span[0], hours[1] - hours[0]
    offset_us = (span[0] - hours[0] + _SAME_HOUR_US) % DAY - _SAME_HOUR_US
    return offset_us + length_us <= usual_us + _SAME_HOUR_US and length_us < 2 * usual_us + _LONG_US
