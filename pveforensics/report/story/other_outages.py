"""A line for each other outage and each long requested stop of the last day. Any of them may be the one on the ticket."""

from collections.abc import Collection, Iterator, Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.restore import restore_rows
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.impact.impact_level import LONG_OUTAGE_S
from pveforensics.incidents.interruptions import find_interruptions
from pveforensics.incidents.length_words import describe_length_so_far
from pveforensics.incidents.totals import as_estimate, sum_by_subject
from pveforensics.index.by_node import group_neighbours
from pveforensics.model import IncidentCategory, OutageRow
from pveforensics.model.outages import NEARBY_US
from pveforensics.model.wording import count_words, list_guests
from pveforensics.report.clock import ReportClock, timestamp
from pveforensics.report.next_incidents import describe_duration, describe_incident
from pveforensics.report.story.other_matters import list_noticeable_rows
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.report.subject_names import name_subjects
from pveforensics.summary.rounding import round_durations
from pveforensics.summary.stories import kinds
from pveforensics.timebase import DAY, rfc3339

_MOST_LINES = 6


def tell_other_outages(view: Viewpoint, clock: ReportClock, named: Collection[str]) -> list[schema.StoryStatement]:
    """Return the lines below the table of the leading story, for the team. The top has the `named` incidents."""
    report = view.report
    if view.guest or report.end_of_logs is None:
        return []
    in_headline = (each.incident for each in report.happened if each.head in view.findings)
    covered = {view.id, *named, *in_headline}
    outages = [other for other in _find_outages(view, report.end_of_logs - DAY) if other.incident not in covered]
    lines = [_tell_outage(view, clock, outage) for outage in outages[:_MOST_LINES]]
    covered.update(outage.incident for outage in outages)
    stops = _find_requested_stops(view, covered, report.end_of_logs)
    lines += (_tell_stop(view, clock, rows) for rows in stops[: _MOST_LINES - len(lines)])
    if omitted := len(outages) + len(stops) - len(lines):
        lines.append(_line(f"The logs show {count_words(omitted, 'more interruption')}."))
    return lines


def _line(text: str, evidence: Sequence[str] = (), incident: str = "") -> schema.StoryStatement:
    statement = state(StoryPart.IMPACT, StatementKind.OTHER_OUTAGE, StoryBasis.DERIVED, text, evidence)
    return replace(statement, incident=incident, is_internal=True)


def _find_outages(view: Viewpoint, since_us: int) -> Iterator[schema.IncidentSummary]:
    """Yield the outages since a time, and those within an hour of the leading one, by rank."""
    report = view.report
    nearby = {other.incident for other in report.simultaneous.during(view.incident, NEARBY_US)}
    for other in report.happened:
        rows = () if other.long_standing else list_noticeable_rows(report, other)
        if any(other.incident in nearby or (row.end_us if row.end else row.start_us) >= since_us for row in rows):
            yield other


def _tell_outage(view: Viewpoint, clock: ReportClock, outage: schema.IncidentSummary) -> schema.StoryStatement:
    text = describe_incident(clock, outage, describe_duration(view.report, outage))
    return _line(f"Another outage: {text}", view.proof_of([outage.head]), outage.incident)


def _find_requested_stops(view: Viewpoint, covered: Collection[str], end_us: int) -> list[Sequence[OutageRow]]:
    """Return the rows of each piece of work that began on the last day, and that the story has nowhere else."""
    if view.is_old_news or (view.id and not view.has_happened):
        return []  # Beside a known problem or a risk, the headline and the scope have that work.
    omitted = _list_omitted_rows(view, covered)
    recent = (row for row in find_interruptions(restore_rows(omitted), end_us) if row.start_us >= end_us - DAY)
    by_work = group_by_key((row.incident, as_estimate(row)) for row in sorted(recent, key=attrgetter("start_us")))
    loose = by_work.pop(None, [])
    # Without an incident of its own, a story has the stops of single guests in its scope.
    concurrent = group_neighbours(loose if view.id else [], lambda earlier, row: row.start_us < earlier[0].end_us)
    long_s = _length_of_long_stop_s(view)
    return [rows for rows in (*by_work.values(), *concurrent) if any((row.duration_s or 0) >= long_s for row in rows)]


