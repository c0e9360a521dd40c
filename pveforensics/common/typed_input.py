"""Leaves out what people have typed: the arguments of sudo and cron commands, and the names of failed logins.

No pattern can tell a password from another argument, so only what typed_input.toml lists as harmless is shown.
Outputs get this through `masking.mask_secrets`.
"""

import re
from collections.abc import Mapping

from pveforensics.common.command_lines import shorten_command
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import MASK
from pveforensics.resources import read_table

_TABLE = read_table(__file__, "typed_input.toml")
TYPED_INPUT_HINTS: tuple[str, ...] = tuple(_TABLE["hints"])
_COMMANDS = tuple(LazyPattern(expression, re.MULTILINE) for expression in _TABLE["commands"])
_OMITTED = tuple(LazyPattern(expression, re.MULTILINE) for expression in _TABLE["omitted"])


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


def _omit_value(found: re.Match[str]) -> str:
    is_public = found["value"].strip('"] ') in _TABLE["public_logins"]
    return found[0] if is_public else _with_value(found, MASK)


def _with_value(found: re.Match[str], value: str) -> str:
    start, end = found.span("value")
    return found.string[found.start() : start] + value + found.string[end : found.end()]
