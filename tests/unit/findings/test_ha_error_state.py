"""An HA guest that fails to start or stop: its incident, its advice, and its recovery after the repair."""

import pytest
from support.bundles.collected_state import case_of, log, manifest, output
from support.bundles.pve import case
from support.checks.case_facts import other_problems

from pveforensics.case.document import make_document
from pveforensics.compare.document import make_comparison
from pveforensics.compare.reports import ComparedReport

MISSING = "volume 'attic:310/vm-310-disk-0.raw' does not exist"
FAILED_START = [
    "10:10:00 pve-ha-lrm[70]: starting service vm:310",
    f"10:10:01 pve-ha-lrm[70]: <root@pam> end task UPID:oak:00000047:00001000:69F87078:qmstart:310:root@pam: {MISSING}",
    "10:10:01 pve-ha-lrm[70]: unable to start service vm:310",
    "10:10:10 pve-ha-crm[8]: service 'vm:310': state changed from 'started' to 'error'",
]
FAILED_STOP = [
    "10:09:00 pve-ha-lrm[70]: stopping service vm:310 (timeout=60)",
    "10:10:01 pve-ha-lrm[70]: unable to stop stop service vm:310 (still running)",
    "10:10:10 pve-ha-crm[8]: service 'vm:310': state changed from 'request_stop' to 'error'",
]
STARTED = [
    "10:20:00 pve-ha-lrm[80]: starting service vm:310",
    "10:20:02 pve-ha-lrm[80]: service status vm:310 started",
]


def collected(ha_state, status, node="oak"):
    ha_status = f"quorum OK\nmaster oak (active, Mon May  4 10:28:58 2026)\nservice vm:310 ({node}, {ha_state})\n"
    guests = f"      VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID\n       310 wiki   {status}    512   8.00 0\n"
    return {
        "oak/commands/ha-status.txt": output("ha-manager status", ha_status),
        f"{node}/commands/qm-list.txt": output("qm list", guests, node=node),
    }


def analyzed(folder, lines, files):
    return case_of(folder, {"oak/var/log/syslog": log(*lines, until="10:29:10"), **files})


def commands(case):
    return {step.remedy.command: step.remedy.node for step in case.steps}


def test_a_guest_that_is_down_gets_the_steps_for_that_state_on_its_current_node(tmp_path):
    files = collected("error", "stopped", node="elm") | {"elm/var/log/syslog": log(node="elm", until="10:29:10")}
    case = analyzed(tmp_path, FAILED_START, files)
    assert "VM 310 is down" in case.at_end.statement
    advised = commands(case)
    assert "ha-manager set vm:310 --state disabled" in advised
    assert "ha-manager remove vm:310" not in advised
    assert "lvs; zfs list" not in advised
    disk_check = case.repairs[0].steps[0]
    assert "pvesm list" in disk_check.command
    assert disk_check.node == "every node"
    [error] = [finding for finding in case.findings if finding.rule == "service-in-error"]
    assert error.remedies[0].node == "elm"


def test_a_guest_that_runs_in_the_error_state_has_not_recovered_and_is_not_stopped(tmp_path):
    case = analyzed(tmp_path, FAILED_STOP, collected("error", "running"))
    assert case.summary.status != "recovered"
    assert "ha-manager remove vm:310" in commands(case)
    assert "ha-manager set vm:310 --state disabled" not in commands(case)


@pytest.mark.parametrize("files", [collected("started", "running"), {}], ids=["collected", "logs only"])
def test_a_later_start_ends_the_failure(files, tmp_path):
    case = analyzed(tmp_path, [*FAILED_START, *STARTED], files)
    assert case.summary.status == "recovered"
    assert not any("pvesm path" in command or "disabled" in command for command in commands(case))


@pytest.mark.parametrize("lock", ["snapshot", "backup"])
def test_a_lock_of_unknown_age_is_listed_below_a_recent_outage(lock, tmp_path):
    files = collected("started", "running") | {
        "oak/etc/pve/nodes/oak/qemu-server/320.conf": f"memory: 512\nname: web\ncores: 1\nlock: {lock}\n",
        "oak/var/log/pve/tasks/active": "UPID:oak:00001000:00002000:69F87078:qmstart:320:root@pam: 1 69F87079 OK\n",
        "oak/collect/manifest.tsv": manifest(),
    }
    case = analyzed(tmp_path, [*FAILED_START, *STARTED], files)
    rules = {finding.id: finding.rule for finding in case.findings}
    assert rules[case.summary.findings[0]] == "ha-start-without-disk"
    assert [rules[problem.findings[0]] for problem in other_problems(case)] == ["lock-without-task"]


