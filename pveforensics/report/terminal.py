"""The summary in a terminal: the story as plain text of the terminal's width, in color only on request."""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Status, join_names
from pveforensics.model.wording import count_words
from pveforensics.report.content import AnyDocument, describe_occurrences, location_of
from pveforensics.report.incidents import at_option
from pveforensics.report.labels import KNOWN_PROBLEMS, OTHER_DOWNTIME, OTHER_PROBLEMS, STATUSES, label_of
from pveforensics.report.page.background import describe_background
from pveforensics.report.problems import Problem, list_problems
from pveforensics.report.repairs import DisplayedStep, RepairSelection
from pveforensics.report.safe_text import VERBATIM, as_one_line, show_command, wrap_behind, wrap_lines
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.text_reading import LIST_LENGTHS, StoryPassage, TextReading, describe_rows
from pveforensics.report.text_screen import BOLD, BULLET, RED, WIDTH, TextScreen, join_blocks, verbatim_line

ANSWER_LINES = 39  # The path of the report follows.
_MOST_LINES, _MOST_ERRORS, _MOST_RULES = 5, 3, 8
_MOST_PROBLEMS = 5
_MOST_NAMED_GUESTS = 24
_NARROWEST_NAMES = 20
_ALL, _MANY, _SEVERAL, _FEW, _ = LIST_LENGTHS


class _AnswerExtent(Struct, frozen=True):
    """The parts of the short form that depend on the free lines, with the lengths of the list and the impact table."""

    events: int = 0
    impact_rows: int = 0
    other_rows: int = 0
    has_explanation: bool = False
    has_later_steps: bool = False
    has_known_problems: bool = False
    has_follow_up: bool = False


_COMPLETE = _AnswerExtent(_ALL, _ALL, _ALL, *[True] * 4)
_ADDITIONS: tuple[Mapping[str, int], ...] = (
    {"events": _FEW},
    {"has_explanation": True},
    {"impact_rows": _FEW},
    {"has_later_steps": True},
    {"other_rows": _FEW},
    {"has_known_problems": True},
    {"has_follow_up": True},
    *({name: most} for most in (_SEVERAL, _MANY, _ALL) for name in ("events", "impact_rows", "other_rows")),
)
"""The parts of an `_AnswerExtent`, the most valuable first."""


def terminal_summary(
    document: AnyDocument | StoryReport,
    width: int = WIDTH,
    *,
    colour: bool = False,
    wraps_logs: bool = False,
    offers_others: bool = True,
) -> str:
    """Return the summary with its appendix. Its first paragraph is the headline alone, because scripts read it.

    `wraps_logs` is for a terminal, which would break a long log line within a word. In a file, the lines stay whole.
    `offers_others` lists the other downtime with each `--at`, which a mail about one reboot does not need.
    """
    screen = _Screen(TextReading(tell_report(document)), width, colour=colour, wraps_logs=wraps_logs)
    story = (*screen.opening(has_status_label=True), *screen.story(_COMPLETE))
    repair = screen.repair(screen.reading.repairs, screen.reading.further_steps)
    work = (screen.separate_repairs(), repair, screen.follow_up())
    others = screen.other_incidents(has_options=offers_others)
    omissions = wrap_lines(screen.reading.name_omissions(_ALL, _ALL, _ALL), screen.prose_width)
    return join_blocks(
        (*story, *work, screen.totals(len(screen.report.doc.availability)), others, omissions, *screen.appendix())
    )


def terminal_answer(
    document: AnyDocument | StoryReport, width: int = WIDTH, *, colour: bool = False, followed_by: str = ""
) -> str:
    """Return the short form for a person at a terminal.

    It fits into `ANSWER_LINES` together with the lines in `followed_by`. The opening, the key rows of the list, the other
    current problems and the repairs that end the outage are never left out. The other parts are added by their value while they fit.
    """
    screen = _Screen(TextReading(tell_report(document)), width, colour=colour, wraps_logs=True)
    free_rows = ANSWER_LINES - _count_rows(followed_by, screen.width)

    def height(extent: _AnswerExtent) -> int:
        return _count_rows(join_blocks(screen.answer(extent)), screen.width)

    extent = _AnswerExtent()
    if height(extent) > free_rows:
        # The reader has to scroll anyway, so the repair gets rows of its own instead of displacing the story.
        free_rows += _count_rows("\n".join(screen.brief_repair(extent)), screen.width)
    for addition in _ADDITIONS:
        larger = replace(extent, **addition)
        if height(larger) <= free_rows:
            extent = larger
    return join_blocks(screen.answer(extent))


