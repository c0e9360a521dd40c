"""An error that falls silent is not thereby over, and a storage that returns does not repair what is on it."""

from pathlib import Path

import pytest
from support.bundles.pve import job, tree, vm
from support.bundles.storage_logs import (
    BOOT,
    CFG,
    END,
    NFS,
    NODE,
    OTHER_UUID,
    SAN,
    SMB,
    THIN,
    UUID,
    analyzed,
    epoch,
    graphs,
    has_advice,
    mount,
    periods,
    polls,
    pool_mode,
    procedures,
    rules,
    stamp,
    task,
    usage,
    writes,
)
from support.checks.case_facts import fields_of, listed_row
from support.shared_cases import shared_case

from pveforensics.model.outages import Capability

NOT_ONLINE = "storage 'nas' is not online"
OFFLINE = polls(NOT_ONLINE, 4400, 5000)
ROUNDS = polls("status update time (5.100 seconds)", 4401, END)


@pytest.mark.parametrize(
    ("storages", "error"),
    [
        (NFS, "got timeout"),
        (NFS, "mkdir /mnt/pve/nas/dump: Read-only file system at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389."),
        (NFS, "mkdir /mnt/pve/nas: File exists at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389."),
        (SMB, "tree connect failed: NT_STATUS_BAD_NETWORK_NAME"),
        (SMB + SMB.replace("nas", "second"), "session setup failed: NT_STATUS_ACCOUNT_LOCKED_OUT"),
        (SAN, "command '/usr/bin/iscsiadm --mode node --targetname iqn.a --login' failed: exit code 24"),
    ],
)
def test_a_poll_that_fails_with_another_error_has_not_passed(storages, error):
    report = analyzed(*OFFLINE, *ROUNDS, *polls(error, 5020, END), files={CFG: THIN + storages})
    assert report.summary.status != "recovered"
    assert has_advice(report)


@pytest.mark.parametrize(("first", "last"), [(5020, 5100), (4000, END)], ids=["passing", "older"])
def test_a_passing_or_older_error_does_not_hide_the_recovery(first, last):
    report = analyzed(*OFFLINE, *ROUNDS, *polls("got timeout", first, last), files={CFG: THIN + NFS})
    assert report.history.outages.unrecovered(Capability.parse("storage:nas@alpha")) is None
    assert "storage-commands-time-out" in rules(report)


@pytest.mark.parametrize(("measured", "status"), [("thin", "ongoing"), ("nas", "recovered")])
def test_samples_of_only_the_other_storages_disprove_a_recovery(measured, status):
    report = analyzed(*OFFLINE, *ROUNDS, files={CFG: THIN + NFS, **graphs(*usage(measured, 5020, END))})
    assert report.summary.status == status


@pytest.mark.parametrize(
    ("storage", "later"),
    [
        (NFS.replace("\texport", "\tdisable\n\texport"), ROUNDS),
        (NFS, [(5005, "systemd[1]: Stopped pvestatd.service - PVE Status Daemon.")]),
    ],
    ids=["disabled", "stopped poller"],
)
def test_a_storage_that_is_no_longer_polled_keeps_its_check(storage, later):
    report = analyzed(*OFFLINE, *later, files={CFG: THIN + storage})
    assert (report.summary.status, has_advice(report)) == ("unknown", True)


@pytest.mark.parametrize(("samples", "count"), [(usage("nas", 5010, 5070), 2), ([], 1)])
def test_a_storage_that_worked_for_a_minute_had_two_outages(samples, count):
    report = analyzed(*OFFLINE, *polls(NOT_ONLINE, 5080, END), files={CFG: THIN + NFS, **graphs(*samples)})
    assert len(periods(report, "storage:nas@alpha")) == count


@pytest.mark.parametrize(("device", "thread"), [("dm-7", "jbd2/dm-7-8"), ("dm-12", "jbd2/dm-12-8")])
def test_the_stall_below_a_container_lasts_beyond_its_last_report(device, thread):
    report = analyzed(
        *task(0, "vzstart", 201),
        mount(1, device),
        *task(10, "qmstart", 100),
        (1120, f"kernel: INFO: task {thread}:411 blocked for more than 120 seconds."),
        (1120, "kernel: Future hung task reports are suppressed, see sysctl kernel.hung_task_warnings"),
        (4100, BOOT),
        *task(4130, "qmstart", 100),
    )
    assert periods(report, "storage:thin@alpha") == [(1000, 4133)]
    assert {"ct:201", "vm:100"} <= set(fields_of(report, "slow")[0]["guests"].split())


