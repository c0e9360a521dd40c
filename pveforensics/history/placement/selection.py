"""Chooses the node for an HA resource, as `select_service_node` in pve-ha-manager:src/PVE/HA/Manager.pm does."""

from enum import StrEnum

from msgspec import Struct


class ChoiceReason(StrEnum):
    """The step of the selection that left a single node, or none."""

    ONLY_NODE = "only_node"  # No other node is online.
    RULE = "rule"  # The group or node affinity rule allows or prefers only this node.
    APART = "apart"  # The other nodes host guests that it must be kept apart from.
    TOGETHER = "together"  # The node hosts the guests that it must be kept together with.
    MAINTENANCE_ENDED = "maintenance_ended"  # The guest returns to the node that it left for maintenance.
    FEWEST_GUESTS = "fewest_guests"
    FIRST_NAME = "first_name"  # Several nodes have the fewest guests.
    SCHEDULER = "scheduler"  # The static or dynamic scheduler chooses by load.
    NONE_ONLINE = "none_online"  # No node is online.
    NONE_ALLOWED = "none_allowed"  # No node of the strict rule or restricted group is online.
    NONE_APART = "none_apart"  # All nodes of the highest priority host guests that it must be kept apart from.
    NONE_TOGETHER = "none_together"  # The guests that it must be kept together with run on a node that it cannot use.
    NONE_UNTRIED = "none_untried"  # The start has failed on all nodes of the highest priority.


class NodeChoice(Struct, frozen=True):
    """The node that HA chooses, or None, and the reason.

    `candidates` are the nodes that the rules leave, before their load is compared. `guests` is the number of guests
    that HA counts on the chosen node. `rule` is the ID of the guest's group or node affinity rule, and `related` are
    the guests that it is kept apart from or together with, if they decided.
    """

    node: str | None
    reason: ChoiceReason
    candidates: tuple[str, ...] = ()
    guests: int = 0
    rule: str = ""
    related: tuple[str, ...] = ()
