"""A failure of a disk, a file system, a pool or memory is followed to its guests and to its end."""

import pytest
from support.checks.case_facts import fields_of, rules_of, time_of_day, what_happened
from support.checks.invariants import find_contradictions
from support.shared_cases import recording_case


def incident_with(case, rule):
    found = [incident for incident in case.incidents if rule in rules_of(case, incident.findings)]
    assert len(found) == 1
    return next(summary for summary in case.summary.incidents if summary.incident == found[0].id)


def periods_of(case, incident):
    rows = (row for row in case.outages if row.incident == incident.incident)
    return {(row.subject, row.effect, time_of_day(row.start), time_of_day(row.end)) for row in rows}


def procedures_of(case, incident):
    return {repair.procedure for repair in case.repairs if repair.incident == incident.incident}


REPAIRED = {
    "thin-pool-full": (
        "filesystem-damaged",
        {("storage:local-lvm@pve", "failing", "21:35:28", "23:54:30"), ("ct:200", "hung", "21:35:28", "23:56:07")},
        {"leftover-file-system-errors", "leftover-low-space"},
    ),
    "thin-pool-not-activated": (
        "thin-pool-damaged",
        {("storage:local-lvm@pve", "down", "21:21:04", "23:50:33")},
        set(),
    ),
    "disk-io-errors": (
        "guest-start-failed",
        {("storage:hdd@pve", "failing", "21:15:39", "22:48:16"), ("vm:102", "hung", "21:15:39", "22:26:42")},
        set(),
    ),
    "root-full-of-backups": (
        "cfs-lock-timeout",
        {
            ("storage:local@pve", "failing", "21:30:59", "22:56:29"),
            ("service:pve-cluster@pve", "failing", "21:40:04", "22:57:07"),
            ("backup:ct:201", "failing", "22:00:00", "22:58:25"),
        },
        {"leftover-low-space"},
    ),
    "nfs-hang-in-backup": (
        "backup-task-aborted",
        {("backup:ct:201", "hung", "01:30:01", "03:53:17"), ("backup:ct:201", "failing", "03:53:17", "04:16:12")},
        set(),
    ),
    "oom-in-container": ("guest-out-of-memory", {("ct:201", "failing", "21:00:36", "22:10:16")}, set()),
}
"""For each recording, a rule of its incident, some of its rows, and all that is left to do."""


@pytest.mark.parametrize("name", REPAIRED)
def test_a_repaired_outage_is_one_incident_with_its_periods_and_leftovers(name):
    rule, periods, leftovers = REPAIRED[name]
    case = recording_case(name)
    incident = incident_with(case, rule)
    assert incident.status == "recovered"
    assert periods <= periods_of(case, incident)
    assert procedures_of(case, incident) == leftovers
    assert find_contradictions(case) == []


def test_numbered_devices_are_the_volumes_of_their_containers():
    volumes = {fields["dev"]: fields["volume"] for fields in fields_of(recording_case("thin-pool-full"), "damaged")}
    assert volumes == {"dm-8": "local-lvm:vm-200-disk-0", "dm-9": "local-lvm:vm-201-disk-0"}


def test_a_guest_that_kept_writing_to_a_full_pool_is_not_affected():
    assert {row.guest for row in recording_case("thin-pool-full").impact} == {"ct:200", "ct:201", "vm:101"}


@pytest.mark.parametrize(
    ("name", "rule", "facts"),
    [
        ("thin-pool-full", "thin-pool-full", ["1 GiB for guest disks", "VM 101 wrote", "begun to warn"]),
        ("nic-renamed", "bridge-without-port", ["renamed to enp2s0np0", "kernel 7.2.12-2-pve"]),
        ("oom-in-container", "guest-out-of-memory", ["was 256 MiB", "raised to 512 MiB"]),
        ("root-full-of-backups", "cfs-lock-timeout", ["system disk", "/mnt/usb", "pmxcfs"]),
    ],
)
def test_the_story_goes_one_level_below_the_failure(name, rule, facts):
    case = recording_case(name)
    story = what_happened(case, incident_with(case, rule))
    assert [fact for fact in facts if fact not in story] == []


def test_a_pause_may_have_begun_when_the_kernel_reported_the_full_pool():
    assert {time_of_day(row.start) for row in recording_case("thin-pool-full").impact} == {"21:35:28"}


def test_the_stop_of_a_hung_backup_is_a_step_although_the_task_logs_nothing():
    incident = incident_with(recording_case("nfs-hang-in-backup"), "backup-task-aborted")
    assert "CT 201" in what_happened(recording_case("nfs-hang-in-backup"), incident)
    assert time_of_day(incident.response[0].at) == "03:52:25"


def test_each_time_that_ceph_blocked_io_has_its_row():
    case = recording_case("ceph-full-after-outage")
    rows = (row for row in case.outages if row.subject == "storage:vmpool@px1")
    periods = [(time_of_day(row.start), time_of_day(row.end)) for row in rows]
    assert periods == [("08:49:29", "08:53:20"), ("08:54:17", None)]


def test_only_the_file_system_check_is_marked_as_a_risky_repair_that_was_never_tried():
    (repair,) = (repair for repair in recording_case("thin-pool-full").repairs if repair.untested)
    assert any("pct fsck" in step.text for step in repair.steps)
