"""The narratives that reports had up to 0.12.0 are still shown, although new reports have none."""

import gzip
import json
from pathlib import Path

import pytest
from support.shared_cases import demo_json

from pveforensics.migration.loading import parse_document
from pveforensics.report.story.compose import StoryReport

FOLDER = Path(__file__).parents[2] / "fixtures/stored-reports"


def sentence(text, role="mechanism", **keys):
    return {"text": text, "role": role, "topic": "by_role", "kind": "event", "basis": "derived", "evidence": []} | keys


def with_narrative(*sentences):
    """Return the demo with the keys in which 0.12.0 stored these sentences."""
    report = json.loads(demo_json())
    summary = report["summary"]
    del report["pages"], summary["gaps"]
    summary["narrative"] = list(sentences)
    for incident in summary["incidents"]:
        del incident["explanation"]
        incident["narrative"] = list(sentences) if incident["incident"] == summary["incident"] else []
    return parse_document(report)


def parts_of(document):
    return {each.text: each.part for each in StoryReport(document).story.statements}


def test_a_new_report_has_no_narrative():
    assert b'"narrative"' not in demo_json()


def test_each_sentence_stays_in_its_part_of_the_page():
    document = with_narrative(
        sentence("The cable was loose."),
        sentence("Who moved the rack.", "unknown"),
        sentence("A row has this.", in_list=True),
        sentence("The appendix has this.", topic="detail"),
    )
    parts = parts_of(document)
    assert (parts["The cable was loose."], parts["Who moved the rack."]) == ("events", "questions")
    assert "A row has this." not in parts
    assert "The appendix has this." in [passage.text for passage in document.original_summary]


@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.json.gz")), ids=lambda path: path.name)
def test_a_stored_report_still_has_the_sentences_that_explained_its_incident(path):
    report = json.loads(gzip.decompress(path.read_bytes()))
    document = parse_document(report | {"annotations": []})  # A stated cause would close the questions.
    shown = " ".join((*parts_of(document), *(passage.text for passage in document.original_summary)))
    narrative = report.get("summary", {}).get("narrative", ())
    own = [each["text"] for each in narrative if each.get("topic") not in ("failure", "headline")]
    assert [text for text in own if text not in shown] == []
