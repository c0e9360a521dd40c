"""The state at the end of the logs of each guest that an incident affected."""

from collections.abc import Collection, Iterable

from msgspec.structs import replace

from pveforensics.history.guests.records import EndOfLogs, GuestRecord
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failed_start, is_failure, is_lasting_stop, withholds_quorum
from pveforensics.incidents.impact.guest_reports import AttributedOutage
from pveforensics.model import FailureHarm, Finding, GuestAtEnd, GuestState, NodeAtEnd, NodeState
from pveforensics.model.wording import sort_names

_STATES_OF_EFFECTS = {"down": GuestState.DOWN, "hung": GuestState.HUNG}
_RECENT_S = 3600.0
"""A job that failed longer than this before the logs end raises no doubt about the state of its guest."""

SPARE_RUNNING_GUESTS = ("replication_failure", "stuck_lock", "task_failure")
"""The classes of failures that name a guest without suggesting that it was down."""


def find_guests_at_end(
    index: CaseIndex, nodes: Iterable[NodeAtEnd], ongoing: Iterable[Finding]
) -> tuple[GuestAtEnd, ...]:
    """Return the state of every guest that was down in an incident or that a failure names."""
    affected, in_doubt = _affected_guests(index)
    end = _end_of_logs(index, nodes)
    out_of_sight = _guests_out_of_sight(index, end)
    affected |= out_of_sight
    in_doubt |= out_of_sight
    ongoing = tuple(ongoing)
    impaired = {guest: each for each in ongoing if each.impact.effect in _STATES_OF_EFFECTS for guest in each.guests}
    states = (_state_of_guest(index.record_of(guest), end, impaired.get(guest)) for guest in sort_names(affected))
    ongoing_ids = {failure.id for failure in ongoing}
    states = (_with_lost_disk(index, state, end, ongoing_ids) for state in states)
    losses = {failure.id for failure in ongoing if withholds_quorum(failure)}
    states = (_with_missing_return(index, state, losses) for state in states)
    return tuple(state for state in states if state.state is not GuestState.UNKNOWN or state.guest in in_doubt)


def find_lasting_disk_loss(index: CaseIndex, guest: str, ongoing_ids: Collection[str]) -> AttributedOutage | None:
    """Return the first loss of a guest's disk that persists at the end of the logs."""
    failures = (failure for failure in index.failures_naming(guest) if failure.id in ongoing_ids)
    losses = index.guest_reports.disk_losses(guest, failures)
    return next((loss for loss in losses if loss.outage.worked_again is None), None)


def _with_lost_disk(index: CaseIndex, state: GuestAtEnd, end: EndOfLogs, ongoing_ids: Collection[str]) -> GuestAtEnd:
    """Return `hung` for a running guest whose storage has failed. `qm list` shows only that its process exists."""
    loss = find_lasting_disk_loss(index, state.guest, ongoing_ids)
    if loss is None:
        return state
    node = state.node or index.record_of(state.guest).last_node
    would_log_stop = node in end.nodes and not end.nodes[node].is_unavailable and index.has_current_log(node)
    is_running = state.state is GuestState.RUNNING or (state.state is GuestState.UNKNOWN and would_log_stop)
    if not is_running:
        return state
    lines = (*(loss.finding.proof or loss.finding.evidence)[:1], *state.evidence)
    return GuestAtEnd(state.guest, GuestState.HUNG, node, loss.first.at, lines)


def _with_missing_return(index: CaseIndex, state: GuestAtEnd, losses: Collection[str]) -> GuestAtEnd:
    """Return `down` for a guest that has waited for quorum since a reboot, or that was left off in an outage."""
    last = index.outages_of(state.guest)[-1:]
    is_waiting = any(outage.down_to is None and outage.caused_by in losses for outage in last)
    is_left_off = any(outage.is_left_off for outage in last)
    is_missing = state.state is GuestState.STOPPED and (is_waiting or is_left_off)
    return replace(state, state=GuestState.DOWN) if is_missing else state


def find_nodes_of_guests(index: CaseIndex, states: Iterable[GuestAtEnd]) -> dict[str, str]:
    """Return the node of each guest according to its state at the end of the logs, or else to its record."""
    nodes = {guest: record.last_node for guest, record in index.guests.items() if record.last_node}
    return nodes | {state.guest: state.node for state in states if state.node}


