"""An earlier action or a second failure belongs to an incident only through an object that both name."""

import pytest
from support.bundles import storage_logs
from support.bundles.pve import case, job, tree
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import GUEST, START, RepairLog
from support.checks.case_facts import (
    cause_rule,
    fields_of,
    leading_impact,
    listed_rows,
    main_failure,
    time_of_day,
)
from support.shared_cases import recording_case

CONFIGURATION = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
COLLECTED = "2026-03-14T03:40:00+0000"
ZFS = "zfspool: tank\n\tpool tank\n\tcontent rootdir\n\nzfspool: fast\n\tpool fast\n\tcontent rootdir\n\n"


def triggers(report):
    return [round(change.at.seconds_since(START)) for change in report.history.changes if change.role == "cause"]


def incident_of(report, rule):
    (finding,) = (finding.id for finding in report.findings if finding.rule == rule)
    return next(incident.id for incident in report.incidents if finding in incident.findings)


def failed_removal_of_snapshot(command, second=300):
    """Return a case in which VM 100 gets the snapshot `weekly` at second 100, and its removal fails at 400."""
    log = RepairLog()
    log.task(100, "qmsnapshot", 100)
    log.sudo(second, command)
    log.task(400, "qmdelsnapshot", 100, status="could not find any snapshots to destroy; check snapshot names.")
    files = {
        CONFIGURATION: f"{GUEST}lock: snapshot-delete\n\n[weekly]\n{GUEST}snapstate: delete\n",
        "alpha/var/log/pve/tasks/active": "UPID:alpha:00000100:00000200:69B4C120:aptupdate::root@pam: 1 69B4C121 OK\n",
    }
    return case(log.files() | files)


@pytest.mark.parametrize(
    ("command", "second", "is_trigger"),
    [
        ("zfs destroy tank/vm-100-disk-0@weekly", 300, True),
        ("zfs rename tank/vm-100-disk-1@weekly tank/vm-100-disk-1@keep", 300, True),
        ("lvremove -y pve/snap_vm-100-disk-0_weekly", 300, True),
        ("zfs destroy tank/vm-100-disk-0@daily", 300, False),
        ("zfs destroy tank/vm-101-disk-0@weekly", 300, False),
        ("zfs destroy tank/vm-100-disk-0@weekly", 50, False),
        ("zfs destroy tank/vm-100-disk-0@weekly", 400, False),
    ],
)
def test_taking_away_the_snapshot_that_a_task_then_misses_is_the_trigger(command, second, is_trigger):
    assert triggers(failed_removal_of_snapshot(command, second)) == ([second] if is_trigger else [])


@pytest.mark.parametrize(
    ("commands", "jobs", "count"),
    [
        (["pvesr delete 100-0"], None, 1),
        (["pvesr delete 100-0", "pvesr delete 100-1 --force"], None, 2),
        (["pvesr delete 100-0", "pvesr delete 100-0 --force"], None, 1),
        (["pvesr delete 101-0"], None, 0),
        (["pvesr delete 100-0"], job("gamma", 1), 0),
    ],
)
def test_the_removal_of_the_last_replication_job_explains_a_missing_disk(commands, jobs, count):
    log = RepairLog()
    for position, command in enumerate(commands):
        log.sudo(100 + position, command)
    log.say(400, "pve-ha-crm[600]: service 'vm:100': state changed from 'fence' to 'recovery'")
    log.say(400, "pve-ha-crm[600]: recover service 'vm:100' from fenced node 'beta' to node 'alpha'")
    log.task(410, "qmstart", 100, "root@pam", "volume 'local-zfs:vm-100-disk-0' does not exist", "pve-ha-lrm")
    files = tree(f"{GUEST}scsi0: local-zfs:vm-100-disk-0\n", jobs=jobs)
    rows = listed_rows(case(log.files() | files), "VM 100 without a replication job")
    assert len(rows) == bool(count)
    assert sum(row.count for row in rows) >= count