def _count_rows(text: str, width: int) -> int:
    """Return the height of lines that the terminal wraps."""
    return sum(math.ceil(len(line) / width) or 1 for line in text.splitlines())


class AnswerSections(NamedTuple):
    """A story in pieces, for an output that has to choose among them."""

    opening: list[str]
    events: str
    repair: str


def answer_sections(reading: TextReading, width: int) -> AnswerSections:
    """Return the paragraphs from the headline to the status, what happened, and the repair with all cautions."""
    screen = _Screen(reading, width, colour=False, wraps_logs=False)
    opening = ["\n".join(lines) for lines in screen.opening(has_status_label=True) if lines]
    repair = screen.repair(reading.repairs.without_alternatives(), reading.further_steps)
    return AnswerSections(opening, "\n".join(screen.events(_COMPLETE)), "\n".join(repair))


def _section(title: str, lines: Iterable[str]) -> list[str]:
    body = list(lines)
    return [title.upper(), *body] if body else []


class _Screen(TextScreen):
    """Writes the sections of one summary, each as lines. Its own clock is exact, as a repair needs it."""

    def __init__(self, reading: TextReading, width: int, *, colour: bool, wraps_logs: bool) -> None:
        super().__init__(reading.report.clock, width, colour=colour)
        self.reading = reading
        self.report = reading.report
        self.wraps_logs = wraps_logs

    def answer(self, extent: _AnswerExtent) -> Iterator[list[str]]:
        """Yield the blocks of the short form."""
        yield from self.opening(has_status_label=False)
        yield from self.story(extent)
        yield self.brief_repair(extent)
        yield self.follow_up() if extent.has_follow_up else []
        yield self.totals(max(extent.other_rows, _FEW))
        yield self.other_incidents(has_options=True, extent=extent)
        # Without a recognized failure, the unrecognized errors are the best lead that there is.
        if self.report.lead is None or self.report.lead.status == Status.NO_FAILURE:
            yield self._unrecognized_errors()
        sections = self._count_omissions(extent)
        omissions = self.reading.name_omissions(extent.impact_rows, extent.events, extent.other_rows, sections)
        yield self._wrap(f"{omissions} Add -v for more details.")

    def _count_omissions(self, extent: _AnswerExtent) -> dict[str, int]:
        """Return the number of items in each section that the short form leaves out, by their noun."""
        return {
            "other incident": len(self._remaining),
            "other effect": 0 if extent.impact_rows else len(self.reading.effects),
            "follow-up": 0 if extent.has_follow_up else len(self.reading.goals),
            "known problem": 0 if extent.has_known_problems else sum(each.long_standing for each in self._problems),
        }

    @cached_property
    def _problems(self) -> list[Problem]:
        """What else is wrong, unless the top or the table of the other downtime has it."""
        stated = {matter.incident for matter in self.reading.other_matters}
        stated.update(entry.incident for entry in self.reading.other_downtime.shown)
        return [problem for problem in list_problems(self.report.doc) if problem.incident not in stated]

    @cached_property
    def _remaining(self) -> list[tuple[str, str]]:
        """The headline and the ID of each other incident that is over and has no row in the other downtime."""
        listed = {problem.incident for problem in list_problems(self.report.doc)} | {self.report.lead_id}
        listed.update(entry.incident for entries in self.reading.other_downtime for entry in entries)
        by_rank = sorted(self.report.summaries.values(), key=lambda incident: incident.rank)
        return [(each.headline, each.incident) for each in by_rank if each.incident not in listed]

    def brief_repair(self, extent: _AnswerExtent) -> list[str]:
        """Return the repair of the short form. What follows the end of the outage may be left to the report."""
        repairs = self.reading.brief_repairs
        if extent.has_later_steps:
            return self.repair(repairs, self.reading.further_steps)
        urgent = repairs.without_leftovers()
        if not urgent.whole:
            return self.repair(urgent, self.reading.further_steps)
        lines = self.repair(urgent._replace(by_goal=repairs.by_goal), [])
        for caution in urgent.other_cautions:
            lines += [] if caution in repairs.other_cautions else self._wrap(f"Caution: {caution}")
        if count := repairs.next_number - urgent.next_number + len(self.reading.further_steps):
            lines += self._wrap(f"Then continue in the report, which has {count_words(count, 'more step')}.")
        return lines

    def _write(self, passages: Iterable[StoryPassage]) -> list[str]:
        lines = []
        for passage in passages:
            lines += wrap_lines(passage.plain, self.prose_width)
            lines += [f"     {show_command(passage.command)}"] if passage.command else []
        return lines

    def _painted(self, text: str, style: str) -> list[str]:
        return [self._paint(line, style) for line in wrap_lines(text, self.prose_width)]

    def opening(self, *, has_status_label: bool) -> Iterator[list[str]]:
        """Yield the headline, the sentences that continue it, and the status with the alerts."""
        reading = self.reading
        yield self._painted(reading.headline.plain, BOLD)
        yield self._write(reading.introduction)
        status = f"{self._status_label() if has_status_label else ''}{reading.status()} {reading.present_state.plain}"
        style = RED if reading.story.outcome.status == Status.ONGOING else BOLD
        context = wrap_lines(reading.context, self.prose_width)
        yield [*self._painted(status, style), *self._write(reading.warnings), *context]

    def _status_label(self) -> str:
        """Return what precedes the story's status. Scripts search for `Status: Ongoing` and the like."""
        report, outcome = self.report, self.reading.story.outcome
        name = label_of(STATUSES, outcome.status)
        is_about_failure = report.is_failure(report.lead_id) or bool(report.quote_statements(report.lead_id))
        is_named = outcome.name in (name, report.status_name) or not is_about_failure
        return "Status: " if is_named else f"Status: {name}. "

    def story(self, extent: _AnswerExtent) -> Iterator[list[str]]:
        """Yield the sections up to the notes."""
        reading = self.reading
        effects = self._write(reading.other_effects) if extent.impact_rows else []
        yield _section("Impact", (*self._impact_table(reading.table(extent.impact_rows)), *effects))
        yield self.events(extent)
        yield _section("Scope", self._write(reading.key_facts))
        yield self._write(reading.dated_notes)

    def events(self, extent: _AnswerExtent) -> list[str]:
        reading = self.reading
        rows = self._dated_lines([(time, row.plain) for time, row in reading.dated_rows(extent.events)])
        sentences = reading.explanation if extent.has_explanation else (*reading.quoted_cause, *reading.quoted_fix)
        return _section(reading.story.steps_title, (*rows, *self._write(sentences)))

    def _impact_table(self, table: Sequence[Sequence[str]]) -> Iterator[str]:
        """Yield the rows in columns, of which the first is wrapped. If that leaves it no room, they become a list."""
        rows = [list(map(as_one_line, row)) for row in table]
        widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)]
        name_width = self.prose_width - sum(widths[1:])
        if name_width < _NARROWEST_NAMES:
            yield from (line for row in describe_rows(rows) for line in wrap_behind(BULLET, row, self.prose_width))
            return
        for what, *cells in rows:
            first, *rest = wrap_lines(what, name_width, rest="  ") or [""]
            padded = (cell.ljust(width) for cell, width in zip(cells, widths[1:], strict=True))
            yield f"{first:<{min(widths[0], name_width + 2)}}{''.join(padded)}".rstrip()
            yield from rest

    def _dated_lines(self, rows: Sequence[tuple[str, str]]) -> Iterator[str]:
        """Yield each text after its time, with the times in a column."""
        column = max((len(time) for time, _ in rows), default=0)
        for time, text in rows:
            yield from wrap_behind(f"{time:>{column}}  ", text, self.prose_width)

    def repair(self, repairs: RepairSelection, further_steps: Iterable[DisplayedStep]) -> list[str]:
        """Return what is left to do about this incident. Its cautions come first, because they hold for all steps."""
        reading = self.reading
        lines = [line for caution in reading.cautions for line in self._wrap(f"Caution: {caution.text}")]
        lines += self._plan(repairs)
        for number, step in enumerate(further_steps, repairs.next_number):
            lines += self._step(f"{number:<2} ", step)
        return _section("What to do", (*lines, *self._after_plan(repairs)))

    def separate_repairs(self) -> list[str]:
        repairs = self.reading.separate_repairs
        return _section("Data at risk in a separate problem", (*self._plan(repairs), *self._after_plan(repairs)))

    def follow_up(self) -> list[str]:
        reading = self.reading
        goals = (line for goal in reading.goals for line in self._step(BULLET, goal, reading.clock))
        return _section("Follow-up", goals)

    def totals(self, most: int) -> list[str]:
        title, table, note = self.reading.totals(most)
        rows = (" ".join((f"{row[0]}:", *map("{}: {}.".format, table[0][1:], row[1:]))) for row in table[1:])
        return _section(title, (*(line for row in rows for line in self._wrap(row, BULLET)), *self._wrap(note)))

    def other_incidents(self, *, has_options: bool, extent: _AnswerExtent = _COMPLETE) -> list[str]:
        """Return the other downtime and the other problems, each with the option that selects its incident."""
        entries = self.reading.downtime_entries(extent.other_rows) if has_options else ()
        rows = (("{}: {}, {}. {}.".format(*entry.cells), entry.incident) for entry in entries)
        how = "--at alone" if self.report.doc.reported else "--at"
        lines = self._list_incidents(f"{OTHER_DOWNTIME} (select one with {how})", list(rows), has_options=True)
        by_age = group_by_key((each.long_standing, (each.text, each.incident)) for each in self._problems)
        lines += self._list_incidents(OTHER_PROBLEMS, by_age[False][:_MOST_PROBLEMS], has_options=has_options)
        known = by_age[True][:_MOST_PROBLEMS] if extent.has_known_problems else []
        lines += self._list_incidents(KNOWN_PROBLEMS, known, has_options=has_options)
        if omitted := sum(len(problems[_MOST_PROBLEMS:]) for problems in by_age.values()):
            lines += self._wrap(f"The report lists {count_words(omitted, 'more problem')}.")
        return lines

    def _list_incidents(self, title: str, items: Sequence[tuple[str, str]], *, has_options: bool) -> list[str]:
        """Return each text with the option that selects its incident, as one word that can be copied."""
        lines = self._wrap(f"{title}:") if items else []
        for text, key in items:
            incident = self.report.summaries.get(key)
            value = at_option(incident, self.report) if incident and has_options else ""
            lines += self._wrap(f"{text} --at={value}" if value else text, BULLET, None, self.reading.downtime_clock)
        return lines

    def appendix(self) -> Iterator[list[str]]:
        """Yield what only the long form has."""
        yield _section("Key facts", self._key_facts())
        groups = (f"{group.title}. {group.describe(_MOST_NAMED_GUESTS)}" for group in self.report.guest_groups)
        yield _section("Affected guests", (line for group in groups for line in self._wrap(group, BULLET)))
        yield self._list_incidents("Other incidents", self._remaining[:_MOST_PROBLEMS], has_options=True)
        yield _section("Evidence", self._evidence())
        yield self._unrecognized_errors()
        yield self._rule_ids()

    def _key_facts(self) -> Iterator[str]:
        """Yield the background of the story as the report has it, and the notable metrics in place of their charts."""
        report = self.report
        for row in describe_background(report):
            yield from self._wrap(f"{row.name} {row.text}", near=row.near)
        for metrics in report.doc.metrics:
            if metrics.incident == report.lead_id and metrics.notable and metrics.text:
                yield from self._wrap(f"Metrics: {metrics.text}")
        if report.next_failure:
            yield from self._wrap(f"Next time: {report.next_failure}")

    def _quote(self, text: str) -> list[str]:
        """Return a log line, indented. Its continuation is indented further."""
        line = verbatim_line(text)
        return wrap_lines(line, self.width, VERBATIM, f"{VERBATIM}  ") if self.wraps_logs else [line]

    def _evidence(self) -> Iterator[str]:
        for line in self.report.key_evidence()[:_MOST_LINES]:
            yield from wrap_lines(f"{location_of(line)}:", self.prose_width)
            yield from self._quote(line.text)

    def _unrecognized_errors(self) -> list[str]:
        errors = self.report.unrecognized_errors
        lines: list[str] = []
        for error in errors[:_MOST_ERRORS]:
            lines += (*self._wrap(describe_occurrences(error)), *self._quote(error.text))
        if more := len(errors[_MOST_ERRORS:]):
            lines += self._wrap(f"The report lists {count_words(more, 'more kind')}.")
        return _section("Unrecognized errors", lines)

    def _rule_ids(self) -> list[str]:
        """Return the rules of the findings that this summary is about, as `--accept` and `rules show` need them."""
        summary = self.report.summary
        findings = self.report.look_up([*summary.findings, *(key for fact in summary.facts for key in fact.findings)])
        rules = list(dict.fromkeys(finding.rule for finding in findings if finding.rule and not finding.accepted))
        label = "Rule ID: " if len(rules) == 1 else "Rule IDs: "
        return self._wrap(join_names(rules, _MOST_RULES), label) if rules else []
