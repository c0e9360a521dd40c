"""Every output has the figures of `outages`. These checks read only what is written, and do their own arithmetic."""

import csv
import io
import re
from collections import Counter

from pveforensics.common.grouping import group_by_key
from pveforensics.report.downtime_table import downtime_csv
from pveforensics.report.phrases import time_us
from pveforensics.timebase import SECOND

_OUTAGES = ("down", "hung", "unreachable")
_LAG_S = 3
"""Two programs log one change of state up to this far apart, and a sum does not count that as a pause."""
_LENGTH = re.compile(r"([\d,.]+) (s|min|h|d)\b")
_UNITS_S = {"s": 1, "min": 60, "h": 3600, "d": 86400}


def find_differing_figures(report):
    """Return where `downtimes`, the CSV, `impact` or the table of a story differs from the rows of the guests."""
    return compare_outputs(report.with_stories(report.doc), downtime_csv(report))


def compare_outputs(document, table):
    rows = [row for row in document.outages if row.subject.startswith(("vm:", "ct:"))]
    downtimes = [row for row in rows if row.effect != "failing" and row.basis != "reported"]
    return [
        *_compare_downtimes(document, downtimes),
        *_compare_csv(table, downtimes),
        *_compare_impact(document, downtimes),
        *_compare_stories(document, rows),
    ]


def _compare_downtimes(document, rows):
    def figures(guest, row):
        edges = (row.start, row.start_bound, row.end, row.end_bound, row.ongoing)
        return guest, *edges, row.duration_s, row.incident or "", bool(row.planned)

    listed = (row for row in document.downtimes if row.effect != "unknown" and row.guest.startswith(("vm:", "ct:")))
    return _differences(
        "downtimes", (figures(row.guest, row) for row in listed), (figures(row.subject, row) for row in rows)
    )


def _compare_csv(table, rows):
    lines = csv.DictReader(io.StringIO(table))
    listed = (line for line in lines if line["effect"] != "unknown" and line["guest"].startswith(("vm:", "ct:")))
    keys = ("guest", "start", "end", "incident", "duration_s", "duration_bound")
    # The CSV has an apostrophe before what a spreadsheet would convert.
    written = (tuple(line[key].removeprefix("'") for key in keys) for line in listed)
    expected = ((row.subject, row.start or "", row.end or "", row.incident or "", *_length_cells(row)) for row in rows)
    return _differences("the CSV", written, expected)


def _length_cells(row):
    return ("", "unknown") if row.duration_s is None else (str(row.duration_s), row.bound)


def _differences(output, written, expected):
    written, expected = Counter(written), Counter(expected)
    yield from (f"{output} has {figures}, and no outage does" for figures in written - expected)
    yield from (f"{output} lacks {figures}" for figures in expected - written)


def _compare_impact(document, rows):
    """A report on one guest has a row for each period, and any other has one for each guest of an incident."""
    by_guest = group_by_key(((row.subject, row.incident), row) for row in rows if not row.planned)
    for guest in document.impact if document.guest_story is None else ():
        own = by_guest[guest.guest, guest.incident]
        if not own or guest.effect not in _OUTAGES or guest.restart == "doubled":
            continue
        edges = own[0].stopped_at or own[0].start, own[-1].end, own[-1].ongoing
        if (guest.start, guest.end, guest.ongoing) != edges:
            yield f"impact has {guest.guest} out from {guest.start} to {guest.end}, but its rows have {edges}"
        stated_s, measured_s = (guest.duration_s or 0) - guest.uptime_s, _sum_s(own)
        if measured_s is not None and abs(stated_s - measured_s) > _LAG_S * (len(own) - 1) + 0.01:
            yield f"impact has {guest.guest} out for {stated_s} s, but its rows add up to {measured_s} s"


def _sum_s(rows):
    """Return the time that some rows cover, each from the requested stop with which it began."""
    if any(row.duration_s is None or row.start is None for row in rows):
        return None
    spans = ((time_us(row.stopped_at or row.start), time_us(row.start) + row.duration_s * SECOND) for row in rows)
    covered_us = reached_us = 0
    for start_us, end_us in sorted(spans):
        covered_us += max(0, end_us - max(start_us, reached_us))
        reached_us = max(reached_us, end_us)
    return covered_us / SECOND


def _compare_stories(document, rows):
    by_guest = group_by_key((row.subject, row) for row in rows)
    for line in (line for story in document.stories for line in story.impact if line.is_of_guests):
        own = [row for guest in line.subjects for row in by_guest[guest]]
        yield from _compare_edges(line, own)
        if len(line.subjects) == 1 and not any(row.basis == "reported" for row in own):
            yield from _compare_length(line, own)


def _compare_edges(line, rows):
    starts = {edge for row in rows for edge in (row.start, row.stopped_at)}
    ends = {row.end for row in rows}
    for period in line.periods:
        if period.start not in starts or not (period.end in ends or line.ongoing):
            yield f"a story has {line.what} out from {period.start} to {period.end}, and no row does"
    if line.ongoing and not any(row.ongoing for row in rows):
        yield f"a story has {line.what} still out, and no row does"


def _compare_length(line, rows):
    """The words may round by one of their smallest unit."""
    parts = _LENGTH.findall(line.duration)
    shown = [row for row in rows if row.planned == line.planned and _is_in_periods(row, line.periods)]
    measured_s = _sum_s(shown) if shown else None
    if not parts or measured_s is None:
        return
    stated_s = sum(float(number.replace(",", "")) * _UNITS_S[unit] for number, unit in parts)
    if abs(stated_s - measured_s) > _UNITS_S[parts[-1][1]] + _LAG_S * (len(shown) - 1):
        yield f"a story has {line.what} out for {line.duration}, but its rows add up to {measured_s} s"


def _is_in_periods(row, periods):
    return row.start and any(
        each.start <= row.start and (row.start < each.end or row.end == each.end) for each in periods
    )
