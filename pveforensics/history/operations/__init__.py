"""Decides once for each task who asked for it, on whose behalf it ran, and what it did."""
