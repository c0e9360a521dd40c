"""Lists what the options of a guest refer to, on whichever node it runs.

The options are those of qemu-server:src/PVE/QemuServer.pm and pve-container:src/PVE/LXC/Config.pm.
"""

import re
from collections.abc import Callable, Iterator, Mapping

from msgspec import Struct

from pveforensics.model import Evidence
from pveforensics.model.dependencies import RequirementPurpose, ResourceKind
from pveforensics.setup.parts import Disk, Guest, bridge_of

_Targets = Iterator[tuple[ResourceKind, str]]


class GuestReference(Struct, frozen=True):
    """Something that the option `key` names. The guest also works without an optional one."""

    key: str
    kind: ResourceKind
    name: str
    evidence: Evidence | None
    purpose: RequirementPurpose = RequirementPurpose.START
    is_optional: bool = False


def parse_properties(value: str, default_key: str = "") -> dict[str, str]:
    """Parse a value such as `01:00,pcie=1`. The property without a name gets the `default_key`."""
    properties = {}
    for part in value.split(","):
        key, equals, text = part.partition("=")
        properties[key if equals else default_key] = text if equals else part
    return properties


def references_of(guest: Guest) -> Iterator[GuestReference]:
    """Yield everything that the current configuration of a guest names."""
    yield from filter(None, map(_disk_reference, guest.disks))
    yield from option_references(guest)
    for entry in guest.lxc_entries:
        source, *columns = entry.value.split() or [""]
        if entry.key == "lxc.mount.entry" and source.startswith("/"):
            is_optional = any("optional" in column.split(",") for column in columns)
            path = source.replace("\\040", " ")
            yield GuestReference(entry.key, _kind_of_path(path), path, entry.evidence, is_optional=is_optional)


def option_references(guest: Guest) -> Iterator[GuestReference]:
    """Yield the bridges, devices, mappings and snippets of a guest."""
    for key, value in guest.options.items():
        find_targets = _TARGETS_BY_OPTION.get(key.rstrip("0123456789"))
        for kind, name in find_targets(value) if find_targets else ():
            # QEMU starts without a USB device, and attaches it when it is plugged in.
            purpose = RequirementPurpose.REACH if kind is ResourceKind.USB_DEVICE else RequirementPurpose.START
            yield GuestReference(key, kind, name, guest.lines.get(key), purpose)


def _kind_of_path(path: str) -> ResourceKind:
    return ResourceKind.DEVICE if path.startswith("/dev/") else ResourceKind.PATH


def _disk_reference(disk: Disk) -> GuestReference | None:
    if disk.kind == "unused":
        return None
    purpose = RequirementPurpose.RUN if disk.holds_data or disk.kind == "device" else RequirementPurpose.START
    if disk.volume.startswith("/"):
        return GuestReference(disk.key, _kind_of_path(disk.volume), disk.volume, disk.evidence, purpose)
    if not disk.storage:
        return None
    if disk.kind == "cloudinit":  # The image is created again at each start.
        return GuestReference(disk.key, ResourceKind.STORAGE, disk.storage, disk.evidence)
    return GuestReference(disk.key, ResourceKind.VOLUME, f"{disk.storage}:{disk.volume}", disk.evidence, purpose)


def _bridge(value: str) -> _Targets:
    if bridge := bridge_of(value):
        yield ResourceKind.BRIDGE, bridge


def pci_addresses(value: str) -> list[str]:
    """Return the addresses in a list such as `0000:01:00.0;01:00.1` as `lspci` prints them."""
    return [address.removeprefix("0000:") for address in value.lower().split(";") if address]


def _pci_devices(value: str) -> _Targets:
    properties = parse_properties(value, "host")
    if "mapping" in properties:
        yield ResourceKind.MAPPING, f"pci/{properties['mapping']}"
    for address in pci_addresses(properties.get("host", "")):
        yield ResourceKind.PCI_DEVICE, address
    if "romfile" in properties:
        yield ResourceKind.PATH, f"/usr/share/kvm/{properties['romfile']}"


def _usb_device(value: str) -> _Targets:
    properties = parse_properties(value, "host")
    host = properties.get("host", "").lower()
    if "mapping" in properties:
        yield ResourceKind.MAPPING, f"usb/{properties['mapping']}"
    elif host not in ("", "spice"):
        yield ResourceKind.USB_DEVICE, host.replace("0x", "")


def _directory_mapping(value: str) -> _Targets:
    if name := parse_properties(value, "dirid").get("dirid"):
        yield ResourceKind.MAPPING, f"directory/{name}"


def _device_node(value: str) -> _Targets:
    path = parse_properties(value, "path").get("path", "")
    if path.startswith("/dev/"):
        yield ResourceKind.DEVICE, path


def _snippets(value: str) -> _Targets:
    for volume in parse_properties(value).values():
        if re.fullmatch(r"[A-Za-z][\w.-]*:\S+", volume):
            yield ResourceKind.VOLUME, volume


_TARGETS_BY_OPTION: Mapping[str, Callable[[str], _Targets]] = {
    "net": _bridge,
    "hostpci": _pci_devices,
    "usb": _usb_device,
    "virtiofs": _directory_mapping,
    "dev": _device_node,
    "serial": _device_node,
    "parallel": _device_node,
    "hookscript": _snippets,
    "cicustom": _snippets,
}
"""What the value of each option names. The options are listed without their numbers."""
