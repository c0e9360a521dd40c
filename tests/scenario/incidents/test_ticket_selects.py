"""A ticket about the leading incident adds one sentence, and another one is told what was logged at its time."""

import pytest
from support.bundles.busy_nodes import BusyNodes, time_at
from support.checks.case_facts import (
    explanation_of,
    leading_incident,
    listed_rows,
    marked_rows,
    missing_from,
    printed_headline,
    whole_story,
)
from support.recordings.index import names_with_ticket
from support.shared_cases import recording_case, ticket_case

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.statements import StatementKind, StoryPart

NO_POWERDOWN = "VM quit/powerdown failed - got timeout"


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def story_of(case):
    """Return the status, the table and the statements of the leading story, except what the ticket states."""
    story = StoryReport(make_document(case)).story
    rows = [(row.what, row.effect, row.start, row.until) for row in story.impact if "reported" not in row.effect]
    told = [(each.part, each.text) for each in story.statements if each.kind != StatementKind.SELECTION]
    return story.outcome.name, story.outcome.end, rows, told


def ranks_of(case):
    return {incident.incident: incident.rank for incident in case.summary.incidents}


def without_other_matters(story):
    *outcome_and_rows, told = story
    return *outcome_and_rows, [(part, text) for part, text in told if part != StoryPart.OTHER_MATTERS]


@pytest.mark.parametrize("name", names_with_ticket())
def test_the_ticket_of_a_recording_changes_nothing_but_the_choice(name):
    plain, answered = recording_case(name), ticket_case(name)
    assert sorted(ranks_of(answered).values()) == list(range(1, len(answered.summary.incidents) + 1))
    assert ranks_of(plain).keys() <= ranks_of(answered).keys()
    if answered.summary.incident != plain.summary.incident:
        of_lead = (row for row in plain.outages if row.incident and row.incident == plain.summary.incident)
        assert not any(answered.history.tickets[0].is_about(row.subject) for row in of_lead)
    elif any(finding.needs_ticket for finding in answered.findings):
        # A silent VLAN counts only with a ticket, and then gets its line like any other outage.
        assert without_other_matters(story_of(answered)) == without_other_matters(story_of(plain))
    else:
        assert story_of(answered) == story_of(plain)
        assert ranks_of(answered) == ranks_of(plain)


def test_a_ticket_selects_an_incident_without_changing_any_rank(nodes):
    nodes.task(2000, "stop", 100).task(3200, "start", 100).crash(9000, 9100)
    plain, answered = nodes.analyze(), nodes.analyze(outages=("100",), at=time_at(2100), ended=time_at(3180))
    assert (leading_incident(plain).rank, leading_incident(answered).rank) == (1, 2)
    assert ranks_of(answered) == ranks_of(plain)


def test_an_incident_that_only_a_ticket_shows_leads_the_page_but_ranks_last(nodes):
    case = nodes.crash(9000, 9100).analyze(outages=("100",), at=time_at(2100), ended=time_at(3180))
    assert (leading_incident(case).kind, leading_incident(case).rank) == ("reported-outage", 2)


@pytest.mark.parametrize(("subjects", "selected"), [(("100", "200"), "vm:100"), (("200", "100"), "ct:200")])
def test_the_first_of_two_confirmed_subjects_selects_its_incident(nodes, subjects, selected):
    nodes.task(2000, "stop", 100).task(2900, "start", 100).task(3200, "stop", 200).task(4100, "start", 200)
    case = nodes.analyze(outages=subjects, at=time_at(2400), ended=time_at(3720))
    assert [outcome.subject for outcome in case.reported if outcome.incident == case.summary.incident] == [selected]


@pytest.mark.parametrize(
    ("name", "stated", "of_traffic"),
    [("guest-firewall-lacks-port", "12:51", "12:46"), ("branch-office-offline", "12:34", "12:31")],
)
def test_a_reported_time_is_that_of_the_ticket_and_not_that_of_the_traffic(name, stated, of_traffic):
    assert missing_from(printed_headline(ticket_case(name)), stated, of_traffic) == [of_traffic]
    assert listed_rows(ticket_case(name), "was reported unavailable") == []


