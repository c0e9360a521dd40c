"""The overview of several outages, as the page, the ticket, the terminal and the post-mortem list it."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model.wording import count_words
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import as_sentence, capitalize, time_us
from pveforensics.summary.clauses import in_mid_sentence
from pveforensics.timebase import HOUR

MOST_DATES = 4

_DOUBTS = ("Likely", "Not confirmed")
"""The words that can open a title. Within a sentence, they follow the claim."""


class ListedOutage(NamedTuple):
    """A row of the overview with its incidents, the newest first."""

    row: schema.OverviewRow
    incidents: Sequence[schema.IncidentSummary]
    is_newest: bool

    @property
    def is_ongoing(self) -> bool:
        """Whether the failure persists at the end of the logs."""
        return self.row.status == "ongoing"


def listed_outages(report: ReportContent, most: int) -> tuple[list[ListedOutage], list[ListedOutage]]:
    """Return about `most` rows to show, and the rest. The worst outage that is over and the newest are always shown."""
    overview = report.summary.overview
    outages = [
        ListedOutage(row, incidents, overview.newest in row.incidents)
        for row in overview.rows
        if (incidents := _look_up(report, row.incidents))
    ]
    worst_past = next((outage for outage in outages if not outage.is_ongoing), None)
    shown: list[ListedOutage] = []
    rest: list[ListedOutage] = []
    for position, outage in enumerate(outages):
        is_shown = position < most or outage.is_newest or outage is worst_past
        (shown if is_shown else rest).append(outage)
    return shown, rest


def other_outages(report: ReportContent, most: int) -> tuple[list[ListedOutage], list[ListedOutage]]:
    """Return the same without the leading incident, which the first screen tells. A row with its repeats stays."""

    def without_lead(outages: Sequence[ListedOutage]) -> list[ListedOutage]:
        return [outage for outage in outages if list(outage.row.incidents) != [report.lead_id]]

    shown, rest = listed_outages(report, most)
    return without_lead(shown), without_lead(rest)


def _look_up(report: ReportContent, ids: Sequence[str]) -> list[schema.IncidentSummary]:
    return [report.summaries[key] for key in ids if key in report.summaries]


def warnings_by_kind(report: ReportContent) -> list[list[schema.IncidentSummary]]:
    """Return the warnings without downtime in groups of one kind, the largest first. Each begins with its newest."""
    warnings = _look_up(report, report.summary.overview.warnings)
    warnings.sort(key=lambda warning: warning.start or "", reverse=True)
    return sorted(group_by_key((warning.kind, warning) for warning in warnings).values(), key=len, reverse=True)


def when_words(clock: ReportClock, incident: schema.IncidentSummary) -> str:
    """Return `8 Sep 22:31`. The date is always given, because an overview spans several days."""
    start, end = time_us(incident.start), time_us(incident.end)
    if start is not None:
        return f"{clock.date(start)} {clock.time(start)}{clock.zone_if_different(start)}"
    return "time unknown" if end is None else f"before {clock.date(end)} {clock.time(end)}"


def outage_sentences(clock: ReportClock, outage: ListedOutage) -> str:
    """Return a row of the overview as running text."""
    row = outage.row
    dates = ", ".join(when_words(clock, incident) for incident in outage.incidents[:MOST_DATES])
    earlier = f" and {len(outage.incidents) - MOST_DATES} earlier" if outage.incidents[MOST_DATES:] else ""
    parts = (
        as_sentence(f"{capitalize(row.impact_level)} impact, {dates}{earlier}: {row.title}"),
        row.pattern,
        _describe_outcome(outage),
    )
    return " ".join(filter(None, parts))


def _describe_outcome(outage: ListedOutage) -> str:
    """Return what is known about the duration, the effect and the cause. A duration is given once."""
    row = outage.row
    duration = "" if row.duration in row.effect else f"Duration: {row.duration}."
    parts = ("It is ongoing." if outage.is_ongoing else duration, row.effect, row.cause and f"Cause: {row.cause}")
    return " ".join(filter(None, parts))


def describe_other_outage(report: ReportContent, outage: ListedOutage) -> str:
    """Return an outage as `Earlier, at about 09:52, ...`. One that has repeats or no time is listed with its dates."""
    clock = report.clock
    start = time_us(outage.incidents[0].start)
    lead_start = time_us(report.lead.start) if report.lead else None
    if start is None or lead_start is None or start == lead_start or len(outage.incidents) > 1:
        return outage_sentences(clock, outage)
    day = f"on {clock.date(start)} " if clock.date_if_different(start) else ""
    when = f"{day}at about {clock.time(start)}{clock.zone_if_different(start)}"
    doubt = next((word for word in _DOUBTS if outage.row.title.startswith(f"{word}: ")), "")
    title = outage.row.title.removeprefix(f"{doubt}: ")
    clause = in_mid_sentence(title, outage.incidents[0].nodes) + (f" ({doubt.lower()})" if doubt else "")
    opening = as_sentence(f"{'Earlier' if start < lead_start else 'Later'}, {when}, {clause}")
    return f"{opening} {_describe_outcome(outage)}".rstrip()


def overview_lines(report: ReportContent, most: int) -> list[str]:
    """Return the items of the overview for a text: the other outages, and a count of what only the page lists."""
    shown, rest = other_outages(report, most)
    omitted = [count_words(sum(len(outage.incidents) for outage in rest), "more incident")] if rest else []
    later = describe_later_warning(report)
    if count := len(report.summary.overview.warnings) - len(later):
        omitted.append(f"{count_words(count, 'warning')} without logged downtime")
    pointer = [f"The full report lists {' and '.join(omitted)}."] if omitted else []
    return [*later, *(describe_other_outage(report, outage) for outage in shown), *pointer]


def describe_later_warning(report: ReportContent) -> list[str]:
    """Return a failure of the last hour that followed the leading outage. The reader may have just repaired it."""
    lead = report.lead
    warnings = _look_up(report, report.summary.overview.warnings)
    newest = max(warnings, key=lambda warning: warning.start or "", default=None)
    if newest is None or lead is None or not lead.start or (newest.start or "") <= lead.start:
        return []
    last_us = time_us(newest.end or newest.start)
    end_us = time_us(report.doc.at_end.at) if report.doc.at_end else None
    is_recent = last_us is not None and end_us is not None and end_us - last_us <= HOUR
    return [f"Later, and resolved: {newest.headline}"] if is_recent and newest.status == "recovered" else []
