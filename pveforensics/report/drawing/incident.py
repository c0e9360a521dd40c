"""The chart of the leading incident: a lane for each node, component and guest, under the labels of its main events."""

from collections.abc import Sequence
from itertools import islice
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.incidents.durations import word_edge
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.drawing import action_marks
from pveforensics.report.drawing.canvas import NARROW, WIDE, Canvas, plan_axis, text_width
from pveforensics.report.drawing.certainty import CERTAINTY_LEGEND
from pveforensics.report.drawing.event_labels import EventLabel, draw_labels
from pveforensics.report.drawing.lanes import Bar, Lane, find_lanes, guest_spans
from pveforensics.report.phrases import known_times, time_us
from pveforensics.report.prose import plain_prose

_LANE_HEIGHT = 25.0
_BAR_HEIGHT = 19.0
_MOST_LABELS = 5
_LEGEND = {
    "degraded": "Degraded",
    "down": "Down",
    **CERTAINTY_LEGEND,
    "planned": "Shut down",
    "unknown": "Unknown",
}
_BREAK_LEGEND = {"break": "Not to scale"}


class Chart(NamedTuple):
    """The chart for a wide page and for a phone, the states that need a legend, and the number of lanes left out."""

    wide: Canvas
    narrow: Canvas
    legend: dict[str, str]
    lanes_left_out: int
    labels: Sequence[EventLabel]


def draw_incident(
    report: ReportContent, rows: Sequence[schema.StoryRow], steps: Sequence[schema.StoryStatement]
) -> Chart | None:
    """Return the chart for the key rows and the steps of a story, or None if it would show nothing but uptime."""
    events = _labeled_events(rows)
    marks = action_marks.find_marks(steps)
    if not events and not marks:
        return None
    times = _times_to_show(report, [*(us for us, _ in events), *(mark.us for mark in marks)])
    axis = plan_axis(times, report.end_of_logs or 0)
    lanes, left_out = find_lanes(report, axis.window, axis.to_scale_us)
    if not marks and not any(lane.is_affected for lane in lanes):
        return None
    clock = report.clock.for_list(times)
    labels = [_event_label(f"label-{number}", us, row, clock) for number, (us, row) in enumerate(events, 1)]
    names = [lane.name for lane in lanes] + ([action_marks.LANE_NAME] if marks else [])
    wide, narrow = (Canvas(width, names, axis.window, clock, axis.breaks) for width in (WIDE, NARROW))
    unnamed = _draw(wide, lanes, labels, marks) | _draw(narrow, lanes, labels, marks)
    legend = _name_states(unnamed) | action_marks.legend_of(marks)
    return Chart(wide, narrow, legend | (_BREAK_LEGEND if axis.breaks else {}), left_out, labels)


def _name_states(states: set[str]) -> dict[str, str]:
    return {state: name for state, name in _LEGEND.items() if state in states}


def _times_to_show(report: ReportContent, event_times: Sequence[int]) -> list[int]:
    """Return the times of the events, of the last return of a guest, and of the end of the logs if a failure persists.

    They always reach into the longest downtime.
    """
    guest_returns = known_times(*(row.end for row in report.impacts[report.lead_id] if row.duration_s is not None))
    times = [*event_times, *sorted(guest_returns)[-1:]]
    if report.lead is not None and report.lead.status == "ongoing" and report.end_of_logs is not None:
        times.append(report.end_of_logs)
    for longest in islice(guest_spans(report).values(), 1):
        start, end = longest[0].start, longest[-1].end
        if end <= min(times) or start >= max(times):
            times += [start, end]
    return times


def _labeled_events(rows: Sequence[schema.StoryRow]) -> list[tuple[int, schema.StoryRow]]:
    """Return the rows to label, with their times. If no row has a label, the first ones and the last one are used."""
    dated = [(us, row) for row in rows if (us := time_us(row.at)) is not None]
    dated.sort(key=lambda event: event[0])
    events = [(us, row) for us, row in dated if row.label] or dated
    return events if len(events) <= _MOST_LABELS else [*events[: _MOST_LABELS - 1], events[-1]]


def _event_label(key: str, us: int, row: schema.StoryRow, clock: ReportClock) -> EventLabel:
    """Return the label of a row. A time that is not exact is qualified, as in `By 02:16:05`."""
    is_estimate = row.bound == "exact" and row.basis == "inferred"
    qualifier = word_edge("about" if is_estimate else row.bound, context="list").capitalize()
    text = plain_prose(row.label or row.text.removesuffix("."), clock, us)
    return EventLabel(key, row.evidence, us, qualifier + clock.stamp(us), qualifier + clock.utc.stamp(us), text)


def _draw(
    canvas: Canvas, lanes: Sequence[Lane], labels: Sequence[EventLabel], marks: Sequence[action_marks.ActionMark]
) -> set[str]:
    """Draw the labels, the axis and the lanes. Return the states of the bars that had no space for their words."""
    lanes_height = _LANE_HEIGHT * len(lanes)
    top = draw_labels(canvas, labels, lanes_height)
    canvas.subject = ""
    canvas.axis(top, top + lanes_height + (action_marks.LANE_HEIGHT if marks else 0))
    if marks:
        action_marks.draw_marks(canvas, marks, top + lanes_height)
    unnamed = set()
    for row, lane in enumerate(lanes):
        y = top + _LANE_HEIGHT * (row + 0.5)
        canvas.name_lane(lane.name, y)
        for bar in lane.bars:
            if not _draw_bar(canvas, bar, y):
                unnamed.add(bar.state)
    return unnamed


def _draw_bar(canvas: Canvas, bar: Bar, y: float) -> str:
    """Draw a bar at height `y` and return the words on it. `up` and `unknown` are lines, and other states are boxes."""
    start, end = canvas.x(bar.start), canvas.x(bar.end)
    if bar.state in ("up", "unknown"):
        canvas.line(bar.state, start, y, end, y)
        return ""
    width = max(2.0, end - start)
    canvas.add("rect", bar.state, x=start, y=y - _BAR_HEIGHT / 2, width=width, height=_BAR_HEIGHT)
    choices = (bar.label, *bar.shorter_labels)
    text = next((choice for choice in choices if choice and text_width(choice) <= width - 8), "")
    if text:
        canvas.text(start + 5, y + 4, text, "ondown" if bar.state == "down" else "i")
    return text
