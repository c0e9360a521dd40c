"""Finds the newest timestamp of a bundle, at which its configuration and last state are taken to hold."""

from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import written_files
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.timebase import Instant


@remembered
def end_of_logs(view: TimelineIndex) -> Instant | None:
    """Return the latest time in any log, or None if the bundle has no dated log."""
    return max(filter(None, map(view.last_sign, view.nodes)), default=None)


@remembered
def newest_time(view: TimelineIndex) -> Instant | None:
    """Return the latest time of any log, status file or command output, or None if nothing dates the bundle.

    The runs of replication jobs do not count. A job may have been disabled long ago, and would always look current.
    """
    stated = (dump.at for dump in view.timeline.snapshots)
    written = (at for at, _, _ in written_files(view))
    return max(filter(None, (end_of_logs(view), *stated, *written)), default=None)
