"""A restore from a backup has a line about lost data, unless that backup ended as the guest stopped."""

import pytest
from support.bundles.busy_nodes import BEGIN, BusyNodes
from support.checks.case_facts import fields_of, found_status, leading_impact

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def story_of(case):
    return StoryReport(make_document(case)).story


def warnings_of(case):
    """Return the number of lines about lost data, and that of the checks for it."""
    statements = story_of(case).statements
    checks = [repair for repair in case.repairs if repair.procedure == "leftover-restored-guest"]
    checks += (step for step in case.steps if "missing data" in step.remedy.text)
    return sum(statement.kind == "data_loss" for statement in statements), len(checks)


def add_task_log(nodes, at, kind, vmid, text):
    upid = f"UPID:alpha:{at:08X}:{100 * at:08X}:{int(BEGIN.timestamp()) + at:08X}:{kind}:{vmid}:root@pam:"
    nodes.files[f"alpha/var/log/pve/tasks/{upid[-26]}/{upid}"] = f"{text}\nTASK OK\n"


def add_restored_archive(nodes, at, archive):
    command = f"zstd -q -d -c /mnt/pve/nas/dump/vzdump-qemu-100-{archive}.vma.zst | vma extract"
    add_task_log(nodes, at, "qmrestore", 100, f"restore vma archive: {command}")


def restore_after_failed_start(nodes, archive=""):
    """VM 100 is stopped at 5000 s. It does not start again until it has been restored."""
    nodes.task(5000, "stop", 100).task(5020, "start", 100, "start failed: QEMU exited with code 1")
    if archive:
        add_restored_archive(nodes, 5200, archive)
    return nodes.task(5200, "restore", 100).task(5230, "start", 100).analyze()


@pytest.mark.parametrize(
    ("backup_at", "lasts", "archive", "is_lost"),
    [
        (None, 0, "", True),
        (600, 2, "", True),
        (4399, 600, "2026_03_14-01_13_19", True),
        (5100, 60, "2026_03_14-01_25_00", False),
        (4997, 2, "2026_03_14-01_23_17", False),
        (4997, 2, "2026_03_13-01_23_17", True),
    ],
    ids=["no backup", "old", "ran during it", "after the stop", "ends with the stop", "older archive"],
)
def test_a_restore_loses_what_the_guest_wrote_since_its_backup_began(nodes, backup_at, lasts, archive, is_lost):
    case = restore_after_failed_start(nodes.backup(backup_at, 100, lasts) if backup_at else nodes, archive)
    assert leading_impact(case)["vm:100"].lost_by_restore is is_lost
    assert warnings_of(case) == ((1, 1) if is_lost else (0, 0))


def test_a_restore_of_an_unknown_backup_claims_no_loss_but_keeps_the_check(nodes):
    assert warnings_of(restore_after_failed_start(nodes.backup(4997, 100))) == (0, 1)


def test_the_backup_of_a_crashed_guest_need_not_be_the_restored_one(nodes):
    nodes.crash(3000, 3100)
    nodes.lines["alpha"] = [line for line in nodes.lines["alpha"] if not (line[0] > 3100 and ":100:" in line[1])]
    nodes.task(3120, "start", 100, "start failed: QEMU exited with code 1").backup(3200, 100)
    assert warnings_of(nodes.task(3300, "restore", 100).task(3330, "start", 100).analyze()) == (1, 1)


@pytest.mark.parametrize(
    ("backup_at", "archive", "warnings"),
    [(600, "", (1, 1)), (4997, "", (0, 1)), (4997, "2026_03_14-01_23_17", (0, 0))],
)
def test_a_deleted_guest_has_lost_data_unless_it_had_just_been_saved(nodes, backup_at, archive, warnings):
    if archive:
        add_restored_archive(nodes, 5200, archive)
    nodes.backup(backup_at, 100).task(5000, "stop", 100).task(5009, "destroy", 100)
    nodes.task(5100, "start", 100, "Configuration file '100.conf' does not exist")
    case = nodes.task(5200, "restore", 100).task(5230, "start", 100).analyze()
    assert "guest-deleted-and-restored" in {finding.rule for finding in case.findings}
    assert warnings_of(case) == warnings
    assert ("lost" in case.summary.headline + case.summary.impact_reason) is bool(warnings[0])


