"""Assesses the incidents of a stored report again, so that another one can lead it."""

import heapq
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.document import replace_parts, replace_summary, turn_to_page
from pveforensics.case.incident_lookup import has_only_findings
from pveforensics.case.restore import restore_case, restore_summary
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import UsageError
from pveforensics.incidents.assess import Assessment, assess_incident
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.impact.downtime_rows import list_stored_downtimes
from pveforensics.incidents.impact.guest_outages import restore_outages
from pveforensics.incidents.impact.impact_level import ImpactRating
from pveforensics.incidents.incident_view import view_incidents
from pveforensics.incidents.notable import view_equals
from pveforensics.incidents.outage_rows import OutageTable, tabulate_outages
from pveforensics.incidents.rank import rank_incidents
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import (
    Case,
    IncidentCategory,
)
from pveforensics.model.response import ResponseStep
from pveforensics.model.sequence import EventSequence, RowKind, SequenceRow
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import choose_opening, write_pages, write_top
from pveforensics.summary.explanation.assemble import explain_incident
from pveforensics.summary.headline import Headlines
from pveforensics.summary.missing_logs import doubt_all_clear
from pveforensics.summary.opening import Opening
from pveforensics.summary.pages import as_page, on_every_page
from pveforensics.summary.sequence.assemble import SequenceSources, write_sequences


def lead_with_time(document: schema.Document, at: str, day_end: str | None = None) -> schema.Document:
    """Return a stored report with the incident at a time (RFC 3339) as its subject. Its incidents stay as they are."""
    if document.guest_story is not None:
        raise UsageError("This report covers only one guest. Analyze the bundle again with --guest and --at.")
    if has_only_findings(document.summary):
        return document
    case, (index, incidents, _) = _assess_again(document, at, day_end)
    headlines = Headlines(index, case.outages)
    opening = choose_opening(index, incidents, headlines)
    pages = (as_page(case), *case.pages) if case.summary.incident else case.pages
    if opening.incident is not None:
        case = _with_list(case, index, opening.incident, opening)
    led = _doubt_all_clear(write_top(case, index, incidents, opening, headlines))
    options = {name: value for name, value in document.generator.options.items() if name != "day_end"}
    generator = replace(document.generator, options=options | {"at": at} | ({"day_end": day_end} if day_end else {}))
    retold = replace_summary(replace(document, generator=generator), replace(led, pages=pages))
    own = next((page for page in document.pages if page.summary.incident == led.summary.incident), None)
    if own is None:
        return retold
    # That page was written from the whole bundle.
    return turn_to_page(retold, replace(own, summary=replace(own.summary, selection=retold.summary.selection)))


def add_pages(document: schema.Document) -> schema.Document:
    """Return a stored report from before the pages with them. One about a guest lacks the records for that."""
    has_others = any(each.incident != document.summary.incident for each in document.summary.incidents)
    if document.guest_story is not None or not has_others:
        return document
    case, (index, incidents, _) = _assess_again(document, None, None)
    case = replace(
        case, pages=write_pages(case, index, incidents, Headlines(index, case.outages), case.summary.incident)
    )
    return replace_parts(document, on_every_page(case, _doubt_all_clear), ["pages"])


def _doubt_all_clear(case: Case) -> Case:
    return replace(case, summary=doubt_all_clear(case.summary, case.not_read))


def _assess_again(document: schema.Document, at: str | None, day_end: str | None) -> tuple[Case, Assessment]:
    """Return the case of a stored report with this time for `--at`, and the records of its incidents."""
    case = restore_summary(restore_case(document), document)
    case = replace(restore_outages(case), options=replace(case.options, at=at, day_end=day_end))
    index = CaseIndex(without_accepted(case))
    # The report does not hold what a user's rule declares under `impact`, so its ratings cannot be derived again.
    ratings = {
        stored.incident: ImpactRating(stored.impact_level, stored.impact_reason) for stored in case.summary.incidents
    }
    known = {stored.incident for stored in case.summary.incidents if stored.long_standing}
    incidents = [
        replace(each, rating=ratings[each.id], long_standing=each.id in known)
        for each in assess_stored_incidents(index)
    ]
    return case, Assessment(index, incidents, OutageTable(case.outages, case.possible_downtimes))


def _with_list(case: Case, index: CaseIndex, lead: AssessedIncident, opening: Opening) -> Case:
    """Return the case with a list and an explanation for its new subject. Many past warnings are stored without them."""
    stored = next(entry for entry in case.summary.incidents if entry.incident == lead.id)
    if any(sequence.incident == lead.id and sequence.rows for sequence in case.sequences):
        return case
    finder = CircumstanceFinder()
    explanation, measured = explain_incident(index, lead, finder)
    explained = replace(stored, explanation=stored.explanation or explanation)
    entries = (explained if entry is stored else entry for entry in case.summary.incidents)
    written = write_sequences(index, [lead], opening, SequenceSources({lead.id: measured}, finder)).sequences
    own = (_with_steps(sequence, stored.response) for sequence in written if sequence.incident == lead.id)
    sequences = (*(sequence for sequence in case.sequences if sequence.incident != lead.id), *own)
    return replace(case, summary=replace(case.summary, incidents=tuple(entries)), sequences=sequences)


def _with_steps(sequence: EventSequence, response: Sequence[ResponseStep]) -> EventSequence:
    """Return a list with the stored steps, because a report does not hold the actions from which rows are made."""
    listed = {line for row in sequence.rows for line in row.evidence[:1]}
    steps = (
        SequenceRow(
            at=step.at,
            kind=RowKind.ACTION,
            text=step.text,
            short=step.short,
            node=step.node,
            actor=step.actor,
            basis=step.basis,
            result=step.result,
            evidence=step.evidence,
            bound=step.bound,
        )
        for step in response
        if listed.isdisjoint(step.evidence[:1])
    )
    rows = heapq.merge(sequence.rows, steps, key=lambda row: row.at.us if row.at else 0)
    return replace(sequence, rows=tuple(rows))


def assess_stored_incidents(index: CaseIndex) -> list[AssessedIncident]:
    """Return the record of each listed incident, with its stored status and impact."""
    views = {view.incident.id: view for view in view_incidents(index)}
    impacts = group_by_key((row.incident, row) for row in index.case.impact)
    table = OutageTable(index.case.outages, index.case.possible_downtimes)
    if not table.rows:
        table = tabulate_outages(index, list(views.values()), list_stored_downtimes(index))
    incidents = []
    for stored in index.case.summary.incidents:
        view = views.get(stored.incident)
        if view is None and stored.head in index.findings:  # A risk or a near miss belongs to no incident.
            equals = (key for role in stored.roles if role.role == "planned" for key in role.findings)
            view = view_equals(index.look_up(dict.fromkeys((stored.head, *equals))))
        if view is not None and view.incident.id == stored.incident:
            impact = impacts.get(stored.incident, [])
            incident = assess_incident(index, view, table, stored.status, impact)
            category = stored.category if stored.category is IncidentCategory.PLANNED else incident.category
            incidents.append(replace(incident, category=category, long_standing=stored.long_standing))
    return rank_incidents(index, incidents)
