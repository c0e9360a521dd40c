"""Describes step by step what a scenario does to the nodes: votes, quorum, fencing, storage and memory."""

from collections.abc import Iterator, Sequence

from pveforensics.case.cited_lines import CitedLines
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Evidence, join_names
from pveforensics.model.wording import count_words, list_nodes, start_with_nodes
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.setup.quorum_votes import options_that_stop_corosync, totem_timeouts
from pveforensics.whatif.connectivity import ClusterPartition, StorageLoss, StorageLossCause
from pveforensics.whatif.engine.manager import WATCHDOG_S
from pveforensics.whatif.failures import Failure, FailureKind
from pveforensics.whatif.outcome import ScenarioOutcome, UncertaintyKind
from pveforensics.whatif.phrases import describe_failure, inflect, label_guests
from pveforensics.whatif.schema import ScenarioStep, ScenarioVotes
from pveforensics.whatif.severity import lacks_quorum

_GIB = 1 << 30


def count_votes(outcome: ScenarioOutcome, cited: CitedLines) -> ScenarioVotes:
    """Return the votes of the largest partition and what becomes of the quorum."""
    connectivity = outcome.connectivity
    quorate_partitions = [each for each in connectivity.partitions if set(each.nodes) & set(outcome.quorate)]
    if quorate_partitions:
        quorum = "split" if len(quorate_partitions) > 1 else "kept"
    else:
        quorum = "lost" if lacks_quorum(outcome) else "unknown"
    return ScenarioVotes(
        quorum=quorum,
        remaining=max((each.votes for each in connectivity.partitions), default=0),
        needed=connectivity.needed_votes,
        total=connectivity.expected_votes,
        evidence=cited.cite(connectivity.evidence),
    )


