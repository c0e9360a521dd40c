"""The impact table: one row for each guest and incident."""

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import open_span
from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of
from pveforensics.incidents.failures import failure_time, is_current_failed_start, is_failure
from pveforensics.incidents.impact.disk_losses import DiskLoss
from pveforensics.incidents.impact.downtime import row_of_outages
from pveforensics.incidents.impact.exposed_guests import rows_of_exposed_guests
from pveforensics.incidents.impact.guests_at_end import SPARE_RUNNING_GUESTS, find_state_of_guest
from pveforensics.incidents.impact.repeated_effects import separate_periods, sum_periods
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import (
    LAPSED_AT,
    Course,
    Ending,
    FailureHarm,
    Finding,
    GuestOutage,
    GuestState,
    ImpactRow,
    Interval,
)
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.timebase import FOREVER_US, SECOND, Instant, Meaning

_EFFECTS = ("down", "data_lost", "hung", "unreachable", "unknown")
"""The effects on a guest, the worst first."""

_RULES_OF_SEVERAL_RUNS = ("backup-server-", "zfs-send-")

_DISK_TEXTS = {
    "blocked": "Running without access to its storage",
    "unwritable": "Running, but unable to write new data",
    "failing": "Running on a disk that failed writes",
}
"""The kinds of `disk_access`, the worst first."""

_DEFAULT_TEXTS = {
    "down": "Down",
    "data_lost": "Data lost",
    "hung": "Not responding",
    "unreachable": "Unreachable",
    "unknown": "Unknown",
}


def find_impact(index: CaseIndex, view: IncidentView) -> list[ImpactRow]:
    """Return the rows of one incident, sorted by guest. A guest's own downtime says more than a finding about it."""
    outages = group_by_key((outage.guest, outage) for outage in index.outages_in(view.incident.id))
    naming = group_by_key((guest, failure) for failure in filter(is_failure, view.findings) for guest in failure.guests)
    exposed = rows_of_exposed_guests(index, view)
    rows = []
    for guest in sort_names([*outages, *naming, *exposed]):
        failures = naming.get(guest, [])
        row = _row_of_guest(index, view, guest, outages[guest], failures) or exposed.get(guest)
        if row is None or not row.evidence:
            continue
        if row.effect == "unknown":
            is_spared = guest not in exposed and are_operations(failures)
            row = replace(row, observed=_observe(index, guest, failures, is_spared=is_spared))
            row = replace(row, undecided=guest in exposed and _may_still_be_down(index, guest))
        rows.append(complete_row(index, row))
    return rows


def _may_still_be_down(index: CaseIndex, guest: str) -> bool:
    """Return whether nothing shows that a guest has run since the failure of its node."""
    is_off_or_unknown = find_state_of_guest(index, guest).state in (GuestState.STOPPED, GuestState.UNKNOWN)
    return is_off_or_unknown and index.record_of(guest).last_change is None


def _row_of_guest(
    index: CaseIndex, view: IncidentView, guest: str, outages: Sequence[GuestOutage], failures: Sequence[Finding]
) -> ImpactRow | None:
    """Return the row that follows from a guest's outages and the failures that name it, unless they left it alone."""
    if twice := _second_instances(index, guest, failures):
        return _row_of_second_instance(index, view, guest, twice)
    if unplanned := [outage for outage in outages if not outage.planned and not outage.kept_running]:
        if hang := _hang_before_restart(index, view, unplanned, failures):
            return _until_restart(hang, unplanned[-1].down_to)
        row = row_of_outages(index, unplanned)
        return replace(row, evidence=row.evidence or view.head.evidence[:1])
    if all(_was_off_during(index, guest, failure) for failure in failures):
        return None
    left_stopped = next((stop for stop in outages if stop.down_to is None), None)
    return _row_of_named_guest(index, view, guest, failures, left_stopped)


def _hang_before_restart(
    index: CaseIndex, view: IncidentView, stops: Sequence[GuestOutage], failures: Sequence[Finding]
) -> ImpactRow | None:
    """Return the row of a hang for which a guest was stopped. It counts even if the next start then failed."""
    guest, stopped = stops[0].guest, stops[0].down_from
    if not all(stop.is_repair for stop in stops):
        down = index.record_of(guest).downtime_at(stopped.plus(1)) if stopped else None
        if down is None or not down.is_planned or stops[-1].down_to is None:
            return None
        failures = [loss.finding for loss in index.disk_losses(guest, failures) if loss.end == stopped]
    hang = _row_of_named_guest(index, view, guest, failures, None) if failures else None
    return hang if hang and hang.effect in ("hung", "unreachable") else None