@pytest.mark.parametrize(
    ("volume", "option", "is_shared"),
    [
        ("tank:subvol-201-disk-0", "rootfs", True),
        ("tank:subvol-201-disk-1", "mp0", True),
        ("fast:subvol-201-disk-1", "mp0", False),
        ("tank:vm-201-disk-1", "mp0", False),
    ],
)
def test_a_full_subvolume_belongs_to_its_full_storage(volume, option, is_shared):
    disks = {"rootfs": "tank:subvol-201-disk-0"} | {option: volume}
    row = {"vmid": 201, "option": option, "mount": "/", "state": "present", "size": 10**9, "used": 10**9}
    row |= {"available": 0, "inodes": 9000, "free_inodes": 900}
    status = "Name Type Status Total Used Available %\ntank zfspool active 40960 40960 0 100.00%\n"
    files = {
        storage_logs.CFG: ZFS + storage_logs.THIN,
        f"{storage_logs.NODE}/lxc/201.conf": "".join(f"{key}: {name},size=8G\n" for key, name in disks.items()),
        "alpha/commands/container-space.txt": query_output("alpha", "container_space", [row], COLLECTED),
        "alpha/commands/pvesm-status.txt": f"### [alpha] pvesm status ###\n# began {COLLECTED}, limit 20 s\n{status}",
    }
    report = storage_logs.analyzed(files=files)
    assert (incident_of(report, "container-volume-full") == incident_of(report, "share-full")) is is_shared
    assert ("container-out-of-space" in storage_logs.procedures(report)) is not is_shared


def test_a_full_pool_has_the_jobs_and_the_container_that_ran_out_of_space():
    report = recording_case("zfs-pool-fills")
    incident = next(each for each in report.incidents if each.id == report.summary.incident)
    rules = {finding.rule for finding in report.findings if finding.id in incident.findings}
    assert rules == {"share-full", "guest-paused-on-io-error", "container-volume-full", "target-full"}
    assert cause_rule(report) == "share-full"


def test_a_guest_that_stopped_on_a_node_without_quorum_is_part_of_that_outage():
    assert "vm:404" in leading_impact(recording_case("two-peers-lose-power"))


@pytest.mark.parametrize(("second", "count"), [(500, 1), (1500, 2)])
def test_a_guest_that_stops_after_quorum_has_returned_has_its_own_incident(second, count):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.say(400, "pmxcfs[500]: [status] notice: node lost quorum")
    log.say(700, "pmxcfs[500]: [status] notice: node has quorum")
    log.say(second, "systemd[1]: 100.scope: Deactivated successfully.")
    log.task(second + 400, "qmstart", 100)
    report = log.analyze()
    assert len({incident_of(report, "lost-quorum"), incident_of(report, "guest-process-ended")}) == count


@pytest.mark.parametrize(
    ("line", "key"),
    [
        ("unused0: nas:100/vm-100-disk-1.raw", "unused0"),
        ("unused2: nas:100/vm-100-disk-1.raw", "unused2"),
        ("unused0: local:100/vm-100-disk-1.raw", None),
        ("scsi1: nas:100/vm-100-disk-1.raw", None),
    ],
)
def test_a_disk_that_a_start_lacked_can_end_up_detached(line, key):
    log = RepairLog()
    log.task(200, "qmstart", 100, status="volume 'nas:100/vm-100-disk-1.raw' does not exist")
    log.task(900, "qmstart", 100)
    report = case(log.files() | {CONFIGURATION: f"{GUEST}{line}\n"})
    assert main_failure(report).facts[0].first.fields.get("detached_as") == key


@pytest.mark.parametrize(
    ("warnings", "clean_s"),
    [((True, False), 4000), ((True, True), None), ((False, True), None), ((False, False), None)],
)
def test_a_mount_without_the_earlier_warning_shows_a_repair(warnings, clean_s):
    lines = [storage_logs.mount(0, "sdb"), (2000, "kernel: EXT4-fs (sdb): Remounting filesystem read-only")]
    for second, warns in zip((3000, 4000), warnings, strict=True):
        lines.append((second - 100, f"kernel: EXT4-fs (sdb): unmounting filesystem {storage_logs.UUID}."))
        lines += [
            (second, "kernel: EXT4-fs (sdb): warning: mounting fs with errors, running e2fsck is recommended")
        ] * warns
        lines.append(storage_logs.mount(second, "sdb"))
    first, *_ = fields_of(storage_logs.analyzed(*lines), "damaged")
    assert first.get("clean_at") == (clean_s and START.plus(clean_s).utc_words())


def test_a_mere_candidate_for_a_known_problem_is_not_listed_under_an_all_clear():
    facts = recording_case("deployment-loses-page").summary.facts
    assert "changes" not in [fact.topic for fact in facts]


def test_a_guest_that_was_left_stopped_after_a_planned_shutdown_is_mentioned():
    *_, last = (row for row in listed_rows(recording_case("scripted-guests")) if "vm:101" in row.guests)
    assert (time_of_day(last.at), last.text) == ("10:58:29", "A hook script shut down VM 101.")
