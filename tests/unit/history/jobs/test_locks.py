"""Locks: each value that a configuration may hold, each file and cluster lock that an action waits for; who holds it, and what removes it."""

from __future__ import annotations

import sqlite3

import pytest
from support.bundles.pve import EPOCH, case, case_of_paste, fired, pack, tree, vm

from pveforensics.history.jobs.tasks import SETTERS

NAS = "nas:100/a.qcow2"
TASKS = "alpha/var/log/pve/tasks/active"
QUIET = f"UPID:alpha:00002000:00002000:{EPOCH:08X}:qmstart:7:root@pam: 1 {EPOCH + 9:08X} OK\n"


def upid(kind, vmid, rest, start=EPOCH, ticks=0x2000, pid=0x1000):
    return f"UPID:alpha:{pid:08X}:{ticks:08X}:{start:08X}:{kind}:{vmid}:root@pam: {rest}\n"


def locked(lock, *, ct=False, **files):
    guest = (
        vm(scsi0=NAS, lock=lock) if not ct else f"arch: amd64\nhostname: web\nlock: {lock}\nrootfs: nas:100/disk.raw\n"
    )
    return tree(guest, kind="lxc" if ct else "qemu-server", resources=None) | {
        path.replace("__", "/"): text for path, text in files.items()
    }


def told(files):
    (found,) = [each for each in case(files, rules=False).history.intervals if each.state == "set"]
    return found.fields


# lock, container?, removed by
VALUES = {
    "backup": (False, "boot"),
    "clone": (False, "recovery"),
    "create": (False, "nothing"),
    "migrate": (False, "recovery"),
    "snapshot": (False, "recovery"),
    "snapshot-delete": (False, "recovery"),
    "rollback": (False, "recovery"),
    "suspending": (False, "recovery"),
    "suspended": (False, "recovery"),
    "disk": (True, "nothing"),
    "fstrim": (True, "nothing"),
    "mounted": (True, "recovery"),
    "destroyed": (True, "nothing"),
    "import": (False, "nothing"),
    "restore": (False, "nothing"),
}


@pytest.mark.parametrize("lock", VALUES)
def test_events_that_remove_a_lock(lock):
    ct, cleared_by = VALUES[lock]
    fields = told(locked(lock, ct=ct))
    assert (fields["cleared_by"], fields["tool"]) == (cleared_by, "pct" if ct else "qm")


@pytest.mark.parametrize("lock", sorted(SETTERS))
def test_a_lock_whose_task_is_running_is_not_stuck(lock):
    task = min(SETTERS[lock])
    ct = task.startswith(("vz", "move_volume")) and lock != "backup"
    running, over = (
        locked(lock, ct=ct) | {TASKS: QUIET + upid(task, "100", rest)}
        for rest in ("0", f"1 {EPOCH + 60:08X} interrupted by signal")
    )
    assert told(running)["held"] == "yes"
    assert told(over)["held"] == "no"
    assert "lock-without-task" not in fired(running)
    stale = case(over)
    (finding,) = [each for each in stale.findings if each.rule == "lock-without-task"]
    assert any(finding.id in repair.findings for repair in stale.repairs)


@pytest.mark.parametrize("lock", ["fstrim", "mounted", "destroyed", "restore"])
def test_a_lock_without_a_task_is_left_open(lock):
    files = locked(lock, ct=True) | {TASKS: QUIET}
    assert told(files)["held"] == "unknown"
    assert "lock-without-task" not in fired(files)


BOOT = """\
Mar 14 02:00:00 alpha CRON[1]: (root) CMD (true)
Mar 14 02:10:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
Mar 14 02:10:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
"""


def holder(files):
    fields = told(files)
    return fields["held"], fields["reason"]


def test_a_task_of_an_earlier_boot_is_gone_by_the_log():
    assert holder(locked("backup") | {TASKS: upid("vzdump", "100", "0"), "alpha/var/log/syslog": BOOT}) == (
        "no",
        "rebooted",
    )


def test_later_tasks_show_that_a_task_from_an_earlier_boot_is_gone():
    """boot = start - pstart / 100: the task began 100 s after one boot, another an hour later 60 s after the next."""
    old = upid("vzdump", "100", "0", ticks=10_000)
    later = upid("qmstart", "7", f"1 {EPOCH + 3700:08X} OK", start=EPOCH + 3600, ticks=6_000, pid=0x1001)
    same = upid("qmstart", "7", f"1 {EPOCH + 3700:08X} OK", start=EPOCH + 3600, ticks=10_000 + 360_000, pid=0x1001)
    assert holder(locked("backup") | {TASKS: old + later}) == ("no", "rebooted")
    assert holder(locked("backup") | {TASKS: old + same}) == ("yes", "")


