"""Tracks damaged data on all replicas of a ZFS or btrfs block."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import dropwhile

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.evidence import distinct_lines, line_of_field
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval, Snapshot
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import VolumeOwner
from pveforensics.timebase import SECOND, Instant

_OFFSET = LazyPattern(r"\boffset=(\w+)")
_BTRFS_PLACE = LazyPattern(
    r"error at logical (?P<block>\d+) on dev (?P<disk>[^\s,]+)|csum failed (?P<file>root -?\d+ ino \d+ off \d+) .*mirror (?P<mirror>\d+)"
)
_WRONG_DATA = LazyPattern(r"csum failed|checksum error|unable to fixup|corrupt [1-9]")
_ROOT = LazyPattern(r"\broot (\d+)")
_LOST_FILES = "ermanent errors have been detected in the following files:"
_GUEST_DISK = LazyPattern(r"\b(?P<kind>vm|subvol|base)-(?P<vmid>\d{3,9})-(?:disk|state|cloudinit)")


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return `pool:<name>@<n>` damaged, data_lost or replica_damaged.

    A pool is `damaged` if several disks show the same damage, and `data_lost` if that is not known. A damaged replica
    is no lost data, because its guest has its own disk on another node.
    """
    return (*_damaged_pools(view, node), *_damaged_mirrors(view, node))


