"""Finds two logs of one host name that cannot come from one machine, because they disagree on when it booted."""

import itertools
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.model import Coverage, Event, Timeline
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.logfiles import rotation_of
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.timebase import HOUR, MINUTE, SECOND, TimeBasis

_TICK_US = SECOND // 100
"""The ID of a task has the uptime at its start in this unit."""
_ZONE_ERROR_US = 15 * HOUR
"""A boot is misplaced by less than this if the time zone of its log is wrong."""
_CLOCK_CHANGES = ("clock_jump", "clock_set_typed", "clock_stepped", "clock_wrong")


class _Uptime(NamedTuple):
    """A log shows that its machine ran without a reboot from `booted_us` to `until_us`."""

    span: Coverage
    booted_us: int
    until_us: int
    error_us: int
    is_of_task: bool


def find_namesakes(timeline: Timeline) -> tuple[Coverage, Coverage] | None:
    """Return a span of each of two such logs, or None.

    The lines that a log lacks prove nothing. Neither does a boot time, if the clock was changed.
    """
    spans_by_node = group_by_key((span.node, span) for span in timeline.coverage if span.node != UNKNOWN)
    kinds = {"task.start", "boot_started", *_CLOCK_CHANGES}
    events_by_node = group_by_key((event.node, event) for event in timeline.events if event.kind in kinds)
    for node, spans in spans_by_node.items():
        events = events_by_node.get(node, [])
        changes_us = [event.at.us for event in events if event.at and event.kind in _CLOCK_CHANGES]
        by_log = group_by_key((_origin_of(each.span.path), each) for each in _find_uptimes(spans, events))
        for one, other in itertools.combinations(by_log.values(), 2):
            if found := _find_contradiction(one, other, changes_us):
                return found
    return None


def _origin_of(path: str) -> str:
    """Return the key of the files that one machine has certainly written: its /var/log, or else one rotated log."""
    root, log_directory, _ = path.partition("var/log/")
    return root if log_directory else rotation_of(path)[0]


def _find_uptimes(spans: Sequence[Coverage], events: Sequence[Event]) -> Iterator[_Uptime]:
    """Yield what the boots and the tasks in each span show."""
    by_path = group_by_key((line.path, event) for event in events for line in event.evidence)
    by_time = {path: SpanIndex(own, lambda event: span_of_times(event.at)) for path, own in by_path.items()}
    for span in spans:
        own = by_time[span.path].touching(span.start.us, span.end.us) if span.path in by_time else []
        tasks = (_uptime_of_task(span, event) for event in own if event.kind == "task.start")
        # Of the many tasks that agree on a boot, the last shows the most.
        yield from {task.booted_us // MINUTE: task for task in tasks}.values()
        boots = [event.at for event in own if event.at and event.kind == "boot_started"]
        for boot, end in itertools.pairwise([*boots, span.end]):
            error_us = HOLE_US if boot.basis is TimeBasis.STATED else _ZONE_ERROR_US
            yield _Uptime(span, boot.us, end.us, error_us, is_of_task=False)


def _uptime_of_task(span: Coverage, task: Event) -> _Uptime:
    """Return the uptime in the ID of a task, which depends on no time zone. A longer step of the clock ends a span."""
    started_us = int(task.fields["starttime"], 16) * SECOND
    uptime_us = int(task.fields["pstart"], 16) * _TICK_US
    return _Uptime(span, started_us - uptime_us, started_us, HOLE_US, is_of_task=True)


def _find_contradiction(
    of_one: Sequence[_Uptime], of_other: Sequence[_Uptime], changes_us: Sequence[int]
) -> tuple[Coverage, Coverage] | None:
    """Return the spans in which two logs show different boots at the same time, unless they share any boot."""
    if any(itertools.starmap(_may_be_one_boot, itertools.product(of_one, of_other))):
        return None
    for one, other in itertools.product(of_one, of_other):
        common_us = min(one.until_us, other.until_us) - max(one.booted_us, other.booted_us)
        are_simultaneous = one.span.start < other.span.end and other.span.start < one.span.end
        first_us, last_us = min(one.booted_us, other.booted_us), max(one.span.end.us, other.span.end.us)
        has_steady_clock = not any(first_us <= change_us <= last_us for change_us in changes_us)
        if common_us > max(one.error_us, other.error_us) and are_simultaneous and has_steady_clock:
            return one.span, other.span
    return None


def _may_be_one_boot(one: _Uptime, other: _Uptime) -> bool:
    """Return whether two boots may be one. A later task of the same boot has more uptime, however the clock drifts."""
    apart_us = abs(one.booted_us - other.booted_us)
    earlier, later = sorted((one, other), key=lambda each: each.until_us)
    has_uptime_grown = later.until_us - later.booted_us > earlier.until_us - earlier.booted_us
    if one.is_of_task and other.is_of_task and not has_uptime_grown:
        return apart_us <= MINUTE
    return apart_us <= max(one.error_us, other.error_us)
