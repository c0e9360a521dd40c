"""Writes "What happened" from the templates in `rules/stories`, a general form and shared parts. Start at `teller`."""
