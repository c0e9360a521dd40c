"""Finds what would have refused the start of a guest that somebody had stopped."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failed_start, is_lasting_stop
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import GuestOutage
from pveforensics.model.outages import Aspect, Capability, Outage
from pveforensics.timebase import FOREVER_US, MINUTE, Instant

_STOPS_ON_REQUEST = ("guest-started-again", "guest-stopped-on-request")


class StoppedGuest(NamedTuple):
    """A guest that was stopped on request, and when it ran again."""

    guest: str
    node: str
    start: Instant
    end: Instant | None


def find_blocked_starts(index: CaseIndex, incident: AssessedIncident) -> Mapping[Outage, Sequence[StoppedGuest]]:
    """Return the stopped guests of an incident by the lost quorum or storage that they had to wait for."""
    stops = dict.fromkeys((*_list_stops(incident), *_list_stops_without_quorum(index, incident)))
    return group_by_key((outage, stop) for stop in stops for outage in _find_obstacles(index, stop))


def find_guests_without_pmxcfs(index: CaseIndex, incident: AssessedIncident) -> Mapping[str, Sequence[GuestOutage]]:
    """Return the guests that a boot could not start although they are back now, by the ID of the failure of pmxcfs."""
    returned = (down for down in incident.guests if down.unplanned_from and down.down_to)
    due = (down for down in returned if "left_out" not in down.interval.fields)
    causes = ((index.findings[down.caused_by], down) for down in due if down.caused_by)
    return group_by_key((cause.id, down) for cause, down in causes if cause.subject.startswith("service:pve-cluster@"))


def _list_stops_without_quorum(index: CaseIndex, incident: AssessedIncident) -> Iterator[StoppedGuest]:
    """Yield the guests that should run, and were stopped during an ongoing loss of quorum. No log has their refusal."""
    loss = incident.view.head
    if loss.class_ != "quorum_loss" or loss.id not in index.ongoing or loss.start is None:
        return
    for stop in filter(is_lasting_stop, index.findings_of_rules(_STOPS_ON_REQUEST)):
        if stop.start and stop.start >= loss.start and stop.nodes[0] in loss.nodes:
            yield from (StoppedGuest(guest, stop.nodes[0], stop.start, None) for guest in stop.guests)


def _list_stops(incident: AssessedIncident) -> Iterator[StoppedGuest]:
    """Yield the stops on request, unless a failed start or the repair explains why the guest was down."""
    findings = incident.view.findings
    explained = {guest for start in filter(is_failed_start, findings) for guest in start.guests}
    for down in incident.guests:
        is_requested = down.interval.fields.get("request") == "stop" and not down.is_repair and not down.planned
        if is_requested and down.down_from and down.guest not in explained:
            yield StoppedGuest(down.guest, down.node_before, down.down_from, down.down_to)
    for stop in incident.view.group:
        if stop.rule in _STOPS_ON_REQUEST and stop.start and stop.nodes:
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
