"""What was seen to work or fail, and the outages that follow from it."""

import re
from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from enum import IntEnum, StrEnum
from functools import cached_property, lru_cache
from typing import Protocol, Self

from msgspec import Struct

from pveforensics.model.dependencies import Defect, Resource, ResourceKind
from pveforensics.model.evidence import Evidence
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

RELAPSE_US = 90 * SECOND
"""A resource that fails again within this time had not recovered. A watchdog can still fire until then."""
NEARBY_US = HOUR
"""A reader can mistake another outage within this time for part of the one that is reported, so it is mentioned."""

RESTART_US = 3 * MINUTE
"""systemd allows a unit 90 seconds to stop, and as many to start."""

LONGEST_RETRY_US = 30 * MINUTE
"""A failed replication, which is the slowest to do so, is retried within this time."""

PREPARATION_US = 10 * MINUTE
"""A guest that is stopped this shortly before its restore was in service until then."""

TOLERATED_STALL_US = 30 * SECOND
"""A disk can stall this long without an error, which is the SCSI command timeout of Linux."""

SPORADIC = "sporadic"
"""The condition of a failure whose errors paused for long, so that it may have worked in between."""

EMERGENCY_MODE = "emergency_mode"
"""The `condition` of a node that is down although it has booted."""

LEAD_UP_US = MINUTE
"""The first message about an outage can precede what its observer sees by this long."""
_LAST_MESSAGE_US = 5 * SECOND

_GUEST = re.compile(r"\b(?:vm|ct):(?:\d+\b|[^\s:]*)")
"""In an anonymized log, a placeholder such as XXX takes the place of the ID."""


class Aspect(StrEnum):
    """The ways in which a resource can work. One does not prove another: a running guest may have no backup."""

    RUNNING = "running"
    UNPAUSED = "unpaused"
    REACHABLE = "reachable"
    """A guest or a node has its connection to the network."""
    DISKS = "disks"
    """A running guest can use its disks on one storage or device, as in `disks:vm:100:storage:nas@pve1`."""
    UNLOCKED = "unlocked"
    OPERABLE = "operable"
    """A task gets the lock file of the guest, and changes its power state or its node."""
    MIGRATION = "migration"
    HA_SERVICE = "ha-service"
    BACKUP = "backup"
    BACKUPS = "backups"
    TASK = "task"
    JOB = "job"
    REPLICATION = "replication"
    STORAGE = "storage"
    SPACE = "space"
    IO = "io"
    """A storage completes reads and writes. A full pool and a read-only directory are still listed as active."""
    WRITABLE = "writable"
    """The file system of a container, or one of a node that holds no storage, accepts writes."""
    PROCESSES = "processes"
    """No process of a container has been killed since its start."""
    DISK_SPACE = "disk-space"
    """The volumes of a container have free space and inodes."""
    BIND_MOUNTS = "bind-mounts"
    """A container sees the file systems that its bind mounts are meant to show."""
    GUEST_SERVICE = "guest-service"
    """A service inside a guest is running, as in `guest-service:ct:200/nginx@pve1`."""
    POOL = "pool"
    SYSTEM_DISK = "system-disk"
    SERVICE = "service"
    WORK = "work"
    """A daemon does its work, which an active unit alone does not show."""
    WEB = "web"
    LOGIN = "login"
    PMXCFS = "pmxcfs"
    QUORUM = "quorum"
    QDEVICE = "qdevice"
    MEMBER = "member"
    ONLINE = "online"
    PRESENT = "present"
    """A node has booted or rejoined, with or without quorum."""
    OTHER = "other"
    """Whatever one rule reports, if only that rule can show its end."""


