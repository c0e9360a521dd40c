"""A device name holds only for one mount, and only a mount of the same file system ends its failure."""

import pytest
from support.bundles.pve import case
from support.checks.case_facts import fields_of, time_of_day

from pveforensics.model.dependencies import Resource, ResourceKind

DATA, OTHER = "0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd", "4fc3185e-1f19-4cd3-acff-8ffc73698818"
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
UNRELATED = "CRON[2101]: (root) CMD (true)"
DEVICES = (
    "dev=dm-8\tmapped=my--vg-vm--200--disk--0\tbelow=dm-4\n"
    "dev=loop0\tpath=/srv/files/images/201/vm-201-disk-0.raw\n"
    "dev=rbd0\tpool=guests\timage=vm-202-disk-0\n"
    "dev=zd16\tdataset=tank/vm-103-disk-0\n"
)
NODE = "alpha/etc/pve/nodes/alpha"
FILES = {
    "alpha/etc/pve/storage.cfg": (
        "lvmthin: thin\n\tthinpool data\n\tvgname my-vg\n\tcontent rootdir\n\n"
        "lvmthin: fast\n\tthinpool data\n\tvgname ssd\n\tcontent rootdir\n\n"
        "dir: files\n\tpath /srv/files\n\tcontent rootdir\n\n"
        "rbd: shared\n\tpool guests\n\tcontent rootdir\n\n"
        "zfspool: tank\n\tpool tank\n\tcontent images\n"
    ),
    f"{NODE}/lxc/200.conf": "arch: amd64\nhostname: a\nrootfs: thin:vm-200-disk-0,size=1G\n",
    f"{NODE}/lxc/201.conf": "arch: amd64\nhostname: b\nrootfs: files:201/vm-201-disk-0.raw,size=1G\n",
    f"{NODE}/lxc/202.conf": "arch: amd64\nhostname: c\nrootfs: shared:vm-202-disk-0,size=1G\n",
    f"{NODE}/qemu-server/103.conf": "name: d\nmemory: 512\nscsi0: tank:vm-103-disk-0,size=1G\n",
    "alpha/lsblk.txt": "NAME MAJ:MIN TYPE SIZE\nsda 8:0 disk 80G\n`-ssd-data-tpool 252:5 lvm 6G\n",
}


def output(command, text):
    began, ended = "# began 2026-03-14T02:00:00+0000, limit 10 s", "# ended 2026-03-14T02:00:00+0000, ok, exit 0"
    return f"### [alpha] {command} ###\n{began}\n{text}{ended}\n"


def analyzed(*lines, **outputs):
    """Analyze a complete log with one of these lines every two minutes."""
    usual = (
        "systemd[1]: Started cron.service - Regular background program processing daemon.",
        "pvestatd[9]: starting server",
    )
    log = [f"2026-03-14T01:{2 * step:02}:00+00:00 alpha {text}\n" for step, text in enumerate((*usual, *lines))]
    log.append("2026-03-14T01:59:00+00:00 alpha CRON[2101]: (root) CMD (true)\n")
    outputs["block_devices"] = output("query block_devices", DEVICES)
    commands = {f"alpha/commands/{name.replace('_', '-')}.txt": text for name, text in outputs.items()}
    return case({**FILES, **commands, "alpha/var/log/syslog": "".join(log)})


def read_only(device):
    return f"kernel: EXT4-fs ({device}): Remounting filesystem read-only"


def mounted(device, uuid):
    return f"kernel: EXT4-fs ({device}): mounted filesystem {uuid} r/w with ordered data mode. Quota mode: none."


def owners(result):
    return [fields["owner"] for fields in fields_of(result, "damaged")]


def is_over(result, rule):
    (finding,) = (finding for finding in result.findings if finding.rule == rule)
    return finding.ending == "recovery" or finding.recovered_by is not None


