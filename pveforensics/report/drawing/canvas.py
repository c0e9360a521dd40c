"""Holds the shapes of a chart with their CSS classes and its time axis. A template renders them as SVG."""

import datetime
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec import Struct

from pveforensics.report.clock import ReportClock
from pveforensics.timebase import DAY, MINUTE, SECOND

WIDE, NARROW = 1120.0, 358.0
_BREAK_SHARE = 0.18
"""The share of the axis that each break takes, however long it is."""
_STEPS_S = (
    *(1, 2, 5, 10, 15, 30),
    *(60 * minutes for minutes in (1, 2, 5, 10, 15, 30)),
    *(3600 * hours for hours in (1, 2, 3, 6, 12)),
    *(86400 * days for days in (1, 2, 7, 14, 30, 90, 365, 3650)),
)

# Character widths are in thousandths of an em. Each is the larger of Helvetica and its fallback, DejaVu Sans.
_ORDINARY = 636
_WIDTHS = {
    char: width
    for chars, width in {
        "'ijl": 280,
        " ,.I/:;\\|": 340,
        "f-t!()[]": 400,
        'r"': 460,
        "*_`sJ?z": 530,
        "cLk": 580,
        "ABCEKPRSVXYZ": 725,
        "DGHNOQU&": 787,
        "w#+<=>^~M": 863,
        "%mW@": 1015,
    }.items()
    for char in chars
}

_MOST_BREAKS = 3
_LONG_WAIT_FACTOR = 6
"""A wait is long if it takes this many times as long as everything that stays to scale."""
_SHORTEST_SCALE_US = 30 * SECOND
_LEAST_MARGIN_US = 5 * SECOND

Span = tuple[int, int]


def text_width(text: str, size: int = 12, *, bold: bool = False) -> float:
    """Estimate the width of a text in pixels. A non-ASCII character counts as a full em, which is usually too much."""
    ems = sum(_WIDTHS.get(char, _ORDINARY) if char < "\x7f" else 1000 for char in text)
    # Bold text is about 14 percent wider.
    return ems * size / 1000 * (1.14 if bold else 1.0)


def fit_text(text: str, width: float, *, bold: bool = False) -> str:
    """Return the text, or its beginning and an ellipsis, so that it fits into `width` pixels."""
    if text_width(text, bold=bold) <= width:
        return text
    text = text[:200]
    while text and text_width(f"{text}…", bold=bold) > width:
        text = text[:-1]
    return f"{text}…"


class Shape(Struct, frozen=True):
    """One SVG element; `kind` holds its CSS classes."""

    tag: str
    kind: str
    attributes: Mapping[str, str]
    text: str = ""


class AxisTick(NamedTuple):
    """A grid line, with its label in local time and in UTC."""

    x: float
    label: str = ""
    utc: str = ""


