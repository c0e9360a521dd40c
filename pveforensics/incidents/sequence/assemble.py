"""Chooses the rows of each list, and leaves all others to its activity."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.span_index import Span
from pveforensics.findings.errors.error_messages import ErrorMessages
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.action_entries import find_action_entries
from pveforensics.incidents.sequence.activity import find_activity
from pveforensics.incidents.sequence.entries import Deeds, Edge, Entry, Milestones, Weight
from pveforensics.incidents.sequence.joining import join_neighbors, join_returns, join_with_actions
from pveforensics.incidents.sequence.logged_events import (
    LOGGED_EVENTS,
    find_comeback_entries,
    find_logged_events,
    find_restored_links,
)
from pveforensics.incidents.sequence.logins import add_logins
from pveforensics.incidents.sequence.narrated import add_sentences
from pveforensics.incidents.sequence.state_entries import join_milestones, lacks_own_words, order_of
from pveforensics.incidents.sequence.subjects import LOOK_BACK_US, IncidentSubjects
from pveforensics.model import Event, Evidence, NarrativeSentence
from pveforensics.model.actions import SYSTEMD
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import DAY, FOREVER_US, SECOND

MOST_ROWS = 15
USUAL_ROWS = 10
MOST_ACTIVITY = 200
_MOST_ACTIVITY_OF_OTHERS = 20
"""The limit for an incident that does not lead."""
_MOST_SINGLE_RESTARTS = 3


class Listing(NamedTuple):
    """The rows of one list, the other rows of its period, and how many of those a limit has left out."""

    rows: Sequence[Entry]
    activity: Sequence[Entry]
    period: Span
    omitted: int


class SequenceBuilder:
    """Builds the lists of one case. With a `guest`, they leave out what is only about other guests."""

    def __init__(self, index: CaseIndex, errors: ErrorMessages | None, guest: str, states: Sequence[Entry]) -> None:
        """`states` are the changes of state in all incidents."""
        self._index = index
        self._errors = errors
        self._guest = guest
        self._states = states
        self._logs_end_us = index.end.us if index.end else FOREVER_US

    def list_incident(
        self,
        incident: AssessedIncident,
        states: Sequence[Entry],
        narrative: Sequence[NarrativeSentence],
        *,
        leads: bool,
    ) -> Listing:
        """Return the list of an incident. Unless it `leads`, its activity is only what that list has no room for."""
        subjects = IncidentSubjects(self._index, incident)
        chosen = list(_choose_states(incident, add_sentences(states, narrative, incident)))
        chosen += self._find_other_states(incident, subjects)
        entries = join_with_actions(chosen, find_action_entries(self._index, incident, subjects))
        entries = add_logins(
            self._index, incident, list(join_neighbors(_in_order(join_returns(_condense_restarts(entries)))))
        )
        entries = [entry for entry in entries if entry.evidence and self._concerns_reader(entry)]
        rows = _shorten(entries)
        surplus = [entry for entry in entries if entry not in rows]
        focus = subjects.onset_us, subjects.end_us
        if not leads:
            return _limit(rows, surplus, focus, _MOST_ACTIVITY_OF_OTHERS)
        period = subjects.onset_us - LOOK_BACK_US, FOREVER_US
        others = [*surplus, *self._find_others(period, (*entries, *chosen))]
        return _limit(rows, others, (period[0], subjects.end_us), MOST_ACTIVITY)._replace(period=period)

    def list_latest(self, stated: Sequence[Entry]) -> Listing:
        """Return what the headline rests on, and the latest work of the last day. It is the page without an outage."""
        period = self._logs_end_us - DAY if self._index.end else 0, FOREVER_US
        others = _in_order(self._find_others(period, stated))
        events = [entry for entry in others if entry.kind is RowKind.ACTION or isinstance(entry.source, Event)]
        events = [entry for entry in events if not any(_has_brought(entry, state) for state in stated)]
        scheduled = [] if stated else [entry for entry in events if entry.weight is Weight.REPEATED]
        work = [entry for entry in events if entry.weight <= Weight.SUPPORTING] or scheduled
        own = _shorten(stated)
        rows = _in_order((*own, *work[max(0, len(work) + len(own) - USUAL_ROWS) :]))
        rest = [entry for entry in others if entry not in rows]
        return _limit(rows, rest, (self._logs_end_us, FOREVER_US), MOST_ACTIVITY)._replace(period=period)

    def _find_others(self, period: Span, rows: Sequence[Entry]) -> Iterator[Entry]:
        listed = set(_lines_in(rows))
        states = (state for state in self._states if period[0] <= state.at.us and not state.is_repeat)
        unlisted = [state for state in states if state.evidence[0] not in listed]
        listed.update(line for state in unlisted for line in state.evidence if state.kind is RowKind.FAILURE)
        yield from filter(self._concerns_reader, (*unlisted, *find_activity(self._index, self._errors, period, listed)))

    def _find_other_states(self, incident: AssessedIncident, subjects: IncidentSubjects) -> Iterator[Entry]:
        """Yield the returns that no finding has, and the lines about a service that a ticket names."""
        yield from find_comeback_entries(incident.response.comebacks if incident.response else ())
        yield from find_restored_links(self._index, incident.faults, subjects.end_us + SECOND)
        for match in incident.tickets if incident.rests_on_tickets else ():
            ticket = match.ticket
            for entry in find_logged_events(self._index, subjects.onset_us - LOOK_BACK_US, subjects.end_us):
                service = LOGGED_EVENTS[entry.source.kind]["service"] if isinstance(entry.source, Event) else ""
                if ticket.name == service or (ticket.kind in ("web", "node") and ticket.name in entry.nodes):
                    yield entry

    def _concerns_reader(self, entry: Entry) -> bool:
        """Return False for a row about other guests. One that decided the outage stays."""
        is_decisive = entry.weight is Weight.ESSENTIAL and (entry.kind is RowKind.FAILURE or bool(entry.mark))
        return not self._guest or not entry.guests or self._guest in entry.guests or is_decisive


def _has_brought(work: Entry, state: Entry) -> bool:
    """Return whether the headline's event is the effect of an action, about which it then says more."""
    during = (action for action in work.actions if action.at.us <= state.at.us <= action.last_us)
    return any(action.node in state.nodes and action.guest for action in during)


