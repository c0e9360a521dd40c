"""Builds a `Configuration` from the files and command output in a bundle."""

import re
from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Mapping
from functools import partial
from typing import TypeVar

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import CopiesOfEtcPve
from pveforensics.index.evidence import whole_number
from pveforensics.index.storage_status import trusted_status
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.setup.collected.affinity import (
    guests_bound_to_nodes,
    guests_kept_apart,
    guests_kept_together,
    ignored_rules,
    invert_negative_rules,
    priorities,
    read_affinity_rules,
)
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.collected.replication_states import replication_states
from pveforensics.setup.parts import (
    OLD_RECOVERY_CLEARS,
    RECOVERY_CLEARS,
    AffinityRule,
    DatasetSnapshot,
    Disk,
    Guest,
    HaResource,
    LxcEntry,
    NodeDatasets,
    ReplicationJob,
    Storage,
    is_set,
    replication_snapshot_time,
    split_words,
)

_VOLUME = LazyPattern(r"(?P<storage>[A-Za-z][\w.-]*):(?P<volume>\S.*)", re.ASCII)

Line = tuple[Mapping[str, str], Evidence | None]
Row = tuple[Snapshot, Mapping[str, str]]
_Parsed = TypeVar("_Parsed")


@remembered
def copies_of_view(view: TimelineIndex) -> CopiesOfEtcPve:
    """Return the dumps of a bundle, with those from the best copy of /etc/pve first."""
    return CopiesOfEtcPve(view.timeline.snapshots, lambda dump: view.collecting_node(dump) in view.outdated_nodes)


@remembered
def configuration_of_view(view: TimelineIndex) -> Configuration:
    """Return the guests, storages, replication jobs and HA settings that the bundle shows."""
    copies = copies_of_view(view)
    guests = {sid: _on_current_name(view, guest) for sid, guest in _guests(copies).items()}
    groups = _ha_groups(copies)
    rule_sections = _section_lines(copies, "ha_rules")
    stated_rules = read_affinity_rules(rule_sections or ())
    nodes = _nodes(view, guests, (*(groups or {}).values(), *stated_rules))
    enabled_rules = invert_negative_rules(stated_rules, nodes)
    ignored = ignored_rules(enabled_rules, _cluster_size(view))
    ignored_ids = {rule.id for rule, _ in ignored}
    valid_rules = [rule for rule in enabled_rules if rule.id not in ignored_ids]
    jobs = _jobs(view, copies, {guest.vmid: guest.node for guest in guests.values()})
    return Configuration(
        nodes=nodes,
        guests=guests,
        storages=_storages(copies),
        jobs=jobs,
        resources=_ha_resources(view, copies),
        groups=groups,
        rules=guests_bound_to_nodes(valid_rules) if rule_sections is not None else None,
        apart=guests_kept_apart(valid_rules),
        separations=tuple(rule for rule in valid_rules if rule.kind == "apart"),
        together=guests_kept_together(valid_rules),
        ignored=ignored,
        mappings=_resource_mappings(view),
        listings=_datasets_by_node(copies),
        volumes=_read_by_node(copies, "lvs", _logical_volumes),
        status=_read_by_node(copies, "pvesm_status", partial(_storage_status, view)),
        bridges=_bridges_by_node(view),
        devices=_read_by_node(copies, "lspci", _pci_devices),
        vnets=frozenset(row["_id"] for row, _ in _section_lines(copies, "sdn_vnets") or ()),
        syncs=replication_states(view, copies, jobs or ()),
        recovery_clears=_removed_by_recovery(copies),
        whole=copies.is_whole,
        has_all_nodes=_cluster_size(view) > 0,
    )


def _guests(copies: CopiesOfEtcPve) -> dict[str, Guest]:
    """Return the guests by service ID, each from the best copy of its configuration."""
    guests: dict[str, Guest] = {}
    for dump in copies.all("guest_config"):
        kind, vmid = dump.fields.get("type", "vm"), dump.fields.get("vmid", "")
        sid = f"{kind}:{vmid}"
        if vmid and sid not in guests:
            guests[sid] = _guest(dump, kind, vmid)
    return guests


