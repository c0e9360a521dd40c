"""The interface between a run and the processes that do its work."""

from collections.abc import Callable, Iterable, Iterator
from typing import Literal, Protocol, TypeVar

from msgspec import Struct

from pveforensics.fleet.tasks import RunOptions

Item = TypeVar("Item")
Result = TypeVar("Result")


class LostTask(Struct, frozen=True):
    """Stands for the result of a task that exceeded its time or whose worker process was killed."""

    problem: Literal["timeout", "killed"]


class Engine(Protocol):
    """Runs functions in worker processes, on this machine or on others."""

    def run(
        self, function: Callable[[Item, RunOptions], Result], items: Iterable[Item], options: RunOptions
    ) -> Iterator[tuple[Item, Result | LostTask]]:
        """Call `function(item, options)` for each item, and yield each item with its result as soon as it is known.

        The function is defined at the top level of a module. Items are taken only when a worker is about to be free.
        A call that exceeds `options.timeout_s`, or that kills its worker twice, yields a `LostTask`. A PveForensicsError
        from the function concerns the whole run, such as a full disk, and is raised again. A run may call this method
        several times.
        """

    def close(self) -> None:
        """Abandon the unfinished tasks and release the workers. It may be called twice, and from a signal handler."""
