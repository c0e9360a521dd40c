"""Finds a restart of the network below running guests. It recreates the bridges without their ports, and logs no error."""

from typing import NamedTuple

from pveforensics.incidents.background_errors import NEAR_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Evidence
from pveforensics.timebase import HOUR, Instant, parse_moment


class NetworkRestart(NamedTuple):
    """A restart with the guests that ran through it."""

    at: Instant
    node: str
    guests: list[str]
    evidence: tuple[Evidence, ...]


def find_network_restart(index: CaseIndex) -> NetworkRestart | None:
    """Return the last restart close to the end of the logs or to `--at`, unless its guests were restarted too."""
    requested = index.case.options.at
    until = Instant(parse_moment(requested).us + NEAR_US) if requested else index.end
    if until is None:
        return None
    for change in reversed(index.case.history.changes):
        # A reload keeps the ports. It is a task with an actor, or a command.
        is_restart = (change.subject, change.kind, change.actor) == ("service:networking", "task", None)
        if is_restart and change.at and 0 <= until.us - change.at.us <= HOUR:
            guests = _guests_running_through(index, change.node, change.at, until)
            return NetworkRestart(change.at, change.node, guests, change.evidence) if guests else None
    return None


def _guests_running_through(index: CaseIndex, node: str, start: Instant, end: Instant) -> list[str]:
    local = (record for record in index.guests.values() if record.node_at(start) == node)
    running = (record.guest for record in local if record.was_running_at(start))
    return [guest for guest in running if not index.series(f"guest:{guest}", "down").starts.touching(start.us, end.us)]
