"""Selects and orders what the post-mortem covers: its incidents, its timeline, the other findings and the evidence."""

from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.grouping import group_by_key
from pveforensics.model import IncidentCategory
from pveforensics.report.cards import Card
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import known_times, time_us
from pveforensics.wording import guest_label

_LINES_PER_FINDING = 5


class Chapter:
    """One incident with its number, its findings, its timeline and its impact."""

    def __init__(self, report: ReportContent, number: int, summary: schema.IncidentSummary) -> None:
        self.number = number
        self.summary = summary
        groups = [(role.role, report.look_up(role.findings)) for role in summary.roles]
        self.cards = [Card(report, role, group, _LINES_PER_FINDING) for role, group in groups if group]
        self.head_card = next((card for card in self.cards if summary.head in card.ids), None)
        self.story = report.stories[summary.incident]
        dated = sorted((row for row in self.story if row.at), key=lambda row: _time_order(row.at))
        self.first_row = next((row for row in dated if _is_sign_of_failure(report, row)), None)
        self.last_row = dated[-1] if dated and dated[-1] is not self.first_row else None
        self.impact = report.impacts[summary.incident]

    @property
    def is_failure(self) -> bool:
        """Whether something failed, as opposed to a risk or planned work."""
        return self.summary.category in (IncidentCategory.OUTAGE, IncidentCategory.WARNING)


class Outline:
    """The incidents in order of time. `lead` is the failure that the headline describes, if there is one.

    With --guest, `guest` names that guest, and only the findings of its story are covered.
    """

    def __init__(self, report: ReportContent) -> None:
        self._report = report
        story = report.doc.guest_story
        self.guest = guest_label(story.guest, story.name) if story else ""
        self.findings = report.look_up(story.findings) if story else report.doc.findings
        incidents = sorted(report.summary.incidents, key=lambda each: _time_order(each.start or each.end))
        self.chapters = [Chapter(report, number, each) for number, each in enumerate(incidents, 1)]
        self.numbers = {each.summary.incident: each.number for each in self.chapters}
        self.has_several = len(self.chapters) > 1
        self.failures = [each for each in self.chapters if each.is_failure]
        self.lead = next((each for each in self.failures if each.summary.incident == report.lead_id), None)
        self.has_outage = any(incident.category == IncidentCategory.OUTAGE for incident in incidents)
        self.story = sorted(report.doc.story, key=lambda row: _time_order(row.at))
        self.loose_story = [row for row in self.story if row.incident not in self.numbers]
        self.other_cards = self._find_other_cards()
        self.needs_dates = self._has_other_days()

    def _has_other_days(self) -> bool:
        """Return whether an event or an incident is from another day than the one in the header."""
        times = known_times(*(row.at for row in self.story), *(each.summary.start for each in self.chapters))
        return any(self._report.clock.date_if_different(us) for us in times)

    @property
    def loose_impact(self) -> list[schema.ImpactRow]:
        """The downtimes outside of any incident, which only a report about one guest has."""
        return [row for row in self._report.doc.impact if row.incident not in self.numbers]

    def _find_other_cards(self) -> list[Card]:
        """Return the findings that are not part of a failure, grouped by rule."""
        placed = {key for chapter in self.failures for card in chapter.cards for key in card.ids}
        others = (each for each in self.findings if each.id not in placed and not each.accepted)
        groups = group_by_key((each.rule or each.id, each) for each in others)
        return [Card(self._report, "", group, _LINES_PER_FINDING) for group in groups.values()]

    def lines(self, keys: Iterable[str]) -> list[schema.Evidence]:
        """Return the lines with these evidence ids, each once."""
        evidence = self._report.doc.evidence
        return [evidence[key] for key in dict.fromkeys(keys) if key in evidence]

    def cited_lines(self, cards: Sequence[Card], story: Sequence[schema.StoryRow]) -> list[schema.Evidence]:
        """Return the lines that prove these findings and the source of each timeline row, in order of time."""
        keys = [key for card in cards for key in card.lines]
        keys += [key for card in cards for each in card.equals for key in self._report.proof_of(each)[:1]]
        keys += [key for row in story for key in row.evidence[:1]]
        return sorted(self.lines(keys), key=lambda line: (_time_order(line.at), line.path, line.line))


def _is_sign_of_failure(report: ReportContent, row: schema.StoryRow) -> bool:
    """Return whether an event shows that something is wrong. Planned work that led to a failure does not."""
    return not any(finding.class_ == "planned_shutdown" for finding in report.look_up([row.finding]))


def _time_order(time: str | None) -> tuple[bool, int]:
    """Return a sort key that puts unknown times last."""
    us = time_us(time)
    return us is None, us or 0
