"""An incident that does not lead has a line, a mark, a brief and a time that selects it."""

import re

import pytest
from msgspec.structs import replace
from small_cases import DAY_S, account, at, downtime, finding, reset, several_outages, weeks

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.incidents.selection import assign_own_times
from pveforensics.model import Criticality, Headline
from pveforensics.report.brief.content import Brief
from pveforensics.report.drawing.status_axis import FULL_WIDTH
from pveforensics.report.drawing.status_lanes import MOST_LANES, draw_status
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.next_incidents import NextIncidents, describe_duration
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.terminal import terminal_answer, terminal_summary
from pveforensics.summary.stored_incidents import lead_with_time
from pveforensics.timebase import SECOND


@pytest.fixture(scope="module")
def report():
    return ToldReport(make_document(several_outages()))


def row(incident, subject, start, end, **keys):
    times = {"start": at(start).iso(), "end": end and at(end).iso(), "duration_s": end and end - start}
    return schema.OutageRow(subject=subject, effect="down", incident=incident and incident.incident, **times, **keys)


def with_rows(report, *rows):
    return ToldReport(replace(report.doc, outages=list(rows)))


def with_changed(report, incident, **changes):
    incidents = [replace(each, **changes) if each == incident else each for each in report.summary.incidents]
    return ToldReport(replace(report.doc, summary=replace(report.doc.summary, incidents=incidents)))


def brief_of(report, incident):
    return Brief(report.pages.get(incident.incident, report))


@pytest.mark.parametrize("write", [terminal_answer, terminal_summary])
def test_the_printed_options_select_the_next_three(report, write):
    selected = [lead_with_time(report.doc, time).summary.incident for time in re.findall(r"--at=(\S+)", write(report))]
    assert [report.summaries[key].rank for key in selected] == [2, 3, 4]


@pytest.mark.parametrize("start_us", [60 * SECOND, 61 * SECOND, 62 * SECOND - 1000])
def test_incidents_that_began_together_get_different_times(start_us):
    times = assign_own_times({"a": start_us, "b": start_us, "c": start_us, "alone": 62 * SECOND + 5000})
    assert len(set(times.values())) == 4
    assert times["alone"] == 62 * SECOND


@pytest.mark.parametrize(("start", "is_simultaneous"), [(650, True), (800, False)])
def test_an_outage_at_the_same_time_is_listed_whatever_its_rank(report, start, is_simultaneous):
    last = report.happened[-1]
    own = [row(report.lead, "vm:100", 600, 700), row(report.lead, "vm:100", 1000, 1100)]
    report = with_rows(report, *own, row(last, "web:gamma", start, 900))
    assert (last in NextIncidents(report).listed) == is_simultaneous
    (line,) = (matter.text for matter in brief_of(report, report.lead).other_matters)
    assert last.title in line
    assert ("at the same time" in line) == is_simultaneous
    known = with_changed(report, last, long_standing=True)
    assert not brief_of(known, known.lead).other_matters
    of_guest = ToldReport(replace(report.doc, guest_story=schema.GuestStory(guest="vm:100")))
    assert not brief_of(of_guest, of_guest.lead).other_matters


def test_the_duration_is_the_sum_of_the_rows_and_not_their_span(report):
    other = report.happened[1]
    report = with_rows(report, row(other, "vm:100", 600, 900), row(other, "vm:100", 7200, 7500))
    assert re.findall(r"\d+ (?:min|h)", describe_duration(report, other)) == ["10 min"]


def test_every_incident_has_a_brief(report):
    assert set(re.findall(r'data-brief="([^"]+)', report_html(report))) == set(report.summaries)


def test_the_brief_of_a_stop_does_not_borrow_the_leading_outage():
    headline = Headline(about="guests", says="was stopped")
    stop = finding("beta", 300, None, class_="guest_stopped", criticality=Criticality.INFO, headline=headline)
    case = account(
        replace(stop, guests=("vm:200",)), reset(start=2000, end=2100), intervals=downtime("vm:104", 2000, None)
    )
    report = ToldReport(make_document(case))
    brief = brief_of(report, report.happened[1])
    assert "VM 200" in brief.title.text
    assert brief.story.outcome.status != report.summary.status


def test_one_incident_has_neither_list_nor_chart():
    report = ToldReport(make_document(weeks(reset())))
    assert NextIncidents(report).listed == []
    assert draw_status(report) is None


