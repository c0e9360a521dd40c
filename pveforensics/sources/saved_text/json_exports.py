"""Reads the JSON exports of log servers and `dmesg --json`: one object per line, or one document with a list."""

import itertools
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import msgspec

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.damaged_json import find_objects
from pveforensics.sources.saved_text.line_changes import LineChange, RecordChange, join_lines
from pveforensics.sources.saved_text.log_records import RecordReader
from pveforensics.sources.saved_text.whole_lines import WHOLE_LINE

_decode = msgspec.json.Decoder().decode
_SAMPLE = 50
_UPTIME = LazyPattern(r"\d{1,9}\.\d+")
_DEEPEST = 12
_TAGGED = LazyPattern(r"(\S{10,35})\t([\w.-]+)\t\{")
"""Fluentd writes the time and the tag before the object."""
_BRACKET = LazyPattern(rf" *[{{\[](?!')|{_TAGGED.pattern}")
_RECORD = LazyPattern(rf'[ \[]*\{{ *"|{_TAGGED.pattern}')
"""This matches a line that begins a record, unlike list brackets or a program's own messages between records."""
_OF_CLUSTER_LOG = ('"uid"', '"msg"', '"pri"', '"tag"', '"user"')
"""These are the keys of the pmxcfs cluster log, which has its own reader that understands its node names."""
_MESSAGE = LazyPattern(r'"(?:message|msg|_raw|line|log|values|event)"\s*:', re.IGNORECASE)
_TIME = LazyPattern(r'"(?:@timestamp|(?:_?_[a-z_]+_)?timestamp|_time|time|date|datetime|ts|values)"\s*:', re.IGNORECASE)
_QUOTED_LINE = LazyPattern(rf'(?:["\'`]|\\n)(?:<\d{{1,3}}>)?{WHOLE_LINE}')
_BETWEEN_RECORDS = LazyPattern(r'\}\s*,\s*\{\s*"')
"""This matches the gap between two objects, which identifies a list whose beginning is missing."""
_LISTS = ("hits", "data", "result", "dmesg", "results", "logs", "messages", "items", "events", "entries")
"""Log servers keep the list of records under one of these keys."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that turns JSON records into log lines, unless their format has a reader of its own."""
    text = "\n".join(lines)
    first = next((index for index, line in enumerate(lines[:8]) if _BRACKET.match(line)), None)
    if first is None and not _BETWEEN_RECORDS.search(text):
        return None
    if all(name in text[:4096] for name in _OF_CLUSTER_LOG):
        return None
    start = first or 0
    sample = [line for line in lines[start : start + _SAMPLE] if line.strip()]
    records = [record for line in sample if (record := read_object(line))]
    reader = RecordReader(records)
    if len(records) * 2 > len(sample) and reader.is_log:
        return _JsonLines(reader)
    return _JsonDocument() if _may_contain_log(text) else None


def _may_contain_log(text: str) -> bool:
    """Return whether a JSON document has the key of `dmesg`, a quoted log line, or keys for message and time."""
    if '"dmesg"' in text[:200] or _QUOTED_LINE.search(text):
        return True
    return bool(_MESSAGE.search(text) and _TIME.search(text))


def read_object(line: str) -> dict[str, str]:
    """Return the JSON object on a line with flat keys such as `host.name`, or {} if the line holds no object."""
    line = line.strip()
    if not line.startswith("{"):
        line = _TAGGED.sub(r'{"time":"\1","tag":"\2",', line, count=1)
    line = line.rstrip(",").replace("\t", " ")  # An editor may have put tabs into strings, which JSON forbids.
    # The first and the last line of a list have its brackets.
    if line.startswith("[{"):
        line = line.removeprefix("[")
    if line.endswith("}]"):
        line = line.removesuffix("]")
    try:
        return _flatten(_decode(line)) if line.startswith("{") and line.endswith("}") else {}
    except (msgspec.DecodeError, RecursionError, UnicodeError):
        return {}


def _flatten(found: Mapping[str, Any], head: str = "", depth: int = 0) -> dict[str, str]:
    """Return nested objects as one mapping of strings, so that `{"host": {"name": "a"}}` gives the key `host.name`.

    `head` is the prefix for the keys. A list is reduced to its first value, and null values are dropped.
    """
    flat: dict[str, str] = {}
    for name, value in found.items():
        if isinstance(value, dict) and depth < 6:
            flat.update(_flatten(value, f"{head}{name}.", depth + 1))
        elif isinstance(value, list):
            flat[f"{head}{name}"] = str(value[0]) if value and isinstance(value[0], str | int | float) else ""
        elif value is not None:
            flat[f"{head}{name}"] = str(value)
    return flat


class _JsonLines(RecordChange):
    """Turns one JSON object per line into one log line each."""

    def __init__(self, reader: RecordReader) -> None:
        self._reader = reader

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        self.damaged = 0
        for line in lines:
            record = read_object(line)
            self.damaged += not record and _RECORD.match(line) is not None
            yield self._reader.line(record)


