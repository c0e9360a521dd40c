"""The summary of a fleet as plain text of the terminal's width, in color only on request."""

from pveforensics.fleet_schema import FleetDocument
from pveforensics.report.safe_text import wrap_lines
from pveforensics.report.terminal import BOLD, PLAIN, WIDTH
from pveforensics.wording import count_words


def fleet_terminal(document: FleetDocument, width: int = WIDTH, *, colour: bool = False) -> str:
    """Return the text without a final newline."""
    totals = document.totals
    text = "\n".join(
        wrap_lines(f"{count_words(totals.clusters, 'cluster')} in {count_words(totals.files, 'file')}.", width)
    )
    return f"{BOLD}{text}{PLAIN}" if colour else text
