"""The task that left a lock behind is its cause, and no attempt at a repair."""

import pytest
from support.bundles.pve import case as analyze
from support.bundles.repair_logs import GUEST, RepairLog
from support.checks.case_facts import all_stories, leading_incident, time_of_day
from support.shared_cases import recording_case


def test_the_steps_have_neither_the_dead_migration_nor_the_removal_of_an_earlier_lock():
    steps = leading_incident(recording_case("migration-lock-after-manual-lock")).response
    assert [time_of_day(step.at) for step in steps] == ["07:17:22", "07:18:09", "07:19:35"]


def test_an_earlier_lock_is_listed_with_its_removal():
    story = all_stories(recording_case("migration-lock-after-manual-lock"))
    assert story.index("iberg set the lock") < story.index("iberg unlocked") < story.index("tried to migrate")


@pytest.mark.parametrize("is_locked_anew", [False, True])
def test_a_dead_migration_did_not_leave_a_lock_that_somebody_set_later(is_locked_anew):
    log = RepairLog()
    log.task(100, "qmstop", 100)
    log.task(200, "qmigrate", 100, status="unexpected status")
    if is_locked_anew:
        log.sudo(300, "qm unlock 100")
        log.update(400, 100, "-lock migrate")
    log.task(500, "qmstart", 100, status="VM is locked (migrate)")
    files = {
        "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": f"{GUEST}lock: migrate\n",
        "alpha/var/log/pve/tasks/active": "UPID:alpha:00000100:00000200:69B4C120:aptupdate::root@pam: 1 69B4C121 OK\n",
    }
    case = analyze(log.files() | files)
    story = all_stories(case)
    assert "has been locked (migrate)" in story
    assert ("an interrupted migration left the lock behind" in story) != is_locked_anew
    assert ("kim unlocked" in story) == is_locked_anew
