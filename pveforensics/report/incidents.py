"""The incidents on the page with their findings: the leading one, and as many others in full as the size allows."""

from collections.abc import Sequence
from itertools import zip_longest
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.incident_lookup import MOST_IN_FULL, listed_incidents
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.causes.certainty import is_claimed
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.incidents.failures import confidence_word
from pveforensics.model import CONFIRMED, FindingRole, join_names
from pveforensics.model.wording import sort_names
from pveforensics.report.content import ReportContent, paragraph_of_leads, paragraphs_of
from pveforensics.report.guest_groups import GuestGroup, group_guests
from pveforensics.report.impact_table import ImpactCells, impact_cells
from pveforensics.report.labels import CLASSES, ROLES, label_of, status_of_incident
from pveforensics.report.next_incidents import NextIncidents
from pveforensics.report.phrases import time_us
from pveforensics.report.rerun_commands import option_time
from pveforensics.report.response import with_notes
from pveforensics.timebase import SECOND, rfc3339

MOST_LISTED = 300
_MOST_CARDS = 20
_MOST_ROWS = 100
_MOST_GUESTS = 500
_MOST_EQUALS = 12
_MOST_LINES = 12


class CausalLink(NamedTuple):
    """One finding led to another."""

    cause: schema.Finding
    effect: schema.Finding
    why: str


class IncidentPart:
    """The timeline, impact and findings of one incident, or of a report that has none."""

    def __init__(self, report: ReportContent, incident: str, roles: Sequence[FindingRole]) -> None:
        timeline = report.timelines[incident]
        summary = report.summaries.get(incident)
        self.paragraphs = paragraphs_of(summary.narrative if summary else (), report.clock)
        self.paragraphs += paragraph_of_leads(summary, report.clock)
        self.paragraphs = report.with_statements(self.paragraphs, incident)
        self.key_rows = [row for row in timeline if row.key]
        if incident == report.lead_id:
            impact, self.guest_groups = report.lead_impact, report.guest_groups
            self.impact = _list_guests(self.guest_groups)
        else:
            impact = report.impacts[incident]
            self.guest_groups = group_guests(impact)
            # The limit keeps dozens of other outages from swelling the page.
            self.impact = _list_guests(self.guest_groups)[:_MOST_GUESTS]
        self.rows = _listed_rows(_without_restarts(timeline, impact) if self.guest_groups else timeline)
        self.rows_left_out = len(timeline) - len(self.rows)
        self.rows = with_notes(self.rows, _notes_of(report, incident))
        self.needs_caption = _needs_caption(report, impact, has_story=bool(self.paragraphs))
        self.table = report.unavailable(incident)
        self.guests_left_out = len(impact) - len(self.impact)
        groups = [(role.role, group) for role in roles if (group := report.look_up(role.findings))]
        open_lines = 3 if len(groups) <= 2 else 2
        self.cards = [Card(report, role, group, open_lines) for role, group in groups[:_MOST_CARDS]]
        self.cards_left_out = len(groups[_MOST_CARDS:])
        record = report.incidents.get(incident)
        # The page of a stored report keeps the title that its release showed. That title is not about one guest.
        shows_title = report.doc.repairs is None and report.doc.guest_story is None
        self.chain_title = record.title if record and shows_title else ""
        self.links = _causal_links(report, record)[:_MOST_ROWS] if record else []


def _notes_of(report: ReportContent, incident: str) -> list[schema.Annotation]:
    """Return the notes for the timeline of an incident. The leading one has all of them."""
    return [note for note in report.doc.annotations if incident in (note.incident, report.lead_id)]


def _list_guests(groups: Sequence[GuestGroup]) -> list[ImpactCells]:
    """Return the searchable list of many guests, in the order of their groups."""
    return [impact_cells(row)._replace(outcome=group.outcome.title) for group in groups for row in group.rows]


def _needs_caption(report: ReportContent, impact: Sequence[schema.ImpactRow], *, has_story: bool) -> bool:
    """Return whether the caption of the impact table adds to the story and the rows. For one guest, it has the total."""
    has_known_effect = any(row.effect != "unknown" for row in impact)
    return not (has_story and has_known_effect) or report.doc.guest_story is not None


def _without_restarts(timeline: Sequence[schema.StoryRow], impact: Sequence[schema.ImpactRow]) -> list[schema.StoryRow]:
    """Return a timeline without the minor rows that only repeat an end time from the list of guests."""
    restarts = {(row.guest, row.end) for row in impact}
    return [row for row in timeline if row.key or restarts.isdisjoint((guest, row.at) for guest in row.guests)]


def _listed_rows(timeline: Sequence[schema.StoryRow]) -> list[schema.StoryRow]:
    """Return the first rows of a timeline, and the key rows after them."""
    return [row for position, row in enumerate(timeline) if row.key or position < _MOST_ROWS]


def _causal_links(report: ReportContent, incident: schema.Incident) -> list[CausalLink]:
    """Return the links, with those that would read the same only once."""
    focus = report.doc.guest_story
    shown = (link for link in incident.links if focus is None or {link.cause, link.effect} <= set(focus.findings))
    pairs = ((report.look_up([link.cause, link.effect]), link.why) for link in shown)
    links = [CausalLink(pair[0], pair[1], why) for pair, why in pairs if len(pair) == 2]
    return list({(each.cause.title, each.effect.title, each.why): each for each in links}.values())


def at_option(incident: schema.IncidentSummary, report: ReportContent) -> str:
    """Return the value of `--at` that makes an incident lead, or nothing if no time does."""
    us = report.own_times.get(incident.incident)
    if us is None:
        return ""
    return rfc3339(us) if us % SECOND else option_time(us)


