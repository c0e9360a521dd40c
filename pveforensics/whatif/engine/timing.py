"""The time from a failure until HA orders a start. The boot of the guest comes on top."""

from collections.abc import Container

from pveforensics.whatif.outcome import RecoveryDelay

WATCHDOG_S = 60
"""The watchdog resets a node that has not renewed its HA lock for this long."""

ROUND_S = 10
"""The master and the nodes each act once in this time."""

DELAY_S = {
    # The lock of the lost node expires after 120 seconds.
    RecoveryDelay.NODE_LOST: 125,
    # The lock of the master expires first, and the new master then waits 60 seconds before it fences.
    RecoveryDelay.MASTER_LOST: 185,
    # The node has released its lock, so only the wait of 60 seconds remains.
    RecoveryDelay.PLANNED_STOP: 80,
}


def delay_after_loss(master: str | None, lost: Container[str]) -> RecoveryDelay:
    """Return the case for nodes that are lost without warning."""
    return RecoveryDelay.MASTER_LOST if master in lost else RecoveryDelay.NODE_LOST
