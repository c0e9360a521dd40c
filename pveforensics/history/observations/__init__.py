"""The signs that something worked or failed, by their source. Only `history/outages.py` decides what they mean."""
