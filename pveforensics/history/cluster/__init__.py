"""What happened to corosync, quorum and the HA manager."""
