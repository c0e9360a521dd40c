"""The first part of a headline: subject, effect, time and duration, in the tense that the evidence supports."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.durations import duration_between
from pveforensics.incidents.failures import (
    failure_time,
    interrupts_web_interface,
    is_failed_start,
    is_failure,
)
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.outages import SAME_SPAN_US, OutagePeriod
from pveforensics.incidents.periods import FailurePeriod
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.start_times import first_seen
from pveforensics.model import Course, Ending, Finding, Phrase
from pveforensics.summary.clauses import describe, write_clause
from pveforensics.summary.headline_parts import HeadlinePart, stated_by_failures
from pveforensics.summary.repetitions import times_words, total_duration
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning, ordinal_word


def state_main_failure(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, *, with_duration: bool = True
) -> HeadlinePart:
    """Return the main failure of an incident with the times of its outage, or else with those of its messages."""
    if incident.relapses:
        return _state_relapses(logs, incident, times, with_duration=with_duration)
    view, period = incident.view, incident.period
    since = view.first_report.start if view.first_report else None
    if since and (lasting := write_clause(view.group, "perfect", logs)):
        return HeadlinePart((Phrase(lasting, strong=True), *times.since(since)), stated_by_failures(view.group))
    is_of_one_guest = len(view.guests) == len({failure.guests for failure in view.group}) == 1
    if period and period.is_of_one_outage:
        when = _during(view.head, period, times) if with_duration else times.when(period.start)
    elif is_failed_start(view.head) and is_of_one_guest and incident.totals.end and incident.at:
        when = times.when(incident.at)  # The span of the attempts would read as the downtime.
    else:
        return state_failure(logs, view.group, times)
    return HeadlinePart((Phrase(describe(view.group, logs), strong=True), *when))


def _state_relapses(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, *, with_duration: bool
) -> HeadlinePart:
    """Return a failure that came back with its count and its sum. One that lasts is stated from its last start."""
    view, periods = incident.view, incident.relapses
    first, last = periods[0], periods[-1]
    lasting = [failure for failure in view.group if failure.id in logs.ongoing]
    if lasting and last.end is None and (clause := write_clause(lasting, "perfect", logs)):
        count = Phrase(f" for the {ordinal_word(len(periods))} time")
        return HeadlinePart((Phrase(clause, strong=True), *times.since(last.start), count), stated_by_failures(lasting))
    total = total_duration(periods) if view.head.course is not Course.EVENT else ""
    # The count is that of one subject, so the sentence leaves out those that failed less often.
    by_subject = group_by_key((failure.subject, failure) for failure in view.group)
    equals = [own[0] for own in by_subject.values() if len(own) == len(by_subject[view.head.subject])]
    statement = Phrase(f"{describe(equals, logs)} {times_words(len(periods))}", strong=True)
    when = times.between(first.start, _end_of_relapses(view.group, last, has_total=bool(total)))
    length = (Phrase(f" for {total} in total", strong=True),) if total and with_duration else ()
    return HeadlinePart((statement, *when, *length))


def _end_of_relapses(group: Sequence[Finding], last: FailurePeriod, *, has_total: bool) -> Instant:
    """Return the time that closes the span of all periods. It must not come before the last known failure."""
    # A node can go down long after its last line, so that time cannot close the span.
    if last.end and (has_total or last.start.meaning.is_earliest):
        return last.end
    last_errors = (failure.end for failure in group if failure.end and last.is_row)
    return max([last.start, *last_errors])


def _during(failure: Finding, period: OutagePeriod, times: TimePhrases) -> Sentence:
    """Return the start and the duration of an outage, or its edges if it had pauses or its length is a guess."""
    is_continuous = not failure.intermittent or (interrupts_web_interface(failure) and failure.course is Course.FAULT)
    if period.is_estimate or period.start.meaning.is_latest or not is_continuous:
        return times.between(period.start, period.end)
    return times.lasting(period.start, period.text)


def state_failure(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> HeadlinePart:
    """Return what some findings report and when, without a final period."""
    is_open = group[0].course is not Course.EVENT and not any(each.end or each.recovered_by for each in group)
    if is_open and (sentence := _state_open_failure(logs, group, times)):
        return HeadlinePart(sentence, stated_by_failures(group))
    return HeadlinePart((Phrase(describe(group, logs), strong=True), *date_failure(logs, group, times)))


def _state_open_failure(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return a statement in the present or present perfect, or nothing if only the past tense is safe."""
    start = min(filter(None, (each.start for each in group)), default=None)
    if not any(map(logs.is_from_logs, group)):
        clause = write_clause(group, "present", logs)
        return (Phrase(clause, strong=True), *_as_of(logs, group, times)) if clause else ()
    is_ongoing = all(finding.id in logs.ongoing or finding.class_ == "guest_stopped" for finding in group)
    clause = write_clause(group, "perfect", logs)
    if start is None or not is_ongoing or not clause:
        return ()
    if logs.end is not None and abs(logs.end.seconds_since(start)) < 1:
        return ()  # The logs end with the failure, so they show nothing about the time after it.
    return (Phrase(clause, strong=True), *times.since(start))