class OtherIncident(NamedTuple):
    """An incident that does not lead the report. Without a `part` it has only its line."""

    summary: schema.IncidentSummary
    status: str
    part: IncidentPart | None
    at_value: str
    """The value of `--at` that makes this incident lead, if there is one."""

    @property
    def cause(self) -> str:
        """The cause for display. It is brief if a narrative follows, which has the details."""
        cause = self.summary.cause
        if not cause.text or not self.summary.narrative:
            return cause.text
        return cause.brief or "Unknown."


class IncidentKind(NamedTuple):
    """Equal incidents, newest first. `total` includes those that are left to the JSON report."""

    title: str
    total: int
    nodes: str
    ongoing: int
    incidents: list[OtherIncident]


def other_incidents(report: ReportContent) -> list[IncidentKind]:
    """Return the other incidents by kind, newest first, with outages and current problems before warnings."""
    kinds = _sort_into_kinds(report)
    places = _share_space(report, kinds)
    groups = (_group_of_equal_incidents(report, members, places) for members in kinds)
    return [group for group in groups if group.incidents]


def incidents_in_full(report: ReportContent) -> list[str]:
    """Return the other incidents for which the page has room to tell their stories."""
    return list(_share_space(report, _sort_into_kinds(report)))[:MOST_IN_FULL]


def _sort_into_kinds(report: ReportContent) -> list[Sequence[schema.IncidentSummary]]:
    others = [each for each in report.summary.incidents if each.incident != report.lead_id]
    others.sort(key=lambda each: each.start or each.end or "", reverse=True)
    listed = set(listed_incidents(report.summary))
    others.sort(key=lambda incident: incident.incident not in listed)
    return list(group_by_key(((each.kind, each.incident in listed), each) for each in others).values())


def _share_space(report: ReportContent, kinds: Sequence[Sequence[schema.IncidentSummary]]) -> dict[str, int]:
    """Return each incident's position in the queue for space.

    The next incidents come first, then each row of the overview, each kind, and the other outages and problems.
    After them, the kinds take turns.
    """
    listed = listed_incidents(report.summary)
    upcoming = (key for key in NextIncidents(report).ids if key in report.summaries and key != report.lead_id)
    newest_of_rows = {key for row in report.summary.overview.rows for key in row.incidents[:1]}
    rows_by_rank = (key for key in listed if key in newest_of_rows)
    newest_of_kinds = (members[0].incident for members in kinds)
    in_turns = (incident.incident for turn in zip_longest(*kinds) for incident in turn if incident is not None)
    ordered = dict.fromkeys([*upcoming, *rows_by_rank, *newest_of_kinds, *listed, *in_turns])
    return {key: position for position, key in enumerate(ordered)}


def _group_of_equal_incidents(
    report: ReportContent, members: Sequence[schema.IncidentSummary], places: dict[str, int]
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
            listed.append(OtherIncident(each, status_of_incident(each), part, at_option(each, report)))
    is_one_title = len({each.title for each in members}) == 1
    return IncidentKind(
        title=members[0].title if is_one_title else members[0].kind_title,
        total=len(members),
        nodes="" if is_one_title else join_names(sort_names(node for each in members for node in each.nodes)),
        ongoing=sum(each.status == "ongoing" for each in members),
        incidents=listed,
    )


class WeighedCause(NamedTuple):
    """A cause that is at least possible, with the reasons for and against it."""

    name: str
    confidence: str
    reasons_for: list[schema.Reason]
    reasons_against: list[schema.Reason]
    decided_by: str


class Card:
    """A finding that also represents similar ones. `open_lines` of its log lines are shown without expanding it."""

    def __init__(self, report: ReportContent, role: str, group: Sequence[schema.Finding], open_lines: int) -> None:
        self.finding, *equals = group
        self.ids = [each.id for each in group]
        self.equals = equals[:_MOST_EQUALS]
        self.equals_left_out = len(equals) - len(self.equals)
        self.equal_nodes = join_names(sort_names({node for each in equals for node in each.nodes} - {UNKNOWN_NODE}))
        self.role = label_of(ROLES, role) if role else label_of(CLASSES, self.finding.class_)
        self.ongoing = report.ongoing.intersection(self.ids)
        repairs = {repair.anchor: repair for key in self.ids for repair in report.repairs_by_finding.get(key, ())}
        self.repairs = list(repairs.values())[:_MOST_EQUALS]
        self.near = time_us(self.finding.start)
        self.confidence = confidence_word(self.finding.confidence)
        proof = report.proof_of(self.finding)
        self.lines = proof[:open_lines]
        cited = [*proof, *(key for each in self.equals for key in report.proof_of(each)[:1]), *self.finding.evidence]
        others = [key for key in dict.fromkeys(cited) if key in report.doc.evidence and key not in self.lines]
        self.folded_lines = others[:_MOST_LINES]

    @property
    def causes(self) -> list[WeighedCause]:
        """Return the causes that are at least possible and do not just restate the finding."""
        class_ = self.finding.class_
        return [_weigh(each) for each in self.finding.causes if is_claimed(each.cause, each.confidence, class_)]

    @property
    def manual(self) -> str:
        """Return the URL of the finding's section in the manual. Only HTTPS URLs are linked."""
        return self.finding.manual if self.finding.manual.startswith("https://") else ""


def _weigh(cause: schema.Cause) -> WeighedCause:
    """Return a cause for display, with its reasons divided into those for it and those against it."""
    # Circumstances that speak against a cause no longer matter once a line states it.
    against = [each for each in cause.reasons if each.weight < 0 and cause.confidence < CONFIRMED]
    return WeighedCause(
        name=cause_name(cause.cause),
        confidence=confidence_word(cause.confidence).capitalize(),
        reasons_for=[each for each in cause.reasons if each.weight > 0],
        reasons_against=against,
        decided_by=cause.decided_by,
    )
