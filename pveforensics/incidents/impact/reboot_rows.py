"""A reboot among the steps of an incident took guests down, even if it is planned work with an entry of its own."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.outage_rows import OutageTable
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding
from pveforensics.model.actions import Verb
from pveforensics.timebase import MINUTE, Instant


def mark_rows_of_steps(index: CaseIndex, table: OutageTable, incidents: Sequence[AssessedIncident]) -> OutageTable:
    """Return the table in which the rows of each reboot name the other incidents that list it as a step."""
    stops = group_by_key((key, down) for down in index.case.guest_outages for key in down.ended_by[:1])
    returns: list[tuple[tuple[str, Instant | None], str]] = []
    for incident in incidents:
        for reboot in _reboots_among_steps(index, incident):
            returns.append(((f"node:{reboot.nodes[0]}", reboot.end), incident.id))
            returns += (((down.guest, down.down_to), incident.id) for down in stops[reboot.id])
    listed_in = group_by_key(returns)
    rows = []
    for row in table.rows:
        others = [key for key in listed_in.get((row.subject, row.end), ()) if key != row.incident]
        rows.append(replace(row, step_of=tuple(dict.fromkeys(others))) if others and row.planned else row)
    return table.with_rows(rows)


def _reboots_among_steps(index: CaseIndex, incident: AssessedIncident) -> Iterator[Finding]:
    if incident.response is None or incident.long_standing:
        return
    actions = (step.action for step in incident.response.steps)
    for action in (action for action in actions if action.verb is Verb.REBOOT and not action.guest):
        near = index.dated_findings.around(action.at, MINUTE)
        yield from (stop for stop in near if stop.class_ == "planned_shutdown" and action.node in stop.nodes)
