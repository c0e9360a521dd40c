"""HA guests that have neither shared storage nor a replica, judged from status output where /etc/pve is missing."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import Storage

_LOCAL_TYPES = frozenset({"zfspool", "lvmthin", "dir", "btrfs"})
"""LVM is not among them, because it is commonly set up on a shared LUN."""

_Storages = list[tuple[Storage, Evidence | None]]


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `unreplicated` state of `guest:<sid>@<node>` for started HA guests that have only local disks.

    This is a fallback that uses the newest output of `ha-manager status`. Guests whose configuration is fully in the
    bundle are skipped, because `outlook.placement` checks them in more detail.
    """
    statuses = sorted(view.dumps("ha_status"), key=lambda dump: dump.at.us if dump.at is not None else 0)
    if not statuses:
        return
    status = statuses[-1]
    lrm_nodes = {row["name"] for row in status.rows if row["type"] == "lrm"}
    for row in status.rows:
        is_started = row["type"] == "service" and row.get("status") == "started"
        # If no other node has an LRM, HA has nowhere to recover the guest to.
        if not is_started or not lrm_nodes - {row["node"]} or _is_fully_configured(configuration, row["name"]):
            continue
        if interval := _judge_guest(view, configuration, status, row):
            yield interval


def _is_fully_configured(configuration: Configuration, sid: str) -> bool:
    """Return whether the bundle has all the configuration that the placement table needs to judge the guest."""
    files = (configuration.storages, configuration.resources, configuration.jobs)
    return sid in configuration.guests and None not in files


def _judge_guest(
    view: TimelineIndex, configuration: Configuration, status: Snapshot, row: Mapping[str, str]
) -> Interval | None:
    """Return the `unreplicated` state if HA could not find the disks of a guest on another node, or else None.

    `row` is the guest in the output of `ha-manager status`. All storages that may hold its disks must be local. If one
    of them is a ZFS pool, which can be replicated, the bundle must also prove that the guest has no replication job.
    """
    sid = row["name"]
    home = row["node"]
    _, _, vmid = sid.partition(":")
    storages = _find_guest_storages(view, configuration, sid)
    if not storages or any(storage.shared or storage.type not in _LOCAL_TYPES for storage, _ in storages):
        return None
    can_replicate = any(storage.type == "zfspool" for storage, _ in storages)
    job_lines = _prove_no_job(view, configuration, status, vmid, home) if can_replicate else ()
    if job_lines is None:
        return None
    # Only storage.cfg shows whether a directory other than `local` is marked as shared.
    has_own_directory = any(storage.type == "dir" and storage.id != "local" for storage, _ in storages)
    fields = {
        "guest": sid,
        "basis": "no_job" if can_replicate else "no_zfs",
        "may_be_shared": "yes" if has_own_directory and configuration.storages is None else "no",
    }
    lines = distinct_lines(status.line_of_row(row), *job_lines, *(line for _, line in storages))
    return Interval(f"guest:{sid}@{home}", "unreplicated", None, None, fields, lines[:8])


def _list_storages(view: TimelineIndex, configuration: Configuration) -> _Storages:
    """Return all storages with their lines, from storage.cfg or else `pvesm status`, or nothing if unknown."""
    if configuration.storages:
        return [(storage, storage.evidence) for storage in configuration.storages.values()]
    dumps = view.uncut_dumps("pvesm_status")
    listed = [(Storage(row["storage"], row["type"]), dump.line_of_row(row)) for dump in dumps for row in dump.rows]
    # Every node has `local`, so a list without it was filtered.
    return listed if any(storage.id == "local" for storage, _ in listed) else []


def _find_guest_storages(view: TimelineIndex, configuration: Configuration, sid: str) -> _Storages:
    """Return the storages that may hold the guest's disks. The list is empty if they are unknown."""
    known = _list_storages(view, configuration)
    if sid in configuration.guests:
        used = {disk.storage for disk in configuration.guests[sid].disks if disk.storage and disk.kind != "cdrom"}
        found = [(storage, line) for storage, line in known if storage.id in used]
        return found if used == {storage.id for storage, _ in found} else []
    # Without the guest's configuration, any storage may hold its disks, except for a Proxmox Backup Server.
    return [(storage, line) for storage, line in known if storage.type != "pbs"]


def _prove_no_job(
    view: TimelineIndex, configuration: Configuration, status: Snapshot, vmid: str, home: str
) -> tuple[Evidence, ...] | None:
    """Return the evidence that a guest has no replication job, or None if it has a job or may have one.

    The proof is the job configuration or a complete `pvesr status` from the guest's node `home`. Only the latter is
    cited, so an empty tuple also means that the guest has no job.
    """
    dumps = list(view.dumps("pvesr_status"))
    if configuration.jobs_of(vmid) or any(row["job"].partition("-")[0] == vmid for dump in dumps for row in dump.rows):
        return None
    # `pvesr status` lists only the jobs of the guests on the node where it runs.
    own = [dump for dump in dumps if _node_of_jobs(dump, status) == home and "is_cut" not in dump.fields]
    if not own and configuration.jobs is None:
        return None
    return tuple(line for dump in own for line in dump.evidence[:1])


def _node_of_jobs(jobs: Snapshot, status: Snapshot) -> str:
    """Return the node on which `pvesr status` ran. If the output names no HA node, that is where its guests run."""
    if any(row["name"] == jobs.node for row in status.rows if row["type"] == "lrm"):
        return jobs.node
    vmids = {row["job"].partition("-")[0] for row in jobs.rows if "mail" not in row}
    services = (row for row in status.rows if row["type"] == "service")
    homes = {row["node"] for row in services if row["name"].partition(":")[2] in vmids}
    return homes.pop() if len(homes) == 1 else jobs.node
