"""A request explains a stop only if the guest was running until then."""

import pytest
from support.bundles.task_logs import TaskLog, downtimes_of

CLEANUP = "qmeventd[998]: Starting cleanup for 100"
LISTENS = "migration listens on unix:/run/qemu-server/100.migrate"
SCOPE_ENDED = "systemd[1]: 100.scope: Deactivated successfully."


def stopped_and_started(end, ended):
    log = TaskLog()
    log.run(20, 22, "qmstart", 100)
    log.say(ended, end)
    log.run(400, 404, "qmstop", 100)
    log.run(500, 502, "qmstart", 100)
    return log.analyze()


@pytest.mark.parametrize("end", [CLEANUP, SCOPE_ENDED])
@pytest.mark.parametrize("died", [200, 390])
def test_a_stop_of_a_vm_that_had_died_hides_no_outage(end, died):
    found = stopped_and_started(end, died)
    assert downtimes_of(found) == [(died, 502, False)]
    assert found.summary.status == "recovered"


@pytest.mark.parametrize(("end", "since"), [(CLEANUP, 402), (SCOPE_ENDED, 404)])
def test_a_stop_explains_the_end_that_follows_it(end, since):
    assert downtimes_of(stopped_and_started(end, 402)) == [(since, 502, True)]


@pytest.mark.parametrize(
    ("mode", "steps"), [("snapshot", ["status = stopped"]), ("stop", ["status = stopped"]), ("snapshot", [])]
)
def test_the_backup_of_a_stopped_vm_begins_no_downtime(mode, steps):
    log = TaskLog()
    log.back_up(200, 500, 100, mode, steps)
    log.vm_ends(498)
    log.run(2000, 2002, "qmstart", 100)
    assert downtimes_of(log.analyze()) == []


@pytest.mark.parametrize("is_start_logged", [True, False])
def test_a_running_vm_that_ends_with_its_backup_is_down(is_start_logged):
    log = TaskLog()
    if is_start_logged:
        log.run(20, 22, "qmstart", 100)
    log.back_up(200, 500, 100, "snapshot", [] if is_start_logged else ["status = running"])
    log.vm_ends(498)
    log.run(2000, 2002, "qmstart", 100)
    assert downtimes_of(log.analyze()) == [(498, 2002, False)]


def target_of_migration(home, stopper="qm"):
    """Alpha starts VM 100 for a migration and stops it again. `home` has its configuration, and beta has no log."""
    log = TaskLog()
    log.others[f"alpha/etc/pve/nodes/{home}/qemu-server/100.conf"] = log.guest
    log.guest = ""
    log.run(200, 202, "qmstart", 100, program="qm", output=[LISTENS])
    log.run(400, 402, "qmstop", 100, program=stopper)
    log.vm_ends(403)
    return log


def test_the_target_of_an_aborted_migration_stops_no_guest():
    assert downtimes_of(target_of_migration("beta").analyze()) == []


def test_a_second_attempt_shows_that_the_first_migration_was_aborted():
    log = target_of_migration("alpha")
    log.run(600, 602, "qmstart", 100, program="qm", output=[LISTENS])
    assert downtimes_of(log.analyze()) == []


@pytest.mark.parametrize(("home", "stopper"), [("alpha", "qm"), ("beta", "pvedaemon")])
def test_a_vm_that_has_arrived_is_down_after_its_stop(home, stopper):
    assert downtimes_of(target_of_migration(home, stopper).analyze()) == [(402, None, True)]


def test_a_vm_that_left_again_after_its_stop_had_arrived():
    log = target_of_migration("beta")
    log.run(600, 610, "qmigrate", 100)
    assert [start for start, _, _ in downtimes_of(log.analyze())] == [402]
