"""Draws when recurring faults occurred: a lane for each cluster, and a bar for each month."""

from collections.abc import Sequence

from msgspec import Struct

from pveforensics.case.fleet_schema import FleetRecurrence, RecurringRule
from pveforensics.model.wording import MONTHS
from pveforensics.report.drawing.canvas import WIDE, Canvas
from pveforensics.report.fleet.content import FleetContent
from pveforensics.report.phrases import known_times, time_us
from pveforensics.timebase import DAY

_MOST_LANES = 12
_ENOUGH_LANES = 3
_LANE_HEIGHT = 19.0
_LONGEST_SPAN = 366 * DAY
_MONTHS_SHOWN = 12


class RecurrenceChart(Struct, frozen=True):
    """The chart of one rule, in which `shown` of its recurrences have a lane. A phone has no space for the names."""

    rule: str
    shown: int
    total: int
    is_cut: bool
    """True if some occurrences are older than the axis."""
    canvas: Canvas


class MonthAxis:
    """The twelve months that end with the newest recurring fault. All rules share one scale."""

    def __init__(self, content: FleetContent) -> None:
        rules = content.document.recurring_rules
        last = content.clock.local(max(known_times(*(rule.last for rule in rules)), default=0))
        end = last.year * 12 + last.month
        months = [divmod(index, 12) for index in range(end - _MONTHS_SHOWN, end)]
        self._keys = [f"{year:04}-{month + 1:02}" for year, month in months]
        names = [f"{MONTHS[month][:3]} {year}" for year, month in months]
        self.label = f"{names[0]} to {names[-1]}"
        self._highest = max([1, *(count for rule in rules for count in self.counts(rule))])

    def counts(self, rule: RecurringRule) -> list[int]:
        """Return the number of occurrences in each month."""
        return [rule.months.get(key, 0) for key in self._keys]

    def heights(self, rule: RecurringRule, full: int) -> list[int]:
        """Return the height of each bar in pixels. A single occurrence remains visible."""
        return [max(2, round(full * count / self._highest)) if count else 0 for count in self.counts(rule)]


def draw_recurrences(content: FleetContent) -> RecurrenceChart | None:
    """Return the chart of a severe recurring fault, or None if no named cluster has a dated occurrence of it."""
    if not content.document.recurring_rules:
        return None
    # The rules are sorted by severity. One that affects only a cluster or two makes a poor chart.
    rule = max(content.document.recurring_rules, key=lambda each: min(each.clusters, _ENOUGH_LANES)).rule
    recurrences = [each for each in content.document.recurrences if each.rule == rule]
    lanes = [each for each in recurrences if each.cluster_id in content.named and known_times(*each.times)]
    lanes = sorted(lanes, key=lambda each: (each.occurrences, each.last or ""), reverse=True)[:_MOST_LANES]
    if not lanes:
        return None
    times = [us for lane in lanes for us in known_times(*lane.times)]
    periods = [period for lane in lanes for period in content.named[lane.cluster_id].periods]
    edges = [*times, *(us for period in periods for us in known_times(period.start, period.end))]
    end = max(edges) + DAY
    start = max(min(edges) - DAY, end - _LONGEST_SPAN)
    return RecurrenceChart(rule, len(lanes), len(recurrences), min(times) < start, _draw(content, lanes, (start, end)))


def _draw(content: FleetContent, lanes: Sequence[FleetRecurrence], span: tuple[int, int]) -> Canvas:
    names = [f"{lane.occurrences}\N{MULTIPLICATION SIGN} {content.labels[lane.cluster_id]}" for lane in lanes]
    canvas = Canvas(WIDE, names, span, content.clock)
    canvas.axis(0, _LANE_HEIGHT * len(lanes))
    for position, (name, lane) in enumerate(zip(names, lanes, strict=True)):
        y = _LANE_HEIGHT * (position + 0.5)
        canvas.name_lane(name, y)
        canvas.line("unknown", canvas.margin, y, canvas.width, y)
        for period in content.named[lane.cluster_id].periods:
            start, end = time_us(period.start), time_us(period.end)
            if start is not None and end is not None and end >= canvas.start:
                length = max(2, canvas.x(end) - canvas.x(start))
                canvas.add("rect", "planned", x=canvas.x(start), y=y - 4, width=length, height=8)
        for x in sorted({round(canvas.x(us)) for us in known_times(*lane.times) if us >= canvas.start}):
            canvas.add("rect", "down", x=x - 1.5, y=y - 7, width=3, height=14)
    return canvas
