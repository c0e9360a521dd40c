"""Reads log lines whose values have labels.

`logcli` prints a time, Loki's labels in braces and the message. Other tools print `name=value` for every field.
A log viewer may show only the node and the unit, in brackets after the time of day.
"""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.line import program_name
from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.log_records import RecordReader

_LABEL = r'(\w+)="((?:[^"\\]|\\.)*)"'
_LINE = LazyPattern(
    rf"(?P<time>\d{{4}}-\d\d-\d\d\S*(?: \d\d:\d\d:\d\d\S*)?)\s+\{{(?P<labels>(?:{_LABEL}[, ]*)*)\}}\s+(?P<line>.*)",
    re.DOTALL,
)
_LABELS = LazyPattern(_LABEL)
_NAMED = LazyPattern(r'(?:^|(?<=\s))([\w.@-]+)=("(?:[^"\\]|\\.)*"|\S*)')
# The group is atomic to prevent catastrophic backtracking on long lines.
_ALL_NAMED = LazyPattern(r'(?>[\w.@-]+=(?:"(?:[^"\\]|\\.)*"|\S*)(?:\s+|$)){3,}$')
_VIEWER_ROW = LazyPattern(
    r"(?P<day>\d{4}-\d\d-\d\d[ T])?(?P<hour>\d{1,2})(?P<rest>:\d\d:\d\d)(?:\.\d+)?(?: (?P<half>[AP])M)?\s+\[(?P<host>[\w.-]+) (?P<unit>[\w.@-]+)\]\s+(?P<line>.*)",
    re.DOTALL,
)


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that turns labeled lines into log lines, if most lines have labels."""
    if share_of_lines(lines, _VIEWER_ROW) >= 0.5:
        return change_each(_convert_viewer_row)
    if share_of_lines(lines, _LINE, _ALL_NAMED) < 0.5:
        return None
    reader = RecordReader([record for line in lines[:100] if (record := _read_line(line))])
    return change_each(lambda line: reader.line(_read_line(line)) or line) if reader.is_log else None


def _read_line(line: str) -> dict[str, str]:
    """Return the fields of a `logcli` line or of a line of `name=value` pairs."""
    found = _LINE.match(line)
    if found:
        return {**dict(_LABELS.findall(found["labels"])), "time": found["time"], "line": found["line"]}
    return {
        name: re.sub(r"\\(.)", r"\1", value[1:-1]) if value[:1] == '"' else value
        for name, value in _NAMED.findall(line)
    }


def _convert_viewer_row(line: str) -> str:
    """Turn a row such as `3:04:05 PM [pve1 corosync.service] message` into a log line."""
    found = _VIEWER_ROW.match(line)
    if found is None:
        return line
    hour = int(found["hour"]) % 12 + 12 * (found["half"] == "P") if found["half"] else int(found["hour"])
    return (
        f"{found['day'] or ''}{hour:02}{found['rest']} {found['host']} {program_name(found['unit'])}: {found['line']}"
    )
