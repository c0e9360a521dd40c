"""An action is the trigger or the fix because of the object that it shares with the failure, whatever its command."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import GUEST, START, TOO_MANY_CORES, RepairLog
from support.checks.case_facts import leading_incident

VAGUE_ERROR = "start failed: QEMU exited with code 1"
NO_DISK = "volume 'fast:100/vm-100-disk-0.raw' does not exist"
IMAGES = "/mnt/fast/images/100"


def refused_start(error):
    """Return a log in which VM 100 does not start from second 200 until 960."""
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status=error)
    log.task(960, "qmstart", 100)
    return log


def with_storage(log, kind="dir"):
    storages = f"{kind}: fast\n\tpath /mnt/fast\n\tcontent images\n\tis_mountpoint 1\n"
    guest = f"{GUEST}scsi0: fast:100/vm-100-disk-0.raw,size=8G\n"
    files = {"alpha/etc/pve/storage.cfg": storages, "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": guest}
    return case(log.files() | files)


def seconds_of(records):
    return [round(record.at.seconds_since(START)) for record in records]


def triggers(report):
    return seconds_of(change for change in report.history.changes if change.role == "cause")


def fixes(report):
    return seconds_of(step for step in leading_incident(report).response if step.result == "prepared")


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (f"mv {IMAGES}/vm-100-disk-0 {IMAGES}/vm-100-disk-0.old", [150]),
        (f"rm -rf {IMAGES}/vm-100-disk-0", [150]),
        (f"unlink {IMAGES}/vm-100-disk-0/disk.raw", [150]),
        (f"rm -rf {IMAGES}/vm-100-disk-1", []),
        ("unlink /mnt/fast/images/101/vm-101-disk-0/disk.raw", []),
    ],
)
def test_a_volume_is_known_by_its_directory_on_btrfs(command, expected):
    log = refused_start(NO_DISK)
    log.sudo(150, command)
    assert triggers(with_storage(log, "btrfs")) == expected


@pytest.mark.parametrize(
    ("error", "command", "expected"),
    [
        (VAGUE_ERROR, "mount -o remount,rw /mnt/fast", [900]),
        (VAGUE_ERROR, "mount /dev/sdb1 /mnt/fast", [900]),
        (VAGUE_ERROR, "chmod 755 /mnt/fast", [900]),
        (VAGUE_ERROR, "mount -o remount,rw /mnt/other", []),
        (VAGUE_ERROR, "mount -o remount,ro /mnt/fast", []),
        (TOO_MANY_CORES, "mount -o remount,rw /mnt/fast", []),
    ],
)
def test_work_on_the_file_system_of_a_disk_can_be_the_fix(error, command, expected):
    log = refused_start(error)
    log.sudo(900, command)
    assert fixes(with_storage(log)) == expected


@pytest.mark.parametrize(
    ("error", "command", "expected"),
    [
        (VAGUE_ERROR, "mount -o remount,ro /mnt/fast", [150]),
        (VAGUE_ERROR, "umount -l /mnt/fast", [150]),
        (VAGUE_ERROR, "umount /mnt/other", []),
        (VAGUE_ERROR, "mount -o remount,rw /mnt/fast", []),
        (TOO_MANY_CORES, "mount -o remount,ro /mnt/fast", []),
    ],
)
def test_taking_away_the_file_system_of_a_disk_can_be_the_trigger(error, command, expected):
    log = refused_start(error)
    log.sudo(150, command)
    assert triggers(with_storage(log)) == expected


@pytest.mark.parametrize(
    ("error", "useless", "useful"),
    [
        ("bridge 'vmbr7' does not exist", "-net0 e1000,bridge=vmbr7", "-net0 e1000,bridge=vmbr70"),
        (NO_DISK, "-scsi0 fast:100/vm-100-disk-0.raw,cache=writeback", "-scsi0 nas:100/vm-100-disk-0.raw"),
        ("storage 'nas' is disabled", "-ide2 nas:iso/other.iso,media=cdrom", "-ide2 local:iso/other.iso,media=cdrom"),
        ("no PCI device found for '0000:01:00.0'", "-hostpci0 0000:01:00.0,pcie=1", "-hostpci0 0000:02:00.0"),
        ("PCI device mapping not found for 'gpu'", "-hostpci0 mapping=gpu,pcie=1", "-delete hostpci0"),
    ],
)
def test_an_edit_that_keeps_the_absent_object_is_no_fix(error, useless, useful):
    for edit, expected in ((useless, []), (useful, [900])):
        log = refused_start(error)
        log.update(900, 100, edit)
        assert fixes(log.analyze()) == expected, edit


@pytest.mark.parametrize(
    ("failed", "started", "is_action"),
    [("corosync", "corosync", True), ("pvestatd", "pvestatd", True), ("pvestatd", "corosync", False)],
)
def test_the_start_of_a_unit_that_had_failed_is_no_part_of_the_boot(failed, started, is_action):
    log = RepairLog()
    log.lines.pop(0)  # Nothing shows when the startup was over.
    log.say(0, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    log.say(300, f"systemd[1]: {failed}.service: Main process exited, code=killed, status=9/KILL")
    log.say(300, f"systemd[1]: {failed}.service: Failed with result 'signal'.")
    log.say(370, f"systemd[1]: Started {started}.service - Daemon.")
    starts = [action for action in log.analyze().history.actions if action.verb == "start"]
    assert seconds_of(starts) == [370] * is_action


def with_firewall_edits(option, requested_vmid):
    """Return the case in which the firewall of VM 100 drops everything from second 213 until a rule is added."""
    recorded = "pveforensics-recorder[161]: recorder/1 file /etc/pve/firewall/100.fw is edited ({})"
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(213, recorded.format(option))
    log.say(903, recorded.format('option=rules new="IN ACCEPT -p tcp -dport 443"'))
    request = (
        '::1 - dana@pve [14/03/2026:02:{} +0000] "{} /api2/extjs/nodes/alpha/qemu/{}/firewall/{} HTTP/1.1" 200 25\n'
    )
    requests = request.format("03:20", "PUT", requested_vmid, "options") + request.format("15:00", "POST", 100, "rules")
    files = {
        "alpha/var/log/pveproxy/access.log": requests,
        "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": f"{GUEST}net0: virtio,bridge=vmbr0,firewall=1\n",
        "alpha/etc/pve/firewall/cluster.fw": "[OPTIONS]\nenable: 1\n",
        "alpha/etc/pve/firewall/100.fw": "[OPTIONS]\nenable: 1\npolicy_in: DROP\n[RULES]\nIN ACCEPT -p tcp -dport 443\n",
    }
    return case(log.files() | files)


@pytest.mark.parametrize("option", ["option=enable new=1", "option=policy_in old=ACCEPT new=DROP"])
@pytest.mark.parametrize(("vmid", "authors"), [(100, ["dana@pve"]), (101, [])])
def test_the_request_that_closed_the_firewall_of_a_guest_is_the_trigger(option, vmid, authors):
    report = with_firewall_edits(option, vmid)
    causes = [change for change in report.history.changes if change.role == "cause"]
    assert [change.actor for change in causes if change.actor] == authors
    assert "added the rule" in leading_incident(report).fix
    assert leading_incident(report).cause.change
