"""The report answers the ticket of a drill, and agrees with what the clients experienced."""

import pytest
from drill.truth import Truth, read_json
from support.checks.case_facts import leading_incident, leading_rows, listed_row
from support.recordings.index import names_with_check, recording_file
from support.shared_cases import recording_case, ticket_case

from pveforensics.model import ImpactLevel, Status
from pveforensics.model.actions import Verb
from pveforensics.timebase import SECOND

NAMES = names_with_check("ticket")


def truth_of(name):
    return read_json(recording_file(name, ".truth.json"), Truth)


def overlaps(row, outage):
    is_concurrent = row.start_us / SECOND <= outage.end_or_never and outage.start <= row.end_us / SECOND
    return row.subject == outage.subject and is_concurrent


@pytest.mark.parametrize("name", NAMES)
def test_the_ticket_leads_and_is_not_denied(name):
    case, truth = ticket_case(name), truth_of(name)
    incident = leading_incident(case)
    assert [(ticket.subject, ticket.incident) for ticket in case.reported] == [
        (truth.ticket_subject, incident.incident)
    ]
    assert incident.status is not Status.NO_FAILURE
    assert incident.impact_level is not ImpactLevel.NONE
    if truth.reported.end is None:
        assert incident.status is not Status.RECOVERED


@pytest.mark.parametrize("name", NAMES)
def test_each_guest_with_a_measured_row_was_out(name):
    outages = truth_of(name).outages
    rows = [row for row in leading_rows(ticket_case(name)) if row.kind == "guest" and row.basis != "reported"]
    invented = [row for row in rows if not any(overlaps(row, outage) for outage in outages)]
    assert invented == []


def test_a_start_before_the_logs_is_no_failure_that_a_late_ticket_could_mean():
    case = ticket_case("branch-office-offline")
    assert [(row.subject, row.basis) for row in leading_rows(case)] == [("vm:3001", "reported")]
    assert not case.reported[0].confirmed


@pytest.mark.parametrize(
    ("name", "guests"), [("reset-damages-root-disk", ["ct:3101"]), ("wrong-guest-destroyed-with-clients", [])]
)
def test_a_restored_guest_gets_a_check_for_missing_data_unless_its_finding_has_one(name, guests):
    checks = (repair for repair in recording_case(name).repairs if repair.procedure == "leftover-restored-guest")
    assert [guest for check in checks for guest in check.guests] == guests


def test_the_story_has_the_reason_only_of_the_guest_that_a_power_loss_left_down():
    failed_start = listed_row(ticket_case("nas-boots-after-node-with-clients"), "truenas was not online")
    assert (failed_start.guests, failed_start.result) == (("vm:3002",), "no_effect")


def test_the_save_by_the_hook_of_a_failed_container_is_no_edit():
    actions = recording_case("start-hook-fails-with-clients-collected").history.actions
    *_, edit, start = (action for action in actions if action.guest == "ct:3102")
    assert (edit.verb, start.verb, start.has_succeeded) == (Verb.CHANGE, Verb.START, False)
