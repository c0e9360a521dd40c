"""The time zone in which a report shows times."""

from collections.abc import Sequence

from pveforensics.model import NodeInfo, WallClock, read_year_sources
from pveforensics.timebase import (
    find_main_zone,
)


def find_wall_clock(nodes: Sequence[NodeInfo]) -> WallClock:
    """Return the time zone of most nodes that have logs, or UTC if the bundle shows none."""
    seen = [node for node in nodes if node.in_bundle] or nodes
    zone = find_main_zone(node.timezone for node in seen)
    years = [main for node in seen for main in read_year_sources(node.year_sources, node.year_basis)[:1]]
    is_year_assumed = bool(years) and all(source.is_assumed for source in years)
    name = "UTC" if zone is None or zone in ("Etc/UTC", "Etc/GMT") else zone
    return WallClock(name, assumed=bool(seen) and zone is None, year_assumed=is_year_assumed)