class ClusterStepWriter:
    """Writes the steps of one scenario that concern no single guest."""

    def __init__(self, state: ClusterState, outcome: ScenarioOutcome, cited: CitedLines) -> None:
        self._state = state
        self._outcome = outcome
        self._cited = cited

    def write(self) -> list[ScenarioStep]:
        """Return the steps in the order in which they happen."""
        failures = sorted(self._outcome.failures, key=lambda failure: not failure.is_planned)
        return [
            *map(self._failure, failures),
            *self._waiting(),
            *self._slow_membership(),
            *self._quorum(),
            *self._lost_storages(),
            *self._fencing(),
            *self._memory(),
            *self._failed_rejoin(),
        ]

    def _step(self, after_s: int | None, text: str, *lines: Evidence | None) -> ScenarioStep:
        return ScenarioStep(
            after_s=after_s, text=start_with_nodes(text), evidence=self._cited.cite(filter(None, lines))
        )

    def _nodes(self, nodes: Sequence[str]) -> str:
        return list_nodes(nodes, len(self._state.nodes))

    def _failure(self, failure: Failure) -> ScenarioStep:
        clause, state = describe_failure(failure), self._state
        if failure.is_planned:
            policy = f"The HA shutdown policy is `{state.ha.shutdown_policy}`."
            is_known = state.ha.has_datacenter_cfg and bool(state.configuration.resources)
            return self._step(0, f"{clause}. {policy}" if is_known else f"{clause}.", state.ha.shutdown_policy_evidence)
        if failure.kind in (FailureKind.NODE, FailureKind.CUT):
            is_master = failure.node == state.ha.master
            text = f"{clause}. It is the HA master." if is_master else f"{clause}."
            return self._step(0, text, state.ha.evidence if is_master else None)
        return self._step(0, f"{clause[0].upper()}{clause[1:]}.")

    def _waiting(self) -> Iterator[ScenarioStep]:
        for node in self._outcome.waits:
            yield self._step(None, f"The shutdown of {node} never finishes, because HA cannot move all of its guests.")

    def _slow_membership(self) -> Iterator[ScenarioStep]:
        nodes = self._outcome.fenced_while_forming
        if not nodes:
            return
        seconds = totem_timeouts(self._state.cluster).membership / 1000
        text = f"Corosync needs about {seconds:.0f} s to form a new membership, and no node can renew its HA lock meanwhile."
        yield self._step(0, text, *self._state.cluster.evidence[:1])
        verb = inflect(nodes, "is fenced by its watchdog", "are fenced by their watchdogs")
        yield self._step(
            WATCHDOG_S, f"{self._nodes(nodes)} {verb} before the membership has formed.", *self._lrm_lines(nodes)
        )

    def _quorum(self) -> Iterator[ScenarioStep]:
        """Yield one step for each partition. Nodes that are alone and have the same votes share a step."""
        connectivity = self._outcome.connectivity
        after_s = WATCHDOG_S if self._outcome.fenced_while_forming else 0
        if not connectivity.partitions:
            yield self._step(after_s, "No node is running.")
        alike = group_by_key(
            (each.nodes if len(each.nodes) > 1 else (each.votes, each.qdevice_votes, each.quorate), each)
            for each in connectivity.partitions
        )
        for partitions in alike.values():
            yield self._step(after_s, self._describe_partitions(partitions), *connectivity.evidence)

    def _describe_partitions(self, partitions: list[ClusterPartition]) -> str:
        connectivity, first = self._outcome.connectivity, partitions[0]
        nodes = [node for partition in partitions for node in partition.nodes]
        if first.quorate is None:
            return f"It is unknown whether {self._nodes(nodes)} {inflect(nodes, 'keeps', 'keep')} quorum."
        verb = inflect(nodes, "keeps", "keep") if first.quorate else inflect(nodes, "loses", "lose")
        text = f"{self._nodes(nodes)} {verb} quorum"
        if connectivity.expected_votes is None:
            return f"{text}."
        text += f" with {first.votes} of {count_words(connectivity.expected_votes, 'vote')}"
        text += " each" if len(partitions) > 1 else ""
        text += f", including {first.qdevice_votes} from the QDevice" if first.qdevice_votes else ""
        text += f" ({connectivity.needed_votes} needed)." if connectivity.needed_votes else "."
        return f"{text} The tie breaker decides between equal partitions." if first.by_tie_breaker else text

    def _lost_storages(self) -> Iterator[ScenarioStep]:
        """Yield a step for each storage that is lost as a result of another failure."""
        losses = group_by_key(
            ((loss.storage, _explain_loss(loss)), (node, loss))
            for node, by_storage in self._outcome.connectivity.lost_storages.items()
            for loss in by_storage.values()
            if loss.cause is not StorageLossCause.FAILED
        )
        for (storage, reason), entries in losses.items():
            nodes = [node for node, _ in entries]
            lines = (line for _, loss in entries for line in loss.evidence)
            text = f"{self._nodes(nodes)} {inflect(nodes, 'loses', 'lose')} storage {storage}, because {reason}."
            yield self._step(0, text, *lines)

    def _fencing(self) -> Iterator[ScenarioStep]:
        outcome, state = self._outcome, self._state
        if state.ha.is_disarmed:
            yield self._step(0, "HA is disarmed, so no node is fenced and no guest is recovered.", state.ha.evidence)
            return
        if fenced := [node for node in outcome.fenced if node not in outcome.fenced_while_forming]:
            verb = inflect(fenced, "is fenced by its watchdog", "are fenced by their watchdogs")
            text = f"{self._nodes(fenced)} {verb}, because HA is active there without quorum."
            yield self._step(WATCHDOG_S, text, *self._lrm_lines(fenced))
        undetermined = (each.nodes for each in outcome.unknowns if each.kind is UncertaintyKind.LRM_STATUS)
        spared = sorted(outcome.connectivity.inquorate.difference(outcome.fenced, *undetermined))
        if spared and state.configuration.resources is not None:
            verb = inflect(spared, "keeps", "keep")
            text = f"{self._nodes(spared)} {verb} running with a read-only /etc/pve, because HA is idle there."
            yield self._step(0, text, *self._lrm_lines(spared))
        if lacks_quorum(outcome) and state.configuration.resources:
            yield self._step(WATCHDOG_S if outcome.fenced else 0, "Without quorum, HA recovers no guest.")

    def _lrm_lines(self, nodes: Sequence[str]) -> list[Evidence | None]:
        return [status.evidence for node in nodes if (status := self._state.nodes[node].lrm)]

    def _failed_rejoin(self) -> Iterator[ScenarioStep]:
        if not self._outcome.cannot_rejoin:
            return
        nodes = self._nodes(self._outcome.cannot_rejoin)
        options = join_names(options_that_stop_corosync(self._state.cluster), None)
        text = f"Corosync does not start again on {nodes}, because corosync.conf combines a QDevice with {options}."
        yield self._step(None, text, self._state.qdevice.evidence if self._state.qdevice else None)

    def _memory(self) -> Iterator[ScenarioStep]:
        for each in self._outcome.overcommitted:
            arrivals = f"With {label_guests(self._state, each.arrivals)}, the" if each.arrivals else "The"
            needed, total = (f"{size / _GIB:,.1f} GiB" for size in (each.needed_bytes, each.total_bytes))
            text = f"{arrivals} running guests on {each.node} are configured with {needed} of memory. The node has {total}."
            yield self._step(None, text, *each.evidence)


def _explain_loss(loss: StorageLoss) -> str:
    if loss.cause is StorageLossCause.LINK:
        return f"its server is in the network of link {loss.link}"
    if loss.cause is StorageLossCause.SERVING_NODE:
        return "the node that serves it is not reachable"
    return "no majority of the Ceph monitors is reachable"
