"""The `fleet` command."""

import os
import shutil
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from pveforensics.cli import accepting, arguments, notices, outputs, reports
from pveforensics.cli.progress import show_run_progress, warn_during_progress
from pveforensics.cli.redaction import Redact, Redaction, RedactMap, is_redaction_requested
from pveforensics.common.interrupts import cleaning_up
from pveforensics.errors import InputError, UsageError
from pveforensics.report.output_files import STDOUT, check_outputs, write_file

if TYPE_CHECKING:
    from pveforensics.fleet.run import RunRequest, RunResult
    from pveforensics.fleet.sources import SearchRoot
    from pveforensics.fleet.tasks import RunOptions
    from pveforensics.model import Options


def fleet(
    locations: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="SOURCE",
            help="A directory to search for bundles, or a single bundle. The first directory below it names the customer.",
            show_default=False,
        ),
    ] = None,
    output: Annotated[
        str, typer.Option("-o", "--output", metavar="DIR", help="Write the overview, tables and reports to DIR.")
    ] = "fleet",
    unit: Annotated[
        str,
        typer.Option(
            "--case",
            metavar="file|folder",
            help="Treat each file as one case, or all files of a directory.",
        ),
    ] = "file",
    listing: Annotated[
        str | None,
        typer.Option(
            "--from",
            metavar="FILE",
            help="Read the bundles from a CSV list with the columns path, customer and ticket ('-' is standard input).",
        ),
    ] = None,
    scheduler: Annotated[
        str | None,
        typer.Option(
            metavar="URL", help="Analyze on the workers of this running Dask scheduler, for example tls://dask:8786."
        ),
    ] = None,
    timeout: Annotated[
        str, typer.Option(metavar="DURATION", help="Time limit for one bundle, for example 90s, 15m or 1h.")
    ] = "15m",
    retry: Annotated[
        bool, typer.Option("--retry", help="Analyze the bundles again that timed out or killed their worker process.")
    ] = False,
    forget: Annotated[
        list[str] | None,
        typer.Option(
            metavar="GLOB",
            help="Remove the cases whose customer, ticket, case id or path matches GLOB from all outputs. "
            "This option can be repeated.",
        ),
    ] = None,
    json: arguments.Json = None,
    jobs: arguments.Jobs = None,
    show: arguments.Open = False,
    redact: Redact = False,
    redact_map: RedactMap = None,
    since: arguments.Since = None,
    until: arguments.Until = None,
    timezone: arguments.Timezones = None,
    clock_offset: arguments.ClockOffsets = None,
    year: arguments.Year = None,
    rules: arguments.RuleFolders = None,
    fail_on: arguments.FailOn = None,
    accept: arguments.Accept = None,
    now: arguments.Now = None,
    quiet: arguments.Quiet = False,
    verbose: Annotated[
        bool, arguments.verbose_option("List the files that were not analyzed in full on standard error.")
    ] = False,
) -> None:
    """Analyze many bundles and write an overview of all clusters.

    The output directory receives a page, Parquet tables and the report of each cluster. Another run with the same
    directory reads only the bundles that are new, and continues a run that was stopped.
    """
    from pveforensics.sources.table_libraries import require_libraries

    if os.name != "posix":
        raise UsageError("The fleet command requires Linux or macOS.")
    request = _make_request(locations or (), listing, unit, forget or (), retry=retry)
    require_libraries("The fleet command", "pyarrow")
    from msgspec import to_builtins

    from pveforensics.case.document import document_json
    from pveforensics.fleet.local_engine import LocalEngine
    from pveforensics.fleet.run import make_dask_engine, run_fleet
    from pveforensics.model import Options
    from pveforensics.sources.workers import default_workers

    analysis = Options(
        since, until, year=year, rules=tuple(rules or ()), now=now, accept=accept, skips_absent_nodes=True
    )
    options = _make_options(output, arguments.add_clock_options(analysis, timezone, clock_offset), timeout)
    if is_redaction_requested(redact_map, redact=redact):
        options = _add_redaction(options, redact_map, request, scheduler)
        jobs = 1  # Each analysis extends the map that the next one reads.
    check_outputs([json], [*request.locations, *filter(None, [listing, accept, options.redact_map])])
    engine = (
        LocalEngine(jobs or default_workers())
        if scheduler is None
        else make_dask_engine(scheduler, warn_during_progress)
    )
    with cleaning_up(engine.close), show_run_progress(quiet=quiet) as show_progress:
        result = run_fleet(request, options, engine, show_progress)
    if json:
        write_file(json, document_json(to_builtins(result.document)))
    if not quiet and json != STDOUT:
        _print_summary(result, output)
    if not quiet:
        outputs.print_notices(f"pveforensics: {line}" for line in _list_notices(result, request, options))
        notices.announce_moved_files(result.moved_aside)
    if show:
        _open_overview(options.output)
    if verbose:
        _list_files_left_out(result)
    raise typer.Exit(_exit_code(result, request, fail_on, quiet=quiet))


