"""Data that was damaged: on all copies of a ZFS pool at once, or on file systems that became read-only, shut down or lost data."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.grouping import group_by_key
from pveforensics.history.by_node import first_lines, for_every_node, remembered
from pveforensics.history.evidence import distinct_lines, evidence_of_row, line_of_field
from pveforensics.history.meanings import meaning_of
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.episodes import NodeEpisodes, events_of_kinds
from pveforensics.model import Event, Interval, Snapshot
from pveforensics.timebase import SECOND, Instant

_OFFSET = re.compile(r"\boffset=(\w+)")
_BTRFS_PLACE = re.compile(
    r"error at logical (?P<block>\d+) on dev (?P<disk>[^\s,]+)|csum failed (?P<file>root -?\d+ ino \d+ off \d+) .*mirror (?P<mirror>\d+)"
)
_ROOT = re.compile(r"\broot (\d+)")
_GUEST_DISK = re.compile(r"\b(?P<kind>vm|subvol|base)-(?P<vmid>\d{3,9})-(?:disk|state|cloudinit)")


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """`pool:<name>@<n>` damaged, or data_lost if no disks are known to agree on the damage, and `filesystem:<device>@<n>` damaged."""
    return (*_damaged_pools(view, node), *_damaged_mirrors(view, node), *_damaged_filesystems(view, node))


def _damaged_pools(view: TimelineIndex, node: str) -> Iterator[Interval]:
    logged = damage_of_all_copies(view, node)
    dumps = group_by_key((dump.fields.get("pool", ""), dump) for dump in view.snapshots_of(node, "zpool_status"))
    for name in dict.fromkeys((*logged, *dumps)):
        events, alike = logged.get(name, ()), [(dump, _disks_damaged_alike(dump)) for dump in dumps[name]]
        while alike and not events and not alike[0][1]:
            del alike[0]  # a status from before the damage tells of something else
        if not events and not alike:
            yield from _lost_data(view, node, name, dumps[name][-1])
            continue
        # the log may call the same disks by other names
        disks = max(
            len({event.fields.get("vdev", "") for _, event in events} - {""}), *(len(rows) for _, rows in alike), 0
        )
        guests = " ".join(
            dict.fromkeys(guest for dump, _ in alike for guest in _guests_in_errors(dump.fields.get("errors", "")))
        )
        about = {"pool": name, "type": "zfs", "place": f"ZFS pool {name}", "copies": "both" if disks <= 2 else "all"}
        fields = {**about, "guests": guests, "count": str(max(1, len(events)))}
        shown = [
            line for dump, rows in alike for line in (*(evidence_of_row(dump, row) for row in rows), *dump.evidence[:1])
        ]
        lines = distinct_lines(*first_lines((event for _, event in events), 8), *shown[:8])
        yield Interval(f"pool:{name}@{node}", "damaged", events[0][0] if events else None, None, fields, lines)


def _damaged_mirrors(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """The same of btrfs. The kernel names a subvolume by its number; `btrfs subvolume list` tells whose disk it is."""
    subvolumes = {
        row["id"]: row["path"] for dump in view.snapshots_of(node, "btrfs_subvolume_list") for row in dump.rows
    }
    for dev, events in _btrfs_damage_of_all_copies(view, node).items():
        texts = [event.evidence[0].text for event in events]
        places = (f"{text} {subvolumes.get(root[1], '') if (root := _ROOT.search(text)) else ''}" for text in texts)
        guests = " ".join(dict.fromkeys(guest for location in places for guest in _guests_in_errors(location)))
        disks = len({found["disk"] for text in texts if (found := _BTRFS_PLACE.search(text))})
        about = {
            "pool": dev,
            "type": "btrfs",
            "place": f"btrfs file system {dev}",
            "copies": "both" if disks <= 2 else "all",
        }
        fields = {**about, "guests": guests, "count": str(len(events))}
        yield Interval(f"pool:{dev}@{node}", "damaged", events[0].at, None, fields, first_lines(events, 8))


@remembered
def _btrfs_damage_of_all_copies(view: TimelineIndex, node: str) -> Mapping[str, Sequence[Event]]:
    """By device the errors of blocks that are wrong on several disks; a scrub reads these one by one."""
    found: dict[str, dict[str, dict[str, Event]]] = defaultdict(lambda: defaultdict(dict))
    for event in view.events_of(node, "storage.fs_error"):
        for line in event.evidence:
            if spot := _BTRFS_PLACE.search(line.text):
                found[event.fields.get("dev", "")][spot["block"] or spot["file"]].setdefault(
                    spot["disk"] or spot["mirror"], event
                )
    damaged = {
        dev: [event for disks in blocks.values() if len(disks) > 1 for event in disks.values()]
        for dev, blocks in found.items()
    }
    return {dev: list({event.seq: event for event in events}.values()) for dev, events in damaged.items() if events}


def _lost_data(view: TimelineIndex, node: str, name: str, status: Snapshot) -> Iterator[Interval]:
    """A pool whose last status lists damaged files. Since when tells the first data error of the pool in the log."""
    _, permanent, files = status.fields.get("errors", "").partition(
        "ermanent errors have been detected in the following files:"
    )
    if permanent and name:
        own = (
            (at, event)
            for at, event in view.dated_events(node, "storage.zed_event", "zfs_deadman")
            if event.fields.get("pool") == name
        )
        dated = [(at, event) for at, event in own if event.fields.get("class", "").endswith(("checksum", "data"))]
        lines = distinct_lines(
            *first_lines((event for _, event in dated), 4), *line_of_field(status, "errors"), *status.evidence[:2]
        )
        fields = {
            "pool": name,
            "guests": " ".join(dict.fromkeys(_guests_in_errors(files))),
            "files": " ".join(files.split()[:3]),
        }
        yield Interval(f"pool:{name}@{node}", "data_lost", dated[0][0] if dated else None, None, fields, lines)


@remembered
def damage_of_all_copies(view: TimelineIndex, node: str) -> Mapping[str, Sequence[tuple[Instant, Event]]]:
    """By pool the checksum errors that several disks gave for one block: at the same place, or before ZFS gave the data up."""
    found: dict[str, dict[int, tuple[Instant, Event]]] = defaultdict(dict)
    recent: dict[str, list[tuple[Instant, Event]]] = defaultdict(list)
    for at, event in view.dated_events(node, "storage.zed_event", "zfs_deadman"):
        pool, word = event.fields.get("pool", ""), event.fields.get("class", "").rpartition(".")[2]
        if word not in ("checksum", "data"):
            continue
        # the copies of a block are read one after the other, within less
        near = recent[pool] = [each for each in recent[pool] if at.us - each[0].us <= 2 * SECOND]
        if word == "checksum":
            near.append((at, event))
            alike = [each for each in near if _damaged_spot(each[1]) == _damaged_spot(event)]
        else:
            alike, recent[pool] = near, []
        if len({each.fields.get("vdev") for _, each in alike}) >= 2:
            found[pool].update({each[1].seq: each for each in alike})
    return {pool: sorted(events.values(), key=lambda each: each[0].us) for pool, events in found.items()}


def _damaged_spot(event: Event) -> str:
    found = _OFFSET.search(event.evidence[0].text) if event.evidence else None
    return found[1] if found else ""


def _disks_damaged_alike(dump: Snapshot) -> list[Mapping[str, str]]:
    """The disks of a mirror that have the same number of checksum errors, where files are lost."""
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
    for found in _GUEST_DISK.finditer(errors):
        yield f"{'ct' if found['kind'] == 'subvol' else 'vm'}:{found['vmid']}"


KINDS = ("filesystem_readonly", "storage.fs_error", "storage.fs_unrepaired")

WORST_FIRST = ("stopped", "readonly", "errors", "unrepaired")

_WRONG_DATA = re.compile(r"csum failed|checksum error|unable to fixup|corrupt [1-9]")


def _damaged_filesystems(view: TimelineIndex, node: str) -> list[Interval]:
    # nothing but a new mount ends it: the kernel repeats itself only when somebody writes
    episodes, on_all_copies = NodeEpisodes(view, node, 86_400 * SECOND), _btrfs_damage_of_all_copies(view, node)
    for at, event in events_of_kinds(view, node, *KINDS):
        dev = event.fields.get("dev", "").removeprefix("/dev/")
        if dev and not (dev in on_all_copies and _WRONG_DATA.search(event.fields.get("what", ""))):
            line = event.evidence[0].text if event.evidence else ""
            how = meaning_of("filesystem", line, "readonly" if event.kind == "filesystem_readonly" else "errors")
            how = "unrepaired" if event.kind == "storage.fs_unrepaired" else how
            fields = episodes.add(at, event, f"filesystem:{dev}@{node}", "damaged", {"dev": dev, "how": how}).fields
            fields["how"] = min(fields["how"], how, key=WORST_FIRST.index)
            fields["condition"] = fields["how"]  # A rule words the event and the lasting state separately.
    return episodes.close()
