"""Finds the disk controllers that a VM took by PCI passthrough while the node was using their disks."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_requests import guest_requests
from pveforensics.history.operations.record import GuestRequest
from pveforensics.history.storage.disk_controllers import DETECTIONS, map_controllers
from pveforensics.history.storage.disks import disk_of_partition
from pveforensics.index.by_node import boot_end_after, first_lines
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.references import parse_properties, pci_addresses
from pveforensics.timebase import FOREVER_US, MINUTE

_CONTROLLERS = ("hardware.sata_controller", "hardware.nvme_controller")
_NEXT_WRITE_US = MINUTE
"""A file system in use fails at its next commit, which is due every 5 to 30 seconds."""


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `controller:<address>@<n>` taken, from the start of the VM until a disk, file system or pool failed.

    The passthrough of a controller that the node does not use is normal, and gives no state.
    """
    by_node = group_by_key((state.node, state) for state in intervals if _is_failure_of_local_data(state))
    failures = {node: TimeSequence(own, lambda state: state.start) for node, own in by_node.items()}
    explained: set[tuple[str, int]] = set()
    for start in guest_requests(view) if failures else ():
        if start.type != "qmstart" or start.node not in failures:
            continue
        for taken in _taken_by(view, start, failures[start.node]):
            # A later start of the VM finds the controller already taken.
            key = (taken.subject, taken.end.us if taken.end else 0)
            if key not in explained:
                explained.add(key)
                yield taken


def _is_failure_of_local_data(state: Interval) -> bool:
    if state.qualified_state == "disk.failing":
        # Every passthrough detaches the disks of its controller. Only failed I/O shows that the node was using one.
        return not state.fields["remote"] and not state.fields["lost"]
    if state.qualified_state == "filesystem.damaged":
        return state.fields["how"] != "unrepaired"
    is_pool = state.fields.get("kind") in ("zfs", "zfspool")
    return is_pool and (state.qualified_state == "storage.degraded" or state.fields.get("how") == "suspended")


def _taken_by(view: TimelineIndex, start: GuestRequest, failures: TimeSequence[Interval]) -> Iterator[Interval]:
    booted_us = view.booted_us(start.node, start.at)
    detections = [event for _, event in view.events_between(start.node, booted_us, start.at.us, *DETECTIONS)]
    controllers = {event.fields["pci"]: event for event in detections if event.kind in _CONTROLLERS}
    for address, detection in controllers.items():
        option = _option_naming(view, start, address)
        claims = _claims_during(view, start, address)
        if not option and not claims:
            continue
        if found := _first_failure(view, start, address, detections, failures):
            failure, is_on_controller = found
            fields = {
                "device": address,
                "guest": start.guest,
                "vmid": start.guest.partition(":")[2],
                "option": option,
                "holds_failed_disk": "yes" if is_on_controller else "",
            }
            lines = distinct_lines(*first_lines(claims, 1), *start.evidence[:1], *detection.evidence[:1])
            yield Interval(f"controller:{address}@{start.node}", "taken", start.at, failure.start, fields, lines)


def _option_naming(view: TimelineIndex, start: GuestRequest, address: str) -> str:
    """Return the option that passed a PCI function through, such as `hostpci0`. `01:00` has all of its functions."""
    guest = setup_of(view).guest(start.guest, start.at).value
    functions = {function for each in _iommu_group_of(view, start.node, address) for function in pci_addresses(each)}
    names = functions | {function.partition(".")[0] for function in functions}
    for key, value in guest.options.items() if guest else ():
        passed = pci_addresses(parse_properties(value, "host").get("host", "")) if key.startswith("hostpci") else []
        if not names.isdisjoint(passed):
            return key
    return ""


def _iommu_group_of(view: TimelineIndex, node: str, address: str) -> set[str]:
    """Return a PCI function and the others of its IOMMU group. A VM takes all of them (pve-common:src/PVE/SysFSTools.pm)."""
    listings = view.snapshots_of(node, "pci_devices")[-1:]
    groups = {row["address"]: row.get("iommu_group", "") for listing in listings for row in listing.rows}
    own = groups.get(address)
    return {address, *(other for other, group in groups.items() if own and group == own)}


def _claims_during(view: TimelineIndex, start: GuestRequest, address: str) -> list[Event]:
    """Return the kernel's lines on the passthrough, which remain when the option is corrected."""
    end_us = start.end.us if start.end else start.at.us + MINUTE
    claims = view.events_between(start.node, start.at.us, end_us, "hardware.device_passed")
    return [claim for _, claim in claims if claim.fields["pci"] == address]


def _first_failure(
    view: TimelineIndex,
    start: GuestRequest,
    address: str,
    detections: Sequence[Event],
    failures: TimeSequence[Interval],
) -> tuple[Interval, bool] | None:
    """Return the first failure that the loss of a controller explains, and whether its disk is known to be on that.

    The disks below a logical volume or a pool are not logged, so such a failure counts only if it follows at once.
    """
    boot_end = boot_end_after(view, start.node, start.at)
    prompt_us = (start.end or start.at).us + _NEXT_WRITE_US
    for failure in failures.between(start.at.us, boot_end.us if boot_end else FOREVER_US):
        failed_us = (failure.start or start.at).us
        # A disk that is attached later can get the name that the passthrough has freed.
        later = (event for _, event in view.events_between(start.node, start.at.us, failed_us, *DETECTIONS))
        controllers = map_controllers((*detections, *later))
        controller = controllers.get(disk_of_partition(failure.fields.get("dev", "")), "")
        if controller == address:
            return failure, True
        if failed_us <= prompt_us and not controller and not failure.fields.get("owner"):
            return failure, False
    return None
