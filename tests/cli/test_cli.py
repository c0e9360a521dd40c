"""The command line as a user meets it: outputs, exit codes, one line for an error."""

import gzip
import hashlib
import json
import os
import re
import signal
import stat
import subprocess
import sys

import pytest
from support.command_line import run, run_process

from pveforensics.cli.reports import default_output

NOW = "2026-03-15T12:00:00Z"


def test_analyze_writes_one_report_to_the_working_directory_and_prints_its_path(tmp_path, scenarios):
    done = run_process(
        "analyze", scenarios / "planned-reboot" / "bundle", "--json", "case.json", "--markdown", "case.md", cwd=tmp_path
    )
    assert done.returncode == 0, done.stderr
    assert sorted(file.name for file in tmp_path.iterdir()) == ["bundle-postmortem.html", "case.json", "case.md"]
    assert "bundle-postmortem.html" in done.stdout
    assert stat.S_IMODE((tmp_path / "bundle-postmortem.html").stat().st_mode) == 0o600
    assert len((tmp_path / "case.md").read_text()) <= 4000


def test_an_output_named_as_markdown_is_markdown(tmp_path, scenarios):
    done = run("analyze", scenarios / "planned-reboot" / "bundle", "-o", "ticket.md", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "ticket.md").read_text().startswith("**")
    assert (tmp_path / "bundle-postmortem.html").exists()


def test_verbose_prints_the_hash_of_the_written_report(tmp_path, scenarios):
    done = run("analyze", scenarios / "missing-node" / "bundle", "-v", "-o", "report.html", cwd=tmp_path)
    written = hashlib.sha256((tmp_path / "report.html").read_bytes()).hexdigest()
    assert f"{written}  report.html" in done.stderr.splitlines()
    assert [each.name for each in tmp_path.iterdir()] == ["report.html"]


def test_a_terminal_obeys_no_name_of_a_file(tmp_path, scenarios):
    name = "\x1b]0;title\x07\x1b[31mred\nreport: fake.html\u202e"
    (tmp_path / "logs").mkdir()
    log = next(
        file
        for file in (scenarios / "planned-reboot" / "bundle").rglob("*")
        if file.is_file() and "syslog" in file.name
    )
    (tmp_path / "logs" / name).write_bytes(log.read_bytes())
    (tmp_path / "logs" / f"{name}.bin").write_bytes(bytes(range(256)))
    for call in (
        ["analyze", f"logs/{name}"],
        ["analyze", "logs", "-o", f"{name}.html"],
        ["inventory", "logs"],
        ["timeline", "logs"],
    ):
        done = run(*call, "-v", cwd=tmp_path)
        assert not re.search(
            "[\x00-\x09\x0b-\x1f\x7f-\x9f\u202a-\u202e]|^report: fake", done.stdout + done.stderr, re.MULTILINE
        ), call
        assert r"\x1b]0;title\x07" in done.stdout + done.stderr or call[1] != "logs"
    assert (tmp_path / "]0;title[31mredreport: fake.html-postmortem.html").is_file()


def analyze_fenced_node(scenarios, folder, run_command):
    """Return the report and the JSON report of one scenario, generated at a fixed time."""
    call = ["analyze", scenarios / "isolated-node-fenced" / "bundle", "--now", NOW, "--json", "case.json", "-q"]
    assert (done := run_command(*call, cwd=folder)).returncode == 0, done.stderr
    return folder


@pytest.fixture(scope="module")
def fenced(scenarios, tmp_path_factory):
    return analyze_fenced_node(scenarios, tmp_path_factory.mktemp("fenced"), run_process)


def test_two_runs_with_one_now_give_the_same_bytes(fenced, tmp_path, scenarios):
    analyze_fenced_node(scenarios, tmp_path, run)
    for file in ("case.json", "bundle-postmortem.html"):
        assert (fenced / file).read_bytes() == (tmp_path / file).read_bytes()


