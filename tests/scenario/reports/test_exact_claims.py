"""A report claims a return, a repetition or a cause only for the very thing that the logs show."""

from unittest.mock import Mock

import pytest
from support.bundles.pve import case_on_disk
from support.bundles.repair_logs import RepairLog
from support.bundles.storage_logs import BOOT, END, FILES, analyzed, stamp, task
from support.checks.case_facts import leading_incident, leading_rows
from support.shared_cases import recording_case

from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.impact.hung_guests import word_as_hang
from pveforensics.incidents.recoveries import RecoveryKind

MISSING_ISO = "volume 'local:iso/a.iso' does not exist"
SILENT_QEMU = (
    "VM 100 qmp command 'query-status' failed - unable to connect to VM 100 qmp socket - timeout after 588 retries"
)
REFUSAL = "VM 100 qmp command 'cont' failed - Resetting the Virtual Machine is required"
RESUME = "The resume of VM 100"
BRIDGE = {
    "alpha/etc/network/interfaces": "auto vmbr0\niface vmbr0 inet static\n\taddress 192.0.2.11/24\n\tgateway 192.0.2.1\n"
    "\tbridge-ports eno1\n"
}
AT_BOOT = {"alpha/etc/pve/nodes/alpha/qemu-server/100.conf": "memory: 512\nonboot: 1\n"}


def failed(second, kind, error, seconds=3):
    begin, (_, end) = task(second, kind, 100)
    return begin, (second + seconds, end.replace(" OK", f" {error}"))


@pytest.mark.parametrize("is_stopped_again", [True, False])
def test_a_stop_is_undone_only_if_the_guest_was_left_running(is_stopped_again):
    last_stop = task(1400, "qmshutdown", 100) if is_stopped_again else ()
    lines = (*task(0, "qmstart", 100), *task(1000, "qmstop", 100), *task(1300, "qmstart", 100), *last_stop)
    incidents = assess_case(analyzed(*lines, files=AT_BOOT)).incidents
    assert any(incident.is_undone_stop for incident in incidents) is not is_stopped_again


@pytest.mark.parametrize(
    ("error", "effect", "subject"),
    [(SILENT_QEMU, "hung", "VM 100"), (SILENT_QEMU, "down", RESUME), (REFUSAL, "hung", RESUME)],
)
def test_a_failed_task_gives_way_only_to_the_hang_that_it_shows(error, effect, subject):
    case = analyzed(*task(0, "qmstart", 100), *failed(5000, "qmresume", error, seconds=61))
    (resume,) = (finding for finding in case.findings if finding.rule == "task-failed")
    index = Mock(**{"guest_reports.about.return_value": [Mock(effect=effect)]})
    assert word_as_hang(index, resume).headline.subject == subject


@pytest.mark.parametrize("outages", [("vm:100",), ()])
def test_a_guest_that_a_boot_skipped_is_an_outage_only_with_a_ticket(tmp_path, outages):
    shutdown = [(second, text.replace("pvedaemon", "pve-guests")) for second, text in task(1002, "qmshutdown", 100)]
    reboot = [(1000, "systemd-logind[5]: System is rebooting."), *shutdown]
    reboot += [(1040, "systemd[1]: Reached target reboot.target - System Reboot."), (1100, BOOT)]
    routine = [(second, "CRON[70]: routine message") for second in range(0, END, 200)]
    lines = sorted([*routine, *task(100, "qmstart", 100), *reboot, *task(1500, "qmstart", 100)])
    log = "".join(f"{stamp(second).isoformat()} alpha {text}\n" for second, text in lines)
    case = case_on_disk(tmp_path, {**FILES, "alpha/var/log/syslog": log}, outages=outages)
    assert [row.planned for row in case.outages if row.subject == "vm:100"] == [not outages]


def test_a_guest_that_was_started_after_the_repair_of_a_boot_counts():
    case = recording_case("networking-disabled-with-clients")
    (late,) = (row for row in leading_rows(case) if row.subject == "ct:259" and not row.planned)
    assert leading_incident(case).milestones.restored.us == late.end.us


@pytest.mark.parametrize(
    ("recording", "is_uplink"), [("network-edit-after", False), ("networking-disabled-with-clients", True)]
)
def test_a_guest_that_is_attached_again_is_no_return_of_the_uplink(recording, is_uplink):
    responses = (incident.response for incident in assess_case(recording_case(recording)).incidents)
    kinds = [back.kind for response in filter(None, responses) for back in response.recoveries]
    assert (RecoveryKind.UPLINK in kinds) == is_uplink


@pytest.mark.parametrize(("further", "is_hung"), [((), False), ((101, 101), False), ((100, 100), True)])
def test_the_copies_of_one_task_error_are_one_timeout(further, is_hung):
    copies = [(5061, f"qm[77]: VM 100 qmp command failed - {SILENT_QEMU}"), (5061, f"qm[77]: {SILENT_QEMU}")]
    polls = [
        (5070 + 10 * number, f"pvestatd[9]: {SILENT_QEMU.replace('100', str(vmid)).replace('588', '51')}")
        for number, vmid in enumerate(further)
    ]
    case = analyzed(*task(0, "qmstart", 100), *failed(5000, "qmresume", SILENT_QEMU, seconds=61), *copies, *polls)
    assert any(state.state == "unresponsive" for state in case.history.intervals) == is_hung


@pytest.mark.parametrize(("started", "is_counted"), [(760, True), (2800, False)])
def test_a_guest_without_start_at_boot_counts_only_if_the_repair_started_it(tmp_path, started, is_counted):
    log = RepairLog()
    for vmid in (100, 101):
        log.task(20, "qmstart", vmid)
        log.task(98, "qmshutdown", vmid, "root@pam", program="pve-guests")
    log.say(95, "systemd-logind[512]: System is rebooting.")
    log.say(109, "systemd-journald[301]: Journal stopped")
    log.say(160, BOOT)
    log.say(170, "systemd[1]: Started pvedaemon.service - PVE API Daemon.")
    log.say(190, "pve-guests[800]: bridge 'vmbr0' does not exist")
    log.task(190, "qmstart", 100, "root@pam", "bridge 'vmbr0' does not exist", program="pve-guests")
    log.say(602, "systemd[1]: Finished networking.service - Network initialization.")
    log.task(700, "qmstart", 100)
    log.task(started, "qmstart", 101)
    files = {**log.files(), **BRIDGE, "alpha/etc/pve/nodes/alpha/qemu-server/101.conf": "memory: 512\n"}
    case = case_on_disk(tmp_path, files)
    assert "booted-without-network" in [finding.rule for finding in case.findings]
    assert any(row.subject == "vm:101" and not row.planned for row in case.outages) == is_counted


@pytest.mark.parametrize(
    ("command", "is_related"),
    [("iptables-restore -n", True), ("systemctl try-reload-or-restart pvefw-logger.service", False)],
)
def test_the_logger_of_the_firewall_answers_no_ticket(tmp_path, command, is_related):
    log = RepairLog()
    log.say(2900, f"pve-firewall[1430]: status update error: command '{command}' failed: exit code 5")
    case = case_on_disk(tmp_path, log.files(), outages=("node:alpha",))
    (of_firewall,) = (finding.id for finding in case.findings if finding.rule.startswith("firewall-"))
    assert (leading_incident(case).head == of_firewall) == is_related
