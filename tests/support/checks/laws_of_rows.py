"""The rows of a report agree with each other and with the logs. Each law yields the rows that break it."""

import itertools
from itertools import pairwise

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.records import guest_records
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bounded_duration
from pveforensics.incidents.failures import is_failure, runs_twice
from pveforensics.incidents.impact.downtime import is_restart
from pveforensics.incidents.totals import as_estimate, sum_rows
from pveforensics.model.actions import START_AT_BOOT, Verb
from pveforensics.report.story.rows import select_rows
from pveforensics.report.unavailable import write_rows
from pveforensics.summary.incident_summary import NO_DOWNTIME
from pveforensics.timebase import MINUTE, SECOND
from support.checks.case_facts import sentences_about
from support.checks.laws_of_operations import a_downtime_and_its_step_have_the_same_requester

_FENCING_US = 3 * MINUTE
"""HA recovers guests two minutes after it lost their node, which may be back by then."""
_POLL_US = 10 * SECOND
_KINDS_OF_FAILURES = {
    "quorum_loss": "quorum",
    "replication_failure": "replication",
    "service_failure": "service",
    "storage_failure": "storage",
    "stuck_lock": "lock",
}


def each_subject_has_one_state_at_a_time(case):
    dated = (row for row in case.outages if row.start and (row.end or row.ongoing) and row.effect != "failing")
    with_state = (row for row in dated if row.kind in ("guest", "node", "quorum", "storage"))
    for rows in group_by_key((row.subject, row) for row in with_state).values():
        for earlier, later in pairwise(rows):
            if min(earlier.end_us, later.end_us) - later.start_us > SECOND:
                yield f"{later.subject} is {later.effect} at {later.start}, while it is {earlier.effect}"


def no_denial_stands_beside_a_downtime(case):
    for incident in (each for each in case.summary.incidents if NO_DOWNTIME in sentences_about(each)):
        during = (row for row in case.downtimes if row.start_us < incident.end.us and incident.start.us < row.end_us)
        yield from (f"{incident.kind} denies the downtime of {row.subject}" for row in during)


def no_guest_recovers_by_its_stop(case):
    """A hang that ends with a requested stop goes on as an unplanned downtime."""
    for rows in group_by_key((row.subject, row) for row in case.downtimes).values():
        for hang, stop in pairwise(rows):
            is_stop_of_hung_guest = hang.facts.disk_access and hang.end is not None and hang.end == stop.start
            if is_stop_of_hung_guest and stop.planned and stop.facts.stays_down == "stopped_on_request":
                yield f"the stop of {stop.subject} is planned, although it hung"


def a_guest_is_down_with_its_node(case):
    crashes = [
        row for row in case.outages if row.kind == "node" and row.effect == "down" and row.start and not row.planned
    ]
    by_guest = group_by_key((row.subject, row) for row in case.downtimes)
    records = guest_records(case.history) if crashes and case.guest_story is None else {}
    for crash, (guest, record) in itertools.product(crashes, records.items()):
        before = crash.start.plus(-1)
        was_there = record.was_running_at(before) and f"node:{record.node_at(before)}" == crash.subject
        if was_there and not any(row.effect == "down" and _overlap(row, crash) for row in by_guest[guest]):
            yield f"{guest} has no downtime while {crash.subject} is down"


def a_guest_is_affected_while_its_disk_is_out(case):
    index = CaseIndex(case)
    by_guest = group_by_key((row.subject, row) for row in case.downtimes)
    for failure in filter(is_failure, case.counted_findings) if case.guest_story is None else ():
        for guest in failure.guests:
            for loss in index.guest_reports.disk_losses(guest, [failure]):
                if not any(row.start_us <= loss.first.at.us <= row.end_us for row in by_guest[guest]):
                    yield f"{guest} has no row when it lost its disk at {loss.first.at}"


def a_logged_recovery_ends_the_row_of_its_storage(case):
    returns = (state for state in case.history.intervals if state.qualified_state == "storage.offline" and state.end)
    by_subject = group_by_key((state.subject, state) for state in returns if state.fields.get("closed_by") == "back")
    for row in (row for row in case.outages if row.effect in ("hung", "unreachable") and not row.condition):
        for state in by_subject[row.subject]:
            if row.start_us < state.end.us < row.end_us - MINUTE:
                yield f"{row.subject} is still {row.effect} after its return at {state.end}"