def test_render_draws_the_same_report_from_the_case_document(fenced, tmp_path):
    done = run("render", fenced / "case.json", "-o", "again.html", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert (fenced / "bundle-postmortem.html").read_bytes() == (tmp_path / "again.html").read_bytes()


def test_no_logs_renders_the_page_without_the_stored_excerpts(fenced, tmp_path):
    assert json.loads((fenced / "case.json").read_text())["log_excerpts"]
    run("render", fenced / "case.json", "--no-logs", "-o", "rendered.html", cwd=tmp_path)
    document = {**json.loads((fenced / "case.json").read_text()), "log_excerpts": []}
    for line in document["evidence"].values():
        line.update(before=[], after=[])
    (tmp_path / "case.json").write_text(json.dumps(document))
    run("render", "case.json", "-o", "expected.html", cwd=tmp_path)
    assert (tmp_path / "rendered.html").read_bytes() == (tmp_path / "expected.html").read_bytes()


def test_document_has_every_part_of_the_contract(fenced):
    document = json.loads((fenced / "case.json").read_text())
    assert document["schema"] == "pveforensics.case/1"
    for part in (
        "generator",
        "complete",
        "bundles",
        "cluster",
        "nodes",
        "sources",
        "not_read",
        "intervals",
        "events",
        "partitions",
        "beliefs",
        "placement",
        "changes",
        "findings",
        "incidents",
        "checks",
        "benign",
        "evidence",
    ):
        assert part in document
    cited = {eid for finding in document["findings"] for eid in finding["evidence"]}
    assert cited <= set(document["evidence"])


@pytest.mark.parametrize(
    ("arguments", "code", "says"),
    [
        (["analyze", "no-such-file.tgz"], 3, "no-such-file.tgz"),
        (["analyze"], 2, ""),
        (["analyze", "empty", "--fail-on", "terrible"], 2, "terrible"),
        (["analyze", "empty", "--timezone", "Mars/Olympus"], 2, "Mars/Olympus"),
        (["analyze", "empty", "--now", "yesterday"], 2, "yesterday"),
        (["analyze", "empty"], 3, "empty"),
        (["render", "no.json"], 3, "no.json"),
    ],
)
def test_a_wrong_call_gives_one_line_and_its_code(tmp_path, arguments, code, says):
    (tmp_path / "empty").mkdir()
    done = run(*arguments, cwd=tmp_path)
    assert done.returncode == code, done.stderr
    assert "Traceback" not in done.stderr
    assert says in done.stderr
    assert not list(tmp_path.glob("*.html"))


def test_fail_on_turns_a_finding_into_exit_1(tmp_path, scenarios):
    assert run("analyze", scenarios / "power-loss" / "bundle", "--fail-on", "high", "-q", cwd=tmp_path).returncode == 1
    assert (
        run("analyze", scenarios / "planned-reboot" / "bundle", "--fail-on", "high", "-q", cwd=tmp_path).returncode == 0
    )


def test_stdin_is_an_archive(tmp_path, scenarios):
    with (scenarios / "truncated-bundle" / "bundle" / "bundle.tgz").open("rb") as archive:
        done = run_process("analyze", "-", "-q", cwd=tmp_path, stdin=archive)
    assert done.returncode == 4, done.stderr
    assert (tmp_path / "stdin-postmortem.html").exists()


def test_version_names_the_rule_pack(tmp_path):
    for call in (["version"], ["--version"]):
        done = run(*call, cwd=tmp_path)
        assert done.returncode == 0
        assert "rules" in done.stdout


@pytest.mark.parametrize(
    ("bundle", "name"),
    [
        ("b.tar.gz", "b"),
        ("b.tgz", "b"),
        ("dir/b.tar.zst", "b"),
        ("b", "b"),
        ("b.log", "b.log"),
        ("-", "stdin"),
        (".gz", ".gz"),
    ],
)
def test_default_name_drops_archive_suffixes(bundle, name):
    assert default_output(bundle) == f"{name}-postmortem.html"


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (["analyze"], "Missing argument"),
        (["analyze", "--nonsense", "x"], "--nonsense"),
        (["nonsense"], "nonsense"),
        (["analyze", "x", "--year", "soon"], "--year"),
        (["rules", "show"], "Missing argument"),
    ],
)
def test_a_call_that_cannot_be_read_is_one_line_with_the_way_to_the_help(tmp_path, arguments, says):
    done = run(*arguments, cwd=tmp_path)
    assert done.returncode == 2
    assert len(done.stderr.splitlines()) == 1
    assert says in done.stderr
    assert "--help" in done.stderr


