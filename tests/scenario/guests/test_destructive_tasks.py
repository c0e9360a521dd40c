"""Restores that fail after they have deleted the old disks, and tasks that destroy a storage."""

import pytest
from support.bundles.pve import words_of
from support.bundles.repair_logs import GUEST
from support.bundles.task_logs import CONTAINER_FILE, TaskLog
from support.checks.case_facts import cause_rule, fields_of, found_status, guests_out

VM_FILE = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
WITH_DISK = f"{GUEST}scsi0: fast:vm-100-disk-0,size=8G\n"
NEW_VOLUME = "new volume ID is 'fast:vm-100-disk-0'"
THIN_POOL = "lvmthin: fast\n\tvgname ssd\n\tthinpool data\n"
NO_POOL = "no such logical volume ssd/data"


def stopped_vm(configuration):
    log = TaskLog()
    log.run(100, 110, "qmshutdown", 100)
    log.others[VM_FILE] = configuration
    return log


@pytest.mark.parametrize(
    ("status", "output", "configuration"),
    [
        ("interrupted by signal", [NEW_VOLUME], ""),
        ("command 'vma extract -v' failed: exit code 133", [], "memory: 128\n"),
        ("live-restore failed", [], WITH_DISK),
    ],
)
def test_a_restore_that_ends_during_its_copy_has_erased_its_vm(status, output, configuration):
    log = stopped_vm(configuration)
    log.run(200, 400, "qmrestore", 100, status, output=output)
    found = log.analyze()
    assert fields_of(found, "erased")
    assert guests_out(found) == {"vm:100"}
    assert "qm start" not in words_of(found)


@pytest.mark.parametrize("output", [[], ["restore vma archive: zstd -q -d"], [NEW_VOLUME, "rescan volumes..."]])
def test_a_restore_that_fails_before_or_after_its_copy_has_erased_nothing(output):
    log = stopped_vm("")
    log.run(200, 400, "qmrestore", 100, "got timeout", output=output)
    assert not fields_of(log.analyze(), "erased")


@pytest.mark.parametrize(("second", "kind"), [(150, "qmdestroy"), (500, "qmdestroy"), (500, "qmrestore")])
def test_a_vm_that_was_removed_or_has_been_restored_is_not_erased(second, kind):
    log = stopped_vm("")
    log.run(200, 400, "qmrestore", 100, "interrupted by signal", output=[NEW_VOLUME])
    log.run(second, second + 10, kind, 100)
    assert not fields_of(log.analyze(), "erased")


@pytest.mark.parametrize("keeps_configuration", [False, True])
def test_a_failed_restore_has_erased_a_container_whose_configuration_is_gone(keeps_configuration):
    log = TaskLog()
    log.run(100, 110, "vzshutdown", 200)
    log.run(200, 400, "vzrestore", 200, "unable to restore CT 200 - command 'tar xpf -' failed: exit code 2")
    log.others[CONTAINER_FILE] = "arch: amd64\nrootfs: fast:vm-200-disk-0,size=8G\n" if keeps_configuration else ""
    assert bool(fields_of(log.analyze(), "erased")) is not keeps_configuration


def after_removal(kind, name, storage=THIN_POOL, status="OK"):
    log = stopped_vm(WITH_DISK)
    log.others["alpha/etc/pve/storage.cfg"] = storage
    log.run(200, 202, kind, name, status)
    return log


@pytest.mark.parametrize(
    ("kind", "name", "storage", "error"),
    [
        ("lvmthinremove", "ssd-data", THIN_POOL, NO_POOL),
        ("lvmremove", "ssd", THIN_POOL, NO_POOL),
        ("lvmthinremove", "fast-fast", "dir: local\n\tpath /var/lib/vz\n", "storage 'fast' does not exist"),
        ("cephdestroyfs", "shared", "cephfs: fast\n\tfs-name shared\n", "storage 'fast' is not online"),
        ("cephdestroypool", "fast", "dir: local\n\tpath /var/lib/vz\n", "storage 'fast' does not exist"),
    ],
)
def test_the_removal_of_a_pool_is_the_cause_of_the_start_that_misses_it(kind, name, storage, error):
    log = after_removal(kind, name, storage)
    log.run(800, 801, "qmstart", 100, error)
    assert cause_rule(log.analyze()) == "destroyed-storage"


def test_the_removal_of_a_directory_is_the_cause_of_its_missing_mount():
    log = after_removal("dirremove", "fast", "dir: fast\n\tpath /mnt/pve/fast\n\tis_mountpoint 1\n")
    error = "directory is expected to be a mount point but is not mounted: '/mnt/pve/fast'"
    for second in range(210, 600, 30):
        log.say(second, f"pvestatd[900]: unable to activate storage 'fast' - {error}")
    assert cause_rule(log.analyze()) == "destroyed-storage"


