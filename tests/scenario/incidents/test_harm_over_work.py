"""A failure leads over routine work and futile requests, and is told with all that it cost."""

import pytest
from support.bundles.busy_nodes import GUESTS, BusyNodes, second_of
from support.checks.case_facts import (
    fields_of,
    leading_incident,
    leading_rows,
    main_failure,
    missing_from,
    whole_story,
)

from pveforensics.model import IncidentCategory, Status

LOCK_TIMEOUT = "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout"
NO_POWERDOWN = "VM quit/powerdown failed - got timeout"
NO_CHECKPOINT = "command 'lxc-checkpoint -n 200 -s -D /var/lib/vz/dump' failed: exit code 1"
OFFLINE = "storage 'nas' is not online"
NO_DIRECTORY = "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable"
NOT_MOUNTED = (
    "unable to activate storage 'nas' - directory is expected to be a mount point but is not mounted: '/mnt/pve/nas'"
)


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def subjects_of_lead(case):
    return {row.subject for row in leading_rows(case)}


def delete_and_restore(nodes, at, vmid):
    nodes.task(at, "stop", vmid).task(at + 9, "destroy", vmid)
    return nodes.task(at + 200, "restore", vmid).task(at + 230, "start", vmid)


@pytest.mark.parametrize(("vmid", "backup_at"), [(100, 4997), (200, 4994), (101, 5004)])
def test_a_crash_leads_over_a_later_restore_from_a_fresh_backup(nodes, vmid, backup_at):
    case = delete_and_restore(nodes.crash(3000, 3100).backup(backup_at, vmid), 5000, vmid).analyze()
    assert leading_incident(case).kind == "boot-without-shutdown"
    assert [(stop["operation"], stop["unsaved"]) for stop in fields_of(case, "started_again")] == [("restore", "")]


def test_a_restore_discards_what_a_guest_wrote_during_its_backup(nodes):
    case = delete_and_restore(nodes.backup(4399, 100, lasts=600), 5000, 100).analyze()
    assert leading_incident(case).category is IncidentCategory.PLANNED
    assert "10 min" in whole_story(case)


@pytest.mark.parametrize(("backup_at", "lead"), [(4900, "boot-without-shutdown"), (600, "guest-deleted-and-restored")])
def test_a_deletion_loses_data_if_its_guest_ran_after_the_backup_and_leads_if_that_is_old(nodes, backup_at, lead):
    case = delete_and_restore(nodes.crash(3000, 3100).backup(backup_at, 100), 5000, 100).analyze()
    assert leading_incident(case).kind == lead
    assert "guest-deleted-and-restored" in {incident.kind for incident in case.summary.incidents}


def test_a_deletion_is_no_routine_work_if_somebody_tried_to_start_the_guest(nodes):
    nodes.backup(4990, 100).task(5100, "start", 100, "Configuration file '100.conf' does not exist")
    case = delete_and_restore(nodes, 5000, 100).analyze()
    assert leading_incident(case).category is IncidentCategory.OUTAGE


def stop_pmxcfs(nodes, at, until):
    nodes.log(at, "pmxcfs[182]: [main] notice: teardown filesystem")
    for second in range(at + 2, until, 10):
        nodes.log(second, "pvestatd[212]: ipcc_send_rec[1] failed: Connection refused")
    return nodes.log(
        until, "pmxcfs[900]: [main] notice: resolved node name 'alpha' to '192.0.2.11' for default node IP address"
    )


@pytest.mark.parametrize(
    ("verb", "error"), [("shutdown", NO_POWERDOWN), ("reboot", NO_POWERDOWN), ("snapshot", LOCK_TIMEOUT)]
)
@pytest.mark.parametrize("stopped_at", [50, 3000], ids=["just after the boot", "later"])
def test_a_stopped_daemon_leads_over_a_later_request_that_timed_out(nodes, verb, error, stopped_at):
    case = stop_pmxcfs(nodes, stopped_at, stopped_at + 55).task(5000, verb, 100, error, lasts=10).analyze()
    assert leading_incident(case).kind == "pmxcfs-stopped"


def test_a_request_that_fails_for_a_defect_is_not_last(nodes):
    nodes.task(3000, "snapshot", 100, "zfs error: out of space").task(5000, "shutdown", 101, NO_POWERDOWN, lasts=10)
    assert main_failure(nodes.analyze()).guests == ("vm:100",)


@pytest.mark.parametrize(
    ("verb", "vmid", "error", "outcome"),
    [
        ("shutdown", 100, NO_POWERDOWN, "failed_request"),
        ("suspend", 200, NO_CHECKPOINT, "failed_request"),
        ("snapshot", 101, "snapshot feature is not available", "failed_request"),
        ("snapshot", 101, "zfs error: out of space", "unconfirmed"),
        ("suspend", 101, "unable to save VM state and RAM", "unconfirmed"),
    ],
)
def test_a_request_that_changed_nothing_can_lead_but_awaits_no_recovery(nodes, verb, vmid, error, outcome):
    incident = leading_incident(nodes.task(5000, verb, vmid, error).analyze())
    assert (incident.kind, incident.outcome.status) == ("task-failed", outcome)


def test_a_failed_start_that_was_repeated_leads_over_a_pause_that_failed(nodes):
    nodes.task(3000, "shutdown", 100).task(3010, "start", 100, OFFLINE).task(3100, "start", 100)
    assert leading_incident(nodes.task(5000, "suspend", 200, NO_CHECKPOINT).analyze()).kind != "task-failed"