@pytest.mark.parametrize(("reports", "is_only_a_bound"), [(10, True), (3, False)])
def test_the_last_report_that_the_kernel_allows_is_no_end_of_a_stall(reports, is_only_a_bound):
    seconds = range(120, 120 * reports + 1, 120)
    report = analyzed(*((at, f"kernel: INFO: task jbd2/sdq-8:4 blocked for more than {at} seconds.") for at in seconds))
    (stall,) = (finding for finding in report.findings if finding.rule == "slow-storage")
    assert stall.end.meaning.is_earliest is is_only_a_bound


FULL = pool_mode(1000, "out-of-data-space (queue IO)")


@pytest.mark.parametrize(
    ("error", "is_affected"),
    [
        ("JBD2: Detected IO errors while flushing file data on dm-7-8", True),
        ("EXT4-fs (dm-7): Delayed block allocation failed for inode 13 at logical offset 0 with error 28", True),
        ("routine message", False),
    ],
)
def test_a_lost_write_outweighs_the_write_counter(error, is_affected):
    lines = (*task(0, "vzstart", 201), mount(1, "dm-7"), FULL, (1100, f"kernel: {error}"), pool_mode(3000, "write"))
    report = analyzed(*lines, files=writes(201))
    assert ("ct:201" in fields_of(report, "offline")[0]["guests"]) is is_affected
    assert ("leftover-lost-writes" in procedures(report)) is is_affected


@pytest.mark.parametrize(
    ("end", "later", "files", "needs_check"),
    [
        (3000, (), {}, True),
        (3000, task(2000, "qmresume", 100), {}, True),
        (3000, task(3100, "qmresume", 100), {}, False),
        (3000, task(3100, "qmreset", 100), {}, False),
        (3000, (), writes(100), False),
        (1040, (), {}, False),
    ],
    ids=["untouched", "resumed too early", "resumed", "reset", "writing", "only queued"],
)
def test_a_guest_that_ran_through_failed_writes_needs_a_check(end, later, files, needs_check):
    report = analyzed(*task(0, "qmstart", 100), FULL, pool_mode(end, "write"), *later, files=files)
    goals = [repair.goal for repair in report.repairs if repair.procedure == "leftover-failed-writes"]
    assert any("100" in goal for goal in goals) is needs_check


def job_log(name, second, *steps):
    text = "".join(f"{stamp(second):%F %T} {name}: {step}\n" for step in ("start replication job", *steps))
    return {f"alpha/var/log/pve/replicate/{name}": text}


LOCK_TIMEOUT = "pvescheduler[95]: replication: cfs-lock 'file-replication_cfg' error: got lock request timeout"


@pytest.mark.parametrize(
    ("logs", "locked_until", "has_recovered"),
    [
        (job_log("100-0", 900), 0, False),
        (job_log("101-0", 400), 0, False),
        ({}, END, False),
        ({}, 1500, True),
        (job_log("101-0", END - 5), 0, True),
    ],
    ids=["hung retry", "long transfer", "no lock", "lock returns", "later transfer"],
)
def test_a_retry_that_did_not_run_has_not_succeeded(logs, locked_until, has_recovered):
    error = (
        "pvescheduler[95]: 100-0: got unexpected replication job error - command 'zfs snapshot a' failed: got timeout"
    )
    timeouts = [(second, LOCK_TIMEOUT) for second in range(360, locked_until, 60)]
    files = tree(vm(scsi0="local-zfs:vm-100-disk-0"), jobs=job()) | logs
    report = analyzed((0, error), (300, error), *timeouts, files=files)
    assert ("recovered" in fields_of(report, "failed")[0]) is has_recovered
    assert has_recovered or has_advice(report)


RELEASED = "dmeventd[47]: No longer monitoring thin pool ssd-data-tpool."
NEEDS_CHECK = "kernel: device-mapper: thin: 252:5: unable to switch pool to write mode until repaired."


@pytest.mark.parametrize(
    ("lines", "has_recovered"),
    [
        ([(2500, RELEASED)], True),
        ([(2990, BOOT)], True),
        ([(3000, RELEASED)], False),
        ([(2500, RELEASED), (2999, NEEDS_CHECK)], False),
        ([(2990, BOOT), pool_mode(3005, "read-only")], False),
    ],
    ids=["repair", "boot", "refresh", "unrepaired", "fails again"],
)
def test_a_read_only_pool_recovers_with_an_activation_without_errors(lines, has_recovered):
    report = analyzed(pool_mode(1000, "read-only"), *lines, (3000, "lvm[47]: Monitoring thin pool ssd-data-tpool."))
    (outage,) = report.history.outages.observed[Capability.parse("io:thin@alpha")]
    assert (outage.worked_again is not None) is has_recovered


