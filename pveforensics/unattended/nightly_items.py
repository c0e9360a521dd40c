"""The entries of the nightly mail: one for each incident or risk that needs action, unless a boot mail reported it."""

from collections.abc import Iterable, Sequence
from typing import Literal, NamedTuple

from pveforensics.case.schema import Finding
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.pairing import nodes_of, objects_of
from pveforensics.compare.reports import ComparedReport
from pveforensics.model import IncidentCategory
from pveforensics.model.basics import SEVERITY_RANKS, severity_rank
from pveforensics.report.phrases import known_times
from pveforensics.timebase import SECOND
from pveforensics.unattended.boot_state import MailedFinding

NewsKind = Literal["new", "worse", "resolved"]
SAME_MOMENT_US = 60 * SECOND  # Each analysis aligns the clocks again, which can move an event.


class NewsItem(NamedTuple):
    """One problem for the mail. The findings of a resolved one are those of an earlier report.

    If it stands for several problems of one incident, `head` names it, and `related` has one finding for each other.
    """

    kind: NewsKind
    findings: Sequence[Finding]
    remark: str = ""
    head: Finding | None = None
    related: Sequence[Finding] = ()

    @property
    def main(self) -> Finding:
        """The head, or else the most severe finding, and the latest of several."""
        return self.head or max(
            self.findings, key=lambda finding: (severity_rank(finding.criticality), finding.start or "")
        )

    @property
    def rank(self) -> int:
        """The rank of the highest severity."""
        return highest_rank(self.findings)


def highest_rank(findings: Sequence[Finding]) -> int:
    """Return the rank of the highest severity of these findings."""
    return max((severity_rank(finding.criticality) for finding in findings), default=0)


def needs_action(finding: Finding, report: ComparedReport) -> bool:
    """Return False for a past side effect of planned work, and for a minor failure that is proven to be over."""
    if (
        report.is_open(finding)
        or report.is_in_outage(finding)
        or severity_rank(finding.criticality) >= SEVERITY_RANKS["high"]
    ):
        return True
    incident = report.incident_of.get(finding.id)
    if incident and incident.category == IncidentCategory.PLANNED:
        return False
    return not (finding.criticality == "low" and report.has_recovered(finding))


def join_by_incident(items: Iterable[NewsItem], report: ComparedReport) -> list[NewsItem]:
    """Return the items with the new events of each incident, and the state behind them, as one."""
    groups = group_by_key((_shared_incident(item, report), item) for item in items)
    joined = [_join_items(group, report) for incident, group in groups.items() if incident]
    return [*joined, *groups[""]]


def _shared_incident(item: NewsItem, report: ComparedReport) -> str:
    """Return the ID of the incident that stands for an item, or the empty text if it needs its own entry."""
    incident = report.incident_of.get(item.main.id)
    if item.kind != "new" or incident is None:
        return ""
    # A state outlasts its incident, so it shares the entry only as the cause of one that is ongoing.
    is_ongoing_cause = incident.status == "ongoing" and incident.cause.finding == item.main.id
    return incident.incident if item.main.kind != "state" or is_ongoing_cause else ""


def _join_items(items: Sequence[NewsItem], report: ComparedReport) -> NewsItem:
    """Return one item, led by the main failure unless that is over and an equally severe one is ongoing."""

    def urgency(item: NewsItem) -> tuple[bool, int, bool, bool]:
        is_main = report.is_main(item.main)
        is_ongoing = item.main.id in report.ongoing
        return not (is_main or is_ongoing), -item.rank, not is_ongoing, not is_main

    leading, *others = sorted(items, key=urgency)
    findings = [finding for item in items for finding in item.findings]
    return leading._replace(findings=findings, head=leading.main, related=[item.main for item in others])


def record_finding(finding: Finding) -> MailedFinding | None:
    """Return what identifies an event in a later analysis, or None for a state or an event without a time."""
    times_us = known_times(finding.start, finding.end)
    if finding.kind == "state" or not times_us:
        return None
    return MailedFinding(
        rule=finding.rule,
        subject=finding.subject,
        severity=finding.criticality,
        affected=frozenset(nodes_of([finding]) | objects_of([finding])),
        first_us=min(times_us),
        last_us=max(times_us),
    )


def was_mailed(finding: Finding, mailed: Iterable[MailedFinding]) -> bool:
    """Return whether a mail has reported this very event, and it has not since grown in time, severity or reach."""
    current = record_finding(finding)
    return current is not None and any(_covers(record, current) for record in mailed)


def _covers(record: MailedFinding, current: MailedFinding) -> bool:
    is_same_problem = (record.rule, record.subject) == (current.rule, current.subject)
    began_together = abs(current.first_us - record.first_us) <= SAME_MOMENT_US
    has_continued = current.last_us > record.last_us + SAME_MOMENT_US
    is_more_severe = severity_rank(current.severity) > severity_rank(record.severity)
    has_spread = not current.affected <= record.affected
    return is_same_problem and began_together and not (has_continued or is_more_severe or has_spread)
