"""The trackers of corosync, quorum and the HA manager."""
