"""The guests, units, storages and jobs that a failure is about."""

from collections.abc import Iterable
from typing import NamedTuple

from pveforensics.findings.errors.error_messages import ErrorMessage
from pveforensics.model import Finding
from pveforensics.model.dependencies import ResourceKind

_MOST_OBJECTS = 3
_QUOTED_CHARACTERS = 60


class FailedObject(NamedTuple):
    """A guest, unit, storage or job."""

    kind: ResourceKind
    name: str


def find_objects(failure: Finding) -> list[FailedObject]:
    """Return what failed. The guests of a failed node, unit or storage only suffer from that."""
    kind = failure.subject_kind
    if kind in (ResourceKind.SERVICE, ResourceKind.STORAGE, ResourceKind.JOB):
        return [FailedObject(ResourceKind(kind), failure.subject_name)]
    is_of_guests = kind == ResourceKind.GUEST or failure.class_ in ("task_failure", "stuck_lock")
    return [FailedObject(ResourceKind.GUEST, guest) for guest in failure.guests[:_MOST_OBJECTS] if is_of_guests]


def is_stated_by(message: ErrorMessage, findings: Iterable[Finding]) -> bool:
    """Return whether a message is the one that a finding quotes or rests on."""
    for finding in findings:
        quote = finding.headline.detail.strip("…")[:_QUOTED_CHARACTERS]
        if (quote and quote in message.text) or any(message.text in line.text for line in finding.proof):
            return True
    return False
