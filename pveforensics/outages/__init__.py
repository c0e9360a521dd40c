"""What did not work, from when to when. Observers yield signs of failure and success, and `fold.py` makes outages of them."""