def test_help_has_a_short_name_and_no_command_at_all_shows_it(tmp_path):
    for call in (["-h"], ["analyze", "-h"], ["rules", "lint", "-h"]):
        assert run(*call, cwd=tmp_path).returncode == 0
    done = run(cwd=tmp_path)
    assert done.returncode == 2
    assert "Common commands:" in done.stderr


@pytest.mark.parametrize(
    ("outputs", "says"),
    [
        (["-o", "nowhere/a.html"], "nowhere/a.html"),
        (["-o", "."], "directory"),
        (["-o", "a.html", "--json", "nowhere/a.json"], "nowhere/a.json"),
        (["-o", "same", "--json", "same"], "same"),
        (["-o", "bundle.tgz"], "overwrite"),
    ],
)
def test_an_unwritable_output_is_reported_before_anything_is_written(tmp_path, outputs, says):
    (tmp_path / "bundle.tgz").write_bytes(b"evidence")
    done = run("analyze", "bundle.tgz", *outputs, cwd=tmp_path)
    assert done.returncode == 2, done.stderr
    assert len(done.stderr.splitlines()) == 1
    assert says in done.stderr
    assert [file.name for file in tmp_path.iterdir()] == ["bundle.tgz"]
    assert (tmp_path / "bundle.tgz").read_bytes() == b"evidence"


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("older.tgz", gzip.compress(b"a bundle", mtime=0)),
        ("older.zip", b"PK cut short"),
        ("older", gzip.compress(b"a bundle without a suffix", mtime=0)),
        (
            "syslog.txt",
            b"Nov 22 09:01:02 pve1 corosync[812]: [QUORUM] This node is within the non-primary component.\n",
        ),
        (
            "status.json",
            b"Quorum information\n------------------\nDate: Sun Nov 22 09:00:00 2026\nQuorum provider: corosync_votequorum\nNodes: 2\n",
        ),
        (
            "journal.json",
            b'{"__REALTIME_TIMESTAMP":"1773450787000000","_HOSTNAME":"pve1","SYSLOG_IDENTIFIER":"corosync","MESSAGE":"x"}\n'
            * 3,
        ),
        ("bundle/notes", b"what the bundle's folder holds is evidence, whatever it is\n"),
    ],
)
def test_evidence_is_never_written_over(tmp_path, name, content):
    (tmp_path / "bundle").mkdir()
    (tmp_path / "bundle" / "syslog").write_text("Nov 22 09:01:02 pve1 systemd[1]: Started x.\n")
    (tmp_path / name).write_bytes(content)
    done = run("analyze", "bundle", "--json", name, cwd=tmp_path)
    assert done.returncode == 2, done.stderr
    assert len(done.stderr.splitlines()) == 1
    assert f"{name} would overwrite evidence" in done.stderr
    assert (tmp_path / name).read_bytes() == content


def test_earlier_outputs_are_replaced(tmp_path, scenarios):
    bundle = scenarios / "planned-reboot" / "bundle"
    for suffix in ("csv", "jsonl", "parquet"):
        call = [
            "analyze",
            bundle,
            "-q",
            "-o",
            "r.html",
            "--json",
            "r.json",
            "--markdown",
            "r.md",
            "--timeline",
            f"r.{suffix}",
        ]
        for _ in range(2):
            assert (done := run(*call, cwd=tmp_path)).returncode == 0, done.stderr


