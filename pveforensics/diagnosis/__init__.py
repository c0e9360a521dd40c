"""Joins the history with the collected state, to find what is still broken and why."""
