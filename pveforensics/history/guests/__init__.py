"""Where each guest was, how it moved, and what kept it from moving."""
