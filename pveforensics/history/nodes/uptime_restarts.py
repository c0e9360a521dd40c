"""Finds boots that left no line of their own, but show in the kernel's uptime stamps, which restart at zero."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.nodes.boot_records import BootStart
from pveforensics.history.undated_lines import uptime_us
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.timebase import SECOND, Instant

_DRIFT_US = 5 * SECOND
_PROOF_US = 30 * SECOND


class _Stamp(NamedTuple):
    at: Instant
    uptime_us: int
    line: Evidence

    @property
    def boot_us(self) -> int:
        """Return when the kernel booted according to this line, which is its time less its uptime."""
        return self.at.us - self.uptime_us


def restarts_by_uptime(view: TimelineIndex, node: str) -> Iterator[BootStart]:
    """Yield the boots that show only in the uptime stamps of kernel lines, such as `[  12.345]`.

    A boot is assumed if the uptime falls from one line of a file to the next, and the boot time that the new uptime
    implies is after the earlier line. A later line must confirm that the new uptime advances with the clock.
    """
    for stamps in group_by_key((each.line.path, each) for each in _stamps(view, node)).values():
        late_positions = [index for index, stamp in enumerate(stamps) if stamp.uptime_us >= _PROOF_US]
        for index in range(1, len(stamps)):
            before, first = stamps[index - 1], stamps[index]
            has_restarted = first.uptime_us < before.uptime_us and first.boot_us > before.at.us
            if not has_restarted:
                continue
            # A line from the first seconds of a boot can only be confirmed by one with a longer uptime.
            positions = late_positions if first.uptime_us < _PROOF_US else range(len(stamps))
            following = (stamps[positions[rank]] for rank in range(bisect_left(positions, index), len(positions)))
            if _keeps_pace(first, following):
                at = first.at.plus(-first.uptime_us / SECOND)
                yield BootStart(at, first.at, by="uptime", after=before.at, evidence=(first.line,))


def _stamps(view: TimelineIndex, node: str) -> Iterator[_Stamp]:
    """Yield the kernel lines that have both a timestamp and an uptime."""
    for event in view.events_of_program(node, "kernel"):
        if event.at is not None and (uptime := uptime_us(event)) is not None:
            yield _Stamp(event.at, uptime, event.evidence[0])


def _keeps_pace(first: _Stamp, following: Iterable[_Stamp]) -> bool:
    """Return whether the uptime runs with the clock. It does not where a restarted logger repeats old messages."""
    later = next((each for each in following if abs(each.uptime_us - first.uptime_us) >= _PROOF_US), None)
    return later is not None and abs(later.boot_us - first.boot_us) <= _DRIFT_US
