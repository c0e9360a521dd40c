"""The state at the end of the logs of each guest that an incident affected."""

from collections.abc import Iterable, Mapping

from pveforensics.model import Finding, GuestAtEnd, GuestState, Interval, NodeAtEnd, NodeState
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.failures import is_failure
from pveforensics.wording import sort_names

_RUNNING_NODES = (NodeState.ONLINE, NodeState.NO_QUORUM, NodeState.CLUSTER_STOPPED)
_STATES_OF_EFFECTS = {"down": GuestState.DOWN, "hung": GuestState.HUNG}
_START_TAKES_S = 3.0
_LISTING_HOLDS_S = 300.0
"""Command output that is at most this much older than the last log line shows the state at the end."""


def find_guests_at_end(
    index: CaseIndex, nodes: Iterable[NodeAtEnd], ongoing: Iterable[Finding]
) -> tuple[GuestAtEnd, ...]:
    """Return the state of every guest that was down in an incident or that a failure names."""
    case = index.case
    names = [hit.guest for incident in case.incidents for hit in incident.guests if hit.planned is not True]
    names += [guest for finding in case.findings if is_failure(finding) for guest in finding.guests]
    by_name = {node.name: node for node in nodes}
    ongoing = tuple(ongoing)
    impaired = {guest: each for each in ongoing if each.impact.effect in _STATES_OF_EFFECTS for guest in each.guests}
    paused = _states_of_paused_guests(index, ongoing)
    return tuple(
        paused.get(guest) or _state_of_guest(index, guest, by_name, impaired.get(guest)) for guest in sort_names(names)
    )


def find_state_of_guest(index: CaseIndex, guest: str) -> GuestAtEnd:
    """Return the state of any guest in a case that has `at_end`, even if no incident affected it."""
    at_end = index.case.at_end
    affected = next((each for each in at_end.guests if each.guest == guest), None)
    return affected or _state_of_guest(index, guest, {node.name: node for node in at_end.nodes}, None)


def _states_of_paused_guests(index: CaseIndex, ongoing: Iterable[Finding]) -> dict[str, GuestAtEnd]:
    """Return the state `hung` for each guest that an ongoing storage failure has paused, by guest."""
    return {
        guest: GuestAtEnd(guest, GuestState.HUNG, evidence=each.proof or each.evidence[:1])
        for each in ongoing
        for guest in paused_guests(index, each)
    }


def paused_guests(index: CaseIndex, finding: Finding) -> set[str]:
    """Return the guests of an open storage failure that the command output shows as paused after an I/O error."""
    if finding.class_ != "storage_failure" or finding.end is not None or not finding.guests:
        return set()
    outages = (each for each in index.case.history.intervals if each.state == "offline" and each.end is None)
    return {guest for outage in outages for guest in outage.fields.get("paused", "").split()} & set(finding.guests)


def _state_of_guest(
    index: CaseIndex, guest: str, nodes: Mapping[str, NodeAtEnd], ongoing: Finding | None
) -> GuestAtEnd:
    """Return a guest's state from its logged history, or else from command output; unknown without evidence.

    `ongoing` is a persisting failure that stops or hangs the guest. Its effect overrides that state, unless the guest
    is already known to be down or has started since the failure began.
    """
    state = _state_by_history(index, guest, nodes)
    listed = _state_by_listing(index, guest, nodes)
    # A start in the logs does not outrank later output that shows the guest stopped.
    is_stopped_since = state.state is GuestState.RUNNING and listed.state is GuestState.STOPPED
    if (ongoing is None and state.state is GuestState.UNKNOWN) or is_stopped_since:
        state = listed
    if ongoing is not None and state.state is not GuestState.DOWN and not _has_started_since(state, ongoing):
        lines = ongoing.proof or ongoing.evidence[:1]
        state = GuestAtEnd(guest, _STATES_OF_EFFECTS[ongoing.impact.effect], state.node, ongoing.start, lines)
    return state if state.evidence else GuestAtEnd(guest)


def _state_by_listing(index: CaseIndex, guest: str, nodes: Mapping[str, NodeAtEnd]) -> GuestAtEnd:
    """Return whether a guest is running or stopped according to command output, such as `qm list`.

    The state is unknown unless the guest is listed exactly once (dated listings take precedence), the output is about
    as recent as the end of the logs, and the listed node is known and not unavailable.
    """
    listings = index.intervals(f"guest:{guest}", "listed")
    listings = [each for each in listings if each.start] or listings
    if len(listings) != 1:
        return GuestAtEnd(guest)
    at, node = listings[0].start, listings[0].fields["node"]
    if at is None:  # Undated output may be older than any log.
        is_current = not any(source.format for source in index.case.sources)
    else:
        is_current = index.end is None or index.end.seconds_since(at) <= _LISTING_HOLDS_S
    if not is_current or node not in nodes or nodes[node].is_unavailable:
        return GuestAtEnd(guest)
    state = GuestState.STOPPED if listings[0].fields.get("status") == "stopped" else GuestState.RUNNING
    return GuestAtEnd(guest, state, node, None, listings[0].evidence)


