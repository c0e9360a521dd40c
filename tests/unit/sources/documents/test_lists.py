"""Lists of guests, storages, replication jobs and packages, as people paste them and collectors save them."""

from __future__ import annotations

import pytest

from pveforensics.sources.documents import read_document, score_document

PVESR_STATUS = """\
root@alpha:~# pvesr status
JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
100-0      Yes        local/beta            2026-03-14_02:00:04  2026-03-14_02:15:00       3.81          0 OK
101-0      Yes        local/gamma           2026-03-12_11:45:02              pending          -         97 command 'zfs recv' failed:
cannot receive incremental stream: destination has been modified
102-0      No         local/beta                              -                    -          -          0 OK
"""
PVESR_LIST = """\
JobID                Target                     Schedule       Rate Enabled
100-0                local/beta                     */15          -     yes
101-0                local/gamma        mon..fri 22:00       10.00     no
"""
PVESM = """\
Name             Type     Status           Total            Used       Available        %
local             dir     active        98497780        12345678        81132476   12.53%
nas               nfs   inactive               0               0               0    0.00%
"""
QM = """\
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 web                  running    4096              32.00 1234
       101 db                   stopped    8192              64.00 0
"""
PCT = """\
VMID       Status     Lock         Name
150        running                 proxy
151        stopped    backup       mail
"""
VERSIONS = """\
proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
corosync: 3.1.7-pve3
ceph-fuse: not correctly installed
libpve-storage-perl: 8.2.1
"""
ZFS = """\
NAME                                                       USED  AVAIL     REFER  MOUNTPOINT
rpool/data/vm-100-disk-0                                  8.12G   120G     8.01G  -
rpool/data/vm-100-disk-0@__replicate_100-0_1773450004__    116M      -     8.01G  -
rpool/data/subvol-150-disk-0                              1.20G  6.80G     1.20G  /rpool/data/subvol-150-disk-0
"""
ZFS_EXACT = "rpool/data/vm-100-disk-0@__replicate_100-0_1773450004__\t12345678901234567890\t1773450005\n"
ZFS_CREATION = """\
NAME                                       CREATION                      GUID
rpool/data/vm-100-disk-0@before_upgrade    Sat Mar 14  2:00 2026  1234567890123456789
"""
LVS = """\
  LV            VG  Attr       LSize   Pool Origin Data%  Meta%
  data          pve twi-aotz-- 337.86g             12.10  1.20
  vm-100-disk-0 pve Vwi-aotz--  32.00g data        40.00
"""
DF = """\
Filesystem           Type   Size  Used Avail Use% Mounted on
/dev/mapper/pve-root ext4    94G   93G     0 100% /
tmpfs                tmpfs   16G   40M   16G   1% /dev/shm
"""
FSTAB = """\
# <file system> <mount point> <type> <options> <dump> <pass>
/dev/pve/root / ext4 errors=remount-ro 0 1
UUID=0000-0001 /boot/efi vfat defaults 0 1
/dev/sdb1 /mnt/disk2 ext4 defaults,nofail 0 2
proc /proc proc defaults 0 0
"""
MOUNT = """\
sysfs on /sys type sysfs (rw,nosuid,nodev,noexec,relatime)
/dev/sdb1 on /mnt/disk2 type ext4 (rw,relatime)
"""
APT = """\

Start-Date: 2026-03-13  22:01:02
Commandline: apt-get dist-upgrade
Requested-By: admin (1000)
Install: proxmox-kernel-6.8.12-4-pve-signed:amd64 (6.8.12-4, automatic)
Upgrade: corosync:amd64 (3.1.7-pve3, 3.1.9-pve1), libknet1:amd64 (1.28-pve1, 1.30-pve1)
End-Date: 2026-03-13  22:03:40

Start-Date: 2026-03-14  01:00:00
Remove: foo:amd64 (1.0)
"""
DPKG = """\
2026-03-13 22:01:05 startup archives unpack
2026-03-13 22:01:06 upgrade corosync:amd64 3.1.7-pve3 3.1.9-pve1
2026-03-13 22:01:06 status half-configured corosync:amd64 3.1.7-pve3
"""
STATE = '{"100":{"local/beta":{"duration":3.81,"fail_count":0,"last_iteration":1773450000,"last_node":"alpha","last_sync":1773450004,"last_try":1773450004,"storeid_list":["local-zfs"],"new":7}}}'
VMLIST = '{"version":12,"ids":{"100":{"node":"alpha","type":"qemu","version":3},"150":{"node":"beta","type":"lxc","version":5}}}'

