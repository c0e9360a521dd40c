"""Chooses nodes for HA resources while their number on each node changes."""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.outlook.placement.selection import (
    ChoiceReason,
    NodeChoice,
    RelatedGuests,
    choose_by_count,
    choose_by_rules,
)
from pveforensics.setup.parts import node_priorities
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.engine.service import ManagedService

COUNTS_ALL_GUESTS_SINCE = (5, 1, 2)
"""Since this version of pve-ha-manager, running guests without HA count too."""

_NO_RELATED_GUESTS = RelatedGuests()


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
        self._configuration = index.state.configuration
        self._services = services
        self._ranking = assumptions.ranking
        self._choices_by_online_nodes = index.choices_by_online_nodes
        self.online = index.online
        self._choices = self._choices_by_online_nodes.setdefault(self.online, {})
        self.has_compared_load = False
        self.counts = Counter(index.ha_counts)
        if assumptions.counts_guests_without_ha:
            self.counts.update(index.running_counts)
            if assumptions.unknown_guests_run:
                self.counts.update(index.state.guests[sid].node for sid in index.possibly_running)

    def withdraw(self, nodes: Collection[str]) -> None:
        """Stop choosing the nodes, because they are lost or in maintenance."""
        self.online = tuple(node for node in self.online if node not in nodes)
        self._choices = self._choices_by_online_nodes.setdefault(self.online, {})

    def choose(self, service: ManagedService, *, avoids_failed_nodes: bool = False) -> NodeChoice:
        """Return the best node for a resource, regardless of where it is."""
        tried = service.failed_nodes if avoids_failed_nodes else ()
        return self._compare_load(self._apply_rules(service, self._related(service.sid), tried))

    def choose_if_misplaced(self, service: ManagedService) -> NodeChoice | None:
        """Return the node for a started resource that may not stay on its own, or None if it may."""
        related = self._related(service.sid)
        if not service.resource.failback and self._is_allowed_to_stay(service, related):
            return None
        choice = self._apply_rules(service, related)
        return None if service.node in choice.candidates else self._compare_load(choice)

    def _apply_rules(self, service: ManagedService, related: RelatedGuests, tried: Collection[str] = ()) -> NodeChoice:
        # A group and a rule can have the same name, and rules are not hashable.
        key: Hashable = id(service.rule)
        if tried or related is not _NO_RELATED_GUESTS:
            key = (key, tuple(tried), _hashable(related.apart), _hashable(related.together))
        if key not in self._choices:
            self._choices[key] = choose_by_rules(service.rule, self.online, related, tried)
        return self._choices[key]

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
        if sid not in self._configuration.apart and sid not in self._configuration.together:
            return _NO_RELATED_GUESTS
        apart, together = defaultdict(list), defaultdict(list)
        for other in self._configuration.apart.get(sid, ()):
            for node in self._occupied_nodes(other):
                apart[node].append(other)
        for other in self._configuration.together.get(sid, ()):
            for node in self._occupied_nodes(other)[-1:]:
                together[node].append(other)
        return RelatedGuests(apart, together)

    def _occupied_nodes(self, sid: str) -> tuple[str, ...]:
        # A rule can name a guest that HA does not manage.
        return self._services[sid].occupied_nodes if sid in self._services else ()


def _hashable(guests_by_node: Mapping[str, Sequence[str]]) -> Hashable:
    return tuple((node, *sids) for node, sids in guests_by_node.items())
