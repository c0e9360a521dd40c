"""The trackers, each of which derives one kind of interval from the indexed timeline."""
