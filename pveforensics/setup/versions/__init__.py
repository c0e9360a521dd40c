"""The versions of each configuration file, and how they differ."""