def _make_request(
    locations: Sequence[str], listing: str | None, unit: str, forget: Sequence[str], *, retry: bool
) -> "RunRequest":
    from pveforensics.fleet.locations import normalize_location
    from pveforensics.fleet.run import RunRequest
    from pveforensics.fleet.sources import SearchRoot

    if not (locations or listing or forget):
        raise UsageError("Specify a directory of bundles, or a list with --from. See `pveforensics fleet --help`.")
    if "" in (*locations, *forget):
        raise UsageError("A directory or a pattern of --forget is empty. Check the variables in the command.")
    if unit not in ("file", "folder"):
        raise UsageError(f"--case {unit}: The value is not valid. Use file or folder.")
    listed = _read_list(listing) if listing else []
    roots = (*listed, *(SearchRoot(normalize_location(location)) for location in locations))
    return RunRequest(roots, "folder" if unit == "folder" else "file", retry, tuple(forget))


def _read_list(name: str) -> list["SearchRoot"]:
    from pveforensics.fleet.sources import parse_list

    try:
        data = sys.stdin.buffer.read() if name == "-" else Path(name).expanduser().read_bytes()
    except OSError as error:
        raise UsageError(f"--from {name}: {error.strerror or error}") from error
    return parse_list(data, name)


def _make_options(output: str, analysis: "Options", timeout: str) -> "RunOptions":
    """Return the options of the run. A mistake in them is reported once, and not as the failure of every bundle."""
    from pveforensics.clocks.dating.window import check_window
    from pveforensics.findings.acceptance.accept_file import load_entries
    from pveforensics.fleet.locations import normalize_location
    from pveforensics.fleet.tasks import RunOptions
    from pveforensics.rulepack import load_pack

    if output in ("", "-"):
        raise UsageError("-o: The fleet command writes several files. Specify a directory.")
    check_window(analysis)
    timeout_s = _parse_timeout(timeout)
    analysis = _with_absolute_paths(analysis)
    pack = load_pack(analysis.rules, examples=False)
    notices.warn_about_pack(pack)
    accepted = "\n".join(repr((entry.rule, entry.subjects, entry.acceptance)) for entry in load_entries(analysis, pack))
    directory = normalize_location(os.path.expanduser(output))  # noqa: PTH111 - Path would change a URL.
    return RunOptions(directory, analysis, pack.sha256, timeout_s, accepted=accepted)


def _with_absolute_paths(analysis: "Options") -> "Options":
    """Return the options for workers, which may run in another directory."""
    from msgspec.structs import replace

    folders = tuple(os.path.abspath(folder) for folder in analysis.rules)  # noqa: PTH100 - Reports show the typed name.
    accept = analysis.accept and str(Path(analysis.accept).absolute())
    return replace(analysis, rules=folders, accept=accept)


def _add_redaction(
    options: "RunOptions", map_path: str | None, request: "RunRequest", scheduler: str | None
) -> "RunOptions":
    """Return the options with the map. From here on, error messages do not show the paths of the bundles."""
    from msgspec.structs import replace

    from pveforensics.fleet.redacted_output import default_map

    if scheduler is not None:
        raise UsageError("--redact cannot be used with --scheduler, because the workers cannot share one map.")
    redaction = Redaction(request.locations, map_path or default_map(options.output), None, redact=True)
    return replace(options, redact_map=os.path.abspath(redaction.map_path or ""))  # noqa: PTH100 - Sources keep links too.


