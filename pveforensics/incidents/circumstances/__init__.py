"""Finds what a report tells around its decisions, such as a clue or a later stop. It returns values and no sentences."""
