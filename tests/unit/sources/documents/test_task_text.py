"""What a task log shows when its file name has no UPID."""

from __future__ import annotations

import pytest

from pveforensics.rulepack.reasons import unwrap_reason
from pveforensics.sources.documents import read_document
from pveforensics.sources.documents.dumps.tasks.task_text import restored_archive

MIGRATION = """2026-03-09 21:14:02 starting migration of VM 310 to node 'beta' (192.0.2.12)
2026-03-09 21:14:03 found local disk 'tank:vm-310-disk-0' (attached)
2026-03-09 21:14:03 volume 'tank/vm-310-disk-0' already exists
2026-03-09 21:14:04 ERROR: storage migration for 'tank:vm-310-disk-0' to storage 'tank' failed - command 'pvesm export' failed: exit code 255
2026-03-09 21:14:04 ERROR: migration aborted (duration 00:00:02): storage migration failed
"""


def fields_of(name: str, text: str) -> dict[str, str]:
    """Return the content of the only snapshot of a task log."""
    document = read_document(name, text.encode(), None)
    assert document is not None
    assert document.kind == "task_log"
    return {**document.snapshots[0].fields, "local": document.snapshots[0].local}


def test_a_migration_says_whom_whither_when_and_why() -> None:
    found = fields_of("alpha/notes.txt", MIGRATION)
    assert found["result"] == "error"
    assert (found["type"], found["guests"], found["target"]) == ("qmigrate", "vm:310", "beta")
    assert found["local"] == "2026-03-09 21:14:02"
    assert found["reason"] == "volume 'tank/vm-310-disk-0' already exists"


def test_a_backup_names_the_guest_that_failed_alone() -> None:
    text = """INFO: starting new backup job: vzdump 310 311 --storage nas
INFO: Starting Backup of VM 310 (qemu)
INFO: Finished Backup of VM 310 (00:01:02)
INFO: Starting Backup of VM 311 (lxc)
INFO: Backup started at 2026-03-09 22:01:05
ERROR: Backup of VM 311 failed - command error: No space left on device
INFO: Backup job finished with errors
TASK ERROR: job errors
"""
    found = fields_of("alpha/backup.txt", text)
    assert (found["guests"], found["reason"]) == ("ct:311", "No space left on device")


def test_a_backup_says_why_its_first_guest_failed() -> None:
    text = """INFO: Starting Backup of VM 310 (qemu)
zstd: error 70 : Write error : cannot write block : No space left on device
ERROR: Backup of VM 310 failed - vma_queue_write: write error - Broken pipe
INFO: Starting Backup of VM 311 (qemu)
ERROR: Backup of VM 311 failed - unable to open file '/etc/pve/nodes/alpha/qemu-server/311.conf.tmp.61' - Permission denied
TASK ERROR: job errors
"""
    assert fields_of("alpha/backup.txt", text)["reason"] == "No space left on device"


@pytest.mark.parametrize(
    "text",
    [
        "INFO: Starting Backup of VM 310 (qemu)\nERROR: could not notify via target `mail`: refused\nINFO: Backup job finished successfully\n",
        "2026-03-09 21:14:02 starting migration of CT 310 to node 'beta' (192.0.2.12)\n2026-03-09 21:15:00 migration finished successfully\n",
        "INFO: Starting Backup of VM 310 (qemu)\nINFO:  13% (2.0 GiB of 15.0 GiB) in 9s, read: 220.0 MiB/s\n",
    ],
)
def test_a_task_that_went_well_or_still_ran_did_not_fail(text: str) -> None:
    assert fields_of("alpha/copied.txt", text)["result"] == ""


def test_the_file_name_supplies_what_the_lines_lack() -> None:
    found = fields_of(
        "alpha/task-qmstart-310.log",
        "kvm: -drive file=/dev/tank/vm-310-disk-0,if=none: Could not open it: No such file or directory\n",
    )
    assert (found["type"], found["guests"], found["result"]) == ("qmstart", "vm:310", "error")


