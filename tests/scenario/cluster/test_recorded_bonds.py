"""Reports on the real bonding and softdog drivers agree with the times that the lab measured."""

from datetime import datetime

import pytest
from support.checks.case_facts import cause_rule, fields_of, headline_gives_cause, leading_incident, leading_rows
from support.shared_cases import recording_case

from pveforensics.timebase import SECOND


def measured(at, within_s=2):
    return pytest.approx(datetime.fromisoformat(f"2027-01-04T{at}Z").timestamp(), abs=within_s)


def periods(case, effect):
    rows = (row for row in leading_rows(case) if row.effect == effect and row.subject.startswith("vm:"))
    return {row.subject: (row.start_us / SECOND, row.end_us / SECOND) for row in rows}


def findings_of(case, class_):
    return sorted((each.rule, *each.nodes) for each in case.findings if each.class_ == class_)


def test_a_bond_cuts_off_the_guests_of_its_node_only_while_both_ports_are_down():
    case = recording_case("bond-loses-both-ports")
    outage = measured("14:47:27"), measured("14:48:57")
    assert cause_rule(case) == "bond-lost-all-links"
    assert periods(case, "unreachable") == {"vm:101": outage, "vm:102": outage}
    assert [fields["nic"] for fields in fields_of(case, "port_failed_first")] == ["eno1"]
    assert not findings_of(case, "quorum_loss")
    assert case.summary.status == "recovered"


def test_one_port_that_stays_down_is_a_fault_without_an_outage():
    case = recording_case("bond-port-stays-down")
    assert findings_of(case, "network_failure") == [("bond-member-down", "pve2")]
    assert not case.outages
    assert case.summary.status == "ongoing"


def test_the_second_link_dates_the_isolation_and_the_first_is_still_down():
    case = recording_case("corosync-links-fail-in-turn")
    starts = {each.rule: each.start.us / SECOND for each in case.findings if each.class_ == "network_failure"}
    assert starts == {"flapping-link": measured("14:50:11"), "node-cut-off": measured("14:51:16")}
    assert findings_of(case, "fencing") == [("self-fence", "pve2")]
    assert headline_gives_cause(case)
    assert fields_of(case, "link_down_before") == fields_of(case, "link_still_down") == [{"numbers": "0"}]
    assert [fields["link_state"] for fields in fields_of(case, "network_trouble") if fields["nic"]] == ["down"]
    assert case.summary.status == "ongoing"


def test_only_ha_and_the_boot_acted_when_ha_moved_a_guest_back():
    response = leading_incident(recording_case("corosync-links-fail-in-turn")).response
    assert {step.automatic for step in response} == {True}


def test_guests_are_cut_off_before_the_fence_takes_them_down():
    case = recording_case("softdog-after-dead-bond")
    # The last line of the watchdog comes ten seconds before the reset.
    until_reset = measured("14:40:23"), measured("14:41:27", within_s=11)
    assert periods(case, "unreachable") == {"vm:103": until_reset, "vm:104": until_reset}
    assert findings_of(case, "fencing") == [("self-fence", "pve3")]
    assert [fields["other_nics"] for fields in fields_of(case, "without_ports")] == ["eno3"]


def test_the_peers_date_a_fence_that_left_no_line_and_no_cause_is_claimed():
    case = recording_case("softdog-all-lines-lost")
    starts = {guest: start for guest, (start, _) in periods(case, "down").items()}
    assert starts == {"vm:103": measured("14:56:18"), "vm:104": measured("14:56:18")}
    assert leading_incident(case).cause.basis == "unknown"


def test_a_dead_switch_cuts_off_all_guests_but_fences_only_the_armed_nodes():
    case = recording_case("switch-fences-armed-nodes")
    assert {node for _, *nodes in findings_of(case, "fencing") for node in nodes} == {"pve1", "pve2"}
    assert set(periods(case, "down")) == {"vm:100", "vm:101", "vm:102", "vm:103"}
    assert periods(case, "unreachable")["vm:104"] == (measured("15:00:58"), measured("15:03:03"))
    assert case.summary.status == "recovered"
