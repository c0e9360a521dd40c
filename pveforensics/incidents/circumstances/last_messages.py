"""Finds what follows the last message of a failure for which no recovery is logged."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.series import EventSeries
from pveforensics.model import Course, Ending, Event, Finding
from pveforensics.timebase import MINUTE, SECOND, Instant

_LEAST_SILENCE_US = 5 * MINUTE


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


def seconds_of_silence(index: CaseIndex, findings: Sequence[Finding]) -> float | None:
    """Return for how long the logs of all nodes continue without a message of the kinds that the findings cite.

    The result is None if a finding did not end with its last message, if such a message recurs, or if the silence is
    shorter than five minutes.
    """
    last = max((each.end for each in findings if each.end), default=None)
    if last is None or not all(map(_ends_with_message, findings)):
        return None
    cited = [event for each in findings for event in index.events_cited_by(each)]
    times_us = (us for series in _series_of(index, cited) for us in series.last_logged_us.values())
    if not cited or any(us > last.us + SECOND for us in times_us):
        return None
    silence_us = min(_covered_us(index, node, last) for node in {event.node for event in cited})
    return silence_us / SECOND if silence_us >= _LEAST_SILENCE_US else None


def _ends_with_message(finding: Finding) -> bool:
    """Return whether a finding is an outage that ends only because its messages stop."""
    is_outage = finding.course is Course.OUTAGE and finding.end is not None
    return is_outage and finding.ending in (Ending.SILENCE, Ending.LAST_MESSAGE)


def _series_of(index: CaseIndex, cited: Sequence[Event]) -> list[EventSeries]:
    """Return the events of the same nodes and kinds as the cited ones."""
    return [index.event_series(node, kind) for node, kind in {(event.node, event.kind) for event in cited}]


def _covered_us(index: CaseIndex, node: str, since: Instant) -> int:
    """Return how long the node's log goes on without a gap, which would hide further messages."""
    spans = index.nodes[node].coverage if node in index.nodes else ()
    return max((end.us - since.us for start, end in spans if start.us <= since.us), default=0)
