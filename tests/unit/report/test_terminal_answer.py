"""The short form of the terminal summary, and when it is printed."""

import sys

import cases
import pytest
from msgspec.structs import replace
from support.checks.case_facts import printed_headline
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import document_json, make_document
from pveforensics.cli import main
from pveforensics.report.jira import jira_summary
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import StoryReport, tell_report
from pveforensics.report.terminal import ANSWER_LINES, terminal_answer, terminal_summary
from pveforensics.report.text_reading import TextReading
from pveforensics.sources.saved_text.own_outputs import is_own_output


def test_a_recorded_outage_fits_on_one_screen():
    document = make_document(recording_case("qemu-process-killed"))
    answer = terminal_answer(document)
    assert len(answer.splitlines()) <= ANSWER_LINES
    assert answer.split("\n\n")[0].split() == printed_headline(recording_case("qemu-process-killed")).split()
    parts = ("Ongoing at 10:", "Times in CET", "qm start 103", "Add -v")
    assert tuple(sorted(parts, key=answer.index)) == parts
    assert "09:52" in answer or "5 other outages" in answer
    crowded = terminal_answer(document, followed_by="x" * 80 * ANSWER_LINES)
    assert ("\nIMPACT\nWhat " in answer, "\nIMPACT\nWhat " in crowded) == (True, False)
    assert "The report lists 1 impact row" in crowded
    repair, _, rest = crowded.partition("WHAT TO DO")[2].partition(
        "Then continue in the report, which has 1 more step."
    )
    assert rest
    assert "qm start 103" in repair
    assert repair in answer


def test_a_short_list_keeps_the_failure_that_the_headline_names():
    reading = TextReading(tell_report(make_document(recording_case("fenced-after-ifdown"))))
    beginning, fence, start = (row.plain for _, row in reading.dated_rows(3))
    assert beginning == reading.dated_rows(15)[0][1].plain
    assert "humle was reset by its watchdog" in fence
    assert "started" in start


@pytest.mark.parametrize("write", [terminal_summary, markdown_summary])
def test_a_shortened_list_of_guests_keeps_the_one_that_is_still_down(write):
    document = tell_report(cases.document(cases.fenced())).doc
    rows = [replace(document.impact[0], guest=f"vm:{vmid}", ongoing=vmid == 919) for vmid in range(900, 920)]
    text = write(replace(document, impact=rows))
    assert "VM 919" in text
    assert "VM 918" not in text


@pytest.mark.parametrize("name", cases.ALL)
def test_a_saved_summary_is_not_evidence(name):
    document = cases.document(cases.ALL[name]())
    for text in (terminal_answer(document, 40), terminal_summary(document), markdown_summary(document)):
        assert is_own_output(text.encode())


@pytest.mark.parametrize("write", [terminal_summary, markdown_summary, jira_summary])
def test_a_saved_summary_is_recognized_whatever_its_status_is(monkeypatch, write):
    monkeypatch.setattr(TextReading, "status", lambda _: "Half repaired.")
    text = write(cases.document(cases.fenced()))
    assert "Half repaired." in text
    assert is_own_output(text.encode())


def test_a_summary_of_an_earlier_release_is_recognized_but_not_a_log_that_quotes_one():
    assert is_own_output(b"alpha was reset.\n\nStatus: Recovered at 02:14 CET.\n\nWHAT TO DO\nNow: Nothing.\n")
    line = "Mar 14 02:20:00 alpha report[7]: Node alpha. Saturday 14 March 2026. Times in CET.\n"
    assert not is_own_output(f"{line}Mar 14 02:20:01 alpha systemd[1]: Started cron.service.\n".encode())
    assert not is_own_output(line.encode())


@pytest.mark.parametrize(
    ("status", "line"),
    [("recovered", "Status: Recovered, last"), ("unknown", "Status: Unknown. Recovery not confirmed as of")],
)
def test_scripts_find_the_name_of_the_status_before_that_of_the_story(status, line):
    document = StoryReport(cases.document(cases.fenced())).doc
    outcome = schema.IncidentOutcome(status="recovered" if status == "recovered" else "unconfirmed")
    incidents = [replace(incident, status=status, outcome=outcome) for incident in document.summary.incidents]
    summary = replace(document.summary, status=status, incidents=incidents)
    assert f"\n\n{line}" in terminal_summary(replace(document, summary=summary))


@pytest.mark.parametrize("command", [["demo"], ["render", "case.json"]], ids=["demo", "render"])
@pytest.mark.parametrize("mode", ["terminal", "verbose", "pipe"])
def test_only_a_terminal_without_verbose_gets_the_short_form(tmp_path, monkeypatch, capsys, command, mode):
    (tmp_path / "case.json").write_bytes(document_json(cases.document(cases.fenced())))
    options = ["-v"] if mode == "verbose" else []
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "argv", ["pveforensics", *command, "-o", "out.html", *options])
    monkeypatch.setattr(sys.stdout, "isatty", lambda: mode != "pipe")
    with pytest.raises(SystemExit):
        main()
    printed = capsys.readouterr().out
    assert printed.endswith("\nreport: out.html\n")
    assert "\nWHAT HAPPENED\n" in printed
    assert ("Status: " in printed) == (mode != "terminal")
    assert ("\nEVIDENCE\n" in printed) == (mode != "terminal")
