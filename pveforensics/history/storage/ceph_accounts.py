"""Reconciles what several nodes logged about the health of their one Ceph cluster."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.index.by_node import group_neighbours
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.meanings import MEANINGS
from pveforensics.model import ClosedBy, Interval
from pveforensics.timebase import FOREVER_US

WORST_FIRST = tuple(MEANINGS["ceph"])


class HealthAccount(NamedTuple):
    """An unhealthy period as one node saw it. `phases` are its `blocked`, `stalled` and `nearfull` intervals."""

    health: Interval
    phases: tuple[Interval, ...] = ()


def reconcile_accounts(accounts: Sequence[HealthAccount]) -> Iterator[Interval]:
    """Yield the fullest account of each period for every node that saw it, with a common `episode` number.

    A node misses a part of the cluster log while its own monitor is down, so the accounts of one period can differ.
    """
    by_period = {id(account.health): account for account in accounts}
    periods = sorted((account.health for account in accounts), key=_start_us)
    for number, group in enumerate(_group_periods(periods)):
        fullest = min((by_period[id(period)] for period in group), key=_fullest_first)
        yield from _copy_to_nodes(_with_latest_end(fullest, group), group, str(number))


def _group_periods(periods: Sequence[Interval]) -> Iterator[Sequence[Interval]]:
    """Yield the periods that overlap. One with a logged recovery is never a part of an ongoing one."""
    since_us = min((_start_us(period) for period in periods if not period.fields["closed_by"]), default=FOREVER_US)

    def is_current(period: Interval) -> bool:
        if period.end is None:
            return not period.fields["closed_by"]
        return period.fields["closed_by"] != ClosedBy.BACK and period.end.us >= since_us

    yield from group_neighbours([period for period in periods if not is_current(period)], _overlaps)
    if current := list(filter(is_current, periods)):
        yield current


def _with_latest_end(account: HealthAccount, periods: Sequence[Interval]) -> HealthAccount:
    """Extend an account that ends only because the messages of its own node stopped."""
    if account.health.end is None or account.health.fields["closed_by"] == ClosedBy.BACK:
        return account
    last = max(periods, key=lambda period: period.end.us if period.end else FOREVER_US)
    fields = {**account.health.fields, "closed_by": last.fields["closed_by"]}
    return HealthAccount(replace(account.health, end=last.end, fields=fields), account.phases)


def _copy_to_nodes(account: HealthAccount, periods: Sequence[Interval], episode: str) -> Iterator[Interval]:
    for subject, own in {period.subject: period for period in periods}.items():
        health = replace(account.health, evidence=distinct_lines(*account.health.evidence, *own.evidence))
        for interval in (health, *account.phases):
            yield replace(interval, subject=subject, fields={**interval.fields, "episode": episode})


def _start_us(period: Interval) -> int:
    return period.start.us if period.start else FOREVER_US


def _overlaps(group: Sequence[Interval], period: Interval) -> bool:
    return any(other.end is not None and _start_us(period) <= other.end.us for other in group)


def _fullest_first(account: HealthAccount) -> tuple[int, bool, int]:
    """Prefer the worst complaint, then a log that dates the blocked I/O, and then the earliest start."""
    return WORST_FIRST.index(account.health.fields["how"]), not account.phases, _start_us(account.health)
