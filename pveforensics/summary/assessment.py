"""Works out each fact about an incident once, for the headline, the overview and the list of incidents."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time
from pveforensics.incidents.impact_level import rate_impact
from pveforensics.incidents.impact_rows import find_impact
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.milestones import find_milestones
from pveforensics.incidents.outages import chart_label, is_outage
from pveforensics.incidents.root_cause import explain, find_node_loss, find_root
from pveforensics.incidents.status import status_of_incident
from pveforensics.model import ImpactRow, IncidentSummary, Status
from pveforensics.summary.incident_summary import summarize_impact, summarize_incident
from pveforensics.summary.narrative import write_narrative
from pveforensics.summary.story import write_story


class IncidentAssessment:
    """Everything that is worked out about one incident."""

    def __init__(
        self,
        index: CaseIndex,
        view: IncidentView,
        status: Status | None = None,
        impact: Sequence[ImpactRow] | None = None,
    ) -> None:
        """`status` and `impact` are worked out unless they are already known."""
        self.view = view
        self.explanation = explain(index, view)
        self.root = find_root(view)
        self.impact = find_impact(index, view) if impact is None else impact
        self.status = status or status_of_incident(index, view, self.impact)
        self.rating = rate_impact(index, view.findings, self.impact, self.status)
        self.is_outage = is_outage(view, self.impact)
        self.at = (
            min(filter(None, map(failure_time, find_node_loss(view) or view.group)), default=view.start) or view.end
        )
        milestones = list(find_milestones(index, view))
        self.story = write_story(index, view, self.root, milestones)
        self.narrative = write_narrative(index, view, self.root, self.explanation, self.impact, milestones)

    def summarize(self, index: CaseIndex) -> IncidentSummary:
        """Return the incident as the first screen lists it."""
        impact = summarize_impact(index, self.view, self.impact, self.rating)
        return self.extend(index, summarize_incident(index, self.view, self.root, self.status, impact))

    def extend(self, index: CaseIndex, summary: IncidentSummary) -> IncidentSummary:
        """Return the summary of this incident with its impact level, its label in the chart and its narrative."""
        return replace(
            summary,
            impact_level=self.rating.level,
            impact_reason=self.rating.reason,
            chart_label=chart_label(index, self.view, self.impact, self.status),
            narrative=self.narrative,
        )
