"""The general form of a failure that has no story: its time, the clause of its rule and its reason.

A logged event is stated as a fact. Only the step from one event to the next is an inference, so only that is hedged.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.causes.certainty import basis_of_failure
from pveforensics.incidents.causes.fences import describe_lost_locks
from pveforensics.incidents.causes.root_cause import find_ancestors
from pveforensics.incidents.failures import (
    REQUIREMENT_RULE,
    failure_time,
    is_failed_start,
    is_risk,
    last_lines_of,
    lines_of,
)
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import TOGETHER_US
from pveforensics.incidents.start_times import first_seen_in
from pveforensics.model import STEADY_FROM, Course, Ending, Finding, NarrativeRole, NarrativeTopic, SentenceBasis
from pveforensics.model.hedges import basis_at, hedge
from pveforensics.model.wording import name_guests, repeats_error
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, write_clause
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement, state_event
from pveforensics.summary.times import sentence_time
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_Group = Sequence[Finding]


class GeneralForm:
    """Writes the passages of one incident from the headlines of its rules."""

    def __init__(self, logs: LogContext, incident: AssessedIncident) -> None:
        self._logs = logs
        self._incident = incident
        self._view = incident.view
        self._root = incident.cause.finding
        self._cause_ids = {finding.id for finding in find_ancestors(self._view)}

    def tell(self, group: _Group) -> Iterator[Statement]:
        """Yield the passage about equal findings. Only the first fault gets the words of the log."""
        reason = describe_reason(self._incident, group)
        head = self._view.head
        is_main = head in group
        lost_locks = self._tell_lost_locks() if is_main else ()
        if self._root in group and not is_main and self._root.earlier and self._root.rule == REQUIREMENT_RULE:
            # The main failure says what the unmet requirement prevented.
            text = f"The earlier bundle shows that {name_guests(self._root.headline.reason)}."
            yield Statement(kinds.EARLIER_FAULT, text, lines_of(group), link="earlier bundle")
        elif self._root in group:
            first = head if is_main else self._root
            yield self._state(group, NarrativeRole.TRIGGER, reason)
            yield from self._quote(first)
            yield from self.tell_hints([first])
            yield from _tell_lasting_loss(group)
            yield from lost_locks
        elif is_main:
            yield from lost_locks
            yield self._state(group, NarrativeRole.EFFECT, reason)
            yield from self.tell_hints([head])
        elif group[0].id in self._cause_ids:
            yield self._state(group, NarrativeRole.MECHANISM, reason)
            yield from _tell_lasting_loss(group)
        else:
            yield self._state(group, NarrativeRole.EFFECT, reason if self._has_own_reason(group) else "")

    def _has_own_reason(self, group: _Group) -> bool:
        """Return False for a later failure whose reason is the one that the narrative has just described."""
        first = group[0]
        is_of_next_boot = self._view.head.is_node_end and first.class_ == "service_failure"
        is_independent = (is_of_next_boot or is_failed_start(first)) and not self._view.causes_of.get(first.id)
        if first.class_ == "network_failure" and first.headline.about == "guests":
            return True  # The guests may have been cut off already, so the time is only that of this reason.
        return is_independent or first.class_ == "ha_failure" or self._incident.later_fault in group

    def tell_earlier(self, group: _Group) -> Iterator[Statement]:
        """Yield a fault that was in progress when the first step of the chain was taken."""
        if at := first_seen_in(self._logs, self._view, group):
            yield state_event(kinds.EARLIER_FAULT, at, describe(group, self._logs), lines_of(group), self._logs.nodes)

    def tell_hints(self, findings: _Group) -> Iterator[Statement]:
        """Yield the known bugs that match these findings, and what else points to the cause of the first fault."""
        for finding in findings:
            lead = finding.headline.lead if finding.rule == self._root.rule else ""
            for text in filter(None, (lead, finding.headline.known)):
                yield Statement(kinds.HINT, as_sentence(text), lines_of([finding]))

    def _state(self, group: _Group, role: NarrativeRole, reason: str = "") -> Statement:
        """Return the sentence about a group of equal findings, which opens with their time if that is known."""
        logs = self._logs
        at = self._time_of(group)
        # Those that came later have rows of their own.
        group = [each for each in group if at is None or start_us(each) - at.us < MINUTE] or group
        clause = self._clause_of(group, at) + _name_last_time(group, at) + reason
        lines = lines_of(group)
        if at is None:
            # The time that would have confused the order is in the other activity.
            is_dated = not reason and all(each.start and logs.is_from_logs(each) for each in group)
            kind = kinds.FAILURE._replace(topic=NarrativeTopic.DETAIL) if is_dated else kinds.FAILURE
            statement = Statement(kind, as_sentence(clause), lines)
        else:
            statement = state_event(kinds.FAILURE, at, clause, [*logs.lines_at(at, lines), *lines], logs.nodes)
        headline = group[0].headline
        phrases = map(name_guests, (headline.says, headline.many, headline.now, headline.now_many))
        link = next((phrase for phrase in phrases if phrase and phrase in statement.text), "")
        statement = replace(statement, link=link).in_role(role).resting_on(basis_of_failure(group[0]))
        return statement.resting_on(basis_of_reason(self._incident, group)) if reason else statement

    def _time_of(self, group: _Group) -> Instant | None:
        """Return when the first of equal findings showed, or None if that time would confuse the order.

        A setting has no time, and a cause that was only noticed after the main failure began at an unknown one.
        A consequence that was logged before the main failure would read as its cause.
        """
        failures = [finding for finding in group if not is_risk(finding) or self._logs.is_from_logs(finding)]
        at = first_seen_in(self._logs, self._view, failures)
        failed = failure_time(self._view.head)
        if at is None or failed is None or self._view.head in group:
            return at
        if group[0].id not in self._cause_ids:
            return at if at.us // SECOND >= failed.us // SECOND else None
        can_precede = at.us <= failed.us or (failed.meaning.is_earliest and not at.meaning.is_latest)
        return at if can_precede else None

    def _clause_of(self, group: _Group, at: Instant | None) -> str:
        """Return what happened. A state that only undated output or a setting shows is in the present tense."""
        is_state = at is None and not any(map(self._logs.is_from_logs, group))
        clause = describe(group, self._logs, is_state=is_state)
        if opening := hedge(basis_of_failure(group[0]), "It is {adjective} that "):
            return opening + in_mid_sentence(clause, self._logs.nodes)
        return clause

    def _quote(self, finding: Finding) -> Iterator[Statement]:
        """Yield the words of the log, if they add something to the failure and no reason explains them."""
        headline, lines = finding.headline, lines_of([finding])
        is_repetition = repeats_error(describe([finding], self._logs), headline.detail)
        is_said = finding is self._view.head
        if headline.detail and not (headline.because or is_repetition or is_said):
            text = f"The log states: {quote_error(headline.detail)}."
            yield Statement(kinds.QUOTE, text, lines, link="The log states")

    def _tell_lost_locks(self) -> Iterator[Statement]:
        """Yield how the watchdogs expired in the last minute before the fences of the main failure."""
        minutes = self._incident.fence.last_minutes
        lines = [line for minute in minutes for line in minute.evidence] or lines_of(self._view.group)
        yield from (Statement(kinds.LOST_LOCK, text, lines) for text in describe_lost_locks(minutes))


def _name_last_time(group: _Group, at: Instant | None) -> str:
    """Return the words that date the last of some failures, if the exact time of the first does not hold for it."""
    last = max(filter(None, map(failure_time, group)), default=None)
    is_later = at and last and at.meaning is Meaning.ITSELF and last.us - at.us > TOGETHER_US
    return f" (the last {sentence_time(last)})" if last and is_later and len(group) > 1 else ""


def describe_reason(incident: AssessedIncident, group: _Group) -> str:
    """Return the words that give a cause which has no sentence of its own, or nothing."""
    explanation, head = incident.cause.reason, incident.view.head
    if head not in group:
        return stated_reason(group[0])
    has_earlier_cause = incident.cause.finding not in group
    is_told = explanation is not None and explanation.finding is not None and has_earlier_cause
    is_weighed_only = has_earlier_cause and not head.headline.because
    if explanation is not None and not is_told and (explanation.is_complete or not is_weighed_only):
        return f"{explanation.conjunction} {name_guests(explanation.clause)}"
    return ""


def basis_of_reason(incident: AssessedIncident, group: _Group) -> SentenceBasis:
    """Return how the reason that a sentence gives for these findings is known."""
    if incident.view.head in group:
        return basis_at(incident.cause.confidence or 0)
    return SentenceBasis.LIKELY if group[0].headline.inferred else SentenceBasis.LOGGED


def stated_reason(finding: Finding) -> str:
    """Return the reason that the lines of a finding state, beginning with ` because`, or nothing."""
    return f" because {name_guests(finding.headline.because)}" if finding.headline.because else ""


def time_of_last(times: Sequence[Instant]) -> Instant:
    """Return the last of some times, as an upper bound if they differ."""
    last = max(times)
    return last.meant_as(Meaning.DETECTED) if last.us - min(times).us >= SECOND else last


def describe_end(logs: LogContext, group: Sequence[Finding]) -> Statement | None:
    """Return the recovery from a failure, if a line or later command output shows it for all its findings."""
    ends = [(at, finding) for finding in group if (at := _time_of_recovery(finding))]
    if len(ends) < len(group):
        return None
    at, last = max(ends, key=lambda end: end[0])
    if _has_several_subjects(last) or len({moment.us // SECOND for moment, _ in ends}) > 1:
        at = at.meant_as(Meaning.DETECTED)
    clause = write_clause(group, "recovered", logs) or "The problem had ended"
    lines = last.recovery_proof or logs.lines_at(at, last_lines_of([last])) or last.evidence[-1:]
    text = as_sentence(f"{clause} {sentence_time(at)}")
    return Statement(kinds.END, text, lines, last.headline.recovered, at)


def _has_several_subjects(finding: Finding) -> bool:
    """Return whether a finding is about several nodes or guests. Its end is then only that of the last one."""
    return len(finding.nodes) > 1 or (finding.headline.about == "guests" and len(finding.guests) > 1)


def _time_of_recovery(finding: Finding) -> Instant | None:
    """Return when a line or later command output shows a lasting failure to be over."""
    if finding.recovered_by is not None:
        return finding.recovered_by.meant_as(Meaning.OUTPUT)
    # A replication job that succeeded later ends with its last failed run, which is not the time of its recovery.
    if finding.jobs:
        return None
    is_lasting = finding.course is not Course.EVENT or finding.intermittent
    return finding.end if is_lasting and finding.ending is Ending.RECOVERY else None


def _tell_lasting_loss(group: _Group) -> Iterator[Statement]:
    """Yield from when a connection that had flapped stayed down, if it did."""
    latest = max(group, key=start_us)
    match = latest.facts[-1].first if latest.facts else None
    if match is None or match.start is None or not match.fields.get(STEADY_FROM):
        return
    lost = replace(match.start, us=int(match.fields[STEADY_FROM]))
    if latest.end and latest.ending is Ending.RECOVERY:
        text = f"The connection then stayed down from {lost.utc_words()} until {latest.end.utc_words()}."
    else:
        text = f"The connection then stayed down from {lost.utc_words()}."
    yield Statement(kinds.LASTING_LOSS, text, lines_of([latest]), "stayed down")
