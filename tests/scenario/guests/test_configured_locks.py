"""A lock that is still in the configuration, in a bundle without task lists."""

import pytest
from support.bundles.pve import case, excerpt
from support.checks.case_facts import fields_of

BOOT = (
    "01:00:00 kernel: Linux version 6.8.12-15-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-15",
    "01:00:01 systemd-journald[431]: Journal started",
    "01:00:05 systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.",
    "01:00:07 pvestatd[1431]: starting server",
)
END = ("01:17:01 CRON[4100]: (root) CMD (true)", "02:17:01 CRON[4200]: (root) CMD (true)")
BACKUP = "vzdump[5000]: <root@pam> starting task UPID:alpha:0000B000:008FB254:69B4B9C8:vzdump:206:root@pam:"


def refused_start(guest, lock):
    task = "vzstart" if guest == "CT" else "qmstart"
    return (
        f"01:00:20 pve-guests[1611]: <root@pam> starting task UPID:alpha:0000A132:000007D0:69B4B324:{task}:206:root@pam:",
        f"01:00:20 pve-guests[41266]: {guest} is locked ({lock})",
        f"01:00:21 pvesh[1610]: Starting {guest} 206 failed: {guest} is locked ({lock})",
    )


def analyze(guest, configured, *lines):
    options = "arch: amd64\nhostname: vault\n" if guest == "CT" else "name: vault\nmemory: 512\n"
    path = f"alpha/etc/pve/nodes/alpha/{'lxc' if guest == 'CT' else 'qemu-server'}/206.conf"
    lock = f"lock: {configured}\n" if configured else ""
    return case(excerpt(*sorted(lines)) | {path: f"{options}{lock}onboot: 1\n"})


def steps_of(found):
    return [f"{step.command} {step.expect}" for repair in found.repairs for step in repair.steps]


@pytest.mark.parametrize(
    ("guest", "lock", "boot", "held"),
    [("CT", "snapshot-delete", BOOT, "no"), ("VM", "snapshot", BOOT, "no"), ("CT", "disk", (), "unknown")],
)
def test_the_lock_is_removed_only_after_a_check_for_running_tasks(guest, lock, boot, held):
    found = analyze(guest, lock, *boot, *refused_start(guest, lock), *END)
    assert [fields["held"] for fields in fields_of(found, "set")] == [held]
    steps = steps_of(found)
    check = next(index for index, step in enumerate(steps) if "pvenode task list --source active" in step)
    unlock = next(index for index, step in enumerate(steps) if " unlock 206" in step)
    assert check <= unlock


def test_a_lock_is_not_stale_while_a_later_backup_may_hold_it():
    found = analyze("CT", "snapshot", *BOOT, *refused_start("CT", "snapshot"), f"01:28:40 {BACKUP}", *END)
    assert [fields["held"] for fields in fields_of(found, "set")] != ["no"]


def test_another_lock_than_the_refused_one_is_not_stale():
    found = analyze("VM", "migrate", *BOOT, *refused_start("VM", "snapshot"), *END)
    assert [fields["held"] for fields in fields_of(found, "set")] == ["unknown"]


def test_a_guest_without_a_lock_is_not_unlocked():
    found = analyze("VM", "", *BOOT, *refused_start("VM", "snapshot"), *END)
    assert not [step for step in steps_of(found) if " unlock 206" in step]


SNAPSHOT = "UPID:alpha:0000C000:0090B254:69B4BC70:qmsnapshot:206:root@pam:"
REFUSED_SNAPSHOT = (
    "01:28:41 vzdump[45056]: INFO: Starting Backup of VM 206 (qemu)",
    f"01:40:00 pvedaemon[1105]: <root@pam> starting task {SNAPSHOT}",
    "01:40:00 pvedaemon[49152]: VM is locked (backup)",
    f"01:40:01 pvedaemon[1105]: <root@pam> end task {SNAPSHOT} VM is locked (backup)",
)


@pytest.mark.parametrize(
    ("configured", "afterward", "is_running"),
    [
        ("backup", (), True),
        ("", ("01:50:00 vzdump[45056]: INFO: Finished Backup of VM 206 (00:21:19)",), False),
        ("backup", tuple(line.replace("01:00", "02:00", 1) for line in BOOT), False),
        ("backup", tuple(f"{hour:02}:17:01 CRON[4300]: (root) CMD (true)" for hour in range(3, 9)), False),
    ],
    ids=["no end", "finished", "rebooted", "overdue"],
)
def test_a_recent_backup_without_an_end_likely_holds_the_lock(configured, afterward, is_running):
    found = analyze("VM", configured, *BOOT, f"01:28:40 {BACKUP}", *REFUSED_SNAPSHOT, *END, *afterward)
    assert any("likely still running" in finding.headline.consequence for finding in found.findings) is is_running