_KINDS_OF_NAMED = {
    Aspect.IO: ResourceKind.STORAGE,
    Aspect.JOB: ResourceKind.JOB,
    Aspect.POOL: ResourceKind.POOL,
    Aspect.SERVICE: ResourceKind.SERVICE,
    Aspect.SPACE: ResourceKind.STORAGE,
    Aspect.STORAGE: ResourceKind.STORAGE,
    Aspect.WORK: ResourceKind.SERVICE,
}
_UNITS = {Aspect.WEB: "pveproxy", Aspect.PMXCFS: "pve-cluster"}


class Capability(Struct, frozen=True, gc=False):
    """One function of one resource. It is written like `running:vm:100`, `pool:tank@pve1` or `web@pve1`."""

    aspect: Aspect
    name: str = ""
    node: str = ""

    @classmethod
    @lru_cache(maxsize=2**12)  # Each stage asks each finding what it broke.
    def parse(cls, text: str) -> Self:
        """Return the capability that is written in this way."""
        # Both the name of a unit and the placeholder for a node can contain an @.
        has_name = ":" in text.partition("@")[0]
        head, *node = text.rsplit("@", 1) if has_name else text.split("@", 1)
        aspect, _, name = head.partition(":")
        return cls(Aspect(aspect), name, *node)

    def __str__(self) -> str:
        head = f"{self.aspect}:{self.name}" if self.name else self.aspect.value
        return f"{head}@{self.node}" if self.node else head

    @property
    def is_polled(self) -> bool:
        """Whether a daemon tries it every few seconds and logs each failure."""
        return self.aspect in (Aspect.STORAGE, Aspect.QDEVICE) and bool(self.node)

    @property
    def resource(self) -> Resource:
        """The guest, storage, service or job that has this function, or else its node."""
        if self.aspect in _KINDS_OF_NAMED:
            return Resource(_KINDS_OF_NAMED[self.aspect], self.name, self.node)
        if self.aspect in _UNITS:
            return Resource(ResourceKind.SERVICE, _UNITS[self.aspect], self.node)
        if self.aspect is Aspect.WRITABLE and self.node:
            return Resource(ResourceKind.MOUNT, self.name, self.node)
        if self.aspect is Aspect.LOGIN:
            return Resource(ResourceKind.FUNCTION, "login", self.node)
        if guest := _GUEST.search(self.name):
            return Resource(ResourceKind.GUEST, guest[0])
        if self.name and self.aspect in (Aspect.RUNNING, Aspect.UNPAUSED, Aspect.HA_SERVICE):
            # Only a guest has these, even if the type in the ID of its HA service is neither vm nor ct.
            return Resource(ResourceKind.GUEST, self.name)
        return Resource(ResourceKind.NODE, self.node)


class Effect(StrEnum):
    """How a resource failed."""

    DOWN = "down"
    PAUSED = "paused"
    HUNG = "hung"
    UNREACHABLE = "unreachable"
    CANNOT_START = "cannot_start"
    FAILING = "failing"


class Health(StrEnum):
    """What the newest decisive observation of a capability shows."""

    WORKING = "working"
    FAILING = "failing"
    UNKNOWN = "unknown"


class Depth(IntEnum):
    """How much depends on what was out. Of two outages in one incident, the lower value leads."""

    DATA = 0
    """A guest or a cluster ran twice. However brief that was, it can have damaged data."""
    NODE = 1
    UPLINK = 2
    QUORUM = 3
    PMXCFS = 4
    STORAGE = 5
    LOCK = 6
    GUEST = 7
    SERVICE = 8
    JOB = 9


class SeenIn(StrEnum):
    """What an observation rests on."""

    LOG = "log"
    STATE = "state"
    """The start or end of a tracked state."""
    OUTPUT = "output"
    RESTART = "restart"
    """The start of a unit, which may still not work. It only dates a recovery that something later proves."""
    INFERENCE = "inference"
    """Something without a line to cite, such as errors that stopped."""


PROOFS = (SeenIn.STATE, SeenIn.LOG, SeenIn.OUTPUT)
ANY_SIGN = (*PROOFS, SeenIn.INFERENCE)


