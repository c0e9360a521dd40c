"""Sums up the periods in which a running guest hung or was cut off several times in one incident."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.model import ImpactRow
from pveforensics.timebase import FOREVER_US


def separate_periods(rows: Iterable[ImpactRow]) -> list[ImpactRow]:
    """Return the rows that have a known period in order of time. Several reports of one period give one row."""
    dated = (row for row in rows if row.start and (row.end or row.ongoing))
    periods: list[ImpactRow] = []
    for row in sorted(dated, key=_start_us):
        if not periods or _start_us(row) > _end_us(periods[-1]):
            periods.append(row)
        elif _end_us(row) > _end_us(periods[-1]):
            periods[-1] = _extended(periods[-1], row)
    return periods


def sum_periods(periods: Sequence[ImpactRow]) -> ImpactRow:
    """Return one row from the first start to the last end, which leaves the pauses out of the affected time."""
    total, *later = periods
    for period in later:
        pause_s = period.start.seconds_since(total.end) if period.start and total.end else 0
        total = replace(_extended(total, period), uptime_s=total.uptime_s + pause_s)
    return replace(total, outage_count=len(periods))


def _extended(row: ImpactRow, later: ImpactRow) -> ImpactRow:
    bounds = {row.bound, later.bound} - {"exact"} or {"exact"}
    bound = bounds.pop() if len(bounds) == 1 else "about"
    lines = tuple(dict.fromkeys((*row.evidence[:2], *later.evidence[:2])))
    return replace(row, end=later.end, end_bound=later.end_bound, ongoing=later.ongoing, bound=bound, evidence=lines)


def _start_us(row: ImpactRow) -> int:
    return row.start.us if row.start else 0


def _end_us(row: ImpactRow) -> int:
    return row.end.us if row.end else FOREVER_US
