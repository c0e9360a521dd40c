"""The guests whose node went down or became unreachable, although no line shows what became of them."""

from collections.abc import Iterator

from msgspec import Struct

from pveforensics.history.guests import GuestRecord, overlaps
from pveforensics.model import NODE_ENDING_CLASSES, Evidence, Finding, ImpactRow, Interval
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.failures import is_failure
from pveforensics.summary.incident_view import IncidentView
from pveforensics.timebase import Instant

_SHOW_LOSS_OF_PEERS = ("network_failure", "quorum_loss")
_SAME_FAILURE_S = 180.0
"""The loss of a node, its reset and its fence all follow each other within this time."""
_SAME_RING_S = 10.0


class NodeOutage(Struct, frozen=True):
    """A time at which a node went down unexpectedly, or at which its peers lost it and no log shows what it did."""

    node: str
    start: Instant
    end: Instant | None
    evidence: tuple[Evidence, ...]
    is_confirmed: bool

    def is_reported_by(self, finding: Finding) -> bool:
        """Return whether a finding is about this outage, or about what it did to the remaining nodes."""
        if finding.start is None or abs(finding.start.seconds_since(self.start)) > _SAME_FAILURE_S:
            return False
        if finding.class_ in NODE_ENDING_CLASSES:
            return is_failure(finding) and self.node in finding.nodes
        return not self.is_confirmed and finding.class_ in _SHOW_LOSS_OF_PEERS and is_failure(finding)

    def has_exposed(self, record: GuestRecord) -> bool:
        """Return whether a guest was on the node, and no downtime of its own covers this outage."""
        if record.is_template or record.node_at(self.start) != self.node:
            return False
        return not any(overlaps(down, self.start, self.start.plus(_SAME_FAILURE_S)) for down in record.downtimes)


def find_node_outages(index: CaseIndex) -> Iterator[NodeOutage]:
    """Yield the unexpected ends of all nodes, and the lasting losses of nodes whose own log does not explain them."""
    for name, node in index.nodes.items():
        for boot in node.boots:
            if boot.manner == "unclean" and boot.end is not None:
                yield NodeOutage(name, boot.end, boot.next_start, boot.evidence[-1:], is_confirmed=True)
        for loss in index.intervals(f"node:{name}", "unreachable"):
            if loss.start is not None and _is_unexplained(index, loss, loss.start):
                yield NodeOutage(name, loss.start, loss.end, loss.evidence[:1], is_confirmed=False)


def _is_unexplained(index: CaseIndex, loss: Interval, start: Instant) -> bool:
    """Return whether a node vanished for longer than a flap, and its own log shows neither its end nor its survival."""
    is_brief = loss.end is not None and loss.end.seconds_since(start) < _SAME_FAILURE_S
    if is_brief or loss.fields.get("manner") != "vanished":
        return False
    node = index.nodes[loss.node]
    ends = (boot.end for boot in node.boots if boot.manner == "unclean" and boot.end is not None)
    if any(abs(end.seconds_since(start)) <= _SAME_FAILURE_S for end in ends):
        return False
    later = start.plus(_SAME_FAILURE_S)
    return not any(first.us <= start.us and min(later, index.end or later) <= last for first, last in node.coverage)


def rows_of_exposed_guests(index: CaseIndex, view: IncidentView) -> dict[str, ImpactRow]:
    """Return a row for each guest of a node that failed in an incident, by guest. The effect on it is unknown."""
    if not any(finding.class_ in (*NODE_ENDING_CLASSES, *_SHOW_LOSS_OF_PEERS) for finding in view.findings):
        return {}
    outages = list(find_node_outages(index))
    rows: dict[str, ImpactRow] = {}
    for outage in outages:
        if not any(map(outage.is_reported_by, view.findings)) or _is_in_majority(index, outage, outages):
            continue
        for guest, record in index.guests.items():
            if guest not in rows and outage.has_exposed(record):
                rows[guest] = ImpactRow(guest, view.incident.id, text=_describe(outage), evidence=outage.evidence)
    return rows


def _is_in_majority(index: CaseIndex, outage: NodeOutage, outages: list[NodeOutage]) -> bool:
    """Return whether most nodes vanished at once, which is how an isolated node sees a healthy cluster."""
    if outage.is_confirmed:
        return False
    together = {other.node for other in outages if abs(other.start.seconds_since(outage.start)) <= _SAME_RING_S}
    return 2 * len(together) > index.size.nodes


def _describe(outage: NodeOutage) -> str:
    if outage.is_confirmed:
        return f"On {outage.node} when the node went down. The logs do not show whether it was running"
    return f"On {outage.node} when the node became unreachable"
