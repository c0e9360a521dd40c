"""Why a file system that should be mounted is not, according to the log of the current boot."""

from msgspec.structs import replace

from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.dependencies import Defect, Resource

_PROBLEMS = {
    "wrong fs type": "bad_superblock",
    "can't read superblock": "unreadable",
    "Structure needs cleaning": "inconsistent",
    "unknown filesystem type": "unknown_type",
    "special device": "device_absent",
    "can't find": "device_absent",
}


def with_logged_reason(view: TimelineIndex, mount: Resource, device: str, defect: Defect) -> Defect:
    """Return the defect of an unmounted file system with its `problem`, and with its device as the `actual` value."""
    if error := _last_in_this_boot(view, mount.node, "filesystem.mount_failed", "path", mount.name):
        problem = _PROBLEMS[error.fields["what"]]
        device = error.fields.get("device") or device
    elif error := _last_in_this_boot(view, mount.node, "service.failed", "unit", _check_unit(device)):
        problem = "inconsistent"
    else:
        return defect
    if problem == "bad_superblock" and not device:
        return defect  # A share fails with these words if its mount helper is not installed.
    lines = distinct_lines(*error.evidence[:1], *defect.evidence)
    return replace(defect, actual=device, problem=problem, evidence=lines)


def _check_unit(device: str) -> str:
    """Return the unit in which systemd runs fsck for a device."""
    escaped = device.removeprefix("/").replace("-", r"\x2d").replace("/", "-")
    return f"systemd-fsck@{escaped}.service"


def _last_in_this_boot(view: TimelineIndex, node: str, kind: str, field: str, value: str) -> Event | None:
    booted_us = max((boot.start.us for boot in view.boots_of(node)[-1:] if boot.start), default=0)
    return next((event for at, event in view.events_with(node, field, value, kind)[-1:] if at.us >= booted_us), None)
