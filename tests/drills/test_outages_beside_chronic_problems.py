"""Messy outages are told as they were measured."""

import pytest
from support.checks.case_facts import (
    explanation_of,
    fields_of,
    leading_incident,
    leading_rows,
    likeliest_cause,
    rules_of,
    time_of_day,
)
from support.recordings.index import recording_bundles
from support.shared_cases import recording_case

from pveforensics.model import Options, Status
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.summary.incident_summary import NO_DOWNTIME


def rows_of(name, subject):
    return [row for row in leading_rows(recording_case(name)) if row.subject == subject]


def test_a_container_that_a_bulk_shutdown_stopped_days_ago_does_not_go_down_again():
    assert {row.guest for row in recording_case("ha-moves-vm-without-disk").impact} == {"ct:1201", "vm:1103"}


def test_the_guests_on_a_failed_bridge_are_known_without_the_network_configuration():
    assert [row.effect for row in rows_of("cable-pulled-twice", "ct:601")] == ["unreachable", "unreachable"]


def test_the_qdevice_is_not_out_between_two_losses():
    assert [time_of_day(row.start) for row in rows_of("cable-pulled-twice", "qdevice:torno")] == [
        "06:26:23",
        "06:30:25",
    ]


@pytest.mark.parametrize("name", ["nas-dies-and-start-fails", "fenced-after-ifdown"])
def test_a_storage_that_keeps_failing_through_a_shutdown_is_a_known_problem(name):
    case = recording_case(name)
    storages = [incident for incident in case.summary.incidents if incident.kind == "storage-offline"]
    assert {incident.long_standing for incident in storages if incident != leading_incident(case)} == {True}


def test_a_hang_counts_although_the_guest_then_failed_to_start():
    periods = [
        (row.effect, time_of_day(row.start), time_of_day(row.end))
        for row in rows_of("nas-dies-and-start-fails", "vm:501")
    ]
    assert periods == [("hung", "06:38:47", "06:45:10"), ("down", "06:45:10", "06:47:44")]


@pytest.mark.parametrize("name", ["start-hook-fails", "backup-killed"])
def test_a_reboot_does_not_take_down_the_guest_that_it_was_meant_to_repair(name):
    assert [row.during_repair for guest in ("ct:602", "vm:502") for row in rows_of(name, guest)] == [False, True]


def test_a_lock_ends_with_its_removal_at_boot():
    assert [time_of_day(row.end) for row in rows_of("backup-killed", "lock:ct:602")] == ["06:56:42"]


def test_a_guest_that_is_forgotten_after_a_failed_boot_was_not_off_as_planned():
    assert [time_of_day(row.end) for row in rows_of("emergency-mode", "ct:122") if not row.planned] == ["19:11:34"]


def test_a_reset_into_emergency_mode_does_not_begin_a_new_outage():
    rows = (*rows_of("emergency-mode-during", "web:kauri"), *rows_of("emergency-mode-during", "vm:110"))
    assert [time_of_day(row.start) for row in rows if row.ongoing] == ["10:32:49", "10:32:49"]


def test_a_boot_that_halts_ends_no_outage_of_a_storage():
    bundles = list(map(str, recording_bundles("emergency-mode-during")))
    case = analyze(bundles, load_pack(examples=False), Options(until="2026-12-17T14:11:40Z"))
    (row,) = (row for row in case.outages if row.subject == "storage:oldnas@kauri")
    assert [each.status for each in case.summary.incidents if each.incident == row.incident] == [Status.UNKNOWN]


def test_a_guest_that_a_repair_left_off_is_still_down_and_does_not_displace_the_fault():
    assert leading_incident(recording_case("damaged-inode")).kind == "filesystem-damaged"
    assert [row.ongoing for row in rows_of("damaged-inode", "ct:122")] == [True]


def test_an_incident_lasts_while_its_repair_has_left_a_guest_off():
    case = recording_case("damaged-inode")
    assert (leading_incident(case).status, case.summary.status) == ("ongoing", "ongoing")
    assert rules_of(case, case.at_end.ongoing) == {"guest-stayed-off"}


def test_emergency_mode_keeps_down_only_the_services_that_would_run():
    (blocked,) = fields_of(recording_case("emergency-mode-during"), "services_blocked")
    units = set(blocked["units"].split())
    assert {"pveproxy", "pve-guests"} <= units
    assert units.isdisjoint({"ntpsec", "iscsid", "corosync"})


def test_a_restart_in_the_afternoon_does_not_hide_a_disk_that_stalls_at_night():
    assert time_of_day(leading_incident(recording_case("disk-stalls")).start) > "07:26:52"


def test_a_stalled_disk_blocks_the_guest_on_its_storage():
    periods = [(row.subject, time_of_day(row.start)) for row in leading_rows(recording_case("disk-stalls"))]
    assert periods == [(subject, at) for at in ("07:28:57", "08:15:57") for subject in ("storage:bulk@kauri", "vm:111")]


