"""Finds the containers that started while the source of a bind mount was not mounted. Such a start succeeds."""

import enum
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.endings import ENDINGS
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.named_storages import path_of_mount
from pveforensics.index.command_outputs import mount_point_of, mount_table
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Ending, Evidence, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Disk, Storage
from pveforensics.sources.task_types import REBOOTING_TASKS, STOPPING_TASKS
from pveforensics.timebase import FOREVER_US, SECOND, Instant, Meaning

_ESCAPED = re.compile(r"\\x([0-9a-f]{2})")
_STORAGE_ROOT = "/mnt/pve/"
_STARTS_AT_BOOT = "pve-guests"
_SAME_ATTEMPT_US = 2 * SECOND


class _MountSign(NamedTuple):
    """A line that shows a mount to have succeeded or failed."""

    at: Instant
    is_mounted: bool
    evidence: tuple[Evidence, ...]


class _Source(enum.Enum):
    """What a container found at the source of its bind mount."""

    MISSING = enum.auto()
    PRESENT = enum.auto()
    UNKNOWN = enum.auto()


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` share_missing, from a start without a mount until a start with it."""
    outages = group_by_key((state.node, state) for state in intervals if state.qualified_state == "storage.offline")
    signs = {node: _signs_by_mount_point(view, node, outages.get(node, ())) for node in view.nodes}
    setup = setup_of(view)
    containers = sorted(setup.container_numbers) if any(signs.values()) else ()
    for guest in (f"ct:{number}" for number in containers):
        configured = setup.guest(guest, newest_time(view)).value
        sources = [disk for disk in configured.disks if disk.kind == "bind"] if configured else []
        for node, of_node in signs.items():
            for mount, own in of_node.items():
                if disk := next((disk for disk in sources if f"{disk.volume}/".startswith(f"{mount}/")), None):
                    yield from _BindMount(view, node, guest, mount, disk, own).find_periods()


def _signs_by_mount_point(
    view: TimelineIndex, node: str, offline: Sequence[Interval]
) -> Mapping[str, Sequence[_MountSign]]:
    signs = sorted(
        (*_signs_of_systemd(view, node, offline), *_signs_of_storages(offline)), key=lambda pair: pair[1].at.us
    )
    return group_by_key(signs)


def _signs_of_systemd(view: TimelineIndex, node: str, offline: Sequence[Interval]) -> Iterator[tuple[str, _MountSign]]:
    """Yield the results of mount units. A failure also cites the kernel's error, which names no mount point."""
    unnamed = SpanIndex((state for state in offline if not state.fields.get("ids")), _span_of)
    for at, event in view.dated_events(node, "storage.mount_changed", "service.failed", "service.dependency_failed"):
        unit = event.fields.get("unit", "")
        if event.fields.get("done") == "Mounted":
            yield path_of_mount(event), _MountSign(at, True, event.evidence[:1])
        elif unit.endswith(".mount"):
            errors = (line for state in unnamed.around(at, _SAME_ATTEMPT_US) for line in state.evidence[:1])
            yield _path_of_unit(unit), _MountSign(at, False, (*event.evidence[:1], *errors))


def find_failed_mount(view: TimelineIndex, node: str, storage: Storage, at: Instant) -> str:
    """Return the mount unit of a storage if that had failed earlier in the same boot, and no later mount is logged."""
    path = storage.directory
    lines = view.events_between(node, view.booted_us(node, at), at.us, "storage.mount_changed", "service.failed")
    for _, event in reversed(lines):
        unit = event.fields.get("unit", "")
        if unit.endswith(".mount") and f"{path}/".startswith(f"{_path_of_unit(unit)}/"):
            return unit
        if event.fields.get("done") == "Mounted" and f"{path}/".startswith(f"{path_of_mount(event)}/"):
            break
    return ""


def _span_of(state: Interval) -> Span | None:
    return (state.start.us, (state.end or state.start).us) if state.start else None


def _path_of_unit(unit: str) -> str:
    """Return the mount point that systemd-escape(1) has turned into the name of a unit."""
    path = "/" + unit.removesuffix(".mount").replace("-", "/")
    return _ESCAPED.sub(lambda code: chr(int(code[1], 16)), path)


def _signs_of_storages(offline: Sequence[Interval]) -> Iterator[tuple[str, _MountSign]]:
    """Yield the outages of the shares that Proxmox VE mounts itself."""
    for state in offline:
        has_recovered = ENDINGS.get(state.fields.get("closed_by", "")) in (Ending.RECOVERY, Ending.SILENCE)
        for path in (_STORAGE_ROOT + name for name in state.fields.get("ids", "").split()):
            if state.start:
                yield path, _MountSign(state.start, False, state.evidence[:1])
            if state.end and has_recovered:
                yield path, _MountSign(state.end, True, ())


class _BindMount(NamedTuple):
    """A container's use of one mount point of a node."""

    view: TimelineIndex
    node: str
    guest: str
    mount: str
    disk: Disk
    signs: Sequence[_MountSign]

    def find_periods(self) -> Iterator[Interval]:
        """Yield each run of starts that did not find the mount."""
        tasks = [task for task in requests_between(self.view, self.guest, 0, FOREVER_US) if task.has_succeeded]
        starts = [task for task in tasks if task.has_started_guest or task.type in REBOOTING_TASKS]
        lacking: list[GuestRequest] = []
        for start in starts:
            source = self._source_at(start, is_last=start is starts[-1])
            if source is _Source.MISSING:
                lacking.append(start)
            elif source is _Source.PRESENT and lacking:
                yield self._state(lacking[0], _end_of(start), ClosedBy.STARTED, start.evidence)
                lacking = []
        if lacking:
            yield from self._unrepaired(lacking[0], [task for task in tasks if task.at > lacking[-1].at], lacking[-1])

    def _source_at(self, start: GuestRequest, *, is_last: bool) -> _Source:
        """Judge a start. The `mount` command logs nothing, so a failure decides only what follows it during a boot."""
        option = setup_of(self.view).option(self.guest, self.disk.key, start.at).or_else(self.disk.volume)
        if start.node != self.node or self.disk.volume not in option:
            return _Source.UNKNOWN
        before, after = self._signs_around(start)
        if before and before[-1].is_mounted:
            return _Source.PRESENT
        is_part_of_boot = start.program == _STARTS_AT_BOOT
        if not before:
            return _Source.MISSING if is_part_of_boot and self._is_mounted_late(start, after) else _Source.PRESENT
        is_listed = self._is_in_mount_table(start)
        is_unmounted_until_now = is_listed is False and not any(sign.is_mounted for sign in after)
        if is_part_of_boot or is_unmounted_until_now:
            return _Source.MISSING
        was_mounted_manually = is_listed and not after
        return _Source.PRESENT if was_mounted_manually and is_last else _Source.UNKNOWN

    def _is_mounted_late(self, start: GuestRequest, after: Sequence[_MountSign]) -> bool:
        """Return whether the first attempt of a boot to mount ended only after a start. `nofail` lets the boot go on."""
        boot = self.view.boot_at(self.node, start.at)
        if not after or boot is None or boot.start is None or self.mount.startswith(_STORAGE_ROOT):
            return False
        # systemd finishes its startup only when each mount of the boot has a result, so a later one is other work.
        earlier = self.view.events_between(
            self.node, boot.start.us, after[0].at.us - _SAME_ATTEMPT_US, "boot_finished", "storage.mount_changed"
        )
        if any(event.kind == "boot_finished" or path_of_mount(event) == self.mount for _, event in earlier):
            return False
        return self.view.covered(self.node, boot.start, after[0].at)

    def _signs_around(self, start: GuestRequest) -> tuple[list[_MountSign], list[_MountSign]]:
        """Return the signs of a boot before and after the end of a start, which can itself trigger an automount."""
        own = [sign for sign in self.signs if self._is_same_boot(sign.at, start.at)]
        end = _end_of(start)
        return [sign for sign in own if sign.at <= end], [sign for sign in own if sign.at > end]

    def _is_same_boot(self, one: Instant, other: Instant) -> bool:
        boots = self.view.starts_of_boots(self.node)
        return boots.after(one.us) == boots.after(other.us)

    def _is_in_mount_table(self, start: GuestRequest) -> bool | None:
        """Return whether the collected state has the mount, or None if it does not show the boot of a start."""
        table = mount_table(self.view, self.node)
        if table is None or self.view.starts_of_boots(self.node).any_between(start.at.us, FOREVER_US):
            return None
        return any(mount_point_of(row) == self.mount and row["type"] != "autofs" for row in table.rows)

    def _unrepaired(self, first: GuestRequest, later: Sequence[GuestRequest], last: GuestRequest) -> Iterator[Interval]:
        """Yield a period that no start has ended. Whether a running container gets a later mount is not logged."""
        _, after = self._signs_around(last)
        mounts = [sign for sign in after if sign.is_mounted]
        changes = [task for task in later if task.type in STOPPING_TASKS or task.type in REBOOTING_TASKS]
        doubts = [(sign.at, sign.evidence) for sign in mounts[:1]] + [(task.at, task.evidence) for task in changes[:1]]
        boot = self.view.boot_at(self.node, last.at)
        if boot is not None and boot.has_ended and boot.end is not None:
            doubts.append((boot.end, ()))
        if doubts:
            at, lines = min(doubts, key=lambda doubt: doubt[0].us)
            yield self._state(first, at.meant_as(Meaning.LAST_LINE), ClosedBy.LAST_MESSAGE, lines)
        elif not self._is_in_mount_table(last):
            yield self._state(first, None, ClosedBy.NOTHING, ())

    def _state(
        self, first: GuestRequest, end: Instant | None, closed_by: ClosedBy, closing: tuple[Evidence, ...]
    ) -> Interval:
        before, after = self._signs_around(first)
        sign = before[-1] if before else after[0]
        fields = {
            "guest": self.guest,
            "mount": self.mount,
            "storage": self.mount.removeprefix(_STORAGE_ROOT) if self.mount.startswith(_STORAGE_ROOT) else "",
            "inside": self.disk.options.get("mp", ""),
            "how": "late" if sign.is_mounted else "failed",
            "unmounted": "yes" if self._is_in_mount_table(first) is False else "",
            "closed_by": closed_by,
        }
        lines = tuple(dict.fromkeys((*first.evidence, *sign.evidence, *closing)))
        return Interval(f"guest:{self.guest}@{self.node}", "share_missing", _end_of(first), end, fields, lines)


def _end_of(task: GuestRequest) -> Instant:
    return task.end or task.at