@pytest.mark.parametrize(("first_error", "is_blamed"), [(210, True), (2000, False)])
def test_the_removal_of_a_pool_explains_only_the_errors_that_begin_with_it(first_error, is_blamed):
    log = after_removal("zfsremove", "tank", "zfspool: fast\n\tpool tank/guests\n")
    for second in range(first_error, 3000, 30):
        log.say(
            second,
            "pvestatd[900]: could not activate storage 'fast', zfs error: cannot import 'tank': no such pool available",
        )
    assert bool(fields_of(log.analyze(), "destroyed")) is is_blamed


@pytest.mark.parametrize(
    ("status", "error"), [("OK", "bridge 'vmbr7' does not exist"), ("the pool is in use", NO_POOL)]
)
def test_a_removal_explains_no_other_error_and_nothing_if_it_failed(status, error):
    log = after_removal("lvmthinremove", "ssd-data", status=status)
    log.run(800, 801, "qmstart", 100, error)
    assert not fields_of(log.analyze(), "destroyed")


def test_a_removal_explains_nothing_once_the_storage_has_worked_again():
    log = after_removal("lvmthinremove", "ssd-data")
    log.run(500, 502, "qmstart", 100)
    log.run(700, 710, "qmshutdown", 100)
    log.run(800, 801, "qmstart", 100, NO_POOL)
    assert not fields_of(log.analyze(), "destroyed")


@pytest.mark.parametrize(
    ("tasks", "is_lost"),
    [
        ([(150, "qmigrate", "OK"), (600, "qmstart", "OK")], False),
        ([(150, "qmdestroy", "OK"), (600, "qmrestore", "OK")], False),
        ([(600, "qmrestore", "OK"), (700, "qmstart", "OK")], True),
        ([(600, "qmstart", "timeout: no zvol device link for 'vm-100-disk-0'"), (700, "qmstart", "OK")], True),
        ([], True),
    ],
    ids=["moved away and back", "deleted before", "restored", "repaired by hand", "not used again"],
)
def test_the_rebuild_of_a_pool_erases_only_the_guests_that_were_on_it(tasks, is_lost):
    log = after_removal("zfsremove", "tank", "zfspool: fast\n\tpool tank\n")
    error = "could not activate storage 'fast', zfs error: cannot import 'tank': no such pool available"
    for second in range(210, 400, 10):
        log.say(second, f"pvestatd[900]: {error}")
    log.run(400, 405, "zfscreate", "tank")
    for second, kind, status in tasks:
        log.run(second, second + 10, kind, 100, status)
    erased = [fields["erased_guests"] for fields in fields_of(log.analyze(), "destroyed")]
    assert erased == (["vm:100"] if is_lost else [])


@pytest.mark.parametrize(("has_ended", "is_lost"), [(False, False), (True, True)])
def test_a_guest_that_ran_during_the_removal_of_a_pool_got_its_disk_there_later(has_ended, is_lost):
    log = after_removal("zfsremove", "tank", "zfspool: fast\n\tpool tank\n")
    log.run(120, 122, "qmstart", 100)
    if has_ended:
        log.vm_ends(150)
    error = "could not activate storage 'fast', zfs error: cannot import 'tank': no such pool available"
    for second in range(210, 400, 10):
        log.say(second, f"pvestatd[900]: {error}")
    log.run(400, 405, "zfscreate", "tank")
    assert bool(fields_of(log.analyze(), "destroyed")) is is_lost


@pytest.mark.parametrize(("later", "is_left"), [("vzstart", True), ("vzdestroy", False), ("vzrestore", False)])
def test_a_file_system_that_no_longer_exists_needs_no_resize(later, is_left):
    log = TaskLog()
    log.run(200, 202, "resize", 200, output=["Failed to update the container's filesystem: resize2fs failed"])
    log.run(300, 302, later, 200)
    assert bool(fields_of(log.analyze(), "partial")) is is_left


ONLY_LOCAL = "dir: local\n\tpath /var/lib/vz\n"
NO_STORAGE = "storage 'fast' does not exist"
REMOVED = ['  Logical volume "vm-100-disk-0" successfully removed.', '  Logical volume "thin" successfully removed.']


@pytest.mark.parametrize(
    ("kind", "name", "status", "output", "pool"),
    [
        ("lvmthinremove", "ssd-fast", "volume group 'ssd' still in use", [], "ssd/fast"),
        ("lvmthinremove", "ssd-thin", "got timeout", REMOVED, "ssd/thin"),
        ("lvmthinremove", "ssd-thin", "OK", REMOVED, "ssd/thin"),
        ("lvmremove", "ssd", "error wiping '/dev/sdb': dd: Input/output error", REMOVED[:1], "ssd"),
        ("zfsremove", "fast", "error wiping '/dev/sdb': wipefs: Device or resource busy", [], "fast"),
    ],
)
def test_a_removal_whose_cleanup_fails_has_destroyed_its_storage(kind, name, status, output, pool):
    log = stopped_vm(WITH_DISK)
    log.others["alpha/etc/pve/storage.cfg"] = ONLY_LOCAL
    log.run(200, 202, kind, name, status, output=output)
    log.run(800, 801, "qmstart", 100, NO_STORAGE)
    found = log.analyze()
    (loss,) = fields_of(found, "destroyed")
    assert (loss["storage"], loss["name"], loss["erased_guests"]) == ("fast", pool, "vm:100")
    assert found.repairs[0].procedure == "destroyed-storage"
    failed_parts = [task.get("failed_part") for task in fields_of(found, "failed") if task["type"] == kind]
    assert failed_parts == ([] if status == "OK" else ["cleanup"])


