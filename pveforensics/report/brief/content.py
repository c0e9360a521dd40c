"""Selects what the brief says about one incident. Every text has passed through the `Anonymizer`."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import groupby
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.incidents.causes.certainty import is_unconfirmed
from pveforensics.model import CauseBasis, ImpactLevel, IncidentCategory, OutageRow, Status, join_names
from pveforensics.model.case import CAUSE, FIX
from pveforensics.model.response import ActionResult
from pveforensics.model.wording import guest_label, sort_names
from pveforensics.report.brief.follow_ups import FollowUp, choose_follow_ups, find_checks_of_status, find_leftovers_of
from pveforensics.report.brief.log_lines import find_proofs, label_line, select_lines
from pveforensics.report.brief.other_matters import describe_other_matter
from pveforensics.report.brief.privacy import Anonymizer, split_sentences
from pveforensics.report.brief.rows import BriefBar, select_bars, select_rows
from pveforensics.report.brief.story import (
    RepeatFilter,
    select_causes,
    select_events,
    select_questions,
    without_longer_form,
    without_shorter_form,
    without_told_remarks,
)
from pveforensics.report.clock import timestamp
from pveforensics.report.completeness import may_lack_logs
from pveforensics.report.content import ReportContent
from pveforensics.report.data_loss import describe_data_loss, has_lost_data
from pveforensics.report.drawing.action_marks import style_of
from pveforensics.report.impact_table import worst_first
from pveforensics.report.labels import STATUSES, label_of
from pveforensics.report.phrases import time_us
from pveforensics.report.response import is_credited, quote_note, response_section, select_steps
from pveforensics.report.unavailable import UnavailableCells
from pveforensics.timebase import SECOND

_SHORT_OUTAGE_S = 120
_MOST_NAMED_GUESTS = 6
_MOST_NOTES = 20
_MOST_PLANNED_STOPS = 3
_MOST_STEPS = 12
_STYLE_WITHOUT_RESULT = f"act-{ActionResult.UNKNOWN}"
_KINDS_OF_CLASSES = {"replication_divergence": "replication", "replication_failure": "replication"}
_OPERATIONS = ("backup", "replication", "lock")
_FAILED_OPERATIONS = ("task_failure", "stuck_lock", "replication_failure")
_DATA_LOSS = "Data loss"
_NOT_CHECKED = "Applications inside the guests and the external network were not checked."
_STATUS_NAMES = {**STATUSES, Status.UNKNOWN.value: "Recovery not confirmed"}


class LabeledText(NamedTuple):
    """A text after a label, which may be empty."""

    label: str
    text: str


class BriefStep(NamedTuple):
    """A step of the response. `style` is the CSS class of its result."""

    at: str | None
    text: str
    style: str


class Brief:
    """The content of the brief about one incident, or about the whole report if `incident` is None."""

    def __init__(self, report: ReportContent, incident: schema.IncidentSummary | None, private: Anonymizer) -> None:
        self._report = report
        self._private = private
        self._incident = incident = incident or schema.IncidentSummary(incident="", category=IncidentCategory.RISK)
        self._id = incident.incident
        self._is_lead = self._id == report.lead_id
        # If nothing new has failed, the worst known problem has only its sentence and its repair.
        self._is_old_news = self._is_lead and incident.long_standing and report.summary.status == Status.NO_FAILURE
        self._is_failure = report.is_failure(self._id) and not self._is_old_news
        self._is_only_reported = report.is_only_reported(self._id)
        self._guest = report.doc.guest_story
        self._impact = self._select_impact()
        self.near = time_us(incident.start or incident.end)
        self._has_own_opening = (self._is_failure or not self._is_lead) and not self._guest
        self.status = incident.status if self._has_own_opening else report.summary.status
        self.rows, self.omitted_rows = self._write_table(report.rows_of(self._id))
        clock = report.clock if self._is_lead or self.near is None else report.clock.for_day(self.near)
        self.clock = clock.with_rounding(is_rounded=not self._do_seconds_matter())
        if not self.clock.is_rounded:
            self.rows, self.omitted_rows = self._write_table(report.rows_with_end_bounds(self._id))
        self._recovery = report.recovery_of(incident) if self.status == Status.RECOVERED else None
        self._response = response_section(incident)
        self._narrative = self._select_narrative()
        self._tell()

    def _write_table(self, of_incident: list[OutageRow]) -> tuple[list[UnavailableCells], int]:
        """Return the rows, and how many did not fit."""
        outages = [] if self._is_old_news else of_incident
        if self.status == Status.RECOVERED:
            # A daemon that is still down is one that nothing uses, and its start is a follow-up.
            outages = [row for row in outages if not (row.ongoing and row.kind == "service")]
        is_planned_work = self._report.is_planned_work(self._id)
        head = self._report.findings.get(self._incident.head)
        main_kind = _KINDS_OF_CLASSES.get(head.class_, "") if head else ""
        tickets = self._report.tickets_of(self._id)
        rows, omitted = select_rows(outages, tickets, is_planned_work=is_planned_work, main_kind=main_kind)
        return [row._replace(what=self._private.label(row.what)) for row in rows], omitted

    @cached_property
    def bars(self) -> list[list[BriefBar]]:
        """The periods that the chart shows for each row."""
        return [select_bars(row, self._report.end_of_logs) for row in self.rows]

    @cached_property
    def edges(self) -> list[int]:
        """The starts and ends of all bars."""
        return [edge for of_row in self.bars for bar in of_row for edge in (bar.start_us, bar.end_us)]

    @cached_property
    def guest_metrics(self) -> schema.LeadUp | None:
        """The metrics of the guest that was out, if they bear on the outage."""
        own = (each for each in self._report.doc.metrics if each.incident == self._id)
        return next((each for each in own if each.guest and each.charts), None)

    def _do_seconds_matter(self) -> bool:
        """Return whether all of the incident was so short that minutes would not tell its times apart."""
        edges = self.edges
        data_age_s = max((row.data_age_s or 0 for row in self._impact), default=0)
        if self._is_only_reported:
            return False  # People state times in minutes.
        return bool(edges) and max((max(edges) - min(edges)) / SECOND, data_age_s) < _SHORT_OUTAGE_S

    def _select_narrative(self) -> list[schema.NarrativeSentence]:
        """Return the sentences for this reader. The trigger stays even if it is about another guest."""
        if self._incident.category == IncidentCategory.RISK or self._is_old_news:
            return []
        first, rest = self._incident.narrative[:1], self._incident.narrative[1:]
        return [*first, *(sentence for sentence in rest if self._concerns_reader(sentence.text, sentence.evidence))]

    def _tell(self) -> None:
        """Divide what is known between the headline and "What happened", so that neither repeats the other."""
        title, *remarks = self._split_headline()
        repeats = RepeatFilter(title)
        events = select_events(self._narrative, is_failure_stated=self._guest is None)
        self.change = repeats.add_new(self._select_change())
        story = [self._private.prose(text) for text in (*events, *self._tell_planned_stops(), self._incident.earlier)]
        story = without_told_remarks(story, title, remarks)
        self.story = repeats.add_new(without_longer_form(story, self.change))
        self.questions = self._texts(select_questions(self._narrative)) if self._is_failure else []
        repeats.add_new(self.questions)
        needs_cause = self._is_failure and CAUSE not in self.statements
        self.causes = (
            repeats.add_new(map(self._private.prose, select_causes(self._incident.cause))) if needs_cause else []
        )
        repeats.add_new(f"{alert.label}: {alert.text}" for alert in self.alerts if alert.label == _DATA_LOSS)
        self.headline = [title, *repeats.add_new(without_shorter_form(remarks, self.change))]

    def _tell_planned_stops(self) -> list[str]:
        """Return the last stops of guests beside a known problem, whose headline has no room for them."""
        loose = [row for row in self._report.doc.story if not row.incident] if self._is_old_news else []
        return self._texts(f"At {timestamp(row.at)}, {row.text}" for row in loose[-_MOST_PLANNED_STOPS:])

    def _select_change(self) -> list[str]:
        """Return what caused the failure, for the top of the page. A stated cause replaces a conclusion, but no event."""
        is_replaced = self.is_change_concluded and CAUSE in self.statements
        change = self._incident.cause.change
        return [self._private.prose(change)] if change and self._is_failure and not is_replaced else []

    @property
    def is_change_concluded(self) -> bool:
        """Whether the sentence on the change calls it the cause. Otherwise, it is the first event of the story."""
        return self._incident.cause.change == self._incident.cause.origin

    @property
    def fix(self) -> list[str]:
        """The sentence on what fixed the failure, unless the administrator has stated that."""
        return self._texts([self._incident.fix]) if self._is_failure and FIX not in self.statements else []

    @property
    def next_step(self) -> FollowUp | None:
        """The first repair of a failure that still lasts, or of data that needs saving."""
        return next((goal for goal in self.follow_ups if goal.is_next), None)

    @property
    def later_goals(self) -> list[FollowUp]:
        """The follow-ups without the next step."""
        return [goal for goal in self.follow_ups if not goal.is_next]

    def _select_impact(self) -> list[schema.ImpactRow]:
        """Return the rows of the incident. The owner of a guest also learns what another incident still costs them."""
        if self._guest is None:
            return [] if self._is_old_news else worst_first(self._report.impacts[self._id])
        rows = self._report.doc.impact
        return [row for row in rows if row.incident == self._id or row.ongoing or has_lost_data(row)]

    def _concerns_reader(self, text: str, evidence: Sequence[str] = ()) -> bool:
        lines = self._report.doc.evidence
        return not self._private.is_about_others(text, [lines[key].text for key in evidence if key in lines])

    def _texts(self, texts: Iterable[str]) -> list[str]:
        return list(dict.fromkeys(self._private.prose(text) for text in texts if text and self._concerns_reader(text)))

    @property
    def subject(self) -> str:
        """The guest, cluster or node that the brief is about."""
        if self._guest:
            return guest_label(self._guest.guest, self._guest.name)
        return "".join(self._report.subject)

    def _split_headline(self) -> list[str]:
        """Return the sentences of the headline. That of the whole report may also count other incidents."""
        own = (self._incident.opening or self._incident.headline) if self._has_own_opening else ""
        sentences = split_sentences(self._private.prose(own or self._report.summary.headline))
        counts_other_stops = self._guest is not None and self._has_proof and len(self._guest.down) > 1
        return sentences[: max(1, len(sentences) - counts_other_stops)] or ["The logs show no incident."]

    @property
    def status_heading(self) -> str:
        """The status of this incident alone, with its time."""
        if as_reported := self._report.status_as_reported(self._id, self.clock):
            return f"{as_reported}."
        if not (self._is_failure or self._is_lead):
            return self._report.status_of_work(self._incident, self.clock)
        name = label_of(_STATUS_NAMES, self.status) if self._is_failure else self._report.status_name
        if self._is_only_data_in_doubt:
            name = "Running again, but with data at risk"
        elif self.status == Status.ONGOING and self._is_only_suspected:
            name = "Possibly ongoing"
        return f"{name}{self._report.date_status(self.status, self._incident, self.clock)}."

    @property
    def _is_only_suspected(self) -> bool:
        """Whether the headline calls the failure unconfirmed, and no row shows that anything is still out."""
        head = self._report.findings.get(self._incident.head)
        return head is not None and is_unconfirmed(head) and not any(row.is_ongoing for row in self.rows)

    @property
    def _is_only_data_in_doubt(self) -> bool:
        """Whether all guests, nodes and storages are shown to be back, while data still needs saving."""
        if self.status != Status.UNKNOWN or self.next_step is None or not self.next_step.protects_data:
            return False
        outages = [row for row in self._report.rows_of(self._id) if row.kind != "replication"]
        are_over = all(row.end is not None and row.end_bound != "earliest" for row in outages)
        return are_over and any(row.kind == "guest" and row.effect == "down" for row in outages)

    @property
    def status_text(self) -> str:
        """What is true at the end of the logs. An all-clear also says what it cannot cover."""
        if not self._is_lead:
            return ""
        is_all_clear = self.status == Status.NO_FAILURE and not self.rows and not self._guest
        limit = _NOT_CHECKED if is_all_clear else ""
        return " ".join(self._texts([*split_sentences(self._report.status_text), limit]))

    @cached_property
    def other_outage(self) -> str:
        """The one line about another outage that the reader may have noticed, or about a hazard to data."""
        if self._guest:
            return ""
        return self._private.prose(describe_other_matter(self._report, self._incident, self.clock))

    @property
    def may_lack_events(self) -> bool:
        """Whether a log may be among what could not be read."""
        return may_lack_logs(self._report.doc)

    @property
    def alerts(self) -> Iterator[LabeledText]:
        """Yield what the brief must always state: guests that are still affected, and data that is lost or at risk."""
        lasting = [row for row in self._impact if row.ongoing and row.effect not in ("data_lost", "unknown")]
        if lasting:
            yield LabeledText("Still affected", f"{_name_guests(lasting)}.")
        if loss := describe_data_loss(self._impact):
            yield LabeledText(_DATA_LOSS, loss)
        elif (
            self._incident.impact_level == "critical"
            and not (lasting or self._is_old_news)
            and self._incident.impact_reason
        ):
            yield LabeledText("Critical", self._private.prose(self._incident.impact_reason))

    @property
    def impact_text(self) -> str:
        """What is known about the guests, unless the table or an alert says that."""
        if not self._has_proof or any(row.is_of_guests for row in self.rows) or any(self.alerts):
            return ""
        reason, *remarks = split_sentences(self._incident.impact_reason) or [""]
        is_minor = self._incident.impact_level == ImpactLevel.MINOR
        has_row = any(total.first.kind in _OPERATIONS for row in self.rows for total in row.totals)
        head = self._report.findings.get(self._incident.head)
        is_in_headline = head is not None and head.class_ in _FAILED_OPERATIONS
        is_repeat = is_minor and (has_row or is_in_headline)
        return " ".join(self._texts(remarks if is_repeat else [reason, *remarks]))

    @property
    def statements(self) -> dict[str, str]:
        """The cause and the fix that the administrator gave, by their kind."""
        quotations = self._report.quote_statements(self._id)
        return {kind: self._private.prose(quotation)[1:-1] for kind, quotation in quotations.items()}

    @property
    def repair_title(self) -> str:
        """The heading of the steps and of the stated fix."""
        return self._response.title if self._response and not self._is_only_reported else "What was done"

    @property
    def steps(self) -> list[BriefStep]:
        """The actions that the logs show."""
        response = self._incident.response if self._response else ()
        own = [step for step in response if self._concerns_reader(step.text, step.evidence)]
        # The story has the retries of HA and systemd, and the table has the starts that follow from a boot.
        deeds = [step for step in own if is_credited(step) or not step.automatic]
        last_repair = next(filter(is_credited, reversed(deeds)), None)
        notable = [step for step in deeds if not step.routine or step in (last_repair, deeds[-1])]
        steps = select_steps(notable, _MOST_STEPS)
        worded = (BriefStep(step.at, self._private.prose(step.short or step.text), style_of(step)) for step in steps)
        return list(_without_repeats(worded))

    @property
    def notes(self) -> list[LabeledText]:
        """The notes on this incident with their times. The leading one also has those that belong to none."""
        notes = (note for note in self._report.doc.annotations if (note.incident or self._report.lead_id) == self._id)
        return [LabeledText(timestamp(note.at, ""), self._private.prose(quote_note(note))) for note in notes][
            :_MOST_NOTES
        ]

    @cached_property
    def follow_ups(self) -> list[FollowUp]:
        """The few goals that follow from this incident."""
        if not self._report.is_failure(self._id):
            checks = find_checks_of_status(self._report) if self._is_lead else []
            leftovers = find_leftovers_of(self._report, self._incident)
            return [FollowUp(text) for text in self._texts([*checks, *leftovers])]
        cause = self._incident.cause
        is_open = bool(self.questions) or (cause.basis == CauseBasis.UNKNOWN and not cause.brief)
        goals = choose_follow_ups(
            self._report,
            self._incident,
            self._concerns_reader,
            is_open=is_open and self._is_failure,
            is_lasting=self._is_failure and self.status == Status.ONGOING,
        )
        return [goal._replace(text=self._private.prose(goal.text)) for goal in goals]

    @property
    def _has_proof(self) -> bool:
        """Whether lines prove a failure. That of a change which is only close in time would read as blame."""
        return self._is_failure and not self._is_only_reported

    @property
    def lines(self) -> list[LabeledText]:
        """The log lines that prove the cause, the failure and the recovery."""
        claims = find_proofs(self._report, self._incident, self._recovery, self._private) if self._has_proof else []
        quoted = select_lines(claims, self._private)
        return [LabeledText(label_line(line, self._report, self.clock, self._private), line.text) for line in quoted]


def _without_repeats(steps: Iterable[BriefStep]) -> Iterator[BriefStep]:
    """Yield equal steps in a row as one. Each keeps its line if it has an outcome, or if it ended another outage."""
    for _, alike in groupby(steps, key=lambda step: step.text):
        first, *repeats = alike
        deed, *outcome = split_sentences(first.text) or [""]
        deed = deed.removesuffix(".")
        has_result = any(step.style != _STYLE_WITHOUT_RESULT for step in (first, *repeats))
        if repeats and not (outcome or has_result):
            times = "twice" if len(repeats) == 1 else f"{len(repeats) + 1} times"
            yield first._replace(text=f"{deed} {times}.")
        else:
            yield first
            yield from (step._replace(text=" ".join((f"{deed} again.", *outcome))) for step in repeats)


def _name_guests(rows: Sequence[schema.ImpactRow]) -> str:
    return join_names(sort_names(guest_label(row.guest, row.name) for row in rows), _MOST_NAMED_GUESTS)
