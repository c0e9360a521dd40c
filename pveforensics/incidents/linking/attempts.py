"""Joins the failed attempts during an outage to its first failure. They are no incidents of their own."""

from collections.abc import Iterator, Sequence

from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.failures import failure_time, interrupts_web_interface, is_failed_start, is_refused_by_lock
from pveforensics.incidents.linking.in_effect import CausePeriods
from pveforensics.model import Ending, Finding
from pveforensics.model.outages import RELAPSE_US, Aspect, Capability, Outage
from pveforensics.timebase import HOUR, MINUTE

_LONGEST_PAUSE_US = 12 * HOUR
"""A repair can wait overnight. After a longer pause, another fault may have been added."""
_OF_GUESTS = (Aspect.RUNNING, Aspect.UNPAUSED, Aspect.OPERABLE)
_OF_SERVICES = (Aspect.SERVICE, Aspect.WEB)


def pair_attempts(failures: Sequence[Finding], periods: CausePeriods) -> Iterator[tuple[str, str]]:
    """Yield pairs of ids that chain the failures of one outage. These must be in order of time."""
    latest: dict[tuple[Capability, int], Finding] = {}
    for failure in (failure for failure in failures if failure.start):
        of_services = (out for out in periods.outages.of_findings([failure]) if out.capability.aspect in _OF_SERVICES)
        for outage in (*of_services, *_outages_of_guest(failure, periods), *_lock_that_refused(failure, periods)):
            key = (outage.capability, outage.start_us)
            if key in latest and _continues(latest[key], failure):
                yield latest[key].id, failure.id
            latest[key] = failure
    yield from _ends_of_hangs(failures)
    yield from _first_signs_of_web_outages(failures)


def _continues(earlier: Finding, later: Finding) -> bool:
    """Return whether a failure followed another soon. A guest that started in between has a new fault."""
    if is_failed_start(earlier) and earlier.recovered_by and earlier.recovered_by.us < start_us(later):
        return False
    longest_us = RELAPSE_US if earlier.ending is Ending.SILENCE else _LONGEST_PAUSE_US
    return start_us(later) - end_us(earlier) <= longest_us


def _outages_of_guest(failure: Finding, periods: CausePeriods) -> Iterator[Outage]:
    """Yield the outages that the only guest of a failure was in, if that took it out or was a request for it."""
    at = failure_time(failure)
    if at is None or len(failure.guests) != 1 or not _concerns_power_state(failure, periods):
        return
    for aspect in _OF_GUESTS:
        outage = periods.outages.latest(Capability(aspect, failure.guests[0]), at.us)
        if outage is None or at.us > outage.end_us:
            continue
        # Nothing shows that a guest accepts requests again until somebody stops it, which can be months later.
        if aspect is not Aspect.OPERABLE or str(outage.capability) in failure.needs_working:
            yield outage


def _lock_that_refused(failure: Finding, periods: CausePeriods) -> Iterator[Outage]:
    """Yield the time in which the only guest of a failure stayed locked, if that lock is why it failed."""
    at = failure_time(failure)
    if at and len(failure.guests) == 1 and (failure.rule == "guest-locked" or is_refused_by_lock(failure)):
        outage = periods.outages.latest(Capability(Aspect.UNLOCKED, failure.guests[0]), at.us)
        if outage and at.us <= outage.end_us:
            yield outage


def _concerns_power_state(failure: Finding, periods: CausePeriods) -> bool:
    """Return False for a failure that is independent of whether the guest runs, such as that of its nightly backup."""
    if failure.traits.interrupts == "backups":
        return any(down.fields.get("request") == "backup" for down in periods.downtimes_during(failure))
    is_request_or_kill = failure.class_ in ("task_failure", "stuck_lock", "resource_exhaustion")
    return is_request_or_kill or is_failed_start(failure) or failure.impact.effect in ("down", "hung")


def _ends_of_hangs(failures: Sequence[Finding]) -> Iterator[tuple[str, str]]:
    """Yield pairs that join the failed stops and the kill of a guest to the hang that they were meant to end."""
    hangs: dict[str, Finding] = {}
    for failure in (failure for failure in failures if failure.start):
        if failure.impact.effect == "hung":
            hangs.update(dict.fromkeys(failure.guests, failure))
            continue
        is_failed_stop = any(need.startswith("operable:") for need in failure.needs_working)
        is_stop = is_failed_stop or failure.rule == "guest-process-ended"
        hang = hangs.get(failure.guests[0]) if is_stop and len(failure.guests) == 1 else None
        over = (hang.end or hang.recovered_by) if hang else None
        if hang and (over is None or start_us(failure) <= over.us + MINUTE):
            yield hang.id, failure.id


def _first_signs_of_web_outages(failures: Sequence[Finding]) -> Iterator[tuple[str, str]]:
    """Yield pairs that join what the collected state shows of the web interface to its last logged failure."""
    of_web = list(filter(interrupts_web_interface, failures))
    logged = (failure for failure in of_web if any(need.startswith("web@") for need in failure.needs_working))
    last = {failure.nodes: failure for failure in logged if failure.rule != "services-blocked"}
    for status in of_web:
        sign = last.get(status.nodes)
        if status.rule != "services-blocked" or sign is None:
            continue
        was_over = sign.recovered_by is not None and (status.start is None or sign.recovered_by < status.start)
        if not was_over and _continues(sign, status):
            yield sign.id, status.id
