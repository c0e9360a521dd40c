"""A guest that is down has its blockers in the report, and no repair starts it into the same failure."""

import pytest
from support.bundles.pve import case
from support.bundles.storage_logs import (
    CFG,
    END,
    FILES,
    NODE,
    analyzed,
    polls,
    procedures,
    reboot,
    stamp,
    task,
    task_of_boot,
)
from support.checks.invariants import find_contradictions

CONFIG = f"{NODE}/qemu-server/100.conf"
ON_NAS = {
    CFG: "nfs: nas\n\tserver 192.0.2.3\n\texport /vms\n\tcontent images\n\n" + FILES[CFG],
    CONFIG: "name: c\nonboot: 1\nscsi0: nas:100/vm-100-disk-0.qcow2,size=8G\n",
}
AT_BOOT = {CONFIG: f"onboot: 1\n{FILES[CONFIG]}"}
OFFLINE = "storage 'nas' is not online"
QEMU_EXITED = "start failed: QEMU exited with code 1"
RUNNING = task(-2000, "qmstart", 100)


def failed(lines, error):
    start, (end, text) = lines
    return start, (end, text.removesuffix("OK") + error)


def failed_boot(error):
    return (
        *RUNNING,
        *task_of_boot(990, "qmshutdown", 100),
        *reboot(1000),
        *failed(task_of_boot(1082, "qmstart", 100), error),
    )


def blockers(report, guest="vm:100"):
    by_id = {finding.id: finding.rule for finding in report.findings}
    return [by_id[key] for state in report.at_end.guests if state.guest == guest for key in state.blockers]


def commands(report):
    return [step.command for repair in report.repairs for step in repair.steps if step.command]


def listed(report):
    return " ".join(row.text for sequence in report.sequences for row in sequence.rows)


def update(second, options):
    return second, f"pvedaemon[80]: <ops@pve> update VM 100: {options}"


def oom_kill(second, vmid=100):
    return (
        (
            second,
            f"kernel: oom-kill:constraint=CONSTRAINT_NONE,global_oom,task_memcg=/qemu.slice/{vmid}.scope,task=kvm,pid={vmid}1,uid=0",
        ),
        (
            second,
            f"kernel: Out of memory: Killed process {vmid}1 (kvm) total-vm:9kB, anon-rss:8kB, file-rss:0kB, shmem-rss:0kB",
        ),
        (second, f"systemd[1]: {vmid}.scope: Failed with result 'oom-kill'."),
    )


def test_a_storage_that_is_still_offline_blocks_the_guest():
    report = analyzed(*failed_boot(OFFLINE), *polls(OFFLINE, 1080, END), files=ON_NAS)
    assert blockers(report) == ["storage-offline", "guest-start-failed"]
    assert "cannot start while storage nas" in report.at_end.brief
    assert not find_contradictions(report)


def test_a_storage_that_has_returned_blocks_nothing_but_the_start_at_boot_is_not_retried():
    report = analyzed(*failed_boot(OFFLINE), *polls(OFFLINE, 1080, 1200), files=ON_NAS)
    assert blockers(report) == ["guest-start-failed"]
    assert "cannot start" not in report.at_end.brief
    assert "does not retry" in report.at_end.brief
    assert "qm start 100" in commands(report)


def test_a_start_by_a_user_is_not_called_one_at_boot():
    report = analyzed(*failed_boot(QEMU_EXITED), *failed(task(1500, "qmstart", 100), QEMU_EXITED), files=AT_BOOT)
    assert "for an unknown reason" in report.at_end.brief
    assert "at boot" not in report.at_end.brief


def test_a_guest_that_was_started_again_has_no_blocker():
    report = analyzed(*failed_boot(OFFLINE), *polls(OFFLINE, 1080, 1200), *task(1500, "qmstart", 100), files=ON_NAS)
    assert not blockers(report)


def test_a_refused_mount_is_repaired_on_its_server_before_the_start():
    error = "mount error: mount.nfs: access denied by server while mounting 192.0.2.3:/vms"
    report = analyzed(*failed_boot(error), *polls(error, 1080, END), files=ON_NAS)
    first = next(step.remedy.text for step in report.steps if step.immediate)
    assert blockers(report)[0] == "storage-refuses-login"
    assert "192.0.2.3" in first
    assert "/vms" in first


@pytest.mark.parametrize(("edited", "is_checked"), [(500, True), (-2500, False)], ids=["untried", "tried"])
def test_an_unexplained_start_is_repeated_after_a_check_of_the_untried_options(edited, is_checked):
    report = analyzed(update(edited, "-cpu host"), *failed_boot(QEMU_EXITED), files=AT_BOOT)
    assert commands(report)[0] == ("qm config 100" if is_checked else "qm start 100")


