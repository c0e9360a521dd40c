"""The writers mark by facts what the top of a story has, so that no output needs to compare sentences."""

import pytest
from support.checks.case_facts import leading_incident
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import tell_report

ROWS = ("step", "occurrence")


def statements_of(name, *parts):
    statements = tell_report(make_document(recording_case(name))).story.statements
    return [statement for statement in statements if statement.part in parts]


@pytest.mark.parametrize(
    ("name", "fact"),
    [
        ("iso-deleted", "does not exist"),
        ("disk-io-errors", "had I/O errors."),
        ("bridge-does-not-exist", "to bridge vmbr10"),
        ("timer-starts-corrected-vm", "to 48"),
        ("oom-in-container", "terminated celery"),
        ("wrong-guest-destroyed", "lost"),
        ("snapshot-gone-from-pool", "a snapshot that a disk no longer has"),
        ("backup-killed", "the guest was locked"),
    ],
)
def test_a_fact_is_told_once(name, fact):
    """The list has the events of the headline too, because it must read by itself."""
    telling = [each for each in statements_of(name, "title", "lead", "alert", "events", "steps") if fact in each.text]
    assert telling
    assert sum(each.kind in ROWS for each in telling) <= 1
    assert sum(each.kind not in ROWS for each in telling) <= 1


def test_a_cause_that_the_headline_only_sums_up_keeps_its_sentence():
    assert "flapped at least 3 times" in statements_of("link-flaps-then-stays-down", "events")[0].text


def test_what_several_nodes_point_to_is_only_likely():
    assert [each.basis for each in statements_of("rack-loses-power", "events") if each.kind == "cause"] == ["likely"]


def test_an_unknown_cause_names_all_nodes_of_the_failure():
    assert "douro and tejo" in leading_incident(recording_case("nas-dies")).headline


def test_a_reading_of_load_is_a_finding_but_no_incident_beside_an_outage():
    case = recording_case("qdevice-dead-in-maintenance")
    assert "pressure-high" in {finding.rule for finding in case.findings}
    assert "pressure-high" not in {incident.kind for incident in case.summary.incidents}
