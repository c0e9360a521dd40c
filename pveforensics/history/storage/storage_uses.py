"""Determines what a failed storage holds: guest disks, backups and their jobs, ISO images and templates."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.span_index import open_span
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.guests.records import GuestRecord, location_records
from pveforensics.history.guests.starts import starts_at_boot
from pveforensics.history.guests.unresponsive_guests import find_timed_out
from pveforensics.history.storage.disks import count_failed_writes
from pveforensics.history.storage.file_systems import guests_with_errors
from pveforensics.history.storage.signs_of_use import has_kept_writing
from pveforensics.history.storage.storages import SURE_SOURCES
from pveforensics.index.by_node import boot_end_after
from pveforensics.index.finished_tasks import finished_tasks
from pveforensics.index.recorded import RecordedPeriod, recorded_periods
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import LAPSED_AT, BootManner, Interval, join_names
from pveforensics.model.actions import SHUTDOWN_TIMEOUT_US
from pveforensics.model.dependencies import ResourceKind
from pveforensics.rulepack.errors import what_error_means
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import LOCAL_STORAGE, Guest, Storage, name_guests
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, Instant

_IO_OF_FILE_SYSTEM = {"readonly": "unwritable", "stopped": "blocked"}
_BLOCKING_KINDS = frozenset({"nfs", "cifs", "iscsi", "multipath", "fc", "raid"})
_MANY_FAILED_WRITES = 5
_SAMPLED_BEFORE_S = 120
_LAST_WRITE_S = 20  # The first samples of an outage can still count writes from before it.
_MAINTENANCE_US = 12 * HOUR  # An outage this soon after the last guest was shut down counts as maintenance.
_SAME_WORK_US = 15 * MINUTE


def find_uses(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield additional fields for intervals, each with the index of its interval.

    Storage outages, failing disks and damaged file systems get the affected guests and other content. Replication
    jobs get the `sid` of their guest.
    """
    setup = setup_of(view)
    shutdowns = _planned_shutdowns(intervals)
    records = location_records(intervals, setup.last_nodes)
    for index, each in enumerate(intervals):
        if each.is_about("job") and (replicated := setup.id_of(each.fields.get("guest", ""))):
            yield index, {"sid": replicated}
        elif each.is_about("storage"):
            for fields in _impact_of_outage(view, each, records, shutdowns):
                yield index, fields
        elif each.qualified_state == "task.failed" and each.fields["how"] == "backup":
            yield index, _server_in_backup(view, each)
        elif each.qualified_state == "filesystem.damaged":
            yield index, _impact_of_file_system(view, each, records)
        elif each.qualified_state == "disk.failing":
            yield index, _impact_of_disk(view, each, records)


def _defined(view: TimelineIndex, names: Iterable[str], at: Instant | None) -> list[Storage]:
    """Return those of the storages that were defined at a time."""
    storages = {"local": LOCAL_STORAGE, **setup_of(view).storages(at).or_else({})}
    return [storages[name] for name in names if name in storages]


def _users(view: TimelineIndex, ids: Sequence[str], fault: Interval) -> dict[str, Guest]:
    """Return the guests with disks on these storages when a fault began or ended."""
    setup = setup_of(view)
    is_over = fault.end is not None or LAPSED_AT in fault.fields
    last = (fault.end or fault.start) if is_over else newest_time(view)
    return setup.guests_on(ids, fault.start) | setup.guests_on(ids, last)


def _planned_shutdowns(intervals: Sequence[Interval]) -> Mapping[str, Sequence[Interval]]:
    """Return the planned downtimes of each guest, by service ID."""
    planned = (each for each in intervals if each.state == "down" and each.is_planned)
    return group_by_key((each.guest, each) for each in planned)


