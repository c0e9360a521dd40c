"""Explains what an unreadable file is and what to provide instead."""

import itertools
import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table

_TABLE = read_table(__file__, "unreadable.toml")
_INSTEAD = _TABLE["instead"]
_PARTS = LazyPattern(r"\.iwa$|(?:^|/)xl/\w+/\w+\.bin$")
"""This matches the binary parts of Pages, Numbers and .xlsb files."""
_TABLE_OF_LOG = re.compile(rb'\W{0,4}(?:@?timestamp|_?time|date)"?[,;\t]', re.IGNORECASE)
_DATED = re.compile(rb"\d\d:\d\d:\d\d")
_MANY = 10
_BASE64 = re.compile(rb"\s*(?:[A-Za-z0-9+/]{60,76}\r?\n){3}|[A-Za-z0-9+/]{400}")
_WRAPPED = range(60, 133)


def is_unread_log(text: bytes) -> bool:
    """Return whether many lines of an unrecognized text contain a time, as in a log of unknown or damaged format."""
    return sum(_DATED.search(line) is not None for line in text.split(b"\n")) >= _MANY


def reason_not_read(head: bytes, path: str = "") -> str:
    """Return the reason why a file with this beginning is not read."""
    if _PARTS.search(path):
        return "a part of an Office file that is not supported; save the file as .csv or plain text (.txt)"
    if head[4:8] == b"ftyp":
        return f"an image or a video; {_INSTEAD}"
    if _TABLE_OF_LOG.match(head):
        return "a table without messages or program names; include the message column and the program in the export"
    if head.startswith(b"BM") and b"\0" in head[:32]:  # Text can also begin with "BM".
        return f"an image; {_INSTEAD}"
    if _BASE64.match(head):
        return "a base64-encoded file; decode it first, for example with `base64 -d`"
    begin = head[:16].decode("latin-1")
    for reason, starts in _TABLE["kinds"].items():
        if begin.startswith(tuple(starts)):
            return str(reason).format(instead=_INSTEAD)
    kind = (
        f"possibly a log in an unsupported or incomplete format; {_INSTEAD}"
        if is_unread_log(head)
        else "unknown file type"
    )
    return f"{kind}; the lines appear to be wrapped, so provide the original file" if _seems_wrapped(head) else kind


def _seems_wrapped(head: bytes) -> bool:
    """Return whether many lines end where the next word would not have fit.

    At least three lines and a quarter of all must do so, and the width must be usual for a mail or a terminal.
    """
    lines = head.split(b"\n")[:200]
    width = max(map(len, lines))
    pairs = [(before, after) for before, after in itertools.pairwise(lines) if before.strip() and after.strip()]
    full = sum(len(before) + 1 + len(after.split()[0]) > width > len(after) for before, after in pairs)
    return width in _WRAPPED and full >= 3 and full * 4 >= len(pairs)
