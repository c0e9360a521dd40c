"""Finds why the guests of an incident did not return as soon as they could have."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.start_delays import StartDelay
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.failures import is_failed_start, is_orderly_shutdown, lines_of
from pveforensics.incidents.notable import find_guest_stops_of_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import DelayReason
from pveforensics.model import Criticality, Evidence, Finding, GuestOutage
from pveforensics.timebase import Instant


class GuestWait(NamedTuple):
    """One delayed guest, with the time of the boot or the loss of a node whose row reports it."""

    reason: DelayReason
    down: GuestOutage
    node: str
    at: Instant | None
    evidence: Sequence[Evidence]
    obstacle: Finding | None = None


def find_waits(index: CaseIndex, incident: AssessedIncident, finder: CircumstanceFinder) -> Iterator[GuestWait]:
    """Yield the waits. The row of a failed start has its own reason, and so has that of the main failure."""
    view, start_delay = incident.view, incident.start_delay
    if start_delay and not is_failed_start(start_delay.obstacle):
        reason = _reason_of(index, start_delay)
        obstacle = start_delay.obstacle if reason is DelayReason.OBSTACLE else None
        downtimes = {down.guest: down for down in incident.guests}
        for down in filter(None, map(downtimes.get, start_delay.guests)):  # A report on one guest lacks the others.
            node = down.node_after or down.node_before
            yield GuestWait(reason, down, node, start_delay.booted, start_delay.evidence, obstacle)
    stops = find_guest_stops_of_round(index, view.group) if is_orderly_shutdown(view.head) else incident.guests
    explained = _find_explained_guests(incident)
    for down in stops:
        if down.guest not in explained:
            yield from _find_wait_after_boot(index, down)
    for down in incident.guests:
        yield from _find_missing_failover(index, incident, finder, down)


def _find_explained_guests(incident: AssessedIncident) -> set[str]:
    """Return the guests whose own failure says why they stayed down."""
    head = incident.view.head
    missed = [failure for failure in incident.view.group if failure.rule == "guest-missed-boot"]
    return {guest for each in ([head] if head.headline.about == "guests" else missed) for guest in each.guests}


def _reason_of(index: CaseIndex, start_delay: StartDelay) -> DelayReason:
    """Return what a node waited for. The first attempts to reach a QDevice can fail after any boot."""
    if start_delay.obstacle.class_ != "quorum_loss":
        return DelayReason.OBSTACLE
    regained = start_delay.obstacle.end or start_delay.until
    for loss in index.findings_of_rules(["qdevice-lost"]):
        is_of_node = start_delay.node in loss.nodes and loss.criticality is not Criticality.INFO
        has_begun = loss.start is not None and loss.start < regained
        if is_of_node and has_begun and (loss.end is None or loss.end > start_delay.booted):
            return DelayReason.NO_QDEVICE
    return DelayReason.NO_QUORUM


def _find_wait_after_boot(index: CaseIndex, down: GuestOutage) -> Iterator[GuestWait]:
    """Yield why the next boot of its node did not start a guest, if it did not."""
    node, cause = down.node_before, index.findings.get(down.caused_by or "")
    boot = index.series(f"node:{node}", "running").starts.first_after(down.down_from) if down.down_from else None
    booted = boot.start if boot else None
    if "left_out" in down.interval.fields or down.stays_down == "no_onboot":
        options = [line for line in down.interval.evidence if "onboot" in line.text]
        yield GuestWait(DelayReason.NO_AUTOSTART, down, node, booted, options)
    elif down.awaits_quorum and not down.stays_down:
        yield GuestWait(DelayReason.NO_QUORUM, down, node, booted, ())
    elif cause and down.unplanned_from and cause.subject.startswith("service:pve-cluster@"):
        yield GuestWait(DelayReason.OBSTACLE, down, node, cause.start, lines_of([cause]), cause)


def _find_missing_failover(
    index: CaseIndex, incident: AssessedIncident, finder: CircumstanceFinder, down: GuestOutage
) -> Iterator[GuestWait]:
    """Yield why HA did not recover a guest that went down with its node, if that cost it time."""
    if removal := finder.removal_from_ha(down):
        yield GuestWait(DelayReason.REMOVED_FROM_HA, down, down.node_before, down.down_from, removal.evidence)
    elif down.down_to is None or down in incident.details.unmanaged:
        for state in index.series(f"failover:{down.guest}", "unmanaged").starting_at(down.interval.start):
            yield GuestWait(DelayReason.NOT_IN_HA, down, down.node_before, down.down_from, state.evidence)
