"""A repair keeps the newest copy of each disk, and a risky command has its guard in whichever repair it occurs."""

import os
import shutil
import subprocess
from functools import cache
from types import SimpleNamespace

import pytest
from msgspec.structs import replace
from support.bundles.collected_state import PACK
from support.bundles.edited_node import EditedNode
from support.recordings.repaired_recordings import recorded_case
from support.shared_cases import recording_case

from pveforensics.advice.needs import Need
from pveforensics.advice.plan.drafts import write_goal
from pveforensics.advice.repair_steps import StepWriter
from pveforensics.advice.states.undo import prefer_undos
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.model import StepRole
from pveforensics.pipeline import analyze
from pveforensics.report.repairs import display_repairs
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.clauses import Example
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


def edited_example(name, example_name, files):
    """Return the case for an example of a procedure or rule in which some files are replaced."""
    pack = shipped_pack()
    examples = next(entry.examples for entry in (*pack.procedures, *pack.rules) if entry.id == name)
    example = next(example for example in examples if example.name == example_name)
    return case_of_example(replace(example, files={**example.files, **files}), pack)


def repair_text(procedure, example_name, files):
    case = edited_example(procedure, example_name, files)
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
    in_cluster = write(procedure, {"may_be_overwritten": True, "is_cluster_node": True})
    assert [planned.step.command for planned in in_cluster.steps] == [*guards, None, command]
    assert bool(write(procedure, {"is_membership_unknown": True}).cautions) == bool(guards)


@pytest.mark.parametrize(
    ("has_jobs", "guards"), [(True, ["zfs list -o name,written | grep -E '/(vm|subvol)-[0-9]+-'"]), (False, [])]
)
def test_the_jobs_are_checked_before_the_scheduler_starts(has_jobs, guards):
    command = "systemctl start pvestatd pvescheduler"
    start = StepTemplate(role=StepRole.CHANGE, text="Start it.", on="{node}", commands=(command,))
    writer = write(Procedure(id="new", steps=(start,)), {"may_be_overwritten": has_jobs})
    assert [planned.step.command for planned in writer.steps] == [*guards, command]


@pytest.mark.parametrize("is_ha", [True, False])
def test_only_a_start_through_ha_waits_for_a_stable_cluster_network(is_ha):
    facts = {"guest": "vm:100", "vmid": "100", "tool": "qm", "is_ha": is_ha, "unstable_nodes": ["alpha"]}
    facts["has_repeated_dropouts"] = True
    first = write(PROCEDURES["start-guest"], facts).steps[0].step
    assert first.command.startswith("corosync-cfgtool" if is_ha else "qm start")


def test_the_maintenance_mode_is_ended_after_an_ha_manager_is_started():
    status = (
        "quorum OK\n"
        "master alpha (old timestamp - dead?, Sat Mar 14 02:14:00 2026)\n"
        "lrm alpha (active, Sat Mar 14 02:20:00 2026)\n"
        "lrm beta (maintenance mode, Sat Mar 14 02:20:00 2026)\n"
        "service vm:105 (alpha, started)\n"
    )
    case = edited_example("end-maintenance", "a request during the maintenance", {"alpha/ha-status.txt": status})
    master, maintenance = case.repairs
    assert (master.procedure, maintenance.procedure) == ("ha-without-master", "end-maintenance")
    assert master.id in maintenance.requires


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


def test_stop_mode_is_not_advised_for_a_container_that_ha_keeps_running():
    files = {
        "alpha/etc/pve/nodes/alpha/lxc/300.conf": "hostname: cloud\nfeatures: fuse=1\n",
        "alpha/etc/pve/ha/resources.cfg": "ct: 300\n\tstate started\n",
    }
    text = repair_text("repeat-backups", "the job is killed at its first guest", files)
    assert "Shut down CT 300" in text
    assert "CT 300 in stop mode" not in text


