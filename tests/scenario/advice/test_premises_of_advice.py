"""Advice appears only with its premise, and the brief keeps the fix that the report knows."""

import re

import pytest
from support.bundles.edited_node import STORAGES, EditedNode
from support.shared_cases import recording_case

from pveforensics.advice.needs import Need
from pveforensics.advice.plan.drafts import write_goal
from pveforensics.case.document import make_document
from pveforensics.pipeline import analyze
from pveforensics.report.brief.content import Brief
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack

SHARE = "nfs: ssd\n\tserver 192.0.2.9\n\texport /vms\n\tcontent images\n"


def follow_ups(case):
    """Return the goals of the brief, the next step first."""
    report = StoryReport(make_document(case))
    brief = Brief(report)
    next_steps = [statement for statement in brief.lead if statement.kind == "next_step"]
    return [goal.text.removeprefix("Next step: ") for goal in (*next_steps, *brief.follow_ups)]


def failed_start(folder, error, *, later_storages=""):
    node = EditedNode()
    node.now += 600
    node.task("qmshutdown", 101)
    node.running.remove(101)
    node.task("qmstart", 101, error)
    if later_storages:
        node.now += 120
        node.write(STORAGES, later_storages)
    return analyze([node.collect(folder)], load_pack(examples=False))


@pytest.mark.parametrize(
    ("error", "option", "role"),
    [
        ("storage 'ssd' is not online", "disable", "next"),
        ("storage 'ssd' is not online", "nodes beta", "next"),
        ("storage 'ssd' is disabled", "disable", "cause"),
    ],
)
def test_a_storage_setting_explains_only_the_start_that_it_refused(tmp_path, error, option, role):
    case = failed_start(tmp_path, error, later_storages=f"{SHARE}\t{option}\n")
    needs = [state.fields for state in case.history.intervals if state.state == "unmet"]
    assert [need["role"] for need in needs if need.get("guest") == "vm:101"] == [role]


@pytest.mark.parametrize(
    "error",
    [
        "storage 'ssd' is not online",
        "unable to activate storage 'ssd' - directory '/mnt/pve/ssd' does not exist or is unreachable",
    ],
)
def test_one_repair_checks_the_server_enables_its_storage_and_starts_the_guest(tmp_path, error):
    (repair,) = failed_start(tmp_path, error, later_storages=f"{SHARE}\tdisable\n").repairs
    expected = ["ping -c 3 192.0.2.9", "pvesm set ssd --disable 0", "qm start 101"]
    assert [step.command for step in repair.steps if step.command in expected] == expected


def test_another_error_keeps_its_repair_next_to_a_disabled_storage(tmp_path):
    case = failed_start(tmp_path, "no physical interface on bridge 'vmbr0'", later_storages=f"{SHARE}\tdisable\n")
    assert {repair.procedure for repair in case.repairs} == {"requirement-storage-disabled", "guest-start-error"}


@pytest.mark.parametrize(("name", "is_renamed"), [("nic-renamed", True), ("bridge-port-wrong", False)])
def test_nic_names_are_pinned_only_after_one_has_changed(name, is_renamed):
    losses = [finding for finding in recording_case(name).findings if finding.rule == "bridge-without-port"]
    assert {any(remedy.step == "later" for remedy in loss.remedies) for loss in losses} == {is_renamed}


@pytest.mark.parametrize(
    ("error", "name"),
    [
        ("no physical interface on bridge 'vmbr0'", "bridge-ports"),
        ("KVM virtualisation configured, but not available", "virtualization"),
        ("the flux valve is stuck", "db101"),
    ],
)
def test_the_brief_has_the_fix_of_a_known_start_error_and_else_the_goal(tmp_path, error, name):
    first = follow_ups(failed_start(tmp_path, error))[0]
    assert name in first


def test_the_brief_has_a_fix_that_names_a_setting():
    assert "tmpdir" in follow_ups(recording_case("backup-without-acls"))[0]


def test_data_that_a_run_may_have_overwritten_is_saved_after_disabling_its_job():
    saving, *_ = recording_case("ha-local-directory").repairs
    assert saving.steps[0].command == "pvesr disable 3030-0"
    assert re.match(r"Disable replication job 3030-0\b.* any newer data", saving.goal)


@pytest.mark.parametrize("procedure", ["newer-data-on-replica", "newer-data-undecided"])
@pytest.mark.parametrize("enabled", [["101-0"], []], ids=["one job is enabled", "none is"])
def test_saving_the_data_of_several_guests_begins_with_any_job_that_is_enabled(procedure, enabled):
    jobs = {"vm:100": [], "vm:101": enabled}
    facts = ({"guest": guest, "target": "alpha", "enabled_jobs": own} for guest, own in jobs.items())
    needs = [Need(procedure, f"{each['guest']} on alpha", each) for each in facts]
    goal = write_goal(next(each for each in load_pack().procedures if each.id == procedure), needs)
    assert goal.startswith("Disable replication job 101-0") == bool(enabled)
    assert "VM 100 and VM 101" in goal


def test_a_guest_with_a_local_disk_is_not_left_outside_ha_without_a_word():
    repairs = recording_case("ha-local-directory").repairs
    assert [repair.guests for repair in repairs if repair.procedure == "leftover-local-disks"] == [("vm:2040",)]


def test_the_data_of_a_failing_disk_is_copied_first():
    assert follow_ups(recording_case("disk-errors"))[0].startswith("Copy the data")


def test_the_backup_of_a_guest_that_does_not_exist_is_not_repeated():
    (only,) = follow_ups(recording_case("ordinary-night-plain"))
    assert only == "Correct the job that refers to guest 943, which does not exist."


def test_the_check_of_a_job_answers_no_other_job():
    goals = " ".join(follow_ups(recording_case("shell-banner-breaks-replication")))
    assert set(re.findall(r"\b\d+-0\b", goals)) == {"752-0"}


def test_an_explained_failure_that_is_over_gets_no_check():
    (measure,) = follow_ups(recording_case("migration-target-lacks-bridge"))
    assert measure.startswith("Configure the same bridges")


def test_a_guest_that_waits_for_services_is_started_after_them():
    services, start, *_ = follow_ups(recording_case("hosts-entry-half-repaired"))
    assert "pvestatd" in services
    assert start.endswith("start CT 200.")


def readings_of_journal(case):
    return [step for step in case.steps if step.remedy.command.startswith("journalctl --until")]


def test_a_journal_that_the_bundle_has_is_not_asked_for():
    assert readings_of_journal(recording_case("share-hangs-until-reset")) == []


def test_the_journal_is_asked_for_if_only_an_excerpt_was_given(tmp_path):
    excerpt = tmp_path / "grep.txt"
    excerpt.write_text(
        "Mar 14 01:31:40 alpha pve-ha-lrm[1900]: watchdog active\n"
        "Mar 14 02:14:06 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates\n"
        "Mar 14 02:16:12 alpha watchdog-mux[815]: Watchdog driver 'Software Watchdog', version 0\n"
    )
    assert readings_of_journal(analyze([excerpt], load_pack(examples=False)))


def test_the_brief_starts_the_guests_after_the_repair_of_their_mount():
    _, start, *_ = follow_ups(recording_case("damaged-superblock"))
    assert re.findall(r"VM (\d+)", start) == ["100", "101", "102"]