@pytest.mark.parametrize(
    ("error", "between", "needs_check"),
    [
        ("Metadata corruption detected at xfs_dinode_verify+0xa0/0x6d0", BOOT, True),
        ("Corruption detected. Unmount and run xfs_repair", "kernel: XFS (md0): Unmounting Filesystem", True),
        ("log I/O error -5", BOOT, False),
    ],
)
def test_a_mount_does_not_repair_xfs(error, between, needs_check):
    steps = (f"Mounting V5 Filesystem {UUID}", "Ending clean mount")
    mounts = [(second, f"kernel: XFS (md0): {step}") for second in (0, 3000) for step in steps]
    errors = [(1000, f"kernel: XFS (md0): {text}") for text in (error, "Filesystem has been shut down")]
    assert ("leftover-xfs-corruption" in procedures(analyzed(*mounts, *errors, (2990, between)))) is needs_check


READ_ONLY = (1000, "kernel: EXT4-fs (rbd0): Remounting filesystem read-only")
UNMOUNT = (2000, f"kernel: EXT4-fs (rbd0): unmounting filesystem {UUID}.")


@pytest.mark.parametrize(
    ("lines", "has_recovered"),
    [([], False), ([*task(20, "vzstart", 200), mount(21, "rbd1"), UNMOUNT], False), ([UNMOUNT], True)],
    ids=["still mounted", "known clone", "new name"],
)
def test_the_mount_of_a_clone_is_no_recovery(lines, has_recovered):
    report = analyzed(*task(0, "vzstart", 201), mount(1, "rbd0"), READ_ONLY, *lines, mount(3000, "rbd1"))
    assert (fields_of(report, "damaged")[0]["closed_by"] == "back") is has_recovered


@pytest.mark.parametrize(("uuids", "warns"), [(("", ""), True), ((UUID, OTHER_UUID), True), (("", ""), False)])
def test_each_volume_that_may_have_errors_is_checked(uuids, warns):
    warning = [(3001, "kernel: EXT4-fs (rbd0): warning: mounting fs with errors, running e2fsck is recommended")]
    starts = [
        line
        for at in (0, 3000)
        for line in (*task(at, "vzstart", 200), mount(at + 1, "rbd0", uuids[0]), mount(at + 2, "rbd1", uuids[1]))
    ]
    report = analyzed(READ_ONLY, *warning * warns, *starts)
    steps = " ".join(step.text for repair in report.repairs for step in repair.steps)
    assert [f"--device {key}" in steps for key in ("rootfs", "mp1")] == [warns, warns]


def test_a_share_that_first_failed_a_task_is_back_once_it_reports_its_usage():
    episode = Path(__file__).parents[2] / "drills/episodes/customers-4/50-nas-boots-after-node"
    case = shared_case(episode / "cluster.tgz")
    assert "Storage nas " in listed_row(case, "was available again").text
    assert "share-unavailable" not in procedures(case)


@pytest.mark.parametrize(("measured", "status"), [(END - 10, "recovered"), (END - 40, "ongoing")])
def test_only_a_usage_after_the_last_error_ends_an_outage_just_before_the_collection(measured, status):
    files = {CFG: NFS, "alpha/etc/pve/.rrd": f"pve-storage-9.0/alpha/nas:{epoch(measured)}:4000000:1000000\n"}
    assert analyzed(*polls(NOT_ONLINE, 5000, END - 20), files=files).summary.status == status


@pytest.mark.parametrize(("started", "end"), [(1110, 1113), (1400, 1100)], ids=["prompt", "late"])
def test_a_late_start_from_a_share_shows_that_it_is_back_but_not_since_when(started, end):
    files = {CFG: NFS, f"{NODE}/qemu-server/100.conf": "memory: 512\nscsi0: nas:100/vm-100-disk-0.raw,size=8G\n"}
    report = analyzed(*polls(NOT_ONLINE, 1000, 1100), *task(started, "qmstart", 100), files=files)
    assert (periods(report, "storage:nas@alpha"), report.summary.status) == ([(1000, end)], "recovered")
