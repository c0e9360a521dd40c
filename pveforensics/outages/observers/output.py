"""What command output shows of pools, storages, services, quorum, jobs, guests and the web interface."""

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.history.cluster.ha_dumps import DEAD, time_of_output
from pveforensics.history.cluster.listed_members import member_rows
from pveforensics.history.storage.storage_signs import is_healthy_pool
from pveforensics.index.evidence import line_of_field, lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.storage_status import age_of_status, trusted_status
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval
from pveforensics.model.outages import (
    Aspect,
    Capability,
    Effect,
    Observation,
    SeenIn,
)
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.service_table import PROXY, unit_or_corosync
from pveforensics.timebase import FOREVER_US, Instant, Meaning

_MOST_PERCENT_USED = 95

_POLLING = frozenset({"pvestatd", "pvescheduler", "pve-ha-crm", "pve-ha-lrm", "pve-firewall"})
_ROUNDS_S = 90
"""These daemons repeat their work within this time, and with it any error that persists."""
_WORKERS = {Aspect.WEB: PROXY, Aspect.PMXCFS: "pmxcfs", Aspect.QUORUM: "corosync"}
"""The daemons whose work the output shows directly."""

_FAILED_STARTS = (
    "ha_service_start_failed",
    "ha_service_relocating",
    "ha_service_recovery_failed",
    "guest.container_start_failed",
    "task.guest_of_all",
)
_SETTLED_HA_STATES = ("started", "stopped", "disabled", "ignored")

_QUIET_S = 60
"""`df` does not show a lack of inodes, so free space ends only write errors that had stopped this long before."""


class _OutputReading(NamedTuple):
    """What one output shows, which may be undated or up to `age_s` older than `at`."""

    capability: Capability
    is_working: bool
    at: Instant | None
    lines: tuple[Evidence, ...]
    age_s: float = 0