def _impact_of_outage(
    view: TimelineIndex,
    outage: Interval,
    records: Mapping[str, GuestRecord],
    shutdowns: Mapping[str, Sequence[Interval]],
) -> Iterator[dict[str, str]]:
    """Yield the fields that name the guests and other content on a failed storage, and the guest that serves it.

    `shutdowns` maps each guest to its planned downtimes. The sets of fields are the affected guests,
    other content such as backups (`serves`), and the guest that provides the storage if it was down.
    """
    names = outage.fields.get("ids", "").split() or [outage.fields.get("storage", "")]
    setup = setup_of(view)
    defined = _defined(view, names, outage.start)
    enabled = _enabled_during(outage, defined)
    # Without storage.cfg, the disks in the guest configurations still name their storage.
    ids = (
        sorted({storage.id for storage in enabled})
        if defined
        else [name for name in names if _users(view, [name], outage)]
    )
    if ids and setup.guest_ids:
        guests = _users(view, ids, outage)
        off = {sid: stop for sid in guests if (stop := _shutdown_during(shutdowns.get(sid, ()), outage))}
        exposed = _guests_on_storages(view, guests, records, outage, off) | {"guest_io": _io_on_storage(outage)}
        yield _without_writers(view, exposed, ids, outage)
        yield {"stalled": " ".join(_stalled_guests(view, guests.values(), outage))}
    backup_targets = {job.id: job.scope.storage for job in setup.backup_jobs(outage.start).or_else(()) if job.id}
    if serves := _other_uses(enabled, backup_targets):
        yield {"serves": serves}
    yield (
        _server_that_was_off(view, enabled, outage)
        or _server_that_was_stopped(view, enabled, outage, shutdowns)
        or _backed_up_server(view, enabled, outage.fields.get("backing_up", ""), outage)
    )


def _backed_up_server(view: TimelineIndex, storages: Sequence[Storage], guests: str, fault: Interval) -> dict[str, str]:
    """Return the guest that has the address of the storages' server as `backed_up_server`, if it is one of `guests`."""
    addresses = {address for storage in storages for address in storage.servers}
    server = only_name({sid for address in addresses for sid in setup_of(view).ids_with_address(address)})
    if server not in guests.split():
        return {}
    is_client = server in _users(view, [storage.id for storage in storages], fault)
    return {} if is_client else {"backed_up_server": server}


def _server_in_backup(view: TimelineIndex, backup: Interval) -> dict[str, str]:
    """Return the guest that serves the target of its own backup as `backed_up_server`, if that backup timed out."""
    if what_error_means(backup.fields["reason"]) != "timeout":
        return {}
    target = _defined(view, [backup.fields["target"]], backup.start)
    return _backed_up_server(view, target, backup.fields["guest"], backup)


def _enabled_during(outage: Interval, storages: Sequence[Storage]) -> list[Storage]:
    """Return the storages that were in use. Nothing polls a disabled one, so one that was offline was disabled later."""
    return [storage for storage in storages if outage.state == "offline" or not storage.disabled]


def _server_that_was_stopped(
    view: TimelineIndex, storages: Sequence[Storage], outage: Interval, shutdowns: Mapping[str, Sequence[Interval]]
) -> dict[str, str]:
    """Return the guest that serves a storage as `stopped_server`, if the outage began with its planned stop."""
    setup, start = setup_of(view), outage.start
    addresses = {address for storage in storages for address in storage.servers}
    server = only_name({sid for address in addresses for sid in setup.guests_at(outage.node, address, start)})
    stop = _shutdown_during(shutdowns.get(server, ()), outage)
    if stop is None or _lead_us(stop, outage) > SHUTDOWN_TIMEOUT_US or _server_that_was_off(view, storages, outage):
        return {}
    is_client = server in _users(view, [storage.id for storage in storages], outage)
    return {} if is_client else {"stopped_server": server}


