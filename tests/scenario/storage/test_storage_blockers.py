"""Which storage failed, where that came from, whom it blocked, and whether it is over."""

from pathlib import Path

import pytest
from support.bundles.repair_logs import START
from support.bundles.task_logs import CONTAINER_FILE, TaskLog, downtimes_of
from support.checks.case_facts import fields_of, found_status, headline_rules, leading_impact, sequence_of
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes"
STORAGE_FILE = "alpha/etc/pve/storage.cfg"
POOL = "zfspool: tank\n\tpool tank\n\tcontent images,rootdir\n"
DIRECTORY = "dir: {0}\n\tpath /mnt/{0}\n\tcontent images\n\tis_mountpoint yes\n\n"
NO_POOL = "could not activate storage 'tank', zfs error: cannot import 'tank': no such pool available"
SUBVOLUME = "systemd[1]: {}-subvol\\x2d{}\\x2ddisk\\x2d0.mount: Deactivated successfully."
QMP_TIMEOUT = "pvestatd[900]: VM 100 qmp command failed - VM 100 qmp command 'query-blockstats' failed - got timeout"


def node_with(storages, name):
    log = TaskLog()
    log.guest += f"scsi0: {name}:vm-100-disk-0,size=8G\n"
    log.others[STORAGE_FILE] = storages
    log.run(20, 22, "qmstart", 100)
    for second in range(60, 3000, 240):
        log.say(second, "CRON[2201]: (root) CMD (true)")
    log.say(30, "kernel: vmbr0: port 2(tap100i0) entered forwarding state")
    return log


def findings_of(case, rule):
    return [finding for finding in case.findings if finding.rule == rule]


def suspended_pool():
    log = node_with(POOL, "tank")
    log.say(600, "kernel: ata5: SATA link down (SStatus 0 SControl 300)")
    log.say(600, "kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.")
    return log


def hang(log, second, thread="txg_sync"):
    log.say(second, f"kernel: INFO: task {thread}:871 blocked for more than 122 seconds.")


@pytest.mark.parametrize(("hangs", "last_sign"), [((), 800), ((730, 853, 976), 976), ((730, 2000), 800)])
def test_the_return_of_a_disk_leaves_a_suspended_pool_unconfirmed_with_its_repair(hangs, last_sign):
    log = suspended_pool()
    log.say(800, "kernel: ata5: SATA link up 6.0 Gbps (SStatus 133 SControl 300)")
    for second in hangs:
        hang(log, second)
    case = log.analyze()
    [suspension] = findings_of(case, "pool-suspended")
    assert (suspension.end.seconds_since(START), suspension.id in case.at_end.ongoing) == (last_sign, False)
    [incident] = [each for each in case.summary.incidents if each.kind == "pool-suspended"]
    assert incident.status == "unknown"
    [repair] = case.repairs
    assert [step.role for step in repair.steps] == ["check", "check", "check", "change", "check", "verify", "verify"]
    assert any("reboot" in remedy.text for remedy in suspension.remedies if remedy.step == "hold")


@pytest.mark.parametrize(("back", "named"), [((5, 6), "ata5 and ata6"), ((5, 2), "ata5")])
def test_the_sequence_names_every_lost_link_that_returned(back, named):
    log = suspended_pool()
    log.say(600, "kernel: ata6: SATA link down (SStatus 0 SControl 300)")
    for port in back:
        log.say(800, f"kernel: ata{port}: SATA link up 6.0 Gbps (SStatus 133 SControl 300)")
    assert any(f"regained the SATA link on {named}." in row.text for row in sequence_of(log.analyze()).rows)


@pytest.mark.parametrize(("smart", "is_cable_suspected"), [("sdc", False), ("sdd", True)])
def test_a_disk_with_bad_sectors_has_one_step_to_replace_it(smart, is_cable_suspected):
    log = node_with(POOL, "tank")
    log.say(600, "kernel: critical medium error, dev sdc, sector 800 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2")
    log.say(1500, f"smartd[693]: Device: /dev/{smart} [SAT], 24 Currently unreadable (pending) sectors")
    steps = [step.remedy.text for step in log.analyze().steps if "then replace the disk" in step.remedy.text]
    assert len(steps) == (2 if is_cable_suspected else 1)
    assert any("cable" in step for step in steps) == is_cable_suspected


@pytest.mark.parametrize("sign", ["no disk returns", "another port", "link reset", "tasks still hang", "zpool status"])
def test_a_pool_stays_suspended_while_something_shows_it(sign):
    log = suspended_pool()
    if sign == "another port":
        log.say(800, "kernel: ata2: SATA link up 6.0 Gbps (SStatus 133 SControl 300)")
    elif sign == "link reset":
        log.say(605, "kernel: ata5: SATA link up 6.0 Gbps (SStatus 133 SControl 300)")
    elif sign != "no disk returns":
        log.say(800, "kernel: sd 4:0:0:0: [sdd] Attached SCSI disk")
    if sign == "tasks still hang":
        hang(log, 2900)
    if sign == "zpool status":
        log.others["alpha/zpool-status.txt"] = (
            "  pool: tank\n state: SUSPENDED\nconfig:\n\n\tNAME STATE\n\ttank UNAVAIL\n"
        )
    assert log.analyze().summary.status == "ongoing"


