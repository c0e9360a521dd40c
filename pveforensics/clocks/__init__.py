"""Determines when things happened: converts timestamps to UTC and puts all nodes on one common clock."""

import functools
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.clocks.align import Shifts, align_clocks, put_on_common_clock
from pveforensics.clocks.dating import date_stamps
from pveforensics.clocks.dating.event_drafts import date_line
from pveforensics.clocks.dating.file_clock import FileClock
from pveforensics.clocks.manual import resolve_clock_options
from pveforensics.clocks.sample_times import make_metric_store
from pveforensics.model import Event, Options, Timeline
from pveforensics.sources.read import Sources
from pveforensics.sources.readings import MatchedLine, NodeNames, ScannedLog
from pveforensics.timebase import FOREVER_US, merge_spans


class DatedEvents(NamedTuple):
    """The timeline on the `common` clock.

    `shifts` holds the offsets that were subtracted for each node, and `clocks` the clock of each log by path.
    """

    common: Timeline
    shifts: Shifts
    clocks: Mapping[str, FileClock]


def date_events(
    sources: Sources, names: NodeNames, options: Options = Options(), *, keeps_earlier: bool = False
) -> DatedEvents:
    """Date every line and snapshot that was read, first on its node's own clock and then on the common clock.

    With `keeps_earlier`, the lines before `--since` stay in the timeline, and the caller applies that option.
    """
    options = resolve_clock_options(options, names)
    recall = functools.partial(_add_routine_lines, sources, names, options)
    own, clocks = date_stamps(sources.logs, sources.documents, names, options, recall, keeps_earlier=keeps_earlier)
    common, shifts = align_clocks(own, options)
    common = replace(common, metric_store=make_metric_store(sources.documents, names, shifts))
    return DatedEvents(common, shifts, clocks)


def _add_routine_lines(
    sources: Sources, names: NodeNames, options: Options, logs: Sequence[ScannedLog], clocks: Mapping[str, FileClock]
) -> Sequence[ScannedLog]:
    """Return the logs with those routine messages added as records that matter for this analysis.

    Routine messages are too frequent to keep them all. They are added only if they matter, as
    `sources/logs/routine/` defines it. Without signatures, the logs are returned unchanged.
    """
    # Without stored routine messages, numpy is not imported, because the CPU has not been checked for it.
    if sources.signatures is None or all(log.routine is None for log in logs):
        return logs
    from pveforensics.clocks.known_facts import find_known_facts  # noqa: PLC0415 - loaded where it is needed
    from pveforensics.sources.logs.routine.select_lines import select_routine_lines  # noqa: PLC0415 - loaded where it is needed

    known = find_known_facts(sources.documents, options, logs, clocks)
    return select_routine_lines(logs, sources.signatures, clocks, names.node_of_path, known)


def _date_alarming_line(log: ScannedLog, line: MatchedLine, clock: FileClock, names: NodeNames) -> Event:
    """Date a line. One of another host is marked, so that the report does not attribute it to the node of its file."""
    line = replace(line, stamp=clock.corrected(line.line, line.stamp), last=clock.corrected(line.line, line.last))
    event = date_line(log, line, clock, names)
    if not names.is_stray_host(line.host):
        return event
    return replace(event, fields={**event.fields, "stray_host": line.host})


def date_alarming_lines(
    logs: Sequence[ScannedLog], names: NodeNames, dated: DatedEvents, options: Options
) -> tuple[Event, ...]:
    """Return the lines that look like errors as events on the common clock.

    If `--since` or `--until` has cut the timeline, only the lines that overlap it are returned.
    """
    events = [
        put_on_common_clock(_date_alarming_line(log, one, dated.clocks[log.path], names), dated.shifts)
        for log in logs
        for one in log.alarming
    ]
    if options.since or options.until:
        # The coverage is already clipped to the window, and the huge gap merges all of it into one span.
        spans = merge_spans(((each.start, each.end) for each in dated.common.coverage), gap_us=FOREVER_US)
        events = [
            each
            for each in events
            for start, end in spans
            if each.at is not None and (each.last or each.at) >= start and each.at <= end
        ]
    return tuple(events)
