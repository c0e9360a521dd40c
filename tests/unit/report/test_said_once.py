"""The brief has each fact once, and every status has one time of recovery."""

from pathlib import Path

import pytest
from msgspec.structs import replace
from support.checks.impact_rows import shown_rows
from support.shared_cases import recording_case, shared_case

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.case.restore import restore_rows
from pveforensics.incidents.totals import as_estimate, sum_rows
from pveforensics.model import NotRead, WallClock
from pveforensics.model.evidence import TIME_LIMIT
from pveforensics.report.brief.content import Brief
from pveforensics.report.clock import ReportClock, date_recovery
from pveforensics.report.completeness import may_hide_something
from pveforensics.report.html import report_html
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.story.compose import StoryReport
from pveforensics.sources.saved_text.own_outputs import is_own_output
from pveforensics.timebase import parse_moment


def at(time, day=14):
    return f"2026-03-{day}T{time}:00.000Z"


def outage(subject, start, end, **fields):
    seconds = (time_us(end) - time_us(start)) / 1e6
    (row,) = restore_rows([schema.OutageRow(subject=subject, start=start, end=end, duration_s=seconds, **fields)])
    return as_estimate(row)


def brief_of(document):
    report = StoryReport(document)
    return Brief(report)


CLOCK = ReportClock(WallClock(), time_us(at("02:00")))


@pytest.fixture(scope="module")
def fenced():
    return make_document(shared_case(Path(__file__).parents[3] / "demo" / "demo-cluster.tgz"))


@pytest.mark.parametrize(
    ("exact", "rounded"),
    [
        ("for 34 min from 2026-03-14 02:10:59 UTC", "for 34 min from 02:10"),
        ("“timeout after 90 s” and 0.125 s", "“timeout after 90 s” and 0.125 s"),
    ],
)
def test_rounding_changes_only_times(exact, rounded):
    assert plain_prose(exact, CLOCK.with_rounding()) == rounded


@pytest.mark.parametrize(
    ("end", "fields", "checked", "words"),
    [
        (at("02:13"), {}, at("02:40"), " at 02:13 UTC, last checked at 02:40"),
        (at("02:13"), {}, at("02:13"), " at 02:13 UTC"),
        (at("02:13"), {"end_bound": "latest"}, at("02:40"), " by 02:13 UTC, last checked at 02:40"),
        (at("02:13"), {"end_bound": "earliest"}, at("02:40"), ", last checked at 02:40 UTC"),
        (at("01:00", 15), {}, at("08:00", 15), " on 15 Mar at 01:00 UTC, last checked at 08:00"),
        (at("23:00"), {}, at("08:00", 15), " on 14 Mar at 23:00 UTC, last checked on 15 Mar at 08:00"),
    ],
)
def test_the_status_has_the_return_of_the_last_guest_and_then_the_check(end, fields, checked, words):
    outages = [outage("node:oak", at("02:00"), at("02:05")), outage("vm:100", at("02:00"), end, **fields)]
    assert date_recovery(sum_rows(outages, parse_moment(at("02:05"))).end, time_us(checked), CLOCK) == words
    assert is_own_output(f"oak failed.\n\nStatus: Recovered{words}.\n\nWHAT TO DO\n".encode())


@pytest.mark.parametrize(("is_close", "duration"), [(True, "about 30 min"), (False, "at least 30 min")])
def test_only_a_bound_within_a_poll_is_about(is_close, duration):
    lost = outage(
        "storage:nas@oak", at("02:00"), at("02:30"), start_bound="latest", bound="at_least", start_close=is_close
    )
    (row,) = shown_rows([lost])
    assert row.duration == duration


@pytest.mark.parametrize(
    ("first", "again", "cells", "bars"),
    [
        ("hung", "02:30", ("Hung, then down", "34 min"), 1),
        ("hung", "02:32", ("Hung, then down", "32 min in all"), 2),
        ("down", "02:32", ("Down twice", "32 min in all"), 2),
    ],
)
def test_a_guest_has_one_row_with_a_bar_for_each_period(first, again, cells, bars):
    earlier = outage("vm:100", at("02:00"), at("02:30"), effect=first)
    (row,) = shown_rows([earlier, outage("vm:100", at(again), at("02:34"), effect="down")])
    assert ((row.effect, row.duration), len(row.periods)) == (cells, bars)


@pytest.mark.parametrize(
    ("fields", "look"),
    [
        ({}, ("measured", False, False)),
        ({"start_bound": "earliest", "start_close": True}, ("measured", False, False)),
        ({"start_bound": "earliest"}, ("bounded", False, False)),
        ({"start_bound": "latest", "end_bound": "latest"}, ("bounded", True, False)),
        ({"end_bound": "earliest"}, ("measured", False, True)),
        ({"basis": "reported"}, ("reported", False, False)),
    ],
)
def test_a_bar_shows_how_well_its_edges_are_known(fields, look):
    (row,) = shown_rows([outage("vm:100", at("02:00"), at("02:30"), **fields)])
    (bar,) = row.periods
    assert (bar.certainty, bar.has_open_start, bar.has_open_end) == look


