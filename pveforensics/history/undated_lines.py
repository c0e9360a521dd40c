"""Estimates the time of undated lines from the dated lines around them in the same file."""

from bisect import bisect_left, bisect_right
from collections.abc import Mapping, Sequence
from itertools import pairwise

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import open_span
from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import line_time_on_common_clock
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Coverage, Event, Evidence, Interval
from pveforensics.sources.logs.coverage import comparable_time, time_between
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.timebase import DAY, SECOND, Instant

_reader = LineReader()
_UPTIME = LazyPattern(r"(?:^[^\d\[]*|kernel: +)\[ *(\d{1,9})\.\d+\]")
"""Matches the uptime at the start of a kernel line, which may be the only timestamp that a console shows."""


def time_by_neighbour(text: str, near: Evidence, common: Instant, names: Mapping[str, str]) -> Instant | None:
    """Return the time of the log line `text`, from its distance to the later line `near`, whose time is `common`.

    Both timestamps have the same format, so their difference is known even if their time zone is not. The result is
    None if either has no readable timestamp, or if `names` (node by host name) shows that `text` is from another node.
    """
    own_reading = _reader.read(text)
    other_reading = _reader.read(near.text)
    if own_reading is None or other_reading is None:
        return None
    _, own = own_reading
    _, other = other_reading
    if own.stamp is None or other.stamp is None:
        return None
    if names.get(own.host.lower(), near.node) != near.node:
        return None
    apart = time_between(comparable_time(own.stamp), comparable_time(other.stamp))
    # Only a line from shortly before its neighbor is dated this way, with a second of tolerance for rounding.
    return common.plus(-apart / SECOND) if apart is not None and -SECOND <= apart <= 40 * DAY else None


def uptime_us(about: Event | Interval) -> int | None:
    """Return the uptime that the first line of an event or interval states, cut to whole seconds, or None."""
    found = _UPTIME.search(about.evidence[0].text) if about.evidence else None
    return int(found[1]) * SECOND if found else None


def times_around_separator(view: TimelineIndex, node: str, evidence: Evidence) -> tuple[Instant | None, Instant | None]:
    """Return the last known time before a boot separator and the first one after it, within the separator's file.

    The times come from recognized lines and from the edges of the spans that the file covers.
    """
    known, direction = dated_lines(view, node).get(evidence.path, ([], 1))
    index = bisect_left(known, direction * evidence.line, key=lambda item: item[0])
    previous_line, before = known[index - 1] if index > 0 else (None, None)
    _, after = known[index] if index < len(known) else (None, None)
    if edges := _edges_around_line(_spans_by_first_line(view, node, evidence.path), evidence.line):
        return edges
    spans = [span for span in view.coverage_between(node, *open_span(before, after)) if span.path == evidence.path]
    earliest, latest = _narrow_to_gap(spans, before, after)
    if previous_line is None:
        return earliest, latest
    # A boot between two separators may have no recognized line, so skip one covered span for each such boot.
    separators = _separator_lines(view, node, evidence.path, direction)
    skipped_boots = bisect_left(separators, direction * evidence.line) - bisect_right(separators, previous_line)
    for _ in range(skipped_boots):
        if latest is None or latest == after:
            break
        earliest, latest = _narrow_to_gap(spans, latest, after)
    return earliest, latest


@remembered
def _spans_by_first_line(view: TimelineIndex, node: str, path: str) -> Sequence[tuple[int, Coverage]]:
    """Return the spans that one file covers, each with the number of its first line and sorted by that."""
    spans = (span for span in view.coverage_of(node) if span.path == path)
    return sorted({span.first_line: span for span in spans if span.first_line is not None}.items())


def _edges_around_line(spans: Sequence[tuple[int, Coverage]], line: int) -> tuple[Instant, Instant] | None:
    """Return the end of the span above a line and the start of the span below it, if they are in that order."""
    position = bisect_left(spans, line, key=lambda numbered: numbered[0])
    if not 0 < position < len(spans):
        return None
    above, earlier = spans[position - 1]
    _, later = spans[position]
    is_within_span = line < above + (earlier.lines or 0)
    return None if is_within_span or later.start.us < earlier.end.us else (earlier.end, later.start)


@remembered
def _separator_lines(view: TimelineIndex, node: str, path: str, direction: int) -> Sequence[int]:
    """Return the sorted line numbers of the node's boot separators in one file, multiplied by its direction."""
    separators = view.events_of(node, "boot_separator")
    return sorted({direction * line.line for event in separators for line in event.evidence if line.path == path})


def _narrow_to_gap(
    spans: Sequence[Coverage], before: Instant | None, after: Instant | None
) -> tuple[Instant | None, Instant | None]:
    """Return tighter bounds for the time of a boot separator that lies between `before` and `after`.

    `spans` are the continuous periods that the file covers, and a separator is always in a gap between two of them.
    `before` therefore moves to the end of the span that contains it, and `after` to the start of the next span. A bound
    is None if it is unknown.
    """
    for span in spans:
        if (after is None or span.end.us < after.us) and (before is None or span.start.us <= before.us < span.end.us):
            before = span.end
        elif before is not None and span.start.us > before.us and (after is None or span.start.us < after.us):
            after = span.start
    return before, after


def time_of_separator(view: TimelineIndex, node: str, evidence: Evidence, signs: list[Instant]) -> Instant | None:
    """Return the time of a boot separator, which is that of the next line in its file.

    If the file has no later line, the first sign in any file after the preceding line is used.
    """
    before, after = times_around_separator(view, node, evidence)
    if after is not None or before is None:
        return after
    index = bisect_left(signs, before.us + SECOND, key=lambda sign: sign.us)
    return signs[index] if index < len(signs) else None


@remembered
def dated_lines(view: TimelineIndex, node: str) -> dict[str, tuple[list[tuple[int, Instant]], int]]:
    """Return, for each file, the numbers and times of its dated lines, oldest first, and its direction.

    The direction is -1 if the file lists the newest line first. Its line numbers are then negated, so that they still
    rise.
    """
    by_path: dict[str, list[tuple[int, Instant]]] = {}
    for event in view.events_of(node):
        if event.kind == "boot_separator":
            continue  # A separator has no time of its own.
        for evidence in event.evidence:
            at = line_time_on_common_clock(event, evidence) or event.at
            if at is not None:
                by_path.setdefault(evidence.path, []).append((evidence.line, at))
    found = {}
    for path, lines in by_path.items():
        lines.sort(key=lambda item: item[0])
        steps = [after.us - before.us for (_, before), (_, after) in pairwise(lines)]
        backward_steps = sum(step < 0 for step in steps)
        forward_steps = sum(step > 0 for step in steps)
        # Clock steps and merged logs cause a few backward steps, so a file counts as reversed only above 90 %.
        if backward_steps > 9 * forward_steps:
            found[path] = ([(-line, at) for line, at in reversed(lines)], -1)
        else:
            found[path] = (lines, 1)
    return found
