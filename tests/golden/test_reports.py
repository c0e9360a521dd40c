"""The default report of each recording has its expected facts, and the words in its golden file. See README.md."""

import pytest
from support.checks.all_checks import find_unlisted_faults
from support.checks.brief_text import brief_text
from support.checks.expected_facts import expected_facts, facts_of
from support.checks.golden_files import TextFile
from support.checks.report_text import report_text
from support.recordings.index import RECORDINGS, all_archives, names_with_check, names_with_ticket, recording_path
from support.shared_cases import recording_case, shared_case, ticket_case

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport

ARCHIVES = all_archives()
WITH_GOLDEN_BRIEF = ("cluster.softdog-after-lost-link", "guests.too-many-vcpus", "healthy.busy-day")


def checked_page(label, case):
    """Return the page of a case, its facts, and what the consistency checks find in it."""
    report = StoryReport(make_document(case))
    page = report_html(report)
    return page, facts_of(report), find_unlisted_faults(label, case, report, page)


@pytest.mark.parametrize("name", sorted(ARCHIVES))
def test_report(name, snapshot):
    page, facts, faults = checked_page(name, shared_case(ARCHIVES[name]))
    assert report_text(page, with_proofs=True) == snapshot(extension_class=TextFile)
    assert facts == expected_facts()[name]
    assert faults == []


@pytest.mark.parametrize("name", names_with_check("ticket"))
def test_report_with_ticket(name, snapshot):
    page, facts, faults = checked_page(f"ticket.{name}", ticket_case(name))
    assert report_text(page, with_proofs=True) == snapshot(extension_class=TextFile)
    assert facts == expected_facts()[f"ticket.{name}"]
    assert faults == []


@pytest.mark.parametrize("name", [name for name in RECORDINGS if recording_path(name).is_dir()])
def test_recording_without_golden_file(name):
    *_, faults = checked_page(name, recording_case(name))
    assert faults == []


@pytest.mark.parametrize("name", sorted(set(names_with_ticket()).difference(names_with_check("ticket"))))
def test_ticket_without_golden_file(name):
    *_, faults = checked_page(f"ticket.{name}", ticket_case(name))
    assert faults == []


@pytest.mark.parametrize("name", WITH_GOLDEN_BRIEF)
def test_brief(name, snapshot):
    assert brief_text(brief_html(make_document(shared_case(ARCHIVES[name])))) == snapshot(extension_class=TextFile)
