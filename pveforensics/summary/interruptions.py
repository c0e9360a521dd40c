"""Heads a report on which nothing failed with the interruption of the last day, because that is no all-clear."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_orderly_shutdown, lines_of
from pveforensics.incidents.interruptions import find_interruptions
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.notable import last_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.system_logs import lacks_system_logs
from pveforensics.incidents.totals import sum_periods
from pveforensics.model import Finding, OutageRow, Phrase, Status, StoryRow
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.summary.citations import cited
from pveforensics.summary.headline_parts import MOST_WORDS, HeadlinePart, first_that_fits
from pveforensics.summary.opening import Opening
from pveforensics.summary.planned_rounds import (
    describe_downtime_of_work,
    find_recent_round,
    name_planned_work,
    state_planned_work,
)
from pveforensics.summary.planned_stops import (
    describe_planned_stops,
    find_planned_stops,
    list_planned_stops,
)
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import DAY, Instant


class _ToldWork(NamedTuple):
    """The sentences on an interruption, the fullest first, and what they rest on. Only the `brief` form has no time."""

    forms: Sequence[Sentence]
    brief: Sentence = ()
    shutdowns: Sequence[Finding] = ()
    work: AssessedIncident | None = None
    timeline: tuple[StoryRow, ...] = ()


def lead_with_interruption(
    index: CaseIndex,
    times: TimePhrases,
    opening: Opening,
    incidents: Sequence[AssessedIncident],
    table: Sequence[OutageRow],
) -> Opening:
    """Return an opening that begins with an interruption instead of a denial, if there was one. It keeps its status."""
    # Without system logs, the headline says that it cannot judge an outage.
    if opening.remarks is None or lacks_system_logs(index.case) or not (rows := _select_news(index, table)):
        return opening
    chosen = _choose_work(index, times, incidents, rows)
    remarks = list(filter(None, opening.remarks))
    opening = replace(opening, remarks=None, replaces_all_clear=opening.status is not Status.UNKNOWN)
    if remarks and _list_later_events(opening, rows):
        title = _as_title(remarks[0])
        options = [*(title + _as_remark(form) for form in chosen.forms), title]
        return replace(opening, headline=first_that_fits(options, MOST_WORDS).sentence)
    opening = replace(opening, headline=_fit_with_remark(chosen, remarks))
    # The first row dates the report.
    recent = (row for row in opening.timeline if row.at and index.end and row.at.us >= index.end.us - DAY)
    timeline = tuple(dict.fromkeys((*recent, *chosen.timeline)))
    return replace(opening, findings=chosen.shutdowns, planned_work=chosen.work, timeline=timeline)


def _fit_with_remark(chosen: _ToldWork, remarks: Sequence[Sentence]) -> Sentence:
    """Return the fullest headline that has room for a remark, or else the interruption alone."""
    forms = [_as_title(form) for form in chosen.forms]
    pairs = [form + _as_remark(remark) for remark in remarks for form in forms]
    pairs += (_as_title(chosen.brief) + _as_remark(remark) for remark in remarks if chosen.brief)
    return first_that_fits([*pairs, *forms], MOST_WORDS).sentence


def _list_later_events(opening: Opening, rows: Sequence[OutageRow]) -> list[StoryRow]:
    """Return what an opening tells of the time after the interruptions, such as a network edit. That comes first."""
    over_us = max(row.end_us if row.end else row.start_us for row in rows)
    return [] if opening.incident else [event for event in opening.timeline if event.at and event.at.us > over_us]


def _select_news(index: CaseIndex, table: Sequence[OutageRow]) -> list[OutageRow]:
    """Return the interruptions that began on the last day. One that only lasted into it counts until work resumes."""
    if index.end is None:
        return []
    since_us = index.end.us - DAY
    rows = find_interruptions(table, index.end.us)
    has_resumed = bool(find_recent_round(index)) or any(row.planned and row.start_us >= since_us for row in table)
    return [row for row in rows if row.start_us >= since_us] or ([] if has_resumed else rows)


def _choose_work(
    index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident], rows: Sequence[OutageRow]
) -> _ToldWork:
    """Return the last round of shutdowns, unless it was over before all of these rows. Otherwise, the longest counts."""
    shutdowns = find_recent_round(index)
    if shutdowns and any(row.start_us <= end_us(shutdowns[-1]) for row in rows):
        work = next((incident for incident in incidents if is_orderly_shutdown(incident.view.head)), None)
        return _tell_shutdowns(index, times, shutdowns, work)
    stops = find_planned_stops(index)
    if stops and any(stops[0].start == row.start for row in rows):
        return _ToldWork(describe_planned_stops(times, stops), timeline=list_planned_stops(stops))
    return _tell_longest(index, times, rows[0])


def _tell_longest(index: CaseIndex, times: TimePhrases, longest: OutageRow) -> _ToldWork:
    """Return the earlier shutdown for which a row was down, or else the row itself."""
    planned = (finding for finding in index.case.findings if finding.class_ == "planned_shutdown" and finding.start)
    during = [stop for stop in planned if start_us(stop) < longest.end_us and longest.start_us < end_us(stop)]
    if during and longest.planned and longest.end:
        return _tell_shutdowns(index, times, last_round(during), None)
    return _tell_row(index, times, longest)


def _tell_shutdowns(
    index: CaseIndex, times: TimePhrases, shutdowns: Sequence[Finding], work: AssessedIncident | None
) -> _ToldWork:
    statement = state_planned_work(index, times, shutdowns)
    forms = [*((*statement, downtime) for downtime in describe_downtime_of_work(work)), statement]
    return _ToldWork(
        forms, (cited(name_planned_work(index, shutdowns), lines_of(shutdowns), strong=True),), shutdowns, work
    )


def _tell_row(index: CaseIndex, times: TimePhrases, row: OutageRow) -> _ToldWork:
    """Return a sentence such as `VM 105 was paused on request at 09:02 for 81 s`."""
    label = start_with_label(label_subject(row.subject, row.name))
    state = f"{row.effect} on request" if row.planned and row.effect in ("down", "paused") else "unavailable"
    start = row.start or Instant(row.start_us)
    clause = f"{label} {'has been' if row.ongoing else 'was'} {state}"
    when = times.since(start) if row.ongoing else times.lasting(start, describe_length([sum_periods([row])]))
    edge = StoryRow(start, "", "", f"{label} was {state}.", (), evidence=index.lines_at(start, row.evidence)[:1])
    return _ToldWork([(cited(clause, row.proof), *when, Phrase("."))], timeline=(edge,) if edge.evidence else ())


def _as_title(sentence: Sentence) -> HeadlinePart:
    first, *rest = sentence
    return HeadlinePart((replace(first, text=first.text.lstrip(), strong=True), *rest))


def _as_remark(sentence: Sentence) -> HeadlinePart:
    first, *rest = (replace(phrase, strong=False) for phrase in sentence)
    return HeadlinePart((replace(first, text=f" {first.text.lstrip()}"), *rest))
