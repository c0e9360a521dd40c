"""A hint never makes the terminal summary longer than one screen."""

import cases
import pytest

from pveforensics.case.document import make_document
from pveforensics.report import terminal
from pveforensics.report.story.compose import ToldReport


@pytest.mark.parametrize(("spare_rows", "has_hint"), [(1, True), (0, False), (-1, True)])
def test_the_hint_yields_only_if_the_answer_then_fits(monkeypatch, spare_rows, has_hint):
    report = ToldReport(make_document(cases.fenced()))
    monkeypatch.setattr(terminal, "terminal_answer", lambda *_args, **_options: "line\n" * rows)
    rows = terminal.ANSWER_LINES - spare_rows
    _, shows_hint = terminal.fit_answer(report, 100, "A hint.", colour=False, followed_by="")
    assert shows_hint is has_hint
