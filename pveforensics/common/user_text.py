"""Reads the files that users supply next to a bundle, such as JSON reports, lists and YAML files.

A log is evidence, and is read as far as possible. These files are instructions, so they are read exactly or refused.
"""

import json
import re
import unicodedata
from contextlib import suppress
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import PLAIN_SPACING, decode_strictly, encoding_of
from pveforensics.errors import UsageError

_HEAD_BYTES = 1 << 16

_CODE_PAGES = ("cp1252", "cp1250", "cp1251", "cp1253", "cp1254")
"""Windows uses these for Western European, Central European, Cyrillic, Greek and Turkish text."""

_WORD = LazyPattern(r"[A-Za-z\x80-\U0010ffff]+")
_PUNCTUATION = LazyPattern("^[\u201a\u201e]|[\u00a0\u00ab\u00bb\u00b7\u2013\u2014\u2018\u2019\u201c\u201d\u2026]")
_FINAL_SIGNS = "\u00ae\u2122"
_ACCENT_RUN = LazyPattern(r"[^A-Za-z]{4}")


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
    """Return the text of a file that is not Unicode, if all code pages in which it forms words agree on it."""
    data = bytes(error.object)
    line = data[: error.start].decode(error.encoding, "replace").count("\n") + 1
    is_unicode = error.encoding != "utf-8" or not data.decode("utf-8", "ignore").isascii()
    if is_unicode:
        raise UsageError(
            f"{name} is damaged or mixes encodings, because line {line} is not valid {error.encoding.upper()}. "
            "Correct that line, and save the file as UTF-8."
        )
    readings = {data.decode(page, "replace") for page in _CODE_PAGES}
    plausible = [text for text in readings if _has_plausible_words(text)]
    if len(plausible) != 1:
        raise UsageError(
            f"{name} is not UTF-8 in line {line}, and its encoding cannot be determined. Save the file as UTF-8."
        )
    return plausible[0]


def _has_plausible_words(text: str) -> bool:
    """Return whether a text lacks the signs of a wrong code page, such as a symbol or a second script within a word."""
    if "\ufffd" in text:
        return False
    runs = {run for run in _WORD.findall(text) if not run.isascii()}
    distinct_words = {word.rstrip(_FINAL_SIGNS) for run in runs for word in _PUNCTUATION.split(run)}
    return all(_is_plausible_word(word) for word in distinct_words if not word.isascii())


def _is_plausible_word(word: str) -> bool:
    if len(word) == 1 or word in ("\u00b0C", "\u00b0F", "\u00b5s"):
        return True
    scripts = {unicodedata.name(letter, "").partition(" ")[0] for letter in word}
    if not word.isalpha() or len(scripts) > 1:
        return False
    if scripts == {"LATIN"} and (_ACCENT_RUN.search(word) or not re.search("[A-Za-z]", word)):
        return False
    has_stray_capital = any(letter.isupper() and not letter.isascii() for letter in word[1:])
    return word.replace("\u00df", "").isupper() or not has_stray_capital
