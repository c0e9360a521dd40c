"""The script of `pveforensics collect` on fake nodes: what it takes, what it never takes, and that nothing stops it."""

import io
import os
import select
import shutil
import signal
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest
from fake_node import FILES, QUIET, QUORUM, SECRET, SHELL, df_stub, tree, write_database

from pveforensics.collector.script import collect_program, collect_script


def members(bundle):
    with tarfile.open(fileobj=bundle) if isinstance(bundle, io.BytesIO) else tarfile.open(bundle) as archive:
        return {each.name: (archive.extractfile(each).read() if each.isfile() else b"") for each in archive}


def manifest(files, node="alpha"):
    rows = [
        line.split("\t")
        for line in files[f"{node}/collect/manifest.tsv"].decode().splitlines()
        if line.count("\t") == 2
    ]
    return {what: (outcome, why) for outcome, what, why in rows}


@pytest.mark.parametrize("code", [collect_script(), collect_program().encode()], ids=["script", "program"])
def test_shellcheck_finds_nothing(code):
    found = shutil.which("shellcheck", path=f"{Path(sys.executable).parent}:{os.environ['PATH']}")
    if found is None and os.environ.get("CI") != "true":
        pytest.skip("SKIPPED ALOUD: shellcheck is missing; pip install -r requirements-dev.txt brings it")
    done = subprocess.run([found, "--shell", "sh", "-"], input=code, capture_output=True, check=False)
    assert done.returncode == 0, done.stdout


def test_the_bundle_of_an_unhealthy_node_records_what_failed(sick):
    node, bundle = sick
    files = members(bundle)
    assert all(name == "alpha" or name.startswith("alpha/") for name in files)
    told = manifest(files)
    assert told["commands/pvecm-status.txt"][0] == "ok"
    assert told["commands/pvecm-nodes.txt"][0] == "limit"
    assert told["commands/pvecm-nodes.txt"][1].startswith("pvecm nodes: timed out after ")
    assert told["commands/pvesr-list.txt"][0] == "limit"
    assert told["commands/storage-usage.txt"][0] == "failed"
    assert told["commands/storage-usage.txt"][1].endswith(": failed with exit status 255")
    assert told["commands/last.txt"] == ("absent", "last is not installed")
    first, second, *output, last = files["alpha/commands/pvecm-status.txt"].decode().splitlines()
    assert first == "### [alpha] pvecm status ###"
    assert second.startswith("# began 20")
    assert second.endswith(", limit 2 s")
    assert output == QUORUM.splitlines()
    assert last.endswith(", ok, exit 0")
    assert files["alpha/var/log/syslog"] == (node.root / "var/log/syslog").read_bytes()
    assert "alpha/var/log/pve/tasks/0/UPID:alpha:00001234:00005678:69B65700:vzdump:100:root@pam:" in files


def test_no_secret_leaves_the_node(sick):
    _, bundle = sick
    with tarfile.open(bundle) as archive:
        everything = b"".join(
            archive.extractfile(each).read() + repr(each.get_info()).encode() for each in archive if each.isfile()
        )
    assert SECRET.encode() not in everything
    files = members(bundle)
    assert b"cipassword: (masked)" in files["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"]
    assert b"http_proxy: http://proxy:(masked)@192.0.2.9:3128" in files["alpha/etc/pve/datacenter.cfg"]
    assert b"keyboard: de" in files["alpha/etc/pve/datacenter.cfg"]
    assert b"token: 10000" in files["alpha/etc/pve/corosync.conf"], "corosync's token is a time"
    status = files["alpha/commands/systemctl-status.txt"].decode()
    assert '{"user": "backup", "password": "(masked)", "tries": 2}' in status
    assert (
        "The token was lost in the OPERATIONAL state, token: 3000\nsshd[6]: Failed password for root from 192.0.2.7\n"
        in status
    )
    told = manifest(files)
    assert told["etc/pve/a-plugin-of-tomorrow.cfg"][0] == "left out"
    assert told["etc/pve/nodes/alpha/qemu-server/100.conf"][0] == "masked"
    assert told["var/log/pveproxy/access.log, var/log/auth.log"][0] == "left out"


def test_only_the_archive_is_new_and_hostile_names_are_names(sick):
    node, bundle = sick
    assert sorted(each.name for each in node.home.iterdir()) == ["alpha.tgz", "path", "root", "tmp"]
    assert list((node.home / "tmp").iterdir()) == []
    assert bundle.stat().st_mode & 0o777 == 0o600
    assert not list(node.home.rglob("pwned"))
    files = members(bundle)
    assert files["alpha/var/log/pve/replicate/-rf; touch pwned $(touch pwned)"] == b"x"
    assert not [name for name in files if "\n" in name]