CEPH_TREE = """\
ID  CLASS  WEIGHT   TYPE NAME       STATUS  REWEIGHT  PRI-AFF
-1         1.81940  root default
-3         0.90970      host alpha
 0    ssd  0.90970          osd.0       up   1.00000  1.00000
-5         0.90970      host beta
 1    ssd  0.90970          osd.1     down   1.00000  1.00000
"""

LVSCAN = """\
  ACTIVE            '/dev/pve/root' [96.00 GiB] inherit
  inactive          '/dev/pve/data' [794.30 GiB] inherit
"""
BTRFS = """\
Label: 'data'  uuid: 12345678-1234-1234-1234-123456789abc
        Total devices 2 FS bytes used 1.20TiB
        *** Some devices missing
"""

EVERY = {
    "pvesr_status": PVESR_STATUS,
    "pvesr_list": PVESR_LIST,
    "pvesm_status": PVESM,
    "qm_list": QM,
    "pct_list": PCT,
    "pveversion": VERSIONS,
    "zfs_list": ZFS,
    "lvs": LVS,
    "lsblk": "NAME       MAJ:MIN TYPE SIZE\nsda          8:0   disk   8G\n`-pve-root 252:1   lvm    6G\n",
    "pvs": "  PV         VG  Fmt  Attr PSize    PFree\n  /dev/sda3  pve lvm2 a--  <446.13g <16.00g\n",
    "df": DF,
    "mounts": FSTAB,
    "apt_history": APT,
    "dpkg_log": DPKG,
    "replication_state": STATE,
    "vmlist": VMLIST,
    "ceph_status": CEPH_TREE,
    "ceph_pools": "pool 2 'fast' replicated size 2 min_size 2 crush_rule 0 object_hash rjenkins pg_num 128\n",
    "pveceph_pools": "│ Name │ Size │ Min Size │ PG Num │\n│ fast │    2 │        2 │    128 │\n",
    "lv_states": LVSCAN,
    "meminfo": "MemTotal:       65818864 kB\nMemAvailable:   37653040 kB\n",
    "memory_total": "       total  used  free  shared  buff/cache  available\nMem:    62Gi  9Gi  50Gi  60Mi  3Gi  53Gi\n",
    "btrfs": BTRFS,
    "osd_devices": "====== osd.3 =======\n  [block] /dev/ceph-1/osd-block-2\n      devices      /dev/sdc\n",
    "dmidecode": "Handle 0x0000, DMI type 0, 26 bytes\nBIOS Information\n\tVendor: Acme Inc.\n\tVersion: 2.11.0\n",
    "nic_driver": "driver: i40e\nfirmware-version: 8.30 0x8000a4db 1.2926.0\nbus-info: 0000:3b:00.0\n",
    "raid_volumes": "0/1   RAID5 Dgrd  RW     Yes     RWBD  -   ON  1.090 TB data\n",
    "btrfs_subvolume_list": "ID 264 gen 1902 top level 5 path images/104/vm-104-disk-0\n",
}


def rows(text, path="alpha/x.txt", kind=None):
    data = text.encode()
    assert score_document(path, data) >= 0.5
    document = read_document(path, data, None)
    found = [one for one in document.snapshots if kind is None or one.kind == kind]
    assert found, document
    return [row for one in found for row in one.rows]


@pytest.mark.parametrize("kind", EVERY)
def test_each_list_is_recognized_by_its_content(kind):
    assert read_document("alpha/output.txt", EVERY[kind].encode(), None).kind == kind


def test_pvesr_status_keeps_errors_of_several_lines_and_says_never_as_a_dash():
    first, failing, off = rows(PVESR_STATUS)
    assert (first["job"], first["target"], first["last_sync"], first["state"]) == (
        "100-0",
        "beta",
        "2026-03-14 02:00:04",
        "OK",
    )
    assert failing["fail_count"] == "97"
    assert failing["state"].endswith("failed: cannot receive incremental stream: destination has been modified")
    assert (off["enabled"], off["last_sync"]) == ("no", "-")