def test_the_boot_before_a_refused_export_did_not_restart_the_network():
    assert "service:networking" not in {
        change.subject for change in recording_case("nas-export-denied-repaired").history.changes
    }


def test_the_guests_that_a_renamed_node_did_not_start_were_not_down_as_planned():
    rows = [row for row in leading_rows(recording_case("node-renamed")) if not row.planned and not row.during_repair]
    assert {row.subject for row in rows} == {"ct:1201", "ct:1202", "vm:1101", "vm:1102", "vm:1103"}
    assert {(time_of_day(row.start)[:5], time_of_day(row.end)[:5]) for row in rows} == {("11:02", "11:12")}


def test_a_fence_after_a_stop_of_corosync_has_no_open_question():
    case = recording_case("corosync-stopped-under-ha")
    assert likeliest_cause(case) == "operator"
    assert not explanation_of(case, "question")


def test_a_share_from_which_a_guest_has_started_has_recovered():
    assert leading_incident(recording_case("nas-export-denied-repaired")).status == "recovered"


@pytest.mark.parametrize(
    ("name", "of_repair"),
    [("pmxcfs-hosts-entry-twice", [False, True, True, False, True]), ("bridge-port-wrong", [False, True, False, True])],
)
def test_the_reboot_that_brings_a_fault_back_is_no_part_of_the_repair(name, of_repair):
    reboots = [row for row in recording_case(name).outages if row.subject == "node:banyan" and row.incident]
    assert [row.during_repair for row in reboots if row.effect == "down"] == of_repair


def test_a_boot_without_the_error_ends_the_loss_of_a_bridge_port():
    losses = [
        finding for finding in recording_case("bridge-port-wrong").findings if finding.rule == "bridge-without-port"
    ]
    assert [time_of_day(loss.end)[:5] for loss in losses] == ["10:47", "10:56"]


def test_nothing_that_was_done_between_a_recovery_and_a_relapse_is_a_step_of_the_repair():
    times = [time_of_day(step.at) for step in leading_incident(recording_case("bridge-port-wrong")).response]
    assert times
    assert [at for at in times if "10:49:00" < at < "10:52:00"] == []


def test_a_reboot_during_a_failed_job_is_listed_and_its_downtime_is_not_denied():
    incident = leading_incident(recording_case("root-login-disabled"))
    assert ("10:37:02", "sable") in [(time_of_day(step.at), step.node) for step in incident.response]
    assert NO_DOWNTIME not in incident.impact_reason


def test_a_reboot_was_not_futile_if_the_errors_came_back_only_after_a_recovery():
    steps = leading_incident(recording_case("bridge-port-wrong")).response
    assert [step.result for step in steps if time_of_day(step.at) in ("10:43:38", "10:53:47")] == ["ended"] * 2


def test_a_boot_is_dated_by_a_clock_step_that_falls_between_two_journal_files():
    case = recording_case("clock-lost-in-power-cut")
    assert [boot.start.iso()[:16] for boot in case.history.boots if boot.start][-2:] == [
        "2026-12-25T08:45",
        "2026-12-25T10:17",
    ]
    assert "clock-lost-at-boot" in {finding.rule for finding in case.findings}


def test_a_service_that_starts_shows_that_a_module_is_back_for_all_that_had_missed_it():
    case = recording_case("upgrade-interrupted")
    (broken,) = (finding for finding in case.findings if finding.rule == "perl-modules-broken")
    assert (time_of_day(broken.end), leading_incident(case).status) == ("06:49:49", "recovered")


def test_a_guest_is_not_down_as_planned_after_its_start_at_boot_has_failed():
    rows = [row for row in rows_of("nas-export-denied-repaired", "vm:1101") if not row.planned]
    assert [(time_of_day(row.start)[:5], time_of_day(row.end)) for row in rows] == [("11:03", "11:09:53")]


def test_the_recorder_shows_an_isolated_bridge_without_the_network_configuration():
    rows = rows_of("guest-on-isolated-bridge", "ct:1202")
    periods = [(row.effect, time_of_day(row.start), time_of_day(row.end)) for row in rows]
    assert periods == [("unreachable", "10:33:08", "10:35:14"), ("unreachable", "10:39:54", "10:41:31")]


def test_the_recorded_edits_that_reconnect_a_guest_are_its_only_steps():
    steps = leading_incident(recording_case("guest-on-isolated-bridge")).response
    assert [(time_of_day(step.at), step.result) for step in steps] == [
        ("10:35:14", "ended"),
        ("10:41:31", "ended"),
    ]


def test_a_storage_that_fails_throughout_a_short_boot_was_not_merely_late():
    rows = rows_of("bridge-port-wrong", "storage:filer@banyan")
    assert [time_of_day(row.start) for row in rows] == ["10:42:15", "10:52:13"]


def test_the_reboot_of_a_guest_soon_after_that_of_its_node_is_work_of_its_own():
    rows = [row for row in rows_of("bridge-port-wrong", "vm:1101") if not row.planned]
    assert [time_of_day(row.end) for row in rows] == ["10:48:52", "10:56:12"]