def _ha_groups(copies: CopiesOfEtcPve) -> dict[str, AffinityRule] | None:
    """Return the HA groups by name, or None if the bundle lacks ha/groups.cfg."""
    sections = _section_lines(copies, "ha_groups", "group")
    if sections is None:
        return None
    groups = {}
    for row, line in sections:
        nodes = priorities(row.get("nodes", ""))
        groups[row["_id"]] = AffinityRule(row["_id"], nodes, strict=row.get("restricted") == "1", evidence=line)
    return groups


def _ha_resources(view: TimelineIndex, copies: CopiesOfEtcPve) -> tuple[HaResource, ...] | None:
    """Return the guests that HA manages, or None if the bundle lacks ha/resources.cfg and it may exist."""
    sections = _section_lines(copies, "ha_resources", "vm", "ct")
    if sections is None:
        is_unreadable = any(file.path.endswith("ha/resources.cfg") for file in view.timeline.sources)
        return () if copies.has_recursive_copy and not is_unreadable else None
    groups = _section_lines(copies, "ha_groups", "group") or ()
    groups_without_failback = {row["_id"] for row, _ in groups if is_set(row, "nofailback")}
    return tuple(_ha_resource(row, line, groups_without_failback) for row, line in sections)


def _ha_resource(row: Mapping[str, str], line: Evidence | None, groups_without_failback: Container[str]) -> HaResource:
    """Return the resource of one section, with the defaults of pve-ha-manager:src/PVE/HA/Resources.pm."""
    group = row.get("group", "")
    allows_failback = "failback" not in row or is_set(row, "failback")
    return HaResource(
        sid=f"{row['_type']}:{row['_id']}",
        state=row.get("state", "started"),
        group=group,
        evidence=line,
        max_restart=whole_number(row.get("max_restart", "1")),
        max_relocate=whole_number(row.get("max_relocate", "1")),
        failback=allows_failback and group not in groups_without_failback,
    )


def _storages(copies: CopiesOfEtcPve) -> dict[str, Storage] | None:
    """Return the storages by ID, or None if the bundle lacks storage.cfg."""
    sections = _section_lines(copies, "storage_cfg")
    if sections is None:
        return None
    return {row["_id"]: parse_storage(row, line) for row, line in sections}


def mapping_files(view: TimelineIndex) -> dict[str, Snapshot]:
    """Return the best copy of each file of resource mappings, by their type."""
    # The copies are sorted best first, so reversing them lets the best one overwrite the others.
    return {dump.fields.get("type", ""): dump for dump in reversed(copies_of_view(view).uncut("mapping"))}


def _resource_mappings(view: TimelineIndex) -> set[tuple[str, str, str]] | None:
    """Return the type, name and node of each mapping entry, or None if the bundle has no mapping file."""
    best_of_type = mapping_files(view)
    if not best_of_type:
        return None
    return {(kind, row["_id"], row.get("node", "")) for kind, dump in best_of_type.items() for row in dump.rows}


def _section_lines(copies: CopiesOfEtcPve, kind: str, *types: str) -> list[Line] | None:
    """Return the sections of these types, or of all types, from the best copy of a file.

    Return None if the bundle has no complete copy of the file.
    """
    best = next(iter(copies.uncut(kind)), None)
    if best is None:
        return None
    return [(row, best.line_of_row(row)) for row in best.rows if not types or row["_type"] in types]


def _removed_by_recovery(copies: CopiesOfEtcPve) -> frozenset[str]:
    """Return the locks that the oldest installed HA manager removes, because any node may be the master."""
    for dump in copies.all("pveversion"):
        if any(row["package"] == "pve-ha-manager" and _has_old_recovery(row["version"]) for row in dump.rows):
            return OLD_RECOVERY_CLEARS
    return RECOVERY_CLEARS


def _has_old_recovery(version: str) -> bool:
    """Return whether a version of pve-ha-manager is older than 3.0-5, or older than 3.0 if it has no revision.

    When these versions recover a guest, they remove only its `backup` and `mounted` locks. Later ones remove more.
    """
    numbers = version_numbers(version)
    first_new_version = (3, 0, 5) if "-" in version else (3, 0)
    return bool(numbers) and numbers < first_new_version


