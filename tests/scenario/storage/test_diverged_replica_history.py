"""A replica that diverged: what caused it, which runs belong to its job, and when it was over."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog

ERROR = "No common base snapshot on volume(s) local-zfs:vm-100-disk-0"
HINT = "Please remove the problematic volume(s) from the replication target or delete and re-create the whole job 100-0"
EPOCH = START.us // 10**6


def with_state(log, last_sync, failures):
    state = f'{{"100":{{"local/beta":{{"last_sync":{EPOCH + last_sync},"fail_count":{failures},"duration":5}}}}}}'
    return log.files() | {
        "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget beta\n\tsource alpha\n",
        "alpha/var/lib/pve-manager/pve-replication-state.json": state,
    }


def divergence(analyzed):
    (finding,) = (finding for finding in analyzed.findings if finding.rule == "no-common-snapshot")
    return finding


@pytest.mark.parametrize(("last_sync", "failures"), [(1800, 0), (60, 1)])
def test_a_run_that_only_a_migration_logged_is_over_once_its_job_succeeds(last_sync, failures):
    upid = f"UPID:alpha:00001000:00001000:{EPOCH + 600:08X}:qmigrate:100:root@pam:"
    lines = ("start replication job", f"end replication job with error: {ERROR}", HINT, f"ERROR: {ERROR}")
    task_log = "".join(f"2026-03-14 02:10:02 {line}\n" for line in lines) + "TASK ERROR: migration aborted\n"
    analyzed = case(with_state(RepairLog(), last_sync, failures) | {f"alpha/var/log/pve/tasks/8/{upid}": task_log})

    finding = divergence(analyzed)
    assert finding.jobs == ("100-0",)
    assert (finding.id in analyzed.at_end.ongoing) is bool(failures)
    assert any(repair.procedure.startswith("diverged-replica") for repair in analyzed.repairs) is bool(failures)
    assert "replication-log-unfinished" not in {finding.rule for finding in analyzed.findings}


@pytest.mark.parametrize(("last_sync", "is_cause"), [(60, True), (600, False)])
def test_a_restore_is_the_cause_unless_the_job_succeeded_after_it(last_sync, is_cause):
    log = RepairLog()
    log.task(300, "qmrestore", 100)
    log.say(900, f"pvescheduler[1501]: 100-0: got unexpected replication job error - {ERROR}")
    analyzed = case(with_state(log, last_sync, 1))
    assert any(change.role == "cause" for change in analyzed.history.changes) is is_cause


def test_a_request_to_ha_is_not_reported_as_a_migration():
    log = RepairLog()
    log.task(200, "qmstart", 100, status="start failed: QEMU exited with code 1")
    log.say(400, "pve-ha-crm[487]: got crm command: relocate vm:100 beta")
    steps = [step.text for incident in log.analyze().summary.incidents for step in incident.response]
    assert steps == ["The migration of VM 100 to beta was requested."]


def test_work_between_the_last_sync_and_the_first_error_is_no_response():
    log = RepairLog()
    log.task(300, "qmrestore", 100)
    log.task(320, "qmstart", 100)
    log.say(900, f"pvescheduler[1501]: 100-0: got unexpected replication job error - {ERROR}")
    (incident,) = case(with_state(log, 60, 1)).summary.incidents
    assert incident.milestones.first_sign.seconds_since(START) == 900
    assert incident.response == ()
