"""The trackers of a node's boots, services, hardware and load."""
