"""The trackers in the order in which they run, and those that add effects according to the setup of their time."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.history.cluster import (
    crm,
    departed_guests,
    failed_joins,
    ha_daemons,
    ha_dumps,
    implied_arming,
    listed_members,
    lock_renewal,
    lost_votes,
    lrm_restarts,
    membership,
    quorum,
    stopped_pmxcfs,
    uncollected_nodes,
    undated_losses,
)
from pveforensics.history.guests import (
    downtime_reasons,
    downtimes,
    erased_guests,
    exclusions,
    failed_resumes,
    failed_returns,
    guest_changes,
    halted_guests,
    kvm_errors,
    own_kernels,
    own_services,
    second_copies,
    unresponsive_guests,
)
from pveforensics.history.guests.starts import find_failed_restarts
from pveforensics.history.jobs import (
    backup_runs,
    backup_server,
    failed_tasks,
    replication,
    stuck_locks,
    unfinished_tasks,
    zfs_send,
)
from pveforensics.history.jobs.backup_hangs import find_hung_backups
from pveforensics.history.jobs.replay import find_data_ages
from pveforensics.history.network import (
    bonds,
    corosync_traffic,
    dead_links,
    network_cards,
    network_episodes,
    packet_sizes,
    recorded_paths,
    shared_addresses,
    shared_switches,
)
from pveforensics.history.nodes import (
    devices,
    emergency_mode,
    end_records,
    failed_parts,
    first_boots,
    hangs,
    inactive_daemons,
    last_metrics,
    node_life,
    recorded_states,
    resources,
    services,
    statistics,
    ups,
)
from pveforensics.history.nodes.promised_memory import find_memory_limits
from pveforensics.history.operations import cron_runs
from pveforensics.history.storage import (
    ceph,
    ceph_heartbeats,
    ceph_settings,
    container_disks,
    damaged_data,
    disks,
    file_systems,
    missing_shares,
    removed_storages,
    split_volumes,
    storages,
    taken_controllers,
)
from pveforensics.history.storage.storage_uses import find_ceph_users, find_uses
from pveforensics.history.storage.thin_provisioning import describe_full_pools
from pveforensics.history.storage.zfs_pools import find_use_of_imported_pools
from pveforensics.index import links
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval

TRACKERS = (
    node_life.track,
    first_boots.track,
    quorum.track,
    membership.track,
    links.track,
    network_episodes.track,
    network_cards.track,
    bonds.track,
    network_cards.track_link_speeds,
    failed_joins.track,
    undated_losses.track,
    ha_daemons.track,
    crm.track,
    lock_renewal.track,
    lost_votes.track,
    downtimes.track,
    guest_changes.find_second_instances,
    second_copies.track,
    ha_dumps.track,
    lrm_restarts.track,
    end_records.track,
    emergency_mode.track,
    last_metrics.track,
    storages.track,
    unresponsive_guests.track,
    services.track,
    stopped_pmxcfs.track,
    inactive_daemons.track,
    hangs.track,
    resources.track,
    ceph.track,
    ceph_heartbeats.track,
    ceph_settings.track_fragile_pools,
    disks.track,
    damaged_data.track,
    file_systems.track,
    container_disks.track,
    split_volumes.track,
    failed_parts.track,
    failed_resumes.track,
    kvm_errors.track,
    own_services.track,
    own_kernels.track,
    devices.track,
    failed_tasks.track,
    stuck_locks.track_refusals,
    unfinished_tasks.track,
    replication.track,
    zfs_send.track,
    backup_server.track,
    devices.track_usb_hubs,
    shared_addresses.track,
    packet_sizes.track,
    statistics.track,
    ups.track,
    listed_members.track,
    membership.track_removed_nodes,
    uncollected_nodes.track,
    membership.track_announced_stops,
    recorded_states.track,
    recorded_states.track_detached_ports,
    cron_runs.track,
)

_EFFECT_TRACKERS = (
    exclusions.track_refused_moves,
    exclusions.track_maintenance,
    backup_runs.track_aborted_runs,
    backup_runs.track_closing_lines,
    exclusions.track,
    halted_guests.track,
    stuck_locks.track_holds,
    recorded_paths.track,
    dead_links.track,
    shared_switches.track,
    implied_arming.track,
    missing_shares.track,
    taken_controllers.track,
    removed_storages.track,
    erased_guests.track,
    erased_guests.track_excluded_volumes,
    downtime_reasons.track,
    failed_returns.track_late_power_offs,
    failed_returns.track_backups_without_restart,
)
_FIELD_FINDERS = (
    find_failed_restarts,
    failed_returns.find_overtaken_timeouts,
    find_data_ages,
    find_uses,
    find_ceph_users,
    find_hung_backups,
    describe_full_pools,
    find_memory_limits,
    own_services.find_logged_guests,
    services.find_idle_services,
    services.find_sdn_users,
    find_use_of_imported_pools,
    container_disks.find_subvolumes_of_full_storages,
    removed_storages.find_failed_cleanups,
    lost_votes.find_failed_qdevice_clients,
    corosync_traffic.find_cuts_of_corosync,
    backup_runs.find_guests_of_failed_jobs,
    downtime_reasons.find_starters,
    departed_guests.find_stopped_guests,
)
"""Each yields the positions of intervals with further fields for them."""


def with_effects(view: TimelineIndex, tracked: Sequence[Interval], notes: list[str]) -> list[Interval]:
    """Return the tracked intervals in their order and with more fields, followed by those that they imply."""
    intervals = list(tracked)
    for find in _FIELD_FINDERS:
        add_fields(intervals, attempt(notes, (), find, view, tracked))
    for tracker in _EFFECT_TRACKERS:
        intervals += attempt(notes, (), tracker, view, tracked)
    return intervals


def add_fields(intervals: list[Interval], found: Iterable[tuple[int, dict[str, str]]]) -> None:
    """Add fields to the intervals at the given positions."""
    for position, fields in found:
        intervals[position] = replace(intervals[position], fields={**intervals[position].fields, **fields})