def test_a_firewall_that_likely_explains_a_ticket_is_named_with_its_ports():
    assert "TCP port 443" in whole_story(ticket_case("guest-firewall-lacks-port"))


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


def test_a_ticket_about_one_of_two_stopped_guests_adds_no_count_of_its_own(nodes):
    plain = nodes.task(5000, "stop", 100).task(5010, "stop", 200).analyze()
    answered = nodes.analyze(outages=("100",), at=time_at(5100))
    with_ticket, without = (
        [text for part, text in story_of(case)[-1] if part == StoryPart.ALERT] for case in (answered, plain)
    )
    assert (answered.reported[0].confirmed, with_ticket) == (True, without)


@pytest.mark.parametrize(("second", "is_listed"), [(5430, True), (9000, False)], ids=["last minute", "later"])
def test_the_list_of_a_reported_outage_ends_with_its_ticket(nodes, second, is_listed):
    case = nodes.task(second, "reboot", 100).analyze(outages=("100",), at=time_at(4800), ended=time_at(5400))
    assert bool(listed_rows(case, "rebooted")) is is_listed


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
    case = nodes.analyze(outages=("100",), at=time_at(5040))
    assert leading_incident(case).kind == "reported-outage"
    assert "usb" in " ".join(text for _, text in story_of(case)[-1])


@pytest.mark.parametrize(("guest", "at", "is_told"), [(100, 4020, True), (200, 4020, True), (100, 6600, False)])
def test_an_unconfirmed_ticket_is_told_the_backup_that_was_running(nodes, guest, at, is_told):
    case = nodes.backup(3600, guest, lasts=1800).analyze(outages=(str(guest),), at=time_at(at))
    sentences = whole_story(case)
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


@pytest.mark.parametrize(("at", "is_covered"), [(-5 * 3600, False), (-300, True), (2000, True), (5 * 3600, False)])
def test_a_ticket_without_an_end_needs_logs_of_its_start(nodes, at, is_covered):
    case = nodes.task(5000, "snapshot", 100, "snapshot feature is not available").analyze(
        outages=("100",), at=time_at(at)
    )
    assert ("do not cover" not in case.summary.headline) is is_covered
    assert bool(listed_rows(case)) is is_covered
    assert any("switch" in text for _, text in story_of(case)[-1]) is is_covered


def restart_network(nodes, at):
    """Restart the network of alpha, which detaches VM 100 from its bridge for good."""
    nodes.files["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"] += "net0: virtio=BC:24:11:00:01:00,bridge=vmbr0\n"
    nodes.log(at, "systemd[1]: Stopping networking.service - Network initialization...")
    nodes.log(
        at + 2, "kernel: vmbr0: port 2(tap100i0) entered disabled state", "kernel: tap100i0: left allmulticast mode"
    )
    nodes.log(at + 2, "kernel: vmbr0: port 1(eno1) entered disabled state", "kernel: eno1: left promiscuous mode")
    nodes.log(at + 3, "systemd[1]: Stopped networking.service - Network initialization.")
    nodes.log(at + 3, "systemd[1]: Starting networking.service - Network initialization...")
    nodes.log(at + 8, "kernel: vmbr0: port 1(eno1) entered forwarding state")
    return nodes.log(at + 9, "systemd[1]: Finished networking.service - Network initialization.")


@pytest.mark.parametrize(("at", "is_explained"), [(4800, False), (4980, True), (5040, True)])
def test_the_cause_of_a_reported_outage_cannot_follow_its_start(nodes, at, is_explained):
    plain = restart_network(nodes, 5020).analyze()
    answered = nodes.analyze(outages=("alpha",), at=time_at(at), ended=time_at(5160))
    assert answered.summary.headline == plain.summary.headline
    assert len(marked_rows(plain, "trigger")) == 1
    assert bool(marked_rows(answered, "trigger")) is is_explained
    questions = [text for text in explanation_of(answered, "question") if "01:20" in text]
    assert bool(questions) is not is_explained
    assert any("switch" in text for _, text in story_of(answered)[-1]) is not is_explained
