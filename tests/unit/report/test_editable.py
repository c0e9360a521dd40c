"""What the report gives to its editor."""

import json
import re
from functools import cached_property

import pytest
from msgspec.structs import replace
from support.recordings.index import recording_path
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import document_json, make_document
from pveforensics.migration.loading import load_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.editable import pack_activity, story_attributes, title_attributes
from pveforensics.report.html import report_html
from pveforensics.report.phrases import time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import TeamReading
from pveforensics.rulepack import load_pack
from pveforensics.summary.missing_logs import MISSING_LOGS
from pveforensics.timebase import SECOND, rfc3339

FORMS = ("data-without-cause", "data-without-status", "data-without-both")
MARK = re.compile(
    r" data-(key|at|packed|outside|kind|name|group|stated|warning|replaced-by|fix|alarm|periods|without-\w+)\b"
    r'(="[^"]*")?|<span class="words"'
)


def titles_of(document):
    reading = TeamReading(StoryReport(document))
    return plain_prose(reading.title.text, reading.headline_clock), *map(title_attributes(reading).get, FORMS)


def test_a_headline_has_a_form_without_its_cause_its_status_and_both():
    title, without_cause, without_status, without_both = titles_of(make_document(recording_case("iso-deleted")))
    reason = title[title.index(" because ") :]
    assert without_cause == title.replace(reason, ".")
    assert without_status.endswith(reason)
    assert without_both == without_status.replace(reason, ".")
    assert re.search(r"could not be started .*\d:\d\d", without_both)


def test_the_headline_about_one_guest_keeps_its_subject_without_its_cause():
    path = str(recording_path("fenced-after-ifdown"))
    guest = recording_case("fenced-after-ifdown").impact[0].guest
    case = analyze([path], load_pack(examples=False), Options(logs=False, guest=guest))
    title, without_cause, *_ = titles_of(make_document(case))
    assert " because " in title
    assert without_cause == f"{title.partition(' because ')[0]}."


def test_a_headline_without_a_cause_needs_no_other_form():
    assert titles_of(make_document(recording_case("healthy-node")))[1] is None


def test_a_stored_report_without_these_forms_uses_the_title_of_its_incident():
    stored = json.loads(document_json(make_document(recording_case("iso-deleted"))))
    for summary in (stored["summary"], *stored["summary"]["incidents"]):
        for key in ("without_cause", "without_status", "without_both"):
            summary.pop(key, None)
    title, without_cause, without_status, _ = titles_of(load_document(json.dumps(stored).encode()))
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


def rows_at(*times):
    row = schema.StoryStatement(part="activity", kind="occurrence", basis="logged", text="VM 105 was started.")
    return [replace(row, at=at) for at in times]


def test_the_marks_of_the_other_activity_have_only_what_changes():
    reading = TeamReading(StoryReport(make_document(recording_case("healthy-node"))))
    times = ("2026-03-14T02:16:05Z", "2026-03-14T02:16:05Z", None, "2026-03-14T02:17:00Z")
    reading.activity = rows_at(*times)
    first, *rest = pack_activity(reading, ["", None, None, "A guest was started."]).split(",")
    assert re.fullmatch(r"[+-]\d\d:\d\d2026-03-1\dT\d\d:16:05\*", first)
    assert rest == ["", "?", "7:00*"]


class BusyReport(StoryReport):
    @cached_property
    def story(self):
        story = super().story
        times = (rfc3339(time_us(story.at) + 7 * position * SECOND) for position in range(500))
        return replace(story, activity=rows_at(*times))


def story_and_marks(page):
    story = page[page.index("<main>") : page.index("</main>")]
    return story, sum(len(found[0]) for found in MARK.finditer(story))


def test_it_adds_few_bytes_for_each_row_of_other_activity():
    story, marks = story_and_marks(report_html(BusyReport(make_document(recording_case("fenced-after-ifdown")))))
    assert story.count("VM 105</span> was started.") >= 500
    assert marks <= 500 * 30
