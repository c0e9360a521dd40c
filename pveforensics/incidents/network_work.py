"""Finds recent work on the network of a node. It can cut off the node or its guests without any logged error."""

from collections.abc import Sequence
from operator import itemgetter
from typing import NamedTuple

from pveforensics.findings.errors.relevance import STARTUP_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US
from pveforensics.model import Change, Evidence
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.setup.versions.settings import CLUSTER_FIREWALL, HOSTS, INTERFACES
from pveforensics.timebase import HOUR, Instant, parse_moment

_MOST_LATER_ACTIONS = 3


class NetworkRestart(NamedTuple):
    """A restart with the guests that ran through it. It recreates the bridges without their ports, and logs no error."""

    at: Instant
    node: str
    guests: list[str]
    evidence: tuple[Evidence, ...]


def find_network_edits(index: CaseIndex, since_us: int) -> list[Change]:
    """Return the edits of the network files after a time and close to the end of the logs, on the node with the last."""
    if index.end is None or index.case.options.at:
        return []
    first_us = max(since_us, index.end.us - HOUR)
    edits = [
        change
        for change in index.case.history.changes
        if change.at and first_us < change.at.us <= index.end.us and (change.file or change.name) in (INTERFACES, HOSTS)
    ]
    last = next((edit for edit in reversed(edits) if INTERFACES in (edit.file, edit.name)), None)
    return [edit for edit in edits if edit.node == last.node] if last else []


def has_just_restarted_network(index: CaseIndex, node: str) -> bool:
    """Return whether the network of a running node was stopped or restarted close to the end of the logs."""
    since_us = index.end.us - NEAR_US if index.end else 0
    restarts = (change for change in index.case.history.changes if change.subject == f"service:{NETWORKING}")
    return any(restart.node == node and restart.at and restart.at.us >= since_us for restart in restarts)


def find_later_network_work(index: CaseIndex, lead: AssessedIncident) -> list[Action]:
    """Return a recent stop or restart of the firewall or the network after an incident, with the edits around it.

    A node that was unreachable logs no error, so this work may be the only trace of a newer outage.
    """
    if lead.ongoing or lead.end is None or index.end is None:
        return []
    first_us = max(lead.end.us, index.end.us - HOUR)
    stated = {judged.action for judged in lead.response.actions} if lead.response else set()
    recent = (action for action in index.case.history.actions if first_us < action.at.us <= index.end.us)
    work = [action for action in recent if _is_network_work(action) and action not in stated]
    return _around_last_restart(work)


def _around_last_restart(work: Sequence[Action]) -> list[Action]:
    restarts = [position for position, action in enumerate(work) if action.verb in (Verb.STOP, Verb.RESTART)]
    if not restarts:
        return []
    first = max(0, restarts[-1] - 1)
    return list(work[first : first + _MOST_LATER_ACTIONS])


def _is_network_work(action: Action) -> bool:
    if action.resource is None or action.is_automatic:
        return False
    name = action.resource.name
    return name in (NETWORKING, "pve-firewall", INTERFACES, CLUSTER_FIREWALL) or name.endswith("/host.fw")


def find_network_restart(index: CaseIndex) -> NetworkRestart | None:
    """Return the last restart close to the end of the logs or to `--at`, unless its guests were restarted too."""
    requested = index.case.options.at
    until = Instant(parse_moment(requested).us + NEAR_US) if requested else index.end
    if until is None:
        return None
    # A reload keeps the ports, and does not start the unit again.
    starts = (event for node in index.nodes for event in index.events(node, "service.started"))
    dated = ((start.at, start) for start in starts if start.at and start.fields.get("unit") == NETWORKING)
    recent = [(at, start) for at, start in dated if 0 <= until.us - at.us <= HOUR]
    for at, start in sorted(recent, key=itemgetter(0), reverse=True):
        is_boot = index.returns_of(start.node).any_between(at.us - STARTUP_US, at.us)
        if not is_boot and (guests := guests_running_through(index, start.node, at, until)):
            return NetworkRestart(at, start.node, guests, start.evidence[:1])
    return None


def guests_running_through(index: CaseIndex, node: str, start: Instant, end: Instant) -> list[str]:
    """Return the guests that ran on a node at the start of a period, and did not stop in it."""
    local = (record for record in index.guests.values() if record.node_at(start) == node)
    running = (record.guest for record in local if record.was_running_at(start))
    return [guest for guest in running if not index.series(f"guest:{guest}", "down").starts.touching(start.us, end.us)]
