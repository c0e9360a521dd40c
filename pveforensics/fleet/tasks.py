"""The interface between a run and its workers, and the small values that travel between them. All can be pickled."""

from collections.abc import Callable, Iterable, Iterator
from typing import Literal, Protocol, TypeVar

from msgspec import Struct

from pveforensics.fleet.storage import StoredFile
from pveforensics.model import Options

CaseStatus = Literal["analyzed", "partial", "duplicate", "not_analyzed"]

CaseProblem = Literal["no_bundle", "damaged", "unreadable", "timeout", "killed", "error"]
"""Why a case is partial or was not analyzed. All but `no_bundle` result in exit code 4."""
Item = TypeVar("Item")
Result = TypeVar("Result")


class BundleSource(Struct, frozen=True):
    """One case to analyze: an archive, or a directory whose `files` belong together."""

    location: str
    files: tuple[StoredFile, ...]
    customer: str | None = None
    ticket: str | None = None

    @property
    def size(self) -> int:
        """The size of all files in bytes."""
        return sum(file.size for file in self.files)

    @property
    def modified_us(self) -> int:
        """The modification time of the newest file."""
        return max((file.modified_us for file in self.files), default=0)


class RunOptions(Struct, frozen=True):
    """What every worker of a run needs to know.

    `output` is the location of the output directory, and `rules_sha256` identifies the rule pack that the run expects.
    """

    output: str
    analysis: Options
    rules_sha256: str
    timeout_s: float = 900.0
    redact_map: str | None = None
    """With --redact, the file of the map that all cases share."""
    accepted: str = ""
    """With --accept, the entries that hold today. A result is outdated when they change or expire."""


class ClusterShare(Struct, frozen=True):
    """The part of a cluster that a bundle has: the logs of `nodes`, from `start_us` to `end_us`.

    `addresses` has every node that the bundle names, with its first corosync address or an empty string. `marks`
    stand for what all nodes of a cluster log alike, and are empty if the bundle has the configuration.
    """

    cluster: str
    nodes: tuple[str, ...]
    addresses: dict[str, str]
    marks: tuple[str, ...]
    start_us: int
    end_us: int


class Examination(Struct, frozen=True):
    """The result of `examine`.

    `case_id` depends on the content of the files, so duplicates have the same one. It is empty if they were not read.
    `document` is the location of the JSON report relative to the output directory, if the case was analyzed.
    """

    case_id: str
    status: CaseStatus
    problem: CaseProblem | None = None
    reason: str | None = None
    document: str | None = None
    seconds: float = 0.0
    severity: str | None = None
    """The highest severity of the findings that count for `--fail-on`, if there are any."""
    rules: str = ""
    """The hash of the rules that a JSON report was made with, if the case is that report and not a bundle."""
    worst_rule: str = ""
    """The rule of the finding that has this severity. An older ledger does not record it."""
    share: ClusterShare | None = None
    """What the bundle has of its cluster, if other bundles may have further nodes."""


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
