"""The page of one incident with its part of the appendix, and the rows that the appendix has for all incidents."""

import functools
from collections.abc import Iterator, Sequence
from itertools import islice, zip_longest
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Status, join_names
from pveforensics.model.wording import count_words, sort_names
from pveforensics.report.drawing.incident import Chart, draw_incident
from pveforensics.report.drawing.lead_up import DrawnLeadUp
from pveforensics.report.guest_groups import GuestGroup
from pveforensics.report.impact_table import ImpactCells, impact_cells
from pveforensics.report.incidents import Card, at_option
from pveforensics.report.page.background import describe_background, quote_original_summary
from pveforensics.report.page.log_pane import make_pane
from pveforensics.report.page.proof_lines import ProofWriter
from pveforensics.report.page.requirement_chains import MOST_CHAINS, find_chains
from pveforensics.report.page_parts import prose_html
from pveforensics.report.phrases import capitalize
from pveforensics.report.repairs import DisplayedRepair
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.outcome import name_outcome
from pveforensics.report.story.proofs import best_lines
from pveforensics.report.story.reading import TeamReading
from pveforensics.report.what_to_do import AdvisedAction

MOST_LISTED = 300
_MOST_CARDS = 20
_MOST_LINKS = 100


class CausalLink(NamedTuple):
    """One finding led to another."""

    cause: schema.Finding
    effect: schema.Finding
    why: str


