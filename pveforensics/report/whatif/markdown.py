"""The result of `whatif` as Markdown."""

from pveforensics.report.markdown import MARKDOWN
from pveforensics.report.safe_text import as_one_line
from pveforensics.whatif.schema import WhatIfDocument


def whatif_markdown(document: WhatIfDocument) -> str:
    """Return the Markdown, with a final newline."""
    return MARKDOWN.escape(as_one_line(document.headline)) + "\n"
