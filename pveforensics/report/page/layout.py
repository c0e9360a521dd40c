"""Decides what the page shows in which place, and provides the anchors that links lead to."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Criticality
from pveforensics.model.basics import severity_rank
from pveforensics.report import details
from pveforensics.report.availability import describe_period, write_totals
from pveforensics.report.drawing.lead_up import draw_lead_ups
from pveforensics.report.drawing.status_lanes import draw_status
from pveforensics.report.incidents import Card
from pveforensics.report.labels import KNOWN_PROBLEMS, OTHER_PROBLEMS
from pveforensics.report.page.background import quote_original_summary
from pveforensics.report.page.incident_parts import IncidentLimits, IncidentPart, list_incidents
from pveforensics.report.page.quotes import Quotes
from pveforensics.report.problems import Problem, list_problems
from pveforensics.report.repairs import DisplayedRepair
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.what_to_do import group_actions

_MOST_OTHER_CARDS = 100
_MOST_CITED_PER_PART = 40


class Page:
    """Everything that the template needs: the pages of the incidents, and the appendix that they share."""

    def __init__(self, report: StoryReport) -> None:
        self._report = report
        self.quotes = Quotes(report.doc.evidence)
        lead_ups = draw_lead_ups(report.doc.metrics, [report.lead_id, *report.pages], report.clock)
        self.parts = [IncidentPart(report, "", lead_ups.get(report.lead_id), IncidentLimits())]
        self.parts += (
            IncidentPart(other, f"p{number}-", lead_ups.get(incident), IncidentLimits.shared_by(len(report.pages)))
            for number, (incident, other) in enumerate(report.pages.items(), 1)
        )
        self.other_repairs = self._select_other_repairs()
        self.actions = group_actions(report.actions)
        self.kinds = list_incidents(report)
        self.totals = write_totals(report.doc.availability)
        self.period = describe_period(report.doc.availability, report.clock)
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
        self._listed = {listed.summary.incident for kind in self.kinds for listed in kind.incidents}
        self._repair_anchors = {key: anchor for part in self.parts for key, anchor in part.repair_anchors.items()}
        self._repair_anchors.update((repair.id, repair.anchor) for repair in reversed(self.other_repairs))
        self._targets = self._find_targets()
        self._anchored: set[str] = set()

    def _select_other_repairs(self) -> list[DisplayedRepair]:
        """Return the repairs that no page has, and those that a page needs without having them."""
        on_pages = {key for part in self.parts for key in part.repair_anchors}
        needed: set[str] = set()
        for part in self.parts:
            needed.update({statement.repair for statement in part.report.story.statements} - part.repair_anchors.keys())
            needed.update(repair.id for repair in part.other_data_repairs)
        others = (repair for repair in self._report.repairs if repair.id in needed or repair.id not in on_pages)
        return [repair._replace(anchor=f"other-{repair.anchor}") for repair in others]

    def anchor_of_repair(self, key: str, part: IncidentPart) -> str:
        """Return the anchor of a repair's steps for a link on one page; empty if there is no such repair."""
        return part.repair_anchors.get(key) or self._repair_anchors.get(key, "")

    def original_summary(self, incident: str) -> details.Fold:
        """Return what an earlier release wrote about an incident."""
        return quote_original_summary(self._report, incident)

    @property
    def problems(self) -> dict[str, Sequence[Problem]]:
        """What else is wrong at the end of the logs, under the headings of what is new and what is known."""
        problems = list_problems(self._report.doc)
        return dict(group_by_key((KNOWN_PROBLEMS if each.long_standing else OTHER_PROBLEMS, each) for each in problems))

    def _other_cards(self) -> list[Card]:
        """Return the findings that no page has, the most severe first."""
        report = self._report
        roles = [role for part in self.parts for role in part.report.lead_roles]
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
        cards = [*(card for part in self.parts for card in part.cards), *self.other_cards]
        counted = {key: card.finding.id for card in cards for key in card.ids}
        return counted | {each.id: each.id for card in cards for each in (card.finding, *card.equals)}

    def has_incident(self, incident: str) -> bool:
        """Return whether an incident has a page. Its ID is the anchor of that page."""
        return incident == self._report.lead_id or incident in self._report.pages

    def has_anchor(self, incident: str) -> bool:
        """Return whether an incident has a page or at least a row. Of very many incidents, some are only counted."""
        return self.has_incident(incident) or incident in self._listed

    def target(self, finding: str) -> str:
        """Return the anchor that a link to a finding leads to; empty if the finding is not on the page."""
        return self._targets.get(finding, "")

    def target_of_problem(self, problem: Problem) -> str:
        """Return the anchor of the page or else the finding that explains a problem; empty if there is none."""
        if problem.incident in self._report.pages:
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
