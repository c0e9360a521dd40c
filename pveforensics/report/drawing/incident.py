"""The drawing of one incident: nodes that hear each other run side by side, those cut off leave the bundle and come back."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest

from pveforensics.case import schema
from pveforensics.report.answers.headline import name_list
from pveforensics.report.answers.importance import IncidentView
from pveforensics.report.answers.moments import Moment
from pveforensics.report.answers.present import span_of_logs
from pveforensics.report.drawing.canvas import Canvas, open_canvas, text_width
from pveforensics.report.drawing.lives import Life, Trouble, guest_lives, node_lives, other_lives
from pveforensics.report.phrases import WallClock, time_us

_STEP, _SIZE, _APART = 21.0, 18.0, 21.0


class Badge:
    """One badge: where its moment is and where it stands itself, its row from the top, and what it takes with its text."""

    def __init__(self, canvas: Canvas, moment: Moment, placed: Sequence[Badge], following: int) -> None:
        """Put it behind those that are placed; its text on the right, at the edge on the left, or nowhere: the table has it, too."""
        self.moment, self.number, self.text = moment, len(placed) + 1, ""
        self.x = canvas.x(moment.at)
        most = canvas.width - 10 - _APART * following  # room for those that follow
        badge_x = min(max(self.x, placed[-1].middle + _APART if placed else 9, 9), max(most, 9))
        self.middle: float = badge_x
        self.begin, self.end, self.row = badge_x - 9, badge_x + 9, 0
        if not canvas.wide:
            return
        width = 14 + text_width(moment.short, 12, bold=moment.rank == 0)
        if badge_x + width <= canvas.width + 2:
            self.text, self.end = moment.short, badge_x + width
        # below every text that its own line would cross
        self.row = max((each.row + 1 for each in placed if each.begin - 4 <= self.begin + 9 <= each.end + 4), default=0)
        while _is_taken(placed, self.row, self.begin, self.end):
            self.row += 1
        crossed = [
            each for each in placed if badge_x - width - 4 <= each.middle <= badge_x
        ]  # by a text that ends at its badge
        is_free = all(self.row < each.row for each in crossed) and not _is_taken(
            placed, self.row, badge_x - width, badge_x
        )
        if not self.text and badge_x >= width and is_free:
            self.text, self.begin = moment.short, badge_x - width


def _is_taken(placed: Sequence[Badge], row: int, begin: float, end: float) -> bool:
    return any(each.row == row and each.begin - 6 < end and begin < each.end + 6 for each in placed)


def draw_leaders(
    canvas: Canvas, badges: Sequence[Badge], top: float, bottom: float, targets: Mapping[str, float], fallback: float
) -> None:
    """A line from each badge to what it is about; it bends where badges had to move apart."""
    for badge in badges:
        y = top + badge.row * _STEP + _SIZE
        target = targets.get(badge.moment.subject, fallback)
        bend = "" if abs(badge.middle - badge.x) < 0.5 else f" V{bottom - 10:.1f} L{badge.x:.1f} {bottom:.1f}"
        canvas.add(
            "path", "leadm" if badge.moment.rank == 0 else "lead", d=f"M{badge.middle:.1f} {y:.1f}{bend} V{target:.1f}"
        )


def draw_badges(canvas: Canvas, badges: Sequence[Badge], top: float) -> None:
    """The numbers and their texts, each a link to the finding."""
    for badge in badges:
        y = top + badge.row * _STEP
        link, name = badge.moment.finding, f"{badge.number}: {badge.moment.short}"
        wide = _SIZE if badge.number < 10 else 22.0
        canvas.add(
            "rect", "num", link=link, name=name, x=badge.middle - wide / 2, y=y, width=wide, height=_SIZE, rx=9.0
        )
        canvas.text(badge.middle, y + 13, str(badge.number), "numt", "middle")
        if badge.text:
            side, anchor = (-14, "end") if badge.begin < badge.middle - 10 else (14, "")
            canvas.text(badge.middle + side, y + 13.2, badge.text, "b" if badge.moment.rank == 0 else "i", anchor, link)


_GUEST_LINES = 4


def draw_incident(
    doc: schema.Document, clock: WallClock, view: IncidentView, moments: Sequence[Moment]
) -> list[Canvas]:
    """The incident in its own window: once for a wide page, once for a phone."""
    window = _window(doc, view, moments)
    lives = node_lives(doc, *window)
    others = _few((*guest_lives(doc, view), *other_lives(view)))
    names = (
        [name_list(life.names, most=2) for life in lives if life.troubles]
        + [life.names[0] for life in others]
        + [f"{len(lives)} others"]
    )
    drawn = []
    for canvas in (open_canvas(names, 190.0, window, clock, wide=wide) for wide in (True, False)):
        top = _draw_overview(canvas, doc, window) if canvas.wide else 0.0
        badges: list[Badge] = []
        for moment in moments:
            badges.append(Badge(canvas, moment, badges, len(moments) - len(badges) - 1))
        first = top + _STEP * (max((badge.row for badge in badges), default=0) + 1) + 22
        canvas.height = first
        targets = {name: y for rows in (_draw_nodes(canvas, lives), _draw_others(canvas, others)) for name, y in rows}
        canvas.height += 6
        shapes, canvas.shapes = canvas.shapes, []
        canvas.axis(first - 12, least=96 if canvas.wide else 84)
        draw_leaders(canvas, badges, top, first - 10, targets, first)
        canvas.shapes += shapes
        draw_badges(canvas, badges, top)
        drawn.append(canvas)
    return drawn


def _window(doc: schema.Document, view: IncidentView, moments: Sequence[Moment]) -> tuple[int, int]:
    """From before its first moment to after its last; of what is still so when the logs end more is shown."""
    times = [us for us in (*(moment.at for moment in moments), view.start, view.end) if us is not None]
    low, high = min(times), max(times)
    pad = max(5_000_000, int((high - low) * 0.12))
    _, end = span_of_logs(doc) or (low, high)
    still = any(guest.down_to is None for guest in view.guests) or view.head.end is None
    return low - pad, max(high + pad, min(end, high + 6 * pad)) if still else high + pad


def _few(lives: tuple[Life, ...]) -> tuple[Life, ...]:
    if len(lives) <= _GUEST_LINES:
        return lives
    rest = lives[_GUEST_LINES - 1 :]
    troubles = [trouble for life in rest for trouble in life.troubles if trouble.kind == "off"]
    ends = [trouble.end for trouble in troubles]
    end = None if None in ends else max(filter(None, ends), default=0)
    joined = (Trouble("off", min(each.start for each in troubles), end, "off, not all as long"),) if troubles else ()
    return (*lives[: _GUEST_LINES - 1], Life((f"{len(rest)} more guests",), joined))


def _label(canvas: Canvas, name: str) -> None:
    canvas.text(0, canvas.height + (4 if canvas.wide else -6), name, "b" if canvas.wide else "b h")


def _draw_nodes(canvas: Canvas, lives: Sequence[Life]) -> Iterator[tuple[str, float]]:
    """First the bundle of those that hear each other, then a lane for whoever left it; gives where the line of each name ends."""
    calm = [name for life in lives if not life.troubles for name in life.names]
    leavers = [life for life in lives if life.troubles]
    # nodes without trouble that get a line each; more share one
    for names in [calm] if len(calm) > 6 else [[name] for name in calm]:
        _label(canvas, names[0] if len(names) == 1 else f"{len(names)} {'others' if leavers else 'nodes'}")
        canvas.line("run", canvas.margin, canvas.height, canvas.width, canvas.height)
        yield from ((name, canvas.height) for name in names)
        canvas.height += 20 if canvas.wide else 30
    for life in leavers:
        _label(canvas, name_list(life.names, most=2))
        lane = canvas.height + (40 if canvas.wide else 38)
        _draw_leaver(canvas, life, canvas.height, lane)
        yield from ((name, lane - 9) for name in life.names)
        canvas.height = lane + 30


def _draw_leaver(canvas: Canvas, life: Life, line: float, lane: float) -> None:
    """A line that goes down to a lane of its own in each trouble, and back up after it."""
    at = canvas.margin
    down = False
    for trouble, following in zip_longest(life.troubles, life.troubles[1:]):
        start, end = canvas.x(trouble.start), canvas.x(trouble.end)
        if trouble.kind == "unseen":
            canvas.line("unseen", start, line, end, line)
            at = end
            continue
        if not down:
            way = f"M{at:.1f} {line} H{max(at, start - 6):.1f} Q{start:.1f} {line} {start:.1f} {line + 6} V{lane:.1f}"
            canvas.add("path", "run", d=way)
        canvas.bar(
            trouble.kind,
            start,
            end,
            lane - 9,
            trouble.label if canvas.wide else trouble.label.partition(" is ")[2] or trouble.label,
        )
        # between two troubles that are as near a node does not come back
        down = bool(following and trouble.end is not None and following.start - trouble.end <= 3_000_000)
        at = end if down else canvas.width
        if not down and trouble.end is not None and end < canvas.width - 1:
            at = min(end + 6, canvas.width)
            canvas.add("path", "run", d=f"M{end:.1f} {lane:.1f} V{line + 6} Q{end:.1f} {line} {at:.1f} {line}")
    if at < canvas.width:
        canvas.line("run", at, line, canvas.width, line)


def _draw_others(canvas: Canvas, lives: Sequence[Life]) -> Iterator[tuple[str, float]]:
    """Guests, storages and services: the bars of each stand on its own line."""
    for life in lives:
        canvas.height += 0 if canvas.wide else 12
        _label(canvas, life.names[0])
        y = canvas.height + (0 if canvas.wide else 8)
        at = canvas.margin
        for trouble in life.troubles:
            start, end = canvas.x(trouble.start), canvas.x(trouble.end)
            if start > at:
                canvas.line("run", at, y, start, y)
            canvas.bar(trouble.kind, start, end, y - 9, trouble.label)
            at = end
        if at < canvas.width - 1:
            canvas.line("run", at, y, canvas.width, y)
            free = at + 8 if canvas.wide else at - text_width(life.names[0], 12, bold=True)
            if life.after and free > 8 and text_width(life.after, 12) < canvas.width - at - 10:
                canvas.text(at + 8, y - 6, life.after, "i h")
        yield life.names[0], y - 9
        canvas.height = y + 30


def _draw_overview(canvas: Canvas, doc: schema.Document, window: tuple[int, int]) -> float:
    """All logs as a strip with the window in a frame; nothing where the window is most of them. Gives the place of what follows."""
    span = span_of_logs(doc)
    if span is None or span[1] - span[0] < 3 * (window[1] - window[0]):
        return 0.0
    margin, clock = canvas.margin + 10, canvas.clock
    whole = Canvas(canvas.width, margin, span, clock)
    first, last = (
        clock.time(us) if clock.same_day(*span) else f"{clock.day(us, year=False)}, {clock.time(us)}" for us in span
    )
    canvas.text(0, 33, "All logs", "b")
    canvas.text(margin, 12, f"{first} logs begin", "s")
    canvas.text(canvas.width, 12, f"{last} logs end", "s", "end")
    for k in range(min(3, sum(bool(node.coverage) for node in doc.nodes))):
        canvas.line("run", margin, 22 + 7 * k, canvas.width, 22 + 7 * k)
    for each in doc.intervals:
        if (
            each.state == "ended"
            and each.fields.get("manner") == "unclean"
            and (start := time_us(each.start)) is not None
        ):
            x = whole.x(start)
            canvas.add("rect", "off", x=x, y=26.0, width=max(2.0, whole.x(time_us(each.end)) - x), height=7.0)
    x0, x1 = whole.x(window[0]), whole.x(window[1])
    if x1 - x0 < 6:
        x0, x1 = x0 - 3, x1 + 3
    canvas.add("rect", "frame", x=x0, y=16.0, width=x1 - x0, height=26.0)
    canvas.add("path", "fan", d=f"M{x0:.1f} 42 L{x1:.1f} 42 L{canvas.width:.1f} 62 L{canvas.margin:.1f} 62Z")
    return 72.0
