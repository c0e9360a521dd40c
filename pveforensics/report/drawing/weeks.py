"""The chart of the whole period: a lane for each node, a labeled mark for each outage and a circle for each warning."""

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.model import NODE_ENDING_CLASSES, ImpactLevel
from pveforensics.model.wording import count_words, sort_names
from pveforensics.report.content import ReportContent
from pveforensics.report.drawing.canvas import NARROW, WIDE, Canvas, text_width
from pveforensics.report.phrases import time_us

_LEAST_INCIDENTS = 5
_MOST_LANES = 6
_LANE_HEIGHT = 26.0
_LEAST_MARK_WIDTH = 5.0
_LABEL_GAP = 4.0
_RANKS = {level.value: level.rank for level in ImpactLevel}

_Extent = tuple[float, float]


class PeriodMark(NamedTuple):
    """An incident, or the loss of a node within one, with its ID. A warning has no label."""

    id: str
    start: int
    end: int
    label: str


def draw_weeks(report: ReportContent) -> tuple[Canvas, Canvas] | None:
    """Return the chart for a wide page and for a phone, or None if there is no overview and only a few incidents."""
    worst_first = sorted(report.summary.incidents, key=lambda incident: -_RANKS.get(incident.impact_level, 0))
    placed = [entry for incident in worst_first for entry in _marks_by_lane(report, incident)]
    marks = group_by_key(placed)
    if not marks or (len(worst_first) < _LEAST_INCIDENTS and not report.summary.overview.rows):
        return None
    times = [*(report.clock.span or ()), *(us for _, mark in placed for us in (mark.start, mark.end))]
    lanes = _share_lanes(marks, report.doc.nodes)
    wide, narrow = (Canvas(width, lanes, (min(times), max(times)), report.clock) for width in (WIDE, NARROW))
    for canvas in (wide, narrow):
        _draw(canvas, lanes)
    return wide, narrow


def _marks_by_lane(report: ReportContent, incident: schema.IncidentSummary) -> Iterator[tuple[str, PeriodMark]]:
    """Yield the marks of a dated incident, each with the name of its lane."""
    mark = _mark_of(report, incident)
    if mark is None:
        return
    for node in incident.nodes or ["Cluster"]:
        yield node, mark
    if mark.label:
        yield from _other_lost_nodes(report, incident)


def _mark_of(report: ReportContent, incident: schema.IncidentSummary) -> PeriodMark | None:
    """Return the mark of a dated incident. It reaches the end of the logs if the main failure or a downtime does."""
    start = time_us(incident.start or incident.end)
    if start is None:
        return None
    has_guest_down = any(row.ongoing and row.effect != "data_lost" for row in report.impacts[incident.incident])
    is_lasting = incident.head in report.ongoing or has_guest_down
    end = report.end_of_logs if is_lasting else time_us(incident.end)
    return PeriodMark(incident.incident, start, max(start, end or start), incident.chart_label)


def _other_lost_nodes(report: ReportContent, incident: schema.IncidentSummary) -> Iterator[tuple[str, PeriodMark]]:
    """Yield a mark for each node that went down in an outage which is drawn in the lane of another node."""
    for finding in report.look_up([key for role in incident.roles for key in role.findings]):
        start = time_us(finding.start)
        if start is None or finding.class_ not in NODE_ENDING_CLASSES:
            continue
        end = report.end_of_logs if finding.id in report.ongoing else time_us(finding.end)
        mark = PeriodMark(finding.id, start, max(start, end or start), "Down")
        yield from ((node, mark) for node in finding.nodes if node not in incident.nodes)


def _share_lanes(marks: Mapping[str, list[PeriodMark]], nodes: Sequence[schema.Node]) -> dict[str, list[PeriodMark]]:
    """Return a lane for each node. Of many nodes, those with the most outages get one, and the others share one."""
    quiet_nodes = [node.name for node in nodes if node.coverage and node.name not in marks]
    if len(marks) + len(quiet_nodes) <= _MOST_LANES:
        return {name: marks.get(name, []) for name in sort_names([*marks, *quiet_nodes])}
    names = sorted(sort_names(marks), key=lambda name: -sum(bool(mark.label) for mark in marks[name]))
    own = names if len(names) <= _MOST_LANES else names[: _MOST_LANES - 1]
    lanes = {name: marks[name] for name in sort_names(own)}
    if others := names[len(own) :]:
        lanes[count_words(len(others), "other")] = [mark for name in others for mark in marks[name]]
    return lanes


def _draw(canvas: Canvas, lanes: Mapping[str, Sequence[PeriodMark]]) -> None:
    """Draw the time axis and the lanes. An outage of several nodes is labeled once."""
    canvas.axis(0, _LANE_HEIGHT * len(lanes))
    labeled: set[str] = set()
    for position, (name, marks) in enumerate(lanes.items()):
        y = _LANE_HEIGHT * (position + 0.65)
        canvas.name_lane(name, y)
        canvas.line("up", canvas.margin, y, canvas.width, y)
        for x in sorted({round(canvas.x(mark.start)) for mark in marks if not mark.label}):
            canvas.add("circle", "warning", cx=x, cy=y, r=3.5)
        outages = {mark: _extent(canvas, mark) for mark in marks if mark.label}
        extents = dict.fromkeys(outages.values())
        taken = SpanIndex(extents, _whole_pixels)
        for begin, end in extents:
            canvas.add("rect", "down", x=begin, y=y - 7, width=end - begin, height=14)
        without_space: set[tuple[str, _Extent]] = set()
        for mark, extent in outages.items():
            if mark.id in labeled or (mark.label, extent) in without_space:
                continue
            if _add_label(canvas, mark.label, extent, y, taken):
                labeled.add(mark.id)
            else:
                without_space.add((mark.label, extent))


def _whole_pixels(extent: _Extent) -> tuple[int, int]:
    return math.floor(extent[0]), math.ceil(extent[1])


def _count_overlaps(taken: SpanIndex[_Extent], begin: float, end: float) -> int:
    return sum(first < end and begin < last for first, last in taken.touching(*_whole_pixels((begin, end))))


def _extent(canvas: Canvas, mark: PeriodMark) -> _Extent:
    """Return the left and right edge of an outage, which is visible however short it was."""
    begin = min(round(canvas.x(mark.start)), canvas.width - _LEAST_MARK_WIDTH)
    return begin, max(round(canvas.x(mark.end)), begin + _LEAST_MARK_WIDTH)


def _add_label(canvas: Canvas, label: str, extent: _Extent, y: float, taken: SpanIndex[_Extent]) -> bool:
    """Write a label inside its mark or next to it, and return whether there was space. `taken` gains that space."""
    begin, end = extent
    width = text_width(label, bold=True)
    if width + 2 * _LABEL_GAP <= end - begin and _count_overlaps(taken, begin, end) == 1:
        canvas.text(begin + _LABEL_GAP, y + 4, label, "b ondown")
        return True
    for x, anchor in ((end + _LABEL_GAP, ""), (begin - _LABEL_GAP - width, "end")):
        is_inside = canvas.margin <= x and x + width <= canvas.width
        if is_inside and not _count_overlaps(taken, x, x + width):
            canvas.text(x + width if anchor else x, y - 6, label, "b", anchor)
            taken.add((x - _LABEL_GAP, x + width + _LABEL_GAP))
            return True
    return False