@pytest.mark.parametrize(("edited", "is_listed"), [(100, True), (-2500, False)], ids=["first run", "earlier run"])
def test_an_oom_kill_lists_the_edits_of_that_run_and_checks_the_memory_before_the_start(edited, is_listed):
    restart = *task(200, "qmshutdown", 100), *task(210, "qmstart", 100)
    report = analyzed(*RUNNING, update(edited, "-memory 22528"), *restart, *oom_kill(400), files=AT_BOOT)
    assert ("22528" in listed(report)) == is_listed
    assert "MemAvailable" in commands(report)[0]
    assert commands(report)[1] == "qm start 100"


@pytest.mark.parametrize(
    ("error", "later", "is_checked"),
    [
        ("received interrupt", (), True),
        ("unexpected status", (), True),
        ("received interrupt", task(700, "qmrollback", 100), False),
        ("can't rollback, 'old' is not most recent snapshot on 'thin:vm-100-disk-0'", (), False),
    ],
    ids=["aborted", "killed", "repeated", "refused"],
)
def test_a_mere_start_does_not_settle_a_failed_rollback(error, later, is_checked):
    rollback = *failed(task(100, "qmrollback", 100), error), (101, "systemd[1]: 100.scope: Deactivated successfully.")
    report = analyzed(*RUNNING, *rollback, *task(500, "qmstart", 100), *later, files=AT_BOOT)
    assert ("leftover-failed-rollback" in procedures(report)) == is_checked


@pytest.mark.parametrize(("option", "is_cause"), [("args", True), ("description", False)])
def test_the_only_option_that_was_removed_before_a_start_worked_is_its_likely_cause(option, is_cause):
    sed = f"ops : PWD=/root ; USER=root ; COMMAND=/usr/bin/sed -i /^{option}/d /etc/pve/qemu-server/100.conf"
    attempt = *task(90, "qmshutdown", 100), *failed(task(100, "qmstart", 100), QEMU_EXITED)
    report = analyzed(*RUNNING, *attempt, (400, f"sudo[9]:      {sed}"), *task(410, "qmstart", 100), files=AT_BOOT)
    assert (f"its {option} option" in report.summary.headline) == is_cause


def test_a_removed_option_that_cannot_fail_a_start_is_not_its_cause():
    attempt = *task(90, "qmshutdown", 100), *failed(task(100, "qmstart", 100), QEMU_EXITED)
    report = analyzed(*RUNNING, *attempt, update(400, "-delete tablet"), *task(410, "qmstart", 100), files=AT_BOOT)
    assert "tablet" not in report.summary.headline


def test_a_storage_that_was_late_for_a_moment_is_checked_before_a_plain_start():
    report = analyzed(*failed_boot(OFFLINE), *polls(OFFLINE, 1080, 1100), files=ON_NAS)
    assert "guest-start-error" not in procedures(report)
    check, start, *_ = (step.remedy.command for step in report.steps if step.immediate)
    assert "pvesm status" in check
    assert start == "qm start 100"


def test_guests_that_a_renamed_node_cannot_start_are_not_down_on_request():
    renamed = 900, "systemd-hostnamed[29]: Changed static hostname to 'alpha'"
    lines = sorted((*RUNNING, renamed, *task_of_boot(1010, "qmshutdown", 100), *reboot(1000)))
    log = "".join(f"{stamp(at).isoformat()} {'attic' if at < 900 else 'alpha'} {text}\n" for at, text in lines)
    report = case({"alpha/var/log/syslog": log, CONFIG.replace("nodes/alpha", "nodes/attic"): AT_BOOT[CONFIG]})
    assert "guests-under-former-name" in {finding.rule for finding in report.findings}
    assert [outage.planned for outage in report.guest_outages] == [False]


def test_a_suspended_pool_is_resumed_and_verified_before_the_start():
    start = "root@alpha:~# qm start 140\ntimeout waiting on systemd\n"
    devices = "\tNAME STATE READ WRITE CKSUM\n\ttank UNAVAIL 0 0 0\n\t  sdb FAULTED 3 9 0\n"
    status = f"root@alpha:~# zpool status\n  pool: tank\n state: SUSPENDED\nconfig:\n\n{devices}"
    planned = commands(case({"alpha/terminal.txt": start + status}))
    between = planned[planned.index("zpool clear tank") : planned.index("qm start 140")]
    assert any("zpool status" in command for command in between)