def _as_of(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return when command output showed a state, if the output has a time."""
    seen = first_seen(logs, group[0]) if is_failure(group[0]) else None
    return times.as_of(seen) if seen and seen.meaning is Meaning.OUTPUT else ()


def date_failure(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return the phrase that dates a group of failures, such as ` at 02:16 for 3 min`; empty if they are undated.

    A node that went down at an unknown time is dated as `before` the end of its finding.
    """
    starts = sorted(filter(None, map(failure_time, group)))
    ends = sorted(filter(None, (each.end or (each.logged_end if is_failed_start(each) else None) for each in group)))
    if not starts:
        is_node_end = group[0].is_node_end
        return times.before(ends[0]) if ends and is_node_end else ()
    if group[0].is_node_end and group[0].course is Course.EVENT:
        return _when_node_ended(logs, group, starts, times)
    if starts[0].meaning is Meaning.TASK_START and not ends:
        return (Phrase(" in a task that began"), *times.at("at", starts[0]))  # Only its start is known.
    return _when_it_lasted(logs, group, starts, ends, times)


def _when_it_lasted(
    logs: LogContext, group: Sequence[Finding], starts: Sequence[Instant], ends: Sequence[Instant], times: TimePhrases
) -> Sentence:
    """Return the start and the duration of one outage, or the span of several occurrences."""
    start = times.when(starts[0])
    if is_one_outage(group):
        return times.lasting(starts[0], duration_between(starts[0], ends[-1]))
    if starts[0].meaning is Meaning.LOG_START:
        return start
    if all(map(logs.has_rejoined_at_once, group)) and starts[0].us == starts[-1].us:
        return (*start, Phrase(" and rejoined within a second", strong=True))
    has_last_sign = any(each.intermittent or _has_fallen_silent(each) for each in group)
    return times.between(starts[0], max([*starts, *ends]) if has_last_sign else starts[-1])


def _has_fallen_silent(finding: Finding) -> bool:
    """Return whether an outage is known to be over, and only its last message dates its end."""
    has_stopped = finding.ending in (Ending.SILENCE, Ending.LAPSED)
    return finding.course is Course.OUTAGE and has_stopped and finding.recovered_by is not None


def _when_node_ended(
    logs: LogContext, group: Sequence[Finding], starts: Sequence[Instant], times: TimePhrases
) -> Sentence:
    """Return the phrase that says when the nodes of a group went down, such as ` at about 02:16`.

    If no line shows a node going down and no peer noticed it, that happened at some time between its last line and its
    next boot. The phrase is then a span (` between 02:16 and 02:40`), as it is for nodes that went down at least a
    minute apart. `starts` are the sorted start times of the findings.
    """
    if stages := _when_peers_fenced(logs, group, starts[0], times):
        return stages
    vague = [finding for finding in group if finding.start and finding.start.meaning is Meaning.LAST_LINE]
    boots = list(filter(None, (finding.end or finding.logged_end for finding in vague)))
    last = max([*starts, *boots])
    if last.us - starts[0].us >= MINUTE:
        return times.between(starts[0], last)
    return times.at("at about", starts[0]) if boots else times.when(starts[0])


def _when_peers_fenced(logs: LogContext, group: Sequence[Finding], lost: Instant, times: TimePhrases) -> Sentence:
    """Return a phrase such as ` between 02:16 and 02:18` for fences that only the HA manager reports.

    The span runs from the loss of the node (`lost`) to the last confirmation of a fence. The result is empty unless
    every finding of the group is such a fence and was confirmed.
    """
    confirmations = [at for fence in group if (at := logs.fence_confirmed_at(fence))]
    if len(confirmations) < len(group):
        return ()
    # The start is only HA's order to fence, which came after the loss, so it is no lower bound.
    if lost.meaning is Meaning.FENCE_ORDER:
        return times.at("by", max(confirmations))
    return times.between(lost, max(confirmations))


def is_one_outage(group: Sequence[Finding]) -> bool:
    """Return whether the findings share one continuous span whose end is a logged recovery."""
    if any(each.course is Course.EVENT or each.ending is not Ending.RECOVERY or each.intermittent for each in group):
        return False
    if any(finding.recovered_by for finding in group):
        return False
    starts = [each.start.us for each in group if each.start]
    ends = [each.end.us for each in group if each.end]
    if not len(starts) == len(ends) == len(group) or max(ends) - min(starts) < SECOND:
        return False
    return max(starts) - min(starts) <= SAME_SPAN_US and max(ends) - min(ends) <= SAME_SPAN_US
