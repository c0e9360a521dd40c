"""No step deletes the last copy of data, arms HA on a failing network, or prefers an older copy to a newer one."""

import re
from functools import cache

import pytest
from msgspec.structs import replace
from support.bundles.storage_logs import END, analyzed, epoch, polls, task
from support.bundles.task_logs import CONTAINER_FILE, TaskLog
from support.checks.case_facts import fields_of

from pveforensics.advice import repairs
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.model.advice import IF_INTERRUPTED
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.procedures import RepairExample

shipped_pack = cache(load_pack)
JOB = "local: 100-0\n\ttarget beta\n\tsource alpha\n"
CHECK_FAILED = "Check of pool ssd/data failed (status:1). Manual repair required!"
JOBS_FILE = "alpha/etc/pve/replication.cfg"


def example_case(procedure, **files):
    """Analyze the first example of a repair with other files."""
    example = next(each for each in shipped_pack().procedures if each.id == procedure).examples[0]
    return case_of_example(replace(example, files={**example.files, **files}), shipped_pack())


def repair_of(report, procedure):
    (repair,) = (each for each in report.repairs if each.procedure == procedure)
    return repair


def commands_of(report):
    return [step.command for repair in report.repairs for step in repair.steps if step.command]


def assert_in_order(texts, *parts):
    positions = [next(position for position, text in enumerate(texts) if part in text) for part in parts]
    assert positions == sorted(positions)


def after_failed_restore(error, configuration="", kind="vzrestore"):
    log = TaskLog()
    log.run(100, 110, "vzshutdown", 200)
    log.run(200, 202, kind, 200, f"unable to restore CT 200 - {error}")
    log.others[CONTAINER_FILE] = configuration
    return log


NO_EXTENTS = (
    """lvcreate 'ssd/vm-200-disk-1' error: Volume group "ssd" has insufficient free space (3 extents): 9 required."""
)


@pytest.mark.parametrize(
    "error",
    [
        NO_EXTENTS,
        "zfs error: cannot create 'tank/subvol-200-disk-1': out of space",
        "unable to create image: qemu-img: /mnt/a/images/200/vm-200-disk-1.raw: No space left on device",
    ],
)
def test_the_volumes_of_a_container_that_lost_its_configuration_are_protected_first(error):
    report = after_failed_restore(error).analyze()
    assert report.repairs[0].procedure == "restore-erased-configuration"
    assert not fields_of(report, "erased")
    assert_in_order(commands_of(report), "pvesm list", "pct start 200")


def test_only_the_volumes_of_that_container_are_named():
    log = after_failed_restore(NO_EXTENTS)
    rows = (f"  vm-{vmid}-disk-0 ssd -wi-a----- 8.00g\n" for vmid in (200, 2000))
    log.others["alpha/lvs.txt"] = f"root@alpha:~# lvs\n  LV VG Attr LSize Pool Origin Data% Meta%\n{''.join(rows)}"
    assert [fields["volumes"] for fields in fields_of(log.analyze(), "unconfigured")] == ["ssd/vm-200-disk-0"]


def test_a_container_that_has_a_configuration_or_was_restored_since_has_lost_none():
    configured = after_failed_restore(NO_EXTENTS, "arch: amd64\nrootfs: fast:vm-200-disk-0,size=8G\n")
    restored = after_failed_restore(NO_EXTENTS)
    restored.run(500, 600, "vzrestore", 200)
    assert not fields_of(configured.analyze(), "unconfigured")
    assert not fields_of(restored.analyze(), "unconfigured")


def remedies_matching(pattern):
    remedies = ((rule.id, remedy) for rule in shipped_pack().rules for remedy in rule.remedies)
    changes = ((rule, remedy) for rule, remedy in remedies if remedy.step in ("press", "later"))
    return [(rule, remedy) for rule, remedy in changes if re.search(pattern, f"{remedy.text} {remedy.command}")]


