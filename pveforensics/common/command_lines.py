"""Shortens a command line to its program and the arguments that command_lines.toml lists as harmless.

No pattern can tell a password from another argument, so all others are withheld.
"""

import functools
import re
from collections.abc import Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import MASK, WITHHELD
from pveforensics.resources import read_table

_TABLE = read_table(__file__, "command_lines.toml")
_OPERATOR = LazyPattern(r"( (?:&&|\|\|?) |; )")
_ASSIGNMENTS = LazyPattern(r"""(?:(?:\w+=|\*{8}|\[withheld\])(?:"[^"]*"|'[^']*'|\\.|\S)*+ *)+""")
_PROGRAM = LazyPattern(r"[({]? ?(?:[\w./~+-]+|\[)(?![\w./~+=-])")
_PROGRAM_DIRECTORIES = ("/usr/", "/bin/", "/sbin/", "/opt/")


def _with_parts(expression: str) -> str:
    for name, part in _TABLE["parts"].items():
        expression = expression.replace(f"{{{name}}}", part)
    return expression


def _argument_pattern(expression: str) -> LazyPattern:
    return LazyPattern(rf"(?:{_with_parts(expression)})(?!\S)", re.VERBOSE)


_ARGUMENTS = {
    program: _argument_pattern(expression)
    for programs, expression in _TABLE["arguments"].items()
    for program in programs.split()
}
_HOOK_ARGUMENTS = _ARGUMENTS.pop("*")
_FILE_PROGRAMS = frozenset(_TABLE["file_programs"].split())
KNOWN_PROGRAMS = frozenset(_ARGUMENTS)
_FILE = _argument_pattern("{system_file}")
_OPTION_WITH_TEXT = LazyPattern(r"-[A-Za-z]*[eo]|--(?:exp|opt)\w*|-cmd")
_REDIRECTION = LazyPattern(_with_parts(" >>? ?{absolute_path}$"))
_SHELL = LazyPattern(r"""(?P<head>(?:/\S*/)?(?:ba|da|z)?sh -[a-z]{0,3}c (['"]?))(?P<script>.+?)(?P<tail>\2?)""")
"""A line may have been cut before the closing quote."""
_COMPOSED = LazyPattern(_TABLE["composed"])


def is_composed_command(command: str) -> bool:
    """Return whether a command that Proxmox VE ran has only arguments that Proxmox VE chose."""
    return _COMPOSED.match(command) is not None


@functools.lru_cache(maxsize=2**9)  # Scripts and monitoring repeat their commands.
def shorten_command(command: str) -> str:
    """Return the program of a command line with its known arguments, and the known programs that follow it."""
    if shell := _SHELL.fullmatch(command.strip()):
        return shell["head"] + _shorten_script(shell["script"]) + shell["tail"]
    return _shorten_script(command)


def split_commands(command: str) -> list[str]:
    """Return the commands of the script that a command line passes to a shell, or else that line itself."""
    shell = _SHELL.fullmatch(command)
    return split_script(shell["script"]) if shell else [command]


def split_script(script: str) -> list[str]:
    """Return the single commands of a shell script of one line."""
    return _OPERATOR.split(script)[::2]


def _shorten_script(script: str) -> str:
    first, *later = _OPERATOR.split(script.strip())
    shown = [_shorten_single(first, is_first=True)]
    for operator, following in zip(later[::2], later[1::2], strict=True):
        shortened = _shorten_single(following, is_first=False)
        if shortened != WITHHELD or not shown[-1].endswith(WITHHELD):
            shown += [operator, shortened]
    return "".join(shown)


def _shorten_single(command: str, *, is_first: bool) -> str:
    """Return one command as it may be shown, with the file to which it writes its output."""
    redirection = _REDIRECTION.search(command)
    shown = " ".join(_shown_parts(command[: redirection.start()] if redirection else command, is_first=is_first))
    return shown + redirection[0] if redirection and shown != WITHHELD else shown


def _shown_parts(command: str, *, is_first: bool) -> Iterator[str]:
    """Yield the program of one command with its known arguments, and a mark for whatever precedes or follows that."""
    assignments = _ASSIGNMENTS.match(command)
    program = _PROGRAM.match(command, assignments.end() if assignments else 0)
    if program is None:
        yield WITHHELD
        return
    name = program[0].rpartition("/")[2]
    known_arguments = _ARGUMENTS.get(name)
    # An operator can be part of an argument, so a word is certain to be a program only at the start of the line.
    is_certain = is_first and (not assignments or program[0].startswith(_PROGRAM_DIRECTORIES))
    if known_arguments is None and not is_certain:
        yield WITHHELD
        return
    if assignments:
        yield WITHHELD
    arguments = (known_arguments or _HOOK_ARGUMENTS).match(command, program.end())
    end = (arguments or program).end()
    yield command[program.start() : end]
    yield from _shown_rest(name, command[end:].strip())


def _shown_rest(program: str, rest: str) -> Iterator[str]:
    """Yield a mark for the arguments that are not known, and the file that the last one names."""
    others, _, last = rest.rpartition(" ")
    preceding = others.rpartition(" ")[2]
    if program in _FILE_PROGRAMS and _FILE.match(last) and not _OPTION_WITH_TEXT.fullmatch(preceding):
        if others:
            yield WITHHELD
        yield last
    elif rest:
        yield rest if rest in (MASK, "…") else WITHHELD