def _until_restart(row: ImpactRow, restarted: Instant | None) -> ImpactRow:
    """Return the row of a guest that was restarted for a repair. It was of no use again before that start."""
    if row.end and restarted and restarted > row.end:
        may_be_longer = row.effect == "hung" and row.start_bound == "latest"
        return replace(row, end=restarted, end_bound="exact", bound="at_least" if may_be_longer else "exact")
    return row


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
    index: CaseIndex, view: IncidentView, guest: str, findings: Sequence[Finding], stop: GuestOutage | None
) -> ImpactRow:
    """Return the impact row of a guest that findings name, but that has no unplanned downtime of its own.

    The effect comes from the findings. If they state none, it comes from the log of a failed task, from the loss
    of a disk, or else from a planned `stop` during the incident after which the guest was not started again.
    """
    row = row_of_findings(index, view.incident.id, guest, findings)
    if periods := find_periods(index, row, findings):
        return sum_periods(periods)
    if row.effect == "data_lost":
        return _with_age_of_replica(row, findings)
    if row.effect == "unknown":
        row = _with_downtime_in_task(index, row, findings)
    if row.effect == "unknown" and (losses := index.disk_losses(guest, findings)):
        return _through_stop(index, _with_disk_losses(index, row, losses))
    return row_of_outages(index, [stop]) if stop and row.effect == "unknown" else row


def _with_age_of_replica(row: ImpactRow, findings: Sequence[Finding]) -> ImpactRow:
    """Return the row of a guest that lost data without a downtime, because it was taken over while it ran."""
    ages = [int(back.fields["age_s"]) for back in matches_of(findings, "back") if back.fields.get("age_s")]
    return replace(row, data_age_s=max(ages, default=None))


def _through_stop(index: CaseIndex, row: ImpactRow) -> ImpactRow:
    """Return the row of a hang up to the next start, if it ended with the stop of the guest. A stop is no recovery."""
    stop = index.record_of(row.guest).downtime_at(row.end.plus(1)) if row.end else None
    if stop is None or stop.start != row.end or stop.fields.get("start_basis") == "node_end":
        return row
    return _until_restart(row, stop.end)


def find_periods(index: CaseIndex, row: ImpactRow, findings: Sequence[Finding]) -> list[ImpactRow]:
    """Return a row for each period in which a running guest had the effect of a row, if several reports show it."""
    if row.disk_access:
        parts = [_with_disk_losses(index, row, [loss]) for loss in index.disk_losses(row.guest, findings)]
    else:
        alike = (finding for finding in findings if finding.impact.effect == row.effect in ("hung", "unreachable"))
        parts = [row_of_findings(index, row.incident, row.guest, [finding]) for finding in alike]
    is_any_undated = any(part.ongoing and part.start is None for part in parts)
    return separate_periods(parts) if len(parts) > 1 and not is_any_undated else []


def _with_disk_losses(index: CaseIndex, row: ImpactRow, losses: Sequence[DiskLoss]) -> ImpactRow:
    """Return the row of a guest that ran while its storage failed. The kernel reports that only after a timeout."""
    worst = min(losses, key=lambda loss: list(_DISK_TEXTS).index(loss.access))
    last = max(losses, key=lambda loss: loss.end.us if loss.end else FOREVER_US)
    is_lasting = last.end is None and last.finding.id in index.ongoing
    pauses = _pauses_between(losses)
    return replace(
        row,
        effect="hung",
        disk_access=worst.access,
        text=_DISK_TEXTS[worst.access],
        start=losses[0].start,
        start_bound="latest",
        end=last.end,
        end_bound=last.end_bound if last.end else "exact",
        bound="about" if last.end_bound == "latest" else "at_least",
        ongoing=is_lasting and find_state_of_guest(index, row.guest).state is GuestState.HUNG,
        outage_count=len(pauses) + 1,
        uptime_s=sum(pauses, 0.0),
        evidence=worst.finding.proof or worst.finding.evidence[:3],
    )


