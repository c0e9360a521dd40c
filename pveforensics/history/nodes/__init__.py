"""What happened to each node: its boots, services, hardware and load."""
