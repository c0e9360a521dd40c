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
    assert [row.at.seconds_since(START) for row in found.story] == [205]


def test_a_container_that_ends_right_after_its_backup_was_not_stopped_for_it():
    log = complete_log()
    log.task(20, "vzstart", 200)
    back_up(log, 200, 210)
    container_ends(log, 230)
    log.task(500, "vzstart", 200)
    assert downtimes(case(log.files() | CONTAINER)) == [("ct:200", 230, 501, False)]


def test_a_process_that_ends_right_after_a_reboot_is_an_outage():
    log = complete_log()
    log.task(200, "qmreboot", 100)
    log.task(203, "qmstart", 100)
    log.say(225, "qmeventd[998]: Starting cleanup for 100")
    log.task(500, "qmstart", 100)
    (row,) = leading_rows(log.analyze())
    assert (row.subject, row.start.seconds_since(START), row.planned) == ("vm:100", 225, False)
