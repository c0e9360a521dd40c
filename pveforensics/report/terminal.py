"""The terminal summary: the content of the ticket as plain text of the terminal's width, in color only on request."""

import math
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import Purpose, Status, join_names
from pveforensics.model.wording import count_words
from pveforensics.report.clock import timestamp
from pveforensics.report.content import AnyDocument, describe_occurrences, location_of
from pveforensics.report.incidents import at_option
from pveforensics.report.labels import KNOWN_PROBLEMS, LEADS, OTHER_PROBLEMS, STATEMENTS, TOPICS, label_of
from pveforensics.report.next_incidents import MOST_PROBLEMS, NextIncidents
from pveforensics.report.overview import overview_lines
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import RepairSelection
from pveforensics.report.response import FIRST_SCREEN_STEPS, response_section, step_text
from pveforensics.report.safe_text import VERBATIM, as_one_line, wrap_lines
from pveforensics.report.story.compose import ToldReport, tell_report
from pveforensics.report.text_screen import (
    BOLD,
    BULLET,
    RED,
    WIDEST_PROSE,
    WIDTH,
    TextScreen,
    verbatim_line,
    whole_command,
)
from pveforensics.report.what_to_do import ActionGroup, AdvisedAction

ANSWER_LINES = 39  # The path of the report follows.
_MOST_ROWS, _MOST_LINES, _MOST_ERRORS = 32, 5, 3
_MOST_OUTAGES, _MOST_RULES = 5, 8
_MOST_NAMED_GUESTS = 24
_FEWEST_STEPS = 4


class _AnswerExtent(NamedTuple):
    """What the short form shows in addition to the headline, the status and the plan."""

    has_follow_up: bool = False
    has_background: bool = False
    has_prevention: bool = True
    has_fallbacks: bool = True
    has_notes: bool = True
    """The open questions and key facts below the story."""
    has_story: bool = True
    has_steps: bool = True
    """The list of what was done, as opposed to the sentences on the recovery."""
    has_minor_incidents: bool = True
    """The lines of the next incidents that were no outages."""


_ANSWER_EXTENTS = (
    _AnswerExtent(has_follow_up=True, has_background=True),
    _AnswerExtent(has_follow_up=True),
    _AnswerExtent(),
    _AnswerExtent(has_prevention=False),
)
_BRIEF_EXTENTS = (
    _AnswerExtent(has_fallbacks=False),
    _AnswerExtent(has_fallbacks=False, has_notes=False),
    _AnswerExtent(has_fallbacks=False, has_notes=False, has_minor_incidents=False),
    _AnswerExtent(has_fallbacks=False, has_notes=False, has_story=False),
    _AnswerExtent(has_fallbacks=False, has_notes=False, has_story=False, has_minor_incidents=False),
    # The other incidents stay if the answer is too long even without them.
    _AnswerExtent(has_fallbacks=False, has_notes=False, has_story=False),
)
_EXTENTS_WITHOUT_STEPS = (
    _AnswerExtent(has_steps=False),
    _AnswerExtent(has_steps=False, has_prevention=False),
    _AnswerExtent(has_steps=False, has_prevention=False, has_minor_incidents=False),
)
_ESSENTIAL_TOPICS = frozenset({"latest_evidence", "requested_time", "nearest_outages", "ticket"})
_BACKGROUND_TOPICS = frozenset({"risk", "recurrence"})


def terminal_summary(
    document: AnyDocument | ToldReport,
    width: int = WIDTH,
    *,
    colour: bool = False,
    wraps_logs: bool = False,
    offers_others: bool = True,
) -> str:
    """Return the summary with all sections. Its first paragraph is the headline alone, because scripts read it.

    `wraps_logs` is for a terminal, which would break a long log line within a word. In a file, the lines stay whole.
    `offers_others` lists the next incidents with their `--at`, which a mail about one reboot does not need.
    """
    report = tell_report(document)
    screen = _Screen(report, width, colour=colour, wraps_logs=wraps_logs)
    return _join_blocks(
        *screen.opening(has_status_label=True, has_options=offers_others),
        screen.next_incidents() if offers_others else "",
        _section(report.story_title.upper(), screen.story(has_background=True)),
        "\n".join(map(screen.wrap, report.notes)),
        screen.response(FIRST_SCREEN_STEPS),
        _section("OTHER INCIDENTS", screen.other_incidents()),
        _section("WHAT TO DO", screen.actions()),
        _section("IMPACT", screen.impact()),
        _section("TIMELINE", screen.timeline()),
        _section("EVIDENCE", screen.evidence()),
        _section("UNRECOGNIZED ERRORS", screen.unrecognized_errors()),
        *screen.rule_ids(),
    )


