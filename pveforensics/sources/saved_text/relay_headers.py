"""Removes the prefix that a log server, a chat or a parallel shell put before the node's own syslog header."""

import functools
import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.logs.formats.pasted_marks import end_before_closing_marks
from pveforensics.sources.saved_text.line_changes import LineChange, change_each, share_of_lines
from pveforensics.sources.saved_text.whole_lines import DATED_STAMP, WHOLE_LINE, are_of_one_moment

_RELAYED = LazyPattern(rf"(?P<before>.{{1,200}}?)(?<!\w){WHOLE_LINE}", re.DOTALL)
_WHOLE = LazyPattern(WHOLE_LINE)
_SERVER_TIME = LazyPattern(DATED_STAMP)
_MIN_LINES = 3


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that removes the prefix before the node's own header, if most lines have one."""
    lines = lines[:50]
    if share_of_lines(lines, _WHOLE) < 0.5:  # A web page may have other lines around each log line.
        lines = [line for line in lines if _RELAYED.match(line) or _WHOLE.match(line)]
    if len(lines) < _MIN_LINES or share_of_lines(lines, _RELAYED) < 0.5:
        return None
    relayed = [found for line in lines if (found := _RELAYED.match(line))]
    times = [time for found in relayed if (time := _time_of_server(found))]
    # A chat shows only the minute at which someone pasted the lines, which is not the time of the message.
    has_only_minutes = all(time[17:19] == "00" for time in times)
    nearly_all_have_time = len(times) * 10 >= len(relayed) * 9
    is_of_server = nearly_all_have_time and not has_only_minutes
    return change_each(functools.partial(_remove_prefix, is_of_server=is_of_server))


def _remove_prefix(line: str, *, is_of_server: bool) -> str:
    """Return the node's own line, with the server's timestamp if only that has a year and both times agree.

    `is_of_server` means that the prefixes hold the times of a log server. If they do not, a line without a node's
    header loses its first dated timestamp, which is then not the time of the message.
    """
    found = _RELAYED.match(line)
    if found is None:
        return line if is_of_server or _WHOLE.match(line) else _SERVER_TIME.sub("", line, count=1)
    rest = line[found.start("rest") : end_before_closing_marks(line, found.start("stamp"))]
    time = _time_of_server(found) if is_of_server and not found["stamp"][:4].isdigit() else ""
    return f"{time or found['stamp']} {found['host']} {rest}"


def _time_of_server(relayed: re.Match[str]) -> str:
    """Return the timestamp in the prefix if it agrees with that of the node, or else ""."""
    time = _SERVER_TIME.search(relayed["before"])
    return time[0] if time and are_of_one_moment(time[0], relayed["stamp"]) else ""
