"""Decides what each unmet requirement of a guest means: the cause of its symptom, the next obstacle, or a risk."""

from collections.abc import Iterator, Sequence
from enum import StrEnum

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.findings.requirements.corrections import Correction
from pveforensics.findings.requirements.task_errors import TaskError
from pveforensics.model import Evidence
from pveforensics.model.dependencies import (
    WRITE_DEFECTS,
    Defect,
    DefectKind,
    Dependencies,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    UnmetRequirement,
)
from pveforensics.outages.symptoms.stopped_guests import GuestSymptom, SymptomKind
from pveforensics.rulepack.reasons import is_vague
from pveforensics.setup.parts import Guest

_NO_SUCH_FILE = "2"
"""The pre-start hook of a container exits with errno."""


class ObstacleRole(StrEnum):
    """What an unmet requirement means for its user."""

    CAUSE = "cause"
    NEXT = "next"
    """The user is down for another reason, and this will stop its next start."""
    RISK = "risk"
    DORMANT = "dormant"
    """The user is a template, or is stopped and not meant to run."""
    REFUTED = "refuted"
    """The collected state lacks it, but a VM that needs it has run since the node booted."""


class Obstacle(Struct, frozen=True):
    """An unmet requirement with its meaning. `basis` is as in `RequirementRow`."""

    unmet: UnmetRequirement
    role: ObstacleRole
    basis: str = "shown"
    correction: Correction | None = None
    """How the guest's option can be changed, if the diagnosis already implies that."""


def own_obstacle(
    guest: Guest,
    key: str,
    part: tuple[ResourceKind, str],
    defect: Defect,
    *,
    line: Evidence | None = None,
    basis: str = "shown",
    correction: Correction = Correction(),
) -> Obstacle:
    """Return the cause of a failed start that is due to a `part` of the guest itself, given as its kind and name."""
    user = Resource(ResourceKind.GUEST, guest.sid, guest.node)
    resource = Resource(*part, guest.node)
    need = Requirement(user, (resource,), RequirementPurpose.START, line or guest.lines.get(key), key)
    return Obstacle(UnmetRequirement((need,), resource, defect), ObstacleRole.CAUSE, basis, correction)


def blocks_start(unmet: UnmetRequirement) -> bool:
    """Return whether a start is certain to fail. A guest can start without a network and on a full storage."""
    return unmet.purpose is not RequirementPurpose.REACH and unmet.defect.kind not in WRITE_DEFECTS


def own_unmet(dependencies: Dependencies, guest: Resource) -> list[UnmetRequirement]:
    """Return what a guest lacks, apart from the connection of its bridges, which the network trackers report."""
    all_unmet = (*dependencies.unmet(guest), *_empty_bind_mounts(dependencies, guest))
    return [
        unmet for unmet in all_unmet if not (unmet.purpose is RequirementPurpose.REACH and unmet.key.startswith("net"))
    ]


def _empty_bind_mounts(dependencies: Dependencies, guest: Resource) -> Iterator[UnmetRequirement]:
    """Yield the bind mounts whose directory exists while its file system is not mounted. The container still starts."""
    for bind in dependencies.state_of(guest).requirements:
        source = dependencies.state_of(bind.any_of[0])
        if bind.any_of[0].kind is not ResourceKind.PATH or not source.is_seen:
            continue
        for need in source.requirements:
            defect = dependencies.state_of(need.any_of[0]).defect
            if defect is not None and defect.kind is DefectKind.INACTIVE:
                yield UnmetRequirement((replace(bind, purpose=RequirementPurpose.REACH), need), need.any_of[0], defect)


def is_error_outdated(dependencies: Dependencies, sid: str, error: TaskError) -> bool:
    """Return whether what a start lacked exists by now, or has been removed from the configuration."""
    if not error.is_one_of("errors_about_references"):
        return False
    guest = dependencies.guest(sid)
    named = filter(error.names, dependencies.needs_of(guest))
    return dependencies.state_of(guest).is_complete and all(dependencies.state_of(need).is_seen for need in named)