@pytest.mark.parametrize(("verb", "is_repair"), [("rollback", False), ("stop", True)])
def test_a_rollback_does_not_repair_a_shutdown_that_timed_out(nodes, verb, is_repair):
    nodes.task(4900, "shutdown", 100, NO_POWERDOWN, lasts=80).task(4920, "stop", 100, LOCK_TIMEOUT, lasts=10)
    nodes.task(5000, verb, 100).log(5001, "systemd[1]: 100.scope: Deactivated successfully.")
    case = nodes.task(5004, "start", 100).analyze()
    assert [row.during_repair for row in case.outages if row.subject == "vm:100" and row.start] == [is_repair]


def restart_corosync(nodes, at, seconds):
    back = at + seconds
    nodes.log(at, "systemd[1]: Stopping corosync.service - Corosync Cluster Engine...", node="beta")
    nodes.log(at, "corosync[51]:   [MAIN  ] Corosync Cluster Engine exiting normally", node="beta")
    nodes.log(back, "corosync[52]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up", node="beta")
    nodes.log(at, "corosync[50]:   [CFG   ] Node 2 was shut down by sysadmin", "corosync[50]:   [QUORUM] Members[1]: 1")
    for node in ("alpha", "beta"):
        nodes.log(at, "pmxcfs[182]: [status] notice: node lost quorum", node=node)
        nodes.log(back + 1, "corosync[52]:   [QUORUM] Members[2]: 1 2", node=node)
        nodes.log(back + 1, "pmxcfs[182]: [status] notice: node has quorum", node=node)
    return nodes


@pytest.mark.parametrize(("seconds", "is_planned"), [(2, True), (25, True), (50, True), (300, False)])
def test_the_vote_that_a_restart_of_corosync_takes_away_is_no_failure(nodes, seconds, is_planned):
    case = restart_corosync(nodes, 5000, seconds).analyze()
    assert {row.planned for row in leading_rows(case) if row.kind == "quorum"} == {is_planned}
    assert (leading_incident(case).category is IncidentCategory.PLANNED) is is_planned


def test_a_restart_of_corosync_is_a_failure_if_a_task_met_it(nodes):
    restart_corosync(nodes, 5000, 25).task(5010, "snapshot", 100, "cluster not ready - no quorum?")
    assert leading_incident(nodes.analyze()).category is not IncidentCategory.PLANNED


@pytest.mark.parametrize(
    ("verb", "vmid", "error", "is_outage"),
    [
        ("vzdump", 100, "storage 'data' is disabled", True),
        ("snapshot", 200, "storage 'data' is not online", True),
        (
            "clone",
            101,
            "unable to activate storage 'data' - directory '/srv/data' does not exist or is unreachable",
            True,
        ),
        ("vzdump", 100, "storage 'nas' is disabled", False),
    ],
)
def test_a_stop_is_an_outage_while_the_storage_of_its_guest_is_unavailable(nodes, verb, vmid, error, is_outage):
    case = nodes.task(5000, "stop", vmid).task(5060, verb, vmid, error).task(5200, "start", vmid).analyze()
    downtimes = [row for row in leading_rows(case) if row.kind == "guest" and not row.planned]
    assert [row.subject for row in downtimes] == ([f"{GUESTS[vmid]}:{vmid}"] if is_outage else [])
    assert (leading_incident(case).status is Status.RECOVERED) is is_outage
    assert any(step.remedy.text.startswith("Enable storage") for step in case.steps) is not is_outage


def lose_storage(nodes, error):
    for second in range(4800, 5300, 10):
        nodes.log(second, f"pvestatd[212]: {error}")
    return nodes


@pytest.mark.parametrize("error", [OFFLINE, NO_DIRECTORY, NOT_MOUNTED])
def test_the_outage_of_a_storage_has_the_backups_that_it_failed(nodes, error):
    refusal = f"could not activate storage 'nas': {error}"
    lose_storage(nodes, error).task(5000, "vzdump", 200, "", program="pvescheduler")
    case = nodes.log(5001, f"pvescheduler[5000]: {refusal}").task(5200, "vzdump", 100, refusal).analyze()
    assert subjects_of_lead(case) == {"storage:nas@alpha", "backup:ct:200", "backup:vm:100"}


def test_a_backup_that_fails_on_another_storage_is_not_part_of_that_outage(nodes):
    refusal = "could not activate storage 'usb': storage 'usb' is disabled"
    case = lose_storage(nodes, OFFLINE).task(5200, "vzdump", 100, refusal).analyze()
    owners = {row.subject: row.incident for row in case.outages}
    assert owners["backup:vm:100"] != owners["storage:nas@alpha"]


@pytest.mark.parametrize(("vmid", "program"), [(100, "pvescheduler"), (200, "vzdump")])
def test_a_crash_is_told_with_the_backup_that_it_cut_off(nodes, vmid, program):
    nodes.backup(4900, vmid, lasts=None, program=program).crash(5000, 5100)
    case = nodes.analyze()
    (row,) = (row for row in leading_rows(case) if row.kind == "backup")
    assert row.subject == f"backup:{GUESTS[vmid]}:{vmid}"
    assert missing_from(whole_story(case), "tried to back up", "interrupted", str(vmid)) == []


def test_a_crash_does_not_cut_off_a_backup_that_had_finished(nodes):
    case = nodes.backup(4900, 100, lasts=90).crash(5000, 5100).analyze()
    assert [row for row in case.outages if row.kind == "backup"] == []


@pytest.mark.parametrize(
    ("verb", "vmid", "error"), [("shutdown", 200, "CT is locked (snapshot)"), ("stop", 100, LOCK_TIMEOUT)]
)
def test_a_request_that_failed_just_before_a_crash_is_not_part_of_it(nodes, verb, vmid, error):
    case = nodes.task(4960, verb, vmid, error).crash(5000, 5100).analyze()
    assert subjects_of_lead(case) == {"node:alpha", "vm:100", "vm:101", "ct:200"}
    assert min(second_of(row.start) for row in leading_rows(case)) == 5000