def test_pvesr_status_squeezed_by_a_paste():
    (row,) = rows(
        "JobID Enabled Target LastSync NextSync Duration FailCount State\n100-0 Yes local/pve-b 2026-10-05_11:37:18 11:45:00 2.96 s 0 OK\n"
    )
    assert (row["target"], row["duration"], row["next_sync"]) == ("pve-b", "2.96 s", "11:45:00")


def test_pvesr_list_has_schedules_with_blanks():
    assert [(row["target"], row["schedule"], row["enabled"]) for row in rows(PVESR_LIST)] == [
        ("beta", "*/15", "yes"),
        ("gamma", "mon..fri 22:00", "no"),
    ]


def test_storage_status_and_volumes():
    assert [(row["storage"], row["status"]) for row in rows(PVESM)] == [("local", "active"), ("nas", "inactive")]
    assert [(row["lv"], row["vg"]) for row in rows(LVS)] == [("data", "pve"), ("vm-100-disk-0", "pve")]
    assert [(row["mount"], row["percent"]) for row in rows(DF)] == [("/", "100"), ("/dev/shm", "1")]


def test_mounts_as_they_are_planned_and_as_they_are():
    assert [(row["device"], row["mount"]) for row in rows(FSTAB)] == [
        ("/dev/pve/root", "/"),
        ("UUID=0000-0001", "/boot/efi"),
        ("/dev/sdb1", "/mnt/disk2"),
        ("proc", "/proc"),
    ]
    assert [(row["device"], row["mount"], row["type"]) for row in rows(MOUNT)] == [("/dev/sdb1", "/mnt/disk2", "ext4")]


def test_commented_entries_of_fstab_are_kept_apart_from_active_ones_and_from_remarks():
    comments = (
        "# /etc/fstab: static file system information.\n"
        "# /boot was on /dev/sda2 during installation\n"
        "#UUID=0000-0002 /mnt/ssd ext4 defaults 0 2\n"
        "## nas:/export /mnt/nas nfs _netdev\n"
    )
    text, path = FSTAB + comments, "alpha/etc/fstab"
    assert [row["mount"] for row in rows(text, path, "disabled_mounts")] == ["/mnt/ssd", "/mnt/nas"]
    assert [row["mount"] for row in rows(text, path, "mounts")] == [row["mount"] for row in rows(FSTAB)]


def test_guests_and_a_lock():
    assert [(row["vmid"], row["guest"], row["status"]) for row in rows(QM)] == [
        ("100", "web", "running"),
        ("101", "db", "stopped"),
    ]
    assert [(row["vmid"], row["lock"], row["guest"]) for row in rows(PCT)] == [
        ("150", "", "proxy"),
        ("151", "backup", "mail"),
    ]


def test_versions_and_the_running_kernel():
    document = read_document("alpha/x", VERSIONS.encode(), None)
    assert document.snapshots[0].fields == {"kernel": "6.8.4-2-pve", "manager": "8.2.2"}
    assert ("corosync", "3.1.7-pve3") in [(row["package"], row["version"]) for row in document.snapshots[0].rows]


@pytest.mark.parametrize(
    ("version", "is_read"),
    [("3.1", False), ("3.1.7-pve", False), ("3.1.7-pve3", True), ("3.1.7-1\n", True)],
)
def test_a_version_that_may_be_cut_off_is_not_read(version, is_read):
    text = f"proxmox-ve: 8.2.0\npve-manager: 8.2.2\npve-cluster: 8.0.6\nqemu-server: 8.2.1\ncorosync: {version}"
    packages = [row["package"] for row in read_document("alpha/x", text.encode(), None).snapshots[0].rows]
    assert "qemu-server" in packages
    assert ("corosync" in packages) is is_read


def test_zfs_lists_in_all_their_forms():
    plain = rows(ZFS)
    assert plain[0]["name"] == "rpool/data/vm-100-disk-0"
    assert (plain[1]["name"].partition("@")[2], plain[1]["refer"]) == ("__replicate_100-0_1773450004__", "8.01G")
    assert rows(ZFS_EXACT * 2)[0]["guid"] == "12345678901234567890"
    assert rows(ZFS_CREATION)[0]["creation"] == "2026-03-14 02:00:00"
    asked = "root@alpha:~# zfs list -Hp -o name,used,written\nrpool/data/vm-100-disk-0\t8715763712\t57344\n"
    assert rows(asked, kind="zfs_list")[0]["written"] == "57344"


