"""Groups the outages that overlap and depend on each other. One event gives one group, whatever its cause."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.model import History
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Aspect, Capability, Depth, Effect, Observation, Outage, Outages
from pveforensics.outages.depths import depth_of, has_stopped_something
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

_LEAD_US = 30 * SECOND
"""Each observer has a timeout of its own, so an effect can be seen this long before its cause."""
_SAME_END_US = MINUTE
_SAME_RETRY_US = 5 * MINUTE
"""Each replication job shows its recovery only with its next attempt."""
_CEPH_NOTICES_US = 3 * MINUTE


class OutageGroup(Struct, frozen=True, eq=False):
    """Outages that are one event. `main` is the deepest that stopped something, or None if all were passing."""

    main: Outage | None
    outages: tuple[Outage, ...]


def group_outages(outages: Outages, history: History) -> list[OutageGroup]:
    """Return the groups of all observed outages. Each outage is in exactly one."""
    ranked = (own for capability, own in outages.observed.items() if depth_of(capability) is not None)
    every = sorted((outage for own in ranked for outage in own), key=lambda outage: outage.start_us)
    members = {outage: [outage] for outage in every}
    coinciding = (*_simultaneous_pairs(every), *_isolated_pairs(every), *_cut_off_pairs(every), *_ceph_pairs(every))
    for one, other in (*_dependent_pairs(every, history), *coinciding):
        smaller, larger = sorted((members[one], members[other]), key=len)
        if smaller is not larger:
            larger += smaller
            members.update(dict.fromkeys(smaller, larger))
    groups = group_by_key((id(members[outage]), outage) for outage in every)
    return [OutageGroup(find_main_outage(group), tuple(group)) for group in groups.values()]


def find_main_outage(outages: Sequence[Outage]) -> Outage | None:
    """Return the deepest outage that stopped something. Of equally deep ones, it is the first."""
    counted = filter(has_stopped_something, outages)
    return min(counted, key=lambda outage: (depth_of(outage.capability), outage.start_us), default=None)


def _dependent_pairs(outages: Sequence[Outage], history: History) -> Iterator[tuple[Outage, Outage]]:
    """Yield each outage with those of the things that it needed when it failed."""
    by_site = group_by_key((site, outage) for outage in outages for site in _sites_of(outage))
    in_effect: Mapping[str, SpanIndex[Outage]] = {
        site: SpanIndex(own, lambda outage: (outage.start_us - _LEAD_US, outage.until_us))
        for site, own in by_site.items()
    }
    for effect in outages:
        for failure in effect.failures:
            sites = {failure.node or effect.capability.node, *_sites_of(effect)} & in_effect.keys()
            causes = (cause for site in sorted(sites) for cause in in_effect[site].around(failure.at))
            needed = [cause for cause in causes if _needs(failure, cause, history)]
            yield from ((cause, effect) for cause in _without_bystanders(failure, needed))


def _without_bystanders(failure: Observation, needed: list[Outage]) -> list[Outage]:
    """Return the needed outages except those without which the failure would have happened just the same."""
    if _is_service_without_pmxcfs(failure, needed):
        needed = [cause for cause in needed if depth_of(cause.capability) is not Depth.STORAGE]
    if any(depth_of(cause.capability) is Depth.NODE for cause in needed):
        # A guest goes down with its node whether or not it is locked.
        needed = [cause for cause in needed if cause.capability.aspect is not Aspect.UNLOCKED]
    return needed


def _is_service_without_pmxcfs(failure: Observation, needed: Sequence[Outage]) -> bool:
    """Return whether a service failed while pmxcfs was down. It cannot read storage.cfg then, so it waits for no storage."""
    if failure.capability.aspect not in (Aspect.WORK, Aspect.WEB):
        return False
    return any(depth_of(cause.capability) is Depth.PMXCFS and cause.start_us <= failure.at.us for cause in needed)


def _sites_of(outage: Outage) -> list[str]:
    """Return where others can meet an outage: on its node, at its guest, or at its storage on any node."""
    resource = outage.resource
    if resource.kind is ResourceKind.GUEST:
        return [resource.name]
    sites = [outage.capability.node] if outage.capability.node else []
    return [*sites, f"storage:{resource.name}"] if resource.kind is ResourceKind.STORAGE else sites


def _needs(failure: Observation, cause: Outage, history: History) -> bool:
    """Return whether what failed needed the resource of an outage that was in effect where it failed."""
    effect = failure.capability
    if cause.resource.kind is effect.resource.kind and cause.resource.name == effect.resource.name:
        # A guest can be backed up while it is down, and its backups can fail while it runs.
        aspects = {effect.aspect, cause.capability.aspect}
        return Aspect.BACKUP not in aspects or Aspect.UNLOCKED in aspects
    match depth_of(cause.capability):
        case Depth.NODE:
            return effect.aspect in (Aspect.RUNNING, Aspect.QUORUM)
        case Depth.UPLINK:
            return effect.aspect in (Aspect.REACHABLE, Aspect.QUORUM, Aspect.QDEVICE, Aspect.STORAGE, Aspect.WEB)
        case Depth.QUORUM:
            return failure.effect is Effect.CANNOT_START or effect.aspect in (Aspect.PRESENT, Aspect.PMXCFS)
        case Depth.PMXCFS:
            is_unmounted = effect.aspect is Aspect.STORAGE and failure.is_inferred
            needs_lock = failure.effect is Effect.CANNOT_START or effect.aspect is Aspect.BACKUP
            return needs_lock or depth_of(effect) is Depth.SERVICE or is_unmounted
        case Depth.STORAGE:
            return _uses_storage(failure, cause.capability, history)
    return cause.capability.aspect is Aspect.QDEVICE and effect.aspect is Aspect.QUORUM


def _uses_storage(failure: Observation, storage: Capability, history: History) -> bool:
    effect = failure.capability
    if effect.aspect is Aspect.BACKUP:
        return effect.name == f"{effect.resource.name}:{storage.name}"
    if effect.aspect in (Aspect.RUNNING, Aspect.UNPAUSED, Aspect.WRITABLE):
        return storage.name in (history.storages_at(effect.name, failure.at) or ())
    if depth_of(effect) is Depth.PMXCFS:
        # Its database is in /var/lib, like this storage.
        return storage.name == "local" and storage.aspect in (Aspect.SPACE, Aspect.IO)
    # pvestatd and the workers of the API wait for a storage that does not answer. A full one answers at once.
    return effect.aspect in (Aspect.WORK, Aspect.WEB) and storage.aspect in (Aspect.STORAGE, Aspect.IO)


def _simultaneous_pairs(outages: Sequence[Outage]) -> Iterator[tuple[Outage, Outage]]:
    """Yield the outages of one capability that began and ended together, such as those of the nodes on one switch."""
    shared = ((key, outage) for outage in outages if (key := _shared_kind(outage)))
    for alike in group_by_key(shared).values():
        for earlier, later in pairwise(alike):
            have_ended = FOREVER_US not in (earlier.until_us, later.until_us)
            margin_us = _SAME_RETRY_US if later.capability.aspect is Aspect.JOB else _SAME_END_US
            is_same_end = have_ended and abs(later.until_us - earlier.until_us) <= margin_us
            if is_same_end and later.start_us - earlier.start_us <= _LEAD_US:
                yield earlier, later


def _shared_kind(outage: Outage) -> tuple[Aspect, str] | None:
    """Return a key for the outages that one fault can cause at once. Backups and starts coincide by their schedules."""
    aspect = outage.capability.aspect
    if aspect is Aspect.UNPAUSED or (aspect is Aspect.RUNNING and outage.effect is Effect.DOWN):
        return aspect, outage.node
    is_scheduled = outage.resource.kind is ResourceKind.GUEST or aspect is Aspect.BACKUPS
    return None if is_scheduled else (aspect, "")


def _isolated_pairs(outages: Sequence[Outage]) -> Iterator[tuple[Outage, Outage]]:
    """Yield each loss of quorum with the storages that its node lost for just as long. One network carried both."""
    losses = (outage for outage in outages if outage.capability.aspect is Aspect.QUORUM)
    by_start = SpanIndex(losses, lambda loss: (loss.start_us, loss.start_us))
    for storage in (outage for outage in outages if outage.capability.aspect is Aspect.STORAGE):
        for loss in by_start.around(storage.failures[0].at, _LEAD_US):
            is_same_end = loss.is_open if storage.is_open else abs(loss.until_us - storage.last_sign_us) <= _SAME_END_US
            if loss.node == storage.node and is_same_end:
                yield loss, storage


def _cut_off_pairs(outages: Sequence[Outage]) -> Iterator[tuple[Outage, Outage]]:
    """Yield the guests that one line shows to have lost their network, such as those on one bridge."""
    cut_off = (outage for outage in outages if outage.capability.aspect is Aspect.REACHABLE)
    by_line = group_by_key((line, outage) for outage in cut_off for line in outage.failures[0].evidence[:1])
    for alike in by_line.values():
        yield from pairwise(alike)


def _ceph_pairs(outages: Sequence[Outage]) -> Iterator[tuple[Outage, Outage]]:
    """Yield each blocked Ceph storage with the nodes that had just been lost. It needs their OSDs and monitors."""
    absences = (outage for outage in outages if outage.capability.aspect is Aspect.PRESENT)
    recent = SpanIndex(absences, lambda lost: (lost.start_us, min(lost.until_us, lost.start_us + _CEPH_NOTICES_US)))
    for storage in outages:
        if storage.capability.aspect is Aspect.IO and storage.failures[0].condition == "blocked":
            yield from ((lost, storage) for lost in recent.around(storage.failures[0].at))
