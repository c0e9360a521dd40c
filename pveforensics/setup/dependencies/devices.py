"""Whether the PCI devices, USB devices and resource mappings that guests pass through are on a node."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import (
    Defect,
    DefectKind,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)
from pveforensics.setup.collected.build import configuration_of_view, mapping_files
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.listings import ListedRow, ResourceListing, listing_of, missing
from pveforensics.setup.references import pci_addresses


def first_function(address: str) -> str:
    """Return the address of a PCI function. A whole device, such as `01:00`, must have the function 0."""
    return address if "." in address else f"{address}.0"


def pci_ids_at(configuration: Configuration, address: str, node: str) -> str | None:
    """Return the vendor and device ID at an address, the empty text if it has no device, or None if that is unknown."""
    devices = configuration.devices.get(node)
    return None if devices is None else devices.get(first_function(address), "")


@remembered
def _pci_devices(view: TimelineIndex, node: str) -> ResourceListing:
    brief = listing_of(view, node, "lspci", "address")
    detailed = listing_of(view, node, "pci_devices", "address")
    rows = {address.removeprefix("0000:"): row for address, row in detailed.rows.items()}
    return ResourceListing({**brief.rows, **rows}, brief.proof or detailed.proof)


def describe_pci_device(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return whether a PCI device exists and has an IOMMU group. A nearby address may be any other device."""
    devices = _pci_devices(view, resource.node)
    row = devices.rows.get(first_function(resource.name))
    if row is None:
        return ResourceState(defect=missing(resource.name, (), devices.proof) if devices.proof else None)
    lacks_iommu = row.values.get("iommu_group") == ""
    return ResourceState(defect=row.defect(DefectKind.NO_IOMMU) if lacks_iommu else None, is_seen=True)


def describe_usb_device(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return whether a USB device is plugged in. It is named by its IDs or by its port."""
    devices = listing_of(view, resource.node, "usb_devices", "ids" if ":" in resource.name else "port")
    return ResourceState(defect=devices.absence_of(resource.name), is_seen=resource.name in devices.rows)


def is_mapped(configuration: Configuration, mapping: str, node: str) -> bool | None:
    """Return whether a mapping such as `pci/gpu` has an entry for a node, or None if its file is not in the bundle."""
    mapping_type, _, name = mapping.partition("/")
    entries = configuration.mappings or ()
    if (mapping_type, name, node) in entries:
        return True
    return False if any(entry_type == mapping_type for entry_type, _, _ in entries) else None


@remembered
def _mapping_entries(view: TimelineIndex) -> Mapping[str, Sequence[ListedRow]]:
    files = mapping_files(view).items()
    return group_by_key(
        (f"{kind}/{row['_id']}", ListedRow(row, file)) for kind, file in files for row in file.rows if "node" in row
    )


def describe_mapping(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the devices or the directory that a resource mapping stands for on a node."""
    if is_mapped(configuration_of_view(view), resource.name, resource.node) is None or resource.node in ("", "unknown"):
        return ResourceState()
    mapping_type, _, name = resource.name.partition("/")
    entries = _mapping_entries(view).get(resource.name, ())
    if not entries:
        file = mapping_files(view)[mapping_type]
        return ResourceState(defect=missing(name, (row["_id"] for row in file.rows), file.evidence[:1]))
    own = [entry for entry in entries if entry["node"] == resource.node]
    if not own:
        nodes = ", ".join(sorted({entry["node"] for entry in entries}))
        return ResourceState(defect=entries[0].defect(DefectKind.RESTRICTED, resource.node, nodes))
    needs = (need for entry in own for need in _mapped_requirements(view, resource, entry))
    return ResourceState(tuple(needs), is_seen=True, is_complete=True)


def _mapped_requirements(view: TimelineIndex, mapping: Resource, entry: ListedRow) -> list[Requirement]:
    """Return what one entry names. A start fails if any entry of the node is invalid."""

    def need(kind: ResourceKind, name: str, defect: Defect | None = None) -> Requirement:
        return Requirement(
            mapping, (Resource(kind, name, mapping.node),), RequirementPurpose.START, entry.line, "map", defect
        )

    if mapping.name.startswith("directory/"):
        return [need(ResourceKind.PATH, entry["path"])]
    if mapping.name.startswith("usb/"):
        return [need(ResourceKind.USB_DEVICE, entry["path"] or entry["id"].lower())]
    devices = _pci_devices(view, mapping.node)
    return [
        need(ResourceKind.PCI_DEVICE, address, _changed_hardware(devices, entry, address) if position == 0 else None)
        for position, address in enumerate(pci_addresses(entry["path"]))
    ]


def _changed_hardware(devices: ResourceListing, entry: ListedRow, address: str) -> Defect | None:
    """Return how the device at an address differs from the mapped one, and where that one is now."""
    ids = entry["id"].lower()
    row = devices.rows.get(first_function(address))
    if row is not None and ids in ("", row["ids"]):
        expected, actual = entry["iommugroup"], row["iommu_group"]
        has_moved = expected and actual and expected != actual
        return row.defect(DefectKind.MISMATCH, f"iommugroup={expected}", f"iommugroup={actual}") if has_moved else None
    defect = row.defect(DefectKind.MISMATCH, f"id={ids}", f"id={row['ids']}") if row else devices.absence_of(address)
    same_model = tuple(other for other, device in devices.rows.items() if device["ids"] == ids)
    return replace(defect, similar=same_model) if defect else None
