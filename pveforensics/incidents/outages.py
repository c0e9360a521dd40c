"""Whether an incident is an outage or only a warning, and how long it lasted."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of_span, duration_between
from pveforensics.incidents.failures import interrupts_web_interface, is_failed_start, is_failure, is_loss_for_guests
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import Course, Ending, Finding, GuestOutage, ImpactRow, OutageRow
from pveforensics.model.outages import Aspect, Capability, Depth, Outage
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning, merge_spans

SAME_SPAN_US = 15 * SECOND
"""Nodes poll in rounds of their own, so they log the edges of one outage up to this far apart."""


class OutagePeriod(NamedTuple):
    """When the main failure of an incident began and ended. If it recurred, this is its longest period."""

    start: Instant
    end: Instant
    is_of_one_outage: bool = False
    """Whether it is a row of the table of outages, or several rows that coincide."""

    @property
    def seconds(self) -> float:
        """The time between its edges."""
        return self.end.seconds_since(self.start)

    @property
    def text(self) -> str:
        """Its duration with the bound, as in `up to 81 s`."""
        return duration_between(self.start, self.end)

    @property
    def is_estimate(self) -> bool:
        """Whether it may have been longer or shorter, because neither edge is the moment of the change."""
        return bound_of_span(self.start, self.end) == "about"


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


def period_of_failure(index: CaseIndex, view: IncidentView, rows: Sequence[OutageRow]) -> OutagePeriod | None:
    """Return the time from the main failure to its recovery, if both are known. Its outages decide, if it has any."""
    outages = index.reported.main_outages_of(view.group) if _shares_times_of_outage(index, view) else []
    spans: list[tuple[Instant | None, Instant | None]]
    if outages:
        spans = [(_start_in_table(outage, rows), outage.end if outage.worked_again else None) for outage in outages]
    else:
        spans = [(failure.start, _recovery_of(index, failure)) for failure in view.group]
    dated = [(start, end) for start, end in spans if start and end]
    if len(dated) < len(spans):
        return None
    start, end = max(merge_spans(dated), key=lambda span: span[1].us - span[0].us)
    coincide = all(max(abs(first.us - start.us), abs(last.us - end.us)) <= SAME_SPAN_US for first, last in dated)
    # Output shows only that an outage was over, which may have been long before.
    is_measured = bool(outages) and end.us - start.us >= SECOND and end.meaning is not Meaning.OUTPUT
    return OutagePeriod(start, end, is_of_one_outage=is_measured and coincide)


def _start_in_table(outage: Outage, rows: Sequence[OutageRow]) -> Instant:
    """Return the start of an outage as the row of its guest has it. A lock is noticed only when it refuses a start."""
    noticed, aspect = outage.failures[0].at, outage.capability.aspect
    for row in rows:
        if row.start is None or row.planned or row.subject != outage.capability.name:
            continue
        is_same_pause = aspect is Aspect.UNPAUSED and row.effect == "paused" and row.end_us == outage.end_us
        is_locked_out = aspect is Aspect.UNLOCKED and row.start_us + MINUTE < noticed.us < row.end_us
        if is_same_pause or (is_locked_out and row.effect == "down"):
            return row.start
    return noticed


def _shares_times_of_outage(index: CaseIndex, view: IncidentView) -> bool:
    """Return whether the main failure is an outage that is over. An event, or a second instance, only occurs in one."""
    head = view.head
    if head.is_node_end or is_failed_start(head) or view.depth is Depth.DATA:
        return False
    is_repeated_start = head.intermittent and head.class_ == "service_failure"
    is_past = index.ongoing.isdisjoint(failure.id for failure in view.group)
    return is_past and (head.course is not Course.EVENT or is_repeated_start)


def _recovery_of(index: CaseIndex, failure: Finding) -> Instant | None:
    """Return when the last node of a failure was back, or when the failure itself ended with a logged recovery."""
    start = failure.start
    if start is None:
        return None
    if failure.is_node_end and is_loss(failure):
        returns = [index.returns_of(node).after(start.us) for node in failure.nodes]
        return max(filter(None, returns), default=None) if all(returns) else None
    is_continuous = failure.course is not Course.EVENT and not failure.intermittent
    return failure.end if is_continuous and failure.ending is Ending.RECOVERY else None


def end_of_main_failure(view: IncidentView, outages: Sequence[Outage], period: OutagePeriod | None) -> Instant | None:
    """Return when all that the main failure broke was working again, if the logs date that."""
    broken = {seen.capability for failure in view.group for seen in failure.observations}
    last_of_each = {outage.capability: outage.restored_at for outage in outages if outage.capability in broken}
    ends = list(last_of_each.values()) if all(last_of_each.values()) else []
    if period and view.depth is Depth.DATA:
        ends.append(period.end)
    return max(filter(None, ends), default=None)
