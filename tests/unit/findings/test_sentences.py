"""The words of a sentence: verbs agree with their subject, and an error is not repeated."""

import pytest

from pveforensics.findings.index import FactMatch
from pveforensics.findings.sentences import SEVERAL_GUESTS, SentenceWords
from pveforensics.model.wording import repeats_error
from pveforensics.timebase import Instant, Meaning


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


@pytest.mark.parametrize(
    ("meaning", "words"),
    [
        (Meaning.ITSELF, "at"),
        (Meaning.LAST_LINE, "at or after"),
        (Meaning.PEER_REPORT, "at about"),
        (Meaning.FENCE_ORDER, "by"),
    ],
)
def test_when_brings_the_preposition_that_the_time_allows(meaning, words):
    start = Instant(3_600_000_000, meaning=meaning)
    wording = SentenceWords({"x": FactMatch("alpha", start, None)}, {}, dated=False)
    assert wording.fill("It failed[[ {x.when}]][[ {y.when}]].") == f"It failed {words} 01:00:00 UTC."


def test_the_facts_of_a_sentence_follow_a_value_and_not_the_phrase_for_a_missing_one():
    def facts_of(guests, phrase):
        wording = SentenceWords({}, {"guests": guests}, dated=False, phrases={"guests": {"": phrase}})
        return list(wording.facts_in("{guests} has no copy"))

    assert facts_of("", "A guest") == facts_of("", "One of the guests")
    assert facts_of("VM 1", "A guest") != facts_of("VM 2", "A guest")
