"""What happened to links, NICs and the paths between nodes."""
