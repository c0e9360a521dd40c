"""The error lines that have no rule of their own."""
