"""Findings about a service that fails: its cause, its advice, and whether it is still down."""

import pytest
from support.bundles.pve import case, case_of_paste, findings_by_rule, words_of


def test_refusals_in_one_second_are_not_ongoing():
    found = case({"alpha/syslog": "Mar 14 02:13:07 alpha qm[70]: ipcc_send_rec[1] failed: Connection refused\n"})
    assert "pmxcfs-not-running" in {each.rule for each in found.findings}
    assert not found.at_end.ongoing


def test_a_missing_watchdog_is_not_its_own_reason():
    found = findings_by_rule("02:13:01 pve-ha-lrm[70]: ERROR: unable to open watchdog socket - Connection refused")
    assert not found["watchdog-not-available"].headline.because


@pytest.mark.parametrize(
    ("unit", "error", "advice"),
    [
        ("spiceproxy", "Cannot assign requested address", "LISTEN_IP"),
        ("pvedaemon", "Cannot assign requested address", "loopback"),
        ("pvedaemon", "Address already in use", "ss -tulpn"),
    ],
)
def test_a_service_that_states_its_error_needs_no_check_of_another_cause(tmp_path, unit, error, advice):
    result = case_of_paste(
        tmp_path,
        f"Mar 14 02:00:01 alpha {unit}[900]: start failed - unable to create socket - {error}\n"
        f"Mar 14 02:00:01 alpha systemd[1]: {unit}.service: Start request repeated too quickly.\n"
        f"Mar 14 02:00:01 alpha systemd[1]: {unit}.service: Failed with result 'exit-code'.\n",
    )
    assert advice in words_of(result)
    assert "To determine the cause" not in words_of(result)


def test_the_database_is_a_possible_cause_only_for_pve_cluster(tmp_path):
    log = "Mar 14 02:00:01 alpha systemd[1]: {}.service: Start request repeated too quickly.\n"
    assert "config.db" not in words_of(case_of_paste(tmp_path, log.format("pvestatd")))
    assert "config.db" in words_of(case_of_paste(tmp_path, log.format("pve-cluster")))


CRASH = """\
Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
Mar 14 01:00:01 alpha sshd[2102]: Server listening on 0.0.0.0 port 22.
Mar 14 01:00:02 alpha pveproxy[2103]: worker exit
Mar 14 01:10:00 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV
Mar 14 01:10:00 alpha systemd[1]: pvestatd.service: Failed with result 'signal'.
"""


def test_later_kernel_lines_do_not_show_that_a_service_stayed_down():
    def is_ongoing(later):
        return bool(case({"alpha/var/log/syslog.1": CRASH, "alpha/var/log/syslog": later}).at_end.ongoing)

    assert is_ongoing("Mar 15 01:00:00 alpha CRON[2101]: (root) CMD (true)\n")
    assert not is_ongoing("Mar 15 01:00:00 alpha kernel: tap101i0: entered promiscuous mode\n")
