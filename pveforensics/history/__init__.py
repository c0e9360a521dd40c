"""What happened: events and the setup of their time become intervals, boots and partitions."""
