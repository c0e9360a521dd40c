"""A report says no more than was true, and lists what was done."""

import pytest
from drill.truth import Truth, read_json
from support.checks.case_facts import leading_incident, leading_rows
from support.checks.less_evidence import is_in_plain_bundle, write_reduced
from support.recordings.index import names_with_check, recording_file, recording_path
from support.shared_cases import recording_case

from pveforensics.incidents.totals import sum_by_subject
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.timebase import SECOND

NAMES = names_with_check("useless-attempts")
UNNOTICED_S = 150
"""The kernel reports a stalled task only after two minutes."""

each_recording = pytest.mark.parametrize("name", NAMES)


def plain_case_of(name, folder):
    bundle = write_reduced(recording_path(name), folder / "plain.tar", is_in_plain_bundle)
    return analyze([str(bundle)], load_pack(examples=False), Options(logs=False))


def truth_of(name):
    return read_json(recording_file(name, ".truth.json"), Truth)


def steps_at(name, action):
    steps = (step for step in leading_incident(recording_case(name)).response if not step.automatic)
    return [step for step in steps if action.at - 5 <= step.at.us / SECOND <= action.until + 5]


def totals_of(name):
    return {total.first.subject: total for total in sum_by_subject(leading_rows(recording_case(name)))}


@each_recording
def test_the_status_is_true(name):
    assert leading_incident(recording_case(name)).status == (
        "recovered" if truth_of(name).healthy_at_end else "ongoing"
    )


@each_recording
def test_no_useless_attempt_is_credited(name):
    steps = [
        step for action in truth_of(name).actions if action.role == "false_start" for step in steps_at(name, action)
    ]
    assert steps
    assert [step.text for step in steps if step.result.is_credited] == []


@pytest.mark.parametrize("name", ["flaky-nas-dies", "nas-drops-three-times", "nas-full", "storage-only-disabled"])
def test_each_request_for_an_affected_guest_is_listed(name):
    work = (action for action in truth_of(name).actions if action.role in ("false_start", "repair"))
    requests = [action for action in work if action.text.startswith("POST") and "/status/" in action.text]
    assert requests
    assert [request.text for request in requests if not steps_at(name, request)] == []


@each_recording
def test_each_guest_has_its_measured_downtime_and_none_of_it_is_planned(name):
    truth = truth_of(name)
    measured = {}
    for outage in truth.outages:
        if outage.kind in ("vm", "ct") and not outage.planned and outage.start > truth.fault.at - 60:
            seconds = min(outage.end_or_never, truth.after_at) - outage.start
            measured[outage.subject] = measured.get(outage.subject, 0) + seconds
    guests = {subject: total for subject, total in totals_of(name).items() if total.first.kind == "guest"}
    assert {guest: total.seconds for guest, total in guests.items()} == pytest.approx(
        measured, abs=UNNOTICED_S, rel=0.05
    )
    assert not any(row.planned for total in guests.values() for row in total.rows)


def test_three_dropouts_are_three_periods_of_each_subject():
    assert {len(total.periods) for total in totals_of("nas-drops-three-times").values()} == {3}


def test_a_guest_that_hung_and_was_stopped_has_one_open_period():
    (period,) = totals_of("storage-only-disabled")["vm:107"].periods
    assert [(row.effect, row.ongoing) for row in period] == [("hung", False), ("down", True)]


def test_the_return_of_the_link_is_the_only_credited_step():
    steps = leading_incident(recording_case("switch-recovers-after-restart")).response
    assert [(step.automatic, step.actor) for step in steps if step.result.is_credited] == [(True, None)]


@pytest.mark.parametrize(
    ("name", "subject"),
    [
        ("nas-drops-three-times", "storage:vmstore@prox03"),
        ("nas-full", "storage:synology@cedar"),
        ("wrong-bridge-port-reset", "node:prox01"),
    ],
)
def test_each_return_of_what_had_failed_is_a_step(name, subject):
    steps = leading_incident(recording_case(name)).response
    returns_us = [step.at.us for step in steps if step.automatic and not step.actor and step.result == "ended"]
    ends_us = [period[-1].end_us for period in totals_of(name)[subject].periods]
    assert returns_us == pytest.approx(ends_us, abs=2 * SECOND, rel=0)


def test_a_plain_bundle_keeps_no_repaired_bridge_open_and_stops_no_guest_that_never_started(tmp_path):
    case = plain_case_of("wrong-bridge-port-reset", tmp_path)
    assert leading_incident(case).status != "ongoing"
    assert {row.subject for row in leading_rows(case) if row.kind == "guest"} == {"ct:410", "vm:310"}


def test_a_plain_bundle_has_the_guests_of_a_storage_that_was_disabled_after_it_had_failed(tmp_path):
    rows = leading_rows(plain_case_of("storage-only-disabled", tmp_path))
    assert {row.subject for row in rows if row.effect == "hung"} == {"vm:105", "vm:107"}
