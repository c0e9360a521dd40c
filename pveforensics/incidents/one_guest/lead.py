"""Chooses the incident or the loose row that leads the report about one guest."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_problem
from pveforensics.incidents.rank import first_ranked
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import AskedPeriod, distance_us, find_incident_in, list_answers
from pveforensics.model import OutageRow


def choose_lead(
    index: CaseIndex, rows: Sequence[OutageRow], incidents: Sequence[AssessedIncident], asked: AskedPeriod | None
) -> AssessedIncident | OutageRow | None:
    """Return the answer to a ticket, or the owner of the most important of the guest's `rows`, or its worst problem."""
    if answers := list_answers(index, incidents):
        return answers[0]
    problems = [incident for incident in incidents if is_problem(incident.view.head)]
    if asked:
        row = _choose_in_period(rows, asked)
        problem = find_incident_in([each for each in problems if asked.is_near(distance_us(each, asked))], asked)
    else:
        row = max(rows, key=lambda row: (_is_still_out(row), not row.planned, row.start_us), default=None)
        problem = first_ranked(problems)
        is_superseded = row and row.planned and problem and problem.has_failed and problem.start_us > row.start_us
        row = None if is_superseded else row
    if row is None:
        return problem
    return next((incident for incident in incidents if incident.id == row.incident), row)


def _is_still_out(row: OutageRow) -> bool:
    return row.ongoing or (row.end is None and row.effect == "down")


def _choose_in_period(rows: Sequence[OutageRow], asked: AskedPeriod) -> OutageRow | None:
    """Return the nearest row. Of those on one day, a lasting failure counts, or else the longest."""
    dated = [row for row in rows if row.start or row.end]

    def distance(row: OutageRow) -> int:
        first_us = row.start_us or row.end_us
        return asked.distance_us(first_us, row.end_us if row.end or row.ongoing else first_us)

    near = (row for row in dated if asked.is_near(distance(row)))
    return min(
        near, key=lambda row: (distance(row), row.planned, not row.ongoing, -(row.duration_s or 0)), default=None
    )


def find_loss_of_node(index: CaseIndex, rows: Sequence[OutageRow], guest: str, home: str) -> OutageRow | None:
    """Return the last outage of a node on which the guest was, if no row covers it. Without a move, that is `home`."""
    record = index.record_of(guest)
    own = [row for row in rows if row.subject == guest]
    for loss in reversed(rows):
        node = record.node_at(loss.start) if loss.start and record.stays else home
        is_covered = any(row.start_us <= loss.end_us and loss.start_us <= row.end_us for row in own)
        if loss.start and loss.subject == f"node:{node}" and not is_covered:
            return loss
    return None