def test_only_one_fragment_repeats_a_backup():
    steps = ((procedure.id, step) for procedure in PROCEDURES.values() for step in procedure.steps)
    assert {name for name, step in steps if "vzdump {" in " ".join(step.commands)} == {"back-up-again"}


def test_a_fragment_reads_the_facts_that_it_is_given():
    given = {"old": "{port}", "new": "{successor}", "file": "/etc/network/interfaces"}
    procedure = Procedure(id="new", steps=(StepTemplate(include="replace-nic", given=given),))
    assert "Replace eno1 with eno2" in text_of(
        planned.step for planned in write(procedure, {"port": "eno1", "successor": "eno2"}).steps
    )
    (stop,) = write(procedure, {"port": "eno1", "new": "unrelated"}).steps
    assert stop.step.text.startswith("Stop here.")


@pytest.mark.parametrize(
    ("entry", "command"),
    [
        ("/srv/disk.img /mnt/old-disk ext4 loop 0 2", "ls -ld /srv/disk.img; lsblk -f"),
        ("/srv/media\t/mnt/old-disk\tnone\tro,bind", "ls -ld /srv/media; lsblk -f"),
        ("tank/media /mnt/old-disk zfs defaults 0 0", "lsblk -f"),
        ("/dev/sdb1 /mnt/old-disk ext4 defaults 0 2", "lsblk -f"),
    ],
)
def test_a_mount_that_blocks_the_boot_can_have_any_source(entry, command):
    fstab = f"/dev/pve/root / ext4 defaults 0 1\n#/srv/old.img /mnt/old-disk ext4 loop 0 2\n{entry}\n"
    (repair,) = edited_example("boot-mount", "a disk was unplugged", {"alpha/etc/fstab": fstab}).repairs
    assert [step.command for step in repair.steps[:2]] == ["sed -n 3p /etc/fstab", command]


def test_a_guest_is_given_its_new_bridge_only_once():
    case = recorded_case("network-edit", "during")
    (repair,) = (repair for repair in case.repairs if "vm:110" in repair.guests)
    assert "qm set 110 --net0" in text_of(repair.steps)
    assert "guests-without-network" in {finding.rule for finding in case.findings if finding.id in repair.findings}


@pytest.mark.parametrize(
    ("procedure", "example", "error"),
    [
        ("stale-lock", "an interrupted backup", "VM is locked (backup)"),
        ("requirement-kvm", "the device is missing", "KVM virtualisation configured, but not available."),
    ],
)
def test_the_cause_of_an_ha_error_is_removed_only_once(procedure, example, error):
    log = (
        "Mar 14 02:20:05 alpha pve-ha-lrm[900]: <root@pam> end task "
        f"UPID:alpha:00000F00:00001000:69B4C5D5:qmstart:100:root@pam: {error}\n"
        "Mar 14 02:20:05 alpha pve-ha-lrm[900]: unable to start service vm:100\n"
        "Mar 14 02:20:15 alpha pve-ha-crm[800]: service 'vm:100': state changed from 'started' to 'error'\n"
    )
    repairs = edited_example(procedure, example, {**HA, "alpha/var/log/daemon.log": log}).repairs
    assert [repair.procedure for repair in repairs] == [procedure, "ha-error-state"]
    assert "Remove the cause" not in text_of(repairs[-1].steps)


