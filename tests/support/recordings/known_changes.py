"""Compares the results of the rewrites with those that `known_changes.toml` lists."""

import json
from pathlib import Path

import msgspec

LIST_FILE = Path(__file__).with_suffix(".toml")
LISTED_SEED = 0


class SkippedRecordings(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    reason: str
    recordings: list[str]


class FailingTrials(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    reason: str
    trials: dict[str, list[str]]
    """The names of the facts that change in each trial."""


class KnownChanges(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The recordings without a baseline and the trials that fail, grouped by reason."""

    skipped: tuple[SkippedRecordings, ...] = ()
    failing: tuple[FailingTrials, ...] = ()

    def reason_to_skip(self, recording):
        return next((group.reason for group in self.skipped if recording in group.recordings), None)

    def compare_baseline(self, recording, baseline):
        """Return how a baseline differs from the list, or None."""
        is_skipped = baseline.facts is None
        is_listed = self.reason_to_skip(recording) is not None
        if is_skipped == is_listed:
            return None
        return f"{'Newly' if is_skipped else 'No longer'} skipped: {recording}\n    lead: {baseline.headline}"

    def compare_trial(self, label, changes):
        """Return how the result of a trial differs from the list, or None. A failure is worded as its entry."""
        # A pair can fail for two reasons, each with its own facts.
        listed = sorted({fact for group in self.failing for fact in group.trials.get(label, ())})
        if sorted(changes or ()) == listed:
            return None
        if changes is None:
            return f"No longer applies: {label}"
        if not changes:
            return f"Now passes: {label}"
        kind = f"Different failure (listed with {', '.join(listed)})" if listed else "New failure"
        details = "".join(f"\n    {fact}: {change}" for fact, change in changes.items())
        return f'{kind}: "{label}" = {json.dumps(sorted(changes))}{details}'

    def find_unknown_entries(self, recordings, labels):
        """Return the entries that no run would compare, because their recording or trial does not exist."""
        skipped = {recording for group in self.skipped for recording in group.recordings}
        failing = {label for group in self.failing for label in group.trials}
        return sorted(skipped.difference(recordings) | failing.difference(labels))


def read_known_changes():
    return msgspec.toml.decode(LIST_FILE.read_bytes(), type=KnownChanges)
