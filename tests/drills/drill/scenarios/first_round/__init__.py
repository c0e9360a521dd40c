"""The scenarios that were written for the round `customers-1`. The name of a module is the kind of its scenarios."""

from . import everyday, fencing, ha_disk, healthy, lock, network, power, quorum, replica, service

__all__ = ["everyday", "fencing", "ha_disk", "healthy", "lock", "network", "power", "quorum", "replica", "service"]
