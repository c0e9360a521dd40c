"""Sums the downtime of each guest over the time that the logs of its node cover."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.totals import as_estimate, sum_by_subject
from pveforensics.model import GuestState, OutageRow
from pveforensics.model.availability import GuestAvailability, SummedDowntime
from pveforensics.model.wording import sort_names
from pveforensics.timebase import MINUTE, SECOND, Instant, merge_spans

_Span = tuple[Instant, Instant]
_UNCERTAINTY_US = MINUTE
"""An edge that is only close to the true time is within a poll or a watchdog period of it."""


def sum_availability(
    index: CaseIndex, rows: Sequence[OutageRow], in_doubt: Iterable[str], since: Instant | None
) -> Iterator[GuestAvailability]:
    """Yield the totals of each guest that was out or is running. Those `in_doubt` may have stopped without a row."""
    first, last = since or index.start, index.end
    if first is None or last is None:
        return
    measured = (row for row in rows if row.is_downtime)
    by_guest = group_by_key((row.subject, _clip(row, first)) for row in measured if row.end_us > first.us)
    running = (guest for guest in index.guests if find_state_of_guest(index, guest).state is GuestState.RUNNING)
    doubtful = set(in_doubt)
    for guest in sort_names((*by_guest, *running, *doubtful)):
        yield _sum_guest(index, guest, by_guest[guest], (first, last), is_in_doubt=guest in doubtful)


def _sum_guest(
    index: CaseIndex, guest: str, rows: Sequence[OutageRow], period: _Span, *, is_in_doubt: bool
) -> GuestAvailability:
    first, last = period
    logged = _list_logged(index, guest, first)
    # A node logs nothing while it is down, but that time is known too.
    known = [(row.start, row.end or last) for row in rows if row.start and row.duration_s]
    covered = merge_spans((*logged, *known))
    covered_s = sum(end.seconds_since(start) for start, end in covered)
    has_figure = bool(logged) and not is_in_doubt
    return GuestAvailability(
        guest=guest,
        name=index.record_of(guest).name,
        unplanned=_sum([row for row in rows if not row.planned]),
        requested=_sum([row for row in rows if row.planned]),
        start=covered[0][0] if covered else None,
        end=covered[-1][1] if covered else None,
        covered_s=covered_s,
        availability=_highest_share(index, rows, covered_s) if has_figure else None,
    )


def _list_logged(index: CaseIndex, guest: str, first: Instant) -> list[_Span]:
    """Return what the logs of a guest's node cover from a time on."""
    record = index.record_of(guest)
    node = index.nodes.get(record.last_node or record.configured_on)
    return [(max(start, first), end) for start, end in node.coverage if end > first] if node else []


def _highest_share(index: CaseIndex, rows: Sequence[OutageRow], covered_s: float) -> float | None:
    """Return the share of a time in which a guest can have worked, unless one of its rows has no duration."""
    if not covered_s or any(row.duration_s is None for row in rows):
        return None
    nodes = (index.record_of(row.subject).node_at(row.start) if row.start else "" for row in rows)
    down_s = sum(_certain_seconds(index, row, node) for row, node in zip(rows, nodes, strict=True))
    return max(0.0, 1 - down_s / covered_s)


def _clip(row: OutageRow, first: Instant) -> OutageRow:
    """Return the part of a row within the period."""
    if row.start is None or row.duration_s is None or first <= row.start:
        return row
    return replace(row, start=first, duration_s=max(0.0, row.duration_s - first.seconds_since(row.start)))


def _sum(rows: Sequence[OutageRow]) -> SummedDowntime:
    totals = sum_by_subject(replace(as_estimate(row), condition="") for row in rows)
    return SummedDowntime(len(totals[0].periods), totals[0].seconds, totals[0].bound) if totals else SummedDowntime()


def _certain_seconds(index: CaseIndex, row: OutageRow, node: str) -> float:
    """Return for how long a guest was out at least, so that its availability is an upper bound."""
    seconds = row.duration_s or 0
    if row.bound in ("exact", "at_least"):
        return seconds
    if as_estimate(row).bound == "about":
        return max(0.0, seconds - _UNCERTAINTY_US / SECOND)
    # After a crash at an unknown time, only the boot shows that the guest was down.
    boot = index.returns_of(node).after(row.start_us) if node else None
    return max(0.0, row.end.seconds_since(boot)) if boot and row.end and row.end_bound == "exact" else 0
