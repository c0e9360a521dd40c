"""VMs whose QEMU process was terminated by the OOM killer or crashed."""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind, guest_changes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.timebase import SECOND, Instant

_OOM_KINDS = ("host.oom_detail", "oom_kill", "service.oom_killed")
_CRASH_KINDS = ("process.segfault", "process.trap")
_SCOPE = LazyPattern(r"(?:^|/)(?P<vmid>[1-9]\d{2,8})\.scope$", re.ASCII)
_QEMU = LazyPattern(r"kvm|qemu-system-\w*|CPU \d+/KVM", re.ASCII)
_CLEANUP_FOLLOWS_US = 15 * SECOND
_SAME_KILL_US = 5 * SECOND


def guest_kills(view: TimelineIndex) -> Iterator[GuestChange]:
    """Yield a `killed` change for each line that shows an OOM kill or a crash of a known VM's process."""
    for node in view.nodes:
        for at, event in view.dated_events(node, *_OOM_KINDS, *_CRASH_KINDS):
            if guest := _guest_of(view, at, event):
                how = "killed" if event.kind in _OOM_KINDS else "crashed"
                yield GuestChange(at, guest, GuestChangeKind.KILLED, node, to=how, evidence=event.evidence[:1])


def _guest_of(view: TimelineIndex, at: Instant, event: Event) -> str:
    """Return the VM whose process the line is about; empty for another process, or if the VM is unknown."""
    scope = _SCOPE.search(event.fields.get("memcg") or event.fields.get("unit", ""))
    if event.kind == "service.oom_killed":
        return f"vm:{scope['vmid']}" if scope and not _killed_only_others(view, at, event.node) else ""
    if not _is_qemu(event):
        return ""
    if scope:
        return f"vm:{scope['vmid']}"
    return _started_with_pid(view, at, event) or _only_guest_that_ended(guest_changes(view), at, event.node)


def _is_qemu(event: Event) -> bool:
    """Return whether a kill or crash concerns QEMU, by the name of the process or thread, or by the faulting binary."""
    process = event.fields.get("task") or event.fields.get("comm") or event.fields.get("process", "")
    return bool(_QEMU.fullmatch(process)) or event.fields.get("object", "").startswith("qemu-system-")


def _killed_only_others(view: TimelineIndex, at: Instant, node: str) -> bool:
    """Return whether the kernel names victims at that time and none is QEMU; a VM's scope also holds its helpers."""
    kills = view.events_between(node, at.us - _SAME_KILL_US, at.us + _SAME_KILL_US, "oom_kill", "host.oom_detail")
    return bool(kills) and not any(_is_qemu(kill) for _, kill in kills)


def _started_with_pid(view: TimelineIndex, at: Instant, event: Event) -> str:
    """Return the VM that was started with the line's process ID in the same boot."""
    for started_at, start in reversed(view.events_between(event.node, 0, at.us, "task.vm_started")):
        if event.fields.get("pid") and start.fields.get("pid") == event.fields["pid"]:
            has_rebooted = view.starts_of_boots(event.node).any_between(started_at.us + 1, at.us)
            return "" if has_rebooted else f"vm:{start.fields['vmid']}"
    return ""


def _only_guest_that_ended(changes: Sequence[GuestChange], at: Instant, node: str) -> str:
    """Return the VM whose process ended on the node right after the line, if there is exactly one."""
    first = bisect_left(changes, at.us - SECOND, key=lambda change: change.at.us)
    last = bisect_right(changes, at.us + _CLEANUP_FOLLOWS_US, key=lambda change: change.at.us)
    ends = (
        change
        for change in changes[first:last]
        if change.node == node and change.what in (GuestChangeKind.ENDED, GuestChangeKind.UNIT_ENDED)
    )
    guests = {change.guest for change in ends if change.guest.startswith("vm:")}
    return guests.pop() if len(guests) == 1 else ""
