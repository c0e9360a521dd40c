"""Decides what the page shows in which place, and provides the anchors that links lead to."""

from collections.abc import Iterator, Sequence

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Criticality, Status, join_names
from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words
from pveforensics.report import details
from pveforensics.report.drawing.incident import Chart, draw_incident
from pveforensics.report.drawing.lead_up import draw_lead_ups
from pveforensics.report.drawing.status_lanes import draw_status
from pveforensics.report.incidents import Card, incidents_in_full
from pveforensics.report.labels import KNOWN_PROBLEMS, OTHER_PROBLEMS
from pveforensics.report.overview import listed_outages, warnings_by_kind
from pveforensics.report.page.incident_parts import IncidentPart, other_incidents
from pveforensics.report.page.log_pane import LogPanes
from pveforensics.report.page.quotes import Quotes
from pveforensics.report.page.requirement_chains import MOST_CHAINS, RequirementChain, find_chains
from pveforensics.report.phrases import capitalize
from pveforensics.report.repairs import DisplayedRepair
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.story.proofs import best_lines
from pveforensics.report.story.reading import TeamReading
from pveforensics.report.what_to_do import group_actions

_MOST_OTHER_CARDS = 100
_MOST_CITED_PER_PART = 40


class Page:
    """Everything that the template needs: the story, what follows it, and the appendix."""

    def __init__(self, report: ToldReport) -> None:
        self._report = report
        self.reading = TeamReading(report)
        self.panes = LogPanes(report)
        self.lead_pane = self.panes.start(report.story)
        self.has_pane_on_top = self.lead_pane is not None and self.lead_pane.has_focus
        """Logs without a line that the story cites would only suggest that something in them matters."""
        self.proofs = [] if self.has_pane_on_top else best_lines(report.story)
        self.quotes = Quotes(report.doc.evidence, self.panes)
        self.lead = IncidentPart(report, report.lead_id, report.lead_roles)
        self.charts = self._draw_timeline()
        self._in_full = incidents_in_full(report)
        self.lead_ups = draw_lead_ups(report.doc.metrics, [report.lead_id, *self._in_full], report.clock)
        self.other_repairs = [repair for repair in report.repairs if repair not in self.reading.repairs.whole]
        self.actions = group_actions(report.actions)
        self.kinds = other_incidents(report)
        self.outages = listed_outages(report)
        self.warnings = warnings_by_kind(report)
        self.status_chart = draw_status(report)
        other_cards = self._other_cards()
        self.other_cards = other_cards[:_MOST_OTHER_CARDS]
        self.other_count = sum(len(card.ids) for card in other_cards)
        self.other_left_out = sum(len(card.ids) for card in other_cards[_MOST_OTHER_CARDS:])
        self.other_minor = sum(
            severity_rank(each.criticality) <= Criticality.LOW.rank
            for card in other_cards
            for each in report.look_up(card.ids)
        )
        self.folds = details.folds_by_group(report)
        self._incidents = {report.lead_id, *(other.summary.incident for kind in self.kinds for other in kind.incidents)}
        self._repairs = {repair.id: repair for repair in reversed(report.repairs)}
        self._requirements = group_by_key((row.incident, row) for row in report.doc.requirements)
        self._targets = self._find_targets()
        self._anchored: set[str] = set()

    def read(self, incident: str) -> TeamReading:
        """Return the story of another incident."""
        return TeamReading(self._report, incident)

    def repair_of(self, key: str) -> DisplayedRepair | None:
        """Return the repair that a statement refers to."""
        return self._repairs.get(key) if key else None

    @property
    def cites_metrics(self) -> bool:
        """Whether a statement or a row of the story rests on the metrics, whose charts then stand above the logs."""
        drawn = self.lead_ups.get(self._report.lead_id)
        if drawn is None or not drawn.plots:
            return False
        story = self._report.story
        cited = {key for statement in story.statements for key in statement.evidence}
        cited.update(key for row in story.impact for key in row.evidence)
        has_row = any(drawn.source.guest in row.subjects for row in story.impact)
        return has_row or (drawn.source.notable and not cited.isdisjoint(drawn.source.evidence))

    @property
    def problems(self) -> dict[str, Sequence[schema.OtherProblem]]:
        """What else is wrong at the end of the logs, under the headings of what is new and what is known."""
        problems = self._report.doc.summary.other_problems
        return dict(group_by_key((KNOWN_PROBLEMS if each.long_standing else OTHER_PROBLEMS, each) for each in problems))

    @property
    def appendix_contents(self) -> str:
        """The line of the closed appendix. It counts only what a reader of this incident may not expect."""
        report = self._report
        others = [other for other in report.happened if other.incident != report.lead_id and not other.long_standing]
        ongoing = sum(other.status == Status.ONGOING for other in others)
        known = len(self.problems.get(KNOWN_PROBLEMS, ()))
        contents = (
            others and count_words(len(others), "other incident") + (f" ({ongoing} ongoing)" if ongoing else ""),
            known and count_words(known, "known problem"),
            report.doc.findings and "findings",
            self.lead_ups and "metrics",
            report.doc.changes and "changes",
            "checks",
            "sources",
        )
        return f"{capitalize(join_names([str(content) for content in contents if content], None))}."

    def _draw_timeline(self) -> Chart | None:
        """Return the chart of the leading incident. An all-clear has that of its latest activity."""
        report = self._report
        is_all_clear = report.story.outcome.status == Status.NO_FAILURE and not self.reading.rows
        key_rows = [] if is_all_clear else [row for row in report.timelines[report.lead_id] if row.key]
        return draw_incident(report, key_rows, self.reading.steps)

    def _other_cards(self) -> list[Card]:
        """Return the findings that belong to no incident of the summary, the most severe first."""
        report = self._report
        roles = [*report.lead_roles, *(role for each in report.summary.incidents for role in each.roles)]
        placed = {key for role in roles for key in role.findings}
        others = [each for each in report.foreground_findings if each.id not in placed and not each.accepted]
        others.sort(key=lambda each: -severity_rank(each.criticality))
        groups = group_by_key((each.rule or each.id, each) for each in others)
        return [Card(report, role="", group=group, open_lines=2) for group in groups.values()]

    def _find_targets(self) -> dict[str, str]:
        """Map the id of each finding on the page to the HTML anchor that links to it should use.

        A card is the box that shows a finding and lists similar ones. A finding that is shown or listed has its own
        anchor. One that is only included in a card's count gets the anchor of that card's main finding.
        """
        parts = [each.part for kind in self.kinds for each in kind.incidents if each.part]
        cards = [*self.lead.cards, *(card for part in parts for card in part.cards), *self.other_cards]
        counted = {key: card.finding.id for card in cards for key in card.ids}
        return counted | {each.id: each.id for card in cards for each in (card.finding, *card.equals)}

    @property
    def incidents_with_brief(self) -> list[str]:
        """The other incidents with their own part. A report on one guest has a brief only about its subject."""
        if self._report.doc.guest_story:
            return []
        return [other.incident for other in self._report.happened if other.incident in self._in_full]

    def chains_of(self, incident: str) -> tuple[list[RequirementChain], int]:
        """Return the diagrams of an incident's unmet requirements, and how many more it has."""
        chains = find_chains(self._requirements.get(incident, ()), self._report.doc.evidence)
        return chains[:MOST_CHAINS], len(chains[MOST_CHAINS:])

    def has_incident(self, incident: str) -> bool:
        """Return whether a link can lead to an incident. Of very many incidents, some are only counted."""
        return incident in self._incidents

    def target(self, finding: str) -> str:
        """Return the anchor that a link to a finding leads to; empty if the finding is not on the page."""
        return self._targets.get(finding, "")

    def target_of_problem(self, problem: schema.OtherProblem) -> str:
        """Return the anchor of the incident or else the finding that explains a problem; empty if there is none."""
        if problem.incident and problem.incident != self._report.lead_id and self.has_incident(problem.incident):
            return problem.incident
        return next(filter(None, map(self.target, problem.findings)), "")

    def anchor(self, finding: str) -> str | None:
        """Return the id for a finding's first place on the page. A risk may appear in several incidents."""
        if finding in self._anchored:
            return None
        self._anchored.add(finding)
        return finding

    def cited_lines(self) -> Iterator[str]:
        """Yield the lines that statements rest on, those of the leading incident first."""
        report, doc = self._report, self._report.doc
        for parts in (
            report.look_up(report.summary.findings),
            report.impacts[report.lead_id],
            doc.at_end.nodes,
            doc.at_end.guests,
            doc.findings,
            doc.unexplained,
            doc.benign,
        ):
            for part in parts:
                yield from part.evidence[:_MOST_CITED_PER_PART]