def find_ceph_users(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the guests of all nodes whose disks are on a slow or blocked Ceph cluster, with the index of its interval.

    The field `guests` holds their service IDs for the rules, and `lying` names up to nine of them for the reader.
    `storages` is set only if there is a single one, because a fault can spare some of several pools.
    """
    phases = group_by_key(
        ((interval.state, interval.subject, interval.fields.get("episode")), index)
        for index, interval in enumerate(intervals)
        if interval.state in ("blocked", "stalled")
    )
    for index, health in enumerate(intervals):
        delays_io = health.fields.get("io") == "blocked" or health.fields.get("how") == "slow"
        if health.qualified_state == "ceph.unhealthy" and delays_io:
            storages = _defined(view, health.fields["ids"].split(), health.start)
            ids = {storage.id for storage in storages if _is_blocked_by(health, storage)}
            users = list(_users(view, sorted(ids), health).values())
            sids = " ".join(guest.sid for guest in users)
            yield index, {"guests": sids, "lying": name_guests(users, 9), "storages": only_name(ids)}
            episode = health.subject, health.fields["episode"]
            for stall in phases["stalled", *episode]:
                yield stall, {"guests": sids, "ids": only_name(ids) or "ceph"}
            for blocked in phases["blocked", *episode] if _stops_all_writes(health, ids) else ():
                exposed = {"guests": sids, "guest_io": "unwritable"}
                if health.fields["how"] == "slow":
                    exposed |= {"guest_io": "blocked", "presumed": " ".join(_presumed_running(view, users, health))}
                yield blocked, _without_writers(view, exposed, ids, intervals[blocked])


def _presumed_running(view: TimelineIndex, guests: Iterable[Guest], fault: Interval) -> Iterator[str]:
    """Yield the guests that start at boot or through HA, and whose node's log begins after that boot or is missing."""
    for guest in guests:
        is_boot_logged = fault.start is None or bool(view.booted_us(guest.node, fault.start))
        resource = setup_of(view).ha_resource(guest.sid, fault.start).value
        is_wanted = (
            resource.state == "started" if resource else starts_at_boot(view, guest.sid, guest.node, fault.start)
        )
        if is_wanted and not is_boot_logged:
            yield guest.sid


def _stops_all_writes(health: Interval, storage_ids: set[str]) -> bool:
    """Return whether no guest on these storages could write during one logged stretch of time.

    A full OSD spares the pools that do not use it. Inactive placement groups and a lost monitor quorum spare some I/O.
    Slow operations count as blocked only if the OSDs of most nodes lost each other, which soon holds up every writer.
    """
    return health.fields["how"] in ("full", "slow") and health.fields["spells"] == "1" and len(storage_ids) == 1


def _is_blocked_by(health: Interval, storage: Storage) -> bool:
    """Return whether the blocked I/O that Ceph's health reports affects the storage.

    A storage with monitors of its own may belong to another Ceph cluster, and a quota blocks only its pool.
    """
    is_external = bool(storage.options.get("monhost"))
    return not is_external and health.fields["quota_pool"] in ("", storage.options.get("pool", "rbd"))


def _server_that_was_off(view: TimelineIndex, storages: Sequence[Storage], outage: Interval) -> dict[str, str]:
    """Return the `server` and `host` fields if a guest of this cluster serves the storage and its node was down.

    The guest must have the server's address in its configuration. Its node must have gone down when the outage began
    and booted before the outage ended.
    """
    servers = {storage.options.get("server", "") for storage in storages}
    sids = {sid for server in servers for sid in setup_of(view).ids_with_address(server)}
    guest = setup_of(view).guest(sids.pop(), outage.start).value if len(sids) == 1 else None
    # A guest with disks on the storage may mention the server's address, but it cannot be the server.
    if (
        guest is None
        or outage.start is None
        or {disk.storage for disk in guest.disks} & {storage.id for storage in storages}
    ):
        return {}
    host = moves_of(view, guest.sid).node_at(outage.start, guest.node)
    first_us, start_us = outage.start.us - 10 * MINUTE, outage.start.us
    ends = view.ends_of_boots(host, BootManner.CLEAN, BootManner.UNCLEAN, BootManner.UNKNOWN)
    # A log that merely ends after the outage began shows that its node was still running.
    has_fallen_silent = view.ends_of_boots(host, BootManner.OPEN).any_between(first_us, start_us - 1)
    went_down = has_fallen_silent or ends.any_between(first_us, start_us + 5 * MINUTE)
    came_back = outage.end is None or view.starts_of_boots(host).any_between(outage.start.us, outage.end.us)
    return {"server": guest.sid, "host": host} if went_down and came_back else {}


def _impact_of_file_system(view: TimelineIndex, fault: Interval, records: Mapping[str, GuestRecord]) -> dict[str, str]:
    """Return the fields that name the storages and guests on a damaged file system."""
    ids, owner = fault.fields["ids"].split(), fault.fields["owner"]
    guests = {"guests": owner} if owner else _guests_of_node(_users(view, ids, fault), records, fault)
    return guests | {"storages": _name_storages(ids), "guest_io": _IO_OF_FILE_SYSTEM.get(fault.fields["how"], "")}


def _impact_of_disk(view: TimelineIndex, fault: Interval, records: Mapping[str, GuestRecord]) -> dict[str, str]:
    """Return the fields that name the mount point, storages and guests on a failing disk."""
    # Command output shows the names of the current boot. An earlier boot may have given them to other disks.
    if boot_end_after(view, fault.node, fault.start) is not None:
        return {}
    setup = setup_of(view)
    users = setup.users_of(setup.disk_named(fault.node, fault.fields["dev"]), fault.start).or_else(())
    if any(user.kind is ResourceKind.POOL for user in users):
        users = ()  # ZFS reports the state of its pools itself.
    ids = [user.name for user in users if user.kind is ResourceKind.STORAGE]
    mounts = [user.name for user in users if user.kind is ResourceKind.MOUNT]
    exposed = _guests_of_node(_users(view, ids, fault), records, fault) | {
        "mount": min(mounts, key=len, default=""),
        "storages": _name_storages(ids),
        # A bad sector or a retried command is no outage.
        "guest_io": "failing" if count_failed_writes(view, fault) >= _MANY_FAILED_WRITES else "",
    }
    # A guest that kept writing can still have lost data on the disk, so it stays listed.
    return _without_writers(view, exposed, (), fault)


def _name_storages(ids: Sequence[str]) -> str:
    return f"{'storage' if len(ids) == 1 else 'storages'} {join_names(sorted(ids), 3)}" if ids else ""


def _without_writers(
    view: TimelineIndex, fields: dict[str, str], ids: Collection[str], fault: Interval
) -> dict[str, str]:
    """Mark the guests that kept `writing`, and so did not hang. Those without a disk elsewhere were not affected."""
    start = fault.start
    if start is None or not fields["guest_io"]:
        return fields
    guests = fields["guests"].split()
    # Without its end, a fault may have been over long before most of the samples.
    end = fault.end or (Instant(int(fault.fields[LAPSED_AT])) if LAPSED_AT in fault.fields else None)
    # The cgroup of a container also counts the writes that fail, so a logged error outweighs its counter.
    with_errors = guests_with_errors(view, fault.node, start, end)
    unharmed = (guest for guest in guests if guest not in with_errors)
    writing = [guest for guest in unharmed if has_kept_writing(view, guest.partition(":")[2], start, end)]
    disks = {guest: setup_of(view).disks(guest, start).or_else(()) for guest in writing}
    spared = {guest for guest, own in disks.items() if all(disk.storage in ids for disk in own)}
    affected = (guest for guest in guests if guest not in spared)
    return fields | {"guests": " ".join(affected), "writing": " ".join(writing)}


def _io_on_storage(outage: Interval) -> str:
    """Return what an outage does to the I/O of guests. A failed status check of pvestatd does not show that."""
    fields = outage.fields
    if fields.get("how") == "stalled":
        return "blocked"
    is_in_use = not fields.get("refused") and not fields.get("phase")
    is_certain = fields.get("source") in SURE_SOURCES or fields.get("kind") == "multipath"  # No path was left.
    if outage.state != "offline" or not is_certain or not is_in_use:
        return ""
    if fields["kind"] == "lvmthin":
        return "unwritable" if fields["how"] in ("full", "metadata", "readonly") else ""
    return "blocked" if fields["kind"] in _BLOCKING_KINDS or fields["how"] == "suspended" else ""


def _can_block_guests(outage: Interval) -> bool:
    """Return whether a share was unreachable. A refused login leaves open files usable, but a stale mount does not."""
    fields = outage.fields
    affects_open_files = not fields.get("refused") or fields["how"] == "stale"
    return outage.state == "offline" and fields.get("kind") in _BLOCKING_KINDS and affects_open_files


def _stalled_guests(view: TimelineIndex, guests: Collection[Guest], outage: Interval) -> list[str]:
    """Return the guests that wrote nothing while pvestatd could not reach their share.

    That check also fails if only `showmount` is blocked, in which case the guests keep working. A guest without
    samples therefore counts only if some VM on the share stopped responding, or the recorder found its mount hung.
    """
    fields, start = outage.fields, outage.start
    if start is None or not _can_block_guests(outage) or _io_on_storage(outage):
        return []
    last = outage.end or (Instant(int(fields[LAPSED_AT])) if LAPSED_AT in fields else None)
    vmids = {guest.vmid for guest in guests}
    timed_out = vmids.intersection(find_timed_out(view, outage.node, start, last))
    has_hung = bool(timed_out or _find_recorded_hangs(view, outage, start))
    stalled = []
    for guest in guests:
        samples = view.timeline.metric_store.samples(
            MetricSubject("guest", guest.vmid), start.plus(-_SAMPLED_BEFORE_S), last
        )
        during = (sample for sample in samples if sample.start.seconds_since(start) > _LAST_WRITE_S)
        if (samples or has_hung) and not any(sample.values.get(Quantity.DISK_WRITE) for sample in during):
            stalled.append(guest.sid)
    return stalled


def _find_recorded_hangs(view: TimelineIndex, outage: Interval, start: Instant) -> list[RecordedPeriod]:
    """Return the periods in which the mount of a storage blocked the recorder, and in which its outage began."""
    periods = (period for period in recorded_periods(view, outage.node)["storage"] if period.first.state == "hung")
    own = (period for period in periods if period.first.name == outage.subject_name)
    return [period for period in own if period.first.at.us <= start.us < period.until_us]


def _guests_of_node(users: Mapping[str, Guest], records: Mapping[str, GuestRecord], outage: Interval) -> dict[str, str]:
    """Return the fields that list those of the guests that were on the node of the outage while it lasted.

    `guests` holds the service IDs for the rules, and `lying` names the guests for the reader.
    """
    here = [guest for guest in users.values() if records[guest.sid].was_exposed_to(outage)]
    return {"guests": " ".join(guest.sid for guest in here), "lying": name_guests(here, 9)}


def _shutdown_during(shutdowns: Iterable[Interval], outage: Interval) -> Interval | None:
    """Return the planned shutdown that was in effect when the outage began."""
    start_us = outage.start.us if outage.start is not None else 0
    begun = (shutdown for shutdown in shutdowns if shutdown.start and shutdown.start.us <= start_us)
    return next((shutdown for shutdown in begun if shutdown.end is None or start_us < shutdown.end.us), None)


def _lead_us(shutdown: Interval, outage: Interval) -> int:
    return outage.start.us - shutdown.start.us if outage.start and shutdown.start else FOREVER_US


def _guests_on_storages(
    view: TimelineIndex,
    users: Mapping[str, Guest],
    records: Mapping[str, GuestRecord],
    outage: Interval,
    off: Mapping[str, Interval],
) -> dict[str, str]:
    """Return the fields that list the guests affected by a storage outage and say what the storage `holds`.

    `users` are the guests with disks on the storage. `off` maps those that had been shut down before the outage to
    their shutdown. They stay in `guests` only if they waited for the storage, and a failed start shows that it
    should have been back.

    `holds` is `guests`, or `resting` if all users were shut down for maintenance. If the storage allows guest disks
    but has no known user, it is `nothing` with a complete copy of /etc/pve and `perhaps` without one.
    """
    fields = _guests_of_node(users, records, outage)
    is_overdue = any(_has_failed_to_start(view, sid, outage) for sid in users)
    spared = {sid for sid, stop in off.items() if not (is_overdue and _is_only_for(stop, outage))}
    fields["guests"] = " ".join(sid for sid in fields["guests"].split() if sid not in spared)
    if users:
        is_maintenance = not is_overdue and _was_prepared(outage, off) and off.keys() >= users.keys()
        fields["holds"] = "resting" if is_maintenance else "guests"
    elif outage.fields.get("holds") == "guests":  # It allows disks, but no known guest has one there.
        is_unused = setup_of(view).has_all_guests and not _were_disks_moved(view, outage)
        fields["holds"] = "nothing" if is_unused else "perhaps"
    return fields


def _was_prepared(outage: Interval, off: Mapping[str, Interval]) -> bool:
    """Return whether a guest was shut down for it, as an administrator does before maintenance on a storage."""
    return any(_lead_us(stop, outage) <= _MAINTENANCE_US for stop in off.values())


def _is_only_for(shutdown: Interval, outage: Interval) -> bool:
    """Return whether a guest was stopped just before an outage, and started just after its last error."""
    last_us = int(outage.fields.get(LAPSED_AT) or open_span(outage.start, outage.end)[1])
    is_prompt = shutdown.end is not None and 0 <= shutdown.end.us - last_us <= _SAME_WORK_US
    return is_prompt and _lead_us(shutdown, outage) <= _SAME_WORK_US


def _has_failed_to_start(view: TimelineIndex, guest: str, outage: Interval) -> bool:
    """Return whether a guest was meant to run again while its storage was out. That start can be the first sign."""
    first_us, last_us = open_span(outage.start, outage.end)
    requests = requests_between(view, guest, first_us - MINUTE, last_us)
    return any(request.type in STARTING_TASKS and request.status and not request.has_succeeded for request in requests)


def _were_disks_moved(view: TimelineIndex, outage: Interval) -> bool:
    """Return whether any disk was moved or deleted after an outage began, so that it may have been on that storage."""
    by_guest = finished_tasks(view, "qmmove", "move_volume", "qmdestroy", "vzdestroy").values()
    return any(outage.start and tasks[-1].end > outage.start for tasks in by_guest)


def _other_uses(storages: Sequence[Storage], targets: Mapping[str, str]) -> str:
    """Describe what the storages hold other than guest disks.

    An example is `backups (storage nas, used by the backup job nightly) and ISO images (storage images)`.
    """
    uses = []
    for content, label in (("backup", "backups"), ("iso", "ISO images"), ("vztmpl", "container templates")):
        names = [each.id for each in storages if content in each.content]
        jobs = [job for job, storage in targets.items() if content == "backup" and storage in names]
        if names:
            users = f", used by the backup job {join_names(jobs, 3)}" if jobs else ""
            uses.append(f"{label} (storage {join_names(names, 3)}{users})")
    return join_names(uses, 3)
