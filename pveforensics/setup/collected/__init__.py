"""The configuration as it was collected. It says nothing certain about earlier times."""
