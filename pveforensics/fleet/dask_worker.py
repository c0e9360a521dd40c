"""The functions that run inside a Dask worker. They hand each call to a child process.

A thread can be neither stopped at a time limit nor killed alone for its memory use, and the analysis is not written
for threads. Calls and results stay pickled here, so that neither the worker nor the scheduler loads the analysis.
"""

import asyncio
import os
import pickle
import shutil
import subprocess
import sys
import tempfile
import threading
from multiprocessing.connection import Pipe
from typing import Literal

from distributed import Worker, get_worker
from msgspec import Struct

from pveforensics.errors import UsageError

_CHILD_COMMAND = (sys.executable, "-P", "-m", "pveforensics.fleet.dask_child")
_CALLS_PER_CHILD = 50
"""A child is replaced after this many calls, which returns the memory that large bundles left behind."""

_CHECK_TIMEOUT_S = 300

CallOutcome = bytes | Literal["timeout", "killed"]
"""The pickled result of a call, or the reason why it has none."""


class DaskSession(Struct, frozen=True):
    """Identifies a run. `check` is a pickled call that returns why a worker cannot take part, or None."""

    id: str
    check: bytes


class _TaskProcess:
    """A child process with a temporary directory of its own. `multiprocessing` refuses to start one in a worker."""

    def __init__(self) -> None:
        self._calls = 0
        self._scratch = tempfile.mkdtemp(prefix="pveforensics-")
        self._connection, theirs = Pipe()
        settings = {"TMPDIR": self._scratch, "OPENBLAS_NUM_THREADS": "1", "PYTHONPATH": os.pathsep.join(sys.path)}
        with theirs:
            self._process = subprocess.Popen(  # noqa: S603 - The command is fixed.
                [*_CHILD_COMMAND, str(theirs.fileno()), self._scratch],
                stdin=subprocess.PIPE,
                pass_fds=[theirs.fileno()],
                env=os.environ | settings,
            )

    @property
    def is_usable(self) -> bool:
        """Whether the process is running and may take another call."""
        return self._calls < _CALLS_PER_CHILD and self._process.poll() is None

    def call(self, call: bytes, timeout_s: float) -> CallOutcome:
        """Send a call and wait for its result."""
        self._calls += 1
        try:
            self._connection.send_bytes(call)
            return self._connection.recv_bytes() if self._connection.poll(timeout_s) else "timeout"
        except (EOFError, OSError):
            return "killed"

    def stop(self) -> None:
        """Kill the process and remove its temporary files."""
        self._process.kill()
        self._process.communicate()
        self._connection.close()
        shutil.rmtree(self._scratch, ignore_errors=True)


class _SessionProcesses:
    """The child processes of one run on this worker. Each thread of the worker uses one at a time."""

    def __init__(self) -> None:
        self.is_checked = False
        self._is_closed = False
        self._idle: list[_TaskProcess] = []
        self._lock = threading.Lock()

    def call(self, call: bytes, timeout_s: float) -> CallOutcome:
        """Run a call in an idle process or a new one."""
        process = self._take_idle() or _TaskProcess()
        outcome = process.call(call, timeout_s)
        with self._lock:
            if isinstance(outcome, bytes) and not self._is_closed:
                self._idle.append(process)
            else:
                process.stop()
        return outcome

    def close(self) -> None:
        """Stop the idle processes. A busy one first finishes its bundle, whose JSON report the next run can use."""
        with self._lock:
            self._is_closed = True
            while self._idle:
                self._idle.pop().stop()

    def _take_idle(self) -> _TaskProcess | None:
        with self._lock:
            while self._idle:
                process = self._idle.pop()
                if process.is_usable:
                    return process
                process.stop()
        return None


_sessions: dict[str, _SessionProcesses] = {}


async def join_session(session: DaskSession, dask_worker: Worker) -> None:
    """Check this worker before the first task. Dask calls this in its event loop, which must not be blocked."""
    await asyncio.to_thread(_checked_processes, session, dask_worker.address)


def run_call(session: DaskSession, call: bytes, timeout_s: float) -> CallOutcome:
    """Run one task. A killed process gets a second attempt, since another task may have used up the memory."""
    processes = _checked_processes(session, get_worker().address)
    outcome = processes.call(call, timeout_s)
    return processes.call(call, timeout_s) if outcome == "killed" else outcome


def leave_session(session_id: str) -> None:
    """Release the processes of a run that has ended."""
    if processes := _sessions.pop(session_id, None):
        processes.close()


def _checked_processes(session: DaskSession, address: str) -> _SessionProcesses:
    """Return the processes of a run. Raises UsageError if this worker, which may have joined late, is unsuitable."""
    processes = _sessions.setdefault(session.id, _SessionProcesses())
    if processes.is_checked:
        return processes
    outcome = processes.call(session.check, _CHECK_TIMEOUT_S)
    if not isinstance(outcome, bytes):
        raise UsageError(f"The Dask worker {address} could not start an analysis. Check the log of that worker.")
    if problem := pickle.loads(outcome):  # noqa: S301 - It comes from our own child.
        raise UsageError(f"The Dask worker {address} {problem}")
    processes.is_checked = True
    return processes
