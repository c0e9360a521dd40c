"""Markings that people's programs put around lines: quote marks, numbers, indents, fences; and tabs where a log has blanks."""

import functools
import itertools
import re
from collections.abc import Iterable, Iterator

from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.line_order import stamp_of
from pveforensics.sources.saved_text.wrapped_lines import has_no_room, join_parts

_QUOTE = re.compile(r"^(?:> ?)+")
_NUMBERED = r"^\s*(\d{1,8})(?: *│(?!.*│\s*$)|[:.)|\t]|(?= )|$)"
_NUMBER = re.compile(_NUMBERED + "( *)")
_FENCE = re.compile(
    r"^\s*(?:```|~~~)[\w.-]{0,20}\s*$|^\[(?:code|pre)\b[^\]]{0,40}\]|\[/(?:code|pre)\]\s*$", re.IGNORECASE
)
_CELL = re.compile(r'^"((?:[^"]|"")*)"\s*$')
_TABBED = re.compile(r"^([^\t]{0,48}\d\d:\d\d:\d\d[^\t ]{0,24}) *\t+ *([^\s]{1,80})(?:\t+| +)(?=\S)")
_TABBED_DATE = re.compile(r"^(?=[^:]{0,12}\t)[^\s\d]{3,4}\.?[\t ]+\d{1,2}[\t ]+\d\d:\d\d:\d\d")
_TABBED_TAG = re.compile(r"\[[A-Z]{2,6} *\t\s*\]|:\t+ *\[[A-Z]{2,6} *\]")
_BMC_ROW = re.compile(r"\s*\d{1,6} *\| *(?:\d\d/\d\d/\d{2,4}|[A-Z][a-z]{2}-\d\d-\d{4}|Pre-Init\b)")
"""A management controller numbers its records itself."""
_BEFORE_ALL = (
    re.compile(r"([-*+•·])(?: |$)"),
    re.compile(r"(\|) (?!.*\|\s*$)"),
    re.compile(r"((?:[\w.@~-]*/[\w.@~/-]+|[\w.@~-]+\.(?:log|txt|out|\d)):)(?:\d+:)?"),
    re.compile(r"\[\d{1,2}[./]\d{1,2}[./]\d{2,4}, \d{1,2}:\d\d(?::\d\d)?(?: [AP]M)?\] ([^:]{1,40}): "),
)
"""Bullets, a bar that no row ends with, the file in which grep found the line, and who sent it in a chat."""
_CODE = re.compile(r"^`(.*)`\s*$")
_INDENT = re.compile(r"\t| {4}")
_LEAST = 3
_INDENTS = ("\t", " " * 8, " " * 4)
"""Of code in a text; some commands begin all their lines with fewer blanks."""


def find_change(lines: list[str]) -> LineChange | None:
    """What takes away a fence, the quote mark, running number or indent that all lines begin with, what `cat -A` shows of their ends, or the empty lines between all."""
    filled = [line for line in lines[:400] if line.strip()]
    if any(map(_FENCE.match, filled)):
        return change_each(functools.partial(_FENCE.sub, ""))
    if len(filled) >= _LEAST and not any(map(str.strip, lines[1::2])) and not all(map(stamp_of, filled)):
        return drop_empty_lines
    if not filled:
        return None
    if wrapped := _find_wrapped(filled):
        return wrapped
    if len(filled) >= _LEAST and sum(line.rstrip("\r").endswith("$") for line in filled) * 10 >= len(filled) * 9:
        return change_each(lambda line: line.rstrip("\r").removesuffix("$").removesuffix("^M").replace("^I", "\t"))
    if all(map(_QUOTE.match, filled[:_LEAST])) and share_of_lines(filled, _QUOTE) >= 0.95:
        return change_each(functools.partial(_QUOTE.sub, ""))
    if _counts_up(filled) and not _BMC_ROW.match(filled[0]):
        blanks = min(
            (len(found[2]) for line in filled if (found := _NUMBER.match(line)) and found.end() < len(line.rstrip())),
            default=0,
        )
        return change_each(functools.partial(re.compile(f"{_NUMBERED} {{0,{blanks}}}").sub, ""))
    if all(map(_CODE.match, filled)):
        return change_each(functools.partial(_CODE.sub, r"\1"))
    for mark in _BEFORE_ALL if len(filled) >= _LEAST else ():
        if mark.match(filled[0]) and len({found and found[1] for found in map(mark.match, filled)}) == 1:
            return change_each(functools.partial(re.compile(f"^(?:{mark.pattern})").sub, ""))
    if quoted := [line for line in filled if line.startswith('"')]:
        return change_each(_take_cell) if all(map(_CELL.match, quoted)) else None
    indent = next((blanks for blanks in _INDENTS if all(line.startswith(blanks) for line in filled)), "")
    return change_each(lambda line: line.removeprefix(indent)) if indent else None


def _find_wrapped(filled: list[str]) -> LineChange | None:
    """What joins marked lines again that were wrapped later, so that their rests have no mark."""
    for mark in (_QUOTE, _NUMBER, _INDENT, *_BEFORE_ALL) if len(filled) > _LEAST else ():
        if not mark.match(filled[0]) or sum(map(bool, map(mark.match, filled))) < _LEAST:
            continue
        width = max(map(len, filled))
        rests = [(before, rest) for before, rest in itertools.pairwise(filled) if not mark.match(rest)]
        is_hard = len(rests) >= _LEAST and all(len(before) == width for before, _ in rests)
        least = _LEAST if mark is _INDENT else 1  # what is set flush right begins with blanks, too
        if len(rests) >= least and (is_hard or all(has_no_room(f"{before} ", rest, width) for before, rest in rests)):
            return functools.partial(join_parts, "" if is_hard else " ", functools.partial(_lacks_mark, mark))
    return None


def _lacks_mark(mark: re.Pattern[str], _: list[str], line: str) -> bool:
    return bool(line) and not mark.match(line)


def drop_empty_lines(lines: Iterable[str]) -> Iterator[str]:
    """Every other line, if the others are empty."""
    return (line for index, line in enumerate(lines) if index % 2 == 0 or line.strip())


def _take_cell(line: str) -> str:
    """A spreadsheet puts lines that hold commas or quotes between quotes."""
    return _CELL.sub(lambda found: found[1].replace('""', '"'), line)


def find_tabs(lines: list[str]) -> LineChange | None:
    """What puts blanks where a spreadsheet or an editor left tabs between stamp, host and program, or within corosync's tags."""
    tabbed = [line for line in lines[:200] if "\t" in line]
    if not tabbed or (share_of_lines(tabbed, _TABBED, _TABBED_DATE) < 0.5 and not any(map(_TABBED_TAG.search, tabbed))):
        return None
    return change_each(lambda line: _TABBED.sub(r"\1 \2 ", line).replace("\t", " "))


def _counts_up(filled: list[str]) -> bool:
    filled = [line for line in filled if not line.lstrip().startswith(("─", "│"))]  # the frame that `bat` draws
    numbers = [int(found[1]) for line in filled if (found := _NUMBER.match(line))]
    if numbers and numbers == [*range(1, len(filled) + 1)] and (len(filled) > 1 or re.match(r"\s*1[:\t]", filled[0])):
        return True
    steps = [after - before for before, after in itertools.pairwise(numbers)]
    return len(numbers) > _LEAST and len(numbers) * 20 >= len(filled) * 19 and steps.count(1) * 10 >= len(steps) * 9
