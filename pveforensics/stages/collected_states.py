"""Finds the states that need the collected configuration: symptoms, unmet requirements and risks."""

from collections.abc import Callable, Iterable, Sequence

from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.findings.replicas import diverged_replicas, recovered_guests
from pveforensics.findings.requirements import (
    address_conflicts,
    guest_requirements,
    node_requirements,
    storages_and_jobs,
    transfer_obstacles,
    unmounted_storages,
)
from pveforensics.findings.requirements.storages_and_jobs import find_lost_servers
from pveforensics.history.registry import add_fields
from pveforensics.history.storage.removed_storages import mark_explained_needs
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import History, Interval
from pveforensics.model.backups import GuestBackup
from pveforensics.outages.checked_scope import find_scope
from pveforensics.outages.symptoms import (
    backup_freezes,
    backup_states,
    backup_stops,
    bridge_ports,
    cut_off_guests,
    detached_ports,
    disconnected_guests,
    dumped_states,
    ended_lockouts,
    gap_effects,
    hung_daemons,
    missed_runs,
    network_restarts,
    node_tasks,
    recorded_uplinks,
    replication_runs,
    web_proxy,
)
from pveforensics.outages.symptoms.backup_states import find_guest_backups, find_outdated_backups
from pveforensics.outages.symptoms.disks_left_behind import find_disks_left_behind
from pveforensics.outages.symptoms.lone_losses import find_lone_losses
from pveforensics.outlook import failback, listed_ha_guests, pending_faults
from pveforensics.outlook.risks import cluster, guests, storage_growth
from pveforensics.setup.collected.configuration import Configuration

CONFIGURATION_TRACKERS: tuple[Callable[[TimelineIndex, Configuration, Sequence[Interval]], Iterable[Interval]], ...] = (
    diverged_replicas.track,
    replication_runs.track,
    recovered_guests.track,
    recovered_guests.track_current_replicas,
    failback.track,
    backup_states.track_full_storages,
    missed_runs.track,
    gap_effects.track,
    bridge_ports.track,
    bridge_ports.track_missing_bridges,
    hung_daemons.track,
    web_proxy.track_certificates,
    web_proxy.track_workers,
    cut_off_guests.track,
    detached_ports.track,
    network_restarts.track,
    disconnected_guests.track,
    disconnected_guests.track_undone,
    ended_lockouts.track,
    backup_freezes.track,
    backup_stops.track,
    listed_ha_guests.track,
    node_tasks.locked_guests,
    node_tasks.incomplete_snapshots,
    cluster.track,
    guests.track,
    storage_growth.track,
    dumped_states.failed_units,
    dumped_states.expired_certificates,
    dumped_states.damaged_packets,
    dumped_states.installed_packages,
    dumped_states.broken_upgrades,
    node_requirements.track,
    address_conflicts.track,
    address_conflicts.track_stopped_copies,
    transfer_obstacles.track,
    unmounted_storages.track,
    pending_faults.track,
    guest_requirements.track,
    storages_and_jobs.track,
)
"""The trackers that need the configuration. Each of them runs independently."""

_FIELD_FINDERS = (
    find_lost_servers,
    find_lone_losses,
    gap_effects.find_storages_in_gaps,
    gap_effects.find_possible_bridges,
    find_disks_left_behind,
    cut_off_guests.find_guests_behind_nics,
    recorded_uplinks.find_extent,
    backup_freezes.find_unsafe_retries,
    replication_runs.find_refused_keys,
    replication_runs.find_departed_jobs,
)
"""Each yields the positions of intervals with further fields for them."""


def add_collected_states(
    view: TimelineIndex, configuration: Configuration, history: History, notes: list[str]
) -> History:
    """Return the history with the states of the configuration trackers, and with the last backup of each guest."""
    new_intervals: list[Interval] = []
    for tracker in CONFIGURATION_TRACKERS:
        new_intervals += attempt(notes, (), tracker, view, configuration, history.intervals)
    intervals = list(history.intervals)
    for find in _FIELD_FINDERS:
        add_fields(intervals, attempt(notes, (), find, view, configuration, history.intervals))
    new_intervals = mark_explained_needs(intervals, new_intervals)
    intervals = guest_requirements.mark_blocked_tasks(intervals, new_intervals)
    guest_backups: tuple[GuestBackup, ...] = attempt(
        notes, (), find_guest_backups, view, configuration, (*intervals, *new_intervals)
    )
    new_intervals += attempt(notes, (), find_outdated_backups, view, configuration, guest_backups)
    scope = attempt(notes, history.scope, find_scope, view, configuration, history)
    return replace(history, intervals=(*intervals, *new_intervals), guest_backups=guest_backups, scope=scope)
