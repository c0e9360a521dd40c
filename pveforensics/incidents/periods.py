"""The periods of a main failure that came back within its incident. It reads them from the outages, and moves none."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.findings.time_order import time_order
from pveforensics.incidents.bearing import Bearing, BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time, is_failure
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.linking.relapses import way_of_failing
from pveforensics.model import Course, Ending, Evidence, Finding
from pveforensics.model.actions import Action, Verb
from pveforensics.model.outages import RELAPSE_US, Depth, Outage
from pveforensics.timebase import MINUTE, SECOND, Instant

_TAKES_EFFECT_US = 3 * MINUTE
"""systemd allows a unit 90 seconds to stop, and as many to start."""
_VERBS_OF_REPAIRS = (Verb.RESTART, Verb.REBOOT, Verb.RELOAD, Verb.RESIZE, Verb.MOUNT, Verb.UNLOCK, Verb.START)


class FailurePeriod(NamedTuple):
    """One time that the main failure occurred. It has no `end` while it lasts."""

    start: Instant
    end: Instant | None
    evidence: tuple[Evidence, ...]
    is_row: bool = False
    """Whether the table of outages has it, so that its duration may be stated."""
    repairs: Sequence[Action] = ()
    """What people did against it that did not hold, because another period followed."""


def find_relapses(index: CaseIndex, view: IncidentView) -> list[FailurePeriod]:
    """Return all periods of the main failure in order of time, or nothing unless it came back."""
    periods = _find_periods(index, view) if is_failure(view.head) else []
    if len(periods) < 2:
        return []
    return periods if view.incident.long_standing else list(_with_repairs(index, view, periods))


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


def _with_repairs(index: CaseIndex, view: IncidentView, periods: Sequence[FailurePeriod]) -> Iterator[FailurePeriod]:
    """Yield the periods, each with the actions that ended it or that were taken against it before the next one."""
    test = BearingTest(list(filter(is_failure, view.problems)), index.case.history)
    resources = list(dict.fromkeys(seen.resource for seen in view.head.observations))
    for period, following in pairwise(periods):
        first_us = max(period.start.us + SECOND, (period.end or period.start).us - _TAKES_EFFECT_US)
        # What came just before the next period may rather have caused it.
        actions = index.actions.around_resources(resources, first_us, following.start.us - RELAPSE_US)
        attempts = (action for action in actions if _is_attempt_at_repair(action))
        own = [
            action for action in attempts if action.resource in resources or test.bearing_of(action) >= Bearing.NEEDED
        ]
        yield period._replace(repairs=own)
    yield periods[-1]


def _is_attempt_at_repair(action: Action) -> bool:
    is_by_person = bool(action.actor) and not action.is_automatic
    return is_by_person and action.verb in _VERBS_OF_REPAIRS and action.has_succeeded is not False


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
