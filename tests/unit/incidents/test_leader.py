"""What leads a report on a cluster with a past, what is listed below it, and what `--at` selects."""

import pytest
from msgspec.structs import replace
from small_cases import DAY_S, at, downtime, finding, reset, weeks
from support.checks.case_facts import explanation_of, missing_from, other_problems, what_happened
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.migration.summaries import complete_summary
from pveforensics.model import Course, Criticality, Ending, GuestEffect, Headline, Options, RuleTraits
from pveforensics.report.labels import OTHER_PROBLEMS
from pveforensics.report.terminal import terminal_answer
from pveforensics.summary.stored_incidents import lead_with_time

NOW = 21 * DAY_S
HOUR_S = 3600


def failure(node, start, end, class_, **keys):
    headline = Headline(says=f"had a {class_}", now=f"has a {class_}")
    return finding(node, start, end, rule=class_, class_=class_, headline=headline, **keys)


def failed_task(start):
    keys = {"criticality": Criticality.LOW, "course": Course.EVENT, "ending": Ending.LAST_MESSAGE}
    return failure("beta", start, start, "task_failure", guests=("vm:101",), **keys)


def stop(start):
    return failure("gamma", start, None, "guest_stopped", criticality=Criticality.INFO, guests=("vm:103",))


LAST_NIGHT = reset(start=NOW - 8 * HOUR_S, end=NOW - 8 * HOUR_S + 120)
LAST_WEEK = reset(start=NOW - 5 * DAY_S, end=NOW - 5 * DAY_S + 120)
LAST_MONTH = reset(start=2 * DAY_S, end=2 * DAY_S + 120)
OLD_JOB = failure("beta", DAY_S, None, "replication_failure", course=Course.FAULT, guests=("vm:101",))
NEW_JOB = failure("beta", NOW - DAY_S, None, "replication_failure", course=Course.FAULT, guests=("vm:101",))
FAILED_BACKUP = replace(failed_task(NOW - HOUR_S), traits=RuleTraits(interrupts="backups"))
WRONG_CLOCK = failure("beta", NOW - HOUR_S, None, "clock_jump")
RISK = failure("beta", None, None, "ha_replication_mismatch", course=Course.FAULT, guests=("vm:102",))
HUNG_GUEST = failure("beta", NOW - 2 * DAY_S, None, "storage_failure", guests=("vm:101",), impact=GuestEffect("hung"))


@pytest.mark.parametrize(
    ("leader", "other", "is_other_listed"),
    [
        pytest.param(replace(HUNG_GUEST, start=at(NOW - 20 * HOUR_S)), LAST_NIGHT, False, id="a guest that is out now"),
        pytest.param(LAST_NIGHT, HUNG_GUEST, True, id="a guest that has been out for days"),
        pytest.param(LAST_NIGHT, OLD_JOB, True, id="a failure of weeks hides no outage"),
        pytest.param(LAST_NIGHT, FAILED_BACKUP, False, id="a backup gives way to a node of the same day"),
        pytest.param(FAILED_BACKUP, LAST_WEEK, False, id="but not to one of an earlier day"),
        pytest.param(LAST_NIGHT, failed_task(NOW - HOUR_S), False, id="a newer failure that cost nothing"),
        pytest.param(LAST_WEEK, failed_task(NOW - HOUR_S), False, id="that failure after an outage of the last week"),
        pytest.param(failed_task(NOW - HOUR_S), LAST_MONTH, False, id="that failure after an older outage"),
        pytest.param(LAST_NIGHT, failed_task(NOW - 2 * DAY_S), False, id="a newer outage"),
        pytest.param(LAST_NIGHT, WRONG_CLOCK, True, id="a newer failure that touched no guest"),
        pytest.param(LAST_WEEK, WRONG_CLOCK, True, id="nor does it displace an outage of the last week"),
        pytest.param(failed_task(NOW - 6 * DAY_S), RISK, False, id="a risk displaces no recent failure"),
        pytest.param(stop(NOW - HOUR_S), LAST_WEEK, False, id="a stop after an outage of an earlier day"),
        pytest.param(LAST_WEEK, stop(NOW - 300), True, id="unless that stop is short"),
        pytest.param(LAST_NIGHT, stop(NOW - HOUR_S), True, id="a stop after an outage of the last day"),
        pytest.param(LAST_NIGHT, stop(NOW - 9 * HOUR_S), True, id="a stop before it"),
        pytest.param(NEW_JOB, stop(NOW - HOUR_S), True, id="a stop during an ongoing failure"),
        pytest.param(stop(NOW - HOUR_S), OLD_JOB, True, id="a stop during a known problem"),
    ],
)
def test_what_leads(leader, other, is_other_listed):
    case = weeks(leader, other)
    summary = case.summary
    assert summary.findings[0] == leader.id
    assert {incident.head: incident.rank for incident in summary.incidents} == {leader.id: 1, other.id: 2}
    assert [problem.findings for problem in other_problems(case)] == [[other.id]] * is_other_listed


