"""The brief of each recording has the words in its golden file. Run `make golden` after a change, and read the diff."""

import pytest
from support.checks.brief_numbers import find_foreign_numbers
from support.checks.brief_text import brief_text
from support.checks.laws_of_networks import LAWS_OF_NETWORKS
from support.checks.laws_of_rows import LAWS_OF_ROWS
from support.checks.laws_of_status import LAWS_OF_STATUS
from support.checks.same_periods import find_differing_periods
from support.recordings.index import all_archives, names_with_check
from support.shared_cases import shared_case, ticket_case
from syrupy.extensions.single_file import SingleFileSnapshotExtension, WriteMode

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html

ARCHIVES = all_archives()


class TextFile(SingleFileSnapshotExtension):
    file_extension = "txt"
    _write_mode = WriteMode.TEXT


@pytest.mark.parametrize("name", sorted(ARCHIVES))
def test_brief(name, snapshot):
    case = shared_case(ARCHIVES[name])
    document = make_document(case)
    text = brief_text(brief_html(document))
    assert text == snapshot(extension_class=TextFile)
    assert list(find_differing_periods(document)) == []
    assert list(find_foreign_numbers(text, case)) == []
    assert [fault for law in (*LAWS_OF_ROWS, *LAWS_OF_NETWORKS, *LAWS_OF_STATUS) for fault in law(case)] == []


@pytest.mark.parametrize("name", names_with_check("ticket"))
def test_brief_with_ticket(name, snapshot):
    text = brief_text(brief_html(make_document(ticket_case(name))))
    assert text == snapshot(extension_class=TextFile)
