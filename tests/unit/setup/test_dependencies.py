"""The dependency model names what is broken and who needs it, and claims nothing that the bundle does not prove."""

import pytest
from support.bundles.pve import case, job, pack, tree, vm
from support.bundles.query_outputs import query_output
from support.histories import history_of

from pveforensics.authoring.run_examples import MemoryBundle
from pveforensics.clocks import date_events
from pveforensics.model import Options
from pveforensics.model.dependencies import (
    Dependencies,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)
from pveforensics.sources.identity import name_nodes
from pveforensics.sources.read import read_sources
from pveforensics.timebase import Instant

INTERFACES = """\
source /etc/network/interfaces.d/*
iface lo inet loopback
iface eno3 inet static
\taddress 192.0.2.11/24
iface bond0 inet manual
\tbond-slaves eno1 eno2
iface vmbr0 inet static
\taddress 198.51.100.11/24
\tgateway 198.51.100.1
\tbridge-ports bond0
\tbridge-vlan-aware yes
\tbridge-vids 10-20
iface vmbr1 inet manual
\tbridge-ports none
"""
MASTERS = {"lo": "", "eno1": "bond0", "eno2": "bond0", "eno3": "", "bond0": "vmbr0", "vmbr0": "", "vmbr1": ""}
LVS = """\
  LV            VG  Attr       LSize Pool Data%  Meta%
  data          pve twi-aotz-- 9.00g      10.00  1.00
  vm-100-disk-1 pve Vwi-aotz-- 1.00g data 1.00
"""
PVS = "  PV         VG  Fmt  Attr PSize  PFree\n  /dev/sda3  pve lvm2 a--  <8.00g 1.79g\n"
ZFS = "NAME  USED  AVAIL  REFER  MOUNTPOINT\nrpool  1G  1G  1G  /rpool\nrpool/data  1G  1G  1G  /rpool/data\n"
LSPCI = "02:00.0 VGA compatible controller [0300]: NVIDIA Corporation GP107 [10de:1c82]\n"
FULL_ROOT = "Filesystem Type 1K-blocks Used Available Use% Mounted on\n/dev/sda2 ext4 1000 960 0 100% /\n"
ONLY_BRIDGE = "1: lo: <LOOPBACK,UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo\n4: vmbr0: <UP> mtu 1500 state UP\n"
NET = "virtio=BC:24:11:00:01:00,bridge="
SDN = {"alpha/etc/pve/sdn/vnets.cfg": "vnet: dmz\n\tzone edge\n\ttag 10\n"}


def links(*without_carrier, **masters):
    """Return the output of `ip link`. An interface whose master is None does not exist."""
    lines = []
    for number, (name, master) in enumerate((MASTERS | masters).items(), 1):
        flags = "NO-CARRIER,BROADCAST,UP" if name in without_carrier else "BROADCAST,UP,LOWER_UP"
        if master is not None:
            lines.append(
                f"{number}: {name}: <{flags}> mtu 1500{master and ' master '}{master} mode DEFAULT qlen 1000\n    link/ether 02:00:00:00:00:0{number}\n"
            )
    return {"alpha/ip-link.txt": "root@alpha:~# ip link\n" + "".join(lines)}


def query(kind, *rows, outcome="ok"):
    return {f"alpha/commands/{kind}.txt": query_output("alpha", kind, rows, outcome=outcome)}


def path(name, state="missing", **columns):
    return query("referenced_paths", {"path": name, "state": state, **columns})


def bundle(line, files):
    kind = "lxc" if line.startswith(("mp", "dev", "lxc.")) else "qemu-server"
    return tree(f"{vm()}{line}\n", kind=kind) | {"alpha/etc/network/interfaces": INTERFACES} | files


def model(line, files):
    sources = read_sources(MemoryBundle(bundle(line, files)), pack().signatures)
    names = name_nodes(sources.logs, sources.documents)
    return history_of(date_events(sources, names, Options(timezone="UTC", year=2026)).common, names).dependencies


def on_alpha(subject):
    kind, _, name = subject.partition(":")
    return Resource(ResourceKind(kind), name, "alpha")


def describe(unmet):
    return f"{unmet.resource.kind}:{unmet.resource.name} {unmet.defect.kind} {unmet.purpose}"


