"""The result of `whatif` as a page."""

from markupsafe import escape

from pveforensics.whatif.schema import WhatIfDocument


def whatif_html(document: WhatIfDocument) -> str:
    """Return the page; equal documents give equal bytes."""
    return f"<!doctype html>\n<h1>{escape(document.headline)}</h1>\n"
