"""The less common ways to stop or change a guest are actions on that guest."""

import pytest
from support.bundles.task_logs import TaskLog


def notable_actions(log):
    return [(action.verb, action.guest) for action in log.analyze().history.actions if not action.is_routine]


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("qm guest cmd 100 shutdown", [("shut down", "vm:100")]),
        ("qm guest cmd 100 ping", []),
        ("lxc-stop -n 200 --kill", [("stop", "ct:200")]),
        ("lxc-stop -t 120 -n 200", [("stop", "ct:200")]),
        ("systemctl stop pve-container@200.service", [("stop", "ct:200")]),
    ],
)
def test_a_command_can_stop_a_guest_without_a_task(command, expected):
    log = TaskLog()
    log.run(20, 21, "vzsnapshot", 200)
    log.sudo(200, command)
    assert notable_actions(log) == expected


@pytest.mark.parametrize(
    ("kind", "name", "seconds", "guests"),
    [
        ("qmmove", "100-scsi1>101-scsi1", 1, ["vm:100"]),
        ("push_file", 200, 1, ["ct:200"]),
        ("qmsnapshot", 100, 600, ["vm:100"]),
        ("qmsnapshot", 100, 5, []),
    ],
)
def test_a_task_that_can_disturb_its_guest_is_not_routine(kind, name, seconds, guests):
    log = TaskLog()
    log.run(200, 200 + seconds, kind, name)
    assert [guest for _, guest in notable_actions(log)] == guests


@pytest.mark.parametrize(("status", "count"), [("OK", 3), ("permission denied", 0)])
def test_a_task_that_changes_a_node_is_a_change_if_it_succeeded(status, count):
    log = TaskLog()
    for second, kind, name in ((100, "acmerevoke", ""), (200, "auth-realm-sync", "ad"), (300, "wipedisk", "sdb")):
        log.run(second, second + 1, kind, name, status)
    assert len(log.analyze().history.changes) == count


def test_a_guest_from_another_cluster_starts_without_a_task_and_without_an_outage():
    log = TaskLog()
    log.run(200, 400, "qmtunnel", 100)
    log.say(210, "pvedaemon[8192]: VM 100 started with PID 4711.")
    log.run(500, 700, "vzmtunnel", 200)
    log.container_starts(690)
    found = log.analyze()
    assert (found.summary.status, list(found.outages)) == ("no_failure", [])
