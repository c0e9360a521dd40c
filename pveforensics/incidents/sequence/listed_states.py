"""Chooses the changes of state that the list has. The other findings of an incident are symptoms."""

from collections.abc import Container, Hashable, Iterator, Sequence
from itertools import zip_longest

from msgspec.structs import replace

from pveforensics.incidents.incident_view import failure_key
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import Edge, Entry, FailureDetails, Weight
from pveforensics.incidents.sequence.state_entries import lacks_own_words
from pveforensics.model import Finding
from pveforensics.model.sequence import RowKind


def choose_states(incident: AssessedIncident, states: Sequence[Entry], failures: Sequence[Finding]) -> Iterator[Entry]:
    """Yield the starts and the returns of the kinds of `failures`, and the milestones."""
    head = incident.view.head
    has_recovery = any(state.kind is RowKind.RECOVERY and head in state.findings for state in states)
    kinds = set(map(failure_key, failures))
    listed: set[str] = set()
    for state in _with_details(incident, _without_interim_stages(states)):
        if state.kind is RowKind.FAILURE:
            weight = _weigh_failure(incident, state, kinds)
            listed.update(finding.id for finding in state.findings if weight is not None)
        elif state.edge is Edge.LAST_MESSAGE:
            weight = state.weight if head in state.findings and not (incident.ongoing or has_recovery) else None
        else:
            weight = _weigh_return(state, listed) if state.findings else state.weight
        if weight is not None and not state.is_repeat:
            yield replace(state, weight=weight, is_key=_is_onset(state, weight))


def _is_onset(state: Entry, weight: Weight) -> bool:
    """Return whether a row begins a failure of the chain, or the downtime of a guest that was stopped."""
    if state.kind is RowKind.FAILURE:
        return weight is Weight.ESSENTIAL
    return state.kind is RowKind.STATE and bool(state.guests) and not state.findings


def _with_details(incident: AssessedIncident, states: Iterator[Entry]) -> Iterator[Entry]:
    """Yield the entries, of which the first start of each kind gets the reason and the remarks of its rule."""
    seen: set[Hashable] = set()
    for state in states:
        kind = failure_key(state.findings[0]) if state.findings else None
        if state.kind is not RowKind.FAILURE or state.weight is Weight.ROUTINE or kind in seen:
            yield state
            continue
        seen.add(kind)
        is_first_fault, is_main = (kind == failure_key(each) for each in (incident.cause.finding, incident.view.head))
        yield replace(state, details=[FailureDetails(state.findings, is_first_fault, is_main)])


def _weigh_return(state: Entry, listed: Container[str]) -> Weight | None:
    """Return the weight of the end of a failure, or None unless it matters in its own right or its start is `listed`."""
    is_return = state.weight <= Weight.IMPORTANT or any(finding.id in listed for finding in state.findings)
    return min(state.weight, Weight.IMPORTANT) if is_return and not lacks_own_words(state) else None


def _without_interim_stages(states: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the entries with only the last of the stages of a fence that follow one another."""
    for state, following in zip_longest(states, states[1:]):
        stages = [each for each in (state, following) if each and each.kind is RowKind.STATE and not each.guests]
        if len(stages) < 2 or any(stage.weight is not Weight.SUPPORTING or stage.findings for stage in stages):
            yield state


def _weigh_failure(incident: AssessedIncident, state: Entry, kinds: Container[Hashable]) -> Weight | None:
    """Return the weight of a failure in the list, or None if it is not listed.

    Apart from these `kinds`, the list has shutdowns, losses of quorum and failed tasks of the guests that were out.
    """
    finding = state.findings[0]
    main = (*incident.view.group, *incident.graver_effects)
    if state.weight is Weight.ESSENTIAL or any(each in main for each in state.findings):
        return Weight.ESSENTIAL
    is_of_guest = finding.class_ == "task_failure" and any(row.subject in finding.guests for row in incident.rows)
    is_loss_of_quorum = state.weight is Weight.IMPORTANT and finding.class_ == "quorum_loss"
    is_chosen = is_loss_of_quorum or (state.weight <= Weight.SUPPORTING and failure_key(finding) in kinds)
    return Weight.IMPORTANT if is_chosen or is_of_guest or finding.class_ == "planned_shutdown" else None