class Observation(Struct, frozen=True, gc=False):
    """One sign that a capability worked or, if it has an `effect`, that it failed."""

    capability: Capability
    at: Instant
    effect: Effect | None = None
    evidence: tuple[Evidence, ...] = ()
    source: SeenIn = SeenIn.LOG
    age_s: float = 0
    """How much older than `at` a success can be, as that of a cached status is."""
    until_us: int | None = None
    """Until when a failure is known to have lasted."""
    is_open: bool = False
    """Whether a failure lasts to the end of the logs, so that only later output can end it."""
    noticed: Instant | None = None
    """When the peers of a node lost it. A reset is dated by a last line, which can be much earlier."""
    node: str = ""
    actor: str = ""
    defect: Defect | None = None
    guests: tuple[str, ...] = ()
    """The guests that needed what failed."""
    is_inferred: bool = False
    """Whether no line states the failure, which only follows from other ones."""
    is_message: bool = False
    """Whether a finding merely lasts until the capability works again. That does not show that it was out."""
    condition: str = ""
    """What was wrong with a storage or a backup, such as `full` or `missed`."""
    has_unknown_guests: bool = False
    """Whether the bundle does not show which guests needed what failed."""
    has_done_harm: bool = False
    """Whether something else failed for lack of it, so that it counts however short it was."""
    is_removal: bool = False
    """Whether a success is only the removal of the guest, which ends a failure without showing that anything works."""

    @property
    def resource(self) -> Resource:
        """The resource that worked or failed."""
        return self.capability.resource

    @property
    def dates_recovery(self) -> bool:
        """Whether a success is the moment of the recovery. Any other only shows that the failure was over by then."""
        is_start = self.source is SeenIn.LOG and self.capability.aspect in (Aspect.SERVICE, Aspect.RUNNING)
        return is_start or self.source in (SeenIn.RESTART, SeenIn.STATE)

    @property
    def earliest_us(self) -> int:
        """The earliest time that a success can stand for. A tracker has already put the edges of its state in order."""
        error_us = self.at.error_us if self.source in (SeenIn.LOG, SeenIn.OUTPUT) else 0
        return self.at.us - round(self.age_s * SECOND) - error_us

    @property
    def last_us(self) -> int:
        """The time after which a success ends this failure."""
        return self.at.us if self.until_us is None else self.until_us


def _is_only_bound(proof: Observation) -> bool:
    """Return whether a success is output, or a use that came too late to date the recovery."""
    is_late_use = proof.at.meaning is Meaning.OUTPUT and not proof.is_inferred
    return is_late_use or proof.source is SeenIn.OUTPUT


