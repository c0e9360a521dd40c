"""Starts from what should work and does not, and follows it down to the first requirement that is unmet."""
