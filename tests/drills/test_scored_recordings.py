"""The episodes that once surprised the analysis pass the scorer."""

import json

import pytest
from drill.scoring.verdicts import COMBINED, judge_reports
from drill.truth import Truth, read_json
from support.checks.case_facts import (
    cause_rule,
    leading_incident,
    leading_rows,
    main_failure,
    missing_from,
    rules_of,
    topics,
)
from support.recordings.index import names_with_check, recording_file
from support.shared_cases import recording_case

from pveforensics.advice.prevention import SECOND_LINK
from pveforensics.case.document import document_json, make_document
from pveforensics.model import LIKELY
from pveforensics.report.brief.html import brief_html

NAMES = names_with_check("score-with-rows")

UNMET_CHECKS = {
    # Only the storages of the unreachable node logged errors, and one server explains them as well.
    "address-edit-reverted": {"outages"},
    # No refused task shows the lock.
    "rollback-fails": {"outages"},
}


@pytest.mark.parametrize("name", NAMES)
def test_the_report_agrees_with_the_truth(name):
    report = json.loads(document_json(make_document(recording_case(name))))
    verdicts = judge_reports(read_json(recording_file(name, ".truth.json"), Truth), report, None)
    assert verdicts["lead"] == []
    complaints = {check: verdicts[check] for check in (*COMBINED["whole"], "outages") if verdicts.get(check)}
    assert set(complaints) == UNMET_CHECKS.get(name, set()), complaints


def test_the_option_that_the_repair_removed_is_the_cause():
    assert [change.key for change in recording_case("too-many-vcpus").history.changes if change.role == "cause"] == [
        "vcpus"
    ]


def test_work_on_the_console_is_not_credited_to_an_open_session():
    steps = leading_incident(recording_case("interface-taken-down")).response
    assert [step.actor for step in steps if not step.automatic] == [None, None, "root@pam"]


def test_the_move_that_restored_a_directory_is_one_step():
    steps = leading_incident(recording_case("bind-mount-missing")).response
    assert [step.actor for step in steps] == ["wiremu", "root@pam", "wiremu", "root@pam"]


def test_a_qdevice_stays_unreachable_across_a_restart_of_corosync():
    rows = {row.subject: row for row in leading_rows(recording_case("qdevice-dead-corosync-restarted"))}
    assert abs(rows["qdevice:lonn"].end.seconds_since(rows["quorum:lonn"].end)) <= 1


def test_the_jobs_that_failed_during_a_fence_are_part_of_it():
    jobs = [row for row in leading_rows(recording_case("fenced-after-corosync-stop")) if "replication" in row.subject]
    assert [(row.subject, row.planned) for row in jobs] == [
        ("replication:7002-0", False),
        ("replication:8002-0", False),
    ]


def test_a_backup_does_not_age_while_its_node_is_shut_down():
    assert "last-backup-outdated" not in {finding.rule for finding in recording_case("vm-killed").findings}


def test_shared_traffic_does_not_explain_a_wrong_key():
    case = recording_case("corosync-key-replaced")
    in_incident = {key for role in leading_incident(case).roles for key in role.findings}
    assert cause_rule(case) == "corosync-packets-refused"
    assert "corosync-beside-storage" not in rules_of(case, in_incident)


def test_jobs_that_fail_together_are_one_incident():
    subjects = {row.subject for row in leading_rows(recording_case("storage-restricted-to-source"))}
    assert subjects == {"replication:311-0", "replication:420-0"}


def test_a_pause_of_the_clients_dates_a_hang_of_pveproxy():
    case = recording_case("pveproxy-hangs")
    (row,) = leading_rows(case)
    assert (row.subject, row.basis) == ("web:banksia", "inferred")
    assert row.duration_s == pytest.approx(126, abs=15)


def test_the_error_of_most_guests_explains_their_failed_starts():
    assert "vmbr0" in leading_incident(recording_case("networking-disabled")).cause.brief


def test_the_deletion_of_a_guest_is_the_cause_and_no_step_of_the_repair():
    case = recording_case("wrong-guest-destroyed")
    assert cause_rule(case) == "guest-deleted-and-restored"
    assert "tegan" not in [step.actor for step in leading_incident(case).response]


def test_only_the_guest_that_missed_the_boot_had_an_outage():
    assert [row.subject for row in leading_rows(recording_case("autostart-dropped")) if not row.planned] == ["vm:142"]


def test_a_wrong_route_of_a_node_does_not_cut_off_its_guests():
    rows = leading_rows(recording_case("vpn-route-covers-lan"))
    assert [row.subject for row in rows if row.subject.startswith(("vm:", "ct:"))] == ["vm:141"]


