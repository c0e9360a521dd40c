"""Reads the files that users supply next to a bundle, such as JSON reports, lists and YAML files.

A log is evidence, and is read as far as possible. These files are instructions, so damage is refused.
"""

import codecs
import json
import warnings
from typing import Any

from pveforensics.common.text_encodings import PLAIN_SPACING
from pveforensics.errors import PveForensicsWarning, UsageError

_UNICODE = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "utf-32-le", "utf-32-be")
_CODE_PAGES = ("cp1252", "cp1250", "cp1251", "cp1253", "cp1254", "cp932", "cp949", "gb18030")
"""Windows uses these for Western European, Central European, Cyrillic, Greek, Turkish and East Asian text."""
_MARKS = (codecs.BOM_UTF8, codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
_ADVICE = "Save it as plain text in UTF-8."


def decode_text(data: bytes, name: str) -> str:
    """Return the text of a file without a byte order mark and with Unix line ends. Warn if its code page is a guess.

    Raises UsageError with one line that begins with `name`.
    """
    import chardet  # noqa: PLC0415 - Most runs read no such file.

    encoding = chardet.detect(
        data,
        max_bytes=len(data) + 1,
        include_encodings=(*_UNICODE, *_CODE_PAGES),
        no_match_encoding=None,
        compat_names=False,
    )["encoding"]
    is_guess = encoding in _CODE_PAGES
    damaged = UsageError(f"{name} is not a text file, or it is damaged. {_ADVICE}")
    # A file with a byte order mark is Unicode, however well a code page fits its damage.
    if encoding is None or (is_guess and data.startswith(_MARKS)):
        raise damaged
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError as error:
        raise damaged from error
    if "\0" in text:
        raise damaged
    if is_guess and not text.isascii():
        doubt = f"{name} is not UTF-8, and its code page was guessed to be {encoding}. Some letters may be wrong."
        warnings.warn(f"{doubt} {_ADVICE}", PveForensicsWarning, stacklevel=1)
    # A file that was converted from one encoding to another can have two marks.
    return text.lstrip("\ufeff").replace("\r\n", "\n").replace("\r", "\n")


def plain_spacing(text: str) -> str:
    """Return a text with ordinary spaces in place of no-break spaces, and without invisible marks."""
    return text.translate(PLAIN_SPACING)


def parse_json(data: bytes, name: str) -> Any:
    """Return the value in a JSON file. Raises UsageError."""
    text = decode_text(data, name)
    try:
        return json.loads(text, parse_constant=_reject_constant)
    except (ValueError, RecursionError) as error:
        raise UsageError(f"{name} cannot be parsed as JSON: {str(error)[:200]}") from error


def _reject_constant(word: str) -> None:
    """Reject `NaN` and `Infinity`, which Python's parser accepts although they are not JSON."""
    raise ValueError(f"{word} is not a valid JSON number")