def test_a_reason_omits_the_callers_that_passed_it_on() -> None:
    told = "ERROR: migration aborted (duration 00:00:01): Failed to sync data - storage 'tank' is not available on node 'beta'"
    assert unwrap_reason(told) == "storage 'tank' is not available on node 'beta'"
    assert (
        unwrap_reason("VM 310 qmp command 'backup' failed - got timeout")
        == "VM 310 qmp command 'backup' failed - got timeout"
    )


def test_the_cluster_log_shows_how_tasks_ended_on_all_nodes() -> None:
    row = '{{"uid": {0}, "time": 1773000000, "pri": 3, "tag": "pvedaemon", "pid": 9, "node": "{1}", "user": "root@pam", "msg": "{2}"}},\n'
    end = "end task UPID:{}:0000A1B2:00C3D4E5:69AD8F00:qmclone:310:root@pam: clone failed: got timeout"
    text = (
        '{\n"data": [\n'
        + row.format(7, "alpha", end.format("alpha"))
        + row.format(6, "beta", end.format("beta"))
        + "]\n}\n"
    )
    document = read_document("alpha/etc/pve/.clusterlog", text.encode(), None)
    assert document is not None
    assert [(each.node, each.rows[0]["user"], each.rows[0]["status"]) for each in document.snapshots] == [
        ("alpha", "root@pam", "clone failed: got timeout"),
        ("beta", "root@pam", "clone failed: got timeout"),
    ]


def test_a_typed_command_is_a_task_too() -> None:
    text = """root@alpha:~# qm start 310
kvm: cannot set up guest memory 'pc.ram': Cannot allocate memory
start failed: QEMU exited with code 1
root@alpha:~# pct start 311
root@alpha:~# qm status 312
status: stopped
"""
    document = read_document("terminal.txt", text.encode(), None)
    assert document is not None
    [found] = [each for each in document.snapshots if each.kind == "task_log"]
    assert (found.node, found.fields["type"], found.fields["guests"]) == ("alpha", "qmstart", "vm:310")
    assert found.fields["reason"] == "cannot set up guest memory 'pc.ram': Cannot allocate memory"


def test_the_guest_is_known_by_its_unit_and_files() -> None:
    found = fields_of(
        "alpha/copied.txt", "TASK ERROR: command 'systemctl start pve-container@311' failed: exit code 1\n"
    )
    assert (found["type"], found["guests"]) == ("vzstart", "ct:311")
    found = fields_of(
        "alpha/copied.txt", "TASK ERROR: can't lock file '/var/lock/qemu-server/lock-310.conf' - got timeout\n"
    )
    assert found["guests"] == "vm:310"


