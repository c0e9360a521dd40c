"""Each kind of disk and file system has a failure, the finding that reports it, and a similar case that is healthy."""

from __future__ import annotations

import pytest
from support.bundles.pve import case, findings_of, fired, tree
from test_storage_kinds import Kind, logged

KINDS = {
    "NVMe drive given up": Kind(
        "disk-errors",
        ("kernel: nvme nvme1: Disabling device after reset failure: -19",),
        ("kernel: nvme nvme1: 8/0/0 default/read/poll queues",),
    ),
    "NVMe drive that does not answer": Kind(
        "disk-errors",
        ("kernel: nvme nvme1: I/O tag 9 (a009) opcode 0x2 (I/O Cmd) QID 6 timeout, reset controller",),
        ("kernel: nvme nvme1: allocated 64 MiB host memory buffer.",),
    ),
    "damaged on the cable": Kind(
        "disk-errors", ("kernel: ata5.00: error: { ICRC ABRT }",), ("kernel: ata5.00: configured for UDMA/133",)
    ),
    "smartd": Kind(
        "disk-unhealthy",
        ("smartd[900]: Device: /dev/sdf [SAT], 24 Currently unreadable (pending) sectors",),
        (
            "smartd[900]: Device: /dev/sdf [SAT], SMART Usage Attribute: 194 Temperature_Celsius changed from 112 to 109",
        ),
    ),
    "XFS": Kind(
        "filesystem-damaged", ("kernel: XFS (dm-9): log I/O error -5",), ("kernel: XFS (dm-9): Ending clean mount",)
    ),
    "btrfs": Kind(
        "filesystem-damaged",
        ("kernel: BTRFS info (device sdf2 state EA): forced readonly",),
        ("kernel: BTRFS info (device sdf2): enabling ssd optimizations",),
    ),
    "disk controller": Kind(
        "disk-controller-fails",
        ("kernel: mpt3sas_cm0: SAS host is non-operational !!!!",),
        ("kernel: mpt3sas_cm0: port enable: SUCCESS",),
    ),
    "bus of a card": Kind(
        "pcie-errors",
        ("kernel: pcieport 0000:00:1d.0: AER: device recovery failed",),
        ("kernel: pcieport 0000:00:1d.0: AER: Corrected error received: 0000:04:00.0",),
    ),
    "software RAID": Kind(
        "raid-degraded",
        ("kernel: md/raid1:md127: active with 1 out of 2 mirrors",),
        ("kernel: md/raid1:md127: active with 2 out of 2 mirrors",),
    ),
    "thin pool's metadata": Kind(
        "thin-pool-damaged",
        ("kernel: device-mapper: thin: 253:9: metadata operation 'dm_pool_commit_metadata' failed: error = -5",),
        ("kernel: device-mapper: thin: 253:9: growing the data device from 4096 to 8192 blocks",),
    ),
    "Fibre Channel": Kind(
        "san-lost",
        ("kernel: qla2xxx [0000:3b:00.0]-500b:3: LOOP DOWN detected (2 3 0 0).",),
        ("kernel: qla2xxx [0000:3b:00.0]-500a:3: LOOP UP detected (16 Gbps).",),
    ),
    "corrected memory error": Kind(
        "hardware-error-corrected",
        ("kernel: {7}[Hardware Error]: It has been corrected by h/w and requires no further action",),
        (
            "kernel: EDAC MC0: 1 UE memory read error on CPU_SrcID#0_Ha#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x12345 offset:0x0 grain:32)",
        ),
    ),
}


@pytest.mark.parametrize("name", KINDS)
def test_a_kind_that_fails(name):
    kind = KINDS[name]
    assert kind.rule in fired({**tree(), **logged(kind.fails)})
    assert kind.rule not in fired({**tree(), **logged(kind.neighbour)})


DUMPS = {
    "disk-unhealthy": (
        "smartctl-sdf.txt",
        "smartctl 7.4 2023-08-01\nSerial Number:    SAMPLE0042\nSMART overall-health self-assessment test result: {}\n",
        "FAILED!",
        "PASSED",
    ),
    "pool-degraded": (
        "zpool-list.txt",
        "NAME   SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT\ntank  1.81T   700G  1.13T        -         -     3%    37%  1.00x  {}  -\n",
        "DEGRADED",
        "ONLINE",
    ),
    "raid-degraded": (
        "mdstat",
        "Personalities : [raid1]\nmd127 : active raid1 sdd1[1] sdc1[0]\n      976630464 blocks super 1.2 {}\n",
        "[2/1] [U_]",
        "[2/2] [UU]",
    ),
    "ceph-unhealthy": (
        "ceph-status.txt",
        "  cluster:\n    health: HEALTH_WARN\n            {}\n\n  services:\n    mon: 3 daemons\n",
        "Reduced data availability: 9 pgs inactive",
        "3 pgs not scrubbed in time",
    ),
    "volume-group-twice": (
        "lvs.txt",
        "  {}\n  LV   VG  Attr       LSize\n  root vg1 -wi-ao----   50.00g\n",
        "WARNING: VG name vg1 is used by VGs sAmPLe-a and sAmPLe-b.",
        "",
    ),
    "thin-pool-inactive": (
        "lvs.txt",
        "  LV   VG  Attr       LSize\n  data vg1 {}  600.00g\n  root vg1 -wi-ao----   50.00g\n",
        "twi---tz--",
        "twi-aotz--",
    ),
}