def test_a_task_log_without_an_end_and_a_later_boot_prove_it_too():
    path = f"alpha/var/log/pve/tasks/{EPOCH % 16:X}/UPID:alpha:00001000:00002000:{EPOCH:08X}:vzdump:100:root@pam:"
    text = "INFO: starting new backup job: vzdump 100\nINFO: Starting Backup of VM 100 (qemu)\n"
    assert holder(locked("backup") | {path: text, TASKS: QUIET, "alpha/var/log/syslog": BOOT}) == ("no", "rebooted")
    assert holder(locked("backup") | {path: text, TASKS: QUIET}) == ("yes", "")
    assert holder(locked("backup") | {path: text + "TASK ERROR: interrupted by signal\n", TASKS: QUIET}) == (
        "no",
        "task_ended",
    )


def test_a_backup_of_many_holds_only_the_guest_that_it_is_at():
    log = "Mar 14 01:00:{:02} alpha pvescheduler[1501]: INFO: {} Backup of VM {}\n"
    begun = log.format(10, "Starting", "100 (qemu)")
    over = begun + log.format(50, "Finished", "100 (00:00:40)") + log.format(51, "Starting", "101 (qemu)")
    tasks = {TASKS: QUIET + upid("vzdump", "", "0")}
    assert told(locked("backup") | tasks | {"alpha/var/log/syslog": begun})["held"] == "yes"
    assert told(locked("backup") | tasks | {"alpha/var/log/syslog": over})["held"] == "no"


@pytest.mark.parametrize(
    ("line", "reason"),
    [
        (
            "14 01:05:00 alpha kernel: Out of memory: Killed process 4096 (task UPID:alpha) total-vm:9kB, anon-rss:8kB, UID:0",
            "killed",
        ),
        ("15 01:00:00 alpha pvescheduler[99]: INFO: starting new backup job: vzdump 100 --storage nas", "overtaken"),
        ("14 01:05:00 alpha kernel: Out of memory: Killed process 4097 (kvm) total-vm:9kB, anon-rss:8kB, UID:0", ""),
        ("14 03:00:00 alpha pvescheduler[99]: INFO: starting new backup job: vzdump 100 --storage nas", ""),
    ],
)
def test_a_backup_without_an_end_is_over_if_it_was_killed_or_a_later_one_works(line, reason):
    path = f"alpha/var/log/pve/tasks/{EPOCH % 16:X}/UPID:alpha:00001000:00002000:{EPOCH:08X}:vzdump::root@pam:"
    text = "INFO: Starting Backup of VM 99 (qemu)\nERROR: Backup of VM 99 failed - no space left\nINFO: Starting Backup of VM 100 (qemu)\n"
    files = locked("backup") | {path: text, TASKS: QUIET, "alpha/var/log/syslog": f"Mar {line}\n"}
    assert holder(files) == ("no" if reason else "yes", reason)


def test_a_hibernated_guest_is_locked_by_right_as_long_as_its_image_is_there():
    image = "local-zfs:vm-100-state-suspend-2026-03-14"
    files = tree(vm(scsi0=NAS, lock="suspended", vmstate=image), resources=None)
    listed = (
        "NAME  USED  AVAIL  REFER  MOUNTPOINT\nrpool/data/{}  1G  1G  1G  -\nrpool/data/vm-9-disk-0  1G  1G  1G  -\n"
    )
    assert "lock-without-task" not in fired(files)
    assert "lock-without-task" not in fired(files | {"alpha/zfs.txt": listed.format("vm-100-state-suspend-2026-03-14")})
    without_image = files | {"alpha/zfs.txt": listed.format("vm-100-disk-0")}
    assert "lock-without-task" in fired(without_image)
    assert told(without_image)["origin"] == "its saved memory image is missing"


@pytest.mark.parametrize(
    ("version", "cleared"), [("3.0-4", "nothing"), ("3.0-5", "recovery"), ("2.0-9", "nothing"), ("4.0.6", "recovery")]
)
def test_old_recoveries_remove_fewer_locks(version, cleared):
    files = locked("snapshot") | {
        "alpha/pveversion.txt": f"proxmox-ve: 6.1-2 (running kernel: 5.3.10-1-pve)\npve-manager: 6.1-3\npve-ha-manager: {version}\nqemu-server: 6.1-2\n"
    }
    assert told(files)["cleared_by"] == cleared


