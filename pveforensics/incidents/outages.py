"""Whether an incident is an outage or only a warning, and which outages it has."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import interrupts_web_interface, is_failure, is_loss_for_guests
from pveforensics.incidents.impact.downtime import is_restart
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.totals import SubjectTotal
from pveforensics.model import Course, Ending, Finding, GuestOutage, ImpactRow
from pveforensics.model.outages import Aspect, Capability, Depth, Effect, Outage
from pveforensics.timebase import FOREVER_US, MINUTE, Instant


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


def is_outage(view: IncidentView, impact: Sequence[ImpactRow]) -> bool:
    """Return whether a guest, a node, quorum, the web interface or the storage of guests was lost."""
    return any(row.has_known_effect for row in impact) or any(map(is_loss, filter(is_failure, view.findings)))


def is_management_outage(view: IncidentView, impact: Sequence[ImpactRow], downtimes: Sequence[GuestOutage]) -> bool:
    """Return whether an outage took nothing down but the web interface, or guests that a user restarted to repair it."""
    restarted = {down.guest for down in downtimes if down.is_repair}
    restarted -= {down.guest for down in downtimes if not down.is_repair and not down.planned}
    harmed = (row for row in impact if row.has_known_effect)
    has_lost_guest = any(row.effect != "down" or row.guest not in restarted for row in harmed)
    return not has_lost_guest and not any(map(is_loss_for_guests, filter(is_failure, view.findings)))


def is_loss(failure: Finding) -> bool:
    """Return whether a node went down, or was without quorum, its web interface or a storage for more than a moment."""
    return is_loss_for_guests(failure) or (interrupts_web_interface(failure) and _has_lasted(failure))


def _has_lasted(failure: Finding) -> bool:
    """Return whether a failure has no end, or is known to have lasted longer than the restart of a service takes."""
    if failure.end is None:
        return failure.course is not Course.EVENT
    return failure.start is not None and failure.end.us - failure.start.us >= MINUTE


def end_of_main_failure(
    index: CaseIndex, view: IncidentView, outages: Sequence[Outage], main: SubjectTotal
) -> Instant | None:
    """Return when all that the main failure broke was working again, if the logs date that."""
    broken = {seen.capability for failure in view.group for seen in failure.observations}
    last_of_each = {
        outage.capability: _working_from(index, outage) for outage in outages if outage.capability in broken
    }
    ends = list(last_of_each.values()) if all(last_of_each.values()) else []
    if main.seconds and view.depth is Depth.DATA:
        ends.append(main.last.end)
    if ends:
        ends += _returns_without_row(view, outages)
    return max(filter(None, ends), default=None)


def _working_from(index: CaseIndex, outage: Outage) -> Instant | None:
    """Return when an outage was over. If the stop of a restart showed that, its guest worked only from the start."""
    end = outage.restored_at
    if end is None or outage.capability.aspect is not Aspect.OPERABLE:
        return end
    stops = index.downtimes_of(outage.resource.name).around(end, MINUTE)
    starts = (stop.down_to for stop in stops if stop.down_to and is_restart(stop.interval, stop.down_to))
    return max([end, *starts])


def _returns_without_row(view: IncidentView, outages: Sequence[Outage]) -> Iterator[Instant | None]:
    """Yield the return of each guest that was off before the logs begin, or whose lost link only its repair shows."""
    yield from (outage.restored_at for outage in outages if outage.effect is Effect.CANNOT_START)
    cuts = (problem for problem in view.problems if problem.class_ == "network_failure" and problem.guests)
    yield from (cut.end for cut in cuts if cut.ending is Ending.RECOVERY and cut.impact.effect == "unknown")
