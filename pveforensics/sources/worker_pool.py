"""Forked processes that run jobs by their number.

Each worker has a pipe of its own, so the parent notices its death at any moment. The pools of the standard library
share one pipe, and wait forever if a worker is killed while it sends a result.
"""

import gc
import os
import signal
import sys
import threading
import time
import warnings
from collections.abc import Callable
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe, wait
from typing import Generic, NoReturn, TypeVar, cast

from pveforensics.bundle.progress import FilePosition, InputProgress
from pveforensics.common.interrupts import holding_stops, ignore_stops

Result = TypeVar("Result")


class WorkerPool(Generic[Result]):
    """Runs `run(0)` to `run(count - 1)` in workers. `lost` counts the workers that died unexpectedly."""

    def __init__(self, run: Callable[[int], Result], count: int, progress: InputProgress) -> None:
        self.lost = 0
        self._progress = progress
        self._run = run
        self._waiting = iter(range(count))
        self._processes: list[int] = []
        self._running: dict[Connection, int] = {}
        self._results: dict[int, Result] = {}

    def start(self, workers: int) -> None:
        """Fork this many workers, or as many as the system allows."""
        parent = os.getpid()
        with suppress(OSError):
            for _ in range(workers):
                ours, theirs = Pipe()
                with theirs, holding_stops():
                    process = _fork()
                    if process == 0:
                        self._progress.redirect(theirs.send)
                        _work(theirs, self._run, parent)
                    self._processes.append(process)
                self._assign(ours)

    def result(self, number: int) -> Result:
        """Return the result of a job. Call this in job order. A job that no worker finished runs in this process."""
        while number in self._running.values():
            for pipe in wait(list(self._running)):
                self._receive(cast("Connection", pipe))
        if number in self._results:
            return self._results.pop(number)
        return self._run(number)

    def stop(self) -> None:
        """Kill all workers. They own nothing that needs to be cleaned up."""
        assert sys.platform != "win32"
        while self._processes:
            process = self._processes.pop()
            with suppress(ProcessLookupError, ChildProcessError):
                os.kill(process, signal.SIGKILL)
                os.waitpid(process, 0)

    def _assign(self, pipe: Connection) -> None:
        """Send the next job to the worker on this pipe, or close the pipe if no job is left."""
        number = next(self._waiting, None)
        if number is None:
            pipe.close()
            return
        self._running[pipe] = number
        with suppress(OSError):  # A worker that has died is noticed when its result is read.
            pipe.send(number)

    def _receive(self, pipe: Connection) -> None:
        """Handle a worker's progress or result, or count the worker as lost if its pipe is broken."""
        try:
            message = pipe.recv()
        except (EOFError, OSError):
            self.lost += 1
            del self._running[pipe]
            pipe.close()
            return
        if isinstance(message, FilePosition):
            self._progress.advance(message)
            return
        self._results |= message
        del self._running[pipe]
        self._assign(pipe)


def _fork() -> int:
    """Fork without Python's warning about other threads. A worker uses nothing of the thread that unpacks an archive.

    Where warnings are errors, Python 3.15 raises this one after the fork, so the worker could not be stopped.
    """
    assert sys.platform != "win32"  # See `runs_in_parallel`.
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        return os.fork()


def _work(pipe: Connection, run: Callable[[int], object], parent: int) -> NoReturn:
    """Run jobs and send `{number: result}` for each, or `{}` if it fails, so that the parent reproduces the error."""
    try:
        ignore_stops()  # The parent handles these signals and terminates its workers.
        gc.freeze()  # A search for cycles writes to each inherited object, which copies its memory page.
        # After this allocation, glibc keeps free memory instead of requesting it again for each page of a log.
        bytes(16 << 20)
        threading.Thread(target=_end_with_parent, args=(parent,), daemon=True).start()
        while True:
            number = pipe.recv()
            try:
                pipe.send({number: run(number)})
            except Exception:  # noqa: BLE001 - the parent repeats the job
                pipe.send({})
    finally:
        os._exit(0)


def _end_with_parent(parent: int) -> None:
    """Exit when the parent dies. This polls, because a pipe would be kept open by workers that were forked later."""
    while os.getppid() == parent:
        time.sleep(1)
    os._exit(1)