def terminal_answer(
    document: AnyDocument | ToldReport, width: int = WIDTH, *, colour: bool = False, followed_by: str = ""
) -> str:
    """Return the short form for a person at a terminal: the headline, the status, the story and the repair.

    It exceeds `ANSWER_LINES` rather than omit a step that cannot wait, a caution, or anything about data at risk.
    It leaves space for the lines in `followed_by`, which the terminal may wrap.
    """
    report = tell_report(document)
    screen = _Screen(report, width, colour=colour, wraps_logs=True)
    extent = _first_that_fits(screen, _ANSWER_EXTENTS, followed_by)
    plan = report.first_repairs.whole
    if extent == _ANSWER_EXTENTS[-1] and plan and not any(repair.protects_data for repair in plan):
        # A narrow terminal gets more lines, not less content.
        wide = _Screen(report, WIDEST_PROSE, colour=False, wraps_logs=True)
        extent = _first_that_fits(wide, (extent, *_BRIEF_EXTENTS), followed_by)
    elif extent == _ANSWER_EXTENTS[-1] and screen.next.ids:
        # The steps stay if the answer is too long even without them.
        extent = _first_that_fits(screen, (extent, *_EXTENTS_WITHOUT_STEPS, extent), followed_by)
    return screen.answer(extent)


def fit_answer(report: ToldReport, width: int, hint: str, *, colour: bool, followed_by: str) -> tuple[str, bool]:
    """Return the short form, and whether to add a hint. The hint yields if the answer fits on a screen only without it."""
    with_hint = "\n".join(filter(None, (hint, followed_by)))
    answer = terminal_answer(report, width, colour=colour, followed_by=with_hint)
    prose_width = min(width, WIDEST_PROSE)
    if _count_rows(answer, width) > _available_rows(prose_width, with_hint):
        shorter = terminal_answer(report, width, colour=colour, followed_by=followed_by)
        if _count_rows(shorter, width) <= _available_rows(prose_width, followed_by):
            return shorter, False
    return answer, True


def _available_rows(prose_width: int, followed_by: str) -> int:
    return ANSWER_LINES - sum(math.ceil(len(line) / prose_width) for line in followed_by.splitlines())


def _first_that_fits(screen: "_Screen", extents: Sequence[_AnswerExtent], followed_by: str) -> _AnswerExtent:
    """Return the first extent with which the answer fits on one screen, or else the last."""
    most_lines = _available_rows(screen.prose_width, followed_by)
    fitting = (extent for extent in extents if _count_rows(screen.answer(extent), screen.width) <= most_lines)
    return next(fitting, extents[-1])


