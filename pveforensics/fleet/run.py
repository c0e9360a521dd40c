"""Runs the steps of `pveforensics fleet` in order."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from importlib.util import find_spec

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.case.fleet_schema import FleetDocument
from pveforensics.common.install_advice import install_advice
from pveforensics.errors import InputError, UsageError
from pveforensics.fleet.file_rows import make_file_rows
from pveforensics.fleet.ledger import Ledger, LedgerEntry
from pveforensics.fleet.locations import refuse_credentials
from pveforensics.fleet.progress import ShowProgress
from pveforensics.fleet.publish import publish
from pveforensics.fleet.redacted_output import (
    RedactedOutput,
    check_directories,
    open_redacted_output,
    private_directory,
)
from pveforensics.fleet.sources import CaseUnit, SearchRoot, find_sources
from pveforensics.fleet.store import STATE, OutputStore, open_store
from pveforensics.fleet.tasks import Engine, RunOptions
from pveforensics.fleet.update import RETRIED_PROBLEMS, CaseUpdate, Workplace


class RunRequest(Struct, frozen=True):
    """What the user asked for, apart from the options that workers need."""

    roots: tuple[SearchRoot, ...]
    unit: CaseUnit = "file"
    retry: bool = False
    forget: tuple[str, ...] = ()

    @property
    def locations(self) -> list[str]:
        """The directories, files and URLs that are searched."""
        return [root.location for root in self.roots]


class WorstFinding(Struct, frozen=True):
    """The most severe finding of the case at `location`. `rule` is empty if an older release analyzed the case."""

    location: str
    criticality: str
    rule: str


class RunResult(Struct, frozen=True, kw_only=True):
    """What a run did. The numbers count cases."""

    document: FleetDocument
    with_report: int
    examined: int
    vanished: int
    retryable: int
    is_complete: bool
    """False if a bundle was damaged or could not be analyzed. Files that are no bundles do not count."""
    worst_findings: Sequence[WorstFinding]
    """The most severe finding of each case that has any."""
    forgotten: Mapping[str, int]
    """The number of cases that each pattern of `--forget` matched."""
    missing_reports: Mapping[str, str]
    """The reason for each report that could not be rendered."""
    moved_aside: Mapping[str, str]
    """The new name of each edited page that made room for a newer report, or whose cluster is gone."""


def run_fleet(
    request: RunRequest, options: RunOptions, engine: Engine, show_progress: ShowProgress = lambda _: None
) -> RunResult:
    """Analyze the new bundles, and write the tables and pages for all cases of the output directory.

    Raises InputError if there are neither files nor earlier cases, and UsageError if the output cannot be written.
    """
    check_directories(options)
    state = private_directory(options.output) if options.redact_map else options.output
    sources = find_sources(request.roots, request.unit, state)
    sources = [source for source in sources if source.location != options.redact_map]
    if not sources and not OutputStore(state).list_names(STATE):
        raise InputError(f"No file was found to analyze, and {options.output} has no cases from an earlier run.")
    with open_store(state) as store, _open_redacted(options, store) as redacted:
        workplace = Workplace(store, engine, replace(options, output=state), show_progress)
        ledger = Ledger(store)
        update = CaseUpdate(workplace, ledger, sources)
        forgotten = {glob: update.forget(glob) for glob in dict.fromkeys(request.forget)}
        update.analyze(request.roots, retry=request.retry)
        entries = update.listed_entries()
        if redacted:
            entries = _share_cases(redacted, update)
            workplace = Workplace(redacted.checked_store(), engine, options, show_progress)
        document, reports = publish(workplace, make_file_rows(entries))
    results = [entry.result for entry in entries]
    return RunResult(
        document=document,
        with_report=sum(result.document is not None for result in results),
        examined=update.examined,
        vanished=update.without_files,
        retryable=sum(result.problem in RETRIED_PROBLEMS for result in results),
        is_complete=not reports.failures and all(result.problem in (None, "no_bundle") for result in results),
        worst_findings=[
            WorstFinding(entry.source.location, entry.result.severity, entry.result.worst_rule)
            for entry in entries
            if entry.result.severity
        ],
        forgotten=forgotten,
        missing_reports=reports.failures,
        moved_aside=reports.moved_aside,
    )


def _open_redacted(options: RunOptions, private: OutputStore) -> AbstractContextManager[RedactedOutput | None]:
    return open_redacted_output(options.output, private, options.redact_map) if options.redact_map else nullcontext()


def _share_cases(redacted: RedactedOutput, update: CaseUpdate) -> list[LedgerEntry]:
    """Return the entries with pseudonyms. A case that shows a name which a later case identified is analyzed again."""
    outdated = [entry.source.location for entry in redacted.find_outdated(update.listed_entries())]
    update.repeat(outdated)
    withheld = redacted.find_outdated(entry for entry in update.listed_entries() if entry.source.location in outdated)
    return redacted.copy_cases(update.listed_entries(), withheld)


def make_dask_engine(address: str, warn: Callable[[str], None]) -> Engine:
    """Return the engine of the Dask scheduler at `address`. `warn` receives lines that the user should see at once."""
    if not address.strip():  # Without an address, Dask would start a cluster of its own.
        raise UsageError("--scheduler: The address is empty. Use a value such as tls://dask:8786.")
    refuse_credentials(address if "://" in address else f"tcp://{address}")
    if not find_spec("distributed"):
        raise UsageError(f"--scheduler needs additional packages. {install_advice('pveforensics[dask]')}")
    from pveforensics.fleet.dask_engine import DaskEngine  # noqa: PLC0415 - Dask is optional.

    return DaskEngine(address, warn)
