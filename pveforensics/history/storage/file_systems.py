"""Tracks the file systems that reported errors or stopped accepting writes, from their users to their next mount."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from msgspec.structs import replace

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import NodeEpisodes, events_of_kinds
from pveforensics.history.storage.damaged_data import is_damage_of_all_copies
from pveforensics.history.storage.mount_history import FileSystemId, MountChange, is_partition, mount_history
from pveforensics.history.storage.named_storages import storages_with_path
from pveforensics.history.storage.signs_of_use import SignOfUse, first_start
from pveforensics.index.by_node import boot_end_after, for_every_node
from pveforensics.index.meanings import meaning_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, ClosedBy, Event, Interval
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, Instant

UNWRITABLE = ("stopped", "readonly")
_WORST_FIRST = (*UNWRITABLE, "errors", "unrepaired")
_REMINDER = "storage.fs_unrepaired"
_ERRORS = ("filesystem_readonly", "storage.fs_error")
_KINDS = (*_ERRORS, _REMINDER)
_VOLUME_PARTITION = LazyPattern(r"^((?:zd|rbd|loop)\d+)p\d+$")
_XFS_CORRUPTION = LazyPattern(r"XFS \(.*(?:[Cc]orruption|CRC error)")
_EXT4_CORRUPTION = LazyPattern(
    r"EXT4-fs error .*(?:deleted inode referenced|bad entry in directory|checksum invalid|failed checksum"
    r"|bad header/extent|bad extra_isize|bad block bitmap checksum|bitmap and bg descriptor inconsistent)"
)
_FAILED_POLLS = ("storage.unreachable", "storage.content_directory_failed")
_BROKEN = LazyPattern(r"Input/output error|Read-only file system")
_MOUNT_US = MINUTE
"""ext4 warns of recorded errors before it replays its journal, and logs the mount afterward."""


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `filesystem:<device>@<n>` damaged. The reminders of errors that stopped a file system belong to that."""
    reminded: set[int] = set()
    for fault in _find_faults(view, node, set()) if view.events_of(node, _REMINDER) else ():
        if fault.fields["how"] in UNWRITABLE:
            reminded.update(
                event.seq for mount in _mounts_after(view, fault) for event in _reminders(view, node, mount)
            )
    for fault in _find_faults(view, node, reminded):
        yield _with_xfs_corruption(view, _with_recovery(view, fault))


def _find_faults(view: TimelineIndex, node: str, skipped: set[int]) -> list[Interval]:
    """Return the errors of each mount of a file system as one interval."""
    # The kernel repeats its message only on a write, so the quiet time is long.
    episodes = NodeEpisodes(view, node, DAY)
    for at, event in events_of_kinds(view, node, *_KINDS):
        device = event.fields.get("dev", "").removeprefix("/dev/")
        if not device or event.seq in skipped or is_damage_of_all_copies(view, event):
            continue
        key = (f"filesystem:{device}@{node}", "damaged")
        _end_if_unmounted(episodes, key, at.us if at else 0)
        how = _condition_of(event)
        episode = episodes.add(at, event, *key, {"dev": device, "how": how, "metadata": _damaged_metadata(event)})
        fields = episode.fields
        if "mount" not in fields:
            fields.update(describe_place(view, node, device, at))
        fields["how"] = min(fields["how"], how, key=_WORST_FIRST.index)
        fields["condition"] = fields["how"]  # A rule words the event and the lasting state separately.
        if fields["how"] in UNWRITABLE and fields["place"]:
            episode.quiet_us = FOREVER_US
    for open_key in list(episodes.going_on):
        _end_if_unmounted(episodes, open_key, FOREVER_US)
    return episodes.close()


def _damaged_metadata(first: Event) -> str:
    """Return the type of a file system whose first error is a contradiction in its metadata, and no failed I/O."""
    if _XFS_CORRUPTION.search(first.text) and "I/O" not in first.text:
        return "XFS"
    return "ext4" if _EXT4_CORRUPTION.search(first.text) else ""


def _condition_of(event: Event) -> str:
    if event.kind == _REMINDER:
        return "unrepaired"
    return meaning_of("filesystem", event.text, "readonly" if event.kind == "filesystem_readonly" else "errors")


def _end_if_unmounted(episodes: NodeEpisodes, key: tuple[str, ...], before_us: int) -> None:
    """End the errors of a stopped file system with its mount. Later ones of that device may be those of another."""
    episode = episodes.going_on.get(key)
    if episode is None or episode.start is None or episode.fields["how"] not in UNWRITABLE:
        return
    change = mount_history(episodes.view, episodes.node).next_change(episode.fields["dev"], episode.start)
    if change is None:
        return
    # An unmount is logged first, and then fails to write the journal.
    over_us = change.at.us + (MINUTE if change.step == "unmount" else 0)
    remount = mount_history(episodes.view, episodes.node).next_change(episode.fields["dev"], change.at)
    if min(over_us, remount.at.us if remount else FOREVER_US) < before_us:
        episodes.end(key, change.at, ClosedBy.STOPPED)


