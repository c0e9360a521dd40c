"""Finds the lines that show the outcome of an incident: its sign of work, or the state that lasts."""

from collections.abc import Iterator

from pveforensics.history.nodes.last_period import SAME_TIME_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.state_lines import lines_of_row_end, prove_row
from pveforensics.incidents.endings.unconfirmed_jobs import find_good_runs
from pveforensics.incidents.failures import is_orderly_shutdown, last_lines_of, nodes_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Ending, Evidence, OutageRow
from pveforensics.model.outcomes import OutcomeBasis, OutcomeStatus
from pveforensics.timebase import Instant

_LASTING = (OutcomeStatus.ONGOING, OutcomeStatus.STILL_STOPPED)


def lines_of_outcome(index: CaseIndex, incident: AssessedIncident) -> Iterator[Evidence]:
    """Yield the lines, the best first. An outcome that is in doubt or only reported has none."""
    outcome = incident.outcome
    if outcome.status in _LASTING:
        lines = [line for row in _list_rows(incident) if row.ongoing for line in prove_row(index, row)]
        latest = sorted(lines, key=lambda line: index.time_of(line) or Instant(0))[-1:]
        yield from (*lines[:1], *latest, *lines)
        yield from (line for failure in incident.ongoing for line in failure.proof)
    elif outcome.status is OutcomeStatus.LIKELY_WORKING:
        yield from (line for run in find_good_runs(index, incident.view.findings) for line in run.evidence)
    elif outcome.end is not None and outcome.basis is not OutcomeBasis.REPORTED:
        yield from _signs_of_work(index, incident, outcome.end)


def _list_rows(incident: AssessedIncident) -> list[OutageRow]:
    """Return the rows, those of guests first. Requested stops get theirs only after all incidents are ranked."""
    stops = () if is_orderly_shutdown(incident.view.head) else incident.planned_downtimes
    rows = incident.rows or [row for guest in stops for row in guest.total.rows]
    return sorted((row for row in rows if not row.is_reported), key=lambda row: row.kind != "guest")


def _signs_of_work(index: CaseIndex, incident: AssessedIncident, end: Instant) -> Iterator[Evidence]:
    """Yield what worked again at the end of an incident: a guest, a node, or anything else."""
    span = range(end.us - SAME_TIME_US, end.us + SAME_TIME_US + 1)
    for row in _list_rows(incident):
        if row.end_us in span and row.end_bound != "earliest":
            yield from lines_of_row_end(index, row, end)
    for node in nodes_of(incident.view.group):
        yield from index.join_lines_at(node, end)
    # The proof that an outage is over can include the last error before it.
    for line in _proofs_of_recovery(index, incident, span):
        at = index.time_of(line)
        if at and at.us >= span.start and line not in index.signs_of_polls:
            yield line


def _proofs_of_recovery(index: CaseIndex, incident: AssessedIncident, span: range) -> Iterator[Evidence]:
    for outage in incident.outages:
        if outage.worked_again and outage.worked_again.at.us in span:
            yield from outage.worked_again.evidence
    for finding in incident.view.findings:
        if finding.recovered_by and finding.recovered_by.us in span:
            yield from finding.recovery_proof
        if finding.ending is Ending.RECOVERY and finding.end and finding.end.us in span:
            last_lines = index.lines_at(finding.end, last_lines_of([finding]))
            yield from (line for line in last_lines if line not in finding.proof)
