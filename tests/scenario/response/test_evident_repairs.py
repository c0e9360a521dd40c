"""An error that stopped shows what was done about it, even where no line does."""

import pytest
from support.bundles.pve import case as analyze
from support.bundles.repair_logs import START, TOO_MANY_CORES, RepairLog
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


@pytest.mark.parametrize(
    ("error", "corrected_by"),
    [("start failed: QEMU exited with code 1", 400), (NO_MEDIA, 600), (TOO_MANY_CORES, 600)],
)
def test_a_drive_was_corrected_by_the_first_start_that_got_past_it(error, corrected_by):
    log = refused_drive()
    log.task(400, "qmstart", 100, status=error)
    case = log.analyze()
    assert [second for second, text in fixes(case).items() if "ide0" in text] == [corrected_by]
    *_, retry = (row for row in listed_rows(case) if row.result == "no_effect")
    assert ("QEMU exited" in retry.text) is (corrected_by == 400)
    assert (retry.at.seconds_since(START), retry.count) == ((400, 1) if corrected_by == 400 else (200, 2))


def test_a_logged_edit_of_the_drive_is_the_only_fix():
    log = refused_drive()
    log.update(500, 100, "-ide0 local:iso/a.iso,media=cdrom")
    assert list(fixes(log.analyze())) == [500]


def test_a_drive_that_another_version_accepts_was_not_corrected():
    downgrade = "2026-03-14 02:06:45 upgrade qemu-server:amd64 8.3.10 8.3.8\n"
    downgrade += "2026-03-14 02:06:48 status installed qemu-server:amd64 8.3.8\n"
    case = analyze({**refused_drive().files(), "alpha/var/log/dpkg.log": downgrade})
    assert not any("ide0" in text for text in fixes(case).values())


def test_a_drive_need_not_have_been_corrected_after_a_command_that_installs_packages():
    log = refused_drive()
    log.sudo(400, "apt install qemu-server=8.3.8")
    assert not fixes(log.analyze())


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
