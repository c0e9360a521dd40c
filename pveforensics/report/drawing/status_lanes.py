"""The chart of the whole period, as on a status page: a lane for each thing that failed, and the gaps in the logs."""

from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.incident_lookup import UNRANKED
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.totals import KINDS
from pveforensics.model import IncidentCategory, join_names
from pveforensics.model.wording import count_words, sort_names
from pveforensics.report.content import ReportContent
from pveforensics.report.drawing.canvas import AxisTick, Span
from pveforensics.report.drawing.status_axis import FULL_WIDTH, StatusAxis
from pveforensics.report.phrases import known_times, time_us
from pveforensics.report.prose import plain_prose
from pveforensics.report.subject_names import kind_of, name_subjects, with_same_nodes
from pveforensics.timebase import FOREVER_US, MINUTE

MOST_LANES = 12
"""This is more than there are kinds of subjects, so different kinds never share a lane."""
_MOST_LOG_LANES = 3
_MOST_LEVELS = 4
_MOST_NAMES = 3
_THINNEST_MARK = 8
_REACH = 8
"""A click this far from a mark still opens it."""
_GAP_MARGIN = 2
_SHORTEST_GAP_US = 10 * MINUTE
_AXIS_PIXELS = {"wide": 620, "phone": 330}
_STYLES = {
    "down": "Outage",
    "warning": "Other failure",
    "chronic": "Known problem",
    "planned": "Planned or requested",
    "gap": "No logs",
}

_Rows = list[schema.OutageRow]


class StatusMark(NamedTuple):
    """A period in a lane, between two positions. Routine work and gaps belong to no incident."""

    incident: str
    style: str
    start_x: int
    end_x: int
    level: int = 0
    """Incidents that are too close to click one of them are drawn below each other."""

    @property
    def reach(self) -> Span:
        """The positions between which a click opens it."""
        return max(self.start_x - _REACH, 0), min(self.end_x + _REACH, FULL_WIDTH)


class StatusLane(NamedTuple):
    """The marks of one subject or of several, in painting order."""

    name: str
    marks: list[StatusMark]

    @property
    def levels(self) -> int:
        """How many marks are below each other."""
        return 1 + max(mark.level for mark in self.marks)


class StatusChart(NamedTuple):
    """The lanes with their axis. `ticks` are by the CSS class of a screen, and `titles` by incident."""

    lanes: list[StatusLane]
    axis: StatusAxis
    ticks: dict[str, list[AxisTick]]
    titles: dict[str, str]

    @property
    def legend(self) -> dict[str, str]:
        """The meaning of each style that the chart has."""
        used = {mark.style for lane in self.lanes for mark in lane.marks}
        return {style: meaning for style, meaning in _STYLES.items() if style in used}

    @property
    def tab_stops(self) -> dict[str, tuple[int, int]]:
        """The lane and the number of each incident's first mark. The Tab key skips its other marks."""
        stops: dict[str, tuple[int, int]] = {}
        for row, lane in enumerate(self.lanes):
            for number, mark in enumerate(lane.marks):
                stops.setdefault(mark.incident, (row, number))
        return stops


class _LanePeriod(NamedTuple):
    incident: str
    style: str
    span: Span


def draw_status(report: ReportContent) -> StatusChart | None:
    """Return the chart, or None unless several incidents have a time."""
    starts = [us for incident in report.happened for us in known_times(incident.start or incident.end)]
    if len(starts) < 2:
        return None
    periods = list(_periods_by_lane(report))
    edges = (us for _, own in periods for period in own if period.incident for us in period.span)
    times = [*(report.clock.span or ()), *starts, *known_times(report.doc.at_end.at), *set(edges) - {FOREVER_US}]
    axis = StatusAxis((min(times), max(times)), starts, report.clock)
    lanes = [StatusLane(name, _stack_marks(report, _draw_marks(own, axis))) for name, own in periods]
    lanes += _draw_gaps(report.doc.nodes, axis)
    ticks = {screen: list(axis.ticks(pixels)) for screen, pixels in _AXIS_PIXELS.items()}
    return StatusChart(lanes, axis, ticks, dict(_write_titles(report, lanes)))


def _write_titles(report: ReportContent, lanes: Iterable[StatusLane]) -> Iterator[tuple[str, str]]:
    for key in {mark.incident for lane in lanes for mark in lane.marks if mark.incident}:
        incident = report.summaries[key]
        yield key, plain_prose(incident.headline, report.clock.with_dates().with_rounding(), time_us(incident.start))


