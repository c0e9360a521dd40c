"""The table of the totals of each guest."""

from collections.abc import Sequence
from decimal import ROUND_CEILING, ROUND_FLOOR, Decimal

from pveforensics.case import schema
from pveforensics.incidents.durations import bounded_duration
from pveforensics.model.wording import count_words, guest_label
from pveforensics.report.clock import ReportClock
from pveforensics.report.impact_table import UNKNOWN
from pveforensics.report.phrases import known_times
from pveforensics.timebase import MINUTE, SECOND, duration_words

_SHORTEST_GAP_S = 10 * MINUTE / SECOND
_PRECISIONS = [Decimal(10) ** -places for places in range(2, 8)]


def describe_period(totals: Sequence[schema.GuestAvailability], clock: ReportClock) -> str:
    """Return the title, such as `Availability of 6 guests from 29 Dec to 5 Jan`."""
    edges = [edge for total in totals for edge in known_times(total.start, total.end)]
    dates = list(dict.fromkeys(map(clock.date, (min(edges), max(edges))))) if edges else []
    period = f" from {dates[0]} to {dates[1]}" if len(dates) > 1 else "".join(f" on {date}" for date in dates)
    return f"Availability of {count_words(len(totals), 'guest')}{period}"


def write_totals(totals: Sequence[schema.GuestAvailability]) -> list[tuple[str, ...]]:
    """Return the cells of each guest, beginning with the one that had the most unplanned downtime."""
    return [
        (
            guest_label(total.guest, total.name) + (", removed" if total.is_removed else ""),
            f"{total.unplanned.count:,}",
            _describe_sum(total.unplanned),
            _describe_sum(total.requested),
            _describe_share(total.availability_min, total.availability),
            _describe_share(total.availability_without_requested_min, total.availability_without_requested),
            _describe_coverage(total),
        )
        for total in sorted(totals, key=_worst_first)
    ]


def _worst_first(total: schema.GuestAvailability) -> list[tuple[bool, float]]:
    return [(not downtime.count, -(downtime.duration_s or 0)) for downtime in (total.unplanned, total.requested)]


def _describe_share(lowest: float, highest: float | None) -> str:
    """Return a share or a range. A share is an upper limit too, and each limit is rounded so that it remains true."""
    if highest is None:
        return UNKNOWN
    upper = f"{_percent(highest, ROUND_CEILING)}%"
    if lowest == highest:
        return upper
    return f"{_percent(lowest, ROUND_FLOOR)} to {upper}" if lowest else f"at most {upper}"


def _percent(share: float, rounding: str) -> str:
    """Return a percentage with two decimals, or with as many as it takes to stay below 100."""
    rounded = ((100 * Decimal(str(share))).quantize(precision, rounding) for precision in _PRECISIONS)
    return f"{next((percent for percent in rounded if percent < 100), Decimal(100)).normalize():f}"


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
