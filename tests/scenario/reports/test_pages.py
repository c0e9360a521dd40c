"""Each of the most important incidents has the page that `--at` gives, in the same file."""

import json
import re

import pytest
from support.checks.report_text import report_text
from support.growth.growing_guests import repeated_failovers
from support.recordings.index import recording_bundles
from support.shared_cases import recording_case, shared_case
from support.simulations.cluster_simulation import write_tree

from pveforensics.case.document import document_json, make_document
from pveforensics.migration.loading import load_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.html import report_html
from pveforensics.report.incidents import at_option
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.summary.pages import MOST_PAGES
from pveforensics.summary.stored_incidents import lead_with_time

RECORDING = "qemu-process-killed"


def analyzed(name, **options):
    bundles = list(map(str, recording_bundles(name)))
    return StoryReport(make_document(analyze(bundles, load_pack(examples=False), Options(**options))))


def text_of(report, incident=None):
    return report_text(report_html(report), incident, with_proofs=True)


@pytest.mark.parametrize(("name", "guest"), [(RECORDING, None), ("network-edit-during", "120")])
def test_a_page_equals_the_report_of_its_time(name, guest):
    report = analyzed(name, guest=guest)
    assert report.pages
    for incident, page in list(report.pages.items())[:2]:
        selected = analyzed(name, guest=guest, at=at_option(page.lead, report))
        assert selected.lead_id == incident
        assert text_of(report, incident) == text_of(selected) != text_of(report)
        assert page.story.activity == selected.story.activity


def test_a_stored_report_leads_with_a_page_and_keeps_that_of_its_former_lead():
    report = StoryReport(make_document(recording_case(RECORDING)))
    incident, page = next(iter(report.pages.items()))
    stored = load_document(document_json(report.stored))
    selected = StoryReport(lead_with_time(stored, at_option(page.lead, report)))
    assert text_of(selected) == text_of(report, incident)
    assert text_of(selected, report.lead_id) == text_of(report)


def test_a_report_from_before_the_pages_gets_them():
    report = StoryReport(make_document(recording_case(RECORDING)))
    stored = json.loads(document_json(report.stored))
    del stored["pages"]
    loaded = StoryReport(load_document(json.dumps(stored).encode()))
    assert list(loaded.pages) == list(report.pages) != []
    for incident, page in report.pages.items():
        assert loaded.pages[incident].story.impact == page.story.impact


def failovers(folder, guests, times):
    write_tree(repeated_failovers(guests, times), folder)
    return StoryReport(make_document(shared_case(folder)))


def test_only_the_most_important_incidents_have_pages_and_the_others_their_command(tmp_path):
    report = failovers(tmp_path, guests=2, times=MOST_PAGES + 2)
    html = report_html(report)
    paged, others = report.happened[:MOST_PAGES], report.happened[MOST_PAGES:]
    assert re.findall(r'<div id="([^"]+)" data-story', html) == [each.incident for each in paged]
    assert len(others) == 2
    appendix = html.partition('<details id="appendix">')[2].partition("<footer>")[0]
    assert "What happened" not in appendix
    for other in others:
        row = appendix.partition(f'<p class="listed" id="{other.incident}"')[2].partition("</p>")[0]
        assert f"--at {at_option(other, report)}" in row
        assert f'id="{other.head}"' in appendix


def test_ten_outages_of_400_guests_stay_below_3_mb(tmp_path):
    report = failovers(tmp_path, guests=400, times=MOST_PAGES)
    assert len(report.pages) == MOST_PAGES - 1
    assert len(report_html(report).encode()) < 3_000_000
