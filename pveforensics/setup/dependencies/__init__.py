"""Builds the model of what needs what from the configuration and the command output in a bundle."""