@pytest.mark.parametrize(
    ("line", "files", "expected"),
    [
        (f"net0: {NET}vmbr7", links(), "bridge:vmbr7 missing start"),
        (f"net0: {NET}vmbr1", links(vmbr1=None), "bridge:vmbr1 inactive start"),
        (f"net0: {NET}vmbr0", links("eno1", eno2=None), "nic:eno1 down reach"),
        (f"net0: {NET}vmbr0", links(bond0=""), "bond:bond0 detached reach"),
        (f"net0: {NET}vmbr0", links(tap100i0=""), "bridge:vmbr0 detached reach"),
        (f"net0: {NET}vmbr0,tag=30", {}, "tag:vmbr0.30 missing reach"),
        (f"net0: {NET}vmbr1,tag=30", {}, "tag:vmbr1.30 disabled start"),
        (f"net0: {NET}vmbr0,mtu=9000", links(), "bridge:vmbr0 insufficient start"),
        (f"net0: {NET}dmz", SDN | links(), "vnet:dmz inactive start"),
        (
            f"net0: {NET}dmz",
            SDN | {"alpha/etc/pve/sdn/zones.cfg": "vlan: edge\n\tnodes beta\n"},
            "zone:edge restricted start",
        ),
        ("scsi0: gone:vm-100-disk-0", {}, "storage:gone missing run"),
        ("scsi0: off:100/a.raw", {}, "storage:off disabled run"),
        ("scsi0: local:100/a.raw", {}, "storage:local mismatch start"),
        ("scsi0: nas:100/a.raw", links("eno3"), "nic:eno3 down run"),
        (
            "scsi0: local-lvm:vm-100-disk-1",
            {"alpha/lvs.txt": LVS.replace("10.00", "100.00")},
            "thinpool:pve/data full run",
        ),
        ("scsi0: local-lvm:vm-100-disk-1", {"alpha/pvs.txt": PVS.replace("pve", "old")}, "vg:pve missing run"),
        (
            "scsi0: local-zfs:vm-100-disk-0",
            {"alpha/zfs-list.txt": ZFS.replace("rpool", "tank")},
            "pool:rpool missing run",
        ),
        (
            "scsi0: said:100/a.raw",
            {"alpha/proc/self/mounts": "/dev/sda2 / ext4 ro,relatime 0 0\n"},
            "mount:/ read_only run",
        ),
        ("scsi0: said:100/a.raw", {"alpha/df.txt": FULL_ROOT}, "mount:/ full run"),
        (
            "ide2: local:iso/a.iso,media=cdrom",
            path("/a.iso", volume="local:iso/a.iso"),
            "volume:local:iso/a.iso missing start",
        ),
        (
            "hookscript: local:snippets/a",
            path("/a", "present", volume="local:snippets/a", mode="0644"),
            "volume:local:snippets/a not_executable start",
        ),
        ("hostpci0: 0000:01:00,pcie=1", {"alpha/lspci.txt": LSPCI}, "pci:01:00 missing start"),
        (
            "hostpci0: mapping=gpu",
            {"alpha/etc/pve/mapping/pci.cfg": "gpu\n\tmap node=beta,path=0000:01:00.0\n"},
            "mapping:pci/gpu restricted start",
        ),
        ("usb0: host=10c4:ea60", query("usb_devices"), "usb:10c4:ea60 missing reach"),
        ("sockets: 4", query("host_capacity", {"cpus": 4}), "cpu:cores insufficient start"),
        ("cpu: x86-64-v2-AES", query("host_capacity", {"cpus": 4, "flags": "sse4_2"}), "cpu:cpu mismatch start"),
        ("mp0: /srv/films,mp=/media", path("/srv/films"), "path:/srv/films missing start"),
        ("dev0: /dev/dri/card0,gid=44", path("/dev/dri/card0"), "device:/dev/dri/card0 missing start"),
        (
            "lxc.idmap: u 1000 1000 1",
            query("id_ranges", {"file": "subuid", "first": 100000, "count": 65536}),
            "idmap:subuid missing start",
        ),
    ],
)
def test_a_reference_is_followed_down_to_the_broken_part(line, files, expected):
    assert list(map(describe, model(line, files).all_unmet(ResourceKind.GUEST))) == [expected]