def _list_omitted_rows(view: Viewpoint, covered: Collection[str]) -> list[schema.OutageRow]:
    """Return the planned rows that are neither a step of the story nor among its later stops."""
    later_stops = (sentence for sentence in view.incident.narrative if sentence.kind == kinds.LATER_STOP.name)
    cited = {key for sentence in later_stops for key in sentence.evidence}
    requested = (row for row in view.report.doc.outages if row.planned and row.incident not in covered)
    omitted = (row for row in requested if view.id not in row.step_of and cited.isdisjoint(row.evidence))
    finished_jobs = _find_finished_jobs(view)
    return [row for row in omitted if (row.subject, row.start) not in finished_jobs]


def _find_finished_jobs(view: Viewpoint) -> set[tuple[str, str | None]]:
    """Return the last stop of each container that ended by itself after a scheduled job, which is no downtime.

    Any other planned stop of a container has a requester, a reason to last, or an end.
    """
    lasting = (row for row in view.report.doc.downtimes if row.planned and row.ongoing and row.guest.startswith("ct:"))
    return {(row.guest, row.start) for row in lasting if not (row.actor or row.stays_down or row.finding)}


def _length_of_long_stop_s(view: Viewpoint) -> float:
    """Return from which length a stop is worth a line. Nobody collects logs for a short one beside a longer outage."""
    own = (row.duration_s or 0 for row in list_noticeable_rows(view.report, view.incident))
    return min(max(own, default=0), LONG_OUTAGE_S)


def _tell_stop(view: Viewpoint, clock: ReportClock, rows: Sequence[OutageRow]) -> schema.StoryStatement:
    """Return the line on some requested work, with the downtime of its guests if they had any."""
    report = view.report
    guests = [row for row in rows if row.kind == "guest"]
    shown = guests or rows
    first = shown[0]
    length = round_durations(describe_length_so_far(sum_by_subject(shown)))
    down = f"{list_guests((row.subject for row in guests), 1)} down" if guests else "down"
    work = report.summaries.get(first.incident or "")
    if work is not None and work.category == IncidentCategory.PLANNED and work in report.happened:
        # The title of a stop already says that its guests went down.
        extent = f"for {length}" if report.may_be_mistake(work.incident) else f"{down} for {length}"
        text = describe_incident(clock, work, _count_stops(report.rows_of(work.incident)) + extent)
        return _line(f"The logs also show a requested stop: {text}", view.proof_of([work.head]), work.incident)
    return _tell_loose_stop(view, rows, shown, f"{down} for {length}", length)


def _count_stops(rows: Sequence[OutageRow]) -> str:
    """Return how often a node went down in some work, if that was more than once. The title dates only the first."""
    nodes = sum_by_subject(row for row in rows if row.kind == "node")
    count = max((len(node.periods) for node in nodes), default=0)
    return f"the first of {count} stops, " if count > 1 else ""


def _tell_loose_stop(
    view: Viewpoint, rows: Sequence[OutageRow], shown: Sequence[OutageRow], downtime: str, length: str
) -> schema.StoryStatement:
    """Return the line on requested work that has no incident, and so no title."""
    report, first = view.report, shown[0]
    start = rfc3339(first.start_us)
    stored = (row for row in report.doc.outages if (row.subject, row.start) == (first.subject, start))
    proof = [key for row in stored for key in row.evidence[:1]]
    if nodes := [row for row in rows if row.kind == "node"]:
        text = f"{name_subjects('node', nodes)} went down ({timestamp(start)}, {downtime})."
    else:
        text = f"{list_guests(row.subject for row in shown)} went down ({timestamp(start)}, for {length})."
    if not nodes and not _has_requester(view, first.subject, start):
        return _line(f"The logs also show that {text}", proof)
    return _line(f"The logs also show a requested stop: {text}", proof)


def _has_requester(view: Viewpoint, guest: str, start: str) -> bool:
    """Return whether the logs name who stopped a guest. A VM that powers itself off is planned too."""
    return any(row.actor for row in view.report.doc.downtimes if (row.guest, row.start) == (guest, start))
