"""The last line of a node is the evidence for the statement that it is online."""

import pytest

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
LOST = "corosync[900]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."


def line(second, host="alpha", message="cron[7]: tick"):
    return f"2026-03-14T{2 + second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}+00:00 {host} {message}"


def last_lines(folder, lines, **options):
    (folder / "syslog").write_text("\n".join(lines) + "\n")
    return {node.name: node.last_line for node in analyze([str(folder)], PACK, Options(**options)).nodes}


@pytest.mark.parametrize(("count", "jobs"), [(5, 1), (20_000, 1), (20_000, 2)])
def test_last_dated_line_is_quoted_in_short_and_long_logs(tmp_path, count, jobs):
    lines = [line(second // 2, message=f"cron[7]: tick {second}") for second in range(count)]
    last = last_lines(tmp_path, [*lines, "root@alpha:~#"], jobs=jobs)["alpha"]
    assert (last.line, last.text, last.node) == (count, lines[-1], "alpha")
    assert last.at.iso()[:19] == lines[-1][:19]


def test_each_node_of_a_central_log_has_its_own_last_line(tmp_path):
    lines = [line(second, host, LOST) for second in range(20) for host in ("alpha", "beta")]
    found = last_lines(tmp_path, lines)
    assert (found["alpha"].text, found["beta"].text) == (lines[-2], lines[-1])


def test_no_line_after_until_is_quoted(tmp_path):
    lines = [line(0), line(10, message=LOST), line(60)]
    assert last_lines(tmp_path, lines, until="2026-03-14T02:00:30Z")["alpha"].text == lines[1]
    assert last_lines(tmp_path, lines, until="2026-03-14T02:00:05Z")["alpha"] is None
    assert last_lines(tmp_path, lines, until="2026-03-14T02:01:00Z")["alpha"].text == lines[2]
