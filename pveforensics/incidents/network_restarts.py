"""Finds the restarts of the network of a running node, which detach its guests without any error."""

from typing import NamedTuple

from pveforensics.findings.errors.relevance import STARTUP_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.selection import NEAR_US
from pveforensics.model import Evidence, SentenceBasis
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.hedges import hedge
from pveforensics.model.scope import CheckedArea
from pveforensics.setup.parts import GUEST_PORT
from pveforensics.timebase import HOUR, Instant, parse_moment


class NetworkRestart(NamedTuple):
    """A restart with the guests that were running. It recreates the bridges without their ports, and logs no error."""

    at: Instant
    node: str
    guests: list[str]
    evidence: tuple[Evidence, ...]
    is_stop_logged: bool
    """Whether the log shows the stop, which deletes the bridges. A start alone may have followed none."""

    @property
    def confidence(self) -> str:
        """The adverb for the statement that the guests were cut off, which no line confirms."""
        return hedge(SentenceBasis.LIKELY if self.is_stop_logged else SentenceBasis.POSSIBLE, "{adverb}")


def has_just_restarted_network(index: CaseIndex, node: str) -> bool:
    """Return whether the network of a running node was stopped or restarted close to the end of the logs."""
    since_us = index.end.us - NEAR_US if index.end else 0
    restarts = (change for change in index.case.history.changes if change.subject == f"service:{NETWORKING}")
    return any(restart.node == node and restart.at and restart.at.us >= since_us for restart in restarts)


def find_network_restart(index: CaseIndex) -> NetworkRestart | None:
    """Return the last restart below running guests that is close to the end of the logs or to `--at`."""
    requested = index.case.options.at
    until = Instant(parse_moment(requested).us + NEAR_US) if requested else index.end
    if until is None:
        return None
    units = (Resource(ResourceKind.SERVICE, NETWORKING, node) for node in index.nodes)
    actions = (action for unit in units for action in index.actions.on_resource(unit, until.us - HOUR, until.us))
    restarts = filter(None, (as_network_restart(index, action) for action in actions))
    return max(restarts, key=lambda restart: restart.at, default=None)


def as_network_restart(index: CaseIndex, action: Action) -> NetworkRestart | None:
    """Return the restart that an action is, if it can have detached guests. A reload keeps their ports."""
    node, at = action.node, action.at
    is_of_network = action.resource == Resource(ResourceKind.SERVICE, NETWORKING, node)
    if not is_of_network or action.verb not in (Verb.RESTART, Verb.START):
        return None
    is_stop_logged = action.verb is Verb.RESTART
    if not (is_stop_logged or action.has_succeeded):
        return None  # A request to start an active unit does nothing.
    is_boot = not is_stop_logged and index.returns_of(node).any_between(at.us - STARTUP_US, at.us)
    if is_boot or _have_ports_stayed(index, action):
        return None
    guests = _guests_running_at(index, node, at)
    return NetworkRestart(at, node, guests, action.evidence[:1], is_stop_logged) if guests else None


def _have_ports_stayed(index: CaseIndex, restart: Action) -> bool:
    """Return whether a restart left the interfaces up, or the kernel logged its bridge ports and disabled no guest's."""
    if index.event_series(restart.node, "net.interfaces_kept").by_time.touching(restart.at.us, restart.last_us):
        return True
    changes = index.events(restart.node, "bridge_port_state")
    during = [change.fields for change in changes if change.at and restart.at.us <= change.at.us <= restart.last_us]
    disabled = (port["ifname"] for port in during if port["state"] == "disabled")
    return bool(during) and not any(map(GUEST_PORT.fullmatch, disabled))


def find_unconfirmed_guests(index: CaseIndex, restart: NetworkRestart) -> list[str]:
    """Return the guests that may still be detached. A start attaches a guest, and attaching it by hand logs nothing."""
    if CheckedArea.BRIDGES in index.case.history.scope.working:
        return []
    return _find_detached_guests(index, restart, index.end or restart.at)


def _find_detached_guests(index: CaseIndex, restart: NetworkRestart, end: Instant) -> list[str]:
    """Return the guests that have been running since the bridges were last deleted, in this restart or later."""
    unit = Resource(ResourceKind.SERVICE, NETWORKING, restart.node)
    later = index.actions.on_resource(unit, restart.at.us + 1, end.us)
    stops = [action for action in later if action.verb in (Verb.STOP, Verb.RESTART)]
    last_stop = max(stops, key=lambda stop: stop.at, default=None)
    if last_stop and last_stop.verb is Verb.STOP:
        # Without the bridges, no start can attach a guest.
        return _guests_running_at(index, restart.node, end)
    # A guest that starts during a restart can still lose its port.
    since = (last_stop.end or last_stop.at) if last_stop else restart.at
    return guests_running_through(index, restart.node, since, end)


def _guests_running_at(index: CaseIndex, node: str, at: Instant) -> list[str]:
    local = (record for record in index.guests.values() if record.node_at(at) == node)
    return [record.guest for record in local if record.was_running_at(at)]


def guests_running_through(index: CaseIndex, node: str, start: Instant, end: Instant) -> list[str]:
    """Return the guests that ran on a node at the start of a period, and did not stop in it."""
    running = _guests_running_at(index, node, start)
    return [guest for guest in running if not _has_stopped(index, guest, start, end)]


def _has_stopped(index: CaseIndex, guest: str, start: Instant, end: Instant) -> bool:
    return bool(index.series(f"guest:{guest}", "down").starts.touching(start.us, end.us))