def test_the_archive_goes_to_stdout_alone(make_node):
    node = make_node(stubs={"pvesr": None, "pvecm": None})
    done = node.collect("-o", "-", "--access-logs")
    assert done.returncode == 0
    files = members(io.BytesIO(done.stdout))
    assert files["alpha/var/log/auth.log"] == b"********"
    assert sorted(each.name for each in node.home.iterdir()) == ["path", "root", "tmp"]


@pytest.mark.parametrize("fault", ["is not mounted", "hangs"])
def test_where_pmxcfs_does_not_answer_a_copy_of_its_database_does(make_node, fault):
    gone = {place: None for place in FILES if place.startswith("etc/pve/")}
    hang = f'case $1 in etc/pve) exec sleep 60;; *) exec {shutil.which("find")} "$@";; esac'
    node = make_node(
        files=gone if fault == "is not mounted" else {},
        stubs={"pvesr": None, "pvecm": None, **({"find": hang} if fault == "hangs" else {})},
    )
    (node.root / "etc/pve").mkdir(exist_ok=True)
    stored = {
        "nodes/it's alpha/qemu-server/100.conf": f"name: web\ncipassword: {SECRET}\n",
        "priv/authkey.key": SECRET,
        "storage.cfg": "dir: local\n\tpath /var/lib/vz\n",
        "ha/crm_commands": "",
    }
    write_database(node, stored)
    before = tree(node.root)
    bundle = node.bundle("alpha.tgz")
    assert tree(node.root) == before
    assert sorted(each.name for each in node.home.iterdir()) == ["alpha.tgz", "path", "root", "tmp"]
    files = members(bundle)
    assert files["alpha/etc/pve/storage.cfg"] == b"dir: local\n\tpath /var/lib/vz\n"
    assert files["alpha/etc/pve/ha/crm_commands"] == b""
    assert files["alpha/etc/pve/nodes/it's alpha/qemu-server/100.conf"] == b"name: web\ncipassword: (masked)\n"
    assert not [name for name in files if "priv" in name or "config.db" in name]
    assert SECRET.encode() not in b"".join(files.values())
    with tarfile.open(bundle) as archive:
        assert archive.getmember("alpha/etc/pve/storage.cfg").mtime == 1773565000
        assert archive.getmember("alpha/etc/pve/ha/crm_commands").mtime == 1773565000


def test_after_one_timeout_on_a_frozen_pmxcfs_the_commands_that_need_it_are_skipped(make_node):
    find = f'case $1 in etc/pve) exec sleep 60;; *) exec {shutil.which("find")} "$@";; esac'
    hung = dict.fromkeys(("pvecm", "ha-manager", "qm"), "exec sleep 60")
    node = make_node(stubs={**QUIET, **hung, "find": find, "zpool": "true"})
    rows = manifest(members(node.bundle("alpha.tgz", "--command-limit=1")))
    assert rows["commands/pvecm-status.txt"][0] == "limit"
    assert rows["commands/qm-list.txt"] == ("skipped", "qm list: skipped because /etc/pve does not respond")
    assert rows["commands/ha-manager-status.txt"][0] == "skipped"
    assert rows["commands/pct-list.txt"][0] == "absent"
    assert rows["commands/zpool-status.txt"][0] == "ok"
    assert rows["commands/df-local.txt"] == ("ok", "df -lT -x fuse")


SINGLE_NODE = {
    "etc/corosync/corosync.conf": None,
    "etc/pve/corosync.conf": None,
    "etc/pve/.members": '{"nodename": "alpha", "version": 0}',
}
WITHOUT_COROSYNC = {**QUIET, "pvecm": "exit 2", "corosync-cfgtool": "exit 1", "corosync-quorumtool": "exit 1"}


def test_a_single_node_misses_no_corosync_command(make_node):
    node = make_node(files=SINGLE_NODE, stubs={**WITHOUT_COROSYNC, "systemctl": '[ "$1" != status ] || exit 3'})
    rows = manifest(members(node.bundle("alpha.tgz")))
    assert rows["commands/pvecm-status.txt"] == ("absent", "no cluster is configured")
    assert [what for what in rows if "corosync-" in what and rows[what][0] == "failed"] == []
    assert rows["commands/systemctl-status.txt"][0] == "ok"


def test_corosync_is_queried_if_it_runs_without_its_configuration(make_node):
    node = make_node(files=SINGLE_NODE, stubs={**WITHOUT_COROSYNC, "ps": "echo '7 1 SLsl 90 - corosync'"})
    assert manifest(members(node.bundle("alpha.tgz")))["commands/corosync-cfgtool-s.txt"][0] == "failed"


