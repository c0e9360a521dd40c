"""Finds the states that need a repair at the end of the logs. The sentences are in `rules/repairs`."""

from collections.abc import Callable, Iterable

from pveforensics.advice.states.context import Need, StateContext
from pveforensics.advice.states.nodes import find_lost_quorum, find_missing_nodes, find_stopped_corosync
from pveforensics.advice.states.replicas import find_replica_needs
from pveforensics.advice.states.services import find_failed_services

FINDERS: tuple[Callable[[StateContext], Iterable[Need]], ...] = (
    # Within one stage and incident, repairs are carried out in this order.
    find_stopped_corosync,
    find_missing_nodes,
    find_lost_quorum,
    find_failed_services,
    find_replica_needs,
)
"""The guests that are down are found afterward, because their start depends on these repairs."""
