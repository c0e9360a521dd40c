"""The changes of links, votes, timeouts, the shutdown policy and memory, and which of them are worth trying."""

from collections.abc import Iterator
from ipaddress import IPv6Network

from msgspec.structs import replace

from pveforensics.model import join_names
from pveforensics.model.wording import sort_names
from pveforensics.outlook.cluster_state import ClusterState, LinkAddress, NetworkAddress, QDeviceSettings
from pveforensics.setup.quorum_votes import (
    NEW_COEFFICIENT_MS,
    options_against_qdevice,
    options_that_stop_corosync,
    totem_timeouts,
    without_options_against_qdevice,
)
from pveforensics.whatif.failures import FailureKind
from pveforensics.whatif.fixes.draft import ConfigurationChange, FixStep, StateDraft
from pveforensics.whatif.outcome import HarmKind, ScenarioOutcome

GIB = 2**30
_LINK_NUMBERS = range(8)  # These are all that kronosnet has.

# New networks get addresses that are reserved for documentation, so they overlap with no real one. They are never shown.
_NEW_LINK_SUBNET = IPv6Network("2001:db8:ffff:1::/64")
_NEW_QDEVICE_ADDRESS = IPv6Network("2001:db8:ffff:2::/64")[1]


class ShutdownPolicyChange(ConfigurationChange, frozen=True):
    """Sets the shutdown policy of HA."""

    policy: str

    def apply(self, draft: StateDraft) -> None:
        """Set the policy."""
        draft.ha = replace(draft.ha, shutdown_policy=self.policy)

    def step(self, state: ClusterState) -> FixStep:  # noqa: ARG002
        """Return the step that sets the policy."""
        return FixStep("set_shutdown_policy", {"policy": self.policy})


class VoterReturn(ConfigurationChange, frozen=True):
    """Brings the nodes and the QDevice that are offline back."""

    def apply(self, draft: StateDraft) -> None:
        """Mark all of them as online."""
        draft.nodes = {name: replace(node, is_offline=False) for name, node in draft.nodes.items()}
        if draft.qdevice is not None:
            draft.qdevice = replace(draft.qdevice, is_offline=False)

    def step(self, state: ClusterState) -> FixStep:
        """Return the step that names them."""
        return FixStep("restore_voters", {"voters": join_names(_offline_voters(state), None)})


class LinkAddition(ConfigurationChange, frozen=True):
    """Adds a corosync link on a network of its own."""

    number: int

    def apply(self, draft: StateDraft) -> None:
        """Give each node an address on the new link."""
        for position, node in enumerate(list(draft.nodes.values()), 1):
            ip = _NEW_LINK_SUBNET[position]
            address = LinkAddress(NetworkAddress(str(ip), ip), _NEW_LINK_SUBNET)
            draft.nodes[node.name] = replace(node, links={**node.links, self.number: address})

    def step(self, state: ClusterState) -> FixStep:  # noqa: ARG002
        """Return the step that adds the link."""
        return FixStep("add_link", {"link": str(self.number)})


class VoteEqualization(ConfigurationChange, frozen=True):
    """Gives each node one vote."""

    def apply(self, draft: StateDraft) -> None:
        """Set the votes."""
        draft.nodes = {name: replace(node, votes=1) for name, node in draft.nodes.items()}

    def step(self, state: ClusterState) -> FixStep:
        """Return the step that names the nodes with other votes."""
        nodes = sort_names(name for name, node in state.nodes.items() if node.votes != 1)
        return FixStep("equalize_votes", {"nodes": join_names(nodes, None)})


class QDeviceSetup(ConfigurationChange, frozen=True):
    """Sets up a QDevice with the algorithm ffsplit outside the corosync networks, in place of options that exclude it."""

    def apply(self, draft: StateDraft) -> None:
        """Add the QDevice, or replace the existing one."""
        draft.qdevice = QDeviceSettings(host=NetworkAddress(str(_NEW_QDEVICE_ADDRESS), _NEW_QDEVICE_ADDRESS))
        draft.cluster = without_options_against_qdevice(draft.cluster)

    def step(self, state: ClusterState) -> FixStep:
        """Return the step that fits what the cluster has now."""
        if state.qdevice is not None:
            return FixStep("replace_qdevice")
        if not state.cluster.is_from_corosync_conf:
            return FixStep("check_options_and_add_qdevice")
        if options := options_against_qdevice(state.cluster):
            return FixStep("replace_options_with_qdevice", {"options": join_names(options, None)})
        return FixStep("add_qdevice")


