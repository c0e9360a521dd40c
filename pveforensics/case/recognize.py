"""Recognizes a saved JSON report by its beginning, without loading it."""

import gzip
import re
import zlib
from pathlib import Path

_GZIP_MAGIC = b"\x1f\x8b"
_HEAD_BYTES = 1024
_BEGINNING = re.compile(rb'(?:\xef\xbb\xbf)?\s*\{\s*"schema":\s*"pveforensics\.case/')


def is_json_report(path: Path) -> bool:
    """Return whether a file is a JSON report, which may be compressed with gzip."""
    try:
        # Reading from a pipe would take the data away from the analysis.
        return path.is_file() and _BEGINNING.match(_read_head(path)) is not None
    except (OSError, EOFError, zlib.error):
        return False


def _read_head(path: Path) -> bytes:
    """Return the first bytes of a file, decompressed if necessary."""
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
    if not head.startswith(_GZIP_MAGIC):
        return head
    with gzip.open(path) as compressed:
        return compressed.read(_HEAD_BYTES)
