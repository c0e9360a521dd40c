"""Finds the states that need a repair at the end of the logs. The sentences are in `rules/repairs`."""

from collections.abc import Callable, Iterable

from pveforensics.advice.needs import Need
from pveforensics.advice.states.ceph import find_ceph_faults
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.double_runs import find_double_runs
from pveforensics.advice.states.failed_starts import find_failed_starts
from pveforensics.advice.states.file_systems import find_read_only_file_systems
from pveforensics.advice.states.full_storages import find_damaged_thin_pools, find_full_storages
from pveforensics.advice.states.ha_guests import find_failed_ha_guests
from pveforensics.advice.states.locks import find_incomplete_guests, find_stale_locks
from pveforensics.advice.states.nodes import find_lost_quorum, find_missing_nodes, find_stopped_corosync
from pveforensics.advice.states.replicas import find_replica_needs
from pveforensics.advice.states.services import find_failed_services, find_suspended_daemons
from pveforensics.advice.states.shares import find_unavailable_shares
from pveforensics.advice.states.transfers import find_closed_nodes, find_failed_migrations

FINDERS: tuple[Callable[[StateContext], Iterable[Need]], ...] = (
    # Within one stage and incident, repairs are carried out in this order.
    find_damaged_thin_pools,
    find_full_storages,
    find_ceph_faults,
    find_unavailable_shares,
    find_read_only_file_systems,
    find_stopped_corosync,
    find_missing_nodes,
    find_lost_quorum,
    find_failed_services,
    find_suspended_daemons,
    find_closed_nodes,
    find_replica_needs,
    find_double_runs,
    find_stale_locks,
    find_incomplete_guests,
    find_failed_ha_guests,
    find_failed_starts,
    find_failed_migrations,
)
"""The guests that are down are found afterward, because their start depends on these repairs."""