def _damaged_pools(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the ZFS pools with damaged data, according to the log and `zpool status`.

    A pool is `damaged` if several disks show the same damage, by logged checksum errors for one block or by equal error
    counts in a status. Otherwise it is `data_lost` if its last status lists damaged files.
    """
    logged = damage_of_all_copies(view, node)
    dumps = group_by_key((dump.fields.get("pool", ""), dump) for dump in view.snapshots_of(node, "zpool_status"))
    for name in dict.fromkeys((*logged, *dumps)):
        errors, statuses = logged.get(name, ()), dumps[name]
        if not errors:
            # A status from before the damage describes a different problem.
            statuses = list(dropwhile(lambda status: not _disks_with_equal_errors(status), statuses))
        if errors or statuses:
            yield _pool_with_shared_damage(view, node, name, errors, statuses)
        else:
            yield from _lost_data(view, node, name, dumps[name][-1])
        for status in dumps[name][-1:]:
            yield from _damaged_replicas(view, node, name, status)


def _pool_with_shared_damage(
    view: TimelineIndex, node: str, name: str, errors: Sequence[tuple[Instant, Event]], statuses: Sequence[Snapshot]
) -> Interval:
    """Return the interval of a ZFS pool in which several disks hold the same damage."""
    # The log and the status may use different names for one disk, so their counts are not added.
    disks = len({event.fields.get("vdev", "") for _, event in errors} - {""})
    guests: list[str] = []
    status_lines: list[Evidence | None] = []
    for status in statuses:
        rows = _disks_with_equal_errors(status)
        disks = max(disks, len(rows))
        guests += _users_of(_damaged_files(view, node, name, status))
        status_lines += (status.line_of_row(row) for row in rows)
        status_lines += status.evidence[:1]
    fields = {
        "pool": name,
        "type": "zfs",
        "place": f"ZFS pool {name}",
        "copies": "both" if disks <= 2 else "all",
        "guests": " ".join(dict.fromkeys(guests)),
        "count": str(max(1, len(errors))),
    }
    lines = distinct_lines(*first_lines((event for _, event in errors), 8), *status_lines[:8])
    start = errors[0][0] if errors else None
    return Interval(f"pool:{name}@{node}", "damaged", start, None, fields, lines)


def _damaged_mirrors(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the btrfs file systems in which a block is damaged on several disks.

    The kernel identifies a subvolume by number, and `btrfs subvolume list` shows which guest it belongs to.
    """
    subvolumes = {
        row["id"]: row["path"] for dump in view.snapshots_of(node, "btrfs_subvolume_list") for row in dump.rows
    }
    for dev, events in _btrfs_damage_of_all_copies(view, node).items():
        texts = [event.evidence[0].text for event in events]
        locations = (_with_subvolume_path(text, subvolumes) for text in texts)
        guests = " ".join(dict.fromkeys(guest for location in locations for guest in _guests_in_errors(location)))
        disks = len({found["disk"] for text in texts if (found := _BTRFS_PLACE.search(text))})
        about = {
            "pool": dev,
            "type": "btrfs",
            "place": f"btrfs file system {dev}",
            "copies": "both" if disks <= 2 else "all",
        }
        fields = {**about, "guests": guests, "count": str(len(events))}
        yield Interval(f"pool:{dev}@{node}", "damaged", events[0].at, None, fields, first_lines(events, 8))


def _with_subvolume_path(text: str, subvolumes: Mapping[str, str]) -> str:
    """Return a btrfs error followed by the path of the subvolume that it names by number."""
    root = _ROOT.search(text)
    path = subvolumes.get(root[1], "") if root else ""
    return f"{text} {path}"


@remembered
def _btrfs_damage_of_all_copies(view: TimelineIndex, node: str) -> Mapping[str, Sequence[Event]]:
    """Return, by device, the errors of blocks that are damaged on several disks. A scrub reports each separately."""
    found: dict[str, dict[str, dict[str, Event]]] = defaultdict(lambda: defaultdict(dict))
    for event in view.events_of(node, "storage.fs_error"):
        for line in event.evidence:
            if location := _BTRFS_PLACE.search(line.text):
                device = event.fields.get("dev", "")
                block = location["block"] or location["file"]
                disk = location["disk"] or location["mirror"]
                found[device][block].setdefault(disk, event)
    damaged: dict[str, list[Event]] = {}
    for device, blocks in found.items():
        errors = {event.seq: event for disks in blocks.values() if len(disks) > 1 for event in disks.values()}
        if errors:
            damaged[device] = list(errors.values())
    return damaged


def _lost_data(view: TimelineIndex, node: str, name: str, status: Snapshot) -> Iterator[Interval]:
    """Yield the pool if its last status lists damaged files other than replicas."""
    listed = _damaged_files(view, node, name, status)
    files = [file for file, owner in listed.items() if owner is None or not owner.job]
    has_only_replicas = bool(listed) and not files
    if not name or _LOST_FILES not in status.fields.get("errors", "") or has_only_replicas:
        return
    fields = {"pool": name, "guests": " ".join(_users_of(listed)), "files": ", ".join(files[:3])}
    yield _listed_damage(view, f"pool:{name}@{node}", "data_lost", fields, status)


def _damaged_replicas(view: TimelineIndex, node: str, name: str, status: Snapshot) -> Iterator[Interval]:
    """Yield each dataset with permanent errors to which a replication job writes."""
    owners = dict.fromkeys(_damaged_files(view, node, name, status).values())
    for replica in (owner for owner in owners if owner and owner.job):
        fields = {
            "pool": name,
            "guest": replica.guest,
            "job": replica.job,
            "source": replica.source,
            "dataset": replica.dataset,
            "aside": replica.aside,
        }
        yield _listed_damage(view, f"pool:{name}@{node}", "replica_damaged", fields, status)


def _listed_damage(view: TimelineIndex, subject: str, state: str, fields: dict[str, str], status: Snapshot) -> Interval:
    """Return damage that a status lists. It begins at the first logged data error of its pool."""
    events = (event for _, event in view.dated_events(status.node, "storage.zed_event", "zfs_deadman"))
    of_pool = (event for event in events if event.fields.get("pool") == fields["pool"])
    errors = [event for event in of_pool if event.fields.get("class", "").endswith(("checksum", "data"))]
    lines = distinct_lines(*first_lines(errors, 4), *line_of_field(status, "errors"), *status.evidence[:2])
    return Interval(subject, state, errors[0].at if errors else None, None, fields, lines)


def _damaged_files(view: TimelineIndex, node: str, pool: str, status: Snapshot) -> dict[str, VolumeOwner | None]:
    """Return the files that a status lists as damaged, each with the guest whose volume it is."""
    files = status.fields.get("errors", "").partition(_LOST_FILES)[2].strip().splitlines()
    return {file: setup_of(view).owner_of_volume(node, pool, file) for file in files}


def _users_of(files: Mapping[str, VolumeOwner | None]) -> list[str]:
    return list(dict.fromkeys(owner.guest for owner in files.values() if owner and owner.is_in_use))


@remembered
def damage_of_all_copies(view: TimelineIndex, node: str) -> Mapping[str, Sequence[tuple[Instant, Event]]]:
    """Return, by pool, the checksum errors that several disks reported for one block.

    Errors belong to one block if they have the same offset, or if they directly precede a data error of ZFS.
    """
    found: dict[str, dict[int, tuple[Instant, Event]]] = defaultdict(dict)
    recent: dict[str, list[tuple[Instant, Event]]] = defaultdict(list)
    for at, event in view.dated_events(node, "storage.zed_event", "zfs_deadman"):
        pool = event.fields.get("pool", "")
        error_class = event.fields.get("class", "").rpartition(".")[2]
        if error_class not in ("checksum", "data"):
            continue
        # ZFS reads the replicas of a block in turn, which takes less than two seconds.
        near = [(logged, error) for logged, error in recent[pool] if at.us - logged.us <= 2 * SECOND]
        if error_class == "checksum":
            near.append((at, event))
            same_block = [(logged, error) for logged, error in near if _damaged_offset(error) == _damaged_offset(event)]
            recent[pool] = near
        else:
            same_block = near
            recent[pool] = []
        disks = {error.fields.get("vdev") for _, error in same_block}
        if len(disks) >= 2:
            found[pool].update({error.seq: (logged, error) for logged, error in same_block})
    return {pool: sorted(events.values(), key=lambda each: each[0].us) for pool, events in found.items()}


def _damaged_offset(event: Event) -> str:
    """Return the offset of the damaged block that a ZFS error states, or an empty string."""
    found = _OFFSET.search(event.text)
    return found[1] if found else ""


def _disks_with_equal_errors(dump: Snapshot) -> list[Mapping[str, str]]:
    """Return the disks of a mirror that all have the same nonzero checksum error count, if the pool lost files."""
    if "ermanent errors" not in dump.fields.get("errors", ""):
        return []
    groups: list[list[Mapping[str, str]]] = []
    for row in dump.rows:
        if row.get("role") != "device":
            groups.append([])
        elif groups:
            groups[-1].append(row)
    for group in groups:
        counts = {row.get("cksum", "0") for row in group}
        if len(group) >= 2 and len(counts) == 1 and counts != {"0"}:
            return group
    return []


def _guests_in_errors(errors: str) -> Iterator[str]:
    """Yield the guests whose disks the text names, for example `vm:105` for `vm-105-disk-0`."""
    for found in _GUEST_DISK.finditer(errors):
        yield f"{'ct' if found['kind'] == 'subvol' else 'vm'}:{found['vmid']}"


def is_damage_of_all_copies(view: TimelineIndex, error: Event) -> bool:
    """Return whether an error of a file system is about wrong data that is reported as a damaged pool."""
    is_damaged = error.fields.get("dev", "") in _btrfs_damage_of_all_copies(view, error.node)
    return is_damaged and bool(_WRONG_DATA.search(error.fields.get("what", "")))
