"""Damaged JSON: documents that were wrapped or edited, that stand between a prompt or a remark, and of which a part is missing."""

import json
import re
from typing import Any

from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.whole_lines import TERMINALS

_FAULT = re.compile(r'("[^"\\]*(?:\\.[^"\\]*)*(?:"|\\?\Z))|,(?=\s*[}\]])|(?<=[\w.])\n(?=[\w.])', re.DOTALL)
"""A text, a comma behind the last item, and a line end within a number or a word."""
_FEW = 2
_OBJECT = re.compile(r'\{\s*"|\[\s*[\d"]')
_decode = json.JSONDecoder(strict=False).raw_decode
_DEEPEST = 5
"""How many objects and lists may lie around the records."""
_MOST_READ = 4
"""How many times a text may be gone through in the search for whole objects in it."""
_DOCUMENT = re.compile(r"^\s*(?:\{|\[\s*(?:\{|$))", re.MULTILINE)
_NEXT = re.compile(rf"{_DOCUMENT.pattern}|^\[[\d.]+, ?\"", re.MULTILINE)
"""How another document begins, also one of a recorded terminal."""
_decode_strictly = json.JSONDecoder().raw_decode
_MOST_TITLES = 5


def find_change(lines: list[str]) -> LineChange | None:
    """What leaves a single document of JSON as JSON allows it, if there is something else around it or a fault in it."""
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
    if _NEXT.search(text, end) or not (
        text != written or text[end:].strip() or any(line.strip() for line in lines[:first])
    ):
        return None
    keep = _keep_lines(first, first + text.count("\n", 0, end))
    return keep if text == written else lambda lines: iter(mend_json("\n".join(keep(lines))).split("\n"))


def _keep_lines(first: int, last: int) -> LineChange:
    return lambda lines: (line if first <= index <= last else "" for index, line in enumerate(lines))


def _end_of_document(text: str) -> int | None:
    try:
        return _decode_strictly(text, len(text) - len(text.lstrip()))[1]
    except (ValueError, RecursionError):
        return None


def mend_json(text: str) -> str:
    """JSON without what editors, mails and consoles bring into it: a comma behind the last item, and tabs and line ends within texts."""
    width = max(map(len, text.split("\n")))
    texts = [(found.start(1), found[1]) for found in _FAULT.finditer(text) if found[1] and "\n" in found[1]]
    breaks = [start + offset for start, part in texts for offset, letter in enumerate(part) if letter == "\n"]
    is_hard = (len(breaks) >= _FEW or width in TERMINALS) and all(
        offset - text.rfind("\n", 0, offset) - 1 == width for offset in breaks
    )

    def mend(found: re.Match[str]) -> str:
        part = (found[1] or "").replace("\t", " ")
        return (part.replace("\n", "") if is_hard else re.sub(r"\n *", " ", part)) + "\n" * part.count("\n")

    return _FAULT.sub(mend, text)


def find_objects(text: str) -> tuple[list[Any], int]:
    """The whole objects of a document that is damaged, as far out as they are whole, and how many are torn.

    Those that hold the others are none of these, if only its beginning or its end is missing.
    """
    begin = _OBJECT.search(text)
    text = mend_json(text[begin.start() :]) if begin else ""
    found: list[Any] = []
    offset, torn, allowed = 0, 0, _MOST_READ * len(text)
    while allowed > 0 and (begin := _OBJECT.search(text, offset)):
        try:
            value, offset = _decode(text, begin.start())
            found.append(value)
        except json.JSONDecodeError as error:
            allowed -= error.pos - begin.start()
            offset = begin.start() + 1
            torn += 1
        except RecursionError:
            break
    return found, max(torn - _DEEPEST, 0)
