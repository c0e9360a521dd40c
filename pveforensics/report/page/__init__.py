"""The parts that only the full HTML report has, and their layout."""
