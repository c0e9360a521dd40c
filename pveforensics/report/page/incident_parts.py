"""The incidents in the appendix: the leading one, and as many others in full as the size allows."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.incident_lookup import MOST_IN_FULL
from pveforensics.model import FindingRole, join_names
from pveforensics.model.wording import sort_names
from pveforensics.report.guest_groups import GuestGroup, group_guests
from pveforensics.report.impact_table import ImpactCells, impact_cells
from pveforensics.report.incidents import Card, at_option, share_space, sort_into_kinds
from pveforensics.report.page.background import describe_background, quote_original_summary
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.story.outcome import name_outcome

MOST_LISTED = 300
_MOST_CARDS = 20
_MOST_LINKS = 100
_MOST_GUESTS = 500


class CausalLink(NamedTuple):
    """One finding led to another."""

    cause: schema.Finding
    effect: schema.Finding
    why: str


class IncidentPart:
    """The background and the findings of one incident, or of a report that has none."""

    def __init__(self, report: ToldReport, incident: str, roles: Sequence[FindingRole]) -> None:
        self.id = incident
        self.background = list(describe_background(report, incident))
        self.changes = report.changed_values if incident == report.lead_id else []
        self.original_summary = quote_original_summary(report, incident)
        if incident == report.lead_id:
            impact, self.guest_groups = report.lead_impact, report.guest_groups
            self.impact = _list_guests(self.guest_groups)
        else:
            impact = report.impacts[incident]
            self.guest_groups = group_guests(impact)
            # The limit keeps dozens of other outages from swelling the page.
            self.impact = _list_guests(self.guest_groups)[:_MOST_GUESTS]
        self.guests_left_out = len(impact) - len(self.impact)
        groups = [(role.role, group) for role in roles if (group := report.look_up(role.findings))]
        open_lines = 3 if len(groups) <= 2 else 2
        self.cards = [Card(report, role, group, open_lines) for role, group in groups[:_MOST_CARDS]]
        self.cards_left_out = len(groups[_MOST_CARDS:])
        record = report.incidents.get(incident)
        self.links = _causal_links(report, record)[:_MOST_LINKS] if record else []
        self.has_content = bool(self.background or self.cards or self.original_summary.rows)


def _list_guests(groups: Sequence[GuestGroup]) -> list[ImpactCells]:
    """Return the searchable list of many guests, in the order of their groups."""
    return [impact_cells(row)._replace(outcome=group.outcome.title) for group in groups for row in group.rows]


def _causal_links(report: ToldReport, incident: schema.Incident) -> list[CausalLink]:
    """Return the links, with those that would read the same only once."""
    focus = report.doc.guest_story
    shown = (link for link in incident.links if focus is None or {link.cause, link.effect} <= set(focus.findings))
    pairs = ((report.look_up([link.cause, link.effect]), link.why) for link in shown)
    links = [CausalLink(pair[0], pair[1], why) for pair, why in pairs if len(pair) == 2]
    return list({(each.cause.title, each.effect.title, each.why): each for each in links}.values())


class OtherIncident(NamedTuple):
    """An incident that does not lead the report. Without a `part` it has only its line."""

    summary: schema.IncidentSummary
    status: str
    part: IncidentPart | None
    at_value: str
    """The value of `--at` that makes this incident lead, if there is one."""


class IncidentKind(NamedTuple):
    """Equal incidents, newest first. `total` includes those that are left to the JSON report."""

    title: str
    total: int
    nodes: str
    ongoing: int
    incidents: list[OtherIncident]


def other_incidents(report: ToldReport) -> list[IncidentKind]:
    """Return the other incidents by kind, newest first, with outages and current problems before warnings."""
    kinds = sort_into_kinds(report)
    places = share_space(report, kinds)
    groups = (_group_of_equal_incidents(report, members, places) for members in kinds)
    return [group for group in groups if group.incidents]


def _group_of_equal_incidents(
    report: ToldReport, members: Sequence[schema.IncidentSummary], places: dict[str, int]
) -> IncidentKind:
    """Return one group of equal incidents.

    `places` has the position of each incident on the whole page, which decides whether it is shown in full, shown as
    one line, or only counted.
    """
    listed = []
    for each in members:
        position = places[each.incident]
        part = IncidentPart(report, each.incident, each.roles) if position < MOST_IN_FULL else None
        if position < MOST_LISTED:
            status = name_outcome(each.outcome)
            listed.append(OtherIncident(each, status, part, at_option(each, report)))
    is_one_title = len({each.title for each in members}) == 1
    return IncidentKind(
        title=members[0].title if is_one_title else members[0].kind_title,
        total=len(members),
        nodes="" if is_one_title else join_names(sort_names(node for each in members for node in each.nodes)),
        ongoing=sum(each.status == "ongoing" for each in members),
        incidents=listed,
    )
