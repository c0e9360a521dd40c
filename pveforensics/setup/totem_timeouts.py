"""Calculates how long corosync takes to form a new membership after it has lost a node without warning."""

from collections.abc import Iterable
from typing import NamedTuple

from pveforensics.model import Cluster, Event

DEFAULT_TOKEN_MS, DEFAULT_COEFFICIENT_MS = 3000, 650
"""The defaults of corosync 3.1 and later (corosync:exec/totemconfig.c)."""

CONSENSUS_PER_TOKEN = 1.2
"""The consensus timeout is this multiple of the runtime token unless corosync.conf sets it."""

NEW_COEFFICIENT_MS = 125
"""The token coefficient that new clusters get, and that the manual recommends for large ones."""

LONG_MEMBERSHIP_MS, SAFE_MEMBERSHIP_MS = 45_000, 30_000
"""HA fences after 50 to 60 s without a membership. The advice aims at the second value, which leaves a margin."""


class TotemTimeouts(NamedTuple):
    """The timeouts in milliseconds. `runtime` is `token` plus `coefficient` for each node beyond two."""

    token: int
    coefficient: int
    runtime: int
    consensus: int

    @property
    def membership(self) -> int:
        """The time from the loss of a node until a new membership has formed."""
        return self.runtime + self.consensus

    @property
    def is_long(self) -> bool:
        """Whether HA may fence healthy nodes before a new membership has formed."""
        return self.membership >= LONG_MEMBERSHIP_MS


def totem_timeouts(cluster: Cluster) -> TotemTimeouts:
    """Return the timeouts of a cluster, with the defaults for those that it does not set."""
    token = cluster.token_ms if cluster.token_ms is not None else DEFAULT_TOKEN_MS
    coefficient = cluster.token_coefficient_ms if cluster.token_coefficient_ms is not None else DEFAULT_COEFFICIENT_MS
    runtime = token + max(0, len(cluster.members) - 2) * coefficient
    return TotemTimeouts(token, coefficient, runtime, cluster.consensus_ms or round(CONSENSUS_PER_TOKEN * runtime))


def logged_membership_us(token_losses: Iterable[Event]) -> int:
    """Return the longest sum of the token and consensus timeouts that these messages state, or 0 if none does."""
    longest_us = 0
    for event in token_losses:
        timeouts_ms = (event.fields.get("token_ms", "0"), event.fields.get("consensus_ms", "0"))
        if all(text.isdecimal() and len(text) < 7 for text in timeouts_ms):
            longest_us = max(longest_us, sum(map(int, timeouts_ms)) * 1000)
    return longest_us
