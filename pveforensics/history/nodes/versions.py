"""Finds the machine ID of each node, and the versions of its components at the end of the logs.

A version is spelled the same whatever its source, so that two bundles can be compared. For this reason, the start
message of corosync is no source: it says 3.1.7 where the package is 3.1.7-pve3.
"""

from collections.abc import Iterable, Iterator, Mapping

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ComponentVersion, Event, Snapshot, SourceInfo
from pveforensics.sources.host_names import JOURNAL_DIRECTORY
from pveforensics.timebase import MINUTE

KERNEL = "kernel"
BIOS = "bios"
NIC_FIRMWARE = "nic-firmware"
DISK_FIRMWARE = "disk-firmware"

COMPONENT_OF_PACKAGE = {
    "corosync": "corosync",
    "pve-manager": "pve-manager",
    "pve-qemu-kvm": "qemu",
    "zfsutils-linux": "zfs",
}
_COMPONENTS = (KERNEL, *COMPONENT_OF_PACKAGE.values(), BIOS, NIC_FIRMWARE, DISK_FIRMWARE)

_BOOT_MESSAGES = ("boot_started", "kernel_firmware", "nic_firmware_version")
_BOOT_START_ERROR_US = MINUTE  # Two logs of one boot may date its first messages differently.


def find_versions(view: TimelineIndex) -> dict[str, tuple[ComponentVersion, ...]]:
    """Return the known versions of each node."""
    return {node: _versions_of_node(view, node) for node in view.nodes}


def _versions_of_node(view: TimelineIndex, node: str) -> tuple[ComponentVersion, ...]:
    """Return one version for each component and device. Command output takes precedence over logs."""
    dumps = _outputs_of_last_boot(view, node)
    dated, undated = _messages_of_last_boot(view, node)
    from_best_to_worst = (
        _without_contradictions(version for dump in dumps for version in _versions_in_output(dump)),
        map(_version_in_message, reversed(dated)),
        _without_contradictions(map(_version_in_message, undated)),
        _versions_in_package_logs(view, node),
    )
    chosen: dict[tuple[int, str], ComponentVersion] = {}
    for versions in from_best_to_worst:
        for each in versions:
            if each.version:
                chosen.setdefault((_COMPONENTS.index(each.component), each.device), each)
    return tuple(chosen[key] for key in sorted(chosen))


def _without_contradictions(versions: Iterable[ComponentVersion]) -> Iterator[ComponentVersion]:
    """Yield the versions on which all sources agree. This is for sources of which it is unknown which is newer."""
    by_part = group_by_key(((each.component, each.device), each) for each in versions if each.version)
    for alike in by_part.values():
        if len({each.version for each in alike}) == 1:
            yield alike[0]


def _last_boot_us(view: TimelineIndex, node: str) -> int:
    """Return the time before which a version may be outdated because the node has booted since, or 0."""
    starts = [boot.start.us for boot in view.boots_of(node) if boot.start is not None]
    return max(starts) - _BOOT_START_ERROR_US if starts else 0


def _outputs_of_last_boot(view: TimelineIndex, node: str) -> list[Snapshot]:
    """Return the command output that has versions, except for output that is known to precede the last boot."""
    since_us = _last_boot_us(view, node)
    dumps = view.snapshots_of(node, "pveversion", "dpkg_list", "bios_version", "nic_driver", "disk_health")
    return [dump for dump in dumps if dump.at is None or dump.at.us >= since_us]


def _messages_of_last_boot(view: TimelineIndex, node: str) -> tuple[list[Event], list[Event]]:
    """Return the dated messages with versions since the last boot, and the undated ones, such as those of `dmesg`."""
    since_us = _last_boot_us(view, node)
    # A crash record in pstore is from an earlier boot, whenever it was saved.
    events = [
        event
        for event in view.events_of(node, *_BOOT_MESSAGES)
        if not all("pstore" in line.path for line in event.evidence)
    ]
    dated = [event for event in events if event.at is not None and event.at.us >= since_us]
    return dated, [event for event in events if event.at is None]


