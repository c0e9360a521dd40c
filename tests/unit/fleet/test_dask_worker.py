"""What runs on a Dask worker, tested without a cluster."""

import os
import pickle
import signal
import sys
import tempfile
import time
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from pveforensics.errors import UsageError
from pveforensics.fleet import dask_worker
from pveforensics.fleet.scheduler import make_dask_engine
from pveforensics.fleet.tasks import RunOptions
from pveforensics.fleet.worker_check import WorkerRequirements, find_worker_problem
from pveforensics.model import Options
from pveforensics.rulepack import load_pack
from pveforensics.version import __version__


@pytest.fixture
def run(monkeypatch):
    """Return a function that runs a call as a task. The worker passes its check unless it has a `problem`."""
    monkeypatch.setattr(dask_worker, "get_worker", lambda: SimpleNamespace(address="tcp://worker"))

    def run_call(call, timeout_s=120.0, problem=""):
        session = dask_worker.DaskSession("test", pickle.dumps(partial(str, problem)))
        outcome = dask_worker.run_call(session, pickle.dumps(call), timeout_s)
        return pickle.loads(outcome) if isinstance(outcome, bytes) else outcome

    yield run_call
    dask_worker.leave_session("test")


def test_a_child_is_reused_until_a_task_times_out(run):
    child, scratch = run(os.getpid), run(tempfile.gettempdir)
    assert run(os.getpid) == child != os.getpid()
    assert run(partial(time.sleep, 600), timeout_s=0.01) == "timeout"
    assert not Path(scratch).exists()
    assert run(os.getpid) != child


def test_a_task_that_kills_its_process_does_not_harm_the_next(run):
    assert run(partial(signal.raise_signal, signal.SIGKILL)) == "killed"
    assert run(partial(abs, -3)) == 3


def test_a_worker_that_joins_late_is_checked_with_its_first_task(run):
    with pytest.raises(UsageError, match="The Dask worker tcp://worker has other rules"):
        run(os.getpid, problem="has other rules")


@pytest.fixture
def required(tmp_path):
    (tmp_path / "marker").write_bytes(b"token")
    (tmp_path / "a.tgz").touch()
    options = RunOptions(str(tmp_path), Options(), load_pack(examples=False).sha256)
    return WorkerRequirements(__version__, options, str(tmp_path / "marker"), b"token", str(tmp_path / "a.tgz"))


def test_a_suitable_worker_passes_and_leaves_no_file(required, tmp_path):
    assert find_worker_problem(required) is None
    assert sorted(path.name for path in tmp_path.iterdir()) == ["a.tgz", "marker"]


def test_each_difference_of_a_worker_is_named(required, tmp_path):
    missing = str(tmp_path / "missing")
    other_rules = replace(required.options, rules_sha256="0" * 64)
    missing_rules = replace(required.options, analysis=Options(rules=(missing,)))
    assert "this command is version 0.0.1" in find_worker_problem(replace(required, version="0.0.1"))
    assert "has a different rule pack" in find_worker_problem(replace(required, options=other_rules))
    assert "Copy each directory of --rules" in find_worker_problem(replace(required, options=missing_rules))
    assert "cannot see the output directory" in find_worker_problem(replace(required, marker=missing))
    assert "cannot see the output directory" in find_worker_problem(replace(required, token=b"of another run"))
    assert f"cannot see {missing}" in find_worker_problem(replace(required, bundle=missing))


def test_a_missing_extra_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, "distributed", None)
    with pytest.raises(UsageError, match=r"pip install 'pveforensics\[dask\]'"):
        make_dask_engine("tcp://127.0.0.1:8786", print)