def test_package_changes_with_what_was_cut_short():
    found = rows(APT)
    assert [(row["action"], row["package"], row["old"], row["new"]) for row in found][:2] == [
        ("install", "proxmox-kernel-6.8.12-4-pve-signed", "", "6.8.12-4"),
        ("upgrade", "corosync", "3.1.7-pve3", "3.1.9-pve1"),
    ]
    assert found[1]["end"] == "2026-03-13 22:03:40"
    assert found[-1]["end"] == ""  # the machine went down in the middle of it
    document = read_document("alpha/dpkg.log", DPKG.encode(), None)
    assert document.snapshots[0].fields == {"cut": "corosync", "last": "2026-03-13 22:01:06"}


def test_an_error_below_the_package_lists_belongs_to_its_apt_run():
    error = "Sub-process /usr/bin/dpkg returned an error code (1)"
    found = rows(APT.replace("End-Date:", f"Error: {error}\nEnd-Date:"))
    assert [row["error"] for row in found] == [error, error, error, ""]


def test_a_list_of_packages_longer_than_a_line_that_pages_keep():
    many = ", ".join(f"libfoo{n}:amd64 (1.{n}, 2.{n})" for n in range(500))
    found = rows(f"Start-Date: 2026-03-13  22:01:02\nUpgrade: {many}\nEnd-Date: 2026-03-13  22:03:40\n")
    assert len(found) == 500


def test_replication_state_keeps_unknown_keys():
    (row,) = rows(STATE)
    assert (row["vmid"], row["target"], row["last_sync"], row["new"]) == ("100", "beta", "1773450004", "7")
    cut = read_document("alpha/var/lib/pve-manager/pve-replication-state.json", STATE[:90].encode(), None)
    assert cut.problems


def test_versions_of_a_node_without_a_cluster_are_known_by_its_kernel():
    text = "proxmox-ve: 8.1.0 (running kernel: 6.5.11-4-pve)\npve-manager: 8.1.3 (running version: 8.1.3/b46aac3b42da5d15)\nproxmox-kernel-6.5: 6.5.11-4\n"
    found = read_document("alpha/versions.txt", text.encode(), None)
    assert found is not None
    assert found.snapshots[0].fields["kernel"] == "6.5.11-4-pve"


def test_packages_of_dpkg_have_their_versions():
    text = "||/ Name            Version      Architecture Description\nii  libknet1:amd64  1.28-pve1    amd64        kronosnet core\nrc  pve-kernel-5.4  6.4-20       all          removed\n"
    (knet,) = rows(text, kind="dpkg_list")
    assert (knet["package"], knet["version"]) == ("libknet1", "1.28-pve1")


def test_selected_rows_of_a_list_are_read_without_its_heading():
    paste = (
        "root@beta:~# pvesm status | grep nas\n"
        "nas      nfs   inactive  0  0  0  0.00%\n"
        "root@beta:~# qm list | awk '$3 == \"stopped\"'\n"
        "  101 mail  stopped  4096  32.00 0\n"
    )
    document = read_document("terminal.txt", paste.encode(), None)
    told = [(dump.kind, dump.node, [row["status"] for row in dump.rows]) for dump in document.snapshots]
    assert told == [("pvesm_status", "beta", ["inactive"]), ("qm_list", "beta", ["stopped"])]


def test_a_list_of_block_devices_is_no_list_of_datasets():
    document = read_document(
        "lsblk.txt", b"NAME MAJ:MIN TYPE SIZE MOUNTPOINT\nsda 8:0 disk 2T\nsdb 8:16 disk 2T\n", None
    )
    assert document is None or document.kind != "zfs_list"


@pytest.mark.parametrize(
    ("text", "kind"), [(DPKG, "dpkg_log"), ("Start-Date: 2026-03-14  06:00:00\n", "apt_history")], ids=["dpkg", "apt"]
)
def test_the_content_decides_what_is_at_the_path_of_the_dpkg_log(text, kind):
    assert read_document("alpha/var/log/dpkg.log", text.encode(), None).kind == kind
