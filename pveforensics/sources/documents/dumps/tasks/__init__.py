"""Readers of task lists and task logs."""
