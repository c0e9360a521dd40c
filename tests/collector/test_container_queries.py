"""What the collection script finds inside running containers, and on the disks of those that failed to start."""

import os
import shutil
import subprocess

import pytest
from support.bundles.query_outputs import query_output

from pveforensics.collector.script import collect_program
from pveforensics.sources.documents import read_document

IMAGE = "vz/images/200/vm-200-disk-0.raw"
FILES = {
    "etc/pve/storage.cfg": "dir: local\n\tpath /vz\n",
    "etc/pve/nodes/alpha/lxc/200.conf": "ostype: debian\nrootfs: local:200/vm-200-disk-0.raw\n",
    "run/pve/ct-200.stderr": "Failed",
    IMAGE: "",
    "tree/etc/resolv.conf": "",
    "tree/usr/sbin/systemd": "",
    "proc/uptime": "500.1 1",
    "proc/7/comm": "lxc-start",
    "proc/7/cgroup": "0::/lxc.monitor/201",
    "proc/7/task/7/children": "8 ",
    "proc/8/stat": "8 (init) S" + " 0" * 18 + " 10000",
    "proc/8/net/route": "Iface Destination\neth0 00000000 FE00000A 0003 0 0 0 00000000\n",
    "proc/8/net/arp": "IP address\n10.0.0.254 0x1 0x0 00:00:00:00:00:00 * eth0\n",
    "proc/8/mounts": "/dev/a / ext4 rw 0 0\n/dev/b /srv/my\\040data ext4 rw 0 0\nnas:/x /share nfs4 rw 0 0\n",
    "proc/8/root/srv/my data/file": "",
    "etc/pve/nodes/alpha/lxc/201.conf": (
        "rootfs: local:201/vm-201-disk-0.raw\nmp0: local:201/vm-201-disk-1.raw,mp=/srv/my data/,size=8G\n"
        "mp1: /mnt/share,mp=/share\nnet0: name=eth0,bridge=vmbr0,ip=dhcp\nnet3: bridge=vmbr1,name=lan\n"
    ),
    "sys/fs/cgroup/lxc/201/ns/cgroup.events": "populated 1\nfrozen 1\n",
}


