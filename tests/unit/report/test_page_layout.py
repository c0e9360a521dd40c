"""The first screen of the page has no empty column and no repeated link, and a closed group hides no warning."""

import re

import cases
import pytest
from msgspec.structs import replace
from small_cases import several_outages

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.model import NotRead
from pveforensics.report.html import report_html
from pveforensics.report.templates import keep_together
from pveforensics.summary.migration import complete_document


def with_summary(report, **changes):
    return replace(report, summary=replace(report.summary, **changes))


def headings(page, table):
    head = page.partition(f'<table class="{table}">')[2].partition("</thead>")[0]
    return re.findall(r'"col">([^<]*)', head)


def test_the_impact_table_has_only_columns_with_a_value():
    report = complete_document(make_document(cases.fenced()))
    row = replace(report.impact[0], name="", data_age_s=60, last_backup=None)
    page = report_html(replace(report, impact=[row]))
    assert headings(page, "guests unavailable") == ["What", "Effect", "From", "Until", "Duration", "Data loss"]
    assert "<h2>Impact</h2>" in page


def test_the_outage_table_has_only_columns_with_a_value():
    page = report_html(make_document(several_outages()))
    assert headings(page, "outages") == ["Impact", "When", "Outage", "Duration", "Effect on guests"]


@pytest.mark.parametrize(("status", "is_story_first"), [("recovered", False), ("ongoing", True)])
def test_an_ongoing_failure_comes_before_the_table_of_outages(status, is_story_first):
    page = report_html(with_summary(make_document(several_outages()), status=status))
    assert (page.index('class="told"') < page.index('class="outages"')) == is_story_first


def test_one_other_outage_has_a_link_on_the_first_screen_and_no_table():
    report = make_document(several_outages())
    worst = report.summary.overview.rows[0]
    rows = [worst, schema.OverviewRow(incidents=[report.summary.incident])]
    page = report_html(with_summary(report, overview=replace(report.summary.overview, rows=rows)))
    assert f'href="#{worst.incidents[0]}"' in page.partition("</header>")[0]
    assert 'class="outages"' not in page


def test_a_paragraph_links_to_a_line_once():
    report = complete_document(make_document(cases.fenced()))
    first, second, *_ = report.evidence
    story = [schema.NarrativeSentence(text="It failed.", evidence=[key]) for key in (first, first, second)]
    page = report_html(with_summary(report, narrative=story))
    assert re.findall(r'class="cite" href="#([^"]*)', page.partition("What to do")[0]) == [first, second]


def test_the_steps_name_only_a_finding_outside_of_the_story_and_only_once():
    report = complete_document(make_document(cases.fenced()))
    main = report.summary.incidents[0].head
    other = replace(report.findings[0], id="f-other")
    step = schema.AdvisedStep(haste="off", remedy=schema.Remedy(text="Check it."), immediate=True, purpose="now")
    steps = [replace(step, findings=[key]) for key in (main, other.id, other.id)]
    page = report_html(replace(report, findings=[*report.findings, other], steps=steps))
    assert re.findall(r'Finding: <a href="#([^"]*)', page.partition('id="details"')[0]) == [other.id]


def test_a_closed_group_names_unrecognized_errors_and_reading_problems():
    report = complete_document(make_document(cases.fenced()))
    evidence = {**report.evidence, "e-1": schema.Evidence(path="syslog", text="it broke")}
    report = replace(report, evidence=evidence)
    errors = [schema.UnexplainedLine(text="it broke", evidence=["e-1"])]
    page = report_html(replace(report, unexplained=errors, not_read=[NotRead("a.tgz", "it is cut off")]))
    assert re.search("<b>Other findings and messages</b>.*1 kind of unrecognized error", page)
    assert re.search("<b>Evidence and sources</b>.*1 file with a reading problem", page)


def test_a_name_that_is_kept_together_is_escaped():
    assert keep_together("<i> erp-db \x1b") == '&lt;i&gt; <span class="nb">erp-db</span> \\x1b'
