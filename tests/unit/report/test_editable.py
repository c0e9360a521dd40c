"""What the report gives to its editor."""

import json

import pytest
from msgspec.structs import replace
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import document_json, make_document
from pveforensics.migration.loading import load_document
from pveforensics.report.brief.drafts import BriefDrafts
from pveforensics.report.editable import item_attributes, step_attributes, story_attributes, title_attributes
from pveforensics.report.repairs import DisplayedRepair, DisplayedStep
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import TeamReading
from pveforensics.summary.missing_logs import MISSING_LOGS


@pytest.mark.parametrize(("recording", "has_reason"), [("iso-deleted", True), ("power-cut", False)])
def test_a_headline_is_marked_if_it_gives_a_reason(recording, has_reason):
    reading = TeamReading(StoryReport(make_document(recording_case(recording))))
    assert (" because " in reading.title.text) == has_reason
    assert title_attributes(reading)["data-reason"] == ("" if has_reason else None)


def test_a_stored_report_without_the_shorter_headline_has_its_reason_marked():
    stored = json.loads(document_json(make_document(recording_case("iso-deleted"))))
    for summary in (stored["summary"], *stored["summary"]["incidents"]):
        for key in ("without_cause", "without_time"):
            summary.pop(key, None)
    reading = TeamReading(StoryReport(load_document(json.dumps(stored).encode())))
    assert title_attributes(reading)["data-reason"] == ""


def test_an_account_that_only_a_log_line_names_is_hidden_in_typed_text_unless_it_is_an_ordinary_word():
    document = make_document(recording_case("iso-deleted"))
    excerpt = document.log_excerpts[0]
    texts = (
        "successful auth for user 'lena@pve'",
        "successful auth for user 'backup@pbs'",
        "Started getty@tty1.service",
    )
    lines = [replace(excerpt.lines[0], text=text) for text in texts]
    stand_ins = BriefDrafts(StoryReport(replace(document, log_excerpts=[replace(excerpt, lines=lines)]))).stand_ins()
    assert [stand_ins.get(name) for name in ("lena", "backup", "getty")] == ["[account]", None, None]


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