def _parse_timeout(text: str) -> float:
    from pveforensics.clocks.manual import parse_clock_offset

    try:
        seconds = parse_clock_offset(f"{text}s" if text.isdigit() else text)
    except UsageError:
        seconds = 0
    if seconds <= 0:
        raise UsageError(f"--timeout {text}: The duration is not valid. Use a value such as 90s, 15m or 1h.")
    return seconds


def _list_files_left_out(result: "RunResult") -> None:
    files = (*result.document.unread, *result.document.partial, *result.document.duplicates)
    outputs.print_notices(f"{file.path}: {file.reason}" for file in files)


def _open_overview(directory: str) -> None:
    from pveforensics.fleet.locations import is_remote
    from pveforensics.fleet.store import OVERVIEW

    if is_remote(directory):
        notices.warn("--open has no effect, because the overview was written to remote storage.")
    else:
        reports.open_in_browser(f"{directory}/{OVERVIEW}")


def _print_summary(result: "RunResult", output: str) -> None:
    from pveforensics.fleet.store import OVERVIEW
    from pveforensics.report.fleet.terminal import fleet_terminal

    width = shutil.get_terminal_size().columns
    outputs.print_text(fleet_terminal(result.document, width, colour=outputs.wants_colour()))
    outputs.print_file_name("\nOverview", f"{output.rstrip('/')}/{OVERVIEW}")


def _list_notices(result: "RunResult", request: "RunRequest", options: "RunOptions") -> Iterator[str]:
    """Yield what this run did that the summary of the fleet does not show."""
    from pveforensics.fleet.redacted_output import private_directory
    from pveforensics.model.wording import count_words

    if request.roots:
        yield f"This run examined {result.examined:,} of {count_words(result.document.totals.files, 'case')}."
    for number, (glob, count) in enumerate(result.forgotten.items(), 1):
        pattern = f"pattern {number}" if options.redact_map else glob
        removed = f"removed {count_words(count, 'case')}. Delete the bundles too, or a later run adds them again."
        yield f"--forget {pattern} {removed if count else 'matched no case.'}"
    if result.vanished:
        cases = count_words(result.vanished, "case")
        yield f"The results include {cases} whose files are no longer available. Use --forget to remove cases."
    if result.retryable:
        cases = count_words(result.retryable, "case")
        yield f"The analysis of {cases} did not finish. Use -v for the reasons, and --retry to try again."
    for report, reason in result.missing_reports.items():
        yield f"{report} could not be written: {reason}"
    yield from _list_unused_nodes(result, options)
    if options.redact_map:
        yield f"Do not share {options.redact_map} or {private_directory(options.output)}. They contain the real names."


def _list_unused_nodes(result: "RunResult", options: "RunOptions") -> Iterator[str]:
    """Yield a notice for each node in an option that no cluster has. Pseudonyms cannot be compared with them."""
    if options.redact_map:
        return
    known = {node.lower() for cluster in result.document.clusters for node in cluster.nodes}
    analysis = options.analysis
    for option, nodes in (("--timezone", analysis.timezones), ("--clock-offset", analysis.clock_offsets)):
        for node in nodes:
            if node.lower().partition(".")[0] not in known:
                yield f"{option} {node}: No cluster has a node with this name."


def _exit_code(result: "RunResult", request: "RunRequest", fail_on: str | None, *, quiet: bool) -> int:
    """Return the exit code. Raises InputError if no file was a bundle."""
    if accepting.report_reached_cases(result.worst_findings, fail_on, quiet=quiet):
        return outputs.EXIT_FOUND
    if not (result.with_report or result.retryable or request.forget):
        raise InputError("None of the files could be analyzed. Use -v to list the reasons.")
    return 0 if result.is_complete else outputs.EXIT_PARTIAL
