"""A bug in Decide or Tell costs the incidents and the repairs, but not the report."""

import json

import pytest
from support.command_line import run
from support.recordings.index import recording_path

import pveforensics
from pveforensics.common.attempts import STRICT
from pveforensics.report import html

DECIDE, TELL = "pveforensics.stages.decide.decide", "pveforensics.stages.tell.tell"
TEXTS = ("--markdown", "t.md", "--jira", "t.txt", "--postmortem", "p.md", "--brief", "b.html", "--downtime", "d.csv")
RECOVERY_FROM_REPLICA = recording_path("manual-recovery")


def write_log(folder, services=("vm:100", "vm:7345")):
    messages = [
        "node 'kestrel': state changed from 'online' => 'unknown'",
        *(f"service '{service}': state changed from 'started' to 'fence'" for service in services),
        "node 'kestrel': state changed from 'unknown' => 'fence'",
        "fencing: acknowledged - got agent lock for node 'kestrel'",
        *(f"recover service '{service}' from fenced node 'kestrel' to node 'osprey'" for service in services),
    ]
    lines = (f"2026-05-04T10:0{at}:00+02:00 osprey pve-ha-crm[9]: {text}\n" for at, text in enumerate(messages))
    (folder / "syslog").write_text("".join(lines))
    return folder / "syslog"


def fail(*_):
    raise KeyError("private-word")


@pytest.fixture
def analyze(tmp_path, monkeypatch):
    """Return a function that analyzes a fence as it would outside of the tests, and gives the run and its report."""
    write_log(tmp_path)
    monkeypatch.delenv(STRICT)

    def call(*options, bundle="syslog"):
        done = run("analyze", bundle, "-o", "r.html", "--json", "r.json", "--jobs", "1", *options, cwd=tmp_path)
        assert (tmp_path / "r.html").exists(), done.stderr
        return done, json.loads((tmp_path / "r.json").read_text())

    return call


@pytest.fixture(params=[DECIDE, TELL, "page"])
def bug(request, monkeypatch):
    if request.param == "page":
        render = html.report_html
        monkeypatch.setattr(html, "report_html", lambda report: fail() if report.lead else render(report))
    else:
        monkeypatch.setattr(request.param, fail)


@pytest.mark.usefixtures("bug")
def test_every_output_is_written_and_rendered_again(analyze, tmp_path):
    done, report = analyze(*TEXTS, "--at", "10:02", "--note", "10:03 Called.", "--cause", "A fuse blew.")
    summary = report["summary"]
    assert (done.returncode, report["complete"], summary["status"]) == (4, False, "unknown")
    assert "fencing" in {finding["class"] for finding in report["findings"]}
    assert report["log_excerpts"]
    assert report["repairs"] == []
    remedies = [remedy for finding in report["findings"] for remedy in finding["remedies"]]
    remedies += [step["remedy"] for step in report["steps"]]
    assert {(remedy["step"], remedy["command"]) for remedy in remedies} == {("hold", "")}
    written = {name: (tmp_path / name).read_text() for name in ("r.html", "t.md", "t.txt", "p.md", "b.html")}
    for text in (done.stdout, *written.values()):
        assert summary["headline"] in text
        assert "private-word" not in text
    assert run("render", "r.json", "-o", "r.html", "--at", "10:02", *TEXTS, cwd=tmp_path).returncode == 0
    assert {name: (tmp_path / name).read_text() for name in written} == written


@pytest.mark.usefixtures("bug")
def test_a_notice_stays_private_and_a_finding_still_fails(analyze, tmp_path):
    done, _ = analyze("--guest", "100", "--brief", "b.html", "--fail-on", "high", "--redact")
    assert done.returncode == 1
    assert "7345" not in (tmp_path / "b.html").read_text()
    assert "kestrel" not in done.stdout + (tmp_path / "r.json").read_text()


def test_the_warning_about_newer_data_stays(analyze, monkeypatch):
    monkeypatch.setattr(DECIDE, fail)
    done, report = analyze(bundle=RECOVERY_FROM_REPLICA)
    urgent = [step["remedy"]["text"] for step in report["steps"] if step["haste"] == "overwritten"]
    assert urgent
    assert "old-subvol-202-disk-0" in "".join(step["remedy"]["text"] for step in report["steps"] if step["immediate"])
    assert all(text in " ".join(done.stdout.split()) for text in urgent)


def test_quiet_logs_get_no_all_clear(analyze, tmp_path, monkeypatch):
    (tmp_path / "syslog").write_text("2026-05-04T10:00:00+02:00 osprey CRON[7]: (root) CMD (true)\n" * 4)
    monkeypatch.setattr(TELL, fail)
    done, report = analyze(*TEXTS, "--fail-on", "high")
    assert (done.returncode, report["summary"]["status"], report["summary"]["impact_level"]) == (
        4,
        "unknown",
        "unknown",
    )


def test_a_lesser_part_costs_only_itself(analyze, monkeypatch):
    monkeypatch.setattr("pveforensics.stages.tell.make_excerpts", fail)
    done, report = analyze()
    assert (done.returncode, report["complete"]) == (4, False)
    assert report["summary"]["incident"]


def test_a_comparison_shows_nothing_as_repaired(analyze, tmp_path, monkeypatch):
    analyze()
    monkeypatch.setattr(DECIDE, fail)
    assert run("compare", "r.json", "syslog", "--anyway", "--json", "c.json", cwd=tmp_path).returncode == 4
    assert '"status": "repaired"' not in (tmp_path / "c.json").read_text()


def test_a_fleet_lists_the_case_as_partial(analyze, tmp_path, monkeypatch):
    monkeypatch.setattr(DECIDE, fail)
    analyze()
    assert run("fleet", "r.json", "-o", "fleet", "--jobs", "1", cwd=tmp_path).returncode == 4
    assert "KeyError" in (tmp_path / "fleet/overview.html").read_text()


def test_a_mistake_of_the_user_is_still_refused(tmp_path):
    assert run("analyze", write_log(tmp_path), "--at", "teatime", cwd=tmp_path, **{STRICT: ""}).returncode == 2
    assert run("analyze", "syslog", "--guest", "999", cwd=tmp_path, **{STRICT: ""}).returncode == 2


@pytest.mark.parametrize("stage", [DECIDE, TELL])
def test_a_bug_still_fails_any_other_test(tmp_path, monkeypatch, stage):
    monkeypatch.setattr(stage, fail)
    with pytest.raises(KeyError):
        pveforensics.analyze(write_log(tmp_path))


@pytest.mark.parametrize("service", ["fa:100", "100", "<guest>", "VM:100", ":", "a@b:1", "my vm", "node:x"])
def test_an_ha_service_of_an_unknown_type_is_no_error(tmp_path, service):
    done = run("analyze", write_log(tmp_path, [service]), *TEXTS, cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert "kestrel" in done.stdout.partition("\n\n")[0]
