"""The mode in which a failed backup is repeated."""

import pytest

from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

UPID = "UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam:"


@pytest.mark.parametrize(
    ("error", "mode"),
    [
        ("No space left on device", "stop"),
        ("Cannot execute a backup with stop mode on a HA managed and enabled Service.", "snapshot"),
    ],
)
def test_a_repeat_keeps_the_mode_unless_it_was_refused(tmp_path, error, mode):
    tasks = tmp_path / "alpha/var/log/pve/tasks"
    (tasks / "0").mkdir(parents=True)
    (tasks / "index").write_text(f"{UPID} 69B3D000 job errors\n")
    (tasks / "0" / UPID).write_text(
        "INFO: starting new backup job: vzdump 100 --mode stop --storage nas\n"
        "INFO: Starting Backup of VM 100 (qemu)\n"
        f"ERROR: Backup of VM 100 failed - {error}\n"
        "TASK ERROR: job errors\n"
    )

    case = analyze([str(tmp_path)], load_pack(examples=False))

    assert [task.fields["mode"] for task in case.history.intervals if task.state == "failed"] == [mode]
