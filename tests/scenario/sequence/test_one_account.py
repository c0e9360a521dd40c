"""The list is the only account of an incident: each fact is in one row, and every output keeps the key rows."""

import pytest
from support.checks.case_facts import explanation_of, listed_row, listed_rows
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import tell_report
from pveforensics.report.text_reading import TextReading


def told(name):
    return tell_report(make_document(recording_case(name)))


def follow_ups(name):
    return " ".join(each.text for each in told(name).story.statements if each.part == "follow_up")


def test_a_boot_is_one_row_with_its_guests():
    case = recording_case("nas-export-denied")
    assert listed_row(case, "CT 241", "VM 137").text.startswith("kauri booted and started ")
    assert "failed to start" in listed_rows(case, "VM 132")[0].text


def test_a_login_is_named_once():
    assert len(listed_rows(recording_case("qmeventd-not-running"), "logged in from 10.62.4.90")) == 1


def test_the_move_and_the_error_state_of_an_ha_guest_are_rows():
    case = recording_case("ha-second-disk-is-local")
    assert listed_row(case, "HA moved VM 102 from pve3 to pve2").at < listed_row(case, "error state").at
    assert len(explanation_of(case, "mechanism")) == 1


def test_a_bound_stands_with_the_time_and_not_in_the_sentence():
    row = listed_row(recording_case("nas-export-denied"), "denied access")
    assert (row.bound, row.text.split()[0]) == ("latest", "Storage")
    report = told("nas-export-denied")
    times = [time for time, _ in TextReading(report).dated_rows(15)]
    assert any(time.startswith("by ") for time in times)
    assert '<span class="bound">by</span>' in report_html(report)
    assert not any("this time" in statement.text for statement in report.story.statements)


def test_a_shortened_list_keeps_the_trigger_the_onset_and_the_fix_and_counts_the_rest():
    report = told("data-disk-not-mounted")
    reading = TextReading(report)
    kept = [row for row in reading.sequence if row.is_key]
    assert {row.label for row in kept if row.label} == {"Trigger", "Fix"}
    assert any("was offline" in row.text for row in kept)
    assert len(reading.dated_rows(0)) == len(kept) < len(reading.sequence)
    assert f"{len(reading.sequence) - len(kept)} more events" in reading.name_omissions(9, 0, 9)


@pytest.mark.parametrize(
    ("name", "is_advised"), [("firewall-drops-corosync", False), ("softdog-after-lost-link", True)]
)
def test_the_switch_is_suspected_only_if_no_listed_change_explains_the_outage(name, is_advised):
    assert ("switch log" in follow_ups(name)) == is_advised
