"""What an incident did to each guest. Its rows come from here, and `totals.sum_impact` then adds them up."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_so_far
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.downtime import row_of_outages, with_newer_data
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
    ImpactRow,
    Interval,
)
from pveforensics.model.outages import Aspect
from pveforensics.model.wording import sort_names
from pveforensics.timebase import Instant


class EffectOnGuest(NamedTuple):
    """`impact` has the words for what happened, and `periods` the rows that the guest has besides its logged stops."""

    impact: ImpactRow
    periods: Sequence[ImpactRow]


def find_effects(index: CaseIndex, view: IncidentView) -> list[EffectOnGuest]:
    """Return the effects of one incident, sorted by guest. A guest's own downtime says more than a finding about it."""
    outages = group_by_key((outage.guest, outage) for outage in index.outages_in(view.incident.id))
    concerning = _failures_by_guest(index, view)
    exposed = rows_of_exposed_guests(index, view)
    effects = []
    for guest in sort_names([*outages, *concerning, *exposed]):
        failures = concerning.get(guest, [])
        impairments = find_impairments(index, view.incident.id, guest, failures)
        row = _row_of_guest(index, view, guest, outages[guest], failures, impairments) or exposed.get(guest)
        if row is None or not row.evidence:
            continue
        if row.effect == "unknown":
            is_spared = guest not in exposed and are_operations(failures)
            row = replace(row, observed=_observe(index, guest, failures, is_spared=is_spared))
            row = replace(row, undecided=guest in exposed and _may_still_be_down(index, guest))
        elif row.effect == "down" and not impairments:
            row = _with_earlier_storage_failure(index, row, view.group)
        further = [] if _is_among(row, impairments) else select_other_effects(index, index.outages_of(guest), [row])
        periods = (*impairments, *further)
        effects.append(EffectOnGuest(complete_row(index, row), [complete_row(index, period) for period in periods]))
    return effects


def _with_earlier_storage_failure(index: CaseIndex, row: ImpactRow, failures: Sequence[Finding]) -> ImpactRow:
    """Mark a guest that had been running on a failed storage, because its outage may be longer than its downtime."""
    record = index.record_of(row.guest)
    for failure in failures:
        if failure.class_ != "storage_failure" or failure.start is None or row.start is None:
            continue
        is_during = failure.start < row.start and (failure.end is None or row.start <= failure.end)
        was_running = record.was_running_at(failure.start) and record.node_at(failure.start) in failure.nodes
        used = index.case.history.storages_at(row.guest, failure.start) or ()
        if is_during and was_running and set(used).intersection(failure.storages):
            return replace(row, observed="on_storage_before")
    return row


def _failures_by_guest(index: CaseIndex, view: IncidentView) -> dict[str, list[Finding]]:
    """Return the failures that name each guest, or that account for an observed outage of it."""
    failures = list(filter(is_failure, view.findings))
    naming = ((guest, failure) for failure in failures for guest in failure.guests)
    pairs = {
        (guest, failure.id): (guest, failure) for guest, failure in (*naming, *index.guest_reports.guests_of(failures))
    }
    return group_by_key(pairs.values())


def _is_among(row: ImpactRow, impairments: Sequence[ImpactRow]) -> bool:
    """Return whether the dated periods have the effect of a row. Collected state can show a later one without a date."""
    has_later_state = row.ongoing and not any(period.ongoing for period in impairments)
    return bool(impairments) and row.effect in (*IMPAIRMENTS, impairments[-1].effect) and not has_later_state


def select_other_effects(
    index: CaseIndex, outages: Sequence[GuestOutage], impact: Sequence[ImpactRow]
) -> list[ImpactRow]:
    """Return the impact rows of a guest that add to its outages, such as a hang."""
    covered = {outage.incident for outage in outages if not outage.planned or outage.down_to is None}
    obstructing = (index.incident_of(key) for outage in outages for key in outage.obstacles)
    covered.update(incident.id for incident in obstructing if incident)
    return [row for row in impact if row.incident not in covered or row.effect not in ("down", "unknown")]


