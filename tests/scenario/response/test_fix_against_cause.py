"""The fix is judged against the cause: a mere restart cures no lasting fault, and a useless edit gets no credit."""

import json

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import has_undetermined_fix, leading_incident
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.report.statements import close_repairs

BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
NO_SNIPPET = "volume 'local:snippets/user.yaml' does not exist"
NO_IMAGE = "volume 'local:iso/debian.iso' does not exist"
NO_MEMORY = "cannot set up guest memory 'pc.ram': Cannot allocate memory"


def results(incident):
    return {round(step.at.seconds_since(START)): step.result for step in incident.response}


def credited(incident, result="prepared"):
    return [step.text for step in incident.response if step.result == result]


def refused_start(error):
    log = RepairLog()
    log.update(10, 100, "-memory 2048")
    log.update(12, 100, "-cores 8")
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=error)
    log.task(960, "qmstart", 100)
    return log


@pytest.mark.parametrize(
    ("error", "edit", "result"),
    [
        (NO_SNIPPET, "-delete cicustom", "prepared"),
        (NO_SNIPPET, "-ide0 none,media=cdrom", "unknown"),
        (NO_IMAGE, "-ide0 none,media=cdrom", "prepared"),
        (NO_IMAGE, "-delete hookscript", "unknown"),
        (NO_IMAGE, "-net1 virtio,bridge=vmbr0", "unknown"),
        (NO_MEMORY, "-memory 1024", "prepared"),
        (NO_MEMORY, "-memory 4096", "unknown"),
        (TOO_MANY_CORES, "-cores 2", "prepared"),
        (TOO_MANY_CORES, "-cores 16", "unknown"),
    ],
)
def test_an_edit_of_known_content_must_be_able_to_remove_the_error(error, edit, result):
    log = refused_start(error)
    log.update(900, 100, edit)
    incident = leading_incident(log.analyze())
    assert results(incident)[900] == result
    assert has_undetermined_fix(incident) == (not incident.fix) == (result == "unknown")


@pytest.mark.parametrize(
    ("error", "edit", "result"),
    [
        (NO_IMAGE, "-net1 virtio,bridge=vmbr0", "unknown"),
        (NO_IMAGE, "-delete ide2", "prepared"),
        (TOO_MANY_CORES, "-scsi1 data:8", "unknown"),
        (TOO_MANY_CORES, "-cipassword hunter2 -cores 2", "prepared"),
    ],
)
def test_the_cluster_log_shows_which_options_an_edit_changed(error, edit, result):
    entry = {"uid": 1, "time": START.us // 10**6 + 900, "node": "alpha", "user": "bo@pve"}
    cluster_log = json.dumps({"data": [entry | {"msg": f"update VM 100: {edit}"}]}, indent=1)
    analyzed = case({**refused_start(error).files(), "alpha/etc/pve/.clusterlog": cluster_log})
    assert results(leading_incident(analyzed))[900] == result
    assert "hunter2" not in repr(make_document(analyzed))


@pytest.mark.parametrize(
    ("error", "is_trigger"), [(TOO_MANY_CORES, True), (NO_IMAGE, False), ("VM is locked (backup)", False)]
)
def test_an_edit_that_was_undone_is_the_trigger_only_if_that_was_the_fix(error, is_trigger):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.update(50, 100, "-cores 4")
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=error)
    log.update(900, 100, "-cores 2")
    log.task(960, "qmstart", 100)
    assert any(change.role == "cause" for change in log.analyze().history.changes) is is_trigger


@pytest.mark.parametrize(
    ("edits", "is_asked"),
    [(["-delete scsi1"], True), (["-delete scsi1", "-cores 1"], True), (["-delete net1"], False)],
)
def test_only_the_removal_of_a_disk_leaves_its_data_to_be_checked(edits, is_asked):
    log = refused_start("volume 'nas:100/vm-100-disk-1.qcow2' does not exist")
    for second, edit in enumerate(edits):
        log.update(900 + 10 * second, 100, edit)
    assert any("vm-100-disk-1" in repair.goal for repair in log.analyze().repairs) is is_asked


@pytest.mark.parametrize(("edited", "is_certain"), [(1900, True), (2100, False)])
def test_the_reversal_of_a_mere_attempt_is_no_certain_fix(edited, is_certain):
    log = RepairLog()
    log.say(2000, "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down")
    log.say(2005, "pmxcfs[900]: [status] notice: node lost quorum")
    log.sudo(edited, "nano /etc/network/interfaces")
    log.sudo(2480, "cp /etc/network/interfaces.bak /etc/network/interfaces")
    log.say(2500, "pmxcfs[900]: [status] notice: node has quorum")
    (fix,) = credited(leading_incident(log.analyze()))
    assert ("likely" not in fix) is is_certain


def test_a_stated_fix_closes_the_question():
    document = make_document(refused_start(TOO_MANY_CORES).analyze())
    closed = close_repairs(document, [document.summary.incident])
    assert [has_undetermined_fix(each.summary.incidents[0]) for each in (document, closed)] == [True, False]


@pytest.mark.parametrize("wrong_name", ["debian", "alpha"])
def test_a_later_start_under_the_own_name_shows_that_the_hostname_was_restored(wrong_name):
    log = RepairLog()
    log.say(400, f"pmxcfs[70]: [main] crit: Unable to resolve node name '{wrong_name}' to a non-loopback IP address")
    log.say(400, "systemd[1]: pve-cluster.service: Failed with result 'exit-code'.")
    log.say(400, "systemd[1]: Failed to start pve-cluster.service - The Proxmox VE cluster filesystem.")
    log.say(900, "pmxcfs[80]: [main] notice: resolved node name 'alpha' to '192.0.2.1' for default node IP address")
    log.say(901, "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.")
    assert ["debian" in text for text in credited(leading_incident(log.analyze()))] == [True] * (wrong_name != "alpha")


