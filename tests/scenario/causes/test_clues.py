"""Before a cause is called unknown, the story tells what narrows it down."""

import pytest
from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import leading_incident, whole_story


@pytest.mark.parametrize(("name", "has_changed"), [("debian", True), ("alpha", False)])
def test_an_unresolved_name_that_is_not_the_nodes_shows_a_changed_hostname(name, has_changed):
    log = RepairLog()
    error = f"Unable to resolve node name '{name}' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?"
    log.say(400, f"pmxcfs[168]: [main] crit: {error}")
    log.say(400, "systemd[1]: pve-cluster.service: Control process exited, code=exited, status=255/EXCEPTION")
    log.say(400, "systemd[1]: pve-cluster.service: Failed with result 'exit-code'.")
    assert ("host name had changed" in whole_story(log.analyze())) is has_changed


@pytest.mark.parametrize(("renamed", "is_trigger"), [("scratch", True), ("spare", False)])
def test_only_the_renaming_of_the_missing_volume_is_a_trigger(renamed, is_trigger):
    log = RepairLog()
    log.say(400, "systemd[1]: Timed out waiting for device dev-pve-scratch.device - /dev/pve/scratch.")
    log.say(400, "systemd[1]: Dependency failed for mnt-scratch.mount - /mnt/scratch.")
    log.say(400, "systemd[1]: Dependency failed for local-fs.target - Local File Systems.")
    log.say(401, "systemd[1]: Reached target emergency.target - Emergency Mode.")
    row = {"time": START.us // 10**6 + 100, "vg": "pve", "program": "lvrename", "arguments": f"pve {renamed} downloads"}
    listing = {"alpha/commands/lvm-commands.txt": query_output("alpha", "lvm_commands", [row])}
    report = case(log.files() | listing, rules=True)
    assert any(change.role == "cause" for change in report.history.changes) is is_trigger


@pytest.mark.parametrize(
    ("start", "error", "is_explained"),
    [
        ("vzstart", "startup for container '200' failed", True),
        ("vzstart", "the frobnicator is out of order", False),
        ("qmstart", "start failed: QEMU exited with code 1", False),
    ],
)
def test_a_resize_explains_only_a_container_that_failed_without_a_reason(start, error, is_explained):
    log = RepairLog()
    log.task(100, start, 200)
    log.task(180, start.replace("start", "shutdown"), 200)
    log.task(200, start, 200, status=error)
    log.task(1500, "resize", 200)
    log.task(1530, start, 200)
    assert (leading_incident(log.analyze()).cause.basis == "weighed") is is_explained


@pytest.mark.parametrize(("restarted", "is_explained"), [(1000, True), (1510, False)])
def test_a_resize_explains_nothing_if_something_else_was_tried_before_the_next_start(restarted, is_explained):
    log = RepairLog()
    log.task(100, "vzstart", 200)
    log.task(180, "vzshutdown", 200)
    log.task(200, "vzstart", 200, status="startup for container '200' failed")
    log.sudo(restarted, "systemctl restart lxcfs")
    log.task(1500, "resize", 200)
    log.task(1530, "vzstart", 200)
    assert (leading_incident(log.analyze()).cause.basis == "weighed") is is_explained
