"""The command line interface. Only the modules of this package print messages and choose exit codes."""

# The command modules avoid `from __future__ import annotations`, with which typer would evaluate each option four times
# at every start.

import re
import shlex
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Annotated, Any

import typer

from pveforensics.bundle.names import is_archive_name
from pveforensics.cli import notices, outputs
from pveforensics.cli.analyze import analyze, demo
from pveforensics.cli.bundle import collect, inventory
from pveforensics.cli.compare import compare
from pveforensics.cli.explain import explain
from pveforensics.cli.fleet import fleet
from pveforensics.cli.guide import COMPLETES, add_commands, answer_shell, completion, schema, show_help
from pveforensics.cli.help_sections import CommandsInSections
from pveforensics.cli.redaction import redacting_errors
from pveforensics.cli.render import render
from pveforensics.cli.rules import rules_app
from pveforensics.cli.serve import serve
from pveforensics.cli.timeline import timeline
from pveforensics.cli.whatif import whatif
from pveforensics.common.interrupts import EXIT_INTERRUPTED
from pveforensics.errors import InputError, PveForensicsError, is_out_of_memory, place_of_error
from pveforensics.version import __version__

EXIT_USAGE, EXIT_NOTHING = 2, 3

_EPILOG = """\b
Examples:
  pveforensics analyze --ssh root@pve1 --open
  pveforensics analyze bundle.tgz --open
  pveforensics demo
"""

app = typer.Typer(
    cls=CommandsInSections,
    help="Analyze the logs of a Proxmox VE node or cluster and write a report for the incident ticket, "
    "with the impact, root cause, timeline and recommended actions.",
    rich_markup_mode=None,
    pretty_exceptions_enable=False,
    no_args_is_help=True,
    epilog=_EPILOG,
    add_completion=False,
    context_settings={"help_option_names": ["-h", "--help"]},
)
app.add_typer(rules_app, name="rules", short_help="List, show, check, test and create rules.")


def _version(wanted: bool) -> None:
    if wanted:
        version()
        raise typer.Exit


@app.callback()
def _root(
    _show_version: Annotated[
        bool,
        typer.Option(
            "--version", callback=_version, is_eager=True, help="Print the version and the rule pack hash, then exit."
        ),
    ] = False,
    # -V is a separate option because it was released as one.
    _briefly: Annotated[
        bool, typer.Option("-V", callback=_version, is_eager=True, help="Short form of --version.")
    ] = False,
) -> None:
    """Declare the --version options. The help text is that of the application."""


def version() -> None:
    """Print the version and the rule pack hash."""
    from pveforensics.resources import hash_rule_files, rules_folder

    typer.echo(f"pveforensics {__version__} (rules {hash_rule_files([rules_folder()])[:16]})")


add_commands(
    app,
    {
        "analyze": analyze,
        "demo": demo,
        "whatif": whatif,
        "fleet": fleet,
        "compare": compare,
        "explain": explain,
        "collect": collect,
        "inventory": inventory,
        "timeline": timeline,
        "render": render,
        "schema": schema,
        "serve": serve,
        "completion": completion,
        "version": version,
        "help": show_help,
    },
)


def main() -> None:
    """Run the command line. An error gives one line on standard error and an exit code, but never a traceback."""
    answer_shell()
    notices.print_warnings_in_one_line()
    sys.exit(_guarded(lambda: app(standalone_mode=False, complete_var=COMPLETES)))


def _guarded(run: Callable[[], Any]) -> int:
    """Run a command and return its exit code, after printing any error as one line."""
    try:
        with redacting_errors():
            code = run()
    except SystemExit as leaving:
        # Typer exits with 1 after a broken pipe, which a script would take for a finding.
        code = EXIT_INTERRUPTED if isinstance(leaving.__context__, BrokenPipeError) else leaving.code
        return code if isinstance(code, int) else 0
    except typer.TyperException as error:
        return _wrong_call(error)
    except PveForensicsError as error:
        return _print_error(str(error), EXIT_NOTHING if isinstance(error, InputError) else EXIT_USAGE)
    except (KeyboardInterrupt, typer.Abort):
        return _print_error("interrupted", EXIT_INTERRUPTED)
    except BrokenPipeError:
        outputs.drop_stdout()
        return EXIT_INTERRUPTED
    except OSError as error:
        outputs.drop_stdout()  # Otherwise Python tries to write the rest at its exit, and exits with 120.
        return _print_error(
            f"{error.filename or 'standard output or a temporary file'}: {error.strerror or error}", EXIT_USAGE
        )
    except Exception as error:  # noqa: BLE001 - An internal error is reported in one line, with its location.
        return _print_error(_describe_unexpected(error), EXIT_USAGE)
    if code == EXIT_INTERRUPTED:  # Typer returns this code after Ctrl-C.
        return _print_error("interrupted", EXIT_INTERRUPTED)
    return code if isinstance(code, int) else 0


def _describe_unexpected(error: Exception) -> str:
    if is_out_of_memory(error):
        return "There is not enough memory. Raise the memory limit, or use fewer jobs."
    return (
        f"Internal error in {place_of_error(error)} ({type(error).__name__}: {error}). "
        "Please report this bug and include this message."
    )


def _wrong_call(error: typer.TyperException) -> int:
    """Print a usage error in one line, or the help if no command was given, and return the exit code."""
    if type(error).__name__ == "NoArgsIsHelpError":
        typer.echo(error.format_message(), err=True)
        return EXIT_USAGE
    context = getattr(error, "ctx", None)
    forgotten = re.fullmatch(r"No such command '(.+?)'.*", error.format_message(), re.DOTALL)
    if forgotten and (Path(forgotten[1]).exists() or is_archive_name(forgotten[1])):
        return _print_error(
            f"{forgotten[1]} is not a command. To analyze it, run: pveforensics analyze {shlex.quote(forgotten[1])}",
            EXIT_USAGE,
        )
    command = context.command_path if context else "pveforensics"
    message = error.format_message().rstrip(".")
    problem = message if message.endswith(("?", "?)")) else f"{message}."
    return _print_error(f"{problem} Run `{command} --help` for usage information.", EXIT_USAGE)


def _print_error(text: str, code: int) -> int:
    outputs.print_notices([f"pveforensics: {' '.join(text.split())}"])
    return code
