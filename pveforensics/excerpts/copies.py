"""Merges the lines of several logs, so that a line that is in both the syslog and the journal appears once."""

import functools
import re
from collections import deque
from collections.abc import Container, Iterable, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.excerpts.log_lines import DatedLine, LineLocation
from pveforensics.timebase import MINUTE, SECOND

_APART_US = 2 * SECOND
_KERNEL_APART_US = 2 * MINUTE  # rsyslog dates the kernel's boot messages when it starts.
_SPACING = re.compile(r"(?:\s|#01[125])+")
_COMPARED = 200  # Logs cut long messages at different lengths.


def wording_of(line: DatedLine) -> tuple[str, str, str]:
    """Return what is equal for the copies of a line in all formats."""
    return line.node, line.program.lower(), _without_spacing(line.message)


@functools.lru_cache(maxsize=2**13)  # Each line of an excerpt is compared several times.
def _without_spacing(message: str) -> str:
    return _SPACING.sub("", message[: 2 * _COMPARED])[:_COMPARED]


def merge_logs(
    lines: Iterable[DatedLine], required: Container[LineLocation], cited: Container[LineLocation]
) -> list[DatedLine]:
    """Return the lines in order of time, each once. A `required` copy always stays, and a `cited` one is preferred."""
    merged: list[DatedLine] = []
    for alike in group_by_key((wording_of(line), line) for line in lines).values():
        if len(alike) == 1:
            merged += alike
            continue
        by_path = group_by_key((line.path, line) for line in alike)
        distinct: list[DatedLine] = []
        for path in sorted(by_path):
            distinct = _add_log(distinct, by_path[path], required, cited)
        merged += distinct
    return sorted(merged, key=lambda line: (line.at.us, line.node, line.path, line.order))


def _add_log(
    known: Sequence[DatedLine],
    added: Sequence[DatedLine],
    required: Container[LineLocation],
    cited: Container[LineLocation],
) -> list[DatedLine]:
    """Pair equal lines of another log with the known ones by time. Each line is the copy of at most one other."""
    waiting = deque(sorted(known, key=lambda line: line.at.us))
    result = []
    for line in sorted(added, key=lambda line: line.at.us):
        apart_us = _KERNEL_APART_US if line.program == "kernel" else _APART_US
        while waiting and waiting[0].at.us < line.at.us - apart_us:
            result.append(waiting.popleft())
        if not waiting or waiting[0].at.us > line.at.us + apart_us:
            result.append(line)
            continue
        pair = (waiting.popleft(), line)
        if all(copy.location in required for copy in pair):
            result += pair
            continue
        precise = min(pair, key=lambda copy: copy.at.error_us)
        best = max(pair, key=lambda copy: (copy.location in required, copy.location in cited, copy is precise))
        result.append(replace(best, at=precise.at))
    return [*result, *waiting]