def test_every_remedy_that_removes_unused_disks_warns_of_the_only_copy():
    removals = remedies_matching(r"unused (guest )?(disks|volumes)")
    assert removals
    assert [rule for rule, remedy in removals if "only copy" not in remedy.caution] == []


def test_every_remedy_that_starts_ha_warns_of_an_unstable_network():
    starts = remedies_matching(r"\b[Ss]tart (pve-ha-crm )?`?pve-ha-(lrm|crm)|arm-ha")
    assert starts
    assert [rule for rule, remedy in starts if "network is stable" not in remedy.caution] == []


def with_stopped_ha(losses, units):
    lines = []
    for unit in units:
        lines.append(f"Mar 14 01:05:00 alpha systemd[1]: Stopping {unit}.service - PVE HA Daemon...")
        lines.append(f"Mar 14 01:05:02 alpha systemd[1]: Stopped {unit}.service - PVE HA Daemon.")
    return with_quorum_losses(losses, lines)


def with_quorum_losses(losses, other_lines):
    lines = ["Mar 14 01:00:00 alpha corosync[60]:   [QUORUM] Members[3]: 1 2 3", *other_lines]
    for hour in range(2, 2 + losses):
        quorum = "alpha corosync[60]:   [QUORUM]"
        lines += (
            f"Mar 14 0{hour}:10:00 {quorum} This node is within the non-primary component and will NOT provide any services.",
            f"Mar 14 0{hour}:10:00 {quorum} Members[1]: 1",
            f"Mar 14 0{hour}:12:00 {quorum} This node is within the primary component and will provide service.",
            f"Mar 14 0{hour}:12:00 {quorum} Members[3]: 1 2 3",
        )
    programs = ("CRON[70]", "sshd[71]", "systemd[1]", "kernel")
    times = [f"0{hour}:{minute:02}:30" for hour in range(1, 5) for minute in range(0, 60, 5)]
    lines += (f"Mar 14 {time} alpha {program}: routine message" for time in times for program in programs)
    log = "".join(f"{line}\n" for line in sorted(lines, key=lambda line: line[:15]))
    return case_of_example(
        RepairExample("lost quorum", fires=True, base="ha-guest-on-zfs", lines={"alpha": log}), shipped_pack()
    )


@pytest.mark.parametrize(("losses", "is_unstable"), [(0, False), (1, False), (2, True), (3, True)])
@pytest.mark.parametrize("units", [("pve-ha-lrm",), ("pve-ha-lrm", "pve-ha-crm")])
def test_stopped_ha_is_started_only_after_a_check_of_the_network(losses, is_unstable, units):
    report = with_stopped_ha(losses, units)
    assert_in_order(commands_of(report), "journalctl -u corosync", "systemctl start pve-ha-")
    assert any("keeps losing quorum" in text for text in repair_of(report, "services-down").cautions) is is_unstable


@pytest.mark.parametrize(("procedure", "start"), [("ha-without-master", "--now"), ("leftover-disarmed-ha", "arm-ha")])
def test_other_ways_to_arm_ha_have_that_check_too(procedure, start):
    assert_in_order(commands_of(example_case(procedure)), "journalctl -u corosync", start)


@pytest.mark.parametrize(("losses", "is_unstable"), [(0, False), (1, False), (2, True)])
def test_ha_starts_a_guest_on_an_unstable_node_only_after_that_check(losses, is_unstable):
    failure = [
        "Mar 14 04:40:10 alpha pve-ha-lrm[2300]: unable to start service vm:100",
        "Mar 14 04:40:20 alpha pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'",
    ]
    repair = repair_of(with_quorum_losses(losses, failure), "ha-error-state")
    commands = [step.command or "" for step in repair.steps]
    before_start = commands[commands.index("ha-manager set vm:100 --state started") - 1]
    assert ("journalctl -u corosync" in before_start) is is_unstable
    assert any("start it directly" in text for text in repair.cautions) is is_unstable


