"""Looks up the events, files and command output of a bundle by node, kind and time."""
