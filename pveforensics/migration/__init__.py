"""Loads a stored JSON report and brings it up to date. No other package knows the shapes of earlier releases."""
