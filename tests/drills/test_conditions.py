"""The seed adds conditions to a scenario, and the truth follows what they really did."""

from collections import Counter

import pytest
from drill.batch import Assignment, BatchEntry
from drill.chronic import draw_planters
from drill.conclusion import conclude
from drill.course import play_scenario
from drill.episode import Episode
from drill.red_herrings import plan_red_herrings
from drill.scenarios import SCENARIOS
from toy_cluster import LAB, SITE, ToyCluster

LATE_S = 3600


def assignment_of(scenario, seed):
    return Assignment("01", BatchEntry(scenario, "any", seed), recorder=False, collects_during=False)


@pytest.fixture(params=[1, 2, 3])
def truth_of(request, tmp_path):
    def play(scenario, *conditions, unrepaired=False, outage_s=0, herring_seed=None):
        episode = Episode(LAB.with_site(SITE), request.param, tmp_path, collects_during=False)
        episode.least_outage_s = outage_s
        if herring_seed is not None:
            plan_red_herrings(episode, herring_seed)
        cluster = ToyCluster(episode.probe)
        with pytest.MonkeyPatch.context() as patch:
            cluster.install(patch)
            for machine in SITE.machines:
                episode.lab.admit(machine)
            play_scenario(episode, SCENARIOS[scenario], conditions, LATE_S, unrepaired=unrepaired)
        episode.logbook.collected_at["cluster"] = cluster.now
        truth = conclude(assignment_of(scenario, request.param), SITE, episode.logbook, episode.probe.changes)
        assert truth.doubts == []
        assert episode.is_healthy()
        return truth

    return play


def roles_of(truth, command):
    return [action.role for action in truth.actions if command in action.text]


def outages_of(truth, *subjects):
    return [outage for outage in truth.outages if outage.subject in subjects]


def test_a_reboot_that_does_not_help_is_a_false_start_and_its_victims_are_started(truth_of):
    truth = truth_of("nas-dies", "reboot")
    assert truth.traits == ["reboot"]
    assert roles_of(truth, "reboot") == ["false_start"]
    assert roles_of(truth, "qm start 310") == roles_of(truth, "pct start 430") == ["repair"]
    assert [outage.planned for outage in outages_of(truth, "ct:420")] == [False]


def test_a_reboot_that_helps_replaces_the_repair(truth_of):
    truth = truth_of("vm-killed", "reboot")
    assert truth.traits == ["helpful-reboot"]
    assert roles_of(truth, "reboot") == ["repair"]
    assert roles_of(truth, "qm start") == []


def test_a_relapse_has_the_same_victim_and_only_the_first_response_is_late(truth_of):
    truth = truth_of("vm-killed", "late", "relapse")
    first, second = outages_of(truth, *truth.expected)
    assert truth.traits == ["late", "relapse"]
    assert truth.fault.at <= first.start
    assert first.duration_s > 0.8 * LATE_S > second.duration_s
    assert second.start - first.end > LATE_S / 2


@pytest.mark.parametrize(("conditions", "shutdowns"), [((), ["false_start"]), (("reboot",), [])])
def test_a_forgotten_guest_comes_back_long_after_the_others(truth_of, conditions, shutdowns):
    truth = truth_of("nas-dies", "forgotten", *conditions)
    (forgotten,) = outages_of(truth, "ct:430", "ct:431")
    assert "forgotten" in truth.traits
    assert roles_of(truth, "pct shutdown") == shutdowns
    assert forgotten.end - outages_of(truth, "vm:310")[-1].end > LATE_S / 2


def test_an_unrepaired_fault_stays_and_nobody_waits_for_it(truth_of):
    truth = truth_of("nas-dies", unrepaired=True)
    assert truth.traits == ["unfinished"]
    assert truth.broken_at_end["vm:310"] == "hung"
    assert "repair" not in {action.role for action in truth.actions}
    assert truth.after_at - truth.fault.at < 150


def test_the_recovery_skips_what_a_scenario_leaves_broken(truth_of, monkeypatch):
    def play(episode):
        episode.begin_fault("ash", "two guests are stopped")
        episode.admin.run("ash", "qm shutdown 310; pct shutdown 420")
        episode.logbook.leave_broken("The VM was overlooked.", "vm:310")

    monkeypatch.setitem(SCENARIOS, "toy", SCENARIOS["vm-killed"]._replace(play=play))
    assert truth_of("toy").broken_at_end == {"vm:310": "down"}


def test_three_quarters_of_all_nights_have_chronic_problems_and_these_vary():
    def count_conditions(scenario):
        return Counter(condition for seed in range(400) for condition in assignment_of(scenario, seed).conditions)

    of_a_fault = count_conditions("nas-dies")
    assert of_a_fault.keys() == {"chronic", "late", "reboot", "forgotten", "relapse"}
    assert count_conditions("busy-day") == {"chronic": of_a_fault["chronic"]}
    assert 280 <= of_a_fault["chronic"] <= 320
    assert len({tuple(draw_planters(seed, SITE)) for seed in range(20)}) >= 15


def test_nobody_responds_before_the_least_time_of_an_outage(truth_of):
    def response_s(outage_s):
        truth = truth_of("vm-killed", outage_s=outage_s)
        return min(action.at for action in truth.actions if action.role != "fault") - truth.fault.at

    assert response_s(240) == pytest.approx(240)
    assert response_s(0) < 100


def test_the_victim_gets_chores_and_some_repairs_begin_with_a_useless_edit(truth_of):
    kinds = Counter()
    for seed in range(30):
        truth = truth_of("vm-killed", herring_seed=seed)
        edits = [action for action in truth.actions if " set " in action.text]
        first_response = next(action for action in truth.actions if action.role in ("false_start", "repair"))
        assert all(edit.subject == truth.ticket_subject for edit in edits)
        assert (first_response in edits) == ("useless-edit" in truth.traits)
        kinds.update((edit.effect, "before" if edit.at < truth.fault.at else "during") for edit in edits)
    assert kinds.keys() == {("unrelated chore", "before"), ("unrelated chore", "during"), ("useless", "during")}
    assert 7 <= kinds["useless", "during"] <= 17


def test_most_teams_work_only_as_root(tmp_path):
    teams = [Episode(LAB, seed, tmp_path, collects_during=False).admin.shell_users for seed in range(20)]
    assert 10 < teams.count(["root"]) < 20