def test_each_kind_of_numbered_device_leads_to_its_guest():
    result = analyzed(*map(read_only, ("dm-8", "loop0", "rbd0", "zd16p1")))
    assert owners(result) == ["ct:200", "ct:201", "ct:202", "vm:103"]
    dependencies = result.history.dependencies
    assert dependencies.depends_on(dependencies.guest("ct:202"), Resource(ResourceKind.CEPH_POOL, "guests", "alpha"))


@pytest.mark.parametrize(
    ("lines", "owner"),
    [
        ([read_only("dm-8"), BOOT], ""),
        ([mounted("dm-8", OTHER), read_only("dm-8"), mounted("dm-8", DATA)], ""),
        ([mounted("dm-9", DATA), read_only("dm-9"), BOOT, mounted("dm-8", DATA)], "ct:200"),
    ],
    ids=["boot", "activation", "followed by its UUID"],
)
def test_a_listing_holds_only_for_the_mount_of_its_time(lines, owner):
    assert owners(analyzed(*lines)) == [owner]


@pytest.mark.parametrize(
    ("later", "has_recovered"),
    [
        ([mounted("sdb1", DATA)], True),
        ([BOOT, mounted("sdc1", DATA)], True),
        ([BOOT, mounted("sdb1", OTHER)], False),
        ([mounted("sdb1", DATA).replace("r/w", "ro")], False),
        ([f"kernel: EXT4-fs (sdb1): re-mounted {DATA} r/w. Quota mode: none."], False),
    ],
    ids=["mount", "new name", "other disk", "read-only mount", "remount"],
)
def test_only_a_writable_mount_of_the_same_file_system_is_its_recovery(later, has_recovered):
    result = analyzed(mounted("sdb1", DATA), read_only("sdb1"), *later)
    assert is_over(result, "filesystem-damaged") is has_recovered


@pytest.mark.parametrize(
    ("last", "has_recovered"), [("Ending recovery (logdev: internal)", True), ("log mount failed", False)]
)
def test_xfs_has_recovered_only_if_its_mount_succeeded(last, has_recovered):
    steps = ("log I/O error -5", f"Unmounting Filesystem {DATA}", f"Mounting V5 Filesystem {DATA}", last)
    result = analyzed(*(f"kernel: XFS (sdb1): {step}" for step in steps))
    assert is_over(result, "filesystem-damaged") is has_recovered


def test_a_mount_without_the_warning_shows_that_a_check_repaired_the_errors():
    result = analyzed("kernel: EXT4-fs (sdb1): error count since last fsck: 4", mounted("sdb1", DATA))
    assert is_over(result, "filesystem-damaged")


@pytest.mark.parametrize(
    ("attributes", "used", "status"), [("twi-aotz--", 60, "recovered"), ("twi-aotzD-", 100, "ongoing")]
)
def test_the_listing_shows_which_thin_pool_was_full_and_whether_it_still_is(attributes, used, status):
    lvs = f"  LV VG Attr LSize Pool Origin Data% Meta%\n  data ssd {attributes} 6.00g {used}.00 3.11\n"
    full = "kernel: device-mapper: thin: 252:5: switching pool to out-of-data-space (error IO) mode"
    result = analyzed(full, lvs=output("lvs", lvs))
    assert [row.subject for row in result.outages] == ["storage:fast@alpha"]
    assert result.summary.status == status


@pytest.mark.parametrize(("state", "has_recovered"), [("DEGRADED", True), ("SUSPENDED", False)])
def test_a_suspended_zfs_pool_completes_io_again_even_if_it_is_degraded(state, has_recovered):
    status = f"  pool: tank\n state: {state}\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\ttank {state} 0 0 0\n"
    suspended = "kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended."
    result = analyzed(suspended, zpool_status=output("zpool status", f"{status}\nerrors: No known data errors\n"))
    assert is_over(result, "pool-suspended") is has_recovered


