"""A resume shows a pause, and a kill or reset shows a hang, but only together with a second sign."""

import pytest
from support.bundles.task_logs import TaskLog, downtimes_of
from support.checks.case_facts import headline_rules, leading_rows

VM_FILE = "alpha/etc/pve/nodes/alpha/qemu-server/{}.conf"
REFUSED = "VM 100 already running"


def time_out(log, second, command="query-status", program="pvedaemon[800]"):
    log.say(second, f"{program}: VM 100 qmp command failed - VM 100 qmp command '{command}' failed - got timeout")


def kill(log, second, task="qmstop"):
    worker = f"pvedaemon[{8192 + len(log.listed)}]"
    log.run(second, second + 16, task, 100)
    time_out(log, second + 5, "quit", worker)
    log.say(second + 15, f"{worker}: VM still running - terminating now with SIGKILL")
    log.vm_ends(second + 16)
    log.run(second + 30, second + 32, "qmstart", 100)


def unplanned(case):
    return [(start, end) for start, end, is_planned in downtimes_of(case) if not is_planned]


def with_disks(log, **storages):
    for name, storage in storages.items():
        vmid = name.removeprefix("vm")
        log.others[VM_FILE.format(vmid)] = f"memory: 512\nscsi0: {storage}:vm-{vmid}-disk-0,size=8G\n"
    return log


@pytest.mark.parametrize(("task", "status"), [("qmstart", REFUSED), ("qmresume", "OK")])
def test_a_resume_after_a_refused_start_or_another_resume_ends_a_pause(task, status):
    log = TaskLog()
    log.run(600, 601, task, 100, status)
    log.run(900, 901, "qmresume", 100)
    case = log.analyze()
    assert unplanned(case) == [(600, 901)]
    assert headline_rules(case) == {"guest-likely-paused"}
    assert [row.start.meaning.is_latest for row in leading_rows(case)] == [True]


@pytest.mark.parametrize(
    ("first_task", "second", "options", "cause", "suspects"),
    [
        ("qmresume", 660, "", "ssd", "ssd"),
        ("qmresume", 1800, "", "", "ssd"),
        ("qmstart", 660, "", "", "ssd"),
        ("qmresume", 660, ",werror=stop", "", ""),
    ],
    ids=["paused again at once", "asleep again", "refused start", "paused by any error"],
)
def test_only_a_prompt_second_resume_blames_the_storage(first_task, second, options, cause, suspects):
    log = TaskLog()
    log.others[VM_FILE.format(100)] = f"ide2: iso:iso/a.iso,media=cdrom\nscsi0: ssd:vm-100-disk-0,size=8G{options}\n"
    log.run(600, 601, first_task, 100, REFUSED if first_task == "qmstart" else "OK")
    log.run(second, second + 1, "qmresume", 100)
    case = log.analyze()
    [pause] = [state for state in case.history.intervals if state.state == "resumed"]
    assert (pause.fields["storage"], pause.fields["suspects"]) == (cause, suspects)
    assert case.repairs == ()


def test_a_thin_pool_that_logged_nothing_is_no_suspect():
    log = with_disks(TaskLog(), vm100="local-lvm")
    log.others["alpha/etc/pve/storage.cfg"] = "lvmthin: local-lvm\n\tthinpool data\n\tvgname pve\n\tcontent images\n"
    for second in (600, 660):
        log.run(second, second + 1, "qmresume", 100)
    [pause] = [state for state in log.analyze().history.intervals if state.state == "resumed"]
    assert (pause.fields["storage"], pause.fields["suspects"]) == ("", "")


@pytest.mark.parametrize(("storage", "paused"), [("nas", {"vm:100", "vm:101"}), ("local-lvm", {"vm:100"})])
def test_a_single_resume_counts_beside_a_paused_vm_on_the_same_storage(storage, paused):
    log = with_disks(TaskLog(), vm100="nas", vm101=storage)
    log.run(600, 601, "qmresume", 100)
    log.run(900, 901, "qmresume", 100)
    log.run(930, 931, "qmresume", 101)
    assert {row.subject for row in log.analyze().downtimes} == paused