def version_numbers(version: str) -> tuple[int, ...]:
    """Return the first three numbers in the version of a package."""
    return tuple(int(part) for part in re.findall(r"\d{1,6}", version)[:3])


def _cluster_size(view: TimelineIndex) -> int:
    """Return the number of configured nodes, or 0 if unknown. Logs show only the nodes that were online."""
    return len(view.cluster.members) if view.timeline.clusters else 0


def _on_current_name(view: TimelineIndex, guest: Guest) -> Guest:
    """Return a guest on its node even if its directory still has a former name of that node."""
    return replace(guest, node=view.naming.aliases.get(guest.node.lower(), guest.node), directory=guest.node)


def _nodes(view: TimelineIndex, guests: Mapping[str, Guest], rules: Iterable[AffinityRule]) -> tuple[str, ...]:
    """Return the configured members. Without corosync.conf, return all nodes that logs, guests or HA rules name."""
    if _cluster_size(view):
        return tuple(member.name for member in view.cluster.members)
    named = [guest.node for guest in guests.values()]
    named += [node for rule in rules for node in (*rule.nodes, *sorted(rule.avoided))]
    return tuple(dict.fromkeys((*view.naming.nodes, *(node for node in named if node and node != "unknown"))))


def _guest(dump: Snapshot, kind: str, vmid: str) -> Guest:
    """Return the guest that a configuration file describes. `kind` is `vm` or `ct`."""
    # Rows inside a section belong to a snapshot or to pending changes, not to the current configuration.
    current_rows = [row for row in dump.rows if not row["section"]]
    options = {row["key"]: row["value"] for row in current_rows}
    lines = {row["key"]: line for row in current_rows if (line := dump.line_of_row(row))}
    disks = [parse_disk(key, value, kind, lines.get(key)) for key, value in options.items()]
    snapshots = [row["section"] for row in dump.rows if row["section"] not in ("", "PENDING")]
    return Guest(
        sid=f"{kind}:{vmid}",
        vmid=vmid,
        node=dump.fields.get("node") or dump.node,
        name=dump.fields.get("name", ""),
        lock=options.get("lock", ""),
        disks=tuple(disk for disk in disks if disk),
        snapshots=tuple(dict.fromkeys(snapshots)),
        incomplete_snapshots=_incomplete_snapshots(dump),
        lxc_entries=tuple(_lxc_entries(dump, current_rows)),
        options=options,
        lines=lines,
        evidence=dump.evidence[0] if dump.evidence else None,
    )


def with_only_option(guest: Guest, key: str, value: str) -> Guest:
    """Return a guest that has one option, to find out what a value that is not in effect refers to."""
    disk = parse_disk(key, value, guest.sid.partition(":")[0], None)
    return replace(guest, options={key: value}, disks=(disk,) if disk else (), lxc_entries=())


def _lxc_entries(dump: Snapshot, rows: Iterable[Mapping[str, str]]) -> list[LxcEntry]:
    return [LxcEntry(row["key"], row["value"], dump.line_of_row(row)) for row in rows if row["key"].startswith("lxc.")]


def _incomplete_snapshots(dump: Snapshot) -> dict[str, Evidence]:
    """Return the `snapstate` lines of a guest configuration, by the name of their snapshot."""
    unfinished = (row for row in dump.rows if row["section"] and row["key"] == "snapstate")
    return {row["section"]: line for row in unfinished if (line := dump.line_of_row(row))}


_DISK_KIND_BY_KEY = {
    "rootfs": "rootfs",
    "mp": "mount",
    "unused": "unused",
    "efidisk": "efi",
    "tpmstate": "tpm",
    "vmstate": "vmstate",
    "scsi": "disk",
    "virtio": "disk",
    "ide": "disk",
    "sata": "disk",
}
"""The kind of disk for each configuration key, without the key's number."""


