"""Recognizes the line formats and the kind of a log file from its beginning."""

import functools
import re
from collections import Counter
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import is_binary
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.task_types import TASK_PANEL

HEAD = 65_536
"""The number of bytes at the beginning of a file that are used to recognize it."""

BINARY_JOURNAL, JOURNAL_TABLE = "journal-binary", "journal-table"
TABLE_ENDS = b"# pveforensics.journal/1 "
"""This begins the last line of the table that `collect` makes of a journal."""

_TABLE_BEGINS = re.compile(rb"\d{15,16}\t\d{1,16}\t[0-9a-f]{32}\t|" + re.escape(TABLE_ENDS))
_LINES = 400
_JOURNAL_MAGIC = b"LPKSHHRH"
SYSLOG_NAMES = ("kern.log", "auth.log", "daemon.log", "messages", "user.log", "cron.log", "mail.log", "debug")
_MARKS = re.compile(r"^-- (?:Boot [0-9a-f]{32}|Reboot|(?:Logs|Journal) begins? at )", re.MULTILINE)
_STATUS = LazyPattern(r"^\s*(?:Active: \w+ .*|Loaded: \w+ \(.*)$", re.MULTILINE)


class FileKind(NamedTuple):
    """The formats in a file (most frequent first), the confidence from 0 to 1, and the kind of file."""

    formats: tuple[str, ...]
    score: float
    kind: str


NOTHING = FileKind((), 0.0, "unknown")


def is_journal_file(head: bytes) -> bool:
    """Return whether a file is a binary systemd journal, or the table that `collect` makes of one."""
    return head.startswith(_JOURNAL_MAGIC) or is_journal_table(head)


def is_journal_table(head: bytes) -> bool:
    """Return whether a file is the table that `collect` makes of a journal."""
    return _TABLE_BEGINS.match(head) is not None


@functools.lru_cache(maxsize=1)  # A file is recognized once to choose its worker, and again to read it.
def recognize(head: bytes, path: str = "") -> FileKind:
    """Return the formats and the kind of a file from its first 64 KiB. `path` only decides between similar kinds."""
    if is_journal_file(head):
        return _kind_of_journal(head)
    if is_binary(head):
        return NOTHING
    text = head.replace(b"\0", b"").decode("utf-8", "replace")
    lines = [line.rstrip("\r") for line in text.split("\n")[:_LINES] if line and not line.isspace()]
    reader = LineReader()
    shapes = [read[0] for line in lines if (read := reader.read(line)) is not None]
    if not shapes:
        return NOTHING
    # One line in a strict format is enough to have the file read as a log, however much other text surrounds it.
    minimum_score = 0.0 if all(shape.weak for shape in shapes) else 0.2
    counts = Counter(shape.name for shape in shapes)
    formats = tuple(name for name, _ in counts.most_common())
    score = min(max(sum(shape.weight for shape in shapes) / len(lines), minimum_score), 1.0)
    return FileKind(formats, score, _kind(Counter(shape.kind for shape in shapes).most_common(1)[0][0], text, path))


def _kind_of_journal(head: bytes) -> FileKind:
    form = JOURNAL_TABLE if is_journal_table(head) else BINARY_JOURNAL
    return FileKind((form,), 1.0, form)


def _kind(kind: str, text: str, path: str) -> str:
    """Return the kind of a file, refining the `kind` of its most frequent line format by its text and name.

    For example, syslog lines are a `journal` if they include a `-- Boot` separator, and a `kern.log` if the file is
    named `kern.log.1`. Two status lines such as `Loaded:` and `Active:` identify `systemctl status`.
    """
    # The substring tests spare most texts a search of every line.
    if ("Active: " in text or "Loaded: " in text) and len(_STATUS.findall(text)) >= 2:
        return "systemctl-status"
    if f" {TASK_PANEL}: " in text:
        return TASK_PANEL
    name = path.rpartition("/")[2].lower()
    if kind in ("syslog", "journal"):
        if ("-- " in text and _MARKS.search(text)) or "journal" in name:
            return "journal"
        if kind == "syslog":
            return next((word for word in SYSLOG_NAMES if name.startswith(word.removesuffix(".log"))), kind)
    return kind
