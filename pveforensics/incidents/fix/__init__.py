"""Decides what fixed an incident. No other package marks a step as part of the repair."""
