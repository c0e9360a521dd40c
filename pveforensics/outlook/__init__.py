"""What would fail next, given the collected configuration and the last known state."""
