"""An error that stopped shows what was done about it, even where no line does."""

import pytest
from support.bundles.pve import case as analyze
from support.bundles.repair_logs import START, RepairLog
from support.bundles.task_logs import TaskLog
from support.checks.case_facts import leading_incident, listed_rows
from support.shared_cases import recording_case

NO_MEDIA = "ide0: explicit media parameter is required for iso images"
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"


def fixes(case):
    steps = leading_incident(case).response
    return {round(step.at.seconds_since(START)): step.text for step in steps if step.result == "prepared"}


def refused_drive():
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=NO_MEDIA)
    log.task(600, "qmstart", 100)
    return log


def test_a_logged_edit_of_the_drive_is_the_only_fix():
    log = refused_drive()
    log.update(500, 100, "-ide0 local:iso/a.iso,media=cdrom")
    assert list(fixes(log.analyze())) == [500]


@pytest.mark.parametrize(("shut_down_by", "is_without_task"), [(1602, False), (995, True)])
def test_a_shutdown_that_began_before_a_hang_can_have_ended_the_process(shut_down_by, is_without_task):
    log = TaskLog()
    log.run(20, 22, "qmstart", 100)
    log.run(990, shut_down_by, "qmshutdown", 100, "received interrupt" if is_without_task else "OK")
    error = "qmp command 'query-status' failed - unable to connect to VM 100 qmp socket - timeout after 51 retries"
    for second in range(1000, 1600, 10):
        log.say(second, f"pvestatd[900]: VM 100 qmp command failed - VM 100 {error}")
    log.vm_ends(1601)
    log.run(1700, 1702, "qmstart", 100)
    steps = [step for incident in log.analyze().summary.incidents for step in incident.response]
    assert any(step.at.seconds_since(START) == 1601 for step in steps) is is_without_task


@pytest.mark.parametrize(
    ("program", "is_rebooted", "is_interrupted"),
    [("pve-guests", False, True), ("pve-guests", True, False), ("pvedaemon", False, False)],
)
def test_a_delay_was_interrupted_only_if_the_boot_went_on_early(program, is_rebooted, is_interrupted):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(95, "systemd-logind[512]: System is rebooting.")
    log.task(98, "qmshutdown", 100, "root@pam", program="pve-guests")
    log.say(109, "systemd-journald[301]: Journal stopped")
    log.say(160, BOOT)
    log.task(190, "qmstart", 101, "root@pam", program="pve-guests")
    log.say(192, "pvesh[900]: Waiting for 1800 seconds (startup delay)")
    if is_rebooted:
        log.say(600, "systemd-logind[512]: System is rebooting.")
        log.say(610, "systemd-journald[301]: Journal stopped")
        log.say(670, BOOT)
    log.task(700, "qmstart", 100, "root@pam", program=program)
    assert any("interrupted" in text for text in fixes(log.analyze()).values()) == is_interrupted


@pytest.mark.parametrize(
    ("recording", "deed"),
    [
        ("hook-blocks-restart-after-backup-collected", "marked as executable"),
        ("bind-mount-source-recreated", "/run/ctshare was created"),
    ],
)
def test_the_error_shows_what_was_done_to_a_path(recording, deed):
    assert deed in leading_incident(recording_case(recording)).fix


def test_the_return_of_a_guest_has_its_name_once():
    assert leading_incident(recording_case("manual-recovery")).fix.count("VM 101") == 1


@pytest.mark.parametrize(
    ("last_status", "words"),
    [
        ("half-installed qemu-server:amd64 8.3.10", "was started"),
        ("installed qemu-server:amd64 8.3.10", "was started"),
        ("unpacked qemu-server:amd64 8.3.8", "was changed"),
    ],
    ids=["interrupted", "rolled back", "unpacked"],
)
def test_a_package_was_changed_only_if_dpkg_unpacked_it(last_status, words):
    steps = ("upgrade qemu-server:amd64 8.3.10 8.3.8", "status half-installed qemu-server:amd64 8.3.10")
    log = "".join(f"2026-03-14 02:06:45 {step}\n" for step in (*steps, f"status {last_status}"))
    case = analyze({**refused_drive().files(), "alpha/var/log/dpkg.log": log})
    (change,) = (change for change in case.history.changes if change.is_of_packages)
    assert ("was being" in change.what) is (words == "was started")
    assert listed_rows(case, "qemu-server", words)
