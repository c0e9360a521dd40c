"""How incidents and failed jobs ended, as far as the bundle shows that."""
