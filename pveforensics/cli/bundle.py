"""The `inventory` and `collect` commands."""

from typing import Annotated

import typer

from pveforensics.cli import arguments, outputs
from pveforensics.cli.redaction import Redact, Redaction, RedactMap
from pveforensics.report.output_files import STDOUT, check_outputs, write_file


def inventory(
    bundles: arguments.Bundles,
    json: arguments.Json = None,
    since: arguments.Since = None,
    until: arguments.Until = None,
    timezone: arguments.Timezones = None,
    clock_offset: arguments.ClockOffsets = None,
    year: arguments.Year = None,
    rules: arguments.RuleFolders = None,
    redact: Redact = False,
    redact_map: RedactMap = None,
    jobs: arguments.Jobs = None,
    now: arguments.Now = None,
    quiet: arguments.Quiet = False,
    verbose: Annotated[
        bool, arguments.verbose_option("List every file that was read or skipped on standard error.")
    ] = False,
) -> None:
    """Show what a bundle contains and what is missing.

    The inventory lists the nodes, file types, time ranges, gaps in the logs and skipped files.
    It also shows the commands that collect the missing evidence.
    """
    from pveforensics.case import document
    from pveforensics.inventory.stock import inventory_document
    from pveforensics.model import Options
    from pveforensics.report.inventory import inventory_text
    from pveforensics.rulepack import load_pack
    from pveforensics.sources.workers import default_workers
    from pveforensics.stages.inventory import make_inventory_of as run

    redaction = Redaction(bundles, redact_map, json, redact=redact, verbose=verbose)
    check_outputs([json, redaction.map_path], bundles)
    options = Options(since, until, year=year, rules=tuple(rules or ()), now=now, jobs=jobs or default_workers())
    options = arguments.add_clock_options(options, timezone, clock_offset, redaction)
    pack = load_pack(options.rules, examples=False)
    with redaction.reading(quiet=quiet) as hooks:
        found = run(bundles, pack, options, **hooks)
    text = redaction.checked(inventory_text(found, colour=outputs.wants_colour()))
    with redaction.writing() as files:
        if json:
            files.write(json, document.document_json(inventory_document(found)))
    if not quiet and json != STDOUT:
        outputs.print_text(text)
    if not quiet:
        redaction.announce_map()
    if verbose:
        outputs.print_notices(
            f"read: {source.path}: {source.kind} from {source.node}, {source.lines} lines" for source in found.sources
        )
        outputs.print_skipped(found.not_read, found.sources)
    raise typer.Exit(0 if found.complete else outputs.EXIT_PARTIAL)


def collect(
    output: Annotated[
        str | None,
        typer.Option(
            "-o",
            "--output",
            metavar="FILE",
            help="Write the script to FILE instead of standard output.",
            show_default=False,
        ),
    ] = None,
) -> None:
    """Print a shell script that collects a node or a whole cluster.

    To collect and analyze in one step, run `pveforensics analyze --ssh root@NODE` instead.
    Without ssh access, copy the script to a node with Proxmox VE 6 to 9, and run it as root.
    It runs only queries and needs no additional packages.
    Recognized secrets and notes are masked, in logs too.
    With --cluster, the script collects all nodes over the cluster's own ssh, even without quorum.
    Run `sh collect.sh --help` for its other options.

    \b
    Examples:
      pveforensics collect -o collect.sh
      sh collect.sh --cluster    # On the node.
    """  # noqa: D301 - the backspace character keeps typer from wrapping the example
    from pveforensics.collector.script import collect_script

    if output is None or output == "-":
        outputs.print_text(collect_script().decode().rstrip("\n"))
        return
    write_file(output, collect_script())
