"""Keeps the commands for a guest on the node that has its configuration, which a repair may move."""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import AdvisedStep

NEEDS_OWNER = LazyPattern(r"(?:(?:qm|pct) (?:guest )?[a-z_-]+|pvesr schedule-now) (?P<vmid>\d+)\b")
"""Commands that work only on the node that has the configuration of the guest."""

_MOVES_GUEST = LazyPattern(r"mv /etc/pve/nodes/\S+/(?P<vmid>\d+)\.conf /etc/pve/nodes/(?P<node>[^/\s]+)/")


def follow_moved_guests(steps: Iterable[AdvisedStep]) -> Iterator[AdvisedStep]:
    """Yield the steps in order. After a repair has moved a guest, the actions of the rules run on its new node."""
    owners: dict[str, str] = {}
    for step in steps:
        if step.repair and (move := _MOVES_GUEST.match(step.remedy.command)):
            owners[move["vmid"]] = move["node"]
        guest = NEEDS_OWNER.match(step.remedy.command)
        if not step.repair and guest and guest["vmid"] in owners:
            yield replace(step, remedy=replace(step.remedy, node=owners[guest["vmid"]]))
        else:
            yield step
