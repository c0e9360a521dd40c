"""A repair keeps the newest copy of each disk, and a risky command has its guard in whichever repair it occurs."""

import os
import shutil
import subprocess
from functools import cache

import pytest
from collected_state import PACK
from edited_node import EditedNode
from lived_in import lived_in_case
from msgspec.structs import replace

from pveforensics.advice.repair_steps import StepWriter
from pveforensics.advice.states.context import Need
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.model import StepRole
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.procedures import Procedure, StepTemplate

shipped_pack = cache(load_pack)
PROCEDURES = {procedure.id: procedure for procedure in PACK.procedures}
VM = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
HA = {"alpha/etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n", "alpha/etc/pve/replication.cfg": ""}
LOCAL = "onboot: 1\nscsi0: local-zfs:vm-100-disk-0\n"
SHARED = "scsi1: nas:100/vm-100-disk-1.raw\n"
BACKED_UP_S = 0x69B3CF10


def text_of(steps):
    return "\n".join(f"{step.text} {step.command or ''}" for step in steps)


def repair_text(procedure, example_name, files):
    """Return the steps for an example of a procedure in which some files are replaced."""
    examples = next(entry.examples for entry in shipped_pack().procedures if entry.id == procedure)
    example = next(example for example in examples if example.name == example_name)
    case = case_of_example(replace(example, files={**example.files, **files}), shipped_pack())
    return text_of(step for repair in case.repairs if repair.procedure == procedure for step in repair.steps)


def write(procedure, facts):
    writer = StepWriter({**PROCEDURES, procedure.id: procedure})
    writer.write([Need(procedure.id, "alpha", {"node": "alpha", "any_node": "beta", **facts})])
    return writer


def replica(synced_s):
    dataset = "rpool/data/vm-100-disk-0"
    return {
        "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget beta\n\tsource alpha\n",
        "beta/zfs-list.txt": f"NAME  WRITTEN  TYPE\n{dataset}  0  volume\n{dataset}@__replicate_100-0_{synced_s}__  0  snapshot\n",
    }


OLD_REPLICA = replica(BACKED_UP_S - 86_400)
LOST_NODE = {
    "TPM state": (
        {VM: f"onboot: 1\ntpmstate0: local-zfs:vm-100-disk-0\n{SHARED}"},
        ["mv /etc", "--delete tpmstate0", "qm start 100"],
        "qmrestore",
    ),
    "one of two disks": ({VM: LOCAL + SHARED}, ["mv /etc", "Replace scsi0", "erase nas:100/"], "qm start"),
    "one of two disks under HA": ({VM: LOCAL + SHARED} | HA, ["ha-manager remove vm:100", "mv /etc"], "qm start"),
    "only a backup under HA": (HA, ["vm:100 --state disabled", "qmrestore"], "/root/"),
    "old replica": (OLD_REPLICA, ["onboot:/d", "newer than the replica", "qmrestore"], "qm start 100"),
    "old replica under HA": (HA | OLD_REPLICA, ["pvesr disable", "--state disabled", "qmrestore"], "HA recovers"),
    "old replica and a shared disk": (
        OLD_REPLICA | {VM: LOCAL + SHARED},
        ["Compare the replica", "mv /etc"],
        "qmrestore",
    ),
    "new replica": (replica(BACKED_UP_S + 600), ["mv /etc", "qm start 100"], "backup"),
}


@pytest.mark.parametrize(("files", "steps", "never"), LOST_NODE.values(), ids=LOST_NODE)
def test_the_newest_copy_of_each_disk_of_a_lost_node_is_used(files, steps, never):
    text = repair_text("node-stays-down", "a guest with a local disk and a backup", files)
    positions = [text.index(step) for step in steps]
    assert positions == sorted(positions)
    assert never not in text


