"""Sums the rows of each guest, and finds the limits of its availability."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import zip_longest
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.edges import bound_edges
from pveforensics.incidents.impact.guest_lifetimes import GuestLifetime, Span
from pveforensics.incidents.outage_rows import OutageTable
from pveforensics.incidents.totals import as_estimate, join_restarts, sum_by_subject
from pveforensics.model import OutageRow
from pveforensics.model.availability import GuestAvailability, SummedDowntime
from pveforensics.model.wording import sort_names
from pveforensics.timebase import SECOND, Instant, merge_spans

_BEFORE_ALL = Instant(0)
_DIGITS = 9
"""A share with this many digits shows one second in years."""


class _CountedRow(NamedTuple):
    """The part of a row within a period: as the row states it, at its shortest, and at its longest."""

    row: OutageRow
    stated: Span
    shortest: Span
    longest: Span
    known: Span
    """The time that needs no log, because the guest was down, or went down with its node in that time."""

    @property
    def bound(self) -> str:
        """How its length is to be read. A doubt about the time outside the period does not matter."""
        return "exact" if _seconds([self.shortest]) == _seconds([self.longest]) else as_estimate(self.row).bound


def sum_availability(index: CaseIndex, table: OutageTable, since: Instant | None) -> Iterator[GuestAvailability]:
    """Yield the totals of each guest, other than those that were off all the time."""
    if index.end is None:
        return
    downtimes = join_restarts([row for row in table.rows if row.is_downtime])
    rows = group_by_key((row.subject, row) for row in (*downtimes, *table.possible_downtimes))
    actions = group_by_key((action.guest, action) for action in index.case.history.actions)
    for guest in sort_names((*rows, *index.guests)):
        life = GuestLifetime(index, index.record_of(guest), rows[guest], actions[guest])
        period = max(since or _BEFORE_ALL, life.began or _BEFORE_ALL), min(index.end, life.removed or index.end)
        if period[0] < period[1] and life.may_have_run:
            yield _sum_guest(life, list(_count_rows(index, life, period)), period)


def _count_rows(index: CaseIndex, life: GuestLifetime, period: Span) -> Iterator[_CountedRow]:
    """Yield the rows that reach into a period. One without an end was over when the next began."""
    first, last = period
    for row, following in zip_longest(life.rows, life.rows[1:]):
        is_superseded = row.end is None and following and 0 < following.start_us <= first.us
        if row.end_us > first.us and not is_superseded:
            is_last_state = life.removed and row.start and row.end is None and following is None
            yield _clip(_until_removal(index, row, last) if is_last_state else row, period)


def _until_removal(index: CaseIndex, row: OutageRow, removed: Instant) -> OutageRow:
    seconds = (removed.us - row.start_us) / SECOND
    return bound_edges(index, replace(row, end=removed, duration_s=seconds, ongoing=False, end_limits=None))


def _clip(row: OutageRow, period: Span) -> _CountedRow:
    first, last = period

    def within(start: Instant, end: Instant) -> Span:
        start = min(max(start, first), last)
        return start, min(max(end, start), last)

    start, end, stated = row.start_edge, row.end_edge, row.start or row.end or last
    return _CountedRow(
        row,
        stated=within(stated, stated.plus(row.duration_s or 0)),
        shortest=within(start.latest or last, end.earliest or first),
        longest=within(start.earliest or first, end.latest or last),
        known=within(stated, end.earliest or first),
    )


def _sum_guest(life: GuestLifetime, rows: Sequence[_CountedRow], period: Span) -> GuestAvailability:
    logged = list(life.list_logged(period))
    covered = merge_spans((*logged, *(each.known for each in rows if each.row.duration_s)))
    shown = [each for each in rows if _is_listed(each.row)]
    by_request = group_by_key((each.row.planned, each) for each in shown)
    unplanned, requested = by_request[False], by_request[True]
    unlogged = list(life.list_unlogged_stops())
    measured = merge_spans((*covered, *(each.stated for each in shown)))
    total = GuestAvailability(
        guest=life.record.guest,
        name=life.record.name,
        is_removed=life.removed is not None,
        unplanned=_sum(unplanned, [*unlogged, *_after_gaps(requested)]),
        requested=_sum(requested, [*unlogged, *_after_gaps(unplanned)]),
        start=measured[0][0] if measured else None,
        end=measured[-1][1] if measured else None,
        covered_s=_seconds(covered),
    )
    if not (life.has_run and _seconds(logged)) or any(each.row.duration_s is None for each in rows):
        return total
    lowest, highest = _limit_share(life, shown, unlogged, covered)
    lowest_unplanned, highest_unplanned = _limit_share(life, unplanned, [*unlogged, *_after_gaps(requested)], covered)
    return replace(
        total,
        availability=highest,
        availability_min=lowest,
        availability_without_requested=highest_unplanned,
        availability_without_requested_min=lowest_unplanned,
    )


def _is_listed(row: OutageRow) -> bool:
    """Return False for a mere doubt, and for a failure of which neither a start nor an incident is known."""
    return row.effect != "unknown" and bool(row.start or row.incident or row.planned)


def _after_gaps(rows: Sequence[_CountedRow]) -> list[Span]:
    """Return the parts of rows from a gap in the logs on. The guest may have returned, and stopped for another reason."""
    return [(each.shortest[1], each.longest[1]) for each in rows if each.row.end_limits and each.bound != "exact"]


def _sum(rows: Sequence[_CountedRow], doubts: Sequence[Span]) -> SummedDowntime:
    """Return the total of rows. In the `doubts`, their guest may have had more downtime of this kind."""
    if not rows:
        return SummedDowntime()
    count = len(sum_by_subject(replace(each.row, condition="") for each in rows)[0].periods)
    if any(each.row.duration_s is None for each in rows):
        return SummedDowntime(count, None)
    bounds = {each.bound for each in rows}
    if "at_least" in bounds or doubts:
        return SummedDowntime(count, _seconds(each.shortest for each in rows), "at_least")
    if "at_most" in bounds:
        return SummedDowntime(count, _seconds(each.longest for each in rows), "at_most")
    return SummedDowntime(count, _seconds(each.stated for each in rows), "about" if "about" in bounds else "exact")


def _limit_share(
    life: GuestLifetime, rows: Sequence[_CountedRow], doubts: Sequence[Span], covered: Sequence[Span]
) -> tuple[float, float]:
    """Return the lowest and the highest share of the covered time that these rows leave."""
    covered_s = _seconds(covered)
    possible = [*(each.longest for each in rows), *doubts]
    most_s = _seconds(possible) + covered_s - _seconds((*possible, *covered))  # That is their intersection.
    # No guest is down for less than a second, and so none that was down has 100%.
    least_s = max(_seconds(each.shortest for each in rows), min(1, most_s) if rows else 0)
    stepped_s = life.sum_clock_steps_s((covered[0][0], covered[-1][1]))
    lowest = 1 - most_s / max(covered_s - stepped_s, most_s, 1)
    return round(lowest, _DIGITS), round(1 - least_s / (covered_s + stepped_s), _DIGITS)


def _seconds(spans: Iterable[Span]) -> float:
    return sum(end.us - start.us for start, end in merge_spans(spans)) / SECOND
