"""The commands on a system without pandas and pyarrow, and without the calls that Windows lacks."""

import subprocess
import sys

import pytest

import pveforensics
from pveforensics import cli
from pveforensics.errors import UsageError

LINE = "2026-03-14T02:00:00+00:00 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates\n"
ROUTINE = "2026-03-14T01:00:00+00:00 alpha CRON[2101]: (root) CMD (true)\n"

WITHOUT_POSIX = """
import mmap, os, select, signal, sys, time
# On Linux, these libraries choose their POSIX variants while they are imported.
import platformdirs, shutil, subprocess, tempfile

LACKING = {
    os: '''O_NOFOLLOW O_NONBLOCK O_CLOEXEC O_DIRECTORY fchmod fchown chown fork register_at_fork pread pwrite getuid
        geteuid getgid getegid getpgid killpg setsid sched_getaffinity statvfs sysconf mkfifo fdatasync posix_fadvise''',
    signal: "SIGHUP SIGKILL SIGPIPE SIGALRM SIGCHLD SIGQUIT alarm setitimer pthread_sigmask pthread_kill",
    mmap: "MADV_DONTNEED MAP_PRIVATE MAP_SHARED MAP_ANONYMOUS PROT_READ PROT_WRITE",
    select: "poll epoll",
    time: "tzset",
}
for module, names in LACKING.items():
    for name in names.split():
        vars(module).pop(name, None)
sys.modules.update(dict.fromkeys(["fcntl", "pwd", "grp", "resource", "termios"]))

from pveforensics.__main__ import main

for command in sys.argv[1:]:
    sys.argv[1:] = command.split()
    try:
        main()
    except SystemExit as leaving:
        assert not leaving.code, command
"""


@pytest.fixture
def folder(tmp_path, monkeypatch):
    (tmp_path / "syslog").write_text(LINE)
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.parametrize(
    "command", ["timeline syslog --all -o t.parquet", "analyze syslog --timeline t.parquet --json c.json"]
)
def test_without_pyarrow_parquet_says_what_to_install_and_nothing_is_written(folder, monkeypatch, capsys, command):
    monkeypatch.setitem(sys.modules, "pyarrow", None)
    assert cli._guarded(lambda: cli.app(command.split(), standalone_mode=False)) == 2
    output, error = capsys.readouterr()
    assert (output, len(error.splitlines())) == ("", 1)
    assert "pip install pyarrow" in error
    assert [file.name for file in folder.iterdir()] == ["syslog"]


@pytest.mark.usefixtures("folder")
def test_without_pandas_a_dataframe_says_what_to_install(monkeypatch):
    case = pveforensics.analyze("syslog")
    monkeypatch.setitem(sys.modules, "pandas", None)
    with pytest.raises(UsageError, match="-m pip install pandas`") as raised:
        pveforensics.timeline.to_pandas(case)
    assert isinstance(raised.value, ImportError)


def test_the_commands_that_read_bundles_use_no_call_that_windows_lacks(folder):
    (folder / "logs").mkdir()
    for name in ("syslog", "syslog.1"):  # Two long logs would be read by worker processes.
        (folder / "logs" / name).write_text(ROUTINE * 80_000 + LINE)
    commands = [
        "analyze logs --jobs 2 --json case.json -o first.html",
        "render case.json -o second.html",
        "inventory syslog",
        "timeline syslog --all -o lines.csv",
    ]
    result = subprocess.run(
        [sys.executable, "-P", "-c", WITHOUT_POSIX, *commands], capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stderr
    assert (folder / "second.html").stat().st_size
    assert "watchdog expired" in (folder / "lines.csv").read_text()
