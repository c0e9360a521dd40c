"""What a limit or an unfinished command cuts off is reported, and the part before it is read."""

import json

import pytest

import pveforensics
from pveforensics.sources.documents import page, read_document
from pveforensics.sources.documents.dumps import command_tables, packages

HEADING = b"### [alpha] zfs list -p -t snapshot -o name,guid ###\n# began 2026-03-15T10:00:00+0100, limit 10 s\n"
SNAPSHOTS = b"NAME  GUID\n" + b"".join(b"tank/vm-100-disk-0@s%d  %d\n" % (i, 900 + i) for i in range(10))


def ended(outcome):
    return f"# ended 2026-03-15T10:00:10+0100, {outcome}, exit 0\n".encode()


@pytest.mark.parametrize(("end", "is_cut"), [(ended("ok"), False), (ended("limit"), True), (b"", True)])
def test_the_list_of_an_unfinished_command_is_cut(end, is_cut):
    document = read_document("zfs.txt", HEADING + SNAPSHOTS + end, None)
    assert ("is_cut" in document.snapshots[0].fields) is is_cut
    assert bool(document.problems) is is_cut


def test_a_list_with_too_many_lines_is_read_up_to_a_part_of_the_limit(monkeypatch):
    monkeypatch.setattr(page, "MOST_LINES", 8 * page.OVERSIZED_DIVISOR)
    document = read_document("zfs-long.txt", HEADING + SNAPSHOTS * 30 + ended("ok"), None)
    assert len(document.snapshots[0].rows) == 5
    assert "is_cut" in document.snapshots[0].fields
    assert "only its first 8 lines" in document.problems[-1]


def test_a_history_keeps_its_newest_rows(monkeypatch):
    monkeypatch.setattr(packages, "MOST_ROWS", 2)
    log = b"".join(b"2026-03-15 10:00:0%d upgrade tool%d:amd64 1.0 1.1\n" % (i, i) for i in range(5))
    document = read_document("dpkg.log", log, None)
    assert [row["package"] for row in document.snapshots[0].rows] == ["tool3", "tool4"]
    assert document.problems == ("limit: only the last 2 entries were read",)


def test_the_event_list_of_a_bmc_keeps_its_newest_rows(monkeypatch):
    monkeypatch.setattr(command_tables, "MOST_ROWS", 2)
    row = b"   %d | 03/15/2026 | 10:00:0%d | Power Supply #0x51 | Power Supply AC lost | Asserted\n"
    document = read_document("sel.txt", b"".join(row % (second, second) for second in range(5)), None)
    assert [row["at"][-2:] for row in document.snapshots[0].rows] == ["03", "04"]


def test_the_manifest_is_read_to_its_end():
    rows = b"taken\tfile\t\n" * 20_001 + b"limit\tcommands/last.txt\tstopped\n"
    document = read_document("manifest.txt", b"# pveforensics collect 1 on alpha\noutcome\twhat\twhy\n" + rows, None)
    assert document.snapshots[0].rows[-1]["what"] == "commands/last.txt"


def test_findings_beyond_the_limit_make_the_analysis_incomplete(tmp_path, monkeypatch):
    monkeypatch.setattr("pveforensics.findings.detect.FINDINGS_PER_RULE", 1)
    line = "2026-03-15T{}:00+00:00 alpha corosync[15]:   [QUORUM] This node is within the {} service.\n"
    states = {"00": "non-primary component and will NOT provide any", "10": "primary component and will provide"}
    lines = (line.format(f"{hour}:{minute}", state) for hour in (10, 14) for minute, state in states.items())
    (tmp_path / "syslog").write_text("".join(lines).replace("any service.", "any services."))
    assert not pveforensics.analyze(tmp_path / "syslog").complete


DISK_USAGE = "Filesystem 1K-blocks Used Available Use% Mounted on\n/dev/sda1 100 99 1 99% /\n"
TWO_LOG_LINES = "2026-03-15T10:00:00+00:00 alpha pvestatd[7]: starting server\n" * 2