@pytest.fixture
def root(tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def output_of(root, name):
    program = collect_program().split("END_OF_QUERIES")[1].removeprefix("'")
    environment = {"PATH": f"{root}/bin:{os.environ['PATH']}"}
    run = subprocess.run(
        ["perl", "-", name, "."], input=program, cwd=root, env=environment, text=True, capture_output=True, check=True
    )
    assert run.stderr == ""
    return run.stdout


def query(root, name):
    return output_of(root, name).split()


def rows_of(root, name):
    """Return the rows as the analysis reads them."""
    rows = [dict(cell.split("=") for cell in line.split("\t")) for line in output_of(root, name).splitlines()]
    (snapshot,) = read_document(
        f"alpha/commands/{name}.txt", query_output("alpha", name, rows).encode(), None
    ).snapshots
    assert "is_cut" not in snapshot.fields
    return snapshot.rows


def install(root, program, script):
    path = root / "bin" / program
    path.parent.mkdir(exist_ok=True)
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


def states_of_volumes(root):
    return {row["option"]: row["state"] for row in rows_of(root, "container_space")}


def test_the_addresses_of_configured_nics_are_read_in_the_network_namespace_alone(root):
    listing = (
        "2: eth0    inet 10.0.0.7/24 brd 10.0.0.255 scope global dynamic eth0\n"
        "3: docker0    inet 172.17.0.1/16 scope global docker0\n"
        "4: lan    inet6 2001:db8::7/64 scope global"
    )
    install(root, "nsenter", f'echo "$1 $2" >arguments; echo "{listing}"')
    rows = [(row["vmid"], row["option"], row["address"], row["prefix"]) for row in rows_of(root, "container_addresses")]
    assert rows == [("201", "net0", "10.0.0.7", "24"), ("201", "net3", "2001:db8::7", "64")]
    assert (root / "arguments").read_text() == "--net=proc/8/ns/net ip\n"


def test_the_address_of_an_interface_that_is_down_is_not_listed(root):
    up, down = "2: eth0    inet 10.0.0.7/24 scope global eth0", "4: lan    inet 10.0.1.7/24 scope global lan"
    install(root, "nsenter", f'echo "{up}"; case " $* " in *" up "*) ;; *) echo "{down}" ;; esac')
    assert [row["address"] for row in rows_of(root, "container_addresses")] == ["10.0.0.7"]


def test_the_volumes_of_a_running_container_are_measured_and_its_bind_mounts_are_not(root):
    disk = os.statvfs(root)
    rows = rows_of(root, "container_space")
    assert [(row["option"], row["mount"]) for row in rows] == [("rootfs", "/"), ("mp0", "/srv/my data")]
    assert {int(row["size"]) for row in rows} == {disk.f_blocks * disk.f_frsize}


def test_a_full_volume_has_zeros_and_no_empty_values(root):
    install(root, "stat", "echo 4096 1000 50 0 640 0")
    row = rows_of(root, "container_space")[0]
    assert (row["used"], row["available"], row["inodes"], row["free_inodes"]) == ("3891200", "0", "640", "0")


def test_a_link_on_the_way_to_a_volume_is_not_followed(root):
    (root / "proc/8/root/srv").rename(root / "of-the-node")
    (root / "proc/8/root/srv").symlink_to(root / "of-the-node")
    assert states_of_volumes(root) == {"rootfs": "present", "mp0": "unchecked"}


@pytest.mark.parametrize("mount", ["x /srv fuse.sshfs rw 0 0", "x /srv/my\\040data autofs rw 0 0"])
def test_a_file_system_that_a_program_of_the_container_serves_is_not_entered(root, mount):
    (root / "proc/8/mounts").write_text(f"{FILES['proc/8/mounts']}{mount}\n")
    assert states_of_volumes(root) == {"rootfs": "present", "mp0": "unchecked"}


def test_a_hung_volume_is_abandoned(root):
    install(root, "stat", "sleep 10")
    assert states_of_volumes(root) == {"rootfs": "timeout", "mp0": "unchecked"}


def test_a_running_container_shows_its_freezer_and_its_gateway(root):
    expected = "vmid=201 status=frozen uptime=400 addressed=yes gateway=10.0.0.254 replies=no"
    assert " ".join(query(root, "container_states")) == expected


def test_an_image_below_an_automount_point_is_not_looked_up(root):
    assert "vmid=200" in query(root, "container_disks")
    (root / "proc/self").mkdir()
    (root / "proc/self/mounts").write_text("systemd-1 /vz autofs rw 0 0\n")
    assert query(root, "container_disks") == []


@pytest.mark.skipif(not shutil.which("debugfs"), reason="e2fsprogs is not installed")
@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        ("sif /usr/sbin/systemd mode 0100755", "init=executable"),
        ("sif /usr/sbin/systemd mode 0100644", "init=present"),
        ("rm /usr/sbin/systemd", "init=missing"),
        ("sif /etc/resolv.conf flags 0x80010", "immutable=/etc/resolv.conf"),
        ("stats", "lacks=/etc/debian_version"),
        ("ssv state 2", "state=errors"),
        ("ssv free_blocks_count 0", "state=full"),
        ("zap_block 1", "state=damaged"),
    ],
)
def test_an_image_is_examined_without_being_changed(root, edit, expected):
    (root / "tree/sbin").symlink_to("usr/sbin")
    (root / "tree/usr/sbin/init").symlink_to("/usr/sbin/systemd")
    subprocess.run(["mke2fs", "-q", "-t", "ext4", "-b", "1024", "-d", "tree", IMAGE, "2M"], cwd=root, check=True)
    subprocess.run(["debugfs", "-w", "-R", edit, IMAGE], cwd=root, check=True)
    before = (root / IMAGE).read_bytes()
    assert expected in query(root, "container_disks")
    assert (root / IMAGE).read_bytes() == before
