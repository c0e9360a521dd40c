"""The `compare` command."""

import shutil
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from pveforensics.cli import accepting, arguments, notices, outputs, reports
from pveforensics.cli.progress import show_progress
from pveforensics.cli.redaction import Redact, Redaction, RedactMap, is_redaction_requested
from pveforensics.errors import UsageError
from pveforensics.report.output_files import STDOUT, OutputSet, check_outputs

if TYPE_CHECKING:
    from pveforensics.compare.reports import ComparedReport
    from pveforensics.compare.schema import Comparison
    from pveforensics.model import Options
    from pveforensics.rulepack import RulePack

_INPUT_HELP = "The {} bundle (an archive, a directory or a single file), or its JSON report."


def compare(
    context: typer.Context,
    old: Annotated[str, typer.Argument(metavar="OLD", help=_INPUT_HELP.format("earlier"), show_default=False)],
    new: Annotated[str, typer.Argument(metavar="NEW", help=_INPUT_HELP.format("later"), show_default=False)],
    output: arguments.Page = None,
    json: arguments.Json = None,
    markdown: Annotated[
        str | None, arguments.output_option("--markdown", text="Write the comparison as Markdown to FILE.")
    ] = None,
    fail_on: Annotated[str | None, arguments.fail_on_option("a new or worse finding")] = None,
    anyway: Annotated[
        bool, typer.Option("--anyway", help="Compare the inputs even if they are not identified as the same cluster.")
    ] = False,
    accept: arguments.Accept = None,
    redact: Redact = False,
    redact_map: RedactMap = None,
    since: arguments.Since = None,
    until: arguments.Until = None,
    timezone: arguments.Timezones = None,
    clock_offset: arguments.ClockOffsets = None,
    year: arguments.Year = None,
    rules: arguments.RuleFolders = None,
    jobs: arguments.Jobs = None,
    show: arguments.Open = False,
    now: arguments.Now = None,
    quiet: arguments.Quiet = False,
    verbose: Annotated[
        bool, arguments.verbose_option("Also show the details and the evidence of each finding.")
    ] = False,
) -> None:
    """Compare two bundles of one cluster: what is resolved, new or worse.

    Each input can be a bundle or a JSON report. To write an output to standard output, use '-' as its file name.
    """
    from pveforensics.compare.summary import regressions
    from pveforensics.model import Options
    from pveforensics.sources.workers import default_workers

    inputs = [old, new]
    arguments.check_inputs(context, inputs)
    if inputs == ["-", "-"]:
        raise UsageError("Only one input can be read from standard input ('-').")
    output, markdown = reports.sort_by_name(output, markdown)
    reports.reject_json_name(output)
    is_redacted = is_redaction_requested(redact_map, redact=redact)
    page = reports.choose_page(output, new, "compare", show=show, is_redacted=is_redacted)
    protected = [*inputs, *filter(None, [accept])]
    redaction = Redaction(inputs, redact_map, page.path or json or markdown, redact=redact, verbose=verbose)
    check_outputs([output, json, markdown, redaction.map_path], protected, default=page.default)
    options = Options(
        since, until, year=year, rules=tuple(rules or ()), now=now, jobs=jobs or default_workers(), accept=accept
    )
    options = arguments.add_clock_options(options, timezone, clock_offset, redaction)
    _warn_about_json_reports(inputs, options)
    comparison = _compare_inputs(inputs, options, redaction, anyway=anyway, quiet=quiet)
    with redaction.writing() as files:
        _write_files(files, comparison, page=page, json=json, markdown=markdown)
    if not quiet:
        _print_summary(
            comparison, page.path, redaction, is_stdout_taken=STDOUT in (output, json, markdown), verbose=verbose
        )
        redaction.announce_map()
        notices.announce_moved_files(files.moved_aside)
    page.open_if_requested()
    if accepting.report_reached_level(regressions(comparison.rows), fail_on, quiet=quiet):
        raise typer.Exit(outputs.EXIT_FOUND)
    raise typer.Exit(0 if comparison.old.complete and comparison.new.complete else outputs.EXIT_PARTIAL)


def _warn_about_json_reports(inputs: list[str], options: "Options") -> None:
    """Warn if a time option cannot apply to an input, because a JSON report has already been analyzed."""
    from pveforensics.case.recognize import is_json_report

    has_time_option = any((options.since, options.until, options.year, options.timezone, options.manual_clocks()))
    for label, path in zip(("OLD", "NEW"), inputs, strict=True):
        if has_time_option and is_json_report(Path(path)):
            notices.warn(f"The time options do not apply to {label}, because it is a JSON report and not a bundle.")


def _compare_inputs(
    inputs: list[str], options: "Options", redaction: Redaction, *, anyway: bool, quiet: bool
) -> "Comparison":
    from pveforensics.compare.document import make_comparison
    from pveforensics.rulepack import load_pack

    pack = load_pack(options.rules, examples=False)
    notices.warn_about_pack(pack)
    if redaction.redactor:
        from pveforensics.cli.compare_redaction import read_redacted_pair

        compared = read_redacted_pair(inputs, pack, options, redaction, quiet=quiet)
    else:
        compared = _read_pair(inputs, pack, options, quiet=quiet)
    return make_comparison(*compared, anyway=anyway, now=options.now)


def _read_pair(inputs: list[str], pack: "RulePack", options: "Options", *, quiet: bool) -> list["ComparedReport"]:
    from pveforensics.case.recognize import is_json_report
    from pveforensics.compare.reports import ComparedReport
    from pveforensics.pipeline import load_or_analyze

    compared = []
    for path, name in zip(inputs, _short_names(inputs), strict=True):
        with show_progress(quiet=quiet, shows_paths=True) as progress:
            document = load_or_analyze(path, pack, options, progress.show_path, progress.show_bytes)
        can_be_reread = Path(path).is_dir() or (Path(path).is_file() and not is_json_report(Path(path)))
        compared.append(ComparedReport(document, name, bundle=path if can_be_reread else ""))
    return compared


def _short_names(inputs: list[str]) -> list[str]:
    """Return the file names of the inputs, with their directory's name if they are equal. A full path is private."""
    paths = [Path(path).absolute() for path in inputs]
    if paths[0].name != paths[1].name:
        return [path.name for path in paths]
    return [f"{path.parent.name}/{path.name}" for path in paths]


def _write_files(
    files: OutputSet, comparison: "Comparison", *, page: reports.OptionalPage, json: str | None, markdown: str | None
) -> None:
    """Write the outputs that were asked for. Each renderer is imported only if it is needed."""
    if json:
        from pveforensics.case.document import document_json

        files.write(json, document_json(comparison))
    if page.path:
        from pveforensics.report.compare.html import compare_html

        files.write(page.path, compare_html(comparison), is_default=bool(page.default))
    if markdown:
        from pveforensics.report.compare.markdown import compare_markdown

        files.write(markdown, compare_markdown(comparison))


def _print_summary(
    comparison: "Comparison", page: str | None, redaction: Redaction, *, is_stdout_taken: bool, verbose: bool
) -> None:
    from pveforensics.report.compare.terminal import compare_terminal

    if is_stdout_taken:
        if comparison.swapped:
            notices.warn(f"The inputs were swapped, because {comparison.old.name} is the earlier one.")
        return
    width = shutil.get_terminal_size().columns
    summary = compare_terminal(comparison, width, verbose=verbose, colour=outputs.wants_colour())
    outputs.print_text(redaction.checked(summary))
    if page:
        outputs.print_file_name("report", page)
