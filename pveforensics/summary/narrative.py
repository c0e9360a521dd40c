"""Tells an incident in a few sentences: trigger, mechanism, effect, recovery, why it became an outage, what is unknown.

A logged event is stated as a fact. Only the step from one event to the next is an inference, so only that is hedged.
"""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.findings.time_order import start_us
from pveforensics.grouping import group_by_key
from pveforensics.incidents.certainty import claimed_causes, doubt_about
from pveforensics.incidents.failures import confidence_word, failure_time, is_failure, is_risk
from pveforensics.incidents.fences import (
    describe_earlier_fault,
    describe_lost_locks,
    describe_survivors,
)
from pveforensics.incidents.incident_view import (
    is_mirror,
    is_same_failure,
    is_same_job,
    weigh_finding,
)
from pveforensics.incidents.linking.links import reach_all
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.milestones import Milestone
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.root_cause import (
    cause_name,
    find_ancestors,
    find_lead_up,
)
from pveforensics.incidents.start_times import first_seen
from pveforensics.model import (
    CONFIRMED,
    LIKELY,
    NODE_ENDING_CLASSES,
    Course,
    Criticality,
    Ending,
    Evidence,
    Finding,
    ImpactRow,
    NarrativeRole,
    NarrativeSentence,
)
from pveforensics.summary.accepted_findings import mark_if_accepted
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, title_of, write_clause
from pveforensics.summary.gaps import describe_deciding_evidence
from pveforensics.summary.headline import quote_error
from pveforensics.summary.impact import describe_impact
from pveforensics.summary.last_messages import describe_repetition, recurs_until_end
from pveforensics.summary.times import opening_time, sentence_time
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning, duration_words
from pveforensics.wording import guest_label, list_guests, list_nodes, name_guests, repeats_error, start_with_nodes

_MOST_STEPS_BETWEEN = 2
_MOST_CONSEQUENCES = 2
_MOST_IMPACT_SENTENCES = 2
_MOST_LINES = 3
_QUOTED_WORDS = 30
_LEAD_UP_US = 5 * MINUTE
_SIGNS_OF_LOST_NODE = frozenset({"network_failure", "quorum_loss", "node_lost"})

_Group = Sequence[Finding]
_DatedSentence = tuple[Instant, NarrativeSentence]
_Sentences = Iterator[NarrativeSentence]


def write_narrative(logs: LogContext, incident: AssessedIncident) -> tuple[NarrativeSentence, ...]:
    """Return the sentences about one incident in reading order. A statement without a line behind it is left out."""
    narrator = _Narrator(logs, incident)
    sentences = [
        *narrator.tell_chain(),
        *narrator.tell_aftermath(incident.impact, incident.milestones),
        *narrator.tell_recurrence(),
        *narrator.tell_similar_tasks(),
        *narrator.tell_contributing(),
        *narrator.tell_unknown(),
    ]
    proven = (sentence for sentence in sentences if sentence.evidence or sentence.role is NarrativeRole.UNKNOWN)
    return tuple({sentence.text: sentence for sentence in proven}.values())


