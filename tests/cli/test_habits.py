"""Commands accept what users type from habit, or say what to type instead."""

import gzip
import webbrowser

import pytest
from typer.testing import CliRunner

from pveforensics.cli import app
from pveforensics.cli.arguments import reaches_level
from pveforensics.errors import InputError

OOM_KILL = (
    "2026-11-22T09:00:00.000000+00:00 pve1 kernel: [100.000000] Out of memory: Killed process 4711 (kvm) "
    "total-vm:8388608kB, anon-rss:4194304kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:9000kB oom_score_adj:0\n"
)


def run(*arguments):
    return CliRunner().invoke(app, [*arguments, "-q"], catch_exceptions=False)


@pytest.fixture(autouse=True)
def _analyzed_log(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "syslog").write_text(OOM_KILL)
    assert run("analyze", "syslog", "--json", "case.json").exit_code == 0


def test_analyzing_a_json_report_points_to_render(tmp_path):
    (tmp_path / "case.json.gz").write_bytes(gzip.compress((tmp_path / "case.json").read_bytes()))
    for name in ("case.json", "case.json.gz"):
        with pytest.raises(InputError, match=f"pveforensics render {name}$"):
            run("analyze", name)
    assert run("analyze", "case.json", "syslog").exit_code == 0


def test_fail_on_ignores_letter_case():
    assert run("analyze", "syslog", "--fail-on", "LOW").exit_code == 1
    assert [reaches_level("high", level) for level in (None, "high", "catastrophic")] == [False, True, False]


def test_render_opens_the_report(tmp_path, monkeypatch):
    opened = []
    monkeypatch.setattr(webbrowser, "open", lambda address: opened.append(address) or True)
    assert run("render", "case.json", "--open", "-o", "again.html").exit_code == 0
    assert opened == [(tmp_path / "again.html").resolve().as_uri()]
