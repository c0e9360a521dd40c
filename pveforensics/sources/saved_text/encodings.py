"""Determines the encoding of a log, whose month names show its code page, and encodes restored text."""

import re
from collections.abc import Iterable, Iterator

from pveforensics.common.grouping import in_batches
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import CODE_PAGE, encoding_of
from pveforensics.sources.logs.formats.months import month_number

_CODE_PAGES = ("cp1252", "cp1251", "koi8-r", "cp1250", "cp866", "cp850", "cp1254")
_FIRST_WORD = LazyPattern(r"^([^\W\d_]{2,10})\.? +\d{1,2}\.? \d\d:\d\d:\d\d", re.MULTILINE)
_HALF_CHARACTER = LazyPattern(r"[\ud800-\udc7f\udd00-\udfff]")
"""This matches all surrogates except those that represent undecodable bytes."""

_LINES_PER_CHUNK = 1000
"""This many lines are encoded and passed on together."""


def log_encoding(head: bytes) -> str:
    """Return the encoding of a log as `encoding_of` does, but with the name of its code page."""
    encoding = encoding_of(head)
    return _code_page(head) if encoding == CODE_PAGE else encoding


def _code_page(head: bytes) -> str:
    """Return the code page that decodes the most month names in timestamps, which is cp1252 if none does."""
    return max(
        _CODE_PAGES,
        key=lambda page: sum(month_number(word) > 0 for word in _FIRST_WORD.findall(head.decode(page, "replace"))),
    )


def encode_text(text: str) -> bytes:
    """Encode restored text. Escapes in JSON can yield half of a surrogate pair, which UTF-8 cannot hold."""
    try:
        return text.encode("utf-8", "surrogateescape")
    except UnicodeEncodeError:
        return _HALF_CHARACTER.sub("\ufffd", text).encode("utf-8", "surrogateescape")


def encode_lines(lines: Iterable[str]) -> Iterator[bytes]:
    """Yield restored lines in encoded chunks, each line with its newline."""
    for chunk in in_batches(lines, _LINES_PER_CHUNK):
        yield encode_text("\n".join([*chunk, ""]))
