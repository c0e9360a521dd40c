"""The reports that earlier releases really wrote open whole, and in today's shape."""

import gzip
import json
from pathlib import Path

import msgspec
import pytest
from jsonschema import Draft202012Validator
from support.command_line import run
from support.shared_cases import demo_json

import pveforensics
from pveforensics.case.document import document_json
from pveforensics.case.json_schema import make_json_schema
from pveforensics.migration.loading import load_document, parse_document
from pveforensics.report.story.compose import StoryReport

FOLDER = Path(__file__).parents[2] / "fixtures/stored-reports"
NAMES = sorted(path.name.removesuffix(".json.gz") for path in FOLDER.glob("*.json.gz"))


def stored(name):
    return json.loads(gzip.decompress((FOLDER / f"{name}.json.gz").read_bytes()))


def loaded(name):
    return pveforensics.load(FOLDER / f"{name}.json.gz")


def original_text(document):
    return " ".join(text for each in document.original_summary for text in (each.text, each.quoted, *each.items))


@pytest.mark.parametrize("name", NAMES)
def test_a_report_keeps_its_findings_and_lines(name):
    before, after = stored(name), loaded(name).document
    assert after.generator.version == name.partition("-")[0]
    assert [(each.id, each.title) for each in after.findings] == [(f["id"], f["title"]) for f in before["findings"]]
    assert after.evidence.keys() >= before["evidence"].keys()


@pytest.mark.parametrize("name", NAMES)
def test_a_report_gains_what_every_current_one_has(name):
    document = loaded(name).document
    assert document.summary.impact_level
    assert StoryReport(document).story.statements[0].text in document.summary.headline
    assert all(incident.rank and incident.headline for incident in document.summary.incidents)
    assert all(incident.head and incident.age for incident in document.incidents)
    assert all(node.periods for node in document.nodes if node.coverage)


@pytest.mark.parametrize("name", NAMES)
def test_a_migrated_report_is_not_migrated_again(name):
    document = loaded(name).document
    assert document_json(load_document(document_json(document))) == document_json(document)


@pytest.mark.parametrize("name", ["0.1.0-replication", "0.10.0-replicas"])
def test_a_report_is_valid_as_stored_and_as_migrated(name):
    validator = Draft202012Validator(make_json_schema())
    validator.validate(stored(name))
    validator.validate(json.loads(loaded(name).to_json()))


def test_the_sentences_of_retired_keys_are_quoted_and_on_the_page():
    before, case = stored("0.10.0-reboots"), loaded("0.10.0-reboots")
    incidents = before["summary"]["incidents"]
    attempts = [step["attempt"] for incident in incidents for step in incident["response"] if step["attempt"]]
    resolutions = [incident["resolution"] for incident in incidents if incident["resolution"]]
    assert attempts
    assert resolutions
    sentences = (before["summary"]["headline"], before["summary"]["impact"], *attempts, *resolutions)
    assert [text for text in sentences if text not in original_text(case.document)] == []
    page = case.to_html()
    assert "As pveforensics 0.10.0 wrote it" in page
    assert attempts[0] in page


def test_the_original_summary_is_masked_and_redacted(tmp_path):
    report = stored("0.10.0-reboots")
    node = report["nodes"][0]["name"]
    for incident in report["summary"]["incidents"]:
        incident["resolution"] = f"Zugzwang on {node} ended with password=hunter2secret."
    (tmp_path / "old.json").write_text(json.dumps(report))
    assert run("render", "old.json", "-o", "page.html", "--redact", cwd=tmp_path).returncode == 0
    page = (tmp_path / "page.html").read_text()
    assert "Zugzwang on " in page
    assert f"Zugzwang on {node} " not in page
    assert "hunter2secret" not in page


def test_a_report_with_two_headlines_takes_that_of_its_story_and_quotes_the_other():
    before, document = stored("0.11.0-two-instances"), loaded("0.11.0-two-instances").document
    statements = before["stories"][0]["statements"]
    told = " ".join(each["text"] for each in statements if each["part"] == "title" or each["kind"] == "remark")
    assert document.summary.headline == told != before["summary"]["headline"]
    assert before["summary"]["headline"] in [passage.text for passage in document.original_summary]


def test_withdrawn_advice_stays_withdrawn_also_after_saving():
    note = "An earlier version of pveforensics gave advice here"
    assert note not in json.dumps(stored("0.1.0-failed-backups"))
    case = loaded("0.1.0-failed-backups")
    assert note in case.to_html()
    assert note in document_json(load_document(case.to_json().encode())).decode()


def test_the_short_form_of_a_cause_is_told_if_the_narrative_lacks_it():
    report = stored("0.5.0-custom-rules")
    for incident in report["summary"]["incidents"]:
        incident["cause"]["brief"] = "The cable was cut."
    causes = [each.text for each in StoryReport(report).story.statements if each.kind == "cause"]
    assert causes == ["The cable was cut."]


def test_the_nulls_of_a_report_that_an_earlier_release_saved_again_stand_for_missing_keys():
    report, expected = stored("0.5.0-custom-rules"), msgspec.to_builtins(loaded("0.5.0-custom-rules").document)
    for incident in report["summary"]["incidents"]:
        incident["outcome"] = None
        incident["cause"] |= {"conclusion": None, "origin": None}
    saved_again = report | {"stories": None, "outages": None}
    assert msgspec.to_builtins(parse_document(saved_again)) == expected


def test_a_new_report_quotes_nothing():
    assert json.loads(demo_json())["original_summary"] == []
    assert load_document(demo_json()).original_summary == []


@pytest.mark.parametrize("name", NAMES)
def test_the_retired_sentences_on_other_incidents_are_quoted(name):
    summary, document = stored(name).get("summary", {}), loaded(name).document
    retired = [problem["text"] for problem in summary.get("other_problems", ())]
    assert [text for text in retired if text not in original_text(document)] == []
    assert {fact["topic"] for fact in summary.get("facts", ()) if fact["topic"] == "root_cause"} <= {
        fact.topic for fact in document.summary.facts
    }