@pytest.mark.parametrize(("fences", "is_checked"), [(1, False), (2, True)])
def test_fences_whose_logs_end_before_the_loss_of_quorum_call_for_that_check_too(fences, is_checked):
    lines = [
        "Mar 14 04:40:10 alpha pve-ha-lrm[2300]: unable to start service vm:100",
        "Mar 14 04:40:20 alpha pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'",
    ]
    for hour in range(2, 2 + fences):
        lines += (
            f"Mar 14 0{hour}:01:40 alpha pve-ha-lrm[1900]: watchdog active",
            f"Mar 14 0{hour}:11:06 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates",
            f"Mar 14 0{hour}:14:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP",
        )
    commands = [step.command or "" for step in repair_of(with_quorum_losses(0, lines), "ha-error-state").steps]
    assert any("journalctl -u corosync" in command for command in commands) is is_checked


def after_destroyed_pool(synced, disks="scsi0: fast:vm-100-disk-0,size=8G\n", jobs=JOB):
    log = TaskLog()
    log.run(100, 110, "qmshutdown", 100)
    log.run(300, 302, "zfsremove", "tank")
    error = "could not activate storage 'fast', zfs error: cannot import 'tank': no such pool available"
    for second in range(310, 3000, 30):
        log.say(second, f"pvestatd[900]: {error}")
    state = f'"last_sync": {epoch(synced)}, "last_try": {epoch(synced)}, "fail_count": 0, "last_node": "alpha"'
    log.others |= {
        "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": f"memory: 512\n{disks}",
        "alpha/etc/pve/storage.cfg": "zfspool: fast\n\tpool tank\n",
        "alpha/var/lib/pve-manager/pve-replication-state.json": f'{{"100": {{"local/beta": {{{state}}}}}}}',
        JOBS_FILE: jobs,
    }
    return log.analyze()


@pytest.mark.parametrize(("synced", "erased"), [(200, ""), (50, "vm:100")])
def test_a_guest_of_a_destroyed_pool_starts_from_its_replica_and_loses_only_later_writes(synced, erased):
    report = after_destroyed_pool(synced)
    assert [fields["erased_guests"] for fields in fields_of(report, "destroyed")] == [erased]
    assert_in_order(
        commands_of(report),
        "zpool import -D",
        "-e /vm-100-disk-",
        "pvesr disable 100-0",
        "/nodes/beta/",
        "qm start 100",
    )
    starts = (step for repair in report.repairs for step in repair.steps if step.command == "qm start 100")
    assert [step.node for step in starts] == ["beta"]


@pytest.mark.parametrize(
    ("keys", "has_replica"),
    [({"jobs": ""}, False), ({"disks": "scsi0: fast:vm-100-disk-0,replicate=0,size=8G\n"}, True)],
)
def test_a_guest_without_a_complete_replica_is_restored(keys, has_replica):
    report = after_destroyed_pool(200, **keys)
    repair = repair_of(report, "destroyed-storage")
    assert [fields["erased_guests"] for fields in fields_of(report, "destroyed")] == ["vm:100"]
    assert not any(command.startswith("mv ") for command in commands_of(report))
    assert any("replica on beta" in text for text in repair.cautions) is has_replica


def test_the_replica_of_an_erased_guest_is_protected_and_checked_before_a_backup_is_restored():
    report = example_case("restore-erased-guest", **{JOBS_FILE: JOB.replace("100", "200")})
    steps = [step.command or step.text for step in repair_of(report, "restore-erased-guest").steps]
    assert_in_order(
        steps, "--source all --vmid 200", "pvesr disable 200-0", "zfs list", "under a new ID", "enable the replication"
    )


def with_thin_pool_fault(message):
    start = task(3000, "qmstart", 100)
    failure = (start[1][0], start[1][1].replace(" OK", f" activating LV 'ssd/data' failed: {CHECK_FAILED}"))
    return analyzed(
        (2900, message), start[0], failure, *polls(f"activating LV 'ssd/data' failed: {CHECK_FAILED}", 2910, END)
    )