@pytest.mark.parametrize(("reports", "closed_by"), [(3, "quiet"), (10, "last_message")])
def test_the_silence_after_the_tenth_hung_task_is_no_recovery(reports, closed_by):
    hung = [
        f"kernel: INFO: task jbd2/sdb1-8:411 blocked for more than {120 * count} seconds." for count in range(1, 11)
    ]
    assert [fields["closed_by"] for fields in fields_of(analyzed(*hung[:reports]), "slow")] == [closed_by]


def pool_mode(mode):
    return f"kernel: device-mapper: thin: 252:5: switching pool to {mode} mode"


FULL, WRITABLE = pool_mode("out-of-data-space (error IO)"), pool_mode("write")
FAILED_WRITE = "kernel: JBD2: Detected IO errors while flushing file data on dm-8-8"


@pytest.mark.parametrize(
    ("lines", "has_recovered"),
    [
        ([FULL, FAILED_WRITE, WRITABLE], True),
        ([FULL, FAILED_WRITE], False),
        ([FULL, FAILED_WRITE, WRITABLE, FAILED_WRITE], False),
        ([FULL, WRITABLE, FAILED_WRITE, FULL, WRITABLE], False),
        ([FULL, read_only("dm-8"), WRITABLE], False),
    ],
    ids=["extended", "still full", "failing afterward", "failing without the pool", "read-only"],
)
def test_failed_writes_end_with_the_full_pool_that_rejected_them(lines, has_recovered):
    assert is_over(analyzed(*lines), "filesystem-damaged") is has_recovered


@pytest.mark.parametrize(
    "reason",
    [
        "Cannot create new thin volume, free space in thin pool my-vg/data reached threshold.",
        "cluster not ready - no quorum?",
        "unable to open file '/mnt/pve/nas/dump/x.log' - Stale file handle",
    ],
)
def test_a_backup_has_failed_also_if_its_reason_is_a_message_of_its_own(reason):
    result = analyzed(f"pvescheduler[4751]: ERROR: Backup of VM 200 failed - {reason}")
    assert [finding.guests for finding in result.findings if finding.rule == "guest-backup-failed"] == [("ct:200",)]


@pytest.mark.parametrize(("vmid", "incidents"), [(200, 1), (201, 2)])
def test_only_the_failed_backup_of_a_guest_on_a_full_pool_belongs_to_its_incident(vmid, incidents):
    full = "dmeventd[370]: WARNING: Thin pool my--vg-data-tpool data is now 100.00% full."
    result = analyzed(full, f"pvescheduler[4751]: ERROR: Backup of VM {vmid} failed - exit code 5", full)
    assert len(result.incidents) == incidents


def stalled(*later, is_muted=False):
    """Analyze the hung journal of the file system with the storage `files`."""
    mount = "systemd[1]: Mounted srv-files.mount - /srv/files."
    hung = [f"kernel: INFO: task jbd2/sdb1-8:411 blocked for more than {120 * count} seconds." for count in (1, 2)]
    limit = ["kernel: Future hung task reports are suppressed, see sysctl kernel.hung_task_warnings"] * is_muted
    return analyzed(f"{mounted('sdb1', DATA)}\n2026-03-14T01:04:00+00:00 alpha {mount}", *hung, *limit, *later)


def stall_row(result):
    (row,) = (row for row in result.outages if row.subject == "storage:files@alpha")
    return row.effect, time_of_day(row.start), time_of_day(row.end), row.end_bound


def test_a_stalled_journal_began_before_its_report_and_was_over_by_the_next_check():
    assert stall_row(stalled()) == ("hung", "01:04:00", "01:10:05", "latest")


def test_a_stall_that_the_kernel_no_longer_reports_lasts_until_its_file_system_is_used():
    assert stall_row(stalled(is_muted=True))[2:] == ("01:08:00", "earliest")
    assert stall_row(stalled(*[UNRELATED] * 4, BOOT, mounted("sdb1", DATA), is_muted=True))[2:] == (
        "01:22:00",
        "latest",
    )
