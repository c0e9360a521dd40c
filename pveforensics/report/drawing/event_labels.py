"""Places the labels of the events above a chart, each with a line to its time, so that no two texts overlap."""

from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.report.drawing.canvas import Canvas, fit_text, text_width

_LINE_HEIGHT = 15.0
_GAP = 14.0
_NARROWEST_LABEL = 128.0
_MOST_LINES = 3
_INDENT = 6.0
_ELBOW_STEP = 4.0


class EventLabel(NamedTuple):
    """An event with its time as it is written in local time and in UTC. `key` names it for the editor."""

    key: str
    evidence: Sequence[str]
    us: int
    time: str
    utc: str
    text: str

    @property
    def time_width(self) -> float:
        """Return the width that the time needs in either zone."""
        return max(text_width(self.time, bold=True), text_width(self.utc, bold=True))


def draw_labels(canvas: Canvas, labels: Sequence[EventLabel], lanes_height: float) -> float:
    """Draw labels that are in order of time, with lines that run through the lanes. Return where the lanes begin."""
    if not labels:
        return 0.0
    if canvas.is_wide:
        return _draw_side_by_side(canvas, labels, lanes_height)
    return _draw_stacked(canvas, labels, lanes_height)


def _draw_side_by_side(canvas: Canvas, labels: Sequence[EventLabel], lanes_height: float) -> float:
    """Draw each label as close to its time as its neighbors allow, with the words below the time."""
    positions = [canvas.x(label.us) for label in labels]
    widest = canvas.width / len(labels) - _GAP
    spaces = [following - x - _GAP for x, following in pairwise([*positions, canvas.width])]
    blocks = [_wrap_into(label.text, space, widest) for label, space in zip(labels, spaces, strict=True)]
    widths = [max(label.time_width, *map(text_width, lines)) for label, lines in zip(labels, blocks, strict=True)]
    label_xs = _spread(positions, widths, canvas.width)
    text_bottom = _LINE_HEIGHT * (1 + max(map(len, blocks))) + 2
    is_moved = label_xs != positions
    top = text_bottom + (18 if is_moved else 4)
    edges = pairwise([*label_xs, canvas.width])
    for label, lines, (label_x, next_x), x in zip(labels, blocks, edges, positions, strict=True):
        canvas.subject = label.key
        route = f"M{label_x:.1f} 0 V{text_bottom:.0f} L{x:.1f} {top:.0f} v{lanes_height:.0f}"
        canvas.add("path", "lead", d=route, data_room=next_x - label_x - _GAP)
        canvas.text(label_x + 5, 11, label.time, "b", utc=label.utc)
        for number, line in enumerate(lines, 1):
            canvas.text(label_x + 5, 11 + number * _LINE_HEIGHT, line, "i")
    return top


def _spread(positions: Sequence[float], widths: Sequence[float], page_width: float) -> list[float]:
    """Return the left edges of the labels, moved apart so that they neither overlap nor leave the chart.

    A label moves right to clear the previous one, but no further than leaves space for all labels after it.
    """
    label_xs: list[float] = []
    first_free = 0.0
    for number, x in enumerate(positions):
        needed = sum(width + _GAP for width in widths[number:])
        label_xs.append(min(max(x, first_free), page_width - needed))
        first_free = label_xs[-1] + widths[number] + _GAP
    return label_xs


def _draw_stacked(canvas: Canvas, labels: Sequence[EventLabel], lanes_height: float) -> float:
    """Draw the labels as a list for a phone. Each is indented further, so that the lines pass to the left of the text."""
    text_x = _INDENT * len(labels) + max(label.time_width for label in labels) + 4
    blocks = [_wrap(label.text, canvas.width - text_x) for label in labels]
    text_bottom = sum(_LINE_HEIGHT * len(lines) + 3 for lines in blocks)
    top = text_bottom + _ELBOW_STEP * len(labels) + 6
    y = 0.0
    for number, (label, lines) in enumerate(zip(labels, blocks, strict=True)):
        label_x = 1 + _INDENT * number
        # A later event lies further to the right, so its line turns first and crosses no other.
        elbow = text_bottom + _ELBOW_STEP * (len(labels) - number)
        route = f"M{label_x:.0f} {y + 1:.0f} V{elbow:.0f} H{canvas.x(label.us):.1f} V{top + lanes_height:.0f}"
        canvas.subject = label.key
        canvas.add("path", "lead", d=route, data_room=canvas.width - text_x)
        canvas.text(label_x + 4, y + 11, label.time, "b", utc=label.utc)
        for line in lines:
            canvas.text(text_x, y + 11, line, "i")
            y += _LINE_HEIGHT
        y += 3
    return top


def _wrap_into(text: str, space: float, widest: float) -> list[str]:
    """Return the lines of a text for the space up to the next event. It takes more space rather than a third line."""
    lines = _wrap(text, min(max(space, _NARROWEST_LABEL), widest))
    return lines if len(lines) < _MOST_LINES else _wrap(text, widest)


def _wrap(text: str, width: float) -> list[str]:
    """Return the lines of a text. What does not fit into the last line is cut off."""
    lines = [""]
    for word in text.split():
        longer = f"{lines[-1]} {word}".lstrip()
        if not lines[-1] or text_width(longer) <= width or len(lines) == _MOST_LINES:
            lines[-1] = longer
        else:
            lines.append(word)
    return [fit_text(line, width) for line in lines]
