"""Leaves out what people have typed: the arguments of sudo and cron commands, and the names of failed logins.

No pattern can tell a password from another argument, so only what typed_input.toml lists as harmless is shown.
Outputs get this through `masking.mask_secrets`.
"""

import re
from collections.abc import Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table

MASK = "********"

_TABLE = read_table(__file__, "typed_input.toml")
TYPED_INPUT_HINTS: tuple[str, ...] = tuple(_TABLE["hints"])
_COMMANDS = tuple(LazyPattern(expression, re.MULTILINE) for expression in _TABLE["commands"])
_OMITTED = tuple(LazyPattern(expression, re.MULTILINE) for expression in _TABLE["omitted"])
_OPERATOR = LazyPattern(r"( (?:&&|\|\|?) |; )")
_ASSIGNMENTS = LazyPattern(r"""(?:(?:\w+=|\*{8})(?:"[^"]*"|'[^']*'|\\.|\S)*+ *)+""")
_PROGRAM = LazyPattern(r"[({]? ?(?:[\w./~+-]+|\[)(?![\w./~+=-])")
_PROGRAM_DIRECTORIES = ("/usr/", "/bin/", "/sbin/", "/opt/")


def _argument_pattern(expression: str) -> LazyPattern:
    for name, part in _TABLE["parts"].items():
        expression = expression.replace(f"{{{name}}}", part)
    return LazyPattern(rf"(?:{expression})(?!\S)", re.VERBOSE)


_ARGUMENTS = {
    program: _argument_pattern(expression)
    for programs, expression in _TABLE["arguments"].items()
    for program in programs.split()
}
KNOWN_PROGRAMS = frozenset(_ARGUMENTS)


def may_hold_typed_input(lowercase: str) -> bool:
    """Return whether a lowercase text may have a command or a failed login."""
    return any(map(lowercase.__contains__, TYPED_INPUT_HINTS))


def omit_typed_input(text: str) -> str:
    """Return a log line or its message with a mask in place of typed input. Doing this twice changes nothing more."""
    if not may_hold_typed_input(text.lower()):
        return text
    for pattern in _COMMANDS:
        text = pattern.sub(lambda found: _with_value(found, shorten_command(found["value"])), text)
    for pattern in _OMITTED:
        text = pattern.sub(_omit_value, text)
    return text


def omit_from_fields(fields: Mapping[str, str], line: str) -> Mapping[str, str]:
    """Return the fields of an event without the command arguments or the user that are left out of its line.

    Sentences are written from fields, and nothing marks typed input there.
    """
    if "command" not in fields and "user" not in fields:
        return fields
    shown = omit_typed_input(line)
    if shown == line:
        return fields
    changed = dict(fields)
    if fields.get("command", "") not in shown:
        changed["command"] = shorten_command(fields["command"])
    if fields.get("user", "") not in shown:
        changed["user"] = MASK
    return changed


def shorten_command(command: str) -> str:
    """Return the program of a command line with its known arguments, and the known programs that follow it."""
    first, *later = _OPERATOR.split(command.strip())
    shown = [" ".join(_shown_parts(first, is_first=True))]
    for operator, following in zip(later[::2], later[1::2], strict=True):
        shortened = " ".join(_shown_parts(following, is_first=False))
        if shortened != MASK or not shown[-1].endswith(MASK):
            shown += [operator, shortened]
    return "".join(shown)


def _shown_parts(command: str, *, is_first: bool) -> Iterator[str]:
    """Yield the program of one command with its known arguments, and a mask for whatever precedes or follows that."""
    assignments = _ASSIGNMENTS.match(command)
    program = _PROGRAM.match(command, assignments.end() if assignments else 0)
    if program is None:
        yield MASK
        return
    known_arguments = _ARGUMENTS.get(program[0].rpartition("/")[2])
    # An operator can be part of an argument, so a word is certain to be a program only at the start of the line.
    is_certain = is_first and (not assignments or program[0].startswith(_PROGRAM_DIRECTORIES))
    if known_arguments is None and not is_certain:
        yield MASK
        return
    if assignments:
        yield MASK
    arguments = known_arguments.match(command, program.end()) if known_arguments else None
    end = (arguments or program).end()
    yield command[program.start() : end]
    if command[end:].strip():
        yield MASK


def _omit_value(found: re.Match[str]) -> str:
    is_public = found["value"].strip('"] ') in _TABLE["public_logins"]
    return found[0] if is_public else _with_value(found, MASK)


def _with_value(found: re.Match[str], value: str) -> str:
    start, end = found.span("value")
    return found.string[found.start() : start] + value + found.string[end : found.end()]
