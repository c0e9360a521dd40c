"""The rounds of the HA stack and their times: the master decides (Manager.pm), and the nodes carry it out (LRM.pm).

Only the resources that a scenario touches take part, together with those that rules relate to them.
"""

from collections.abc import Collection, Container, Iterable

from pveforensics.outlook.placement.selection import NodeChoice
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.engine.scheduler import Assumptions, NodeScheduler
from pveforensics.whatif.engine.service import LrmResult, ManagedService, ServiceState
from pveforensics.whatif.engine.starts import StartChecker
from pveforensics.whatif.outcome import GuestMove, MoveReason, RecoveryDelay

# Rules can send a guest back and forth forever. Ten retries on each of ten nodes still fit into this many rounds.
_MOST_ROUNDS = 150
WATCHDOG_S = 60
"""The watchdog resets a node that has not renewed its HA lock for this long."""

ROUND_S = 10
"""The master and the nodes each act once in this time."""

# This is the time from a failure until HA orders a start. The boot of the guest comes on top.
DELAY_S = {
    # The lock of the lost node expires after 120 seconds.
    RecoveryDelay.NODE_LOST: 125,
    # The lock of the master expires first, and the new master then waits 60 seconds before it fences.
    RecoveryDelay.MASTER_LOST: 185,
    # The node has released its lock, so only the wait of 60 seconds remains.
    RecoveryDelay.PLANNED_STOP: 80,
}


