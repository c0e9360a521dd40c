"""Reads the names of guests, and where they are running, from command output and incidental log messages."""

import re
from collections.abc import Iterator, Mapping, Sequence
from operator import itemgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.first_instances import unlogged_first_instances
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.index.by_node import remembered
from pveforensics.index.command_outputs import GUEST_TYPES, listed_as_running, listed_guests
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval

_NAME_IN_COMMAND = LazyPattern(r"/usr/bin/kvm -id (?P<vmid>\d+) -name '?(?P<name>[\w.-]+)[ ,']", re.ASCII)


@remembered
def listed_names(view: TimelineIndex) -> Mapping[str, str]:
    """Return the names in guest lists and logged QEMU command lines by `vm:100`."""
    failures = (event for node in sorted(view.nodes) for event in view.events_of(node, "guest.start_failed"))
    commands = filter(None, (_NAME_IN_COMMAND.search(event.fields.get("reason", "")) for event in failures))
    logged = {f"vm:{command['vmid']}": command["name"] for command in commands}
    return logged | {guest: row["guest"] for guest, _, row in listed_guests(view) if row.get("guest")}


def guest_sightings(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield a `seen` change for each replication run that found its guest running, and for unlogged instances."""
    yield from (instance.sighting for instance in unlogged_first_instances(view).values())
    for node in sorted(view.nodes):
        for at, event in view.dated_events(node, "replication.run_guest"):
            if event.fields.get("running", "0") != "0":
                guest = f"{event.fields.get('gtype', 'vm').lower()}:{event.fields.get('vmid', '')}"
                yield GuestChange(at, guest, GuestChangeKind.SEEN, node, evidence=event.evidence[:1])


def dated_listings(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield a `seen` change for each guest that command output with a known time shows running."""
    for (guest, node), (dump, row) in listed_as_running(view).items():
        if dump.at is not None:
            yield GuestChange(dump.at, guest, GuestChangeKind.SEEN, node, evidence=lines_of_rows(dump, row))


def listed_processes(view: TimelineIndex) -> dict[str, GuestChange]:
    """Return the guests that a dated guest list shows running. Unlike the HA status, such a list shows processes."""
    return {
        guest: GuestChange(dump.at, guest, GuestChangeKind.SEEN, dump.node, evidence=lines_of_rows(dump, row))
        for guest, dump, row in listed_guests(view)
        if dump.at is not None and row.get("status") == "running"
    }


def listed_as_stopped(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield the guests that their newest dated listing shows as stopped, unless another node lists them as running."""
    dated = ((guest, (dump.at, dump, row)) for guest, dump, row in listed_guests(view) if dump.at is not None)
    for guest, listings in group_by_key(dated).items():
        newest_by_node = {dump.node: (at, dump, row) for at, dump, row in sorted(listings, key=itemgetter(0))}
        if all(row.get("status") == "stopped" for _, _, row in newest_by_node.values()):
            at, dump, row = max(newest_by_node.values(), key=itemgetter(0))
            yield GuestChange(at, guest, GuestChangeKind.SEEN, dump.node, evidence=lines_of_rows(dump, row))


def undated_listings(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `guest:<sid>` listed, without a time, for each guest on which all undated command output agrees."""
    shown = listed_guests(view, GUEST_TYPES | {"qm_status": "vm"})
    listings = group_by_key((guest, (dump, row)) for guest, dump, row in shown)
    for guest, rows in listings.items():
        dump, row = rows[0]
        is_unanimous = len({(each.node, line.get("status")) for each, line in rows}) == 1
        if is_unanimous and dump.at is None and row.get("status") in ("running", "stopped"):
            fields = {"node": dump.node, "status": row["status"]}
            yield Interval(f"guest:{guest}", "listed", None, None, fields, lines_of_rows(dump, row))


def guests_listed_as_running(view: TimelineIndex) -> set[str]:
    """Return the guests that any command output shows running."""
    return {guest for guest, _ in listed_as_running(view)}


def confirm_by_listing(view: TimelineIndex, run: Interval, own_downtimes: Sequence[Interval]) -> Interval:
    """Give a running guest the basis `listed` if command output from after its start shows it running on that node."""
    node = run.fields["node"]
    listed = listed_as_running(view).get((run.guest, node))
    if listed is None or run.start is None:
        return run
    dump, row = listed
    if dump.at is not None:
        is_later = dump.at.us >= run.start.us
    else:  # Undated output is later if the guest was on another node before each of its downtimes.
        is_later = all(down.fields["node_before"] not in ("", node) for down in own_downtimes)
    if not is_later:
        return run
    return replace(run, fields={**run.fields, "basis": "listed"}, evidence=(*run.evidence, *lines_of_rows(dump, row)))