class Outage(Struct, frozen=True, dict=True):
    """The failures of one capability in order of time, between the two signs of its working that bound them."""

    capability: Capability
    last_worked: Observation | None
    failures: tuple[Observation, ...]
    worked_again: Observation | None

    def __hash__(self) -> int:
        # Outages are keys of mappings, and one can have thousands of failures.
        return hash((self.capability, self.start_us))

    @property
    def resource(self) -> Resource:
        """The resource that was out."""
        return self.capability.resource

    @property
    def start_us(self) -> int:
        """The time of the first sign."""
        return self.failures[0].at.us

    @property
    def noticed_us(self) -> int:
        """When the peers of a node lost it, or else the time of the first sign."""
        first = self.failures[0]
        return (first.noticed or first.at).us

    @property
    def end_us(self) -> int:
        """When it ended, or FOREVER_US if that is unknown. Output shows only that it did."""
        proof = self.worked_again
        return FOREVER_US if proof is None or proof.source is SeenIn.OUTPUT else proof.at.us

    @property
    def node(self) -> str:
        """The node on which it began."""
        return self.failures[0].node or self.capability.node

    @property
    def effect(self) -> Effect:
        """How it first showed."""
        return self.failures[0].effect or Effect.FAILING

    @cached_property
    def decisive_failure(self) -> Observation:
        """Its first failure, unless a node that was only missed went down later."""
        ends = (failure for failure in self.failures if failure.effect is Effect.DOWN)
        return next(ends, self.failures[0]) if self.capability.aspect is Aspect.PRESENT else self.failures[0]

    @cached_property
    def last_sign_us(self) -> int:
        """Until when it is known to have lasted."""
        return max(self.start_us, *(failure.last_us for failure in self.failures))

    @cached_property
    def is_open(self) -> bool:
        """Whether it lasts to the end of the logs."""
        return self.worked_again is None and any(failure.is_open for failure in self.failures)

    @cached_property
    def end(self) -> Instant | None:
        """Its end with the meaning of that time, or None while it lasts.

        A success that comes much later says little about the end. The last failure is then the better bound.
        """
        if self.is_open:
            return None
        proof = self.worked_again
        silence_us = proof.at.us - self.last_sign_us if proof else FOREVER_US
        if proof and (proof.dates_recovery or silence_us <= SECOND):
            return proof.at
        if proof is None or (_is_only_bound(proof) and self.capability.is_polled) or silence_us > LONGEST_RETRY_US:
            return Instant(self.last_sign_us, meaning=Meaning.LAST_LINE)
        is_logged_gain = self.capability.aspect is Aspect.QUORUM and proof.source is not SeenIn.OUTPUT
        return proof.at if is_logged_gain else proof.at.meant_as(Meaning.DETECTED)

    @property
    def restored_at(self) -> Instant | None:
        """Its end, if a success dates that. Output and errors that merely stopped are only bounds."""
        is_dated = self.end_us < FOREVER_US and self.end is not None and not self.end.meaning.is_earliest
        return (
            self.end if is_dated and self.worked_again and self.worked_again.at.meaning is not Meaning.OUTPUT else None
        )

    @property
    def time_down(self) -> "Outage | None":
        """The part of a node's absence in which it was down, unless it began with that. It ends with the boot."""
        down = self.decisive_failure
        if down is self.failures[0]:
            return None
        boot = Observation(self.capability, Instant(down.last_us + 1), source=SeenIn.STATE)
        return Outage(self.capability, None, (down,), None if down.until_us is None else boot)

    @property
    def has_fallen_silent(self) -> bool:
        """Whether it is polled and its errors stopped, so that it has not lasted much beyond the last one."""
        is_dated_by_polls = self.capability.is_polled and not self.failures[0].is_inferred
        return is_dated_by_polls and self.end is not None and self.end.meaning.is_earliest

    @property
    def until_us(self) -> int:
        """Until when it can have affected something else. A stopped guest stays down without any further sign."""
        if self.is_open or (self.worked_again is None and self.effect is Effect.DOWN):
            return FOREVER_US
        return self.end.us if self.end else FOREVER_US

    @property
    def evidence(self) -> tuple[Evidence, ...]:
        """The lines of its first and last failure, and that of its end."""
        signs = filter(None, (self.failures[0], self.failures[-1], self.worked_again))
        return tuple(dict.fromkeys(line for sign in signs for line in sign.evidence))

    @property
    def is_dropout(self) -> bool:
        """Whether contact was lost only briefly. Such losses come in series, so their ends are no repair."""
        is_brief = self.end_us - self.start_us < MINUTE
        return is_brief and all(failure.effect is not Effect.DOWN for failure in self.failures)


class _Observing(Protocol):
    @property
    def observations(self) -> tuple[Observation, ...]: ...


