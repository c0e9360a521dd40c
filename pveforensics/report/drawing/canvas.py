"""The ground of a drawing: shapes with their classes, and the time axis they stand on. A template writes them as SVG."""

import datetime
from collections.abc import Iterable, Mapping

from msgspec import Struct

from pveforensics.report.phrases import WallClock, local_time

WIDE, NARROW = 900.0, 358.0
_STEPS_S = (
    1,
    2,
    5,
    10,
    15,
    30,
    60,
    120,
    300,
    600,
    900,
    1800,
    3600,
    7200,
    10800,
    21600,
    43200,
    86400,
    172800,
    604800,
    1209600,
    2592000,
    7776000,
    31536000,
    315360000,
)

# Thousandths of an em: of each character the wider one of Helvetica and DejaVu Sans, which stands in where there is no Helvetica.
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


def text_width(text: str, size: int = 12, *, bold: bool = False) -> float:
    """Pixels that a text takes; characters beyond ASCII count as a full em, which is more than most need."""
    ems = sum(_WIDTHS.get(char, _ORDINARY) if char < "\x7f" else 1000 for char in text)
    return ems * size / 1000 * (1.14 if bold else 1.0)


class Shape(Struct, frozen=True):
    """One element of a class; `link` is the id that it leads to, `name` what a screen reader says of it."""

    tag: str
    kind: str
    attributes: Mapping[str, str]
    text: str = ""
    link: str = ""
    name: str = ""


class Canvas:
    """Shapes in painting order, and how far down they reach."""

    def __init__(self, width: float, margin: float, span: tuple[int, int], clock: WallClock) -> None:
        self.width, self.margin, self.clock = width, margin, clock
        self.start, self.end = span[0], max(span[1], span[0] + 1_000_000)
        self.wide = margin > 0  # names stand beside the lines, not above them
        self.height = 0.0
        self.shapes: list[Shape] = []

    def x(self, us: int | None) -> float:
        """The place of a moment, held inside the axis; of an end that is still open the right edge."""
        if us is None:
            return self.width
        share = (us - self.start) / (self.end - self.start)
        return self.margin + (self.width - self.margin) * min(1.0, max(0.0, share))

    def add(self, tag: str, kind: str, text: str = "", link: str = "", name: str = "", **places: float | str) -> None:
        """One element of a class; underscores in names of attributes become hyphens."""
        written = {
            key.replace("_", "-"): value if isinstance(value, str) else f"{value:.1f}".removesuffix(".0")
            for key, value in places.items()
        }
        self.shapes.append(Shape(tag, kind, written, text, link, name))

    def line(self, kind: str, x1: float, y1: float, x2: float, y2: float) -> None:
        """A straight line."""
        self.add("line", kind, x1=x1, y1=y1, x2=x2, y2=y2)

    def text(self, x: float, y: float, text: str, kind: str = "", anchor: str = "", link: str = "") -> None:
        """A text with its base line at `y`."""
        self.add("text", kind, text, link, x=x, y=y, **({"text_anchor": anchor} if anchor else {}))

    def bar(self, kind: str, start: float, end: float, y: float, label: str = "") -> None:
        """A bar between two places, solid (`off`, `planned`) or hatched (`cut`), with its label or the part up to a comma, as far as it fits."""
        width = max(2.0, end - start)
        if kind == "cut":
            self.add("rect", "pale", x=start, y=y, width=width, height=18.0)
            self.add("rect", "hatch", x=start, y=y, width=width, height=18.0, fill="url(#hatch)")
        else:
            self.add("rect", kind, x=start, y=y - 2, width=width, height=22.0)
        bold = kind == "off"
        caption = next(
            (part for part in (label, label.partition(",")[0]) if text_width(part, 12, bold=bold) <= width - 12), ""
        )
        if caption:
            self.text(start + 6, y + 13.2, caption, "ondown" if bold else "i hh")

    def axis(self, top: float, *, least: float) -> None:
        """Ticks from `top` down to the last row at round moments of the wall clock, in local time and, where there is room, in UTC below it."""
        pixels = (self.width - self.margin) / (self.end - self.start)
        step = next((step for step in _STEPS_S if step * 1e6 * pixels >= least), _STEPS_S[-1]) * 1_000_000
        offset = (local_time(self.start, self.clock.zone).utcoffset() or datetime.timedelta()) // datetime.timedelta(
            microseconds=1
        )
        ticks = range(-(-(self.start + offset) // step) * step - offset, self.end + 1, step)
        seconds, days = len(ticks) > 1 and step % 60_000_000 != 0, len(ticks) > 1 and step >= 86_400_000_000
        with_utc = self.wide and not days and not self.clock.is_utc
        base, last = self.height, -100.0
        for us in ticks:
            x = self.x(us)
            self.line("grid", x, top, x, base)
            label = self.clock.day(us, year=False) if days else self.clock.time(us, seconds=seconds)
            half = text_width(label, 11) / 2
            if x - half < last + 4 or x + half > self.width + 2 or x - half < (self.margin - 14 if self.wide else 0):
                continue
            last = x + half
            self.text(x, base + 14, label, "s", "middle")
            if with_utc:
                self.text(x, base + 29, self.clock.utc(us, seconds=seconds), "s", "middle")
        if self.wide:
            self.text(0, base + 14, self.clock.label, "s")
        if with_utc:
            self.text(0, base + 29, "UTC", "s")
        self.height = base + (34 if with_utc else 18)


def open_canvas(names: Iterable[str], most: float, span: tuple[int, int], clock: WallClock, *, wide: bool) -> Canvas:
    """A canvas with room for the names on its left, at the most so much; a narrow one has them above its lines."""
    margin = min(most, max([58.0, *(text_width(name, 12, bold=True) + 12 for name in names)])) if wide else 0.0
    return Canvas(WIDE if wide else NARROW, margin, span, clock)
