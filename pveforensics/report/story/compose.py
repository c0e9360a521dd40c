"""Puts the story of an incident together, once for all outputs, and stores the stories in the JSON report."""

from functools import cached_property

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.document import turn_to_page
from pveforensics.model.wording import guest_label
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import AnyDocument, ReportContent
from pveforensics.report.other_downtime import DowntimeEntry, list_downtime
from pveforensics.report.statements import head_with_statement
from pveforensics.report.story.annotations import tell_annotations
from pveforensics.report.story.follow_ups import choose_follow_ups, state_follow_up
from pveforensics.report.story.hazard import tell_hazard
from pveforensics.report.story.impact import tell_alerts, tell_effects, write_table
from pveforensics.report.story.mentions import PrivateNames
from pveforensics.report.story.narration import cite_headline, headline_of, narrate
from pveforensics.report.story.other_matters import tell_other_matters
from pveforensics.report.story.outcome import tell_state, word_outcome
from pveforensics.report.story.proofs import find_proofs
from pveforensics.report.story.repair import choose_repair, tell_repair
from pveforensics.report.story.scope import tell_missing_logs, tell_scope
from pveforensics.report.story.sequence import tell_sequence
from pveforensics.report.story.statements import StoryPart
from pveforensics.report.story.viewpoint import GuestFocus, Viewpoint

_ORDER = {part.value: position for position, part in enumerate(StoryPart)}
_ORDER[StoryPart.STEPS.value] = _ORDER[StoryPart.EVENTS.value]  # The rows of both form one list.


class StoryReport(ReportContent):
    """A JSON report with its story, which is written again because options of `render` can change the record."""

    def __init__(self, document: AnyDocument, *, is_described: bool = False) -> None:
        super().__init__(document, is_described=is_described)
        self.focus = GuestFocus(self.doc)

    @cached_property
    def private_names(self) -> PrivateNames:
        """The accounts and addresses that stay within the team."""
        return PrivateNames(self.doc)

    @cached_property
    def downtime(self) -> list[DowntimeEntry]:
        """All downtime of the report."""
        return list_downtime(self)

    @cached_property
    def story(self) -> schema.Story:
        """The story of the leading incident, or of the whole bundle if none leads."""
        story = _write_story(Viewpoint(self, self.lead, self.focus), self.downtime)
        marked = list(map(self.private_names.mark, story.statements))
        activity = list(map(self.private_names.mark, story.activity))
        return replace(story, statements=marked, activity=activity)

    @cached_property
    def pages(self) -> dict[str, "StoryReport"]:
        """The report as each other incident with a page would lead it, by the ID of that incident."""
        stored = {page.summary.incident: page for page in self.stored.pages}
        others = (key for key in stored if key in self.summaries and key != self.lead_id)
        reports = {key: StoryReport(turn_to_page(self.stored, stored[key]), is_described=True) for key in others}
        for report in reports.values():
            report.private_names, report.keys_of_lines = self.private_names, self.keys_of_lines
            report.downtime = self.downtime
        return reports

    def clock_for(self, story: schema.Story) -> ReportClock:
        """Return the clock with which every output writes the times and durations of a story."""
        return self.clock.with_rounding(is_rounded=not story.shows_seconds)

    def with_stories(self, document: schema.Document) -> schema.Document:
        """Return the document of this report with its headline as shown, and with the stories that the page has."""
        stored = head_with_statement(document).summary
        summary = replace(stored, headline=" ".join(headline_of(self.story)), citations=cite_headline(self.story))
        stories = [report.story for report in (self, *self.pages.values())]
        return replace(document, summary=summary, stories=stories)


def tell_report(document: AnyDocument | StoryReport) -> StoryReport:
    """Return a report that several outputs can share. Raises UsageError if it is damaged."""
    return document if isinstance(document, StoryReport) else StoryReport(document)


def add_stories(document: schema.Document) -> schema.Document:
    """Return a finished JSON report with its stories."""
    return StoryReport(document).with_stories(document)


def _write_story(view: Viewpoint, downtime: list[DowntimeEntry]) -> schema.Story:
    at = view.incident.start or view.incident.end
    table = write_table(view)
    sequence = tell_sequence(view)
    repair = choose_repair(view)
    alerts = [*tell_alerts(view), *tell_hazard(view, repair)]
    narration = narrate(view)
    has_question = any(statement.part == StoryPart.QUESTIONS for statement in narration)
    follow_ups = choose_follow_ups(view, has_question=has_question)
    statements = (
        *sequence.rows,
        *narration,
        *tell_state(view, has_rows=bool(table.rows)),
        *alerts,
        *tell_missing_logs(view),
        *tell_other_matters(view, repair.ids, downtime),
        *tell_effects(view, table, has_alert=bool(alerts)),
        *tell_annotations(view),
        *(state_follow_up(goal, repair) for goal in follow_ups),
        *tell_scope(view),
        *tell_repair(view, repair),
    )
    return schema.Story(
        incident=view.id,
        subject=guest_label(view.guest.guest, view.guest.name) if view.guest else "".join(view.report.subject),
        at=at,
        shows_seconds=table.shows_seconds,
        outcome=word_outcome(view),
        statements=sorted(statements, key=lambda statement: _ORDER[statement.part]),
        impact=table.rows,
        steps_title=sequence.title,
        activity=sequence.activity,
        activity_note=sequence.note,
        repairs=repair.ids,
        proofs=find_proofs(view),
    )
