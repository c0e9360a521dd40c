"""What all scenarios need to know about one cluster state, computed once."""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from functools import cached_property

from pveforensics.common.grouping import group_by_key
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.placement.checks import PlacementCheck, check_guest, first_nodes_alike, is_portable
from pveforensics.outlook.placement.selection import NodeChoice
from pveforensics.setup.collected.affinity import affinity_of
from pveforensics.whatif.engine.service import ManagedService, ServiceState
from pveforensics.whatif.outcome import StartAttempt


class ClusterIndex:
    """The guests of a cluster by node, with their HA resources, their rules and the checks of their starts."""

    def __init__(self, state: ClusterState) -> None:
        self.state = state
        configuration = state.configuration
        self.guests_by_node = group_by_key(
            (guest.node, sid) for sid, guest in state.guests.items() if not configuration.guests[sid].template
        )
        # HA forgets a resource in the state `ignored`, so it is like a guest without HA.
        self.resources = {
            resource.sid: resource
            for resource in configuration.resources or ()
            if resource.state != "ignored" and resource.sid in state.guests
        }
        self._checks: dict[tuple[str, str], tuple[PlacementCheck, ...]] = {}
        self._passed_checks: dict[tuple[str, str], tuple[PlacementCheck, ...]] = {}
        # The runs of all scenarios fill these, because most of them ask the same questions again.
        self.start_attempts: dict[Hashable, StartAttempt] = {}
        self.choices_by_online_nodes: dict[tuple[str, ...], dict[Hashable, NodeChoice]] = {}

    def guests_on(self, nodes: Iterable[str]) -> list[str]:
        """Return the guests that are on the nodes before any failure."""
        return [sid for node in nodes for sid in self.guests_by_node.get(node, ())]

    def has_unknown_group(self, sid: str) -> bool:
        """Return whether an HA resource is in a group, and the bundle lacks the definitions of the groups."""
        configuration, resource = self.state.configuration, self.resources[sid]
        return bool(resource.group) and configuration.groups is None and sid not in configuration.rules_by_sid

    def related_to(self, sid: str) -> frozenset[str]:
        """Return the guests that a guest must be kept apart from or together with."""
        configuration = self.state.configuration
        return configuration.apart.get(sid, frozenset()) | configuration.together.get(sid, frozenset())

    def checks(self, sid: str, node: str) -> tuple[PlacementCheck, ...]:
        """Return the checks of whether a guest can start on another node after its own node has failed."""
        if (sid, node) not in self._checks:
            self._checks[sid, node] = self._check(sid, node)
        return self._checks[sid, node]

    def _check(self, sid: str, node: str) -> tuple[PlacementCheck, ...]:
        """Check a guest on a node, unless it has already passed on a node that cannot differ."""
        key = (sid, self._first_node_alike.get(node, node))
        if key in self._passed_checks:
            return self._passed_checks[key]
        configuration = self.state.configuration
        guest = configuration.guests[sid]
        checks = check_guest(configuration, guest, node, self.state.as_of)
        if all(check.verdict == "ok" for check in checks) and is_portable(configuration, guest):
            self._passed_checks[key] = checks
        return checks

    @cached_property
    def _first_node_alike(self) -> Mapping[str, str]:
        return first_nodes_alike(self.state.configuration, self.state.nodes)

    def storages_of(self, sid: str) -> set[str]:
        """Return the storages without which a running guest hangs. A CD image is not needed for that long."""
        return set(self.state.configuration.guests[sid].storages)

    @cached_property
    def guests_by_storage(self) -> Mapping[str, Sequence[str]]:
        """The guests that have a disk on each storage."""
        guests = self.guests_on(self.guests_by_node)
        return group_by_key((storage, sid) for sid in guests for storage in self.storages_of(sid))

    @cached_property
    def online(self) -> tuple[str, ...]:
        """The nodes that HA can choose before any failure."""
        return tuple(
            sorted(name for name, node in self.state.nodes.items() if not node.is_offline and not node.in_maintenance)
        )

    @cached_property
    def ha_counts(self) -> Counter[str]:
        """The number of HA resources on each node that are not stopped."""
        in_use = (sid for sid in self.resources if self._initial_state(sid) is not ServiceState.STOPPED)
        return Counter(self.state.guests[sid].node for sid in in_use)

    @cached_property
    def running_counts(self) -> Counter[str]:
        """The number of running guests without HA on each node."""
        guests = self.state.guests
        return Counter(guest.node for sid, guest in guests.items() if guest.is_running and sid not in self.resources)

    @cached_property
    def possibly_running(self) -> tuple[str, ...]:
        """The guests without HA of which it is unknown whether they run."""
        guests = self.guests_on(self.guests_by_node)
        return tuple(sid for sid in guests if self.state.guests[sid].is_running is None and sid not in self.resources)

    def initial_service(self, sid: str) -> ManagedService:
        """Return a new record of an HA resource as it is before any failure."""
        guest, resource = self.state.guests[sid], self.resources[sid]
        state = self._initial_state(sid)
        if state is ServiceState.FREEZE:
            is_running = resource.should_run if guest.is_running is None else guest.is_running
        elif state is ServiceState.ERROR:
            is_running = bool(guest.is_running)
        else:
            is_running = state is ServiceState.STARTED
        rule = affinity_of(self.state.configuration, resource)
        return ManagedService(resource, rule, state, guest.node, is_running, was_running=is_running)

    def _initial_state(self, sid: str) -> ServiceState:
        """Return the state of a resource. One that is in transition is taken to have reached its requested state."""
        ha = self.state.ha
        status = (ha.services or {}).get(sid)
        reported = status.state if status is not None else ""
        resource = self.resources[sid]
        node = self.state.nodes.get(self.state.guests[sid].node)
        if node is None or node.is_offline:
            return ServiceState.FENCE  # It was lost before the scenario, which leaves it alone.
        if ha.is_disarmed or reported == "freeze":
            return ServiceState.FREEZE
        if reported == "error" and resource.state != "disabled":
            return ServiceState.ERROR
        return ServiceState.STARTED if resource.should_run else ServiceState.STOPPED
