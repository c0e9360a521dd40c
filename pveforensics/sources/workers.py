"""Applies a pure function to many jobs, in parallel where that is faster, and keeps the results in order.

A worker never forks workers of its own, because the main process could not end them at once on Ctrl-C.
"""

import contextlib
import functools
import os
import re
import sys
import warnings
from collections.abc import Callable, Generator, Iterator, Sequence
from pathlib import Path
from typing import TypeAlias, TypeVar

from pveforensics.bundle.progress import InputProgress
from pveforensics.common.interrupts import cleaning_up
from pveforensics.errors import PveForensicsWarning

Job = TypeVar("Job")
Result = TypeVar("Result")

Finish: TypeAlias = Callable[[], Result]
"""Waits for a worker and returns its result."""

MEMORY_INFO = Path("/proc/meminfo")
_KIB_PER_WORKER = 512 * 1024
"""This suffices for a large log, or for the whole analysis of a typical bundle in `fleet` and `serve`."""


def default_workers() -> int:
    """Return the number of CPUs that this process may use, as far as the available memory suffices for them."""
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    try:
        available = re.search(r"MemAvailable:\s*(\d+) kB", MEMORY_INFO.read_text())
    except OSError:  # Only Linux has that file.
        return cores
    if available is None:
        return cores
    return max(1, min(cores, int(available[1]) // _KIB_PER_WORKER))


def runs_in_parallel(jobs: int, workers: int) -> bool:
    """Return whether `map_in_processes` starts workers for this many jobs."""
    return min(workers, jobs) > 1 and sys.platform == "linux" and hasattr(os, "fork")


def map_in_processes(
    jobs: Sequence[Job], run: Callable[[Job], Result], workers: int, progress: InputProgress | None = None
) -> Generator[Result, None, None]:
    """Yield the result of `run` for each job, in order.

    Workers are forked, so that they share the data that `run` holds. With a single job or worker, or on a system other
    than Linux, where forking is not safe, everything runs in this process. So does a job whose worker died, for example
    because of the OOM killer. What a worker reports to its copy of `progress` is passed on to this process.
    """
    if not runs_in_parallel(len(jobs), workers):
        yield from map(run, jobs)
        return
    from pveforensics.sources.worker_pool import WorkerPool  # noqa: PLC0415 - most runs need no workers

    pool = WorkerPool(lambda number: run(jobs[number]), len(jobs), progress or InputProgress())
    with cleaning_up(pool.stop):
        pool.start(min(workers, len(jobs)))
        yield from map(pool.result, range(len(jobs)))
    if pool.lost:
        _warn_of_lost_worker()


@contextlib.contextmanager
def running_in_worker(run: Callable[[], Result]) -> Iterator[Finish[Result]]:
    """Start `run` in a forked worker, which ends with the block. Check `runs_in_parallel` first.

    If the worker dies or cannot be started, the function that is yielded calls `run` in this process.
    """
    from pveforensics.sources.worker_pool import WorkerPool  # noqa: PLC0415 - most runs need no workers

    pool = WorkerPool(lambda _: run(), 1, InputProgress())
    with cleaning_up(pool.stop):
        pool.start(1)
        yield functools.partial(pool.result, 0)
    if pool.lost:
        _warn_of_lost_worker()


def _warn_of_lost_worker() -> None:
    warnings.warn(
        "A worker process was killed, and its files were read again. If memory is low, use --jobs 1.",
        PveForensicsWarning,
        stacklevel=1,
    )
