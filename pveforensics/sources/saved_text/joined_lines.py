"""Joined lines: records one behind the other on one line, as fields, lists and texts of programs leave them, or as a text that was wrapped anew."""

import functools
import itertools
import re
from collections.abc import Iterable, Iterator

from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.whole_lines import STAMP, TAG
from pveforensics.sources.saved_text.wrapped_lines import has_no_room

_BEGIN = re.compile(rf"(?:(?<!\w)|(?<=\\n)){STAMP} [^\s:\[\]]+ {TAG}")
_STAMPED = re.compile(STAMP)
_NEXT = re.compile(rf"\s+(?={STAMP} [^\s:\[\]]+ {TAG})")
_BETWEEN = re.compile(r"""(?:\s|\\[rn]|['"`], ?['"`])+$""")
_END_OF_TEXT = re.compile(r'(?<!\\)".*')
_LONGEST = 20
"""Characters between two records."""
_LONGEST_RECORD = 8_192
_MANY = 3
"""Two on a line may be a line that was torn, which the readers of logs know."""


def find_change(lines: list[str]) -> LineChange | None:
    """What puts each record on a line of its own, if there are many on a line."""
    return (
        _split_lines
        if any(line.count(":") >= 3 * _MANY and len(_BEGIN.findall(line)) >= _MANY for line in lines[:100])
        else None
    )


def find_running_text(lines: list[str]) -> LineChange | None:
    """The same for a log that a mail program took for one paragraph: each line is full, and records begin anywhere."""
    lines = [line for line in lines[:100] if line.strip()]
    width, pairs = max(map(len, lines), default=0), list(itertools.pairwise(lines))
    starts = sum(map(bool, map(_STAMPED.match, lines)))
    if not pairs or any(line.startswith("{") for line in lines[:_MANY]):  # objects without blanks fill their lines, too
        return None
    places = [found.start() for line in lines if (found := _BEGIN.search(line))]
    if len(set(places)) <= _MANY and len(places) * 10 >= len(lines) * 9:  # Each record has a prefix of the same width.
        return None
    if starts * 2 >= len(lines) or len(_BEGIN.findall(" ".join(lines))) < starts + _MANY:
        return None
    if sum(has_no_room(*pair, width) for pair in pairs) * 20 < len(pairs) * 19:
        return None
    is_hard = sum(len(line) == width for line in lines) * 20 >= len(pairs) * 19
    return functools.partial(_part_running_text, "" if is_hard else " ")


def _part_running_text(between: str, lines: Iterable[str]) -> Iterator[str]:
    waiting = ""
    for line in lines:
        rest = line.lstrip() if between else line
        *whole, waiting = _NEXT.split(f"{waiting}{between}{rest}" if waiting else line)
        yield from whole
        if len(waiting) > _LONGEST_RECORD:  # it is no log any more
            yield waiting
            waiting = ""
    yield waiting


def _split_lines(lines: Iterable[str]) -> Iterator[str]:
    for line in lines:
        begins = [found.start() for found in _BEGIN.finditer(line)]
        if len(begins) < _MANY:
            yield line
            continue
        is_text_of_json = line[: begins[0]].endswith('"')
        for start, end in zip([0, *begins], [*begins, len(line)], strict=True):
            record = line[start:end].rstrip()
            record = record[:-_LONGEST] + _BETWEEN.sub("", record[-_LONGEST:])
            if is_text_of_json and start:
                record = _END_OF_TEXT.sub("", record).replace('\\"', '"')
            if record:
                yield record
