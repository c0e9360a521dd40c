"""The trackers of guests and their tasks."""
