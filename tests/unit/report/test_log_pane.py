"""The merged logs in the page: rows, link targets, limits, and the command that shows the rest."""

import re
import shlex

import cases
import golden_cases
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
    assert cells == ["03:10:00", "alpha", "corosync", log_cases.LINK_DOWN, "Evidence of the incident. Host 2 is beta"]
    assert 'data-utc="02:10:00"' in row
    assert 'title="alpha/var/log/syslog, line 4711"' in row


def test_the_page_says_what_it_omits_and_how_to_see_it():
    html = page_of(log_cases.fenced_with_logs())
    assert len(re.findall(r'<tr class="break">.*?Excerpt from ', html)) == 2
    assert "The report omits 12 lines from beta." in html
    periods = re.findall(r"timeline office.tgz --all --since 2026-03-14T(\S+)Z --until 2026-03-14T(\S+)Z<", html)
    assert periods == [("02:08:20", "02:10:20"), ("02:12:00", "02:12:21")]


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
    case = log_cases.fenced_with_logs()
    first, second = case.log_excerpts
    expired = log_cases.excerpt_line("alpha", 671, 4741, "client watchdog expired", "watchdog-mux")
    lock = log_cases.excerpt_line("alpha", 625, 4730, "status change active => lost_agent_lock", "pve-ha-lrm")
    case = replace(case, log_excerpts=(first, replace(second, lines=(lock, expired, *second.lines))))
    printed = [row for row in rows_of(page_of(case)) if re.match(r'<tr[^>]*[" ]p"', row)]
    assert len(printed) == MOST_PRINTED
    assert "lost_agent_lock" in printed[-1]
    assert not any("received log" in row for row in printed)


def focus_of(html):
    """Return the message and the note of the line at which the logs open, and whether they precede the appendix."""
    (row,) = (row for row in rows_of(html) if "first" in row.partition(">")[0])
    anchor = re.search(r'data-focus="([^"]+)"', html)[1]
    assert row.startswith(f'<tr id="{anchor}"')
    *_, message, note = (re.sub("<.*?>", "", cell) for cell in re.findall("<td.*?</td>", row))
    return message, note, html.index(row) < html.index('id="appendix"')


def test_the_logs_open_at_the_cited_line_and_not_at_an_earlier_error():
    message, _, is_on_top = focus_of(page_of(log_cases.fenced_with_logs()))
    assert (message, is_on_top) == (log_cases.LINK_DOWN, True)


@pytest.mark.parametrize(
    ("incomplete", "second", "scope"), [((), 596, ""), (("beta",), 596, " in this excerpt"), (("beta",), 611, "")]
)
def test_the_logs_of_a_crash_open_at_the_last_line_of_that_node(incomplete, second, scope):
    case = golden_cases.power_loss()
    lines = (
        log_cases.excerpt_line("beta", 580, 1, "an earlier error"),
        log_cases.excerpt_line("beta", second, 2, "the last message", routine=True),
        log_cases.excerpt_line("alpha", 595, 3, "a message of a peer"),
        log_cases.excerpt_line("beta", 2400, 4, "journal corrupted or uncleanly shut down"),
    )
    excerpt = LogExcerpt(case.incidents[0].id, cases.t(500), cases.t(2500), lines, incomplete_nodes=incomplete)
    page = page_of(replace(case, log_excerpts=(excerpt,)))
    assert focus_of(page) == ("the last message", f"Last line of beta{scope} before it went down", True)


def test_logs_without_a_cited_line_are_in_the_appendix_and_highlight_nothing():
    case = cases.fenced()
    lines = (log_cases.excerpt_line("beta", 590, 1, "an unrelated error"),)
    page = page_of(replace(case, log_excerpts=(LogExcerpt(case.incidents[0].id, cases.t(500), cases.t(620), lines),)))
    (row,) = rows_of(page)
    assert "first" not in row.partition(">")[0]
    assert page.index("<h2>Evidence</h2>") < page.index('id="appendix"') < page.index(row)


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
