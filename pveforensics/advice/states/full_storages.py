"""Finds the root file systems, thin pools, ZFS pools and backup storages that are full at the end of the logs."""

from collections.abc import Iterator, Sequence

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.storage_facts import last_rows, name_on_node, open_faults
from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Finding, StepMatch
from pveforensics.model.wording import sort_names
from pveforensics.outages.symptoms.backup_states import NEARLY_FULL
from pveforensics.setup.dependencies.disks import name_thin_pool
from pveforensics.setup.parts import parse_mib

_CONTAINER_DATASET = LazyPattern(r"subvol-(?P<vmid>\d+)-disk-\d+$")
_THIN_POOL_USAGE = LazyPattern(r"\s*\d+[.,]\d+\s+(?P<metadata>\d{1,3})[.,]")
_HIGH_METADATA_PERCENT = 80
_LEAST_GROWTH_MIB = 64
_USUAL_GROWTH_MIB = 10 * 1024

_Location = tuple[str, str]
"""The name of a storage and its node. The node is empty for a shared storage."""


def find_full_storages(context: StateContext) -> Iterator[Need]:
    """Yield one need for each thing that is full, however many findings and nodes report it."""
    root_findings = context.open_findings("root-full", "file-system-full")
    roots = group_by_key((node, finding) for finding in root_findings for node in finding.nodes)
    thin_pools = {fault.subject: (fault, found) for fault, found in open_faults(context, "thin-pool-full")}
    backups = _backups_to_repeat(context)
    others = {location: list(failed) for location, failed in backups.items()}
    for fault, findings in open_faults(context, "backup-storage-still-full"):
        others.setdefault(_locate(context, fault.fields["storage"], fault.node), []).extend(findings)
    faults = {}
    for fault, findings in open_faults(context, "share-full"):
        if fault.fields["kind"] == "lvmthin":
            outage, earlier = thin_pools.get(fault.subject, (fault, ()))
            thin_pools[fault.subject] = (outage, (*earlier, *findings))
        elif need := _full_container_disk(context, fault, findings):
            yield need
        elif fault.node in roots and _is_on_root(context, fault):
            roots[fault.node].extend(findings)
        else:
            location = _locate(context, fault.fields["storage"], fault.node)
            others.setdefault(location, []).extend(findings)
            faults[location] = fault
    for node, found in roots.items():
        yield _full_root(context, node, found)
    for fault, findings in thin_pools.values():
        yield _full_thin_pool(context, fault, findings)
    for location, found in others.items():
        yield _full_storage(context, location, faults.get(location), found, backups.get(location, ()))


def find_damaged_thin_pools(context: StateContext) -> Iterator[Need]:
    """Yield a need for each thin pool with damaged or full metadata. One without a name keeps the fix of its rule."""
    for fault, findings in open_faults(context, "thin-pool-damaged", "thin-pool-metadata-full"):
        pool = name_thin_pool(context.view, fault.node, fault.fields)
        if not pool:
            continue
        group, _, name = pool.partition("/")
        facts: RepairFacts = {
            "node": fault.node,
            "pool": pool,
            "group": group,
            "name": name,
            "is_metadata_full": any(finding.rule == "thin-pool-metadata-full" for finding in findings),
        }
        failed_starts = _failed_starts_after(context, findings)
        yield Need("thin-pool-damaged", name_on_node(pool, fault.node), facts, (*findings, *failed_starts))


def _failed_starts_after(context: StateContext, causes: Sequence[Finding]) -> Iterator[Finding]:
    for cause in causes:
        incident = context.incident_of(cause)
        effects = context.index.look_up(incident.view.effects_of.get(cause.id, ())) if incident else []
        yield from (effect for effect in effects if effect.rule == "guest-start-failed")


def _locate(context: StateContext, name: str, node: str) -> _Location:
    storage = context.configuration.storage(name)
    return name, "" if storage and storage.shared else node


def _is_on_root(context: StateContext, fault: StepMatch) -> bool:
    """Return whether a storage is a directory of the root file system, or a mount that shows the same space."""
    usage = {row["mount"]: (row["size"], row["used"]) for row in last_rows(context, fault.node, "df")}
    name = fault.fields["storage"]
    if name == "local":
        return "/var/lib/vz" not in usage
    return name in usage and usage[name] == usage.get("/")


def _full_root(context: StateContext, node: str, findings: Sequence[Finding]) -> Need:
    root = next((row for row in last_rows(context, node, "df") if row["mount"] == "/"), {})
    facts: RepairFacts = {
        "node": node,
        "is_measured": any(finding.rule == "root-full" for finding in findings),
        "is_zfs": root.get("type") == "zfs" or "/ROOT/" in root.get("device", ""),
        "is_backup_server": node in context.case.history.backup_servers,
    }
    return Need("root-without-space", subject=node, facts=facts, findings=findings, nodes=(node,))


def _full_thin_pool(context: StateContext, fault: StepMatch, findings: tuple[Finding, ...]) -> Need:
    pool = name_thin_pool(context.view, fault.node, fault.fields)
    group = pool.partition("/")[0]
    growth = _growth_mib(context, fault.node, pool)
    facts: RepairFacts = {
        "node": fault.node,
        "pool": pool,
        "group": group,
        "growth": f"{growth}M" if growth else "",
        "metadata_percent": _high_metadata_usage(context, fault.node, pool),
        "is_group_full": growth == 0,
        "knows_pauses": any(context.view.dumps("metrics")),
        "users": fault.fields.get("guests", "").split(),
    }
    subject = name_on_node(pool or fault.fields["storage"], fault.node)
    return Need("thin-pool-without-space", subject=subject, facts=facts, findings=findings)


