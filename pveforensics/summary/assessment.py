"""Works out each fact about an incident once, for the headline, the overview and the list of incidents."""

from msgspec.structs import replace

from pveforensics.model import (
    IncidentSummary,
    Status,
)
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.failures import failure_time
from pveforensics.summary.impact import find_impact
from pveforensics.summary.impact_level import rate_impact
from pveforensics.summary.incident_summary import summarize_incident
from pveforensics.summary.incident_view import (
    IncidentView,
)
from pveforensics.summary.narrative import write_narrative
from pveforensics.summary.outages import chart_label, is_outage
from pveforensics.summary.root_cause import explain, find_root
from pveforensics.summary.status import status_of_incident
from pveforensics.summary.story import write_story


class IncidentAssessment:
    """Everything that is worked out about one incident."""

    def __init__(self, index: CaseIndex, view: IncidentView, status: Status | None = None) -> None:
        self.view = view
        self.explanation = explain(index, view)
        self.root = find_root(view)
        self.impact = find_impact(index, view)
        self.status = status or status_of_incident(index, view, self.impact)
        self.rating = rate_impact(index, view.findings, self.impact, self.status)
        self.is_outage = is_outage(view, self.impact)
        self.at = min(filter(None, map(failure_time, view.group)), default=view.start) or view.end
        self.story = write_story(index, view, self.root)
        self.narrative = write_narrative(index, view, self.root, self.explanation, self.impact)

    def summarize(self, index: CaseIndex) -> IncidentSummary:
        """Return the incident as the first screen lists it."""
        summary = summarize_incident(index, self.view, self.root, self.status, self.impact)
        return replace(
            summary,
            impact_level=self.rating.level,
            impact_reason=self.rating.reason,
            chart_label=chart_label(index, self.view, self.impact, self.status),
            narrative=self.narrative,
        )
