"""Words what follows the timed list of an incident: its mechanism, its cause, its lost data and what is unknown."""