def test_no_command_runs_that_takes_a_cluster_lock_or_activates_storage(make_node, tmp_path):
    recorder = f'echo "${{0##*/}} $1" >>{tmp_path}/calls'
    make_node(stubs={**QUIET, **dict.fromkeys(("pvesr", "pvesm", "pvereport", "wdctl"), recorder)}).bundle("alpha.tgz")
    assert (tmp_path / "calls").read_text() == "pvesr list\n"


def test_on_a_full_root_file_system_the_files_go_to_run(make_node):
    node = make_node(stubs={**QUIET, "df": df_stub({"*/root/run*": 900_000, "*": 0})})
    (node.root / "run").mkdir()
    done = node.collect()
    assert done.returncode == 0, done.stderr
    assert f"The file system of {node.home}/tmp is full." in done.stderr.decode()
    assert b"Copy it before the node reboots." in done.stderr
    (archive,) = (node.root / "run").iterdir()
    assert "alpha/var/log/syslog" in members(archive)


@pytest.mark.parametrize(
    ("free_kib", "output", "expected"),
    [
        ({"*": 0}, "-", "tmp is full. /run and /dev/shm are not usable either. Set TMPDIR"),
        ({"*/alpha": 100}, "alpha.tgz", "alpha is full. Use -o with another directory"),
        ({}, "missing/alpha.tgz", "missing (No such file or directory). Use -o with another directory"),
    ],
)
def test_without_a_usable_directory_no_command_runs_and_the_reason_is_named(make_node, free_kib, output, expected):
    done = make_node(stubs={"df": df_stub(free_kib)}).collect("-o", output)
    assert done.returncode == 1
    (message,) = done.stderr.decode().splitlines()
    assert expected in message


def test_a_temporary_directory_that_fills_up_ends_the_collection(make_node):
    fill = f'for n in 1 2 3 4 5; do {shutil.which("ln")} -sf /dev/full "$TMPDIR/probe.cluster_commands.$n"; done'
    node = make_node(stubs={**QUIET, "pvecm": fill})
    done = node.collect("-o", "alpha.tgz")
    assert done.returncode == 1
    assert f"The temporary directory {node.home}/tmp filled up." in done.stderr.decode()
    assert not (node.home / "alpha.tgz").exists()


def test_a_command_that_survives_a_kill_is_abandoned(make_node, tmp_path):
    # what a process in state D looks like from outside: timeout has sent its KILL and waits
    hung = f'echo $$ >"{tmp_path}/hung"; exec sleep 600'
    timeout = f'case $* in *"pvecm status"*) {hung};; *) exec {shutil.which("timeout")} "$@";; esac'
    node = make_node(stubs={"timeout": timeout, "pvesr": None, "pvecm": "true"})
    files = members(node.bundle("alpha.tgz"))
    outcome, why = manifest(files)["commands/pvecm-status.txt"]
    assert outcome == "hangs"
    assert "left running" in why
    assert manifest(files)["commands/pvecm-nodes.txt"][0] == "ok"
    os.kill(
        int((tmp_path / "hung").read_text()), signal.SIGKILL
    )  # It was still running, and the script did not wait for it.


def test_a_signal_ends_it_and_what_it_started_without_a_trace(make_node, tmp_path):
    node = make_node(stubs={"pvecm": f'exec sleep 60 3>"{tmp_path}/started"'})
    os.mkfifo(tmp_path / "started")
    running = subprocess.Popen(
        [SHELL, "-s", "--", "--command-limit", "50", "-o", "x.tgz"],
        stdin=subprocess.PIPE,
        cwd=node.home,
        env=node.environment(),
        stderr=subprocess.DEVNULL,
    )
    running.stdin.write(collect_script())
    running.stdin.close()
    # The pipe opens when the command starts, and becomes readable when the command ends.
    command = os.open(tmp_path / "started", os.O_RDONLY)
    running.send_signal(signal.SIGTERM)
    assert running.wait(timeout=30) == 130
    assert select.select([command], [], [], 30)[0], "the command that it had started still runs"
    os.close(command)
    assert sorted(each.name for each in node.home.iterdir()) == ["path", "root", "tmp"]
    assert list((node.home / "tmp").iterdir()) == []


def test_beyond_the_limit_for_all_commands_the_rest_is_skipped_and_named(make_node):
    told = manifest(members(make_node(stubs={"pvesr": None}).bundle("alpha.tgz", "--limit=1")))
    assert told["commands/cluster-locks.txt"][0] == "skipped"
    assert told["var/log/syslog"][0] == "taken"