def _periods_by_lane(report: ReportContent) -> Iterator[tuple[str, list[_LanePeriod]]]:
    """Yield the name and the periods of each lane. The incidents that have no row share the last one."""
    rows = _dated_rows(report)
    drawn = {row.incident: report.summaries[row.incident] for row in rows if row.incident}
    work = group_by_key((row.subject, row) for row in _routine_work(report, drawn))
    for own in _share_lanes(rows):
        subjects = {row.subject for row in own}
        # In a shared lane, the routine work on one subject would read as work on all.
        own_work = work[own[0].subject] if len(subjects) == 1 else []
        yield _name_lane(own), list(_periods_of_rows([*own, *own_work], drawn))
    without_rows = (incident for incident in report.happened if incident.incident not in drawn)
    if others := list(_periods_of_incidents(without_rows, report.ongoing)):
        yield "Other incidents" if rows else "Incidents", others


def _routine_work(report: ReportContent, incidents: Collection[str]) -> _Rows:
    return [row for row in report.doc.outages if row.planned and row.incident not in incidents]


def _dated_rows(report: ReportContent) -> _Rows:
    ids = (incident.incident for incident in report.happened)
    rows = (row for incident in ids for row in report.outages_of(incident) if row.incident == incident)
    return [row for row in rows if kind_of(row) in KINDS and any(known_times(row.start, row.end))]


def _periods_of_rows(rows: _Rows, owners: Mapping[str, schema.IncidentSummary]) -> Iterator[_LanePeriod]:
    """Yield the period of each dated row. One without an owner is routine work."""
    for row in rows:
        span = _known_span(row.start, row.end, is_ongoing=row.ongoing)
        incident = owners.get(row.incident or "")
        if span and incident:
            yield _LanePeriod(incident.incident, "planned" if row.planned else _style_of(incident), span)
        elif span:
            yield _LanePeriod("", "planned", span)


def _periods_of_incidents(
    incidents: Iterable[schema.IncidentSummary], ongoing: frozenset[str]
) -> Iterator[_LanePeriod]:
    """Yield the period of each main failure. A side effect that lasts does not extend it."""
    for incident in incidents:
        if span := _known_span(incident.start, incident.end, is_ongoing=incident.head in ongoing):
            yield _LanePeriod(incident.incident, _style_of(incident), span)


def _style_of(incident: schema.IncidentSummary) -> str:
    if incident.long_standing:
        return "chronic"
    if incident.category == IncidentCategory.PLANNED:
        return "planned"
    return "down" if incident.category == IncidentCategory.OUTAGE else "warning"


def _share_lanes(rows: _Rows) -> list[_Rows]:
    """Return the rows of each lane, given those of all incidents by rank.

    Of too many subjects, those that fared alike share a lane, and then the last ones of the most common kind.
    """
    lanes = list(group_by_key((row.subject, row) for row in rows).values())
    if len(lanes) > MOST_LANES:
        fates = _find_fates(rows)
        lanes = list(group_by_key((fates[row.subject], row) for row in rows).values())
    by_kind = group_by_key((kind_of(own[0]), own) for own in lanes)
    for _ in lanes[MOST_LANES:]:
        crowded = max(by_kind.values(), key=len)
        last = crowded.pop()
        crowded[-1] += last
    return [own for kind in KINDS for own in by_kind[kind]]


def _find_fates(rows: _Rows) -> dict[str, Hashable]:
    """Return a value for each subject that is equal for those of one kind that were out in the same incidents."""
    by_subject = group_by_key((row.subject, row) for row in rows)
    return {
        subject: (kind_of(own[0]), frozenset((row.incident, row.ongoing, row.planned) for row in own))
        for subject, own in by_subject.items()
    }


def _name_lane(rows: _Rows) -> str:
    """Return the name of a lane. It joins subjects with `and` only if each of its marks is about all of them."""
    kind = kind_of(rows[0])
    subjects = list({row.subject: row for row in rows}.values())
    if len(set(_find_fates(rows).values())) > 1:
        return f"{name_subjects(kind, subjects[:1])} or {count_words(len(subjects) - 1, 'other')}"
    has_one_label = kind != "guest" and len(list(with_same_nodes(subjects))) == 1
    if len(subjects) == 1 or (has_one_label and len(subjects) <= _MOST_NAMES):
        return name_subjects(kind, subjects)
    return f"{name_subjects(kind, subjects[:1])} and {len(subjects) - 1:,} more"


