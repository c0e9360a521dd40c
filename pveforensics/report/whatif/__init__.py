"""Formats the document of `whatif` for the terminal, as Markdown and as a page."""