@pytest.mark.parametrize("back", [5040, 5400], ids=["within a minute", "after minutes"])
@pytest.mark.parametrize(("backup_at", "is_lost"), [(600, True), (4997, False)])
def test_a_restore_on_request_is_no_failure_but_tells_what_it_discarded(nodes, back, backup_at, is_lost):
    nodes.backup(backup_at, 100).task(5000, "stop", 100).task(5010, "restore", 100)
    case = nodes.task(back, "start", 100).analyze()
    text = " ".join(statement.text for statement in story_of(case).statements)
    assert found_status(case) == "no_failure"
    assert "from a backup" in text
    assert ("discarded" in text) is is_lost
    assert is_lost or "replaced its data" in text or "only the data that its backup has" in text


SNAPSHOTS = {
    100: ("qmrestore", "restore proxmox backup image: /usr/bin/pbs-restore --repository a@pbs@pbs:main vm/100/{} x"),
    200: ("vzrestore", "restoring 'pbs:backup/ct/200/{}' now.."),
}


def restore_from_server(nodes, vmid, saved="2026-03-14T01:25:00Z", logged=None, *, is_deleted=False):
    """Stop a guest, back it up at 5100 s and restore a snapshot. The log of that backup has the line `logged`."""
    kind, line = SNAPSHOTS[vmid]
    add_task_log(nodes, 5300, kind, vmid, line.format(saved))
    if logged is not None:
        start = f"Starting Backup of VM {vmid} ({'qemu' if vmid == 100 else 'lxc'})"
        lines = (start, "Backup started at 2026-03-14 01:25:00", "status = stopped", logged)
        add_task_log(nodes, 5100, "vzdump", vmid, "\n".join(f"INFO: {each}" for each in lines))
    nodes.task(5000, "stop", vmid).backup(5100, vmid)
    if is_deleted:
        nodes.task(5200, "destroy", vmid)
    return nodes.task(5300, "restore", vmid).task(5400, "start", vmid).analyze()


def verdicts_of(case):
    return [outage.restore for outage in case.guest_outages if outage.restore]


@pytest.mark.parametrize("vmid", SNAPSHOTS)
@pytest.mark.parametrize(
    ("saved", "verdict"), [("2026-03-14T01:25:00Z", "lossless"), ("2026-03-07T01:25:00Z", "lossy"), ("", "unproven")]
)
def test_the_name_of_a_snapshot_shows_which_backup_was_restored(nodes, vmid, saved, verdict):
    assert verdicts_of(restore_from_server(nodes, vmid, saved)) == [verdict]


@pytest.mark.parametrize("zone", ["Europe/Berlin", "America/Denver"])
@pytest.mark.parametrize(("saved", "verdict"), [("01:25:00Z", "lossless"), ("01:10:00Z", "lossy")])
def test_the_time_of_a_snapshot_is_utc(nodes, zone, saved, verdict):
    nodes.files["alpha/etc/timezone"] = f"{zone}\n"
    assert verdicts_of(restore_from_server(nodes, 100, f"2026-03-14T{saved}")) == [verdict]