def _high_metadata_usage(context: StateContext, node: str, pool: str) -> str:
    """Return the percentage of a thin pool's metadata that is used, if new data blocks could exhaust it."""
    rows = (row for row in last_rows(context, node, "lvs") if f"{row['vg']}/{row['lv']}" == pool)
    usage = _THIN_POOL_USAGE.match(next(rows, {}).get("rest", ""))
    return usage["metadata"] if usage and int(usage["metadata"]) >= _HIGH_METADATA_PERCENT else ""


def _growth_mib(context: StateContext, node: str, pool: str) -> int | None:
    """Return by how much to extend a thin pool, or None if the free space of its volume group is unknown.

    A pool cannot shrink, and its metadata may have to grow too, so half of the free space is always left.
    """
    group, _, volume = pool.partition("/")
    free = [parse_mib(row["free"]) for row in last_rows(context, node, "pvs") if row["vg"] == group]
    if not free:
        return None
    rows = last_rows(context, node, "lvs")
    size = sum(parse_mib(row["size"]) for row in rows if (row["vg"], row["lv"]) == (group, volume))
    growth = min(sum(free) // 2, max(size // 5, _USUAL_GROWTH_MIB))
    return growth if growth >= _LEAST_GROWTH_MIB else 0


def _backups_to_repeat(context: StateContext) -> dict[_Location, list[Finding]]:
    """Return the backups that did not fit on a storage that may still be full, unless a later one succeeded."""
    full = (task for task in context.case.history.intervals if task.fields.get("full_storage"))
    tasks = {
        (line.path, line.line): task
        for task in full
        if _may_be_full(context, task.node, task.fields["full_storage"])
        for line in task.evidence
    }
    backups: dict[_Location, list[Finding]] = {}
    for finding in filter(context.gate.is_open, context.case.findings):
        cited = (tasks.get((line.path, line.line)) for line in finding.evidence)
        if finding.class_ == "task_failure" and (failed := next(filter(None, cited), None)):
            backups.setdefault(_locate(context, failed.fields["full_storage"], failed.node), []).append(finding)
    return backups


def _collected_usage(context: StateContext, node: str, name: str) -> list[str]:
    storage = context.configuration.storage(name)
    nodes = context.view.nodes if storage and storage.shared else (node,)
    rows = (row for reporter in nodes for row in last_rows(context, reporter, "pvesm_status"))
    return [row["percent"] for row in rows if row["storage"] == name and row.get("percent")]


def _may_be_full(context: StateContext, node: str, name: str) -> bool:
    usage = _collected_usage(context, node, name)
    # Each node caches the usage, so one of them may still show the value from before the storage filled up.
    return not usage or any(map(NEARLY_FULL.match, usage))


def _locate_pool(context: StateContext, name: str, node: str) -> RepairFacts:
    """Return the ZFS pool of a storage or dataset, and its host. ZFS over iSCSI has its pool on the portal."""
    storage = context.configuration.storage(name)
    if storage is not None:
        pool = storage.options.get("pool", "").partition("/")[0]
        return {"pool": pool, "pool_host": storage.options.get("portal", node)}
    listed = next((row for row in last_rows(context, node, "pvesm_status") if row["storage"] == name), None)
    if listed is not None:
        return {"pool": "", "pool_host": "the storage server" if listed["type"] == "zfs" else node}
    return {"pool": name.partition("/")[0], "pool_host": node}


def _full_container_disk(context: StateContext, fault: StepMatch, findings: Sequence[Finding]) -> Need | None:
    """Return the need of a container's dataset, which has usually reached its own size and not that of the pool."""
    volume = _CONTAINER_DATASET.search(fault.fields["storage"])
    if volume is None:
        return None
    guest = context.configuration.guest_of(volume["vmid"])
    key = next((disk.key for disk in guest.disks if disk.name == volume[0]), "") if guest else ""
    facts = {**context.guest_facts(f"ct:{volume['vmid']}"), "node": fault.node, "volume": volume[0], "key": key}
    return Need("container-disk-full", subject=volume[0], facts=facts, findings=findings)


def _full_storage(
    context: StateContext,
    location: _Location,
    fault: StepMatch | None,
    findings: Sequence[Finding],
    backups: Sequence[Finding],
) -> Need:
    name = location[0]
    node = location[1] or findings[0].nodes[0]
    storage = context.configuration.storage(name)
    options = storage.options if storage else {}
    fields = fault.fields if fault else {}
    kind = storage.type if storage else fields.get("kind", "")
    is_path = name.startswith("/")
    guests = {guest for backup in backups for guest in backup.guests}
    is_measured = fault is not None or bool(_collected_usage(context, node, name))
    facts: RepairFacts = {
        "node": node,
        "storage": name,
        "kind": kind,
        "is_id": not is_path and fields.get("ids", name) == name,
        "path": name if is_path else options.get("path", ""),
        **_locate_pool(context, name, node),
        **context.facts_of_guests(guests),
        "vmids": ",".join(guest.partition(":")[2] for guest in sort_names(guests)),
        "guests_that_may_fit": [] if is_measured else sorted(guests),
        "knows_pauses": any(context.view.dumps("metrics")),
        "users": fields.get("guests", "").split(),
    }
    procedure = "zfs-pool-without-space" if kind in ("zfs", "zfspool") else "storage-without-space"
    return Need(procedure, subject=name_on_node(name, node), facts=facts, findings=tuple(findings))
