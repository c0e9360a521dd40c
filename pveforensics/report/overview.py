"""The overview of several outages, as the report lists it."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import time_us

MOST_DATES = 4


class ListedOutage(NamedTuple):
    """A row of the overview with its incidents, the newest first."""

    row: schema.OverviewRow
    incidents: Sequence[schema.IncidentSummary]
    is_newest: bool

    @property
    def is_ongoing(self) -> bool:
        """Whether the failure persists at the end of the logs."""
        return self.row.status == "ongoing"


def listed_outages(report: ReportContent) -> list[ListedOutage]:
    """Return the rows of the overview, unless the leading incident is all that they have."""
    overview = report.summary.overview
    outages = [
        ListedOutage(row, incidents, overview.newest in row.incidents)
        for row in overview.rows
        if (incidents := _look_up(report, row.incidents))
    ]
    has_others = any(list(outage.row.incidents) != [report.lead_id] for outage in outages)
    return outages if has_others else []


def _look_up(report: ReportContent, ids: Sequence[str]) -> list[schema.IncidentSummary]:
    return [report.summaries[key] for key in ids if key in report.summaries]


def warnings_by_kind(report: ReportContent) -> list[list[schema.IncidentSummary]]:
    """Return the warnings without downtime in groups of one kind, the largest first. Each begins with its newest."""
    warnings = _look_up(report, report.summary.overview.warnings)
    warnings.sort(key=lambda warning: warning.start or "", reverse=True)
    return sorted(group_by_key((warning.kind, warning) for warning in warnings).values(), key=len, reverse=True)


def when_words(clock: ReportClock, incident: schema.IncidentSummary) -> str:
    """Return `8 Sep 22:31`. The date is always given, because an overview spans several days."""
    start, end = time_us(incident.start), time_us(incident.end)
    if start is not None:
        return f"{clock.date(start)} {clock.time(start)}{clock.zone_if_different(start)}"
    return "time unknown" if end is None else f"before {clock.date(end)} {clock.time(end)}"
