"""A node name that resolves again leaves a question open, unless a step shows the correction."""

import pytest
from support.bundles.repair_logs import RepairLog
from support.checks.case_facts import explanation_of


@pytest.mark.parametrize("is_edited", [False, True])
def test_a_name_that_resolves_again_without_an_edit_needs_a_check(is_edited):
    log = RepairLog()
    log.say(400, "pmxcfs[70]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address")
    log.say(400, "systemd[1]: pve-cluster.service: Start request repeated too quickly.")
    log.say(400, "systemd[1]: pve-cluster.service: Failed with result 'exit-code'.")
    if is_edited:
        log.sudo(880, "nano /etc/hosts")
    log.say(900, "pmxcfs[80]: [main] notice: resolved node name 'alpha' to '192.0.2.1' for default node IP address")
    log.say(901, "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.")
    tests = explanation_of(log.analyze(), "next_test")
    assert any("/etc/hosts" in text for text in tests) is not is_edited
