"""The words of a sentence: verbs agree with their subject, and an error is not repeated."""

import pytest

from pveforensics.findings.sentences import SEVERAL_GUESTS, SentenceWords
from pveforensics.wording import repeats_error


@pytest.mark.parametrize(
    ("template", "expected"),
    [
        ("Check whether {guests} is running", "Check whether VM 1 and VM 2 are running"),
        ("the bridge that {guests} needs", "the bridge that VM 1 and VM 2 need"),
        ("a disk of {guests} was lost", "a disk of VM 1 and VM 2 was lost"),
    ],
)
def test_the_verb_agrees_with_several_guests(template, expected):
    words = SentenceWords({}, {"guests": "VM 1 and VM 2", SEVERAL_GUESTS: "yes"}, dated=False)
    assert words.fill(template) == expected


def test_an_error_with_a_prefix_is_the_same_error():
    assert repeats_error("It failed: tunnel closed", "[no date] ERROR: tunnel closed")
    assert not repeats_error("It failed: tunnel closed", "[no date] ERROR: disk full")
