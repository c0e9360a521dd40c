"""Work shared among processes gives what one process gives, in the same order, whatever becomes of a worker."""

import gzip
import os
import random
import signal
import subprocess
import sys
import tarfile

import pytest

from pveforensics.bundle.inputs import open_bundles
from pveforensics.errors import PveForensicsWarning
from pveforensics.rulepack.signatures import Signature
from pveforensics.sources.read import LONG, read_sources
from pveforensics.sources.workers import default_workers, map_in_processes

ALONE = os.getpid()


def squared(number):
    return number * number, os.getpid() == ALONE


@pytest.mark.skipif(sys.platform != "linux", reason="processes are forked on Linux alone")
def test_results_come_in_the_order_of_the_jobs_from_other_processes():
    assert list(map_in_processes(range(20), squared, 2)) == [(number * number, False) for number in range(20)]


@pytest.mark.parametrize(("jobs", "workers"), [(20, 1), (1, 8), (0, 8)])
def test_one_job_or_one_worker_stays_here(jobs, workers):
    assert list(map_in_processes(range(jobs), squared, workers)) == [(number * number, True) for number in range(jobs)]


def killed_elsewhere(number):
    if os.getpid() != ALONE and number == 3:
        os.kill(os.getpid(), signal.SIGKILL)
    return number


@pytest.mark.skipif(sys.platform != "linux", reason="processes are forked on Linux alone")
def test_the_main_process_finishes_the_work_of_a_killed_worker():
    with pytest.warns(PveForensicsWarning, match="worker process was killed"):
        assert list(map_in_processes(range(6), killed_elsewhere, 2)) == list(range(6))


KILLED_IN_A_RESULT = """
import os, signal
from multiprocessing.connection import Connection
from pveforensics.sources.workers import map_in_processes
def send_half(pipe, data):
    os.write(pipe.fileno(), data[: len(data) // 2])
    os.kill(os.getpid(), signal.SIGKILL)
os.register_at_fork(after_in_child=lambda: setattr(Connection, "_send", send_half))
assert list(map_in_processes(range(6), abs, 2)) == list(range(6))
"""


def test_workers_killed_in_the_middle_of_a_result_do_not_block_the_run():
    subprocess.run([sys.executable, "-c", KILLED_IN_A_RESULT], check=True, capture_output=True, timeout=60)


def test_the_work_is_done_here_if_no_process_can_be_started(monkeypatch):
    def refuse():
        raise BlockingIOError

    monkeypatch.setattr(os, "fork", refuse, raising=False)
    assert list(map_in_processes(range(3), squared, 2)) == [(0, True), (1, True), (4, True)]


def failing(number):
    if number == 2:
        raise LookupError("always")
    return number


def test_a_job_that_fails_in_every_process_fails():
    results = map_in_processes(range(4), failing, 2)
    assert (next(results), next(results)) == (0, 1)
    with pytest.raises(LookupError, match="always"):
        next(results)


INTERRUPTED_AT_EACH_FORK = """
import os, signal
from pveforensics.sources.workers import map_in_processes
signal.signal(signal.SIGINT, signal.default_int_handler)
os.register_at_fork(before=lambda: os.kill(os.getpid(), signal.SIGINT), after_in_child=lambda: os.kill(os.getpid(), signal.SIGINT))
try:
    print(list(map_in_processes(range(4), abs, 2)))
except KeyboardInterrupt:
    print("interrupted")
"""


@pytest.mark.skipif(sys.platform != "linux", reason="processes are forked on Linux alone")
def test_an_interrupt_while_workers_start_is_not_lost():
    done = subprocess.run(
        [sys.executable, "-c", INTERRUPTED_AT_EACH_FORK], capture_output=True, check=False, timeout=60
    )
    assert (done.stdout, done.stderr) == (b"interrupted\n", b"")


LONG_WORK = """
import os, time
from pveforensics.sources.workers import map_in_processes
list(map_in_processes(range(2), lambda _: os.write(1, b"at work\\n") and time.sleep(300), 2))
"""


@pytest.mark.skipif(sys.platform != "linux", reason="processes are forked on Linux alone")
def test_workers_end_with_a_parent_that_was_killed():
    with subprocess.Popen([sys.executable, "-c", LONG_WORK], stdout=subprocess.PIPE) as running:
        assert [running.stdout.readline() for _ in range(2)] == [b"at work\n"] * 2
        running.kill()
        assert running.communicate(timeout=60)[0] == b""  # their stdout is ours: it ends when the last of them has


