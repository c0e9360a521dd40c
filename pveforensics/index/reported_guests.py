"""The last status that pvestatd reported for each guest. Without `collect`, that is the only list of guests."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import copy_of_file
from pveforensics.index.row_times import end_of_logs, is_after_window, row_time
from pveforensics.index.storage_status import POLL_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot
from pveforensics.timebase import Instant


class ReportedGuest(NamedTuple):
    """The `row` of a guest. `dump` has the node of the guest and the time of the report.

    `age_s` is how long before the collection, or else before the end of the logs, the report was sent.
    """

    dump: Snapshot
    row: Mapping[str, str]
    age_s: float


@remembered
def reported_guests(view: TimelineIndex) -> Mapping[tuple[str, str], ReportedGuest]:
    """Return the reports by guest and node, for the nodes of the bundle."""
    reports = {}
    for node in sorted(view.nodes):
        collected = view.snapshots_of(node, "guest_states")
        for guest, dump, row in _collected_rows(view, node) if collected else _rows_of_status_file(view, node):
            if sent := row_time(view, node, row["time"]):
                age_s = (dump.at or end_of_logs(view) or sent).seconds_since(sent)
                reports[guest, node] = ReportedGuest(replace(dump, node=node, at=sent), row, age_s)
    return reports


_Row = tuple[str, Snapshot, Mapping[str, str]]


def _collected_rows(view: TimelineIndex, node: str) -> Iterator[_Row]:
    for dump in view.snapshots_of(node, "guest_states"):
        yield from ((f"{row['type']}:{row['vmid']}", dump, row) for row in dump.rows if row["node"] in ("", node))


def _rows_of_status_file(view: TimelineIndex, node: str) -> Iterator[_Row]:
    """Yield the guests of a node from the copy of /etc/pve/.rrd with its newest report.

    That file does not name the node of a guest. A row from before the node's last round is that of a former node.
    """
    rounds = _last_rounds(view).get(node)
    if not rounds:
        return
    polled, dump = max(rounds, key=lambda each: (each[0], each[1].node == node))
    if is_after_window(view, polled):
        return  # The samples before `--until` show what ran then.
    owners = _owners_by_copy(view).get(copy_of_file(dump), {})
    for row in dump.rows:
        guest, owner = owners.get(row.get("vmid", ""), ("", ""))
        sent = row_time(view, node, row["time"]) if owner == node else None
        if sent and polled.seconds_since(sent) < POLL_S:
            yield guest, dump, row


@remembered
def _last_rounds(view: TimelineIndex) -> Mapping[str, list[tuple[Instant, Snapshot]]]:
    """Return when each node last reported its own status, according to each copy."""
    rows = (
        (view.resolve(row["name"]), dump, row) for dump in view.dumps("metrics") for row in dump.rows if row["name"]
    )
    return group_by_key((node, (at, dump)) for node, dump, row in rows if (at := row_time(view, node, row["time"])))


@remembered
def _owners_by_copy(view: TimelineIndex) -> Mapping[str, Mapping[str, tuple[str, str]]]:
    """Return the ID and the node of each guest by its number, for each copy of /etc/pve."""
    owners: dict[str, dict[str, tuple[str, str]]] = {}
    for file in view.dumps("guest_config"):
        vmid = file.fields.get("vmid", "")
        guest = f"{file.fields.get('type', 'vm')}:{vmid}"
        if vmid:
            owners.setdefault(copy_of_file(file), {})[vmid] = guest, view.resolve(file.fields.get("node") or file.node)
    return owners
