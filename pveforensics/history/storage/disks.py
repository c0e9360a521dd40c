"""Tracks local disks: I/O failures that the kernel or ZFS logged, and SMART reports of faults, wear or heat."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import NodeEpisodes, events_of_kinds, is_due_to_shutdown
from pveforensics.history.nodes.devices import losses_by_hub
from pveforensics.history.storage.damaged_data import damage_of_all_copies
from pveforensics.history.storage.disk_controllers import DETECTIONS, map_controllers
from pveforensics.history.storage.luns import describe_lun
from pveforensics.history.storage.smart_reports import SECTORS, smart_problems
from pveforensics.history.undated_lines import uptime_us
from pveforensics.index.by_node import (
    boot_end_after,
    first_lines,
    for_every_node,
    group_neighbours,
    last_end,
    remembered,
)
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.meanings import meaning_of
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval, Snapshot, join_names
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant

KINDS = (
    "disk_io_error",
    "storage.disk_error",
    "storage.disk_timeout",
    "storage.disk_lost",
    "storage.zed_event",
    "zfs_deadman",
)
SAN_OUTAGES = ("storage.iscsi_down", "storage.iscsi_lost", "storage.path_failed", "storage.all_paths_down")
REMOTE = (*SAN_OUTAGES, "storage.nfs_down", "storage.ceph_down")
"""While a network storage is unreachable, its disks log the same generic I/O errors as failing local disks."""

NEAR_US = 10 * MINUTE
_AT_ONCE_US = 10 * SECOND
_PORT_RESETS_US = 70 * SECOND  # libata tries to reset a port for about a minute before it fails the I/O of the disk.

SEVERAL = 3
"""Two disks may fail together by chance or as a mirror. Three indicate a shared controller, cable or power supply."""


_NOT_A_DISK = LazyPattern(r"^(?:sr|fd|loop|zd|nbd|rbd|drbd|ram|dm-|md|zram)\d*")
"""Matches drives for removable media, and virtual devices that only pass on the errors of the disks below them."""

_DISK = LazyPattern(r"^(?:/dev/)?(?P<disk>nvme\d+|(?:sd|hd|vd|xvd)[a-z]+|ata\d+)")
_BRACKETED_DISK = LazyPattern(r"\[(?P<dev>sd[a-z]+)\]")
_KERNEL_NAME = LazyPattern(r"(?:nvme\d|(?:sd|hd|vd|xvd)[a-z]+$)")
_UDEV_LINK = LazyPattern(r"(?P<disk>(?P<bus>ata|nvme|scsi|wwn|usb|virtio|pci)-.+?)(?:-part\d+)?")


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the faults of a node's disks.

    The states are `disk:<device>@<n>` failing and unhealthy, `disk:several@<n>` failing_together, and
    `controller:<address>@<n>` suspect.
    """
    found = (*_failing_disks(view, node), *_join_sources(_from_log(view, node), _from_reports(view, node)))
    return tuple(
        _with_osds(view, node, _with_location(fault)) if fault.state in ("failing", "unhealthy") else fault
        for fault in found
    )


def name_pool_member(view: TimelineIndex, node: str, vdev: str, at: Instant | None) -> str:
    """Return the disk of a pool member that failed at `at`, with its kernel name if the errors link the two."""
    name = disk_of_partition(vdev)
    for disk in _distinct_failures(view, node):
        if disk.fields.get("zfs_name") == name and _is_failing_at(disk, at):
            return f"disk {disk.fields['dev']} ({name})"
    return name


def count_failed_writes(view: TimelineIndex, disk: Interval) -> int:
    """Return how many writes the block layer gave up on during a period of disk errors."""
    if disk.start is None:
        return 0
    errors = view.events_between(disk.node, disk.start.us, disk.end.us if disk.end else FOREVER_US, *KINDS)
    own = (event for _, event in errors if _failed_disk(event) == disk.fields["dev"])
    return sum(event.count for event in own if any(":(WRITE)" in line.text for line in event.evidence))


def _is_failing_at(disk: Interval, at: Instant | None) -> bool:
    """Return whether a period of errors includes a time, give or take a minute. Undated ones match each other."""
    if at is None or disk.start is None:
        return at is disk.start
    return disk.start.us - MINUTE <= at.us and (disk.end is None or at.us <= disk.end.us + MINUTE)