def maintenance(*, is_start_tried, container_back=1020):
    log = node_with(POOL, "tank")
    log.others[CONTAINER_FILE] += "rootfs: tank:subvol-200-disk-0,size=8G\n"
    log.run(25, 27, "vzstart", 200)
    log.run(600, 602, "qmshutdown", 100)
    log.run(605, 607, "vzshutdown", 200)
    log.say(620, SUBVOLUME.format("tank", 200))
    log.say(620, "systemd[1]: tank.mount: Deactivated successfully.")
    for second in range(630, 1000, 10):
        log.say(second, f"pvestatd[900]: {NO_POOL}")
    if is_start_tried:
        log.run(700, 701, "qmstart", 100, NO_POOL)
    log.run(1010, 1012, "qmstart", 100)
    log.run(container_back, container_back + 2, "vzstart", 200)
    return log


def unplanned_guests(case):
    return {row.subject for row in case.downtimes if not row.planned}


@pytest.mark.parametrize(
    ("is_start_tried", "container_back", "waiting"),
    [(True, 1020, {"vm:100", "ct:200"}), (True, 2800, {"vm:100"}), (False, 1020, set())],
    ids=["started with the storage", "started much later", "maintenance as planned"],
)
def test_a_stopped_guest_waits_for_its_storage_once_a_start_has_failed(is_start_tried, container_back, waiting):
    case = maintenance(is_start_tried=is_start_tried, container_back=container_back).analyze()
    assert unplanned_guests(case) == waiting


@pytest.mark.parametrize(
    ("pool", "vmid", "name"), [("tank\\x2dssd", 200, "tank-ssd"), ("other", 201, None), ("spare", 200, None)]
)
def test_only_its_own_subvolume_shows_the_new_name_of_a_pool(pool, vmid, name):
    log = maintenance(is_start_tried=True)
    log.others[STORAGE_FILE] += f"\n{POOL.replace('tank', 'spare')}"
    log.say(995, SUBVOLUME.format(pool, vmid))
    [outage] = fields_of(log.analyze(), "offline")
    assert (outage["unmounted"], outage.get("imported_as")) == ("yes", name)


@pytest.mark.parametrize(
    ("mounts", "is_vm_silent", "storage"),
    [(["ssd"], True, "ssd"), (["ssd"], False, ""), (["ssd", "usb"], True, "")],
    ids=["its VM is silent", "its VM answers", "another disk can be meant"],
)
def test_a_blocked_journal_dates_a_stall_and_names_a_storage_only_with_a_second_sign(mounts, is_vm_silent, storage):
    log = node_with("".join(map(DIRECTORY.format, mounts)), "ssd")
    hang(log, 2950, "jbd2/sdb1-8")
    if is_vm_silent:
        log.say(2900, QMP_TIMEOUT)
    case = log.analyze()
    [stall] = findings_of(case, "slow-storage")
    assert stall.start.seconds_since(START) == 2950 - 122
    assert [(fields["ids"], fields["devices"]) for fields in fields_of(case, "slow")] == [(storage, "sdb1")]
    assert set(leading_impact(case)) == ({"vm:100"} if storage else set())


@pytest.mark.parametrize(
    "other_reason", [QMP_TIMEOUT.replace("100", "101"), "pvescheduler[950]: INFO: Starting Backup of VM 100 (qemu)"]
)
def test_a_silent_vm_names_no_storage_if_it_can_wait_for_another(other_reason):
    log = node_with(DIRECTORY.format("ssd"), "ssd")
    log.say(2890, other_reason)
    log.say(2900, QMP_TIMEOUT)
    hang(log, 2950, "jbd2/sdb1-8")
    assert [fields["ids"] for fields in fields_of(log.analyze(), "slow")] == [""]


def test_a_poll_names_no_storage_if_two_disks_broke_together():
    log = node_with(DIRECTORY.format("ssd"), "ssd")
    for device in ("sdb1", "sdc1"):
        log.say(600, f"kernel: EXT4-fs ({device}): Remounting filesystem read-only")
    error = "mkdir /mnt/ssd/images: Input/output error at /usr/share/perl5/PVE/Storage/Plugin.pm line 1919."
    log.say(608, f"pvestatd[900]: {error}")
    assert {damage.storages for damage in findings_of(log.analyze(), "filesystem-damaged")} == {()}


@pytest.mark.parametrize(("failures", "is_blamed"), [((2000,), True), ((100, 2000), False), ((100,), False)])
def test_only_a_new_failure_of_a_controller_explains_a_missing_pool(failures, is_blamed):
    log = node_with(POOL, "tank")
    for second in failures:
        log.say(second, "kernel: mpt3sas_cm0: failure at drivers/scsi/mpt3sas/mpt3sas_scsih.c:12348/_scsih_probe()!")
    log.say(2020, f"pvestatd[900]: {NO_POOL}")
    [missing] = findings_of(log.analyze(), "pool-missing")
    assert bool(missing.headline.because) is is_blamed


