"""Compares two JSON reports: whether they are of one cluster, what became of each finding, and what changed."""