def observe_output(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield what each output shows. An undated one proves no success, and its fault may be newer than anything else."""
    configuration = configuration_of_view(view)
    readings = (
        *_pools(view),
        *_storages(view),
        *_storages_of_started_guests(view, configuration, intervals),
        *_system_disks(view),
        *_units(view),
        *_web_pages(view),
        *_writing_pmxcfs(view),
        *_written_lrm_states(intervals),
        *_members(view),
        *_qdevices(view),
        *_replication_jobs(configuration),
        *_started_guests(view, intervals),
        *_ha_services(view, intervals),
        *_guest_locks(view, configuration, intervals),
    )
    for capability, is_working, at, lines, age_s in readings:
        if not is_working:
            yield Observation(capability, at or Instant(FOREVER_US), Effect.FAILING, lines[:1], SeenIn.OUTPUT)
        elif at is not None and lines:
            success = Observation(capability, at, None, lines[:1], SeenIn.OUTPUT, age_s)
            yield success
            yield from _work_of_daemon(view, success)


def _work_of_daemon(view: TimelineIndex, shown: Observation) -> Iterator[Observation]:
    """Yield the time in which a daemon was at work and the log would have its errors.

    One that waits for requests may be active and silent only because nobody has tried again.
    """
    capability = shown.capability
    is_polling = capability.aspect is Aspect.SERVICE and capability.name in _POLLING
    daemon = capability.name if is_polling else _WORKERS.get(capability.aspect)
    log_end = view.last_sign(capability.node) if daemon else None
    if daemon and log_end:
        age_s = max(shown.age_s, shown.at.seconds_since(log_end)) + _ROUNDS_S
        work = Capability(Aspect.WORK, daemon, capability.node)
        yield Observation(work, shown.at.meant_as(Meaning.OUTPUT), None, shown.evidence, age_s=age_s)


def _web_pages(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `web`, which works if pveproxy served its pages to the collection script."""
    for dump in view.dumps("web_response"):
        if {row["status"] for row in dump.rows} == {"200"}:
            web = Capability(Aspect.WEB, node=dump.node)
            yield _OutputReading(web, is_working=True, at=dump.at, lines=lines_of_rows(dump, *dump.rows))


def _pools(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `pool:<name>` for each ZFS pool. It works if it is online and no device is missing or counts errors."""
    for dump in view.dumps("zpool_status"):
        is_working = is_healthy_pool(dump) and "is_cut" not in dump.fields
        capability = Capability(Aspect.POOL, dump.fields.get("pool", ""), dump.node)
        yield _OutputReading(capability, is_working, dump.at, line_of_field(dump, "state"))


def _storages(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `storage:<id>`, which works if it is active, and `space:<id>`, which also needs free space."""
    for dump in view.dumps("pvesm_status"):
        age_s = age_of_status(view, dump)
        for row in dump.rows:
            status = trusted_status(view, dump, row)
            if not status:
                continue
            is_active = status == "active"
            lines = lines_of_rows(dump, row)
            name = row.get("storage", "")
            yield _OutputReading(Capability(Aspect.STORAGE, name, dump.node), is_active, dump.at, lines, age_s)
            has_space = is_active and _has_space(row)
            yield _OutputReading(Capability(Aspect.SPACE, name, dump.node), has_space, dump.at, lines, age_s)


def _storages_of_started_guests(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[_OutputReading]:
    """Yield `storage:<id>` for the disks of each guest that came up after a failed start, which activates them."""
    guests = {f"guest:{sid}": configuration.guests.get(sid) for sid in _guests_not_started(view, intervals)}
    for down in intervals:
        guest = guests.get(down.subject)
        if guest is None or down.state != "down" or down.fields.get("end_basis") != "start_logged":
            continue
        storages = {disk.storage for disk in guest.disks if disk.kind in ("disk", "rootfs", "mount")}
        for storage in sorted(storages):
            capability = Capability(Aspect.STORAGE, storage, down.fields.get("node_after", ""))
            yield _OutputReading(capability, is_working=True, at=down.end, lines=down.evidence[-1:])


def _has_space(row: Mapping[str, str]) -> bool:
    percent = row.get("percent", "").rstrip("%").partition(".")[0]
    return percent.isdecimal() and whole_number(percent) < _MOST_PERCENT_USED


def _system_disks(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `system-disk`, which works if the root file system and those below /var have free space."""
    for dump in view.uncut_dumps("df"):
        root = [row for row in dump.rows if row["mount"] == "/"]
        below_var = [row for row in dump.rows if f"{row['mount']}/".startswith("/var/")]
        if root:
            has_space = all(map(_has_space, (*root, *below_var)))
            disk = Capability(Aspect.SYSTEM_DISK, node=dump.node)
            yield _OutputReading(disk, has_space, dump.at, lines_of_rows(dump, *root), _QUIET_S)


def _units(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `service:<unit>` for each tracked unit whose state systemd shows."""
    for dump in view.dumps("unit_status"):
        for row in dump.rows:
            unit = unit_or_corosync(row["unit"])
            if unit and row["active"]:
                capability = Capability(Aspect.SERVICE, unit, dump.node)
                # pve-guests runs only at boot and refuses a manual start, so its repair leaves it inactive.
                is_cleared = unit == "pve-guests" and row["active"] == "inactive"
                is_working = row["active"] == "active" or is_cleared
                yield _OutputReading(capability, is_working, dump.at, lines_of_rows(dump, row))


def _writing_pmxcfs(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `pmxcfs`, which works if the node's LRM has just written its status. An active unit does not prove that."""
    for dump in view.dumps("ha_status"):
        for row in dump.rows:
            if row.get("type") != "lrm" or view.resolve(row["name"]) != dump.node:
                continue
            written = row_time(view, dump.node, row.get("at", ""))
            is_working = written is not None and dump.fields.get("quorate") == "yes" and DEAD not in row["status"]
            age_s = max(0, dump.at.seconds_since(written)) if dump.at and written else 0
            pmxcfs = Capability(Aspect.PMXCFS, node=dump.node)
            yield _OutputReading(pmxcfs, is_working, dump.at, lines_of_rows(dump, row), age_s)


def _written_lrm_states(intervals: Sequence[Interval]) -> Iterator[_OutputReading]:
    """Yield `pmxcfs` for the last status that each LRM wrote to /etc/pve, which it also does without any HA guest."""
    for status in intervals:
        if status.state == "last_word" and status.fields["source"] == "lrm_status":
            pmxcfs = Capability(Aspect.PMXCFS, node=status.node)
            yield _OutputReading(pmxcfs, is_working=True, at=status.start, lines=status.evidence)


def _members(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `quorum` for each node of a partition, and `member` if it shares a quorate partition with another node."""
    for dump in view.dumps("quorum_status"):
        if not dump.fields.get("quorate"):
            continue  # `pvecm nodes` lists the members without the state of the quorum.
        is_quorate = dump.fields["quorate"] == "yes"
        rows = member_rows(dump)
        for row in rows:
            node = view.resolve(row["nodeid"])
            lines = lines_of_rows(dump, row)
            of_quorum = (*dump.evidence[:1], *lines)  # The output itself is cited by its line `Quorate:`.
            yield _OutputReading(Capability(Aspect.QUORUM, node=node), is_quorate, dump.at, of_quorum)
            yield _OutputReading(Capability(Aspect.MEMBER, node=node), is_quorate and len(rows) > 1, dump.at, lines)


def _qdevices(view: TimelineIndex) -> Iterator[_OutputReading]:
    """Yield `qdevice` for each node that has its vote, or is connected to it."""
    for dump in view.dumps("quorum_status"):
        for row in member_rows(dump):
            if flags := row.get("qdevice"):
                qdevice = Capability(Aspect.QDEVICE, node=view.resolve(row["nodeid"]))
                yield _OutputReading(qdevice, flags.startswith("A,V"), dump.at, lines_of_rows(dump, row))
    for dump in view.dumps("qdevice_status"):
        is_connected = dump.fields.get("state") == "Connected"
        yield _OutputReading(Capability(Aspect.QDEVICE, node=dump.node), is_connected, dump.at, dump.evidence)


def _replication_jobs(configuration: Configuration) -> Iterator[_OutputReading]:
    """Yield `job:<id>` and its node's `replication`, which worked during the last run if no failure has followed."""
    ids = {(job.vmid, job.target): job.id for job in configuration.jobs or ()}
    for sync in configuration.syncs:
        job_id = sync.jobid or ids.get((sync.vmid, sync.target))
        if job_id and sync.evidence is not None:
            is_working = not sync.failures and not sync.error
            duration_s = math.ceil(sync.duration_s or 0)
            finished = sync.last.plus(duration_s) if is_working and sync.last else None
            yield _OutputReading(Capability(Aspect.JOB, job_id), is_working, finished, (sync.evidence,), duration_s)
            if finished:
                replication = Capability(Aspect.REPLICATION, node=sync.source)
                yield _OutputReading(replication, is_working, finished, (sync.evidence,), duration_s)


def _started_guests(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[_OutputReading]:
    """Yield `running:<guest>` for the guests whose start failed and that a guest list shows."""
    subjects = {f"guest:{guest}" for guest in _guests_not_started(view, intervals)}
    for listing in intervals:
        if listing.state == "listed" and listing.subject in subjects:
            capability = Capability(Aspect.RUNNING, listing.guest)
            yield _OutputReading(capability, listing.fields["status"] == "running", listing.start, listing.evidence)


def _guests_not_started(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[str]:
    """Yield the guests that a task, HA or a backup failed to start. Other guests are too many."""
    for task in (interval.fields for interval in intervals if interval.state == "failed"):
        yield from task.get("left_stopped", "").split()
        if task.get("how") == "start":
            yield task.get("guest", "")
    for _, event in view.events_of_all(*_FAILED_STARTS):
        kind = event.fields.get("gtype", "ct").lower()
        yield event.fields.get("sid") or f"{kind}:{event.fields.get('vmid', '')}"


def _services_in_error(view: TimelineIndex, intervals: Sequence[Interval]) -> list[str]:
    """Return the HA services that a log or a status shows in the error state."""
    changes = (event.fields for _, event in view.events_of_all("crm_service_state_changed"))
    entered = (fields for fields in changes if fields.get("to") == "error")
    reports = (event.fields for _, event in view.events_of_all("ha_service_error_state", "ha_service_in_error"))
    shown = (interval.fields for interval in intervals if interval.state == "error")
    return sorted({fields.get("sid", "") for fields in (*entered, *reports, *shown)} - {""})


def _ha_services(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[_OutputReading]:
    """Yield `ha-service:<sid>` for the services that were in the error state."""
    sids = _services_in_error(view, intervals)
    for dump in view.dumps("ha_status"):
        if dump.fields.get("quorate") != "yes":
            continue
        services = {row["name"]: row for row in dump.rows if row.get("type") == "service"}
        for sid in sids:
            if row := services.get(sid):
                is_cleared = row.get("status") in _SETTLED_HA_STATES
                service = Capability(Aspect.HA_SERVICE, sid)
                yield _OutputReading(service, is_cleared, time_of_output(view, dump), lines_of_rows(dump, row))


def _guest_locks(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[_OutputReading]:
    """Yield `unlocked:<guest>` for the guests with a refused action or a failed task. Other guests are too many."""
    collected = min(filter(None, (dump.at for dump in view.dumps("collect_manifest"))), default=None)
    refused = {interval.fields.get("guest", "") for interval in intervals if interval.state in ("met", "failed")}
    # A task that is still running holds the lock file of its guest, which the configuration does not show.
    lasting = (lock.fields for lock in intervals if lock.qualified_state == "lock.held" and lock.end is None)
    refused -= {lock["guest"] for lock in lasting if lock["why"] == "unfinished"}
    for sid in sorted(refused & configuration.guests.keys()):
        guest = configuration.guests[sid]
        if guest.evidence is not None:
            at = guest.evidence.at or collected
            yield _OutputReading(Capability(Aspect.UNLOCKED, sid), not guest.lock, at, (guest.evidence,))