def _affected_guests(index: CaseIndex) -> tuple[set[str], set[str]]:
    """Return the guests that were down or that a failure names, and those of them whose state matters if unknown."""
    case = index.case
    affected = {hit.guest for incident in case.incidents for hit in incident.guests if hit.planned is not True}
    in_doubt = set(affected)
    affected.update(guest for stop in filter(is_lasting_stop, case.findings) for guest in stop.guests)
    for failure in filter(is_failure, case.findings):
        affected.update(failure.guests)
        if _raises_doubt(index, failure):
            in_doubt.update(failure.guests)
    return affected, in_doubt


def _guests_out_of_sight(index: CaseIndex, end: EndOfLogs) -> set[str]:
    """Return the guests of the nodes that the collection could not reach."""
    hosts = {node.name for node in end.nodes.values() if node.is_unreachable}
    records = index.guests.values() if hosts else ()
    return {record.guest for record in records if record.configured_on in hosts and not record.is_template}


def _raises_doubt(index: CaseIndex, failure: Finding) -> bool:
    """Return whether a failure makes it worth saying that the state of its guests is unknown."""
    if failure.traits.harm is FailureHarm.COPIES_ONLY:
        return False
    if failure.class_ not in SPARE_RUNNING_GUESTS or failure.impact.effect != "unknown" or is_failed_start(failure):
        return True
    return failure.end is None or index.end is None or index.end.seconds_since(failure.end) <= _RECENT_S


def _end_of_logs(index: CaseIndex, nodes: Iterable[NodeAtEnd]) -> EndOfLogs:
    return EndOfLogs(index.end, {node.name: node for node in nodes}, index.has_logs)


def find_state_of_guest(index: CaseIndex, guest: str) -> GuestAtEnd:
    """Return the state of any guest in a case that has `at_end`, even if no incident affected it."""
    affected = index.guests_at_end.get(guest)
    return affected or _state_of_guest(index.record_of(guest), _end_of_logs(index, index.case.at_end.nodes), None)


def _state_of_guest(record: GuestRecord, end: EndOfLogs, ongoing: Finding | None) -> GuestAtEnd:
    """Return a guest's state from its logged history, or else from command output; unknown without evidence.

    `ongoing` is a persisting failure that stops or hangs the guest. Its effect overrides that state, unless the guest
    is already known to be down, or has started or left the failed storage's node since the failure began.
    """
    if ongoing is not None and ongoing.class_ == "storage_failure" and record.has_left(ongoing.nodes, ongoing.start):
        ongoing = None
    state = record.logged_state(end)
    if state.state is not GuestState.DOWN and (diagnosed := record.diagnosed_state()):
        return diagnosed
    listed = record.collected_state(end)
    if (ongoing is None and state.state is GuestState.UNKNOWN) or _is_outdated(state, listed):
        state = listed
    if _runs_on_silent_node(state, end):
        state = GuestAtEnd(record.guest)  # HA keeps listing the last state that the node reported.
    if ongoing is not None and state.state is not GuestState.DOWN and not _has_started_since(state, ongoing):
        lines = ongoing.proof or ongoing.evidence[:1]
        state = GuestAtEnd(record.guest, _STATES_OF_EFFECTS[ongoing.impact.effect], state.node, ongoing.start, lines)
    return state if state.evidence else GuestAtEnd(record.guest)


def _runs_on_silent_node(state: GuestAtEnd, end: EndOfLogs) -> bool:
    host = end.nodes.get(state.node, NodeAtEnd(state.node))
    return state.state is GuestState.RUNNING and host.is_unreachable and host.state is NodeState.UNKNOWN


def _is_outdated(logged: GuestAtEnd, listed: GuestAtEnd) -> bool:
    """Return whether later output shows that a running guest has stopped or migrated, as during the collection."""
    if logged.state is not GuestState.RUNNING or listed.state is GuestState.UNKNOWN:
        return False
    return listed.state is GuestState.STOPPED or listed.node != logged.node


def _has_started_since(state: GuestAtEnd, finding: Finding) -> bool:
    """Return whether a guest is running and was started after the finding began."""
    if state.state is not GuestState.RUNNING or state.since is None or finding.start is None:
        return False
    return state.since.us > finding.start.us


def is_left_shut_down(index: CaseIndex, node: str) -> bool:
    """Return whether the last LRM status of a node without logs is that of a shutdown, and it has not rejoined since."""
    absences = index.intervals(f"node:{node}", "unreachable")
    return any(absence.end is None and absence.fields.get("meanwhile") == "shut_down" for absence in absences)