@pytest.mark.parametrize("rule", DUMPS)
def test_a_dump_that_shows_it(rule):
    name, text, bad, good = DUMPS[rule]
    assert rule in fired({f"alpha/{name}": text.format(bad)})
    assert rule not in fired({f"alpha/{name}": text.format(good)})


def test_array_details_also_show_the_failure():
    text = "/dev/md127:\n        Raid Level : raid1\n      Raid Devices : 2\n    Active Devices : {}\n\n       1       8       49        -      {}   /dev/sdd1\n"
    assert "raid-degraded" in fired({"alpha/mdadm.txt": text.format(1, "faulty")})
    assert "raid-degraded" not in fired({"alpha/mdadm.txt": text.format(2, "active sync")})


def failed(*disks):
    return tuple(
        f"kernel: I/O error, dev {disk}, sector 8192 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2"
        for disk in disks
    )


def test_several_disks_at_once_are_one_fault():
    found = fired({**tree(), **logged(failed("sdb", "sdc", "sdd"))})
    assert "several-disks-fail" in found
    assert "disk-errors" not in found


def test_two_disks_are_two_findings():
    titles = {
        each.title for each in case({**tree(), **logged(failed("sdb", "sdc"))}).findings if each.rule == "disk-errors"
    }
    assert len(titles) == 2


NFS_DOWN = "kernel: nfs: server 192.0.2.9 not responding, still trying"
ISCSI_DOWN = "kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 1, last ping 2, now 3"
MEDIUM_ERROR = "kernel: critical medium error, dev sdb, sector 8192 op 0x0:(READ) flags 0x0"
HARDWARE_ERROR = "kernel: sd 3:0:0:0: [sdb] tag#7 Sense Key : Hardware Error [current]"


@pytest.mark.parametrize(
    ("outage", "errors", "is_reported"),
    [
        (NFS_DOWN, (*failed("sdb"), MEDIUM_ERROR, *failed("sdb")), True),
        (NFS_DOWN, (HARDWARE_ERROR,), True),
        (NFS_DOWN, ("kernel: ata5.00: error: { UNC }",), True),
        (NFS_DOWN, failed("loop0", "nbd0", "sdb"), False),
        (ISCSI_DOWN, (MEDIUM_ERROR,), True),
        (ISCSI_DOWN, (HARDWARE_ERROR, *failed("sdb")), False),
    ],
)
def test_a_storage_outage_explains_only_the_errors_that_it_can_cause(outage, errors, is_reported):
    found = fired({**tree(), **logged((outage, *errors), every=1)})
    assert ("disk-errors" in found) is is_reported


def test_a_port_and_its_disk_are_one_device():
    lines = ("kernel: ata5.00: failed command: READ FPDMA QUEUED", *failed("sdd"))
    (found,) = [each for each in case({**tree(), **logged(lines, every=1)}).findings if each.rule == "disk-errors"]
    assert "sdd" in found.title


def test_the_zfs_name_of_a_disk_does_not_create_a_second_disk():
    zio = "kernel: zio pool=tank vdev=/dev/disk/by-id/ata-SAMPLE_{}-part1 error=5 type=1 offset=270336 size=8192 flags=721601"
    lines = [line for disk in ("sdb", "sdc") for line in (*failed(disk), zio.format(disk))]
    found = fired({**tree(), **logged(lines, every=1)})
    assert "several-disks-fail" not in found


@pytest.mark.parametrize(
    ("status", "sign"),
    [("read failure", "unreadable sectors"), ("electrical failure", "a failed self-test")],
)
def test_only_a_read_failure_in_a_self_test_means_unreadable_sectors(status, sign):
    report = (
        "root@alpha:~# smartctl -a /dev/sdb\n"
        "smartctl 7.3 2022-02-28 r5338 [x86_64-linux-6.8.12-4-pve] (local build)\n"
        "=== START OF READ SMART DATA SECTION ===\n"
        "SMART overall-health self-assessment test result: PASSED\n"
        f"# 1  Short offline       Completed: {status}       90%     1200         -\n"
    )
    (finding,) = findings_of("disk-unhealthy", {"alpha/smart.txt": report})
    assert finding.title.endswith(sign)


def test_each_sector_count_has_its_own_name():
    line = "Mar 14 02:10:00 alpha smartd[900]: Device: /dev/sdb [SAT], {} sectors\n"
    log = line.format("16 Currently unreadable (pending)") + line.format("3 Offline uncorrectable")
    (finding,) = findings_of("disk-unhealthy", {"alpha/var/log/syslog": log})
    assert "16 pending sectors and 3 offline uncorrectable sectors" in finding.summary
