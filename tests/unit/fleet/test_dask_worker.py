"""What runs on a Dask worker, tested without a cluster."""

import operator
import os
import sys
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from pveforensics.errors import UsageError
from pveforensics.fleet import dask_worker
from pveforensics.fleet.run import make_dask_engine
from pveforensics.fleet.tasks import LostTask, RunOptions
from pveforensics.fleet.worker_check import WorkerRequirements, find_worker_problem
from pveforensics.model import Options
from pveforensics.rulepack import load_pack
from pveforensics.version import __version__


@pytest.fixture
def required(tmp_path):
    (tmp_path / "marker").write_bytes(b"token")
    (tmp_path / "a.tgz").touch()
    options = RunOptions(str(tmp_path), Options(), load_pack(examples=False).sha256)
    return WorkerRequirements(__version__, options, str(tmp_path / "marker"), "token", str(tmp_path / "a.tgz"))


def problem_of(required):
    return find_worker_problem(required, required.options)


@pytest.fixture
def run(monkeypatch):
    """Return a function that runs `function(item, options)` as a task of a Dask worker."""
    monkeypatch.setattr(dask_worker, "get_worker", lambda: SimpleNamespace(address="tcp://worker"))

    def run_task(required, function, item):
        return dask_worker.run_task(required, dask_worker.DaskTask(function, item, required.options))

    yield run_task
    dask_worker.leave_run("token")


def test_a_task_is_stopped_at_the_time_limit_and_the_next_one_runs(run, required, tmp_path):
    os.mkfifo(tmp_path / "stalled")
    stalled = replace(required, marker=str(tmp_path / "stalled"))
    impatient = replace(required, options=replace(required.options, timeout_s=0.01))
    assert run(impatient, find_worker_problem, stalled) == LostTask("timeout")
    assert run(required, operator.eq, required.options) is True


def test_a_worker_that_joins_late_is_checked_with_its_first_task(run, required):
    with pytest.raises(UsageError, match="The Dask worker tcp://worker runs pveforensics"):
        run(replace(required, version="0.0.1"), operator.eq, 1)


def test_a_suitable_worker_passes_and_leaves_no_file(required, tmp_path):
    assert problem_of(required) is None
    assert sorted(path.name for path in tmp_path.iterdir()) == ["a.tgz", "marker"]


def test_each_difference_of_a_worker_is_named(required, tmp_path):
    missing = str(tmp_path / "missing")
    other_rules = replace(required.options, rules_sha256="0" * 64)
    missing_rules = replace(required.options, analysis=Options(rules=(missing,)))
    assert "this command is version 0.0.1" in problem_of(replace(required, version="0.0.1"))
    assert "has a different rule pack" in problem_of(replace(required, options=other_rules))
    assert "Copy each directory of --rules" in problem_of(replace(required, options=missing_rules))
    assert "cannot see the output directory" in problem_of(replace(required, marker=missing))
    assert "cannot see the output directory" in problem_of(replace(required, run_id="of another run"))
    assert f"cannot see {missing}" in problem_of(replace(required, bundle=missing))


def test_a_missing_extra_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, "distributed", None)
    with pytest.raises(UsageError, match=r"pip install 'pveforensics\[dask\]'"):
        make_dask_engine("tcp://127.0.0.1:8786", print)