def test_a_guest_that_its_running_backup_has_shut_down_is_only_verified():
    files = {
        "alpha/etc/pve/nodes/alpha/lxc/300.conf": "hostname: web\nlock: backup\nonboot: 1\n",
        "alpha/commands/pct-list.txt": (
            "### [alpha] pct list ###\n# began 2026-03-14T02:30:00+0000, limit 20 s\n"
            "VMID Status  Lock   Name\n300  stopped backup web\n"
        ),
        "alpha/var/log/pve/tasks/active": (
            "UPID:alpha:00001000:00002000:69B4C378:vzdump:300:root@pam: 0\n"
            "UPID:alpha:00001100:00008000:69B4C5D0:vzstart:300:root@pam: 1 69B4C5D0 CT is locked (backup)\n"
        ),
        "alpha/var/log/syslog": (
            "Mar 14 02:00:00 alpha pvedaemon[900]: <root@pam> end task "
            "UPID:alpha:00000F00:00001000:69B4C120:vzstart:300:root@pam: OK\n"
            "Mar 14 02:10:00 alpha pvedaemon[4096]: INFO: Starting Backup of VM 300 (lxc)\n"
            "Mar 14 02:10:05 alpha systemd[1]: pve-container@300.service: Deactivated successfully.\n"
            "Mar 14 02:20:00 alpha pvedaemon[900]: <root@pam> end task "
            "UPID:alpha:00001100:00008000:69B4C5D0:vzstart:300:root@pam: CT is locked (backup)\n"
            "Mar 14 02:29:00 alpha CRON[2301]: (root) CMD (true)\n"
        ),
    }
    case = case_of_example(Example(name="stop mode", files=files, fires=True), shipped_pack())
    steps = [step.text for repair in case.repairs for step in repair.steps]
    assert steps == ["Verify that the running backup has started CT 300 again."]


def test_no_step_is_typed_on_the_former_name_of_a_standalone_node():
    dead_agent = (
        "root@alpha:~# ha-manager status\nquorum OK\nmaster alpha (active, Sat Mar 14 02:19:58 2026)\n"
        "lrm attic (old timestamp - dead?, Sat Mar 14 02:11:58 2026)\nservice vm:100 (attic, started)\n"
    )
    case = edited_example("renamed-node", "HA manages a guest of the old name", {"alpha/ha.txt": dead_agent})
    (repair,) = case.repairs
    assert {step.node for step in repair.steps} == {"alpha"}
    assert [finding.rule for finding in case.findings] == ["guests-under-former-name"]


def test_a_small_node_also_gets_a_size_that_fits():
    files = {
        VM: "memory: 9000000\nonboot: 1\n",
        "alpha/proc/meminfo": "MemTotal: 1536000 kB\nMemFree: 900000 kB\nMemAvailable: 900000 kB\nSwapTotal: 0 kB\n",
    }
    assert "--memory 640" in repair_text("requirement-capacity", "too many cores", files)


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
    case = recording_case("power-loss-and-missing-bridge")
    (repair,) = (repair for repair in case.repairs if repair.procedure == "node-down")
    assert "“Start at boot” has started CT 200" in text_of(repair.steps)
    assert "pct start" not in text_of(repair.steps)


LOSS_OF_ALPHA = """\
Mar 14 01:00:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
Mar 14 01:09:55 beta corosync[1532]:   [TOTEM ] A new membership (2.30) was formed. Members left: 1
Mar 14 01:09:55 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
Mar 14 01:09:55 beta corosync[1532]:   [QUORUM] Members[2]: 2 3
Mar 14 01:11:59 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
Mar 14 03:17:01 beta CRON[2201]: (root) CMD (true)
"""


def test_a_guest_also_starts_with_a_node_that_the_repair_of_its_replicas_powers_on():
    files = {
        "alpha/etc/pve/nodes/alpha/lxc/300.conf": "hostname: dns\nonboot: 1\n",
        "beta/var/log/daemon.log": LOSS_OF_ALPHA,
    }
    case = edited_example("newer-data-on-replica", "automatic rebalancing", files)
    text = text_of(step for repair in case.repairs if not repair.alternative_to for step in repair.steps)
    assert "Bring alpha back online" in text
    assert "“Start at boot” has started CT 300" in text


