"""Warns against repeating a backup in a way that can freeze a container or cost quorum, whichever rule asks for it."""

from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.unstable_quorum import stability_facts
from pveforensics.model import Finding, Remedy
from pveforensics.outages.symptoms.backup_freezes import allows_fuse

_BACKUP_ACTS = frozenset({"retry backup", "vzdump"})
_CAUTION = (
    "Use stop mode for a container with FUSE mounts, because the other modes can leave it frozen. "
    "If HA manages the container, shut it down for the backup instead"
)
_LIMIT = "Back up one node at a time with a `bwlimit`, because a saturated corosync link can cost quorum again"


class BackupHazards:
    """Whether the cluster network is unstable, and the containers that a backup can freeze."""

    def __init__(self, context: StateContext) -> None:
        self._may_lose_quorum = stability_facts(context)["may_lose_quorum"]
        self._with_fuse = {
            guest.sid: guest.node for guest in context.configuration.guests.values() if allows_fuse(guest)
        }

    def guard(self, remedy: Remedy, findings: Iterable[Finding]) -> Remedy:
        """Return a backup with a bandwidth limit, and with a caution in place of its command if it may freeze a guest."""
        if _BACKUP_ACTS.isdisjoint(remedy.acts):
            return remedy
        # The text carries both, because steps with equal texts are merged later.
        if self._may_lose_quorum:
            remedy = replace(remedy, text=f"{remedy.text}. {_LIMIT}")
        if any(map(self._may_freeze, findings)):
            remedy = replace(remedy, text=f"{remedy.text}. {_CAUTION}", command="", node="")
        return remedy

    def _may_freeze(self, finding: Finding) -> bool:
        if finding.guests:
            return any(guest in self._with_fuse for guest in finding.guests)
        return any(node in finding.nodes for node in self._with_fuse.values())
