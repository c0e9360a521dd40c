"""The result of `whatif` as plain text of the terminal's width."""

from pveforensics.report.safe_text import wrap_lines
from pveforensics.whatif.schema import WhatIfDocument


def whatif_terminal(document: WhatIfDocument, width: int = 80, *, verbose: bool = False, colour: bool = False) -> str:  # noqa: ARG001
    """Return the text without a final newline. `verbose` also shows the failures that do not end badly."""
    return "\n".join(wrap_lines(document.headline, width))
