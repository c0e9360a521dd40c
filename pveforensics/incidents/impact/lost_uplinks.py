"""Finds the NICs whose failure cut guests off from the network, which no redundancy of corosync would have changed."""

from collections.abc import Iterable
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.downtime import is_loss_inferred, network_loss_before
from pveforensics.model import Evidence, GuestImpact, join_names
from pveforensics.model.wording import sort_names
from pveforensics.timebase import Instant


class LostUplink(NamedTuple):
    """A NIC that lost its link. Without the network configuration, it is only inferred to be the only uplink."""

    node: str
    nic: str
    bridges: tuple[str, ...]
    is_inferred: bool
    evidence: tuple[Evidence, ...]

    @property
    def description(self) -> str:
        """What the NIC is, such as `the only uplink of vmbr0`. Older reports do not name the bridges."""
        uplink = "known uplink" if self.is_inferred else "uplink"
        return f"the only {uplink} of {join_names(self.bridges) if self.bridges else 'the guest bridge'}"


def find_lost_uplinks(index: CaseIndex, outages: Iterable[GuestImpact], since: Instant | None) -> list[LostUplink]:
    """Return the uplinks that these guests lost between the start of their incident and their downtime."""
    losses = []
    for outage in outages:
        loss = network_loss_before(index, outage)
        if loss and loss.start and since and loss.start.us >= since.us and "nic" in loss.fields:
            losses.append(((outage.node_before, loss.fields["nic"]), loss))
    uplinks = []
    for (node, nic), of_nic in group_by_key(losses).items():
        bridges = sort_names({bridge for loss in of_nic for bridge in loss.fields.get("bridges", "").split()})
        is_inferred = all(map(is_loss_inferred, of_nic))
        uplinks.append(LostUplink(node, nic, tuple(bridges), is_inferred, of_nic[0].evidence[:1]))
    return uplinks
