"""The small charts in a row of the page, each of which shows a finding along the logs of one bundle."""

from collections.abc import Sequence
from typing import Literal

from msgspec import Struct

from pveforensics.case.schema import Span
from pveforensics.compare.schema import Observation, Period
from pveforensics.report.phrases import time_us

_NARROWEST_MARK = 2  # This is a percentage of the width, as are all positions.


class StripMark(Struct, frozen=True):
    """A part of a strip. `up` is a time with logs, and `unknown` one that the bundle does not show."""

    kind: Literal["up", "unknown", "event", "condition"]
    start: int = 0
    end: int = 100


def draw_strip(observation: Observation, period: Period, kind: str) -> list[StripMark]:
    """Return the marks of one observation from back to front. Times without logs remain dotted."""
    if observation.outcome == "unknown":
        return [StripMark("unknown")]
    if kind == "state":
        # A state is known only for the bundle as a whole, so it fills the strip.
        return [StripMark("condition" if observation.outcome == "found" else "up")]
    occurrences = _positions(observation.occurrences, period)
    if observation.outcome == "found" and not occurrences:
        return [StripMark("unknown")]
    logs = [StripMark("up", *each) for each in _positions(period.coverage, period)]
    return [StripMark("unknown"), *logs, *(StripMark("event", *each) for each in occurrences)]


def _positions(spans: Sequence[Span], period: Period) -> list[tuple[int, int]]:
    """Return the start and end of each span that lies within the period. Spans that look the same appear once."""
    first, last = time_us(period.start), time_us(period.end)
    if first is None or last is None or last <= first:
        return []
    positions = []
    for span in spans:
        start = time_us(span.start)
        end = time_us(span.end) or start
        if start is None or end is None or end < first or start > last:
            continue
        start_percent, end_percent = (round((us - first) * 100 / (last - first)) for us in (start, end))
        start_percent = min(max(start_percent, 0), 100 - _NARROWEST_MARK)
        positions.append((start_percent, min(max(end_percent, start_percent + _NARROWEST_MARK), 100)))
    return list(dict.fromkeys(positions))
