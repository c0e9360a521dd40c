"""Writes the lists of a case, and the timeline of its JSON report from the same entries."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.durations import bound_of
from pveforensics.incidents.fix.conclusion import IncidentFix
from pveforensics.incidents.incident_view import view_alone
from pveforensics.incidents.milestones import find_milestones
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.activity import count_unread
from pveforensics.incidents.sequence.assemble import Listing, SequenceBuilder
from pveforensics.incidents.sequence.chart_labels import choose_key_entries, choose_labeled
from pveforensics.incidents.sequence.context_entries import entry_of_row
from pveforensics.incidents.sequence.entries import Edge, Entry, Weight
from pveforensics.incidents.sequence.leads import choose_leads
from pveforensics.incidents.sequence.state_entries import find_state_entries
from pveforensics.model import IncidentCategory, StoryRow
from pveforensics.model.sequence import EventSequence, RowKind, SequenceRow
from pveforensics.model.summary import Lead
from pveforensics.model.wording import without_parentheses
from pveforensics.summary.opening import Opening
from pveforensics.summary.sequence.rows import write_rows
from pveforensics.summary.sequence.state_words import word_state, word_state_clause
from pveforensics.timebase import FOREVER_US, Instant

_LINES_PER_ROW = 3


class WrittenSequences(NamedTuple):
    """The lists, the changes of state in all incidents, and the leads by the ID of their incident."""

    sequences: tuple[EventSequence, ...]
    timeline: tuple[StoryRow, ...]
    leads: Mapping[str, tuple[Lead, ...]]


class SequenceSources(NamedTuple):
    """What the lists need apart from the incidents. `guest` is that of `--guest`."""

    measured: Mapping[str, Sequence[StoryRow]]
    """For each incident that gets a list, what was measured at the time of its tickets."""
    finder: CircumstanceFinder
    guest: str = ""
    paged: Collection[str] = ()
    """The IDs of the incidents that have a page, whether or not they lead."""


def write_sequences(
    index: CaseIndex, incidents: Sequence[AssessedIncident], opening: Opening, sources: SequenceSources
) -> WrittenSequences:
    """Return a list for each incident that `sources` has, and one for the bundle unless a failure leads."""
    states = {each.id: find_state_entries(index, each.view, each.cause.finding, each.milestones) for each in incidents}
    loose = _find_loose_states(index, opening, incidents)
    every_state = [state for own in states.values() for state in own]
    builder = SequenceBuilder(index, sources.finder, sources.guest, every_state)
    lead = opening.incident
    sequences = []
    leads = {}
    lead_up: list[StoryRow] = []
    for incident in incidents:
        if incident.id in sources.measured and incident.category is not IncidentCategory.RISK:
            measured = _entries_of_rows(sources.measured[incident.id])
            has_page = incident is lead or incident.id in sources.paged
            listing = builder.list_incident(incident, states[incident.id], measured, has_page=has_page)
            fix = incident.response.fix if incident.response else IncidentFix()
            sequences.append(_write_sequence(index, incident.id, listing, fix))
            leads[incident.id] = _select_leads(index, incident, listing, sequences[-1])
            lead_up += _select_lead_up(index, incident, sequences[-1])
    if lead is None or lead.long_standing or lead.category is IncidentCategory.RISK:
        stated = list(_entries_of_headline(opening.timeline, loose))
        sequences.append(_write_sequence(index, "", builder.list_latest(stated), IncidentFix()))
    timeline = [*opening.timeline, *lead_up, *_write_timeline(index, "", loose)]
    timeline += (row for incident, own in states.items() for row in _write_timeline(index, incident, own))
    timeline.sort(key=lambda row: row.at.us if row.at else 0)
    return WrittenSequences(tuple(sequences), tuple(timeline), leads)


def _entries_of_rows(rows: Sequence[StoryRow]) -> list[Entry]:
    return [entry_of_row(row, row.at) for row in rows if row.at]


def _select_leads(
    index: CaseIndex, incident: AssessedIncident, listing: Listing, written: EventSequence
) -> tuple[Lead, ...]:
    rows = dict(zip((*listing.rows, *listing.activity), (*written.rows, *written.activity), strict=True))
    chosen = (rows[entry] for entry in choose_leads(index, incident, list(rows)))
    return tuple(Lead(row.at, row.node, row.text, row.evidence[:1]) for row in chosen)


def _select_lead_up(index: CaseIndex, incident: AssessedIncident, written: EventSequence) -> Iterator[StoryRow]:
    """Yield the listed actions that precede the first sign of a failure. The later ones are its response."""
    first_sign = incident.response.milestones.first_sign if incident.response else None
    if first_sign is None:
        return
    for row in written.rows:
        if row.kind is not RowKind.ACTION or row.basis != "logged" or row.at is None or first_sign <= row.at:
            continue
        # A row of the timeline must have a line of its own time. That of a listing is the time of the collection.
        if evidence := index.lines_at(row.at, row.evidence)[:_LINES_PER_ROW]:
            nodes = (row.node,) if row.node else ()
            yield StoryRow(row.at, incident.id, "", row.text, nodes, row.guests, evidence=evidence, key=False)


def _find_loose_states(index: CaseIndex, opening: Opening, incidents: Collection[AssessedIncident]) -> list[Entry]:
    """Return the changes of state of the findings that the headline rests on, and that belong to no incident."""
    in_incidents = {finding.id for incident in incidents for finding in incident.view.findings}
    loose = [finding for finding in opening.findings if finding.id not in in_incidents]
    if not loose:
        return []
    view = view_alone(loose)
    return find_state_entries(index, view, loose[0], find_milestones(index, view))


def _entries_of_headline(rows: Sequence[StoryRow], loose: Sequence[Entry]) -> Iterator[Entry]:
    yield from (state for state in loose if state.weight < Weight.REPEATED)
    yield from (entry_of_row(row, row.at) for row in rows if row.at and row.evidence and row.text)


def _write_sequence(index: CaseIndex, incident: str, listing: Listing, fix: IncidentFix) -> EventSequence:
    first_us, last_us = listing.period
    start = Instant(max(first_us, index.start.us)) if index.start else None
    return EventSequence(
        incident=incident,
        rows=_without_indirect_lines(index, write_rows(index, listing.rows, fix)),
        activity=_without_indirect_lines(index, write_rows(index, listing.activity)),
        start=start,
        end=index.end if last_us >= FOREVER_US else Instant(last_us),
        omitted=listing.omitted,
        unread=count_unread(index, listing.period),
        has_suspected_change=listing.has_suspected_change,
    )


def _without_indirect_lines(index: CaseIndex, rows: Sequence[SequenceRow]) -> tuple[SequenceRow, ...]:
    """Return the rows, in which a recovery that is concluded from the end of the errors cites no line."""

    def keep_direct(row: SequenceRow) -> SequenceRow:
        direct = tuple(line for line in row.evidence if line not in index.signs_of_polls)
        return replace(row, evidence=direct) if row.kind is RowKind.RECOVERY else row

    return tuple(map(keep_direct, rows))


def _write_timeline(index: CaseIndex, incident: str, states: Sequence[Entry]) -> Iterator[StoryRow]:
    labeled = choose_labeled(states)
    key_entries = choose_key_entries(states, labeled)
    for state in states:
        clause = "Last logged occurrence" if state.edge is Edge.LAST_MESSAGE else word_state_clause(index, state)
        yield StoryRow(
            at=state.at,
            incident=incident,
            finding=state.finding.id if state.finding else "",
            text=word_state(index, state),
            nodes=state.nodes,
            guests=() if state.findings else state.guests,
            basis="inferred" if state.why else "logged",
            why=state.why,
            evidence=state.evidence[:_LINES_PER_ROW],
            key=state in key_entries,
            label=without_parentheses(clause) if state in labeled else "",
            bound=bound_of(state.at.meaning),
        )
