"""Finds the lines that show which guests lost data, or had it on a failed storage."""

from collections.abc import Iterator, Sequence
from itertools import chain

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.move_lines import lines_of_recoveries
from pveforensics.incidents.circumstances.state_lines import lines_of_result, lines_of_start, select_naming
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AffectedGuest, Evidence, Finding, GuestOutage, Interval
from pveforensics.model.actions import Verb
from pveforensics.model.dependencies import Resource, ResourceKind


def lines_of_exposed_disks(index: CaseIndex, incident: AssessedIncident) -> Iterator[Evidence]:
    """Yield the options that put the disks of guests on a failed storage, for the guests without a known effect."""
    storages = {storage for failure in incident.view.problems for storage in failure.storages}
    dependencies = index.case.history.dependencies
    for row in incident.impact:
        if row.observed in ("on_storage", "on_storage_before"):
            options = (need.evidence for need in dependencies.state_of(dependencies.guest(row.guest)).requirements)
            yield from (line for line in options if line and any(f"{name}:" in line.text for name in storages))


def find_starts_on_current_replica(index: CaseIndex, down: GuestOutage) -> Sequence[Interval]:
    """Return the states which show that a downtime ended with a start from a replica that had all data."""
    return index.series(f"guest:{down.guest}@{down.node_after}", "on_current_replica").starting_at(down.interval.end)


def lines_of_loss(index: CaseIndex, row: AffectedGuest, findings: Sequence[Finding]) -> list[Evidence]:
    """Return the restore, recovery or start by which a guest came back with older data, or the proof of another loss."""
    first_us, last_us = row.total.first.start_us, row.total.last.end_us
    if row.lost_by_restore:
        actions = index.actions.on_resource(Resource(ResourceKind.GUEST, row.guest), first_us, last_us)
        return [line for action in actions if action.verb is Verb.RESTORE for line in lines_of_result(index, action)]
    if row.effect == "data_lost":
        return lines_of(each for each in findings if each.impact.effect == "data_lost" and row.guest in each.guests)
    if row.end is None or not (row.lost_by_failover or row.data_age_s):
        return []
    recoveries = lines_of_recoveries(index, row.guest, first_us, last_us)[-1:]
    starts = [*lines_of_start(index, row.guest, row.end), *reversed(select_naming(row.guest, row.evidence))]
    downs = index.downtimes_of(row.guest).touching(first_us, last_us)
    ages = (
        index.series(f"guest:{row.guest}@{down.node_after}", "restored").starting_at(down.down_to) for down in downs
    )
    # An age cites the two lines of its job, the last sync and the loss of the node.
    return [*recoveries, *starts[:1], *(line for age in chain(*ages) for line in age.evidence[:4])]
