"""What shows that a storage worked again, or was never mounted. Proxmox VE logs neither."""

from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, pairwise

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.episodes import is_due_to_shutdown
from pveforensics.history.jobs.good_backups import find_good_backups
from pveforensics.history.nodes.daemon_stops import daemon_stops
from pveforensics.history.storage.named_storages import storages_mounted_by, storages_of_mount
from pveforensics.history.storage.signs_of_use import starts_from_storage
from pveforensics.history.storage.silenced_polls import POLLER, is_polled, last_possible_error
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.storage_status import POLL_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import LAPSED_AT, ClosedBy, Interval, cite_sample
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, SeenIn
from pveforensics.outages.observers.polls import first_silent_poll, last_report
from pveforensics.setup.dated import setup_of
from pveforensics.setup.service_table import unit_named_by
from pveforensics.timebase import DAY, FOREVER_US, Instant, Meaning

_STARTUP_S = 600
_FIRST_START_S = 30
"""The first start of pmxcfs follows a boot within this time. It is too short for a share to have been mounted."""
_MOUNTED_BY_PROXMOX = ("nfs", "cifs")


def observe_storages(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the first signs of life of each storage after its errors stopped, or after the boot that ended them."""
    for storage, outages in _offline_periods(intervals).items():
        yield from _without_graphs(view, storage, outages)
        yield from _last_sample_before_log(view, storage)
        yield from _starts_from(view, storage, outages)
        yield from _backups_between(view, storage, outages)
        for outage in outages:
            if outage.end and _has_lasted_until_boot_end(view, outage, outage.end):
                yield from _after_boot(view, storage, outage.end, outages)
            elif last_error := _last_failed_poll(outage):
                # A sample has the time at which its poll began, and that poll may still have waited for the storage.
                yield from islice(_samples(view, storage, last_error), 1, 2)
                yield from _while_samples_stopped(view, storage, last_error)
                yield from _next_mount(view, storage, last_error)


def observe_unmounted_shares(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the shares of a node on which pmxcfs did not start at boot. Without storage.cfg, nothing mounts them."""
    offline = _offline_periods(intervals)
    for down in intervals:
        is_pmxcfs = down.qualified_state == "service.down" and down.subject_name == "pve-cluster"
        if not is_pmxcfs or down.start is None or down.fields.get("ended") != "start_limit":
            continue
        if not view.starts_of_boots(down.node).any_between(down.start.plus(-_FIRST_START_S).us, down.start.us):
            continue
        for share in setup_of(view).storages_on(down.node, down.start):
            if share.type in _MOUNTED_BY_PROXMOX:
                storage = Capability(Aspect.STORAGE, share.id, down.node)
                yield _while_unmounted(storage, down.start, down)
                yield from _after_pmxcfs(view, storage, down, offline[storage])


def _offline_periods(intervals: Sequence[Interval]) -> Mapping[Capability, Sequence[Interval]]:
    offline = (state for state in intervals if state.is_about("storage") and state.state == "offline")
    return group_by_key(
        (Capability(Aspect.STORAGE, name, outage.node), outage)
        for outage in offline
        for name in outage.fields.get("ids", "").split()
    )


def _while_unmounted(share: Capability, since: Instant, down: Interval) -> Observation:
    until_us = down.end.us if down.end else None
    lines = down.evidence[:1]
    failure = Observation(share, since, Effect.DOWN, lines, until_us=until_us, is_open=down.end is None)
    return replace(failure, node=share.node, is_inferred=True)


def _after_pmxcfs(
    view: TimelineIndex, share: Capability, down: Interval, outages: Sequence[Interval]
) -> Iterator[Observation]:
    """Yield the first signs that a share was mounted after an outage of pmxcfs, unless it then failed by itself."""
    if down.end is None:
        return
    starts = starts_from_storage(view, share.node, share.name, down.end)
    yield from (Observation(share, start.at, None, start.evidence) for start in starts)
    samples = list(islice(_samples(view, share, down.end), 1))
    yield from samples
    # Without graphs, the only sample is that of the collection.
    is_dated = any(sample.at <= down.end.plus(2 * POLL_S) for sample in samples)
    if not is_dated and not any(outage.end is None or outage.end >= down.end for outage in outages):
        yield from _unlogged_mount(view, share, down.end)
        if started := _next_start_of_pmxcfs(view, share.node, down.end):
            yield from first_silent_poll(view, share, started, FOREVER_US)


def _next_start_of_pmxcfs(view: TimelineIndex, node: str, since: Instant) -> Instant | None:
    """Return when pmxcfs ran again. Its outage can also have ended with a shutdown."""
    starts = view.events_between(node, since.us, FOREVER_US, "service.started")
    return next((at for at, start in starts if unit_named_by(start) == "pve-cluster"), None)


def _unlogged_mount(view: TimelineIndex, share: Capability, since: Instant) -> Iterator[Observation]:
    """Yield by when a share was mounted after a time. systemd logs only the unmount of one that pvestatd mounted."""
    changes = view.events_between(share.node, since.us, FOREVER_US, "storage.mount_changed")
    own = [(at, event) for at, event in changes if share.name in storages_of_mount(view, event)]
    if not own:
        return
    changed, change = own[0]
    if storages_mounted_by(view, change):
        yield Observation(share, changed, None, change.evidence[:1])
        return
    # Like a command output, the unmount alone shows only that the share had been mounted by then.
    mounted = _first_poll(view, share.node, since, changed) or changed.meant_as(Meaning.OUTPUT)
    yield Observation(share, mounted, None, change.evidence[:1], is_inferred=True)


def _first_poll(view: TimelineIndex, node: str, since: Instant, until: Instant) -> Instant | None:
    """Return by when pvestatd first polled in a period, if it is shown to have run and the log would have its errors."""
    for at, change in view.events_between(node, since.us, until.us, "service.started", "service.stopped"):
        if unit_named_by(change) == POLLER:
            running_since = at if change.kind == "service.started" else since
            polling_since = _after_any_hang(view, node, running_since, until)
            if polling_since is None:
                return None
            polled = min(polling_since.plus(POLL_S), until)
            return polled.meant_as(Meaning.DETECTED) if view.covered(node, since, max(at, polled)) else None
    return None


def _after_any_hang(view: TimelineIndex, node: str, since: Instant, until: Instant) -> Instant | None:
    """Return from when a running pvestatd polled. A hang ends with the report of a slow round, or with a kill."""
    stops = (stop for stop in daemon_stops(view, node) if stop.unit == POLLER and stop.stopped > since)
    stop = next(stops, None)
    # A later kill can be that of a hang that began after the period.
    if stop and stop.kill and stop.requested <= until:
        return stop.start[0] if stop.start else None
    for at, slow in view.events_between(node, since.plus(POLL_S).us, until.us, "pvestatd_slow"):
        if at.plus(-float(slow.fields["seconds"])) <= since.plus(POLL_S):
            return at
    return since


def _last_failed_poll(outage: Interval) -> Instant | None:
    """Return when pvestatd last reported a storage, if it then fell silent."""
    if not is_polled(outage) or outage.start is None:
        return None
    if LAPSED_AT in outage.fields:
        return replace(outage.start, us=int(outage.fields[LAPSED_AT]))
    return outage.end if outage.fields["closed_by"] in (ClosedBy.QUIET, ClosedBy.LAST_MESSAGE) else None


def _without_graphs(view: TimelineIndex, storage: Capability, outages: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the first poll without an error after each outage, unless the samples of that time show more."""
    if not view.snapshots_of(storage.node, "pvesm_status"):
        yield from last_report(view, storage)
    starts = SortedTimes.build(outage.start for outage in outages if outage.start)
    for outage in outages:
        last_error = _last_failed_poll(outage)
        if last_error is None:
            continue
        soon = [sample for sample in _samples(view, storage, last_error) if sample.at < last_error.plus(2 * POLL_S)]
        relapse = starts.after(last_error.us)
        if len(soon) < 2:
            silent_since = last_possible_error(view, outage, last_error)
            yield from first_silent_poll(view, storage, silent_since, relapse.us if relapse else FOREVER_US)


def _while_samples_stopped(view: TimelineIndex, storage: Capability, last_error: Instant) -> Iterator[Observation]:
    """Yield the rest of a gap in the samples of a storage. A pvestatd that hangs on it logs no further errors."""
    runs = view.timeline.metric_store.runs(MetricSubject("storage", storage.name, storage.node))
    resumed = bisect_right(runs, last_error.us, key=lambda run: run.first.at.us)
    if not 0 < resumed < len(runs) or runs[resumed - 1].last.at.us > last_error.us:
        return
    first = runs[resumed].first
    is_long = first.at.seconds_since(last_error) > POLL_S
    if is_long and not view.starts_of_boots(storage.node).any_between(last_error.us, first.at.us):
        yield Observation(
            storage,
            last_error.meant_as(Meaning.DETECTED),
            Effect.HUNG,
            until_us=first.at.plus(-POLL_S).us,
            node=storage.node,
        )
        measured = _end_of_poll(view, storage.node, first.at)
        yield Observation(storage, measured, None, (cite_sample(first, Quantity.DISK_USED),))


def _end_of_poll(view: TimelineIndex, node: str, began: Instant) -> Instant:
    """Return by when a poll had measured a storage. Its samples have an earlier time, even if it waited for one."""
    for ended, slow in view.events_between(node, began.us, began.plus(_STARTUP_S).us, "pvestatd_slow")[:1]:
        if ended.seconds_since(began) <= float(slow.fields["seconds"]):
            return ended
    return began


def _next_mount(view: TimelineIndex, storage: Capability, last_error: Instant) -> Iterator[Observation]:
    """Yield a mount of the storage with which its errors stopped."""
    until = last_error.plus(POLL_S)
    for at, event in view.events_between(storage.node, last_error.us, until.us, "storage.mount_changed"):
        if storage.name in storages_mounted_by(view, event):
            yield Observation(storage, at, None, event.evidence[:1])


def _has_lasted_until_boot_end(view: TimelineIndex, outage: Interval, end: Instant) -> bool:
    """Return whether the errors stopped only with their boot. Those of a clean shutdown are no part of the outage."""
    return outage.fields["closed_by"] == ClosedBy.BOOT_END or is_due_to_shutdown(view, outage.node, end.plus(POLL_S))


def _after_boot(
    view: TimelineIndex, storage: Capability, last_error: Instant, outages: Sequence[Interval]
) -> Iterator[Observation]:
    """Yield what the next boot shows of a storage, unless it failed again before that."""
    boot = view.starts_of_boots(storage.node).after(last_error.us)
    if boot is None:
        return
    relapses = (outage.start for outage in outages if outage.start and outage.start >= boot)
    relapse = min(relapses, default=Instant(FOREVER_US))
    signs = list(islice(_samples(view, storage, boot), 1))
    # The usage at the time of the collection does not show since when the storage had worked.
    collected_us = {report.at.us for report in last_report(view, storage)}
    if all(sign.at.us in collected_us for sign in signs):
        signs += list(_first_backup(view, storage, boot)) or first_silent_poll(view, storage, boot.plus(1), relapse.us)
    signs += (mount for mount in _mounts_of_share(view, storage, boot) if mount.at < relapse)
    if all(sign.at < relapse for sign in signs):
        yield from signs


def _mounts_of_share(view: TimelineIndex, storage: Capability, boot: Instant) -> Iterator[Observation]:
    """Yield the mounts of an NFS share soon after a boot. Its server must have answered for each."""
    for at, event in view.events_between(storage.node, boot.us, boot.plus(_STARTUP_S).us, "storage.share_mounted"):
        if storage.name in storages_of_mount(view, event):
            yield Observation(storage, at, None, event.evidence[:1])


def _starts_from(view: TimelineIndex, storage: Capability, outages: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the next start of each guest on a share or pool whose errors have stopped. A late one dates nothing."""
    faults = (outage for outage in outages if outage.fields["kind"] in (*_MOUNTED_BY_PROXMOX, "zfspool"))
    ends = [Instant(int(each.fields[LAPSED_AT])) if LAPSED_AT in each.fields else each.end for each in faults]
    last_errors = SortedTimes.build(filter(None, ends))
    for last_error in filter(None, ends):
        for start in starts_from_storage(view, storage.node, storage.name, last_error):
            is_prompt = last_errors.any_between(start.at.plus(-POLL_S).us, start.at.us)
            # After a boot, the errors may have stopped only because the node did.
            has_booted = view.boot_at(storage.node, start.at) != view.boot_at(storage.node, last_error)
            at = start.at if is_prompt or has_booted else start.at.meant_as(Meaning.OUTPUT)
            yield Observation(storage, at, None, start.evidence)


def _backups_between(view: TimelineIndex, storage: Capability, outages: Sequence[Interval]) -> Iterator[Observation]:
    """Yield the first backup that a node wrote to a storage between two outages. It does not date the recovery."""
    backups = [
        Observation(storage, backup.end.meant_as(Meaning.OUTPUT), None, backup.evidence[:1])
        for backup in find_good_backups(view)
        if backup.end and backup.storage == storage.name and any(line.node == storage.node for line in backup.evidence)
    ]
    backups.sort(key=lambda backup: backup.at.us)
    for earlier, later in pairwise(outages):
        last_error = _last_failed_poll(earlier)
        if last_error and later.start:
            first = bisect_right(backups, last_error.us, key=lambda backup: backup.at.us)
            yield from (backup for backup in backups[first : first + 1] if backup.at < later.start)


def _samples(view: TimelineIndex, storage: Capability, since: Instant) -> Iterator[Observation]:
    """Yield each usage that pvestatd measured soon after a time. It records none for a storage that is offline."""
    subject = MetricSubject("storage", storage.name, storage.node)
    samples = view.timeline.metric_store.samples(subject, since, since.plus(_STARTUP_S))
    for sample in (sample for sample in samples if sample.start >= since and sample.values):
        yield Observation(storage, sample.at, None, (cite_sample(sample, Quantity.DISK_USED),))


def _last_sample_before_log(view: TimelineIndex, storage: Capability) -> Iterator[Observation]:
    """Yield the last usage of the day before the log begins. It shows that an error in the first poll is new."""
    subject = MetricSubject("storage", storage.name, storage.node)
    for first, _ in view.whole_coverage(storage.node)[:1]:
        samples = view.timeline.metric_store.samples(subject, Instant(first.us - DAY), first)
        measured = [sample for sample in samples if sample.at < first and sample.values]
        for sample in measured[-1:]:
            yield Observation(storage, sample.at, None, (cite_sample(sample, Quantity.DISK_USED),))


def _first_backup(view: TimelineIndex, storage: Capability, boot: Instant) -> Iterator[Observation]:
    """Yield the first backup to a storage soon after a boot, and the start of pvestatd, which then found no fault."""
    later = (backup for backup in find_good_backups(view) if backup.storage == storage.name and backup.at >= boot)
    backup = next((backup for backup in later if any(line.node == storage.node for line in backup.evidence)), None)
    if backup is None or backup.at.seconds_since(boot) > _STARTUP_S:
        return
    yield Observation(storage, backup.end or backup.at, None, backup.evidence[:1])
    for at, start in view.events_between(storage.node, boot.us, boot.plus(_STARTUP_S).us, "service.started"):
        if unit_named_by(start) == POLLER and view.covered(storage.node, at, backup.at):
            yield Observation(storage, at, None, start.evidence[:1], SeenIn.RESTART)
