"""Decides how much of a line from the bundle an output may show.

Only programs that log fixed messages are shown whole. The other standard programs, and lines without a program, lose
the arguments of commands and the values of environment variables. Any other program also loses the values of its keys
and each term that is no ordinary word. The words around these stay, because they explain a failure.

This is for quoted text only. It would also shorten the commands that a report recommends.
"""

import enum
import functools
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.common.command_lines import is_composed_command, shorten_command
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import MASK, WITHHELD
from pveforensics.common.masking import UNIT, mask_lines, mask_notification_urls, mask_secrets
from pveforensics.common.setting_values import holds_user_text, shown_value
from pveforensics.common.typed_input import omit_typed_input
from pveforensics.resources import read_table

_TABLE = read_table(__file__, "raw_lines.toml")
MAY_HOLD_COMMAND: str = _TABLE["hint"]
"""Without a match, nothing is withheld from a message of a standard program."""

CONTINUATION = " " * 20
"""journalctl indents the further lines of a message by the width of its header, which is more than this."""

_HINT = LazyPattern(MAY_HOLD_COMMAND)
_HEADER = LazyPattern(_TABLE["header"])
_FIXED_PROGRAM = LazyPattern(_TABLE["programs"]["fixed"])
_STANDARD_PROGRAM = LazyPattern(_TABLE["programs"]["standard"])
_BEFORE_ARGUMENTS = rf"(?!{_TABLE['outcome']})(?=\ (?!{_TABLE['prose']})\S)"
_COMMAND = LazyPattern(rf"(?:{_TABLE['commands']['standard']}){_BEFORE_ARGUMENTS}", re.VERBOSE)
_POSSIBLE_COMMAND = LazyPattern(rf"(?:{'|'.join(_TABLE['commands'].values())}){_BEFORE_ARGUMENTS}", re.VERBOSE)
_OUTCOME = LazyPattern(_TABLE["outcome"], re.VERBOSE)
_PROGRAM_AT_END = LazyPattern(r"(?<![\w./+-])[\w./+-]+(?=['\",]*$)")
_VALUE = r"""(?P<value>"[^"]*"?|'[^']*'?|\S*[^\s'",;)])"""
_VARIABLE = LazyPattern(rf"\b(?P<key>[A-Z][A-Z0-9_]+|Environment)={_VALUE}")
_SHOWN_KEYS = frozenset(_TABLE["shown_keys"].split())
_ASSIGNMENT = LazyPattern(rf"\b(?!(?:{'|'.join(sorted(_SHOWN_KEYS))})=)(?P<key>\w+)={_VALUE}")
_SETTING = LazyPattern(r"(?P<head>\s*(?P<key>[a-z][\w.-]*)(?::\s*| = | ))(?P<value>\S.*)")
_GUEST_DISK = LazyPattern(r"(?:ide|sata|scsi|virtio)\d+: \S+$")
_TERM = LazyPattern(r"""\[withheld\]|[^\s=:,;()\[\]<>"']+""")
_WORD = LazyPattern(r"[^\W_]+")
_PLAIN_WORD = LazyPattern(_TABLE["plain_word"])
_SYMBOL_IN_WORD = LazyPattern(r"\w(?:[!$%^&*?~]|#(?!01\d))+\w")
_REPEATED_MARKS = LazyPattern(r"\[withheld\](?:\W{1,8}?\[withheld\])+")


class ProgramTrust(enum.Enum):
    """What is known about the messages of a program. raw_lines.toml lists the programs."""

    FIXED = enum.auto()
    STANDARD = enum.auto()
    UNKNOWN = enum.auto()


@functools.lru_cache(maxsize=2**10)
def trust_in(program: str) -> ProgramTrust:
    """Return what is known about a program. Lines without one are task logs, settings or command output."""
    name = program.lower().rpartition("/")[2] if program.startswith("/") else program.lower()
    if _FIXED_PROGRAM.fullmatch(name):
        return ProgramTrust.FIXED
    return ProgramTrust.STANDARD if not name or _STANDARD_PROGRAM.fullmatch(name) else ProgramTrust.UNKNOWN


def services_in(lines: Iterable[str]) -> Iterator[str]:
    """Yield the programs that wrote these log lines, and the systemd units that the lines name."""
    for line in lines:
        yield from UNIT.findall(line)
        if header := _HEADER.match(line):
            yield from filter(None, header.groups())


def shown_line(line: str) -> str:
    """Return a line of a log or of another file as any output may show it."""
    return _withhold_from_line(mask_secrets(line))


def shown_with_context(before: Sequence[str], line: str, after: Sequence[str]) -> tuple[str, ...]:
    """Return a cited line between its neighbors, as any output may show them. A secret can span these lines."""
    single = [_withhold_from_line(text) for text in mask_lines([*before, line, *after])]
    # The first neighbor may continue a message whose beginning is unknown.
    is_open = single[0].startswith(CONTINUATION) and _HEADER.match(line) is not None
    shown = list(withhold_continuations(single, is_open=is_open))
    shown[len(before)] = single[len(before)]
    return tuple(shown)