def test_the_return_of_the_voter_that_restores_quorum_ends_the_outage():
    """The QDevice gave pve-east its quorum four seconds before pve-west joined."""
    steps = leading_incident(recording_case("last-node-fenced-in-maintenance")).response
    assert [(step.node, step.result) for step in steps if "QDevice" in step.text] == [("pve-east", "ended")]
    assert [step.result for step in steps if step.node == "pve-west"] == ["unknown"]


def test_an_announced_shutdown_leaves_no_question_about_a_loss_of_quorum():
    (loss,) = [finding for finding in recording_case("one-of-two-nodes-off").findings if finding.rule == "lost-quorum"]
    assert (loss.causes[0].cause, loss.causes[0].decided_by) == ("planned", "")


def test_a_link_that_was_back_long_before_does_not_explain_a_dead_nas():
    offline = [finding for finding in recording_case("nas-dies").findings if finding.rule == "storage-offline"]
    assert {finding.causes[0].cause for finding in offline} == {"storage_stall"}


def test_the_edit_that_disabled_the_start_at_boot_is_the_cause():
    causes = [change for change in recording_case("autostart-dropped").history.changes if change.role == "cause"]
    assert [(change.key, change.new, change.actor) for change in causes] == [("onboot", "0", "priya@pve")]


def test_a_deleted_guest_has_one_downtime_and_has_lost_data():
    case = recording_case("wrong-guest-destroyed")
    assert [(row.subject, row.planned) for row in leading_rows(case)] == [("ct:251", False)]
    assert leading_incident(case).impact_level == "major"
    assert "tegan" in leading_incident(case).cause.text


def test_a_start_that_hung_is_an_outage_and_lists_the_change_that_it_waited_for():
    case = recording_case("zvol-link-missing")
    assert cause_rule(case) == "guest-start-stalled"
    assert "farah" in {step.actor for step in leading_incident(case).response}


def test_the_stop_of_a_container_saves_its_configuration_and_is_no_step():
    steps = leading_incident(recording_case("installer-stops-containers")).response
    assert [step for step in steps if step.basis == "inferred"] == []


def test_a_storage_is_back_only_after_the_poll_that_waited_for_it():
    case = recording_case("address-edit-reverted")
    *_, edit = (step for step in leading_incident(case).response if not step.automatic)
    ends = {row.subject: row.end for row in leading_rows(case) if row.subject.startswith("storage:")}
    assert ends.keys() == {"storage:nas@banksia", "storage:backup@banksia"}
    assert all(0 < end.seconds_since(edit.at) < 20 for end in ends.values())


def test_a_proxy_that_had_to_be_killed_had_hung():
    case = recording_case("pveproxy-hangs")
    assert leading_incident(case).cause.basis == "stated"
    assert any("send KILL" in line.text for line in main_failure(case).evidence)


def test_nodes_that_lose_one_server_together_point_to_it():
    assert "server" in leading_incident(recording_case("nas-dies")).cause.origin
    assert leading_incident(recording_case("interface-taken-down")).cause.origin == ""


def test_the_stop_of_a_needed_service_just_before_a_failure_is_its_cause():
    incident = leading_incident(recording_case("installer-stops-containers"))
    assert missing_from(incident.cause.text, "minh", "systemctl restart lxc") == []


def test_a_brief_has_the_lead_of_an_unknown_cause_and_no_advice_about_this_tool():
    assert "ip route add" in brief_html(make_document(recording_case("vpn-route-covers-lan")))
    document = make_document(recording_case("interface-taken-down"))
    assert any("pveforensics-recorder" in step.remedy.command for step in document.steps)


def test_an_edit_from_before_the_last_boot_is_no_recent_change():
    assert "changes" not in topics(recording_case("ordinary-night"))


def test_a_pause_that_the_recorder_saw_is_explained_by_the_full_storage():
    case = recording_case("storage-full")
    assert cause_rule(case) == "recorded-guest-pause"
    assert "ssd" in leading_incident(case).cause.brief


def test_a_storage_that_kept_a_guest_down_after_a_boot_is_not_expected():
    rows = leading_rows(recording_case("data-disk-not-mounted"))
    assert [row.planned for row in rows if row.subject == "storage:ssd@kauri"] == [False]


def test_a_full_storage_is_the_likely_reason_for_a_recorded_pause():
    cause = leading_incident(recording_case("storage-full")).cause
    assert (cause.basis, cause.confidence) == ("weighed", LIKELY)
    assert "ssd" in cause.brief


def test_a_second_link_is_not_advised_against_a_firewall_rule():
    steps = recording_case("firewall-drops-corosync").steps
    assert [step.immediate for step in steps if step.remedy.goal == SECOND_LINK] == [False]
