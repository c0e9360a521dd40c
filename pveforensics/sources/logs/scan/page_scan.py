"""Scans a long text log by page. numpy dates and counts all lines, and only the few with a literal are parsed."""

import itertools
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from pveforensics.sources.host_names import machine_name
from pveforensics.sources.logs.formats.line import LineFormat, ParsedLine
from pveforensics.sources.logs.scan.by_line import read_lines, tell_lines
from pveforensics.sources.logs.scan.floods import search_page, thin_floods
from pveforensics.sources.logs.scan.line_batches import LONGEST_LINE, LineSink, whole_line_pieces
from pveforensics.sources.logs.scan.log_page import (
    MINUTE,
    MOST_ALIKE,
    Indexes,
    LogPage,
    Mask,
    minute_column,
    page_without_padding,
)
from pveforensics.sources.logs.scan.matcher import Matcher, find_anchors
from pveforensics.sources.logs.scan.routine_choice import FAR_BEFORE, PageHits, RoutineChoice
from pveforensics.sources.logs.scan.text_scan import TextScan
from pveforensics.sources.readings import WrittenStamp

SIZE = 4 << 20
"""The size of a page in bytes."""

LEAST = 1 << 16
"""The size in bytes below which numpy is not worth its overhead."""

NEAR = 2
"""The number of lines before and after a line with a literal that are read with it."""

_FIRST_SAMPLE, _SAMPLE = 1 << 20, 1 << 14
"""The bytes that are sampled for hosts and programs, at the beginning of the first page and of each later one."""

_MOST_HEADS = 10_000


def scan_by_page(chunks: Iterable[bytes], scan: TextScan, matcher: Matcher, sink: LineSink | None = None) -> None:
    """Scan a log with the same events as `scan_by_line`. Only the line counts by host are estimates."""
    reader = _PageScan(scan, matcher)
    for piece in whole_line_pieces(chunks, SIZE):
        tell_lines(sink, scan.lines + 1, piece)
        line_starts: Sequence[int] = ()
        for data, column in _parts_of_one_format(piece):
            first = scan.lines + 1
            page = _page_to_scan(data, column, first, is_padded=scan.collector.is_padded)
            if page is None:
                read_lines(scan, first, data, find_anchors(matcher, data, scan.anchors))
            else:
                reader.take(page)
                line_starts = page.starts.data if page.data is piece else ()
        if scan.keeper is not None:
            scan.keeper.take(piece, line_starts)
        del piece, data, page  # Otherwise, they stay in memory while the next page is assembled.
    scan.finish()


def _page_to_scan(data: bytes, column: int | None, first: int, *, is_padded: bool) -> LogPage | None:
    """Return the lines from number `first` on as a page, or None if they must be read one by one.

    A converted log `is_padded` with empty lines that only keep the line numbers. A journal export has one per field.
    """
    if len(data) < LEAST:
        return None
    page = None
    if column is not None:
        page = LogPage(data, column, first)
    elif is_padded:
        page = page_without_padding(data, first)
    # Dating in bulk requires that at least half of the lines have their timestamp in the expected column.
    return page if page is not None and 2 * np.count_nonzero(page.stamped) >= len(page) else None


def _parts_of_one_format(data: bytes) -> Iterator[tuple[bytes, int | None]]:
    """Split a page where the timestamp format changes, as after an upgrade. Yield each part with its minute column."""
    column = minute_column(data)
    if column is not None and minute_column(data[-_SAMPLE:]) not in (column, None):
        page = LogPage(data, column)
        behind = np.flatnonzero(page.stamped)[-1] + 1
        if behind < len(page):
            cut = page.starts.item(behind)
            yield data[: cut - 1], column
            data = data[cut:]
            column = minute_column(data)
    yield data, column


