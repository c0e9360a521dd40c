"""The charts of the metrics. The plot spans x = 58 to 358 and y = 106 to 16, and the failure is at x = 298."""

import re

import cases
import pytest
from lead_up_cases import busy_lead_up, chart_of, lead_up_of, report_with, time_at
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport


def page_of(*charts, **fields):
    return report_html(report_with(lead_up_of(*charts, **fields)))


def outline(page, kind="first"):
    return re.search(f'<path class="{kind}"[^>]* d="([^"]*)"', page)[1]


def test_a_gap_stays_empty_but_a_late_sample_is_connected():
    page = page_of(chart_of({-40: 50, -30: 50, 0: 100, 200: 0}))
    assert outline(page) == "M294 61l1 0 3 -45M318 106l1 0"
    assert outline(page, "usual") == "M294 102l4 0M318 102l1 0"


def test_an_average_is_a_step_over_the_period_before_its_time():
    page = page_of(chart_of({-180: 50, -120: 100, 0: 100}, resolution_s=60))
    assert outline(page) == "M274 61l6 0 0 -45 6 0M292 16l6 0"
    assert "The charts show averages over 60 s." in page


def test_a_peak_that_is_narrower_than_a_pixel_is_drawn():
    assert outline(page_of(chart_of({-2: 0, -1: 10, 0: 100, 1: 10, 2: 0}))) == "M298 106l0 -90 0 90"


def test_the_failure_and_the_backups_of_the_period_are_marked():
    periods = ((-9000, -8000), (-3000, -2000))
    backups = [schema.BackupPeriod(start=time_at(start), end=time_at(end)) for start, end in periods]
    page = page_of(chart_of({0: 50}), backups=backups)
    assert outline(page, "backup") == "M58 16h40V106H58z"
    assert re.search('<line class="failure"[^>]* x1="298"', page)


@pytest.mark.parametrize(
    ("is_cited", "is_notable", "is_on_top"), [(True, True, True), (False, True, False), (True, False, False)]
)
def test_metrics_follow_the_timeline_only_if_a_statement_cites_them(is_cited, is_notable, is_on_top):
    report = StoryReport(report_with(lead_up_of()))
    cited = report.story.statements[0].evidence[:1]
    page = page_of(chart_of({0: 50}), notable=is_notable, evidence=cited if is_cited else [])
    assert page.partition('id="appendix"')[2].count(">Metrics<") == 1
    assert page.index("<h2>Timeline") < page.index(">Metrics<")
    assert (page.index(">Metrics<") < page.index('id="appendix"')) == is_on_top


@pytest.mark.parametrize(
    ("unit", "value", "top"),
    [
        ("percent", 9, "20 %"),
        ("percent", 61, "100 %"),
        ("bytes_per_second", 0, "200 B/s"),
        ("bytes_per_second", 117e6, "200 MB/s"),
    ],
)
def test_the_scale_ends_at_a_round_value(unit, value, top):
    assert re.findall('text-anchor="end">([^<]*[%s])<', page_of(chart_of({0: value}, unit=unit)))[-1] == top


@pytest.mark.parametrize("chart", [chart_of({}), chart_of({-9000: 5}), chart_of({0: 5}, unit="later")])
def test_without_values_to_draw_there_is_no_section(chart):
    assert ">Metrics<" not in page_of(chart)


def test_names_are_escaped():
    page = page_of(chart_of({0: 5}, name='"><img>'), label="<img>", text="<img>")
    assert "&lt;img&gt;" in page
    assert "<img>" not in page


def test_many_incidents_keep_their_sentence_and_add_less_than_100_kb():
    report = report_with(busy_lead_up(), cases.many)
    page = report_html(report)
    assert 1 < page.count('class="plots four"') < page.count("Memory on gamma varied.")
    assert "has 4 more charts." in page
    assert len(page) - len(report_html(replace(report, metrics=[]))) < 100_000
