"""Finds what happened to a ZFS pool that was missing or suspended, and whether anything needs it."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.guests.unresponsive_guests import find_timed_out
from pveforensics.history.storage.named_storages import unmounted_path
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Storage
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_IMPORT_UNIT = "zfs-import@"
_RETURNS = ("storage.disk_attached", "storage.disk_link_up", "storage.iscsi_up", "storage.paths_back")
_STALLS = ("storage.disk_error", "storage.dataset_missing", "storage.poll_failed", "hung_task")
_LONGEST_PAUSE_US = 5 * MINUTE
"""The kernel and pvestatd repeat their messages about blocked I/O within this time."""


def end_suspension(view: TimelineIndex, outage: Interval) -> Interval:
    """End a suspension with its last sign if a disk came back. That resumes no pool, and `zpool clear` may log nothing."""
    if outage.fields["how"] != "suspended" or outage.end or outage.start is None:
        return outage
    errors = view.events_between(outage.node, outage.start.us - MINUTE, outage.start.us + MINUTE, "storage.disk_error")
    ports = {error.fields.get("port", "").partition(".")[0] for _, error in errors}
    # A disk that is back within a minute returned by itself, so nobody was there to resume the pool.
    events = view.events_between(outage.node, outage.start.us + MINUTE, FOREVER_US, *_RETURNS)
    returns = [(at, back) for at, back in events if "port" not in back.fields or back.fields["port"] in ports]
    if not returns or _is_still_suspended(view, outage.node, outage.fields["pool"]):
        return outage
    end = returns[0][0]
    for at, stall in view.events_between(outage.node, outage.start.us, FOREVER_US, *_STALLS):
        if at.us - end.us <= _LONGEST_PAUSE_US:
            end = max(end, stall.last or at)
    fields, lines = {**outage.fields, "closed_by": ClosedBy.LAST_MESSAGE}, (*outage.evidence, *_cite_returns(returns))
    return replace(outage, end=end.meant_as(Meaning.LAST_LINE), fields=fields, evidence=lines)


def _cite_returns(returns: Sequence[tuple[Instant, Event]]) -> list[Evidence]:
    """Return the lines of the first return, and of the first one on each SATA port."""
    first_of_port = {back.fields["port"]: back for _, back in reversed(returns) if "port" in back.fields}
    return list(dict.fromkeys(line for back in (returns[0][1], *first_of_port.values()) for line in back.evidence))


def _is_still_suspended(view: TimelineIndex, node: str, pool: str) -> bool:
    """Return whether the collected state shows that, or I/O is still blocked at the end of the log."""
    statuses = (status.fields for status in view.snapshots_of(node, "zpool_status", "zpool_list"))
    end_of_log = view.last_sign(node)
    states = {status.get("state") for status in statuses if status.get("pool") == pool}
    if end_of_log is None or states & {"SUSPENDED", "UNAVAIL"}:
        return True
    since = end_of_log.plus(-_LONGEST_PAUSE_US / SECOND)
    is_stalled = any((stall.last or at) >= since for at, stall in view.dated_events(node, *_STALLS))
    return is_stalled or bool(find_timed_out(view, node, since, None))


def with_export(view: TimelineIndex, outage: Interval) -> Interval:
    """Add that a missing pool had just been `unmounted`, and the name under which its subvolumes then appeared."""
    node, start, root = outage.node, outage.start, f"/{outage.fields['pool']}/"
    if outage.fields["kind"] not in ("zfs", "zfspool") or outage.fields["how"] not in ("", "missing") or start is None:
        return outage
    since_us = max(start.us - MINUTE, view.booted_us(node, start))
    events = view.events_between(node, since_us, outage.end.us + MINUTE if outage.end else FOREVER_US, "pool.unmounted")
    unmounts = [(at, f"{unmounted_path(event)}/", event.evidence[0]) for at, event in events]
    own = {path.removeprefix(root) for at, path, _ in unmounts if at <= start and path.startswith(root)}
    if "" not in own:
        return outage
    fields = {**outage.fields, "unmounted": "yes"}
    for at, path, line in unmounts:
        pool, _, dataset = path[1:].partition("/")
        # In the pool of a storage, the subvolume is back in place, or is a restored or replicated copy.
        if at > start and "subvol-" in dataset and dataset in own and _is_unused(view, node, pool, start):
            lines = (*outage.evidence[:1], line, *outage.evidence[1:])
            return replace(outage, fields={**fields, "imported_as": pool}, evidence=lines)
    return replace(outage, fields=fields)


def pool_of_unit(unit: str) -> str:
    """Return the pool that a unit imports, or an empty string. systemd escapes a hyphen in its name."""
    return unit.removeprefix(_IMPORT_UNIT).replace("\\x2d", "-") if unit.startswith(_IMPORT_UNIT) else ""


def storages_on_pool(view: TimelineIndex, node: str, pool: str, at: Instant | None) -> list[Storage]:
    """Return the storages that are in a pool, or in a directory that is named after it as its mount point is."""
    return [storage for storage in setup_of(view).storages_on(node, at) if _may_be_on_pool(storage, pool)]


def _may_be_on_pool(storage: Storage, pool: str) -> bool:
    if storage.type == "zfspool":
        return storage.options.get("pool", "").partition("/")[0] == pool
    return pool in storage.options.get("path", "").split("/")


def find_use_of_imported_pools(
    view: TimelineIndex, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the `pool` of each failed import unit, and as `pool_use` whether it is `imported` after all or `unused`."""
    for position, outage in enumerate(intervals):
        if outage.qualified_state != "service.down" or not (pool := pool_of_unit(outage.fields["unit"])):
            continue
        use = ""
        if setup_of(view).is_listed_pool(outage.node, pool):
            use = "imported"
        elif _is_unused(view, outage.node, pool, outage.start):
            use = "unused"
        yield position, {"pool": pool, "pool_use": use}


def _is_unused(view: TimelineIndex, node: str, pool: str, at: Instant | None) -> bool:
    """Return whether storage.cfg is known, and neither a storage nor a path in the options of a guest names a pool."""
    setup = setup_of(view)
    if not setup.storages(at).value or storages_on_pool(view, node, pool, at):
        return False
    guests = filter(None, (setup.guest(sid, at).value for sid in setup.guest_ids))
    for guest in (guest for guest in guests if guest.current_node == node):
        raw_options = (entry.value for entry in guest.lxc_entries)
        values = (*guest.options.values(), *(disk.volume for disk in guest.disks), *raw_options)
        if any(f"/{pool}" in value for value in values):
            return False
    return True