@pytest.mark.parametrize(("is_edited", "result"), [(True, "prepared"), (False, "unknown")])
def test_a_restored_file_is_part_of_the_fix_if_it_had_been_edited(is_edited, result):
    log = refused_start("unable to activate storage 'ssd' - directory is expected to be a mount point: '/mnt/ssd'")
    if is_edited:
        log.sudo(100, "sed -i.bak /ssd/d /etc/fstab")
    log.say(200, "pvestatd[900]: storage 'ssd' is not online")
    log.sudo(880, "mv /etc/fstab.bak /etc/fstab")
    log.sudo(900, "mount /mnt/ssd")
    incident = leading_incident(log.analyze())
    assert (results(incident)[880], results(incident)[900]) == (result, "prepared")
    assert ("fstab" in incident.fix, "/mnt/ssd" in incident.fix) == (is_edited, True)


@pytest.mark.parametrize(("booted", "is_step"), [(400, True), (2000, False)])
def test_a_shutdown_of_the_node_is_an_attempt_only_as_a_power_cycle(booted, is_step):
    log = RepairLog()
    log.task(200, "qmstart", 100, status=TOO_MANY_CORES)
    log.say(300, "systemd-logind[90]: System is powering down.")
    log.say(320, "systemd[1]: Reached target poweroff.target - System Power Off.")
    log.say(booted, BOOT)
    log.task(2500, "qmstart", 100, status=TOO_MANY_CORES)
    log.update(2600, 100, "-cores 2")
    log.task(2700, "qmstart", 100)
    assert (300 in results(leading_incident(log.analyze()))) == is_step


def test_a_known_fix_leaves_no_question():
    assert not has_undetermined_fix(leading_incident(case(failed_start().files())))


@pytest.mark.parametrize(
    ("recording", "result", "name"),
    [
        ("bridge-port-wrong", "prepared", "enp2s0"),
        ("networking-disabled", "prepared", "network"),
        ("qmeventd-not-running", "prepared", "qmeventd"),
        ("startup-delay-holds-others", "prepared", "VM 137"),
        ("nic-renamed", "prepared", "network connection"),
        ("emergency-mode", "ended", "emergency"),
        ("root-full-of-backups", "ended", "space"),
        ("both-copies-run-collected", "ended", "VM 704 on garza"),
        ("too-few-nodes", "ended", "pve-b"),
        ("qemu-freezes", "unknown", "QEMU"),
        ("storage-only-disabled", "unknown", "disabled"),
    ],
)
def test_recorded_steps_have_their_result(recording, result, name):
    assert any(name in text for text in credited(leading_incident(recording_case(recording)), result))


@pytest.mark.parametrize(("days", "is_scheduled"), [(1, True), (3, False), (7, True)])
def test_three_runs_are_a_schedule_only_at_a_usual_period(days, is_scheduled):
    log = RepairLog()
    for run in range(3):
        log.task(200 + run * days * 86_400, "qmreboot", 100)
    assert {action.is_scheduled for action in log.analyze().history.actions if action.guest} == {is_scheduled}


@pytest.mark.parametrize(
    ("between", "result"),
    [
        ("", "prepared"),
        (BOOT, "unknown"),
        ("sudo[700]:  kim : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/cp /etc/fstab.bak /etc/fstab", "unknown"),
    ],
    ids=["dormant", "booted with it", "already undone"],
)
def test_an_old_edit_is_undone_only_if_it_has_not_been_tested(between, result):
    log = refused_start("unable to activate storage 'ssd' - directory is expected to be a mount point: '/mnt/ssd'")
    log.sudo(-9000 if between else -3 * 86_400, "sed -i.bak /ssd/d /etc/fstab")
    if between == BOOT:
        log.say(-5100, "systemd-logind[512]: System is rebooting.")
        log.say(-5060, "systemd-journald[301]: Journal stopped")
    if between:
        log.say(-5000, between)
    log.say(200, "pvestatd[900]: storage 'ssd' is not online")
    log.sudo(880, "mv /etc/fstab.bak /etc/fstab")
    log.sudo(900, "mount /mnt/ssd")
    assert results(leading_incident(log.analyze()))[880] == result


@pytest.mark.parametrize(("unit", "is_fix"), [("networking", True), ("pve-firewall", False)])
def test_the_start_of_a_firewall_restores_no_connection(unit, is_fix):
    log = RepairLog()
    log.say(400, "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down")
    log.say(400, "corosync[800]:   [KNET  ] host: host: 2 has no active links")
    log.say(405, "pmxcfs[900]: [status] notice: node lost quorum")
    log.sudo(884, f"systemctl start {unit}")
    log.say(885, f"systemd[1]: Started {unit}.service.")
    log.say(900, "pmxcfs[900]: [status] notice: node has quorum")
    assert bool(credited(leading_incident(log.analyze()))) is is_fix


def test_an_edit_of_fstab_without_the_failed_mount_is_no_fix():
    recorded = recording_case("cluster-faults-repaired")
    assert "fstab" not in leading_incident(recorded).fix
    assert credited(leading_incident(recorded)) == []


def test_a_mount_is_known_to_be_in_fstab():
    mount = Resource(ResourceKind.MOUNT, "/mnt/ssd", "kauri")
    assert recording_case("data-disk-not-mounted").history.dependencies.state_of(mount).is_in_fstab