@pytest.mark.parametrize(
    ("line", "files"),
    [
        pytest.param(f"net0: {NET}vmbr7", {}, id="an included file may define the bridge"),
        pytest.param(f"net0: {NET}vmbr0,tag=15", links("eno1"), id="a bond has another port"),
        pytest.param(f"net0: {NET}vmbr0,link_down=1", links(tap100i0=""), id="disconnected on purpose"),
        pytest.param(f"[before]\nnet0: {NET}vmbr7", links(), id="a snapshot"),
        pytest.param("scsi0: local-lvm:vm-100-disk-0", {"alpha/pasted.txt": LVS}, id="a pasted listing"),
        pytest.param(
            "scsi0: said:100/a.raw",
            {"alpha/proc/self/mounts": "/dev/sda2 / ext4 rw 0 0\n/dev/sda2 /mnt ext4 ro 0 0\n"},
            id="a sandbox",
        ),
        pytest.param(
            "scsi0: local-zfs:vm-100-disk-0",
            {"alpha/zfs-list.txt": ZFS.replace("rpool  1G", "tank  1G")},
            id="datasets without parents",
        ),
        pytest.param(f"net0: {NET}vmbr0", {"alpha/ip-address.txt": ONLY_BRIDGE}, id="the ports were left out"),
        pytest.param("unused0: gone:vm-100-disk-0", {}, id="an unused disk"),
        pytest.param("ide2: local-lvm:vm-100-cloudinit,media=cdrom", {"alpha/lvs.txt": LVS}, id="cloud-init"),
        pytest.param("ide2: local:iso/a.iso,media=cdrom", {"alpha/df.txt": FULL_ROOT}, id="an image is only read"),
        pytest.param("usb0: host=10c4:ea60", query("usb_devices", outcome="limit"), id="a listing timed out"),
        pytest.param("mp0: /srv/films,mp=/media", path("/srv/films", "timeout"), id="a path timed out"),
        pytest.param("lxc.mount.entry: /dev/dri dev/dri none bind,optional", path("/dev/dri"), id="optional"),
    ],
)
def test_nothing_is_unmet_without_proof(line, files):
    assert model(line, files).all_unmet(ResourceKind.GUEST) == []


def test_a_volume_that_is_shown_to_work_outweighs_what_lies_below_it():
    reserved = ZFS.replace("1G  1G  1G", "1G  0  1G") + "rpool/data/vm-100-disk-0  1G  1G  1M  -\n"
    stale_fstab = {
        "alpha/etc/fstab": "/dev/sdb1 /mnt/said ext4 nofail 0 2\n",
        "alpha/proc/self/mounts": "/dev/sda2 / ext4 rw 0 0\n",
    }
    files = {"alpha/zfs-list.txt": reserved} | stale_fstab | path("/a.raw", "present", volume="said:100/a.raw")
    dependencies = model("scsi0: local-zfs:vm-100-disk-0\nscsi1: said:100/a.raw", files)
    assert dependencies.all_unmet(ResourceKind.GUEST) == []
    assert set(map(describe, dependencies.all_unmet(ResourceKind.STORAGE))) == {
        "dataset:rpool/data full run",
        "mount:/mnt/said inactive run",
    }


def test_a_missing_volume_has_its_line_and_the_unused_volume_of_its_guest():
    (unmet,) = model("scsi0: local-lvm:vm-100-disk-0", {"alpha/lvs.txt": LVS}).all_unmet(ResourceKind.GUEST)
    assert (unmet.key, unmet.defect.expected, unmet.defect.similar) == ("scsi0", "vm-100-disk-0", ("vm-100-disk-1",))
    assert unmet.evidence[0].text == "scsi0: local-lvm:vm-100-disk-0"


def test_a_guest_is_checked_on_another_node():
    dependencies = model("scsi0: narrow:100/a.raw", {})
    guest = dependencies.guest("vm:100")
    assert dependencies.unmet(guest, "gamma") == []
    assert [unmet.defect.actual for unmet in dependencies.unmet(guest, "beta")] == ["alpha, gamma"]


def test_a_dependency_is_true_false_or_unknown():
    dependencies = model("", {})
    assert dependencies.depends_on(on_alpha("storage:nas"), on_alpha("nic:eno3")) is True
    assert dependencies.depends_on(on_alpha("storage:nas"), on_alpha("nic:eno1")) is False
    assert dependencies.depends_on(on_alpha("storage:local-lvm"), on_alpha("disk:sda")) is None


