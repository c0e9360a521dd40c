"""The life of a case after its upload: it waits, is analyzed, and is deleted on request or when it expires."""

import asyncio
import logging
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

from pveforensics.serve.messages import failure
from pveforensics.serve.on_demand import OnDemandOutputs
from pveforensics.serve.record import CaseRecord, CaseState
from pveforensics.serve.settings import ServerSettings
from pveforensics.serve.store import CaseStore
from pveforensics.serve.supervisor import run_child

_SWEEP_S = 60
_log = logging.getLogger(__name__)


class CaseQueue:
    """Analyzes the waiting cases in the order of their arrival, `jobs` at a time."""

    def __init__(self, store: CaseStore, settings: ServerSettings) -> None:
        self._store = store
        self._settings = settings
        self._slots = asyncio.Semaphore(settings.jobs)
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self.on_demand = OnDemandOutputs(store, settings)

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        """Work during the block, beginning with the cases that the last server did not finish."""
        for record in reversed(self._store.newest_first()):
            if record.state == CaseState.WAITING:
                self.submit(record)
        sweeper = asyncio.create_task(self._sweep_regularly())
        try:
            yield
        finally:
            sweeper.cancel()
            await self.stop()

    def submit(self, record: CaseRecord) -> None:
        """Queue a case whose files are complete."""
        task = asyncio.create_task(self._analyze(record))
        self._tasks[record.id] = task
        task.add_done_callback(lambda _: self._forget(record, task))

    def _forget(self, record: CaseRecord, task: asyncio.Task[None]) -> None:
        if self._tasks.get(record.id) is task:  # A failed case may already have been queued again.
            del self._tasks[record.id]

    async def wait_for(self, record: CaseRecord, seconds: float) -> None:
        """Wait until a case is final or deleted, but no longer than `seconds`."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + seconds
        while self._store.get(record.id).state == CaseState.RECEIVING and loop.time() < deadline:  # noqa: ASYNC110
            await asyncio.sleep(0.2)
        if task := self._tasks.get(record.id):
            await asyncio.wait([task], timeout=max(0, deadline - loop.time()))

    async def delete(self, record: CaseRecord) -> None:
        """Stop the analysis of a case and delete it, together with the cases that analyze its upload again."""
        await self._delete_one(record)
        for other in self._store.with_same_files(record):
            if other.source == record.id:
                await self._delete_one(other)

    async def _delete_one(self, record: CaseRecord) -> None:
        if task := self._tasks.get(record.id):
            await _cancel([task])
        await _cancel(self.on_demand.release(record))
        await self._store.delete(record)

    async def stop(self) -> None:
        """Stop all analyses. The next server repeats them."""
        await _cancel([*self._tasks.values(), *self.on_demand.release()])

    async def sweep(self) -> None:
        """Delete the cases that have expired, and the uploads that were abandoned."""
        for record in self._store.overdue():
            try:
                await self.delete(record)
            except OSError as error:
                _log.warning("Cannot delete case %s: %s", record.id, error.strerror)

    async def _sweep_regularly(self) -> None:
        while True:
            await self.sweep()
            await asyncio.sleep(min(_SWEEP_S, self._settings.keep_s or _SWEEP_S))

    async def _analyze(self, record: CaseRecord) -> None:
        """Wait for a free slot, analyze a case in a child process, and save the outcome."""
        async with self._slots:
            record.state = CaseState.READING
            record.tries += 1
            self._store.try_to_save(record)
            try:
                record.end_with(await run_child("analyze", record, self._store, self._settings))
            except asyncio.CancelledError:
                # A stop of the server is not the fault of the case, so it waits again and the attempt does not count.
                record.state, record.reading = CaseState.WAITING, None
                record.tries -= 1
                raise
            except Exception:  # noqa: BLE001 - a case must never stay in the state "reading"
                _log.exception("The analysis of case %s failed.", record.id)
                record.end_with(failure("Internal error. The server log has the details. Please report it."))
            finally:
                self._store.try_to_save(record)


async def _cancel(tasks: Sequence[asyncio.Task[object]]) -> None:
    for task in tasks:
        if not task.cancelling():  # A second cancellation would interrupt the cleanup after the first.
            task.cancel()
    if tasks:
        await asyncio.wait(tasks)