def describe_place(view: TimelineIndex, node: str, device: str, at: Instant | None) -> dict[str, str]:
    """Return the guest that is the `owner` of a file system, or its `mount` and the `ids` of the storages on it."""
    mounts = mount_history(view, node)
    identity = mounts.identify(device, at) if at else FileSystemId()
    listed_as = mounts.final_name(device, at) if at else device
    users = _users_of_device(view, node, listed_as, at)
    mount = min(_names_of(users, ResourceKind.MOUNT), key=len, default=identity.path)
    listed_owner = "" if mount else only_name(_names_of(users, ResourceKind.GUEST))
    # A start activates the volumes of a guest, which then get the first free numbers.
    if at and not identity.uuid and first_start(view, node, [listed_owner], at):
        listed_owner = ""
    owner = "" if mount else identity.container or listed_owner
    ids = _names_of(users, ResourceKind.STORAGE) or _storages_below(view, node, identity.path, at)
    if not (ids or mount):
        ids, mount = _place_by_io_errors(view, node, device, at)
    return {
        "listed_as": listed_as,
        "mount": mount,
        "owner": owner,
        "volume": only_name(_names_of(users, ResourceKind.VOLUME)) if owner and owner == listed_owner else "",
        "ids": " ".join(sorted(ids)),
        "place": "guest" if owner else mount,
    }


def _users_of_device(view: TimelineIndex, node: str, name: str, at: Instant | None) -> Sequence[Resource]:
    setup = setup_of(view)
    return setup.users_of(setup.disk_named(node, _VOLUME_PARTITION.sub(r"\1", name)), at).or_else(()) if name else ()


def guests_with_errors(view: TimelineIndex, node: str, start: Instant, end: Instant | None) -> set[str]:
    """Return the guests whose file systems logged a new error in a period."""
    errors = view.events_between(node, start.us, end.us if end else FOREVER_US, *_ERRORS)
    first_errors = {event.fields.get("dev", ""): at for at, event in reversed(errors)}
    return {describe_place(view, node, device, at)["owner"] for device, at in first_errors.items() if device}


def _names_of(users: Sequence[Resource], kind: ResourceKind) -> list[str]:
    return [user.name for user in users if user.kind is kind]


def _storages_below(view: TimelineIndex, node: str, mount: str, at: Instant | None) -> list[str]:
    directories = (storage for storage in setup_of(view).storages_on(node, at) if mount and storage.type == "dir")
    return [storage.id for storage in directories if f"{storage.options.get('path')}/".startswith(f"{mount}/")]


def _place_by_io_errors(view: TimelineIndex, node: str, device: str, since: Instant | None) -> tuple[list[str], str]:
    """Return the directory storages whose next polls failed as on a broken file system, and their mount point."""
    if since is None:
        return [], ""
    broken = view.events_between(node, since.us - MINUTE, since.us + MINUTE, *_ERRORS)
    if set(filter(is_partition, (error.fields.get("dev") or device for _, error in broken))) != {device}:
        return [], ""  # A failed controller or hub takes several disks along.
    errors = view.events_between(node, since.us, since.us + MINUTE, *_FAILED_POLLS)
    paths = {error.fields.get("dir", "") for _, error in errors if _BROKEN.search(error.text)}
    ids = sorted({name for path in paths for name in storages_with_path(view, node, path, since)})
    storages = setup_of(view).storages_on(node, since)
    return ids, only_name({storage.required_mount_point for storage in storages if storage.id in ids})


def _mounts_after(view: TimelineIndex, fault: Interval) -> list[MountChange]:
    if fault.start is None:
        return []
    return list(mount_history(view, fault.node).later_mounts(fault.fields["dev"], fault.start))


def _reminders(view: TimelineIndex, node: str, mount: MountChange) -> list[Event]:
    """Return the messages during one mount that say that the file system needs a check."""
    following = mount_history(view, node).next_change(mount.device, mount.at)
    end = following.at if following else boot_end_after(view, node, mount.at)
    logged = view.events_between(node, mount.at.us - _MOUNT_US, end.us if end else FOREVER_US, _REMINDER)
    return [event for _, event in logged if event.fields.get("dev") == mount.device]


