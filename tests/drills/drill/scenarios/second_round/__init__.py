"""The scenarios that were written for the round `customers-2`. The name of a module is the kind of its scenarios."""

from . import everyday, fencing, guest_start, ha_disk, healthy, lock, network, replica, service

__all__ = ["everyday", "fencing", "guest_start", "ha_disk", "healthy", "lock", "network", "replica", "service"]
