"""What an operation leaves behind, and how a ticket for its guest is answered."""

import pytest
from support.bundles.pve import case_on_disk, words_of
from support.bundles.repair_logs import GUEST
from support.bundles.task_logs import CONTAINER_FILE, TaskLog
from support.checks.case_facts import fields_of, main_failure, whole_story

VM_FILE = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
NOT_ENLARGED = "Failed to update the container's filesystem: command 'resize2fs /dev/loop0' failed: exit code 1"


def running_vm():
    log = TaskLog()
    log.run(10, 12, "qmstart", 100)
    return log


def with_ticket(folder, log):
    return case_on_disk(folder, log.files(), outages=("100",), at="2026-03-14T02:05Z")


def ticket_fields(found):
    return main_failure(found).facts[0].first.fields


@pytest.mark.parametrize(
    ("error", "rule"),
    [
        ("VM 100 qmp command 'query-status' failed - got timeout", "task-failed"),
        ("start failed: QEMU exited with code 1", "guest-start-failed"),
    ],
)
def test_a_failed_resume_is_a_failed_start_only_without_a_process(error, rule):
    log = TaskLog()
    log.run(200, 260, "qmresume", 100, error)
    assert main_failure(log.analyze()).rule == rule


def test_a_ticket_names_who_paused_its_vm(tmp_path):
    log = running_vm()
    log.run(280, 281, "qmpause", 100)
    log.run(900, 901, "qmresume", 100)
    assert ticket_fields(with_ticket(tmp_path, log))["actor"] == "ada@pve"


@pytest.mark.parametrize(("kind", "configuration"), [("qmtemplate", f"{GUEST}template: 1\n"), ("qmdestroy", "")])
def test_the_reported_outage_of_a_guest_that_cannot_return_is_ongoing(tmp_path, kind, configuration):
    log = running_vm()
    log.run(100, 110, "qmshutdown", 100)
    log.vm_ends(109)
    log.run(200, 202, kind, 100)
    log.others[VM_FILE] = configuration
    found = with_ticket(tmp_path, log)
    assert found.at_end.ongoing == (main_failure(found).id,)
    assert any("full clone" in step.remedy.text for step in found.steps) is (kind == "qmtemplate")
    assert "qm start" not in words_of(found)


def test_a_container_that_became_a_template_is_not_to_be_started(tmp_path):
    log = TaskLog()
    log.run(100, 110, "vzshutdown", 200)
    log.run(200, 202, "vztemplate", 200)
    log.others[CONTAINER_FILE] += "template: 1\n"
    found = case_on_disk(tmp_path, log.files(), outages=("200",), at="2026-03-14T02:05Z")
    assert "template" in words_of(found)
    assert "pct start" not in words_of(found)


@pytest.mark.parametrize(
    ("kind", "name", "end", "word"),
    [
        ("qmreset", 100, 281, "reset"),
        ("qmsnapshot", 100, 880, "snapshot"),
        ("qmmove", "100-scsi1>101-scsi1", 281, "disk"),
    ],
)
def test_a_ticket_gets_the_operation_that_can_disturb_a_vm_without_a_stop(tmp_path, kind, name, end, word):
    log = running_vm()
    log.run(280, end, kind, name)
    assert word in whole_story(with_ticket(tmp_path, log))


def test_a_vm_that_stays_off_after_a_rollback_is_told_with_it():
    log = running_vm()
    log.run(200, 230, "qmrollback", 100)
    log.vm_ends(202)
    assert "rollback" in log.analyze().summary.headline


def test_a_shutdown_through_the_agent_is_told_with_the_exit_of_its_vm():
    log = running_vm()
    log.sudo(271, "qm guest cmd 100 shutdown")
    log.vm_ends(280)
    assert "qm guest cmd 100 shutdown" in whole_story(log.analyze())


