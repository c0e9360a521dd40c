"""A failed disk, file system or storage is followed to the guests that were running on it."""

import pytest
from support.bundles.pve import case
from support.checks.case_facts import missing_from, sequence_of
from support.recordings.index import recording_path
from support.shared_cases import shared_case

NFS_DOWN = "kernel: nfs: server 192.0.2.50 not responding, still trying"
NFS_UP = "kernel: nfs: server 192.0.2.50 OK"
THIN_FULL = "kernel: device-mapper: thin: 252:3: switching pool to out-of-data-space (error IO) mode"
FILES = {
    "alpha/etc/pve/storage.cfg": (
        "nfs: nas\n\tserver 192.0.2.50\n\texport /vms\n\tpath /mnt/pve/nas\n\tcontent images\n\n"
        "lvmthin: thin\n\tthinpool data\n\tvgname my-vg\n\tcontent images\n\n"
        "dir: files\n\tpath /srv/files\n\tcontent images\n"
    ),
    "alpha/pvs.txt": "  PV         VG    Fmt  Attr PSize  PFree\n  /dev/sda3  my-vg lvm2 a--  80.00g 1.00g\n",
    "alpha/lsblk.txt": "NAME         MAJ:MIN TYPE SIZE\nsda3           8:3   part  80G\n`-my--vg-srv 252:7   lvm    6G\n",
    "alpha/df.txt": "Filesystem Type Size Used Avail Use% Mounted on\n/dev/mapper/my--vg-srv ext4 6G 1G 5G 17% /srv\n",
    "alpha/pvesm.txt": "Name Type Status Total Used Available %\nfiles dir active 600 100 500 16.67%\n",
}


def task(time, kind):
    upid = f"UPID:alpha:00003CEF:01EB9DE4:{0x69B4B320 + int(time[:2]) * 60:08X}:{kind}:101:root@pam:"
    return [(time, f"pvedaemon[1501]: <root@pam> {text}") for text in (f"starting task {upid}", f"end task {upid} OK")]


def disk_errors(disk, operation):
    line = "kernel: I/O error, dev {}, sector {} op {} flags 0x0 phys_seg 1 prio class 2"
    return [(f"10:0{second}", line.format(disk, 800 + second, operation)) for second in range(6)]


def guest_on(storage, lines, files=FILES):
    """Analyze a log in which VM 101 starts on a storage. Each line has its minute and second."""
    rows = sorted(
        [*task("00:00", "qmstart"), *lines, ("14:00", "CRON[2101]: (root) CMD (true)")], key=lambda row: row[0]
    )
    log = "".join(f"2026-03-14T01:{time}+00:00 alpha {text}\n" for time, text in rows)
    config = f"name: web\nmemory: 512\ncores: 1\nscsi0: {storage}:vm-101-disk-0,size=1G\n"
    return case({**files, "alpha/var/log/syslog": log, "alpha/etc/pve/nodes/alpha/qemu-server/101.conf": config})


@pytest.mark.parametrize(
    ("storage", "lines", "access"),
    [
        ("nas", [("10:00", NFS_DOWN)], "blocked"),
        ("thin", [("10:00", THIN_FULL)], "unwritable"),
        ("files", [("10:00", "kernel: EXT4-fs (dm-7): Remounting filesystem read-only")], "unwritable"),
        ("thin", disk_errors("sda", "0x1:(WRITE)"), "failing"),
        ("files", disk_errors("sda", "0x1:(WRITE)"), "failing"),
    ],
)
def test_the_headline_names_the_storage_and_its_running_guest(storage, lines, access):
    result = guest_on(storage, lines)
    assert [(row.effect, row.disk_access, row.ongoing) for row in result.impact] == [("hung", access, True)]
    assert storage in result.summary.headline
    assert "VM 101" in result.summary.headline
    assert ("unable to write new data" in result.summary.headline) == (access == "unwritable")
    condition = access if access == "unwritable" else ""
    assert [row.condition for row in result.outages if row.kind == "guest"] == [condition]


@pytest.mark.parametrize(
    ("storage", "lines"),
    [
        ("nas", [("10:00", NFS_DOWN), ("10:20", NFS_UP)]),
        ("nas", [*task("05:00", "qmshutdown"), ("10:00", NFS_DOWN)]),
        ("nas", [("13:00", "pvestatd[900]: storage 'nas' is not online")]),
        ("thin", [("10:00", NFS_DOWN)]),
        ("thin", disk_errors("sda", "0x0:(READ)")),
        ("thin", disk_errors("sdb", "0x1:(WRITE)")),
    ],
)
def test_no_outage_is_claimed_without_proof(storage, lines):
    assert not [row for row in guest_on(storage, lines).impact if row.effect == "hung"]


def test_the_time_between_two_stalls_is_no_outage():
    (row,) = guest_on("nas", [("05:00", NFS_DOWN), ("06:00", NFS_UP), ("07:00", NFS_DOWN), ("09:00", NFS_UP)]).impact
    assert (len(row.total.periods), row.total.seconds, row.ongoing) == (2, 180, False)


def test_the_status_of_a_full_thin_pool_is_no_second_failure():
    status = {
        "alpha/pvesm.txt": "Name Type Status Total Used Available %\nthin lvmthin active 600000 600000 0 100.00%\n"
    }
    result = guest_on("thin", [("10:00", THIN_FULL)], FILES | status)
    assert [finding.rule for finding in result.findings if finding.class_ == "storage_failure"] == ["thin-pool-full"]


def test_the_storages_of_one_server_are_one_incident():
    archive = recording_path("iscsi-and-cifs-lost")
    result = shared_case(archive)
    assert len(result.summary.incidents) == 1
    assert any(not missing_from(row.text, "san", "backup", "192.168.1.20") for row in sequence_of(result).rows)
