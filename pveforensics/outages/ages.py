"""Decides whether what failed had been seen working. Only then does its first error date a failure."""

from collections.abc import Iterable, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.records import GuestRecord, guest_records
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.model import Course, Criticality, FailureHarm, Finding, History, NodeState
from pveforensics.model.incidents import FailureAge
from pveforensics.model.outages import Aspect
from pveforensics.outages.fold import outages_of
from pveforensics.timebase import FOREVER_US, LONGEST_DAILY_PAUSE, MINUTE, Meaning

_STARTUP_US = 3 * MINUTE
"""Within this time after a boot, the daemons have tried everything once."""
_ROUND_US = MINUTE
"""A round of pvestatd can take this long, because it waits for each server that does not respond."""


class FailureAges:
    """The age of each failure, and of each group of them."""

    def __init__(self, history: History) -> None:
        self._outages = outages_of(history)
        self._guests = guest_records(history)
        boots = group_by_key((boot.node, boot.start) for boot in history.boots if boot.start)
        self._boots = {node: SortedTimes.build(starts) for node, starts in boots.items()}
        self._log_starts_us: dict[str, int] = {}
        for node, periods in history.node_periods.items():
            logged = (period.start.us for period in periods if period.start and period.state is not NodeState.UNKNOWN)
            self._log_starts_us[node] = next(logged, FOREVER_US)

    def of_failure(self, failure: Finding) -> FailureAge:
        """Return the age of one failure. A line that logs the change itself, such as a crash, shows what was before."""
        if failure.breaks(Aspect.RUNNING) and failure.guests:
            return _newest(self._of_guest(guest, failure) for guest in failure.guests)
        if failure.start is None or is_undated_state(failure):
            return FailureAge.UNKNOWN
        is_from_start = failure.start.meaning is Meaning.LOG_START or self._is_in_first_poll(failure)
        if is_from_start and not self._has_earlier_success(failure):
            return FailureAge.UNKNOWN
        return FailureAge.SEEN_WORKING

    def was_seen_working(self, failure: Finding) -> bool:
        """Return whether the subject of a failure is known to have worked before it."""
        return self.of_failure(failure) is FailureAge.SEEN_WORKING

    def has_always_failed(self, series: Sequence[Finding]) -> bool:
        """Return whether a subject fails from its first poll in the logs, and never works between its failures."""
        if is_undated_state(series[0]) or self.was_seen_working(series[0]):
            return False
        return not any(outage.last_worked for outage in self._outages.of_findings(series))

    def of_incident(self, failures: Sequence[Finding]) -> FailureAge:
        """Return the age of related failures. The first one of each subject counts, because the others repeat it."""
        # The collected state only confirms what a log or the history of a guest shows.
        telling = [failure for failure in failures if not is_undated_state(failure) or failure.breaks(Aspect.RUNNING)]
        by_subject = group_by_key(((failure.rule, failure.subject), failure) for failure in telling or failures)
        return _newest(self.of_failure(min(own, key=start_us)) for own in by_subject.values())

    def of_known_problem(self, failures: Sequence[Finding]) -> FailureAge:
        """Return the age of failures that have persisted for long. They are old unless the logs show their beginning."""
        first = min((failure for failure in failures if not is_undated_state(failure)), key=start_us)
        if first.breaks(Aspect.RUNNING):
            return FailureAge.OLD
        is_shown = self._has_earlier_success(first) or not self._may_be_first_attempt(first)
        return FailureAge.SEEN_WORKING if is_shown else FailureAge.OLD

    def _of_guest(self, guest: str, failure: Finding) -> FailureAge:
        """Return the age of a failure to start. It is old if the log before it would have shown the guest running."""
        record = self._guests.get(guest) or GuestRecord(guest)
        if record.was_seen_running_before(start_us(failure)):
            return FailureAge.SEEN_WORKING
        was_always_stopped = record.unstarted is not None and record.unstarted.fields["symptom"] == "stopped"
        has_rebooted = any(
            self._has_booted(node, self._log_start_us(node) + 1, start_us(failure)) for node in failure.nodes
        )
        return FailureAge.OLD if was_always_stopped or has_rebooted else FailureAge.UNKNOWN

    def _is_in_first_poll(self, failure: Finding) -> bool:
        """Return whether a polled error is there as soon as a log can show it."""
        if not _is_polled(failure):
            return False
        for node in failure.nodes:
            first_us = self._log_start_us(node)
            begins_with_boot = self._has_booted(node, first_us - _STARTUP_US, first_us)
            if 0 <= start_us(failure) - first_us <= (_STARTUP_US if begins_with_boot else _ROUND_US):
                return True
        return False

    def _may_be_first_attempt(self, failure: Finding) -> bool:
        """Return whether nothing need have tried the subject of a failure since the logs began, or since a boot."""
        failed_us = start_us(failure)
        is_daily = failure.course is Course.EVENT or failure.class_ == "task_failure"
        watched_us = failed_us - min(self._log_starts_us.values(), default=FOREVER_US)
        if watched_us <= (LONGEST_DAILY_PAUSE if is_daily else _STARTUP_US):
            return True
        return any(self._has_booted(node, failed_us - _STARTUP_US, failed_us) for node in failure.nodes)

    def _has_earlier_success(self, failure: Finding) -> bool:
        return any(outage.last_worked for outage in self._outages.of_findings([failure])[:1])

    def _has_booted(self, node: str, first_us: int, last_us: int) -> bool:
        return node in self._boots and self._boots[node].any_between(first_us, last_us)

    def _log_start_us(self, node: str) -> int:
        return self._log_starts_us.get(node, FOREVER_US)


def is_undated_state(finding: Finding) -> bool:
    """Return whether a finding has no time, or only that of the command output which shows it."""
    return finding.start is None or finding.start.meaning is Meaning.OUTPUT


def is_spare_service(failure: Finding) -> bool:
    """Return whether a minor service is out on which no guest depends, such as a metric server."""
    is_minor = failure.criticality is Criticality.LOW and failure.traits.harm is FailureHarm.NONE
    return is_minor and failure.class_ == "service_failure" and failure.course is Course.OUTAGE


def _is_polled(failure: Finding) -> bool:
    is_of_storage = failure.class_ == "storage_failure" and failure.course is Course.OUTAGE
    return is_of_storage or is_spare_service(failure)


def _newest(ages: Iterable[FailureAge]) -> FailureAge:
    return min(ages, key=list(FailureAge).index, default=FailureAge.SEEN_WORKING)


def start_us(failure: Finding) -> int:
    """Return the start of a failure, or 0 if it has none."""
    return failure.start.us if failure.start else 0
