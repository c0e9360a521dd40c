"""The lane of the chart that has a numbered mark for each step of the response."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.report.drawing.canvas import Canvas
from pveforensics.report.phrases import time_us
from pveforensics.report.response import RESULTS

LANE_NAME = "Actions"
LANE_HEIGHT = 34.0
_RADIUS = 8.0
_SPACING = 2 * _RADIUS + 2


class ActionMark(NamedTuple):
    """One step. `number` is its position in the list that the page shows."""

    us: int
    number: int
    result: str


def find_marks(steps: Sequence[schema.StoryStatement]) -> list[ActionMark]:
    """Return the marks of those steps of a story that have a time."""
    dated = ((time_us(step.at), number, step) for number, step in enumerate(steps, 1))
    return [ActionMark(us, number, f"act-{step.result}") for us, number, step in dated if us is not None]


def legend_of(marks: Sequence[ActionMark]) -> dict[str, str]:
    """Return the names of the styles that the marks have."""
    used = {mark.result for mark in marks}
    return {f"act-{result}": name for result, name in RESULTS.items() if f"act-{result}" in used}


def draw_marks(canvas: Canvas, marks: Sequence[ActionMark], top: float) -> None:
    """Draw the lane. A line leads from each mark to its time, because close ones are moved apart."""
    y = top + LANE_HEIGHT - _RADIUS - 3
    canvas.name_lane(LANE_NAME, y)
    for mark, x in zip(marks, spread_marks(canvas, marks), strict=True):
        canvas.subject = f"step{mark.number}"
        canvas.line("lead", canvas.x(mark.us), top, x, y - _RADIUS)
        canvas.add("circle", mark.result, cx=x, cy=y, r=_RADIUS)
        canvas.text(x, y + 4, str(mark.number), "onmark" if mark.result == "act-ended" else "i", "middle")
    canvas.subject = ""


def spread_marks(canvas: Canvas, marks: Sequence[ActionMark]) -> list[float]:
    """Return positions at which the marks neither overlap nor leave the chart."""
    spacing = min(_SPACING, (canvas.width - canvas.margin) / len(marks))
    positions: list[float] = []
    for position, mark in enumerate(marks):
        leftmost = positions[-1] + spacing if positions else canvas.margin + _RADIUS
        rightmost = canvas.width - _RADIUS - spacing * (len(marks) - position - 1)
        positions.append(min(max(canvas.x(mark.us), leftmost), rightmost))
    return positions
