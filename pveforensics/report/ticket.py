"""The ticket summary: the first screen, timeline and evidence in at most 4,000 characters of any markup language."""

import functools
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby
from typing import NamedTuple

from pveforensics.model import Status
from pveforensics.model.wording import count_words
from pveforensics.report.clock import timestamp
from pveforensics.report.content import describe_occurrences, location_of
from pveforensics.report.labels import KNOWN_PROBLEMS, OTHER_PROBLEMS, TOPICS, label_of
from pveforensics.report.markup import MarkupWriter, TextMarkup
from pveforensics.report.overview import overview_lines
from pveforensics.report.phrases import time_us
from pveforensics.report.repairs import RepairSelection, select_repairs
from pveforensics.report.response import FIRST_SCREEN_STEPS, describe_note, response_section, step_text
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.unavailable import UnavailableCells
from pveforensics.report.what_to_do import ActionGroup, AdvisedAction

LIMIT = 4_000
_LONGEST_SENTENCE = 600
_ROOM_FOR_NOTES = 800
_MOST_NAMED_GUESTS = 15
_MOST_STEPS = 20


class _Extent(NamedTuple):
    """How many outages, guests, timeline rows, log lines and unrecognized errors a ticket shows."""

    guests: int
    has_timeline: bool
    lines: int
    errors: int
    has_next_failure: bool = True
    outages: int = 4
    problems: int = 5
    response_steps: int = FIRST_SCREEN_STEPS
    has_story: bool = True
    has_other_steps: bool = True


_EXTENTS = (
    _Extent(guests=8, has_timeline=True, lines=5, errors=3),
    _Extent(guests=3, has_timeline=True, lines=4, errors=1),
    _Extent(guests=1, has_timeline=True, lines=2, errors=1),
    _Extent(guests=3, has_timeline=False, lines=3, errors=1, outages=2),
    _Extent(
        guests=0, has_timeline=False, lines=1, errors=0, has_next_failure=False, outages=0, problems=2, response_steps=4
    ),
)


def write_ticket(report: ToldReport, markup: TextMarkup, footer: str = "") -> str:
    """Return the summary in at most 4,000 characters.

    Lists get shorter until it fits, and then repairs are reduced to their goals. Those that protect data keep as
    many of their first steps as possible.
    After that, whole blocks are left out at the end rather than cut in the middle.
    A `footer` is always kept as the last paragraph.
    """
    ticket = _TicketText(report, markup)
    ending = [footer] if footer else []
    blocks: list[str] = []
    for repairs, extent in _layouts(report):
        blocks = ticket.blocks(repairs, extent)
        if _fits(blocks + ending):
            break
    while len(blocks) > 1 and not _fits(blocks + ending):
        blocks.pop()
    return "\n\n".join(blocks + ending)[: LIMIT - 1].rstrip() + "\n"


def _layouts(report: ToldReport) -> Iterator[tuple[RepairSelection, _Extent]]:
    """Yield what a ticket can show, the best first. Only the steps that protect data displace the story."""
    repairs = report.repairs_of_news.without_alternatives()
    yield from ((repairs, extent) for extent in _EXTENTS)
    if not report.repairs:
        return
    without_other_steps = _EXTENTS[-1]._replace(has_other_steps=False)
    without_story = without_other_steps._replace(has_story=False)
    yield repairs, without_other_steps
    protective = select_repairs(report.repairs, lambda repair: repair.protects_data).without_alternatives()
    goals = RepairSelection((), report.repairs)
    if not protective.whole:
        yield from ((goals, extent) for extent in (*_EXTENTS, without_other_steps, without_story))
        return
    # Any other step may be safe only once the data is saved, so none appears without all steps that save it.
    yield from ((protective, extent) for extent in (without_other_steps, without_story))
    for count in reversed(range(1, min(protective.next_number - 1, _MOST_STEPS))):
        yield protective.beginning(count), without_story
    yield from ((goals, extent) for extent in (without_other_steps, without_story))


def _fits(blocks: Sequence[str]) -> bool:
    return len("\n\n".join(blocks)) < LIMIT


