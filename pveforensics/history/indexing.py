"""Indexes a timeline together with the cluster and the boots of its nodes."""

from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.history.cluster.outdated_copies import find_outdated_nodes
from pveforensics.history.nodes import node_life
from pveforensics.index.timeline_index import TimelineIndex, index_timeline
from pveforensics.model import Cluster, Timeline
from pveforensics.setup.quorum_votes import choose_cluster_configuration
from pveforensics.sources.readings import NodeNames


def index_configuration(timeline: Timeline, naming: NodeNames) -> TimelineIndex:
    """Return the indexed timeline with all that is needed to choose among the copies of /etc/pve."""
    view = view_with_boots(timeline, naming, [])
    return replace(view, outdated_nodes=attempt([], view.outdated_nodes, find_outdated_nodes, view))


def view_with_boots(timeline: Timeline, naming: NodeNames, notes: list[str]) -> TimelineIndex:
    """Return the indexed timeline with the cluster configuration and the boots, which all trackers build on."""
    cluster = attempt(notes, Cluster(), choose_cluster_configuration, timeline, naming)
    without_boots = index_timeline(timeline, naming, cluster)
    return without_boots.with_boots(attempt(notes, (), node_life.find_boots, without_boots))
