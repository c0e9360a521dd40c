"""Runs the tasks of a run on an existing Dask cluster."""

import logging
import pkgutil
import time
import uuid
import warnings
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from itertools import chain, islice
from queue import Empty, SimpleQueue
from typing import Any, cast

import distributed
from distributed.versions import VersionMismatchWarning

from pveforensics.bundle.names import shorten_for_message
from pveforensics.common.masking import mask_secrets
from pveforensics.errors import PveForensicsError, UsageError
from pveforensics.fleet.dask_worker import DaskTask, join_run, leave_run, run_task
from pveforensics.fleet.storage_choice import storage_for
from pveforensics.fleet.tasks import BundleSource, Item, LostTask, Result, RunOptions
from pveforensics.fleet.worker_check import WorkerRequirements, describe_other_version
from pveforensics.version import __version__

CONNECT_TIMEOUT_S = 10
WAIT_FOR_WORKERS_S = 600

_TASKS_PER_THREAD = 2
"""When a worker dies, Dask counts that against every task that was assigned to it, so few are submitted at a time."""

_COUNT_THREADS_EVERY_S = 2
_CLOSE_TIMEOUT_S = 2
_MARKER = ".dask-marker"
_VERSION_NAME = "pveforensics.version:__version__"
_RESUME = "Finished bundles are saved. Run the same command again to continue."

_COMPUTED_AGAIN = object()
"""Stands for a result that was lost with its worker before it was fetched."""

_Future = Any
"""Dask's futures and client have almost no type annotations."""


class _DaskClient(distributed.Client):
    def __del__(self) -> None:
        """Do nothing. After a failed connection, the inherited method delays the exit and prints a traceback."""