def test_a_link_with_the_default_name_is_replaced_and_its_target_stays(tmp_path, scenarios):
    (tmp_path / "precious").write_text("precious")
    (tmp_path / "bundle-postmortem.html").symlink_to("precious")
    assert run("analyze", scenarios / "planned-reboot" / "bundle", "-q", cwd=tmp_path).returncode == 0
    assert (tmp_path / "precious").read_text() == "precious"
    assert not (tmp_path / "bundle-postmortem.html").is_symlink()


def test_outputs_follow_links_and_replace_only_regular_files(tmp_path, scenarios):
    (tmp_path / "kept.html").write_text("old")
    (tmp_path / "kept.html").chmod(0o644)
    (tmp_path / "link.html").symlink_to("kept.html")
    os.mkfifo(tmp_path / "pipe")
    call = ["analyze", scenarios / "planned-reboot" / "bundle", "-q", "-o", "link.html", "--json", "pipe"]
    with (
        (tmp_path / "read").open("wb") as read,
        subprocess.Popen(["/bin/cat", "pipe"], cwd=tmp_path, stdout=read) as reader,
    ):
        done = run(*call, cwd=tmp_path)
        reader.wait(timeout=60)
    assert done.returncode == 0, done.stderr
    assert json.loads((tmp_path / "read").read_text())["schema"] == "pveforensics.case/1"
    assert stat.S_ISFIFO((tmp_path / "pipe").stat().st_mode)
    assert (tmp_path / "link.html").is_symlink()
    assert "<html" in (tmp_path / "kept.html").read_text()
    assert stat.S_IMODE((tmp_path / "kept.html").stat().st_mode) == 0o600


def test_a_reader_who_leaves_changes_no_exit_code(tmp_path, scenarios):
    read, write = os.pipe()
    os.close(read)
    arguments = ["analyze", scenarios / "power-loss" / "bundle", "--fail-on", "high"]
    done = subprocess.run(
        [sys.executable, "-P", "-m", "pveforensics", *map(str, arguments)],
        cwd=tmp_path,
        check=False,
        stdout=write,
        stderr=subprocess.PIPE,
        timeout=120,
    )
    os.close(write)
    assert (done.returncode, done.stderr[:12]) == (1, b"Exit code 1:")
    assert b"Error" not in done.stderr
    assert (tmp_path / "bundle-postmortem.html").exists()


@pytest.mark.parametrize("streams", [">&-", "<&- >&- 2>&-", "2>/dev/full"])
def test_exit_codes_are_the_same_without_standard_streams(tmp_path, scenarios, streams):
    call = f'"$0" -P -m pveforensics analyze "$1" -o r.html {streams}'
    for path, code in ((tmp_path / "missing", 3), (scenarios / "planned-reboot" / "bundle", 0)):
        done = subprocess.run(
            ["/bin/sh", "-c", call, sys.executable, path], cwd=tmp_path, capture_output=True, check=False, timeout=120
        )
        assert done.returncode == code, done.stderr
    assert "<html" in (tmp_path / "r.html").read_text()


@pytest.mark.parametrize(("streams", "error_lines"), [("<&-", 1), ("2>&-", 0)])
def test_one_closed_stream_does_not_affect_the_others(tmp_path, streams, error_lines):
    call = ["/bin/sh", "-c", f'"$0" -P -m pveforensics analyze - {streams}', sys.executable]
    done = subprocess.run(call, cwd=tmp_path, input=b"", capture_output=True, check=False, timeout=120)
    assert (done.returncode, done.stdout, done.stderr.count(b"\n")) == (3, b"", error_lines), done.stderr


STOPS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def _hear_stops():
    """A shell starts what runs in the background deaf to Ctrl-C, and nohup to a lost connection."""
    for stop in STOPS:
        signal.signal(stop, signal.SIG_DFL)


