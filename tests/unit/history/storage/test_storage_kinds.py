"""Each storage type has a failure, the finding that reports it, and a similar case that is healthy."""

from __future__ import annotations

from typing import NamedTuple

import pytest
from support.bundles import pve
from support.bundles.pve import case, excerpt, findings_of, fired, tree, vm

STORES = """\
nfs: nas
\tserver 192.0.2.50
\texport /pool
\tcontent {}

cifs: share
\tserver 192.0.2.51
\tshare pool
\tcontent images

zfspool: tank
\tpool tank/data
\tcontent images

lvmthin: thin
\tvgname pve
\tthinpool data
\tcontent images

dir: disk
\tpath /mnt/disk
\tcontent images
\tis_mountpoint yes
"""


class Kind(NamedTuple):
    rule: str
    fails: tuple[str, ...]
    neighbour: tuple[str, ...]


KINDS = {
    "NFS": Kind(
        "nas-not-responding",
        ("kernel: nfs: server 192.0.2.50 not responding, still trying",),
        ("kernel: nfs: server 192.0.2.50 OK",),
    ),
    "NFS by pvestatd": Kind(
        "storage-offline",
        ("pvestatd[1501]: storage 'nas' is not online",) * 2,
        ("pvestatd[1501]: status update time (6.1 seconds)",),
    ),
    "NFS export replaced": Kind(
        "storage-offline",
        (
            "pvestatd[1501]: unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable",
        ),
        ("pvestatd[1501]: status update time (6.1 seconds)",),
    ),
    "CIFS": Kind(
        "nas-not-responding",
        ("kernel: CIFS: VFS: \\\\192.0.2.51 has not responded in 180 seconds. Reconnecting...",),
        ("kernel: CIFS: Attempting to mount \\\\192.0.2.51\\pool",),
    ),
    "iSCSI": Kind(
        "iscsi-lost",
        (
            "kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4295, last ping 4296, now 4297",
            "kernel:  session1: session recovery timed out after 120 secs",
        ),
        ("iscsid: connection1:0 is operational after recovery (3 attempts)",),
    ),
    "multipath": Kind(
        "iscsi-lost",
        ("multipathd[700]: mpatha: remaining active paths: 0",),
        ("multipathd[700]: mpatha: remaining active paths: 1",),
    ),
    "Ceph client": Kind(
        "ceph-unreachable",
        tuple(f"kernel: libceph: mon{n} (1)192.0.2.6{n}:6789 session lost, hunting for new mon" for n in range(3)),
        ("kernel: libceph: mon0 (1)192.0.2.60:6789 session lost, hunting for new mon",),
    ),
    "ZFS pool": Kind(
        "pool-suspended",
        ("kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.",),
        ("zed[900]: eid=12 class=scrub_finish pool='tank'",),
    ),
    "ZFS pool gone": Kind(
        "pool-missing",
        ("pvestatd[1501]: zfs error: cannot open 'tank': no such pool",),
        ("pvestatd[1501]: zfs error: cannot open 'tank/data/vm-100-disk-0': dataset does not exist",),
    ),
    "ZFS device": Kind(
        "pool-degraded",
        ("zed[900]: eid=12 class=statechange pool='tank' vdev=sdc1 vdev_state=FAULTED",),
        ("zed[900]: eid=12 class=statechange pool='tank' vdev=sdc1 vdev_state=ONLINE",),
    ),
    "LVM thin": Kind(
        "thin-pool-full",
        ("kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (error IO) mode",),
        ("kernel: device-mapper: thin: 252:4: switching pool to write mode",),
    ),
    "directory mount": Kind(
        "storage-offline",
        (
            "pvestatd[1501]: unable to activate storage 'disk' - directory is expected to be a mount point but is not mounted: '/mnt/disk'",
        ),
        ("pvestatd[1501]: status update time (6.1 seconds)",),
    ),
    "slow": Kind(
        "slow-storage",
        ("kernel: INFO: task txg_sync:1234 blocked for more than 120 seconds.",),
        ("kernel: INFO: task CPU 0/KVM:1234 blocked for more than 120 seconds.",),
    ),
    "slow commands": Kind(
        "storage-commands-time-out",
        ("pvestatd[1501]: command '/sbin/zfs get -o value -Hp available,used tank' failed: got timeout",) * 4,
        ("pvestatd[1501]: command '/sbin/zfs get -o value -Hp available,used tank' failed: got timeout",),
    ),
    "backup server": Kind(
        "backup-server-offline",
        (
            "pvestatd[1501]: vault: error fetching datastores - 500 Can't connect to 192.0.2.70:8007 (Connection refused)",
        ),
        ("pvestatd[1501]: status update time (6.1 seconds)",),
    ),
    "share that is full": Kind(
        "share-full",
        (
            "pvestatd[1501]: mkdir /mnt/pve/nas/template: No space left on device at /usr/share/perl5/PVE/Storage/Plugin.pm line 1323.",
        ),
        ("pvestatd[1501]: status update time (6.1 seconds)",),
    ),
}


