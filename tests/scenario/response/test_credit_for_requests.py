"""HA gets no credit for a move that it was asked for, and a restart none for what a reboot had not achieved."""

import pytest
from support.bundles import storage_logs
from support.bundles.repair_logs import RepairLog
from support.checks.case_facts import has_undetermined_fix, leading_incident
from support.shared_cases import recording_case

CRM = "pve-ha-crm[600]:"
REBALANCE = "auto rebalance - relocate vm:100 to beta (expected change for imbalance from 0.41 to 0.12)"


@pytest.mark.parametrize(
    ("messages", "actor"),
    [
        (["got crm command: relocate vm:100 beta"], None),
        (["got crm command: migrate vm:100 beta"], None),
        (["got crm command: relocate vm:101 beta"], "HA"),
        ([REBALANCE, "got crm command: relocate vm:100 beta"], "HA"),
        ([], "HA"),
    ],
)
def test_a_move_is_the_work_of_ha_only_without_a_command_for_that_guest(messages, actor):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    for message in messages:
        log.say(400, f"{CRM} {message}")
    log.say(400, f"{CRM} service 'vm:100': state changed from 'started' to 'relocate'  (node = alpha, target = beta)")
    log.task(410, "qmshutdown", 100, "root@pam", program="pve-ha-lrm")
    (stop,) = log.analyze().guest_outages
    assert (stop.actor, stop.kind_of_stop) == (actor, "migration")


@pytest.mark.parametrize("reason", ["Permission denied", "No such file or directory"])
@pytest.mark.parametrize(("last_error_s", "is_futile"), [(1130, True), (990, False)])
def test_a_reboot_did_not_help_if_the_service_failed_again(reason, last_error_s, is_futile):
    error = f"pveproxy[355]: unable to open log file '/var/log/pveproxy/access.log' - {reason}"
    seconds = (second for second in range(800, last_error_s + 1, 10) if not 1000 <= second <= 1080)
    restart = RepairLog()
    restart.lines.clear()
    restart.restart(1135, "pveproxy")
    lines = (*((second, error) for second in seconds), *storage_logs.reboot(1000), *restart.lines)
    steps = leading_incident(storage_logs.analyzed(*lines)).response
    assert any(step.result == "no_effect" for step in steps) is is_futile


def test_a_restart_after_a_futile_reboot_leaves_the_fix_unknown():
    incident = leading_incident(recording_case("proxy-log-owned-by-root"))
    reboot, restart = (step for step in incident.response if not step.automatic)
    assert reboot.result == "no_effect"
    assert restart.result == "ended"
    assert has_undetermined_fix(incident)


def test_a_stop_through_ha_does_not_hide_that_the_configuration_was_moved_back():
    steps = leading_incident(recording_case("ha-start-waits-for-missing-zvol")).response
    assert [step for step in steps if step.result == "prepared" and "from pve2 to pve1" in step.text]