@pytest.mark.parametrize(
    ("vmid", "logged", "is_deleted", "lost"),
    [
        (200, "excluding volume mount point mp2 ('/var/mail') from backup (disabled)", False, "mp2"),
        (200, "excluding volume mount point mp2 ('/var/mail') from backup (disabled)", True, "mp2"),
        (200, "excluding bind mount point mp2 ('/var/mail') from backup (not a volume)", False, ""),
        (100, "exclude disk 'scsi1' 'data:100/vm-100-disk-1.raw' (backup=no)", False, ""),
        (100, "exclude disk 'scsi1' 'data:100/vm-100-disk-1.raw' (backup=no)", True, "scsi1"),
        (100, "exclude disk 'scsi1' '/dev/disk/by-path/pci-0000:00:17.0-ata-2' (backup=no)", True, ""),
    ],
    ids=["mount point", "deleted CT", "bind mount", "disk stays unused", "deleted VM", "physical disk"],
)
def test_a_restore_loses_the_deleted_volumes_that_the_backup_excluded(nodes, vmid, logged, is_deleted, lost):
    case = restore_from_server(nodes, vmid, logged=logged, is_deleted=is_deleted)
    assert [state["volumes"] for state in fields_of(case, "partly_restored")] == lost.split()
    assert verdicts_of(case) == ["unproven" if lost else "lossless"]
    assert ("restore-lost-volume" in {incident.kind for incident in case.summary.incidents}) is bool(lost)


@pytest.mark.parametrize(
    ("mount", "logged", "is_reported"),
    [
        ("data:200/vm-200-disk-1.raw,mp=/var/mail", None, True),
        ("data:200/vm-200-disk-1.raw,mp=/var/mail,backup=1", None, False),
        ("/srv/mail,mp=/var/mail", None, False),
        ("data:200/vm-200-disk-1.raw,mp=/var/mail", "including mount point rootfs ('/') in backup", False),
    ],
    ids=["no backup", "backed up", "bind mount", "added later"],
)
def test_the_configuration_shows_only_a_possible_loss(nodes, mount, logged, is_reported):
    nodes.files["alpha/etc/pve/nodes/alpha/lxc/200.conf"] += f"mp2: {mount}\n"
    case = restore_from_server(nodes, 200, logged=logged)
    assert ("restore-lost-volume" in {repair.procedure for repair in case.repairs}) is is_reported
    assert warnings_of(case)[0] == 0


def test_a_volume_that_was_moved_after_the_backup_is_only_possibly_lost(nodes):
    nodes.task(5200, "start", 200)
    nodes.lines["alpha"] = [
        (at, text.replace("vzstart", "move_volume") if at >= 5200 else text) for at, text in nodes.lines["alpha"]
    ]
    case = restore_from_server(nodes, 200, logged="excluding volume mount point mp2 ('/srv') from backup (disabled)")
    assert [state["shown_by"] for state in fields_of(case, "partly_restored")] == ["configuration"]


def test_a_restore_under_an_unused_id_loses_no_mount_point(nodes):
    nodes.files["alpha/etc/pve/nodes/alpha/lxc/200.conf"] += "mp2: data:200/vm-200-disk-1.raw,mp=/var/mail\n"
    nodes.lines["alpha"] = [line for line in nodes.lines["alpha"] if "200" not in line[1]]
    case = nodes.task(5300, "restore", 200).task(5400, "start", 200).analyze()
    assert not fields_of(case, "partly_restored")


ROOTFS = "including mount point rootfs ('/') in backup"
INCLUDED = "including mount point mp2 ('/srv') in backup"
EXCLUDED = "excluding volume mount point mp2 ('/srv') from backup (disabled)"
OLDER_ARCHIVES = ["pbs:backup/ct/200/2026-03-14T00:10:00Z", "nas:backup/vzdump-lxc-200-2026_03_14-00_10_00.tar.zst"]


def restore_older_backup(nodes, older, newer, *output):
    """Back up CT 200 twice, with these lines about its mount points, and restore it with this `output`."""
    for at, time, lines in ((600, "00:10:00", older), (4000, "01:06:40", newer)):
        nodes.backup(at, 200)
        if lines is not None:
            start = ("Starting Backup of VM 200 (lxc)", f"Backup started at 2026-03-14 {time}", "status = running")
            add_task_log(nodes, at, "vzdump", 200, "\n".join(f"INFO: {each}" for each in (*start, ROOTFS, *lines)))
    if output:
        add_task_log(nodes, 5300, "vzrestore", 200, "\n".join(output))
    return nodes.task(5000, "stop", 200).task(5300, "restore", 200).task(5400, "start", 200).analyze()


