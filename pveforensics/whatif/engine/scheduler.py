"""Chooses nodes for HA resources while their number on each node changes."""

from collections import Counter, defaultdict
from collections.abc import Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.estate.affinity import node_priorities
from pveforensics.history.placement.selection import (
    ChoiceReason,
    NodeChoice,
    RelatedGuests,
    choose_by_count,
    choose_by_rules,
)
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.engine.service import ManagedService

COUNTS_ALL_GUESTS_SINCE = (5, 1, 2)
"""Since this version of pve-ha-manager, running guests without HA count too."""


class Assumptions(Struct, frozen=True):
    """What one run of a scenario assumes where the bundle does not say.

    `ranking` replaces the count of guests if the load decides: the first of its nodes that the rules leave is chosen.
    `fence_order` lists the nodes that are lost together. If it is empty, they are fenced in the same round.
    """

    counts_guests_without_ha: bool
    unknown_guests_run: bool = False
    ranking: tuple[str, ...] = ()
    fence_order: tuple[str, ...] = ()


class NodeScheduler:
    """The online nodes and their guest counts. `services` are the resources that the scenario has touched."""

    def __init__(self, index: ClusterIndex, assumptions: Assumptions, services: Mapping[str, ManagedService]) -> None:
        self._estate = index.state.estate
        self._services = services
        self._ranking = assumptions.ranking
        self.online = index.online
        self.has_compared_load = False
        self.counts = Counter(index.ha_counts)
        if assumptions.counts_guests_without_ha:
            self.counts.update(index.running_counts)
            if assumptions.unknown_guests_run:
                self.counts.update(index.state.guests[sid].node for sid in index.possibly_running)

    def choose(self, service: ManagedService, *, avoids_failed_nodes: bool = False) -> NodeChoice:
        """Return the best node for a resource, regardless of where it is."""
        tried = service.failed_nodes if avoids_failed_nodes else ()
        return self._compare_load(choose_by_rules(service.rule, self.online, self._related(service.sid), tried))

    def choose_if_misplaced(self, service: ManagedService) -> NodeChoice | None:
        """Return the node for a started resource that may not stay on its own, or None if it may."""
        related = self._related(service.sid)
        is_unconstrained = service.rule is None and not related.apart and not related.together
        if is_unconstrained and service.node in self.online:
            return None
        if not service.resource.failback and self._is_allowed_to_stay(service, related):
            return None
        choice = choose_by_rules(service.rule, self.online, related)
        return None if service.node in choice.candidates else self._compare_load(choice)

    def _is_allowed_to_stay(self, service: ManagedService, related: RelatedGuests) -> bool:
        if service.node not in self.online or not node_priorities(service.rule, [service.node]):
            return False
        return service.node in related.together or service.node not in related.apart

    def _compare_load(self, choice: NodeChoice) -> NodeChoice:
        if choice.reason is not ChoiceReason.SCHEDULER:
            return choice
        self.has_compared_load = True
        if not self._ranking:
            return choose_by_count(choice, self.counts)
        return replace(choice, node=next(node for node in self._ranking if node in choice.candidates))

    def _related(self, sid: str) -> RelatedGuests:
        """Return where the related guests are. One that migrates blocks both nodes, but attracts only to its target."""
        apart, together = defaultdict(list), defaultdict(list)
        for other in self._estate.apart.get(sid, ()):
            for node in self._occupied_nodes(other):
                apart[node].append(other)
        for other in self._estate.together.get(sid, ()):
            for node in self._occupied_nodes(other)[-1:]:
                together[node].append(other)
        return RelatedGuests(apart, together)

    def _occupied_nodes(self, sid: str) -> tuple[str, ...]:
        # A rule can name a guest that HA does not manage.
        return self._services[sid].occupied_nodes if sid in self._services else ()
