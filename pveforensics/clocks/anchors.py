"""Anchors: lines that several nodes log within one round of one protocol, so that their clocks can be compared by them."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from pveforensics.model import Event, Evidence
from pveforensics.timebase import SECOND, Instant

_ROUNDS = {
    "totem_membership_changed": ("ring_seq", "ring {ring_rep}.{ring_seq}"),
    "pmxcfs_sync_request": ("epoch", "sync {domain} {node}/{pid}/{epoch}"),
    # node ids with the process ids of their pmxcfs: another set after every restart of one of them
    "pmxcfs_members": ("members", "group {domain} {members}"),
    "corosync_node_shutdown_announced": ("node", "leave {node}"),
}
"""What the lines of one round have in common, by kind of event, and the field that it takes."""

AGREE_S = 4.0  # anchors whose differences lie within this of each other agree


class SharedLine(NamedTuple):
    """One node's line of an anchor, on the node's own clock."""

    anchor: str
    at: Instant
    seq: int
    evidence: tuple[Evidence, ...]

    @property
    def kind(self) -> str:
        """Which kind of round it is of: `ring`, `sync`, `group` or `leave`."""
        return self.anchor.partition(" ")[0]


def find_shared_lines(by_node: Mapping[str, Sequence[Event]]) -> dict[str, tuple[SharedLine, ...]]:
    """The sightings of each node in the order of its lines, of anchors that at least two nodes logged."""
    found = {node: _shared_lines_of_node(line) for node, line in by_node.items()}
    shared = Counter(anchor for seen in found.values() for anchor in {sighting.anchor for sighting in seen})
    first: dict[str, int] = {}
    for sighting in (sighting for seen in found.values() for sighting in seen):
        first[sighting.anchor] = min(first.get(sighting.anchor, sighting.at.us), sighting.at.us)
    common = sorted(
        (anchor for anchor, nodes in shared.items() if nodes > 1), key=lambda anchor: (first[anchor], anchor)
    )
    chosen = frozenset(common[:: -(-len(common) // 600) or 1])
    return {node: tuple(sighting for sighting in seen if sighting.anchor in chosen) for node, seen in found.items()}


def _shared_lines_of_node(line: Sequence[Event]) -> list[SharedLine]:
    by_anchor: dict[str, list[SharedLine]] = defaultdict(list)
    for event in line:
        anchor = round_of(event)
        if anchor and event.at is not None:
            seen = by_anchor[anchor]
            if (
                not seen or abs(event.at.us - seen[-1].at.us) > 2 * SECOND
            ):  # corosync 2 writes every line to its standard error as well
                seen.append(SharedLine(anchor, event.at, event.seq, event.evidence[:1]))
    # a ring id returns after a restart of the whole cluster; what a node logged oftener tells no moment
    return sorted(
        (sighting for seen in by_anchor.values() if len(seen) <= 4 for sighting in seen),
        key=lambda sighting: sighting.seq,
    )


def round_of(event: Event) -> str:
    """What an event has in common with the same round's line on another node, or an empty string."""
    needed, shared = _ROUNDS.get(event.kind, ("", ""))
    value = event.fields.get(needed, "")
    # a lone member of pmxcfs shares its round with nobody
    return shared.format_map(defaultdict(str, event.fields)) if value and (needed != "members" or "," in value) else ""