class Canvas:
    """Shapes in painting order, with a margin on the left for the names of the lanes.

    The time axis is linear, except that each of the `breaks` is compressed to a fixed width.
    """

    def __init__(
        self, width: float, names: Iterable[str], span: Span, clock: ReportClock, breaks: Sequence[Span] = ()
    ) -> None:
        self.width, self.clock = width, clock
        self.is_wide = width == WIDE
        widest = max([48.0, *(text_width(name, bold=True) for name in names)])
        self.margin = min(widest, 190.0 if self.is_wide else 92.0) + 10
        self.start, self.end = span[0], max(span[1], span[0] + SECOND)
        self._axis = TimeAxis((self.start, self.end), tuple(breaks))
        self._parts_to_scale = self._axis.to_scale
        self._break_width = (width - self.margin) * _BREAK_SHARE
        self._pixels_per_us = (width - self.margin - self._break_width * len(breaks)) / self._axis.to_scale_us
        self.height = 0.0
        self.shapes: list[Shape] = []
        self.subject = ""
        """What the next shapes show, if the editor must be able to remove them."""

    def x(self, us: int) -> float:
        """Return the position of a time, kept within the axis."""
        to_scale = sum(_time_passed(part, us) for part in self._parts_to_scale)
        breaks = sum(_time_passed(wait, us) / (wait[1] - wait[0]) for wait in self._axis.breaks)
        return self.margin + to_scale * self._pixels_per_us + breaks * self._break_width

    def add(self, tag: str, kind: str, text: str = "", **attributes: float | str) -> None:
        """Add an element. Underscores in the names of attributes become hyphens, and empty ones are left out."""
        written = {
            name.replace("_", "-"): value if isinstance(value, str) else f"{value:.1f}".removesuffix(".0")
            for name, value in (attributes | {"data_of": self.subject}).items()
            if value != ""
        }
        self.shapes.append(Shape(tag, kind, written, text))

    def line(self, kind: str, x1: float, y1: float, x2: float, y2: float) -> None:
        """Add a straight line."""
        self.add("line", kind, x1=x1, y1=y1, x2=x2, y2=y2)

    def text(self, x: float, y: float, text: str, kind: str, anchor: str = "", utc: str = "") -> None:
        """Add a text with its baseline at `y`. `utc` is what the Show UTC button turns it into."""
        self.add("text", kind, text, x=x, y=y, text_anchor=anchor, data_utc="" if utc == text else utc)

    def name_lane(self, name: str, y: float) -> None:
        """Add the name of the lane whose middle is at `y`."""
        self.text(0, y + 4, fit_text(name, self.margin - 9, bold=True), "b")

    def axis(self, top: float, bottom: float) -> None:
        """Add grid lines at round times of the wall clock, with their labels below, and set the height."""
        for tick in self.ticks():
            self.line("grid", tick.x, top, tick.x, bottom)
            if tick.label:
                self.text(tick.x, bottom + 14, tick.label, "s", "middle", tick.utc)
        self.text(0, bottom + 14, fit_text(self.clock.label, self.margin - 6), "s", utc="UTC")
        self.height = bottom + 18
        for wait in self._axis.breaks:
            self._mark_break(wait, top - 3, self.height)

    def ticks(self, overhang: float = 8) -> Iterator[AxisTick]:
        """Yield the grid lines. A label is left out if it would overlap the previous one or extend beyond the chart.

        The first label may extend `overhang` pixels into the margin.
        """
        step = self._step()
        first_free_x = self.margin - overhang
        for us in (us for part in self._parts_to_scale for us in self._ticks(part, step)):
            x = self.x(us)
            local, utc = (_tick_label(clock, us, step) for clock in (self.clock, self.clock.utc))
            half_width = max(text_width(local, 11), text_width(utc, 11)) / 2
            has_space = x - half_width >= first_free_x and x + half_width <= self.width + 2
            yield AxisTick(x, local, utc) if has_space else AxisTick(x)
            if has_space:
                first_free_x = x + half_width + 6

    def _mark_break(self, wait: Span, top: float, bottom: float) -> None:
        """Shade a part that is not to scale, between two zigzag edges. It is painted below all other shapes."""
        start_x, end_x = map(self.x, wait)
        teeth = max(1, round((bottom - top) / 10))
        rise = (bottom - top) / teeth / 2
        down, up = (f" l4 {dy:.2f} l-4 {dy:.2f}" * teeth for dy in (rise, -rise))
        outline = f"M{start_x:.1f} {top:.0f}{down} H{end_x - 4:.1f}{up} Z"
        self.shapes.insert(0, Shape("path", "break", {"d": outline}))

    def _step(self) -> int:
        """Return the smallest round time between grid lines that leaves space for their labels."""
        pixels_per_second = self._pixels_per_us * SECOND
        least_pixels = 96 if self.is_wide else 56
        return next((step for step in _STEPS_S if step * pixels_per_second >= least_pixels), _STEPS_S[-1]) * SECOND

    def _ticks(self, part: Span, step: int) -> range:
        """Return the times of the grid lines in a part of the axis that is to scale."""
        start, end = part
        offset = (self.clock.local(start).utcoffset() or datetime.timedelta()) // datetime.timedelta.resolution
        # The start is rounded up to a multiple of the step in local time, so that the labels are round times.
        first = -(-(start + offset) // step) * step - offset
        return range(first, end + 1, step)


def _time_passed(span: Span, us: int) -> int:
    """Return how much of a span lies before a time."""
    return min(max(us, span[0]), span[1]) - span[0]


def _tick_label(clock: ReportClock, us: int, step: int) -> str:
    """Return the label of a grid line: a date for steps of a day or more, and otherwise a time."""
    if step >= DAY:
        # A change to or from daylight saving time moves a midnight by an hour. Noon has the right date in any case.
        return clock.date(us + DAY // 2)
    return f"{clock.date_if_different(us)} {clock.time(us, seconds=step % MINUTE != 0)}".lstrip()


class TimeAxis(NamedTuple):
    """The period that a chart shows, and the parts of it that are not to scale, in order of time."""

    window: Span
    breaks: tuple[Span, ...] = ()

    @property
    def to_scale(self) -> list[Span]:
        """Return the parts before, between and after the breaks."""
        edges = [self.window[0], *(edge for wait in self.breaks for edge in wait), self.window[1]]
        return list(zip(edges[::2], edges[1::2], strict=True))

    @property
    def to_scale_us(self) -> int:
        """Return the length of all parts that are to scale."""
        return sum(end - start for start, end in self.to_scale)


def plan_axis(times: Iterable[int], end_of_logs: int) -> TimeAxis:
    """Return an axis that shows all `times` with a margin around them, and that ends no later than the logs.

    It compresses long waits, so that the events around them stay far enough apart to read.
    """
    ordered = sorted(set(times))
    first, last = ordered[0], ordered[-1]
    waits = _long_waits(ordered)
    remaining = last - first - sum(end - start for start, end in waits)
    margin = max(_LEAST_MARGIN_US, remaining // 12)
    window = (first - margin, max(last, min(last + margin, end_of_logs)))
    return TimeAxis(window, tuple((start + margin, end - margin) for start, end in waits))


def _long_waits(ordered: list[int]) -> list[Span]:
    """Return the most gaps between the times of which each one dwarfs all that remains.

    Nothing is gained if the remaining events are only seconds apart, so a plain outage keeps a plain axis.
    """
    gaps = sorted(pairwise(ordered), key=lambda gap: gap[0] - gap[1])
    for count in range(min(_MOST_BREAKS, len(gaps)), 0, -1):
        remaining = sum(end - start for start, end in gaps[count:])
        start, end = gaps[count - 1]
        is_long = end - start > _LONG_WAIT_FACTOR * max(remaining, _SHORTEST_SCALE_US)
        if is_long and remaining >= _LEAST_MARGIN_US:
            return sorted(gaps[:count])
    return []
