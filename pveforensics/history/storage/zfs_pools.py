"""Finds whether anything needs the pool of a failed import unit."""

from collections.abc import Iterator, Sequence

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Storage
from pveforensics.timebase import Instant

_IMPORT_UNIT = "zfs-import@"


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
