"""A backup in stop mode is a failure only if it keeps a container down that is needed, or with a very low limit."""

import pytest
from support.bundles.storage_logs import NODE, analyzed, periods, procedures, rules, stamp, task

RULE = "guest-down-for-backup"
UNIT_ENDED = "systemd[1]: pve-container@200.service: Deactivated successfully."
LOCKED = {f"{NODE}/lxc/200.conf": "hostname: a\nlock: backup\nonboot: 1\nrootfs: thin:vm-200-disk-0,size=8G\n"}


def backup(second, vmid, kind):
    return [
        task(second, "vzdump", vmid)[0],
        (second, f"pvedaemon[1903]: INFO: starting new backup job: vzdump {vmid} --storage backup --mode stop"),
        (second, f"pvedaemon[1903]: INFO: Starting Backup of VM {vmid} ({kind})"),
    ]


def refused(second, kind):
    started, (end, result) = task(second, kind, 200)
    error = "CT is locked (backup)"
    return [started, (end, f"pvedaemon[{second + 4096}]: {error}"), (end, result.replace(" OK", f" {error}"))]


@pytest.mark.parametrize(
    ("meanwhile", "is_failure"),
    [([], False), (refused(5950, "vzsnapshot"), False), (refused(5950, "vzstart"), True)],
    ids=["nothing", "refused snapshot", "refused start"],
)
def test_a_running_backup_is_routine_unless_it_refuses_a_start(meanwhile, is_failure):
    lines = *task(100, "vzstart", 200), *backup(5900, 200, "lxc"), (5905, UNIT_ENDED), *meanwhile
    report = analyzed(*lines, files=LOCKED)
    assert (RULE in rules(report)) is is_failure
    assert "end-stop-mode-backup" not in procedures(report)


def test_a_guest_whose_start_its_backup_refused_is_neither_started_nor_unlocked():
    lines = *task(100, "vzstart", 200), *backup(5900, 200, "lxc"), (5905, UNIT_ENDED), *refused(5950, "vzstart")
    report = analyzed(*lines, files=LOCKED)
    assert [step.role for repair in report.repairs for step in repair.steps] == ["verify"]


def test_a_backup_without_a_result_does_not_make_an_outage_of_a_later_reboot_from_inside():
    killed = *backup(1000, 200, "lxc"), (1005, UNIT_ENDED)
    report = analyzed(*task(100, "vzstart", 200), *killed, *task(1500, "vzstart", 200), (4000, UNIT_ENDED))
    assert periods(report, "ct:200") == [(1005, 1503)]


def test_a_low_limit_does_not_keep_a_vm_down():
    head = f"{stamp(1000):%Y-%m-%d %H:%M:%S} INFO:"
    log = f"{head} Starting Backup of VM 100 (qemu)\n{head} bandwidth limit: 512 KiB/s\n"
    report = analyzed(
        *task(100, "qmstart", 100),
        *backup(1000, 100, "qemu"),
        *((second, text.replace("pvedaemon", "qm")) for second, text in task(1002, "qmshutdown", 100)),
        (1005, "systemd[1]: 100.scope: Deactivated successfully."),
        (1008, "pvedaemon[1903]: VM 100 started with PID 555."),
        (5000, "pvedaemon[1903]: INFO: Finished Backup of VM 100 (01:06:40)"),
        files={"alpha/var/log/vzdump/qemu-100.log": log},
    )
    assert periods(report, "vm:100") == [(1005, 1008)]
    assert RULE not in rules(report)
