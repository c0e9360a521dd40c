"""The merged logs in the page: rows, link targets, limits, and the command that shows the rest."""

import re
import shlex

import cases
import log_cases
import pytest
from msgspec.structs import replace

from pveforensics.case import document, schema
from pveforensics.model import BundleInfo, LogExcerpt
from pveforensics.report.html import report_html
from pveforensics.report.page.log_pane import MOST_PRINTED
from pveforensics.report.rerun_commands import timeline_command


def page_of(case):
    return report_html(document.case_document(case))


def rows_of(html):
    return re.findall(r"<tr[^>]* data-l=.*?</tr>", html, flags=re.DOTALL)


def test_a_row_has_local_time_node_program_message_and_note():
    html = page_of(log_cases.fenced_with_logs())
    (row,) = (row for row in rows_of(html) if "first" in row.partition(">")[0])
    cells = [re.sub("<.*?>", "", cell) for cell in re.findall("<td.*?</td>", row)]
    assert cells == ["03:10:00", "alpha", "corosync", log_cases.LINK_DOWN, "Host 2 is beta"]
    assert 'data-utc="02:10:00"' in row
    assert 'title="alpha/var/log/syslog, line 4711"' in row


def test_the_page_says_what_it_omits_and_how_to_see_it():
    html = page_of(log_cases.fenced_with_logs())
    assert html.count("Lines between the excerpts are not shown.") == 1
    assert "The report omits 12 lines from beta." in html
    assert "timeline office.tgz --all --since 2026-03-14T02:08:20Z --until 2026-03-14T02:12:21Z<" in html


def test_a_link_leads_to_the_row_if_there_is_one_and_otherwise_to_the_quotation():
    html = page_of(log_cases.fenced_with_logs())
    targets = {int(number): target for target, number in re.findall(r'href="#([^"]+)">syslog line (\d+)', html)}
    assert re.search(f'<tr id="{targets[4711]}"[^>]* title="alpha/var/log/syslog, line 4711"', html)
    assert f'<div class="log" id="{targets[4741]}"' in html


@pytest.mark.parametrize("make_case", [log_cases.fenced_with_logs, log_cases.many_with_logs])
def test_ids_are_unique_and_every_link_has_a_target(make_case):
    html = page_of(make_case())
    ids = re.findall(r' id="([^"]+)"', html)
    assert len(ids) == len(set(ids))
    assert set(re.findall(r' href="#([^"]+)"', html)) <= set(ids)


def test_other_incidents_have_their_own_panes():
    assert page_of(log_cases.many_with_logs()).count('<div class="pane') > 1


def test_an_excerpt_without_lines_gives_no_pane():
    case = cases.fenced()
    case = replace(case, log_excerpts=(LogExcerpt(case.incidents[0].id, None, None),))
    assert '<div class="pane' not in page_of(case)


def test_paper_gets_a_limited_number_of_lines_with_the_key_evidence():
    printed = [row for row in rows_of(page_of(log_cases.fenced_with_logs())) if re.match(r'<tr[^>]*[" ]p"', row)]
    assert len(printed) == MOST_PRINTED
    assert "fencing: acknowledged" in printed[-1]
    assert not any("received log" in row for row in printed)


def test_the_markup_of_a_row_is_short():
    assert len(rows_of(page_of(log_cases.fenced_with_logs()))[0]) < 180


@pytest.mark.parametrize(
    ("names", "arguments"),
    [
        (["it's $(here).tgz", "b"], ["it's $(here).tgz", "b"]),
        (["--all"], ["./--all"]),
        (["a\nb"], ["BUNDLE"]),
        (["stdin"], ["BUNDLE"]),
        ([], ["BUNDLE"]),
    ],
)
def test_the_command_quotes_the_names_of_the_inputs(names, arguments):
    doc = schema.Document(schema="", bundles=[BundleInfo(name) for name in names])
    assert shlex.split(timeline_command(doc, [])) == ["pveforensics", "timeline", *arguments, "--all"]


def test_the_command_repeats_the_options_that_set_the_clock():
    options = {"year": 2025, "timezone": None, "timezones": {"a": "Asia/Tokyo"}, "clock_offsets": {"b": -90.5}}
    command = timeline_command(schema.Document(schema="", generator=schema.Generator(options=options)), [])
    assert command.endswith(" --all --year=2025 --timezone=a=Asia/Tokyo --clock-offset=b=-90.5s")
