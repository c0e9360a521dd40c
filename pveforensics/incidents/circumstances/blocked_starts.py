"""Finds what would have refused the start of a guest that somebody had stopped."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.outages import Aspect, Capability, Outage
from pveforensics.timebase import FOREVER_US, MINUTE, Instant


class StoppedGuest(NamedTuple):
    """A guest that was stopped on request, and when it ran again."""

    guest: str
    node: str
    start: Instant
    end: Instant | None


def find_blocked_starts(index: CaseIndex, incident: AssessedIncident) -> Mapping[Outage, Sequence[StoppedGuest]]:
    """Return the stopped guests of an incident by the lost quorum or storage that they had to wait for."""
    return group_by_key((outage, stop) for stop in _list_stops(incident) for outage in _find_obstacles(index, stop))


def _list_stops(incident: AssessedIncident) -> Iterator[StoppedGuest]:
    """Yield the stops on request, unless a failed start or the repair explains why the guest was down."""
    findings = incident.view.findings
    explained = {guest for start in filter(is_failed_start, findings) for guest in start.guests}
    for down in incident.guests:
        is_requested = down.interval.fields.get("request") == "stop" and not down.is_repair and not down.planned
        if is_requested and down.down_from and down.guest not in explained:
            yield StoppedGuest(down.guest, down.node_before, down.down_from, down.down_to)
    for stop in incident.view.group:
        if stop.rule in ("guest-started-again", "guest-stopped-on-request") and stop.start and stop.nodes:
            yield from (StoppedGuest(guest, stop.nodes[0], stop.start, stop.end) for guest in stop.guests)


def _find_obstacles(index: CaseIndex, stop: StoppedGuest) -> Iterator[Outage]:
    """Yield the last outage of each thing that a start needs, if it took up at least a minute of a stop."""
    storages = index.case.history.storages_at(stop.guest, stop.start) or ()
    needs = [
        Capability(Aspect.QUORUM, node=stop.node),
        *(Capability(Aspect.STORAGE, name, stop.node) for name in storages),
    ]
    end_us = stop.end.us if stop.end else FOREVER_US
    for outage in filter(None, (index.outages.latest(need, end_us - MINUTE) for need in needs)):
        if min(outage.until_us, end_us) - max(outage.start_us, stop.start.us) >= MINUTE:
            yield outage
