"""Running the collection script from Python, on a fake node or through a fake ssh."""

import gzip
import io
import json
import os
import subprocess
import sys
import tarfile
import time
from pathlib import Path

import pytest
from fake_node import QUIET, SHELL

from pveforensics import cli
from pveforensics.cli import collecting
from pveforensics.collector.collection import CollectionRequest, collect_archive, ssh_destination
from pveforensics.collector.received_archive import ArchiveReceiver
from pveforensics.collector.script import collect_script
from pveforensics.errors import InputError, UsageError

NO_ROUTE = "ssh: connect to host beta port 22: No route to host"
REMOTE = CollectionRequest(host="root@alpha")


def packed(files):
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as archive:
        for name, text in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(text)
            archive.addfile(member, io.BytesIO(text.encode()))
    # Like the archive of a cluster, it has several gzip members.
    return gzip.compress(content.getvalue()[:512]) + gzip.compress(content.getvalue()[512:])


ARCHIVE = packed(
    {
        "alpha/collect/cluster.tsv": f"collected\talpha\t9 bytes\nmissing\tbeta\t{NO_ROUTE}\n",
        "alpha/var/log/syslog": "2026-03-15T09:10:03+01:00 alpha pmxcfs[1411]: [status] notice: node lost quorum\n",
        "alpha/padding": "\0" * 3_000_000,
    }
)
PRIVATE = packed({"alpha/var/log/syslog.1": "2026-03-15T08:00:00+01:00 alpha kernel: eno1: Link down\n"})


@pytest.fixture
def fake_ssh(tmp_path, monkeypatch):
    """Return a function that installs an ssh with the given shell code. The current directory is empty."""
    tools, current = tmp_path / "bin", tmp_path / "current"
    tools.mkdir()
    current.mkdir()
    (tools / "archive").write_bytes(ARCHIVE)
    monkeypatch.setenv("PATH", f"{tools}:{os.environ['PATH']}")
    monkeypatch.setenv("ARCHIVE", str(tools / "archive"))
    monkeypatch.chdir(current)

    def install(code):
        (tools / "ssh").write_text(f'#!/bin/sh\necho "$*" >{tools}/call\ncat >{tools}/input\n{code}\n')
        (tools / "ssh").chmod(0o755)
        return tools

    return install


def test_a_local_run_reports_each_node_and_returns_the_missing_ones(make_node, monkeypatch, tmp_path):
    node = make_node(stubs={**QUIET, "ssh": f"echo '{NO_ROUTE}' >&2; exit 255"})
    for name, value in node.environment().items():
        monkeypatch.setenv(name, value)
    messages = []
    result = collect_archive(tmp_path / "a.tgz", CollectionRequest(since_epoch_s=1773000000), messages.append)
    assert result.missing == (("beta", NO_ROUTE), ("gamma", NO_ROUTE))
    assert messages[0] == ("started", "alpha, beta, gamma", "")
    assert {(message.node, message.kind) for message in messages if message.node} == {
        ("alpha", "collected"),
        ("beta", "missing"),
        ("gamma", "missing"),
    }
    with tarfile.open(tmp_path / "a.tgz") as files:
        assert "alpha/var/log/syslog" in files.getnames()
    assert (tmp_path / "a.tgz").stat().st_mode & 0o777 == 0o600


def test_ssh_gets_the_script_and_the_limits_and_its_chatter_is_dropped(fake_ssh, tmp_path):
    tools = fake_ssh('printf Welcome; cat "$ARCHIVE"; echo Bye; exit 4')
    result = collect_archive(tmp_path / "a.tgz", CollectionRequest("root@[2001:db8::1]", 17, 64, 30, 90))
    assert (tmp_path / "a.tgz").read_bytes() == ARCHIVE
    assert result.missing == (("beta", NO_ROUTE),)
    assert (tools / "input").read_text().startswith("#!/bin/sh\n# pveforensics collect")
    assert (tools / "call").read_text().partition(" -- ")[2] == (
        "root@2001:db8::1 sh -s -- --cluster -o - --heartbeat --since @17 --max-size 64 --limit 30 --node-limit 90\n"
    )


