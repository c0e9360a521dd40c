"""What the overview page and the terminal summary of a fleet both say."""

from pveforensics.fleet_schema import FleetCluster, FleetDocument

MOST_CLUSTERS = 500


def named_clusters(document: FleetDocument) -> list[FleetCluster]:
    """Return the clusters that the page names, the most urgent first. It links the `report` of each that has one."""
    return document.clusters[:MOST_CLUSTERS]