def parse_disk(key: str, value: str, kind: str, evidence: Evidence | None) -> Disk | None:
    """Parse a guest option as a disk, or return None if it is not one (qemu-server:src/PVE/QemuServer/Drive.pm).

    An example is the key `scsi0` with the value `local-zfs:vm-100-disk-0,size=32G`. `kind` is the type of the guest,
    `vm` or `ct`. The key determines the role of the disk, and the value shows whether it is a CD/DVD drive or a host
    path instead of a regular volume.
    """
    source, _, rest = value.partition(",")
    source = source.removeprefix("file=").removeprefix("volume=")
    options = dict(option.split("=", 1) for option in rest.split(",") if "=" in option)
    role = _DISK_KIND_BY_KEY.get(key.rstrip("0123456789"), "")
    if not role:
        return None
    if role == "disk" and (options.get("media") == "cdrom" or source in ("none", "cdrom")):
        last_word = re.split("[/-]", source)[-1]  # A cloud-init drive is named like `vm-100-cloudinit.qcow2`.
        role = "cloudinit" if last_word.startswith("cloudinit") else "cdrom"
    elif role in ("disk", "mount") and source.startswith("/"):
        # A host path is a passed-through device, except that a container can also bind-mount a directory.
        role = "device" if kind == "vm" or source.startswith("/dev/") else "bind"
    found = _VOLUME.fullmatch(source)
    storage = found["storage"] if found else ""
    volume = found["volume"] if found else source
    return Disk(key, role, storage, volume, options, evidence)


def parse_storage(row: Mapping[str, str], line: Evidence | None) -> Storage:
    """Return the storage of a section of storage.cfg."""
    nodes = frozenset(split_words(row.get("nodes", ""))) or None
    return Storage(row["_id"], row["_type"], nodes, is_set(row, "shared"), is_set(row, "disable"), dict(row), line)


def _jobs(view: TimelineIndex, copies: CopiesOfEtcPve, homes: Mapping[str, str]) -> tuple[ReplicationJob, ...] | None:
    """Return the replication jobs from replication.cfg or else `pvesr list`, or None if they are unknown.

    Like the scheduler, this reverses a job whose guest is on the target node (ReplicationConfig.pm). `homes` maps VMIDs
    to nodes.
    """
    lines = _section_lines(copies, "replication_cfg", "local")
    listed = next(iter(copies.uncut("pvesr_list")), None)
    if lines is None and listed is not None:
        rows = [_as_job_section(row) for row in listed.rows]
        lines = [(row, listed.line_of_row(row)) for row in rows]
    if lines is None:
        return () if _has_no_replication_file(view, copies) else None
    return tuple(_replication_job(row, line, homes) for row, line in lines)


def _as_job_section(row: Mapping[str, str]) -> dict[str, str]:
    """Add the keys of a replication.cfg section to a row of `pvesr list`."""
    return {"_id": row["job"], "disable": "1" if row["enabled"] == "no" else "0", **row}


def _replication_job(row: Mapping[str, str], line: Evidence | None, homes: Mapping[str, str]) -> ReplicationJob:
    """Return the job of one section, reversed if its guest is on the target node."""
    vmid, _, _ = row["_id"].partition("-")
    target = row.get("target", "")
    source = row.get("source", "")
    if source and target == homes.get(vmid):
        target, source = source, target
    schedule = row.get("schedule", "*/15")
    is_being_removed = "remove_job" in row
    return ReplicationJob(row["_id"], vmid, target, source, schedule, is_set(row, "disable"), is_being_removed, line)


def _has_no_replication_file(view: TimelineIndex, copies: CopiesOfEtcPve) -> bool:
    """Return whether the bundle proves that replication.cfg does not exist, which means that there are no jobs.

    A complete config.db proves it, and so does a recursive copy of /etc/pve. Files that were selected by hand may lack
    any other, so they count only together with an empty `pvesr status` or the collector's manifest.
    """
    if copies.all("replication_cfg") or any(file.path.endswith("replication.cfg") for file in view.timeline.sources):
        return False  # The file exists, although it is cut or unreadable.
    statuses = copies.all("pvesr_status")
    if any(dump.rows for dump in statuses):
        return False  # `pvesr status` lists only configured jobs, so a row shows that the file exists.
    is_confirmed = bool(statuses or copies.all("collect_manifest"))
    has_recorded_runs = any(dump.rows for dump in copies.all("replication_state"))
    is_confirmed = is_confirmed or (copies.has_recursive_copy and not has_recorded_runs)
    return copies.has_whole_database or (copies.is_whole and is_confirmed)


