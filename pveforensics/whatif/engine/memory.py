"""Finds the nodes that receive more guests than their memory holds. HA does not consider memory."""

from collections.abc import Iterable, Iterator, Mapping

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.outcome import Fate, GuestOutcome, Overcommitment

_FATES_WITHOUT_MEMORY = frozenset({Fate.DOWN, Fate.OFF})


def arrivals_by_node(guests: Iterable[GuestOutcome]) -> dict[str, list[str]]:
    """Return the guests that run on a new node, by that node."""
    return group_by_key(
        (guest.node, guest.sid)
        for guest in guests
        if guest.node is not None and guest.node != guest.home and guest.fate not in _FATES_WITHOUT_MEMORY
    )


def overcommitted_nodes(index: ClusterIndex, guests: Mapping[str, GuestOutcome]) -> Iterator[Overcommitment]:
    """Yield each node that receives guests and then has less memory than its running guests are configured to have."""
    state = index.state
    for name, arrivals in sorted(arrivals_by_node(guests.values()).items()):
        node = state.nodes[name]
        if node.memory_bytes is None:
            continue
        residents = [sid for sid in index.guests_on([name]) if _keeps_running(index, sid, guests.get(sid))]
        needed = sum(state.guests[sid].memory_bytes or 0 for sid in (*residents, *arrivals))
        if needed > node.memory_bytes:
            evidence = distinct_lines(node.memory_evidence, *(state.guests[sid].memory_evidence for sid in arrivals))
            yield Overcommitment(name, needed, node.memory_bytes, tuple(arrivals), evidence)


def _keeps_running(index: ClusterIndex, sid: str, outcome: GuestOutcome | None) -> bool:
    """Return whether a guest is known to run on its own node before and after the scenario."""
    if outcome is not None and (outcome.node != outcome.home or outcome.fate in _FATES_WITHOUT_MEMORY):
        return False
    is_running = index.state.guests[sid].is_running
    if is_running is None and sid in index.resources:
        return index.resources[sid].should_run
    return bool(is_running)
