"""The signs that something worked or failed which need the collected state. `history/outages.py` folds them."""
