"""Plays failures through a cluster's configuration and last state, and predicts what happens to each guest."""
