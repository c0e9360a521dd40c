"""Consecutive runs of a backup job that fail alike are one failure."""

import pytest
from support.bundles.pve import findings_of

FAILED = "ERROR: Backup of VM 100 failed - no such volume 'local:100/a.raw'"


@pytest.mark.parametrize(
    ("second_run", "count"),
    [
        (FAILED, 1),
        ("INFO: Finished Backup of VM 101 (00:00:02)", 1),
        ("INFO: Finished Backup of VM 100 (00:00:02)", 2),
        ("ERROR: Backup of VM 100 failed - VM is locked (snapshot)", 3),
    ],
)
def test_only_a_success_or_another_error_ends_a_series(second_run, count):
    runs = enumerate((FAILED, second_run, FAILED), start=1)
    log = "".join(f"2026-03-14T0{hour}:00:03+00:00 alpha pvescheduler[7{hour}]: {text}\n" for hour, text in runs)
    findings = findings_of("guest-backup-failed", {"alpha/syslog": log})
    assert len(findings) == count
    assert "01:00:03" in findings[0].start.utc_words()
