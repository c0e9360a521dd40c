"""The post-mortem: a Markdown document about one outage, with a marked blank wherever only people know the answer."""

import textwrap
from collections.abc import Iterable, Iterator, Sequence

from pveforensics.case import schema
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.causes.certainty import doubt_about
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.model import GuestState, IncidentCategory, Purpose
from pveforensics.model.case import CAUSE, FIX
from pveforensics.model.wording import count_words, list_nodes
from pveforensics.report.clock import timestamp
from pveforensics.report.completeness import is_unjudged
from pveforensics.report.content import AnyDocument, describe_occurrences, location_of
from pveforensics.report.details import accepted_findings
from pveforensics.report.impact_table import filled_columns, impact_cells
from pveforensics.report.incidents import Card
from pveforensics.report.labels import OTHER_PROBLEMS, TOPICS, label_of, status_of_incident
from pveforensics.report.markdown import MARKDOWN
from pveforensics.report.markup import MarkupWriter
from pveforensics.report.overview import when_words
from pveforensics.report.phrases import as_sentence, capitalize, time_us
from pveforensics.report.postmortem_outline import ActionItem, Outline, plan_action_items
from pveforensics.report.repairs import DisplayedRepair
from pveforensics.report.response import RESULTS, describe_note, is_credited, step_text, with_notes
from pveforensics.report.safe_text import as_one_line, show_whole_name
from pveforensics.report.story.compose import ToldReport, tell_report
from pveforensics.report.what_to_do import AdvisedAction
from pveforensics.sources.saved_text.postmortems import SECTIONS, seal
from pveforensics.summary.accepted_findings import ACCEPTED_RISK

_OUTCOMES = {
    "recovered": "The logs show a recovery.",
    "ongoing": "The failure was ongoing at the end of the logs.",
    "unknown": "The logs do not confirm a full recovery.",
}
_REVIEW_CHANGE = "Review the change that caused this outage, and add a test to the procedure for such changes."
_CHECK_ALERTS = "Check that monitoring raises an alert for this failure. The logs show no delivered notification."
_MOST_STEPS_IN_SUMMARY = 4
_NO_REASONS = "No evidence for or against this cause was identified."


def postmortem_markdown(document: AnyDocument | ToldReport) -> str:
    """Return the post-mortem, with its checksum in the first line. Raises UsageError if the report is damaged."""
    return seal("\n\n".join(filter(None, _Postmortem(tell_report(document)).blocks())) + "\n")


