"""Decides what concerns the one guest of `--guest`."""
