"""Days or weeks with many incidents: a line for each node, a stroke for each time, and a strip for each kind."""

from collections.abc import Sequence

from pveforensics.case import schema
from pveforensics.report.answers.importance import ENDS_OF_NODES, IncidentView
from pveforensics.report.answers.kinds import IncidentKind
from pveforensics.report.answers.present import span_of_logs
from pveforensics.report.drawing.canvas import Canvas, open_canvas
from pveforensics.report.phrases import WallClock, count_words

STRIP_WIDTH, STRIP_HEIGHT = 200.0, 14.0


def draw_weeks(
    doc: schema.Document, clock: WallClock, views: Sequence[IncidentView], lead: IncidentView | None, *, wide: bool
) -> Canvas | None:
    """A line for each node that was hit most; the others share one, with all their strokes."""
    span = span_of_logs(doc)
    if span is None:
        return None
    hit: dict[str, list[IncidentView]] = {}
    for view in views:
        for node in view.head.nodes:
            hit.setdefault(node, []).append(view)
    led = set(lead.head.nodes) if lead is not None else set()
    most = set(sorted(hit, key=lambda name: (name in led, len(hit[name])), reverse=True)[:16])
    shown = [node.name for node in doc.nodes if node.name in most]
    rows = [(name, hit[name]) for name in shown]
    if others := len(doc.nodes) - len(shown):
        name = count_words(others, "other" if shown else "node")
        rows.append((name, [view for node in hit if node not in most for view in hit[node]]))
    canvas = open_canvas(shown, 160.0, span, clock, wide=wide)
    y = 14.0
    for name, strokes in rows:
        canvas.text(0, y + 4 if wide else y - 7, name, "b" if name in led else "s")
        canvas.line("run hair", canvas.margin, y, canvas.width, y)
        for view in strokes:
            if view.start is not None:
                x = canvas.x(view.start)
                canvas.add(
                    "rect",
                    _paint(view),
                    x=x - 2,
                    y=y - 4.5,
                    width=max(4.0, canvas.x(view.end or view.start) - x),
                    height=9.0,
                )
        y += 13.0 if wide else 26.0
    canvas.height = y
    canvas.axis(8, least=90)
    return canvas


def _paint(view: IncidentView) -> str:
    return "off" if view.head.class_ in ENDS_OF_NODES else "ct"


def draw_strip(kind: IncidentKind, span: tuple[int, int], clock: WallClock) -> Canvas:
    """The times of one kind on a short line."""
    canvas = Canvas(STRIP_WIDTH, 0, span, clock)
    canvas.line("run hair", 0, 7, STRIP_WIDTH, 7)
    for view in kind.views:
        if view.start is not None:
            canvas.add(
                "rect", _paint(kind.views[0]), x=max(0.0, canvas.x(view.start) - 1.5), y=2.0, width=3.0, height=10.0
            )
    canvas.height = STRIP_HEIGHT
    return canvas