def _with_osds(view: TimelineIndex, node: str, disk: Interval) -> Interval:
    """Add the Ceph OSDs that use the disk, unless a reboot since the fault may have changed its kernel name."""
    if disk.start is not None and boot_end_after(view, node, disk.start) is not None:
        return disk
    uses = (listed.fields for listed in view.snapshots_of(node, "osd_devices"))
    osds = {use["osd"] for use in uses if disk_of_partition(use["device"]) == disk.fields["dev"]}
    return replace(disk, fields={**disk.fields, "osds": join_names(sorted(osds), 4)}) if osds else disk


def _with_location(disk: Interval) -> Interval:
    """Add the disk's `path` under /dev, or its ATA `port`. Both are empty if the name does not show them."""
    dev = disk.fields["dev"]
    port = dev if re.fullmatch(r"ata\d+", dev) else ""
    return replace(disk, fields={**disk.fields, "path": _device_path(dev), "port": port})


def _device_path(name: str) -> str:
    """Return the file of a disk under /dev. ZFS names its disks after the links that udev creates."""
    if _KERNEL_NAME.match(name):
        return f"/dev/{name}"
    link = _UDEV_LINK.fullmatch(name)
    if link is None:
        return ""
    return f"/dev/disk/{'by-path' if link['bus'] == 'pci' else 'by-id'}/{link['disk']}"


