"""The story as the text outputs read it: in paragraphs, rows and steps, which each of them only has to format."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import join_names
from pveforensics.model.case import CAUSE, FIX
from pveforensics.model.wording import count_words
from pveforensics.report.availability import describe_period, write_totals
from pveforensics.report.clock import ReportClock, bounded_timestamp, timestamp
from pveforensics.report.impact_table import UNKNOWN
from pveforensics.report.labels import (
    DOWNTIME_COLUMNS,
    QUESTIONS,
    STATEMENTS,
    TOTALS_COLUMNS,
    TOTALS_NOTE,
    TOTALS_OMITTED,
)
from pveforensics.report.other_downtime import DowntimeEntry
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import DisplayedStep, RepairSelection, StepPart
from pveforensics.report.response import is_credited
from pveforensics.report.safe_text import show_command
from pveforensics.report.story.narration import headline_of
from pveforensics.report.story.reading import TeamReading
from pveforensics.report.story.statements import StatementKind

LIST_LENGTHS = (15, 10, 6, 3, 0)
"""How many rows and steps a text with a limit tries to show. A story has no more than the first of these."""


class StoryPassage(NamedTuple):
    """Sentences after a label that may be empty, with the clock and the time from which they are dated."""

    sentences: Sequence[str]
    clock: ReportClock
    near: int | None
    label: str = ""
    command: str = ""
    """What to type, which follows the sentences and is never wrapped."""

    @property
    def plain(self) -> str:
        """The passage without any markup."""
        text = " ".join(plain_prose(sentence, self.clock, self.near) for sentence in self.sentences)
        return f"{self.label}: {text}" if self.label else text


class TextReading(TeamReading):
    """The story of one incident for a text that begins with its `headline`."""

    @property
    def headline(self) -> StoryPassage:
        """The first paragraph, which is `summary.headline` in the JSON report."""
        return self._passage(headline_of(self.story))._replace(clock=self.headline_clock)

    def _passage(self, sentences: Iterable[str], label: str = "") -> StoryPassage:
        return StoryPassage(list(sentences), self.clock, self.near, label)

    def _joined(self, statements: Sequence[schema.StoryStatement], label: str = "") -> list[StoryPassage]:
        return [self._passage((each.text for each in statements), label)] if statements else []

    def _separate(self, statements: Iterable[schema.StoryStatement]) -> list[StoryPassage]:
        return [
            self._passage([each.text], each.label)._replace(command=each.command.line if each.command else "")
            for each in statements
        ]

    @property
    def introduction(self) -> list[StoryPassage]:
        """What follows the headline: what began the outage and what fixed it."""
        return self._joined([each for each in self.lead if each.kind != StatementKind.REMARK])

    @property
    def present_state(self) -> StoryPassage:
        """What follows the status."""
        return self._passage(each.text for each in self.state)

    @property
    def alert_lines(self) -> list[StoryPassage]:
        """The guests that are still affected, and the data that is lost or at risk."""
        return self._separate(self.alerts)

    @property
    def warnings(self) -> list[StoryPassage]:
        """The alerts and the lines about other incidents, which no text leaves out."""
        matters = (self._passage([each.text, *self._name_repair(each.repair)]) for each in self.other_matters)
        return [*self.alert_lines, *matters]

    def _name_repair(self, key: str) -> list[str]:
        goals = [as_sentence(each.goal) for each in self.report.doc.repairs if key and each.id == key]
        return [f"The report has the steps and cautions of that repair: {goal}" for goal in goals]

    @property
    def context(self) -> str:
        """The system, the day and the time zone. `is_own_output` recognizes a saved summary by its end."""
        return f"{''.join(self.report.subject)}. {self.clock.day_line}. {self.clock.zone_line}."

    def table(self, most: int) -> list[list[str]]:
        """Return the header and up to `most` rows of the impact table, or nothing. What lasts is left out last."""
        shown = sorted(self.rows, key=lambda row: not row.ongoing)[:most]
        cells = ("what", "effect", *self.columns)
        rows = [[self._write_cell(row, cell) for cell in cells] for row in self.rows if row in shown]
        return [["What", "Effect", *self.columns.values()], *rows] if rows else []

    def downtime_entries(self, most: int) -> Sequence[DowntimeEntry]:
        """Return up to `most` rows of the other downtime. What lasts is left out last, and the shortest first."""
        entries = self.other_downtime.shown
        selected = sorted(entries, key=lambda entry: (not entry.is_ongoing, entry.first.planned, -entry.seconds))[:most]
        return [entry for entry in entries if entry in selected]

    def downtime_table(self, most: int) -> list[list[str]]:
        """Return the header and the cells of those rows, or nothing."""
        rows = [[plain_prose(cell, self.downtime_clock) for cell in each.cells] for each in self.downtime_entries(most)]
        return [list(DOWNTIME_COLUMNS), *rows] if rows else []

    def totals(self, most: int) -> tuple[str, Sequence[Sequence[str]], str]:
        """Return the title, the table and the note of the totals of up to `most` guests. Only a time range has them."""
        totals = self.report.doc.availability if self.report.has_range else ()
        if not totals:
            return "Availability", [], TOTALS_OMITTED if self.report.doc.are_totals_omitted else ""
        table = [TOTALS_COLUMNS, *write_totals(totals)[:most]]
        more = f" The report lists {count_words(len(totals) - most, 'more guest')}." if totals[most:] else ""
        return describe_period(totals, self.report.clock), table, TOTALS_NOTE + more

    def _write_cell(self, row: schema.StoryImpact, cell: str) -> str:
        clock = self.list_clock.with_dates() if cell == "last_backup" else self.list_clock
        return plain_prose(getattr(row, cell), clock, self.near)

    @property
    def other_effects(self) -> list[StoryPassage]:
        """What follows the impact table."""
        return self._separate(self.effects)

    @property
    def explanation(self) -> list[StoryPassage]:
        """What follows the list: the mechanism, the stated cause and fix, and the open questions."""
        events = (passage._replace(clock=self.events_clock) for passage in self._joined(self.events))
        questions = self._joined(self.questions, QUESTIONS)
        return [*events, *self.quoted_cause, *self.quoted_fix, *questions]

    @property
    def key_facts(self) -> list[StoryPassage]:
        """What was checked, and what the bundle lacks."""
        return self._separate(self.scope)

    @property
    def quoted_cause(self) -> list[StoryPassage]:
        """The cause as the administrator stated it, if at all."""
        return self._joined([self.stated_cause], STATEMENTS[CAUSE]) if self.stated_cause else []

    @property
    def quoted_fix(self) -> list[StoryPassage]:
        """The fix as the administrator stated it, if at all."""
        return self._joined([self.stated_fix], STATEMENTS[FIX]) if self.stated_fix else []

    def dated_rows(self, most: int) -> list[tuple[str, StoryPassage]]:
        """Return the rows of a list of about this length after their times."""
        times = ((plain_prose(bounded_timestamp(row), self.sequence_clock), row) for row in self._select_rows(most))
        return [(time, StoryPassage(_marked(row), self.clock, time_us(row.at))) for time, row in times]

    def _select_rows(self, most: int) -> list[schema.StoryStatement]:
        """Return the trigger, each onset and the fix, and up to `most` rows in all. Those in the middle go first."""
        last = len(self.sequence) - 1

        def importance(position: int) -> tuple[bool, bool, int]:
            row = self.sequence[position]
            return not row.is_key, not is_credited(row), min(position, last - position)

        count = max(most, sum(row.is_key for row in self.sequence))
        return [self.sequence[position] for position in sorted(sorted(range(last + 1), key=importance)[:count])]

    @property
    def dated_notes(self) -> list[StoryPassage]:
        """The notes of the administrator."""
        labels = (f"Note ({plain_prose(timestamp(note.at), self.clock)})" if note.at else "Note" for note in self.notes)
        return [self._passage([note.text], label) for note, label in zip(self.notes, labels, strict=True)]

    @property
    def brief_repairs(self) -> RepairSelection:
        """The repairs for a text with a limit. It leaves to the report what that folds."""
        repairs = self.repairs.without_alternatives()
        # A further step may be safe only after the whole repair.
        return repairs.through_decision() if self.is_repair_folded and not self.actions else repairs

    @property
    def further_steps(self) -> list[DisplayedStep]:
        """The steps that continue the numbered list of the repairs."""
        return list(map(_display, self.actions))

    @property
    def goals(self) -> list[DisplayedStep]:
        """The follow-ups. A check has its command."""
        return list(map(_display, self.follow_ups))

    @cached_property
    def separate_repairs(self) -> RepairSelection:
        """The repairs of other problems that save data, with any steps that must precede them."""
        others = [repair for repair in self.report.repairs if repair.id not in self.story.repairs]
        saving = {repair.id for repair in others if repair.protects_data}
        return RepairSelection([repair for repair in others if repair.id in saving])

    def name_omissions(
        self, impact_rows: int, events: int, other_rows: int, others: Mapping[str, int] | None = None
    ) -> str:
        """Return what a text with lists of these lengths leaves to the report, or nothing. `others` adds nouns."""
        listed = len(self._select_rows(events))
        counts = {
            "more impact row" if impact_rows else "impact row": len(self.rows[impact_rows:]),
            "more event" if listed else "event": len(self.sequence) - listed,
            "other outage": len(self.other_downtime.shown[other_rows:])
            + sum(not entry.first.planned for entry in self.other_downtime.older),
            "requested stop": len(self.other_downtime.requested),
            **(others or {}),
        }
        omitted = [count_words(count, noun) for noun, count in counts.items() if count]
        return f"The report lists {join_names(omitted, None)}." if omitted else ""


def describe_rows(table: Sequence[Sequence[str]]) -> Iterator[str]:
    """Yield each row of an impact table as one line, without the cells that are unknown."""
    for what, effect, *cells in table[1:]:
        known = ((title, cell) for title, cell in zip(table[0][2:], cells, strict=True) if cell not in ("", UNKNOWN))
        yield " ".join((f"{what}: {as_sentence(effect)}", *(f"{title}: {cell}." for title, cell in known)))


def _marked(row: schema.StoryStatement) -> list[str]:
    return [row.text, f"({row.label})"] if row.label else [row.text]


def _display(statement: schema.StoryStatement) -> DisplayedStep:
    command = statement.command
    parts = [StepPart(command.node, show_command(command.line), command.expected)] if command else []
    return DisplayedStep(statement.text, parts)
