"""Why the main failure of an incident happened, and how certain that is."""