def _version_in_message(event: Event) -> ComponentVersion:
    fields, lines = event.fields, event.evidence[:1]
    match event.kind:
        case "boot_started":
            return ComponentVersion(KERNEL, "", fields.get("release", ""), lines)
        case "kernel_firmware":
            return ComponentVersion(BIOS, "", fields.get("version", ""), lines)
        case _:
            return ComponentVersion(NIC_FIRMWARE, fields.get("pci", ""), fields.get("firmware", ""), lines)


def _versions_in_output(dump: Snapshot) -> Iterator[ComponentVersion]:
    """Yield the versions in the output of one command. Firmware is left out if its device is unknown."""
    firmware = dump.fields.get("firmware", "")
    if dump.kind == "bios_version":
        yield ComponentVersion(BIOS, "", firmware, dump.evidence[:1])
    elif dump.kind in ("pveversion", "dpkg_list"):
        yield from _versions_in_package_list(dump)
    elif device := dump.fields.get("bus") or dump.fields.get("dev"):
        component = NIC_FIRMWARE if dump.kind == "nic_driver" else DISK_FIRMWARE
        rows = [row for row in dump.rows if row["name"] == "firmware"]
        yield ComponentVersion(component, device, firmware, lines_of_rows(dump, *rows))


def _versions_in_package_list(dump: Snapshot) -> Iterator[ComponentVersion]:
    """Yield the running kernel and the installed packages. A broken package has words in place of its version."""
    kernel_rows = [row for row in dump.rows if "running kernel" in row.get("note", "")]
    yield ComponentVersion(KERNEL, "", dump.fields.get("kernel", ""), lines_of_rows(dump, *kernel_rows[:1]))
    for row in dump.rows:
        if row["package"] in COMPONENT_OF_PACKAGE and row["version"][:1].isdigit():
            yield ComponentVersion(COMPONENT_OF_PACKAGE[row["package"]], "", row["version"], lines_of_rows(dump, row))


def _versions_in_package_logs(view: TimelineIndex, node: str) -> Iterator[ComponentVersion]:
    """Yield the version of each package that its last logged change is known to have installed."""
    changes = [
        (dump, row)
        for dump in view.snapshots_of(node, "apt_history", "dpkg_log")
        for row in dump.rows
        if row["package"] in COMPONENT_OF_PACKAGE
    ]
    changes.sort(key=lambda change: change[1]["start"])
    last_changes = {row["package"]: (dump, row) for dump, row in changes}
    for package, (dump, row) in last_changes.items():
        if was_installed(dump, row):
            yield ComponentVersion(COMPONENT_OF_PACKAGE[package], "", row["new"], lines_of_rows(dump, row))


def was_installed(log: Snapshot, row: Mapping[str, str]) -> bool:
    """Return whether a row of a package log installs a version, and whether the installation finished."""
    if row["action"] in ("remove", "purge"):
        return False
    if log.kind == "apt_history":
        return bool(row["end"]) and not row["error"]
    return not row.get("unfinished") and row["package"] not in log.fields.get("cut", "").split()


def find_machine_ids(view: TimelineIndex) -> dict[str, str]:
    """Return the machine ID of each node, or an empty string if its files show none or contradict each other.

    By these IDs, a cluster is recognized in another bundle.
    """
    sources = group_by_key((source.node, source) for source in view.timeline.sources)
    return {node: _machine_id(view, node, sources[node]) for node in view.nodes}


def _machine_id(view: TimelineIndex, node: str, sources: list[SourceInfo]) -> str:
    stated = {dump.fields["machine_id"] for dump in view.snapshots_of(node, "machine_id")} - {""}
    return only_name(stated or _ids_of_newest_journal(sources))


def _ids_of_newest_journal(sources: list[SourceInfo]) -> set[str]:
    """Return the ID after which journald named the directory that it wrote last.

    Older directories are left over from the image that the node was made from, or from before its ID was changed.
    """
    journals = [
        (source.last.us, found["machine_id"])
        for source in sources
        if source.last is not None and (found := JOURNAL_DIRECTORY.search(source.path))
    ]
    newest_us = max((last_us for last_us, _ in journals), default=None)
    return {machine_id for last_us, machine_id in journals if last_us == newest_us}