class _TicketText(MarkupWriter):
    """Writes the blocks of one ticket."""

    def __init__(self, report: ToldReport, markup: TextMarkup) -> None:
        super().__init__(markup, report.clock)
        self.report = report
        self._written_repairs: RepairSelection | None = None
        self._repair_blocks: tuple[list[str], list[str]] = ([], [])

    def blocks(self, repairs: RepairSelection, extent: _Extent) -> list[str]:
        """Return the blocks that have content, in order."""
        report, clock = self.report, self.clock
        blocks = (
            self._headline(),
            self._brief(report.summary.selection),
            self._other_problems(extent.problems),
            self._status_line(),
            self._labeled_list(KNOWN_PROBLEMS, [self._brief(problem.text) for problem in report.known_problems]),
            f"{self._plain(''.join(report.subject), 240)}. {clock.day_line}. {clock.zone_line}.",
            *([self._story()] if extent.has_story else map(self._brief, report.describe_statements(report.lead_id))),
            self._notes(extent),
            self._response(extent),
            self._overview(extent.outages),
            *self._actions(repairs, extent),
            self._next_failure() if extent.has_next_failure else "",
            self._impact(extent.guests),
            self._timeline() if extent.has_timeline else "",
            self._evidence(extent.lines),
            self._unrecognized_errors(extent.errors),
        )
        return [block for block in blocks if block]

    def _brief(self, text: str, near: int | None = None) -> str:
        return self._prose(_shortened(text, _LONGEST_SENTENCE), near)

    def _plain(self, text: str, most: int) -> str:
        """Return text from the evidence, truncated if necessary, so that it is shown literally."""
        return self.markup.escape(_shortened(text, most))

    def _section(self, title: str, lines: Sequence[str]) -> str:
        return "\n".join((self.markup.heading(title), "", *lines)).rstrip() if lines else ""

    def _list(self, items: Sequence[str]) -> list[str]:
        return [f"{self.markup.bullet} {item}" for item in items]

    def _headline(self) -> str:
        """Return the strong parts in bold. Adjacent ones are joined, and the space around them stays outside."""
        marked = ""
        for is_strong, parts in groupby(self.report.headline, key=lambda part: part.strong):
            joined = "".join(part.text for part in parts)
            text = self._brief(joined)
            before = " " if joined.startswith(" ") else ""
            after = " " if joined.endswith(" ") else ""
            marked += before + (self.markup.bold(text) if is_strong and text else text) + after
        return " ".join(marked.split())

    def _other_problems(self, most: int) -> str:
        report = self.report
        items = [self._brief(problem.text, report.near(problem.findings)) for problem in report.other_problems(most)]
        return self._labeled_list(OTHER_PROBLEMS, items)

    def _labeled_list(self, label: str, items: Sequence[str]) -> str:
        return "\n".join((self.markup.bold(f"{label}:"), "", *self._list(items))) if items else ""

    def _status_line(self) -> str:
        report = self.report
        heading = self.markup.bold(self._plain(report.status_heading(report.clock), 100))
        parts = (heading, self._brief(report.status_text, report.end_of_logs), self._brief(report.impact_line))
        return " ".join(filter(None, parts))

    def _actions(self, repairs: RepairSelection, extent: _Extent) -> list[str]:
        """Return the blocks of the section. The other steps are one block, so that none loses its caution."""
        report = self.report
        groups = report.actions_after(repairs)
        pointer = report.pointer_to_actions
        if not extent.has_other_steps:
            groups = [group._replace(steps=()) for group in groups if group.cautions]
            pointer = "The full report lists more steps." if report.actions else ""
        others = [block for group in groups for block in self._action_group(group)]
        others += [pointer] if pointer else []
        plan, after_plan = self._write_repairs(repairs)
        blocks = list(filter(None, (*plan, "\n\n".join(others), *after_plan)))
        return [self._section("What to do", blocks[:1]), *blocks[1:]]

    def _write_repairs(self, repairs: RepairSelection) -> tuple[list[str], list[str]]:
        """Return the blocks of the plan and of what follows it. Several layouts in a row try the same repairs."""
        if repairs is not self._written_repairs:
            self._written_repairs = repairs
            self._repair_blocks = list(self._plan(repairs)), list(self._after_plan(repairs))
        return self._repair_blocks

    def _action_group(self, group: ActionGroup) -> Iterator[str]:
        """Yield the blocks of one purpose."""
        if group.title:
            yield self._labeled(group.title, self._brief(group.note, self.report.end_of_logs)).rstrip()
        if group.steps:
            numbered = enumerate(group.steps, group.first_number)
            yield "\n".join(self.markup.numbered(number, self._action(step)) for number, step in numbered)
        for action in group.cautions:
            yield self._labeled("Caution", self._brief(action.text_with_caution, action.near))

    def _action(self, action: AdvisedAction) -> list[str]:
        """Return the lines of one action: what to do, the command and its expected result."""
        text, caution = (self._brief(each, action.near) for each in (action.text, action.caution))
        lines = [f"{self.markup.bold(text)} {caution}".rstrip()]
        if action.command:
            where = f"On {self._plain(action.node, 80)}: " if action.node else ""
            lines.append(where + self.markup.verbatim(_shortened(action.command, LIMIT)))
        if action.expected:
            lines.append(self._brief(action.expected, action.near))
        return lines

    def _response(self, extent: _Extent) -> str:
        """Return what was done. If space is short during an outage, what remains to be done matters more."""
        report = self.report
        section = response_section(report.lead, extent.response_steps)
        is_displaced = report.lead is not None and report.lead.status == Status.ONGOING and not extent.has_timeline
        if section is None or is_displaced or not extent.has_story:
            return ""
        if not section.steps:
            return self._section(section.title, [self._brief(f"{section.opening} {section.closing}")])
        steps = [self._brief(f"{timestamp(step.at)} {step_text(step)}", time_us(step.at)) for step in section.steps]
        lines = [self._brief(section.opening), "", *self._list(steps), "", self._brief(section.closing)]
        return self._section(section.title, lines)

    def _next_failure(self) -> str:
        line = self.report.relevant_next_failure
        return f"{self.markup.bold('Next time:')} {self._brief(line)}" if line else ""

    def _overview(self, most: int) -> str:
        items = [self._brief(line) for line in overview_lines(self.report, most)]
        return self._section("Other incidents", self._list(items))

    def _story(self) -> str:
        report = self.report
        blocks = []
        for paragraph in report.paragraphs_with_metrics:
            sentences = (_shortened(sentence.text, _LONGEST_SENTENCE) for sentence in paragraph.sentences)
            text = self.markup.prose(" ".join(sentences), paragraph.clock, None)
            blocks.append(self._labeled(paragraph.label, text))
        for fact in report.facts:
            text = self._brief(f"{fact.answer} {fact.detail}", report.near(fact.findings))
            blocks.append(self._labeled(label_of(TOPICS, fact.topic), text))
        return self._section(report.story_title, ["\n\n".join(blocks)] if blocks else [])

    def _notes(self, extent: _Extent) -> str:
        """Return the notes that the timeline does not show, as far as they leave room for the repair."""
        unlisted = (note for note in self.report.doc.annotations if not (note.at and extent.has_timeline))
        notes = [self._brief(describe_note(note)) for note in unlisted]
        count = max(1, sum(length <= _ROOM_FOR_NOTES for length in accumulate(map(len, notes))))
        if len(notes) > count:
            notes[count:] = [f"The full report lists {count_words(len(notes) - count, 'more note')}."]
        return "\n\n".join(notes)

    def _labeled(self, label: str, text: str) -> str:
        return f"{self.markup.bold(f'{self._plain(label, 80)}:')} {text}" if label else text

    @functools.cached_property
    def _guest_rows(self) -> list[UnavailableCells]:
        """The rows of the leading incident's guests, which are the same for each layout that is tried."""
        return [row for row in self.report.unavailable(self.report.lead_id) if row.is_of_guests]

    def _impact(self, most: int) -> str:
        report = self.report
        if not report.summary.impact:
            return ""
        if report.guest_groups:
            lines = (f"{group.title}. {group.describe(_MOST_NAMED_GUESTS)}" for group in report.guest_groups)
            return self._section("Impact", self._list([self._brief(line) for line in lines]))
        guests = self._guest_rows
        items = [self._brief(row.sentence) for row in guests[:most]]
        if items and len(guests) > most:
            items.append(f"The full report lists {count_words(len(guests) - most, 'more row')}.")
        is_complete = len(guests) <= most
        caption = [] if is_complete and report.is_impact_in_story else [self._brief(report.summary.impact), ""]
        return self._section("Impact", [*caption, *self._list(items)])

    def _timeline(self) -> str:
        key_rows = self.report.key_rows
        clock = self.clock.for_list(time_us(row.at) for row in key_rows)
        rows = []
        for row in key_rows:
            text = self._cell(_shortened(row.text, _LONGEST_SENTENCE), time_us(row.at))
            mark = " (inferred)" if row.basis == "inferred" else ""
            rows.append((self._cell(timestamp(row.at), clock=clock), text + mark))
        return self._section("Timeline", [self.markup.table((self.clock.label, "Event"), rows)]) if rows else ""

    def _evidence(self, most: int) -> str:
        lines = self.report.key_evidence()[:most]
        quoted = [f"{_shortened(location_of(line), 160)}: {_shortened(line.text, 220)}" for line in lines]
        return self._section("Evidence", [self.markup.block(quoted)]) if quoted else ""

    def _unrecognized_errors(self, most: int) -> str:
        errors = self.report.unrecognized_errors
        items = [
            f"{self.markup.verbatim(_shortened(each.text, 200))} {self._brief(describe_occurrences(each))}"
            for each in errors[:most]
        ]
        if items and len(errors) > most:
            items.append(f"The full report lists {count_words(len(errors) - most, 'more kind')}.")
        return self._section("Unrecognized errors", self._list(items))


def _shortened(text: str, most: int) -> str:
    line = as_one_line(text)
    return line if len(line) <= most else line[: most - 1] + "…"
