"""What one collection shows to be broken or working."""