def _read_by_node(copies: CopiesOfEtcPve, kind: str, read: Callable[[list[Row]], _Parsed]) -> dict[str, _Parsed]:
    """Return, for each node, the result of `read` for the rows of all its complete outputs of one kind."""
    rows_of_node: dict[str, list[Row]] = {}
    for dump in copies.uncut(kind):
        if dump.node and dump.node != "unknown":
            rows_of_node.setdefault(dump.node, []).extend((dump, row) for row in dump.rows)
    return {node: read(rows) for node, rows in rows_of_node.items()}


def _logical_volumes(rows: Iterable[Row]) -> dict[tuple[str, str], Evidence]:
    """Return the lines of `lvs` by volume group and volume name."""
    return {(row["vg"], row["lv"]): line for dump, row in rows if (line := dump.line_of_row(row))}


def _storage_status(view: TimelineIndex, rows: Iterable[Row]) -> dict[str, tuple[str, str, Evidence | None]]:
    """Return the status, total size and line of each storage in `pvesm status`. API lists have no size."""
    return {
        row["storage"]: (trusted_status(view, dump, row), row.get("total", ""), dump.line_of_row(row))
        for dump, row in rows
    }


def _bridges_by_node(view: TimelineIndex) -> dict[str, frozenset[str]]:
    """Return the configured interfaces and running bridges of each node whose network configuration was read in full."""
    nodes = dict.fromkeys(file.node for file in view.uncut_dumps("interfaces") if file.node not in ("", "unknown"))
    networks = (network_of(view, node) for node in nodes)
    return {network.node: frozenset((*network.stanzas, *network.bridges)) for network in networks}


def _pci_devices(rows: Iterable[Row]) -> dict[str, str]:
    """Return the vendor and device IDs in `lspci` by PCI address."""
    return {row["address"]: row["ids"] for _, row in rows}


def _datasets_by_node(copies: CopiesOfEtcPve) -> dict[str, NodeDatasets]:
    """Return the datasets of each node. Only the manifest shows a list of snapshots that has no rows."""
    listings = _read_by_node(copies, "zfs_list", _merge_zfs_lists)
    for manifest in copies.all("collect_manifest"):
        collected = {row["what"] for row in manifest.rows if row["outcome"] == "ok"}
        is_cut = any(dump.node == manifest.node and "is_cut" in dump.fields for dump in copies.all("zfs_list"))
        if manifest.node in listings and "commands/zfs-snapshots.txt" in collected and not is_cut:
            listings[manifest.node] = replace(listings[manifest.node], lists_snapshots=True)
    return listings


def _merge_zfs_lists(rows: Iterable[Row]) -> NodeDatasets:
    """Merge the rows of a node's `zfs list` outputs, which may have different columns.

    A row named `dataset@name` is a snapshot, and any other row is a dataset. The result also has the latest time that
    a creation date or the name of a replication snapshot shows. The lists cannot have been collected before then.
    """
    datasets: dict[str, dict[str, str]] = defaultdict(dict)
    snapshots: dict[str, dict[str, DatasetSnapshot]] = defaultdict(dict)
    evidence: dict[str, Evidence] = {}
    latest = 0
    for dump, row in rows:
        dataset, at_sign, snapshot_name = row["name"].partition("@")
        line = dump.line_of_row(row)
        if line is not None:
            evidence.setdefault(row["name"], line)
        creation = whole_number(row.get("creation")) or None
        _, replicated_s = replication_snapshot_time(snapshot_name) or ("", 0)
        latest = max(latest, creation or 0, replicated_s)
        if at_sign:
            earlier = snapshots[dataset].get(snapshot_name, DatasetSnapshot(snapshot_name))
            snapshots[dataset][snapshot_name] = DatasetSnapshot(
                snapshot_name, row.get("guid") or earlier.guid, creation or earlier.creation, line
            )
        else:
            datasets[dataset].update(row)
    return NodeDatasets(
        dict(datasets),
        {dataset: tuple(by_name.values()) for dataset, by_name in snapshots.items()},
        evidence,
        latest,
        lists_snapshots=bool(snapshots),
    )
