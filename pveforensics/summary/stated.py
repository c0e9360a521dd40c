"""What the top of the first screen says about the end of the logs, so that the status need not repeat it."""

from collections.abc import Iterable

from msgspec import Struct

from pveforensics.model import Finding


class StatedFacts(Struct, frozen=True):
    """The IDs of the failures said to persist, the guests said to be unavailable, and the nodes said to be absent."""

    findings: frozenset[str] = frozenset()
    guests: frozenset[str] = frozenset()
    nodes: frozenset[str] = frozenset()

    def __or__(self, other: "StatedFacts") -> "StatedFacts":
        return StatedFacts(self.findings | other.findings, self.guests | other.guests, self.nodes | other.nodes)


def stated_by_failures(failures: Iterable[Finding]) -> StatedFacts:
    """Return what a sentence states if it says that these failures persist."""
    findings: set[str] = set()
    guests: set[str] = set()
    nodes: set[str] = set()
    for failure in failures:
        findings.add(failure.id)
        stops_guests = failure.impact.effect in ("down", "hung") or failure.class_ == "guest_stopped"
        if stops_guests and failure.headline.about == "guests":
            guests.update(failure.guests)
        if failure.headline.node_state or failure.class_ == "node_lost":
            nodes.update(failure.nodes)
    return StatedFacts(frozenset(findings), frozenset(guests), frozenset(nodes))