def test_the_reported_rest_of_an_outage_has_a_bar_of_its_own():
    measured = outage("vm:100", at("02:00"), at("02:10"), effect="down")
    rows = shown_rows([measured, outage("vm:100", at("02:10"), at("02:50"), basis="reported")])
    assert [[bar.certainty for bar in row.periods] for row in rows] == [["measured"], ["reported"]]


@pytest.mark.parametrize(
    ("ends", "duration"),
    [(("00:52", "01:19"), "about 1 min"), (("00:31", "00:55"), "31 s to 55 s"), (("01:15", "01:19"), "about 79 s")],
)
def test_a_shared_row_has_seconds_only_if_they_fit_each_guest(ends, duration):
    guests = enumerate((f"2026-03-14T02:{end}.000Z" for end in ends), 100)
    (row,) = shown_rows([outage(f"vm:{vmid}", at("02:00"), end, bound="about") for vmid, end in guests])
    assert row.duration == duration


@pytest.mark.parametrize(("lag_s", "duration"), [(10, "90 s each, staggered"), (1, "90 s")])
def test_a_shared_row_says_why_its_times_span_more_than_its_duration(lag_s, duration):
    lagging = outage("vm:101", f"2026-03-14T02:00:{lag_s:02}.000Z", f"2026-03-14T02:01:{30 + lag_s}.000Z")
    (row,) = shown_rows([outage("vm:100", at("02:00"), "2026-03-14T02:01:30.000Z"), lagging])
    assert row.duration == duration


def test_a_known_problem_is_not_presented_as_the_outage_of_a_quiet_night(fenced):
    incidents = [replace(incident, long_standing=True, status="ongoing") for incident in fenced.summary.incidents]
    summary = replace(fenced.summary, incidents=incidents, news_status="no_failure", headline="Nothing new was found.")
    brief = brief_of(replace(fenced, summary=summary))
    assert (brief.title.text, brief.story.outcome.status) == (summary.headline, "no_failure")
    assert (brief.lead, brief.rows, brief.events) == ([], [], [])


def test_the_brief_of_a_fence_has_its_mechanism_its_proof_and_no_repetition(fenced):
    brief = brief_of(fenced)
    assert not any("was reset" in event.text for event in brief.events)
    # The title has the cause, and one row has its time.
    assert " ".join(each.text for each in (*brief.lead, *brief.sequence, *brief.events)).count("lost its link") == 1
    assert any("quorum" in event.text for event in brief.events)
    assert len(brief.follow_ups) <= 3
    cause, _, recovery = (each.line.text for each in brief.lines)
    assert "Link is Down" in cause
    assert "primary component" in recovery


@pytest.mark.parametrize(("name", "storage"), [("switch-reboots", ("", True)), ("nas-share-full", ("full", False))])
def test_a_storage_has_its_condition_and_only_a_poll_dates_it_closely(name, storage):
    outages = recording_case(name).outages
    assert {(row.condition, row.start_close) for row in outages if row.subject.startswith("storage:")} == {storage}


def test_a_stated_cause_replaces_the_next_test(fenced):
    cause = schema.Annotation(text="A typo.", incident=fenced.summary.incident, kind="cause")
    briefs = map(brief_of, (fenced, replace(fenced, annotations=[cause])))
    assert [sum(goal.kind == "test" for goal in brief.follow_ups) for brief in briefs] == [1, 0]


def test_the_page_has_one_table_and_the_box_for_lost_data(fenced):
    page = report_html(replace(fenced, impact=[replace(row, data_age_s=300) for row in fenced.impact]))
    first_screen = page.partition("<h2>Timeline")[0]
    assert (
        first_screen.partition("Other downtime")[0].count('<table class="guests'),
        first_screen.count("<b>Data loss:</b>"),
    ) == (1, 1)


@pytest.mark.parametrize(
    ("command", "status", "is_warned"),
    [
        ("zpool-status", "recovered", False),
        ("zpool-status", "no_failure", True),
        ("zpool-status", "unknown", False),
        ("journal", "recovered", True),
    ],
)
def test_a_command_that_timed_out_matters_only_if_it_could_change_the_result(command, status, is_warned):
    document = schema.Document(
        schema=schema.SCHEMA,
        complete=False,
        not_read=[NotRead(f"oak/commands/{command}.txt", TIME_LIMIT)],
        findings=[schema.Finding(id="f-1", class_="storage_failure")],
    )
    lead = schema.IncidentSummary(incident="i-1", status=status, roles=[schema.FindingRole("failure", ("f-1",))])
    assert may_hide_something(document, lead) is is_warned


def test_a_period_whose_edges_read_alike_is_one_time():
    text = "Between 2026-03-14 02:13:14 UTC and 2026-03-14 02:13:21 UTC, both failed."
    assert plain_prose(text, CLOCK).startswith("Between 02:13:14 and 02:13:21,")
    assert plain_prose(text, CLOCK.with_rounding()).startswith("At 02:13,")
    assert plain_prose(text.replace("13:21", "14:01"), CLOCK.with_rounding()).startswith("Between 02:13 and 02:14,")


def test_a_brief_with_seconds_marks_only_the_ends_that_are_bounds():
    brief = brief_of(make_document(recording_case("switch-reboots")))
    assert brief.story.shows_seconds
    bounded = {row.subjects[0].partition(":")[0] for row in brief.rows if row.until.startswith("No later than")}
    assert bounded == {"storage"}
    assert len(brief.rows) > 2
