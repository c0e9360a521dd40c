"""Planned stops of corosync, which every member logs with the ID of the node that stops."""

from pveforensics.index.corosync_runs import ANNOUNCED
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return a `stop_announced` interval of `node:<n>` for each line that announces a stop of its corosync."""
    return tuple(
        Interval(f"node:{view.resolve(event.fields['node'])}", "stop_announced", at, at, {}, event.evidence[:1])
        for at, event in view.events_of_all(ANNOUNCED)
        if "node" in event.fields
    )
