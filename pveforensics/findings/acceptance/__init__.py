"""The known findings that a user accepts with `--accept`."""
