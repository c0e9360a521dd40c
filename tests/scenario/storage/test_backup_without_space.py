"""A backup that does not fit is one incident with its storage, and leads once the outages before it were collected."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog, failed_start
from support.simulations.cluster_simulation import write_tree

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

STATUS = """\
### [alpha] pvesm status ###
# began 2026-03-14T02:50:00+0000, limit 20 s
Name Type Status Total Used Available %
small dir active 40960 40960 0 100.00%
# ended 2026-03-14T02:50:00+0000, ok, exit 0
"""
TASK_LOG = """\
INFO: starting new backup job: vzdump 100 --storage small --compress zstd
INFO: Starting Backup of VM 100 (qemu)
INFO: zstd: error 70 : Write error : cannot write block : No space left on device
ERROR: Backup of VM 100 failed - vma_queue_write: write error - Broken pipe
TASK ERROR: job errors
"""
ONBOOT = {"alpha/etc/pve/nodes/alpha/qemu-server/100.conf": "name: web\nmemory: 1024\nonboot: 1\n"}


def with_failed_backup(log):
    """Return the files of a log in which the backup of VM 100 runs out of space at second 2000."""
    log.task(2000, "vzdump", 100, status="job errors")
    upid = next(text for second, text in log.lines if second == 2000).rpartition(" ")[2]
    assert f"{START.us // 10**6 + 2000:08X}" in upid
    return {f"alpha/var/log/pve/tasks/0/{upid}": TASK_LOG}


def test_the_backup_and_the_usage_of_its_storage_are_one_incident():
    log = failed_start()
    files = with_failed_backup(log) | log.files() | {"alpha/commands/pvesm-status.txt": STATUS}
    result = case(files)
    rules = {finding.id: finding.rule for finding in result.findings}
    of_incidents = [{rules[key] for key in incident.findings} for incident in result.incidents]
    assert {"backup-task-failed", "share-full"} in of_incidents


def test_a_repaired_backup_comes_before_a_stop_that_was_undone():
    log = RepairLog()
    log.task(100, "qmstart", 100)
    task_logs = with_failed_backup(log)
    log.task(2400, "vzdump", 100)
    log.task(2500, "qmstop", 100)
    log.task(2800, "qmstart", 100)
    result = case(task_logs | log.files() | ONBOOT)
    assert "guest-started-again" in {finding.rule for finding in result.findings}
    assert [incident.kind for incident in result.summary.incidents if incident.rank == 1] == ["backup-task-failed"]


@pytest.mark.parametrize(("second", "kind"), [(2010, "backup-task-failed"), (1800, "guest-started-again")])
def test_a_time_selects_an_undone_stop_unless_something_failed_within_a_minute(second, kind, tmp_path):
    log = RepairLog()
    log.task(100, "qmstart", 100)
    log.task(1700, "qmstop", 100)
    task_logs = with_failed_backup(log)
    log.task(2100, "qmstart", 100)
    log.task(2400, "vzdump", 100)
    files = task_logs | log.files() | ONBOOT
    write_tree({path: text.encode() for path, text in files.items()}, tmp_path)
    summary = analyze([str(tmp_path)], load_pack(examples=False), Options(at=START.plus(second).iso())).summary
    assert [incident.kind for incident in summary.incidents if incident.incident == summary.incident] == [kind]


@pytest.mark.parametrize("was_collected", [False, True])
def test_a_backup_that_somebody_repaired_follows_an_outage_of_its_hour_whether_or_not_that_was_collected(was_collected):
    log = failed_start()
    task_logs = with_failed_backup(log)
    log.task(2400, "vzdump", 100)
    if was_collected:
        log.login(1200, 1260)
        log.say(1202, "systemd[1]: Started systemd-timedated.service - Time & Date Service.")
    summary = case(task_logs | log.files()).summary
    assert {incident.rank: incident.kind for incident in summary.incidents} == {
        1: "guest-start-failed",
        2: "backup-task-failed",
    }
