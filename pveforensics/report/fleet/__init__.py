"""The overview page and the terminal summary of `fleet`, made from the fleet document alone."""
