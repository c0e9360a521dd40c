"""Follows a file system through its mounts. Each boot or activation can give its device another name."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.history.storage.named_storages import path_of_mount
from pveforensics.index.by_node import boot_end_after, remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.timebase import MINUTE, SECOND, Instant

_VOLUME_DEVICES = ("dm-", "loop", "rbd", "drbd", "zd")
_LONGEST_START_US = 2 * MINUTE
"""After an unclean stop, the multi-mount protection of ext4 delays the start of a container up to this long."""
_STEPS = {
    "mounted": "mount",
    "ending": "mount",
    "re-mounted": "remount",
    "unmounting": "unmount",
    "mounting": "attempt",
}


class FileSystemId(NamedTuple):
    """What the log shows of a file system besides its device. Any of it can be unknown."""

    uuid: str = ""
    container: str = ""
    path: str = ""

    def is_same(self, other: "FileSystemId") -> bool | None:
        """Return whether both are one file system, or None if that is unknown. Clones share their UUID."""
        matches = [own == theirs for own, theirs in zip(self, other, strict=True) if own and theirs]
        return all(matches) if matches else None


class MountChange(NamedTuple):
    """A `mount`, `remount`, `unmount` or `attempt` to mount that the kernel logged."""

    at: Instant
    device: str
    step: str
    identity: FileSystemId
    evidence: tuple[Evidence, ...]


class MountHistory:
    """The logged mounts of one node."""

    def __init__(self, view: TimelineIndex, node: str) -> None:
        self._view = view
        self._node = node
        starts = (task for task in tasks_of_node(view, node) if task.type in ("vzstart", "vzreboot"))
        self._starts = TimeSequence(sorted(starts, key=lambda task: task.start_us), lambda task: task.start)
        changes = sorted(self._read_changes(), key=_time_us)
        self._by_device = group_by_key((change.device, change) for change in changes)
        self._by_name = group_by_key((name, change) for change in changes for name in change.identity if name)

    def identify(self, device: str, at: Instant) -> FileSystemId:
        """Return what was mounted from a device at a time. If the log begins after that mount, its unmount shows it."""
        own = self._by_device[device]
        count = bisect_right(own, at.us, key=_time_us)
        near = [change for change in own[max(0, count - 1) : count + 1] if self._is_same_boot(change, at)]
        mounts = [change for change in near if change.at.us <= at.us and change.step != "unmount"]
        ends = [change for change in near if change.at.us > at.us and change.step in ("unmount", "remount")]
        return self._completed(next((change.identity for change in (*mounts, *ends)), FileSystemId()))

    def _completed(self, identity: FileSystemId) -> FileSystemId:
        """Add what the other mounts with the same UUID show."""
        alike = [change.identity for change in self._by_name[identity.uuid]]
        return identity._replace(
            container=identity.container or only_name({other.container for other in alike} - {""}),
            path=identity.path or only_name({other.path for other in alike} - {""}),
        )

    def next_change(self, device: str, at: Instant) -> MountChange | None:
        """Return the first sign that what a device had mounted at a time was unmounted before the end of that boot."""
        found = next((change for change in _after(self._by_device[device], at) if change.step != "remount"), None)
        return found if found and self._is_same_boot(found, at) else None

    def later_mounts(self, device: str, at: Instant) -> Iterator[MountChange]:
        """Yield the later mounts of the file system that a device had at a time, under whichever name."""
        return (mount for mount in self._matching_mounts(device, at) if not self._may_be_clone(mount, device, at))

    def _matching_mounts(self, device: str, at: Instant) -> Iterator[MountChange]:
        identity = self.identify(device, at)
        boot_end = boot_end_after(self._view, self._node, at)
        related = (self._by_device[device], *(self._by_name[name] for name in identity))
        later = {id(change): change for changes in related for change in _after(changes, at)}
        for change in sorted(later.values(), key=_time_us):
            is_same_boot = boot_end is None or change.at <= boot_end
            # A remount revives no aborted journal, but it is how each boot makes the root file system writable.
            is_root = change.step == "remount" and not is_same_boot
            is_same = identity.is_same(change.identity)
            if is_same is None:
                is_of_host = not identity.container and not change.identity.container
                is_same = change.device == device and is_of_host and (is_same_boot or is_root)
            if is_same and (change.step == "mount" or is_root):
                yield change

    def _may_be_clone(self, mount: MountChange, device: str, at: Instant) -> bool:
        """Return whether a mount with the UUID that a volume had at a time can be that of a clone.

        A reboot from inside and the backup of a stopped container mount a volume without a start task.
        """
        is_named = mount.identity.path or (mount.identity.container and self.identify(device, at).container)
        if is_named or mount.device == device or not device.startswith(_VOLUME_DEVICES):
            return False
        unmount = self.next_change(device, at)
        is_still_mounted = self._is_same_boot(mount, at) and (unmount is None or unmount.at > mount.at)
        containers = {change.identity.container for change in self._by_name[mount.identity.uuid]} - {""}
        return is_still_mounted or len(containers) > 1

    def devices_starting_with(self, prefix: str) -> set[str]:
        """Return the mounted devices that a shortened name can stand for."""
        return {device for device, changes in self._by_device.items() if changes and device.startswith(prefix)}

    def of_same_start(self, mount: MountChange) -> list[MountChange]:
        """Return a mount with those of the other volumes of its container, unless a UUID tells them apart."""
        container = mount.identity.container
        if mount.identity.uuid or not container:
            return [mount]
        start_us = self._start_before(mount)
        return [other for other in self._by_name[container] if self._start_before(other) == start_us]

    def _start_before(self, mount: MountChange) -> int:
        recent = self._starts.between(mount.at.us - _LONGEST_START_US, mount.at.us)
        return max(task.start_us for task in recent if task.guest == mount.identity.container)

    def final_name(self, device: str, at: Instant) -> str:
        """Return the name that the device of a file system has at the end of the logs, or nothing if that is unknown."""
        for mount in list(self.later_mounts(device, at))[-1:]:
            device, at = mount.device, mount.at
        is_reused = any(change.step == "mount" for change in _after(self._by_device[device], at))
        return "" if is_reused or boot_end_after(self._view, self._node, at) else device

    def _is_same_boot(self, change: MountChange, at: Instant) -> bool:
        boots = self._view.starts_of_boots(self._node)
        return boots.after(change.at.us) == boots.after(at.us)

    def _read_changes(self) -> Iterator[MountChange]:
        attempted: dict[str, str] = {}
        last_mount_us = 0
        for at, event in self._view.dated_events(self._node, "filesystem.mounted", "filesystem_recovery"):
            step = _step_of(event)
            device, uuid = event.fields.get("dev", ""), event.fields.get("uuid", "")
            identity = FileSystemId(uuid)
            if step == "attempt":
                attempted[device] = uuid  # XFS does not repeat the UUID when the mount succeeds.
            elif step == "mount":
                container = self._starting_container(at, last_mount_us) if device.startswith(_VOLUME_DEVICES) else ""
                path = "" if container else self._mount_point(at)
                identity = FileSystemId(uuid or attempted.pop(device, ""), container, path)
                last_mount_us = at.us
            if step:
                yield MountChange(at, device, step, identity, event.evidence[:1])

    def _starting_container(self, at: Instant, last_mount_us: int) -> str:
        """Return the only container that was starting. A task without a logged end lasts until a mount."""
        recent = self._starts.between(at.us - _LONGEST_START_US, at.us)
        running = (
            task for task in recent if (task.end.us > at.us - SECOND if task.end else task.start_us > last_mount_us)
        )
        return only_name({task.guest for task in running})

    def _mount_point(self, at: Instant) -> str:
        """Return the path that systemd reported, unless several file systems were mounted at that time."""
        span = at.us - SECOND, at.us + SECOND
        of_kernel = self._view.events_between(self._node, *span, "filesystem.mounted", "filesystem_recovery")
        if sum(_step_of(event) == "mount" for _, event in of_kernel) > 1:
            return ""
        of_systemd = self._view.events_between(self._node, *span, "storage.mount_changed")
        return only_name({path_of_mount(event) for _, event in of_systemd if event.fields["done"] == "Mounted"})


def is_partition(device: str) -> bool:
    """Return whether a device is a disk or a part of one, and so cannot be the volume of a guest."""
    return not device.startswith(_VOLUME_DEVICES)


def _time_us(change: MountChange) -> int:
    return change.at.us


def _after(changes: Sequence[MountChange], at: Instant) -> Sequence[MountChange]:
    return changes[bisect_right(changes, at.us, key=_time_us) :]


def _step_of(event: Event) -> str:
    if event.kind == "filesystem_recovery":
        return "mount" if "Ending recovery" in event.text else ""  # This completes an unclean mount of XFS.
    return _STEPS.get(event.fields.get("what", "").partition(" ")[0].lower(), "")


@remembered
def mount_history(view: TimelineIndex, node: str) -> MountHistory:
    """Return the mounts of a node. Only a node with file system errors needs them."""
    return MountHistory(view, node)
