"""A report on which nothing failed states the migrations and stops for which the bundle may have been collected."""

from pathlib import Path

import pytest
from support.checks.case_facts import missing_from
from support.recordings.rewrite_trials import analyze_bundle

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-1"


def routine_work(episode):
    summary = analyze_bundle(EPISODES / episode / "cluster.tgz").summary
    assert summary.status == "no_failure"
    return " ".join(fact.answer for fact in summary.facts if fact.topic == "routine_work")


@pytest.mark.parametrize(
    ("episode", "named", "in_headline"),
    [
        ("10-maintenance-mode-and-back", ("VM 124", "bne-pve1", "bne-pve3"), "CT 150"),
        ("32-ordinary-night", ("CT 111",), "VM 104"),
    ],
)
def test_the_work_that_the_headline_lacks_is_stated_once(episode, named, in_headline):
    text = routine_work(episode)
    assert missing_from(text, *named, in_headline) == [in_headline]


def test_the_arrival_of_a_guest_is_not_stated_as_the_start_of_its_migration():
    text = routine_work("../customers-2/11-node-rebooted-in-maintenance-mode")
    assert missing_from(text, "arrival on bne-pve2", ":13:30", "starting") == ["starting"]


def test_a_quiet_day_has_no_work():
    assert routine_work("22-container-gets-foreign-address") == ""
