"""How long a guest was paused for a user or for a backup in suspend mode."""

import pytest
from support.bundles.busy_nodes import BusyNodes
from support.bundles.task_logs import TaskLog, downtimes_of


@pytest.mark.parametrize(
    ("steps", "expected"), [(["suspending guest", "resuming VM again after 8 seconds"], [(200, 208, True)]), ([], [])]
)
def test_the_pause_of_a_backup_does_not_last_until_its_resume_task(steps, expected):
    log = TaskLog()
    log.back_up(200, 2900, 100, "suspend", steps)
    log.run(201, 202, "qmpause", 100, program="qm")
    log.run(2898, 2899, "qmresume", 100, program="qm")
    assert downtimes_of(log.analyze()) == expected


def test_the_pause_of_a_user_during_a_backup_lasts_until_its_resume():
    log = TaskLog()
    log.back_up(200, 2900, 100, "snapshot")
    log.run(201, 202, "qmpause", 100)
    log.run(900, 901, "qmresume", 100)
    assert downtimes_of(log.analyze()) == [(201, 901, True)]


@pytest.mark.parametrize(
    ("step", "expected"), [("suspending guest", [(200, 1040, True)]), ("stopping virtual guest", [])]
)
def test_a_container_is_frozen_for_the_second_copy(step, expected):
    log = TaskLog()
    steps = ["first sync finished - transferred 1G bytes in 100s", step, "guest is online again after 840 seconds"]
    log.back_up(100, 1200, 200, "suspend", steps)
    assert downtimes_of(log.analyze()) == expected


def test_the_end_of_a_pause_is_also_an_event():
    log = TaskLog()
    log.back_up(100, 1200, 200, "suspend", ["suspending guest", "guest is online again after 840 seconds"])
    pauses = [event for event in log.analyze().events if event.kind == "backup.guest_paused"]
    assert [event.fields["seconds"] for event in pauses] == ["840"]


@pytest.mark.parametrize(("is_resumed", "end"), [(False, 2001), (True, 301)])
def test_a_stop_ends_a_pause_that_no_resume_has_ended(is_resumed, end):
    log = TaskLog()
    log.run(200, 201, "qmpause", 100)
    if is_resumed:
        log.run(300, 301, "qmresume", 100)
    log.run(2000, 2001, "qmstop", 100)
    log.run(2010, 2012, "qmstart", 100)
    assert downtimes_of(log.analyze()) == [(200, end, True), (2001, 2012, True)]


def test_a_vm_that_shuts_down_was_no_longer_paused():
    log = TaskLog()
    log.run(200, 201, "qmpause", 100)
    log.run(2000, 2010, "qmshutdown", 100)
    log.run(2020, 2022, "qmstart", 100)
    assert downtimes_of(log.analyze()) == [(2010, 2022, True)]


@pytest.mark.parametrize(("is_resumed", "end"), [(False, 2004), (True, 301)])
def test_a_pause_outlasts_a_backup_until_the_hibernation(is_resumed, end):
    log = TaskLog()
    log.run(200, 201, "qmpause", 100)
    if is_resumed:
        log.run(300, 301, "qmresume", 100)
    log.back_up(400, 460, 100, "suspend", ["suspending guest", "resume vm", "guest is online again after 59 seconds"])
    log.run(2000, 2004, "qmsuspend", 100)
    log.vm_ends(2004)
    log.run(2020, 2022, "qmstart", 100)
    assert downtimes_of(log.analyze()) == [(200, end, True), (2004, 2022, True)]


@pytest.mark.parametrize(
    ("halt", "undo", "effect", "word"), [("pause", "resume", "paused", "paused"), ("stop", "start", "down", "stopped")]
)
def test_a_headline_does_not_confuse_a_pause_with_a_stop(tmp_path, halt, undo, effect, word):
    case = BusyNodes(tmp_path).task(5000, halt, 100).task(5100, undo, 100).analyze()
    assert [row.effect for row in case.outages if row.subject == "vm:100"] == [effect]
    assert [each for each in ("paused", "stopped") if each in case.summary.headline] == [word]
