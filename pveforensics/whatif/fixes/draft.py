"""A working copy of a cluster's state, on which any number of changes are made before it is frozen again."""

from abc import abstractmethod
from collections.abc import Iterable, Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.model import Cluster
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.setup.parts import NodeDatasets
from pveforensics.setup.quorum_votes import with_votes_counted


class FixStep(Struct, frozen=True):
    """An entry of `rules/fixes.yaml`, the values of its placeholders, and the guests that it concerns."""

    key: str
    values: Mapping[str, str] = {}
    guests: tuple[str, ...] = ()


class StateDraft:
    """The parts of a state that a fix can change, as mutable copies."""

    def __init__(self, state: ClusterState) -> None:
        configuration = state.configuration
        self.original = state
        self.nodes = dict(state.nodes)
        self.ha = state.ha
        self.qdevice = state.qdevice
        self.cluster = state.cluster
        self.guests = dict(configuration.guests)
        self.storages = dict(configuration.storages or {})
        self.jobs = {job.id: job for job in configuration.jobs or ()}
        self.syncs = {(sync.vmid, sync.source, sync.target): sync for sync in configuration.syncs}
        self.resources = {resource.sid: resource for resource in configuration.resources or ()}
        self.groups = dict(configuration.groups or {})
        self.rules = {rule.id: rule for rule in configuration.rules or ()}
        self.mappings = set(configuration.mappings or ())
        self.bridges = dict(configuration.bridges)
        self.datasets = {node: dict(listing.datasets) for node, listing in configuration.listings.items()}
        self.snapshots = {node: dict(listing.snapshots) for node, listing in configuration.listings.items()}

    def freeze(self) -> ClusterState:
        """Return the changed state. A part that the bundle lacks stays unknown unless a change has added to it."""
        old = self.original.configuration
        configuration = replace(
            old,
            guests=self.guests,
            storages=self.storages or old.storages,
            jobs=tuple(self.jobs.values()) or old.jobs,
            syncs=tuple(self.syncs.values()),
            resources=tuple(self.resources.values()) or old.resources,
            groups=self.groups or old.groups,
            rules=tuple(self.rules.values()) or old.rules,
            mappings=self.mappings or old.mappings,
            bridges=self.bridges,
            listings={node: self._listing(node) for node in old.listings},
        )
        state = replace(self.original, configuration=configuration, nodes=self.nodes, ha=self.ha, qdevice=self.qdevice)
        return _with_votes_recounted(state, self.cluster)

    def _listing(self, node: str) -> NodeDatasets:
        listing = self.original.configuration.listings[node]
        return replace(listing, datasets=self.datasets[node], snapshots=self.snapshots[node])


def _with_votes_recounted(state: ClusterState, cluster: Cluster) -> ClusterState:
    """Return the state with the options of `cluster`, and with votes that agree with its nodes and its QDevice."""
    votes = {name: node.votes for name, node in state.nodes.items()}
    changed = replace(
        cluster,
        members=tuple(replace(member, votes=votes.get(member.name, member.votes)) for member in cluster.members),
        qdevice=state.qdevice is not None,
        qdevice_votes=state.qdevice.votes if state.qdevice else 0,
    )
    old = state.cluster
    if (changed.members, changed.qdevice_votes, changed.two_node) == (old.members, old.qdevice_votes, old.two_node):
        return replace(state, cluster=changed)
    return replace(state, cluster=with_votes_counted(replace(changed, expected_votes=None, quorum=None)))


class ConfigurationChange(Struct, frozen=True):
    """One thing that an administrator can change. Equal changes compare and hash as equal."""

    @abstractmethod
    def apply(self, draft: StateDraft) -> None:
        """Make the change in the draft."""

    @abstractmethod
    def step(self, state: ClusterState) -> FixStep:
        """Return how to make the change in the real cluster, whose state is given."""


def apply_changes(state: ClusterState, changes: Iterable[ConfigurationChange]) -> ClusterState:
    """Return a copy of the state with the changes."""
    draft = StateDraft(state)
    for change in changes:
        change.apply(draft)
    return draft.freeze()
