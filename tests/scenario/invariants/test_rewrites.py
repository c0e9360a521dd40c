"""An outage stays the same under other conditions. This is a seeded sample of what `make rewrites` runs."""

import functools
import random
import shutil

import pytest
from support.recordings.rewrites import COMBINABLE, REWRITES
from support.recordings.rewritten_outages import PAIRS, analyze_episode, facts_of, find_changes, find_recordings
from support.recordings.text_episodes import read_episode

SEED = 0
RECORDINGS = ("fenced-after-corosync-stop", "nas-dies", "wrong-guest-destroyed")
_CHANCE = random.Random(SEED)
SAMPLE = sorted((_CHANCE.choice(RECORDINGS), names) for names in (*zip(COMBINABLE), *_CHANCE.sample(PAIRS, 2)))
SAMPLE += (("nas-dies", (name,)) for name in REWRITES if name not in COMBINABLE)
SAMPLE += (("fenced-after-corosync-stop", (name,)) for name in ("earlier", "unrelated", "noise", "uptime"))
SAMPLE += ((recording, ("uptime",)) for recording in ("disk-stall-hung-tasks", "vm-killed"))

pytestmark = pytest.mark.skipif(not shutil.which("journalctl"), reason="journalctl converts the recordings to text")


@functools.cache
def unchanged(recording):
    episode = read_episode(*find_recordings()[recording])
    return episode, facts_of(analyze_episode(episode), episode.fault)


@pytest.mark.parametrize(("recording", "names"), SAMPLE, ids=[f"{one}/{'+'.join(names)}" for one, names in SAMPLE])
def test_a_rewrite_changes_only_what_it_may(recording, names):
    assert find_changes(*unchanged(recording), names, SEED) == {}


@pytest.mark.parametrize(
    "recording",
    ["networking-disabled", "installer-stops-containers"],
    ids=["only a later stop shows that a guest ran", "the backups of another guest fail for just as long"],
)
def test_a_late_collection_changes_nothing(recording):
    assert find_changes(*unchanged(recording), ("later",), SEED) == {}


@pytest.mark.parametrize(
    ("recording", "name"), [("networking-disabled", "delay"), ("wrong-bridge-port-reset", "later")]
)
def test_a_lost_bridge_keeps_its_lead_and_its_end(recording, name):
    assert find_changes(*unchanged(recording), (name,), SEED) == {}


def test_a_finished_backup_does_not_explain_the_end_of_its_container():
    _, facts = unchanged("installer-stops-containers")
    assert facts["guests"] == ["ct:251", "ct:252"]


def test_an_old_failure_does_not_hide_the_removal_of_a_guest():
    episode, _ = unchanged("wrong-guest-destroyed")
    summary = analyze_episode(REWRITES["cut"].apply(episode, random.Random(SEED))).summary
    assert "CT 251" in summary.headline
    assert summary.status == "unknown"
    assert [incident.status for incident in summary.incidents if incident.category == "outage"] == ["recovered"]


def test_a_changed_fact_is_found():
    episode, facts = unchanged("nas-dies")
    assert find_changes(episode, facts | {"guests": ["vm:1"]}, ("restart",), SEED).keys() == {"guests"}
