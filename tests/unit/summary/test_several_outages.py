"""A bundle with several outages opens with an overview, and the newest outage leads unless something is ongoing."""

import pytest
from small_cases import DAY_S, account, at, downtime, finding, reset, several_outages, weeks
from support.checks.case_facts import printed_headline

from pveforensics.case.document import make_document
from pveforensics.excerpts.steps import IncidentSteps
from pveforensics.model import Course, Criticality, GuestEffect, Headline
from pveforensics.report.terminal import terminal_summary

FAILED_BACKUP = {
    "rule": "backup",
    "class_": "task_failure",
    "criticality": Criticality.LOW,
    "course": Course.EVENT,
    "headline": Headline(subject="A backup", about="thing", says="failed"),
}


def resets(*starts):
    return [reset(start=start, end=start + 120) for start in starts]


def test_the_headline_names_the_newest_outage():
    case = several_outages()
    assert printed_headline(case).startswith("alpha was reset by its watchdog on 29 Mar")
    assert case.summary.impact_level == "unknown"


def test_what_is_ongoing_comes_first_and_keeps_the_headline():
    keys = {"class_": "network_failure", "guests": ("vm:100",), "impact": GuestEffect("unreachable")}
    cut = finding("beta", 20 * DAY_S + 3600, None, criticality=Criticality.LOW, **keys)
    summary = weeks(*resets(DAY_S, 20 * DAY_S), cut).summary
    assert summary.findings[0] == cut.id
    assert summary.impact_level == "critical"


def test_the_newest_outage_leads_over_a_heavier_one_whose_guests_leave_the_status_line():
    newest = finding("beta", 9 * DAY_S, 9 * DAY_S + 300)
    case = weeks(reset(), newest, intervals=downtime("vm:100", 600, 700))
    assert case.summary.findings == (newest.id,)
    assert "100" not in case.at_end.statement + case.at_end.detail


def test_a_later_warning_does_not_take_the_lead_from_an_outage():
    assert weeks(reset(), finding("beta", DAY_S, DAY_S + 5)).summary.findings == (reset().id,)


@pytest.mark.parametrize(
    ("failed_on", "headline"),
    [
        (1, "beta was rebooted as planned"),
        (19, "A backup failed"),
    ],
)
def test_planned_work_leads_only_over_a_failed_task_that_is_old(failed_on, headline):
    keys = {"class_": "planned_shutdown", "criticality": Criticality.INFO, "course": Course.EVENT}
    reboot = finding("beta", 20 * DAY_S, 20 * DAY_S + 100, headline=Headline(says="was rebooted as planned"), **keys)
    summary = weeks(finding(start=failed_on * DAY_S, end=failed_on * DAY_S, **FAILED_BACKUP), reboot).summary
    assert headline in summary.headline
    assert summary.status != "no_failure"


@pytest.mark.parametrize(("day", "is_risk_leading"), [(1, True), (20, False)])
def test_a_serious_risk_leads_only_over_a_minor_failure_that_is_old(day, is_risk_leading):
    keys = {"class_": "ha_replication_mismatch", "course": Course.FAULT, "headline": Headline(says="has no replica")}
    risk = finding("beta", None, None, **keys)
    start = day * DAY_S
    case = weeks(finding(start=start, end=start, **FAILED_BACKUP), risk)
    assert (case.summary.findings == (risk.id,)) == is_risk_leading
    assert ("This is a risk, not a failure." in case.summary.impact_reason) == is_risk_leading


def test_a_worse_outage_of_the_same_day_leads_and_the_newer_one_is_named():
    start = 20 * DAY_S
    guest = downtime("vm:104", start, start + 4 * 3600, node_before="beta")
    case = weeks(reset("beta", start, start + 4 * 3600), *resets(start + 6 * 3600), intervals=guest)
    assert case.summary.headline.startswith("beta was reset")
    assert "alpha was reset" in terminal_summary(make_document(case))


@pytest.mark.parametrize("second_start", [800, 2000])
def test_the_aftermath_of_one_outage_is_not_the_first_error_of_the_next(second_start):
    case = account(finding(start=600, end=700), finding("beta", second_start, second_start + 100))
    limit_us = IncidentSteps(case).earliest_own_error(case.summary.incidents[-1].incident)
    assert at(700).us < limit_us < at(second_start).us