@pytest.mark.parametrize("step", [1, 7, 100_000])
def test_the_archive_is_found_however_the_stream_is_split(step):
    stream = b"\x1b[1mMotd\x1f\n" + ARCHIVE + b"\npveforensics-private-begins\n" + PRIVATE + b"logout\n"
    file, private = io.BytesIO(), io.BytesIO()
    receiver = ArchiveReceiver(file, lambda: private)
    for start in range(0, len(stream), step):
        receiver.write(stream[start : start + step])
    assert receiver.is_complete
    assert (file.getvalue(), private.getvalue()) == (ARCHIVE, PRIVATE)


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        (f"echo Banner >&2; echo '{NO_ROUTE}' >&2; exit 255", "Cannot connect to root@alpha: connect to host beta"),
        (f"printf '{NO_ROUTE}\\r\\nConnection closed by UNKNOWN port 65535' >&2; exit 255", "No route to host. Check"),
        ('head -c 99 "$ARCHIVE"; exit 255', "The connection to root@alpha was lost"),
        ('head -c 99 "$ARCHIVE"', "is incomplete"),
        ('head -c 300 "$ARCHIVE"; tail -c 300 "$ARCHIVE"', "is incomplete"),
        ("echo This account is not available.; exit 1", "did not run on root@alpha"),
        ("echo 'collect: The disk is full.' >&2; exit 1", "no archive was written: The disk is full."),
        ("printf 'collect: alpha: missing: timed out\\ncollect: No.' >&2; exit 1", "alpha: timed out"),
    ],
)
def test_a_failure_is_explained_and_leaves_no_file(fake_ssh, tmp_path, code, expected):
    fake_ssh(code)
    with pytest.raises(InputError, match=expected):
        collect_archive(tmp_path / "current/a.tgz", REMOTE)
    assert list((tmp_path / "current").iterdir()) == []


def test_a_file_that_appears_during_the_collection_is_not_replaced(fake_ssh, tmp_path):
    fake_ssh('echo evidence >a.tgz; cat "$ARCHIVE"')
    with pytest.raises(UsageError, match="already exists"):
        collect_archive(tmp_path / "current/a.tgz", REMOTE)
    assert [file.read_text() for file in (tmp_path / "current").iterdir()] == ["evidence\n"]


def test_an_interrupt_stops_ssh(fake_ssh, tmp_path):
    def interrupt(message):
        raise KeyboardInterrupt(int(message.text))

    fake_ssh("echo $$ >&2; exec sleep 60")
    with pytest.raises(KeyboardInterrupt) as stopped:
        collect_archive(tmp_path / "current/a.tgz", REMOTE, interrupt)
    with pytest.raises(ProcessLookupError):
        os.kill(stopped.value.args[0], 0)
    assert list((tmp_path / "current").iterdir()) == []


@pytest.mark.parametrize("files", [{}, {"etc/corosync/corosync.conf": None}], ids=["cluster", "single node"])
def test_the_script_stops_and_tidies_up_when_nobody_reads_its_output(make_node, files):
    node = make_node(files=files, stubs={**QUIET, "ssh": "exec sleep 60", "pveversion": "exec sleep 4"})
    reader, writer = os.pipe()
    command = [SHELL, "-s", "--", "--cluster", "-o", "-", "--heartbeat"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=writer, env=node.environment()) as script:
        os.close(writer)
        script.stdin.write(collect_script())
        script.stdin.close()
        assert os.read(reader, 1) == b"\n"
        os.close(reader)
    assert script.returncode == 130
    assert list((node.home / "tmp").iterdir()) == []


