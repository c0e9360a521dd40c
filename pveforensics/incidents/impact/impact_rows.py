"""What the findings of an incident did to each guest, apart from its logged stops."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.downtime import complete_row, row_of_stop, with_newer_data
from pveforensics.incidents.impact.exposed_guests import rows_of_exposed_guests
from pveforensics.incidents.impact.guests_at_end import SPARE_RUNNING_GUESTS, find_state_of_guest
from pveforensics.incidents.impact.impairments import IMPAIRMENTS, find_impairments, row_of_report
from pveforensics.incidents.impact.reported_effects import row_of_findings
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import (
    FailureHarm,
    Finding,
    GuestOutage,
    GuestState,
    Interval,
    OutageRow,
)
from pveforensics.model.outages import Aspect
from pveforensics.model.wording import sort_names


class StatedEffect(NamedTuple):
    """`periods` are the rows that a guest has besides its logged stops. `row` has the worst effect if none of those does."""

    row: OutageRow | None
    periods: Sequence[OutageRow]


def find_effects(index: CaseIndex, view: IncidentView) -> dict[str, StatedEffect]:
    """Return the effects of one incident by guest. A guest's own downtime says more than a finding about it."""
    stops = group_by_key((stop.guest, stop) for stop in index.outages_in(view.incident.id))
    concerning = _failures_by_guest(index, view)
    exposed = rows_of_exposed_guests(index, view)
    effects = {}
    for guest in sort_names([*stops, *concerning, *exposed]):
        failures = concerning.get(guest, [])
        periods = find_impairments(index, view.incident.id, guest, failures)
        row = _row_of_second_instance(index, view, guest, failures)
        if row is None and any(map(_is_unplanned_downtime, stops[guest])):
            effects[guest] = StatedEffect(None, [complete_row(index, period) for period in periods])
            continue
        row = row or _row_of_named_guest(index, view, guest, stops[guest], failures, periods) or exposed.get(guest)
        if row is None or not row.evidence:
            continue
        if row.effect == "unknown":
            row = _with_observations(index, row, failures, is_exposed=guest in exposed)
        if not _is_among(row, periods) and adds_to_stops(index, row):
            periods.append(row)
        effects[guest] = StatedEffect(complete_row(index, row), [complete_row(index, period) for period in periods])
    return effects


def _is_unplanned_downtime(stop: GuestOutage) -> bool:
    return not stop.planned and not stop.kept_running


def _with_observations(index: CaseIndex, row: OutageRow, failures: Sequence[Finding], *, is_exposed: bool) -> OutageRow:
    """Return the row of an unknown effect with what is known. `is_exposed` means that the node of its guest failed."""
    observed = _observe(index, row.subject, failures, is_spared=not is_exposed and are_operations(failures))
    return row.with_facts(observed=observed, undecided=is_exposed and _may_still_be_down(index, row.subject))


def _failures_by_guest(index: CaseIndex, view: IncidentView) -> dict[str, list[Finding]]:
    """Return the failures that name each guest, or that account for an observed outage of it."""
    failures = list(filter(is_failure, view.findings))
    naming = ((guest, failure) for failure in failures for guest in failure.guests)
    pairs = {
        (guest, failure.id): (guest, failure) for guest, failure in (*naming, *index.guest_reports.guests_of(failures))
    }
    return group_by_key(pairs.values())


def _is_among(row: OutageRow, impairments: Sequence[OutageRow]) -> bool:
    """Return whether the dated periods have the effect of a row. Collected state can show a later one without a date."""
    has_later_state = row.ongoing and not any(period.ongoing for period in impairments)
    return bool(impairments) and row.effect in (*IMPAIRMENTS, impairments[-1].effect) and not has_later_state


def adds_to_stops(index: CaseIndex, row: OutageRow) -> bool:
    """Return whether a row says more than the logged stops of its guest, as that of a hang does."""
    stops = index.outages_of(row.subject)
    covered = {stop.incident for stop in stops if not stop.planned or stop.down_to is None}
    obstructing = (index.incident_of(key) for stop in stops for key in stop.obstacles)
    covered.update(incident.id for incident in obstructing if incident)
    return row.incident not in covered or row.effect not in ("down", "unknown")


def _may_still_be_down(index: CaseIndex, guest: str) -> bool:
    """Return whether nothing shows that a guest has run since the failure of its node."""
    is_off_or_unknown = find_state_of_guest(index, guest).state in (GuestState.STOPPED, GuestState.UNKNOWN)
    return is_off_or_unknown and index.record_of(guest).last_change is None