class HaStack:
    """The HA resources during one run of a scenario. `given_guests` are the nodes that have received a resource."""

    def __init__(self, index: ClusterIndex, assumptions: Assumptions) -> None:
        self.index = index
        self.services: dict[str, ManagedService] = {}
        self.scheduler = NodeScheduler(index, assumptions, self.services)
        self.checker = StartChecker(index)
        self.given_guests: set[str] = set()

    def involve(self, sids: Iterable[str]) -> None:
        """Let guests take part in the rounds if HA manages them, and all that rules relate to them."""
        pending = list(sids)
        while pending:
            sid = pending.pop()
            if sid in self.index.resources and sid not in self.services:
                self.services[sid] = self.index.initial_service(sid)
                pending.extend(self.index.related_to(sid))

    def services_on(self, nodes: Collection[str]) -> list[ManagedService]:
        """Return the resources that are now on the nodes, which take part from now on."""
        self.involve(self.index.guests_on(nodes))
        return [service for service in self.services.values() if service.node in nodes]

    def change(self, service: ManagedService, state: ServiceState, *, node: str = "", target: str = "") -> None:
        """Put a resource into a new state, and on a new node if one is given."""
        counts = self.scheduler.counts
        for occupied in service.occupied_nodes:
            counts[occupied] -= 1
        service.state, service.target, service.result = state, target, None
        if node:
            service.node = node
            self.given_guests.add(node)
        for occupied in service.occupied_nodes:
            counts[occupied] += 1

    def settle(self) -> None:
        """Play rounds until nothing changes anymore."""
        # The order is that of the IDs as text, so `vm:1000` comes before `vm:101`.
        services = [self.services[sid] for sid in sorted(self.services)]
        for _ in range(_MOST_ROUNDS):
            while self._decide_all(services):
                pass
            busy = [service for service in services if self._has_work(service)]
            if not busy:
                return
            services = [service for service in services if not self._is_at_rest(service)]
            for service in busy:
                self._work(service)

    def _is_at_rest(self, service: ManagedService) -> bool:
        """Return whether a resource needs no further round, whatever the other resources do."""
        if self._has_work(service) or self.index.related_to(service.sid):
            return False
        return service.state is not ServiceState.STARTED or self.scheduler.choose_if_misplaced(service) is None

    # --- the master ----------------------------------------------------------------------------------

    def _decide_all(self, services: Iterable[ManagedService]) -> bool:
        """Take one decision for each resource, and return whether any state has changed."""
        has_changed = False
        for service in services:
            before = service.state
            self._decide(service)
            has_changed |= service.state is not before
        return has_changed

    def _decide(self, service: ManagedService) -> None:
        if service.state is ServiceState.RECOVERY:
            self._recover(service)
        elif service.state is ServiceState.STARTED and service.result is LrmResult.ERROR:
            self._relocate(service)
        elif service.state is ServiceState.STARTED:
            self._follow_rules(service)
        elif service.state is ServiceState.MIGRATE and service.result is not None:
            has_moved = service.result is LrmResult.SUCCESS
            self.change(service, ServiceState.STARTED, node=service.target if has_moved else "")
        elif service.state is ServiceState.REQUEST_STOP and service.result is not None:
            self.change(service, ServiceState.STOPPED)

    def _recover(self, service: ManagedService) -> None:
        """Move the configuration of a resource from its fenced node to another one. The disks stay where they are."""
        choice = self.scheduler.choose(service)
        _record(service, GuestMove(MoveReason.RECOVERY, service.node, choice))
        if choice.node is None:
            return
        service.carried = None
        # A stopped resource counts on its new node until that node has confirmed the stop.
        state = ServiceState.STARTED if service.resource.should_run else ServiceState.REQUEST_STOP
        self.change(service, state, node=choice.node)

    def _relocate(self, service: ManagedService) -> None:
        """Try another node after a failed start. If there is none, the start is repeated on the same node."""
        service.result = None
        service.failed_nodes.append(service.node)
        if len(service.failed_nodes) > service.resource.max_relocate:
            self.change(service, ServiceState.ERROR)
        else:
            self._migrate(service, MoveReason.FAILED_START, self.scheduler.choose(service, avoids_failed_nodes=True))

    def _follow_rules(self, service: ManagedService) -> None:
        """Move a started resource away from a node in maintenance, or to the node that its rules ask for."""
        choice = self.scheduler.choose_if_misplaced(service)
        if choice is None or _has_failed_to_migrate(service, choice.node):
            return
        if service.node not in self.scheduler.online:
            self._migrate(service, MoveReason.MAINTENANCE, choice)
        elif choice.node is not None:
            self._migrate(service, MoveReason.RULE, choice)

    def _migrate(self, service: ManagedService, reason: MoveReason, choice: NodeChoice) -> None:
        if choice.node is None:
            _record(service, GuestMove(reason, service.node, choice))
            return
        obstacle = self.checker.migration_obstacle(service, choice.node)
        service.moves.append(GuestMove(reason, service.node, choice, obstacle))
        self.change(service, ServiceState.MIGRATE, target=choice.node)

    # --- the nodes -----------------------------------------------------------------------------------

    @staticmethod
    def _has_work(service: ManagedService) -> bool:
        if service.state is ServiceState.STARTED:
            return not service.is_running
        return service.is_active

    def _work(self, service: ManagedService) -> None:
        if service.state is ServiceState.STARTED:
            self._start(service)
        elif service.state is ServiceState.MIGRATE:
            self._transfer(service)
        else:
            service.result = LrmResult.SUCCESS
        if service.after_s is not None and not service.is_running:
            service.after_s += ROUND_S

    def _start(self, service: ManagedService) -> None:
        """Start a guest. The master learns of a failure only after `max_restart` further attempts."""
        attempt = self.checker.attempt(service)
        has_failed = attempt.check.verdict == "start_fails"
        is_repeated = bool(service.starts) and service.starts[-1].node == attempt.node
        # The start that ends the migration of a container is worth reporting only if it fails.
        if not is_repeated and (has_failed or service.starts or service.after_s is not None):
            service.starts.append(attempt)
        if not has_failed:
            service.is_running, service.retries = True, 0
            service.failed_nodes.clear()
        elif service.retries < service.resource.max_restart:
            service.retries += 1
        else:
            service.result, service.retries = LrmResult.ERROR, 0

    def _transfer(self, service: ManagedService) -> None:
        if service.moves[-1].obstacle is not None:
            service.result = LrmResult.ERROR
            return
        service.carried = self.checker.disks_to_carry(service)
        service.result = LrmResult.SUCCESS
        if service.sid.startswith("ct:"):
            service.is_running = False


def _record(service: ManagedService, move: GuestMove) -> None:
    """Add a decision to the history of a resource. The master repeats a decision that finds no node in every round."""
    if move not in service.moves[-1:]:
        service.moves.append(move)


def _has_failed_to_migrate(service: ManagedService, target: str | None) -> bool:
    """Return whether this migration has failed before. HA repeats it forever, which changes nothing."""
    failed = (move for move in service.moves if move.obstacle is not None)
    return any(move.source == service.node and move.choice.node == target for move in failed)


def delay_after_loss(master: str | None, lost: Container[str]) -> RecoveryDelay:
    """Return the case for nodes that are lost without warning."""
    return RecoveryDelay.MASTER_LOST if master in lost else RecoveryDelay.NODE_LOST