def test_a_missing_ssh_is_named(monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(UsageError, match="Install the OpenSSH client"):
        collect_archive(tmp_path / "a.tgz", REMOTE)


@pytest.mark.parametrize("host", ["-V", "root@-V", "-l@pve1", "", "root@", "pve1 pve2", "pve1;", "pve1:2222"])
def test_only_a_host_is_passed_to_ssh(host):
    with pytest.raises(UsageError, match="--ssh"):
        ssh_destination(host)


@pytest.mark.parametrize("host", ["pve1", "root@pve-1.example.com", "me@corp@192.0.2.1", "::1", "root@fe80::1%eth0"])
def test_usual_hosts_are_passed_unchanged(host):
    assert ssh_destination(host) == host


SCRIPT_RUN = f"""cat >&2 <<END
Welcome to alpha
collect: Collecting evidence from alpha, beta. The commands take up to 300 seconds on each node.
collect: beta: missing: {NO_ROUTE}
collect: alpha: 12 MiB in 28 s
END
cat "$ARCHIVE"; exit 4"""


@pytest.fixture
def analyze(capsys):
    """Return a function that runs the command in this process and returns its exit code and both streams."""

    def run(*arguments, on_terminal=False):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(sys.stderr, "isatty", lambda: on_terminal)
            code = cli._guarded(lambda: cli.app(["analyze", "--jobs", "1", *arguments], standalone_mode=False))
        return code, *capsys.readouterr()

    return run


def test_analyze_keeps_the_archive_next_to_the_report_and_names_the_missing_node(fake_ssh, analyze):
    fake_ssh(SCRIPT_RUN)
    Path("out").mkdir()
    earlier = Path("out/alpha-evidence-20260315T100000Z.tgz")
    earlier.write_text("evidence")
    code, out, err = analyze("--ssh", "root@alpha.example.com", "-o", "out/r.html", "--now", "2026-03-15T10:00Z")
    assert code == 0
    assert out.endswith("report: out/r.html\narchive: out/alpha-evidence-20260315T100000Z-2.tgz\n")
    assert err.startswith(f"pveforensics: warning: beta could not be collected ({NO_ROUTE}).")
    assert err.count("\n") == 1
    assert earlier.read_text() == "evidence"
    assert Path("out/alpha-evidence-20260315T100000Z-2.tgz").read_bytes() == ARCHIVE


def test_analyze_also_saves_reads_and_names_the_private_archive(fake_ssh, analyze):
    tools = fake_ssh('cat "$ARCHIVE"; echo; echo pveforensics-private-begins; cat "$ARCHIVE.private"')
    (tools / "archive.private").write_bytes(PRIVATE)
    code, out, _ = analyze("--ssh", "root@alpha", "-o", "r.html", "--now", "2026-03-15T10:00Z")
    assert code == 0
    assert out.endswith("(do not share): alpha-evidence-20260315T100000Z.PRIVATE.tgz\n")
    assert Path("alpha-evidence-20260315T100000Z.PRIVATE.tgz").read_bytes() == PRIVATE
    assert "syslog.1" in Path("r.html").read_text()


def test_a_ticket_is_answered_from_the_collected_archive(fake_ssh, analyze):
    fake_ssh(SCRIPT_RUN)
    code, _, _ = analyze("--ssh", "root@alpha", "--outage", "web:alpha", "--json", "r.json")
    report = json.loads(Path("r.json").read_text())
    assert code == 0
    assert [(ticket["subject"], ticket["incident"]) for ticket in report["reported"]] == [
        ("web:alpha", report["summary"]["incident"])
    ]


def test_a_mistyped_subject_does_not_cost_the_collected_archive(fake_ssh, analyze):
    fake_ssh(SCRIPT_RUN)
    code, _, err = analyze("--ssh", "root@alpha", "--outage", "alpah")
    (archive,) = Path().glob("*.tgz")
    assert code == 2
    assert archive.name in err


def test_with_redact_no_name_is_shown_and_the_archive_is_marked(fake_ssh, analyze):
    fake_ssh(SCRIPT_RUN)
    code, out, err = analyze("--ssh", "root@alpha", "--redact", "-o", "-", on_terminal=True)
    assert code == 0
    assert "node #1: 12 MiB in 28 s\n" in err
    assert "A node could not be collected: No route to host." in err
    assert "archive (not redacted, do not share): PRIVATE-evidence-" in err
    assert "alpha" not in err
    assert "beta" not in err
    assert out.rstrip().endswith("</html>")


@pytest.mark.parametrize(("options", "is_shown"), [((), True), (("-q",), False)])
def test_a_terminal_shows_the_login_and_each_node(fake_ssh, analyze, options, is_shown):
    fake_ssh(SCRIPT_RUN.replace("exit 4", "exit 255"))
    _, _, err = analyze("--ssh", "alpha", *options, on_terminal=True)
    for text in ("Welcome to alpha\n", "Collecting alpha, beta ...", "beta: missing\n", "alpha: 12 MiB in 28 s\n"):
        assert (text in err) is is_shown


@pytest.mark.parametrize("options", [(), ("--redact",)])
def test_a_failed_connection_is_one_line(fake_ssh, analyze, options):
    fake_ssh(f"echo Banner >&2; echo '{NO_ROUTE}' >&2; exit 255")
    code, out, err = analyze("--ssh", "beta", *options)
    assert (code, out, err.count("\n")) == (3, "", 1)
    assert "No route to host" in err
    assert ("beta" in err) is not bool(options)
    assert list(Path().iterdir()) == []


@pytest.mark.parametrize(
    ("options", "days"), [(("--since", "-30d"), 32), (("--until", "-20d"), 34), (("--since", "5d", "--until", "1d"), 7)]
)
def test_the_time_range_reaches_the_script(fake_ssh, analyze, options, days):
    tools = fake_ssh("exit 255")
    analyze("--ssh", "alpha", *options)
    start = int((tools / "call").read_text().partition("--since @")[2])
    assert round((time.time() - start) / 86_400) == days


@pytest.mark.parametrize(
    "options", [("--local",), (".",), ("--since", "soonish"), ("-o", "absent/r.html"), ("--ssh", "-V")]
)
def test_wrong_usage_is_rejected_before_the_login(fake_ssh, analyze, options):
    tools = fake_ssh("exit 255")
    code, _, _ = analyze("--ssh", "alpha", *options)
    assert code == 2
    assert not (tools / "call").exists()


def test_on_a_node_a_bare_analyze_suggests_local(fake_ssh, analyze):
    (fake_ssh("") / "pveversion").touch(0o755)
    code, _, err = analyze()
    assert code == 2
    assert "run `pveforensics analyze --local`" in err


def test_hosts_are_completed_from_the_ssh_configuration(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / ".ssh").mkdir()
    (tmp_path / ".ssh/config").write_text("Host pve1 pve* nas # pve0\n  HostName pve9\nhost=pve2\n")
    assert collecting._configured_hosts("root@p") == ["root@pve1", "root@pve2"]