def test_a_comparison_calls_the_failure_resolved_only_after_the_repair(tmp_path):
    broken = make_document(analyzed(tmp_path / "before", FAILED_START, collected("error", "stopped")))
    repaired = make_document(analyzed(tmp_path / "after", [*FAILED_START, *STARTED], collected("started", "running")))

    def resolved(old, new):
        comparison = make_comparison(ComparedReport(old, "old"), ComparedReport(new, "new"), anyway=True)
        return {row.rule for row in comparison.rows if row.status == "repaired"}

    assert resolved(broken, repaired) >= {"service-in-error", "start-fails", "ha-start-without-disk"}
    assert not resolved(broken, broken)
    assert not resolved(repaired, repaired)


STOP_FAILED = """\
Mar 14 02:14:00 alpha pve-ha-crm[2061]: service 'ct:300': state changed from 'started' to 'request_stop'
Mar 14 02:15:20 alpha pve-ha-crm[2061]: service 'ct:300': state changed from 'request_stop' to 'error'
Mar 14 02:15:26 alpha pve-ha-lrm[4490]: service ct:300 is in an error state and needs manual intervention.
"""


def test_a_guest_that_may_be_running_gets_only_the_check_with_both_outcomes():
    (repair,) = case({"alpha/syslog": STOP_FAILED}).repairs
    status, check = repair.steps
    assert status.command.startswith("ha-manager status")
    assert "ha-manager set ct:300 --state disabled" in check.expect
    assert "ha-manager remove ct:300" in check.otherwise
    assert "--purge 0" in check.otherwise


def test_a_guest_whose_stop_failed_is_not_down():
    intervals = case({"alpha/syslog": STOP_FAILED}, rules=False).history.intervals
    assert [each for each in intervals if (each.subject, each.state) == ("guest:ct:300", "down")] == []


def failed_starts(*guests):
    line = "Mar 14 02:13:15 alpha pve-ha-lrm[2094]: unable to start service {} on local node after 1 retries\n"
    return "".join(map(line.format, guests))


def test_the_command_for_several_guests_covers_each_and_stays_behind_its_check():
    guests = ("vm:310", "ct:300")
    error = "Mar 14 02:13:25 alpha pve-ha-crm[8]: service '{}': state changed from 'started' to 'error'\n"
    (repair,) = case({"alpha/syslog": failed_starts(*guests) + "".join(map(error.format, guests))}).repairs
    assert [step.role for step in repair.steps[:2]] == ["check", "check"]
    assert {step.command for step in repair.steps[2:4]} == {f"ha-manager set {sid} --state disabled" for sid in guests}


def test_guests_without_their_disks_all_leave_ha_and_are_moved_back():
    text = ""
    for vmid in (310, 311):
        text += (
            f"Mar 14 02:13:05 beta pve-ha-crm[8]: recover service 'vm:{vmid}' from fenced node 'alpha' to node 'beta'\n"
        )
    for vmid in (310, 311):
        task = f"UPID:beta:00000{vmid}:00001000:69B4C43A:qmstart:{vmid}:root@pam:"
        error = f"no such logical volume pve/vm-{vmid}-disk-0"
        text += f"Mar 14 02:13:15 beta pve-ha-lrm[{vmid}]: <root@pam> end task {task} {error}\n"
    text += failed_starts("vm:311", "vm:312").replace("alpha", "beta")
    advised = commands(result := case({"beta/syslog": text}))
    for vmid in (310, 311):
        assert f"ha-manager remove vm:{vmid}" in advised
        assert f"mv /etc/pve/nodes/beta/qemu-server/{vmid}.conf /etc/pve/nodes/alpha/qemu-server/" in advised
        assert advised[f"qm start {vmid}"] == "alpha"
    assert not any("--state disabled" in step.remedy.command + step.remedy.expect for step in result.steps)
