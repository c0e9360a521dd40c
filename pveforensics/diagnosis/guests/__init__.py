"""Starts from the guests that should work and do not, and follows each down to its first unmet requirement."""
