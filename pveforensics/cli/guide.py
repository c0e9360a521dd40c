"""The commands that describe the program (`help`, `completion` and `schema`), and the registration of all commands."""

import json
import os
from collections.abc import Callable
from typing import Annotated

import typer

from pveforensics.cli import outputs
from pveforensics.cli.help_sections import OptionsInSections, PlainCommand
from pveforensics.errors import UsageError

COMPLETES = "_PVEFORENSICS_COMPLETE"
"""The completion script sets this environment variable when it requests completions."""
_SHELLS = ("bash", "zsh", "fish")
_WITH_MANY_OPTIONS = ("analyze", "render")


def add_commands(app: typer.Typer, commands: dict[str, Callable[..., None]]) -> None:
    """Register commands. An explicit summary is wrapped, whereas typer truncates its own."""
    for name, command in commands.items():
        summary = (command.__doc__ or "").partition("\n")[0]
        kind = OptionsInSections if name in _WITH_MANY_OPTIONS else PlainCommand
        app.command(name, short_help=summary, cls=kind)(command)


def show_help(
    context: typer.Context,
    command: Annotated[
        list[str] | None,
        typer.Argument(metavar="COMMAND", help="The name of a command, for example analyze.", show_default=False),
    ] = None,
) -> None:
    """Show the help for the program or for one command."""
    root = context.find_root()
    shown, parent = root.command, root
    for name in command or ():
        found = getattr(shown, "commands", {}).get(name)
        if found is None:
            raise UsageError(f"No such command {name!r}. Run `pveforensics --help` to list the commands.")
        shown, parent = found, typer.Context(found, info_name=name, parent=parent)
    typer.echo(shown.get_help(parent))


def completion(
    shell: Annotated[
        str, typer.Argument(metavar="SHELL", help="The shell: bash (default), zsh or fish.", show_default=False)
    ] = "bash",
) -> None:
    """Print the shell completion script.

    To enable tab completion in bash, run: eval "$(pveforensics completion bash)"
    """
    from typer.completion import get_completion_script  # type: ignore[attr-defined]

    if shell not in _SHELLS:
        raise UsageError(f"The shell {shell} is not supported. Use one of {', '.join(_SHELLS)}.")
    typer.echo(get_completion_script(prog_name="pveforensics", complete_var=COMPLETES, shell=shell))


def answer_shell() -> None:
    """Initialize tab completion if a shell requests it. Other runs skip this to start faster."""
    if COMPLETES in os.environ:
        from typer.completion import completion_init  # type: ignore[attr-defined]

        completion_init()


def schema() -> None:
    """Print the JSON Schema of the JSON report.

    It follows draft 2020-12. The reports of all releases are valid under it.
    """
    from pveforensics.case.json_schema import make_json_schema

    outputs.print_text(json.dumps(make_json_schema(), indent=2))
