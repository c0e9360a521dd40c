"""Replication jobs that fail: their cause, their state, and the volumes that are in their way."""

import pytest
from pve import findings_of, tree

from pveforensics.history.meanings import replication_cause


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
