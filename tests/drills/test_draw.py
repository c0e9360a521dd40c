"""A batch has the scenarios of its draw."""

import tomllib
from pathlib import Path
from random import Random

import pytest
from drill.batch import read_batch

HERE = Path(__file__).parent
DRAW = tomllib.loads((HERE / "draws/tickets.toml").read_text())


def scenarios_of(group):
    entries = (assignment.entry for assignment in read_batch(HERE / "batches/tickets.toml"))
    return {entry.scenario for entry in entries if entry.group == group}


def test_no_account_is_passed_over_without_a_reason():
    order, drawn = Random(DRAW["seed"]).sample(range(1, 41), 40), DRAW["drawn"]
    assert [account["number"] for account in drawn] == order[: len(drawn)]
    assert scenarios_of("account") == {account["scenario"] for account in drawn if "skipped" not in account}


def test_the_seed_chooses_the_failures_of_the_mission():
    random = Random(DRAW["seed"])
    assert scenarios_of("mission") == {random.choice(failure["candidates"]) for failure in DRAW["mission"]}


@pytest.mark.parametrize("name", ["customers-3", "customers-4"])
def test_a_round_repeats_at_most_half_and_has_late_collections_and_second_outages(name):
    drawn = tomllib.loads((HERE / f"draws/{name}.toml").read_text())["episodes"]
    entries = [assignment.entry for assignment in read_batch(HERE / f"batches/{name}.toml")]
    earlier = [path for path in (HERE / "batches").iterdir() if path.stem not in (name, "customers-4")]
    known = {assignment.entry.scenario for path in earlier for assignment in read_batch(path)}
    new = {episode["scenario"] for episode in drawn if episode.get("new")}

    assert {(entry.group, entry.scenario) for entry in entries} == {(each["group"], each["scenario"]) for each in drawn}
    assert len(new - known) >= len(entries) / 2
    assert sum(entry.later_h >= 6 and not entry.unrepaired for entry in entries) == len(entries) / 2
    assert sum(bool(entry.older_kind or entry.newer_outage) for entry in entries) == len(entries) / 4