def _reminders_of_start(view: TimelineIndex, node: str, mount: MountChange) -> list[Event]:
    """Return the reminders of all volumes that are indistinguishable from a mount."""
    return [event for each in mount_history(view, node).of_same_start(mount) for event in _reminders(view, node, each)]


def _with_xfs_corruption(view: TimelineIndex, fault: Interval) -> Interval:
    """Mark damaged metadata of XFS as unchecked. Neither a mount nor a boot repairs or mentions it (fsck.xfs(8))."""
    if fault.start is None:
        return fault
    errors = view.events_between(fault.node, fault.start.us, fault.end.us if fault.end else FOREVER_US, *_KINDS)
    own = (event for _, event in errors if event.fields.get("dev") == fault.fields["dev"])
    is_corrupt = any(_XFS_CORRUPTION.search(event.text) for event in own)
    return replace(fault, fields={**fault.fields, "unchecked": "xfs"}) if is_corrupt else fault


def _with_recovery(view: TimelineIndex, fault: Interval) -> Interval:
    """End a fault with the mount that made the file system writable again, or that showed its errors to be repaired."""
    mounts = _mounts_after(view, fault)
    if fault.fields["how"] not in UNWRITABLE:
        return _with_repair(view, fault, mounts)
    # Silence does not make it writable.
    fault = replace(fault, fields={name: value for name, value in fault.fields.items() if name != LAPSED_AT})
    proof = mounts[0] if mounts else fault.start and first_start(view, fault.node, [fault.fields["owner"]], fault.start)
    if not proof:
        return fault
    warnings = _reminders_of_start(view, fault.node, mounts[-1])[:1] if mounts else []
    fields = {**fault.fields, "closed_by": ClosedBy.BACK, "unchecked": "yes" if warnings else ""}
    if clean := _clean_mount_after_warning(view, fault.node, mounts):
        fields["clean_at"] = clean.at.utc_words()
    lines = (*fault.evidence, *(line for warning in warnings for line in warning.evidence[:1]), *proof.evidence)
    return replace(fault, end=proof.at, fields=fields, evidence=lines)


def _clean_mount_after_warning(view: TimelineIndex, node: str, mounts: Sequence[MountChange]) -> MountChange | None:
    """Return the mount since which ext4 has no longer warned of recorded errors, if it did at an earlier one."""
    clean = list(takewhile(lambda mount: not _reminders_of_start(view, node, mount), reversed(mounts)))
    return clean[-1] if 0 < len(clean) < len(mounts) else None


def _with_repair(view: TimelineIndex, fault: Interval, mounts: Sequence[MountChange]) -> Interval:
    """End errors with their repair. ext4 warns at each mount of those that it records, but not of failed writes."""
    is_recorded = fault.fields["how"] == "unrepaired" or any("EXT4-fs error" in line.text for line in fault.evidence)
    clean = next((mount for mount in mounts if not _reminders_of_start(view, fault.node, mount)), None)
    proof = clean if is_recorded else _return_of_thin_pool(view, fault)
    if proof is None:
        return fault
    errors = view.events_between(fault.node, proof.at.us, fault.end.us if fault.end else FOREVER_US, *_KINDS)
    if any(event.fields.get("dev") == fault.fields["dev"] for _, event in errors):
        return fault
    fields = {name: value for name, value in fault.fields.items() if name != LAPSED_AT}
    fields["closed_by"] = ClosedBy.BACK
    fields["unchecked"] = "" if is_recorded else "lost_writes"
    return replace(fault, end=proof.at, fields=fields, evidence=(*fault.evidence, *proof.evidence))


def _return_of_thin_pool(view: TimelineIndex, fault: Interval) -> SignOfUse | None:
    """Return when a thin pool accepted writes again, if the disk of a guest began to fail while it rejected them."""
    if fault.start is None or not fault.fields["dev"].startswith("dm-") or fault.fields["mount"]:
        return None
    failure = _last_switch_of_pool(view, fault.node, fault.start)
    if failure is None or failure.fields["mode"] == "write":
        return None
    for at, event in view.events_between(fault.node, fault.start.us + 1, FOREVER_US, "storage.thin_full"):
        if event.fields.get("mode") == "write" and event.fields.get("dev") == failure.fields.get("dev"):
            return SignOfUse(at, event.evidence[:1])
    return None


def _last_switch_of_pool(view: TimelineIndex, node: str, before: Instant) -> Event | None:
    """Return the kernel's last change to the mode of a thin pool in the same boot."""
    earlier = view.events_between(node, view.booted_us(node, before), before.us, "storage.thin_full")
    return next((event for _, event in reversed(earlier) if event.fields.get("mode")), None)
