"""Assembles the narrative of an incident: a passage for each failure that matters, and the shared parts."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.errors.error_messages import ErrorMessages
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.certainty import basis_of_failure, doubt_about
from pveforensics.incidents.causes.unlogged_links import find_suspect_link
from pveforensics.incidents.circumstances.finder import CircumstanceFinder, Circumstances
from pveforensics.incidents.failures import lines_of, role_of_requirement
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, NarrativeRole, NarrativeSentence, NarrativeTopic
from pveforensics.rulepack.stories import SharedPart, StoryTemplate
from pveforensics.summary.cause import tell_cause
from pveforensics.summary.clauses import describe, in_mid_sentence
from pveforensics.summary.stories import background, clues, particulars, plot
from pveforensics.summary.stories.blocked_starts import tell_blocked_starts
from pveforensics.summary.stories.facts import gather_facts
from pveforensics.summary.stories.fill import FailureBases, FilledSentence, fill_story
from pveforensics.summary.stories.general import GeneralForm, basis_of_reason
from pveforensics.summary.stories.guests import tell_still_down
from pveforensics.summary.stories.preludes import (
    tell_earlier_disk_errors,
    tell_failure_under_repair,
    tell_new_kernels,
    tell_unrequested_stops,
)
from pveforensics.summary.stories.statements import Statement, continue_rows, limit_explanations, merge_by_time
from pveforensics.summary.tickets.narrative import tell_answers, tell_report

_LABELED_ROLES = (NarrativeRole.CONTRIBUTING, NarrativeRole.UNKNOWN)
_MOST_OBSTACLES = 3

_Group = Sequence[Finding]


class Storyteller:
    """Holds what stories need apart from the case. A stored report lacks it, and gets the general form."""

    def __init__(
        self,
        stories: Iterable[StoryTemplate] = (),
        finder: CircumstanceFinder | None = None,
        errors: ErrorMessages | None = None,
    ) -> None:
        ordered = sorted(stories, key=lambda story: story.id)
        self._by_rule = group_by_key((rule, story) for story in ordered for rule in story.rules)
        self._finder = finder or CircumstanceFinder()
        self.errors = errors
        self.notes: list[str] = []

    def write_narrative(self, index: CaseIndex, incident: AssessedIncident) -> tuple[NarrativeSentence, ...]:
        """Return the sentences about one incident in reading order. Their topics say which the headline has too."""
        if incident.is_only_reported:
            return tell_report(index, incident, self._finder)
        by_text: dict[str, NarrativeSentence] = {}
        found = self._finder.circumstances_of(index, incident)
        for statement in limit_explanations(list(_Narration(self, index, incident, found).write())):
            # A requested stop has a list of steps, which has the start of the guest.
            if not (incident.is_undone_stop and incident.response and statement.role is NarrativeRole.RECOVERY):
                by_text.setdefault(statement.text, statement.finish())
        return (*by_text.values(), *tell_answers(index, incident))

    def fill(self, index: CaseIndex, incident: AssessedIncident, group: _Group) -> list[FilledSentence]:
        """Return the sentences of the first story that can tell a group of equal findings, if there is one."""
        context = self._finder.context_of(index, incident, group)
        if context is None:
            return []
        for story in self._by_rule.get(context.finding.rule, ()):
            if doubt_about(context.finding) and not story.hedges:
                continue
            loss = f"the story {story.id} was left out"
            facts = attempt(self.notes, None, gather_facts, story.facts, context, loss=loss)
            bases = FailureBases(basis_of_failure(group[0]), basis_of_reason(incident, group))
            sentences = list(fill_story(story, facts, lines_of(group), bases)) if facts else []
            sentences = [_with_own_capital(sentence, describe(group, index), index) for sentence in sentences]
            if any(sentence.statement.role not in (*_LABELED_ROLES, NarrativeRole.RECOVERY) for sentence in sentences):
                return sentences
        return []


def _with_own_capital(sentence: FilledSentence, clause: str, index: CaseIndex) -> FilledSentence:
    """Return a sentence whose row has the clause of its rule as that was written, if the row begins with it."""
    row, lowered = sentence.statement.row_text, in_mid_sentence(clause, index.nodes)
    if not row.startswith(lowered):
        return sentence
    return sentence._replace(statement=replace(sentence.statement, row_text=clause + row.removeprefix(lowered)))


def _with_topic(passage: Iterable[Statement], topic: NarrativeTopic) -> list[Statement]:
    """Return a passage with another topic for its statements on the failure itself."""
    return [each.with_topic(topic) if each.topic is NarrativeTopic.FAILURE else each for each in passage]


class _Narration:
    """Writes one narrative, and records what has been said so that nothing is said twice."""

    def __init__(
        self,
        teller: Storyteller,
        index: CaseIndex,
        incident: AssessedIncident,
        found: Circumstances,
    ) -> None:
        self._teller = teller
        self._index = index
        self._incident = incident
        self._found = found
        self._general = GeneralForm(index, incident)
        self._covered: dict[str, Finding] = {}
        self._described_guests: set[str] = set()
        self._replaced: set[str] = set()
        self._labeled: list[Statement] = []
        self._next_obstacles: list[Statement] = []
        self._clues_of_peers = list(clues.tell_unaffected_clients(found.unaffected_clients))

    def write(self) -> Iterator[Statement]:
        """Yield what happened, why it became an outage, and what is unknown. A claim without a line is left out."""
        events = [statement for statement in self._tell_events() if statement.evidence]
        if events:
            events[0] = replace(events[0].in_role(NarrativeRole.TRIGGER), starts_paragraph=False)
        yield from events
        labeled = self._labeled
        if self._incident.trigger and self._incident.trigger.is_certain:
            labeled = [statement for statement in labeled if statement.role is not NarrativeRole.UNKNOWN]
        if SharedPart.CONTRIBUTING not in self._replaced:
            labeled += background.tell_contributing(self._index, self._incident, self._covered)
        if SharedPart.UNKNOWN not in self._replaced:
            labeled += self._tell_open_cause()
        labeled += background.tell_open_failure_under_repair(self._index, self._incident)
        labeled += background.tell_suspect_link(find_suspect_link(self._index, self._incident))
        labeled += background.tell_open_end(self._incident)
        labeled += background.tell_open_fix(self._incident)
        yield from (claim for claim in labeled if claim.role is NarrativeRole.CONTRIBUTING and claim.evidence)
        yield from tell_cause(self._index, self._incident, is_reason_said=self._is_reason_said)
        yield from (question for question in labeled if question.role is NarrativeRole.UNKNOWN)

    @property
    def _is_reason_said(self) -> bool:
        """Whether the headline has the reason for the main failure, or an event of the story has it."""
        is_in_story = SharedPart.CAUSE in self._replaced or self._incident.late_ticket is not None
        return is_in_story or self._incident.cause.reason is not None

    def _tell_open_cause(self) -> list[Statement]:
        """Return what is unknown about the cause. The test that follows from a clue replaces the general one."""
        if of_server := list(particulars.tell_suspect_server(self._incident)):
            return of_server
        general = list(background.tell_open_cause(self._index, self._incident))
        own_tests = [clue for clue in self._clues_of_peers if clue.topic is NarrativeTopic.NEXT_TEST]
        if not (general and own_tests):
            return general
        return [question for question in general if question.topic is not NarrativeTopic.NEXT_TEST] + own_tests

    def _tell_events(self) -> list[Statement]:
        index, incident, found = self._index, self._incident, self._found
        chain = self._tell_chain()
        consequences = [self._tell(group) for group in plot.find_consequences(index, incident, self._covered.values())]
        delays = [*background.tell_holdup(index, incident), *particulars.tell_lost_qdevice(incident)]
        delays += particulars.tell_unmanaged_guests(incident)
        delays += background.tell_removals_from_ha(found.removals_from_ha)
        delays += clues.tell_left_out(index, incident)
        delays += background.tell_old_replica(index, incident, self._covered)
        delays += background.tell_current_replicas(found.current_replicas)
        preludes = [
            [*tell_earlier_disk_errors(index, incident, self._covered)],
            [*tell_new_kernels(index, incident)],
            [*tell_unrequested_stops(incident, self._covered)],
            [*clues.tell_full_storages(found.full_storages)],
        ]
        effects = list(particulars.tell_server(incident))
        effects += (clue for clue in self._clues_of_peers if clue.role is NarrativeRole.MECHANISM)
        blocked = list(tell_blocked_starts(index, incident))
        has_own_guest_part = SharedPart.GUESTS in self._replaced
        return [
            *tell_failure_under_repair(index, incident),
            *merge_by_time([*preludes, *chain, effects, *consequences, blocked, delays]),
            *(() if has_own_guest_part else tell_still_down(incident, found.managed_guests, self._described_guests)),
            *self._next_obstacles,
            *particulars.tell_interrupted_backups(incident),
            *background.tell_overwritten_data(incident),
            *background.tell_related(index, incident),
            *particulars.tell_silence(incident),
            *particulars.tell_alert(incident),
        ]

    def _tell_chain(self) -> list[list[Statement]]:
        """Return the passages from the first fault to the main failure. Each story may cover earlier ones."""
        view = self._incident.view
        main = [*self._tell(view.group), *clues.tell_failed_hook(self._incident)]
        first = plot.with_equals(view, self._incident.cause.finding)
        between = [self._tell(group) for group in plot.find_steps_between(view, [*self._covered.values(), *first])]
        opening = self._tell(first)
        if self._incident.graver_effects:
            main += self._tell(self._incident.graver_effects)
        for obstacle in list(filter(role_of_requirement, view.findings))[:_MOST_OBSTACLES]:
            # Before the failed start, what only blocks the next one would read as its reason.
            passage = self._next_obstacles if role_of_requirement(obstacle) == "next" else main
            passage += self._tell([obstacle])
        self._cover(view.failures_under_repair)
        if not view.failures_under_repair and (earlier := plot.find_earlier_fault(self._incident)):
            group = plot.with_equals(view, earlier)
            self._cover(group)
            opening = [*self._general.tell_earlier(group), *opening]
        fault = self._incident.interrupted_fault
        if fault is None:
            return [opening, *between, main]
        return [self._tell([fault]), opening, *between, main]

    def _tell(self, group: _Group) -> list[Statement]:
        """Return the story of equal findings, or else their general form. It is empty if they are already covered."""
        if group[0].id in self._covered:
            return []
        self._cover(group)
        if sentences := self._teller.fill(self._index, self._incident, group):
            passage = self._record([self._mark_repeated_quote(sentence, group) for sentence in sentences], group)
        else:
            passage = list(self._general.tell(group))
        if self._incident.later_fault in group:
            passage[0] = replace(passage[0], starts_paragraph=True)
        return _with_topic(continue_rows(passage), self._topic_of(group))

    def _mark_repeated_quote(self, sentence: FilledSentence, group: _Group) -> FilledSentence:
        """Mark a quotation that the headline has too, although it may have shortened it."""
        is_in_headline = self._incident.cause.reason is None and self._incident.view.head in group
        if not (sentence.is_quote and is_in_headline):
            return sentence
        return sentence._replace(statement=sentence.statement.with_topic(NarrativeTopic.HEADLINE))

    def _topic_of(self, group: _Group) -> NarrativeTopic:
        """Return whether the headline has a failure, as the main one or as another."""
        incident = self._incident
        # The headline for a late ticket only dates the outage, so the story has to say what failed.
        if incident.view.head in group and not (incident.is_led_by_later_fault or incident.late_ticket):
            return NarrativeTopic.FAILURE
        return NarrativeTopic.HEADLINE if group[0] in self._incident.graver_effects else NarrativeTopic.BY_ROLE

    def _record(self, sentences: Sequence[FilledSentence], group: _Group) -> list[Statement]:
        """Record what the sentences of a story cover, and return its passage with the hints of the rule."""
        findings = (*self._incident.view.findings, *self._incident.risks)
        root = self._incident.cause.finding
        was_root_pending = root.id not in self._covered
        passage: list[Statement] = []
        for statement, template, facts, _ in sentences:
            (self._labeled if statement.role in _LABELED_ROLES else passage).append(statement)
            self._replaced.update(template.replaces)
            self._cover(finding for finding in findings if {finding.rule, finding.class_} & set(template.covers))
            for fact in facts:
                self._cover(fact.findings)
                self._described_guests.update(fact.guests)
        roles = [statement.role for statement in passage]
        end = roles.index(NarrativeRole.RECOVERY) if NarrativeRole.RECOVERY in roles else len(passage)
        hinted = [root, group[0]] if was_root_pending and root.id in self._covered else group[:1]
        return [*passage[:end], *self._general.tell_hints(hinted), *passage[end:]]

    def _cover(self, findings: Iterable[Finding]) -> None:
        self._covered.update((finding.id, finding) for finding in findings)
