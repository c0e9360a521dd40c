"""The changes of a report's time zone, so that its script reads and writes local times without a zone database."""

import datetime
from bisect import bisect_left
from itertools import pairwise

from pveforensics.report.clock import ReportClock
from pveforensics.timebase import DAY, SECOND

_STEP_S = 14 * DAY // SECOND
"""No zone changes twice in this time."""
_MARGIN_S = 4 * _STEP_S
"""The administrator can state a time outside of the logs."""
_MOST_STEPS = 52


def list_zones(clock: ReportClock) -> list[dict[str, int | str]]:
    """Return the `Zone` of `scripts/logic/times.js` for each part of the logs, but only of their last two years."""

    def describe(second: int) -> dict[str, int | str]:
        offset = clock.local(second * SECOND).utcoffset() or datetime.timedelta()
        return {"offset": int(offset.total_seconds()), "name": clock.zone_name(second * SECOND)}

    def find_change(before: int, after: int) -> int:
        return before + bisect_left(range(before, after), True, key=lambda each: describe(each) != describe(before))

    first_us, last_us = clock.span or (clock.day or 0, clock.day or 0)
    samples = range(max(0, first_us // SECOND - _MARGIN_S), last_us // SECOND + _MARGIN_S, _STEP_S)[-_MOST_STEPS:]
    changes = [find_change(*pair) for pair in pairwise(samples) if describe(pair[0]) != describe(pair[1])]
    return [{"from": second, **describe(second)} for second in (*samples[:1], *changes)]