class _Postmortem(MarkupWriter):
    """Writes the blocks of one post-mortem. An empty block is left out."""

    def __init__(self, report: ToldReport) -> None:
        super().__init__(MARKDOWN, report.clock)
        self.report = report
        self.outline = Outline(report)
        self._explained: set[str] = set()
        """The reasons for inferred times that the timeline has already given."""
        self.guest = _literal(self.outline.guest)
        self.scope = f" for {self.guest}" if self.guest else ""

    def blocks(self) -> Iterator[str]:
        """Yield the title, the header and the sections."""
        yield from self._header()
        sections = (
            *(self._summary(), self._impact(), self._timeline(), self._root_cause(), self._detection()),
            *(self._resolution(), self._action_items(), self._lessons(), self._evidence()),
        )
        for title, section in zip(SECTIONS, sections, strict=True):
            yield f"## {title}"
            yield from section

    def _facts(self, *topics: str) -> Iterator[str]:
        """Yield the key facts of the first screen that are about these topics."""
        for fact in self.report.summary.facts:
            if fact.topic in topics:
                text = self._prose(f"{fact.answer} {fact.detail}", self.report.near(fact.findings))
                yield _labeled(label_of(TOPICS, fact.topic), text)

    def _time_cell(self, time: str | None) -> str:
        """Return a time with seconds. If any row is from another day than the report, every row has its date."""
        us = time_us(time)
        if us is None:
            return "Unknown"
        date = f"{self.clock.date(us)} " if self.outline.needs_dates else ""
        return f"{date}{self.clock.time(us, seconds=True)}{self.clock.zone_if_different(us)}"

    def _document_title(self) -> str:
        """Return the leading failure, or else the worst risk, or an empty string if there is neither."""
        report = self.report
        if failure := self.outline.failure:
            return self._prose(failure.title.rstrip("."), time_us(failure.start))
        risks = [finding.title for finding in report.look_up([report.lead.head] if report.lead else [])]
        risks += (fact.answer for fact in report.summary.facts if fact.topic == "risk")
        title = next(iter(risks), "")
        if not title or report.doc.summary.status != "no_failure":
            return ""
        return f"{self._prose(title.rstrip('.'))} ({_literal(report.status.lower())})"

    def _header(self) -> Iterator[str]:
        report = self.report
        subject = _literal("".join(report.subject))
        yield f"# Post-mortem{self.scope}: {self._document_title() or subject}"
        fields = {
            "Date": "Unknown" if self.clock.day is None else f"{self.clock.day_line}. {self.clock.zone_line}.",
            "System": subject,
            **self._rating(),
            "Authors": _todo("Who wrote and reviewed this post-mortem?"),
            "Generated by": f"pveforensics {_literal(report.doc.generator.version)}, from the logs provided",
        }
        yield self._bullets(_labeled(label, text) for label, text in fields.items())

    def _rating(self) -> dict[str, str]:
        """Return the impact and the status of this outage. Those of the whole report may come from another one."""
        report, failure = self.report, self.outline.failure
        level, reason, status = report.summary.impact_level, report.impact_reason, report.status
        if failure and len(self.outline.failures) > 1 and not self.guest:
            level, reason = failure.impact_level, failure.impact_reason
            status = status_of_incident(failure) + (" (incomplete analysis)" if report.is_incomplete else "")
        hides_level = report.denies_downtime and (bool(self.guest) or is_unjudged(report.doc))
        impact = reason if hides_level else f"{capitalize(level)}. {reason}".rstrip()
        return {"Impact": self._prose(impact), "Status": _literal(status)}

    def _summary(self) -> Iterator[str]:
        report, outline = self.report, self.outline
        yield self._prose(report.summary.headline)
        yield self._prose(report.summary.selection)
        for paragraph in report.paragraphs_with_metrics:
            text = MARKDOWN.prose(paragraph.text, paragraph.clock, None)
            yield _labeled(paragraph.label, text) if paragraph.label else text
        yield from self._facts("changes") if outline.has_change_in_summary else ()
        yield self._repair_in_brief()
        # A report about one guest cannot rule out an outage elsewhere. Its headline says what happened to the guest.
        yield "" if outline.has_outage or self.guest else self._no_outage()
        yield from self._facts("findings", "internal_error")
        if report.has_internal_error:
            yield "Part of the analysis failed, so events may be missing. The error is listed under Evidence."
        elif report.is_incomplete:
            yield "Some files could not be read completely, so events may be missing. They are listed under Evidence."
        # A narrative states how certain each of its sentences is.
        yield from () if report.paragraphs else self._facts("confidence")
        yield from self._facts("latest_evidence", "requested_time", "new_messages", "later_work", "later_shutdown")
        yield from self._facts("collect", "scope", "accepted")
        if outline.other_outages:
            yield "### Other outages"
            yield self._bullets(map(self._other_outage, outline.other_outages))

    def _repair_in_brief(self) -> str:
        """Return what people did to end the failure, if a few sentences can say it."""
        failure = self.outline.failure
        steps = [step for step in failure.response if is_credited(step) and not step.automatic] if failure else []
        if not steps or len(steps) > _MOST_STEPS_IN_SUMMARY:
            return ""
        return _labeled("Repair", " ".join(self._prose(step_text(step), time_us(step.at)) for step in steps))

    def _other_outage(self, outage: schema.IncidentSummary) -> str:
        sentences = (
            as_sentence(outage.title),
            "It is ongoing." if outage.status == "ongoing" else "",
            outage.impact,
            f"Cause: {outage.cause.brief}" if outage.cause.brief else "",
            *self.report.describe_statements(outage.incident),
        )
        text = self._prose(" ".join(filter(None, sentences)), time_us(outage.start))
        return _labeled(capitalize(when_words(self.clock, outage)), text)

    @property
    def _is_undecided(self) -> bool:
        """Whether no failure was identified although something in the logs is unexplained, or there are no logs."""
        return not self.outline.failures and (self.report.summary.status == "unknown" or is_unjudged(self.report.doc))

    def _no_outage(self) -> str:
        """Return the statement that there was no outage, which claims no more than the logs show."""
        if self.report.has_internal_error or self.report.doc.reported:
            return ""
        if any(guest.state in (GuestState.DOWN, GuestState.HUNG) for guest in self.report.doc.at_end.guests):
            return ""
        if self.outline.failure and self.outline.failure.category == IncidentCategory.PLANNED:
            return ""
        if self._is_undecided or self.report.end_of_logs is None:
            return "The files provided do not show whether there was an outage."
        if self.outline.failures:
            is_small = self.report.summary.severity in ("info", "low")
            doubt = "" if is_small else " Guests may still have been affected."
            return f"No outage of a node or guest and no loss of quorum was found in the logs provided.{doubt}"
        has_planned_work = any(each.class_ == "planned_shutdown" for each in self.outline.findings)
        return "No outage was found in the logs provided." + (
            " Planned work does not count as one." if has_planned_work else ""
        )

    def _impact(self) -> Iterator[str]:
        report = self.report
        caption = report.summary.impact or (self.outline.failure.impact if self.outline.failure else "")
        if not report.is_impact_in_story:
            yield self._prose(caption, report.near(report.summary.findings))
        if report.lead_impact:
            yield self._impact_table()
        elif (report.has_internal_error or is_unjudged(report.doc)) and not caption:
            yield "The impact on guests was not determined."
        elif not caption:
            has_others = any(failure is not self.outline.failure for failure in self.outline.failures)
            exception = ", apart from other incidents" if has_others else ""
            yield f"No unplanned impact on {self.guest or 'guests'} was identified in the logs{exception}."
        yield _labeled("Impact on users", _todo("Which users and services were affected, and for how long?"))

    def _impact_table(self) -> str:
        guests = [impact_cells(row) for row in self.report.lead_impact]
        columns = {"guest": "Guest", **filled_columns(guests)}
        clock = self.clock.for_list(time for guest in guests for time in guest.times)
        rows = [[self._cell(getattr(guest, cell), clock=clock) for cell in columns] for guest in guests]
        return MARKDOWN.table(list(columns.values()), rows)

    def _timeline(self) -> Iterator[str]:
        header = (f"Time ({self.clock.label})", "Event", "Evidence")
        notes = self.report.doc.annotations
        rows = [self._timeline_row(row) for row in with_notes(self.outline.timeline, notes)]
        yield MARKDOWN.table(header, rows) if rows else "No events were identified for a timeline."
        yield from (self._prose(describe_note(note)) for note in notes if note.at is None)
        if any(abs(node.clock_offset_s) >= 1 for node in self.report.doc.nodes):
            yield "The node clocks differed. These times are corrected, so they can differ from those in the log lines."

    def _timeline_row(self, row: schema.StoryRow) -> list[str]:
        why = "" if row.why in self._explained else row.why
        self._explained.add(row.why)
        text = f"{row.text} (Inferred. {why}".rstrip() + ")" if row.basis == "inferred" else row.text
        reference = self.outline.references.get(row.evidence[0], "") if row.evidence else ""
        return [self._time_cell(row.at), self._cell(text, time_us(row.at)), reference]

    def _root_cause(self) -> Iterator[str]:
        outline = self.outline
        findings = self._bullets(map(self._finding, outline.cards))
        yield self._prose(self.report.describe_statement(self.report.lead_id, CAUSE))
        if failure := outline.failure:
            yield self._prose(failure.cause.text, time_us(failure.start))
            yield findings
            yield from self._reasoning(failure)
            yield from () if outline.has_change_in_summary else self._facts("changes")
            if not any(sentence.role == "unknown" for sentence in self.report.summary.narrative):
                yield from self._facts("missing_evidence")
        else:
            yield self._no_root_cause()
            yield from self._facts("root_cause", "changes", "missing_evidence")
            yield from ("### Findings", findings) if findings else ()
        if outline.omitted_findings:
            yield f"The full report lists {count_words(outline.omitted_findings, 'other finding')}."

    def _no_root_cause(self) -> str:
        """Return why there is no root cause, without denying failures that are accepted or outside of the scope."""
        if self.report.has_internal_error:
            return "The analysis did not determine a root cause."
        if self._is_undecided:
            return "The logs provided are not sufficient to identify a failure or its cause."
        if self.outline.failures:
            return "The subject of this post-mortem is not a failure. To select a failure by its time, use `--at`."
        exception = " apart from accepted findings" if self.report.has_accepted_failure else ""
        return f"No failure was identified{self.scope}{exception}, so there is no root cause to report."

    def _finding(self, card: Card) -> str:
        """Return a finding with its role and confidence, and the similar ones as a nested list."""
        finding = card.finding
        first = self._prose(as_sentence(finding.summary or finding.title), time_us(finding.start))
        similar = [self._prose(text, time_us(finding.start)) for text in _describe_equals(card)]
        if card.equals_left_out:
            similar.append(f"The JSON report lists {count_words(card.equals_left_out, 'more similar finding')}.")
        accepted = f" {ACCEPTED_RISK}" if card.finding.accepted else ""
        rule = f" (Rule {MARKDOWN.code(as_one_line(card.finding.rule))})" if card.finding.rule else ""
        # "Confirmed" next to a role would also vouch for the role, and "likely" would doubt a logged fact.
        label = f"{card.role} ({card.confidence})" if doubt_about(card.finding) else card.role
        return _with_details(_labeled(label, first + accepted + rule), similar)

    def _reasoning(self, failure: schema.IncidentSummary) -> Iterator[str]:
        """Yield the causes that were weighed for the main failure of an incident, and those that were ruled out."""
        card = next((card for card in self.outline.cards if failure.head in card.ids), None)
        if card is None or failure.incident in self.report.stated_causes:
            return
        items = []
        for cause in card.causes:
            sides = (("Evidence for", cause.reasons_for), ("Evidence against", cause.reasons_against))
            sentences = [f"{side}: {_join_reasons(reasons)}" for side, reasons in sides if reasons]
            label = f"{capitalize(cause.name)} ({cause.confidence.lower()})"
            items.append(_labeled(label, self._prose(" ".join(sentences) or _NO_REASONS, card.near)))
        for each in card.finding.ruled_out:
            label = f"{capitalize(cause_name(each.cause))} (ruled out)"
            items.append(_labeled(label, self._prose(as_sentence(each.why), card.near)))
        if items:
            yield "Causes considered:"
            yield self._bullets(items)

    def _detection(self) -> Iterator[str]:
        failure = self.outline.failure
        if failure:
            yield self._event("First sign", self.outline.first_sign)
        if failure and failure.detection:
            yield self._prose(failure.detection, time_us(failure.start))
        else:
            yield _todo("How and when was the problem noticed, and by whom? Did monitoring raise an alert?")

    def _resolution(self) -> Iterator[str]:
        failure = self.outline.failure
        stated_fix = self.report.describe_statement(self.report.lead_id, FIX)
        yield self._prose(stated_fix)
        if failure:
            yield "" if failure.status == "recovered" and failure.milestones.restored else self._outcome(failure)
            yield self._response_table(failure.response)
            yield self._prose(failure.resolution, time_us(failure.start))
        at_end, end = self.report.doc.at_end, self.report.end_of_logs
        when = "" if end is None else f", {self.clock.with_zone(end)}"
        yield _labeled(f"Status at end of logs{when}", self._prose(f"{at_end.statement} {at_end.detail}", end))
        if problems := self.report.doc.summary.other_problems:
            yield f"**{OTHER_PROBLEMS}:**"
            yield self._bullets(self._prose(problem.text, self.report.near(problem.findings)) for problem in problems)
        if not stated_fix and not (failure and (failure.response or failure.resolution)):
            yield _todo("What was done to restore service, by whom, and when was the recovery confirmed?")

    def _response_table(self, steps: Sequence[schema.ResponseStep]) -> str:
        rows = [
            [
                self._time_cell(step.at),
                self._cell(step_text(step), time_us(step.at)),
                RESULTS.get(step.result, ""),
                self.outline.references.get(step.evidence[0], "") if step.evidence else "",
            ]
            for step in steps
        ]
        return MARKDOWN.table((f"Time ({self.clock.label})", "Action", "Result", "Evidence"), rows) if rows else ""

    def _outcome(self, failure: schema.IncidentSummary) -> str:
        status = _OUTCOMES.get(failure.status, "")
        if failure.status == "ongoing" and self.report.end_of_logs is None:
            status = "The failure was ongoing when the bundle was collected."
        return f"{status} {self._event('Last logged event', self.outline.last_event)}".strip()

    def _event(self, which: str, row: schema.StoryRow | None) -> str:
        """Return a sentence about the first or last event of an incident, or nothing if there is none."""
        if row is None:
            return ""
        basis = " (inferred)" if row.basis == "inferred" else ""
        return self._prose(f"{which}{basis}, at {timestamp(row.at)}: {row.text}", time_us(row.at))

    def _action_items(self) -> Iterator[str]:
        report = self.report
        yield _todo("Add your own actions, and give each item an owner and a due date.")
        yield from self._repairs("Now", self.outline.repairs)
        for group in self.outline.action_groups:
            yield f"### {group.title}" if group.title else ""
            yield self._prose(group.note, report.end_of_logs)
            items = plan_action_items(group)
            yield self._bullets(map(self._action_item, items))
            yield from () if items else self._cautions(group.cautions)
        yield from self._repairs("Other problems", self.outline.other_repairs)
        if report.relevant_next_failure:
            yield _labeled("Next time", self._prose(report.relevant_next_failure))
        yield from self._follow_up()
        if accepted := accepted_findings(report).rows:
            yield "### Accepted findings"
            yield self._bullets(self._prose(f"{row.name} {row.text}", row.near) for row in accepted)

    def _follow_up(self) -> Iterator[str]:
        """Yield the items that follow from how an outage began and how it was detected."""
        failure = self.outline.failure
        if failure is None or failure.category != IncidentCategory.OUTAGE or not failure.detection:
            return
        items = [_REVIEW_CHANGE] if self.outline.has_corrected_change else []
        if failure.milestones.notified is None:
            items.append(_CHECK_ALERTS)
        if items:
            yield "### Follow-up"
            yield self._bullets(f"[ ] {item}" for item in items)

    def _repairs(self, title: str, repairs: Sequence[DisplayedRepair]) -> Iterator[str]:
        """Yield one checkbox for each repair, because one person takes all of its steps."""
        yield f"### {title}" if repairs else ""
        for repair in repairs:
            yield f"- [ ] {self._prose(repair.title)}"
            if self.outline.has_steps_of(repair):
                blocks = list(self._repair_body(repair))
            else:
                blocks = list(map(self._caution, repair.cautions))
                blocks.append("This repair is for another problem. Its steps are in the full report.")
            yield from (textwrap.indent(block, "  ") for block in blocks)

    def _action_item(self, item: ActionItem) -> str:
        """Return a checkbox with its cautions, its details and its steps as nested lists."""
        action = item.action
        title = self._prose(action.text, action.near) if action else self._prose(item.title)
        details = self._cautions(item.cautions)
        if action:
            details += (self._step(check, "Before that: ").replace("\n", "\n  ") for check in item.steps)
            details += self._details_of(action)
        text = _with_details(f"[ ] {title}", details)
        for number, step in enumerate(() if action else item.steps, 1):
            marker = f"  {number}. "
            text += f"\n{marker}" + self._step(step).replace("\n  ", "\n" + " " * len(marker))
        return text

    def _step(self, action: AdvisedAction, opening: str = "") -> str:
        return _with_details(opening + self._prose(action.text, action.near), self._details_of(action))

    def _cautions(self, cautions: Iterable[AdvisedAction]) -> list[str]:
        return [self._caution(caution.text_with_caution, caution.near) for caution in cautions]

    def _details_of(self, action: AdvisedAction) -> list[str]:
        """Return the lines below a step: why it is needed, its caution, its command and the expected result."""
        details = []
        is_preparation = action.is_check and action.purpose == Purpose.PREVENT
        is_for_main_failure = self.outline.failure is not None and self.outline.failure.head in action.finding_ids
        if action.finding and not (action.is_immediate or is_preparation or is_for_main_failure):
            details.append(f"Finding: {self._prose(as_sentence(action.finding.title), action.near)}")
        if action.caution:
            details.append(self._caution(action.caution, action.near))
        if action.command:
            where = f"On {_literal(action.node)}" if action.node else "Command"
            details.append(f"{where}: {MARKDOWN.verbatim(as_one_line(action.command))}")
        if action.expected:
            details.append(self._prose(action.expected, action.near))
        return details

    def _lessons(self) -> Iterator[str]:
        yield from self._facts("recurrence", "risk")
        yield _todo("What went well, what went wrong, and where were we lucky?")

    def _evidence(self) -> Iterator[str]:
        doc = self.report.doc
        quotations = []
        for key, reference in self.outline.references.items():
            line = doc.evidence[key]
            quotations.append(show_whole_name(f"[{reference}] {location_of(line)}: {line.text}"))
        if quotations:
            yield "pveforensics quotes these lines from the bundle. Their timestamps are those of each node's own clock."
            yield MARKDOWN.block(quotations, "text")
        else:
            yield "No finding cites a log line."
        if errors := self.report.unrecognized_errors:
            yield "### Unrecognized errors"
            yield self._bullets(map(self._unrecognized_error, errors))
        if damaged := [each for each in doc.not_read if each.damage]:
            yield "### Reading problems"
            yield self._bullets(f"{MARKDOWN.code(as_one_line(each.path))}: {_literal(each.reason)}" for each in damaged)

    def _unrecognized_error(self, error: schema.UnexplainedLine) -> str:
        line = self.report.doc.evidence.get(error.evidence[0]) if error.evidence else None
        source = f" ({_literal(location_of(line))})" if line else ""
        return f"{MARKDOWN.verbatim(as_one_line(error.text))}{source}. {self._prose(describe_occurrences(error))}"


