"""Formats the document of `compare` for the terminal, as Markdown and as a page."""
