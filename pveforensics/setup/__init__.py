"""What was configured at a time."""
