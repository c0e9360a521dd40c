"""A late or vague ticket removes nothing from the leading outage of a recording, except as `known_changes.toml` lists."""

import pytest
from support.recordings.index import recording_path
from support.recordings.known_changes import read_known_changes
from support.recordings.vague_tickets import find_ticket_recordings, run_ticket_trial, ticket_trials_of
from support.shared_cases import recording_case
from support.variations import RUNS_ALL

KNOWN = read_known_changes()
TRIALS = ticket_trials_of(find_ticket_recordings())
SAMPLE = (
    "migration-target-lacks-bridge/node-ticket",
    "fenced-after-corosync-stop-plain/late-ticket",
    "nas-dies/second-ticket",
    "corosync-config-unparsable-with-clients/web-ticket",
)


@pytest.mark.parametrize("label", TRIALS if RUNS_ALL else SAMPLE)
def test_a_vague_ticket_only_adds(label):
    recording, name = TRIALS[label]
    changes = run_ticket_trial(recording_path(recording), recording_case(recording), name)
    assert changes is not None or label not in SAMPLE, "Each trial of the fixed sample must apply."
    difference = KNOWN.compare_trial(label, changes)
    assert not difference, difference
