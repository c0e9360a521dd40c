"""A bundle with several outages opens with an overview, and the newest outage leads unless something is ongoing."""

import pytest
from small_cases import DAY_S, account, at, downtime, finding, line, reset, several_outages, weeks

from pveforensics.case.document import make_document
from pveforensics.excerpts.steps import IncidentSteps
from pveforensics.model import Course, Criticality, Event, GuestEffect, Headline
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


def test_outages_are_listed_by_impact_and_repeats_share_a_row():
    overview = several_outages().summary.overview
    assert [(row.title, row.impact_level, row.duration) for row in overview.rows] == [
        ("beta was reset by its watchdog", "major", "9 h 1 min"),
        ("alpha was reset by its watchdog, 3 times", "unknown", "2 min (the longest)"),
    ]
    assert overview.newest == overview.rows[1].incidents[0]
    assert len(overview.warnings) == 2


def test_the_headline_names_the_newest_outage():
    summary = several_outages().summary
    assert summary.headline.startswith("alpha was reset by its watchdog on 29 Mar")
    assert summary.impact_level == "unknown"


def test_the_terminal_lists_the_outages():
    text = " ".join(terminal_summary(make_document(several_outages())).split())
    assert "- beta was reset by its watchdog (18 Mar 02:00" in text


@pytest.mark.parametrize(
    ("hours", "pattern"),
    [
        ((24, 192, 360), "Each began on a Sunday at about 02:00."),
        ((24, 197, 370), "Each began on a Sunday."),
        ((21.9, 70.1, 94), "Each began at about 00:00."),
        ((24, 192), ""),
        ((24, 37, 50), ""),
        ((24, 53, 130), ""),
    ],
)
def test_a_pattern_needs_three_days_and_holds_for_every_repeat(hours, pattern):
    case = weeks(*resets(*(round(hour * 3600) for hour in hours)))
    assert [row.pattern for row in case.summary.overview.rows] == [pattern]


@pytest.mark.parametrize(("backups", "is_claimed"), [(3, True), (2, False)])
def test_a_backup_is_a_pattern_only_if_one_precedes_each_repeat(backups, is_claimed):
    starts = (100_000, 300_000, 700_000)
    events = tuple(
        Event(kind="backup.job_start", node="alpha", at=at(start - 300), evidence=(line("alpha", start - 300),))
        for start in starts[:backups]
    )
    pattern = weeks(*resets(*starts), events=events).summary.overview.rows[0].pattern
    assert ("start of a backup" in pattern) == is_claimed


def test_one_outage_or_two_views_of_one_have_no_overview():
    assert not weeks(reset(), finding(start=DAY_S, end=DAY_S, **FAILED_BACKUP)).summary.overview.rows
    assert not weeks(reset(), finding("beta", 610, 700)).summary.overview.rows


def test_what_is_ongoing_comes_first_and_keeps_the_headline():
    keys = {"class_": "network_failure", "guests": ("vm:100",), "impact": GuestEffect("unreachable")}
    cut = finding("beta", 20 * DAY_S + 3600, None, criticality=Criticality.LOW, **keys)
    summary = weeks(*resets(DAY_S, 20 * DAY_S), cut).summary
    assert [row.status for row in summary.overview.rows] == ["ongoing", "recovered"]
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
        (1, "beta was rebooted as planned on 3 Apr at 02:00. The report also lists 1 separate failure."),
        (19, "A backup failed on 2 Apr at 02:00."),
    ],
)
def test_planned_work_leads_only_over_a_failed_task_that_is_old(failed_on, headline):
    keys = {"class_": "planned_shutdown", "criticality": Criticality.INFO, "course": Course.EVENT}
    reboot = finding("beta", 20 * DAY_S, 20 * DAY_S + 100, headline=Headline(says="was rebooted as planned"), **keys)
    summary = weeks(finding(start=failed_on * DAY_S, end=failed_on * DAY_S, **FAILED_BACKUP), reboot).summary
    assert summary.headline == headline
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


def test_an_impact_without_downtime_mentions_the_downtime_of_other_incidents():
    keys = FAILED_BACKUP | {"class_": "stuck_lock", "criticality": Criticality.MEDIUM, "course": Course.FAULT}
    lock = finding("gamma", 21 * DAY_S - 60, None, **keys)
    case = weeks(*resets(1000, 50_000), lock, intervals=downtime("vm:104", 1000, 1100))
    assert case.summary.impact_reason.endswith("Guests were unavailable in 1 other incident.")
