"""What the log of a failed task shows about its guest reaches the report, and the failure is reported once."""

import pveforensics
from pveforensics.summary.clauses import as_sentence

STOP_MODE = """INFO: Starting Backup of VM 300 (qemu)
INFO: Backup started at 2026-03-14 02:00:00
INFO: restarting vm
INFO: guest is online again after 42 seconds
ERROR: Backup of VM 300 failed - write error - Broken pipe
INFO: Failed at 2026-03-14 02:00:45
INFO: Backup job finished with errors
TASK ERROR: job errors
"""
MIGRATION = """2026-03-14 02:00:00 starting migration of VM 300 to node 'beta' (192.0.2.2)
2026-03-14 02:00:09 query migrate failed: VM 300 not running
2026-03-14 02:00:12 ERROR: migration finished with problems (duration 00:00:12)
TASK ERROR: migration problems
"""
WHOLE_JOB = """root@alpha:~# vzdump 300 301 --script /opt/hook
ERROR: Backup job failed - Error: The hook script '/opt/hook' is not executable.
"""


def analyze(tmp_path, text):
    (tmp_path / "alpha").mkdir()
    (tmp_path / "alpha" / "saved.log").write_text(text)
    return pveforensics.analyze(tmp_path)


def impact(case):
    return [(row.effect, row.total.seconds) for row in case.impact]


def test_a_backup_in_stop_mode_is_one_finding_with_its_downtime(tmp_path):
    case = analyze(tmp_path, STOP_MODE)
    assert [each.rule for each in case.findings] == ["backup-task-failed"]
    assert impact(case) == [("down", 42)]


def test_a_vm_that_stops_during_its_migration_was_down(tmp_path):
    case = analyze(tmp_path, MIGRATION)
    assert [each.criticality.value for each in case.findings] == ["high"]
    assert impact(case) == [("down", None)]


def test_a_job_that_fails_as_a_whole_names_all_guests(tmp_path):
    (finding,) = analyze(tmp_path, WHOLE_JOB).findings
    assert finding.guests == ("vm:300", "vm:301")
    assert as_sentence(finding.headline.because).startswith("Hook script")
