"""Where each guest was, how it moved, and when it was down or hung."""
