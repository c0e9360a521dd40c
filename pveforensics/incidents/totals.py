"""Sums the rows of an incident. The headline, the status and the brief read their numbers from here."""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import bound_of_edges, with_bound
from pveforensics.model import OutageRow, SubjectTotal
from pveforensics.model.incidents import AFTERWARD
from pveforensics.timebase import SECOND, Instant, Meaning

KINDS = (
    "guest",
    "guest_service",
    "node",
    "quorum",
    "qdevice",
    "web",
    "storage",
    "filesystem",
    "service",
    "replication",
    "backup",
    "lock",
)
"""The kinds of subjects, beginning with what users notice most."""

_SAME_MOMENT_US = 3 * SECOND
"""Two programs log one change of state up to this far apart."""
_CLOSE_BOUNDS = ("exact", "about", "detected")


class Totals(NamedTuple):
    """The sum of an incident."""

    guests: Sequence[SubjectTotal] = ()
    """The guests that were out, the longest first. Those that a reboot stopped count only if there are no others."""
    start: Instant | None = None
    """The start of its first row. A replication job may have been failing unnoticed for days, and does not count."""
    end: Instant | None = None
    """When everything worked again, if that is known."""


def join_restarts(rows: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the rows as users saw them. A guest that did not return from a restart has one row, from its stop."""
    stops = {(row.subject, row.stopped_at.us) for row in rows if row.stopped_at}
    return [_from_its_stop(row) for row in rows if (row.subject, row.start_us) not in stops]


def _from_its_stop(row: OutageRow) -> OutageRow:
    if row.stopped_at is None or row.start is None:
        return row
    planned_s = row.start.seconds_since(row.stopped_at)
    seconds = None if row.duration_s is None else planned_s + row.duration_s
    return replace(row, start=row.stopped_at, duration_s=seconds, stopped_at=None, unplanned_from=row.start)


def sum_rows(rows: Sequence[OutageRow], main_end: Instant | None = None) -> Totals:
    """Return the sum of the rows of one incident. `main_end` is the recovery of its main failure, which may have no row."""
    failures = [row for row in rows if not row.planned]
    guests = sum_by_subject(row for row in join_restarts(failures) if row.kind == "guest" and row.effect != "failing")
    victims = [guest for guest in guests if not guest.is_bystander] or guests
    return Totals(
        guests=sorted(victims, key=lambda guest: -(guest.seconds or 0)),
        start=min((row.start for row in failures if row.start and row.kind != "replication"), default=None),
        end=_find_end(failures or rows, main_end),
    )


def sum_missed_rows(rows: Sequence[OutageRow]) -> Totals:
    """Return the edges of the requested stops or reported rows that make an incident without a failure an outage."""
    return Totals(start=rows[0].start, end=max(rows, key=lambda row: row.end_us).end)


def sum_most_noticeable(rows: Sequence[OutageRow]) -> Sequence[SubjectTotal]:
    """Return the totals that give an incident its length: those of its guests, or else of the next kind that was out."""
    if guests := sum_rows(rows).guests:
        return guests
    failures = [row for row in rows if not row.planned] or rows
    by_kind = group_by_key((total.first.kind, total) for total in sum_by_subject(failures))
    return next((by_kind[kind] for kind in KINDS if kind in by_kind), [])


def sum_by_subject(rows: Iterable[OutageRow]) -> list[SubjectTotal]:
    """Return the total of each subject. The rows are in order of time."""
    by_subject = group_by_key(((row.subject, row.condition == AFTERWARD), row) for row in rows)
    return [_sum_subject(own) for own in by_subject.values()]


def _sum_subject(rows: Sequence[OutageRow]) -> SubjectTotal:
    periods = [[rows[0]]]
    for earlier, later in pairwise(rows):
        follows_at_once = later.start and abs(later.start_us - earlier.end_us) <= _SAME_MOMENT_US
        if follows_at_once or _overlap_s(earlier, later):
            periods[-1].append(later)
        else:
            periods.append([later])
    return _sum(periods)


def _overlap_s(earlier: OutageRow, later: OutageRow) -> float:
    """Return for how long the next state of a subject had lasted when the earlier one ended, or else 0."""
    if earlier.start is None or earlier.end is None or later.duration_s is None:
        return 0
    takes_over = earlier.start_us <= later.start_us and earlier.end_us <= later.end_us
    overlap_us = earlier.end_us - later.start_us
    return min(overlap_us / SECOND, later.duration_s) if takes_over and overlap_us > _SAME_MOMENT_US else 0


def sum_periods(rows: Iterable[OutageRow]) -> SubjectTotal:
    """Return the total of rows of which each is a period of its own."""
    return _sum([[row] for row in rows])


def _sum(periods: Sequence[Sequence[OutageRow]]) -> SubjectTotal:
    rows = [row for period in periods for row in period]
    bounds = set(map(_bound_of_period, periods)) - {"exact"} or {"exact"}
    lengths = [row.duration_s for row in rows if row.duration_s is not None]
    # A lower bound and an upper bound add up to no estimate.
    is_known = len(lengths) == len(rows) and not bounds >= {"at_least", "at_most"}
    bound = next(bound for bound in ("at_least", "at_most", "about", "exact") if bound in bounds)
    counted_twice_s = sum(_overlap_s(earlier, later) for period in periods for earlier, later in pairwise(period))
    return SubjectTotal(periods, sum(lengths) - counted_twice_s if is_known else None, bound)


def _bound_of_period(rows: Sequence[OutageRow]) -> str:
    """Return how the length of a period is to be read. It does not depend on when one state became the next."""
    first, last = rows[0], rows[-1]
    if first is last or last.ongoing:
        return last.bound
    bound = bound_of_edges(first.start_bound, last.end_bound)
    return "about" if bound == "exact" and "about" in (first.bound, last.bound) else bound


def _find_end(rows: Sequence[OutageRow], main_end: Instant | None) -> Instant | None:
    """Return the end of the main failure, unless that is unknown or something vital came back after it."""
    awaited = [row for row in rows if row.kind == "guest" or (row.during_repair and row.kind == "node")]
    awaited += filter(_is_vital_and_back, rows) if main_end else ()
    if main_end and all(row.end is None or row.end.us <= main_end.us for row in awaited):
        return _as_dated_by_rows(main_end, rows)
    # The return from a reboot does not show that the failure itself was over.
    shows_end = main_end is not None or not all(row.during_repair for row in awaited)
    returns = [_return_of(total.last) for total in sum_by_subject(awaited if shows_end else rows)]
    return max(filter(None, returns), default=None) if all(returns) else None


def _as_dated_by_rows(moment: Instant, rows: Sequence[OutageRow]) -> Instant:
    """Return a moment with the best bound that a row has for it."""
    same = (end for end in map(_return_of, rows) if end and abs(end.us - moment.us) < SECOND)
    return min(same, key=lambda end: (end.meaning.is_latest, -end.us), default=moment)


def _is_vital_and_back(row: OutageRow) -> bool:
    """Return whether a row dates the return of a failed node, of its quorum or of its management."""
    if row.kind in ("node", "quorum"):
        return not row.planned and _return_of(row) is not None
    is_of_management = row.kind == "web" or row.subject.startswith("service:pve-cluster@")
    return is_of_management and row.end is not None and row.end_bound == "exact"


def _return_of(row: OutageRow) -> Instant | None:
    """Return when the subject of a row worked again. The last of its errors does not show that."""
    return None if row.end is None or row.end_bound == "earliest" else with_bound(row.end, row.end_bound)


def as_estimate_with_end_bound(row: OutageRow) -> OutageRow:
    """Return a row for a reader who sees seconds. A bound of its end would otherwise read as a logged time."""
    return replace(as_estimate(row), end=row.end, end_bound=row.end_bound)


def as_estimate(row: OutageRow) -> OutageRow:
    """Return a row for a reader who wants minutes. Only its duration says that times within a poll are not exact."""
    is_start_close = row.start_close or row.start_bound in _CLOSE_BOUNDS
    is_end_close = row.end_close or row.end_bound in _CLOSE_BOUNDS
    is_estimate = is_start_close and is_end_close and row.bound != "exact" and row.end is not None
    return replace(
        row,
        start_bound="exact" if is_start_close else row.start_bound,
        end=row.end.meant_as(Meaning.ITSELF) if row.end and is_end_close else row.end,
        end_bound="exact" if is_end_close else row.end_bound,
        bound="about" if is_estimate else row.bound,
    )
