"""Stores routine log lines compactly, and selects the relevant ones once the events are known."""
