"""--cause and --fix are quoted in every output, and decide nothing. A cause takes the place of the search for it."""

import json

import pytest
from support.command_line import run
from support.recordings.index import recording_path

import pveforensics
from pveforensics.errors import UsageError
from pveforensics.report.story.compose import StoryReport

BUNDLE = recording_path("power-cut")
CAUSE = "The switch rebooted for a firmware update."
FIX = "Replaced the power supply of pve1."


@pytest.fixture(scope="module")
def plain():
    return pveforensics.analyze(BUNDLE)


@pytest.fixture(scope="module")
def stated():
    return pveforensics.analyze(BUNDLE, cause=CAUSE, fix=FIX)


def test_statements_are_stored_for_the_leading_incident_and_change_nothing_else(plain, stated):
    document = json.loads(stated.to_json())
    expected = {"at": None, "text": CAUSE, "incident": document["summary"]["incident"], "kind": "cause"}
    assert document["annotations"] == [expected, expected | {"text": FIX, "kind": "fix"}]
    quoted = [each["text"] for each in document["stories"][0]["statements"] if each["basis"] == "stated"]
    assert quoted == [f"“{CAUSE}”", f"“{FIX}”"]
    assert document | {"annotations": [], "stories": []} == json.loads(plain.to_json()) | {"stories": []}


@pytest.mark.parametrize(("kind", "is_over"), [("cause", False), ("fix", True)])
@pytest.mark.parametrize("name", ["healthy-node", "ordinary-night-plain"], ids=["healthy", "known problem"])
def test_a_statement_replaces_an_all_clear_at_the_top_and_changes_no_result(name, kind, is_over, tmp_path):
    healthy = recording_path(name)
    before, after = (json.loads(pveforensics.analyze(healthy, **each).to_json()) for each in ({}, {kind: CAUSE}))
    assert after["summary"]["status"] == before["summary"]["status"]
    assert after["findings"] == before["findings"]
    outcome = after["stories"][0]["outcome"]
    assert (outcome["status"], outcome["is_over"]) == ("unknown", is_over)

    (tmp_path / "case.json").write_text(json.dumps(after))
    printed = " ".join(run("render", "case.json", cwd=tmp_path).stdout.split())
    above, _, below = printed.partition(CAUSE)
    assert above.startswith(after["summary"]["headline"])
    all_clear, *_ = before["summary"]["headline"].split(". ")
    assert ("was found" in above, below.count(all_clear)) == (False, 1)


def test_a_statement_keeps_the_headline_of_a_requested_stop():
    bundle = recording_path("wrong-guest-stopped")
    before, after = (json.loads(pveforensics.analyze(bundle, **each).to_json()) for each in ({}, {"cause": CAUSE}))
    assert (after["summary"], after["stories"][0]["outcome"]) == (before["summary"], before["stories"][0]["outcome"])


def test_the_cause_is_in_every_output_as_a_statement(stated):
    outputs = (stated.to_html, stated.to_markdown, stated.to_jira, stated.to_postmortem, stated.to_downtime_csv)
    for output in (*outputs, stated.to_brief):
        assert CAUSE.rstrip(".") in output()
        assert "stated by the administrator" in output()
        assert "Note: “The switch" not in output()


def test_the_cause_replaces_the_questions_and_the_search(plain, stated):
    def open_points(case):
        report = StoryReport(case.document)
        questions = [each.text for each in report.story.statements if each.kind == "question"]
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


def test_a_fix_alone_is_in_every_text_and_leaves_the_cause_open(plain, tmp_path):
    texts = ("--markdown", "t.md", "--jira", "t.txt", "--postmortem", "p.md", "--brief", "b.html", "-o", "r.html")
    done = run("analyze", str(BUNDLE), "--fix", FIX, "--json", "case.json", *texts, cwd=tmp_path)
    for output in (" ".join(done.stdout.split()), *((tmp_path / name).read_text() for name in texts[1::2])):
        assert FIX in output
        assert "stated by the administrator" in output
    report = StoryReport(pveforensics.load(tmp_path / "case.json").document)
    assert report.doc.annotations == []
    assert report.summary == StoryReport(plain.document).summary


def test_render_replaces_only_the_stored_fix_and_redacts_it(stated, tmp_path):
    stated.to_json(tmp_path / "case.json")
    fix = "Rewired pve1, password=hunter2"
    assert run("render", "case.json", "--fix", fix, "--redact", "--brief", "b.html", cwd=tmp_path).returncode == 0
    brief = (tmp_path / "b.html").read_text()
    assert CAUSE in brief
    assert "Rewired node-a" in brief
    assert [text for text in ("power supply of", "pve1", "hunter2") if text in brief] == []


@pytest.mark.parametrize("kind", ["cause", "fix"])
@pytest.mark.parametrize("text", [" ", "long " * 500, 7], ids=["empty", "long", "number"])
def test_an_invalid_statement_is_refused(kind, text):
    with pytest.raises(UsageError, match=kind):
        pveforensics.analyze(BUNDLE, **{kind: text})


@pytest.mark.parametrize("option", ["--cause", "--fix"])
def test_the_command_names_the_option_that_has_no_text(option, tmp_path):
    done = run("analyze", str(BUNDLE), option, " ", cwd=tmp_path)
    assert done.returncode == 2
    assert option in done.stderr