def _row_of_named_guest(
    index: CaseIndex,
    view: IncidentView,
    guest: str,
    stops: Sequence[GuestOutage],
    failures: Sequence[Finding],
    impairments: Sequence[OutageRow],
) -> OutageRow | None:
    """Return the row of a guest without an unplanned stop, unless the failures that name it left it alone.

    If they state no effect, it comes from the log of a failed task, from the loss of a disk, or else from a requested
    stop during the incident after which the guest was not started again.
    """
    if all(_was_off_during(index, guest, failure) for failure in failures):
        return None
    row = row_of_findings(index, view.incident.id, guest, failures)
    if (impairments and row.effect == "unknown") or _is_among(row, impairments):
        return impairments[-1]
    if row.effect == "data_lost":
        return _with_age_of_replica(row, failures)
    if row.effect == "unknown":
        row = _with_downtime_in_task(index, row, failures)
    if row.effect != "unknown":
        return row
    if losses := index.guest_reports.disk_losses(guest, failures):
        return row_of_report(index, view.incident.id, losses[0])
    # Nobody is known to miss such a guest, so the incident does not keep it down.
    left_stopped = (replace(row_of_stop(index, stop), ongoing=False) for stop in stops if stop.down_to is None)
    return next(left_stopped, row)


def are_operations(findings: Sequence[Finding]) -> bool:
    """Return whether nothing but tasks and jobs failed."""
    return all(map(_is_operation, filter(is_failure, findings)))


def _is_operation(failure: Finding) -> bool:
    concerns_only_replica = failure.class_ == "replication_divergence" and failure.impact.effect == "unknown"
    is_job = failure.rule == "migration-fails" or failure.class_ in SPARE_RUNNING_GUESTS
    return concerns_only_replica or is_job or failure.traits.harm is FailureHarm.COPIES_ONLY


def _was_off_during(index: CaseIndex, guest: str, failure: Finding) -> bool:
    """Return whether a failure of a storage can only have stalled a guest, which was not running at that time."""
    is_below_disk = failure.class_ == "storage_failure" or failure.is_about("disk")
    is_stall = is_below_disk and failure.impact.effect not in ("down", "data_lost")
    last = failure.end or index.end
    if not is_stall or failure.traits.harm is FailureHarm.COPIES_ONLY or failure.start is None or last is None:
        return False
    record = index.record_of(guest)
    is_same_downtime = record.downtime_at(failure.start) is record.downtime_at(last)
    return is_same_downtime and all(record.was_running_at(edge) is False for edge in (failure.start, last))


def _observe(index: CaseIndex, guest: str, failures: Sequence[Finding], *, is_spared: bool) -> str:
    """Return what is known about a guest on which the failures that name it state no effect."""
    if any(f"running:{guest}" in failure.needs_working for failure in failures):
        return "not_started"
    if find_state_of_guest(index, guest).state is GuestState.STOPPED:
        return "stopped"
    if any(failure.breaks(Aspect.GUEST_SERVICE) for failure in failures):
        return "service_down"
    if is_spared:
        return "spared"
    for failure in failures:
        used = index.case.history.storages_at(guest, failure.start) or ()
        if failure.class_ == "storage_failure" and set(used).intersection(failure.storages):
            return "on_storage"
    return ""


def _row_of_second_instance(
    index: CaseIndex, view: IncidentView, guest: str, failures: Sequence[Finding]
) -> OutageRow | None:
    """Return the row of a guest that was started a second time in a forced split of the cluster.

    It has the times of its first finding, unless the guest ran twice in just one period, and that has ended.
    """
    twice = [
        (failure, period)
        for failure in failures
        for node in failure.nodes
        for period in index.series(f"guest:{guest}@{node}", "doubled").starting_at(failure.start)
        if period.fields["by"] == "forced"
    ]
    if not twice:
        return None
    failure, period = twice[0]
    row = row_of_findings(index, view.incident.id, guest, [failure]).with_facts(restart="doubled")
    if len(twice) > 1 or period.end is None:
        return row
    return replace(row, start=period.start, end=period.end, end_bound="about")


def _with_age_of_replica(row: OutageRow, findings: Sequence[Finding]) -> OutageRow:
    """Return the row of a guest that lost data without a downtime, because it was taken over while it ran."""
    rollbacks = [back.fields for back in matches_of(findings, "back")]
    ages = [int(rollback["age_s"]) for rollback in rollbacks if rollback.get("age_s")]
    return with_newer_data(row.with_facts(data_age_s=max(ages, default=None)), rollbacks)


def _with_downtime_in_task(index: CaseIndex, row: OutageRow, findings: Sequence[Finding]) -> OutageRow:
    """Return the row marked as `down` if the log of a failed backup or migration shows that the guest stopped.

    The findings must cite exactly one such task. A backup log states how long the guest was stopped, but not when. For
    a migration, the end of the task is the latest possible start of the downtime.
    """
    vmid = row.subject.partition(":")[2]
    nodes = {node for each in findings for node in each.nodes}
    subjects = [f"task:{kind}:{vmid}@{node}" for kind in ("vzdump", "qmigrate") for node in nodes]
    tasks: list[Interval] = []
    for subject in subjects:
        tasks += index.series(subject, "failed").citing(line for finding in findings for line in finding.evidence)
    if len(tasks) != 1:
        return row
    down = replace(row, effect="down", start=None, start_bound="exact")
    if seconds := tasks[0].fields.get("stopped_for_s"):
        return replace(down, duration_s=float(seconds)).with_facts(text="Stopped for a backup that failed")
    if tasks[0].fields.get("guest_stopped"):
        down = replace(down, start=tasks[0].end, start_bound="latest")
        return down.with_facts(text="Stopped running during the migration")
    return row
