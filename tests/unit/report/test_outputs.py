"""The ticket and the terminal view: their limits, the same answers as the page, and text from the evidence as mere text."""

import re

import cases
import golden_cases
import pytest
from cases import first_sentence
from msgspec.structs import replace

from pveforensics.case import document, schema
from pveforensics.model import NotRead
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.terminal import terminal_summary

EVERY = {**cases.ALL, **golden_cases.GOLDEN}


def with_pressing(*remedies):
    """Return the report of a fenced node in which these steps are left to do."""
    steps = [schema.AdvisedStep(haste="off", remedy=remedy, immediate=True) for remedy in remedies]
    return replace(StoryReport(cases.document(cases.fenced())).doc, steps=steps)


@pytest.mark.parametrize("name", EVERY)
def test_the_ticket_summary_stays_below_its_limit(name):
    text = markdown_summary(document.case_document(EVERY[name]()))
    assert 0 < len(text) <= 4000
    assert text.endswith("\n")


@pytest.mark.parametrize("name", EVERY)
def test_the_first_sentence_is_the_same_everywhere_and_short(name):
    whole = document.case_document(EVERY[name]())
    sentence = first_sentence(whole)
    report = tell_report(whole)
    assert len(sentence.split()) <= 30
    assert " ".join(terminal_summary(report).partition("\n\n")[0].split()) == sentence
    plain = re.sub(r"\\(.)", r"\1", markdown_summary(report).partition("\n\n")[0].replace("**", ""))
    assert plain == sentence
    heading = re.sub(r"<[^>]+>", "", re.search(r"<h1>(.*?)</h1>", report_html(report), re.DOTALL)[1])
    assert " ".join(sentence.replace("&", "&amp;").split()).startswith(" ".join(heading.split()))


@pytest.mark.parametrize("is_damaged", [True, False])
def test_the_status_of_an_incomplete_analysis_is_marked(is_damaged):
    skipped = NotRead("a.tgz", "the archive is cut off", damage=is_damaged)
    whole = document.case_document(replace(cases.fenced(), not_read=(skipped,)))
    for text in (markdown_summary(whole), terminal_summary(whole)):
        assert ("could not be read" in " ".join(text.split())) == is_damaged
    assert ('href="#sources">See Sources.' in report_html(whole)) == is_damaged


@pytest.mark.parametrize("payload", cases.PAYLOADS)
def test_hostile_text_renders_no_markup_in_markdown(payload):
    text = markdown_summary(document.case_document(cases.hostile(payload)))
    assert len(text) <= 4000
    outside = re.sub(r"(`+) ?.*? ?\1", "", re.sub(r"^(`{3,})\n.*?\n\1$", "", text, flags=re.DOTALL | re.MULTILINE))
    assert not re.search(r"(?<!\\)[<>\[\]@]", outside)
    assert not re.search("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ud800-\udfff]", text)


@pytest.mark.parametrize(
    ("text", "parted"),
    [
        ("www.evil.example", "www|.evil.example"),
        ("see https://evil.example", "see https:|//evil.example"),
        ("(@octocat)", "(\\@|octocat)"),
        ("to root@evil.example", "to root\\@|evil.example"),
        ("as #12 and !7", "as \\#|12 and \\!|7"),
        ("root@pam at 5 % of CPU#3", "root\\@pam at 5 % of CPU\\#3"),
    ],
)
def test_evidence_never_becomes_a_link_or_a_mention(text, parted):
    ticket = markdown_summary(
        with_pressing(schema.Remedy(text=text, step="press", command="qm start 100", caution=text))
    )
    shown = parted.replace("|", "\u200b")
    assert f"1. {shown}. {shown}.\n" in ticket


@pytest.mark.parametrize("width", [60, 80, 100])
@pytest.mark.parametrize("name", EVERY)
def test_the_terminal_view_keeps_to_its_width_but_for_commands(name, width):
    report = tell_report(document.case_document(EVERY[name]()))
    lines = terminal_summary(report, width, wraps_logs=True).splitlines()
    assert {line.strip() for line in lines if len(line) > width} <= {action.command for action in report.actions}


def test_log_lines_are_wrapped_only_for_a_terminal():
    case = document.case_document(cases.fenced())
    whole, wrapped = (terminal_summary(case, 50, wraps_logs=each).partition("EVIDENCE")[2] for each in (False, True))
    assert max(map(len, wrapped.splitlines())) <= 50 < max(map(len, whole.splitlines()))
    assert "".join(wrapped.split()) == "".join(whole.split())


@pytest.mark.parametrize("payload", cases.PAYLOADS)
def test_no_escape_sequence_reaches_the_terminal(payload):
    text = terminal_summary(document.case_document(cases.hostile(payload)))
    assert not re.search("[\x00-\x09\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ud800-\udfff]", text)


def test_steps_and_answers_are_those_of_the_page():
    keys = {"command": "pvecm status", "caution": "Mind the `gap`.", "node": "alpha", "expect": "`Quorate: Yes`."}
    whole = with_pressing(
        schema.Remedy(text="Check `it` now", step="press", **keys), schema.Remedy(text="Do not restart it", step="hold")
    )
    ticket, terminal, page = markdown_summary(whole), terminal_summary(whole), report_html(whole)
    assert "1. Check `it` now. Mind the `gap`.\n   On alpha: `pvecm status`\n   Expected: `Quorate: Yes`." in ticket
    assert "1  Check it now. Mind the gap.\n     on alpha:  pvecm status\n   Expected: Quorate: Yes.\n" in terminal
    assert "\nCaution: Do not restart it.\n" in terminal
    assert "<span>on alpha</span><code>pvecm status</code>" in page
    for output in (ticket, terminal, page):
        assert "Do not restart it." in output


def test_where_nothing_failed_there_is_nothing_to_do():
    terminal = terminal_summary(document.case_document(cases.planned()))
    assert "WHAT TO DO" not in terminal
    assert "FOLLOW-UP" not in terminal
    assert terminal.startswith("No failure was found")


def test_only_a_command_itself_may_overflow_a_narrow_terminal():
    nodes = ", ".join(f"hypervisor-{number}.example.net" for number in range(5))
    short, long = "pvecm status", f"journalctl {'-u corosync ' * 6}--no-pager"
    remedies = (
        schema.Remedy(text=f"Check /{'x' * 90}", step="press", command=command, node=nodes) for command in (short, long)
    )
    text = terminal_summary(with_pressing(*remedies), 60, wraps_logs=True)
    assert [line.strip() for line in text.splitlines() if len(line) > 60] == [long]
