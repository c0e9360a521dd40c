"""Runs tasks in long-lived worker processes on this machine.

Each worker has a connection of its own and one task at a time, so it is known which bundle killed or stalled it, and
the other workers carry on. `ProcessPoolExecutor` can neither stop a single task nor survive the death of a worker.
"""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from multiprocessing.connection import Pipe, wait
from typing import Any

from pveforensics.common.interrupts import holding_stops
from pveforensics.errors import PveForensicsError, UsageError
from pveforensics.fleet import worker
from pveforensics.fleet.tasks import Item, LostTask, Result, RunOptions

_POLL_S = 0.25
"""Time limits are checked this often."""


class _WorkerProcess:
    """One worker. It has its own session, so that Ctrl-C reaches only the parent, which then ends it."""

    def __init__(self) -> None:
        self.connection, theirs = Pipe()
        self.busy_s: float | None = None
        """The time that the current task has taken, or None before it has started."""
        self._scratch = tempfile.mkdtemp(prefix="pveforensics-")
        search_path = os.pathsep.join(os.path.abspath(entry) for entry in sys.path)  # noqa: PTH100
        with theirs:
            self._process = subprocess.Popen(  # noqa: S603 - It starts this program.
                [sys.executable, "-P", "-m", worker.__name__, str(theirs.fileno()), self._scratch],
                stdin=subprocess.PIPE,
                stdout=subprocess.DEVNULL,
                pass_fds=[theirs.fileno()],
                env={**os.environ, "PYTHONPATH": search_path},
                start_new_session=True,
            )

    def assign(self, call: object) -> None:
        """Send a call. A worker that has died is noticed when its answer is read."""
        self.busy_s = None
        with suppress(OSError):
            self.connection.send(call)

    def kill(self) -> None:
        """End the process and remove its temporary files."""
        self._process.kill()
        if self._process.stdin:
            self._process.stdin.close()
        self._process.wait()
        self.connection.close()
        shutil.rmtree(self._scratch, ignore_errors=True)


class LocalEngine:
    """Starts up to `jobs` workers when they are needed, and keeps them between calls of `run`."""

    def __init__(self, jobs: int) -> None:
        self._jobs = jobs
        self._workers: list[_WorkerProcess] = []

    def run(
        self, function: Callable[[Item, RunOptions], Result], items: Iterable[Item], options: RunOptions
    ) -> Iterator[tuple[Item, Result | LostTask]]:
        """Yield each item with its result. See `Engine`.

        An item whose worker died is tried again at the end, alone, because its neighbors may have used up the memory.
        """
        suspects = []
        for item, result in self._run_at_once(self._jobs, function, iter(items), options):
            if result == LostTask("killed"):
                suspects.append(item)
            else:
                yield item, result
        if suspects:
            self.close()
            yield from self._run_at_once(1, function, iter(suspects), options, is_last_try=True)

    def close(self) -> None:
        """Kill all workers."""
        for process in list(self._workers):
            self._retire(process)

    def _run_at_once(
        self,
        width: int,
        function: Callable[[Item, RunOptions], Result],
        items: Iterator[Item],
        options: RunOptions,
        *,
        is_last_try: bool = False,
    ) -> Iterator[tuple[Item, Result | LostTask]]:
        """Keep `width` workers busy. A worker gets its next item before its result is handed on."""
        running: dict[_WorkerProcess, Item] = {}
        finished: list[tuple[Item, Result | LostTask]] = []
        while True:
            while len(running) < width and (item := next(items, None)) is not None:
                process = next((each for each in self._workers if each not in running), None) or self._start_worker()
                process.assign((function, item, options))
                running[process] = item
            yield from finished
            if not running:
                return
            answers = self._collect_answers(list(running), options.timeout_s, is_last_try=is_last_try)
            finished = [(running.pop(process), result) for process, result in answers]

    def _collect_answers(
        self, busy: list[_WorkerProcess], timeout_s: float, *, is_last_try: bool
    ) -> Iterator[tuple[_WorkerProcess, Any]]:
        """Wait briefly, and yield the workers whose tasks have ended with their results."""
        before = time.monotonic()
        ready = wait([process.connection for process in busy], _POLL_S)
        # Time is added in small steps, so that a pause of the whole run, as after Ctrl-Z, is not held against a task.
        waited_s = min(time.monotonic() - before, 2 * _POLL_S)
        for process in busy:
            if process.connection in ready:
                yield from self._receive(process, is_last_try=is_last_try)
            elif process.busy_s is not None:
                process.busy_s += waited_s
                if process.busy_s > timeout_s:
                    self._retire(process)
                    yield process, LostTask("timeout")

    def _receive(self, process: _WorkerProcess, *, is_last_try: bool) -> Iterator[tuple[_WorkerProcess, Any]]:
        """Read one message, and yield the worker with its result if the message ends its task."""
        try:
            message = process.connection.recv()
        except (EOFError, OSError) as error:
            self._retire(process)
            if is_last_try and process.busy_s is None:
                raise UsageError(
                    "The worker processes end before they begin to work. Check the free memory."
                ) from error
            yield process, LostTask("killed")
            return
        if message == worker.STARTED:
            process.busy_s = 0.0
            return
        result, is_worn_out = message
        if isinstance(result, PveForensicsError):
            raise result
        if is_worn_out:
            self._retire(process)
        yield process, result

    def _start_worker(self) -> _WorkerProcess:
        with holding_stops():
            self._workers.append(_WorkerProcess())
        return self._workers[-1]

    def _retire(self, process: _WorkerProcess) -> None:
        with holding_stops():
            self._workers.remove(process)
            process.kill()