STOPPED_IN_A_RESULT = """
from pveforensics.sources.workers import map_in_processes
results = map_in_processes(range(40), lambda _: bytes(1 << 25), 2)
next(results)
results.close()
"""


def test_workers_stopped_in_the_middle_of_a_result_do_not_block_the_run():
    subprocess.run([sys.executable, "-c", STOPPED_IN_A_RESULT], check=True, timeout=60)


@pytest.mark.parametrize(
    ("memory", "workers"),
    [
        ("MemFree: 9 kB\nMemAvailable: 67108864 kB\n", 16),
        ("MemTotal: 67108864 kB\nMemAvailable:  1600000 kB\n", 3),
        ("MemAvailable: 0 kB\n", 1),
        ("MemFree: 9 kB\n", 16),
        (None, 16),
    ],
)
def test_the_default_workers_fit_the_cores_and_the_memory(monkeypatch, tmp_path, memory, workers):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: set(range(16)), raising=False)
    monkeypatch.setattr("pveforensics.sources.workers.MEMORY_INFO", tmp_path / "meminfo")
    if memory:
        (tmp_path / "meminfo").write_text(memory)
    assert default_workers() == workers


SIGNATURES = [Signature("lost", "lost", "s", "node lost quorum", programs=("pmxcfs",))]


def log(seed):
    draw = random.Random(seed)
    lines = [
        f"Mar 14 {second // 3600:02}:{second // 60 % 60:02}:{second % 60:02} alpha app[7]: {draw.getrandbits(200):x}\n"
        for second in range(20_000)
    ]
    lines[9_000] = "Mar 14 02:30:00 alpha pmxcfs[9]: [status] notice: node lost quorum\n"
    return "".join(lines).encode()


@pytest.fixture
def folder(tmp_path):
    home = tmp_path / "alpha"
    home.mkdir()
    (home / "syslog").write_bytes(log(1))
    packed = gzip.compress(log(2), 1)
    (home / "syslog.1.gz").write_bytes(packed + packed)
    (home / "syslog.2.gz").write_bytes((packed + packed)[:-2_000])
    (home / "note.txt").write_bytes(b"short\n")
    assert all(file.stat().st_size >= LONG for file in home.glob("syslog*"))
    return tmp_path


def intake_of(path, workers):
    with open_bundles([str(path)]) as bundle:
        return read_sources(bundle, SIGNATURES, workers=workers)


def told(intake):
    """All of it but the index of the signatures, of which each run has its own."""
    return intake._replace(signatures=None), [scan.routine for scan in intake.logs]


def test_any_number_of_workers_takes_in_the_same(folder):
    alone = intake_of(folder, 1)
    assert told(intake_of(folder, 2)) == told(intake_of(folder, 5)) == told(alone)
    assert [len(scan.records) for scan in alone.logs] == [1, 2, 2]
    assert [(each.path, each.damage) for each in alone.not_read] == [
        ("alpha/syslog.2.gz", True),
        ("alpha/note.txt", False),
    ]


def test_a_damaged_standalone_file_loses_no_more_than_one_in_an_archive(tmp_path):
    packed = gzip.compress(log(2), 1) * 2
    place = len(packed) * 3 // 4
    (tmp_path / "syslog.gz").write_bytes(packed[:place] + bytes(4096) + packed[place + 4096 :])
    with tarfile.open(tmp_path / "all.tar", "w") as archive:
        archive.add(tmp_path / "syslog.gz", "syslog.gz")
    alone, archived = (intake_of(tmp_path / name, 1).logs[0] for name in ("syslog.gz", "all.tar"))
    assert alone.lines >= archived.lines > 20_000


def test_a_file_passed_directly_has_its_own_size_and_hash(folder):
    file = folder / "alpha" / "syslog"
    intake = intake_of(file, 2)
    assert [(info.name, info.size) for info in intake.infos] == [("syslog", file.stat().st_size)]
    assert intake.infos[0].sha256 == intake.logs[0].sha256


def test_a_file_that_is_gone_is_listed(folder, monkeypatch):
    from pveforensics.sources import read as module

    def gone(*args, **kwargs):
        (folder / "alpha" / "syslog").unlink()
        return real(*args, **kwargs)

    real = module._read_deferred_files
    monkeypatch.setattr(module, "_read_deferred_files", gone)
    assert ("alpha/syslog", True) in [(each.path, each.damage) for each in intake_of(folder, 1).not_read]