def test_the_thin_pool_of_the_installer_is_that_of_local_lvm():
    log = stopped_vm(WITH_DISK.replace("fast:", "local-lvm:"))
    log.others["alpha/etc/pve/storage.cfg"] = ONLY_LOCAL
    log.run(200, 202, "lvmthinremove", "pve-data")
    log.run(800, 801, "qmstart", 100, "storage 'local-lvm' does not exist")
    assert [(loss["storage"], loss["name"]) for loss in fields_of(log.analyze(), "destroyed")] == [
        ("local-lvm", "pve/data")
    ]


@pytest.mark.parametrize(
    ("name", "status", "output"),
    [
        ("ssd-fast", "command 'lvremove -y ssd/fast' failed: exit code 5", ["  Logical volume ssd/fast in use."]),
        ("ssd-thin", "volume group 'ssd' still in use", REMOVED[1:]),
    ],
    ids=["refused", "another pool"],
)
def test_a_storage_that_lacks_only_its_entry_was_not_destroyed(name, status, output):
    log = stopped_vm(WITH_DISK)
    log.others["alpha/etc/pve/storage.cfg"] = ONLY_LOCAL
    log.run(200, 202, "lvmthinremove", name, status, output=output)
    log.run(800, 801, "qmstart", 100, NO_STORAGE)
    assert not fields_of(log.analyze(), "destroyed")


COPY_FAILED = "command '/usr/bin/pbs-restore --repository a@pbs@pbs:main' failed: exit code 255"
UNRESTORED = "started-after-failed-restore"


def started_after(status, configuration, kind="qmrestore", *, has_existed=True):
    log = stopped_vm(configuration) if has_existed else TaskLog()
    log.others[VM_FILE] = configuration
    log.run(200, 400, kind, 100, status)
    if status == "live-restore failed":
        log.say(204, "systemd[1]: Started 100.scope.")
        log.say(399, "systemd[1]: 100.scope: Deactivated successfully.")
    log.run(410, 415, "qmstart", 100)
    return log


@pytest.mark.parametrize(
    ("status", "configuration", "kind", "has_existed", "disks"),
    [
        ("live-restore failed", WITH_DISK, "qmrestore", True, "incomplete"),
        ("live-restore failed", WITH_DISK, "qmrestore", False, "incomplete"),
        ("live-restore failed", WITH_DISK, "qmcreate", False, "incomplete"),
        (COPY_FAILED, "memory: 128\n", "qmrestore", True, "deleted"),
        (COPY_FAILED, "memory: 2048\nide2: local:iso/rescue.iso,media=cdrom\n", "qmrestore", True, "deleted"),
        (COPY_FAILED, "", "qmrestore", True, "deleted"),
    ],
    ids=["live", "new ID", "import", "placeholder", "rescue image", "only logs"],
)
def test_a_start_does_not_settle_a_failed_restore(status, configuration, kind, has_existed, disks):
    found = started_after(status, configuration, kind, has_existed=has_existed).analyze()
    assert [state["disks"] for state in fields_of(found, "started_unrestored")] == [disks]
    assert found_status(found) == "ongoing"
    (repair,) = found.repairs
    roles = [step.role for step in repair.steps]
    assert repair.procedure == UNRESTORED
    assert roles[: roles.index("change")].count("protect") == (2 if disks == "incomplete" else 1)


@pytest.mark.parametrize(
    ("status", "later"),
    [
        (COPY_FAILED, ""),
        ("storage 'pbs' is not online", ""),
        ("live-restore failed", "qmrestore"),
        ("live-restore failed", "qmdestroy"),
    ],
    ids=["disks attached again", "refused", "restored", "removed"],
)
def test_a_started_vm_with_complete_disks_needs_no_restore(status, later):
    log = started_after(status, WITH_DISK)
    if later:
        log.run(500, 510, "qmstop", 100)
        log.run(520, 600, later, 100, "WARNINGS: 1")
    found = log.analyze()
    assert not fields_of(found, "started_unrestored") + fields_of(found, "erased")
    assert UNRESTORED not in {repair.procedure for repair in found.repairs}


def test_the_start_of_a_container_shows_that_it_has_a_root_disk_again():
    log = TaskLog()
    log.run(100, 110, "vzshutdown", 200)
    log.run(200, 400, "vzrestore", 200, "unable to restore CT 200 - command 'tar xpf -' failed: exit code 2")
    log.run(500, 505, "vzstart", 200, "WARNINGS: 1")
    log.others[CONTAINER_FILE] = ""
    found = log.analyze()
    assert not fields_of(found, "started_unrestored") + fields_of(found, "erased")