def losses_of(case):
    return [(state["volumes"], state["shown_by"]) for state in fields_of(case, "partly_restored")]


@pytest.mark.parametrize("archive", OLDER_ARCHIVES)
@pytest.mark.parametrize(
    ("older", "newer", "losses"),
    [
        ([EXCLUDED], [INCLUDED], [("mp2", "log")]),
        ([INCLUDED], [EXCLUDED], []),
        ([], [INCLUDED], [("mp2", "configuration")]),
    ],
    ids=["enabled later", "disabled later", "added later"],
)
def test_the_restored_backup_decides_which_mount_points_are_lost(nodes, archive, older, newer, losses):
    case = restore_older_backup(nodes, older, newer, f"restoring '{archive}' now..")
    assert losses_of(case) == losses
    first_roles = [repair.steps[0].role for repair in case.repairs if repair.procedure == "restore-lost-volume"]
    assert first_roles == ["protect"] * len(losses)


@pytest.mark.parametrize("output", [(), (f"restoring '{OLDER_ARCHIVES[0]}' now..",)], ids=["unknown", "no log"])
@pytest.mark.parametrize(
    ("option", "newer", "losses"), [("", INCLUDED, [("mp2", "configuration")]), (",backup=1", EXCLUDED, [])]
)
def test_without_its_log_the_restored_configuration_outranks_the_last_backup(nodes, output, option, newer, losses):
    nodes.files["alpha/etc/pve/nodes/alpha/lxc/200.conf"] += f"mp2: data:200/vm-200-disk-1.raw,mp=/srv{option}\n"
    assert losses_of(restore_older_backup(nodes, None, [newer], *output)) == losses


@pytest.mark.parametrize(
    ("volume", "is_lost"),
    [
        ("tank:vm-9999-disk-0", False),
        ("tank:vm-1000-disk-0", False),
        ("san:0.0.100.scsi-36001405", False),
        ("data:9999/vm-100-disk-1.raw", False),
        ("tank:base-100-disk-0/vm-101-disk-0", False),
        ("tank:vm-100-disk-1", True),
        ("data:100/archive.qcow2", True),
        ("tank:base-9000-disk-0/vm-100-disk-1", True),
        ("drbd:pm-12cf742a_100", True),
    ],
)
def test_the_deletion_of_a_vm_frees_only_its_own_volumes(nodes, volume, is_lost):
    case = restore_from_server(nodes, 100, logged=f"exclude disk 'scsi1' '{volume}' (backup=no)", is_deleted=True)
    assert losses_of(case) == ([("scsi1", "log")] if is_lost else [])
    assert [state["volumes"] for state in fields_of(case, "volume_detached")] == ([] if is_lost else [volume])
    assert ("restore-detached-volume" in {repair.procedure for repair in case.repairs}) is not is_lost


def test_a_volume_that_is_attached_again_needs_no_step(nodes):
    nodes.files["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"] += "scsi1: data:9999/vm-9999-disk-0.raw,backup=0\n"
    logged = "exclude disk 'scsi1' 'data:9999/vm-9999-disk-0.raw' (backup=no)"
    assert not restore_from_server(nodes, 100, logged=logged, is_deleted=True).repairs


@pytest.mark.parametrize(
    ("other", "losses"), [([], []), ([INCLUDED.replace("mp2", "mp3")], [("mp2", "configuration")])]
)
def test_a_container_does_not_lose_the_volume_of_another_id(nodes, other, losses):
    spared = "ignore deletion of 'tank:subvol-9999-disk-0', CT 200 isn't the owner!"
    case = restore_older_backup(nodes, [EXCLUDED, *other], None, spared, f"restoring '{OLDER_ARCHIVES[0]}' now..")
    assert losses_of(case) == losses
    assert [state["volumes"] for state in fields_of(case, "volume_detached")] == ["tank:subvol-9999-disk-0"]
