"""An outage stays the same under other conditions, except as `known_changes.toml` lists.

A run takes a fixed sample, and all trials of one recording that changes with each commit. VARIATIONS=1 takes all.
"""

import functools
import random
import shutil
import subprocess
from pathlib import Path

import pytest
from support.checks.case_facts import leading_rows, sequence_of
from support.recordings.busy_clusters import FIRST_CLONE, OTHER_ADMIN, with_clones
from support.recordings.cuts import CUTS
from support.recordings.known_changes import LISTED_SEED, read_known_changes
from support.recordings.rewrite_trials import (
    PAIRS,
    analyze_episode,
    facts_of,
    find_recordings,
    read_baseline,
    run_trial,
    trial_label,
    trials_of,
)
from support.recordings.rewrites import COMBINABLE, REWRITES
from support.variations import RUNS_ALL

KNOWN = read_known_changes()
ALL_RECORDINGS = find_recordings()
RECORDINGS = ("fenced-after-corosync-stop", "nas-dies", "wrong-guest-destroyed")
_CHANCE = random.Random(LISTED_SEED)
SAMPLE = sorted((_CHANCE.choice(RECORDINGS), names) for names in (*zip(COMBINABLE), *_CHANCE.sample(PAIRS, 2)))
_OF_CRASHES = ("this_boot", "one_node")
SAMPLE += (("nas-dies", (name,)) for name in (*REWRITES, *CUTS) if name not in (*COMBINABLE, *_OF_CRASHES))
SAMPLE += (("fenced-after-corosync-stop", (name,)) for name in _OF_CRASHES)
SAMPLE += (("fenced-after-corosync-stop", (name,)) for name in ("earlier", "unrelated", "noise", "uptime"))
SAMPLE += ((recording, ("uptime",)) for recording in ("disk-stall-hung-tasks", "vm-killed"))

pytestmark = pytest.mark.skipif(not shutil.which("journalctl"), reason="journalctl converts the recordings to text")


def count_commits(folder):
    """Return the number of commits up to the current one, or 0 without git or a repository."""
    command = ["git", "rev-list", "--count", "HEAD"]
    try:
        return int(subprocess.check_output(command, cwd=folder, stderr=subprocess.DEVNULL))
    except (OSError, subprocess.CalledProcessError):
        return 0


def recordings_in_turn():
    names = list(ALL_RECORDINGS)
    return names if RUNS_ALL else [names[count_commits(Path(__file__).parent) % len(names)]]


IN_TURN = recordings_in_turn()
FURTHER_TRIALS = {label: trial for label, trial in trials_of(IN_TURN).items() if trial not in SAMPLE}


@functools.cache
def unchanged(recording):
    return read_baseline(*ALL_RECORDINGS[recording])


@pytest.mark.parametrize(("recording", "names"), SAMPLE, ids=[trial_label(*trial) for trial in SAMPLE])
def test_a_rewrite_changes_only_what_it_may(recording, names):
    changes = run_trial(unchanged(recording), names, LISTED_SEED)
    assert changes is not None, "Each trial of the fixed sample must apply."
    difference = KNOWN.compare_trial(trial_label(recording, names), changes)
    assert not difference, difference


@pytest.mark.parametrize("label", FURTHER_TRIALS)
def test_a_trial_has_its_listed_result(label):
    recording, names = FURTHER_TRIALS[label]
    difference = KNOWN.compare_trial(label, run_trial(unchanged(recording), names, LISTED_SEED))
    assert not difference, difference


@pytest.mark.parametrize("recording", IN_TURN)
def test_a_recording_is_skipped_only_as_listed(recording):
    difference = KNOWN.compare_baseline(recording, unchanged(recording))
    assert not difference, difference
    if reason := KNOWN.reason_to_skip(recording):
        pytest.skip(reason)


def test_the_rotation_needs_neither_a_repository_nor_git(tmp_path, monkeypatch):
    monkeypatch.setenv("GIT_DIR", str(tmp_path))
    assert count_commits(tmp_path) == 0
    monkeypatch.setenv("PATH", str(tmp_path))
    assert count_commits(tmp_path) == 0


def test_a_failure_that_the_truth_does_not_name_is_no_baseline(tmp_path):
    archive, truth = ALL_RECORDINGS["bridge-does-not-exist"]
    other_truth = tmp_path / "truth.json"
    other_truth.write_text(truth.read_text().replace("vm:505", "vm:506"))
    assert read_baseline(archive, truth).facts["guests"] == ["vm:505"]
    assert read_baseline(archive, other_truth).facts is None


@pytest.mark.parametrize(
    "recording",
    ["networking-disabled", "installer-stops-containers"],
    ids=["only a later stop shows that a guest ran", "the backups of another guest fail for just as long"],
)
def test_a_late_collection_changes_nothing(recording):
    assert run_trial(unchanged(recording), ("later",), LISTED_SEED) == {}


@pytest.mark.parametrize(
    ("recording", "name"), [("networking-disabled", "delay"), ("wrong-bridge-port-reset", "later")]
)
def test_a_lost_bridge_keeps_its_lead_and_its_end(recording, name):
    assert run_trial(unchanged(recording), (name,), LISTED_SEED) == {}


def test_a_finished_backup_does_not_explain_the_end_of_its_container():
    assert unchanged("installer-stops-containers").facts["guests"] == ["ct:251", "ct:252"]


def test_an_old_failure_does_not_hide_the_removal_of_a_guest():
    episode = unchanged("wrong-guest-destroyed").episode
    summary = analyze_episode(REWRITES["cut"].apply(episode, random.Random(LISTED_SEED))).summary
    assert "CT 251" in summary.headline
    assert summary.status == "ongoing"  # The rewrite leaves pvestatd stopped.
    assert [incident.status for incident in summary.incidents if incident.category == "outage"] == ["recovered"]


@pytest.mark.parametrize("recording", ["fenced-after-corosync-stop", "data-disk-not-mounted"])
def test_the_list_has_the_same_rows_with_400_guests_and_six_hours_of_other_work(recording):
    baseline = unchanged(recording)
    busy = REWRITES["work"].apply(with_clones(baseline.episode, 400), random.Random(LISTED_SEED))
    case = analyze_episode(busy)
    sequence = sequence_of(case)
    rows = [
        (*fact, tuple(guest for guest in guests if not FIRST_CLONE <= int(guest[3:]) < FIRST_CLONE + 400))
        for *fact, guests, _count in facts_of(case, busy.fault)["sequence"]
    ]
    assert rows == [row[:-1] for row in baseline.facts["sequence"]]
    assert len(rows) <= 15
    assert len(leading_rows(case)) > 100
    assert any(OTHER_ADMIN in row.text for row in sequence.activity)


def test_a_changed_fact_is_found():
    baseline = unchanged("nas-dies")
    wrong = baseline._replace(facts=baseline.facts | {"guests": ["vm:1"]})
    assert run_trial(wrong, ("restart",), LISTED_SEED).keys() == {"guests"}
