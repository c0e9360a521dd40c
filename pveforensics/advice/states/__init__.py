"""Finds the states that need a repair at the end of the logs. The sentences are in `rules/repairs`."""

from collections.abc import Callable, Iterable

from pveforensics.advice.states.context import Need, StateContext
from pveforensics.advice.states.replicas import find_replica_needs

FINDERS: tuple[Callable[[StateContext], Iterable[Need]], ...] = (
    # Within one stage and incident, repairs are carried out in this order.
    find_replica_needs,
)
"""The guests that are down are found afterward, because their start depends on these repairs."""
