"""The table of the totals of each guest."""

import math
from collections.abc import Sequence

from pveforensics.case import schema
from pveforensics.incidents.durations import bounded_duration
from pveforensics.model.wording import count_words, guest_label
from pveforensics.report.clock import ReportClock
from pveforensics.report.impact_table import UNKNOWN
from pveforensics.report.phrases import known_times
from pveforensics.timebase import MINUTE, SECOND, duration_words

_SHORTEST_GAP_S = 10 * MINUTE / SECOND


def describe_period(totals: Sequence[schema.GuestAvailability], clock: ReportClock) -> str:
    """Return the title, such as `Downtime of 6 guests from 29 Dec to 5 Jan`."""
    edges = [edge for total in totals for edge in known_times(total.start, total.end)]
    dates = list(dict.fromkeys(map(clock.date, (min(edges), max(edges))))) if edges else []
    period = f" from {dates[0]} to {dates[1]}" if len(dates) > 1 else "".join(f" on {date}" for date in dates)
    return f"Downtime of {count_words(len(totals), 'guest')}{period}"


def write_totals(totals: Sequence[schema.GuestAvailability]) -> list[tuple[str, ...]]:
    """Return the cells of each guest, beginning with the one that had the most unplanned downtime."""
    worst_first = sorted(totals, key=lambda total: (not total.unplanned.count, -(total.unplanned.duration_s or 0)))
    return [
        (
            guest_label(total.guest, total.name),
            f"{total.unplanned.count:,}",
            _describe_sum(total.unplanned),
            _describe_sum(total.requested),
            UNKNOWN if total.availability is None else f"at most {math.ceil(total.availability * 10_000) / 100:g}%",
            _describe_coverage(total),
        )
        for total in worst_first
    ]


def _describe_sum(downtime: schema.SummedDowntime) -> str:
    if downtime.duration_s is None:
        return UNKNOWN
    return bounded_duration(downtime.duration_s, downtime.bound) if downtime.count else "None logged"


def _describe_coverage(total: schema.GuestAvailability) -> str:
    edges = known_times(total.start, total.end)
    if not edges:
        return "Nothing"
    gaps_s = (edges[-1] - edges[0]) / SECOND - total.covered_s
    covered = bounded_duration(total.covered_s, "exact")
    return f"{covered}; {duration_words(60 * round(gaps_s / 60))} missing" if gaps_s >= _SHORTEST_GAP_S else covered
