"""The default report of each recording has the words in its golden file. Run `make golden`, and read the diff."""

import pytest
from support.checks.brief_numbers import find_foreign_numbers
from support.checks.brief_text import brief_text
from support.checks.golden_files import TextFile
from support.checks.laws_of_networks import LAWS_OF_NETWORKS
from support.checks.laws_of_rows import LAWS_OF_ROWS
from support.checks.laws_of_status import LAWS_OF_STATUS
from support.checks.report_text import report_text
from support.checks.same_periods import find_differing_periods
from support.recordings.index import all_archives, names_with_check
from support.shared_cases import shared_case, ticket_case

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import ToldReport

ARCHIVES = all_archives()
WITH_GOLDEN_BRIEF = ("cluster.softdog-after-lost-link", "guests.too-many-vcpus", "healthy.busy-day")


@pytest.mark.parametrize("name", sorted(ARCHIVES))
def test_report(name, snapshot):
    case = shared_case(ARCHIVES[name])
    document = make_document(case)
    report = ToldReport(document)
    assert report_text(report_html(report)) == snapshot(extension_class=TextFile)
    assert list(find_differing_periods(document)) == []
    assert list(find_foreign_numbers(brief_text(brief_html(report)), case)) == []
    assert [fault for law in (*LAWS_OF_ROWS, *LAWS_OF_NETWORKS, *LAWS_OF_STATUS) for fault in law(case)] == []


@pytest.mark.parametrize("name", names_with_check("ticket"))
def test_report_with_ticket(name, snapshot):
    assert report_text(report_html(make_document(ticket_case(name)))) == snapshot(extension_class=TextFile)


@pytest.mark.parametrize("name", WITH_GOLDEN_BRIEF)
def test_brief(name, snapshot):
    assert brief_text(brief_html(make_document(shared_case(ARCHIVES[name])))) == snapshot(extension_class=TextFile)