@pytest.mark.parametrize(("text", "is_complete"), [(DISK_USAGE, False), (TWO_LOG_LINES, True)], ids=["df", "log"])
@pytest.mark.parametrize(("limit", "value"), [("documents.stored_outputs.MOST_OUTPUTS", 3), ("read.LARGEST_JSON", 400)])
def test_command_outputs_in_too_large_a_json_document_are_named(tmp_path, monkeypatch, limit, value, text, is_complete):
    monkeypatch.setattr(f"pveforensics.sources.{limit}", value)
    texts = [TWO_LOG_LINES * 5] + [text] * 4
    (tmp_path / "health.json").write_text(json.dumps([{"host": "alpha", "stdout": output} for output in texts[::-1]]))
    (tmp_path / "syslog").write_text(TWO_LOG_LINES)
    assert pveforensics.analyze(tmp_path).complete is is_complete


def backup_job(option):
    return f"vzdump: nightly\n\tschedule 21:00\n\tstorage local\n{option}\n".encode()


LONG_SELECTION = "\tvmid " + ",".join(map(str, range(1000, 2000))) + ",100"


@pytest.mark.parametrize(
    ("line", "is_cut"), [(LONG_SELECTION, True), ("#" + "x" * 5000, False)], ids=["used", "comment"]
)
def test_a_long_line_cuts_a_file_only_if_it_is_used(line, is_cut):
    document = read_document("etc/pve/jobs.cfg", backup_job(line), None)
    assert document.problems == ("limit: only the first 4,096 characters of line 4 were read",) * is_cut
    assert {setting.is_cut for setting in document.settings} == {is_cut}


@pytest.mark.parametrize(("line", "is_cut"), [(LONG_SELECTION, True), ("\tvmid 101", False)], ids=["cut", "whole"])
def test_a_cut_job_list_does_not_prove_that_a_guest_has_no_backup(tmp_path, line, is_cut):
    guests = tmp_path / "alpha/etc/pve/nodes/alpha/qemu-server"
    guests.mkdir(parents=True)
    (guests / "100.conf").write_text("name: web\nmemory: 2048\ncores: 2\nscsi0: local:100/vm-100-disk-0.raw,size=8G\n")
    (tmp_path / "alpha/etc/pve/jobs.cfg").write_bytes(backup_job(line))
    case = pveforensics.analyze(tmp_path)
    assert case.complete is not is_cut
    assert any("backup" in finding.title for finding in case.findings) is not is_cut


@pytest.mark.parametrize(("kinds", "is_noted"), [(256, False), (257, True)])
def test_a_sample_of_similar_errors_is_noted_and_leaves_the_analysis_complete(tmp_path, kinds, is_noted):
    names = ("".join(chr(ord("g") + int(digit)) for digit in str(number)) for number in range(kinds))
    lines = (f"2026-03-15T10:00:00+00:00 alpha widget[15]: fatal error: cannot open {name}\n" for name in names)
    (tmp_path / "syslog").write_text("".join(lines))
    case = pveforensics.analyze(tmp_path / "syslog")
    assert case.complete
    assert any("many similar unrecognized error" in note for note in case.notes) is is_noted


def test_a_thinned_sample_is_noted_and_leaves_the_analysis_complete(tmp_path, monkeypatch):
    monkeypatch.setattr("pveforensics.sources.logs.scan.time_hints.MOST", 2)
    line = "2026-03-15T1{}:00:00+00:00 alpha kernel: audit: type=1400 audit({}.000:1): apparmor=STATUS\n"
    (tmp_path / "syslog").write_text("".join(line.format(hour, 1773568800 + 3600 * hour) for hour in (0, 2, 4)))
    case = pveforensics.analyze(tmp_path / "syslog")
    assert case.complete
    assert any("syslog has many time hints" in note for note in case.notes)
