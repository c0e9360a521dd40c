"""Reconciles what several nodes logged about the health of their one Ceph cluster."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.history.by_node import group_neighbours
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.meanings import MEANINGS
from pveforensics.model import Interval
from pveforensics.timebase import FOREVER_US

WORST_FIRST = tuple(MEANINGS["ceph"])


class HealthAccount(NamedTuple):
    """An unhealthy period as one node saw it. `phases` are its `blocked` and `nearfull` intervals."""

    health: Interval
    phases: tuple[Interval, ...] = ()


def reconcile_accounts(accounts: Sequence[HealthAccount]) -> Iterator[Interval]:
    """Yield the fullest account of each period for every node that saw it, with a common `episode` number.

    A node misses a part of the cluster log while its own monitor is down, so the accounts of one period can differ.
    """
    by_period = {id(account.health): account for account in accounts}
    periods = sorted((account.health for account in accounts), key=_start_us)
    ended = [period for period in periods if period.fields["closed_by"]]
    ongoing = [period for period in periods if not period.fields["closed_by"]]
    groups = filter(None, (*group_neighbours(ended, _overlaps), ongoing))
    for number, group in enumerate(groups):
        fullest = min((by_period[id(period)] for period in group), key=_fullest_first)
        yield from _copy_to_nodes(fullest, group, str(number))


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
