"""Builds the last known state of a cluster from its configuration, its status files and the end of its logs."""

from collections.abc import Sequence

from pveforensics.history.guests.records import guest_records
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import History, Interval
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.cluster_state.guests import find_guests, with_guests_on_last_nodes
from pveforensics.outlook.cluster_state.ha_manager import find_ha_manager
from pveforensics.outlook.cluster_state.network import find_qdevice, find_shared_storages
from pveforensics.outlook.cluster_state.nodes import find_nodes
from pveforensics.outlook.cluster_state.settings import corosync_settings
from pveforensics.setup.collected.build import configuration_of_view


def build_cluster_state(view: TimelineIndex, history: History) -> ClusterState:
    """Return the state at the newest timestamp of the bundle."""
    intervals = history.intervals
    configured = configuration_of_view(view)
    corosync = corosync_settings(view)
    nodes = find_nodes(view, corosync, history)
    ha = find_ha_manager(view, configured, intervals)
    records = guest_records(history)
    configuration = with_guests_on_last_nodes(view, configured, ha, nodes, records)
    locks = (interval.fields for interval in intervals if interval.is_about("lock") and interval.state == "set")
    ongoing = [interval for interval in intervals if interval.end is None]
    return ClusterState(
        configuration=configuration,
        cluster=view.cluster,
        as_of=newest_time(view),
        nodes=nodes,
        guests=find_guests(view, configuration, ha, nodes, records),
        ha=ha,
        qdevice=find_qdevice(view, corosync, intervals),
        shared_storages=find_shared_storages(view, configuration, intervals),
        unchanged_replicas=_unchanged_replicas(intervals),
        stale_locks=frozenset(lock["guest"] for lock in locks if lock["held"] == "no"),
        failing_jobs=frozenset(job.fields["jobid"] for job in ongoing if job.qualified_state == "job.failing"),
        ceph_faults=frozenset(fault.state for fault in ongoing if fault.subject == f"ceph:health@{fault.node}"),
    )


def _unchanged_replicas(intervals: Sequence[Interval]) -> frozenset[tuple[str, str]]:
    replicas = (interval.fields for interval in intervals if interval.state == "replica")
    return frozenset((job["guest"], job["target"]) for job in replicas if job["unchanged"] == "yes")