def logged(lines, *, node="alpha", every=60, minute=10):
    shown = "".join(
        f"Mar 14 01:{minute + number * every // 60:02}:{number * every % 60:02} {node} {line}\n"
        for number, line in enumerate(lines)
    )
    around = (
        f"Mar 14 01:00:00 {node} CRON[2101]: (root) CMD (true)\nMar 14 01:00:30 {node} systemd[1]: Started x.service.\n"
    )
    return {f"{node}/var/log/syslog": around + shown + f"Mar 14 01:55:00 {node} CRON[2101]: (root) CMD (true)\n"}


def stored(content="images,iso", guests=None):
    made = {
        f"alpha/etc/pve/nodes/{node}/qemu-server/{vmid}.conf": text for (node, vmid), text in (guests or {}).items()
    }
    return {**tree(resources="ct: 7\n\tstate ignored\n"), "alpha/etc/pve/storage.cfg": STORES.format(content), **made}


@pytest.mark.parametrize("name", KINDS)
def test_a_kind_that_fails(name):
    kind = KINDS[name]
    assert kind.rule in fired({**stored(), **logged(kind.fails)})
    assert kind.rule not in fired({**stored(), **logged(kind.neighbour)})


def outage(files):
    return [each for each in case(files).findings if each.rule == "nas-not-responding"]


AWAY = (
    "kernel: nfs: server 192.0.2.50 not responding, still trying",
    "pvestatd[1501]: status update time (61.000 seconds)",
    "kernel: nfs: server 192.0.2.50 OK",
)
ON_NAS, ELSEWHERE = vm(scsi0="nas:100/a.qcow2"), vm(name="mail", scsi0="tank:vm-101-disk-0")


def test_which_storage_since_when_how_long_and_what_waited():
    (found,) = outage({**stored(guests={("alpha", 100): ON_NAS, ("alpha", 101): ELSEWHERE}), **logged(AWAY)})
    assert (found.nodes, found.guests) == (("alpha",), ("vm:100",))
    assert "nas" in found.storages
    assert "The problem was detected at 01:10:00 UTC" in found.summary
    assert found.end.seconds_since(found.start) == 120
    assert "failures of pvestatd" in found.summary
    assert "Guests with disks on this storage: VM 100 (web)" in found.summary


@pytest.mark.parametrize(
    ("content", "guests", "criticality"),
    [
        ("iso,vztmpl", {("alpha", 101): ELSEWHERE}, "low"),
        ("images,iso", {("alpha", 101): ELSEWHERE}, "low"),
        ("images,iso", {("alpha", 100): ON_NAS}, "high"),
        ("images,iso", None, "high"),
        ("backup", {("alpha", 101): ELSEWHERE}, "medium"),
        (
            "iso,vztmpl",
            {("alpha", 101): vm(name="mail", ide2="nas:iso/debian.iso,media=cdrom", scsi0="tank:vm-101-disk-0")},
            "low",
        ),
    ],
)
def test_severity_depends_on_what_the_storage_holds(content, guests, criticality):
    (found,) = outage({**stored(content, guests), **logged(AWAY)})
    assert found.criticality == criticality


def test_one_outage_on_two_nodes_is_one_incident():
    files = {**stored(guests={("alpha", 100): ON_NAS}), **logged(AWAY), **logged(AWAY, node="beta")}
    files["beta/var/log/syslog"] += "Mar 14 01:56:00 beta CRON[2101]: (root) CMD (true)\n"
    found = case(files)
    outages = {each.id for each in found.findings if each.class_ == "storage_failure"}
    assert len(outages) == 2
    assert [outages <= set(incident.findings) for incident in found.incidents if outages & set(incident.findings)] == [
        True
    ]


