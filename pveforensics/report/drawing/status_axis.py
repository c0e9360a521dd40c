"""The time axis of the overview. Positions are in thousandths of its width, so one chart fits a phone and paper."""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import NamedTuple

from pveforensics.report.clock import ReportClock
from pveforensics.report.drawing.canvas import AxisTick, Canvas, Span
from pveforensics.timebase import HOUR, MINUTE

FULL_WIDTH = 1000
_ENLARGED_FROM = 550
_RECENT_SHARE = 0.1
_CLOSE_SHARE = 0.02


class _AxisPart(NamedTuple):
    period: Span
    start_x: int
    end_x: int


class StatusAxis:
    """A linear axis. People collect a bundle soon after the trouble, so a crowded end is enlarged."""

    def __init__(self, period: Span, starts: Iterable[int], clock: ReportClock) -> None:
        self._clock = clock.for_list(period)
        first, last = self.period = period[0], max(period[1], period[0] + MINUTE)
        self._parts = [_AxisPart(self.period, 0, FULL_WIDTH)]
        self.enlarged_hours = 0
        recent = sorted(start for start in starts if last - start < _RECENT_SHARE * (last - first))
        is_crowded = any(later - earlier < _CLOSE_SHARE * (last - first) for earlier, later in pairwise(recent))
        if is_crowded and _RECENT_SHARE * (last - first) > HOUR:
            self.enlarged_hours = (last - min(recent)) // HOUR + 1
            split = last - self.enlarged_hours * HOUR
            self._parts = [
                _AxisPart((first, split), 0, _ENLARGED_FROM),
                _AxisPart((split, last), _ENLARGED_FROM, FULL_WIDTH),
            ]

    @property
    def split(self) -> int:
        """The position at which the scale changes, or 0."""
        return self._parts[-1].start_x

    def x(self, us: int) -> int:
        """Return the position of a time, kept within the axis."""
        for (start, end), start_x, end_x in self._parts:
            if us <= end:
                return start_x + round((end_x - start_x) * max(us - start, 0) / (end - start))
        return FULL_WIDTH

    def ticks(self, pixels: int) -> Iterator[AxisTick]:
        """Yield the grid lines whose labels fit an axis that is at least this wide."""
        for period, start_x, end_x in self._parts:
            margin = Canvas(pixels, (), period, self._clock).margin
            canvas = Canvas(margin + pixels * (end_x - start_x) / FULL_WIDTH, (), period, self._clock)
            for tick in canvas.ticks(overhang=0):
                if tick.label:
                    yield tick._replace(x=start_x + round((tick.x - margin) * FULL_WIDTH / pixels))
