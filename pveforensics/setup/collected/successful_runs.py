"""Finds the successful runs of a replication job in the snapshots that they left."""

from pveforensics.index.logged_runs import instants_of_epochs
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import copied_runs
from pveforensics.timebase import Instant


def runs_copied_to(configuration: Configuration, node: str, job_id: str) -> list[Instant]:
    """Return the runs of a job that left a snapshot of any disk on the node."""
    listing = configuration.listing(node)
    snapshots_of_disks = (listing.snapshots[dataset] for dataset in listing.datasets_of_job(job_id))
    return instants_of_epochs(epoch for snapshots in snapshots_of_disks for epoch in copied_runs(snapshots, job_id))
