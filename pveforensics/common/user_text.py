"""Reads the files that users supply next to a bundle, such as JSON reports, lists and YAML files.

A log is evidence, and is read as far as possible. These files are instructions, so damage is refused.
"""

import json
from contextlib import suppress
from typing import Any

from pveforensics.common.text_encodings import PLAIN_SPACING, decode_strictly, encoding_of
from pveforensics.errors import UsageError

_HEAD_BYTES = 1 << 16

_CODE_PAGES = ("cp1252", "cp1250", "cp1251", "cp1253", "cp1254", "cp932", "cp949", "gb18030")
"""Windows uses these for Western European, Central European, Cyrillic, Greek, Turkish and East Asian text."""


def decode_text(data: bytes, name: str) -> str:
    """Return the text of a file without a byte order mark and with Unix line ends.

    Raises UsageError with one line that begins with `name`.
    """
    encoding = encoding_of(data[:_HEAD_BYTES])
    try:
        text = decode_strictly(data, encoding)
    except UnicodeDecodeError as error:
        text = _decode_code_page(error, name)
    if encoding == "binary" or "\0" in text:
        raise UsageError(f"{name} is not a text file, or it is damaged. Save it as plain text in UTF-8.")
    # A file that was converted from one encoding to another can have two marks.
    return text.lstrip("\ufeff").replace("\r\n", "\n").replace("\r", "\n")


def plain_spacing(text: str) -> str:
    """Return a text with ordinary spaces in place of no-break spaces, and without invisible marks."""
    return text.translate(PLAIN_SPACING)


def parse_json(data: bytes, name: str) -> Any:
    """Return the value in a JSON file. Raises UsageError."""
    text = decode_text(data, name)
    try:
        # The strings keep their no-break spaces unless the syntax shows that the text was pasted from a page.
        with suppress(json.JSONDecodeError):
            return json.loads(text, parse_constant=_reject_constant)
        return json.loads(plain_spacing(text), parse_constant=_reject_constant)
    except (ValueError, RecursionError) as error:
        raise UsageError(f"{name} cannot be parsed as JSON: {str(error)[:200]}") from error


def _reject_constant(word: str) -> None:
    """Reject `NaN` and `Infinity`, which Python's parser accepts although they are not JSON."""
    raise ValueError(f"{word} is not a valid JSON number")


def _decode_code_page(error: UnicodeDecodeError, name: str) -> str:
    """Return the text of a file that is not Unicode, in the code page that its words suggest."""
    data = bytes(error.object)
    line = data[: error.start].decode(error.encoding, "replace").count("\n") + 1
    is_unicode = error.encoding != "utf-8" or any(map(_has_utf8_letters, data.splitlines()))
    if is_unicode:
        raise UsageError(
            f"{name} is damaged or mixes encodings, because line {line} is not valid {error.encoding.upper()}. "
            "Correct that line, and save the file as UTF-8."
        )
    import chardet  # noqa: PLC0415 - Few files need it.

    code_page = chardet.detect(data, max_bytes=len(data), include_encodings=_CODE_PAGES, no_match_encoding=None)[
        "encoding"
    ]
    if code_page is None:
        raise UsageError(
            f"{name} is not UTF-8 in line {line}, and its encoding cannot be determined. Save the file as UTF-8."
        )
    return data.decode(code_page)


def _has_utf8_letters(line: bytes) -> bool:
    """Return whether a whole line is UTF-8 beyond ASCII. Two letters of a code page can be that by chance."""
    return not line.isascii() and "\ufffd" not in line.decode("utf-8", "replace")
