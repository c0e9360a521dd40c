"""Selects what the brief says about one incident. Every text has passed through the `Anonymizer`."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import IncidentCategory, NarrativeRole, Purpose, Status, join_names
from pveforensics.model.evidence import is_unfinished_query
from pveforensics.model.wording import count_words, guest_label
from pveforensics.report.brief.log_lines import select_lines
from pveforensics.report.brief.privacy import Anonymizer, split_sentences
from pveforensics.report.brief.rows import select_rows
from pveforensics.report.clock import timestamp
from pveforensics.report.content import ReportContent
from pveforensics.report.drawing.action_marks import style_of
from pveforensics.report.impact_table import UNKNOWN, impact_cells, worst_first
from pveforensics.report.labels import STATUSES, label_of
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import times_in
from pveforensics.report.response import quote_note, response_section, step_text
from pveforensics.report.what_to_do import AdvisedAction

_MOST_SENTENCES = 14
_SENTENCES_PER_PARAGRAPH = 3
_MOST_STEPS = 8
_MOST_FOLLOW_UPS = 6
_MOST_NAMED_GUESTS = 6
_MOST_NOTES = 20
_FAILURES = (IncidentCategory.OUTAGE, IncidentCategory.WARNING)
_STATUS_NAMES = {**STATUSES, Status.UNKNOWN.value: "Recovery not confirmed"}


class BriefStep(NamedTuple):
    """A step of the repair. `style` is the CSS class of its result."""

    at: str | None
    text: str
    style: str


class LabeledText(NamedTuple):
    """A text after a label, which may be empty."""

    label: str
    text: str


class Brief:
    """The content of the brief about one incident, or about the whole report if `incident` is None."""

    def __init__(self, report: ReportContent, incident: schema.IncidentSummary | None, private: Anonymizer) -> None:
        self._report = report
        self._private = private
        self._incident = incident = incident or schema.IncidentSummary(incident="", category=IncidentCategory.RISK)
        self._id = incident.incident
        self._is_lead = self._id == report.lead_id
        self._is_failure = incident.category in _FAILURES
        self._findings = {key for role in incident.roles for key in role.findings}
        self._guest = report.doc.guest_story
        self._impact = self._select_impact()
        self.near = time_us(incident.start or incident.end)
        self.clock = report.clock if self._is_lead or self.near is None else report.clock.for_day(self.near)
        self.status = incident.status if self._is_failure and not self._guest else report.summary.status
        table = report.unavailable(self._id)
        self.rows = select_rows(table, report.end_of_logs)
        self.omitted_rows = len(table) - len(self.rows)
        self._response = response_section(self._without_steps_for_others(incident), _MOST_STEPS)

    def _select_impact(self) -> list[schema.ImpactRow]:
        """Return the rows of the incident. The owner of a guest also learns what another incident still costs them."""
        if self._guest is None:
            return worst_first(self._report.impacts[self._id])
        rows = self._report.doc.impact
        return [row for row in rows if row.incident == self._id or row.ongoing or _has_lost_data(row)]

    def _concerns_reader(self, text: str, evidence: Sequence[str] = ()) -> bool:
        lines = self._report.doc.evidence
        return not self._private.is_about_others(text, [lines[key].text for key in evidence if key in lines])

    def _without_steps_for_others(self, incident: schema.IncidentSummary) -> schema.IncidentSummary:
        steps = [step for step in incident.response if self._concerns_reader(step.text, step.evidence)]
        return replace(incident, response=steps)

    def _texts(self, texts: Iterable[str]) -> list[str]:
        return list(dict.fromkeys(self._private.prose(text) for text in texts if text and self._concerns_reader(text)))

    @property
    def subject(self) -> str:
        """The guest, cluster or node that the brief is about."""
        if self._guest:
            return guest_label(self._guest.guest, self._guest.name)
        return "".join(self._report.subject)

    @property
    def headline(self) -> list[str]:
        """The sentences of the headline. That of the whole report may also count other incidents."""
        own = self._incident.headline if self._is_failure and not self._guest else ""
        sentences = split_sentences(self._private.prose(own or self._report.summary.headline))
        counts_other_stops = self._guest is not None and self._is_failure and len(self._guest.down) > 1
        return sentences[: max(1, len(sentences) - counts_other_stops)] or ["The logs show no incident."]

    @property
    def status_name(self) -> str:
        """The status of this incident alone."""
        return label_of(_STATUS_NAMES, self.status) if self._is_failure else self._report.status_name

    @property
    def status_text(self) -> str:
        """What is true at the end of the logs. Another failure is not described, but it is not denied either."""
        report = self._report
        has_other_failure = not self._findings.issuperset(report.ongoing)
        if self._guest is None and has_other_failure and self._is_failure:
            return "Another problem, which this page does not cover, has not been resolved."
        if not self._is_lead:
            return ""
        return " ".join(self._texts(split_sentences(report.status_text)))

    @property
    def may_lack_events(self) -> bool:
        """Whether a log may be among what could not be read. A query that was too slow shows only a state."""
        damaged = [entry for entry in self._report.doc.not_read if entry.damage]
        are_only_queries = bool(damaged) and all(is_unfinished_query(entry.path, entry.reason) for entry in damaged)
        return not self._report.doc.complete and not are_only_queries

    @property
    def alerts(self) -> Iterator[LabeledText]:
        """Yield what the brief must always state: guests that are still affected, and data that is lost or at risk."""
        lasting = [row for row in self._impact if row.ongoing and row.effect not in ("data_lost", "unknown")]
        if lasting:
            yield LabeledText("Still affected", f"{_name_guests(lasting)}.")
        lost = list(filter(_has_lost_data, self._impact))
        if lost[_MOST_NAMED_GUESTS:]:
            worst = max(lost, key=lambda row: row.data_age_s or 0)
            yield LabeledText("Data loss", f"{count_words(len(lost), 'guest')} lost data. {_describe_loss(worst)}")
        elif lost:
            yield LabeledText("Data loss", " ".join(map(_describe_loss, lost)))
        elif self._incident.impact_level == "critical" and not lasting and self._incident.impact_reason:
            yield LabeledText("Critical", self._private.prose(self._incident.impact_reason))

    @property
    def impact_text(self) -> str:
        """What is known about the guests, unless the table or an alert says that."""
        if not self._is_failure or any(row.cells.is_of_guests for row in self.rows) or any(self.alerts):
            return ""
        return " ".join(self._texts([self._incident.impact_reason]))

    def _narrative(self, *roles: str) -> list[str]:
        sentences = (sentence for sentence in self._incident.narrative if sentence.role in roles)
        own = (
            sentence.text
            for position, sentence in enumerate(sentences)
            if (position == 0 and sentence.role == NarrativeRole.TRIGGER)
            or self._concerns_reader(sentence.text, sentence.evidence)
        )
        return list(dict.fromkeys(map(self._private.prose, own)))

    @property
    def story(self) -> list[list[str]]:
        """The paragraphs of "What happened". Of very many sentences, the first ones and the last ones stay."""
        if self._incident.category == IncidentCategory.RISK:
            return []
        events = self._narrative(*set(NarrativeRole) - {NarrativeRole.CONTRIBUTING, NarrativeRole.UNKNOWN})
        half = _MOST_SENTENCES // 2
        sentences = [*events[:half], *events[half:][-half:]]
        paragraphs: list[list[str]] = []
        for position, sentence in enumerate(sentences):
            # A sentence without a time explains the one before it, and so stays in its paragraph.
            can_begin = bool(times_in(sentence, self.clock) and sentences[position + 1 :])
            if not paragraphs or (can_begin and len(paragraphs[-1]) >= _SENTENCES_PER_PARAGRAPH):
                paragraphs.append([])
            paragraphs[-1].append(sentence)
        return paragraphs

    @property
    def stated_cause(self) -> str:
        """The cause that the administrator gave."""
        cause = self._report.stated_causes.get(self._id)
        return self._private.prose(quote_note(cause))[1:-1] if cause else ""

    @property
    def logged_cause(self) -> list[str]:
        """What the logs show about the cause. A report of an earlier release has only its short form."""
        cause = self._incident.cause
        if not self._is_failure or self.stated_cause:
            return []
        return split_sentences(self._private.prose(cause.brief if cause.conclusion is None else cause.conclusion))

    @property
    def leads(self) -> list[str]:
        """What preceded a failure whose cause is unknown."""
        own = (lead.text for lead in self._incident.leads if self._concerns_reader(lead.text, lead.evidence))
        return self._texts(own)

    @property
    def open_question(self) -> str:
        """The first thing that is unknown. The sentences after it say where to search."""
        if not self._is_failure:
            return ""
        is_answered = self.stated_cause or self.logged_cause
        return next(iter(self._narrative(NarrativeRole.UNKNOWN)), "" if is_answered else "Why this happened.")

    @property
    def needs_search(self) -> bool:
        """Whether finding the cause is among the follow-ups."""
        searches = (action for action in self._report.actions if action.purpose == Purpose.DIAGNOSE)
        return bool(self.open_question) and any(self._is_own(action.finding_ids) for action in searches)

    @property
    def contributing(self) -> list[str]:
        """Why the fault became an outage."""
        return self._narrative(NarrativeRole.CONTRIBUTING)

    @property
    def repair_title(self) -> str:
        """The heading of the steps, or nothing if there is no such section."""
        return self._response.title if self._response else ""

    @property
    def steps(self) -> list[BriefStep]:
        """The actions that the logs show."""
        steps = self._response.steps if self._response else ()
        return [BriefStep(step.at, self._private.prose(step_text(step)), style_of(step)) for step in steps]

    @property
    def resolution(self) -> list[str]:
        """The sentences on the recovery. For one guest, the time at which all others were back is not its own."""
        sentences = split_sentences(self._incident.resolution) if self._response else []
        return self._texts(sentences[:-1] if self._guest and self._incident.milestones.restored else sentences)

    @property
    def notes(self) -> list[LabeledText]:
        """The notes on this incident with their times. The leading one also has those that belong to none."""
        notes = (note for note in self._report.doc.annotations if (note.incident or self._report.lead_id) == self._id)
        return [LabeledText(timestamp(note.at, ""), self._private.prose(quote_note(note))) for note in notes][
            :_MOST_NOTES
        ]

    @property
    def follow_ups(self) -> list[str]:
        """The goals of the repairs, and the steps that can be stated without a command."""
        if not self._is_failure:
            return []
        report = self._report
        repairs = (repair for repair in report.doc.repairs or () if self._is_own(repair.findings))
        goals = (as_sentence(repair.goal) for repair in repairs if repair.alternative_to is None)
        steps = (_as_goal(action) for action in report.actions if self._is_follow_up(action))
        done = (measure.text for measure in report.doc.prevention_done if measure.incident == self._id)
        return self._texts([*goals, *steps, *(f"Done: {as_sentence(text)}" for text in done)])[:_MOST_FOLLOW_UPS]

    def _is_follow_up(self, action: AdvisedAction) -> bool:
        """Return whether a step is a goal for this incident. Only the leading one has steps on the first screen."""
        is_for_team = "`" in _as_goal(action) or "pveforensics" in action.command
        is_goal = not action.is_caution and action.purpose != Purpose.DIAGNOSE and not is_for_team
        is_prominent = action.is_immediate or not (self._is_lead or action.is_check)
        return is_goal and is_prominent and self._is_own(action.finding_ids)

    def _is_own(self, findings: Sequence[str]) -> bool:
        return not self._findings.isdisjoint(findings)

    @property
    def lines(self) -> list[LabeledText]:
        """The log lines that prove the incident, in order of time. One that does not name its node is labeled."""
        cited = self._report.key_evidence(self._incident) if self._is_failure else []
        main = {key for head in self._report.look_up([self._incident.head]) for key in self._report.proof_of(head)}
        has_timestamp = any(self._report.doc.evidence[key].written for key in main)
        quoted = select_lines(cited, self._private, needs_first=not has_timestamp)
        return [LabeledText("" if line.node in line.text else line.node, line.text) for line in quoted]


def _as_goal(action: AdvisedAction) -> str:
    """Return the text of a step. One that somebody might take at once keeps its caution."""
    return action.text_with_caution if action.purpose == Purpose.NOW else action.text


def _has_lost_data(row: schema.ImpactRow) -> bool:
    return impact_cells(row).data_loss != UNKNOWN


def _name_guests(rows: Sequence[schema.ImpactRow]) -> str:
    return join_names(list(dict.fromkeys(guest_label(row.guest, row.name) for row in rows)), _MOST_NAMED_GUESTS)


def _describe_loss(row: schema.ImpactRow) -> str:
    extent = impact_cells(row).data_loss
    guest = guest_label(row.guest, row.name)
    if row.newer_data_on:
        return f"{guest} was {extent[0].lower()}{extent[1:]}."
    return f"{guest} lost {extent.lower()} of changes." if row.data_age_s else f"{guest} lost data."
