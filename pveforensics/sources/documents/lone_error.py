"""Reads an error message that was copied alone, without a prompt or a timestamp."""

from collections.abc import Iterable

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.reasons import find_reason, is_refusal, is_specific
from pveforensics.sources.documents.dumps.shell_commands import KIND
from pveforensics.sources.readings import Document, UndatedSnapshot

LONGEST_LONE_ERROR = 2048
_MOST_LINES = 12

_PROGRAM = LazyPattern(r"(?P<program>-?[a-z][\w.+-]{1,30}): +\S+ \S")
_ERROR_PREFIX = LazyPattern(r"(?:TASK ERROR|ERROR|Error|E|FATAL|Fatal): +\S|(?:Failed|failed|Unable|unable) to \S")
_ERRNO = LazyPattern(r"[:-] (?:No \w+ \w+|[A-Z][\w /]* (?:busy|expired|unavailable|down|not connected|needs cleaning))")
_MESSAGE_SYNTAX = LazyPattern(r": | - | ['\"(/]")
_LOCATION = LazyPattern(r"^file /etc/pve/\S+ line \d+\b| at /usr/share/perl5/\S+ line \d+\.$")
_ONLY_LOCATION = LazyPattern(r"at /\S+ line \d+\.$")
_NOT_A_COMMAND = ("error", "fatal", "warning", "stderr", "clnt_create", "do_connect")
_STORAGE = LazyPattern(
    r"^(?:u?mount\b|showmount|clnt_create|rpcinfo|iscsiadm|multipath|rbd\b)|/mnt/|NT_STATUS_|Host is down"
    r"|Input/output error|Structure needs cleaning|/PVE/Storage\b|/etc/pve/storage\.cfg"
)


def read_lone_error(path: str, data: bytes) -> Document | None:
    """Return a short text as the output of a failed command, or None unless one of its lines is a program's error."""
    if len(data) > LONGEST_LONE_ERROR or b"\0" in data:
        return None
    written = data.decode("utf-8", "replace").splitlines()
    lines = _join_perl_locations(written)
    if len(set(filter(None, lines))) > _MOST_LINES:
        return None
    errors = list(filter(_is_error_of_program, lines))
    if not errors:
        return None
    reason = find_reason(errors, errors[0])
    named = _PROGRAM.match(reason.line)
    fields = {
        "command": named["program"] if named and named["program"] not in _NOT_A_COMMAND else "",
        "reason": reason.text,
        "said_by": reason.node,
        "shown_by": "error",
        "about": "storage" if _STORAGE.search(reason.line) else "",
    }
    position = lines.index(reason.line)
    snapshot = UndatedSnapshot(KIND, position + 1, written[position].strip()[:300], fields=fields)
    return Document(path=path, kind=KIND, size=len(data), sha256="", snapshots=(snapshot,))


def _join_perl_locations(raw_lines: Iterable[str]) -> list[str]:
    """Return the stripped lines, with a Perl source location moved up to its message. Line numbers stay the same."""
    lines: list[str] = []
    for line in map(str.strip, raw_lines):
        if lines and lines[-1] and _ONLY_LOCATION.match(line):
            lines[-1] += f" {line}"
            lines.append("")
        else:
            lines.append(line)
    return lines


def _is_error_of_program(line: str) -> bool:
    """Return whether a line has the form of an error message. A word such as "cannot" also occurs in prose."""
    is_known_message = is_specific(line) and _MESSAGE_SYNTAX.search(line) is not None
    if _ERROR_PREFIX.match(line) or is_known_message:
        return True
    # Perl also adds its location to mere warnings, so the message has to read like an error without it.
    message = _LOCATION.sub("", line)
    has_source = message != line or _PROGRAM.match(line) is not None
    return has_source and bool(is_refusal(message) or _ERRNO.search(message))