class QuorumOptionRemoval(ConfigurationChange, frozen=True):
    """Removes the quorum options that conflict with the configured QDevice."""

    def apply(self, draft: StateDraft) -> None:
        """Remove the options, and let a QDevice that corosync had disabled cast the votes of its algorithm."""
        draft.cluster = without_options_against_qdevice(draft.cluster)
        if draft.qdevice is not None and not draft.qdevice.votes:
            votes = len(draft.nodes) - 1 if draft.qdevice.algorithm == "lms" else 1
            draft.qdevice = replace(draft.qdevice, votes=votes, is_offline=False)

    def step(self, state: ClusterState) -> FixStep:
        """Return the step that names the options."""
        return FixStep("remove_quorum_options", {"options": join_names(options_against_qdevice(state.cluster), None)})


class TimeoutReduction(ConfigurationChange, frozen=True):
    """Gives corosync the timeouts of a new cluster."""

    def apply(self, draft: StateDraft) -> None:
        """Set the timeouts."""
        draft.cluster = replace(
            draft.cluster, token_ms=None, consensus_ms=None, token_coefficient_ms=NEW_COEFFICIENT_MS
        )

    def step(self, state: ClusterState) -> FixStep:  # noqa: ARG002
        """Return the step that sets the timeouts."""
        return FixStep("shorten_timeouts", {"coefficient": str(NEW_COEFFICIENT_MS)})


class QDeviceRemoval(ConfigurationChange, frozen=True):
    """Removes the QDevice."""

    def apply(self, draft: StateDraft) -> None:
        """Remove the QDevice and its votes."""
        draft.qdevice = None

    def step(self, state: ClusterState) -> FixStep:  # noqa: ARG002
        """Return the step that removes the QDevice."""
        return FixStep("remove_qdevice")


class MemoryAddition(ConfigurationChange, frozen=True):
    """Adds memory to a node."""

    node: str
    gib: int

    def apply(self, draft: StateDraft) -> None:
        """Raise the node's memory size."""
        node = draft.nodes[self.node]
        draft.nodes[self.node] = replace(node, memory_bytes=(node.memory_bytes or 0) + self.gib * GIB)

    def step(self, state: ClusterState) -> FixStep:  # noqa: ARG002
        """Return the step that names the amount."""
        return FixStep("add_memory", {"target": self.node, "gib": f"{self.gib:,}"})


CHANGES_BY_INTRUSIVENESS = (
    QuorumOptionRemoval,
    VoterReturn,
    ShutdownPolicyChange,
    TimeoutReduction,
    LinkAddition,
    VoteEqualization,
    QDeviceSetup,
    QDeviceRemoval,
)


def cluster_changes(state: ClusterState, outcome: ScenarioOutcome) -> Iterator[ConfigurationChange]:
    """Yield the changes of the whole cluster that may help in a scenario."""
    kinds = {harm.kind for harm in outcome.harms}
    if options_that_stop_corosync(state.cluster):
        yield QuorumOptionRemoval()
    if _offline_voters(state) and kinds - {HarmKind.HANGS}:
        yield VoterReturn()
    if totem_timeouts(state.cluster).is_long:
        yield TimeoutReduction()
    if outcome.waits and state.ha.shutdown_policy == "migrate":
        yield ShutdownPolicyChange("failover")
    if any(failure.kind is FailureKind.LINK for failure in outcome.failures):
        used = {number for node in state.nodes.values() for number in node.links}
        free = [number for number in _LINK_NUMBERS if number not in used]
        yield from map(LinkAddition, free[:1])
    if kinds & {HarmKind.NO_QUORUM, HarmKind.TWICE}:
        yield from _vote_changes(state)


def _vote_changes(state: ClusterState) -> Iterator[ConfigurationChange]:
    if any(node.votes != 1 for node in state.nodes.values()):
        yield VoteEqualization()
    if options_that_stop_corosync(state.cluster):
        return
    # The Proxmox VE manual recommends a QDevice only for an even number of nodes.
    if len(state.nodes) % 2 == 0:
        yield QDeviceSetup()
    elif state.qdevice is not None:
        yield QDeviceRemoval()


def _offline_voters(state: ClusterState) -> list[str]:
    nodes = sort_names(name for name, node in state.nodes.items() if node.is_offline)
    return [*nodes, "the QDevice"] if state.qdevice is not None and state.qdevice.is_offline else nodes
