"""A base ages before and after its fault, and a plain bundle has what an administrator gathers from the nodes that are up."""

import os
import tarfile
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
from drill.batch import Assignment, BatchEntry, find_obstacles
from drill.episode import Episode
from drill.lab import Lab
from drill.plain_collecting import collect_plain
from drill.playing import play
from drill.probe.readings import ProbeChange, ProbeReading, read_changes
from drill.probe.watcher import Probe
from drill.truth import Truth, read_json
from toy_cluster import LAB, SITE, ToyCluster

HOUR_S = 3600


@pytest.fixture
def episode(tmp_path):
    return Episode(LAB.with_site(SITE), 1, tmp_path, collects_during=False)


def assignment_of(**options):
    entry = BatchEntry("vm-killed", "any", 1, **options)
    return Assignment(
        "01", entry, recorder=False, collects_during=False, history_h=26, has_conditions=False, is_busy=False
    )


@pytest.fixture
def cluster(monkeypatch):
    toy = ToyCluster(None, now=SITE.past_outages[0].start + 240 * HOUR_S)
    toy.install(monkeypatch)
    monkeypatch.setattr(Probe, "start", lambda probe: setattr(toy, "probe", probe))
    monkeypatch.setattr(Probe, "watch_network", lambda _: None)
    return toy


@pytest.fixture
def truth_of(cluster, tmp_path, monkeypatch):
    def collect(episode, name):
        episode.logbook.collected_at[name] = cluster.now
        cluster.run(["collect"], 0)

    monkeypatch.setattr(Episode, "collect", collect)

    def record(**options):
        play(LAB.with_site(SITE), assignment_of(**options), tmp_path)
        return read_json(tmp_path / "truth.json", Truth)

    return record


def time_on_nodes(cluster, text):
    (at,) = [at for at, command in cluster.history if text in command]
    return pytest.approx(at, abs=2)


def test_a_late_collection_has_the_times_of_the_nodes_and_chores_before_it(truth_of, cluster, tmp_path):
    truth = truth_of(later_h=7)

    (outage,) = [outage for outage in truth.outages if not outage.planned]
    probed = [change.at for change in read_changes(tmp_path / "probe.tsv") if change.state == "down"]
    reported = datetime.fromisoformat(truth.reported.start).replace(tzinfo=ZoneInfo(SITE.timezone)).timestamp()
    assert truth.valid
    assert truth.fault.at == time_on_nodes(cluster, ".pid")
    assert outage.start == probed[0] == time_on_nodes(cluster, ".pid")
    assert outage.end == time_on_nodes(cluster, "qm start")
    assert 0 <= reported - outage.start <= 300
    assert abs(datetime.fromisoformat(truth.ticket_time).timestamp() - outage.start) <= 150
    assert truth.after_at == time_on_nodes(cluster, "collect")
    assert 7 * HOUR_S < truth.after_at - outage.end < 7.2 * HOUR_S
    assert any(outage.end + HOUR_S < action.at < truth.after_at - HOUR_S for action in truth.actions)
    assert cluster.behind_s == 0


def test_the_history_moves_the_boot_but_not_the_past_of_the_base(truth_of):
    truth = truth_of()
    boot = next(action for action in truth.actions if action.text == "power on")
    assert truth.actions[0].at == SITE.past_actions[0].at
    assert 26 * HOUR_S < truth.fault.at - boot.at < 26.1 * HOUR_S


@pytest.mark.parametrize(("side", "hours"), [("older_outage", -3), ("newer_outage", 3)])
def test_a_second_outage_is_hours_away_and_not_on_the_ticket(truth_of, cluster, side, hours):
    truth = truth_of(later_h=8, apart_h=3, **{side: "container"})

    (other,) = truth.other_incidents
    assert truth.valid
    assert [(outage.subject, outage.start) for outage in other.outages] == [("ct:420", time_on_nodes(cluster, "-pH"))]
    assert (other.fault.at - truth.fault.at) / HOUR_S == pytest.approx(hours, abs=0.15)
    assert (truth.after_at - truth.fault.at) / HOUR_S == pytest.approx(8, abs=0.3)
    assert truth.ticket_subject.startswith("vm:")
    assert cluster.behind_s == 0


@pytest.mark.parametrize(
    ("subject", "is_valid"), [("lock:ct:420", True), ("ct:420", True), ("vm:310", False), ("quorum:ash", False)]
)
def test_only_a_backup_may_disturb_a_time_lapse(truth_of, cluster, monkeypatch, subject, is_valid):
    def age(hours):
        cluster.probe.changes += [
            ProbeChange(cluster.now + 5, subject, "failing"),
            ProbeChange(cluster.now + 15, subject, "ok"),
        ]
        ToyCluster.age(cluster, hours)

    monkeypatch.setattr(cluster, "age", age)
    truth = truth_of(later_h=6)
    assert truth.valid == is_valid
    assert "failing" not in {outage.effect for outage in truth.outages}


def test_a_lab_that_ages_by_other_hours_makes_the_episode_invalid(truth_of, cluster, monkeypatch):
    monkeypatch.setattr(cluster, "age", lambda hours: ToyCluster.age(cluster, hours + 1))
    assert "the clock of ash was wrong after a time lapse" in truth_of().doubts


def test_a_chore_that_breaks_something_after_the_repair_makes_the_episode_invalid(truth_of, monkeypatch):
    def break_container(episode, _count):
        if episode.logbook.clock.lapses[1:]:
            episode.admin.run("ash", "pct shutdown 420")
            episode.admin.run("ash", "pct start 420")

    monkeypatch.setattr("drill.playing.do_chores", break_container)
    assert set(truth_of(later_h=6).doubts) == {"ct:420 was down long after the repair"}


@pytest.mark.parametrize(
    ("options", "count"),
    [
        ({"current_boot": True}, 1),
        ({"current_boot": True, "plain": True}, 0),
        ({"older_outage": "vm", "apart_h": 27}, 1),
        ({"older_outage": "vm", "apart_h": 8}, 0),
        ({"newer_outage": "vm", "apart_h": 8, "later_h": 6}, 1),
    ],
)
def test_the_settings_of_an_episode_must_fit_together(options, count):
    assert len(find_obstacles(assignment_of(**options), SITE)) == count


@pytest.mark.parametrize(("current_boot", "options"), [(False, b"--no-pager"), (True, b"-b --no-pager")])
@pytest.mark.parametrize(("state", "login"), [("ok", "sh"), ("ok", "false"), ("unreachable", "missing-program")])
def test_a_plain_bundle_has_each_node_that_is_up(episode, tmp_path, monkeypatch, state, login, current_boot, options):
    for program in ("pvecm", "journalctl"):
        (tmp_path / program).write_text(f"#!/bin/sh\necho {program} $*\n")
        (tmp_path / program).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    monkeypatch.setattr(Lab, "ssh", lambda _, _node, _user, command: [login, "-c", command])
    monkeypatch.setattr(Lab, "console", lambda _, _node, command: ["sh", "-c", command])
    episode.probe.latest = {"node:ash": ProbeReading(state, 0), "node:birch": ProbeReading("down", 0)}

    collect_plain(episode, current_boot=current_boot)

    with tarfile.open(tmp_path / "cluster.tgz") as bundle:
        assert sorted(bundle.getnames()) == ["ash", "ash/etc-pve.tar.gz", "ash/pvecm-status.txt", "ash/syslog"]
        assert bundle.extractfile("ash/syslog").read() == b"journalctl %s\n" % options