def test_replication_that_is_still_failing_leads_over_a_repaired_crash():
    assert weeks(LAST_NIGHT, NEW_JOB).summary.findings[0] == NEW_JOB.id


def test_a_guest_without_a_known_restart_leads_over_an_outage_that_ended_later():
    start = NOW - HOUR_S
    repaired, open_ended = reset("beta", start, start + 600), reset("alpha", start + 300, start + 400)
    guests = downtime("vm:101", start, start + 600, node_before="beta") + downtime("vm:100", start + 300, None)
    assert weeks(repaired, open_ended, intervals=guests).summary.findings[0] == open_ended.id


def test_a_risk_alone_is_no_failure_and_has_no_cause():
    summary = weeks(RISK).summary
    assert (summary.findings, summary.root_cause) == ((RISK.id,), None)
    assert (summary.status, summary.incidents[0].category, summary.incidents[0].cause.text) == (
        "no_failure",
        "risk",
        "",
    )


@pytest.mark.parametrize(
    ("moment", "wanted", "is_nearest"),
    [
        (NOW - 5 * DAY_S + 61, LAST_WEEK, False),
        (NOW - 5 * DAY_S + 281, LAST_WEEK, False),
        (NOW - 3 * DAY_S, OLD_JOB, False),
        (DAY_S - HOUR_S, OLD_JOB, True),
    ],
)
def test_a_time_selects_the_same_incident_in_a_case_and_in_its_stored_report(moment, wanted, is_nearest):
    findings = (OLD_JOB, LAST_WEEK, LAST_NIGHT)
    guest = downtime("vm:100", NOW - 5 * DAY_S, NOW - 5 * DAY_S + 300)
    plain = weeks(*findings, intervals=guest)
    selected = weeks(*findings, intervals=guest, options=Options(at=at(moment).iso())).summary
    assert selected.findings[0] == wanted.id
    assert ("nearest incident" in selected.selection) is is_nearest
    assert selected.incidents == plain.summary.incidents
    stored = lead_with_time(make_document(plain), at(moment).iso()).summary
    assert (stored.incident, stored.headline) == (selected.incident, selected.headline)


def test_a_report_without_ranks_gains_them_and_keeps_its_leader():
    document = make_document(weeks(OLD_JOB, LAST_NIGHT))
    bare = [replace(incident, rank=0, headline="", category="warning") for incident in document.summary.incidents]
    older = replace(document, summary=replace(document.summary, incidents=bare, incident=bare[0].incident))
    job, outage = complete_summary(older).summary.incidents
    assert (job.rank, outage.rank, outage.category) == (1, 2, "outage")
    assert outage.headline == document.summary.incidents[1].headline


def test_a_second_fault_that_keeps_a_guest_down_is_named_with_its_reason():
    case = recording_case("hosts-entry-half-repaired")
    assert missing_from(case.summary.headline, "CT 200 (dns01)", "pve-cluster", "hv01") == []
    assert "did not resolve" in what_happened(case)


def test_a_risk_that_only_delayed_a_restart_is_not_why_there_was_an_outage():
    assert not explanation_of(recording_case("power-loss-and-missing-bridge"), "contributing")


def test_the_status_below_the_headline_is_that_of_its_incident():
    case = weeks(LAST_NIGHT, WRONG_CLOCK)
    lead = next(incident for incident in case.summary.incidents if incident.head == LAST_NIGHT.id)
    screen = " ".join(terminal_answer(make_document(case)).split())
    assert (case.summary.incident, case.summary.status) == (lead.incident, "ongoing")
    assert (case.summary.news_status, case.summary.impact_level) == (lead.status, lead.impact_level)
    assert [problem.findings for problem in other_problems(case)] == [[WRONG_CLOCK.id]]
    assert OTHER_PROBLEMS in screen
    assert "ongoing" not in screen.lower()


def test_the_terminal_counts_the_newer_incident_that_gave_way():
    case = weeks(FAILED_BACKUP, LAST_NIGHT)
    screen = terminal_answer(make_document(case))
    assert "1 other incident" in " ".join(screen.split())


@pytest.mark.parametrize(("earlier_s", "gives_way"), [(500, False), (700, True)])
def test_an_outage_gives_way_to_an_earlier_one_with_five_times_the_harm(earlier_s, gives_way):
    start = NOW - 9 * HOUR_S
    earlier = reset("beta", start, start + earlier_s)
    guests = downtime("vm:101", start, start + earlier_s, node_before="beta")
    guests += downtime("vm:100", NOW - 8 * HOUR_S, NOW - 8 * HOUR_S + 100)
    summary = weeks(earlier, LAST_NIGHT, intervals=guests).summary
    assert summary.findings[0] == (earlier if gives_way else LAST_NIGHT).id


def test_only_an_old_leader_has_its_age():
    assert "about 5 days before the end of the logs" in weeks(LAST_MONTH, LAST_WEEK).at_end.brief
    assert "before the end" not in weeks(LAST_NIGHT).at_end.brief
