"""Tells the LUNs of a SAN from local disks. Both have names like `sdc`, and log the same errors."""

from collections.abc import Sequence

from pveforensics.common.grouping import only_name
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.setup.dated import setup_of

_HOST = "hardware.scsi_host"


def describe_lun(view: TimelineIndex, error: Event, dev: str) -> dict[str, str]:
    """Return the `transport` of the disk of an error, and its `lun_storage` and `portal`, or nothing for a local disk.

    The first number of a SCSI address is that of its host, whose driver the kernel logs. Each boot renumbers them.
    """
    detections = _detections_before(view, error)
    attached = (each.fields["addr"] for each in reversed(detections) if each.fields.get("dev") == dev)
    host = (error.fields.get("addr") or next(attached, "")).partition(":")[0]
    adapter = next((each for each in reversed(detections) if each.kind == _HOST and each.fields["host"] == host), None)
    if adapter is None:
        return {}
    if adapter.fields.get("iscsi"):
        return {"transport": "iscsi", **_only_target(view, error)}
    return {"transport": "fc"} if adapter.fields.get("fc") else {}


def _detections_before(view: TimelineIndex, error: Event) -> Sequence[Event]:
    """Return the lines in which the boot of an error found its SCSI hosts and disks."""
    kinds = (_HOST, "storage.disk_attached")
    if error.at is None:
        return [event for event in view.events_of(error.node, *kinds) if event.at is None]
    since_us = view.booted_us(error.node, error.at)
    return [event for _, event in view.events_between(error.node, since_us, error.at.us, *kinds)]


def _only_target(view: TimelineIndex, error: Event) -> dict[str, str]:
    """Return the iSCSI storage and its portal, as far as there is only one. The kernel logs neither."""
    targets = [storage for storage in setup_of(view).storages_on(error.node, error.at) if storage.type == "iscsi"]
    return {
        "lun_storage": only_name([storage.id for storage in targets]),
        "portal": only_name({storage.options.get("portal", "") for storage in targets}),
    }
