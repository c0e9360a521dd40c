"""What the migration derives agrees with a new analysis. Only a report whose keys were removed can show that."""

import json

import pytest

from pveforensics.case.document import case_document, document_json
from pveforensics.migration.loading import parse_document

SUMMARY_KEYS = ("summary", "at_end", "impact", "story")
NEW_FINDING_KEYS = ("course", "ending", "intermittent", "severity_reason", "impact", "proof")
OLD_HEADLINE_KEYS = ("subject", "says", "many", "reason", "weight", "detail", "known")


@pytest.fixture(scope="module")
def current(scenario_case):
    return case_document(scenario_case("isolated-node-fenced"))


def as_second_release(document):
    old = json.loads(json.dumps({key: value for key, value in document.items() if key not in SUMMARY_KEYS}))
    for finding in old["findings"]:
        for key in NEW_FINDING_KEYS:
            del finding[key]
        finding["headline"] = {key: finding["headline"][key] for key in OLD_HEADLINE_KEYS}
    for node in old["nodes"]:
        del node["periods"]
    old["intervals"] = [
        each for each in old["intervals"] if (each["subject"][:6], each["state"]) != ("guest:", "running")
    ]
    return old


def as_first_release(document):
    old = as_second_release(document)
    del old["steps"]
    for finding in old["findings"]:
        del finding["headline"]
    return old


def as_third_release(document):
    old = json.loads(json.dumps(document))
    for part in (old["summary"], *old["summary"]["incidents"]):
        for key in ("explanation", "gaps", "impact_level", "impact_reason", "overview"):
            part.pop(key, None)
    for step in old["steps"]:
        del step["purpose"]
    for finding in old["findings"]:
        del finding["start_meaning"]
    del old["log_excerpts"]
    return old


def migrated(document):
    return json.loads(document_json(parse_document(document)))


@pytest.mark.parametrize("age", [as_first_release, as_second_release])
def test_an_old_report_gets_the_status_impact_and_timeline_of_a_new_analysis(current, age):
    document = migrated(age(current))
    assert document["summary"]["headline"].startswith(
        "gamma was reset by its watchdog (fenced) at about 2026-03-14 01:16"
    )
    for key in ("status", "severity", "incident", "root_cause"):
        assert document["summary"][key] == current["summary"][key]
    assert document["impact"] == current["impact"]
    assert document["at_end"]["statement"] == "All 3 nodes are online. VM 105 is running on alpha."
    assert {row["at"] for row in document["story"]} == {row["at"] for row in current["story"]}
    assert any(step["immediate"] for step in document["steps"])


def test_the_migration_keeps_ids_and_lines_and_cites_only_lines_of_the_report(current):
    document = migrated(as_second_release(current))
    assert [each["id"] for each in document["findings"]] == [each["id"] for each in current["findings"]]
    assert document["evidence"] == current["evidence"]
    rows = document["story"] + document["impact"] + document["at_end"]["nodes"]
    assert all(row["evidence"] and set(row["evidence"]) <= document["evidence"].keys() for row in rows)


def test_a_current_report_is_not_changed(current):
    assert migrated(current) == current


def test_a_stored_summary_keeps_its_statements_and_gains_the_explanation(current):
    stored = as_third_release(current)
    stored["summary"]["headline"] = "As it was written then."
    document = migrated(stored)
    expected = json.loads(json.dumps(current["summary"]))
    expected["incidents"][0]["headline"] = "As it was written then."
    assert expected["incidents"][0]["explanation"]
    assert document["summary"] == expected | {"headline": "As it was written then."}
    assert all(document[key] == current[key] for key in ("at_end", "impact", "story"))
    assert [step["remedy"] for step in document["steps"]] == [step["remedy"] for step in current["steps"]]
    assert {step["purpose"] for step in document["steps"]} == {"diagnose", "prevent"}
