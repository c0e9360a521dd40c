"""What was changed on the nodes, when, by whom, and from which value to which."""
