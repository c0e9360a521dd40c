"""The recommended steps, adapted to the state of the cluster and ordered by urgency."""
