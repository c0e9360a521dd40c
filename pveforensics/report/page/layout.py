"""Lays out the page: which parts are open, which are folded, and what links can lead to."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Literal, NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Criticality, Purpose, Status
from pveforensics.model.basics import severity_rank
from pveforensics.report import details
from pveforensics.report.content import ReportContent
from pveforensics.report.drawing.incident import draw_incident
from pveforensics.report.drawing.lead_up import draw_lead_ups
from pveforensics.report.drawing.status_lanes import draw_status
from pveforensics.report.incidents import Card, IncidentKind, IncidentPart, other_incidents
from pveforensics.report.next_incidents import NextIncidents
from pveforensics.report.overview import ListedOutage, listed_outages, other_outages, warnings_by_kind
from pveforensics.report.page.log_pane import LogPanes
from pveforensics.report.page.quotes import Quotes
from pveforensics.report.page.requirement_chains import MOST_CHAINS, RequirementChain, find_chains

_OPEN_CARDS = 4
_OPEN_CARDS_AMONG_INCIDENTS = 2
_OPEN_OUTAGES = 6
_MOST_OUTAGES_WITHOUT_TABLE = 2
_MOST_OTHER_CARDS = 100
_MOST_CITED_PER_PART = 40


class OverviewLayout(NamedTuple):
    """How the page lists the outages, and which of them are open or folded."""

    form: Literal["no_table", "all_outages", "other_outages"]
    outages: list[ListedOutage]
    folded: list[ListedOutage]


def _lay_out_overview(report: ReportContent, on_first_screen: Sequence[str]) -> OverviewLayout:
    """Leave a few other outages to the first screen. More get a table, which includes the leading one if that is past."""
    others, folded = other_outages(report, _OPEN_OUTAGES)
    ids = {incident.incident for outage in others for incident in outage.incidents}
    if len(ids) <= _MOST_OUTAGES_WITHOUT_TABLE and ids <= {report.lead_id, *on_first_screen}:
        return OverviewLayout("no_table", others, folded)
    if report.summary.status == Status.ONGOING or report.summary.selection:
        return OverviewLayout("other_outages", others, folded)
    return OverviewLayout("all_outages", *listed_outages(report, _OPEN_OUTAGES))


class Page:
    """Everything that the template needs beyond the content that all outputs share."""

    def __init__(self, report: ReportContent) -> None:
        self._report = report
        self.panes = LogPanes(report)
        self.lead_pane = self.panes.start(report.lead_id)
        self.quotes = Quotes(report.doc.evidence, self.panes)
        self.lead = IncidentPart(report, report.lead_id, report.lead_roles)
        self.next = NextIncidents(report)
        self.kinds = other_incidents(report)
        self.overview = _lay_out_overview(report, self.next.ids)
        self._main_outages = [outage.incidents[0].incident for outage in self.overview.outages]
        # Paper has room for the story of one other outage. The overview ranks the worst first.
        self.printed_outage = next((key for key in self._main_outages if key != report.lead_id), "")
        self.warnings = warnings_by_kind(report)
        self._incidents = {report.lead_id, *(other.summary.incident for kind in self.kinds for other in kind.incidents)}
        self.open_cards, self.folded_cards = self._split_cards()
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
        self.charts = draw_incident(report, self.lead.key_rows)
        self.status_chart = draw_status(report)
        self.lead_ups = draw_lead_ups(report.doc.metrics, self._incidents_with_details(), report.clock)
        self._requirements = group_by_key((row.incident, row) for row in report.doc.requirements)
        self._targets = self._find_targets()
        self._anchored: set[str] = set()
        self._introduced = {key for role in report.lead_roles if role.role != "risk" for key in role.findings}

    def _incidents_with_details(self) -> list[str]:
        """Return the incidents that have their own part: the leading one, the outages of the overview, and the rest."""
        others = [other.summary.incident for kind in self.kinds for other in kind.incidents if other.part]
        others.sort(key=lambda incident: incident not in self._main_outages)
        return [self._report.lead_id, *others]

    def _split_cards(self) -> tuple[list[Card], list[Card]]:
        """Return the open cards and the folded cards of the leading incident.

        The first cards are open, and fewer of them if there are many other incidents. The card of the headline's
        finding is always open, and takes the last open position if it comes later. No card is open if the narrative
        and the merged logs already show the findings and their lines.
        """
        if self.lead_pane and self._report.paragraphs:
            return [], self.lead.cards
        most = _OPEN_CARDS_AMONG_INCIDENTS if len(self.kinds) > 3 else _OPEN_CARDS
        head = self._report.lead.head if self._report.lead else ""
        cards = self.lead.cards
        is_head_late = any(head in card.ids for card in cards[most:])
        open_count = most - 1 if is_head_late else most
        shown = [card for position, card in enumerate(cards) if position < open_count or head in card.ids]
        return shown, [card for card in cards if card not in shown]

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
    def is_retrospective(self) -> bool:
        """Whether the failure is over and nothing is urgent, so that what is left to do comes last."""
        report = self._report
        has_caution = any(group.cautions for group in report.what_to_do if group.purpose == Purpose.NOW)
        return report.summary.status == Status.RECOVERED and not report.first_repairs.whole and not has_caution

    @property
    def incidents_with_brief(self) -> list[schema.IncidentSummary]:
        """The other incidents with their own part. A report on one guest has a brief only about its subject."""
        if self._report.doc.guest_story:
            return []
        in_full = set(self._incidents_with_details()) - {self._report.lead_id}
        return [incident for incident in self._report.happened if incident.incident in in_full]

    def chains_of(self, incident: str) -> tuple[list[RequirementChain], int]:
        """Return the diagrams of an incident's unmet requirements, and how many more it has."""
        chains = find_chains(self._requirements.get(incident, ()), self._report.doc.evidence)
        return chains[:MOST_CHAINS], len(chains[MOST_CHAINS:])

    def has_incident(self, incident: str) -> bool:
        """Return whether a link can lead to an incident. Of very many incidents, some are only counted."""
        return incident in self._incidents

    def is_open_on_paper(self, kinds: Iterable[IncidentKind]) -> bool:
        """Return whether a fold with these kinds contains an outage that is printed."""
        return any(other.summary.incident == self.printed_outage for kind in kinds for other in kind.incidents)

    def introduce(self, finding: schema.Finding | None) -> schema.Finding | None:
        """Return the finding of a step on the first screen, unless the story or an earlier step is about it."""
        if finding is None or finding.id in self._introduced:
            return None
        self._introduced.add(finding.id)
        return finding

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
            report.timelines[report.lead_id],
            report.impacts[report.lead_id],
            doc.at_end.nodes,
            doc.at_end.guests,
            doc.findings,
            doc.unexplained,
            doc.benign,
        ):
            for part in parts:
                yield from part.evidence[:_MOST_CITED_PER_PART]