def an_incident_begins_with_its_first_row(case):
    first_signs = {incident.incident: incident.milestones.first_sign for incident in case.summary.incidents}
    for row in (row for row in case.outages if not row.is_reported):
        first_sign = first_signs.get(row.incident)
        if first_sign and row.start and row.start < first_sign and not row.planned and row.kind != "replication":
            yield f"{row.subject} was out before the first sign of its incident"


def a_guest_is_shown_from_the_stop_of_its_restart(case):
    by_incident = group_by_key((row.incident, row) for row in case.outages)
    for down in case.guest_outages:
        if not (down.unplanned_from and is_restart(down.interval, down.unplanned_from)):
            continue
        own = [row for row in by_incident[down.incident] if row.subject == down.guest]
        for total in sum_rows(own).guests:
            if not any(row.start_us <= down.down_from.us < row.end_us for row in total.rows):
                yield f"{down.guest} is shown as up after its stop at {down.down_from}"


def a_guest_that_ha_recovered_has_a_row(case):
    """The row may be planned only if the node was shut down on request."""
    by_subject = group_by_key((row.subject, row) for row in case.outages)
    for recovery in (event for event in case.events if event.kind == "ha_service_recovered" and event.at):
        guest, node = recovery.fields["sid"], recovery.fields.get("from")
        fences = [row for row in by_subject[f"node:{node}"] if _is_within(recovery.at, row, _FENCING_US)]
        failures = {fence.incident for fence in fences if not fence.planned}
        is_started = any(_is_within(recovery.at, row, MINUTE) and row.end for row in by_subject[guest])
        if failures and is_started and failures.isdisjoint(row.incident for row in by_subject[guest]):
            yield f"{guest} is missing from the outage of {node}, although HA recovered it at {recovery.at}"


def a_failed_start_at_boot_has_a_row(case):
    """This is about a guest whose previous start worked, according to the system log."""
    by_subject = group_by_key((row.subject, row) for row in case.outages)
    coverage = {node.name: node.coverage for node in case.nodes if case.guest_story is None}
    of_guests = (action for action in case.history.actions if action.guest and action.verb is Verb.START)
    for guest, starts in group_by_key((start.guest, start) for start in of_guests).items():
        for earlier, start in pairwise(starts):
            has_broken = earlier.has_succeeded and start.has_succeeded is False and start.actor == START_AT_BOOT
            is_logged = any(first <= earlier.at <= last for first, last in coverage.get(earlier.node, ()))
            if has_broken and is_logged and not any(_is_within(start.at, row, MINUTE) for row in by_subject[guest]):
                yield f"{guest} has no row, although its start at boot failed at {start.at}"


def a_reboot_among_the_steps_gives_its_guests_a_row(case):
    reboots = {(action.node, action.at) for action in case.history.actions if _is_reboot_of_node(action)}
    shown = {(incident, row.subject) for row in case.outages for incident in (row.incident, *row.step_of)}
    steps = (
        (incident, step)
        for incident in case.summary.incidents
        for step in incident.response
        if case.guest_story is None
    )
    for incident, step in steps:
        if (step.node, step.at) not in reboots or incident.long_standing:
            continue
        for down in case.guest_outages:
            is_by_reboot = down.down_from and 0 <= down.down_from.us - step.at.us <= 3 * MINUTE
            if (
                is_by_reboot
                and down.planned
                and down.node_before == step.node
                and (incident.incident, down.guest) not in shown
            ):
                yield f"{down.guest} has no row for the reboot of {step.node} at {step.at}"


