"""`timeline --journal` writes the log of one node as journalctl does, masked as `collect` does, from any input."""

import os
import re
import shutil
import subprocess

import pytest
from fake_node import QUIET
from journal_files import START, entry, needs_remote, real, written
from support.command_line import run
from support.recordings.index import recording_path
from support.recordings.unpacking import unpack
from test_masked_logs import JOURNAL, LOGS, MESSAGES, masked, original, with_programs
from test_script import members

needs_journalctl = pytest.mark.skipif(not shutil.which("journalctl"), reason="SKIPPED ALOUD: journalctl is missing")
SECOND_BOOT = "b" * 32
LONG = "a long line, " * 4000
ODD = [
    entry(0, "pvedaemon", "first\n\tsecond\r\n\nfourth\n"),
    entry(1, "app", LONG),
    entry(2, "kernel", "eno1: Link down", _SOURCE_MONOTONIC_TIMESTAMP="6000000"),
    entry(3, "/usr/bin/app", "\x1b[1;31mred\x1b[0m and grün"),
    entry(4, "CRON", "(root) CMD (/opt/sync --from nas X=1)"),
    entry(60, "kernel", "Linux version 6.8.12", boot=SECOND_BOOT, mono=10**6),
]
INDENT = " " * 55
ODD_TEXT = f"""2026-03-14T00:59:59.999850+0000 alpha pvedaemon[1201]: first
{INDENT}        second
{INDENT}
{INDENT}fourth
2026-03-14T01:00:00.999850+0000 alpha app[1201]: {LONG}
2026-03-14T01:00:02.000000+0000 alpha kernel: eno1: Link down
2026-03-14T01:00:02.999850+0000 alpha /usr/bin/app[1201]: red and grün
2026-03-14T01:00:03.999850+0000 alpha CRON[1201]: (root) CMD (/opt/sync --from nas X=1)
-- Boot {SECOND_BOOT} --
2026-03-14T01:01:00.000000+0000 alpha kernel: Linux version 6.8.12
"""


def bundle_of(tmp_path, files):
    for name, content in files.items():
        path = tmp_path / "bundle" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
    return tmp_path / "bundle"


def export(bundle, *options):
    done = run("timeline", "--journal", str(bundle), *options, cwd=bundle.parent)
    assert done.returncode == 0, done.stderr
    return done.stdout


def messages_of(text):
    return [line.partition(": ")[2] for line in text.splitlines()]


def journalctl(files, zone="UTC"):
    """Return what journalctl prints. Since systemd 255, the offset of a time has a colon."""
    command = ["journalctl", "-o", "short-iso-precise", *(f"--file={file}" for file in files)]
    text = subprocess.run(command, env=os.environ | {"TZ": zone}, capture_output=True, check=True).stdout.decode()
    return re.sub(r"(?m)^(\S{26}[+-]\d\d):", r"\1", text)


@needs_journalctl
def test_a_recording_and_its_collected_tables_give_the_text_of_journalctl(tmp_path, make_node):
    """The node lost its power, and booted with a clock that was months behind."""
    bundle = unpack(recording_path("power-cut-resets-clock"), tmp_path / "bundle")
    journals = list(bundle.glob("**/log/journal/*/*"))
    expected = journalctl(journals, "America/Chicago").splitlines()
    assert len(expected) > 1000
    assert export(bundle).splitlines() == expected
    node = make_node(files={f"var/log/journal/0/{path.name}": path.read_bytes() for path in journals}, stubs=QUIET)
    tables = members(with_programs(node, "zstd").bundle("atlas.tgz"))
    for path in journals:
        path.with_name(f"{path.name}.tsv").write_bytes(tables[f"alpha/var/log/journal/0/{path.name}.tsv"])
        path.unlink()
    assert export(bundle).splitlines() == expected


@needs_journalctl
@needs_remote
def test_the_expected_text_of_odd_messages_is_that_of_journalctl(tmp_path):
    bundle = bundle_of(tmp_path, {"system.journal": real(tmp_path, ODD)[0]})
    assert journalctl(bundle.iterdir()) == ODD_TEXT


@pytest.mark.parametrize("packing", [0, 1, 2, 4])
def test_messages_are_whole(tmp_path, packing):
    assert export(bundle_of(tmp_path, {JOURNAL: written(ODD, packing=packing)})) == ODD_TEXT


def test_saved_output_of_journalctl_stays_as_it_is(tmp_path):
    bundle = bundle_of(tmp_path, {"journal.txt": ODD_TEXT})
    assert export(bundle, "-o", "copy.txt") == ""
    assert (tmp_path / "copy.txt").read_text() == ODD_TEXT


def test_control_characters_are_escaped(tmp_path):
    bundle = bundle_of(tmp_path, {JOURNAL: written([entry(0, message="bell\x07 \x1b]0;title")])})
    assert messages_of(export(bundle)) == [r"bell\x07 \x1b]0;title"]


def test_a_classic_syslog_gets_full_times_and_its_line_breaks(tmp_path):
    bundle = bundle_of(tmp_path, {"syslog": "Mar 14 02:11:21 alpha app[7]: one#012two\n"})
    header = "2026-03-14T02:11:21.000000+0100 alpha app[7]: "
    assert export(bundle, "--year=2026", "--timezone=Europe/Berlin") == f"{header}one\n{' ' * len(header)}two\n"


