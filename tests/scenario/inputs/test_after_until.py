"""Task lists and command output are read in full, but a failure that they show after `--until` is not reported."""

import pytest
from support.bundles.pve import case_on_disk, pack
from support.bundles.repair_logs import START
from support.bundles.task_logs import CONTAINER_FILE, TaskLog
from support.checks.case_facts import fields_of
from support.recordings.index import recording_path

from pveforensics.pipeline import Options, analyze


def rules_until(recording, until):
    case = analyze([str(recording_path(recording))], pack(), Options(until=until, logs=False))
    return {finding.rule for finding in case.findings}


@pytest.mark.parametrize(("time", "is_reported"), [("02:09:59", False), ("02:12:00", True)])
def test_a_vm_is_stuck_only_after_its_reboot_has_timed_out(time, is_reported):
    rules = rules_until("qmeventd-not-running", f"2027-01-02T{time}Z")
    assert ("reboot-without-qmeventd" in rules) is is_reported


@pytest.mark.parametrize(("second", "is_reported"), [(150, False), (450, True)])
def test_a_later_restore_has_not_erased_its_guest_yet(tmp_path, second, is_reported):
    log = TaskLog()
    log.run(100, 110, "vzshutdown", 200)
    log.run(200, 400, "vzrestore", 200, "unable to restore CT 200 - command 'tar xpf -' failed: exit code 2")
    log.others[CONTAINER_FILE] = ""
    found = case_on_disk(tmp_path, log.files(), until=START.plus(second).iso())
    assert bool(fields_of(found, "erased")) is is_reported


@pytest.mark.parametrize(("second", "is_reported"), [(150, False), (1500, True)])
def test_a_later_task_is_not_unfinished_yet(tmp_path, second, is_reported):
    log = TaskLog()
    running = log.list_task(200, 200, "vzstop", 200)
    log.listed.clear()
    later = log.list_task(2000, 2010, "qmstart", 100)
    log.others["alpha/var/log/pve/tasks/active"] = f"{running} 0\n{later} 1 {START.us // 10**6 + 2010:08X} OK\n"
    found = case_on_disk(tmp_path, log.files(), until=START.plus(second).iso())
    assert bool(fields_of(found, "unfinished")) is is_reported


@pytest.mark.parametrize(("time", "is_running"), [("15:02:02", False), ("15:30:00", True)])
def test_a_later_sample_does_not_show_a_guest_running_on_a_fenced_node(time, is_running):
    options = Options(until=f"2027-01-04T{time}Z", logs=False)
    case = analyze([str(recording_path("switch-fences-armed-nodes"))], pack(), options)
    states = {guest.guest: guest.state for guest in case.at_end.guests}
    assert (states["vm:101"] == "running") is is_running


def test_a_failed_unit_is_not_reported_merely_because_the_log_begins_later():
    assert "unit-in-bad-state" not in rules_until("pveproxy-ignores-stop", "2027-01-02T16:26:29Z")


def test_a_failed_unit_without_any_log_is_reported_within_the_selected_time(tmp_path):
    listing = (
        "### [alpha] systemctl list-units --failed --no-pager ###\n"
        "# began 2026-03-14T02:20:00+0000, limit 15 s\n"
        "  UNIT         LOAD   ACTIVE SUB    DESCRIPTION\n"
        "* tidy.service loaded failed failed Site job\n"
    )
    found = case_on_disk(tmp_path, {"alpha/commands/systemctl-failed.txt": listing}, until="2026-03-14T03:00:00Z")
    assert "unit-in-bad-state" in {finding.rule for finding in found.findings}
