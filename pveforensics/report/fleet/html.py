"""The overview of a fleet: a single page in the look of the post-mortem, readable without JavaScript."""

from pveforensics.fleet_schema import FleetDocument
from pveforensics.model import WallClock
from pveforensics.report.clock import ReportClock
from pveforensics.report.fleet.content import named_clusters
from pveforensics.report.html import render_page


def overview_html(document: FleetDocument) -> str:
    """Return the page; equal documents give equal bytes."""
    clock = ReportClock(WallClock(), None)
    return render_page(
        "fleet/page.html.j2", clock, title="Fleet overview", markdown="", clusters=named_clusters(document)
    )
