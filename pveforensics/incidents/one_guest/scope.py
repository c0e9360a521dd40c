"""Narrows a case and its incidents to what concerns one guest."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.endings.outcome import Recovery, date_return, decide_outcome
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.impact_level import rate_impact
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.status import find_end_evidence
from pveforensics.incidents.totals import sum_rows
from pveforensics.model import (
    Case,
    Finding,
    GuestState,
    NodeState,
    OutageRow,
)


def with_state_of_guest(case: Case, guest: str, home: str) -> Case:
    """Return the case with the final state and the changes that concern its guest, so that no other sets the status."""
    findings = case.counted_findings
    related = {home}.union(*(failure.nodes for failure in filter(is_failure, findings)))
    nodes = case.at_end.nodes
    if case.at_end.ongoing or any(node.state is not NodeState.ONLINE for node in nodes):
        nodes = tuple(node for node in nodes if node.name in related)
    at_end = replace(case.at_end, nodes=nodes, ongoing=_ongoing_for_guest(case))
    changes = tuple(change for change in case.history.changes if change.guest in ("", guest))
    backups = tuple(backup for backup in case.history.guest_backups if backup.guest == guest)
    return replace(case, at_end=at_end, history=replace(case.history, changes=changes, guest_backups=backups))


def _ongoing_for_guest(case: Case) -> tuple[str, ...]:
    """Return the ongoing failures of the guest, without an event that lasts only because another guest is down."""
    (state,) = case.at_end.guests
    unavailable = {node.name for node in case.at_end.nodes if node.is_unavailable}
    lasting = set()
    for finding in case.counted_findings:
        is_over = finding.logged_end is not None and unavailable.isdisjoint(finding.nodes)
        if not is_over or state.state is GuestState.DOWN:
            lasting.add(finding.id)
    return tuple(key for key in case.at_end.ongoing if key in lasting)


def select_incidents(scope: CaseIndex, incidents: Sequence[AssessedIncident], guest: str) -> Iterator[AssessedIncident]:
    """Yield the incidents of a guest without the other guests. Each keeps its main failure, cause and rank."""
    of_guest = {finding.id for finding in scope.case.counted_findings}
    for incident in incidents:
        rows = [row for row in incident.impact if row.guest == guest]
        problems = [problem for problem in incident.view.problems if problem.id in of_guest]
        if incident.tickets and not rows and (problems or incident.answers_ticket_about(guest)):
            # Its status and its rating rest on the ticket, and not on what happened to other guests.
            yield replace(incident, rows=_without_other_guests(incident.rows, guest), impact=())
        elif rows or problems:
            yield _restrict_incident(scope, incident, guest, problems, of_guest)


def _restrict_incident(
    scope: CaseIndex, incident: AssessedIncident, guest: str, problems: Sequence[Finding], of_guest: set[str]
) -> AssessedIncident:
    """Return an incident with the status and the rating that follow from the rows and the `problems` of one guest."""
    rows = [row for row in incident.impact if row.guest == guest]
    own = _without_other_guests(incident.rows, guest)
    # If the guest was out, only its own return counts.
    back = date_return([row for row in own if row.kind == "guest"], None)
    evidence = find_end_evidence(scope, incident.view, rows, own, None if back else incident.totals.end)
    if back:
        evidence = evidence._replace(recovery=Recovery(back))
    evidence = evidence._replace(has_later_ticket=incident.late_ticket is not None)
    status, outcome, _ = decide_outcome(evidence, incident.category, incident.view.head, own)
    return replace(
        incident,
        rows=own,
        totals=incident.totals._replace(guests=sum_rows(own).guests),
        guests=tuple(outage for outage in incident.guests if outage.guest == guest),
        impact=rows,
        status=status,
        outcome=outcome,
        rating=rate_impact(scope, problems, rows, status),
        ongoing=[failure for failure in incident.ongoing if failure.id in of_guest],
        milestones=[milestone for milestone in incident.milestones if milestone.guest in ("", guest)],
    )


def _without_other_guests(rows: Sequence[OutageRow], guest: str) -> list[OutageRow]:
    return [row for row in rows if row.kind != "guest" or row.subject == guest]
