"""The top of the page has no empty column and no repeated link, and a closed group hides no warning."""

import re

import cases
import pytest
from msgspec.structs import replace
from support.shared_cases import shared_case

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.model import NotRead
from pveforensics.report.html import report_html
from pveforensics.report.templates import keep_together
from pveforensics.resources import demo_bundle


def headings(page, table):
    head = page.partition(f'<table class="{table}"')[2].partition("</thead>")[0]
    return re.findall(r'"col">([^<]*)', head)


@pytest.mark.parametrize(("data_age_s", "columns"), [(None, []), (60, ["Last prior backup"])])
def test_the_impact_table_has_the_last_backup_only_where_data_was_lost(data_age_s, columns):
    report = make_document(shared_case(demo_bundle()))
    changes = {"effect": "down", "data_age_s": data_age_s, "last_backup": cases.t(-86400).iso()}
    changes["lost_by_failover"] = data_age_s is not None
    page = report_html(replace(report, impact=[replace(report.impact[0], **changes)]))
    assert headings(page, "guests unavailable") == ["What", "Effect", "From", "Until", "Duration", *columns]


def test_the_story_comes_first_and_all_else_is_in_one_closed_appendix():
    page = report_html(make_document(shared_case(demo_bundle())))
    top, _, appendix = page.partition('<details id="appendix">')
    titles = [re.sub("<.*?>| of all nodes .*", "", title) for title in re.findall("(?<! hidden>)<h2>(.*?)</h2>", top)]
    assert titles == ["Impact", "What happened", "Follow-up", "Other downtime", "Timeline", "Logs"]
    assert "Findings and evidence" in appendix


def test_a_closed_group_names_unrecognized_errors_and_reading_problems():
    report = cases.document(cases.fenced())
    evidence = {**report.evidence, "e-1": schema.Evidence(path="syslog", text="it broke")}
    report = replace(report, evidence=evidence)
    errors = [schema.UnexplainedLine(text="it broke", evidence=["e-1"])]
    page = report_html(replace(report, unexplained=errors, not_read=[NotRead("a.tgz", "it is cut off")]))
    assert re.search("<b>Other findings and messages</b>.*1 kind of unrecognized error", page)
    assert re.search("<b>Evidence and sources</b>.*1 file with a reading problem", page)


def test_a_name_that_is_kept_together_is_escaped():
    assert keep_together("<i> erp-db \x1b") == '&lt;i&gt; <span class="nb">erp-db</span> \\x1b'