class DaskEngine:
    """An `Engine` whose workers belong to the scheduler at `address`. It connects when it gets its first task."""

    def __init__(self, address: str, warn: Callable[[str], None]) -> None:
        self._address = address
        self._warn = warn
        self._client: Any = None
        self._required: WorkerRequirements | None = None
        self._marker: str | None = None
        self._threads = 0
        self._counted_at = -float("inf")
        self._without_workers_since: float | None = None

    def run(
        self, function: Callable[[Item, RunOptions], Result], items: Iterable[Item], options: RunOptions
    ) -> Iterator[tuple[Item, Result | LostTask]]:
        """Yield each item with its result. Raises UsageError if the scheduler is lost or a worker is unsuitable."""
        waiting = iter(items)
        first = list(islice(waiting, 1))
        if not first:
            return
        required = self._required or self._start_run(options, first[0])
        waiting = chain(first, waiting)
        running: dict[_Future, Item] = {}
        finished: SimpleQueue[_Future] = SimpleQueue()
        while True:
            for item in islice(waiting, max(0, self._window() - len(running))):
                future = self._submit(required, DaskTask(function, item, options))
                future.add_done_callback(finished.put)
                running[future] = item
            if not running:
                return
            try:
                future = finished.get(timeout=_COUNT_THREADS_EVERY_S)
            except Empty:
                continue
            result = self._fetch(future)
            if result is _COMPUTED_AGAIN:
                future.add_done_callback(finished.put)
                continue
            # A result that stays in the memory of a worker is computed again if that worker dies.
            future.release()
            yield running.pop(future), cast("Result | LostTask", result)

    def close(self) -> None:
        """Disconnect, which makes the scheduler drop the waiting tasks. The cluster keeps running."""
        client, self._client = self._client, None
        marker, self._marker = self._marker, None
        if client and self._required and client.status == "running":
            with suppress(Exception):  # The processes of a worker that cannot be reached end when they are idle.
                client.run(leave_run, self._required.run_id, on_error="ignore", callback_timeout=_CLOSE_TIMEOUT_S)
        if client:
            with suppress(Exception):
                client.close(timeout=_CLOSE_TIMEOUT_S)
        if marker:
            with suppress(OSError):
                storage_for(marker).delete(marker)

    def _start_run(self, options: RunOptions, first: object) -> WorkerRequirements:
        """Connect, and check the scheduler and all of its current workers."""
        self._connect()
        self._check_versions()
        run_id = uuid.uuid4().hex
        self._marker = f"{options.output}/{_MARKER}"
        try:
            storage_for(self._marker).write(self._marker, run_id.encode())
        except OSError as error:
            raise UsageError(f"Cannot write to {options.output} ({error.strerror}).") from error
        self._required = WorkerRequirements(__version__, options, self._marker, run_id, _readable_file(first))
        with self._explaining_failures():
            answers = self._client.run(join_run, self._required, on_error="return")
        for answer in answers.values():
            if isinstance(answer, PveForensicsError):
                raise answer
        return self._required

    def _connect(self) -> None:
        # Dask logs a traceback for each failed connection. The one that matters is reported as an error.
        for library in ("distributed", "distributed.client", "tornado", "asyncio"):
            logging.getLogger(library).setLevel(logging.CRITICAL + 1)
        try:
            with warnings.catch_warnings():
                warnings.simplefilter("ignore", VersionMismatchWarning)  # It also lists libraries that tasks never use.
                self._client = cast("Any", _DaskClient)(
                    self._address, timeout=CONNECT_TIMEOUT_S, set_as_default=False, name="pveforensics"
                )
        except Exception as error:  # Dask has no exception class for a bad address or missing TLS settings.
            raise UsageError(
                f"Cannot connect to the Dask scheduler at {self._address} ({_summarize(error)}). "
                "Check the address, that the scheduler is running, and for tls:// the certificates in Dask's settings."
            ) from error
        if not self._client.scheduler.address.startswith(("tls://", "wss://")):
            self._warn(
                f"The connection to {self._address} is neither encrypted nor authenticated. "
                "Anyone who can reach the scheduler can run code on its workers. Use tls:// outside a trusted network."
            )

    def _check_versions(self) -> None:
        """Ask with a function of the standard library, which also works where pveforensics is old or missing."""
        with self._explaining_failures():
            try:
                on_scheduler = self._client.run_on_scheduler(pkgutil.resolve_name, _VERSION_NAME)
            except ImportError as error:
                on_scheduler = error
            on_workers = self._client.run(pkgutil.resolve_name, _VERSION_NAME, on_error="return")
        for address, answer in sorted(on_workers.items()):
            _require_same_version(f"The Dask worker {address}", answer)
        _require_same_version(f"The Dask scheduler at {self._address}", on_scheduler)

    def _window(self) -> int:
        """Return how many tasks may be under way. Without workers it is not zero, so that a cluster can scale up."""
        now = time.monotonic()
        if now - self._counted_at >= _COUNT_THREADS_EVERY_S:
            with self._explaining_failures():
                self._threads = sum(self._client.nthreads().values())
            self._counted_at = now
            self._watch_for_workers(now)
        return _TASKS_PER_THREAD * max(1, self._threads)

    def _watch_for_workers(self, now: float) -> None:
        """Warn when the last worker is gone, and raise UsageError if none joins in time."""
        problem = f"The Dask scheduler at {self._address} has no workers."
        if self._threads:
            self._without_workers_since = None
        elif self._without_workers_since is None:
            self._without_workers_since = now
            self._warn(f"{problem} Waiting up to {WAIT_FOR_WORKERS_S // 60} minutes for one to join.")
        elif now - self._without_workers_since > WAIT_FOR_WORKERS_S:
            raise UsageError(f"{problem} {_RESUME}")

    def _submit(self, required: WorkerRequirements, task: DaskTask) -> _Future:
        """The key is unique, because two runs with the same key would get the same result."""
        key = f"pvf-{uuid.uuid4().hex}"
        with self._explaining_failures():
            return self._client.submit(run_task, required, task, key=key, retries=0)

    def _fetch(self, future: _Future) -> object:
        """Return the result of a finished task, a `LostTask`, or `_COMPUTED_AGAIN`."""
        with self._explaining_failures():
            try:
                return future.result(timeout=CONNECT_TIMEOUT_S)
            except distributed.KilledWorker:
                return LostTask("killed")
            except TimeoutError:
                if future.status == "error":
                    raise
                return _COMPUTED_AGAIN

    @contextmanager
    def _explaining_failures(self) -> Iterator[None]:
        """Turn whatever Dask raises into one line."""
        try:
            yield
        except PveForensicsError:
            raise
        except Exception as error:
            if self._has_lost_scheduler():
                raise UsageError(f"Lost the connection to the Dask scheduler at {self._address}. {_RESUME}") from error
            raise UsageError(
                f"The Dask cluster at {self._address} could not run a task ({_summarize(error)}). "
                f"Check that all its machines have the same versions of Python, Dask and pveforensics. {_RESUME}"
            ) from error

    def _has_lost_scheduler(self) -> bool:
        if self._client.status != "running":
            return True
        try:
            self._client.nthreads()
        except Exception:  # noqa: BLE001 - The kind of error depends on how far the client has shut down.
            return True
        return False


def _require_same_version(machine: str, answer: object) -> None:
    """Raise UsageError for another version. A worker that did not respond is checked with its first task."""
    if isinstance(answer, ImportError):
        raise UsageError(
            f"{machine} cannot import pveforensics. In the virtual environment of Dask there, run: pip install 'pveforensics[dask]'"
        )
    if isinstance(answer, str) and answer != __version__:
        raise UsageError(f"{machine} {describe_other_version(shorten_for_message(answer), __version__)}")


def _readable_file(item: object) -> str | None:
    """Return a file of a task that this machine could see, if it has one."""
    files = item.files if isinstance(item, BundleSource) else ()
    return next((file.location for file in files if file.error is None), None)


def _summarize(error: Exception) -> str:
    first_line = str(error).strip().partition("\n")[0]
    return shorten_for_message(mask_secrets(first_line)) or type(error).__name__
