"""Repairs JSON that was wrapped or edited, that is surrounded by a prompt or a remark, or that is incomplete."""

import json
import re
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.whole_lines import TERMINALS

_FAULT = LazyPattern(r'("[^"\\]*(?:\\.[^"\\]*)*(?:"|\\?\Z))|,(?=\s*[}\]])|(?<=[\w.])\n(?=[\w.])', re.DOTALL)
"""This matches a string, a trailing comma, or a line break within a number or a word."""
_FEW = 2
_OBJECT = LazyPattern(r'\{\s*"|\[\s*[\d"]')
_DEEPEST = 5
"""At most this many objects and lists are expected to enclose the records."""
_MOST_READ = 4
"""The search for complete objects may read a text at most this many times."""
_DOCUMENT = LazyPattern(r"^\s*(?:\{|\[\s*(?:\{|$))", re.MULTILINE)
_NEXT = LazyPattern(rf"{_DOCUMENT.pattern}|^\[[\d.]+, ?\"", re.MULTILINE)
"""This matches the beginning of another document, or an event of a terminal recording."""
_decode_strictly = json.JSONDecoder().raw_decode
_MOST_TITLES = 5
_MOST_DIGITS = 100


def _parse_integer(digits: str) -> int | str:
    """Keep an absurdly long number as text, because Python refuses to convert it."""
    return int(digits) if len(digits) <= _MOST_DIGITS else digits


_decode = json.JSONDecoder(strict=False, parse_int=_parse_integer).raw_decode


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that reduces the text to one valid JSON document, if it has syntax errors or text around it."""
    first = next((index for index, line in enumerate(lines[: _MOST_TITLES + 1]) if _DOCUMENT.match(line)), None)
    if first is None:
        return None
    text = written = "\n".join(lines[first:])
    end = _end_of_document(text)
    if end is None:
        text = mend_json(written)
        end = _end_of_document(text)
    if end is None:
        return None
    has_other_text = bool(text[end:].strip()) or any(line.strip() for line in lines[:first])
    # A text with further documents would lose them, and a valid document on its own needs no change.
    if _NEXT.search(text, end) or (text == written and not has_other_text):
        return None
    keep = _keep_lines(first, first + text.count("\n", 0, end))
    return keep if text == written else lambda lines: iter(mend_json("\n".join(keep(lines))).split("\n"))


def _keep_lines(first: int, last: int) -> LineChange:
    return lambda lines: (line if first <= index <= last else "" for index, line in enumerate(lines))


def _end_of_document(text: str) -> int | None:
    """Return the offset at which the first JSON value ends, or None if it is invalid."""
    try:
        return _decode_strictly(text, len(text) - len(text.lstrip()))[1]
    except (ValueError, RecursionError):
        return None


def mend_json(text: str) -> str:
    """Remove what editors, mail programs and consoles add to JSON: trailing commas, and tabs and breaks in strings."""
    width = max(map(len, text.split("\n")))
    strings = [(found.start(1), found[1]) for found in _FAULT.finditer(text) if found[1] and "\n" in found[1]]
    breaks = [start + offset for start, string in strings for offset, letter in enumerate(string) if letter == "\n"]
    break_columns = (offset - text.rfind("\n", 0, offset) - 1 for offset in breaks)
    # A console breaks at a fixed column, even within a word, whereas a mail program breaks at a space.
    is_fixed_width = (len(breaks) >= _FEW or width in TERMINALS) and all(column == width for column in break_columns)

    def repair(found: re.Match[str]) -> str:
        """Join a broken string and move its line breaks behind it, which preserves the line numbers."""
        string = (found[1] or "").replace("\t", " ")
        joined = string.replace("\n", "") if is_fixed_width else re.sub(r"\n *", " ", string)
        return joined + "\n" * string.count("\n")

    return _FAULT.sub(repair, text)


def find_objects(text: str) -> tuple[list[Any], int]:
    """Return the outermost complete objects of a damaged document, and the number of incomplete ones.

    The enclosing objects do not count as incomplete, since they break whenever the beginning or the end is missing.
    """
    begin = _OBJECT.search(text)
    text = mend_json(text[begin.start() :]) if begin else ""
    found: list[Any] = []
    offset, incomplete, budget = 0, 0, _MOST_READ * len(text)
    while budget > 0 and (begin := _OBJECT.search(text, offset)):
        try:
            value, offset = _decode(text, begin.start())
            found.append(value)
        except json.JSONDecodeError as error:
            budget -= error.pos - begin.start()
            offset = begin.start() + 1
            incomplete += 1
        except RecursionError:
            break
    return found, max(incomplete - _DEEPEST, 0)
