"""Files are written whole and together, for their owner alone and never over evidence, however a run ends."""

import gzip
import signal
import stat
import subprocess
import sys

import pytest

import pveforensics
from pveforensics.errors import UsageError
from pveforensics.report.output_files import write_outputs

LOG = "".join(f"2026-03-14T02:10:0{n}+00:00 alpha pmxcfs[9]: [status] notice: node lost quorum\n" for n in range(9))


def contents(folder):
    return {file.name: file.read_bytes() for file in folder.iterdir()}


def test_the_python_api_writes_private_files_and_spares_evidence(tmp_path, monkeypatch):
    bundle = tmp_path / "bundle"
    bundle.mkdir()
    (bundle / "syslog").write_text(LOG)
    (bundle / "notes").write_text("The switch was replaced.")
    (tmp_path / "other.tgz").write_bytes(gzip.compress(b"another bundle"))
    monkeypatch.chdir(tmp_path)
    case = pveforensics.analyze("bundle")
    monkeypatch.chdir(bundle)
    before = contents(bundle)
    for name in ("syslog", "notes", "../other.tgz"):
        with pytest.raises(UsageError, match="would overwrite"):
            case.to_json(name)
    assert contents(bundle) == before
    for write in (case.to_html, case.to_json, case.to_markdown, case.to_html):
        write("report")
        assert stat.S_IMODE((bundle / "report").stat().st_mode) == 0o600


def test_an_inspection_sees_every_output_and_can_stop_all_of_them(tmp_path, capfd):
    (tmp_path / "first").write_text("old")
    seen = []

    def refuse(staged):
        seen.extend(output.file.read() for output in staged)
        raise UsageError("not clean")

    def write():
        with write_outputs(inspect=refuse) as outputs:
            outputs.write(str(tmp_path / "first"), b"one")
            outputs.write("-", [b"t", b"wo"])

    with pytest.raises(UsageError, match="not clean"):
        write()
    assert seen == [b"one", b"two"]
    assert contents(tmp_path) == {"first": b"old"}
    assert capfd.readouterr().out == ""


PROGRAM = """
import os, pathlib, resource, signal, time
from pveforensics.common import interrupts
from pveforensics.report.output_files import write_outputs
for number in interrupts.STOPS:
    signal.signal(number, signal.SIG_DFL)
interrupts.end_process_on_stop()
with write_outputs() as outputs:
    outputs.write("first", b"new")
    {during}
    outputs.write("second", bytes(100))
{after}
"""
STOP_AT_RENAME = "pathlib.Path.replace = lambda *paths: (os.replace(*paths), signal.raise_signal(signal.SIGTERM))"


def run_program(folder, during="", after=""):
    (folder / "first").write_text("old")
    program = PROGRAM.format(during=during, after=after)
    return subprocess.run([sys.executable, "-c", program], cwd=folder, capture_output=True, check=False, timeout=60)


@pytest.mark.parametrize("stop", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_a_stop_while_writing_leaves_everything_as_it_was(tmp_path, stop):
    done = run_program(tmp_path, during=f"signal.raise_signal({stop:d})")
    assert (done.returncode, done.stderr) == (130, b"pveforensics: interrupted\n")
    assert contents(tmp_path) == {"first": b"old"}


def test_a_disk_that_is_full_at_the_second_output_keeps_the_first_one_too(tmp_path):
    done = run_program(tmp_path, during="resource.setrlimit(resource.RLIMIT_FSIZE, (50, 50))")
    assert b"Cannot write second: File too large" in done.stderr
    assert contents(tmp_path) == {"first": b"old"}


def test_a_stop_between_two_renames_lets_the_run_finish(tmp_path):
    done = run_program(tmp_path, during=STOP_AT_RENAME)
    assert (done.returncode, done.stderr) == (0, b"")
    assert contents(tmp_path) == {"first": b"new", "second": bytes(100)}


def test_a_run_that_hangs_after_writing_can_still_be_stopped(tmp_path):
    done = run_program(tmp_path, after="interrupts.GRACE_S = 0; signal.raise_signal(signal.SIGINT); time.sleep(300)")
    assert (done.returncode, done.stderr) == (130, b"pveforensics: interrupted\n")