def _pauses_between(losses: Sequence[DiskLoss]) -> list[float]:
    """Return the seconds of each period in which the disks worked between losses, which may overlap."""
    pauses = []
    until_us = losses[0].start.us
    for loss in losses:
        if loss.start.us > until_us:
            pauses.append((loss.start.us - until_us) / SECOND)
        until_us = max(until_us, loss.end.us if loss.end else FOREVER_US)
    return pauses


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
    """Return the row with its duration. For an ongoing effect, that is a lower bound up to `end_of_logs`."""
    if row.start is None:
        return row
    if row.end is not None:
        seconds = row.end.seconds_since(row.start)
        is_only_end_known = row.start_bound == "latest" and seconds < 1
        return row if is_only_end_known else replace(row, duration_s=seconds)
    if row.ongoing and row.effect != "unknown" and end_of_logs is not None and end_of_logs.us > row.start.us:
        return replace(row, duration_s=end_of_logs.seconds_since(row.start), bound="at_least")
    return row


def row_of_findings(index: CaseIndex, incident: str, guest: str, findings: Sequence[Finding]) -> ImpactRow:
    """Return the row for the worst effect that these findings have on a guest.

    The row has times only if they apply to this guest: those of its own timeouts, or those of a logged finding.
    """
    finding = min(findings, key=lambda finding: _worst_effect_first(finding, index.ongoing))
    effect = finding.impact.effect
    row = ImpactRow(
        guest=guest,
        incident=incident,
        effect=effect,
        text=name_guests(finding.impact.text) or _DEFAULT_TEXTS[effect],
        ongoing=_is_still_affected(index, guest, finding),
        evidence=finding.proof or finding.evidence[:3],
    )
    if effect == "unknown" and _is_kept_down(index, guest, findings):
        since = index.guests_at_end[guest].since
        return replace(row, effect="down", ongoing=True, start=since, stays_down="start_failed")
    if effect == "hung" and (own := _unresponsive_during(index, guest, finding)):
        return _with_own_timeouts(row, own)
    if finding.earlier and effect != "unknown":
        return _with_bounds_of_state(finding, row)
    # A finding about several guests gives the span for each of them only if something that they share failed.
    are_separate = finding.headline.about == "guests" and finding.class_ != "network_failure"
    is_shared = len(finding.guests) > 1 and (finding.intermittent or are_separate)
    if is_shared or _gathers_guests_of_runs(finding) or not index.is_from_logs(finding):
        return row
    return _from_start_of_guest(index, _with_times_of(finding, row))


def _from_start_of_guest(index: CaseIndex, row: ImpactRow) -> ImpactRow:
    """Return the row of a guest without a network from its own start on, if it was still off when that failed."""
    down = index.record_of(row.guest).downtime_at(row.start) if row.start and row.effect == "unreachable" else None
    if down is None or down.end is None or (row.end is not None and row.end <= down.end):
        return row
    return replace(row, start=down.end)


def _is_kept_down(index: CaseIndex, guest: str, findings: Sequence[Finding]) -> bool:
    """Return whether a guest is down at the end of the logs because of a failed start among these findings."""
    state = index.guests_at_end.get(guest)
    is_down = state is not None and state.state is GuestState.DOWN
    return is_down and any(is_current_failed_start(failure, index.record_of(guest).unstarted) for failure in findings)


def _worst_effect_first(finding: Finding, ongoing: Collection[str]) -> tuple[int, ...]:
    """Return a sort key. Among equal effects, a lasting cut counts first, then a text, then a failed start."""
    is_failed_start = finding.rule == "guest-start-failed"
    effect = _EFFECTS.index(finding.impact.effect)
    is_still_cut_off = finding.impact.effect == "unreachable" and finding.id in ongoing
    return effect, not is_still_cut_off, not finding.impact.text, not is_failed_start, _gathers_guests_of_runs(finding)


def _gathers_guests_of_runs(finding: Finding) -> bool:
    """Return whether a finding has the guests of several tasks, of which only the first failed at its start."""
    return len(finding.guests) > 1 and finding.rule.startswith(_RULES_OF_SEVERAL_RUNS)


