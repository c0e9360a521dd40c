"""The rows of each episode agree with its probes, except as `episodes/known-misses.toml` lists."""

import tomllib
from pathlib import Path

import pytest
from drill.truth import TRUTH_FILE, TrueOutage, Truth, read_json
from msgspec.structs import replace
from support.checks.probed_rows import ProbedOutages
from support.shared_cases import shared_case

from pveforensics.model import OutageRow
from pveforensics.timebase import SECOND, Instant

FOLDER = Path(__file__).with_name("episodes")
EPISODES = sorted(path.parent.relative_to(FOLDER).as_posix() for path in FOLDER.glob(f"*/*/{TRUTH_FILE}"))
KNOWN_GROUPS = tomllib.loads((FOLDER / "known-misses.toml").read_text("utf-8"))["group"]


def known_misses(episode):
    return sorted(miss for group in KNOWN_GROUPS for miss in group["misses"].get(episode, ()))


@pytest.mark.parametrize("episode", EPISODES)
def test_the_rows_agree_with_the_probes(episode):
    case = shared_case(FOLDER / episode / "cluster.tgz")
    logs_begin_s = max(node.coverage[0][0].us for node in case.nodes if node.coverage) / SECOND
    probes = ProbedOutages(read_json(FOLDER / episode / TRUTH_FILE, Truth), logs_begin_s)
    misses = probes.find_misses(case.outages)
    assert sorted(misses) == known_misses(episode), f"Fix a new miss, and delete one that is gone. Found: {misses}"


def test_each_known_miss_has_its_episode_and_a_reason():
    for group in KNOWN_GROUPS:
        assert group["reason"]
        assert group["misses"]
        assert group["misses"].keys() <= set(EPISODES)


VM_DOWN = TrueOutage("vm:100", "down", 1000, 1100)
SHARE_HUNG = TrueOutage("storage:nas@alpha", "hung", 1000, 1100)


def row_of(outage, start_s, end_s, **keys):
    return OutageRow(outage.subject, "down", "logged", Instant(start_s * SECOND), Instant(end_s * SECOND), **keys)


@pytest.mark.parametrize(
    ("outages", "rows", "misses"),
    [
        ([VM_DOWN], [row_of(VM_DOWN, 995, 1105)], []),
        ([VM_DOWN], [], ["unseen vm:100"]),
        ([VM_DOWN], [row_of(VM_DOWN, 1060, 1100)], ["unseen vm:100"]),
        ([VM_DOWN], [row_of(VM_DOWN, 1060, 1100, start_bound="latest")], []),
        ([VM_DOWN], [row_of(VM_DOWN, 1000, 1120)], ["too_long vm:100"]),
        ([VM_DOWN], [row_of(VM_DOWN, 1000, 1120, bound="at_most")], []),
        ([replace(VM_DOWN, planned=True)], [], []),
        ([replace(VM_DOWN, end=1020)], [], []),
        ([replace(VM_DOWN, start=400)], [], []),
        ([SHARE_HUNG], [row_of(SHARE_HUNG, 1090, 1130)], []),
        ([SHARE_HUNG], [row_of(SHARE_HUNG, 1200, 1300)], ["unseen storage:nas@alpha"]),
        ([SHARE_HUNG, TrueOutage("node:alpha", "down", 1000, 1100)], [], ["unseen node:alpha"]),
    ],
)
def test_a_miss_is_found_only_where_a_row_is_wrong(outages, rows, misses):
    truth = replace(read_json(FOLDER / EPISODES[0] / TRUTH_FILE, Truth), outages=outages, other_incidents=[])
    assert list(ProbedOutages(truth, logs_begin_s=500).find_misses(rows)) == misses
