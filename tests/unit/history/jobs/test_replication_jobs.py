"""Replication jobs that fail: their cause, their state, and the volumes that are in their way."""

import pytest
from support.bundles.pve import findings_of, tree

from pveforensics.index.meanings import replication_cause


@pytest.mark.parametrize(
    ("error", "meaning"),
    [
        ("command 'pvesm export' failed: exit code 255", "command_failed"),
        ("prepare remote node failed - no result", "command_failed"),
        ("ssh: connect to host 192.0.2.2 port 22: No route to host, exit code 255", "unreachable"),
    ],
)
def test_only_a_connection_error_shows_an_unreachable_target(error, meaning):
    assert replication_cause(error) == meaning


def test_a_job_in_pvesr_status_exists_without_its_file_and_its_state_is_not_an_error_text():
    status = (
        "JobID      Enabled    Target                LastSync             NextSync   Duration  FailCount State\n"
        "100-0      Yes        local/beta   2026-03-11_01:00:03  2026-03-14_02:30:00        2.1          9 FAILED\n"
    )
    (finding,) = findings_of("job-failing-by-state", {**tree(), "alpha/pvesr-status.txt": status})
    assert "FAILED" not in finding.summary


def test_an_existing_volume_alone_does_not_prove_replication():
    log = "Mar 14 02:10:00 alpha pvedaemon[900]: volume 'tank/vm-310-disk-0' already exists\n"
    (finding,) = findings_of("copy-in-the-way", {"alpha/var/log/syslog": log})
    assert "replication" not in f"{finding.title} {finding.summary}".lower()


def failed_run(time, last_sync):
    command = f"/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 100-0 tank:vm-100-disk-0 --last_sync {last_sync}"
    error = f"command '{command}' failed: exit code 255"
    return f"2026-03-14T{time}+00:00 alpha pvescheduler[900]: 100-0: got unexpected replication job error - {error}\n"


@pytest.mark.parametrize(("synced_after_s", "endings"), [(1200, ["recovery", "open"]), (0, ["open"])])
def test_a_successful_sync_separates_two_failures_of_a_job(synced_after_s, endings):
    two_o_clock = 1_773_453_600
    log = failed_run("02:05:00", two_o_clock) + failed_run("02:25:00", two_o_clock + synced_after_s)
    assert [finding.ending for finding in findings_of("job-failed", {"alpha/var/log/syslog": log})] == endings


@pytest.mark.parametrize(("status", "count"), [("OK", 2), ("migration aborted", 1)])
def test_a_migration_separates_two_failures_of_a_job(status, count):
    upid = "UPID:alpha:00000D00:000070CA:69B4C3BB:qmigrate:100:root@pam:"
    migration = (
        f"2026-03-14T02:11:07+00:00 alpha pvedaemon[800]: <root@pam> starting task {upid}\n"
        f"2026-03-14T02:11:37+00:00 alpha pvedaemon[800]: <root@pam> end task {upid} {status}\n"
    )
    log = failed_run("02:05:00", 0) + migration + failed_run("02:25:00", 0)
    assert len(findings_of("job-failed", {"alpha/var/log/syslog": log})) == count
