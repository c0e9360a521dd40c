"""Small helpers that know nothing about clusters, and that every stage may use."""
