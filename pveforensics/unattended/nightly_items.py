"""The entries of the nightly mail: one for each incident or risk that needs action."""

from collections.abc import Iterable, Sequence
from typing import Literal, NamedTuple

from pveforensics.case.schema import Finding
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.reports import ComparedReport
from pveforensics.model import IncidentCategory
from pveforensics.model.basics import SEVERITY_RANKS, severity_rank

NewsKind = Literal["new", "worse", "resolved"]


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
    is_open = finding.kind == "state" or finding.id in report.ongoing
    if is_open or report.is_in_outage(finding) or severity_rank(finding.criticality) >= SEVERITY_RANKS["high"]:
        return True
    incident = report.incident_of.get(finding.id)
    if incident and incident.category == IncidentCategory.PLANNED:
        return False
    return not (finding.criticality == "low" and report.has_recovered(finding))


def join_by_incident(items: Iterable[NewsItem], report: ComparedReport) -> list[NewsItem]:
    """Return the items with the new events of each incident as one."""
    groups = group_by_key((_shared_incident(item, report), item) for item in items)
    joined = [_join_items(group, report) for incident, group in groups.items() if incident]
    return [*joined, *groups[""]]


def _shared_incident(item: NewsItem, report: ComparedReport) -> str:
    """Return the ID of the incident that stands for an item. A state outlasts its incident, so it has none."""
    if item.kind != "new" or item.main.kind == "state":
        return ""
    incident = report.incident_of.get(item.main.id)
    return incident.incident if incident else ""


def _join_items(items: Sequence[NewsItem], report: ComparedReport) -> NewsItem:
    """Return one item, led by the main failure unless that is over and an equally severe one is ongoing."""

    def urgency(item: NewsItem) -> tuple[bool, int, bool, bool]:
        is_main = report.is_main(item.main)
        is_ongoing = item.main.id in report.ongoing
        return not (is_main or is_ongoing), -item.rank, not is_ongoing, not is_main

    leading, *others = sorted(items, key=urgency)
    findings = [finding for item in items for finding in item.findings]
    return leading._replace(findings=findings, head=leading.main, related=[item.main for item in others])
