"""Reads the samples of all nodes, guests and storages that each node of a cluster records."""