@pytest.mark.parametrize(
    ("command", "guards"),
    [
        ("systemctl enable --now pvestatd pve-cluster", ["pvesr list"]),
        ("systemctl restart corosync", ["corosync-quorumtool -s", "pvesr list"]),
        ("ifreload -a", ["corosync-cfgtool -s", "pvesr list"]),
        ("sed -i 3d /etc/network/interfaces", ["corosync-cfgtool -s", "pvesr list"]),
        ("systemctl restart corosync-qdevice", []),
    ],
)
def test_a_command_is_guarded_once_in_any_repair(command, guards):
    manual = StepTemplate(role=StepRole.CHANGE, text=f"Run `{command}`.")
    typed = StepTemplate(role=StepRole.CHANGE, text="Repeat it.", on="{node}", commands=(command,))
    procedure = Procedure(id="new", steps=(manual, typed))
    in_cluster = write(procedure, {"may_be_overwritten": True, "may_have_quorum": True})
    assert [planned.step.command for planned in in_cluster.steps] == [*guards, None, command]
    assert bool(write(procedure, {"is_membership_unknown": True}).cautions) == bool(guards)


@pytest.mark.parametrize(
    ("procedure", "example"),
    [
        ("repeat-backups", "the job is killed at its first guest"),
        ("resume-backups", "the last run was three months ago"),
    ],
)
def test_no_repeated_backup_freezes_a_container_with_fuse(procedure, example):
    files = {"alpha/etc/pve/nodes/alpha/lxc/300.conf": "hostname: cloud\nfeatures: fuse=1\n"}
    if procedure == "resume-backups":
        files["alpha/etc/pve/jobs.cfg"] = "vzdump: nightly\n\tschedule 01:00\n\tstorage nas\n\tvmid 100,300\n"
    text = repair_text(procedure, example, files)
    assert "CT 300 in stop mode" in text
    assert "--mode" not in text


def test_the_balloon_is_lowered_with_the_memory():
    files = {
        VM: "memory: 9000000\nballoon: 8000000\nonboot: 1\n",
        "alpha/proc/meminfo": "MemTotal: 8388608 kB\nMemFree: 8000000 kB\nMemAvailable: 8000000 kB\nSwapTotal: 0 kB\n",
    }
    assert "--memory 4096 --balloon 4096" in repair_text("requirement-capacity", "too many cores", files)


def test_an_undo_keeps_the_generated_mac_address(tmp_path):
    node = EditedNode()
    node.update(101, "net0", "e1000,bridge=vmbr1,tag=4")
    node.start(101)
    node.now += 600
    node.update(101, "net0", "e1000=BC:24:11:00:00:77,bridge=vmbr9,tag=4")
    node.start(101, fails=True)
    (repair,) = analyze([node.collect(tmp_path)], PACK).repairs
    assert "--net0 e1000=BC:24:11:00:00:77,bridge=vmbr1,tag=4" in text_of(repair.steps)


SYSTEM_PATH = f"{os.environ['PATH']}:/usr/sbin"


@pytest.mark.skipif(not shutil.which("e2fsck", path=SYSTEM_PATH), reason="e2fsprogs is not installed")
def test_the_printed_commands_repair_a_volume_that_was_formatted_as_by_proxmox(tmp_path):
    def run(command):
        return subprocess.run(
            ["/bin/sh", "-c", command],
            cwd=tmp_path,
            env={"PATH": SYSTEM_PATH},
            capture_output=True,
            text=True,
            check=False,
        )

    run("mkdir root && echo kept > root/marker && mkfs.ext4 -O mmp -E mmp_update_interval=1 -d root volume 32M")
    run("dd if=/dev/zero of=volume bs=1024 seek=1 count=1 conv=notrunc")
    damaged = (tmp_path / "volume").read_bytes()
    assert not run("debugfs -R 'cat marker' volume").stdout
    fields = {"problem": "damaged_volume", "expected": "volume", "option": "rootfs", "storage": "local-lvm"}
    facts = {"vmid": "200", **{f"need.fields.{name}": value for name, value in fields.items()}}
    for planned in write(PROCEDURES["requirement-container-files"], facts).steps:
        if planned.step.role is not StepRole.CHECK:
            run(planned.step.command.replace("/var/lib/vz", "."))
    assert run("debugfs -R 'cat marker' volume").stdout == "kept\n"
    assert (tmp_path / "damaged/ct-200-rootfs.raw").read_bytes() == damaged


def test_a_guest_that_starts_with_its_node_is_only_verified():
    case = lived_in_case("power-loss-and-missing-bridge")
    (repair,) = (repair for repair in case.repairs if repair.procedure == "node-down")
    assert "“Start at boot” has started CT 200" in text_of(repair.steps)
    assert "pct start" not in text_of(repair.steps)
