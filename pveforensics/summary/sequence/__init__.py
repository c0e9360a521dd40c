"""Words the rows that `incidents/sequence/` has built and chosen."""