def explain_symptom(
    dependencies: Dependencies, symptom: GuestSymptom, own_fault: Obstacle | None
) -> Iterator[Obstacle]:
    """Yield the cause of a symptom if a requirement explains it, and then the guest's other unmet requirements.

    `own_fault` is what the settings or disks of the guest itself offer as the cause.
    """
    guest = dependencies.guest(symptom.guest)
    all_unmet = own_unmet(dependencies, guest)
    cause = _find_cause(dependencies, guest, symptom, all_unmet)
    if cause is None or cause.basis == "suspected":
        cause = own_fault or cause
    if cause is not None:
        yield cause
    needs_start = symptom.kind is not SymptomKind.PAUSED
    for unmet in all_unmet:
        if cause is not None and unmet.resource == cause.unmet.resource:
            if unmet != cause.unmet:
                yield Obstacle(unmet, ObstacleRole.CAUSE)
        else:
            yield Obstacle(unmet, ObstacleRole.NEXT if needs_start and blocks_start(unmet) else ObstacleRole.RISK)


def _find_cause(
    dependencies: Dependencies, guest: Resource, symptom: GuestSymptom, all_unmet: Sequence[UnmetRequirement]
) -> Obstacle | None:
    if symptom.kind is SymptomKind.START_FAILED and symptom.node == guest.node:
        return _cause_of_error(dependencies, guest, TaskError.of_task(symptom.failed_starts[-1]), all_unmet)
    if symptom.kind is SymptomKind.STOPPED:
        fitting = list(filter(blocks_start, all_unmet))
    elif symptom.status == "io-error":
        fitting = [unmet for unmet in all_unmet if unmet.purpose is RequirementPurpose.RUN]
    else:
        return None
    return Obstacle(fitting[0], ObstacleRole.CAUSE) if fitting else None


def _cause_of_error(
    dependencies: Dependencies, guest: Resource, error: TaskError, all_unmet: Sequence[UnmetRequirement]
) -> Obstacle | None:
    """Return the requirement behind a failed start. A specific error about something else is its own cause."""
    for unmet in all_unmet:
        if unmet.purpose is not RequirementPurpose.REACH and error.is_about(unmet):
            return Obstacle(unmet, ObstacleRole.CAUSE)
    unverified = dependencies.unverified(guest)
    for requirement in unverified:
        if error.states_absence_of(requirement.any_of[0]):
            return Obstacle(as_missing(requirement, error), ObstacleRole.CAUSE, "stated")
    if not is_vague(error.reason):
        return None
    blocking = list(filter(blocks_start, all_unmet))
    if error.hook_status != _NO_SUCH_FILE:
        return Obstacle(blocking[0], ObstacleRole.CAUSE) if blocking else None
    return _missing_mount_source(blocking, unverified, error)


def _missing_mount_source(
    blocking: Sequence[UnmetRequirement], unverified: Sequence[Requirement], error: TaskError
) -> Obstacle | None:
    """Return the path that a container's pre-start hook lacked, or the only one that it can have lacked.

    A missing volume or device fails earlier with an error that names it, and the network is set up later.
    """
    for unmet in blocking:
        if unmet.key.startswith(("mp", "rootfs", "dev")):
            return Obstacle(unmet, ObstacleRole.CAUSE)
    mounts = (need for need in unverified if need.key.startswith("mp"))
    binds = [need for need in mounts if need.any_of[0].kind is not ResourceKind.VOLUME]
    return Obstacle(as_missing(binds[0], error), ObstacleRole.CAUSE, "suspected") if len(binds) == 1 else None


def as_missing(requirement: Requirement, error: TaskError) -> UnmetRequirement:
    """Return a requirement as unmet on the evidence of an error."""
    resource = requirement.any_of[0]
    defect = Defect(DefectKind.MISSING, resource.name, evidence=error.stating_line)
    return UnmetRequirement((requirement,), resource, defect)