@pytest.mark.parametrize(("group", "fatal_count"), [("raidz1-0", 2), ("mirror-0", 3)])
def test_a_guest_is_affected_only_once_the_redundancy_is_used_up(group, fatal_count):
    rows = "".join(f"\t{name}  ONLINE  0  0  0\n" for name in ("rpool", group, "sda", "sdb", "sdc"))
    status = f"  pool: rpool\n state: ONLINE\nconfig:\n\tNAME  STATE  READ WRITE CKSUM\n{rows}\tcache\n\tsdd  ONLINE  0  0  0\n"
    dependencies = model("scsi0: local-zfs:vm-100-disk-0", {"alpha/zpool-status.txt": status})
    disks = tuple(on_alpha(f"disk:sd{letter}") for letter in "abc")
    guest = dependencies.guest("vm:100")
    requirements = [each for part in dependencies.needs_of(guest) for each in dependencies.state_of(part).requirements]
    [redundant] = (each for each in requirements if each.any_of == disks)
    assert redundant.needed == len(disks) - fatal_count + 1
    assert guest in dependencies.users_of(redundant.user)
    assert guest not in dependencies.users_of(disks[0])
    assert guest not in dependencies.users_of(on_alpha("disk:sdd"))


def test_nothing_is_known_before_the_last_change():
    bridge, nic = on_alpha("bridge:vmbr0"), on_alpha("nic:eno1")
    port = Requirement(bridge, (nic,), RequirementPurpose.REACH)
    states = {bridge: ResourceState((port,), is_complete=True), nic: ResourceState()}
    dependencies = Dependencies(
        [bridge], states.get, backdate=lambda _, state, at: state if at.us >= 100 else ResourceState()
    )
    assert (dependencies.depends_on(bridge, nic, Instant(101)), dependencies.users_of(nic, Instant(101))) == (
        True,
        [bridge],
    )
    assert (dependencies.depends_on(bridge, nic, Instant(99)), dependencies.users_of(nic, Instant(99))) == (None, [])


def test_a_long_cycle_of_bridges_ends_the_search():
    cycle = "".join(
        f"iface vmbr{number} inet manual\n\tbridge-ports vmbr{(number + 1) % 600}\n" for number in range(600)
    )
    assert model(f"net0: {NET}vmbr0", {"alpha/etc/network/interfaces": cycle}).all_unmet(ResourceKind.GUEST) == []


def test_jobs_name_missing_guests_nodes_and_storages():
    files = {
        "alpha/etc/pve/jobs.cfg": "vzdump: nightly\n\tstorage gone\n\tvmid 100,107\n",
        "alpha/etc/pve/replication.cfg": job("omega"),
        "alpha/etc/pve/.vmlist": '{"version": 4, "ids": {"100": {"node": "alpha", "type": "qemu", "version": 1}}}',
    }
    found = model("", files).all_unmet(ResourceKind.BACKUP_JOB, ResourceKind.JOB)
    assert {str(unmet.resource): unmet.evidence[0].text for unmet in found} == {
        "guest:107": "vmid 100,107",
        "storage:gone@alpha": "storage gone",
        "node:omega": "target omega",
    }


@pytest.mark.parametrize(
    ("line", "files", "cut_off"),
    [
        pytest.param(f"net0: {NET}vmbr0", links(bond0="", tap100i0="vmbr0"), ["vm:100"], id="no uplink"),
        pytest.param(f"net0: {NET}vmbr0", links(bond0=""), [], id="stopped"),
        pytest.param(f"net0: {NET}vmbr1", links(bond0="", tap100i0="vmbr1"), [], id="another bridge"),
        pytest.param(f"net0: {NET}vmbr0,tag=30", links(tap100i0="vmbr0"), ["vm:100"], id="filtered VLAN"),
        pytest.param(f"net0: {NET}vmbr0,tag=30\nnet1: {NET}vmbr0,tag=10", links(tap100i0="vmbr0"), [], id="a router"),
    ],
)
def test_the_running_guests_behind_a_fault_are_unreachable(line, files, cut_off):
    assert [row.guest for row in case(bundle(line, files)).impact if row.effect == "unreachable"] == cut_off