class _PageScan:
    """Scans consecutive pages of one file."""

    def __init__(self, scan: TextScan, matcher: Matcher) -> None:
        self._scan = scan
        self._matcher = matcher
        self._routine = RoutineChoice(scan)
        self._heads: dict[bytes, tuple[LineFormat, ParsedLine] | None] = {}

    def take(self, page: LogPage) -> None:
        """Read a page that follows the lines read so far."""
        self._estimate_line_counts(page)
        self._scan.counts_lines = False
        time_hints = range(len(self._scan.index.texts), self._scan.anchors)
        hits = PageHits(page, search_page(page, self._matcher, time_hints), self._scan.index, self._scan.anchors)
        before = np.array(hits.separators, np.int64) - 1
        page.alone[before] = page.stamped[before]  # A separator never continues the line above it.
        torn = page.lines_with_nul_bytes()
        page.alone[torn] = False  # Such a line must be parsed even if it begins with a timestamp.
        self._count_alarming(page, hits.alarming)
        begin = 0
        hosts = self._find_hosts(page)
        # The page is read in stretches, which are cut around lines with NUL bytes and after boot separators. With
        # several hosts, they are also cut at each line that may be the first message of a boot.
        edges = {edge for line in torn for edge in (line, line + 1)}
        edges.update(separator + 1 for separator in self._candidate_separators(page, hits.separators, hosts))
        boots = (
            set(hits.lines[np.isin(hits.literals, [*self._scan.index.boot_anchors])].tolist())
            if len(hosts) > 1
            else set()
        )
        for end in (*sorted(edges | boots), len(page)):
            if begin < end:
                filled = (text for line in range(begin, end) if (text := page.line(line).strip("\0")).strip())
                self._scan.begin_stretch(next(filled, ""), is_boot=begin in boots)
                shifts = self._date_lines(page, hosts, (begin, end))
                self._take_stretch(page, hits, shifts, (begin, end))
            begin = end
        self._scan.lines = page.numbers.item(-1)
        self._scan.counts_lines = True

    def _count_alarming(self, page: LogPage, alarming: Indexes) -> None:
        lines, counts = thin_floods(page, alarming)
        self._scan.alarming.take(zip(page.numbers[lines].tolist(), page.raw_lines(lines), counts.tolist(), strict=True))

    def _take_stretch(self, page: LogPage, hits: PageHits, shifts: Indexes, stretch: tuple[int, int]) -> None:
        """Process a range of lines of one boot.

        Frequent routine lines are stored unparsed. Of the rest, only lines with a search hit, overlong lines and lines
        without a timestamp or with a continuation are parsed. The lines around the hits serve as context.
        """
        begin, end = stretch
        found = self._routine.keep(page, hits, shifts, stretch)
        overlong = np.flatnonzero(page.ends[begin:end] - page.starts[begin:end] > LONGEST_LINE) + begin
        # Overlong lines are read too, so that their truncation is reported.
        found |= {line: found.get(line, set()) for line in overlong.tolist()}
        for start, stop in _ranges_to_read(found, page, begin, end):
            if start and page.numbers.item(start - 1) > self._scan.lines:
                self._scan.leave_out_lines()
                self._scan.lines = page.numbers.item(start - 1)
            for line, text in enumerate(page.lines(start, stop), start):
                number = page.numbers.item(line)
                self._pass_padding(number - 1)
                if line in found or not page.alone.item(line):
                    self._scan.read_line(number, text, found.get(line))
                else:
                    self._scan.pass_line(number, text)

    def _pass_padding(self, last: int) -> None:
        """Account for any empty lines up to the number `last` that were removed. They end the current record."""
        if self._scan.lines < last:
            self._scan.read_line(last, "", None)

    def _date_lines(self, page: LogPage, hosts: dict[str, Indexes], stretch: tuple[int, int]) -> Indexes:
        """Record which periods a range of lines covers, for each host and for the log as a whole.

        The lines are divided into runs without a gap or a clock step, and only the first and last timestamp of each run
        are fully parsed. The other lines yield only their day and time. Therefore return, for each line of the page,
        the microseconds that its month and year add to those, or -1 if they are unknown.
        """
        shifts = np.full(len(page), -1, np.int64)
        steps = np.ones(len(page), np.bool_)
        # Each host is dated separately first, so that a difference between two hosts' clocks is not taken for a step.
        for lines_of_host in hosts.values():
            lines = lines_of_host[slice(*np.searchsorted(lines_of_host, stretch))]
            steps[lines] = False
            for line, host, stamp, goes_on in self._ends_of_runs(page, lines):
                steps[line] = self._scan.host_runs.add(
                    host, stamp, page.numbers.item(line), page.line(line), goes_on=goes_on
                )
                if not goes_on:
                    shifts[lines[np.searchsorted(lines, line) :]] = page.shift(line, stamp)
        # The second pass covers the log as a whole, and dates the lines that have no known host.
        lines = np.flatnonzero(page.stamped[slice(*stretch)]) + stretch[0]
        lines_without_host = lines[(shifts < 0).take(lines)]
        for line, _, stamp, goes_on in self._ends_of_runs(page, lines, steps):
            self._scan.note_stamp(
                page.numbers.item(line), page.line(line), stamp, steps=not goes_on and steps.item(line)
            )
            if len(lines_without_host) and not goes_on:
                shifts[lines_without_host[np.searchsorted(lines_without_host, line) :]] = page.shift(line, stamp)
        return shifts

    def _find_hosts(self, page: LogPage) -> dict[str, Indexes]:
        """Return the indexes of the timestamped lines, by host."""
        found: dict[str, Indexes] = {}
        for lines in itertools.islice(page.lines_alike(np.flatnonzero(page.stamped), b" "), MOST_ALIKE):
            read = self._scan.reader.read(page.line(lines.item(0)))
            if read is not None and (name := machine_name(read[1].host)):
                found[name] = np.union1d(found[name], lines) if name in found else lines
        return found

    def _candidate_separators(self, page: LogPage, separators: list[int], hosts: dict[str, Indexes]) -> Iterator[int]:
        """Yield the separators that may begin a boot.

        In a merged journal, most separators only return to the boot that the host of the next line was already in.
        """
        names = ["", *hosts]
        host_of_line = np.zeros(len(page) + 1, np.int64)
        for number, lines in enumerate(hosts.values() if separators else (), 1):
            host_of_line[lines] = number
        last_separator_of_host: dict[str, bytes] = {}
        hosts_seen: set[str] = set()
        ended_boots: set[bytes] = set()
        is_merged = self._scan.separators.are_of_several
        for separator in separators:
            above = names[host_of_line.item(separator - 1)]
            below = names[host_of_line.item(separator + 1)]
            text = page.data[page.starts.item(separator) : page.ends.item(separator)].rstrip()
            fills_line = text.endswith(b"--")
            names_boot = fills_line and not text.endswith(b"Reboot --")
            repeats_last = fills_line and last_separator_of_host.get(below) == text
            resumes_boot = repeats_last and "" not in (above, below) and (above != below or names_boot)
            if not is_merged or (hosts and not resumes_boot):
                yield separator
            hosts_seen |= {above, below} - {""}
            # A log without host names is merged if a boot resumes after another one. Its boots then have no known host.
            is_merged |= len(hosts_seen) > 1 or (not hosts and names_boot and text in ended_boots)
            ended_boots |= {last_separator_of_host.get(below, b"")} - {text}
            last_separator_of_host[below] = text

    def _ends_of_runs(
        self, page: LogPage, lines: Indexes, steps: Mask | None = None
    ) -> Iterator[tuple[int, str, WrittenStamp, bool]]:
        """Yield the first and the last line of each run of `lines` that has no gap or clock step.

        Each item is the line index, the host, the timestamp, and whether an earlier line of the same run was yielded.
        Lines whose timestamp cannot be parsed are left out. `steps` masks the lines before which a run may end.
        """
        for run in page.runs(lines, steps):
            continues_run = False
            for line in dict.fromkeys(run):
                if (read := self._scan.reader.read(page.line(line))) is not None and read[1].stamp is not None:
                    yield line, read[1].host, read[1].stamp, continues_run
                    continues_run = True

    def _estimate_line_counts(self, page: LogPage) -> None:
        """Estimate the number of lines of each format, host and program from a sample at the beginning of the page."""
        size = _FIRST_SAMPLE if self._scan.lines == 0 else _SAMPLE
        sample = page.data if len(page.data) <= size else page.data[: page.data.rfind(b"\n", 0, size)]
        # Without the anchor, the search would start again at each byte of a long line that does not match.
        written = re.finditer(rb"(?m)^.{%d}\S* +(\S+ +[^\s:\[]+).*" % (page.column + MINUTE + 3), sample)
        if len(self._heads) > _MOST_HEADS:
            self._heads.clear()
        counts: Counter[bytes] = Counter()
        for line in written:
            head = line[1]
            counts[head] += 1
            if head not in self._heads:
                self._heads[head] = self._scan.reader.read(line[0].decode("utf-8", "replace").rstrip("\r"))
        known = [(read, count) for head, count in counts.items() if (read := self._heads.get(head)) is not None]
        # The lines of the page are divided in proportion to the sample. Dividing only what remains keeps the total
        # exact despite rounding.
        uncounted, seen = int(np.count_nonzero(page.stamped)), sum(count for _, count in known)
        for read, count in known:
            lines = uncounted * count // seen
            uncounted, seen = uncounted - lines, seen - count
            self._scan.count_lines(*read, lines)


def _ranges_to_read(found: dict[int, set[int]], page: LogPage, begin: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the (start, stop) ranges of the lines between `begin` and `end` that must be looked at.

    `found` maps line indexes to the search strings in them. The ranges cover these lines with a few lines of context,
    and are merged where they touch. The first and last lines are always covered, because a record may continue across
    `begin` or `end`.
    """
    start, stop = begin, begin + NEAR
    for line in sorted(found):
        # A repeat count (which has no anchors) or a continuation line refers to a line further above.
        first = max(begin, line - (NEAR if found[line] and page.stamped[line] else FAR_BEFORE))
        if first > stop:
            yield start, min(stop, end)
            start = first
        stop = max(stop, line + NEAR + 1)
    if end - FAR_BEFORE > stop:
        yield start, stop
        start = end - FAR_BEFORE
    yield start, end
