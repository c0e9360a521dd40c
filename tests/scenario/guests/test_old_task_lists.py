"""The task list and `systemctl status` reach further back than the system log."""

import pytest
from support.bundles.task_logs import TaskLog, downtimes_of
from support.checks.case_facts import leading_impact
from support.shared_cases import recording_case

from pveforensics.sources.logfiles import is_full_system_log

STATUS = """\
* pve-guests.service - PVE guests
     Loaded: loaded (/usr/lib/systemd/system/pve-guests.service; enabled; preset: enabled)
     Active: active (exited) since Sat 2026-03-14 01:00:00 UTC; 2h ago

Mar 14 01:00:00 alpha systemd[1]: Starting pve-guests.service - PVE guests...
Mar 14 01:00:01 alpha pvesh[500]: Starting VM 100
Mar 14 01:00:02 alpha pve-guests[501]: VM 100 started with PID 600.
Mar 14 01:40:00 alpha pvedaemon[800]: worker 801 started
Mar 14 02:10:00 alpha pveproxy[900]: worker 901 started
"""


def log_with_old_start():
    log = TaskLog()
    log.others["alpha/commands/systemctl-status.txt"] = STATUS
    return log


def test_the_status_of_units_is_no_complete_log():
    programs = {"systemd", "pvesh", "pve-guests", "pvedaemon", "pveproxy"}
    assert is_full_system_log("alpha/commands/journal.txt", programs)
    assert not is_full_system_log("alpha/commands/systemctl-status.txt", programs)


def test_the_list_fills_the_time_between_an_old_line_and_the_log():
    log = log_with_old_start()
    log.list_task(-900, -890, "qmshutdown", 100)
    log.list_task(-800, -798, "qmstart", 100)
    log.run(200, 210, "qmshutdown", 100)
    log.run(230, 232, "qmstart", 100)
    assert downtimes_of(log.analyze()) == [(-890, -798, True), (210, 232, True)]


def test_a_listed_shutdown_by_a_backup_does_not_leave_its_vm_down():
    log = log_with_old_start()
    log.list_task(-905, -600, "vzdump", "", user="root@pam")
    log.list_task(-900, -890, "qmshutdown", 100, user="root@pam")
    assert not downtimes_of(log.analyze())


def test_a_listed_shutdown_that_failed_stops_nothing():
    log = log_with_old_start()
    log.list_task(-900, -840, "qmshutdown", 100, "VM quit/powerdown failed - got timeout")
    assert not downtimes_of(log.analyze())


def test_the_list_alone_begins_no_history():
    log = TaskLog()
    log.list_task(-900, -890, "qmshutdown", 100)
    assert not downtimes_of(log.analyze())


def test_the_list_has_the_results_of_the_members_of_a_bulk_action():
    log = TaskLog()
    for first, bulk, member in ((200, "stopall", "vzshutdown"), (230, "startall", "vzstart")):
        log.run(first, first + 6, bulk, "")
        upid = log.list_task(first + 1, first + 5, member, 200)
        log.say(first + 1, f"pvedaemon[800]: <ada@pve> starting task {upid}")
    log.container_ends(204)
    assert downtimes_of(log.analyze()) == [(204, 235, True)]


@pytest.mark.parametrize(
    ("error", "expected"), [("startup for container '200' failed", [(210, 902, False)]), ("CT 200 not running", [])]
)
def test_the_error_of_a_listed_reboot_shows_whether_it_stopped_its_container(error, expected):
    log = TaskLog()
    log.run(20, 22, "vzstart", 200)
    log.list_task(200, 210, "vzreboot", 200, error)
    log.run(900, 902, "vzstart", 200)
    assert downtimes_of(log.analyze()) == expected


def test_a_guest_that_was_migrated_before_the_journal_goes_down_with_its_new_node():
    found = recording_case("crash-after-unlogged-migration")
    assert set(leading_impact(found)) == {"vm:601", "ct:602", "vm:603", "ct:606", "vm:607"}