def _choose_states(incident: AssessedIncident, states: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the failures that matter with their returns, and the milestones. The rest are symptoms."""
    view = incident.view
    main = {finding.id for finding in (*view.group, incident.cause.finding)}
    has_recovery = any(state.kind is RowKind.RECOVERY and view.head in state.findings for state in states)
    listed: set[str] = set()
    for state in states:
        ids = {finding.id for finding in state.findings}
        if state.is_repeat:
            listed.update(ids)
            continue
        if state.sentences or not ids:
            is_listed = True
        elif state.kind is RowKind.FAILURE:
            is_listed = state.weight is Weight.ESSENTIAL or not main.isdisjoint(ids) or _has_row(incident, state)
        elif state.edge is Edge.LAST_MESSAGE:
            is_listed = view.head.id in ids and not (incident.ongoing or has_recovery)
        else:
            is_listed = (state.weight <= Weight.IMPORTANT or not listed.isdisjoint(ids)) and not lacks_own_words(state)
        if is_listed:
            listed.update(ids)
            yield replace(state, weight=min(state.weight, Weight.IMPORTANT)) if ids else state


def _has_row(incident: AssessedIncident, state: Entry) -> bool:
    """Return whether a lesser finding is a shutdown, a loss of quorum or a failed task of a guest that was out."""
    finding = state.findings[0]
    if finding.class_ == "task_failure":
        return any(row.subject in state.guests for row in incident.rows)
    is_loss = finding.class_ == "quorum_loss" and state.weight is Weight.IMPORTANT
    return is_loss or finding.class_ == "planned_shutdown"


def _condense_restarts(entries: Sequence[Entry]) -> list[Entry]:
    """Return the rows with one for each kind of start, if many guests came back without a listed action."""
    restarts = [each for each in entries if each.guests and isinstance(each.source, Milestones)]
    if len(restarts) <= _MOST_SINGLE_RESTARTS:
        return list(entries)
    by_wording: dict[object, list[Milestones]] = {}
    for restart in restarts:
        if isinstance(restart.source, Milestones):
            by_wording.setdefault(restart.source.reached[0].sentences, []).append(restart.source)
    joined = (join_milestones([each for group in alike for each in group.reached]) for alike in by_wording.values())
    return [*(entry for entry in entries if entry not in restarts), *joined]


def _in_order(entries: Iterable[Entry]) -> list[Entry]:
    """Return the rows in order of time. Within a second, a cause precedes its effect."""
    return sorted(entries, key=lambda entry: (entry.at.us // SECOND, _stage_of(entry), order_of(entry)))


def _stage_of(entry: Entry) -> int:
    """Return the place of a row in its second: a login, an action, a boot or a link, its effects, and systemd's retry."""
    if entry.kind is RowKind.LOGIN or (entry.kind is RowKind.FAILURE and entry.at.meaning.is_latest):
        return 0  # What was only noticed then had begun before.
    if entry.kind is RowKind.ACTION:
        is_retry = any(action.actor == SYSTEMD and not action.guest for action in entry.actions)
        return 5 if is_retry else 1 if entry.at.meaning.is_latest else 2
    is_boot = isinstance(entry.source, Milestones) and entry.source.reached[0].is_boot
    return 3 if is_boot or isinstance(entry.source, Event) or entry.weight is Weight.SUPPORTING else 4


def _shorten(entries: Sequence[Entry]) -> list[Entry]:
    """Return the rows that the list has room for. Among those of one weight, the first and the last stay longest."""
    last = len(entries) - 1
    ranked = sorted(enumerate(entries), key=lambda pair: (pair[1].weight, min(pair[0], last - pair[0])))
    needed = sum(entry.weight <= Weight.IMPORTANT for entry in entries)
    room = min(MOST_ROWS, max(needed, USUAL_ROWS))
    return [entry for _, entry in sorted(ranked[:room], key=lambda pair: pair[0])]


def _limit(rows: Sequence[Entry], others: Sequence[Entry], focus: Span, most: int) -> Listing:
    """Return a list with as much activity as fits. The weightier rows stay, and then those nearest to the `focus`."""
    first_us, last_us = focus

    def rank(entry: Entry) -> tuple[bool, int]:
        is_work = entry.kind is RowKind.ACTION and entry.weight <= Weight.IMPORTANT
        distance_us = max(0, first_us - entry.at.us, entry.at.us - last_us)
        return (not is_work and distance_us > 0), distance_us + (0 if is_work else 1)

    kept = sorted(others, key=rank)[:most]
    return Listing(rows, _in_order(kept), focus, len(others) - len(kept))


def _lines_in(rows: Iterable[Entry]) -> Iterator[Evidence]:
    for row in rows:
        yield from row.evidence
        stops = row.source.stopped_guests if isinstance(row.source, Deeds) else ()
        yield from (line for action in (*row.actions, *stops) for line in action.evidence)
