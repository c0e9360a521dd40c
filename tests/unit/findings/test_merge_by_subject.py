"""Failures of different things stay apart, and the repeated failures of one thing are one finding."""

import pytest
from support.bundles.pve import case, findings_of

DENIED = "pvescheduler[900]: could not activate storage 'pbs': pbs: error fetching datastores - 401 Unauthorized"


def syslog(*lines):
    return {"alpha/var/log/syslog": "".join(f"2026-03-14T{time}+00:00 alpha {text}\n" for time, text in lines)}


def start_limit(time, unit):
    messages = ("Start request repeated too quickly.", "Failed with result 'start-limit-hit'.")
    return [(time, f"systemd[1]: {unit}.service: {message}") for message in messages]


@pytest.mark.parametrize("second_time", ["02:00:00", "02:01:00"])
def test_a_second_failed_unit_has_its_own_finding(second_time):
    files = syslog(*start_limit("02:00:00", "ceph-osd@1"), *start_limit(second_time, "ceph-osd@2"))
    subjects = {finding.subject for finding in findings_of("daemon-start-limit", files)}
    assert subjects == {"service:ceph-osd@1@alpha", "service:ceph-osd@2@alpha"}
    result = case(files)
    ids = {finding.id for finding in result.findings if finding.subject in subjects}
    assert any(ids <= set(incident.findings) for incident in result.incidents)


@pytest.mark.parametrize(
    ("between", "count"), [(DENIED, 1), ("pvescheduler[900]: INFO: Finished Backup of VM 100 (00:00:09)", 2)]
)
def test_the_failed_runs_of_a_job_are_one_failure_until_one_succeeds(between, count):
    files = syslog(("02:00:00", DENIED), ("03:00:00", between), ("04:00:00", DENIED))
    assert len(findings_of("storage-refuses-login", files)) == count


def test_every_guest_whose_backup_timed_out_is_named():
    error = "vzdump[900]: ERROR: Backup of VM {} failed - pbs: error fetching datastores - 500 read timeout"
    files = syslog(("02:00:00", error.format(100)), ("02:00:09", error.format(101)))
    (finding,) = findings_of("guest-backup-failed", files)
    assert finding.guests == ("vm:100", "vm:101")
    assert finding.headline.because == "the server did not respond in time"


@pytest.mark.parametrize(("backed_up", "is_linked"), [(100, True), (101, False)])
def test_a_later_error_of_the_backup_server_explains_only_the_hang_of_its_guest(backed_up, is_linked):
    hang = "pvestatd[800]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - got timeout"
    files = syslog(
        ("02:00:00", f"vzdump[900]: INFO: Starting Backup of VM {backed_up} (qemu)"),
        *((f"02:05:{second}", hang) for second in (10, 20, 30, 40)),
        ("02:05:50", "pvestatd[800]: pbs: error fetching datastores - 500 read timeout"),
    )
    assert any(incident.links for incident in case(files).incidents) == is_linked