class Outages(Struct, frozen=True):
    """The result of `fold_outages`. Each sequence in its mappings is in order of time."""

    observations: tuple[Observation, ...] = ()
    successes: Mapping[tuple[Capability, SeenIn], Sequence[Observation]] = {}
    by_capability: Mapping[Capability, Sequence[Outage]] = {}
    observed: Mapping[Capability, Sequence[Outage]] = {}
    """The outages that were seen to be such, without those that only follow from the message of a finding."""
    losses: Mapping[Capability, Sequence[Outage]] = {}
    """The outages of nodes, guests and storages that the trackers alone show. No rule can extend them."""

    def first_success(
        self, capability: Capability, after_us: int, sources: Iterable[SeenIn] = ANY_SIGN
    ) -> Observation | None:
        """Return the first sign that a capability worked after a time."""
        found: list[Observation] = []
        for source in sources:
            successes = self.successes.get((capability, source), ())
            position = bisect_right(successes, after_us, key=lambda success: success.earliest_us)
            found += successes[position : position + 1]
        return min(found, key=lambda success: success.at.us, default=None)

    def last_success(self, capability: Capability, before_us: int) -> Observation | None:
        """Return the last proof that a capability worked before a time."""
        found = []
        for source in PROOFS:
            successes = self.successes.get((capability, source), ())
            position = bisect_right(successes, before_us - 1, key=lambda success: success.earliest_us)
            if position and successes[position - 1].at.us < before_us:
                found.append(successes[position - 1])
        return max(found, key=lambda success: success.at.us, default=None)

    def worked_after(self, failure: Observation, sources: Iterable[SeenIn] = PROOFS) -> Observation | None:
        """Return what shows that a failure is over. If its errors stopped with a restart, that is when it ended."""
        if failure.is_open:
            return self.first_success(failure.capability, failure.last_us, (SeenIn.OUTPUT,))
        proof = self.first_success(failure.capability, failure.last_us, sources)
        restart = self.first_success(failure.capability, failure.last_us, (SeenIn.RESTART,))
        if proof and restart and restart.at.us <= min(proof.at.us, failure.last_us + RESTART_US):
            return restart
        return proof

    def health(self, capability: Capability, after_us: int) -> Health:
        """Return what the newest decisive observation shows of a capability that had failed at a time."""
        last = self.latest(capability, FOREVER_US)
        if last is not None and last.worked_again is None:
            return Health.FAILING if last.is_open else Health.UNKNOWN
        return Health.WORKING if self.first_success(capability, after_us, PROOFS) else Health.UNKNOWN

    def latest(self, capability: Capability, at_us: int) -> Outage | None:
        """Return the last outage of a capability that had begun at a time. It may have been over by then."""
        outages = self.by_capability.get(capability, ())
        begun = bisect_right(outages, at_us, key=lambda outage: outage.start_us)
        return outages[begun - 1] if begun else None

    def during(self, capability: Capability, at_us: int) -> Outage | None:
        """Return the observed outage that a capability was in at a time, or else one that was about to begin."""
        outages = self.observed.get(capability, ())
        begun = bisect_right(outages, at_us, key=lambda outage: outage.start_us)
        near = outages[max(0, begun - 1) : begun + 1]
        fitting = (each for each in near if each.start_us - LEAD_UP_US <= at_us <= each.until_us + _LAST_MESSAGE_US)
        return next(fitting, None)

    def jobs_of(self, guest: str) -> list[str]:
        """Return the replication jobs of a guest that were seen to fail or to work."""
        seen = (*self.by_capability, *(capability for capability, _ in self.successes))
        jobs = {capability.name for capability in seen if capability.aspect is Aspect.JOB}
        return sorted(job for job in jobs if job.partition("-")[0] == guest.partition(":")[2])

    def unrecovered(self, capability: Capability) -> Outage | None:
        """Return the last observed outage of a capability, unless that was seen to work afterward."""
        return next((last for last in self.observed.get(capability, ())[-1:] if last.worked_again is None), None)

    def of_findings(self, findings: Iterable[_Observing]) -> list[Outage]:
        """Return the outages that these findings report, each once and in order of time."""
        failures = (seen for finding in findings for seen in finding.observations if seen.effect)
        outages = filter(None, (self.latest(failure.capability, failure.at.us) for failure in failures))
        distinct = {(outage.capability, outage.start_us): outage for outage in outages}
        return sorted(distinct.values(), key=lambda outage: outage.start_us)