class _JsonDocument(RecordChange):
    """Turns the list of records in a JSON document into log lines, and leaves a document without one unchanged."""

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        source, self.damaged = iter(lines), 0
        text = self.take_whole(source)
        without_title = itertools.dropwhile(lambda line: not _BRACKET.match(line), text)
        try:
            document = _decode(join_lines(without_title))
        except (msgspec.DecodeError, RecursionError, UnicodeError):
            document, self.damaged = find_objects("\n".join(text))
        records = _find_records(document)
        self.missing_records = describe_missing_records(document, len(records))
        reader = RecordReader(records[:_SAMPLE])
        # `dmesg --json` writes these three keys, with the uptime as the time.
        kernel = [
            record
            for record in records
            if record.keys() >= {"msg", "pri", "time"} and _UPTIME.fullmatch(record["time"])
        ]
        if isinstance(output := _value_at(document, "out-data"), str):  # `qm guest exec` prints this.
            yield from output.splitlines()
        elif len(kernel) * 2 > len(records):
            yield from (f"[{float(record['time']):12.6f}] {record['msg']}" for record in kernel)
        elif reader.is_log:
            # In a damaged document, an object without a time may be only a fragment of a record.
            dated = [record for record in records if record.get(reader.time)]
            whole = dated if self.damaged else records
            newest_first = bool(dated) and dated[0][reader.time] > dated[-1][reader.time]
            yield from map(reader.line, reversed(whole) if newest_first else whole)
        else:
            # The document is not a log, so it is passed on unchanged and without problems.
            self.damaged, self.exceeds_limit, self.missing_records = 0, False, ""
            yield from itertools.chain(text, source)


def _find_records(found: Any) -> list[dict[str, str]]:
    """Return the log records in a decoded JSON value, wherever the log server put them."""
    if isinstance(found, dict):
        for name in _LISTS:
            if records := _find_records(found.get(name)):
                return records
        return _find_lines(found)
    objects = [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []
    if not objects:
        return _find_lines(found)
    if "values" in objects[0]:
        return _read_loki_streams(objects)
    records = [_flatten(each) for each in objects]
    lines = _find_lines(found)
    # Records with many log lines each are chat messages into which someone pasted a log.
    is_log = len(lines) <= 2 * len(records) and RecordReader(records[:_SAMPLE]).is_log
    return records if is_log else lines or records


def _read_loki_streams(streams: list[dict[str, Any]]) -> list[dict[str, str]]:
    """Return the records of all Loki streams by time. A stream has labels and a list of `[timestamp, line]` pairs."""
    records = []
    for stream in streams:
        for pair in stream.get("values") or ():
            if isinstance(pair, list) and len(pair) >= 2:
                labels = _flatten(stream.get("stream") or {})
                records.append({**labels, "timestamp": str(pair[0]), "line": str(pair[1])})
    return sorted(records, key=lambda record: record["timestamp"])


def _find_lines(found: Any, depth: int = 0) -> list[dict[str, str]]:
    """Return all log lines in the strings of a document, which is how tools like Ansible store command output."""
    if isinstance(found, str):
        return [{"line": line} for line in found.replace("```", "\n").splitlines() if re.match(WHOLE_LINE, line)]
    if depth >= _DEEPEST or not isinstance(found, dict | list):
        return []
    parts = found.values() if isinstance(found, dict) else found
    return [record for part in parts for record in _find_lines(part, depth + 1)]


def describe_missing_records(response: Any, returned: int) -> str:
    """Return why a response with `returned` records is incomplete, or an empty string if nothing shows that."""
    if not isinstance(response, dict):
        return ""
    return " and ".join((*_shortfall(response, returned), *_interruptions(response)))


def _shortfall(response: dict[str, Any], returned: int) -> Iterator[str]:
    """Yield a clause if the server counted more matches than it returned."""
    totals = (
        _count_at(response, "hits", "total"),  # Elasticsearch before version 7
        _count_at(response, "hits", "total", "value"),  # Elasticsearch and OpenSearch
        _count_at(response, "total_results"),  # Graylog
        _count_at(response, "data", "stats", "summary", "totalEntriesReturned"),  # Loki
    )
    total = max(totals)
    # Elasticsearch stops counting at a threshold, and then reports that threshold as a lower bound.
    if _value_at(response, "hits", "total", "relation") == "gte":
        yield f"the export has only {returned:,} of more than {max(total, returned):,} matching log lines"
    elif total > returned:
        yield f"the export has only {returned:,} of {total:,} matching log lines"


def _interruptions(response: dict[str, Any]) -> Iterator[str]:
    """Yield a clause for each reason why the server did not search all of its data."""
    if response.get("out-truncated"):
        yield "the guest agent returned only the beginning of the output"
    if response.get("timed_out") is True:
        yield "the search timed out on the log server"
    if response.get("terminated_early") is True:
        yield "the log server ended the search early"
    if failed := _count_at(response, "_shards", "failed"):
        yield f"the search failed on {failed:,} of the log server's shards"
    warnings = response.get("warnings")
    if isinstance(warnings, list) and any("partial" in str(warning).lower() for warning in warnings):
        yield "the log server returned partial results"


def _value_at(found: Any, *keys: str) -> Any:
    for key in keys:
        found = found.get(key) if isinstance(found, dict) else None
    return found


def _count_at(response: dict[str, Any], *keys: str) -> int:
    """Return the number under these keys, or 0 if there is none."""
    value = _value_at(response, *keys)
    return value if isinstance(value, int) and value > 0 else 0