@pytest.mark.parametrize(
    "message",
    [f"lvm[620]: {CHECK_FAILED}", "kernel: device-mapper: thin: 252:5: switching pool to read-only mode"],
)
def test_the_metadata_of_a_thin_pool_is_saved_and_repaired_before_a_guest_starts(message):
    commands = commands_of(with_thin_pool_fault(message))
    assert_in_order(commands, "lv_active --select", "cp --backup", "cmp ", "lvconvert --repair ssd/data")
    assert_in_order(commands, "lvconvert --repair ssd/data", "start pvestatd", "qm start 100")


def test_intact_metadata_is_activated_without_a_repair():
    steps = repair_of(example_case("thin-pool-damaged"), "thin-pool-damaged").steps
    decision = steps[[step.command for step in steps].index("lvconvert --repair pve/data") - 1]
    assert decision.command.startswith("thin_check ")
    assert "skip to the step “Activate the pool and its volumes”" in decision.otherwise


def test_the_fixes_of_a_fault_without_a_repair_precede_the_start_of_its_guests(monkeypatch):
    monkeypatch.setattr(repairs, "FINDERS", ())
    report = with_thin_pool_fault(f"lvm[620]: {CHECK_FAILED}")
    steps = [f"{step.remedy.expect} {step.remedy.command}" for step in report.steps]
    assert_in_order(steps, "copy the guest disks", "save a copy of the pool", "qm start 100")
    assert "damaged metadata" in repair_of(report, "guest-down").goal


@pytest.mark.parametrize("procedure", ["newer-data-on-replica", "diverged-replica"])
def test_only_the_disks_and_their_snapshots_can_skip_the_rename(procedure):
    repair = repair_of(example_case(procedure), procedure)
    commands = [step.command or "" for step in repair.steps]
    decision = repair.steps[next(at for at, command in enumerate(commands) if "zfs rename" in command) - 1]
    enabling = repair.steps[commands.index("pvesr enable 100-0")]
    assert next(command for command in commands if not command.startswith("pvesr status")) == "pvesr disable 100-0"
    assert decision.decides
    assert decision.command.startswith("zfs list -t all -o name,written,guid ")
    assert [step for step in repair.steps if "skip to the step “Enable" in step.otherwise] == [decision]
    assert repair.steps[repair.steps.index(decision) - 1].command == "pvesr status --guest 100"
    assert f"skip to the step “{enabling.text.partition('.')[0]}”" in decision.otherwise
    assert IF_INTERRUPTED in repair.cautions


@pytest.mark.parametrize("prefix", ["", "old-"], ids=["after disabling the job", "after renaming the disks"])
def test_a_new_report_enables_the_job_that_an_interrupted_repair_left_disabled(prefix):
    dataset = f"rpool/data/{prefix}vm-100-disk-0"
    files = {
        JOBS_FILE: "local: 100-0\n\ttarget alpha\n\tsource beta\n\tdisable 1\n",
        "alpha/zfs-list.txt": f"NAME  USED  AVAIL  REFER  MOUNTPOINT\n{dataset}  1G  100G  1G  -\n",
    }
    example = RepairExample("interrupted", fires=True, base="recovered-onto-replica", files=files)
    repairs = case_of_example(example, shipped_pack()).repairs
    commands = [step.command or "" for repair in repairs if not repair.alternative_to for step in repair.steps]
    assert "pvesr enable 100-0" in commands
    assert any("zfs rename" in command for command in commands) is not bool(prefix)


def test_the_disks_of_a_read_only_thin_pool_are_copied_before_its_guests_are_stopped():
    report = analyzed((2900, "kernel: device-mapper: thin: 252:5: switching pool to read-only mode"))
    steps = [step.text for step in repair_of(report, "thin-pool-damaged").steps]
    assert_in_order(steps, "disks below the pool", "Copy each guest disk", "Stop the guests", "Deactivate the pool")
