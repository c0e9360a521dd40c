"""recognize(): which formats the head of a file shows, how surely, and what kind of file that makes it."""

import re
from collections import Counter
from typing import NamedTuple

from pveforensics.sources.logs.formats.line_reader import LineReader

HEAD = 65_536
"""Bytes of a file's head that recognition wants."""

_LINES = 400
_JOURNAL_MAGIC = b"LPKSHHRH"
_BY_NAME = ("kern.log", "auth.log", "daemon.log", "messages", "user.log", "cron.log", "mail.log", "debug")
_ODD = bytes(code for code in range(32) if code not in (9, 10, 12, 13, 27))
_MARKS = re.compile(r"^-- (?:Boot [0-9a-f]{32}|Reboot|(?:Logs|Journal) begins? at )", re.MULTILINE)
_STATUS = re.compile(r"^\s*(?:Active: \w+ .*|Loaded: \w+ \(.*)$", re.MULTILINE)


class FileKind(NamedTuple):
    """Names of the formats seen (most frequent first), a score from 0 (nothing known) to 1, and the word for the kind of file."""

    formats: tuple[str, ...]
    score: float
    kind: str


NOTHING = FileKind((), 0.0, "unknown")


def is_binary(head: bytes) -> bool:
    """True if the bytes are no text. NUL bytes do not count: an unclean end leaves them in logs."""
    if head[:2] in (b"\xff\xfe", b"\xfe\xff"):
        return False
    text = head.replace(b"\0", b"")
    odd = len(text) - len(text.translate(None, _ODD))
    return not text or odd * 20 > len(text)


def is_binary_journal(head: bytes) -> bool:
    """True for systemd's own journal files."""
    return head.startswith(_JOURNAL_MAGIC)


def recognize(head: bytes, path: str = "") -> FileKind:
    """What the first 64 KiB of a file are, by several of their lines; `path` only breaks ties between kinds."""
    if is_binary_journal(head):
        return FileKind(("journal-binary",), 1.0, "journal-binary")
    if is_binary(head):
        return NOTHING
    text = head.replace(b"\0", b"").decode("utf-8", "replace").removeprefix("\ufeff")
    lines = [line.rstrip("\r") for line in text.split("\n")[:_LINES] if line and not line.isspace()]
    reader = LineReader()
    shapes = [read[0] for line in lines if (read := reader.read(line)) is not None]
    if not shapes:
        return NOTHING
    least = 0.0 if all(shape.weak for shape in shapes) else 0.2
    formats = tuple(name for name, _ in Counter(shape.name for shape in shapes).most_common())
    score = min(max(sum(shape.weight for shape in shapes) / len(lines), least), 1.0)
    return FileKind(formats, score, _kind(Counter(shape.kind for shape in shapes).most_common(1)[0][0], text, path))


def _kind(kind: str, text: str, path: str) -> str:
    if ("Active: " in text or "Loaded: " in text) and len(
        _STATUS.findall(text)
    ) >= 2:  # most texts need no look at every line
        return "systemctl-status"
    name = path.rpartition("/")[2].lower()
    if kind in ("syslog", "journal"):
        if ("-- " in text and _MARKS.search(text)) or "journal" in name:
            return "journal"
        if kind == "syslog":
            return next((word for word in _BY_NAME if name.startswith(word.removesuffix(".log"))), kind)
    return kind