@pytest.mark.parametrize(
    ("kind", "end", "is_unrequested"), [("qmclone", 270, True), ("qmresume", 270, True), ("qmclone", 290, False)]
)
def test_a_finished_clone_or_resume_explains_no_exit(kind, end, is_unrequested):
    log = running_vm()
    log.run(260, end, kind, 100)
    log.vm_ends(280)
    assert bool(fields_of(log.analyze(), "exited")) is is_unrequested


@pytest.mark.parametrize(("sent", "other_end", "senders"), [(279, 900, {"bash"}), (279, 281, set()), (100, 900, set())])
def test_a_signal_belongs_to_the_only_vm_that_ends_with_it(sent, other_end, senders):
    log = running_vm()
    log.say(sent, "QEMU[4711]: kvm: terminating on signal 15 from pid 870 (bash)")
    log.vm_ends(280)
    log.say(other_end, "qmeventd[999]: Starting cleanup for 101")
    assert {fields["sender"] for fields in fields_of(log.analyze(), "exited") if "sender" in fields} == senders


@pytest.mark.parametrize("is_repeated", [False, True])
def test_a_resize_with_a_warning_is_incomplete_until_it_is_repeated(is_repeated):
    log = TaskLog()
    log.run(200, 201, "resize", 200, output=[NOT_ENLARGED])
    if is_repeated:
        log.run(400, 401, "resize", 200)
    assert bool(fields_of(log.analyze(), "partial")) is not is_repeated


@pytest.mark.parametrize("lock", ["lock: mounted\n", ""])
def test_a_mount_blocks_its_container_while_the_lock_is_set(lock):
    log = TaskLog()
    log.run(200, 201, "vzshutdown", 200, "CT is locked (mounted)")
    log.say(200, "pvedaemon[8192]: CT is locked (mounted)")
    log.others[CONTAINER_FILE] += lock
    assert (log.analyze().summary.status == "ongoing") is bool(lock)


@pytest.mark.parametrize(("stops", "returns"), [(True, True), (True, False), (False, False)])
def test_the_outage_of_a_failed_migration_ends_with_the_return_of_its_container(stops, returns):
    log = TaskLog()
    log.run(200, 1100, "vzmigrate", 200, "migration aborted")
    if stops:
        log.container_ends(205)
    if returns:
        log.container_starts(1098)
    found = log.analyze()
    assert (found.summary.status == "recovered") is returns
    assert any("retry the migration" in step.remedy.text for step in found.steps)


@pytest.mark.parametrize(
    ("kind", "storage", "first_error", "is_candidate"),
    [
        ("cephdestroymon", "cephfs", 210, True),
        ("cephcreatemon", "cephfs", 210, True),
        ("cephdestroymds", "cephfs", 210, True),
        ("cephdestroymon", "cephfs", 2000, False),
        ("cephdestroymds", "nfs", 210, False),
    ],
)
def test_a_change_of_ceph_daemons_can_explain_only_a_prompt_loss_of_ceph(kind, storage, first_error, is_candidate):
    log = TaskLog()
    log.others["alpha/etc/pve/storage.cfg"] = f"{storage}: iso\n\tpath /mnt/pve/iso\n\tcontent iso\n"
    log.run(200, 201, kind, "alpha")
    error = "unable to activate storage 'iso' - directory '/mnt/pve/iso' does not exist or is unreachable"
    for second in range(first_error, 3000, 30):
        log.say(second, f"pvestatd[900]: {error}")
    assert any(change.role for change in log.analyze().history.changes) is is_candidate


@pytest.mark.parametrize(("program", "actor", "account"), [("qm", "kim", "root@pam"), ("pvedaemon", "ada@pve", None)])
def test_a_downtime_has_the_account_of_a_task_that_somebody_else_requested(program, actor, account):
    log = running_vm()
    log.sudo(199, "qm stop 100")
    log.run(200, 203, "qmstop", 100, program=program)
    log.vm_ends(202)
    [down] = fields_of(log.analyze(), "down")
    assert (down["actor"], down.get("account")) == (actor, account)
