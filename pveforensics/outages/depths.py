"""Decides which outages stopped something, and how much depends on each."""

from pveforensics.model.outages import SPORADIC, Aspect, Capability, Depth, Outage
from pveforensics.timebase import MINUTE, SECOND

_OF_ASPECTS = {
    Aspect.PRESENT: Depth.NODE,
    Aspect.QUORUM: Depth.QUORUM,
    Aspect.PMXCFS: Depth.PMXCFS,
    Aspect.STORAGE: Depth.STORAGE,
    Aspect.SPACE: Depth.STORAGE,
    Aspect.IO: Depth.STORAGE,
    Aspect.WRITABLE: Depth.STORAGE,
    Aspect.PROCESSES: Depth.GUEST,
    Aspect.DISK_SPACE: Depth.GUEST,
    Aspect.BIND_MOUNTS: Depth.GUEST,
    Aspect.GUEST_SERVICE: Depth.GUEST,
    Aspect.UNLOCKED: Depth.LOCK,
    Aspect.RUNNING: Depth.GUEST,
    Aspect.UNPAUSED: Depth.GUEST,
    Aspect.REACHABLE: Depth.GUEST,
    Aspect.SERVICE: Depth.SERVICE,
    Aspect.WORK: Depth.SERVICE,
    Aspect.WEB: Depth.SERVICE,
    Aspect.QDEVICE: Depth.SERVICE,
    Aspect.BACKUP: Depth.JOB,
    Aspect.BACKUPS: Depth.JOB,
    Aspect.JOB: Depth.JOB,
}

_ALWAYS_COUNT = (Aspect.PRESENT, Aspect.RUNNING, Aspect.SPACE, Aspect.BACKUP, Aspect.BACKUPS, Aspect.JOB)
"""One failure of these has done its harm. The others bridge a short interruption."""
_SHORTEST_US = MINUTE
_SHORTEST_ISOLATION_US = 30 * SECOND
"""A node that is without its network or without quorum for this long has not merely waited for a new membership."""


def depth_of(capability: Capability) -> Depth | None:
    """Return the depth of a capability, or None for one that only helps to tell when another failure ended."""
    match capability.aspect:
        case Aspect.REACHABLE if not capability.name:
            return Depth.UPLINK
        case Aspect.STORAGE if not capability.node:
            return None  # Each node has an outage of its own.
        case Aspect.WRITABLE if not capability.node:
            return Depth.GUEST
        case Aspect.SERVICE if capability.name == "pve-cluster":
            return Depth.PMXCFS
    return _OF_ASPECTS.get(capability.aspect)


def has_stopped_something(outage: Outage) -> bool:
    """Return whether an outage is more than a passing message: it lasts, is known to have lasted, or did harm at once."""
    if all(failure.condition == SPORADIC for failure in outage.failures):
        return False
    if outage.capability.aspect in _ALWAYS_COUNT or outage.is_open:
        return True
    if any(failure.has_done_harm for failure in outage.failures):
        return True
    proof = outage.worked_again
    known_until_us = proof.at.us if proof and proof.dates_recovery else outage.last_sign_us
    is_isolation = depth_of(outage.capability) in (Depth.UPLINK, Depth.QUORUM)
    return known_until_us - outage.start_us >= (_SHORTEST_ISOLATION_US if is_isolation else _SHORTEST_US)
