"""What the metrics show before each incident: the series for its charts, and the text above them."""
