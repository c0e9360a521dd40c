"""Finds the outages that were in progress at the same time as an incident. That implies no link between them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from operator import attrgetter, itemgetter

from pveforensics.case import schema
from pveforensics.common.span_index import SpanIndex
from pveforensics.model import IncidentCategory, Status
from pveforensics.report.phrases import known_times
from pveforensics.report.subject_names import kind_of
from pveforensics.timebase import FOREVER_US

_BACKGROUND_KINDS = ("replication", "backup", "lock", "qdevice")
"""These can fail for days before an outage without anybody noticing."""


class SimultaneousOutages:
    """The outages of a report by time. A known problem is in progress at any time, so it coincides with nothing."""

    def __init__(
        self, incidents: Iterable[schema.IncidentSummary], rows: Mapping[str, Sequence[schema.OutageRow]]
    ) -> None:
        self._rows = rows
        periods = [(span, outage) for outage in filter(self._is_outage, incidents) for span in self._spans_of(outage)]
        self._periods = SpanIndex(periods, itemgetter(0))

    def during(self, incident: schema.IncidentSummary, margin_us: int = 0) -> list[schema.IncidentSummary]:
        """Return the other outages that overlap a period of this incident or come within a margin of it, by rank."""
        spans = join_spans((first - margin_us, last + margin_us) for first, last in self._spans_of(incident))
        touched = (outage for span in spans for _, outage in self._periods.touching(*span))
        others = {outage.incident: outage for outage in touched if outage.incident != incident.incident}
        return sorted(others.values(), key=attrgetter("rank"))

    def _is_outage(self, incident: schema.IncidentSummary) -> bool:
        rows = self._rows.get(incident.incident, ())
        has_lost_management = any(kind_of(row) == "web" and not row.planned for row in rows)
        return incident.category == IncidentCategory.OUTAGE or has_lost_management

    def _spans_of(self, incident: schema.IncidentSummary) -> Iterator[tuple[int, int]]:
        if incident.long_standing or incident.category == IncidentCategory.RISK:
            return iter(())
        rows = (row for row in self._rows.get(incident.incident, ()) if kind_of(row) not in _BACKGROUND_KINDS)
        spans = [known_span(row.start, row.end, is_ongoing=row.ongoing) for row in rows]
        whole = known_span(incident.start, incident.end, is_ongoing=incident.status == Status.ONGOING)
        return join_spans(filter(None, spans or [whole]))


def known_span(start: str | None, end: str | None, *, is_ongoing: bool) -> tuple[int, int] | None:
    """Return the part of a period that is known. With only one of its edges, that is a moment."""
    edges = list(known_times(start, end))
    if not edges:
        return None
    return min(edges), FOREVER_US if is_ongoing else max(edges)


def join_spans(spans: Iterable[tuple[int, int]]) -> Iterator[tuple[int, int]]:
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
