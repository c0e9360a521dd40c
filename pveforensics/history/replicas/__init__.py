"""What a recovery onto a replica meant for the data of a guest."""
