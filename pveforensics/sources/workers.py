"""Workers: the same pure function on many jobs, in processes where that pays, with the results in the order of the jobs."""

import os
import signal
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any, TypeVar

Job = TypeVar("Job")
Result = TypeVar("Result")

_task_of_worker: list[Callable[[Any], Any]] = []


def cores() -> int:
    """How many processors this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def map_in_processes(jobs: Sequence[Job], run: Callable[[Job], Result], workers: int) -> Iterator[Result]:
    """`run` of each job, in order.

    Processes are forked, so that they share what `run` holds; where that is not safe (other systems than Linux), or for one job or
    worker, all is run here. What a worker could not do, killed for memory perhaps, is done here too.
    """
    if min(workers, len(jobs)) < 2 or sys.platform != "linux":
        yield from map(run, jobs)
        return
    import multiprocessing  # noqa: PLC0415 - most runs have nothing to share
    from concurrent.futures import ProcessPoolExecutor  # noqa: PLC0415

    pool = ProcessPoolExecutor(
        min(workers, len(jobs)), multiprocessing.get_context("fork"), initializer=_start_worker, initargs=(run,)
    )
    try:
        with _no_interrupts():
            futures = deque(pool.submit(_run_job, job) for job in jobs)
        for job in jobs:
            try:
                result: Result = (
                    futures.popleft().result()
                )  # whoever takes it may let go of it: all together may be much
            except Exception:  # noqa: BLE001 - a job that fails here as well says so itself
                result = run(job)
            yield result
    except BaseException:
        for process in multiprocessing.active_children():
            process.terminate()
        pool._result_queue._writer.close()  # type: ignore[attr-defined] # noqa: SLF001 - else the pool waits for the rest of a result cut short
        raise
    finally:
        pool.shutdown(wait=True, cancel_futures=True)


@contextmanager
def _no_interrupts() -> Iterator[None]:
    """Let interrupts wait while workers start: in the middle of a fork Python loses them, and a new worker would answer them itself."""
    if sys.platform != "linux":  # nothing is forked there
        yield
        return
    before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM, signal.SIGHUP})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


def _start_worker(run: Callable[[Any], Any]) -> None:
    """A worker begins: interrupts are the parent's to answer, which ends it with SIGTERM; if the parent is killed, it ends by itself."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    if sys.platform == "linux":
        signal.signal(signal.SIGHUP, signal.SIG_IGN)
        signal.pthread_sigmask(signal.SIG_SETMASK, ())
    bytes(
        16 << 20
    )  # glibc then keeps twice as much free memory; else it gives back what each page of a log took, and asks for it anew
    threading.Thread(target=_end_with_parent, args=(os.getppid(),), daemon=True).start()
    _task_of_worker[:] = [run]


def _end_with_parent(parent: int) -> None:
    """Look each second: a pipe to the parent would stay open in the workers that were forked later."""
    while os.getppid() == parent:
        time.sleep(1)
    os._exit(1)


def _run_job(job: Any) -> Any:
    return _task_of_worker[0](job)
