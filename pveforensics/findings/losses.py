"""Relates findings to the losses of nodes, guests and storages, which are settled before findings are merged or linked.

A recovery only separates. Where the history shows none, as for a pasted excerpt, the times of the findings decide.
"""

from bisect import bisect_right
from collections.abc import Iterable

from pveforensics.findings.time_order import start_us
from pveforensics.model import NODE_ENDING_CLASSES, Course, Finding
from pveforensics.model.outages import LEAD_UP_US, RELAPSE_US, Aspect, Capability, Outage, Outages
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_FAILOVER_US = 3 * MINUTE  # HA may still be recovering the guests of a node this long after its return.
_SAME_END_US = 5 * SECOND  # The nodes log one recovery up to this far apart.
_LOSSES_OF_NODES = NODE_ENDING_CLASSES | {"quorum_loss"}


def losses_reported_by(outages: Outages, finding: Finding) -> list[Outage]:
    """Return the losses that a finding certainly belongs to. A cause or a side effect belongs to none by itself."""
    if finding.class_ in _LOSSES_OF_NODES:
        return _at_start(outages, finding, Aspect.ONLINE, finding.nodes)
    if finding.class_ == "storage_failure":
        return _at_start(outages, finding, Aspect.STORAGE, finding.storages) if finding.course is Course.OUTAGE else []
    downtimes = _at_start(outages, finding, Aspect.RUNNING, finding.guests)
    return list(filter(None, (_origin(outages, down, finding) for down in downtimes)))


def losses_around(outages: Outages, finding: Finding) -> list[Outage]:
    """Return the losses in which a finding began: those of its storages, or else its guests, or else its nodes."""
    return (
        _at_start(outages, finding, Aspect.STORAGE, finding.storages)
        or _at_start(outages, finding, Aspect.RUNNING, finding.guests)
        or _at_start(outages, finding, Aspect.ONLINE, finding.nodes)
    )


def end_of_losses_us(outages: Outages, finding: Finding) -> int:
    """Return when everything worked again that was out as a finding began, or FOREVER_US if nothing shows that."""
    return max((loss.end_us for loss in losses_around(outages, finding) if not loss.is_dropout), default=FOREVER_US)


def was_repaired_before(outages: Outages, node: str, ended: Instant | None, later: Instant) -> bool:
    """Return whether something `ended` with the loss of a node that had recovered well before a later time."""
    loss = _loss_at(outages, Aspect.ONLINE, node, ended.us - _SAME_END_US) if ended else None
    return loss is not None and not loss.is_dropout and loss.end_us + RELAPSE_US < later.us


def is_series_of_outages(finding: Finding) -> bool:
    """Return whether a finding is about what several ends of nodes have in common, and so spans their recoveries."""
    return finding.is_node_end and finding.intermittent


def _at_start(outages: Outages, finding: Finding, aspect: Aspect, names: Iterable[str]) -> list[Outage]:
    if finding.start is None:
        return []
    return list(filter(None, (_loss_at(outages, aspect, name, finding.start.us) for name in names)))


def _loss_at(outages: Outages, aspect: Aspect, name: str, at_us: int) -> Outage | None:
    """Return the loss that a resource was in at a time, or else one that was about to begin."""
    capability = Capability(aspect, node=name) if aspect is Aspect.ONLINE else Capability(aspect, name)
    losses = outages.losses.get(capability, ())
    begun = bisect_right(losses, at_us, key=lambda loss: loss.start_us)
    near = losses[max(0, begun - 1) : begun + 1]
    return next((loss for loss in near if loss.start_us - LEAD_UP_US <= at_us <= loss.end_us), None)


def _origin(outages: Outages, down: Outage, finding: Finding) -> Outage | None:
    """Return the loss that took a guest down, unless the finding is about what was left of it much later."""
    of_node = _loss_at(outages, Aspect.ONLINE, down.node, down.start_us)
    if of_node is not None:
        return of_node if down.start_us <= start_us(finding) <= of_node.end_us + _FAILOVER_US else None
    return down if start_us(finding) <= down.start_us + LEAD_UP_US else None
