"""Looks up the guests in command output."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot

GUEST_TYPES = {"qm_list": "vm", "pct_list": "ct"}


def listed_guests(
    view: TimelineIndex, types: Mapping[str, str] = GUEST_TYPES
) -> Iterator[tuple[str, Snapshot, Mapping[str, str]]]:
    """Yield each guest in the command output of these kinds, with the output and the row that lists it."""
    for dump in view.dumps(*types):
        for row in dump.rows:
            yield f"{types[dump.kind]}:{row.get('vmid', '')}", dump, row
    yield from _reported_by_pvestatd(view)


@remembered
def _reported_by_pvestatd(view: TimelineIndex) -> list[tuple[str, Snapshot, Mapping[str, str]]]:
    """Return the last status of the guests that no list has, as when `qm list` timed out. Each has its own time."""
    listed = {row.get("vmid") for dump in view.dumps(*GUEST_TYPES) for row in dump.rows}
    reports: list[tuple[str, Snapshot, Mapping[str, str]]] = []
    for dump in view.dumps("guest_states"):
        for row in dump.rows:
            sent = row_time(view, dump.node, row["time"])
            if sent and row["node"] == dump.node and row["vmid"] not in listed:
                reports.append((f"{row['type']}:{row['vmid']}", replace(dump, at=sent), row))
    return reports


@remembered
def listed_as_running(view: TimelineIndex) -> Mapping[tuple[str, str], tuple[Snapshot, Mapping[str, str]]]:
    """Return the row that shows a guest running, by guest and node."""
    found = {}
    for dump in view.dumps("ha_status"):
        for row in dump.rows:
            # A node without quorum shows an outdated status.
            if row.get("status") == "started" and dump.fields.get("quorate") != "no":
                found[row.get("name", ""), view.resolve(row.get("node", ""))] = dump, row
    for guest, dump, row in listed_guests(view):
        if row.get("status") == "running":
            found[guest, dump.node] = dump, row
    return found
