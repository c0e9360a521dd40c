"""The periods of a main failure that came back within its incident. It reads them from the outages, and moves none."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from pveforensics.findings.time_order import time_order
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time, is_failure
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.linking.relapses import way_of_failing
from pveforensics.model import Course, Ending, Evidence, Finding
from pveforensics.model.outages import Depth, Outage
from pveforensics.timebase import Instant


class FailurePeriod(NamedTuple):
    """One time that the main failure occurred. It has no `end` while it lasts."""

    start: Instant
    end: Instant | None
    evidence: tuple[Evidence, ...]
    is_row: bool = False
    """Whether the table of outages has it, so that its duration may be stated."""


def find_relapses(index: CaseIndex, view: IncidentView) -> list[FailurePeriod]:
    """Return all periods of the main failure in order of time, or nothing unless it came back."""
    periods = _find_periods(index, view) if is_failure(view.head) else []
    return periods if len(periods) > 1 else []


def _find_periods(index: CaseIndex, view: IncidentView) -> list[FailurePeriod]:
    head, reported = view.head, index.reported
    way = way_of_failing(head, reported)
    alike = (failure for failure in view.own_problems if way_of_failing(failure, reported) == way)
    failures = sorted(alike, key=time_order)
    has_own_times = head.is_node_end or view.depth is Depth.DATA
    main = [] if has_own_times else reported.main_outages_of([head]) or reported.of_finding(head)
    if main and main[0].capability in reported.named_by(head):
        outages = (outage for failure in failures for outage in reported.of_finding(failure))
        return _periods_of_outages(outage for outage in outages if outage.capability == main[0].capability)
    return list(_periods_of_findings([failure for failure in failures if failure.rule == head.rule]))


def _periods_of_outages(outages: Iterable[Outage]) -> list[FailurePeriod]:
    in_order = sorted(dict.fromkeys(outages), key=lambda outage: outage.start_us)
    return [FailurePeriod(outage.failures[0].at, outage.end, outage.evidence, is_row=True) for outage in in_order]


def _periods_of_findings(failures: Sequence[Finding]) -> Iterator[FailurePeriod]:
    """Yield a period for each finding, unless their number says nothing: one has several, or none ever recovered."""
    if any(failure.intermittent for failure in failures) or not all(map(_was_over, failures[:-1])):
        return
    previous = None
    for failure in failures:
        start = failure_time(failure)
        if start and (previous is None or start.seconds_since(previous) >= 1):
            end = (failure.end or start) if failure.course is Course.EVENT else failure.end
            yield FailurePeriod(start, end, failure.proof or failure.evidence[:1])
            previous = start


def _was_over(failure: Finding) -> bool:
    return failure.course is Course.EVENT or failure.ending in (Ending.RECOVERY, Ending.SILENCE)