class IncidentLimits(NamedTuple):
    """How many rows a list of guests may have, and how many lines the proof of a row of the other activity."""

    guests: int = 100_000
    lines_of_activity: int = 3

    @classmethod
    def shared_by(cls, pages: int) -> "IncidentLimits":
        """Return the limits of each of this many further pages, which together must not swell the file."""
        return cls(guests=300 // pages, lines_of_activity=3 if pages <= 3 else 1)


class IncidentPart:
    """The page of the incident that leads a report, or of a report that has none. `prefix` begins its HTML ids."""

    def __init__(self, report: StoryReport, prefix: str, lead_up: DrawnLeadUp | None, limits: IncidentLimits) -> None:
        self.report = report
        self.id = report.lead_id
        self.anchor = self.id or "result"
        self.prefix = prefix
        self.limits = limits
        self.prose = functools.cache(functools.partial(prose_html, report.clock))
        self.reading = TeamReading(report)
        self.repair_anchors = {repair.id: prefix + repair.anchor for repair in reversed(self.reading.repairs.whole)}
        self.charts = self._draw_timeline()
        self.lead_up = lead_up
        self.pane = make_pane(report, f"{prefix}logs")
        self.proof_of = ProofWriter(report, self.pane, prefix).write
        self.has_pane_on_top = self.pane is not None and self.pane.has_focus
        """Logs without a line that the story cites would only suggest that something in them matters."""
        self.proofs = [] if self.has_pane_on_top else best_lines(report.story)
        self.background = list(describe_background(report))
        self.original_summary = quote_original_summary(report, self.id)
        self.impact = list(islice(_list_guests(report.guest_groups), limits.guests))
        self.guests_left_out = sum(len(group.rows) for group in report.guest_groups) - len(self.impact)
        chains = find_chains([row for row in report.doc.requirements if row.incident == self.id], report.doc.evidence)
        self.chains, self.chains_left_out = chains[:MOST_CHAINS], len(chains[MOST_CHAINS:])
        groups = [(role.role, group) for role in report.lead_roles if (group := report.look_up(role.findings))]
        open_lines = 3 if len(groups) <= 2 else 2
        self.cards = [Card(report, role, group, open_lines) for role, group in groups[:_MOST_CARDS]]
        self.cards_left_out = len(groups[_MOST_CARDS:])
        record = report.incidents.get(self.id)
        self.links = _causal_links(report, record)[:_MOST_LINKS] if record else []
        self.has_details = any((self.background, self.cards, self.original_summary.rows, self.pane))

    def _draw_timeline(self) -> Chart | None:
        """Return the chart. An all-clear has that of its latest activity."""
        report = self.report
        is_all_clear = report.story.outcome.status == Status.NO_FAILURE and not self.reading.rows
        key_rows = [] if is_all_clear else [row for row in report.timelines[self.id] if row.key]
        return draw_incident(report, key_rows, self.reading.steps)

    @property
    def cites_metrics(self) -> bool:
        """Whether a statement or a row of the story rests on the metrics, whose charts then stand above the logs."""
        drawn, story = self.lead_up, self.report.story
        if drawn is None or not drawn.plots:
            return False
        cited = {key for statement in story.statements for key in statement.evidence}
        cited.update(key for row in story.impact for key in row.evidence)
        has_row = any(drawn.source.guest in row.subjects for row in story.impact)
        return has_row or (drawn.source.notable and not cited.isdisjoint(drawn.source.evidence))

    @property
    def other_data_repairs(self) -> list[DisplayedRepair]:
        """The repairs that protect data and are no part of this story. A printout has them without the appendix too."""
        protecting = (repair for repair in self.report.repairs if repair.protects_data)
        return [repair for repair in protecting if repair.id not in self.repair_anchors]

    @property
    def other_data_steps(self) -> list[AdvisedAction]:
        """The single steps of that kind. A user's rule has no whole repair."""
        own = {key for role in self.report.lead_roles for key in role.findings}
        protecting = (action for action in self.report.actions if action.is_immediate and action.protects_data)
        return [action for action in protecting if action.finding_ids and own.isdisjoint(action.finding_ids)]

    @property
    def appendix_contents(self) -> str:
        """The line of the closed appendix. It counts only what a reader of this incident may not expect."""
        report = self.report
        others = [other for other in report.happened if other.incident != self.id and not other.long_standing]
        known = sum(other.long_standing for other in report.summary.incidents if other.incident != self.id)
        contents = (
            others and count_words(len(others), "other incident"),
            known and count_words(known, "known problem"),
            report.doc.findings and "findings",
            self.lead_up and "metrics",
            report.doc.changes and "changes",
            "checks",
            "sources",
        )
        return f"{capitalize(join_names([str(content) for content in contents if content], None))}."


def _list_guests(groups: Sequence[GuestGroup]) -> Iterator[ImpactCells]:
    """Return the searchable list of many guests, in the order of their groups."""
    return (impact_cells(row)._replace(outcome=group.outcome.title) for group in groups for row in group.rows)


def _causal_links(report: StoryReport, incident: schema.Incident) -> list[CausalLink]:
    """Return the links, with those that would read the same only once."""
    focus = report.doc.guest_story
    shown = (link for link in incident.links if focus is None or {link.cause, link.effect} <= set(focus.findings))
    pairs = ((report.look_up([link.cause, link.effect]), link.why) for link in shown)
    links = [CausalLink(pair[0], pair[1], why) for pair, why in pairs if len(pair) == 2]
    return list({(each.cause.title, each.effect.title, each.why): each for each in links}.values())


class ListedIncident(NamedTuple):
    """The row of an incident. `at_value` is the value of `--at` that makes it lead, if there is one."""

    summary: schema.IncidentSummary
    status: str
    at_value: str


class IncidentKind(NamedTuple):
    """Equal incidents, newest first. `total` includes those that are left to the JSON report."""

    title: str
    total: int
    nodes: str
    ongoing: int
    incidents: list[ListedIncident]


def list_incidents(report: StoryReport) -> list[IncidentKind]:
    """Return the incidents by kind, the most important kind first. The leading one alone needs no list."""
    if report.summaries.keys() <= {report.lead_id}:
        return []
    by_rank = sorted(report.summary.incidents, key=lambda each: each.rank)
    kinds = list(group_by_key((each.kind, each) for each in by_rank).values())
    kinds = [sorted(members, key=lambda each: each.start or each.end or "", reverse=True) for members in kinds]
    # The kinds take turns, so that the repeats of one cannot displace another.
    in_turns = (each.incident for turn in zip_longest(*kinds) for each in turn if each is not None)
    listed = set(list(dict.fromkeys([report.lead_id, *report.pages, *in_turns]))[:MOST_LISTED])
    groups = (_describe_kind(report, members, listed) for members in kinds)
    return [group for group in groups if group.incidents]


def _describe_kind(report: StoryReport, members: Sequence[schema.IncidentSummary], listed: set[str]) -> IncidentKind:
    shown = (each for each in members if each.incident in listed)
    is_one_title = len({each.title for each in members}) == 1
    return IncidentKind(
        title=members[0].title if is_one_title else members[0].kind_title,
        total=len(members),
        nodes="" if is_one_title else join_names(sort_names(node for each in members for node in each.nodes)),
        ongoing=sum(each.status == "ongoing" for each in members),
        incidents=[ListedIncident(each, name_outcome(each.outcome), at_option(each, report)) for each in shown],
    )