def _has_started_since(state: GuestAtEnd, finding: Finding) -> bool:
    """Return whether a guest is running and was started after the finding began."""
    if state.state is not GuestState.RUNNING or state.since is None or finding.start is None:
        return False
    return state.since.us > finding.start.us


def _state_by_history(index: CaseIndex, guest: str, nodes: Mapping[str, NodeAtEnd]) -> GuestAtEnd:
    """Return the state that the guest's last downtime or run shows. A run counts only if its node is still up."""
    downs = index.intervals(f"guest:{guest}", "down")
    if downs and downs[-1].end is None:
        return (
            _state_after_last_kill(index, guest, downs[-1])
            or _state_after_confirmed_kill(index, guest, downs[-1])
            or _state_after_going_down(guest, downs[-1], nodes)
        )
    runs = index.intervals(f"guest:{guest}", "running")
    if not runs or runs[-1].fields.get("basis") == "handed_to_lrm":  # An order to start is not a start.
        return GuestAtEnd(guest)
    node = runs[-1].fields.get("node", "")
    is_listed = runs[-1].fields.get("basis") == "listed"  # Command output shows it running, and so its node too.
    if node not in nodes or nodes[node].is_unavailable or not (is_listed or nodes[node].state in _RUNNING_NODES):
        return GuestAtEnd(guest)
    return GuestAtEnd(guest, GuestState.RUNNING, node, runs[-1].start, runs[-1].evidence)


def _state_after_last_kill(index: CaseIndex, guest: str, down: Interval) -> GuestAtEnd | None:
    """Return the state of a guest whose process was killed as the logs end, which leaves no time for a start."""
    if down.fields.get("state") not in ("killed", "crashed") or down.start is None or index.end is None:
        return None
    if index.end.seconds_since(down.start) > _START_TAKES_S:
        return None
    return GuestAtEnd(guest, GuestState.DOWN, down.fields.get("node_before", ""), down.start, down.evidence[:3])


def _state_after_confirmed_kill(index: CaseIndex, guest: str, down: Interval) -> GuestAtEnd | None:
    """Return the state of a killed guest that command output shows as stopped.

    Output without a date can only confirm what a log shows.
    """
    listings = index.intervals(f"guest:{guest}", "listed")
    if down.fields.get("state") not in ("killed", "crashed") or len(listings) != 1:
        return None
    node, listed = down.fields.get("node_before", ""), listings[0]
    if listed.fields.get("status") != "stopped" or listed.fields["node"] != node:
        return None
    return GuestAtEnd(guest, GuestState.DOWN, node, down.start, (*down.evidence[:2], *listed.evidence))


def _state_after_going_down(guest: str, down: Interval, nodes: Mapping[str, NodeAtEnd]) -> GuestAtEnd:
    """Return the state of a guest for which no start was logged. That alone does not prove that it is still down.

    After a planned stop, it is stopped if its node is still running or was shut down. Otherwise, it is down if its
    state is `error`, its node is unavailable, or it ended on a node that continues to log. It is unknown if it may have
    been started on a node without logs (`unseen_on`).
    """
    node = nodes.get(down.fields.get("node_before", ""), NodeAtEnd(""))
    is_node_running = node.state in _RUNNING_NODES
    if down.fields.get("planned") == "yes":
        state = GuestState.STOPPED if is_node_running or node.state is NodeState.SHUT_DOWN else GuestState.UNKNOWN
    elif down.fields.get("unseen_on"):
        state = GuestState.UNKNOWN
    elif down.fields.get("state") == "error" or node.is_unavailable:
        state = GuestState.DOWN
    elif down.fields.get("state") == "ended" and down.fields.get("planned") == "no" and is_node_running:
        state = GuestState.DOWN  # The log that shows its end continues, and would show its start.
    else:
        state = GuestState.UNKNOWN
    if state is GuestState.UNKNOWN:
        return GuestAtEnd(guest)
    return GuestAtEnd(guest, state, node.name, down.start, down.evidence[:3])
