"""Adds the merged logs of all nodes around each incident to a case."""