def test_journals_are_taken_that_were_written_in_the_window(make_node):
    node = make_node(
        files={
            f"var/log/journal/0123/{name}": "" for name in ("system.journal", "system@1.journal", "user@2.journal~")
        },
        stubs={"pvesr": None, "pvecm": None},
    )
    os.utime(node.root / "var/log/journal/0123/system@1.journal", (1770000000, 1770000000))
    files = members(node.bundle("alpha.tgz"))
    assert [name.rpartition("/")[2] for name in sorted(files) if "/journal/" in name] == [
        "system.journal.tsv",
        "user@2.journal~.tsv",
    ]


@pytest.mark.parametrize(("first_day", "is_taken"), [("2025-06-02", True), ("2026-03-15", False)])
def test_journals_are_taken_that_a_wrong_clock_has_made_old(make_node, first_day, is_taken):
    boots = (
        f"-1 {'a' * 32} Mon 2025-05-05 08:00:00 CEST Sun 2026-03-15 07:00:00 CET",
        f" 0 {'b' * 32} Mon {first_day} 08:00:00 CEST Sun 2026-03-15 10:00:00 CET",
    )
    path = "var/log/journal/0123/system@1.journal~"
    node = make_node(files={path: ""}, stubs={**QUIET, "journalctl": "\n".join(f"echo '{boot}'" for boot in boots)})
    second_of_june = 1748844000
    os.utime(node.root / path, (second_of_june, second_of_june))
    assert (f"alpha/{path}.tsv" in members(node.bundle("alpha.tgz"))) is is_taken


def test_logs_beyond_the_size_limit_stay_and_are_named(make_node):
    node = make_node(files={"var/log/syslog.1": b"x" * 3_000_000}, stubs={"pvesr": None, "pvecm": None})
    files = members(node.bundle("alpha.tgz", "--max-size=1"))
    assert manifest(files)["var/log/syslog.1"][0] == "left out"
    assert "alpha/var/log/syslog.1" not in files
    assert "alpha/var/log/syslog" in files


def test_a_current_log_beyond_the_size_limit_keeps_its_newest_lines(make_node):
    node = make_node(
        files={"var/log/syslog": b"an old line\n" * 200_000 + b"newest\n"}, stubs={"pvesr": None, "pvecm": None}
    )
    files = members(node.bundle("alpha.tgz", "--max-size=1"))
    log = files["alpha/var/log/syslog"]
    assert set(log.splitlines()) == {b"an old line", b"newest"}
    assert len(log) < 1 << 20
    assert manifest(files)["var/log/syslog"][0] == "cut"


def test_an_error_does_not_split_a_line_of_the_output(make_node):
    systemctl = "printf 'one ha'; printf 'No such unit.' >&2; echo 'lf and the other'"
    files = members(make_node(stubs={"pvesr": None, "pvecm": None, "systemctl": systemctl}).bundle("alpha.tgz"))
    for name in ("systemctl-status", "systemctl-failed"):
        assert files[f"alpha/commands/{name}.txt"].splitlines()[2:-1] == [b"No such unit.", b"one half and the other"]


def test_a_command_with_endless_output_is_stopped_at_the_size_limit(make_node):
    endless = "head -c 40000000 /dev/zero; exec sleep 60"
    node = make_node(stubs={"pvesr": None, "pvecm": None, "dmesg": endless, "lspci": f"exec >&2; {endless}"})
    files = members(node.bundle("alpha.tgz", "--command-limit=10"))
    assert manifest(files)["commands/dmesg.txt"][0] == "cut"
    assert manifest(files)["commands/lspci.txt"][0] == "cut"


def test_an_earlier_archive_is_evidence_and_stays(make_node):
    node = make_node()
    (node.home / "alpha.tgz").write_bytes(b"an earlier bundle")
    done = node.collect("-o", str(node.home / "alpha.tgz"))
    assert done.returncode == 2
    assert b"may be evidence" in done.stderr
    assert (node.home / "alpha.tgz").read_bytes() == b"an earlier bundle"


@pytest.mark.parametrize(
    "arguments", [["--frobnicate"], ["--since", "gestern abend"], ["-o"], ["--limit", "soon"], ["-o", "."]]
)
def test_a_wrong_call_is_one_line_and_2(make_node, arguments):
    node = make_node()
    done = node.collect(*arguments)
    assert done.returncode == 2
    assert done.stderr.count(b"\n") == 1
    assert not list(node.home.glob("*.tgz"))
