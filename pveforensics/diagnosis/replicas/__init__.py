"""What has become of the newer data that a recovery onto a replica left on the old node."""
