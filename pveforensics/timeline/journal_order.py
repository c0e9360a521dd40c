"""Merges the logs of one node into one sequence, in which each file keeps its order and each message occurs once."""

import heapq
import itertools
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

import numpy as np

from pveforensics.common.span_index import SpanIndex
from pveforensics.sources.logfiles import log_of_file
from pveforensics.timebase import SECOND
from pveforensics.timeline.journal_spool import LogEntry, SpooledLog
from pveforensics.timeline.line_times import LineCalendar

_JOURNAL = ""
"""All journal files of a node form one log, which has this name."""


class NodeLog(NamedTuple):
    """A file, and the host names under which the node wrote to it."""

    file: SpooledLog
    hosts: frozenset[str]

    def entries(self) -> Iterator[LogEntry]:
        """Yield the entries of the node in a journal."""
        return (entry for block in self.file.blocks() for entry in block if entry.host in self.hosts)


def merge_entries(logs: Sequence[NodeLog], calendar: LineCalendar) -> Iterator[LogEntry]:
    """Yield the entries of the journals, and those of text logs for the times that no journal covers."""
    journals = [log for log in logs if log.file.is_journal]
    texts = [log for log in logs if not log.file.is_journal]
    if not texts:
        return _merge_journals(journals)
    # The journal of a user has only a small part of the messages.
    covered = [period for log in journals if "/user-" not in f"/{log.file.path}" for period in _periods(log.entries())]
    streams = [zip(itertools.repeat(_JOURNAL), _merge_journals(journals))]
    for log in texts:
        entries = _outside(covered, _dated_entries(log, calendar))
        streams.append(zip(itertools.repeat(log_of_file(log.file.path)), entries))
    return _without_copies(heapq.merge(*streams, key=lambda item: item[1].at))


def _merge_journals(journals: Sequence[NodeLog]) -> Iterator[LogEntry]:
    """Yield the entries by boot and by the monotonic clock, which no change of the time disturbs."""
    ranks = _rank_boots(log.file.last_times for log in journals)
    streams = (zip(itertools.repeat(log.file.path), log.entries()) for log in journals)
    merged = heapq.merge(*streams, key=lambda item: (ranks[item[1].boot], item[1].monotonic))
    last_path, last = "", None
    for path, entry in merged:
        # Two collections of a node have the same entries.
        is_copy = last is not None and path != last_path and _identity(entry) == _identity(last)
        if is_copy:
            continue
        if last is not None and entry.boot != last.boot:
            entry.separator = f"-- Boot {entry.boot} --"
        last_path, last = path, entry
        yield entry


def _identity(entry: LogEntry) -> tuple[str, int, int]:
    return entry.boot, entry.monotonic, entry.at


def _rank_boots(files: Iterable[dict[str, int]]) -> dict[str, tuple[int, str]]:
    """Return a sort key for each boot: its last time, because a boot can begin with a wrong clock.

    A boot still follows the one before it in the same file.
    """
    latest: dict[str, int] = {}
    successions: list[tuple[str, str]] = []
    for last_times in files:
        successions += itertools.pairwise(last_times)
        for boot, at in last_times.items():
            latest[boot] = max(at, latest.get(boot, at))
    for earlier, later in successions:
        latest[later] = max(latest[later], latest[earlier] + 1)
    return {boot: (at, boot) for boot, at in latest.items()}


def _periods(entries: Iterable[LogEntry]) -> list[tuple[int, int]]:
    """Return the times that a journal covers. A reboot or a step of the clock interrupts them."""
    periods: list[tuple[int, int]] = []
    boot, started = "", 0
    for entry in entries:
        is_continued = entry.boot == boot and abs(entry.received - entry.monotonic - started) < SECOND
        begin = periods.pop()[0] if is_continued else entry.received
        periods.append((begin, entry.received))
        boot, started = entry.boot, entry.received - entry.monotonic
    return periods


def _outside(periods: Sequence[tuple[int, int]], entries: Iterable[LogEntry]) -> Iterator[LogEntry]:
    """Yield the entries outside the periods and in their last second, of which a crash can have cost the journal a part."""
    inner = [(begin, end - SECOND) for begin, end in periods if begin <= end - SECOND]
    index = SpanIndex(inner, lambda period: period)
    return (entry for entry in entries if entry.written or not index.touching(entry.at, entry.at))


def _dated_entries(log: NodeLog, calendar: LineCalendar) -> Iterator[LogEntry]:
    """Yield the node's entries in a text log. One that cannot be dated keeps its timestamp as it was written."""
    hosts = log.file.hosts
    columns = (
        list(np.array([(entry.at, entry.form, entry.line, hosts[entry.host]) for entry in block], np.int64).T)
        for block in log.file.blocks()
    )
    for block, moments in zip(log.file.blocks(), calendar.date(log.file, columns), strict=True):
        for entry, at, basis in zip(block, moments.us.tolist(), moments.basis.tolist(), strict=True):
            entry.at = at
            if basis >= 0:
                entry.written = ""
            if entry.host in log.hosts:
                yield entry


def _without_copies(items: Iterable[tuple[str, LogEntry]]) -> Iterator[LogEntry]:
    """Yield each message of a second as often as the log that has it most often. syslog and kern.log share lines."""
    for _, of_second in itertools.groupby(items, key=lambda item: item[1].at // SECOND):
        in_log: Counter[tuple[str, ...]] = Counter()
        written: Counter[tuple[str, ...]] = Counter()
        for log, entry in of_second:
            message = (entry.program, entry.pid, entry.message)
            in_log[log, *message] += 1
            if in_log[log, *message] > written[message]:
                written[message] += 1
                yield entry