def _may_still_be_down(index: CaseIndex, guest: str) -> bool:
    """Return whether nothing shows that a guest has run since the failure of its node."""
    is_off_or_unknown = find_state_of_guest(index, guest).state in (GuestState.STOPPED, GuestState.UNKNOWN)
    return is_off_or_unknown and index.record_of(guest).last_change is None


def _row_of_guest(
    index: CaseIndex,
    view: IncidentView,
    guest: str,
    outages: Sequence[GuestOutage],
    failures: Sequence[Finding],
    impairments: Sequence[ImpactRow],
) -> ImpactRow | None:
    """Return the row that follows from a guest's outages and the failures that name it, unless they left it alone."""
    if twice := _second_instances(index, guest, failures):
        return _row_of_second_instance(index, view, guest, twice)
    if unplanned := [outage for outage in outages if not outage.planned and not outage.kept_running]:
        row = _row_of_stopped_guest(index, unplanned, impairments)
        return replace(row, evidence=row.evidence or view.head.evidence[:1])
    if all(_was_off_during(index, guest, failure) for failure in failures):
        return None
    stated = row_of_findings(index, view.incident.id, guest, failures)
    if (impairments and stated.effect == "unknown") or _is_among(stated, impairments):
        return impairments[-1]
    left_stopped = next((stop for stop in outages if stop.down_to is None), None)
    return _row_of_named_guest(index, stated, failures, left_stopped)


def _row_of_stopped_guest(
    index: CaseIndex, stops: Sequence[GuestOutage], impairments: Sequence[ImpactRow]
) -> ImpactRow:
    """Return the row of a guest that was down. Its words include that the guest had hung or been cut off."""
    down = row_of_outages(index, stops)
    if not impairments or down.start is None:
        return down
    was_only_restarted = (
        all(stop.is_repair and stop.down_to for stop in stops) and not down.lost_by_failover and not down.data_age_s
    )
    if was_only_restarted or impairments[-1].ongoing:
        return replace(
            impairments[-1],
            data_age_s=down.data_age_s,
            lost_by_restore=down.lost_by_restore,
            lost_by_failover=down.lost_by_failover,
        )
    if impairments[0].start_us < down.start_us and not down.lost_network_first:
        text = f"{impairments[0].effect.capitalize()}, then {down.text[:1].lower()}{down.text[1:]}"
        return replace(down, text=text, lost_network_first=True)
    return down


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


def complete_row(index: CaseIndex, row: ImpactRow) -> ImpactRow:
    """Return a row with the name and last backup of its guest and with its duration."""
    last_backup = index.last_backups.get((row.incident, row.guest))
    row = replace(row, name=row.name or index.record_of(row.guest).name, last_backup=last_backup)
    row = replace(row, lacks_backup_job=row.guest in index.guests_without_backup_job)
    if labels := index.case.history.guest_labels.get(row.guest):
        row = replace(row, pool=labels.pool, tags=labels.tags)
    return _with_duration(row, _observed_until(index, row))


def _second_instances(index: CaseIndex, guest: str, findings: Sequence[Finding]) -> list[tuple[Finding, Interval]]:
    """Return each interval in which a guest ran on two nodes at once, paired with the finding that reports it.

    Only a second instance that was started in a forced cluster split counts. Its interval must begin with the finding.
    """
    return [
        (finding, each)
        for finding in findings
        for node in finding.nodes
        for each in index.series(f"guest:{guest}@{node}", "doubled").starting_at(finding.start)
        if each.fields["by"] == "forced"
    ]


