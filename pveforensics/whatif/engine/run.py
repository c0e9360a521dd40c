"""One run of a scenario under one set of assumptions: first the planned stops, then all other failures at once."""

from collections.abc import Collection, Sequence

from pveforensics.setup.quorum_votes import totem_timeouts
from pveforensics.whatif.connectivity import Connectivity
from pveforensics.whatif.engine.index import ClusterIndex
from pveforensics.whatif.engine.manager import DELAY_S, WATCHDOG_S, HaStack, delay_after_loss
from pveforensics.whatif.engine.node_losses import (
    StopMode,
    await_fencing,
    evacuate,
    freeze,
    has_armed_watchdog,
    nodes_that_wait,
    recover,
    stop_mode,
)
from pveforensics.whatif.engine.scheduler import Assumptions
from pveforensics.whatif.failures import Failure, FailureKind
from pveforensics.whatif.outcome import RecoveryDelay
from pveforensics.whatif.partitions import partition_cluster


class ScenarioRun:
    """The nodes and HA resources of a cluster as a scenario unfolds.

    `waiting` nodes cannot finish their shutdown. Nodes in `may_be_fenced` may or may not have reset themselves.
    `lost_together` are the nodes whose resources the last step recovered. `twice` are the guests that run in two
    partitions. `stuck` are resources that their rules cannot place before the scenario, but may afterward.
    `fenced_while_forming` are the nodes in `fenced` that would have kept quorum, had corosync formed its membership
    in time. Those in `at_risk_while_forming` get theirs so late that the watchdog may or may not expire.
    """

    def __init__(self, index: ClusterIndex, assumptions: Assumptions, stuck: Sequence[str]) -> None:
        self.index = index
        self.stack = HaStack(index, assumptions)
        self.connectivity = Connectivity(())
        self.stopped: set[str] = set()
        self.fenced: set[str] = set()
        self.may_be_fenced: set[str] = set()
        self.fenced_while_forming: set[str] = set()
        self.at_risk_while_forming: set[str] = set()
        self.waiting: set[str] = set()
        self.lost_together: tuple[str, ...] = ()
        self.twice: set[str] = set()
        self.delay: RecoveryDelay | None = None
        self._assumptions = assumptions
        self._stuck = stuck
        nodes = index.state.nodes
        self._in_maintenance = {name for name, node in nodes.items() if node.in_maintenance}
        self._already_offline = {name for name, node in nodes.items() if node.is_offline}
        self._written_off = set(self._already_offline)

    def play(self, failures: Sequence[Failure]) -> None:
        """Play the failures until the cluster has come to rest."""
        planned = [failure for failure in failures if failure.is_planned]
        if planned:
            self._request_stops(planned)
            self._apply(planned, is_planned=True)
        if len(planned) < len(failures) or not failures:
            self._apply(failures, is_planned=False)
        # A failure can free a node for the last guest of a waiting node, which then takes its vote with it.
        while (still_waiting := nodes_that_wait(self.stack, self.waiting)) != self.waiting:
            self.waiting = still_waiting
            self._apply(failures, is_planned=True)

    def _request_stops(self, planned: Sequence[Failure]) -> None:
        modes = {failure.node: stop_mode(self.index.state, failure) for failure in planned}
        evacuated = {node for node, mode in modes.items() if mode is StopMode.MIGRATE} - self._already_offline
        freeze(self.stack, {node for node, mode in modes.items() if mode is StopMode.FREEZE})
        self._in_maintenance |= evacuated
        if evacuated:
            self.stack.involve(self._stuck)
            evacuate(self.stack, evacuated)
            self.waiting = nodes_that_wait(self.stack, evacuated)

    def _apply(self, failures: Sequence[Failure], *, is_planned: bool) -> None:
        """Partition the cluster, reset the nodes without quorum, and let the quorate nodes recover what they can."""
        in_effect = [each for each in failures if not (each.is_planned and each.node in self.waiting)]
        if not is_planned:
            self._await_membership(in_effect)
        resets = [Failure(FailureKind.NODE, node) for node in sorted(self.fenced_while_forming)]
        self.connectivity = partition_cluster(self.index.state, [*in_effect, *resets])
        self.stack.checker.lost_storages = self.connectivity.lost_storages
        self.stopped = set(self.connectivity.down) - self._already_offline - self.fenced_while_forming
        self._fence()
        for service in self.stack.services_on(self.stopped | self.fenced):
            service.is_running = False
        self.waiting -= self.stopped | self.fenced
        quorate = [partition.nodes for partition in self.connectivity.partitions if partition.quorate]
        if len(quorate) == 1:
            self._recover(quorate[0], is_planned=is_planned)
        elif quorate:
            self.twice = {sid for nodes in quorate for sid in self._started_again_by(nodes)}

    def _await_membership(self, failures: Sequence[Failure]) -> None:
        """Reset the nodes whose watchdog expires before corosync has noticed the loss of a node.

        A node that shuts down announces that it leaves, so only other losses take the full timeouts.
        """
        timeouts = totem_timeouts(self.index.state.cluster)
        if not timeouts.is_long:
            return
        connectivity = partition_cluster(self.index.state, failures)
        has_lost_node = bool(connectivity.down - self._already_offline - self.stopped)
        if not has_lost_node and len(connectivity.partitions) < 2:
            return
        for node in connectivity.quorate:
            is_armed = has_armed_watchdog(self.stack, node)
            if is_armed and timeouts.membership >= WATCHDOG_S * 1000:
                self.fenced_while_forming.add(node)
            elif is_armed is not False:
                self.at_risk_while_forming.add(node)
        self.fenced |= self.fenced_while_forming

    def _fence(self) -> None:
        for node in self.connectivity.inquorate | self.connectivity.undecided:
            is_armed = has_armed_watchdog(self.stack, node)
            if is_armed and node in self.connectivity.inquorate:
                self.fenced.add(node)
            elif is_armed is not False:
                self.may_be_fenced.add(node)

    def _recover(self, quorate: Collection[str], *, is_planned: bool) -> None:
        lost = self.index.state.nodes.keys() - quorate - self._written_off - self.connectivity.undecided
        if not lost:
            return
        self._written_off |= lost
        self.stack.involve(self._stuck)
        waiting = await_fencing(self.stack, lost, self._in_maintenance)
        delay = RecoveryDelay.PLANNED_STOP if is_planned else delay_after_loss(self.index.state.ha.master, lost)
        if waiting:
            self.delay = delay
            self.lost_together = tuple(sorted({service.node for service in waiting}))
        recover(self.stack, waiting, DELAY_S[delay], self._assumptions.fence_order)

    def _started_again_by(self, partition: Collection[str]) -> list[str]:
        """Return the guests of other quorate partitions that this one starts too, since it takes them for lost."""
        stack = HaStack(self.index, self._assumptions)
        stack.checker.lost_storages = self.connectivity.lost_storages
        waiting = await_fencing(stack, self.connectivity.quorate - set(partition), self._in_maintenance)
        recover(stack, waiting, DELAY_S[RecoveryDelay.NODE_LOST])
        return [service.sid for service in waiting if service.is_running]


def stuck_resources(index: ClusterIndex) -> tuple[str, ...]:
    """Return the started resources that may not stay on their node, but for which the rules leave no other."""
    stack = HaStack(index, Assumptions(counts_guests_without_ha=False))
    configuration = index.state.configuration
    # Only the guests to keep apart from can block all nodes in a way that the loss of a node resolves.
    stack.involve(configuration.apart)
    stuck = []
    for service in stack.services.values():
        if service.is_active:
            choice = stack.scheduler.choose_if_misplaced(service)
            if choice is not None and choice.node is None:
                stuck.append(service.sid)
    return tuple(stuck)
