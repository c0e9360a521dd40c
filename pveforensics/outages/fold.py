"""Folds observations into outages. An outage is over only if the same capability is seen to work again."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.storage.storages import QUIET_US
from pveforensics.index.storage_status import POLL_S
from pveforensics.model import Boot, Finding, History
from pveforensics.model.outages import (
    ANY_SIGN,
    LONGEST_RETRY_US,
    RELAPSE_US,
    Aspect,
    Capability,
    Observation,
    Outage,
    Outages,
    SeenIn,
)
from pveforensics.outages.observers.guest_disks import observe_guest_disks
from pveforensics.outages.observers.nodes import observe_nodes
from pveforensics.outages.observers.states import observe_states
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND

_CAN_RELAPSE = (Aspect.ONLINE, Aspect.RUNNING, Aspect.STORAGE, Aspect.SERVICE, Aspect.PMXCFS, Aspect.WEB)
"""These must keep working. For the others, such as a task, a single success is enough."""

RELAPSE_WINDOW_US = 12 * HOUR
"""What fails again within this time belongs to the same incident."""

_STAY_BROKEN = (Aspect.RUNNING, Aspect.UNLOCKED, Aspect.BACKUP, Aspect.BACKUPS)
"""Each success of these is logged, so without one they are still out, however rarely they are tried."""
_OF_GUESTS = (Aspect.RUNNING, Aspect.UNPAUSED, Aspect.REACHABLE, Aspect.DISKS)
"""Nothing polls these, so the first sign of work that a tracker knows can come long after the recovery."""
_UNWATCHED_US = 3 * MINUTE
"""For this long before a node stops and after it boots, its errors are disregarded."""
_LONGEST_SILENCE_OF_QDEVICE_US = MINUTE
"""corosync-qdevice logs each attempt to connect, which times out within seconds."""
_FIRST_SILENCE_OF_JOB_US = 15 * MINUTE
"""The first retry of a replication comes after five minutes, and the pauses then grow."""
_LONGEST_SILENCE_OF_JOB_US = 4 * LONGEST_RETRY_US
"""A failed replication is retried regardless of its schedule, and a run can take a while."""

_SAME_COLLECTION_US = MINUTE
_SAME_MEMBERSHIP_US = 5 * SECOND
"""A node can rejoin while the nodes are being collected, so a list of members supersedes one that is this much older."""


def fold_outages(observations: Iterable[Observation], boots: Iterable[Boot] = ()) -> Outages:
    """Return the outages that observations show, in whatever order they come.

    Bad output is a failure only if it has a `defect`, because a unit or a storage may be inactive on purpose.
    """
    ordered = tuple(sorted(observations, key=lambda seen: seen.at.us))
    successes = sorted(_undisputed_successes(ordered), key=lambda success: success.earliest_us)
    known = Outages(ordered, group_by_key(((seen.capability, seen.source), seen) for seen in successes))
    failures = [seen for seen in ordered if seen.effect and (seen.source is not SeenIn.OUTPUT or seen.defect)]
    tracked = (failure for failure in failures if failure.source is SeenIn.STATE)
    observed = (failure for failure in failures if not failure.is_message)
    reboots = SpanIndex(boots, _unwatched_span)
    return replace(
        known,
        by_capability=_fold_each(failures, known, reboots),
        observed=_fold_each(observed, known, reboots),
        losses=_fold_each(tracked, known, reboots),
    )


def fold_with_states(history: History) -> Outages:
    """Return the outages with those that the tracked states show. Their observers also work on a stored report."""
    observations = (*history.outages.observations, *observe_states(history), *observe_nodes(history))
    below = fold_outages(observations, history.boots)
    of_disks = tuple(observe_guest_disks(history, below))
    return fold_outages((*observations, *of_disks), history.boots) if of_disks else below


def outages_of(history: History) -> Outages:
    """Return the outages of a history. One from a stored report has no observations, but its states still show some."""
    return history.outages if history.outages.observations else fold_with_states(history)


def with_findings(history: History, findings: Iterable[Finding]) -> History:
    """Return the history with the failures that only the rules recognize."""
    reported = (seen for finding in findings for seen in finding.observations)
    return replace(history, outages=fold_outages((*history.outages.observations, *reported), history.boots))


def _undisputed_successes(ordered: Sequence[Observation]) -> Iterator[Observation]:
    """Yield the successes, except for output that other output contradicts which is newer or about as new."""
    last_faults_us = {seen.capability: seen.at.us for seen in ordered if seen.effect and seen.source is SeenIn.OUTPUT}
    for seen in ordered:
        if seen.effect:
            continue
        fault_us = last_faults_us.get(seen.capability) if seen.source is SeenIn.OUTPUT else None
        is_membership = seen.capability.aspect in (Aspect.QUORUM, Aspect.MEMBER)
        margin_us = _SAME_MEMBERSHIP_US if is_membership else _SAME_COLLECTION_US
        if fault_us is None or seen.at.us - fault_us >= margin_us:
            yield seen


def _fold_each(
    failures: Iterable[Observation], known: Outages, reboots: SpanIndex[Boot]
) -> Mapping[Capability, Sequence[Outage]]:
    by_capability = group_by_key((failure.capability, failure) for failure in failures)
    return {capability: list(_fold(own, known, reboots)) for capability, own in by_capability.items()}


def _fold(failures: Sequence[Observation], known: Outages, reboots: SpanIndex[Boot]) -> Iterator[Outage]:
    """Yield the outages of one capability. A failure begins a new one only if all earlier failures were over."""
    current = [failures[0]]
    latest = failures[0]
    for failure in failures[1:]:
        proof = known.worked_after(latest, ANY_SIGN)
        has_recovered = proof is not None and _has_held(proof, failure)
        if has_recovered or _has_fallen_silent(latest, failure, reboots):
            yield _outage_of(current, proof if has_recovered else None, known)
            current = []
            latest = failure
        # A line and the finding about it are one failure.
        if not current or current[-1].at != failure.at or failure.source is SeenIn.STATE:
            current.append(failure)
        latest = replace(
            latest,
            until_us=max(latest.last_us, failure.last_us),
            is_open=latest.is_open or failure.is_open,
            node=failure.node or latest.node,
        )
    yield _outage_of(current, known.worked_after(latest, ANY_SIGN), known)


def _has_held(proof: Observation, failure: Observation) -> bool:
    """Return whether a success was a recovery, given the next failure. A start or a boot is one only if it lasts."""
    capability = failure.capability
    worked_us = (failure.noticed or failure.at).us - proof.at.us
    if capability.aspect not in _CAN_RELAPSE:
        return worked_us > 0
    has_responded = proof.source in (SeenIn.STATE, SeenIn.LOG) and not proof.is_inferred
    if capability.is_polled and has_responded and failure.source is SeenIn.STATE:
        # A poll that began before the recovery can still log its error.
        return worked_us > (POLL_S * SECOND if failure.at.meaning.is_latest else 0)
    return worked_us > RELAPSE_US


def _has_fallen_silent(latest: Observation, failure: Observation, reboots: SpanIndex[Boot]) -> bool:
    """Return whether something whose successes are not logged has logged no failure for long, while its node was up."""
    capability = latest.capability
    longest_us = _longest_silence_us(capability, lasted_us=latest.last_us - latest.at.us)
    first_us, last_us = latest.last_us, failure.at.us
    if latest.is_open or last_us - first_us <= longest_us:
        return False
    node = latest.node or failure.node or capability.node
    own = (boot for boot in reboots.touching(first_us, last_us) if boot.node == node)
    # What began to fail only as its node went down may well have worked after the boot.
    interrupting = (boot for boot in own if boot.end and boot.end.us - latest.at.us > MINUTE)
    spans = filter(None, map(_unwatched_span, interrupting))
    unwatched_us = sum(min(until_us, last_us) - max(since_us, first_us) for since_us, until_us in spans)
    return last_us - first_us - unwatched_us > longest_us


def _longest_silence_us(capability: Capability, lasted_us: int) -> int:
    if capability.is_polled:
        return _LONGEST_SILENCE_OF_QDEVICE_US if capability.aspect is Aspect.QDEVICE else QUIET_US
    if capability.aspect is Aspect.JOB:
        return min(_FIRST_SILENCE_OF_JOB_US + 2 * lasted_us, _LONGEST_SILENCE_OF_JOB_US)
    return FOREVER_US if capability.aspect in _STAY_BROKEN else RELAPSE_WINDOW_US


def _unwatched_span(boot: Boot) -> Span | None:
    if boot.end is None or boot.next_start is None or boot.next_start < boot.end:
        return None
    return boot.end.us - _UNWATCHED_US, boot.next_start.us + _UNWATCHED_US


def _outage_of(failures: Sequence[Observation], worked_again: Observation | None, known: Outages) -> Outage:
    first = failures[0]
    if worked_again and worked_again.at.meaning.is_latest and first.capability.aspect in _OF_GUESTS:
        worked_again = _earlier_sign_of_work(failures[-1], worked_again, known) or worked_again
    return Outage(first.capability, known.last_success(first.capability, first.at.us), tuple(failures), worked_again)


def _earlier_sign_of_work(last: Observation, bound: Observation, known: Outages) -> Observation | None:
    """Return a logged success before the time by which a tracker only knows that its state was over."""
    sign = known.first_success(last.capability, last.at.us, (SeenIn.LOG,))
    return sign if sign and sign.at.us < bound.at.us else None
