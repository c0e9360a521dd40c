"""What each incident did to the guests."""
