"""The chart of the brief. Each lane belongs to one row of the table."""

from collections.abc import Callable, Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import SentenceBasis
from pveforensics.model.hedges import hedge
from pveforensics.model.response import ActionResult
from pveforensics.report.brief.content import Brief
from pveforensics.report.brief.graph import BriefGraph, draw_graph
from pveforensics.report.drawing.action_marks import ActionMark, find_marks, spread_marks
from pveforensics.report.drawing.canvas import NARROW, Canvas, Span, plan_axis
from pveforensics.report.drawing.certainty import CERTAINTY_LEGEND, BarCertainty
from pveforensics.report.phrases import time_us
from pveforensics.report.response import RESULTS
from pveforensics.report.story.impact import edges_of
from pveforensics.timebase import FOREVER_US

_THINNEST_BAR = 0.6
_TAIL = 4
_LEGEND = {
    "down": "Guest outage",
    "supporting": "Other outage",
    "planned": "Planned or requested",
    **CERTAINTY_LEGEND,
    "tail": hedge(SentenceBasis.POSSIBLE, "{Adverb} longer"),
}
_RESULTS = {f"act-{result}": RESULTS[result] for result in (ActionResult.PREPARED, ActionResult.ENDED)}


class DrawnBar(NamedTuple):
    """A bar with its CSS class. `tails` are the dotted lines at its open edges."""

    x: float
    width: float
    style: str
    tails: list[tuple[float, float]]


class BriefChart(NamedTuple):
    """Positions in percent of the width, so that one chart fits a phone and paper. Keys count rows and steps from 1."""

    bars: dict[int, list[DrawnBar]]
    marks: dict[int, tuple[float, float]]
    """The time of each step, and where its number is. Close numbers are moved apart."""
    ticks: list[tuple[float, str]]
    legend: dict[str, str]
    """The meaning of each style of bar that the chart has."""
    graphs: dict[int, BriefGraph]
    """The graph that is drawn above a row."""
    results: dict[str, str]
    """The meaning of each style of step that stands out."""


def draw_brief(brief: Brief) -> BriefChart | None:
    """Return the chart, or None if no row has a start and an end."""
    spans = {number: row.periods for number, row in enumerate(brief.rows, 1) if row.periods}
    if not spans:
        return None
    marks = find_marks(brief.steps)
    # The ticks of a short axis are less than a minute apart.
    exact_clock = brief.sequence_clock
    window = _window(brief, marks)
    canvas = Canvas(NARROW, (row.what for row in brief.rows), window, exact_clock)

    def percent(x: float) -> float:
        return round(100 * (x - canvas.margin) / (canvas.width - canvas.margin), 1)

    def position(us: int) -> float:
        return percent(canvas.x(us))

    positions = spread_marks(canvas, marks) if marks else []
    bars = {number: [_draw_bar(brief.rows[number - 1], bar, position) for bar in own] for number, own in spans.items()}
    return BriefChart(
        bars=bars,
        marks={mark.number: (position(mark.us), percent(x)) for mark, x in zip(marks, positions, strict=True)},
        ticks=[(percent(tick.x), tick.label) for tick in canvas.ticks() if tick.label],
        legend=_name_styles(list(chain.from_iterable(bars.values()))),
        graphs=dict(_draw_graph_of_guest(brief, window, position)),
        results=_name_results(brief.steps),
    )


def _draw_bar(row: schema.StoryImpact, bar: schema.StoryPeriod, position: Callable[[int], float]) -> DrawnBar:
    start = position(time_us(bar.start) or 0)
    width = round(max(position(time_us(bar.end) or 0) - start, _THINNEST_BAR), 1)
    end = round(start + width, 1)
    tails = []
    if bar.has_open_start:
        tails.append((start, round(max(0, start - _TAIL), 1)))
    if bar.has_open_end:
        tails.append((end, round(min(100, end + _TAIL), 1)))
    style = _style_of(row) if row.planned or bar.certainty == BarCertainty.MEASURED else bar.certainty
    return DrawnBar(start, width, style, tails)


def _name_styles(bars: Sequence[DrawnBar]) -> dict[str, str]:
    used = {bar.style for bar in bars} | {"tail" for bar in bars if bar.tails}
    return {style: name for style, name in _LEGEND.items() if style in used}


def _draw_graph_of_guest(
    brief: Brief, window: Span, position: Callable[[int], float]
) -> Iterator[tuple[int, BriefGraph]]:
    """Yield the graph with the number of the first row of its guest."""
    metrics = brief.guest_metrics
    graph = draw_graph(metrics, window, position) if metrics else None
    numbers = [number for number, row in enumerate(brief.rows, 1) if metrics and metrics.guest in row.subjects]
    if graph and numbers:
        yield numbers[0], graph


def _name_results(steps: Sequence[schema.StoryStatement]) -> dict[str, str]:
    used = {f"act-{step.result}" for step in steps}
    return {style: name for style, name in _RESULTS.items() if style in used}


def _style_of(row: schema.StoryImpact) -> str:
    if row.planned:
        return "planned"
    return "down" if row.is_of_guests else "supporting"


def _window(brief: Brief, marks: Sequence[ActionMark]) -> tuple[int, int]:
    """Return the period of the axis, all of which is to scale. A bar that has not ended reaches its edge."""
    times = [*edges_of(brief.rows), *(mark.us for mark in marks)]
    is_ongoing = any(row.ongoing and row.periods for row in brief.rows)
    start, end = plan_axis(times, max(times) if is_ongoing else FOREVER_US).window
    if metrics := brief.guest_metrics:
        # A fall shows only next to the usual level.
        return min(start, time_us(metrics.start) or start), max(end, time_us(metrics.end) or end)
    return start, end
