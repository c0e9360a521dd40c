"""--cause takes the place of the search for the cause in every output, and decides nothing."""

import json

import pytest
from command_line import run
from drill_recordings import archive_of

import pveforensics
from pveforensics.errors import UsageError
from pveforensics.report.content import ReportContent

BUNDLE = archive_of("power-cut")
CAUSE = "The switch rebooted for a firmware update."


@pytest.fixture(scope="module")
def plain():
    return pveforensics.analyze(BUNDLE)


@pytest.fixture(scope="module")
def stated():
    return pveforensics.analyze(BUNDLE, cause=CAUSE)


def test_the_cause_is_stored_for_the_leading_incident_and_changes_nothing_else(plain, stated):
    document = json.loads(stated.to_json())
    expected = {"at": None, "text": CAUSE, "incident": document["summary"]["incident"], "kind": "cause"}
    assert document["annotations"] == [expected]
    assert document | {"annotations": []} == json.loads(plain.to_json())


def test_the_cause_is_in_every_output_as_a_statement(stated):
    outputs = (stated.to_html, stated.to_markdown, stated.to_jira, stated.to_postmortem, stated.to_downtime_csv)
    for output in (*outputs, stated.to_brief):
        assert CAUSE.rstrip(".") in output()
        assert "stated by the administrator" in output()
        assert "Note: “The switch" not in output()


def test_the_cause_replaces_the_questions_and_the_search(plain, stated):
    def open_points(case):
        report = ReportContent(case.document)
        questions = [sentence.text for sentence in report.summary.narrative if sentence.role == "unknown"]
        return questions, [step.text for step in report.immediate if step.purpose == "diagnose"]

    questions, steps = open_points(plain)
    assert questions
    assert steps
    assert open_points(stated) == ([], [])
    assert [text for text in questions if text in stated.to_postmortem()] == []


def test_render_replaces_a_stored_cause_and_masks_it(stated, tmp_path):
    stated.to_json(tmp_path / "case.json")
    done = run("render", "case.json", "--cause", "A cable\nbroke, password=hunter2", "--brief", "b.html", cwd=tmp_path)
    assert done.returncode == 0
    assert "“A cable broke, password=****" in " ".join(done.stdout.split())
    assert "A cable broke, password=****" in (tmp_path / "b.html").read_text()
    assert "firmware update" not in (tmp_path / "case-postmortem.html").read_text()


@pytest.mark.parametrize("cause", [" ", "long " * 500, 7], ids=["empty", "long", "number"])
def test_an_invalid_cause_is_refused(cause):
    with pytest.raises(UsageError, match="cause"):
        pveforensics.analyze(BUNDLE, cause=cause)
