"""Whether a stop of a guest was planned depends on how the work for it ended, and on which process it was about."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import leading_rows

CONTAINER = {"alpha/etc/pve/nodes/alpha/lxc/200.conf": "arch: amd64\nhostname: wiki\nonboot: 1\n"}


def complete_log():
    log = RepairLog()
    log.say(1, "rsyslogd[410]: rsyslogd was HUPed")
    return log


def downtimes(found):
    rows = (row for row in found.outages if row.effect == "down")
    return [(row.subject, row.start.seconds_since(START), row.end.seconds_since(START), row.planned) for row in rows]


def container_ends(log, second):
    log.say(second, "systemd[1]: pve-container@200.service: Deactivated successfully.")


def container_starts(log, second):
    log.say(second, "systemd[1]: Started pve-container@200.service - PVE LXC Container: 200.")


def back_up(log, first, last):
    log.say(first, "pvescheduler[888]: INFO: Starting Backup of VM 200 (lxc)")
    log.say(last, "pvescheduler[888]: INFO: Finished Backup of VM 200 (00:00:30)")


@pytest.mark.parametrize("kind", ["qmrestore", "qmrollback"])
@pytest.mark.parametrize(("status", "is_planned"), [("OK", True), ("the archive is truncated", False)])
def test_a_stop_for_a_restore_or_rollback_is_an_outage_if_that_fails(kind, status, is_planned):
    log = complete_log()
    log.task(20, "qmstart", 100)
    log.task(200, "qmshutdown", 100)
    log.task(210, kind, 100, status=status)
    log.task(400, kind, 100)
    log.task(500, "qmstart", 100)
    found = log.analyze()
    assert downtimes(found) == [("vm:100", 201, 501, is_planned)]
    assert found.summary.status == ("no_failure" if is_planned else "recovered")


def test_a_backup_in_stop_mode_is_planned_downtime_of_a_container():
    log = complete_log()
    log.task(20, "vzstart", 200)
    back_up(log, 200, 260)
    container_ends(log, 205)
    container_starts(log, 255)
    found = case(log.files() | CONTAINER)
    assert downtimes(found) == [("ct:200", 205, 260, True)]
    assert found.summary.status == "no_failure"


def test_a_container_that_ends_right_after_its_backup_was_not_stopped_for_it():
    log = complete_log()
    log.task(20, "vzstart", 200)
    back_up(log, 200, 210)
    container_ends(log, 230)
    log.task(500, "vzstart", 200)
    assert downtimes(case(log.files() | CONTAINER)) == [("ct:200", 230, 501, False)]


@pytest.mark.parametrize("has_task", [True, False])
def test_a_container_that_is_back_at_once_was_rebooted_only_if_it_needed_no_start_task(has_task):
    log = complete_log()
    log.task(20, "vzstart", 200)
    container_ends(log, 230)
    container_starts(log, 250)
    if has_task:
        log.task(250, "vzstart", 200)
    assert case(log.files() | CONTAINER).summary.status == ("recovered" if has_task else "no_failure")


@pytest.mark.parametrize("has_ended", [True, False])
def test_a_migration_does_not_hide_the_end_of_a_container_on_its_target(has_ended):
    source, target = complete_log(), complete_log()
    source.task(20, "vzstart", 200)
    upid = f"UPID:alpha:00002000:00004E20:{START.us // 10**6 + 200:08X}:vzmigrate:200:ada@pve:"
    source.say(200, f"pvedaemon[800]: <ada@pve> starting task {upid}")
    container_ends(source, 202)
    source.say(211, f"pvedaemon[800]: <ada@pve> end task {upid} OK")
    target.task(209, "vzstart", 200, program="pct")
    if has_ended:
        container_ends(target, 225)
        target.task(500, "vzstart", 200)
    log_of_source = source.files()["alpha/var/log/syslog"].replace("alpha", "beta")
    found = case(target.files() | CONTAINER | {"beta/var/log/syslog": log_of_source})
    assert (("ct:200", 225, 501, False) in downtimes(found)) == has_ended
    assert found.summary.status == ("recovered" if has_ended else "no_failure")


def test_a_process_that_ends_right_after_a_reboot_is_an_outage():
    log = complete_log()
    log.task(200, "qmreboot", 100)
    log.task(203, "qmstart", 100)
    log.say(225, "qmeventd[998]: Starting cleanup for 100")
    log.task(500, "qmstart", 100)
    (row,) = leading_rows(log.analyze())
    assert (row.subject, row.start.seconds_since(START), row.planned) == ("vm:100", 225, False)