def _row_of_second_instance(
    index: CaseIndex, view: IncidentView, guest: str, twice: Sequence[tuple[Finding, Interval]]
) -> ImpactRow:
    """Return the impact row of a guest that ran on two nodes at once.

    `twice` holds each interval in which it did, with its finding. The row takes its start and an approximate end from
    the interval only if there is just one and it has ended. Otherwise, it keeps the times of the first finding.
    """
    finding, span = twice[0]
    row = replace(row_of_findings(index, view.incident.id, guest, [finding]), restart="doubled")
    if len(twice) > 1 or span.end is None:
        return row
    return replace(row, start=span.start, end=span.end, end_bound="about")


def _row_of_named_guest(
    index: CaseIndex, row: ImpactRow, findings: Sequence[Finding], stop: GuestOutage | None
) -> ImpactRow:
    """Complete the row of a guest that findings name, but that has no unplanned downtime of its own.

    If the findings state no effect, it comes from the log of a failed task, from the loss of a disk, or else from a
    planned `stop` during the incident after which the guest was not started again.
    """
    if row.effect == "data_lost":
        return _with_age_of_replica(row, findings)
    if row.effect == "unknown":
        row = _with_downtime_in_task(index, row, findings)
    if row.effect == "unknown" and (losses := index.guest_reports.disk_losses(row.guest, findings)):
        return row_of_report(index, row.incident, losses[0])
    return row_of_outages(index, [stop]) if stop and row.effect == "unknown" else row


def _with_age_of_replica(row: ImpactRow, findings: Sequence[Finding]) -> ImpactRow:
    """Return the row of a guest that lost data without a downtime, because it was taken over while it ran."""
    rollbacks = [back.fields for back in matches_of(findings, "back")]
    ages = [int(rollback["age_s"]) for rollback in rollbacks if rollback.get("age_s")]
    return with_newer_data(replace(row, data_age_s=max(ages, default=None)), rollbacks)


def _with_downtime_in_task(index: CaseIndex, row: ImpactRow, findings: Sequence[Finding]) -> ImpactRow:
    """Return the row marked as `down` if the log of a failed backup or migration shows that the guest stopped.

    The findings must cite exactly one such task. A backup log states how long the guest was stopped, but not when. For
    a migration, the end of the task is the latest possible start of the downtime.
    """
    vmid = row.guest.partition(":")[2]
    nodes = {node for each in findings for node in each.nodes}
    subjects = [f"task:{kind}:{vmid}@{node}" for kind in ("vzdump", "qmigrate") for node in nodes]
    tasks: list[Interval] = []
    for subject in subjects:
        tasks += index.series(subject, "failed").citing(line for finding in findings for line in finding.evidence)
    if len(tasks) != 1:
        return row
    down = replace(row, effect="down", start=None, start_bound="exact")
    if seconds := tasks[0].fields.get("stopped_for_s"):
        return replace(down, text="Stopped for a backup that failed", duration_s=float(seconds))
    if tasks[0].fields.get("guest_stopped"):
        return replace(down, text="Stopped running during the migration", start=tasks[0].end, start_bound="latest")
    return row


def _observed_until(index: CaseIndex, row: ImpactRow) -> Instant | None:
    """Return up to when an ongoing effect is shown. Only the log that reports a hang can show that it persists."""
    return index.log_ends.get(row.evidence[0].node) if row.effect == "hung" else index.end


def _with_duration(row: ImpactRow, end_of_logs: Instant | None) -> ImpactRow:
    """Return the row with its duration. For an ongoing effect, it counts up to `end_of_logs`."""
    if row.start is None:
        return row
    if row.end is not None:
        seconds = row.end.seconds_since(row.start)
        is_only_end_known = row.start_bound == "latest" and seconds < 1
        return row if is_only_end_known else replace(row, duration_s=seconds)
    if row.ongoing and row.effect != "unknown" and end_of_logs is not None and end_of_logs.us > row.start.us:
        return replace(row, duration_s=end_of_logs.seconds_since(row.start), bound=bound_so_far(row.start_bound))
    return row
