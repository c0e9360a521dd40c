"""A ticket about the leading incident adds one sentence, and another one is told what was logged at its time."""

import pytest
from support.bundles.busy_nodes import BusyNodes, time_at
from support.checks.case_facts import leading_incident, missing_from, sentences_about
from support.recordings.index import names_with_check
from support.shared_cases import recording_case, ticket_case

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.story.statements import StatementKind

NO_POWERDOWN = "VM quit/powerdown failed - got timeout"


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def story_of(case):
    """Return the status, the table and the statements of the leading story, except the sentence about the ticket."""
    story = ToldReport(make_document(case)).story
    rows = [(row.what, row.effect, row.start, row.until) for row in story.impact]
    told = [(each.part, each.text) for each in story.statements if each.kind != StatementKind.SELECTION]
    return story.outcome.name, story.outcome.end, rows, told


@pytest.mark.parametrize("name", names_with_check("ticket"))
def test_the_ticket_of_a_recording_changes_nothing_but_the_choice(name):
    plain, answered = recording_case(name), ticket_case(name)
    if answered.reported[0].confirmed and answered.summary.incident == plain.summary.incident:
        assert story_of(answered) == story_of(plain)
        return
    # Its subject is no part of the incident that leads without it, and that incident stays in the report.
    assert answered.reported[0].subject not in {
        row.subject for row in plain.outages if row.incident == plain.summary.incident
    }
    assert plain.summary.incident in {incident.incident for incident in answered.summary.incidents}


@pytest.mark.parametrize(
    ("guest", "at", "ended"), [("100", 5100, None), ("200", 5040, 5400), ("100", 5400, 5400)], ids=str
)
def test_a_ticket_about_a_requested_stop_changes_no_statement(nodes, guest, at, ended):
    nodes.task(5000, "stop", 100).task(5010, "stop", 200).task(5370, "start", 100).task(5380, "start", 200)
    plain = nodes.analyze()
    answered = nodes.analyze(outages=(guest,), at=time_at(at), ended=ended and time_at(ended))
    assert answered.reported[0].confirmed
    assert story_of(answered) == story_of(plain)
    assert missing_from(" ".join(step.text for step in leading_incident(plain).response), "VM 100", "CT 200") == []


def test_a_ticket_that_is_longer_than_the_failure_only_adds_its_row(nodes):
    plain = nodes.crash(5000, 5100).analyze()
    answered = nodes.analyze(outages=("100",), at=time_at(4980), ended=time_at(6600))
    assert not answered.reported[0].confirmed
    assert story_of(answered)[-1] == story_of(plain)[-1]


@pytest.mark.parametrize(
    ("verb", "error"),
    [("reboot", NO_POWERDOWN), ("snapshot", "VM 100 qmp command 'savevm-start' failed - got timeout")],
)
def test_a_ticket_selects_the_request_that_its_guest_did_not_answer(nodes, verb, error):
    nodes.task(5100, verb, 100, error, lasts=60)
    assert leading_incident(nodes.analyze(outages=("100",), at=time_at(5040))).kind == "task-failed"
    assert leading_incident(nodes.analyze(outages=("101",), at=time_at(5040))).kind == "reported-outage"


def test_an_unconfirmed_ticket_is_told_the_failed_backup_of_its_time(nodes):
    nodes.task(5100, "vzdump", 100, "could not activate storage 'usb': storage 'usb' is disabled")
    incident = leading_incident(nodes.analyze(outages=("100",), at=time_at(5040)))
    assert incident.kind == "reported-outage"
    assert "usb" in sentences_about(incident)


@pytest.mark.parametrize(("guest", "at", "is_told"), [(100, 4020, True), (200, 4020, True), (100, 6600, False)])
def test_an_unconfirmed_ticket_is_told_the_backup_that_was_running(nodes, guest, at, is_told):
    case = nodes.backup(3600, guest, lasts=1800).analyze(outages=(str(guest),), at=time_at(at))
    sentences = sentences_about(leading_incident(case))
    assert (missing_from(sentences, "01:00:00", "01:30:00") == []) is is_told
    assert ("fleecing" in sentences) is (is_told and guest == 100)
    assert "latest_evidence" not in {fact.topic for fact in case.summary.facts}


@pytest.mark.parametrize(("guest", "is_confirmed"), [("100", True), ("101", False)])
def test_a_ticket_about_a_backup_selects_the_job_that_waited_for_the_lock(nodes, guest, is_confirmed):
    nodes.task(3600, "vzdump", 100, "", program="pvescheduler")
    nodes.log(14400, "pvescheduler[3600]: can't acquire lock '/var/run/vzdump.lock' - got timeout")
    case = nodes.analyze(end=18000, outages=(f"backup:{guest}",), at=time_at(3600))
    assert case.reported[0].confirmed is is_confirmed
    assert (leading_incident(case).kind == "backup-task-failed") is is_confirmed