def lost_share():
    log = node_with("nfs: nas\n\tserver 192.0.2.9\n\texport /vms\n\tpath /mnt/pve/nas\n\tcontent images\n", "nas")
    log.say(600, "kernel: nfs: server 192.0.2.9 not responding, still trying")
    return log


@pytest.mark.parametrize("is_back", [False, True])
def test_a_vm_is_not_to_be_stopped_while_its_storage_is_out(is_back):
    log = lost_share()
    if is_back:
        log.say(900, "kernel: nfs: server 192.0.2.9 OK")
    for second in range(620, 3000, 20):
        log.say(second, QMP_TIMEOUT)
    [hung] = findings_of(log.analyze(), "guest-not-answering")
    assert any(remedy.step == "press" for remedy in hung.remedies) is is_back


@pytest.mark.parametrize(("stopped", "is_repair"), [(1300, True), (2500, False)])
def test_a_restart_soon_after_the_loss_of_a_disk_is_part_of_the_repair(stopped, is_repair):
    log = lost_share()
    log.say(900, "kernel: nfs: server 192.0.2.9 OK")
    log.run(stopped, stopped + 2, "qmstop", 100)
    log.run(stopped + 20, stopped + 22, "qmstart", 100)
    assert any(row.planned for row in log.analyze().downtimes) is not is_repair


def test_a_reconnected_disk_keeps_a_warning_that_smartd_logs_only_once():
    log = node_with(POOL, "tank")
    for second in (100, 160, 220):
        log.say(
            second, f"smartd[778]: Device: /dev/sdc [SAT], ATA error count increased from {second} to {second + 60}"
        )
    log.say(
        510,
        "kernel: sd 2:0:0:0: [sdc] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK",
    )
    log.say(515, "kernel: sd 2:0:0:0: [sdc] Attached SCSI disk")
    [warning] = findings_of(log.analyze(), "disk-unhealthy")
    assert warning.end is None


@pytest.mark.parametrize(("second", "storages"), [(608, ("ssd",)), (2000, ())])
def test_the_next_poll_shows_which_storage_a_broken_file_system_holds(second, storages):
    log = node_with(DIRECTORY.format("ssd"), "ssd")
    log.say(600, "kernel: EXT4-fs (sdb1): Remounting filesystem read-only")
    error = "mkdir /mnt/ssd/images: Input/output error at /usr/share/perl5/PVE/Storage/Plugin.pm line 1919."
    log.say(second, f"pvestatd[900]: {error}")
    [damage] = findings_of(log.analyze(), "filesystem-damaged")
    assert damage.storages == storages


@pytest.mark.parametrize("is_same_disk", [False, True])
def test_a_swapped_disk_ends_the_warnings_of_smartd_unless_they_go_on(is_same_disk):
    log = node_with(POOL, "tank")
    for second in range(100, 2900 if is_same_disk else 500, 60):
        log.say(second, "smartd[778]: Device: /dev/sdc [SAT], 16 Currently unreadable (pending) sectors")
    log.say(
        510,
        "kernel: sd 2:0:0:0: [sdc] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK",
    )
    log.say(515, "kernel: sd 2:0:0:0: [sdc] Attached SCSI disk")
    case = log.analyze()
    [warning] = findings_of(case, "disk-unhealthy")
    assert (warning.id in case.at_end.ongoing) is is_same_disk


def test_a_share_without_disks_is_not_blamed_for_a_stop_at_that_time():
    log = node_with(f"{POOL}\ncifs: archive\n\tserver 192.0.2.9\n\tshare backups\n\tcontent backup\n", "tank")
    log.run(600, 602, "qmshutdown", 100)
    for second in range(700, 820, 10):
        log.say(second, "pvestatd[900]: storage 'archive' is not online")
    log.run(900, 902, "qmstart", 100)
    case = log.analyze()
    assert ([is_planned for *_, is_planned in downtimes_of(case)], case.repairs) == ([True], ())


def test_a_vm_that_is_woken_twice_a_day_had_no_outage():
    log = node_with(POOL, "tank")
    for second in (300, 2700, 2701):
        log.run(second, second + 1, "qmresume", 100)
    case = log.analyze()
    assert (found_status(case), headline_rules(case), case.repairs) == ("no_failure", set(), ())


@pytest.mark.parametrize(
    ("name", "guests", "status", "facts"),
    [
        ("3/17-pool-renamed", {"vm:101", "ct:121"}, "recovered", {"pool": "tank", "imported_as": "tank-ssd"}),
        ("4/16-bulk-copy-starves-vm", {"vm:102"}, "ongoing", {"ids": "datadisk", "devices": "sdb1"}),
        ("4/42-pool-suspended", {"vm:101"}, "unknown", {"how": "suspended", "closed_by": "last_message"}),
    ],
)
def test_a_recorded_failure_has_its_storage_guests_and_status(name, guests, status, facts):
    case = shared_case(EPISODES / f"customers-{name}" / "cluster.tgz")
    assert (set(leading_impact(case)), case.summary.status) == (guests, status)
    assert any(facts.items() <= state.fields.items() for state in case.history.intervals)
