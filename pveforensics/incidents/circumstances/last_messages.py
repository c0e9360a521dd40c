"""Finds what follows the last message of a failure for which no recovery is logged."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.series import EventSeries
from pveforensics.model import Course, Ending, Event, Finding
from pveforensics.timebase import SECOND


def recurs_until_end(logs: LogContext, finding: Finding) -> bool:
    """Return whether the message of a lasting failure repeats up to the last line of the logs."""
    start, end = finding.start, finding.end
    if start is None or end is None or logs.end is None or finding.course is Course.EVENT:
        return False
    is_repeated = finding.ending is Ending.LAST_MESSAGE and start.us < end.us
    return is_repeated and logs.end.us - end.us <= SECOND


def is_logged_again(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a message of a finding recurs after its end, even too rarely to be a finding itself."""
    if finding.end is None:
        return False
    cited = index.events_cited_by(finding)
    messages = {frozenset(event.fields.items()) for event in cited}
    times_us = (series.last_logged_us.get(fields) for series in _series_of(index, cited) for fields in messages)
    return any(us is not None and us > finding.end.us + SECOND for us in times_us)


def _series_of(index: CaseIndex, cited: Sequence[Event]) -> list[EventSeries]:
    """Return the events of the same nodes and kinds as the cited ones."""
    return [index.event_series(node, kind) for node, kind in {(event.node, event.kind) for event in cited}]
