"""What the report gives to its editor."""

import json
import re

import pytest
from msgspec.structs import replace
from support.recordings.index import recording_path
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import document_json, make_document
from pveforensics.migration.loading import load_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.editable import item_attributes, step_attributes, story_attributes, title_attributes
from pveforensics.report.repairs import DisplayedRepair, DisplayedStep
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import TeamReading
from pveforensics.rulepack import load_pack
from pveforensics.summary.missing_logs import MISSING_LOGS


def titles_of(document):
    """Return the headline, and what is left of it without its cause, its status, both, and its time."""
    forms = json.loads(title_attributes(TeamReading(StoryReport(document))).get("data-forms", "[]"))
    denials = (set(), {"cause"}, {"status"}, {"cause", "status"}, {"start"})
    return [next((form["text"] for form in forms if denied.isdisjoint(form["claims"])), None) for denied in denials]


def test_a_headline_has_a_form_without_its_cause_its_status_and_its_time():
    document = make_document(recording_case("iso-deleted"))
    title, without_cause, without_status, without_both, without_time = titles_of(document)
    reason = title[title.index(" because ") :]
    assert without_cause == title.replace(reason, ".")
    assert without_status.endswith(reason)
    assert without_both == without_status.replace(reason, ".")
    assert re.search(r"could not be started .*\d:\d\d", without_both)
    assert without_time == re.sub(r" at \d+:\d\d", "", without_status) != without_status


def test_the_headline_about_one_guest_keeps_its_subject_without_its_cause():
    path = str(recording_path("fenced-after-ifdown"))
    guest = recording_case("fenced-after-ifdown").impact[0].guest
    case = analyze([path], load_pack(examples=False), Options(logs=False, guest=guest))
    title, without_cause, *_ = titles_of(make_document(case))
    assert " because " in title
    assert without_cause == f"{title.partition(' because ')[0]}."


def test_a_headline_without_a_cause_needs_no_other_form():
    title, without_cause, *_ = titles_of(make_document(recording_case("power-cut")))
    assert title == without_cause is not None


def test_a_stored_report_without_these_forms_uses_the_title_of_its_incident():
    stored = json.loads(document_json(make_document(recording_case("iso-deleted"))))
    for summary in (stored["summary"], *stored["summary"]["incidents"]):
        for key in ("without_cause", "without_status", "without_both", "without_time"):
            summary.pop(key, None)
    title, without_cause, without_status, *_ = titles_of(load_document(json.dumps(stored).encode()))
    assert without_cause == without_status
    assert "could not be started" in without_cause
    assert ("because" in title, "because" in without_cause) == (True, False)


@pytest.mark.parametrize("is_known", [False, True])
def test_only_a_new_failure_is_an_outage_on_a_page_that_lacks_logs(is_known):
    document = make_document(recording_case("iso-deleted"))
    incidents = [replace(each, long_standing=is_known) for each in document.summary.incidents]
    summary = replace(document.summary, incidents=incidents, facts=[schema.KeyFact(topic=MISSING_LOGS, answer="None.")])
    summary = replace(summary, news_status="unknown" if is_known else None, unjudged=is_known)
    reading = TeamReading(StoryReport(replace(document, summary=summary)))
    assert reading.story.outcome.status == ("unknown" if is_known else "ongoing")
    assert story_attributes(reading)["data-no-outage"] == ("" if is_known else None)


def test_only_the_sentence_on_the_guests_repeats_the_impact_table():
    reading = TeamReading(StoryReport(make_document(recording_case("fenced-after-ifdown"))))
    repeating = [each.text for each in reading.story.statements if item_attributes(reading, each)["data-figures"] == ""]
    assert len(repeating) == 1
    assert "down for" in repeating[0]


@pytest.mark.parametrize(
    ("protects_data", "role", "guards"), [(True, "check", "all"), (False, "protect", "repair"), (False, "check", None)]
)
def test_a_step_guards_later_changes_only_where_something_is_protected(protects_data, role, guards):
    steps = [DisplayedStep("First.", [], role=role), DisplayedStep("Then.", [], role="change")]
    repair = DisplayedRepair(
        "repair-1", "Repair", [], [], steps, "", [], is_immediate=True, protects_data=protects_data
    )
    first, then = (step_attributes("key", repair, step) for step in steps)
    assert (first["data-guards"], then["data-changes"]) == (guards, "")
    assert (first["data-changes"] is None) == (role == "check")