@pytest.mark.parametrize(("migrated", "ongoing"), [(60, [False, True]), (-60, [True])])
def test_a_migration_that_begins_shows_that_an_earlier_lock_was_gone(migrated, ongoing):
    refusals = [(at, "qmreboot", "VM is locked (migrate)") for at in (0, 120)]
    tasks = (
        upid(kind, "100", f"1 {EPOCH + at + 2:08X} {result}", EPOCH + at, ticks=20_000 + at * 100, pid=0x1000 + at)
        for at, kind, result in sorted([*refusals, (migrated, "qmigrate", "unexpected status")])
    )
    rows = case(locked("migrate") | {TASKS: "".join(tasks)}).outages
    assert [row.ongoing for row in rows if row.subject == "lock:vm:100"] == ongoing


def test_when_the_configuration_was_last_written(tmp_path):
    from pveforensics.pipeline import analyze

    path = tmp_path / "alpha" / "config.db"
    path.parent.mkdir()
    connection = sqlite3.connect(path)
    connection.execute(
        "CREATE TABLE tree (inode INTEGER PRIMARY KEY NOT NULL, parent INTEGER NOT NULL, version INTEGER NOT NULL, writer INTEGER NOT NULL, mtime INTEGER NOT NULL, type INTEGER NOT NULL, name TEXT NOT NULL, data BLOB)"
    )
    rows = [
        (1, 0, 4, "nodes", None),
        (2, 1, 4, "alpha", None),
        (3, 2, 4, "qemu-server", None),
        (4, 3, 8, "100.conf", vm(scsi0=NAS, lock="backup").encode()),
    ]
    connection.executemany(
        "INSERT INTO tree VALUES (?, ?, 1, 1, ?, ?, ?, ?)",
        [(inode, parent, EPOCH, kind, name, data) for inode, parent, kind, name, data in rows],
    )
    connection.commit()
    connection.close()
    (found,) = [each for each in analyze([str(tmp_path)], pack()).history.intervals if each.state == "set"]
    assert found.fields["written"] == "2026-03-14 01:00:00 UTC"


# --- lock files and locks of the cluster -----------------------------------------------------------

FILES = ("/var/lock/qemu-server/lock-100.conf", "/run/lock/lxc/pve-config-100.lock", "/var/run/vzdump.lock")


def waits(line, times):
    return {
        "alpha/var/log/syslog": "".join(
            f"Mar 14 01:{minute:02}:00 alpha pvedaemon[1600]: {line}\n" for minute in range(0, 3 * times, 3)
        )
    }


@pytest.mark.parametrize("path", FILES)
def test_a_lock_file_is_held_for_long_only_if_several_actions_wait_in_vain(path):
    line = f"can't lock file '{path}' - got timeout"
    assert "lock-file-timeout" in fired(waits(line, 3))
    excerpt = waits(line, 1)
    assert "lock-file-timeout" in fired(excerpt)
    quiet = "".join(f"Mar 14 01:30:00 alpha {program}: routine\n" for program in ("CRON[2]", "systemd[1]", "kernel"))
    assert "lock-file-timeout" not in fired({path: text + quiet for path, text in excerpt.items()})


def test_replication_that_waits_for_a_migration_is_not_a_failure():
    line = "100-0: got unexpected replication job error - can't lock file '/var/lock/pve-manager/pve-migrate-100' - got timeout"
    assert fired(waits(line, 9)) == set()


@pytest.mark.parametrize("name", ["storage-nas", "file-replication_cfg", "domain-ha", "file-user_cfg"])
def test_a_cluster_lock_that_is_never_released(name):
    line = f"trying to acquire cfs lock '{name}' ...\nMar 14 01:00:10 alpha pvedaemon[1600]: error during cfs-locked '{name}' operation: {{}}"
    assert "cfs-lock-timeout" in fired(waits(line.format("got lock request timeout"), 1))
    assert "cfs-lock-timeout" not in fired(waits(line.format("no quorum!"), 1))


def test_which_boot_removed_a_lock():
    line = "Mar 14 01:00:{:02} alpha pve-guests[1700]: {}\n"
    assert "backup-lock-left-over" in fired(
        {"alpha/var/log/syslog": line.format(1, "removed left over backup lock from '100'!")}
    )


def test_lock_timeouts_name_each_guest_and_storage(tmp_path):
    files = ("qemu-server/lock-510.conf", "lxc/pve-config-511.lock", "pve-manager/pve-storage-fast")
    result = case_of_paste(tmp_path, "".join(f"can't lock file '/run/lock/{file}' - got timeout\n" for file in files))
    locks = {(finding.guests, finding.storages) for finding in result.findings if finding.rule == "lock-file-timeout"}
    assert locks == {(("vm:510", "ct:511"), ()), ((), ("fast",))}
    assert "Not confirmed" not in result.summary.headline