def test_hundreds_of_guests_share_lanes_but_not_with_those_still_down(report):
    lasting = (row(report.lead, f"vm:{vmid}", DAY_S, None, ongoing=True) for vmid in (900, 901))
    past = (
        row(incident, f"vm:{vmid}", bit * DAY_S + 1, bit * DAY_S + 60)
        for vmid in range(100, 500)
        for bit, incident in enumerate(report.happened)
        if vmid >> bit & 1
    )
    chart = draw_status(with_rows(report, *lasting, *past))
    assert len(chart.lanes) == MOST_LANES
    assert set(chart.titles) == set(report.summaries)
    assert [lane.name for lane in chart.lanes if lane.marks[-1].end_x > 900] == ["VM 900 and 1 more"]


def test_a_lane_of_subjects_that_fared_differently_does_not_claim_each_outage_for_all(report):
    incidents = list(report.happened)
    rows = (
        row(incident, f"node:pve{number}", bit * DAY_S + 1, bit * DAY_S + 60)
        for number in range(1, 2 ** len(incidents))
        for bit, incident in enumerate(incidents)
        if number >> bit & 1
    )
    chart = draw_status(with_rows(report, *rows))
    shared = [lane.name for lane in chart.lanes if not re.fullmatch(r"Node pve\d+|Logs of .*", lane.name)]
    assert len(shared) == 1
    assert re.fullmatch(r"Node pve\d+ or \d+ others", shared[0])


@pytest.mark.parametrize("is_main_failure", [True, False])
def test_a_lasting_side_effect_does_not_extend_a_mark(report, is_main_failure):
    at_end = replace(report.doc.at_end, ongoing=[report.lead.head if is_main_failure else "f-side-effect"])
    lasting = replace(with_changed(report, report.lead, status="ongoing").doc, at_end=at_end, outages=[])
    (lane,) = draw_status(ToldReport(lasting)).lanes
    assert any(mark.end_x == FULL_WIDTH for mark in lane.marks) == is_main_failure


def test_a_lane_has_its_planned_work_and_no_mark_covers_another_incident(report):
    close = [row(incident, "vm:100", 600 * incident.rank, 600 * incident.rank + 60) for incident in report.happened[:3]]
    work = [row(None, subject, DAY_S, DAY_S + 60, planned=True) for subject in ("vm:100", "vm:101")]
    lane, _without_rows = draw_status(with_rows(report, *close, *work)).lanes
    assert [mark.style for mark in lane.marks if not mark.incident] == ["planned"]
    assert sorted(mark.level for mark in lane.marks if mark.incident) == [0, 1, 2]


@pytest.mark.parametrize(("pause_s", "gaps"), [(120, 0), (DAY_S, 1)])
def test_a_gap_in_the_logs_is_drawn_but_not_a_reboot(report, pause_s, gaps):
    spans = [
        schema.Span(start=at(start).iso(), end=at(end).iso())
        for start, end in ((0, DAY_S), (DAY_S + pause_s, 21 * DAY_S))
    ]
    first, *others = report.doc.nodes
    chart = draw_status(ToldReport(replace(report.doc, nodes=[replace(first, coverage=spans), *others])))
    assert sum(mark.style == "gap" for lane in chart.lanes for mark in lane.marks) == gaps


@pytest.mark.parametrize("write", [terminal_summary, markdown_summary, postmortem_markdown, report_html])
def test_a_stated_fix_replaces_the_found_one_of_its_own_incident(report, write):
    found = "The fault was fixed when the cable was plugged in."
    summary = replace(report.doc.summary, incidents=[replace(report.lead, fix=found), *report.happened[1:]])
    for key, is_other in ((report.lead_id, False), (report.happened[1].incident, True)):
        fix = schema.Annotation(text="Replaced the switch.", incident=key, kind="fix")
        text = " ".join(write(replace(report.doc, summary=summary, annotations=[fix])).split())
        assert (found in text) == is_other
        assert is_other or fix.text in text


@pytest.mark.parametrize("is_own", [True, False])
def test_a_line_has_no_downtime_of_a_reboot_that_was_only_a_step(report, is_own):
    last = report.happened[-1]
    stop = row(last, "vm:101", 600, 652, planned=True)
    if not is_own:
        stop = replace(stop, incident=report.lead_id, step_of=[last.incident])
    assert ("52 s" in describe_duration(with_rows(report, stop), last)) == is_own