def _failing_disks(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the faults that several disks share, and then each disk that failed I/O."""
    disks = _distinct_failures(view, node)
    # The errors of LUNs, during an outage of a network storage or during startup do not indicate a shared hardware fault.
    local = [disk for disk in disks if not any(map(disk.fields.get, ("remote", "phase", "transport")))]
    shared_faults = [*_failed_at_once(node, local)] or [*_suspect_controller(view, node, local)]
    yield from (fault for _, fault in shared_faults)
    together = [disk for members, _ in shared_faults for disk in members]
    for disk in disks:
        yield replace(disk, fields={**disk.fields, "together": "yes"}) if disk in together else disk


@remembered
def _distinct_failures(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the periods of disk errors, each under one name of its disk."""
    failures = _find_failures(view, node)
    return [_with_zfs_name(disk, failures) for disk in _drop_duplicate_names(failures)]


def _with_zfs_name(disk: Interval, failures: Sequence[Interval]) -> Interval:
    """Add the name and the pool under which ZFS reported the same errors, if no other disk can be meant."""
    began_us = _began_us(disk)
    if began_us is None or _kind_of_name(disk.fields["dev"]) != "kernel":
        return disk
    at_once = [
        other for other in failures if (us := _began_us(other)) is not None and abs(us - began_us) <= _AT_ONCE_US
    ]
    kernel_names = [other for other in at_once if _kind_of_name(other.fields["dev"]) == "kernel"]
    members = [other.fields for other in at_once if other.fields["pool"] and other not in kernel_names]
    if len(kernel_names) != 1 or len(members) != 1:
        return disk
    return replace(disk, fields={**disk.fields, "zfs_name": members[0]["dev"], "pool": members[0]["pool"]})


def _began_us(disk: Interval) -> int | None:
    """Return when a disk began to fail: the wall-clock time, or the kernel's uptime if its lines have no other."""
    return disk.start.us if disk.start is not None else uptime_us(disk)


def _kind_of_name(name: str) -> str:
    """Return `kernel` for a name like `sda`, `port` for one like `ata3`, and `other` for the rest."""
    if _KERNEL_NAME.match(name):
        return "kernel"
    return "port" if re.fullmatch(r"ata\d+", name) else "other"


def _drop_duplicate_names(disks: list[Interval]) -> list[Interval]:
    """Drop the failures under an ATA port or ZFS name that duplicate those under a kernel name.

    The ATA layer reports `ata3` and the SCSI layer reports `sdc` for the same fault, within seconds or when the resets of
    the port have failed. Such names are dropped if at least as many disks with kernel names began to fail by then.
    """
    onsets = [(_kind_of_name(disk.fields["dev"]), _began_us(disk)) for disk in disks]

    def count(kind: str, at: int | None, lag_us: int = _AT_ONCE_US) -> int:
        """Return how many disks with this kind of name began to fail around `at`, or are undated as it is."""
        times = [time for other_kind, time in onsets if other_kind == kind]
        if at is None:
            return times.count(None)
        return sum(time is not None and -_AT_ONCE_US <= time - at <= lag_us for time in times)

    return [
        disk
        for disk, (kind, at) in zip(disks, onsets, strict=True)
        if kind == "kernel" or count("kernel", at, _PORT_RESETS_US if kind == "port" else _AT_ONCE_US) < count(kind, at)
    ]


def _distinct_disks(disks: Iterable[Interval]) -> set[str]:
    """Return one name for each physical disk among the failed disks, so that no disk is counted twice.

    One disk may appear as `sdc`, as the port `ata3` and as a udev link such as `ata-MODEL_SERIAL`, and these names
    cannot be matched to each other. The names are therefore grouped by naming scheme, and the largest group is
    returned. Links to partitions of one disk count once.
    """
    by_kind: dict[str, dict[str, str]] = {"kernel": {}}
    for name in (disk.fields["dev"] for disk in disks):
        link = _UDEV_LINK.fullmatch(name)
        if link is not None:
            by_kind.setdefault(link["bus"], {}).setdefault(link["disk"], name)
        else:
            by_kind.setdefault(_kind_of_name(name), {})[name] = name
    return set(max(by_kind.values(), key=len).values())


def _failed_at_once(node: str, disks: Sequence[Interval]) -> Iterator[tuple[Sequence[Interval], Interval]]:
    """Yield each group of disks that failed in quick succession, with the interval that describes the group."""
    dated = sorted(((at, disk) for disk in disks if (at := _began_us(disk)) is not None), key=lambda each: each[0])
    for group in group_neighbours(dated, lambda group, item: item[0] - group[-1][0] <= 2 * MINUTE):
        members = [disk for _, disk in group]
        devs = sorted(_distinct_disks(members))
        if len(devs) >= SEVERAL:
            count = sum(int(disk.fields["count"]) for disk in members)
            fields = {"devs": join_names(devs, 8), "number": str(len(devs)), "dev": devs[0], "count": str(count)}
            fields["closed_by"] = ClosedBy.LAST_MESSAGE
            end = last_end([disk.end for disk in members])
            lines = first_lines(members, 8)
            yield members, Interval(f"disk:several@{node}", "failing_together", members[0].start, end, fields, lines)


def _suspect_controller(
    view: TimelineIndex, node: str, disks: Sequence[Interval]
) -> Iterator[tuple[Sequence[Interval], Interval]]:
    """Yield the controller to which all failed disks are attached, if disks on other controllers are healthy.

    The failures may be days or weeks apart.
    """
    names = sorted(_distinct_disks(disks), key=lambda name: (len(name), name))
    controllers = map_controllers(view.events_of(node, *DETECTIONS)) if len(names) >= SEVERAL else {}
    shared = {controllers.get(name, "") for name in names}
    controller = next(iter(shared), "")
    # Only disks with the same kind of name are compared, such as `sdb` with `sda` or `ata2` with `ata1`.
    healthy = [name for name, other in controllers.items() if other != controller and name[:2] == names[0][:2]]
    if len(shared) == 1 and controller and healthy:
        numbers = {"number": str(len(names)), "well": str(len(healthy)), "count": str(len(disks))}
        start = min((disk.start for disk in disks if disk.start is not None), default=None)
        fields = {"device": controller, "disks": join_names(names, 8), "closed_by": ClosedBy.LAST_MESSAGE, **numbers}
        end = last_end([disk.end for disk in disks])
        yield disks, Interval(f"controller:{controller}@{node}", "suspect", start, end, fields, first_lines(disks, 12))


def _find_failures(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the periods in which a disk failed I/O or disappeared.

    Three fields qualify a period. `lost` is set if the disk only disappeared, with no disk error on the node in the ten
    minutes before, as when it is unplugged. `remote` is set if a network storage or RAID volume went offline around
    that time, which may explain the errors, and the disk reported no fault of its own. `together` is set if a USB hub
    lost several devices just before. A LUN has a `transport`.
    """
    episodes = NodeEpisodes(view, node, HOUR, marks_startup=True)
    # The outages that can explain each kind of report. A SAN or RAID controller sends sense data for its volumes.
    explaining_outages = {
        "defect": SortedTimes.build(_offline_volumes(view, node)),
        "sense": _outage_times(view, node, SAN_OUTAGES),
    }
    with_own_fault = []
    hub_losses = SortedTimes.build(at for losses in losses_by_hub(view, node).values() for at, _ in losses)
    last_error_us = 0
    for dev, event in _failure_events(view, node):
        at = event.at
        initial = {
            "dev": dev,
            "lost": "yes",
            "remote": "",
            "pool": "",
            "together": "yes" if _has_time_near(hub_losses, at, before_us=10 * SECOND) else "",
        }
        fields = episodes.add(at, event, f"disk:{dev}@{node}", "failing", initial).fields
        if "transport" not in fields:
            fields |= {"transport": "", **describe_lun(view, event, dev)}
        if _has_time_near(_outages_that_can_affect(view, node, dev, at), at, before_us=NEAR_US, after_us=NEAR_US):
            fields["remote"] = "yes"
        if _is_own_fault(event, explaining_outages):
            with_own_fault.append(fields)
        # An unplugged disk disappears without errors, whereas the kernel detaches a failing one after its errors.
        is_detached = _is_detachment(event)
        if at is not None and not is_detached:
            last_error_us = at.us
        if not is_detached or (at is not None and at.us - last_error_us <= NEAR_US):
            fields["lost"] = ""
        fields["pool"] = fields["pool"] or event.fields.get("pool", "")
    # One report of the disk settles the whole period, because generic I/O errors accompany it.
    for fields in with_own_fault:
        fields["remote"] = ""
    return episodes.close()


def _outages_that_can_affect(view: TimelineIndex, node: str, dev: str, at: Instant | None) -> SortedTimes:
    """Return the outages that may explain the errors of a disk. Neither NFS nor Ceph provides a local one."""
    is_local = setup_of(view).is_local_disk(node, dev, at).value
    return _outage_times(view, node, SAN_OUTAGES if is_local else REMOTE)


@remembered
def _outage_times(view: TimelineIndex, node: str, kinds: tuple[str, ...]) -> SortedTimes:
    """Return when a RAID volume went offline or an event of these kinds was logged."""
    return SortedTimes.build((*_offline_volumes(view, node), *view.times_of(node, *kinds).at))


def _is_own_fault(event: Event, explaining_outages: Mapping[str, SortedTimes]) -> bool:
    """Return whether the disk itself reported the error, and no outage that can cause such a report was near."""
    report = meaning_of("disk_report", event.fields.get("what", ""))
    if not report:
        return False
    return not _has_time_near(explaining_outages[report], event.at, before_us=NEAR_US, after_us=NEAR_US)


def _failure_events(view: TimelineIndex, node: str) -> Iterator[tuple[str, Event]]:
    """Yield each event that shows a disk failure, with the name of the disk.

    Planned removals are left out, and so is damage on all replicas of a block, for which no single disk is to blame.
    """
    names = _names_by_address(view, node)
    shared_damage = {event.seq for events in damage_of_all_copies(view, node).values() for _, event in events}
    removals = _planned_removals(view, node)
    for at, event in events_of_kinds(view, node, *KINDS):
        dev = _failed_disk(event)
        dev = names.get(dev, dev)
        is_expected = is_due_to_shutdown(view, node, at) or _has_time_near(removals, at, before_us=HOUR)
        is_planned = _is_loss(event) and is_expected
        if dev and event.seq not in shared_damage and not is_planned and not _is_failed_query(view, event):
            yield dev, event


def _is_failed_query(view: TimelineIndex, event: Event) -> bool:
    """Return whether a failed SCSI command was no read or write. Some USB enclosures fail each query for SMART data."""
    if event.signature != "scsi-command-failed" or event.at is None:
        return False
    queries = view.events_between(event.node, event.at.us, event.at.us + SECOND, "storage.disk_query")
    return any(query.fields["dev"] == event.fields["dev"] for _, query in queries)


def _names_by_address(view: TimelineIndex, node: str) -> dict[str, str]:
    """Return the device name for each SCSI address, such as `sdc` for `2:0:0:0`."""
    messages = (event.fields for event in view.events_of(node, "storage.disk_attached", *KINDS))
    return {fields["addr"]: fields["dev"] for fields in messages if fields.get("addr") and fields.get("dev")}


def _offline_volumes(view: TimelineIndex, node: str) -> list[Instant]:
    """Return when a RAID volume went offline. It appears as a disk but is not a physical one."""
    raid_events = view.dated_events(node, "storage.raid_degraded")
    return [at for at, event in raid_events if event.fields.get("what") == "OFFLINE"]


def _planned_removals(view: TimelineIndex, node: str) -> SortedTimes:
    """Return when a disk was taken offline in its ZFS pool, or removed after its replacement.

    Only an administrator sets a disk OFFLINE. One that fails becomes FAULTED, UNAVAIL or REMOVED.
    """
    state_changes = view.dated_events(node, "zfs_deadman")
    offline = (at for at, event in state_changes if event.fields.get("vdev_state") == "OFFLINE")
    zed_events = view.dated_events(node, "storage.zed_event")
    removed = (at for at, event in zed_events if event.fields.get("class") == "vdev_remove")
    return SortedTimes.build((*offline, *removed))


def _has_time_near(times: SortedTimes, at: Instant | None, *, before_us: int, after_us: int = 0) -> bool:
    """Return whether one of the times is within that span around `at`. Nothing is near an unknown time."""
    return at is not None and times.any_between(at.us - before_us, at.us + after_us)


def _is_loss(event: Event) -> bool:
    """Return whether an event shows that a disk is no longer available."""
    return event.kind == "storage.disk_lost" or event.fields.get("what") in ("disabled", "disable device")


def _is_detachment(event: Event) -> bool:
    """Return whether an event shows the kernel detaching a disk, which it also does for one that was unplugged."""
    return _is_loss(event) and event.fields.get("what", "").startswith(("disable", "Synchronize"))


def is_checksum_error(event: Event) -> bool:
    """Return whether a `zio` line reports a wrong checksum (ECKSUM, 52 on Linux) instead of a failed I/O request."""
    return event.fields.get("error") == "52"


def _failed_disk(event: Event) -> str:
    """Return the disk whose failure the event shows, or an empty string if it shows none."""
    fields = event.fields
    match event.kind:
        case "storage.zed_event" | "zfs_deadman":
            error_class = fields.get("class", "")
            # A wrong checksum is not a failed I/O. Memory, the controller or a cable can cause it as well as the disk.
            failed = error_class.endswith(("data", ".io")) or error_class == "io"
            return disk_of_partition(fields.get("vdev", "")) if failed else ""
        case "storage.disk_error" if fields.get("port"):
            # An empty port logs these messages at every boot.
            is_routine = fields.get("what") in ("SATA link down", "hard resetting link")
            return "" if is_routine else fields["port"].partition(".")[0]
        case "storage.disk_error" if fields.get("vdev"):
            return "" if is_checksum_error(event) else disk_of_partition(fields["vdev"])
        # Without a device field, the disk is named by `[sdc]` in the line, by its SCSI address, or just `disk`.
        case "storage.disk_lost" | "storage.disk_timeout" if not fields.get("dev"):
            found = _BRACKETED_DISK.search(event.text)
            return found["dev"] if found else fields.get("addr") or "disk"
    dev = fields.get("dev", "")
    if _NOT_A_DISK.match(dev):
        return ""
    return disk_of_partition(dev) or "disk"


def disk_of_partition(name: str) -> str:
    """Return the disk that holds a partition, such as `sda` for `/dev/sda3`. Other names only lose their directory."""
    short = name.rpartition("/")[2]
    found = _DISK.match(short) or _UDEV_LINK.fullmatch(short)
    return found["disk"] if found else short


WORST_FIRST = ("failing", "sectors", "damaged", "self_test", "worn", "errors", "hot", "silent")


def _join_sources(logged: Iterable[Interval], reported: Iterable[Interval]) -> Iterator[Interval]:
    """Merge both sources into one interval per disk. The log provides the start, and the SMART report the details."""
    reports = {each.subject: each for each in reported}
    for disk in logged:
        report = reports.pop(disk.subject, None)
        if report is None:
            yield disk
            continue
        worst = min((disk, report), key=lambda each: WORST_FIRST.index(each.fields["how"]))
        fields = {
            **disk.fields,
            **{key: worst.fields[key] for key in ("how", "detail")},
            "serial": report.fields["serial"],
        }
        yield replace(disk, fields=fields, evidence=(*disk.evidence, *report.evidence))
    yield from reports.values()


def _from_log(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the periods in which smartd warned about a disk.

    `how` and `detail` come from the latest of the worst warnings. For bad sectors, the detail combines the latest
    counts of pending and uncorrectable sectors, which smartd logs in separate lines.
    """
    # smartd checks every 30 minutes, but many installations report its warnings only once a day.
    episodes = NodeEpisodes(view, node, 2 * DAY, outlives_boot=True)
    missing: set[str] = set()
    sector_counts: dict[str, dict[str, str]] = {}
    for at, event in events_of_kinds(view, node, "disk.health_warning", "storage.disk_lost", "storage.disk_attached"):
        dev = disk_of_partition(event.fields.get("dev") or "disk")
        if event.kind != "disk.health_warning":
            sector_counts.pop(dev, None)  # Another disk may take over the name.
            if dev in missing and event.kind == "storage.disk_attached":
                _end_if_swapped(episodes, (f"disk:{dev}@{node}", "unhealthy"), event)
            (missing.add if event.kind == "storage.disk_lost" else missing.discard)(dev)
            continue
        what = event.fields.get("what", "")
        how = meaning_of("disk", what, "failing")
        if how == "silent" and dev in missing:
            continue  # The kernel has already reported the disk as missing.
        if how == "sectors":
            counter = "uncorrectable" if "uncorrectable" in what else "pending"
            sector_counts.setdefault(dev, {})[counter] = event.fields.get("count", "")
        details_by_kind = {
            "sectors": " and ".join(
                f"{count} {SECTORS[name]}" for name, count in sorted(sector_counts.get(dev, {}).items())
            ),
            "hot": f"{event.fields.get('degrees')} °C",
        }
        detail = details_by_kind.get(how, what)
        fields = {"dev": dev, "how": how, "detail": detail, "serial": ""}
        episode = episodes.add(at, event, f"disk:{dev}@{node}", "unhealthy", fields)
        if WORST_FIRST.index(how) <= WORST_FIRST.index(episode.fields["how"]):
            episode.fields.update(how=how, detail=detail)
    return episodes.leave_open()  # A disk has not recovered just because smartd stopped warning.


def _end_if_swapped(episodes: NodeEpisodes, key: tuple[str, str], attached: Event) -> None:
    """End the warnings that smartd repeats at each check. If the same disk came back, the next one starts them again."""
    warned, end_of_log = episodes.going_on.get(key), episodes.view.last_sign(episodes.node)
    if warned and warned.fields["how"] == "sectors" and warned.is_overdue(end_of_log):
        episodes.recover(key, attached)


def _from_reports(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the disks whose latest SMART report shows a problem. The start of the problem is unknown."""
    latest: dict[str, Snapshot] = {}
    for report in view.snapshots_of(node, "disk_health"):
        latest[report.fields.get("serial") or report.fields.get("dev", "")] = report
    for report in latest.values():
        signs = list(smart_problems(report.fields))
        if not signs:
            continue
        dev = disk_of_partition(report.fields.get("dev", "")) or report.fields.get("serial") or "(unnamed)"
        names = [sign.name for sign in signs]
        rows = [row for row in report.rows if row["name"] in names]
        fields = {
            "dev": dev,
            "how": min((sign.how for sign in signs), key=WORST_FIRST.index),
            "detail": ", ".join(sign.detail for sign in signs[:4]),
            "serial": report.fields.get("serial", ""),
            "count": "1",
            "closed_by": "",
        }
        lines = lines_of_rows(report, *rows)
        yield Interval(f"disk:{dev}@{node}", "unhealthy", None, None, fields, lines or report.evidence)
