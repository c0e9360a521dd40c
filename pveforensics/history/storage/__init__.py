"""Who was affected when a storage failed."""
