"""The last line of each covered span, which proves that the node was running at that time."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.clocks.dating.event_drafts import EventDraft
from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Coverage, Evidence
from pveforensics.sources.readings import CoveredStretch, ScannedLog
from pveforensics.timebase import Instant


def quote_last_line(scan: ScannedLog, run: CoveredStretch, node: str, clock: FileClock) -> Evidence | None:
    """Return the line with the newest timestamp of a run. Like all evidence, it has the time of the node's clock."""
    if not run.newest_line:
        return None
    at = clock.instant(run.last_line, run.last)
    return Evidence(scan.path, scan.line_in_file(run.newest_line), node, run.newest_text, run.last.text, at)


def last_lines_in_window(
    coverage: Sequence[Coverage], drafts: Iterable[EventDraft], until: Instant | None
) -> tuple[Coverage, ...]:
    """Return the spans without any last line that is later than `--until`.

    The scan keeps only the recognized lines from the middle of a span, so the latest of these takes its place.
    """
    if until is None:
        return tuple(coverage)
    lines = group_by_key(((line.node, line.path), line) for draft in drafts for line in draft.evidence)
    return tuple(
        replace(span, last_line=_latest_between(lines[span.node, span.path], span.start, until))
        if span.start.us <= until.us < span.end.us
        else span
        for span in coverage
    )


def _latest_between(lines: Iterable[Evidence], start: Instant, end: Instant) -> Evidence | None:
    """Return the newest line from `start` to `end`, or None. Of lines with one time, the last in its file wins."""
    dated = {(line.at.us, line.line): line for line in lines if line.at and start.us <= line.at.us <= end.us}
    return dated[max(dated)] if dated else None
