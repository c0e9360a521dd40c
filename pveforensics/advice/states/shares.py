"""Finds the shares that are offline, hung or stale at the end of the logs."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.storage_facts import (
    guest_records,
    name_on_node,
    open_faults,
    running_guests,
    unguarded_storages,
    users_of_mount,
)
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.findings.requirements.storages_and_jobs import server_of
from pveforensics.incidents.failures import REQUIREMENT_RULE
from pveforensics.model import Finding, StepMatch
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.parts import Storage

_PROTOCOLS = {"nfs": "NFS", "cifs": "SMB", "glusterfs": "GlusterFS"}
_SHARE_LAYERS = frozenset({"nfs", "cifs", "cephfs", "fuse"})
_MOUNTED_BY_PVE = frozenset({"nfs", "cifs", "cephfs", "glusterfs"})
_FILES_REPLACED = "storage.nfs_files_replaced"
_LOCAL_FAULTS = ("pool-missing", "pool-of-another-host", "volume-group-twice", "volume-group-incomplete")
"""These also take a storage offline, and their own remedies are more specific."""


def find_unavailable_shares(context: StateContext) -> Iterator[Need]:
    """Yield a need for each share that a node cannot use."""
    needs = (*_lost_targets(context), *_offline_shares(context), *_hung_shares(context))
    for of_share in group_by_key((need.subject, need) for need in needs).values():
        # A hang shows what the processes wait for, which the status of the storage does not.
        yield replace(of_share[-1], findings=[finding for need in of_share for finding in need.findings])


def _offline_shares(context: StateContext) -> Iterator[Need]:
    running = running_guests(context)
    with_local_fault = {node for finding in context.open_findings(*_LOCAL_FAULTS) for node in finding.nodes}
    full = {finding.subject for finding in context.open_findings("share-full")}
    explained = _storages_with_own_repair(context)
    rules = ("nas-not-responding", "storage-offline", "share-mount-stale")
    for outage, findings in open_faults(context, *rules):
        is_explained = outage.node in with_local_fault and outage.fields["kind"] not in _MOUNTED_BY_PVE
        is_explained |= outage.subject in explained
        has_responded = outage.end is not None and outage.subject in full
        if outage.fields["how"] == "stale" or _may_be_stale(context, outage):
            yield _stale_mount(context, outage, findings, running)
        elif not is_explained and not has_responded:
            yield from _unavailable_shares(context, outage, findings)


def _storages_with_own_repair(context: StateContext) -> set[str]:
    """Return the storages that lack a part, were destroyed or are on a damaged file system."""
    lacking_a_part = {need.fields["user"] for need in matches_of(context.open_findings(REQUIREMENT_RULE), "need")}
    destroyed = {loss.subject for loss in matches_of(context.open_findings("destroyed-storage"), "loss")}
    faults = matches_of(context.open_findings("filesystem-damaged"), "fs")
    damaged = {f"storage:{name}@{fault.node}" for fault in faults for name in fault.fields.get("ids", "").split()}
    return lacking_a_part | destroyed | damaged


def _lost_targets(context: StateContext) -> Iterator[Need]:
    """Yield a need for each lost iSCSI storage whose portal is known."""
    sessions = context.open_findings("iscsi-session-down")
    for outage, findings in open_faults(context, "iscsi-lost"):
        if outage.fields["kind"] == "iscsi" and server_of(context.view, outage.fields["storage"], outage.node):
            listed = (session for session in sessions if outage.node in session.nodes)
            yield from _unavailable_shares(context, outage, (*findings, *listed))


def _hung_shares(context: StateContext) -> Iterator[Need]:
    for hang, findings in open_faults(context, "storage-hangs"):
        if hang.fields["layer"] in _SHARE_LAYERS:
            yield from _unavailable_shares(context, hang, findings)


def _may_be_stale(context: StateContext, outage: StepMatch) -> bool:
    """Return whether the server of a share answered at last, but its directory could not be used.

    pvestatd logs that without the error number, so a stale mount looks like a hung one.
    """
    name = outage.fields["storage"]
    # Without storage.cfg, the kind is `network` once pvestatd has found the server offline.
    is_share = outage.fields["kind"] in (*_PROTOCOLS, "network")
    may_be_share = _has_stale_files(context, outage.node) and context.configuration.storage(name) is None
    if not (is_share or may_be_share) or outage.fields.get("source") != "daemon":
        return False
    reports = context.view.events_of(outage.node, "storage.unreachable", "storage.offline", _FILES_REPLACED)
    kinds = [report.kind for report in reports if report.fields.get("storage", name) == name]
    return bool(kinds) and kinds[-1] != "storage.offline"


def _has_stale_files(context: StateContext, node: str) -> bool:
    return bool(context.view.events_of(node, _FILES_REPLACED, "storage.nfs_stale"))


def _unavailable_shares(context: StateContext, outage: StepMatch, findings: tuple[Finding, ...]) -> Iterator[Need]:
    """Yield a need for each storage of an outage. The kernel reports all shares of a server as one."""
    for storage_id in outage.fields.get("ids", outage.fields["storage"]).split() or [""]:
        yield _unavailable_share(context, outage, findings, storage_id)


def _unavailable_share(
    context: StateContext, outage: StepMatch, findings: tuple[Finding, ...], storage_id: str
) -> Need:
    fields = outage.fields
    storage = context.configuration.storage(storage_id)
    kind = fields.get("layer") or fields["kind"]
    name = storage_id or fields.get("name", "")
    mount = _own_mount_point(storage) or _logged_mount_point(context, outage.node, storage_id)
    facts: RepairFacts = {
        "node": outage.node,
        "storage": name,
        "ids": [storage_id] if storage_id else [],
        "kind": kind,
        "is_not_activated": fields.get("how") == "not_activated",
        "has_error": bool(fields.get("error")),
        "protocol": _PROTOCOLS.get(kind, ""),
        "server": server_of(context.view, storage.id, outage.node) if storage else _logged_server(outage),
        "mount": mount if fields["state"] == "offline" else "",
        "users": [guest for guest in fields.get("guests", "").split() if not context.index.record_of(guest).unstarted],
        "hung_backup": _guest_with_hung_backup(outage),
        "has_no_disks": not fields.get("guests") and not _may_hold_disks(storage),
    }
    return Need(
        "share-unavailable", subject=name_on_node(name or "a share", outage.node), facts=facts, findings=findings
    )


def _guest_with_hung_backup(outage: StepMatch) -> list[str]:
    is_waiting = outage.fields["state"] == "hung" or outage.fields.get("hung_backup") == "ongoing"
    return outage.fields.get("backing_up", "").split() if is_waiting else []


def _may_hold_disks(storage: Storage | None) -> bool:
    return storage is None or storage.may_hold_disks


def _logged_server(outage: StepMatch) -> str:
    """Return the server of a share that storage.cfg does not show. The kernel names a share by its server."""
    name = outage.fields.get("name", "")
    is_named_by_server = outage.fields.get("source") == "kernel" and not outage.fields["ids"]
    return name if is_named_by_server and " " not in name else ""


def _own_mount_point(storage: Storage | None) -> str:
    """Return the mount point of a directory storage, which Proxmox VE does not mount."""
    return storage.required_mount_point if storage else ""


def _logged_mount_point(context: StateContext, node: str, storage_id: str) -> str:
    """Return the directory that an error names as not mounted. The bundle may lack storage.cfg."""
    errors = context.view.events_of(node, "storage.not_mounted")
    return next((error.fields.get("dir", "") for error in errors if error.fields.get("storage") == storage_id), "")


def _stale_mount(context: StateContext, outage: StepMatch, findings: tuple[Finding, ...], running: set[str]) -> Need:
    ids = outage.fields["ids"].split()
    name = outage.fields["storage"]
    storage = context.configuration.storage(name)
    is_managed = storage is None or storage.type in _MOUNTED_BY_PVE
    mount = (storage or Storage(name, "")).directory if is_managed else _own_mount_point(storage)
    with_files = users_of_mount(context, outage.node, mount, ResourceKind.GUEST)
    users = sorted({*outage.fields.get("guests", "").split(), *with_files})
    facts: RepairFacts = {
        "node": outage.node,
        "storage": name,
        "mount": mount if len(ids) == 1 else "",
        "is_managed": is_managed,
        "may_be_hung": outage.fields["how"] != "stale" and not _has_stale_files(context, outage.node),
        "directories": unguarded_storages(context, outage.node, mount),
        "has_no_disks": not users and not _may_hold_disks(storage),
        "users": users,
        "running": guest_records(context, running.intersection(users)),
    }
    return Need("share-stale", subject=name_on_node(name, outage.node), facts=facts, findings=findings)
