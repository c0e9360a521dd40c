"""A base ages before its episode, and a plain bundle has what an administrator gathers from the nodes that are up."""

import os
import tarfile
from pathlib import Path

import pytest
from drill.booting import live_through_history
from drill.episode import Episode
from drill.lab import Lab
from drill.plain_collecting import collect_plain
from drill.probe.readings import ProbeChange, ProbeReading
from drill.settings import LabSettings, read_toml
from drill.site import Site
from drill.truth import TrueAction, read_json

HERE = Path(__file__).parent
SITE = read_json(HERE / "site.example.json", Site)
SETTINGS = read_toml(HERE / "settings.example.toml", LabSettings)


@pytest.fixture
def episode(tmp_path):
    return Episode(Lab(SETTINGS, "red", SITE), 1, tmp_path, collects_during=False)


@pytest.mark.parametrize(("subject", "doubts"), [("lock:ct:420", 0), ("ct:420", 0), ("vm:310", 1), ("quorum:ash", 1)])
def test_only_a_backup_may_disturb_the_history(episode, monkeypatch, subject, doubts):
    changes = [ProbeChange(200, subject, "failing"), ProbeChange(210, subject, "ok")]
    monkeypatch.setattr(Lab, "age", lambda _: episode.probe.changes.extend(changes))
    monkeypatch.setattr(Episode, "is_healthy", lambda _: True)
    episode.logbook.ready_at = 100
    episode.logbook.actions.append(TrueAction(10, 11, None, "ash", "physical", "power on", None, "routine", ok=True))

    live_through_history(episode, hours=26)

    assert len(episode.logbook.doubts) == doubts
    assert episode.logbook.actions[0].at == 10 - 26 * 3600
    assert episode.logbook.ready_at > 210


@pytest.mark.parametrize(("state", "login"), [("ok", "sh"), ("ok", "false"), ("unreachable", "missing-program")])
def test_a_plain_bundle_has_each_node_that_is_up(episode, tmp_path, monkeypatch, state, login):
    for program in ("pvecm", "journalctl"):
        (tmp_path / program).write_text(f"#!/bin/sh\necho output of {program}\n")
        (tmp_path / program).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    monkeypatch.setattr(Lab, "ssh", lambda _, _node, _user, command: [login, "-c", command])
    monkeypatch.setattr(Lab, "console", lambda _, _node, command: ["sh", "-c", command])
    episode.probe.latest = {"node:ash": ProbeReading(state, 0), "node:birch": ProbeReading("down", 0)}

    collect_plain(episode)

    with tarfile.open(tmp_path / "cluster.tgz") as bundle:
        assert sorted(bundle.getnames()) == ["ash", "ash/etc-pve.tar.gz", "ash/pvecm-status.txt", "ash/syslog"]
        assert bundle.extractfile("ash/syslog").read() == b"output of journalctl\n"
