"""Findings about a service that fails: its cause, its advice, and whether it is still down."""

from pve import case, findings_by_rule


def test_refusals_in_one_second_are_not_ongoing():
    found = case({"alpha/syslog": "Mar 14 02:13:07 alpha qm[70]: ipcc_send_rec[1] failed: Connection refused\n"})
    assert "pmxcfs-not-running" in {each.rule for each in found.findings}
    assert not found.at_end.ongoing


def test_a_missing_watchdog_is_not_its_own_reason():
    found = findings_by_rule("02:13:01 pve-ha-lrm[70]: ERROR: unable to open watchdog socket - Connection refused")
    assert not found["watchdog-not-available"].headline.because