def _draw_marks(periods: Iterable[_LanePeriod], axis: StatusAxis) -> Iterator[StatusMark]:
    """Yield the marks of a lane. A period is visible however short it was."""

    def extent_of(span: Span) -> Span:
        start_x = min(axis.x(span[0]), FULL_WIDTH - _THINNEST_MARK)
        return start_x, max(axis.x(span[1]), start_x + _THINNEST_MARK)

    first, last = axis.period
    visible = (period for period in periods if period.span[1] >= first and period.span[0] <= last)
    for owner, spans in group_by_key(((each.incident, each.style), each.span) for each in visible).items():
        yield from (StatusMark(*owner, *extent) for extent in _join_spans(map(extent_of, spans)))


def _stack_marks(report: ReportContent, marks: Iterable[StatusMark]) -> list[StatusMark]:
    """Give each mark the first level with space, by rank. Without any, only a long one is drawn, behind the others."""

    def rank_of(mark: StatusMark) -> int:
        return report.summaries[mark.incident].rank if mark.incident else UNRANKED

    # Each level has the incident at each of its positions.
    levels = [[""] * FULL_WIDTH for _ in range(_MOST_LEVELS)]
    placed, behind = [], []
    for mark in sorted(marks, key=rank_of):
        free = next((number for number, taken in enumerate(levels) if _has_space(mark, taken)), None)
        if mark.incident and free is not None:
            levels[free][mark.start_x : mark.end_x] = [mark.incident] * (mark.end_x - mark.start_x)
            placed.append(mark._replace(level=free))
        elif not mark.incident or mark.end_x - mark.start_x > _THINNEST_MARK:
            behind.append(mark)
    return [*reversed(behind), *sorted(placed, key=lambda mark: (mark.style != "planned", mark.start_x))]


def _has_space(mark: StatusMark, taken: Sequence[str]) -> bool:
    start_x, end_x = mark.reach
    return set(taken[start_x:end_x]) <= {"", mark.incident}


def _draw_gaps(nodes: Sequence[schema.Node], axis: StatusAxis) -> Iterator[StatusLane]:
    """Yield a lane for the nodes that have the same gaps, or one for all if those would be too many."""
    gaps = {node.name: own for node in nodes if (own := _find_gaps(node, axis))}
    groups = list(group_by_key((own, name) for name, own in gaps.items()).values())
    for names in groups if len(groups) <= _MOST_LOG_LANES else [list(gaps)]:
        extents = _join_spans(gap for name in names for gap in gaps[name])
        marks = [StatusMark("", "gap", *extent) for extent in extents]
        yield StatusLane(f"Logs of {join_names(sort_names(names), _MOST_NAMES)}", marks)


def _find_gaps(node: schema.Node, axis: StatusAxis) -> tuple[Span, ...]:
    """Return the positions between which a node has no log. The pause of a reboot is too short to count."""
    first, last = axis.period
    covered = filter(None, (_known_span(span.start, span.end, is_ongoing=False) for span in node.coverage))
    spans = _join_spans([(first, first), *covered, (last, last)])
    gaps = ((start, end) for (_, start), (end, _) in pairwise(spans) if end - start >= _SHORTEST_GAP_US)
    # The margin keeps a few minutes of logs visible between two gaps of days.
    extents = ((axis.x(start) + _GAP_MARGIN, axis.x(end) - _GAP_MARGIN) for start, end in gaps)
    return tuple((min(start_x, end_x - 1), end_x) for start_x, end_x in extents if end_x > 0)


def _known_span(start: str | None, end: str | None, *, is_ongoing: bool) -> tuple[int, int] | None:
    """Return the part of a period that is known. With only one of its edges, that is a moment."""
    edges = list(known_times(start, end))
    if not edges:
        return None
    return min(edges), FOREVER_US if is_ongoing else max(edges)


def _join_spans(spans: Iterable[tuple[int, int]]) -> Iterator[tuple[int, int]]:
    """Yield the spans in order, with those that touch each other as one."""
    ordered = sorted(spans)
    if not ordered:
        return
    first, last = ordered[0]
    for start, end in ordered:
        if start > last:
            yield first, last
            first = start
        last = max(last, end)
    yield first, last
