"""Short excerpts in which a later line ends a problem, explains it, or belongs to it."""

import pytest
from support.checks.case_facts import headline_gives_cause, leading_incident

from pveforensics.model import Criticality, Ending
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack()


def case_of(folder, *lines):
    (folder / "alpha").mkdir()
    (folder / "alpha" / "excerpt.txt").write_text("\n".join(lines) + "\n")
    return analyze([str(folder)], PACK)


def finding_of(case, rule):
    return next(each for each in case.findings if each.rule == rule)


def test_pmxcfs_is_not_blocked_once_the_crm_works_again(tmp_path):
    skipped = "alpha pve-ha-crm[9]: temporary inconsistent cluster state (cfs restart?), skip round"
    case = case_of(
        tmp_path,
        *(f"Mar 14 02:13:{second}0 {skipped}" for second in range(4)),
        "Mar 14 02:13:40 alpha pve-ha-crm[9]: service 'vm:300': state changed from 'started' to 'request_stop'",
    )
    blocked = finding_of(case, "pmxcfs-blocked")
    assert blocked.ending is Ending.RECOVERY
    assert all(cause.confidence < 0.4 for cause in blocked.causes)


def test_messages_that_ended_days_before_a_status_output_are_not_ongoing(tmp_path):
    case = case_of(
        tmp_path,
        "● pvestatd.service - PVE Status Daemon",
        "   Active: active (running) since Tue 2026-03-10 01:00:00 UTC; 1 weeks 2 days ago",
        *(f"Mar 14 02:13:{second}0 alpha pvestatd[9]: storage 'nas' is not online" for second in range(4)),
    )
    assert finding_of(case, "storage-offline").id not in case.at_end.ongoing


def test_a_killed_watchdog_mux_did_not_crash_and_explains_the_watchdog(tmp_path):
    case = case_of(
        tmp_path,
        "Mar 14 02:13:00 alpha systemd[1]: watchdog-mux.service: Main process exited, code=killed, status=9/KILL",
        "Mar 14 02:13:00 alpha systemd[1]: watchdog-mux.service: Failed with result 'signal'.",
        "Mar 14 02:13:01 alpha kernel: watchdog: watchdog0: watchdog did not stop!",
    )
    assert leading_incident(case).kind == "watchdog-not-fed"
    assert "killed" in leading_incident(case).cause.brief
    assert headline_gives_cause(case)


def test_a_bond_that_fails_over_and_regains_its_link_has_recovered(tmp_path):
    case = case_of(
        tmp_path,
        "Mar 14 02:13:00 alpha kernel: bond1: (slave eno1): link status definitely down, disabling slave",
        "Mar 14 02:13:00 alpha kernel: bond1: (slave eno2): making interface the new active one",
        "Mar 14 02:13:20 alpha kernel: bond1: (slave eno1): link status definitely up, 1000 Mbps full duplex",
    )
    lost = finding_of(case, "nic-trouble")
    assert (lost.ending, lost.criticality) == (Ending.RECOVERY, Criticality.MEDIUM)


@pytest.mark.parametrize(("second_nic", "is_same"), [("eno1", True), ("eno2", False)])
def test_the_losses_and_the_recovery_of_another_nic_are_not_given_to_the_first(tmp_path, second_nic, is_same):
    changes = [("00", "eno1", "down"), ("04", "eno1", "up"), ("08", second_nic, "down"), ("50", second_nic, "up")]
    lines = (f"Mar 14 02:13:{second} alpha kernel: r8168: {nic}: link {state}" for second, nic, state in changes)
    lost = finding_of(case_of(tmp_path, *lines), "nic-trouble")
    assert lost.intermittent
    assert ("2 times" in lost.summary) is is_same
    assert ("eno2" in lost.summary) is not is_same
    assert ("eno2" in lost.headline.recovered) is not is_same


def test_a_failed_unit_is_dated_by_its_status(tmp_path):
    case = case_of(
        tmp_path,
        "● pve-container@300.service - PVE LXC Container: 300",
        "   Active: failed (Result: exit-code) since Sat 2026-03-14 02:13:00 UTC; 2min ago",
    )
    failed = finding_of(case, "unit-in-bad-state")
    assert failed.start is not None