def test_two_storages_are_two_findings():
    lines = ("pvestatd[1501]: storage 'nas' is not online", "pvestatd[1501]: storage 'share' is not online")
    found = [each.storages for each in case({**stored(), **logged(lines)}).findings if each.rule == "storage-offline"]
    assert sorted(found) == [("nas",), ("share",)]


def test_a_storage_that_the_node_does_not_use_is_not_named():
    other = (
        STORES.format("images")
        + "\nnfs: old\n\tserver 192.0.2.50\n\texport /old\n\tdisable\n\nnfs: far\n\tserver 192.0.2.50\n\texport /far\n\tnodes beta\n"
    )
    (found,) = outage({**stored(), "alpha/etc/pve/storage.cfg": other, **logged(AWAY)})
    assert found.storages == ("nas",)


def ceph(*lines):
    shown = logged([f"ceph-mon[1300]: cluster {line}" for line in lines])
    (found,) = [each for each in case(shown).findings if each.rule == "ceph-unhealthy"]
    return found


def test_ceph_hurts_since_it_is_full_not_since_it_fills():
    full = ceph(
        "[WRN] Health check failed: 1 nearfull osd(s) (OSD_NEARFULL)",
        "[ERR] Health check failed: 1 full osd(s) (OSD_FULL)",
    )
    assert "The problem was detected at 01:11:00 UTC" in full.summary


def test_an_osd_that_ceph_lost_is_named_with_its_host():
    lost = "[INF] osd.4 failed (root=default,host=beta) (2 reporters from different host after 21.4 >= grace 20.0)"
    slow = "[WRN] Health check failed: 12 slow ops, oldest one blocked for 33 sec, osd.2 has slow ops (SLOW_OPS)"
    assert "osd.4 on beta" in ceph(lost, slow).title


def test_many_lost_osds_are_counted_with_their_hosts():
    lost = [
        f"Mar 14 02:13:{10 + number} alpha ceph-mon[1300]: cluster [INF] osd.{number} failed (root=default,host=beta) (2 reporters from x)"
        for number in range(7)
    ]
    found = next(
        each for each in case({"alpha/syslog": "\n".join(lost)}).history.intervals if each.state == "unhealthy"
    )
    assert found.fields["lost"] == "7 OSDs on beta"


@pytest.mark.parametrize(
    ("mounts", "guests"),
    [
        ("/dev/pve/root / ext4 errors=remount-ro 0 1\n/dev/sdb1 /mnt/disk ext4 defaults,nofail 0 2\n", ("vm:100",)),
        ("/dev/sdb1 / ext4 errors=remount-ro 0 1\n/dev/sdc1 /mnt/disk ext4 defaults,nofail 0 2\n", ()),
    ],
)
def test_guests_of_a_file_system_that_failed(mounts, guests):
    on_disk = vm(scsi0="disk:100/vm-100-disk-0.qcow2")
    lines = ("kernel: EXT4-fs (sdb1): Remounting filesystem read-only",)
    files = {
        **stored(guests={("alpha", 100): on_disk, ("alpha", 101): ELSEWHERE}),
        **logged(lines),
        "alpha/etc/fstab": mounts,
    }
    (found,) = [each for each in case(files).findings if each.rule == "filesystem-damaged"]
    assert found.guests == guests


def test_an_unmounted_storage_was_offline_for_the_stated_reason():
    error = (
        "unable to activate storage 'spare' - directory is expected to be a mount point but is not mounted: '/srv/a'"
    )
    result = case(excerpt(*(f"01:00:{second}0 pvestatd[900]: {error}" for second in range(4))))
    offline = next(finding for finding in result.findings if finding.rule == "storage-offline")
    assert "/srv/a was not mounted" in result.summary.headline
    assert "went" not in offline.headline.says


def test_the_type_of_a_storage_is_not_its_name():
    files = excerpt("01:00:00 kernel: INFO: task txg_sync:700 blocked for more than 120 seconds.")
    assert findings_of("slow-storage", files)[0].storages == ()