def withhold_continuations(shown: Iterable[str], *, is_open: bool = False) -> Iterator[str]:
    """Yield consecutive lines without the further lines of a text that was withheld, such as the notes of a guest."""
    for line in shown:
        if is_open and line.startswith(CONTINUATION):
            yield CONTINUATION + WITHHELD
        else:
            is_open = line.rstrip().endswith(WITHHELD)
            yield line


def shown_part(part: str, line: str) -> str:
    """Return a part of a line without the user text that is withheld from the line.

    Sentences are written from such parts, and nothing marks user text there. Secrets are masked later, with the report.
    """
    shown = _without_user_text(line)
    if shown == line or part in shown:
        return part
    before, is_in_line, after = line.partition(part)
    has_same_ends = shown.startswith(before) and shown[len(before) :].endswith(after)
    if is_in_line and has_same_ends:
        return shown[len(before) : len(shown) - len(after)]
    terms = set(_TERM.findall(shown))
    marked = _TERM.sub(lambda term: term[0] if term[0] in terms else WITHHELD, part)
    return _REPEATED_MARKS.sub(WITHHELD, marked)


def shown_fields(fields: Mapping[str, str], line: str) -> Mapping[str, str]:
    """Return the fields of an event without user text. Any other single word is a name that the signature expected."""
    # A user name is typed text only after a failed login. The owner of a task and the caller of sudo have logged in.
    is_caller_of_sudo = " ; COMMAND=" in line and f" {fields.get('user')} : " in line
    typed = "" if "starttime" in fields or is_caller_of_sudo else "user"
    texts = {
        name: shown_part(value, line)
        for name, value in fields.items()
        if " " in value or "://" in value or name == typed
    }
    return {**fields, **texts} if texts else fields


@functools.lru_cache(maxsize=2**8)  # Logs repeat a few messages.
def withhold_from_message(program: str, message: str) -> str:
    """Return a message, whose secrets are already masked, without the user text that its program can add to it."""
    trust = trust_in(program)
    if trust is ProgramTrust.UNKNOWN:
        message = _ASSIGNMENT.sub(_withhold_value, _withhold_arguments(message, trust))
        return _TERM.sub(lambda term: term[0] if _is_plain_term(term[0]) else WITHHELD, message)
    if trust is ProgramTrust.FIXED or not _HINT.search(message):
        return message
    message = _withhold_arguments(message, trust)
    # In other lines without a program, such an assignment is a setting or a column of command output.
    is_logged = bool(program) or message.startswith(("INFO: ", "+", "Environment="))
    return _VARIABLE.sub(_withhold_value, message) if is_logged else message


@functools.lru_cache(maxsize=2**6)  # The parts of one line are asked for in a row.
def _without_user_text(line: str) -> str:
    return _withhold_from_line(omit_typed_input(mask_notification_urls(line)))


@functools.lru_cache(maxsize=2**8)  # Neighboring lines are the context of each other.
def _withhold_from_line(line: str) -> str:
    may_have_header = ": " in line or line.startswith("<")
    if may_have_header and (header := _HEADER.match(line)):
        return header[0] + withhold_from_message(header[header.lastindex or 0], line[header.end() :])
    setting = _SETTING.fullmatch(line)
    if setting and (holds_user_text(setting["key"]) or _GUEST_DISK.match(line)):
        return setting["head"] + shown_value(setting["key"], setting["value"])
    return withhold_from_message("", line)


def _withhold_arguments(message: str, trust: ProgramTrust) -> str:
    """Return a message with each command in it shortened."""
    pattern = _POSSIBLE_COMMAND if trust is ProgramTrust.UNKNOWN else _COMMAND
    parts = []
    position = 0
    while found := pattern.search(message, position):
        start = (_PROGRAM_AT_END.search(message, found.start(), found.end()) or found).start()
        end = _end_of_command(message, start)
        command = message[start:end]
        is_harmless = trust is ProgramTrust.STANDARD and is_composed_command(command)
        parts += [message[position:start], command if is_harmless else shorten_command(command)]
        position = end
    return "".join(parts) + message[position:]


def _end_of_command(message: str, start: int) -> int:
    """Return where a command ends: at its closing quote, before the words about its outcome, or with the message."""
    outcome = _OUTCOME.search(message, start)
    end = outcome.start() if outcome else len(message)
    opening = message[start - 1 : start]
    if opening in ("'", '"', "`") and message.count(opening, start, end) % 2:
        last_quote = message.rindex(opening, start, end)
        opens_argument = message[last_quote - 1] == " " and message[last_quote + 1 : end].strip()
        if not opens_argument:  # Otherwise, the line was cut within that argument.
            return last_quote
    return start + max(len(message[start:end].rstrip(" .)'\"")), 1)


def _withhold_value(found: re.Match[str]) -> str:
    key = found["key"]
    if key in _SHOWN_KEYS or found["value"].strip("'\"") == MASK:
        return found[0]
    # The name of an environment variable says nothing about its value, even if a setting has the same name.
    return f"{key}={shown_value('' if key.isupper() else key, found['value'])}"


def _is_plain_term(term: str) -> bool:
    return all(map(_PLAIN_WORD.fullmatch, _WORD.findall(term))) and not _SYMBOL_IN_WORD.search(term)
