"""The short form of the terminal summary, and when it is printed."""

import sys

import cases
import pytest
from msgspec.structs import replace
from support.shared_cases import recording_case

from pveforensics.case.document import document_json, make_document
from pveforensics.cli import main
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import ToldReport, tell_report
from pveforensics.report.terminal import ANSWER_LINES, terminal_answer, terminal_summary
from pveforensics.sources.saved_text.own_outputs import is_own_output


def test_a_recorded_outage_fits_on_one_screen():
    document = make_document(recording_case("qemu-process-killed"))
    answer = terminal_answer(document)
    assert len(answer.splitlines()) <= ANSWER_LINES
    assert answer.split("\n\n")[0].split() == document.summary.headline.split()
    parts = ("Ongoing at 10:", "Times in CET", "qm start 103", "Add -v")
    assert tuple(sorted(parts, key=answer.index)) == parts
    assert "09:52" in answer or "2 other outages" in answer
    free_lines = ANSWER_LINES - len(answer.splitlines())
    assert len(terminal_answer(document, followed_by="x" * (80 * free_lines + 1))) < len(answer)


@pytest.mark.parametrize("write", [terminal_summary, markdown_summary])
def test_a_shortened_list_of_guests_keeps_the_one_that_is_still_down(write):
    document = tell_report(make_document(cases.fenced())).doc
    rows = [replace(document.impact[0], guest=f"vm:{vmid}", ongoing=vmid == 919) for vmid in range(900, 920)]
    text = write(replace(document, impact=rows))
    assert "VM 919" in text
    assert "VM 918" not in text


@pytest.mark.parametrize("name", cases.ALL)
def test_a_saved_summary_is_not_evidence(name):
    document = make_document(cases.ALL[name]())
    for text in (terminal_answer(document, 40), terminal_summary(document), markdown_summary(document)):
        assert is_own_output(text.encode())


@pytest.mark.parametrize("status", ["No new failure", "Recovered from this incident", "Running again", "Still stopped"])
def test_a_saved_summary_is_recognized_with_a_rare_status(monkeypatch, status):
    monkeypatch.setattr(ToldReport, "status_name", status)
    document = make_document(cases.fenced())
    for text in (terminal_summary(document), markdown_summary(document)):
        assert status in text
        assert is_own_output(text.encode())


@pytest.mark.parametrize("command", [["demo"], ["render", "case.json"]], ids=["demo", "render"])
@pytest.mark.parametrize("mode", ["terminal", "verbose", "pipe"])
def test_only_a_terminal_without_verbose_gets_the_short_form(tmp_path, monkeypatch, capsys, command, mode):
    (tmp_path / "case.json").write_bytes(document_json(make_document(cases.fenced())))
    options = ["-v"] if mode == "verbose" else []
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "argv", ["pveforensics", *command, "-o", "out.html", *options])
    monkeypatch.setattr(sys.stdout, "isatty", lambda: mode != "pipe")
    with pytest.raises(SystemExit):
        main()
    printed = capsys.readouterr().out
    assert printed.endswith("report: out.html\n")
    assert "\nWHAT TO DO\n" in printed
    assert ("Status: " in printed) == (mode != "terminal")
    for section in ("IMPACT", "TIMELINE", "EVIDENCE"):
        assert (f"\n{section}\n" in printed) == (mode != "terminal")
