"""Selects what the post-mortem draft adds to the story: the findings and the evidence."""

from collections.abc import Sequence
from functools import cached_property

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import IncidentCategory
from pveforensics.model.wording import guest_label
from pveforensics.report.content import ReportContent
from pveforensics.report.incidents import Card
from pveforensics.report.phrases import time_us

_LINES_PER_FINDING = 3


class Outline:
    """The details of a post-mortem draft. `failure` is the incident of the headline, if it has a cause to explain.

    With --guest, `guest` names that guest.
    """

    def __init__(self, report: ReportContent, timeline: Sequence[schema.StoryStatement]) -> None:
        self._report = report
        self._timeline = timeline
        guest_story = report.doc.guest_story
        self.guest = guest_label(guest_story.guest, guest_story.name) if guest_story else ""
        self.findings = report.look_up(guest_story.findings) if guest_story else report.foreground_findings
        self.failures = [incident for incident in report.summary.incidents if report.is_failure(incident.incident)]
        self.failure = report.lead if report.lead and _needs_explanation(report, report.lead) else None
        self.cards = self._cards_of(self.failure) if self.failure else self._cards_without_failure()
        self.references = {key: f"E{number}" for number, key in enumerate(self._cited_lines(), 1)}

    @cached_property
    def _finding_ids(self) -> set[str]:
        incident = self._report.incidents.get(self._report.lead_id)
        return {key for card in self.cards for key in card.ids}.union(incident.findings if incident else ())

    def _cards_of(self, incident: schema.IncidentSummary) -> list[Card]:
        groups = ((role.role, self._report.look_up(role.findings)) for role in incident.roles)
        return [Card(self._report, role, group, _LINES_PER_FINDING) for role, group in groups if group]

    def _cards_without_failure(self) -> list[Card]:
        """Return the findings that are not part of a failure, grouped by rule."""
        roles = (role for incident in self.failures for role in incident.roles if role.role != "risk")
        in_failures = {key for role in roles for key in role.findings}
        others = (finding for finding in self.findings if finding.id not in in_failures and not finding.accepted)
        groups = group_by_key((finding.rule or finding.id, finding) for finding in others)
        return [Card(self._report, "", group, _LINES_PER_FINDING) for group in groups.values()]

    def _cited_lines(self) -> list[str]:
        """Return the ids of the lines that prove the findings and the rows of the timeline, in order of time."""
        keys = [key for card in self.cards for key in card.lines]
        keys += [key for card in self.cards for equal in card.equals for key in self._report.proof_of(equal)[:1]]
        keys += [key for row in self._timeline for key in row.evidence[:1]]
        lines = self._report.doc.evidence
        known = (key for key in dict.fromkeys(keys) if key in lines)
        return sorted(known, key=lambda key: (_time_order(lines[key].at), lines[key].path, lines[key].line))

    @property
    def omitted_findings(self) -> int:
        """The number of findings that are left to the report."""
        return sum(finding.id not in self._finding_ids and not finding.accepted for finding in self.findings)

    @property
    def first_sign(self) -> schema.StoryRow | None:
        """The first event that shows the failure. The change that caused it is no sign of it."""
        since = (self.failure.milestones.first_sign if self.failure else None) or ""
        events = (row for row in self._report.timelines[self._report.lead_id] if row.at and row.at >= since)
        return next((row for row in events if _is_sign_of_failure(self._report, row)), None)


def _needs_explanation(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether an incident is a failure, or a request with a known origin, such as the stop of a guest."""
    has_known_origin = incident.category == IncidentCategory.PLANNED and bool(incident.cause.finding)
    return report.is_failure(incident.incident) or has_known_origin


def _is_sign_of_failure(report: ReportContent, row: schema.StoryRow) -> bool:
    """Return whether an event shows that something is wrong. Planned work that led to a failure does not."""
    return not any(finding.class_ == "planned_shutdown" for finding in report.look_up([row.finding]))


def _time_order(time: str | None) -> tuple[bool, int]:
    """Return a sort key that puts unknown times last."""
    us = time_us(time)
    return us is None, us or 0
