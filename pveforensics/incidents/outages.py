"""Whether an incident is an outage or only a warning, and which outages it has."""

from collections.abc import Sequence

from pveforensics.case import schema
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import interrupts_web_interface, is_failure, is_loss_for_guests
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import AffectedGuest, Course, Finding, GuestOutage
from pveforensics.model.outages import Aspect, Capability, Outage
from pveforensics.timebase import FOREVER_US, MINUTE


def outages_of_incident(index: CaseIndex, view: IncidentView) -> list[Outage]:
    """Return the outages that the failures of an incident report and those of its guests, in order of time."""
    outages = index.outages.of_findings([finding for finding in view.findings if is_failure(finding)])
    for down in view.guests:
        last_us = down.down_to.us - 1 if down.down_to else FOREVER_US
        outage = index.outages.latest(Capability(Aspect.RUNNING, down.guest), last_us)
        if outage and down.down_from and outage.end_us >= down.down_from.us:
            outages.append(outage)
    distinct = {(outage.capability, outage.start_us): outage for outage in outages}
    return sorted(distinct.values(), key=lambda outage: outage.start_us)


def is_outage(view: IncidentView, impact: Sequence[AffectedGuest]) -> bool:
    """Return whether a guest, a node, quorum, the web interface or the storage of guests was lost."""
    return any(row.has_known_effect for row in impact) or any(map(is_loss, filter(is_failure, view.findings)))


def is_management_outage(view: IncidentView, impact: Sequence[AffectedGuest], downtimes: Sequence[GuestOutage]) -> bool:
    """Return whether an outage took nothing down but the web interface, or guests that a user restarted to repair it."""
    restarted = {down.guest for down in downtimes if down.is_repair}
    restarted -= {down.guest for down in downtimes if not down.is_repair and not down.planned}
    harmed = (row for row in impact if row.has_known_effect)
    has_lost_guest = any(row.effect != "down" or row.guest not in restarted for row in harmed)
    return not has_lost_guest and not any(map(is_loss_for_guests, filter(is_failure, view.findings)))


def keeps_guest_out(row: AffectedGuest | schema.ImpactRow) -> bool:
    """Return whether a row shows that its guest does not work at the end of the logs, and was not merely left stopped."""
    return row.ongoing and row.effect not in ("data_lost", "unknown") and row.restart != "not_logged"


def is_loss(failure: Finding) -> bool:
    """Return whether a node went down, or was without quorum, its web interface or a storage for more than a moment."""
    return is_loss_for_guests(failure) or (interrupts_web_interface(failure) and _has_lasted(failure))


def _has_lasted(failure: Finding) -> bool:
    """Return whether a failure has no end, or is known to have lasted longer than the restart of a service takes."""
    if failure.end is None:
        return failure.course is not Course.EVENT
    return failure.start is not None and failure.end.us - failure.start.us >= MINUTE
