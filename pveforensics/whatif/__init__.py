"""Predicts what a cluster would do after a failure, from its configuration and its last state."""