@pytest.mark.parametrize(("resumed", "is_paused"), [(920, True), (3000, False)])
def test_a_resume_right_after_a_full_thin_pool_ends_a_pause(resumed, is_paused):
    log = with_disks(TaskLog(), vm100="local-lvm")
    log.others["alpha/etc/pve/storage.cfg"] = "lvmthin: local-lvm\n\tthinpool data\n\tvgname pve\n\tcontent images\n"
    log.say(300, "kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (queue IO) mode")
    log.say(300, "dmeventd[640]: WARNING: Thin pool pve-data-tpool data is now 100.00% full.")
    log.say(900, "kernel: device-mapper: thin: 252:4: switching pool to write mode")
    log.run(resumed, resumed + 1, "qmresume", 100)
    case = log.analyze()
    assert any(finding.rule == "guest-was-paused" for finding in case.findings) is is_paused
    assert ((300, resumed + 1) in unplanned(case)) is is_paused


@pytest.mark.parametrize("seconds", [(600,), (600, 602), (300, 3000)], ids=["once", "double click", "far apart"])
def test_the_resume_of_a_running_vm_shows_no_pause(seconds):
    log = TaskLog()
    for second in seconds:
        log.run(second, second + 1, "qmresume", 100)
    assert downtimes_of(log.analyze()) == []


@pytest.mark.parametrize("task", ["qmsnapshot", "qmigrate", "qmpause", "qmsuspend", "vzdump"])
def test_resumes_after_a_task_that_pauses_the_vm_show_no_failure(task):
    log = TaskLog()
    if task == "vzdump":
        log.back_up(300, 500, 100, "snapshot")
    else:
        log.run(300, 500, task, 100)
    log.run(600, 601, "qmresume", 100)
    log.run(900, 901, "qmresume", 100)
    assert unplanned(log.analyze()) == []


def test_a_refused_start_before_the_last_real_one_is_no_sign():
    log = TaskLog()
    log.run(300, 301, "qmstart", 100, REFUSED)
    log.run(400, 401, "qmstop", 100)
    log.run(500, 502, "qmstart", 100)
    log.run(600, 601, "qmresume", 100)
    assert unplanned(log.analyze()) == []


@pytest.mark.parametrize("task", ["qmstop", "qmshutdown"])
def test_a_vm_that_was_killed_after_timeouts_had_hung(task):
    log = TaskLog()
    time_out(log, 600)
    time_out(log, 640)
    kill(log, 700, task)
    case = log.analyze()
    assert "guest-not-answering" in headline_rules(case)
    assert unplanned(case)[0][0] == 600
    assert leading_rows(case)[0].start.meaning.is_latest


def test_a_vm_that_was_reset_after_timeouts_had_hung():
    log = TaskLog()
    time_out(log, 600)
    time_out(log, 640)
    log.run(700, 701, "qmreset", 100)
    assert unplanned(log.analyze()) == [(600, 701)]


def test_a_task_that_fails_on_a_hung_vm_does_not_hide_the_hang():
    log = TaskLog()
    log.run(540, 600, "qmresume", 100, "VM 100 qmp command 'query-status' failed - got timeout")
    time_out(log, 640)
    kill(log, 700)
    assert "guest-not-answering" in headline_rules(log.analyze())


def hangs(log):
    return [state for state in log.analyze().history.intervals if state.state == "unresponsive"]


def test_a_stop_after_a_shutdown_that_timed_out_shows_no_hang():
    log = TaskLog()
    log.run(600, 680, "qmshutdown", 100, "VM quit/powerdown failed - got timeout")
    time_out(log, 605, "system_powerdown")
    time_out(log, 640)
    log.run(700, 702, "qmstop", 100)
    log.vm_ends(702)
    log.run(730, 732, "qmstart", 100)
    assert hangs(log) == []


def test_timeouts_of_the_guest_agent_show_no_hang():
    log = TaskLog()
    for second in (600, 620, 640):
        time_out(log, second, "guest-ping")
    log.run(700, 701, "qmreset", 100)
    assert hangs(log) == []


@pytest.mark.parametrize(
    ("timeouts", "task"), [((600, 640), "qmshutdown"), ((100, 140), "qmstop"), ((640,), "qmstop")], ids=str
)
def test_a_clean_shutdown_a_much_later_stop_or_a_single_timeout_shows_no_hang(timeouts, task):
    log = TaskLog()
    for second in timeouts:
        time_out(log, second)
    log.run(700, 702, task, 100)
    assert hangs(log) == []
