"""The reports of plain bundles, and of some collected twins, agree with what was measured."""

import json

import pytest
from drill.scoring.verdicts import COMBINED, judge_reports
from drill.truth import Truth, read_json
from support.checks.case_facts import leading_incident, leading_rows
from support.recordings.index import names_with_check, recording_file
from support.shared_cases import recording_case

from pveforensics.case.document import document_json, make_document
from pveforensics.timebase import SECOND

NAMES = names_with_check("score")

UNMET_CHECKS = {
    # The journal has no line about the packet filter.
    "bridged-traffic-filtered": {"lead"},
    # A VM crashed afterward, and the latest of two similar outages leads.
    "proxy-listens-on-foreign-address": {"lead"},
    # The shutdown was orderly, so its guests have rows of requested stops, and their starts are no steps.
    "ups-self-test-shuts-down": {"guests", "response"},
    # A plain bundle shows no successful replication and no web request.
    "both-copies-run": {"over"},
    "ha-local-directory": {"over", "trigger"},
    "shell-banner-breaks-replication": {"over"},
    # Only its time connects the stop of a second container with the outage, so it is neither a row nor a step.
    "migration-target-lacks-bridge": {"guests", "response"},
}


def truth_of(name):
    return read_json(recording_file(name.removesuffix("-collected"), ".truth.json"), Truth)


@pytest.mark.parametrize("name", NAMES)
def test_the_report_agrees_with_the_truth(name):
    report = json.loads(document_json(make_document(recording_case(name))))
    verdicts = judge_reports(truth_of(name), report, None)
    # The other checks are about the leading incident.
    checks = ("lead",) if verdicts["lead"] else COMBINED["whole"]
    complaints = {check: verdicts[check] for check in checks if verdicts.get(check)}
    assert set(complaints) == UNMET_CHECKS.get(name, set()), complaints


@pytest.mark.parametrize(
    ("name", "is_locked"),
    [("snapshot-gone-from-pool", True), ("snapshot-gone-from-pool-collected", True), ("snapshot-held", False)],
)
def test_a_success_ends_no_lock_that_is_still_in_the_configuration(name, is_locked):
    case = recording_case(name)
    commands = [step.command for repair in case.repairs for step in repair.steps if step.command]
    assert (leading_incident(case).status == "ongoing") is is_locked
    assert any("qm unlock 134" in command for command in commands) is is_locked
    assert any(row.end and row.end_bound != "earliest" for row in case.outages if row.kind == "lock") is not is_locked


def test_only_the_guest_that_a_successful_backup_did_not_restart_has_an_outage():
    case = recording_case("hook-blocks-restart-after-backup-collected")
    assert leading_incident(case).kind == "guest-not-restarted-by-backup"
    assert [row.subject for row in case.downtimes if not row.planned] == ["ct:244"]


def test_a_vm_that_froze_twice_did_not_hang_between_its_two_processes():
    measured = [outage for outage in truth_of("qemu-freezes").outages if outage.effect == "hung"]
    hangs = [row for row in leading_rows(recording_case("qemu-freezes")) if row.effect == "hung"]
    assert len(hangs) == 2
    for row, outage in zip(hangs, measured, strict=True):
        assert outage.start <= row.start_us / SECOND < row.end_us / SECOND <= outage.end + 5


def test_the_lost_changes_include_the_time_in_which_both_instances_ran():
    case = recording_case("both-copies-run-collected")
    (twice,) = (interval for interval in case.history.intervals if interval.state == "doubled")
    (age_s,) = (row.data_age_s for row in case.impact if row.data_age_s)
    assert age_s > twice.end.seconds_since(twice.start)


def test_the_id_maps_are_no_suspect_after_a_boot_in_which_the_container_started():
    changes = recording_case("cleanup-destroys-container-collected").history.changes
    assert {bool(change.role) for change in changes if change.subject.startswith("file:/etc/sub")} == {False}


def test_a_restart_of_corosync_that_fails_is_no_planned_loss_of_quorum():
    name = "corosync-config-unparsable"
    (row,) = (row for row in leading_rows(recording_case(name)) if row.kind == "quorum")
    (measured,) = (outage for outage in truth_of(name).outages if outage.kind == "quorum" and not outage.planned)
    assert (row.subject, row.planned) == (measured.subject, False)
    assert row.duration_s == pytest.approx(measured.duration_s, abs=10)


def test_the_stop_of_a_vm_that_had_just_hung_is_not_planned():
    stops = [row for row in leading_rows(recording_case("qemu-freezes")) if row.effect == "down"]
    assert [row.planned for row in stops] == [False, False]


def test_a_startup_delay_holds_up_only_the_guests_that_start_later():
    rows = leading_rows(recording_case("startup-delay-holds-others"))
    assert {row.subject for row in rows if not row.planned} == {"vm:132", "vm:134", "ct:241", "ct:244"}


def test_guests_that_wait_do_not_explain_the_failure_of_another_service():
    case = recording_case("startup-delay-holds-others")
    assert any("fan-control.service" in error.fields["text"] for error in case.unexplained)
    assert not any("fan-control" in line.text for row in (*case.findings, *case.benign) for line in row.evidence)


def test_a_known_problem_does_not_hide_a_shutdown_on_battery():
    case = recording_case("ups-self-test-shuts-down")
    assert any(incident.long_standing for incident in case.summary.incidents)
    assert leading_incident(case).kind == "shutdown-after-power-failure"
    assert len({row.subject for row in leading_rows(case) if row.kind == "guest"}) == 6


def test_a_container_that_did_not_start_on_the_target_is_down_from_its_stop():
    name = "migration-target-lacks-bridge"
    (row,) = (row for row in leading_rows(recording_case(name)) if row.subject == "ct:755")
    (measured,) = (outage for outage in truth_of(name).outages if outage.subject == "ct:755" and not outage.planned)
    assert row.duration_s == pytest.approx(measured.duration_s, abs=5)
    assert "no_effect" not in [step.result for step in leading_incident(recording_case(name)).response]