@pytest.mark.parametrize(
    ("command", "answer", "reason"),
    [
        ("qm start 610", "PCI device '0000:02:00.0' already in use by VMID '611'", "already in use by VMID '611'"),
        ("qm start 610", "VM is locked (snapshot)", "VM is locked (snapshot)"),
        (
            "qm start 610",
            "bridge 'vmbr9' does not exist\nkvm: -netdev type=tap,id=net0: network script /usr/libexec/qemu-server/pve-bridge failed with status 512",
            "bridge 'vmbr9' does not exist",
        ),
    ],
)
def test_the_terminal_response_to_a_start_gives_the_reason(command, answer, reason):
    found = read_document("terminal.txt", f"root@alpha:~# {command}\n{answer}\nroot@alpha:~# \n".encode(), None)
    assert found is not None
    assert reason in found.snapshots[0].fields["reason"]


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        (
            (
                "mkfs.ext4: Device size reported to be zero.\n"
                "TASK ERROR: unable to create CT 311 - command 'mkfs.ext4 -O mmp /dev/x' failed: exit code 1\n"
            ),
            "mkfs.ext4: Device size reported to be zero.",
        ),
        (
            (
                "INFO: tar: /mnt/pve/nas/dump/vzdump-lxc-311.tmp: Cannot open: Permission denied\nINFO: tar: Error is not recoverable: exiting now\n"
                f"ERROR: Backup of VM 311 failed - command 'set -o pipefail && tar cpf - {'--exclude=./x ' * 60}' failed: exit code 2\nTASK ERROR: job errors\n"
            ),
            "tar: /mnt/pve/nas/dump/vzdump-lxc-311.tmp: Cannot open: Permission denied",
        ),
        (
            (
                "run_buffer: 571 Script exited with status 25\nlxc_create_network_priv: 3466 Success - Failed to create network device\n"
                "lxc_spawn: 1860 Failed to create the network\nTASK ERROR: startup for container '311' failed\n"
            ),
            "Failed to create network device",
        ),
        (
            (
                "lxc 20260314021307.726 ERROR    idmap_utils - ../src/lxc/idmap_utils.c:lxc_map_ids:245 - newuidmap: uid range [0-9) not allowed\n"
                f"TASK ERROR: unable to create CT 311 - command 'lxc-usernsexec -m u:0:100000:65536 {'--x ' * 200}' failed: exit code 1\n"
            ),
            "newuidmap: uid range [0-9) not allowed",
        ),
        (
            (
                "create OSD on /dev/sdb (bluestore)\n stderr: 2026-03-14T02:13:07.776-0700 7ff8c93b06c0 -1 auth: unable to find a keyring on /etc/x\n"
                "TASK ERROR: command 'ceph-volume lvm create --data /dev/sdb' failed: exit code 1\n"
            ),
            "auth: unable to find a keyring on /etc/x",
        ),
    ],
)
def test_the_reason_is_the_error_message_of_the_program_not_the_failed_command(lines, reason):
    assert fields_of("alpha/copied.txt", lines)["reason"] == reason


def test_the_last_of_several_attempts_in_a_terminal_counts():
    first = "root@alpha:~# pct migrate 311 beta\nERROR: migration aborted (duration 00:00:00): can't migrate running container\n"
    second = "root@alpha:~# pct migrate 311 beta --restart\nERROR: migration aborted (duration 00:00:00): no space left on device\n"
    good = "root@alpha:~# pct migrate 311 beta --restart\nmigration finished successfully (duration 00:00:10)\n"
    [found] = read_document("terminal.txt", (first + second).encode(), None).snapshots
    assert found.fields["reason"] == "no space left on device"
    assert all(
        each.kind != "task_log" for each in read_document("terminal.txt", (first + good).encode(), None).snapshots
    )


@pytest.mark.parametrize(
    ("line", "guest"),
    [
        ("kvm: -netdev type=tap,id=net1,ifname=tap640i1: network script failed", "vm:640"),
        ("can't add interface 'fwpr641p0' to bridge 'vmbr7'", "vm:641"),
        ("kvm: Failed to bind socket to /var/run/qemu-server/642.qmp", "vm:642"),
        ("Could not open '/mnt/pve/nas/images/643/disk.qcow2'", "vm:643"),
    ],
)
def test_a_device_or_file_names_the_guest_of_a_task(line: str, guest: str) -> None:
    assert fields_of("task.txt", f"{line}\nTASK ERROR: start failed: QEMU exited with code 1\n")["guests"] == guest


@pytest.mark.parametrize(
    ("directory", "shown"),
    [
        ("/var/lib/vz/dump/", "/var/lib/vz/dump/"),
        ("/mnt/pve/nas/dump/", "/mnt/pve/nas/dump/"),
        ("/srv/acmecorp/dump/", ""),
        ("/mnt/pve/nas/acmecorp/dump/", ""),
    ],
)
def test_a_restored_archive_has_no_private_directory(directory, shown):
    name = "vzdump-lxc-200-2026_03_14-02_00_00.tar.zst"
    assert restored_archive([f"extracting archive '{directory}{name}'"]) == shown + name


def test_a_renamed_archive_is_not_named():
    assert restored_archive(["extracting archive '/var/lib/vz/dump/vzdump-lxc-200-numbatco-final.tar.zst'"]) == ""
