"""The mail is about the reboot that caused it, whatever else the collected logs contain."""

import shutil
from datetime import datetime
from pathlib import Path

import pytest
from support.simulations.simulations_reset import begun, ended, expired

from pveforensics.model import NodeEndQuery
from pveforensics.timebase import SECOND
from pveforensics.unattended.boot_analysis import analyze_reboots

BEGIN = "2026-03-14T02:00:00+01:00"


@pytest.fixture
def result(tmp_path):
    """Return a result in whose logs gamma is fenced at 02:16, and alpha at 04:01."""
    simulation = begun(begin=BEGIN)
    for node, cut in (("gamma", 960), ("alpha", 7260)):
        expired(simulation, node, cut - 3)
        ended(simulation, node, cut, cut + 200)
    for name, content in simulation.tree().items():
        path = tmp_path / "bundle" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
    Path(shutil.make_archive(tmp_path / "evidence", "gztar", tmp_path / "bundle")).rename(tmp_path / "evidence.tgz")
    return tmp_path


def after(node, seconds):
    return NodeEndQuery(node, int(datetime.fromisoformat(BEGIN).timestamp() + seconds) * SECOND)


def test_the_requested_reboot_leads_although_another_is_newer(result, capsys):
    _, summary, findings, _ = analyze_reboots(result, (after("beta", 0), after("Gamma", 0)), "/no/accept.yaml")
    assert summary.startswith("gamma was reset")
    assert [finding.subject for finding in findings if finding.rule == "self-fence"] == ["node:gamma"]
    assert "--at=" not in summary
    assert "The report lists 1 other outage.\n\nACCEPT_FILE is ignored" in summary
    assert (result / "report.html").exists()
    assert "ACCEPT_FILE is ignored" in capsys.readouterr().err


def test_a_warning_about_the_accept_file_is_in_the_mail_once(result):
    accept_file = result / "accept.yaml"
    accept_file.write_text("- rule: self-fence\n  reason: A test.\n  expires: 2020-01-01\n")
    _, summary, _, parts = analyze_reboots(result, (after("gamma", 0),), str(accept_file))
    assert summary.count("expired on 2020-01-01") == 1
    assert "expired on 2020-01-01" in parts[-1].text


def test_an_earlier_reset_is_not_given_as_the_cause(result):
    _, summary, findings, _ = analyze_reboots(result, (after("gamma", 1160),), "")
    assert summary.startswith("The cause is unknown")
    assert findings == ()


def test_separate_reboots_are_not_told_as_one(result):
    outcome, summary, _, _ = analyze_reboots(result, (after("gamma", 0), after("alpha", 0)), "")
    assert outcome.index("Cause on gamma: ") < outcome.index("Cause on alpha: ")
    first, second = summary.split("SEPARATE INCIDENT\n")
    assert "alpha was reset" not in first.partition("\nIMPACT\n")[2]
    assert second.startswith("alpha was reset")
    assert "other outage" not in summary


def test_an_internal_error_leaves_the_mail_its_findings(result, monkeypatch):
    monkeypatch.delenv("PVEFORENSICS_STRICT")
    monkeypatch.setattr("pveforensics.stages.tell.tell", lambda *_: 1 / 0)
    _, summary, findings, _ = analyze_reboots(result, (after("gamma", 0),), "")
    assert all(text in summary for text in ("ZeroDivisionError", "gamma"))
    assert [finding.subject for finding in findings] == ["node:gamma"]
