"""A run of the rewrites fails on any difference from the list of known results."""

import pytest
from support.recordings.known_changes import FailingTrials, KnownChanges, SkippedRecordings, read_known_changes
from support.recordings.rewrite_trials import Baseline, find_recordings, trials_of

KNOWN = KnownChanges(
    skipped=(SkippedRecordings("Nothing is logged.", ["silent"]),),
    failing=(
        FailingTrials("One bug.", {"nas/delay": ["steps", "start"], "nas/delay+later": ["steps"]}),
        FailingTrials("Another bug.", {"nas/delay+later": ["status"]}),
    ),
)


@pytest.mark.parametrize(
    ("label", "facts"),
    [("nas/cut", {}), ("nas/cut", None), ("nas/delay", ["start", "steps"]), ("nas/delay+later", ["steps", "status"])],
)
def test_an_expected_result_is_no_difference(label, facts):
    assert KNOWN.compare_trial(label, facts and dict.fromkeys(facts)) is None


@pytest.mark.parametrize(
    ("facts", "kind"),
    [
        (["steps"], "Different failure"),
        (["start", "status", "steps"], "Different failure"),
        ({}, "Now passes"),
        (None, "No longer applies"),
    ],
)
def test_a_listed_trial_must_fail_as_listed(facts, kind):
    assert KNOWN.compare_trial("nas/delay", facts and dict.fromkeys(facts)).startswith(kind)


def test_a_new_failure_is_reported_with_its_entry_and_details():
    difference = KNOWN.compare_trial("nas/later", {"guests": (["vm:1"], [])})
    assert difference.splitlines() == ['New failure: "nas/later" = ["guests"]', "    guests: (['vm:1'], [])"]


def test_exactly_the_listed_recordings_may_be_skipped():
    skipped = Baseline(archive=None, episode=None, facts=None, headline="")
    usable = skipped._replace(facts={"status": "recovered"})
    assert KNOWN.compare_baseline("silent", skipped) is None
    assert KNOWN.compare_baseline("nas", usable) is None
    assert KNOWN.compare_baseline("nas", skipped).startswith("Newly skipped")
    assert KNOWN.compare_baseline("silent", usable).startswith("No longer skipped")


def test_an_entry_without_its_recording_or_trial_is_found():
    assert KNOWN.find_unknown_entries(["nas"], ["nas/delay"]) == ["nas/delay+later", "silent"]


def test_the_list_names_only_existing_recordings_and_trials():
    recordings = find_recordings()
    assert read_known_changes().find_unknown_entries(recordings, trials_of(recordings)) == []
