"""Nodes that `pvecm status` lists as members of a quorate cluster, which shows that they were online at that time."""

from collections.abc import Iterator

from pveforensics.history.evidence import lines_of_rows
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Interval


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<name>` `listed` for each member, without a time if the output has none."""
    return tuple(_listings(view))


def _listings(view: TimelineIndex) -> Iterator[Interval]:
    for dump in view.dumps("quorum_status"):
        if dump.fields.get("quorate") != "yes":
            continue
        members = (row for row in dump.rows if row.get("nodeid", "0") != "0")  # The QDevice has the id 0.
        for row in members:
            subject = f"node:{view.resolve(row['nodeid'])}"
            yield Interval(subject, "listed", dump.at, dump.at, evidence=lines_of_rows(dump, row))
