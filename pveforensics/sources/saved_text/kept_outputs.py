"""Extracts command output that a program stored in a YAML or JSON value, or in a table column next to line numbers."""

import functools
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.json_exports import CUT_BY_AGENT, read_object
from pveforensics.sources.saved_text.line_changes import LineChange, RecordChange, join_lines, take_document
from pveforensics.sources.saved_text.line_order import stamp_of
from pveforensics.sources.saved_text.printed_objects import write_json
from pveforensics.sources.saved_text.table_exports import read_rows

_Split = Callable[[str], tuple[str, ...]]
_DOCUMENT = LazyPattern(r"""^(?:[\w. -]{1,40}:(?: ['"]|$)|\s*\[?\{\s*(?:["']|$)|\s*\[\s*["'])""", re.MULTILINE)
_OF_PYTHON = LazyPattern(r"\s*[\[{]\s*'")
_ENDS = ("", '"', "'")
"""The first lines of a document may end within a string, so parsing is tried with each of these appended."""
_LINE_NUMBER = LazyPattern(r"\d{1,7}")
_TRUNCATED = LazyPattern(r'out-truncated"? ?: ?(?:1|true)\b')
_LEAST = 3
_LEAST_SHARE = 1 / 3
"""An output must fill more than this share of its document."""
_MOST_COLUMNS = 3
_SAMPLE = 100


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that extracts the stored output, if it makes up most of the text."""
    filled = [line for line in lines[:_SAMPLE] if line.strip()]
    if not filled or stamp_of(filled[0].replace("\t", " ")):  # An editor may have put tabs into the timestamps.
        return None
    splits: tuple[_Split, ...] = (_split_object, *(functools.partial(_split_row, delimiter) for delimiter in ",;\t"))
    for split in splits:
        rows = [split(line) for line in filled]
        if (column := _column_of_output(rows[1:])) is not None and len(rows[0]) == len(rows[1]):
            return functools.partial(_take_column, split, column)
    if filled[0].startswith("{") and read_object(filled[0]) and len(filled[0]) < _LEAST_SHARE * _length(lines):
        return None  # The document ends in the first line, as in a journal, and is too short for the output.
    return _OutputInDocument() if _DOCUMENT.search("\n".join(filled[:4])) and _output_in("\n".join(lines)) else None


def _split_object(line: str) -> tuple[str, ...]:
    return tuple(read_object(line).values())


def _split_row(delimiter: str, line: str) -> tuple[str, ...]:
    return tuple(next(read_rows([line], delimiter), ())) if delimiter in line else ()


def _column_of_output(rows: list[tuple[str, ...]]) -> int | None:
    """Return the only column with text if the few others hold line numbers or a constant, and otherwise None.

    The records of a log have more columns that vary.
    """
    if len(rows) < _LEAST or not 0 < len(rows[0]) <= _MOST_COLUMNS or any(len(row) != len(rows[0]) for row in rows):
        return None
    columns = [*zip(*rows, strict=True)]
    texts = [
        index
        for index, cells in enumerate(columns)
        if len(set(cells)) > 1 and not all(map(_LINE_NUMBER.fullmatch, cells))
    ]
    others = (cells[0] for index, cells in enumerate(columns) if index not in texts)
    if len(texts) != 1 or any(cell[:1] == " " for cell in others):
        return None
    return texts[0] if _is_output(columns[texts[0]]) else None


def _is_output(lines: Iterable[str]) -> bool:
    """Return whether most lines contain several words, unlike a list of names."""
    filled = [line for line in lines if line.strip()]
    return len(filled) >= _LEAST and sum(" " in line.strip() for line in filled) * 2 > len(filled)


def _take_column(split: _Split, column: int, lines: Iterable[str]) -> Iterator[str]:
    for line in lines:
        cells = split(line)
        yield cells[column] if column < len(cells) else ""


class _OutputInDocument(RecordChange):
    """Yields the command output in a YAML or JSON document, or the unchanged text if it holds none."""

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        source = iter(lines)
        taken = take_document(source)
        text = join_lines(taken)
        self.missing_records = CUT_BY_AGENT if _TRUNCATED.search(text) else ""
        yield from _output_in(text) or taken
        yield from source


def _output_in(text: str) -> Sequence[str]:
    """Return the lines of the longest string or list in a document, if it dominates the document.

    A document with the output of several nodes is left to other readers.
    """
    import yaml  # noqa: PLC0415 - few bundles hold such a document

    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    if _OF_PYTHON.match(text):
        text = write_json(text)
    for end in _ENDS:
        try:
            # Only events are parsed, because loading would expand the aliases of a malicious document.
            events = yaml.parse(text.rstrip("\\") + end, Loader=loader)
            # The set removes duplicates, since Ansible stores each output both as a string and as a list.
            outputs = {tuple(lines) for lines in _find_outputs(_next_value(events))}
        except (yaml.YAMLError, RecursionError, ValueError):
            continue
        longest = max(outputs, key=_length, default=())
        # All other outputs together must be under a tenth of its size.
        is_most = _length(longest) > _LEAST_SHARE * len(text) and sum(map(_length, outputs)) < _length(longest) * 1.1
        return longest if is_most else ()
    return ()


def _length(lines: Sequence[str]) -> int:
    return sum(map(len, lines))


def _next_value(events: Iterator[Any]) -> Any:
    """Return the next YAML value: a string, a list, a tuple of a mapping's values, or None where a list ends."""
    import yaml  # noqa: PLC0415

    for event in events:
        if isinstance(event, yaml.ScalarEvent):
            return event.value
        if isinstance(event, yaml.CollectionStartEvent):
            parts = [*iter(functools.partial(_next_value, events), None)]
            return tuple(parts[1::2]) if isinstance(event, yaml.MappingStartEvent) else parts
        if isinstance(event, yaml.CollectionEndEvent):
            return None
        if isinstance(event, yaml.AliasEvent):
            return ""
    return None


def _find_outputs(value: Any) -> Iterator[list[str]]:
    """Yield the lines of every string, list or table column in a parsed value that looks like command output."""
    if isinstance(value, str):
        lines = value.splitlines()
    elif isinstance(value, list) and _are_strings(value):
        lines = value
    else:
        lines = _lines_in_column(value)
        for part in value or ():
            yield from _find_outputs(part)
    if _is_output(lines):
        yield lines


def _lines_in_column(value: Any) -> list[str]:
    """Return the output in a list of flat mappings that each hold one of its lines, or [] for any other value."""
    if not isinstance(value, list) or not all(isinstance(row, tuple) and _are_strings(row) for row in value):
        return []
    column = _column_of_output(value)
    return [] if column is None else [row[column] for row in value]


def _are_strings(values: Iterable[Any]) -> bool:
    return all(isinstance(value, str) for value in values)
