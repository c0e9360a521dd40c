"""Recognizes a saved JSON report without loading it."""

import gzip
import re
import zlib
from pathlib import Path

from pveforensics.case.schema import Document
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import CODE_PAGE, decode_pieces, encoding_of
from pveforensics.common.user_text import plain_spacing

_GZIP_MAGIC = b"\x1f\x8b"
_HEAD_BYTES = 1024
_SEARCHED_BYTES = 1 << 26
_FIRST_KEY = re.compile(r'\s*\{\s*"(\w+)"\s*:')
_SCHEMA = LazyPattern(r'"schema"\s*:\s*"pveforensics\.case\\?/')


def is_json_report(path: Path) -> bool:
    """Return whether a file is a JSON report. It may be compressed with gzip, or saved again in another encoding."""
    try:
        # Reading from a pipe would take the data away from the analysis.
        if not path.is_file():
            return False
        head = plain_spacing(_read_text(path, _HEAD_BYTES))
        first_key = _FIRST_KEY.match(head)
        if first_key is None or first_key[1] not in Document.__struct_fields__:
            return False
        # The schema comes first, unless a program such as `jq -S` has sorted the keys.
        text = head if first_key[1] == "schema" else _read_text(path, _SEARCHED_BYTES)
    except (OSError, EOFError, zlib.error):
        return False
    return _SCHEMA.search(text) is not None


def _read_text(path: Path, size: int) -> str:
    """Return the text in the first bytes of a file, decompressed if necessary."""
    with path.open("rb") as file:
        data = file.read(size)
    if data.startswith(_GZIP_MAGIC):
        with gzip.open(path) as compressed:
            data = compressed.read(size)
    encoding = encoding_of(data[:_HEAD_BYTES])
    return "".join(decode_pieces([data], "utf-8" if encoding in ("", "binary", CODE_PAGE) else encoding))