class _Narrator:
    """Writes the parts of one narrative. Each sentence may date itself relative to the one before it."""

    def __init__(self, logs: LogContext, incident: AssessedIncident) -> None:
        self._logs = logs
        self._incident = incident
        self._view = incident.view
        self._root = incident.cause.finding
        self._explanation = incident.cause.reason
        self._last_minutes = incident.fence.last_minutes
        self._has_earlier_cause = self._root not in self._view.group
        self._cause_ids = {finding.id for finding in find_ancestors(self._view)}
        self._mentioned: list[Finding] = []
        self._previous_time: Instant | None = None

    def tell_chain(self) -> _Sentences:
        """Yield the events from the first fault to the main failure."""
        view = self._view
        if not self._has_earlier_cause:
            yield self._state(view.group, NarrativeRole.TRIGGER, self._reason_of_main_failure())
            yield from self._quote(view.head)
            yield from self._tell_repeats(view.group)
            yield from self._about_fence(describe_lost_locks(self._last_minutes), NarrativeRole.MECHANISM)
            return
        yield self._state(self._equals(self._root), NarrativeRole.TRIGGER, _stated_reason(self._root))
        yield from self._quote(self._root)
        yield from self._tell_repeats(self._equals(self._root))
        for finding in self._steps_between():
            yield self._state(self._equals(finding), NarrativeRole.MECHANISM, _stated_reason(finding))
            yield from self._tell_repeats(self._equals(finding), NarrativeRole.MECHANISM)
        yield from self._about_fence(describe_lost_locks(self._last_minutes), NarrativeRole.MECHANISM)
        # The reader looks for the time of the main failure, so it is never given relative to another.
        self._previous_time = None
        yield self._state(view.group, NarrativeRole.EFFECT, self._reason_of_main_failure())
        if (known := view.head.headline.known) and known != self._root.headline.known:
            yield NarrativeSentence(NarrativeRole.EFFECT, as_sentence(known), _lines_of(view.group))

    def tell_aftermath(self, impact: Sequence[ImpactRow], milestones: Sequence[Milestone]) -> _Sentences:
        """Yield the consequences and the recoveries in order of time, with the impact before the first recovery."""
        consequences = self._find_consequences(impact)
        recoveries = self._find_recoveries([milestone for milestone in milestones if milestone.is_recovery])
        late = []
        failed = self._previous_time
        for group in consequences:
            at = self._time_of(group)
            # A side effect that began well before the main failure would interrupt the order of time.
            if self._precedes(at, failed):
                continue
            if at is not None and recoveries and at > recoveries[0][0]:
                late.append((at, group))
            else:
                yield self._state(group, NarrativeRole.EFFECT, self._own_reason(group[0]))
        yield from self._tell_impact(impact)
        for began, group in late:
            while recoveries and recoveries[0][0] < began:
                yield recoveries.pop(0)[1]
                self._previous_time = None
            yield self._state(group, NarrativeRole.EFFECT, self._own_reason(group[0]))
        yield from (sentence for _, sentence in recoveries)

    def _precedes(self, at: Instant | None, failed: Instant | None) -> bool:
        if at is None or failed is None:
            return False
        is_only_last_sign = at.meaning.is_latest and self._view.head.class_ in NODE_ENDING_CLASSES
        return failed.us - at.us > (0 if is_only_last_sign else MINUTE)

    def _own_reason(self, consequence: Finding) -> str:
        """Return why HA failed, or why a second fault occurred. Anything else followed from the failure just described."""
        has_own_reason = consequence.class_ == "ha_failure" or consequence is self._incident.later_fault
        return _stated_reason(consequence) if has_own_reason else ""

    def tell_recurrence(self) -> _Sentences:
        """Yield that the main failure happened again in a later incident, so that it does not read as a single one."""
        if finding := self._incident.recurrence:
            text = describe_repetition(self._logs, finding)
            yield NarrativeSentence(NarrativeRole.EFFECT, text, _lines_of([finding]))

    def _find_consequences(self, impact: Sequence[ImpactRow]) -> list[_Group]:
        """Return the worst failures that the main one led to, and those of the incident that persist."""
        if len(self._view.findings) == len(self._view.group):
            return []
        effects = reach_all((finding.id for finding in self._mentioned), self._view.effects_of)
        ongoing = self._logs.ongoing
        with_old_data = {row.guest for row in impact if row.data_age_s or row.restart == "doubled"}
        by_jobs = group_by_key((finding.jobs, finding) for finding in self._view.findings if finding.jobs)
        candidates = []
        for finding in filter(is_failure, self._view.findings):
            is_serious_effect = finding.id in effects and finding.criticality.rank >= Criticality.HIGH.rank
            matters = is_serious_effect or finding.id in ongoing or finding is self._incident.later_fault
            if matters and not self._adds_nothing(finding, by_jobs[finding.jobs], with_old_data):
                candidates.append(finding)
        later = self._incident.later_fault
        candidates.sort(key=lambda finding: (finding is not later, finding.id not in ongoing, -weigh_finding(finding)))
        chosen = self._in_order_of_time(self._distinct(candidates, _MOST_CONSEQUENCES))
        return [self._equals(finding) for finding in chosen]

    def _tell_impact(self, impact: Sequence[ImpactRow]) -> _Sentences:
        """Yield what happened to the guests, and which nodes a fence left alone."""
        affected = [row for row in impact if _is_known(row) and not self._was_mentioned(row)]
        # A guest that was restarted with old data was also down, and the reader needs both facts.
        outages = describe_impact([replace(row, data_age_s=None) for row in affected])
        with_old_data = [row for row in affected if row.data_age_s and row.end]
        for position, text in enumerate(outages[:_MOST_IMPACT_SENTENCES]):
            yield _about_guests(text if position else _with_guest_name(text, affected), affected)
        for text in describe_impact(with_old_data):
            yield _about_guests(text, with_old_data)
        failed_jobs = [finding for finding in find_lead_up(self._view) if finding.class_ == "replication_failure"]
        yield from self._tell_lead_up(failed_jobs, NarrativeRole.EFFECT, "The replica was out of date because ")
        yield from self._about_fence(describe_survivors(self._last_minutes, self._logs.nodes), NarrativeRole.EFFECT)

    def _was_mentioned(self, row: ImpactRow) -> bool:
        """Return whether a sentence about the guest has said all that its row would. A downtime adds its length."""
        if row.effect == "down" and row.restart != "doubled":
            return False
        about_guests = (finding for finding in self._mentioned if finding.headline.about == "guests")
        return any(row.guest in finding.guests and finding.impact.effect == row.effect for finding in about_guests)

    def _find_recoveries(self, milestones: Sequence[Milestone]) -> list[_DatedSentence]:
        """Return when the guests were started and when the main failure ended, as far as the logs show that."""
        mentioned = {finding.id for finding in self._mentioned}
        guest_starts = [milestone for milestone in milestones if milestone.guest]
        returns = [milestone for milestone in milestones if not milestone.guest and milestone.finding.id in mentioned]
        recoveries = [self._last_of(guest_starts), self._last_of(returns) or self._end_of_main_failure()]
        return sorted(filter(None, recoveries), key=lambda recovery: recovery[0])

    def tell_contributing(self) -> _Sentences:
        """Yield why the fault became an outage. A fault without an outage needs no such explanation."""
        view = self._view
        if not self._incident.is_outage:
            return
        if earlier_fault := describe_earlier_fault(self._incident.fence.lost_votes):
            yield NarrativeSentence(NarrativeRole.CONTRIBUTING, earlier_fault, _lines_of(view.group))
        # Failed replication explains a loss of data, not the outage.
        lead_up = [finding for finding in find_lead_up(view) if finding.class_ != "replication_failure"]
        yield from self._tell_lead_up(lead_up, NarrativeRole.CONTRIBUTING)
        for uplink in self._incident.lost_uplinks[:1]:
            text = f"NIC {uplink.nic} is {uplink.description}."
            yield NarrativeSentence(NarrativeRole.CONTRIBUTING, text, uplink.evidence)
        for risk in self._incident.risks[:1]:
            if risk not in self._mentioned and self._incident.has_contributed(risk):
                text = mark_if_accepted(self._describe_risk(risk), risk)
                yield NarrativeSentence(NarrativeRole.CONTRIBUTING, text, _lines_of([risk]))

    def _describe_risk(self, risk: Finding) -> str:
        """Return a risk as a sentence. The title of a placement risk is a forecast, which is wrong once it came true."""
        has_come_true = any(link.cause == risk.id for link in self._view.incident.links)
        state = write_clause([risk], "present", self._logs.count_nodes())
        if has_come_true and state and risk.class_ == "ha_replication_mismatch":
            return as_sentence(state + _stated_reason(risk))
        return as_sentence(title_of(risk))

    def tell_similar_tasks(self) -> _Sentences:
        """Yield the tasks on other nodes that failed in the same way at about that time, which may share the cause."""
        for task in self._incident.similar_tasks:
            if at := failure_time(task):
                clause = describe([task], self._logs.count_nodes())
                text = as_sentence(f"{clause} with the same error {sentence_time(at)}")
                yield NarrativeSentence(NarrativeRole.EFFECT, text, _lines_of([task]), link="the same error")

    def _tell_lead_up(self, lead_up: _Group, role: NarrativeRole, opening: str = "") -> _Sentences:
        """Yield the earlier failure that made the consequences worse, and how long before the main one it began."""
        failed = failure_time(self._view.head)
        for finding in lead_up[:1]:
            if failed is not None and finding.start is not None:
                group = self._equals(finding)
                clause = describe(group, self._logs.count_nodes())
                if opening:
                    clause = opening + in_mid_sentence(clause, self._logs.nodes)
                lead = duration_words(failed.seconds_since(finding.start))
                first = "first " if finding.intermittent or len(group) > 1 else ""
                text = as_sentence(f"{clause}, {first}{sentence_time(finding.start)}, {lead} before the outage")
                yield NarrativeSentence(role, text, _lines_of(group))

    def tell_unknown(self) -> _Sentences:
        """Yield what the logs leave open about this incident, and what would settle it."""
        head = self._view.head
        texts = []
        if not _has_stated_reason(self._root):
            texts = list(self._describe_open_reason())
            deciding = describe_deciding_evidence(head, self._root)
            # The sentences follow the label "Still unknown", so the first one has to name what is unknown.
            if deciding and not texts:
                texts.append("The exact cause.")
            texts += deciding
        is_lasting_failure = is_failure(head) and head.course is not Course.EVENT
        if is_lasting_failure and not self._incident.ongoing and not self._incident.is_main_failure_over:
            is_current = recurs_until_end(self._logs, head)
            texts.append("" if is_current else "The logs do not show whether the problem is over.")
        yield from (NarrativeSentence(NarrativeRole.UNKNOWN, text) for text in texts if text)

    def _state(self, group: _Group, role: NarrativeRole, reason: str = "") -> NarrativeSentence:
        """Return the sentence about a group of equal findings, which opens with their time if that is known."""
        logs = self._logs
        self._mentioned += group
        at = self._time_of(group)
        clause = self._clause_of(group, at)
        lines = _lines_of(group)
        if at is not None:
            lines = _first_lines((*logs.lines_at(at, _all_lines(group)), *lines))
            clause = f"{opening_time(at, self._previous_time)}, {in_mid_sentence(clause, logs.nodes)}"
        self._previous_time = at
        text = as_sentence(f"{clause}{reason}") + self._describe_confirmation(group)
        headline = group[0].headline
        phrases = map(name_guests, (headline.says, headline.many, headline.now, headline.now_many))
        link = next((phrase for phrase in phrases if phrase and phrase in text), "")
        return NarrativeSentence(role, text, lines, link)

    def _describe_confirmation(self, group: _Group) -> str:
        """Return when HA confirmed a fence that only its manager reports. That is minutes after the node was lost."""
        confirmations = [at for fence in group if (at := self._logs.fence_confirmed_at(fence))]
        if len(confirmations) < len(group):
            return ""
        return f" HA confirmed the fencing {sentence_time(max(confirmations))}."

    def _time_of(self, group: _Group) -> Instant | None:
        """Return when the first of equal findings showed, or None if that time would confuse the order.

        A setting has no time, and a cause that was only noticed after the main failure began at an unknown one.
        """
        failures = (finding for finding in group if not is_risk(finding) or self._logs.is_from_logs(finding))
        at = min(filter(None, (first_seen(self._logs, finding) for finding in failures)), default=None)
        failed = failure_time(self._view.head)
        if at is None or failed is None or group[0].id not in self._cause_ids:
            return at
        can_precede = at.us <= failed.us or (failed.meaning.is_earliest and not at.meaning.is_latest)
        return at if can_precede else None

    def _clause_of(self, group: _Group, at: Instant | None) -> str:
        """Return what happened. A state that only undated output or a setting shows is in the present tense."""
        size = self._logs.count_nodes()
        is_state = at is None and not any(map(self._logs.is_from_logs, group))
        clause = (write_clause(group, "present", size) if is_state else "") or describe(group, size)
        if doubt_about(group[0]):
            word = "likely" if group[0].confidence >= LIKELY else "possible"
            return f"It is {word} that {in_mid_sentence(clause, self._logs.nodes)}"
        return clause

    def _tell_repeats(self, group: _Group, role: NarrativeRole = NarrativeRole.TRIGGER) -> _Sentences:
        """Yield until when a fault kept recurring, so that a long lead-up does not read like one event."""
        first = self._time_of(group)
        ends = [(at, finding) for finding in group if (at := finding.end or failure_time(finding))]
        if first is None or not ends:
            return
        last, latest = max(ends, key=lambda end: end[0])
        is_repeated = latest.intermittent or len(group) > len({finding.nodes for finding in group})
        if is_repeated and last.us - first.us >= _LEAD_UP_US:
            self._previous_time = None
            lines = self._logs.lines_at(last, _all_lines([latest])) or latest.evidence[-1:]
            # The end of a failure that recovered is not one of its messages.
            link = "happened repeatedly" if latest.ending is Ending.RECOVERY else "logged repeatedly"
            subject = "This" if latest.ending is Ending.RECOVERY else "This was"
            yield NarrativeSentence(role, f"{subject} {link} until {last.utc_words()}.", _first_lines(lines), link)

    def _reason_of_main_failure(self) -> str:
        """Return the words that join the main failure to its cause, with the certainty of that step."""
        explanation, head = self._explanation, self._view.head
        is_told = explanation is not None and explanation.finding is not None and self._has_earlier_cause
        is_weighed_only = self._has_earlier_cause and not head.headline.because
        if explanation is not None and not is_told and (explanation.is_complete or not is_weighed_only):
            return f"{explanation.conjunction} {name_guests(explanation.clause)}"
        if not self._has_earlier_cause:
            return ""
        certainty = self._incident.cause.confidence or 0
        if certainty >= CONFIRMED:
            return " as a result"
        return ", likely as a result" if certainty >= LIKELY else ", possibly as a result"

    def _quote(self, finding: Finding) -> _Sentences:
        """Yield what else the logs show about the first fault: their own words, a hint, and a known bug."""
        headline, lines = finding.headline, _lines_of([finding])
        # After a service has failed for a stated reason, its detail is only what other services logged about that.
        is_aftermath = bool(headline.because) and finding.class_ == "service_failure"
        is_repetition = repeats_error(describe([finding], self._logs.count_nodes()), headline.detail)
        if headline.detail and not is_aftermath and not is_repetition:
            text = f"The log states: {quote_error(headline.detail, _QUOTED_WORDS)}."
            yield NarrativeSentence(NarrativeRole.TRIGGER, text, lines, link="The log states")
        for text in filter(None, (headline.lead, headline.known)):
            yield NarrativeSentence(NarrativeRole.TRIGGER, as_sentence(text), lines)

    def _about_fence(self, texts: Sequence[str], role: NarrativeRole) -> _Sentences:
        """Yield sentences that rest on the last minute before the fences of the main failure."""
        if not texts:
            return
        lines = _first_lines(line for minute in self._last_minutes for line in minute.evidence) or _lines_of(
            self._view.group
        )
        yield from (NarrativeSentence(role, text, lines) for text in texts)

    def _equals(self, finding: Finding) -> list[Finding]:
        """Return a finding together with those of the incident that the same sentence describes."""
        others = (other for other in self._view.findings if other.id != finding.id)
        return [finding, *(other for other in others if is_same_failure(finding, other))]

    def _steps_between(self) -> list[Finding]:
        """Return the weightiest failures between the first fault and the main failure, in order of time."""
        steps = sorted(filter(is_failure, find_ancestors(self._view)), key=weigh_finding, reverse=True)
        return self._in_order_of_time(self._distinct(steps, _MOST_STEPS_BETWEEN))

    def _distinct(self, findings: Iterable[Finding], most: int) -> list[Finding]:
        """Return the first findings that add something to each other, to the main failure and to the text so far."""
        chosen: list[Finding] = []
        for finding in findings:
            known = (*self._mentioned, *self._view.group, *chosen)
            if not any(_is_alike(finding, other) for other in known):
                chosen.append(finding)
            if len(chosen) == most:
                break
        return chosen

    def _in_order_of_time(self, findings: Iterable[Finding]) -> list[Finding]:
        def undated_last(finding: Finding) -> tuple[bool, int]:
            at = self._time_of(self._equals(finding))
            return at is None, at.us if at else 0

        return sorted(findings, key=undated_last)

    def _adds_nothing(self, consequence: Finding, of_same_jobs: _Group, with_old_data: set[str]) -> bool:
        """Return whether a consequence restates a failure or the impact, or is the noise of a node that went down."""
        head = self._view.head
        if _has_later_report(consequence, of_same_jobs):
            return True
        if head.class_ in NODE_ENDING_CLASSES and consequence.class_ in _SIGNS_OF_LOST_NODE:
            is_on_survivors = set(consequence.nodes).isdisjoint(
                node for lost in self._view.group for node in lost.nodes
            )
            return not (consequence.class_ == "quorum_loss" and is_on_survivors)
        if {head.class_, consequence.class_} == {"replication_divergence", "replication_failure"}:
            return True
        return bool(consequence.guests) and with_old_data.issuperset(consequence.guests)

    def _last_of(self, milestones: Sequence[Milestone]) -> _DatedSentence | None:
        """Return the last recovery among these milestones, for all nodes or guests that reached it in the same way."""
        if not milestones:
            return None
        last = max(milestones, key=lambda milestone: milestone.at)
        alike = [milestone for milestone in milestones if milestone.sentences == last.sentences]
        subjects = {milestone.guest or milestone.node for milestone in alike}
        names = list_guests(subjects) if last.guest else list_nodes(subjects, self._logs.count_nodes())
        singular, plural = last.sentences
        pattern = singular if len(subjects) == 1 else plural
        is_spread = len(subjects) > 1 and any(last.at.us - milestone.at.us >= SECOND for milestone in alike)
        at = last.at.meant_as(Meaning.DETECTED) if is_spread else last.at
        text = start_with_nodes(f"{pattern.replace('{}', names)} {sentence_time(at)}.")
        if earlier := {milestone.guest for milestone in milestones if milestone.guest} - subjects:
            text += f" {list_guests(earlier)} had been started before that."
        link = pattern.partition("{} ")[2]
        return last.at, NarrativeSentence(NarrativeRole.RECOVERY, text, (last.line,), link)

    def _end_of_main_failure(self) -> _DatedSentence | None:
        """Return the recovery from the main failure, if a line or later command output shows it for all its findings."""
        logs, group = self._logs, self._view.group
        ends = [(at, finding) for finding in group if (at := _time_of_recovery(finding))]
        if len(ends) < len(group):
            return None
        at, last = max(ends, key=lambda end: end[0])
        if len(last.nodes) > 1 or len({moment.us // SECOND for moment, _ in ends}) > 1:
            at = at.meant_as(Meaning.DETECTED)
        clause = write_clause(group, "recovered", logs.count_nodes()) or "The problem had ended"
        lines = last.recovery_proof or logs.lines_at(at, reversed(_all_lines([last]))) or last.evidence[-1:]
        text = as_sentence(f"{clause} {sentence_time(at)}")
        return at, NarrativeSentence(NarrativeRole.RECOVERY, text, _first_lines(lines), last.headline.recovered)

    def _describe_open_reason(self) -> Iterator[str]:
        """Yield sentences on why the first fault happened, if its rule weighs several causes and none is certain."""
        root = self._root
        is_explained = not self._has_earlier_cause and self._explanation is not None
        if is_explained or not root.causes or not is_failure(root) or self._has_cause_elsewhere():
            return
        clause = describe(self._equals(root), self._logs.count_nodes())
        yield f"Why {in_mid_sentence(clause, self._logs.nodes)}."
        if causes := claimed_causes(root):
            names = " or ".join(cause_name(cause.cause) for cause in causes)
            yield f"{confidence_word(causes[0].confidence).capitalize()} reason: {names}."

    def _has_cause_elsewhere(self) -> bool:
        """Return whether a finding that this view leaves out explains the first fault."""
        shown = {finding.id for finding in self._view.findings}
        links = (link for link in self._view.incident.links if link.effect == self._root.id)
        return any(link.cause not in shown for link in links)


def _is_alike(one: Finding, other: Finding) -> bool:
    """Return whether a sentence about one finding would repeat a sentence about the other."""
    return one.rule == other.rule or is_mirror(one, other) or is_same_job(one, other)


def _has_later_report(job: Finding, findings: _Group) -> bool:
    """Return whether a logged run says when a job failed. The status of the job is dated by its last success."""
    reports = (other for other in findings if is_same_job(job, other) and other.rule != job.rule)
    return any(start_us(report) > start_us(job) for report in reports)


def _has_stated_reason(finding: Finding) -> bool:
    return bool(finding.headline.because or finding.headline.detail or finding.headline.known)


def _stated_reason(finding: Finding) -> str:
    return f" because {name_guests(finding.headline.because)}" if finding.headline.because else ""


def _is_known(row: ImpactRow) -> bool:
    return row.effect != "unknown" or row.restart == "doubled"


def _about_guests(text: str, rows: Sequence[ImpactRow]) -> NarrativeSentence:
    """Return a sentence on the impact. If it names all of the guests, their names lead to the evidence."""
    names = list_guests(row.guest for row in rows)
    lines = _first_lines(line for row in rows for line in reversed(row.evidence))
    return NarrativeSentence(NarrativeRole.EFFECT, text, lines, link=names if names in text else "")


def _with_guest_name(text: str, rows: Sequence[ImpactRow]) -> str:
    """Return a sentence about the only affected guest with its name, which a customer knows better than its ID."""
    if len(rows) != 1:
        return text
    return text.replace(guest_label(rows[0].guest), guest_label(rows[0].guest, rows[0].name), 1)


def _time_of_recovery(finding: Finding) -> Instant | None:
    """Return when a line or later command output shows a lasting failure to be over."""
    if finding.recovered_by is not None:
        return finding.recovered_by.meant_as(Meaning.OUTPUT)
    # A replication job that succeeded later ends with its last failed run, which is not the time of its recovery.
    if finding.jobs:
        return None
    is_lasting = finding.course is not Course.EVENT or finding.intermittent
    return finding.end if is_lasting and finding.ending is Ending.RECOVERY else None


def _all_lines(group: _Group) -> list[Evidence]:
    return [line for finding in group for line in (*finding.proof, *finding.evidence)]


def _lines_of(group: _Group) -> tuple[Evidence, ...]:
    return _first_lines(_all_lines(group))


def _first_lines(lines: Iterable[Evidence]) -> tuple[Evidence, ...]:
    return tuple(dict.fromkeys(lines))[:_MOST_LINES]
