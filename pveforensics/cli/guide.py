"""The command line's own guide: `help COMMAND`, and the script that completes words on Tab."""

import os
from typing import Annotated

import typer

from pveforensics.errors import UsageError

COMPLETES = "_PVEFORENSICS_COMPLETE"
"""The variable in which the script asks the program for words."""
_SHELLS = ("bash", "zsh", "fish")


def show_help(
    context: typer.Context,
    command: Annotated[
        list[str] | None, typer.Argument(metavar="[COMMAND]", help="Such as analyze.", show_default=False)
    ] = None,
) -> None:
    """Show what the program, or one command, can do."""
    root = context.find_root()
    shown, parent = root.command, root
    for name in command or ():
        found = getattr(shown, "commands", {}).get(name)
        if found is None:
            raise UsageError(f"no such command {name!r}; see: pveforensics --help")
        shown, parent = found, typer.Context(found, info_name=name, parent=parent)
    typer.echo(shown.get_help(parent))


def completion(
    shell: Annotated[str, typer.Argument(metavar="SHELL", help=", ".join(_SHELLS), show_default=False)] = "bash",
) -> None:
    """Print the script that completes words on Tab: eval "$(pveforensics completion bash)"."""
    from typer.completion import get_completion_script  # type: ignore[attr-defined]

    if shell not in _SHELLS:
        raise UsageError(f"completion {shell}: expected one of {', '.join(_SHELLS)}")
    typer.echo(get_completion_script(prog_name="pveforensics", complete_var=COMPLETES, shell=shell))


def answer_shell() -> None:
    """Make ready to answer where a shell asks for words; any other start saves the time."""
    if COMPLETES in os.environ:
        from typer.completion import completion_init  # type: ignore[attr-defined]

        completion_init()
