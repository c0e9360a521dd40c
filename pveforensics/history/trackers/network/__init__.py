"""The trackers of links, NICs and the paths between nodes."""
