"""Finds which errors were new and which metrics stopped around the time of `--at`."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.errors.error_messages import ErrorMessage
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.selection import NEAR_US, is_new_at_requested_time
from pveforensics.metrics.samples import MetricSubject
from pveforensics.metrics.stops import MetricStop, find_stops
from pveforensics.model import Change
from pveforensics.timebase import MINUTE, Instant


def find_stored_changes_near(index: CaseIndex, moment: Instant) -> list[tuple[Instant, Change]]:
    """Return the changes around a time if the case has no actions, as in a stored report."""
    history = index.case.history
    changes = () if history.actions else history.changes
    dated = ((change.at, change) for change in changes if change.at and change.is_time_exact)
    return [(at, change) for at, change in dated if abs(at.us - moment.us) <= NEAR_US]


def find_new_errors(index: CaseIndex) -> Iterator[ErrorMessage]:
    """Yield the unrecognized errors that first appeared around that time."""
    for error in index.case.unexplained:
        if error.at and is_new_at_requested_time(index.case, error):
            node = error.fields["nodes"].partition(" ")[0]
            yield ErrorMessage(error.at, error.at, node, error.program, error.fields["text"], error.evidence)


def find_stopped_metrics(index: CaseIndex, moment: Instant) -> list[Sequence[MetricStop]]:
    """Return the series that ended or fell around a time. Those that did the same in one minute are together."""
    stops = find_stops(index.case.metric_store, Instant(moment.us - NEAR_US), Instant(moment.us + NEAR_US))
    return list(group_by_key(((stop.fall is None, stop.sample.at.us // MINUTE), stop) for stop in stops).values())


def guest_of_series(index: CaseIndex, subject: MetricSubject) -> str:
    """Return an ID such as `vm:105` for the series of a guest, which has only its number."""
    return f"{'ct' if subject.name in index.case.history.containers else 'vm'}:{subject.name}"
