"""Whether an incident is an outage or only a warning, and how long it lasted."""

from bisect import bisect_right
from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bounded_duration, duration_between
from pveforensics.incidents.failures import interrupts_web_interface, is_failure
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import Course, Criticality, Ending, FailureHarm, Finding, GuestOutage, ImpactRow
from pveforensics.model.outages import ANY_SIGN, Aspect, Capability, Outage, SeenIn
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning, merge_spans

_LONGEST_RETRY_US = 30 * MINUTE
"""A failed replication, which is the slowest to do so, is retried within this time."""
_SAME_FAILURE_US = 10 * SECOND
"""A node and its peers log one failure up to this far apart."""
_OF_NODES = (Aspect.ONLINE, Aspect.SERVICE, Aspect.PMXCFS, Aspect.WEB)


class OutageLength(NamedTuple):
    """How long an outage lasted. The text includes the bound, as in `up to 81 s`."""

    seconds: float
    text: str


def outages_of_incident(index: CaseIndex, view: IncidentView) -> list[Outage]:
    """Return the outages that the failures of an incident report and those of its guests, in order of time."""
    failures = list(filter(is_failure, view.findings))
    outages = [_without_relapses(index, outage, failures) for outage in index.outages.of_findings(failures)]
    for down in view.guests:
        last_us = down.down_to.us - 1 if down.down_to else FOREVER_US
        outage = index.outages.latest(Capability(Aspect.RUNNING, down.guest), last_us)
        if outage and down.down_from and outage.end_us >= down.down_from.us:
            outages.append(outage)
    distinct = {(outage.capability, outage.start_us): outage for outage in outages}
    return sorted(distinct.values(), key=lambda outage: outage.start_us)


def _without_relapses(index: CaseIndex, outage: Outage, failures: Sequence[Finding]) -> Outage:
    """Return an outage up to the recovery from these failures. What failed again after that is another incident."""
    if outage.capability.aspect not in _OF_NODES or any(failure.start is None for failure in failures):
        return outage
    last_us = max(seen.last_us for failure in failures for seen in failure.observations if seen.effect)
    count = bisect_right(outage.failures, last_us + _SAME_FAILURE_US, key=lambda seen: seen.at.us)
    own, later = outage.failures[:count], outage.failures[count:]
    if not own or not later:
        return outage
    proof = index.outages.worked_after(max(own, key=lambda seen: seen.last_us), ANY_SIGN)
    return replace(outage, failures=own, worked_again=proof) if proof and proof.at.us < later[0].at.us else outage


def is_outage(view: IncidentView, impact: Sequence[ImpactRow]) -> bool:
    """Return whether a guest, a node, quorum, the web interface or the storage of guests was lost."""
    return any(row.has_known_effect for row in impact) or any(map(is_loss, filter(is_failure, view.findings)))


def is_management_outage(view: IncidentView, impact: Sequence[ImpactRow], downtimes: Sequence[GuestOutage]) -> bool:
    """Return whether an outage took nothing down but the web interface, or guests that a user restarted to repair it."""
    restarted = {down.guest for down in downtimes if down.is_repair}
    restarted -= {down.guest for down in downtimes if not down.is_repair and not down.planned}
    harmed = (row for row in impact if row.has_known_effect)
    has_lost_guest = any(row.effect != "down" or row.guest not in restarted for row in harmed)
    return not has_lost_guest and not any(map(_is_loss_for_guests, filter(is_failure, view.findings)))


def is_loss(failure: Finding) -> bool:
    """Return whether a node went down, or was without quorum, its web interface or a storage for more than a moment."""
    return _is_loss_for_guests(failure) or (interrupts_web_interface(failure) and _has_lasted(failure))


def _is_loss_for_guests(failure: Finding) -> bool:
    if failure.traits.harm in (FailureHarm.RUNS_TWICE, FailureHarm.SPLIT_BRAIN):
        return True  # However brief, it can have damaged data.
    if failure.is_node_end:
        # A node survives an oops or a lockup, unless another finding shows its end.
        return failure.class_ != "kernel_crash" or failure.rule == "kernel-panicked"
    if failure.class_ not in ("quorum_loss", "storage_failure") or failure.course is not Course.OUTAGE:
        return False
    is_short = bool(failure.start and failure.end and failure.end.us - failure.start.us < MINUTE)
    is_brief = failure.ending is Ending.RECOVERY and is_short
    return failure.criticality.rank >= Criticality.HIGH.rank and not is_brief


def _has_lasted(failure: Finding) -> bool:
    """Return whether a failure has no end, or is known to have lasted longer than the restart of a service takes."""
    if failure.end is None:
        return failure.course is not Course.EVENT
    return failure.start is not None and failure.end.us - failure.start.us >= MINUTE


def time_of_restoration(outages: Sequence[Outage], main: Sequence[Finding]) -> Instant | None:
    """Return when all that the main failure broke worked again, if that was seen soon enough to date its end."""
    broken = {seen.capability for failure in main for seen in failure.observations}
    ends = [_dated_end(outage) for outage in outages if outage.capability in broken]
    return max(filter(None, ends), default=None) if all(ends) else None


def return_of_service(outages: Sequence[Outage], main: Sequence[Finding]) -> Instant | None:
    """Return when a service started again, if it was down throughout the repeated errors of the main failure."""
    broken = {seen.capability for failure in main for seen in failure.observations}
    own = [outage for outage in outages if outage.capability in broken]
    is_one_service = len(own) == 1 and own[0].capability.aspect is Aspect.SERVICE
    return _dated_end(own[0]) if is_one_service and any(failure.intermittent for failure in main) else None


def _dated_end(outage: Outage) -> Instant | None:
    proof = outage.worked_again
    if proof is None or proof.source is SeenIn.OUTPUT or proof.at.meaning is Meaning.OUTPUT:
        return None
    silence_us = proof.at.us - max(failure.last_us for failure in outage.failures)
    return proof.at if silence_us <= _LONGEST_RETRY_US else None


def _length_of_web_outage(outages: Sequence[Outage]) -> OutageLength | None:
    """Return the length of a single outage that is over. Unless a start dates its end, its last error bounds it."""
    if len(outages) != 1 or outages[0].worked_again is None:
        return None
    start = outages[0].failures[0].at
    proof = outages[0].worked_again
    if proof.dates_recovery:
        return OutageLength(proof.at.seconds_since(start), duration_between(start, proof.at))
    seconds = outages[0].failures[-1].at.seconds_since(start)
    return OutageLength(seconds, bounded_duration(seconds, "at_least")) if seconds >= 1 else None


def length_of_failure(index: CaseIndex, view: IncidentView) -> OutageLength | None:
    """Return the time from the main failure to its recovery, if both are known.

    If the failure recurred within the incident, this is its longest period, because the time in between is no outage.
    """
    if interrupts_web_interface(view.head) and (length := _length_of_web_outage(index.outages.of_findings(view.group))):
        return length
    spans = []
    for failure in view.group:
        recovery = _recovery_of(index, failure)
        if failure.start is None or recovery is None:
            return None
        spans.append((failure.start, recovery))
    start, end = max(merge_spans(spans), key=lambda period: period[1].us - period[0].us)
    return OutageLength(end.seconds_since(start), duration_between(start, end))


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