def _literal(text: str) -> str:
    return MARKDOWN.escape(as_one_line(text))


def _labeled(label: str, text: str) -> str:
    """Return marked-up text after a label in bold."""
    return f"**{_literal(label)}:** {text}" if text else f"**{_literal(label)}**"


def _describe_equals(card: Card) -> Iterator[str]:
    """Yield the other nodes on which a finding occurred, and the titles of those that concern something else."""
    first = card.finding
    nodes: set[str] = set()
    titles = []
    for equal in card.equals:
        other_nodes = set(equal.nodes) - {*first.nodes, UNKNOWN_NODE}
        is_about_same = (equal.subject_kind, equal.subject_name) == (first.subject_kind, first.subject_name)
        if other_nodes and (is_about_same or equal.is_about("node")):
            nodes |= other_nodes
        else:
            titles.append("This was found more than once." if equal.title == first.title else as_sentence(equal.title))
    if nodes:
        yield f"This was also found on {list_nodes(nodes)}."
    yield from dict.fromkeys(titles)


def _with_details(item: str, details: Sequence[str]) -> str:
    return "\n  - ".join((item, *details))


def _todo(question: str) -> str:
    return f"_TODO: {question}_"


def _join_reasons(reasons: Sequence[schema.Reason]) -> str:
    return as_sentence("; ".join(each.text.rstrip(".") for each in reasons))
