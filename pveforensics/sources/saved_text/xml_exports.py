"""Reads the XML exports of log servers, in which each field of a record is an element."""

from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.character_references import resolve_references
from pveforensics.sources.saved_text.line_changes import LineChange
from pveforensics.sources.saved_text.log_records import RecordReader

_ELEMENT = LazyPattern(r"<([A-Za-z_][\w.:-]{0,60})(?: [^<>]{0,200})?>([^<>]*)</\1>")
_MIN_RECORDS = 3


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that turns each record into one line, if the fields are those of a log."""
    records = [record for record in _read_records(lines[:200]) if record]
    if len(records) < _MIN_RECORDS:
        return None
    reader = RecordReader(records)
    return (lambda source: map(reader.line, _read_records(source))) if reader.is_log else None


def _read_records(lines: Iterable[str]) -> Iterator[dict[str, str]]:
    """Yield each record when the next one begins, and an empty record for every other line to keep line numbers."""
    record: dict[str, str] = {}
    for line in lines:
        ended = False
        for name, value in _ELEMENT.findall(line) if "</" in line else ():
            # A repeated field name begins the next record.
            if name in record:
                yield record
                record, ended = {}, True
            record[name] = resolve_references(value)
        if not ended:
            yield {}
    yield record
