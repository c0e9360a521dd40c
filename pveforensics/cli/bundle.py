"""The commands that look at bundles and judge nothing: the merged timeline, what a bundle holds, and the script that collects one."""

import os
from collections.abc import Iterable
from contextlib import ExitStack
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from pveforensics.cli import arguments, outputs

if TYPE_CHECKING:
    from pveforensics.rulepack import RulePack


def inventory(
    bundles: arguments.Bundles,
    json: Annotated[str | None, typer.Option("--json", metavar="FILE", help="The inventory as a document.")] = None,
    timezone: arguments.Timezone = None,
    year: arguments.Year = None,
    rules: arguments.RuleFolders = None,
    now: arguments.Now = None,
    quiet: arguments.Quiet = False,
    verbose: Annotated[
        bool, typer.Option("-v", "--verbose", help="Name every file that was read or not read, on stderr.")
    ] = False,
) -> None:
    """Say what a bundle holds: nodes, kinds, spans, gaps, what was not read and why, what to collect next time."""
    from pveforensics.case import document
    from pveforensics.inventory.stock import inventory_document
    from pveforensics.model import Options
    from pveforensics.pipeline import make_inventory_of as run
    from pveforensics.report.inventory import inventory_text
    from pveforensics.rulepack import load_pack

    json = outputs.home_of(json)
    outputs.check_outputs([json], bundles)
    options = Options(timezone=timezone, year=year, rules=tuple(rules or ()), now=now)
    pack = load_pack(options.rules, examples=False)
    with outputs.show_progress(quiet=quiet) as progress:
        found = run(bundles, pack, options, progress=progress)
    if json:
        outputs.write(json, document.document_json(inventory_document(found)))
    if not quiet and json != outputs.STDOUT:
        outputs.print_text(inventory_text(found, colour=outputs.wants_colour()))
    if verbose:
        outputs.print_notices(
            f"read: {source.path}: {source.kind} of {source.node}, {source.lines} lines" for source in found.sources
        )
        outputs.print_notices(f"not read: {skipped.path}: {skipped.reason}" for skipped in found.not_read)
    raise typer.Exit(0 if found.complete else outputs.EXIT_PARTIAL)


def collect(
    output: Annotated[
        str | None,
        typer.Option(
            "-o", "--output", metavar="FILE", help="The script as a file; default is to print it.", show_default=False
        ),
    ] = None,
) -> None:
    """Print a read-only shell script that gathers one node's evidence into one archive.

    It runs on Proxmox VE 6 to 9 as root, needs nothing, and leaves secrets out:
    pveforensics collect | ssh root@NODE sh -s -- -o - > NODE.tgz
    """
    from pveforensics.inventory.wanted import collect_script

    if output is None or output == "-":
        outputs.print_text(collect_script().decode().rstrip("\n"))
        return
    outputs.check_outputs([output], [])
    outputs.write(output, collect_script())


def timeline(
    bundles: arguments.Bundles,
    every_line: Annotated[
        bool, typer.Option("--all", help="Every line of every log, not only those that are known events.")
    ] = False,
    output: Annotated[
        str | None,
        typer.Option(
            "-o",
            "--output",
            metavar="FILE",
            help="Write .parquet, .csv or .jsonl (for Timesketch), not text to stdout.",
        ),
    ] = None,
    since: arguments.Since = None,
    until: arguments.Until = None,
    node: Annotated[list[str] | None, typer.Option(metavar="NAME", help="Only of this node (repeatable).")] = None,
    kind: Annotated[
        list[str] | None, typer.Option(metavar="PATTERN", help="Only events of this kind, such as 'ha_*' (repeatable).")
    ] = None,
    grep: Annotated[
        str,
        typer.Option(metavar="REGEX", help="Only where the message matches; (?i) ignores case.", show_default=False),
    ] = "",
    timezone: arguments.Timezone = None,
    year: arguments.Year = None,
    rules: arguments.RuleFolders = None,
    quiet: arguments.Quiet = False,
    verbose: Annotated[bool, typer.Option("-v", "--verbose", help="Say on stderr what was not read.")] = False,
) -> None:
    """Merge what all nodes logged into one timeline on one clock: events, or with --all every line."""
    from pveforensics.model import Options
    from pveforensics.rulepack import load_pack
    from pveforensics.timeline.files import writer_for
    from pveforensics.timeline.selection import TimelineRequest
    from pveforensics.timeline.stream import open_timeline

    output = outputs.home_of(output)
    if output == outputs.STDOUT:
        output = None
    outputs.check_outputs([output], bundles)
    write_rows = writer_for(output) if output is not None else None
    request = TimelineRequest(every_line, since, until, tuple(node or ()), tuple(kind or ()), grep)
    options = Options(timezone=timezone, year=year, rules=tuple(rules or ()))
    pack = load_pack(options.rules, examples=False)
    _tell_unknown_kinds(request.kinds, pack)
    folder = str(Path(os.path.realpath(output)).parent) if output is not None else None
    with ExitStack() as stack:
        with outputs.show_progress(quiet=quiet) as progress:
            stream = stack.enter_context(
                open_timeline(bundles, pack, request, options, folder=folder, progress=progress)
            )
        if write_rows is None or output is None:
            from pveforensics.timeline.files import text_lines

            outputs.print_lines(text_lines(stream.batches, stream.nodes, colour=outputs.wants_colour()))
        else:
            with outputs.open_output(output) as file:
                write_rows(file, stream.schema, stream.batches)
    if verbose:
        outputs.print_notices(f"not read: {skipped.path}: {skipped.reason}" for skipped in stream.intake.not_read)
    raise typer.Exit(0 if stream.complete else outputs.EXIT_PARTIAL)


def _tell_unknown_kinds(patterns: Iterable[str], pack: "RulePack") -> None:
    """Say which patterns no known kind matches: a typing error looks like a quiet cluster."""
    from difflib import get_close_matches
    from fnmatch import fnmatchcase

    kinds = sorted({signature.kind for signature in pack.signatures})
    for pattern in patterns:
        if not any(fnmatchcase(kind, pattern) for kind in kinds):
            near = ", ".join(get_close_matches(pattern, kinds, 4, 0.5)) or "those of `pveforensics rules list`"
            outputs.print_notices([f"pveforensics: --kind {pattern}: no message has this kind; there are: {near}"])
