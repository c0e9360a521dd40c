"""Statements that a brief makes only where they are true."""

import pytest
from support.checks.brief_text import brief_text
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html


def brief_of(name):
    return brief_text(brief_html(make_document(recording_case(name))))


@pytest.mark.parametrize(
    ("phrase", "recording", "opposite"),
    [
        ("Check that the gateway responds", "lan-renumbered", "ipv6-only-with-few-services"),
        ("was not enabled for CT 122", "damaged-inode", "busy-day"),
        ("6 guests were down", "ups-self-test-shuts-down", "busy-day"),
    ],
)
def test_the_brief_says_it_where_it_is_true(phrase, recording, opposite):
    assert phrase in brief_of(recording)
    assert phrase not in brief_of(opposite)
