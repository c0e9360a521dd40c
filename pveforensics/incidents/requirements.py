"""Lists the unmet requirements that the trackers found, each with the finding that reports it."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Case, Evidence, Finding, Interval, RequirementRow


def add_requirements(case: Case) -> Case:
    """Return the case with a row for each open state that says what a `user` `needs`."""
    states = [state for state in case.history.intervals if state.fields.get("needs") and state.end is None]
    if not states:
        return case
    by_line = group_by_key((line, finding) for finding in case.findings for line in finding.evidence)
    incidents = {key: incident.id for incident in case.incidents for key in incident.findings}
    matches = ((match.first, finding) for finding in case.findings for match in finding.facts)
    made_from = {(first.fields.get("user"), first.fields.get("needs")): finding.id for first, finding in matches}
    rows = []
    for state in states:
        finding = made_from.get((state.fields["user"], state.fields["needs"])) or _find_report(state, by_line)
        rows.append(replace(_read_state(state), finding=finding, incident=incidents.get(finding or "")))
    return replace(case, requirements=tuple(dict.fromkeys(rows)))


def _read_state(state: Interval) -> RequirementRow:
    user = state.fields["user"]
    needs = state.fields["needs"]
    return RequirementRow(
        user=user,
        needs=needs,
        purpose=state.fields["purpose"],
        chain=tuple(state.fields.get("chain", "").splitlines()) or (user, needs),
        defect=state.fields.get("defect", ""),
        expected=state.fields.get("expected", ""),
        actual=state.fields.get("actual", ""),
        basis=state.fields.get("basis") or "shown",
        evidence=state.evidence,
    )


def _find_report(state: Interval, by_line: Mapping[Evidence, Sequence[Finding]]) -> str | None:
    """Return the id of the finding that cites the most lines of a state."""
    citing = group_by_key((finding.id, line) for line in state.evidence for finding in by_line.get(line, ()))
    return max(citing, key=lambda key: len(citing[key]), default=None)
