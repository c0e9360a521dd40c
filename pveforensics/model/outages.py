"""What was seen to work or fail, and the outages that follow from it."""

import re
from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from enum import StrEnum
from typing import Protocol, Self

from msgspec import Struct

from pveforensics.model.dependencies import Defect, Resource, ResourceKind
from pveforensics.model.evidence import Evidence
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

RELAPSE_US = 90 * SECOND
"""A resource that fails again within this time had not recovered. A watchdog can still fire until then."""

_RESTART_US = 3 * MINUTE
"""systemd allows a unit 90 seconds to stop, and as many to start."""

_GUEST = re.compile(r"\b(?:vm|ct):\d+")


class Aspect(StrEnum):
    """The ways in which a resource can work. One does not prove another: a running guest may have no backup."""

    RUNNING = "running"
    UNPAUSED = "unpaused"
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
    POOL = "pool"
    SYSTEM_DISK = "system-disk"
    SERVICE = "service"
    WORK = "work"
    """A daemon does its work, which an active unit alone does not show."""
    WEB = "web"
    LOGIN = "login"
    PMXCFS = "pmxcfs"
    QUORUM = "quorum"
    MEMBER = "member"
    ONLINE = "online"
    PRESENT = "present"
    """A node has booted or rejoined, with or without quorum."""
    OTHER = "other"
    """Whatever one rule reports, if only that rule can show its end."""


_KINDS_OF_NAMED = {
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
    def parse(cls, text: str) -> Self:
        """Return the capability that is written in this way."""
        head, *node = text.rsplit("@", 1)
        aspect, _, name = head.partition(":")
        return cls(Aspect(aspect), name, *node)

    def __str__(self) -> str:
        head = f"{self.aspect}:{self.name}" if self.name else self.aspect.value
        return f"{head}@{self.node}" if self.node else head

    @property
    def resource(self) -> Resource:
        """The guest, storage, service or job that has this function, or else its node."""
        if self.aspect in _KINDS_OF_NAMED:
            return Resource(_KINDS_OF_NAMED[self.aspect], self.name, self.node)
        if self.aspect in _UNITS:
            return Resource(ResourceKind.SERVICE, _UNITS[self.aspect], self.node)
        if self.aspect is Aspect.LOGIN:
            return Resource(ResourceKind.FUNCTION, "login", self.node)
        if guest := _GUEST.search(self.name):
            return Resource(ResourceKind.GUEST, guest[0])
        return Resource(ResourceKind.NODE, self.node)


class Effect(StrEnum):
    """How a resource failed."""

    DOWN = "down"
    PAUSED = "paused"
    UNREACHABLE = "unreachable"
    CANNOT_START = "cannot_start"
    FAILING = "failing"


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


class Outage(Struct, frozen=True):
    """The failures of one capability in order of time, between the two signs of its working that bound them."""

    capability: Capability
    last_worked: Observation | None
    failures: tuple[Observation, ...]
    worked_again: Observation | None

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
        if proof and restart and restart.at.us <= min(proof.at.us, failure.last_us + _RESTART_US):
            return restart
        return proof

    def latest(self, capability: Capability, at_us: int) -> Outage | None:
        """Return the last outage of a capability that had begun at a time. It may have been over by then."""
        outages = self.by_capability.get(capability, ())
        begun = bisect_right(outages, at_us, key=lambda outage: outage.start_us)
        return outages[begun - 1] if begun else None

    def of_findings(self, findings: Iterable[_Observing]) -> list[Outage]:
        """Return the outages that these findings report, each once and in order of time."""
        failures = (seen for finding in findings for seen in finding.observations if seen.effect)
        outages = filter(None, (self.latest(failure.capability, failure.at.us) for failure in failures))
        distinct = {(outage.capability, outage.start_us): outage for outage in outages}
        return sorted(distinct.values(), key=lambda outage: outage.start_us)
