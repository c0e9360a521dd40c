"""Splits records that share one line, as they do in form fields, in printed lists and in reflowed text."""

import functools
import itertools
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.whole_lines import STAMP, TAG
from pveforensics.sources.saved_text.wrapped_lines import has_no_room

_BETWEEN = LazyPattern(rf"""(?:\s|(?:\\r)?\\n|(?:['"], ?)?['"])(?={STAMP} [^\s:\[\]]+ {TAG})""")
"""This matches what precedes a record: a space, an escaped line end, or the quotation marks of a list."""
_STAMPED = LazyPattern(STAMP)
_END_OF_LIST = LazyPattern(r"""(?:\\n|['"]\])$""")
_LONGEST_RECORD = 8_192
_MIN_RECORDS = 3
"""Two records on one line may be the result of an interrupted write, which the log readers handle."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that puts each record on its own line, if some line holds several records."""
    return _split_lines if any(map(_has_several_records, lines[:100])) else None


def _has_several_records(line: str) -> bool:
    return line.count(":") >= 3 * _MIN_RECORDS and len(_records_in(line)) >= _MIN_RECORDS


def _records_in(text: str) -> list[str]:
    return [record.rstrip() for record in _BETWEEN.split(text) if record.strip()]


def find_running_text(lines: list[str]) -> LineChange | None:
    """Return a change that splits a log that a mail program reflowed as one paragraph, with every line full."""
    lines = [line for line in lines[:100] if line.strip()]
    is_json = any(line.startswith("{") for line in lines[:_MIN_RECORDS])  # Compact JSON also fills its lines.
    if len(lines) < 2 or is_json or not _do_records_begin_anywhere(lines):
        return None
    width = max(map(len, lines))
    pairs = list(itertools.pairwise(lines))
    # In a reflowed paragraph, at least 95% of the lines have no room for the next word.
    if sum(has_no_room(*pair, width) for pair in pairs) * 20 < len(pairs) * 19:
        return None
    # If nearly all lines have exactly the same width, words were split too, so no space is put back.
    is_hard = sum(len(line) == width for line in lines) * 20 >= len(pairs) * 19
    return functools.partial(_split_running_text, "" if is_hard else " ")


def _do_records_begin_anywhere(lines: list[str]) -> bool:
    """Return whether records begin in the middle of lines, in varying columns.

    Records that nearly all begin in the same few columns only have a prefix, such as a line number. In reflowed text,
    fewer than half of the lines start with a timestamp, and several more records begin elsewhere.
    """
    columns = [found.start() for line in lines if (found := _BETWEEN.search(line))]
    has_fixed_prefix = len(set(columns)) <= _MIN_RECORDS and len(columns) * 10 >= len(lines) * 9
    if has_fixed_prefix:
        return False
    starts = sum(map(bool, map(_STAMPED.match, lines)))
    return starts * 2 < len(lines) and len(_records_in(" ".join(lines))) >= starts + _MIN_RECORDS


def _split_running_text(between: str, lines: Iterable[str]) -> Iterator[str]:
    """Join the lines with `between`, and split the result wherever a record begins."""
    waiting = ""
    for line in lines:
        rest = line.lstrip() if between else line
        *whole, waiting = _BETWEEN.split(f"{waiting}{between}{rest}" if waiting else line)
        yield from whole
        if len(waiting) > _LONGEST_RECORD:  # The text is no longer a log.
            yield waiting
            waiting = ""
    yield waiting


def _split_lines(lines: Iterable[str]) -> Iterator[str]:
    """Split each line that holds several records, and remove the quotation marks of a list or a JSON string."""
    for line in lines:
        if not _has_several_records(line):
            yield line
            continue
        is_json_string = line.lstrip().startswith('"')
        text = line.rstrip(",").removesuffix('"').replace('\\"', '"') if is_json_string else line
        yield from _records_in(_END_OF_LIST.sub("", text))
