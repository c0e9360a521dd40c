"""Listed fields: one field a line, record below record, as XML, Kibana's view of a document, databases and PowerShell's `Format-List` have them."""

import functools
import html
import itertools
import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator

from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.log_records import RecordReader

_FIELD = re.compile(
    r'(?:- )?[\s"\[]*(?P<name>@?[A-Za-z_][\w.@-]{0,60})["\]]? *(?:\t|=>|[:|](?= )|=(?= "))\s*(?P<value>.*)'
)
_ELEMENT = re.compile(r"<([A-Za-z_][\w.:-]{0,60})(?: [^<>]{0,200})?>([^<>]*)</\1>")
_BELOW_VALUE = re.compile(r' {8,}+[^"]')
_OF_JSON = re.compile(r'\s*"[^"]{1,60}"\s*:')
_GOES_ON = re.compile(r" {8,}+(?!<)|\s*[\w(/'.]")
"""How the rest of a value begins, and nothing that stands between records. Consoles put it below the value."""
_LEAST = 3


def find_change(lines: list[str]) -> LineChange | None:
    """What makes a line of each record, if the fields are those of a log."""
    filled = [line for line in lines[:200] if line.strip()]
    if any(
        map(_OF_JSON.match, filled[:_LEAST])
    ):  # it has readers of its own, that of the journal also for boots and lines of the kernel
        return None
    named = Counter(name for line in filled for name, _ in _fields_of(line))
    if named.total() * 2 < len(filled) or named.total() < _LEAST * len(named) or len(named) < 2:
        return None
    names = {name for name, often in named.items() if often >= _LEAST}
    breaks = [
        (before, rest) for before, rest in itertools.pairwise(lines[:200]) if before.strip() and _goes_on(rest, names)
    ]
    widths = Counter(len(before.rstrip("\r")) for before, _ in breaks).most_common(1)
    # a console breaks lines at its width, in some languages within words
    width = widths[0][0] if widths and len(breaks) >= _LEAST and widths[0][1] * 10 >= len(breaks) * 8 else 0
    indent = min((len(rest) - len(rest.lstrip()) for _, rest in breaks), default=0)
    read = functools.partial(_read_records, names=names, width=width, indent=indent)
    reader = RecordReader([record for record in read(filled) if record])
    return (lambda source: map(reader.line, read(source))) if reader.is_log else None


def _fields_of(line: str) -> list[tuple[str, str]]:
    """Names and values: several in a line of XML."""
    if "</" in line:
        return [(name, html.unescape(value)) for name, value in _ELEMENT.findall(line)]
    found = None if _BELOW_VALUE.match(line) else _FIELD.match(line)
    if found is None:
        return []
    value = found["value"]
    return [(found["name"], value.rstrip(",") if value.startswith('"') or " " not in value else value)]


def _goes_on(line: str, names: Container[str]) -> bool:
    """True for a line that begins with none of the names: it goes on with the value before it."""
    return _GOES_ON.match(line) is not None and not any(name in names for name, _ in _fields_of(line))


def _read_records(lines: Iterable[str], names: Container[str], width: int, indent: int) -> Iterator[dict[str, str]]:
    """The records, each where the next one begins, and an empty one for each line within them; lines of that width go on without a blank."""
    record: dict[str, str] = {}
    written = 0
    for line in lines:
        ended = False
        fields = _fields_of(line)
        if record and _goes_on(line, names):
            record[next(reversed(record))] += line[indent:].rstrip() if written == width else f" {line.strip()}"
            fields = []
        written = len(line.rstrip("\r"))
        for name, value in fields:
            if name in record:
                yield _take_quotes(record)
                record, ended = {}, True
            record[name] = value
        if not ended:
            yield {}
    yield _take_quotes(record)


def _take_quotes(record: dict[str, str]) -> dict[str, str]:
    """The values without the quotation marks that some have around them."""
    quoted = {
        name: value for name, value in record.items() if len(value) > 1 and value[0] == value[-1] and value[0] in "'\""
    }
    return record | {
        name: value[1:-1].replace("\\" + value[0], value[0]).replace("''", "'") for name, value in quoted.items()
    }
