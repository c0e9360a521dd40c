"""Reads records that list one field per line, as in XML, Kibana's document view and PowerShell's `Format-List`."""

import functools
import itertools
from collections import Counter
from collections.abc import Container, Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.character_references import resolve_references
from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.log_records import RecordReader

_FIELD = LazyPattern(
    r'(?:- )?[\s"\[]*(?P<name>@?[A-Za-z_][\w.@-]{0,60})["\]]? *(?:\t|=>|[:|](?= )|=(?= "))\s*(?P<value>.*)'
)
_ELEMENT = LazyPattern(r"<([A-Za-z_][\w.:-]{0,60})(?: [^<>]{0,200})?>([^<>]*)</\1>")
_BELOW_VALUE = LazyPattern(r' {8,}+[^"]')
_OF_JSON = LazyPattern(r'\s*"[^"]{1,60}"\s*:')
_CONTINUATION = LazyPattern(r" {8,}+(?!<)|\s*[\w(/'.]")
"""This matches the continuation of a value, which consoles indent, but not a separator between records."""
_MIN_RECORDS = 3


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that turns each record into one line, if the fields are those of a log."""
    filled = [line for line in lines[:200] if line.strip()]
    if any(map(_OF_JSON.match, filled[:_MIN_RECORDS])):
        return None  # JSON has its own readers, and the one for the journal also handles boots and kernel lines.
    names = _find_recurring_names(filled)
    if not names:
        return None
    width, indent = _measure_wrapping(lines[:200], names)
    read = functools.partial(_read_records, names=names, width=width, indent=indent)
    reader = RecordReader([record for record in read(filled) if record])
    return (lambda source: map(reader.line, read(source))) if reader.is_log else None


def _find_recurring_names(filled: list[str]) -> set[str]:
    """Return the field names that recur, or an empty set if the lines are not a list of similar records.

    Such a list has at least two names and a field for every second line, and its names occur at least `_MIN_RECORDS`
    times on average.
    """
    counts = Counter(name for line in filled for name, _ in _fields_of(line))
    if len(counts) < 2 or counts.total() * 2 < len(filled) or counts.total() < _MIN_RECORDS * len(counts):
        return set()
    return {name for name, count in counts.items() if count >= _MIN_RECORDS}


def _measure_wrapping(lines: list[str], names: Container[str]) -> tuple[int, int]:
    """Return the width at which values are broken, or 0 if it varies, and the indent of their continuation lines.

    A console breaks lines at its width, and in some languages it does so within words.
    """
    breaks = [
        (before, rest) for before, rest in itertools.pairwise(lines) if before.strip() and _continues_value(rest, names)
    ]
    indent = min((len(rest) - len(rest.lstrip()) for _, rest in breaks), default=0)
    if len(breaks) < _MIN_RECORDS:
        return 0, indent
    width, count = Counter(len(before.rstrip("\r")) for before, _ in breaks).most_common(1)[0]
    return (width if count * 10 >= len(breaks) * 8 else 0), indent


def _fields_of(line: str) -> list[tuple[str, str]]:
    """Return the names and values of the fields on a line. Only a line of XML can have several."""
    if "</" in line:
        return [(name, resolve_references(value)) for name, value in _ELEMENT.findall(line)]
    found = None if _BELOW_VALUE.match(line) else _FIELD.match(line)
    if found is None:
        return []
    value = found["value"]
    return [(found["name"], value.rstrip(",") if value.startswith('"') or " " not in value else value)]


def _continues_value(line: str, names: Container[str]) -> bool:
    """Return whether a line continues the value above it instead of starting with one of the field names."""
    return _CONTINUATION.match(line) is not None and not any(name in names for name, _ in _fields_of(line))


def _read_records(lines: Iterable[str], names: Container[str], width: int, indent: int) -> Iterator[dict[str, str]]:
    """Yield each record when the next one begins, and an empty record for every other line to keep line numbers.

    A line of exactly `width` characters is joined to its continuation without a space.
    """
    record: dict[str, str] = {}
    previous_length = 0
    for line in lines:
        ended = False
        fields = _fields_of(line)
        if record and _continues_value(line, names):
            record[next(reversed(record))] += line[indent:].rstrip() if previous_length == width else f" {line.strip()}"
            fields = []
        previous_length = len(line.rstrip("\r"))
        for name, value in fields:
            # A repeated field name begins the next record.
            if name in record:
                yield _unquote_values(record)
                record, ended = {}, True
            record[name] = value
        if not ended:
            yield {}
    yield _unquote_values(record)


def _unquote_values(record: dict[str, str]) -> dict[str, str]:
    """Return the record without the quotation marks around its values."""
    quoted = {
        name: value for name, value in record.items() if len(value) > 1 and value[0] == value[-1] and value[0] in "'\""
    }
    return record | {
        name: value[1:-1].replace("\\" + value[0], value[0]).replace("''", "'") for name, value in quoted.items()
    }
