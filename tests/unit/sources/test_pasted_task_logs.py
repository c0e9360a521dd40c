"""A pasted task log is dated by the times that it states, and its errors can continue on the next line."""

import pytest

import pveforensics
from pveforensics.sources.documents.dumps.tasks.task_text import read_task_text, stated_time

FAILED = "ERROR: Backup of VM 300 failed - could not take the snapshot, because:"


@pytest.mark.parametrize(
    ("lines", "time"),
    [
        (["2026-03-14T02:00:05+01:00: backup failed"], "2026-03-14T02:00:05+01:00"),
        ([FAILED, "INFO: Failed at 2026-03-14 02:00:05"], "2026-03-14 02:00:05"),
        ([FAILED, "INFO: Backup started at 2026-03-14 02:00:05"], ""),
    ],
)
def test_a_line_has_only_the_time_that_the_log_states_for_it(lines, time):
    assert stated_time(lines, 1) == time


def test_the_end_of_a_backup_log_is_dated(tmp_path):
    log = tmp_path / "backup.log"
    log.write_text("ERROR: Backup of VM 300 failed - write error - Broken pipe\nINFO: Failed at 2026-03-14 02:00:05\n")
    (finding,) = pveforensics.analyze(log).findings
    assert finding.start.as_datetime().isoformat() == "2026-03-14T02:00:05+00:00"


@pytest.mark.parametrize(
    ("following", "end"),
    [
        ("ERROR: the array is offline", "because: the array is offline"),
        ('ERROR: [{"ret_code":1,"message":"Done"},{"ret_code":-2,"message":"Pool gone"}]', "because: … Pool gone"),
        ('ERROR: [{"ret_code":1,"message":"Done"}]', "because: …"),
        ("INFO: Backup job finished with errors", "because:"),
    ],
)
def test_an_error_that_ends_in_a_colon_continues(following, end):
    assert read_task_text([FAILED, following], "vzdump.log", "").reason.endswith(end)
