"""Reboots, backups and migrations stop and start their guests without tasks for that."""

from support.bundles.task_logs import TaskLog, downtimes_of


def test_a_container_is_down_until_its_reboot_is_done():
    log = TaskLog()
    log.run(200, 220, "vzreboot", 200)
    log.container_ends(208)
    log.container_starts(210)
    found = log.analyze()
    assert downtimes_of(found) == [(208, 220, True)]
    assert found.summary.status == "no_failure"


def test_a_reboot_that_was_refused_stops_nothing():
    log = TaskLog()
    log.run(200, 210, "vzreboot", 200, "can't lock file '/run/lock/lxc/pve-config-200.lock' - got timeout")
    assert not downtimes_of(log.analyze())


def test_a_container_is_down_for_a_migration_that_fails():
    log = TaskLog()
    log.run(200, 1100, "vzmigrate", 200, "migration aborted")
    log.container_ends(205)
    log.container_starts(1098)
    assert downtimes_of(log.analyze()) == [(205, 1100, False)]


def test_a_container_that_moved_to_a_node_without_a_log_is_not_left_down():
    log = TaskLog()
    log.run(200, 300, "vzmigrate", 200)
    log.container_ends(205)
    assert not downtimes_of(log.analyze())