@pytest.mark.parametrize("stop", STOPS)
def test_whatever_stops_a_run_is_one_line_and_130(tmp_path, stop):
    with subprocess.Popen(
        [sys.executable, "-P", "-m", "pveforensics", "analyze", "-"],
        cwd=tmp_path,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        preexec_fn=_hear_stops,  # noqa: PLW1509 - the tests have no threads
    ) as running:
        running.stdin.write(b"x" * (1 << 20))  # more than a pipe holds: once this returns, the program reads
        running.stdin.flush()
        running.send_signal(stop)
        out, err = running.communicate(timeout=60)
    assert running.returncode == 130, err
    assert err == b"pveforensics: interrupted\n"
    assert out == b""


def test_collect_prints_the_script_and_writes_it(tmp_path):
    printed = run("collect", cwd=tmp_path)
    assert printed.returncode == 0
    assert printed.stdout.startswith("#!/bin/sh\n# pveforensics collect ")
    assert "@VERSION@" not in printed.stdout
    assert run("collect", "-o", "collect.sh", cwd=tmp_path).returncode == 0
    assert (tmp_path / "collect.sh").read_text() == printed.stdout
    done = run("collect", "-o", "missing/collect.sh", cwd=tmp_path)
    assert (done.returncode, done.stderr.count("\n")) == (2, 1)


def test_inventory_prints_what_is_there_and_writes_only_its_document(tmp_path, scenarios):
    done = run_process(
        "inventory", scenarios / "missing-node" / "bundle", "--json", "held.json", "--now", NOW, cwd=tmp_path
    )
    assert done.returncode == 0, done.stderr
    assert [file.name for file in tmp_path.iterdir()] == ["held.json"]
    assert "no files in the bundle" in done.stdout
    assert "pveforensics analyze --ssh root@" in done.stdout
    assert "\x1b" not in done.stdout
    assert max(map(len, done.stdout.splitlines())) <= 80
    document = json.loads((tmp_path / "held.json").read_text())
    assert (document["schema"], document["generator"]["now"]) == (
        "pveforensics.inventory/1",
        "2026-03-15T12:00:00.000Z",
    )
    first = (tmp_path / "held.json").read_bytes()
    again = run(
        "inventory", scenarios / "missing-node" / "bundle", "--json", "held.json", "--now", NOW, "-q", cwd=tmp_path
    )
    assert (again.returncode, again.stdout, (tmp_path / "held.json").read_bytes()) == (0, "", first)


def test_inventory_exits_as_analyze_does(tmp_path):
    (tmp_path / "empty").mkdir()
    (tmp_path / "torn").mkdir()
    (tmp_path / "torn" / "syslog").write_text("Mar 15 09:00:00 alpha CRON[1]: (root) CMD (true)\n" * 3)
    (tmp_path / "torn" / "syslog.1.gz").write_bytes(b"\x1f\x8b\x08\x00broken")
    for arguments, code in (
        (["empty"], 3),
        (["no-such-file.tgz"], 3),
        (["torn"], 4),
        (["torn", "--timezone", "Mars/Olympus"], 2),
        (["torn", "--rules", "empty"], 2),
        (["torn", "--json", "empty"], 2),
        ([], 2),
    ):
        done = run("inventory", *arguments, cwd=tmp_path)
        assert done.returncode == code, (arguments, done.stderr)
        assert "Traceback" not in done.stderr
        assert code == 4 or done.stderr.count("\n") == 1, arguments


def test_inventory_names_every_file_with_v(tmp_path, scenarios):
    done = run("inventory", scenarios / "missing-node" / "bundle", "-v", cwd=tmp_path)
    read = [line for line in done.stderr.splitlines() if line.startswith("read: ")]
    assert read
    assert f"{len(read)} files read" in done.stdout


def test_a_full_standard_output_is_one_line_and_2(tmp_path):
    call = ["/bin/sh", "-c", '"$0" -P -m pveforensics version >/dev/full', sys.executable]
    done = subprocess.run(call, cwd=tmp_path, capture_output=True, check=False, timeout=120)
    assert (done.returncode, len(done.stderr.splitlines())) == (2, 1), done.stderr


def test_the_default_name_of_a_report_fits_a_file_system():
    assert len(default_output("ä" * 125 + ".tgz").encode()) <= 255
