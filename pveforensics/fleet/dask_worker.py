"""The functions that run inside a Dask worker. Each of its threads hands its tasks to a `LocalEngine` with one process.

A thread can be neither stopped at a time limit nor killed alone for its memory use, and the analysis is not written
for threads.
"""

import asyncio
import threading
from collections.abc import Callable
from typing import Any

from distributed import Worker, get_worker
from msgspec import Struct
from msgspec.structs import replace

from pveforensics.errors import UsageError
from pveforensics.fleet.local_engine import LocalEngine
from pveforensics.fleet.tasks import LostTask, RunOptions
from pveforensics.fleet.worker_check import WorkerRequirements, find_worker_problem

_CHECK_TIMEOUT_S = 300
_IDLE_S = 120
"""A run that was killed cannot dismiss its processes, so they are stopped after this long without a task."""


class DaskTask(Struct, frozen=True):
    """A call of `function(item, options)`. Dask does not look inside a struct for keys and nested tasks."""

    function: Callable[[Any, RunOptions], object]
    item: object
    options: RunOptions


class _EnginePool:
    """The engines of one run on this worker."""

    def __init__(self) -> None:
        self.is_checked = False
        self._is_closed = False
        self._idle: list[LocalEngine] = []
        self._idle_timer: threading.Timer | None = None
        self._lock = threading.RLock()

    def run(self, task: DaskTask) -> object:
        """Return the result of a task or a `LostTask`."""
        with self._lock:
            engine = self._idle.pop() if self._idle else LocalEngine(1)
        try:
            ((_, result),) = engine.run(task.function, [task.item], task.options)
        finally:
            self._take_back(engine)
        return result

    def close(self) -> None:
        """Stop the idle processes. A busy one first finishes its bundle, whose JSON report the next run can use."""
        with self._lock:
            self._is_closed = True
            self._stop_idle()

    def _take_back(self, engine: LocalEngine) -> None:
        with self._lock:
            self._idle.append(engine)
            if self._is_closed:
                self._stop_idle()
                return
            if self._idle_timer:
                self._idle_timer.cancel()
            self._idle_timer = threading.Timer(_IDLE_S, self._stop_idle)
            self._idle_timer.daemon = True
            self._idle_timer.start()

    def _stop_idle(self) -> None:
        with self._lock:
            while self._idle:
                self._idle.pop().close()


_pools: dict[str, _EnginePool] = {}


async def join_run(required: WorkerRequirements, dask_worker: Worker) -> None:
    """Check this worker before the first task. Dask calls this in its event loop, which must not be blocked."""
    await asyncio.to_thread(_checked_pool, required, dask_worker.address)


def run_task(required: WorkerRequirements, task: DaskTask) -> object:
    """Return the result of a task or a `LostTask`."""
    return _checked_pool(required, get_worker().address).run(task)


def leave_run(run_id: str) -> None:
    """Release the processes of a run that has ended."""
    if pool := _pools.pop(run_id, None):
        pool.close()


def _checked_pool(required: WorkerRequirements, address: str) -> _EnginePool:
    """Return the engines of a run. Raises UsageError if this worker, which may have joined late, is unsuitable.

    The check runs in a new process, because the installed version may have changed since the worker started.
    """
    pool = _pools.setdefault(required.run_id, _EnginePool())
    if pool.is_checked:
        return pool
    problem = pool.run(DaskTask(find_worker_problem, required, replace(required.options, timeout_s=_CHECK_TIMEOUT_S)))
    if isinstance(problem, LostTask):
        problem = "could not start an analysis. Check the log of that worker."
    if problem:
        raise UsageError(f"The Dask worker {address} {problem}")
    pool.is_checked = True
    return pool