def a_successful_use_ends_the_row_of_its_storage(case):
    by_subject = group_by_key((row.subject, row) for row in case.outages if row.start and (row.end or row.ongoing))
    for subject, at in _starts_from_storages(case):
        absences = (row for row in by_subject[subject] if row.effect in ("down", "unreachable"))
        if any(_is_well_within(at, row) for row in absences):
            yield f"{subject} is out at {at}, when a guest started from it"
    failed = {row.subject.rpartition(":")[2] for row in case.outages if row.kind == "backup"}
    for backup in (backup for backup in case.history.backups if backup.end and backup.vmid in failed):
        subject = f"storage:{backup.storage}@{backup.evidence[0].node}"
        if any(row.start < backup.at and _is_well_within(backup.end, row) for row in by_subject[subject]):
            yield f"{subject} is out at {backup.end}, when a backup to it succeeded"


def _starts_from_storages(case):
    for down in case.guest_outages:
        if down.interval.fields.get("end_basis") == "start_logged" and down.guest.startswith("vm:"):
            storages = case.history.storages_at(down.guest, down.down_to) or ()
            yield from ((f"storage:{storage}@{down.node_after}", down.down_to) for storage in storages)


def an_ongoing_failure_has_an_open_row(case):
    """A finding that is only a hazard, such as a diverged replica, can outlast all rows.

    So can a split-brain, which only begins when a forced quorum ends the row of its node.
    """
    by_incident = group_by_key((row.incident, row) for row in case.outages)
    lasting = {finding.id: finding for finding in case.findings if finding.id in case.at_end.ongoing}
    for incident in case.summary.incidents:
        failure = lasting.get(incident.head)
        kind = _KINDS_OF_FAILURES.get(failure.class_) if failure and not runs_twice(failure) else None
        rows = [row for row in by_incident[incident.incident] if row.kind == kind]
        if rows and not any(row.ongoing for row in rows):
            yield f"{failure.rule} is ongoing, but the row of {rows[-1].subject} has ended"


def a_loss_of_quorum_is_not_planned_on_only_one_node(case):
    losses = group_by_key((row.incident, row) for row in case.outages if row.kind == "quorum" and row.incident)
    for rows in losses.values():
        for planned in (row for row in rows if row.planned):
            if any(not row.planned and abs(row.start_us - planned.start_us) <= _POLL_US for row in rows):
                yield f"{planned.subject} is planned, although another node lost quorum with it"


def a_shared_row_has_a_duration_that_fits_each_subject(case):
    for rows in group_by_key((row.incident, row) for row in case.outages if row.incident).values():
        groups, _ = select_rows(list(map(as_estimate, rows)))
        for cells, totals in zip(write_rows(groups), groups, strict=True):
            lengths_s = [total.seconds for total in totals if total.seconds]
            is_one_figure = lengths_s and cells.duration == bounded_duration(max(lengths_s), "about")
            if is_one_figure and max(lengths_s) - min(lengths_s) > max(15, 0.2 * max(lengths_s)):
                yield f"{cells.what} were out for {cells.duration}, but one only for {min(lengths_s):.0f} s"


def _is_reboot_of_node(action):
    return action.verb is Verb.REBOOT and not action.guest


def _is_within(at, row, margin_us):
    return row.start_us - margin_us <= at.us <= row.end_us + margin_us


def _is_well_within(at, row):
    return _is_within(at, row, -_POLL_US)


def _overlap(one, other):
    return one.start_us <= other.end_us and other.start_us <= one.end_us


LAWS_OF_ROWS = (
    each_subject_has_one_state_at_a_time,
    no_denial_stands_beside_a_downtime,
    a_guest_is_down_with_its_node,
    a_guest_is_affected_while_its_disk_is_out,
    no_guest_recovers_by_its_stop,
    a_logged_recovery_ends_the_row_of_its_storage,
    a_guest_is_shown_from_the_stop_of_its_restart,
    a_guest_that_ha_recovered_has_a_row,
    a_failed_start_at_boot_has_a_row,
    a_reboot_among_the_steps_gives_its_guests_a_row,
    a_successful_use_ends_the_row_of_its_storage,
    an_ongoing_failure_has_an_open_row,
    a_loss_of_quorum_is_not_planned_on_only_one_node,
    a_shared_row_has_a_duration_that_fits_each_subject,
    an_incident_begins_with_its_first_row,
    a_downtime_and_its_step_have_the_same_requester,
)