def _with_times_of(finding: Finding, row: ImpactRow) -> ImpactRow:
    """Give the row the times of its finding, with the bounds that follow from the meaning of its start."""
    start = failure_time(finding)
    meaning = start.meaning if start else Meaning.ITSELF
    row = replace(row, start=start, start_bound=bound_of(meaning))
    # A span whose start is only the earliest possible one gives an upper bound at best.
    if meaning.is_earliest:
        ended = _with_span_of(finding, row)
        return replace(ended, bound="at_most") if ended.end and finding.ending is Ending.RECOVERY else row
    row = _with_span_of(finding, row)
    return replace(row, bound="at_least") if meaning.is_latest and row.end else row


def _with_bounds_of_state(state: Finding, row: ImpactRow) -> ImpactRow:
    """Give the row the times by which the state in an earlier bundle had begun and ended."""
    start_bound = bound_of(state.start.meaning) if state.start else "latest"
    row = replace(row, start=state.start, start_bound=start_bound)
    end = state.recovered_by
    if end is None:
        return row
    if not end.meaning.is_latest:
        return replace(row, end=end, bound="at_least" if start_bound == "latest" else "exact")
    # Two upper bounds say nothing about the time between them.
    start = None if start_bound == "latest" else row.start
    return replace(row, start=start, end=end, end_bound="latest", bound="at_most")


def _with_own_timeouts(row: ImpactRow, timeouts: Interval) -> ImpactRow:
    """Give the row the span from the first to the last timeout of its guest."""
    last = timeouts.end
    if last is None and timeouts.start is not None and LAPSED_AT in timeouts.fields:
        last = replace(timeouts.start, us=int(timeouts.fields[LAPSED_AT]))
    if timeouts.fields.get("sporadic") == "yes":
        row = replace(row, text=f"{row.text}, with pauses between the timeouts")
    row = replace(row, start_bound="latest", end_bound="earliest", bound="at_least")
    return replace(row, start=timeouts.start, end=None if row.ongoing else last, evidence=timeouts.evidence[:3])


def _with_span_of(finding: Finding, row: ImpactRow) -> ImpactRow:
    """Give the row the end of its finding, if the effect is known or likely and lasted for that whole span."""
    # A guest stays cut off until its path is repaired, whereas other faults take effect only now and then.
    is_repaired_path = (
        row.effect == "unreachable" and finding.course is Course.FAULT and finding.ending is Ending.RECOVERY
    )
    is_lasting = finding.course is Course.OUTAGE or is_repaired_path
    is_continuous = is_lasting and not finding.intermittent and finding.start != finding.end
    is_likely_cut_off = finding.class_ == "network_failure" and bool(finding.impact.text)
    has_effect = row.effect != "unknown" or is_likely_cut_off
    if not has_effect or not is_continuous or finding.end is None:
        return row
    if finding.ending is Ending.RECOVERY and finding.recovered_by:
        return replace(row, end=finding.end.meant_as(Meaning.DETECTED), end_bound="latest", bound="at_most")
    if finding.ending is Ending.RECOVERY:
        return replace(row, end=finding.end)
    return replace(row, end=finding.end, end_bound="earliest", bound="at_least")


def _unresponsive_during(index: CaseIndex, guest: str, finding: Finding) -> Interval | None:
    """Return the one span in which a guest itself did not respond during a finding, if there is exactly one."""
    start, end = finding.start, finding.end
    if start is None:
        return None
    series = (index.series(f"guest:{guest}@{node}", "unresponsive") for node in set(finding.nodes))
    hangs = (hang for of_node in series for hang in of_node.starts.touching(*open_span(start, end)))
    during = [hang for hang in hangs if hang.start and start <= hang.start and not (end and end < hang.start)]
    return during[0] if len(during) == 1 and during[0].start != during[0].end else None


def _is_still_affected(index: CaseIndex, guest: str, finding: Finding) -> bool:
    """Return whether a finding's known effect on a guest persists. `down` and `hung` must match its final state."""
    if finding.id not in index.ongoing or finding.impact.effect == "unknown":
        return False
    if finding.impact.effect not in ("down", "hung"):
        return True
    return guest in index.guests_at_end and index.guests_at_end[guest].state in (GuestState.DOWN, GuestState.HUNG)