def test_a_raw_journal_is_masked_like_its_collected_table(tmp_path, make_node):
    journal = written([entry(number, "app", original(text)) for number, text in enumerate(MESSAGES)])
    raw = export(bundle_of(tmp_path, {JOURNAL: journal}), "--timezone=Europe/Berlin")
    node = make_node(files={JOURNAL: journal, "var/log/syslog": ""}, stubs=QUIET)
    assert raw.splitlines() == export(node.bundle("alpha.tgz")).splitlines()
    assert "mail-relay.service" in raw
    assert re.findall("Xk7pL|tulip|Logins|dGFpbA", raw) == []


@pytest.mark.parametrize("path", ["var/log/daemon.log", "var/log/user.log"])
def test_a_raw_syslog_loses_only_its_secrets_and_notes(tmp_path, path):
    settings = {
        "etc/pve/nodes/alpha/qemu-server/100.conf": "#Oak-Leaf-7\nmemory: 512\nscsi0: local-lvm:vm-100-disk-0,size=8G\n",
        "etc/pve/storage.cfg": "cifs: nas\n\tserver nas\n\tshare a\n\toptions password=Fir-Cone-88\n",
    }
    bundle = bundle_of(tmp_path, {path: original(LOGS[path]), **settings})
    assert messages_of(export(bundle)) == messages_of(masked(LOGS[path]))


def test_each_message_appears_once_and_syslog_fills_the_gaps_of_the_journal(tmp_path):
    def syslog(*numbers):
        return "".join(f"2026-03-14T01:00:{n:02}.000100+00:00 alpha kernel: line {n}\n" for n in numbers)

    journal = written([entry(n, "kernel", f"line {n}") for n in (3, 4, 5, 6)])
    files = {JOURNAL: journal, JOURNAL.replace("var/", "run/"): journal}
    files |= {
        "var/log/syslog.1": syslog(0, 1),
        "var/log/syslog": syslog(*range(1, 9)),
        "var/log/kern.log": syslog(2, 8),
    }
    assert messages_of(export(bundle_of(tmp_path, files))) == [f"line {n}" for n in (0, 1, 1, 2, 3, 4, 5, 6, 7, 8)]


@pytest.mark.parametrize(
    ("options", "lines"),
    [
        (["--since=2026-03-14T01:00:03Z"], slice(7, None)),
        (["--since=2026-03-14T01:00:30Z"], slice(9, None)),
        (["--until=2026-03-14T01:00:00Z"], slice(4)),
        (["--grep=^CRON$"], slice(7, 8)),
    ],
)
def test_filters(tmp_path, options, lines):
    assert export(bundle_of(tmp_path, {JOURNAL: written(ODD)}), *options).splitlines() == ODD_TEXT.splitlines()[lines]


def test_redaction_reaches_the_header_every_line_and_the_boot(tmp_path):
    entries = [
        entry(0, "app", "peers:\nkestrel at 203.0.113.7", host="kestrel"),
        entry(9, host="kestrel", boot="5f0c9d41e7a3b2860d1c4f7e9a8b3c2d"),
    ]
    first, second, separator, _ = export(bundle_of(tmp_path, {JOURNAL: written(entries)}), "--redact").splitlines()
    assert first.endswith(" node-a app[1201]: peers:")
    assert re.fullmatch(rf" {{{first.index('peers')}}}node-a at 198\.19\.\d+\.\d+", second)
    assert re.fullmatch(r"-- Boot 0+\d --", separator)


def test_a_merged_journal_gives_the_lines_of_the_chosen_node(tmp_path):
    hosts = {"alpha": "a" * 32, "beta": SECOND_BOOT}
    entries = [
        entry(0, message=f"{host} {n}", host=host, boot=boot, at=START + n * 10**6)
        for n in range(3)
        for host, boot in [*hosts.items()][:: -1 if n % 2 else 1]
        for _ in range(2)
    ]
    bundle = bundle_of(tmp_path, {JOURNAL: written(entries)})
    assert messages_of(export(bundle, "--node=beta")) == [f"beta {n}" for n in (0, 0, 1, 1, 2, 2)]
    done = run("timeline", "--journal", "bundle", "-o", "journal.txt", cwd=tmp_path)
    assert (done.returncode, done.stderr.count("\n")) == (2, 1)
    assert "--node: alpha, beta" in done.stderr
    assert not (tmp_path / "journal.txt").exists()


@pytest.mark.parametrize(
    ("options", "advice"),
    [
        (["--journal", "--important"], "cannot be combined with --important"),
        (["--journal", "-o", "lines.csv"], "writes text"),
        (["-o", "journal.txt"], "add --journal"),
    ],
)
def test_options_that_do_not_fit_are_refused(tmp_path, options, advice):
    done = run("timeline", str(bundle_of(tmp_path, {JOURNAL: written(ODD)})), *options, cwd=tmp_path)
    assert done.returncode == 2
    assert advice in done.stderr


@pytest.mark.parametrize("options", [[], ["--redact"]])
def test_a_password_that_was_typed_as_a_name_is_masked(tmp_path, options):
    messages = [
        "Invalid user Xk7pLtulip9 from 192.0.2.50 port 50000",
        "authentication failure; rhost=::ffff:192.0.2.50 user=Xk7pLdaisy9@pam msg=Authentication failure",
        "Failed password for root from 192.0.2.50 port 50001 ssh2",
    ]
    journal = written([entry(number, "sshd", text) for number, text in enumerate(messages)])
    shown = export(bundle_of(tmp_path, {JOURNAL: journal}), *options)
    assert re.findall(r"(?:user[ =]|password for )(\S+)", shown) == ["********", "********", "root"]
