"""The `whatif` command."""

import shutil
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from pveforensics.cli import arguments, notices, outputs, reports
from pveforensics.cli.redaction import Redact, Redaction, RedactMap, is_redaction_requested
from pveforensics.report.output_files import STDOUT, OutputSet, check_outputs

if TYPE_CHECKING:
    from pveforensics.whatif.schema import WhatIfDocument

_DEFAULT_MAP_STEM = "redacted-whatif.html"
"""Without -o, the redaction map is named as if this page were written."""


def whatif(
    bundles: arguments.Bundles,
    fail: Annotated[
        list[str] | None,
        typer.Option(
            "--fail",
            metavar="WHAT",
            help="Simulate only this failure: node:NODE, cut:NODE, reboot:NODE, shutdown:NODE, link:NUMBER, "
            "link:NUMBER@NODE, qdevice or storage:NAME. Repeat the option to combine failures into one scenario.",
        ),
    ] = None,
    output: arguments.Page = None,
    json: arguments.Json = None,
    markdown: Annotated[
        str | None, arguments.output_option("--markdown", text="Write the result as Markdown to FILE.")
    ] = None,
    fail_on: Annotated[str | None, arguments.fail_on_option("a scenario")] = None,
    accept: arguments.Accept = None,
    redact: Redact = False,
    redact_map: RedactMap = None,
    timezone: arguments.Timezones = None,
    clock_offset: arguments.ClockOffsets = None,
    year: arguments.Year = None,
    jobs: arguments.Jobs = None,
    show: arguments.Open = False,
    now: arguments.Now = None,
    quiet: arguments.Quiet = False,
    verbose: Annotated[
        bool,
        arguments.verbose_option(
            "Also show the failures that are tolerated, and print skipped files and notes to standard error."
        ),
    ] = False,
) -> None:
    """Predict what happens if a node, link, QDevice or storage fails.

    Without --fail, every single failure is simulated. The bundle needs the cluster configuration, but no logs.
    To write an output to standard output, use '-' as its file name.
    """
    from pveforensics.model import Options
    from pveforensics.pipeline import predict_failures
    from pveforensics.rulepack import load_pack
    from pveforensics.sources.workers import default_workers

    output, markdown = reports.sort_by_name(output, markdown)
    reports.reject_json_name(output)
    is_redacted = is_redaction_requested(redact_map, redact=redact)
    page = reports.choose_page(output, bundles[0], "whatif", show=show, is_redacted=is_redacted)
    redaction = Redaction(bundles, redact_map, output or _DEFAULT_MAP_STEM, redact=redact, verbose=verbose)
    redaction.hide_in_messages(_nodes_in(fail or ()))
    inputs = [*bundles, *filter(None, [accept])]
    check_outputs([output, json, markdown, redaction.map_path], inputs, default=page.default)
    options = Options(year=year, now=now, jobs=jobs or default_workers(), accept=accept)
    options = arguments.add_clock_options(options, timezone, clock_offset, redaction)
    pack = load_pack((), examples=False)
    with redaction.reading(quiet=quiet) as hooks:
        document = predict_failures(bundles, pack, fail or (), options, **hooks)
    with redaction.writing() as files:
        _write_files(files, document, page=page, json=json, markdown=markdown)
    if not quiet and STDOUT not in (output, json, markdown):
        _print_summary(document, page.path, redaction, verbose=verbose)
    elif not quiet:
        redaction.announce_map()
    if not quiet:
        notices.announce_moved_files(files.moved_aside)
    page.open_if_requested()
    if verbose:
        outputs.print_skipped(document.not_read, (), document.notes)
    if fail_on:
        _check_level(document, fail_on, quiet=quiet)
    raise typer.Exit(0 if document.complete else outputs.EXIT_PARTIAL)


def _check_level(document: "WhatIfDocument", level: str, *, quiet: bool) -> None:
    """Exit with code 1, and name the reason, if a scenario that counts has this severity or a higher one."""
    from pveforensics.report.whatif.terminal import describe_reached_level

    counted = (scenario for scenario in document.scenarios if scenario.counts)
    reached = [scenario for scenario in counted if arguments.reaches_level(scenario.criticality, level)]
    if not reached:
        return
    if not quiet:
        outputs.print_notices(describe_reached_level(reached, level, max(40, shutil.get_terminal_size().columns)))
    raise typer.Exit(outputs.EXIT_FOUND)


def _nodes_in(failures: Sequence[str]) -> list[str]:
    """Return the names in the values of --fail, which an error message may repeat."""
    names = (each.replace("@", ":").rpartition(":")[2] for each in failures)
    return [name for name in names if name and not name.isdecimal() and name != "qdevice"]


def _write_files(
    files: OutputSet, document: "WhatIfDocument", *, page: reports.OptionalPage, json: str | None, markdown: str | None
) -> None:
    """Write the outputs that were asked for. Each renderer is imported only if it is needed."""
    if json:
        from pveforensics.case.document import document_json

        files.write(json, document_json(document))
    if page.path:
        from pveforensics.report.whatif.html import whatif_html

        files.write(page.path, whatif_html(document), is_default=bool(page.default))
    if markdown:
        from pveforensics.report.whatif.markdown import whatif_markdown

        files.write(markdown, whatif_markdown(document))


def _print_summary(document: "WhatIfDocument", page: str | None, redaction: Redaction, *, verbose: bool) -> None:
    from pveforensics.report.whatif.terminal import whatif_terminal

    width = shutil.get_terminal_size().columns
    text = whatif_terminal(document, width, verbose=verbose, colour=outputs.wants_colour())
    outputs.print_text(redaction.checked(text))
    reports.print_file_names(page, redaction)
