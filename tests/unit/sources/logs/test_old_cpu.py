"""A CPU without x86-64-v2 gets one error line before numpy or pyarrow can crash on it."""

import subprocess
import sys
from importlib import metadata

import pytest

from pveforensics.errors import UsageError
from pveforensics.sources.logs.scan import cpu

ON_KVM64 = """
import sys
from pveforensics.__main__ import main
from pveforensics.sources.logs.scan import cpu

cpu.platform.machine = lambda: "x86_64"
cpu.flags = lambda: frozenset({"sse", "sse2", "pni", "cx16"})
cpu._numpy_needs_x86_64_v2 = lambda: True
sys.modules["numpy"] = sys.modules["pyarrow"] = None
main()
"""
LINE = "Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)\n"


def run_on_kvm64(folder, command, lines):
    (folder / "syslog").write_text(LINE * lines)
    call = [sys.executable, "-c", ON_KVM64, command, "syslog"]
    return subprocess.run(call, cwd=folder, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(("command", "lines"), [("analyze", 50_000), ("timeline", 3)])
def test_a_command_that_needs_numpy_exits_with_one_line(tmp_path, command, lines):
    result = run_on_kvm64(tmp_path, command, lines)
    assert result.returncode == 2
    (error,) = result.stderr.splitlines()
    assert "x86-64-v2" in error


def test_a_short_log_is_still_analyzed(tmp_path):
    assert run_on_kvm64(tmp_path, "analyze", 3).returncode == 0


@pytest.fixture
def kvm64(monkeypatch):
    monkeypatch.setattr(cpu.platform, "machine", lambda: "x86_64")
    monkeypatch.setattr(cpu, "flags", lambda: frozenset({"sse", "sse2", "pni", "cx16"}))
    monkeypatch.setattr(cpu, "_numpy_needs_x86_64_v2", cpu._numpy_needs_x86_64_v2.__wrapped__)


@pytest.mark.usefixtures("kvm64")
def test_an_older_numpy_may_read_logs_but_does_not_allow_tables(monkeypatch):
    monkeypatch.setattr(metadata, "version", lambda _: "2.3.5")
    cpu.require_cpu_for_numpy()
    with pytest.raises(UsageError, match="tables need a CPU with x86-64-v2"):
        cpu.require_x86_64_v2()


@pytest.mark.usefixtures("kvm64")
@pytest.mark.parametrize("version", ["2.4.0", "2.10.1", "3.0.0rc1", "unknown"])
def test_a_newer_numpy_is_refused_with_the_way_out(monkeypatch, version):
    monkeypatch.setattr(metadata, "version", lambda _: version)
    with pytest.raises(UsageError, match=r"numpy<2\.4"):
        cpu.require_cpu_for_numpy()
