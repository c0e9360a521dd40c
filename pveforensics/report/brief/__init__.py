"""The brief: one static page about one incident, for readers outside the team."""