def _count_rows(answer: str, width: int) -> int:
    """Return the height of an answer. A command stays one line to be copied, but even a wide terminal may wrap it."""
    lines = answer.splitlines()
    commands = (line for line in lines if line.startswith(VERBATIM))
    return len(lines) + sum((len(command) - 1) // max(width, WIDEST_PROSE) for command in commands)


class AnswerSections(NamedTuple):
    """The short form in pieces, for an output that has to choose among them."""

    opening: list[str]
    story: str
    actions: str


def answer_sections(report: ToldReport, width: int) -> AnswerSections:
    """Return the paragraphs from the headline to the status, the story, and the urgent steps with all cautions."""
    screen = _Screen(report, width, colour=False, wraps_logs=False)
    return AnswerSections(
        list(screen.opening(has_status_label=True, has_options=False)),
        _section(report.story_title.upper(), screen.story(has_background=False)),
        _section("WHAT TO DO", screen.urgent_actions(_AnswerExtent())),
    )


def _join_blocks(*blocks: str) -> str:
    return "\n\n".join(filter(None, blocks))


def _section(title: str, lines: Iterable[str]) -> str:
    body = "\n".join(lines)
    return f"{title}\n{body}" if body else ""


class _Screen(TextScreen):
    """Writes the sections of one summary, each as wrapped paragraphs."""

    def __init__(self, report: ToldReport, width: int, *, colour: bool, wraps_logs: bool) -> None:
        super().__init__(report.clock, width, colour=colour)
        self.report = report
        self.wraps_logs = wraps_logs
        self.next = NextIncidents(report)

    def answer(self, extent: _AnswerExtent) -> str:
        report = self.report
        # Without a recognized failure, the unrecognized errors are the best lead that there is.
        shows_errors = report.lead is None or report.lead.status == Status.NO_FAILURE
        story = self.story(
            has_background=extent.has_background, has_notes=extent.has_notes, has_events=extent.has_story
        )
        shows_guests = extent.has_story or any(row.effect != "unknown" for row in report.lead_impact)
        return _join_blocks(
            *self.opening(has_status_label=False),
            "\n".join(story),
            "\n".join(map(self.wrap, report.notes)),
            "\n".join(self.guest_groups(most_named=3) if shows_guests else ()),
            self.response(self._most_steps(extent), has_steps=extent.has_steps),
            self.next_incidents(has_minor=extent.has_minor_incidents),
            _section("WHAT TO DO", self.urgent_actions(extent)),
            _section("UNRECOGNIZED ERRORS", self.unrecognized_errors()) if shows_errors else "",
            self._pointer(extent, shows_errors=shows_errors),
        )

    def _most_steps(self, extent: _AnswerExtent) -> int:
        """Return how many actions the short form lists. While something is to be repaired, that takes their space."""
        if extent.has_follow_up:
            return FIRST_SCREEN_STEPS
        is_urgent = self.report.lead is not None and self.report.lead.status == Status.ONGOING
        return 0 if is_urgent else _FEWEST_STEPS

    def response(self, most: int, *, has_steps: bool = True) -> str:
        """Return the section on what was done about the leading incident."""
        section = response_section(self.report.lead, most) if most else None
        # If nobody did anything, the story and the status already have the recovery.
        if section is None or not (has_steps or section.steps):
            return ""
        if section.opening and not has_steps:
            return _section(section.title.upper(), [self.wrap(section.opening)])
        if not section.steps:
            return _section(section.title.upper(), [self.wrap(f"{section.opening} {section.closing}")])
        steps = self._dated_lines([(step.at, step_text(step)) for step in section.steps])
        lines = (self.wrap(section.opening), *steps, self.wrap(section.closing))
        return _section(section.title.upper(), filter(None, lines))

    def _dated_lines(self, rows: Sequence[tuple[str | None, str]]) -> Iterator[str]:
        """Yield each text after its time, with the times in a column."""
        clock = self.report.clock.for_list(time_us(at) for at, _ in rows)
        times = [plain_prose(timestamp(at), clock) for at, _ in rows]
        column = max(map(len, times), default=0)
        for time, (at, text) in zip(times, rows, strict=True):
            yield self.wrap(text, f"{time:<{column}}  ", time_us(at))

    def _pointer(self, extent: _AnswerExtent, *, shows_errors: bool) -> str:
        """Return the sentence that names what the short form leaves out."""
        report = self.report
        if not extent.has_fallbacks:
            details = "more details" if extent.has_story else "what happened"
            return self.wrap(f"Stop if a result is not as expected. Add -v for {details} and further steps.")
        omitted = []
        if outages := self.next.omitted_outages:
            omitted.append(count_words(len(outages), "more outage" if self.next.listed else "other outage"))
        if report.unrecognized_errors and not shows_errors:
            omitted.append(count_words(len(report.unrecognized_errors), "unrecognized error"))
        if report.later_actions or self._urgent_groups(extent) != report.what_to_do:
            omitted.append("further steps")
        pointer = f"The report lists {join_names(omitted)}. " if omitted else ""
        return self.wrap(f"{pointer}Add -v for more details.")

    def quote(self, text: str) -> str:
        """Return a log line, indented. Its continuation is indented further."""
        line = verbatim_line(text)
        if not self.wraps_logs:
            return line
        return "\n".join(wrap_lines(line.lstrip(), self.width, VERBATIM, f"{VERBATIM}  "))

    def wrap(self, text: str, label: str = "", near: int | None = None) -> str:
        """Return a sentence in lines, indented behind its label."""
        return "\n".join(self._wrap(text, label, near))

    def opening(self, *, has_status_label: bool, has_options: bool = True) -> Iterator[str]:
        """Yield the headline, why this incident leads, what else is wrong, and the status."""
        report = self.report
        yield self._paint(self.wrap(report.summary.headline), BOLD)
        if report.summary.selection:
            yield self.wrap(report.summary.selection)
        problems, known = report.other_problems(MOST_PROBLEMS), report.known_problems
        if has_options:
            problems, known = self._with_options(problems), self._with_options(known)
        if problems:
            yield "\n".join((f"{OTHER_PROBLEMS}:", *map(self._problem, problems)))
        heading = report.status_heading(report.clock)
        if has_status_label:  # Scripts search the full form for "Status: Ongoing" and the like.
            heading = f"Status: {report.status_heading(report.clock, is_labeled=True)}"
        status = f"{heading} {report.status_text} {self.next.impact_line}"
        style = RED if report.summary.status == Status.ONGOING else BOLD
        context = self.wrap(f"{''.join(report.subject)}. {report.clock.day_line}. {report.clock.zone_line}.")
        yield "\n".join(
            (self._paint(self.wrap(status, near=report.end_of_logs), style), context, *self._known_problems(known))
        )

    def _known_problems(self, problems: Sequence[schema.OtherProblem]) -> list[str]:
        """Return a line for each. A single one shares that of the label."""
        if len(problems) <= 1:
            return [self.wrap(f"{KNOWN_PROBLEMS}: {problem.text}") for problem in problems]
        return [f"{KNOWN_PROBLEMS}:", *map(self._problem, problems)]

    def _problem(self, problem: schema.OtherProblem) -> str:
        return self.wrap(problem.text, BULLET, self.report.near(problem.findings))

    def _with_options(self, problems: Iterable[schema.OtherProblem]) -> list[schema.OtherProblem]:
        return [replace(problem, text=problem.text + self._option(problem.incident)) for problem in problems]

    def _option(self, key: str) -> str:
        """Return the option that selects another incident, as one word that can be copied from the end of its line."""
        incident = self.report.summaries.get(key)
        value = at_option(incident, self.report) if incident else ""
        return f" --at={value}" if value else ""

    def next_incidents(self, *, has_minor: bool = True) -> str:
        """Return a line for each incident that the reader may be looking for instead."""
        lines = [
            self.wrap(self.next.describe(incident) + self._option(incident.incident), BULLET, time_us(incident.start))
            for incident in self.next.listed
            if has_minor or not self.next.is_minor(incident)
        ]
        how = "--at alone" if self.report.doc.reported else "--at"
        return "\n".join((f"Also in these logs (select one with {how}):", *lines)) if lines else ""

    def other_incidents(self) -> list[str]:
        """Return the outages with their effects and causes."""
        return [self.wrap(line, BULLET) for line in overview_lines(self.report, _MOST_OUTAGES)]

    def actions(self) -> Iterator[str]:
        report = self.report
        yield from self._steps(report.repairs_of_news, report.what_to_do)
        if report.pointer_to_actions:
            yield self.wrap(report.pointer_to_actions)
        if report.relevant_next_failure:
            yield self.wrap(f"Next time: {report.relevant_next_failure}")

    def urgent_actions(self, extent: _AnswerExtent) -> Iterator[str]:
        repairs = self.report.repairs_of_news.without_alternatives()
        shown = repairs if extent.has_follow_up else repairs.without_bulk_leftovers()
        omitted_steps = repairs.next_number - shown.next_number
        groups = [
            group._replace(first_number=group.first_number - omitted_steps) for group in self._urgent_groups(extent)
        ]
        return self._steps(shown if extent.has_fallbacks else shown.briefly(), groups)

    def _urgent_groups(self, extent: _AnswerExtent) -> list[ActionGroup]:
        """Return the steps for now and all cautions. If there is nothing to repair, the follow-up is the answer."""
        groups = self.report.what_to_do
        if not extent.has_prevention:
            groups = [group for group in groups if group.purpose != Purpose.PREVENT or group.cautions]
        has_urgent_work = self.report.first_repairs.whole or any(
            group.steps for group in groups if group.purpose == Purpose.NOW
        )
        if extent.has_follow_up or not has_urgent_work:
            return groups
        return [group if group.purpose == Purpose.NOW else group._replace(title="", steps=()) for group in groups]

    def _steps(self, repairs: RepairSelection, groups: Iterable[ActionGroup]) -> Iterator[str]:
        yield from self._plan(repairs)
        for group in groups:
            if group.title:
                yield self.wrap(f"{group.title}: {group.note}", near=self.report.end_of_logs)
            for number, action in enumerate(group.steps, group.first_number):
                yield from self._action(number, action)
            for action in group.cautions:
                yield self.wrap(f"Caution: {action.text_with_caution}", near=action.near)
        yield from self._after_plan(repairs)

    def _command_of(self, action: AdvisedAction) -> list[str]:
        return whole_command(action.node, as_one_line(action.command), self.prose_width) if action.command else []

    def story(self, *, has_background: bool, has_notes: bool = True, has_events: bool = True) -> Iterator[str]:
        """Yield the story. Its leads and quotations always stay, because the cause is unknown."""
        report = self.report
        paragraphs = report.paragraphs_with_metrics if has_background else report.paragraphs
        for position, paragraph in enumerate(paragraphs):
            is_wanted = has_notes if paragraph.label else has_events
            if not is_wanted and paragraph.label not in (LEADS, *STATEMENTS.values()):
                continue
            if position > 0 and not paragraph.label:
                yield ""
            text = f"{paragraph.label}: {paragraph.text}" if paragraph.label else paragraph.text
            yield from wrap_lines(plain_prose(text, paragraph.clock), self.prose_width)
        yield from self._facts(has_background=has_background, has_notes=has_notes)

    def _facts(self, *, has_background: bool, has_notes: bool) -> Iterator[str]:
        report = self.report
        for fact in report.facts:
            is_lead = fact.topic == "changes" and bool(report.lead and report.lead.leads)
            if not (has_notes or is_lead or fact.topic in _ESSENTIAL_TOPICS):
                continue
            if fact.topic in _BACKGROUND_TOPICS and not has_background:
                continue
            text = f"{label_of(TOPICS, fact.topic)}: {fact.answer} {fact.detail}"
            yield self.wrap(text, near=report.near(fact.findings))

    def impact(self) -> Iterator[str]:
        report = self.report
        if report.summary.impact and (report.guest_groups or not report.is_impact_in_story):
            yield self.wrap(report.summary.impact)
        yield from self.guest_groups(_MOST_NAMED_GUESTS)
        rows = report.unavailable(report.lead_id)
        clock = report.clock.for_list(time for row in rows for time in row.times)
        for row in rows[:_MOST_ROWS]:
            yield from wrap_lines(plain_prose(row.sentence, clock), self.prose_width, BULLET, " " * len(BULLET))
        if more := len(rows[_MOST_ROWS:]):
            yield self.wrap(f"The full report lists {count_words(more, 'more row')}.")

    def guest_groups(self, most_named: int) -> list[str]:
        return [self.wrap(f"{group.title}. {group.describe(most_named)}", BULLET) for group in self.report.guest_groups]

    def timeline(self) -> Iterator[str]:
        return self._dated_lines([(row.at, step_text(row)) for row in self.report.key_rows])

    def evidence(self) -> Iterator[str]:
        for line in self.report.key_evidence()[:_MOST_LINES]:
            yield from wrap_lines(f"{location_of(line)}:", self.prose_width)
            yield self.quote(line.text)

    def unrecognized_errors(self) -> Iterator[str]:
        errors = self.report.unrecognized_errors
        for error in errors[:_MOST_ERRORS]:
            yield self.wrap(describe_occurrences(error))
            yield self.quote(error.text)
        if more := len(errors[_MOST_ERRORS:]):
            yield self.wrap(f"The full report lists {count_words(more, 'more kind')}.")

    def rule_ids(self) -> Iterator[str]:
        """Yield the rules of the findings that this summary is about, as `--accept` and `rules show` need them."""
        report = self.report
        cited = [*report.summary.findings, *(key for fact in report.facts for key in fact.findings)]
        rules = dict.fromkeys(
            finding.rule for finding in report.look_up(cited) if finding.rule and not finding.accepted
        )
        if rules:
            yield self.wrap(join_names(list(rules), _MOST_RULES), "Rule ID: " if len(rules) == 1 else "Rule IDs: ")
