"""A repair that left no line is listed only if its result proves it."""

import re

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import TOO_MANY_CORES, RepairLog
from support.checks.case_facts import has_undetermined_fix, leading_incident


def inferred(incident):
    """Return the steps that only their result shows."""
    return [step.text for step in incident.response if (step.basis, step.actor) == ("inferred", None)]


@pytest.mark.parametrize("fraction", ["", ".307"])
def test_an_edit_in_the_second_of_the_start_came_first(fraction):
    log = RepairLog()
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.task(960, "qmstart", 100)
    files = log.files()
    lines = files["alpha/var/log/syslog"].splitlines(keepends=True)
    start = next(line for line in reversed(lines) if "starting task" in line)
    edit = f"2026-03-14T02:16:00{fraction}Z alpha pvedaemon[800]: <ada@pve> update VM 100: -cores 2\n"
    files["alpha/var/log/syslog"] = "".join(lines).replace(start, edit if fraction else edit + start)
    assert [step.result for step in leading_incident(case(files)).response] == ["prepared", "ended"]


def test_a_single_start_after_a_failed_one_does_not_name_an_open_login():
    log = RepairLog()
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.login(800, 1000)
    log.task(960, "qmstart", 100)
    incident = leading_incident(log.analyze())
    assert has_undetermined_fix(incident)
    assert not incident.fix

    log.update(900, 100, "-vcpus 2")
    assert not has_undetermined_fix(leading_incident(log.analyze()))


def test_the_first_start_of_a_crashed_service_needs_no_other_explanation():
    log = RepairLog()
    log.say(700, "systemd[1]: pvestatd.service: Main process exited, code=exited, status=1/FAILURE")
    log.say(700, "systemd[1]: pvestatd.service: Failed with result 'exit-code'.")
    log.restart(800, "pveproxy")
    log.say(900, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")
    incident = leading_incident(log.analyze())
    assert [step.result for step in incident.response] == ["unknown", "ended"]
    assert not has_undetermined_fix(incident)


@pytest.mark.parametrize("is_migrated", [False, True])
def test_a_start_on_another_node_without_a_migration_shows_a_moved_configuration(is_migrated):
    log = RepairLog()
    log.task(200, "qmstart", 100, status="volume 'local:100/vm-100-disk-0.qcow2' does not exist")
    if is_migrated:
        log.task(900, "qmigrate", 100)
    other = RepairLog()
    other.say(300, "pmxcfs[800]: [status] notice: node has quorum")
    other.task(960, "qmstart", 100)
    on_beta = {path.replace("alpha", "beta"): text.replace("alpha", "beta") for path, text in other.files().items()}
    steps = inferred(leading_incident(case({"alpha/var/log/syslog": log.files()["alpha/var/log/syslog"], **on_beta})))
    assert [re.findall("alpha|beta", text) for text in steps] == ([] if is_migrated else [["alpha", "beta"]])


def test_an_edit_after_the_boot_that_ended_the_errors_of_a_storage_is_no_repair():
    log = RepairLog()
    for second in range(600, 700, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    log.say(710, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    log.sudo(750, "nano /etc/pve/storage.cfg")
    table = "Name Type Status Total Used Available %\nnas nfs active 1000 100 900 10.00%"
    heading = "### [alpha] pvesm status ###\n# began 2026-03-14T02:50:00+0000, limit 10 s"
    status = f"{heading}\n{table}\n# ended 2026-03-14T02:50:01+0000, ok, exit 0\n"
    incidents = case(log.files() | {"alpha/commands/pvesm-status.txt": status}).summary.incidents
    assert incidents
    assert not any(incident.fix for incident in incidents)
    assert not [step for incident in incidents for step in incident.response if "storage.cfg" in step.text]


def test_a_start_after_a_refusal_shows_that_the_lock_was_removed():
    log = RepairLog()
    log.task(200, "qmstart", 100, status="VM is locked (snapshot)")
    log.task(960, "qmstart", 100)
    (step,) = inferred(leading_incident(log.analyze()))
    assert "unlocked" in step