NO_SUCH_POOL = "cannot import 'tank': no such pool available"
NO_MOUNT = "cannot mount '/tank/data': directory is not empty"
MOUNT_TIMEOUT = "command 'zfs mount -a' failed: got timeout"
NO_ZPOOL = "open3: exec of zpool import -o cachefile=none tank failed: No such file or directory"


def case_of_failed_activations(errors):
    failure = "pvestatd[900]: could not activate storage 'fast', zfs error:"
    files = excerpt(*(f"01:00:{poll}0 {failure} {error}" for poll, error in enumerate(errors)))
    files["alpha/etc/pve/storage.cfg"] = "zfspool: fast\n\tpool tank/data\n\tcontent images\n"
    return case(files)


def failed_activations(errors):
    findings = case_of_failed_activations(errors).findings
    return [finding for finding in findings if finding.rule in ("storage-offline", "pool-missing")]


@pytest.mark.parametrize(
    ("errors", "rule"),
    [
        ([NO_ZPOOL] * 4, "storage-offline"),
        ([NO_ZPOOL.replace("No such file or directory", "Permission denied")] * 4, "storage-offline"),
        ([NO_MOUNT] * 4, "storage-offline"),
        ([MOUNT_TIMEOUT] * 4, "storage-offline"),
        ([NO_MOUNT, NO_MOUNT, MOUNT_TIMEOUT, NO_MOUNT], "storage-offline"),
        ([NO_SUCH_POOL] * 4, "pool-missing"),
        ([NO_ZPOOL, NO_ZPOOL, NO_SUCH_POOL, NO_SUCH_POOL], "pool-missing"),
        ([NO_SUCH_POOL, NO_SUCH_POOL, NO_SUCH_POOL, NO_ZPOOL], "pool-missing"),
    ],
)
def test_a_failed_mount_or_a_command_that_could_not_be_run_shows_no_missing_pool(errors, rule):
    (finding,) = failed_activations(errors)
    assert (finding.rule, finding.storages) == (rule, ("fast",))
    assert "tank/data" not in finding.title


def test_a_pool_is_no_longer_missing_once_its_dataset_fails_to_mount():
    findings = failed_activations([NO_SUCH_POOL] * 3 + [NO_MOUNT] * 3)
    assert {each.rule: each.end is None for each in findings} == {"pool-missing": False, "storage-offline": True}


def test_a_storage_whose_pool_has_been_imported_is_repaired_as_a_failed_mount():
    repairs = case_of_failed_activations([NO_SUCH_POOL] * 3 + [NO_MOUNT] * 3).repairs
    assert [repair.procedure for repair in repairs] == ["share-unavailable"]


def test_the_id_of_an_inactive_zfs_storage_is_not_called_a_pool():
    files = {
        "alpha/zpool-list.txt": "NAME SIZE ALLOC FREE CKPOINT EXPANDSZ FRAG CAP DEDUP HEALTH ALTROOT\n"
        "rpool 1.81T 410G 1.41T - - 3% 22% 1.00x ONLINE -\n",
        "alpha/etc/pve/storage.cfg": "zfspool: fast\n\tpool tank\n\tcontent images\n",
        "alpha/pvesm-status.txt": "Name Type Status Total Used Available %\nfast zfspool inactive 0 0 0 0.00%\n",
    }
    (missing,) = (finding for finding in pve.case(files).findings if finding.rule == "pool-missing")
    assert missing.title.startswith("ZFS pool tank ")
    assert missing.storages == ("fast",)


@pytest.mark.parametrize(("export", "storages"), [("/tank/disks", {"disks"}), ("/other", {"disks", "dumps"})])
def test_a_refused_export_concerns_only_its_own_storage(export, storages):
    error = f"mount error: mount.nfs: access denied by server while mounting 192.0.2.9:{export}"
    config = "".join(f"nfs: {name}\n\tserver 192.0.2.9\n\texport /tank/{name}\n\n" for name in ("disks", "dumps"))
    files = {**excerpt(f"01:00:00 pvestatd[900]: {error}"), "alpha/etc/pve/storage.cfg": config}
    (refusal,) = findings_of("storage-refuses-login", files)
    assert {"disks", "dumps"}.intersection(refusal.storages) == storages
