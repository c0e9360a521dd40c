"""The one time of recovery that the status of every output gives."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.report.clock import ReportClock
from pveforensics.report.phrases import time_us
from pveforensics.report.unavailable import is_of_guest, kind_of
from pveforensics.timebase import SECOND


class RecoveryTime(NamedTuple):
    """When an incident was over, and the lines of the outage that ended then."""

    us: int
    is_upper_bound: bool
    evidence: Sequence[str] = ()


def find_recovery(outages: Sequence[schema.OutageRow], restored: str | None) -> RecoveryTime | None:
    """Return the milestone `restored`, unless it is unknown or a guest or a rebooted node came back after it."""
    failures = [row for row in outages if not row.planned] or outages
    deciding = list(filter(_delays_recovery, failures))
    restored_us = time_us(restored)
    if restored_us is not None and all((time_us(row.end) or 0) <= restored_us for row in deciding):
        return _at_milestone(failures, restored_us)
    # The return from a reboot during the repair does not show that the failure itself was over.
    shows_end = restored_us is not None or not all(row.during_repair for row in deciding)
    needed = list(map(_end_of, deciding if shows_end else failures))
    return max(filter(None, needed), default=None) if all(needed) else None


def _delays_recovery(row: schema.OutageRow) -> bool:
    return is_of_guest(row) or (row.during_repair and kind_of(row) == "node")


def _at_milestone(failures: Sequence[schema.OutageRow], us: int) -> RecoveryTime:
    """Return a milestone with the bound of the outage that ended then, because the report stores none for it."""
    matching = (end for end in map(_end_of, failures) if end and abs(end.us - us) < SECOND)
    return min(matching, key=lambda end: end.is_upper_bound, default=RecoveryTime(us, is_upper_bound=True))


def _end_of(row: schema.OutageRow) -> RecoveryTime | None:
    us = time_us(row.end)
    if us is None or row.end_bound == "earliest":
        return None
    return RecoveryTime(us, row.end_bound == "latest" and not row.end_close, row.evidence)


def date_recovery(recovery: RecoveryTime | None, checked_us: int | None, clock: ReportClock) -> str:
    """Return what follows the word "Recovered", such as ` at 02:13 CET, last checked at 02:40`."""
    if recovery is None:
        return "" if checked_us is None else f", last checked {clock.with_preposition('at', checked_us, has_zone=True)}"
    clock = clock.for_list((recovery.us, checked_us))
    ended = clock.with_preposition("by" if recovery.is_upper_bound else "at", recovery.us, has_zone=True)
    if checked_us is None or clock.with_zone(max(checked_us, recovery.us)) == clock.with_zone(recovery.us):
        return f" {ended}"
    return f" {ended}, last checked {clock.for_day(recovery.us).with_preposition('at', checked_us)}"
