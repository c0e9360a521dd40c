"""A move, a lock or an error is attributed to whatever the bundle shows, and a cause precedes its effect."""

from pathlib import Path

from support.checks.case_facts import listed_row, listed_rows, missing_from, whole_story
from support.shared_cases import recording_case, shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-3"


def episode(name):
    return shared_case(EPISODES / name / "cluster.tgz")


def test_a_recovery_by_ha_is_not_also_a_manual_move():
    case = episode("01-second-disk-skips-replication")
    assert listed_rows(case, "HA moved VM 220")
    assert "was moved" not in whole_story(case)
    assert "pvesr disable" in case.repairs[0].steps[0].command


def test_a_manual_move_back_after_a_recovery_is_still_the_fix():
    case = recording_case("ha-container-without-replica")
    assert listed_row(case, "CT 403 was moved from ash to birch").result == "prepared"


def test_the_disk_lock_of_a_clone_is_not_called_a_move():
    assert missing_from(episode("37-clone-killed").summary.headline, "(disk)", "clone", "move") == ["move"]


def test_a_start_that_hangs_does_not_get_the_error_of_a_start_that_waited_for_it():
    row = listed_row(episode("23-start-hook-holds-lock"), "tried to start")
    assert missing_from(row.text, "hookscript error", "lock file") == ["lock file"]


def test_a_task_that_waited_for_the_lock_keeps_that_reason():
    assert "lock file" in listed_row(episode("23-start-hook-holds-lock"), "tried to stop").text


def test_a_start_by_ha_follows_the_fence():
    case = episode("03-unreplicated-container-fails-over")
    steps = ("for fencing", "HA started VM 230", "HA tried to start CT 250")
    positions = [listed_rows(case).index(listed_row(case, step)) for step in steps]
    assert positions == sorted(positions)
