"""Without pyarrow, as in the .deb, a timeline has the same bytes as with it."""

import sys

import pytest

from pveforensics import cli
from pveforensics.timeline import row_sorting

ALPHA = b"""\
 an undated first line
2026-03-14T02:00:00.123999+01:00 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates
2026-03-14T02:00:01+01:00 alpha corosync[900]:   [KNET  ] link: host: 2 link: 0 is down
2026-03-14T02:00:02+01:00 alpha corosync[900]:   [KNET  ] link: host: 2 link: 0 is down
2026-03-14T02:00:03+01:00 alpha job: =SUM("a",\t\x1b[31m) \xff gr\xc3\xbcn Xk29fLq7Zp
 a continuation from 10.9.8.7\r

2026-03-14T02:00:04+01:00 alpha job[7]: password=Xk29fLq7Zp
2026-03-14T02:00:05+01:00 alpha pve-ha-lrm[77]: starting service vm:105
"""
KEY = b"""\
2026-03-14T02:00:05+01:00 alpha job[7]: -----BEGIN RSA PRIVATE KEY-----
2026-03-14T02:00:05+01:00 alpha job[7]: c2VjcmV0==
"""
BETA = b"""\
Mar 14 02:00:01 beta CRON[2101]: (root) CMD (true)
Mar 14 01:59:00 beta pve-ha-lrm[78]: starting service vm:106
"""


@pytest.mark.parametrize(
    "command",
    [
        "timeline logs",
        "timeline logs --all",
        "timeline logs --all --time-format local",
        "timeline key.log --all",
        "timeline logs -o out.csv",
        "timeline logs --all -o out.jsonl",
        "timeline logs --all --redact -o out.csv",
        "timeline logs --all --node alpha --since -3s --grep (?i)LINK|from",
        "timeline logs --all --grep Xk29f",
        "timeline logs --all --kind ha_* --guest 105",
        "analyze logs -q -o report.html --redact --timeline out.jsonl",
    ],
)
def test_the_output_is_the_same(tmp_path, monkeypatch, capsysbinary, command):
    for node, log in (("alpha", ALPHA), ("beta", BETA)):
        (tmp_path / "logs" / node).mkdir(parents=True)
        (tmp_path / "logs" / node / "syslog").write_bytes(log)
    (tmp_path / "key.log").write_bytes(KEY)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(row_sorting, "_BLOCK_ROWS", 7)

    def output():
        assert not cli._guarded(lambda: cli.app(command.split(), standalone_mode=False))
        written = capsysbinary.readouterr().out
        for file in (tmp_path / "out.csv", tmp_path / "out.jsonl"):
            written += file.read_bytes() if file.exists() else b""
            file.unlink(missing_ok=True)
        return written

    with_pyarrow = output()
    monkeypatch.setitem(sys.modules, "pyarrow", None)
    assert (b"14 Mar 2026" if "local" in command else b"2026-03-14T") in with_pyarrow
    assert output() == with_pyarrow


@pytest.mark.parametrize("pattern", ["(", "[[:digit:]]"])
def test_a_pattern_that_python_cannot_read_is_refused(tmp_path, monkeypatch, capsys, pattern):
    monkeypatch.setitem(sys.modules, "pyarrow", None)
    assert cli._guarded(lambda: cli.app(["timeline", str(tmp_path), "--grep", pattern], standalone_mode=False)) == 2
    assert f"--grep {pattern}:" in capsys.readouterr().err
