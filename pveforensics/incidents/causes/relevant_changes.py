"""Lists the relevant changes of a whole case."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Criticality
from pveforensics.model.changes import ChangeRole


def list_relevant_changes(
    index: CaseIndex, incidents: Sequence[AssessedIncident]
) -> Iterator[tuple[str, CandidateChange]]:
    """Yield each change with the ID of its incident, by rank. The causes of risks, which have no record, come last."""
    for incident in sorted(incidents, key=lambda incident: incident.rank):
        yield from ((incident.id, candidate) for candidate in incident.changes)
    assessed = {finding.id for incident in incidents for finding in incident.view.findings}
    risks = {need.finding: need.incident for need in index.case.requirements if need.finding and need.incident}
    for risk in index.look_up(key for key in risks if key not in assessed):
        # A guest that nobody starts needs no repair.
        if risk.criticality not in (Criticality.INFO, Criticality.LOW):
            candidates = index.changes.candidates_for((), [risk])
            yield from ((risks[risk.id], candidate) for candidate in candidates if candidate.role is ChangeRole.CAUSE)