@pytest.mark.parametrize("fuse", [0, 1])
def test_a_backup_of_unknown_guests_has_the_caution_if_the_node_has_a_container_with_fuse(fuse):
    files = {
        "alpha/etc/pve/nodes/alpha/lxc/300.conf": f"hostname: cloud\nfeatures: fuse={fuse}\n",
        "alpha/var/log/pve/tasks/index": "UPID:alpha:00001000:00002000:69B3CF10:vzdump::root@pam: 69B3D000 unexpected status\n",
    }
    case = edited_example("backup-task-aborted", "the task ends without a result", files)
    (step,) = (step for step in case.steps if "retry backup" in step.remedy.acts)
    assert ("Use stop mode" in step.remedy.text) == bool(fuse)


def test_new_ticket_keys_are_loaded_on_every_node():
    keys = (
        "### [alpha] query ticket_keys ###\n# began 2026-03-14T02:30:00+0000, limit 10 s\n"
        "path=/etc/pve/authkey.pub\tstate=empty\n# ended 2026-03-14T02:30:00+0000, ok, exit 0\n"
    )
    example = Example(name="empty key", base="three-nodes", files={"alpha/commands/ticket-keys.txt": keys}, fires=True)
    (repair,) = case_of_example(example, shipped_pack()).repairs
    restarted = [step.node for step in repair.steps if step.command == "systemctl restart pvedaemon pveproxy"]
    assert restarted == ["alpha", "every other node"]


@pytest.mark.parametrize("procedure", ["requirement-image", "requirement-container-files"])
def test_ha_is_not_asked_to_stop_a_guest_whose_disk_works_again(procedure):
    facts = {"tool": "qm", "vmid": "100", "guest": "vm:100", "is_ha": True, "need.fields.defect": "damaged"}
    commands = [planned.step.command for planned in write(PROCEDURES[procedure], facts).steps]
    assert commands[:3] == ["qm status 100", "qm config 100 | grep ^lock", "ha-manager set vm:100 --state disabled"]


@pytest.mark.parametrize("is_vm", [True, False])
def test_only_a_container_needs_a_restart_to_exclude_a_volume_from_replication(is_vm):
    names = dict.fromkeys(("tool", "vmid", "guest", "volume", "option", "new_value", "source"), "name")
    writer = write(PROCEDURES["correct-transfer"], {**names, "error": "volume-not-replicable", "is_vm": is_vm})
    assert ("pct reboot" in text_of(planned.step for planned in writer.steps)) != is_vm


@pytest.mark.parametrize(
    ("example", "has_link"), [("only the device number is known", True), ("the volume group has free space", False)]
)
def test_a_repair_that_ends_with_the_deciding_check_refers_to_the_manual(example, has_link):
    (repair,) = display_repairs(edited_example("thin-pool-without-space", example, {}).repairs)
    assert ("https://pve.proxmox.com/" in repair.afterward) == has_link


def test_an_undo_replaces_a_correction_for_every_finding_that_asks_for_it():
    of_storage, of_guest = (SimpleNamespace(id=name) for name in ("storage", "guest"))
    undo = Need("undo-zfs-command", "tank/guests", {}, (of_storage,))
    for_storage = Need("requirement-pool", "tank/guests on alpha", {}, (of_storage,))
    for_guest = replace(for_storage, findings=(of_guest,), guests=("ct:233",))
    (remaining,) = prefer_undos([undo], [for_storage, for_guest])
    assert (remaining.procedure, list(remaining.guests)) == ("undo-zfs-command", ["ct:233"])


@pytest.mark.parametrize(
    ("subjects", "names"),
    [
        (["a on alpha", "a on beta", "b on alpha", "b on beta"], "a and b on alpha and beta"),
        (["a on alpha", "b on beta"], "a on alpha and b on beta"),
        (["a on alpha", "a on beta", "b on alpha"], "a (on alpha and beta) and b (on alpha)"),
    ],
)
def test_a_goal_names_each_storage_once_with_its_nodes(subjects, names):
    procedure = next(each for each in PACK.procedures if each.id == "share-unavailable")
    assert write_goal(procedure, [Need(procedure.id, subject, {}) for subject in subjects]).endswith(f" {names}.")
