"""Finds the storages that were offline, slow, degraded or full on a node.

The sources are the kernel, the storage services, pvestatd and command output such as `zpool status`.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, partial
from itertools import filterfalse, islice

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, index_intervals
from pveforensics.history.episodes import Episode, NodeEpisodes, events_of_kinds, is_due_to_shutdown
from pveforensics.history.guests.paused_guests import paused_guests
from pveforensics.history.nodes.recorded_states import has_recorded_stale_handle, recorded_hangs
from pveforensics.history.storage.disks import is_checksum_error, name_pool_member
from pveforensics.history.storage.named_storages import storages_of_sign, thin_pool_reported_with
from pveforensics.history.storage.sampled_storages import read_full_storages
from pveforensics.history.storage.signs_of_use import first_use_of_pool, guest_in_backup
from pveforensics.history.storage.silenced_polls import POLLER, without_false_silence
from pveforensics.history.storage.stalled_journals import end_stall, with_stalled_storage
from pveforensics.history.storage.storage_signs import (
    BACKUP_SERVER,
    REFUSALS,
    STORAGE_EVENTS,
    WAITS,
    WINDOWS_SHARE,
    StorageSign,
    read_repaired_pools,
    read_storage_reports,
    read_storage_sign,
)
from pveforensics.history.storage.zfs_pools import end_suspension, with_export
from pveforensics.index.by_node import for_every_node, remembered
from pveforensics.index.command_outputs import is_unmounted, mount_table
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window, newest_time
from pveforensics.index.storage_status import POLL_S
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import LAPSED_AT, ClosedBy, Event, Evidence, Interval, join_names
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Storage
from pveforensics.sources.task_types import is_task_success
from pveforensics.timebase import FOREVER_US, LONGEST_DAILY_PAUSE, MINUTE, SECOND, Instant, Meaning

QUIET_US = 5 * MINUTE
"""pvestatd repeats its error every 10 s while a storage is offline, so a silence this long shows a recovery."""

TELLS_ITS_END = frozenset(
    {"nfs", "iscsi", "iscsidirect", "multipath", "zfs", "zfspool", "lvm", "lvmthin", "raid", "fc", "lun"}
)
"""The storage types whose recovery the kernel or a service logs. For these, silence does not show a recovery."""

SURE_SOURCES = frozenset({"kernel", "zed"})
"""The sources that report what failed. pvestatd reports only that a storage is unavailable."""


_LONGEST_STALL_US = 30 * SECOND
"""A guest's disk can stall for this long without an error, which is the SCSI command timeout of Linux."""

_POLL_S = 10


_PORTAL_ERRORS = ("offline", "iscsi", "tool")
_PLACEHOLDERS = {"vg": ("LVM",), "thin": ("LVM",), "server": ("ceph", "rbd", "iscsi", BACKUP_SERVER)}
"""The generic names that a sign gets if its line has none, by what the name refers to."""

_NOT_MOUNTED = LazyPattern(
    r"directory (?:is expected to be a mount point but is not mounted: '[^']+'|'[^']+' does not exist or is unreachable)"
    r"|Host is down"
)

_JOB_RUNNERS = ("pvescheduler", "vzdump", "pvesr")


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `storage:<s>@<n>` offline, slow, degraded and full. `closed_by` is `back`, `quiet` or `boot_end`."""
    unmounted = list(_unmounted_storages(view, node))
    reported = _confirm_startup_outages(_reported_troubles(view, node), unmounted)
    yield from reported
    still_offline = {each.subject for each in reported if each.state == "offline" and each.end is None}
    yield from (each for each in unmounted if each.subject not in still_offline)


def _confirm_startup_outages(troubles: list[Interval], collected: Iterable[Interval]) -> list[Interval]:
    """Stop excusing an outage as part of the boot if the storage was still offline when its state was collected."""
    offline = {each.subject for each in collected if each.state == "offline" and each.fields["source"] == "dump"}
    return [_without_boot_phase(each) if each.subject in offline else each for each in troubles]


def _confirm_with_same_server(view: TimelineIndex, trouble: Interval, troubles: Iterable[Interval]) -> Interval:
    """Stop excusing an outage as part of the boot if it began during a real one of another share of its server."""
    start = trouble.start
    if trouble.state != "offline" or not trouble.fields["phase"] or trouble.fields["brief"] != "no" or start is None:
        return trouble
    servers = {storage.id: storage.servers for storage in setup_of(view).storages_on(trouble.node, start)}
    server = servers.get(trouble.fields["storage"])
    failures = (other for other in troubles if other.state == "offline" and not other.fields["phase"])
    of_server = (other for other in failures if server and servers.get(other.fields["storage"]) == server)
    if any(_is_open_in_poll(other, start) for other in of_server):
        return replace(trouble, fields={**trouble.fields, "phase": ""})
    return trouble


def _is_open_in_poll(outage: Interval, poll: Instant) -> bool:
    """Return whether an outage was open at a time, or began in the same poll."""
    has_begun = outage.start is not None and outage.start.plus(-_POLL_S) <= poll
    return has_begun and (outage.end is None or poll <= outage.end)


def _without_boot_phase(trouble: Interval) -> Interval:
    if trouble.end is not None or not trouble.fields["phase"]:
        return trouble
    fields = {name: value for name, value in trouble.fields.items() if name != LAPSED_AT}
    return replace(trouble, fields={**fields, "phase": ""})


def _reported_troubles(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the storage problems that the logs and the command output of a node report."""
    troubles = (_add_unusable_devices(view, node, trouble) for trouble in _find_troubles(view, node))
    found = [_end_missed_polls(_add_what_waited(view, node, _add_mount_error(view, trouble))) for trouble in troubles]
    for sign, lines in (*read_storage_reports(view, node), *read_full_storages(view, node)):
        found = list(map(partial(_confirm_degraded_pool, sign, lines), found))
        fields = {**_describe_trouble(view, node, sign, newest_time(view)), "count": "1", "closed_by": ""}
        found.append(Interval(f"storage:{fields['storage']}@{node}", sign.state, None, None, fields, lines))
    found = _confirm_startup_outages(found, found)
    found = list(_judge_inactive_zfs_storages(view, found))
    found = [_confirm_with_same_server(view, trouble, found) for trouble in found]
    found += _pools_repaired_in_sessions(view, node, tuple(found))
    dated = {(each.subject, each.state) for each in found if _replaces_undated_sign(each)}
    dated |= _full_thin_pools(found)
    # LVM reports a missing disk in one line, and names its volume group in another.
    faults_with_name = {each.fields["how"] for each in found if each.fields["storage"] != "LVM"}
    distinct = (
        each for each in found if each.fields["storage"] != "LVM" or each.fields["how"] not in faults_with_name - {""}
    )
    return [each for each in distinct if each.start is not None or (each.subject, each.state) not in dated]


def _judge_inactive_zfs_storages(view: TimelineIndex, troubles: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the troubles without taking an inactive ZFS storage for a missing pool, unless a listing lacks that pool.

    A storage is also inactive if its pool is suspended or a dataset is not mounted. An error that says why replaces it.
    """
    outages = (trouble for trouble in troubles if trouble.state == "offline" and trouble.end is None)
    explained = {outage.subject for outage in outages if not _is_inactive_zfs_storage(outage)}
    for trouble in troubles:
        if not _is_inactive_zfs_storage(trouble):
            yield trouble
        elif trouble.subject in explained:
            continue
        elif proof := setup_of(view).prove_missing_pool(trouble.node, trouble.fields["pool"]):
            yield replace(trouble, evidence=distinct_lines(*trouble.evidence, *proof))
        else:
            yield replace(trouble, fields={**trouble.fields, "how": "not_activated"})


def _is_inactive_zfs_storage(trouble: Interval) -> bool:
    fields = trouble.fields
    return (trouble.state, fields["kind"], fields["source"], fields["how"]) == ("offline", "zfspool", "dump", "")


def _pools_repaired_in_sessions(view: TimelineIndex, node: str, known: Iterable[Interval]) -> Iterator[Interval]:
    """Yield the undated faults of pools whose recovery the order of the outputs shows, unless they are `known`."""
    subjects = {trouble.subject for trouble in known}
    for sign, lines in read_repaired_pools(view, node):
        fields = {**_describe_trouble(view, node, sign, newest_time(view)), "count": "1", "closed_by": ClosedBy.UP}
        subject = f"storage:{fields['storage']}@{node}"
        if subject not in subjects:
            yield Interval(subject, sign.state, None, None, fields, lines)


def _end_missed_polls(outage: Interval) -> Interval:
    """End single failed polls of a backup server at the next poll, because pvestatd logs every one that fails.

    The end of a lasting outage proves less, because somebody may have disabled the storage.
    """
    is_polled_server = outage.fields["kind"] == "pbs" and all("pvestatd" in line.text for line in outage.evidence)
    if not is_polled_server or outage.fields["closed_by"] != ClosedBy.QUIET or not (outage.start and outage.end):
        return outage
    polls = outage.end.seconds_since(outage.start) / _POLL_S
    has_served_most = int(outage.fields["count"]) < polls / 3
    if outage.fields["brief"] != "yes" and not has_served_most:
        return outage
    next_poll = outage.end.plus(_POLL_S).meant_as(Meaning.DETECTED)
    return replace(outage, end=next_poll, fields={**outage.fields, "closed_by": ClosedBy.BACK})


def _full_thin_pools(troubles: Iterable[Interval]) -> set[tuple[str, str]]:
    """Return the subject and state under which the storage status repeats each thin pool that is still full."""
    outages = (trouble for trouble in troubles if trouble.state == "offline" and trouble.end is None)
    return {(outage.subject, "full") for outage in outages if outage.fields["how"] == "full"}


def _replaces_undated_sign(trouble: Interval) -> bool:
    """Return whether a problem is reported with its time, so that an undated sign of it adds nothing."""
    is_part_of_boot = trouble.state == "offline" and trouble.fields["phase"] and trouble.end is not None
    return trouble.start is not None and not is_repaired_pool(trouble) and not is_part_of_boot


def _unmounted_storages(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield an undated outage for each storage whose required mount point is missing from the mount table."""
    table = mount_table(view, node)
    if table is None:
        return
    for storage in setup_of(view).storages_on(node, table.saved):
        if is_unmounted(view, node, storage.required_mount_point):
            sign = StorageSign(name=storage.id, by="id", kind=storage.type, state="offline", source="dump")
            fields = {**_describe_trouble(view, node, sign, newest_time(view)), "count": "1", "closed_by": ""}
            yield Interval(f"storage:{storage.id}@{node}", "offline", None, None, fields, table.evidence)


def _end_outages_when_mounted(view: TimelineIndex, node: str, episodes: NodeEpisodes) -> None:
    """End the outages whose only fault was a missing mount that a later mount table shows."""
    table = mount_table(view, node)
    if table is None or table.saved is None:
        return
    mounted = {row["mount"] for row in table.rows if row["type"] != "autofs"}
    for storage in setup_of(view).storages_on(node, table.saved):
        episode = episodes.going_on.get(key := (f"storage:{storage.id}@{node}", "offline", "dated"))
        if episode is None or episode.last is None or episode.last.us >= table.saved.us:
            continue
        # A share that hangs is in the table too.
        lacked_only_mount = all("but is not mounted" in line.text for line in episode.evidence)
        if lacked_only_mount and storage.required_mount_point in mounted:
            episodes.end(key, episode.last, ClosedBy.QUIET)


def _confirm_degraded_pool(sign: StorageSign, lines: tuple[Evidence, ...], trouble: Interval) -> Interval:
    """Turn an unrepaired device fault from zed into a degraded pool if `zpool status` (`sign`) shows that state."""
    if trouble.fields["how"] != "device_event" or is_repaired_pool(trouble):
        return trouble
    shows_degraded_pool = sign.kind == "zfs" and sign.state == "degraded" and sign.how in ("", "rebuilding")
    if not shows_degraded_pool or sign.name != trouble.fields["pool"]:
        return trouble
    return replace(trouble, fields={**trouble.fields, "how": ""}, evidence=(*trouble.evidence, *lines[:1]))


def _find_troubles(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the storage problems that the logs of a node show, each from its first sign to its recovery."""
    episodes = NodeEpisodes(view, node, QUIET_US, is_polled=True, marks_startup=True)
    repairs = PoolRepairs(episodes)
    runs = ScheduledRuns(episodes)
    describe = cache(partial(_describe_trouble, view, node))  # A storage that stays offline repeats one sign.
    for at, event in events_of_kinds(view, node, *STORAGE_EVENTS):
        repairs.read(event)
        sign = read_storage_sign(event)
        if sign is None or not sign.name:
            continue
        sign = _with_name_of_thin_pool(view, node, sign, at)
        sign = with_stalled_storage(view, node, sign, at)
        sign = _with_smb_server(view, node, sign, at)
        sign = _with_recorded_fault(view, node, sign, at)
        fields = dict(describe(sign, setup_of(view).storages_since(at)))
        subject = f"storage:{fields['storage']}@{node}"
        open_trouble = episodes.going_on.get((subject, sign.state, "dated"))
        if is_due_to_shutdown(view, node, at) and not _continues(open_trouble, at):
            continue
        if sign.state == "full" and at is not None:
            _end_outage_when_reported_full(episodes, subject)
        # A sign without a state is a recovery. Undated signs get an episode of their own, apart from the dated one.
        if sign.state:
            _end_outage_before_new_hang(view, episodes, subject, event)
            _end_outage_before_refusal(episodes, subject, sign, event)
            _end_absence_of_imported_pool(episodes, subject, sign, event)
            runs.bridge_pause((subject, sign.state, "dated"), event)
            outage = episodes.add(at, event, subject, sign.state, fields, "dated" if at is not None else "")
            sign = _prefer_fault_of_pool(outage, sign)
            _refine_with_sign(outage, sign)
            _start_with_stated_silence(outage, event)
            outage.fields["error"] = outage.fields["error"] or sign.error
            outage.fields["refused"] = "yes" if outage.fields["how"] in REFUSALS else ""
            continue
        _end_with_recovery(episodes, subject, event)
    _end_outages_of_pools_in_use(view, node, episodes)
    _end_outages_when_responding(view, node, episodes)
    _end_outages_when_mounted(view, node, episodes)
    _note_lapsed_shares(view, node, episodes)
    _note_measured_storages(view, node, episodes)
    troubles = [end_stall(view, trouble) for trouble in without_false_silence(view, episodes.close())]
    troubles = [with_export(view, end_suspension(view, trouble)) for trouble in troubles]
    troubles = _resolve_multipath_sessions(view, node, troubles)
    return [_start_with_first_storage(view, each, troubles) for each in troubles]


def _continues(trouble: Episode | None, at: Instant | None) -> bool:
    """Return whether an error only repeats that of the last poll, so that a shutdown in between is not its reason."""
    return bool(trouble and trouble.last and at and at.us - trouble.last.us <= MINUTE)


def _with_name_of_thin_pool(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> StorageSign:
    """Return a sign with the name of the thin pool that the kernel logs only by its device number."""
    if sign.by != "thin" or ":" not in sign.name:
        return sign
    name = setup_of(view).thin_pool_numbered(node, sign.name, at) or thin_pool_reported_with(view, node, sign.name, at)
    return sign._replace(name=name) if name else sign


def _end_outages_of_pools_in_use(view: TimelineIndex, node: str, episodes: NodeEpisodes) -> None:
    """End the open outages of the thin pools and ZFS pools that were used after their last error."""
    for key, episode in list(episodes.going_on.items()):
        if episode.state != "offline" or episode.last is None:
            continue
        use = first_use_of_pool(view, node, episode.fields, episode.last)
        episodes.close_if_over(key, use.at if use else None)
        if use and key in episodes.going_on:
            episode.cite_end(use.evidence)
            episodes.end(key, use.at, ClosedBy.BACK)


def _with_smb_server(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> StorageSign:
    """Return the sign of an unnamed SMB share with the server that the other lines of the same attempt name."""
    if sign.name != WINDOWS_SHARE or at is None:
        return sign
    attempt = view.events_between(node, at.us - SECOND, at.us + SECOND, "storage.cifs_down")
    servers = {event.fields.get("server", "") for _, event in attempt} - {""}
    return sign._replace(name=servers.pop()) if len(servers) == 1 else sign


def _start_with_stated_silence(outage: Episode, event: Event) -> None:
    """Move the start back if the kernel states for how long an SMB server or a thread has not responded."""
    seconds = event.fields.get("seconds", "") if event.kind in ("storage.cifs_down", "hung_task") else ""
    if not seconds.isdecimal() or event.at is None or outage.start is None:
        return
    silent_since = event.at.plus(-int(seconds))
    if silent_since.us < outage.start.us:
        outage.start = silent_since.meant_as(Meaning.DETECTED) if event.kind == "hung_task" else silent_since
        outage.fields["dated_by"] = "timeout"


def _with_recorded_fault(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> StorageSign:
    """Return a sign with the fault that the recorder saw. To pvestatd, a stale mount is only a missing directory."""
    is_unexplained = sign.state == "offline" and not sign.how
    if is_unexplained and at is not None and has_recorded_stale_handle(view, node, sign.name, at):
        return sign._replace(how="stale")
    return sign


def _end_with_recovery(episodes: NodeEpisodes, subject: str, event: Event) -> None:
    """End the problems of a storage that is back. A pool or array that lacks a device still lacks it."""
    for state in ("offline", "slow", "degraded"):
        episode = episodes.going_on.get(key := (subject, state, "dated"))
        if episode is not None and (state != "degraded" or episode.fields["kind"] in ("multipath", "lun")):
            episodes.recover(key, event)


def _end_outage_when_reported_full(episodes: NodeEpisodes, subject: str) -> None:
    """End the outage of a storage that now reports a lack of space, which it can do only while it is reachable."""
    episode = episodes.going_on.get(key := (subject, "offline", "dated"))
    # Only an outage that a service reported without a reason ends here. One with a known fault needs its own recovery.
    if episode is not None and episode.fields["source"] == "daemon" and not episode.fields["how"]:
        episodes.end(key, episode.last, ClosedBy.LAST_MESSAGE)


def _end_outage_before_new_hang(view: TimelineIndex, episodes: NodeEpisodes, subject: str, event: Event) -> None:
    """End the outage of a storage that the recorder or pvestatd has since found responding."""
    episode = episodes.going_on.get(key := (subject, "offline", "dated"))
    if episode is None or episode.last is None or event.at is None:
        return
    hangs = recorded_hangs(view, event.node, episode.fields["storage"], episode.last, event.at)
    if len(hangs) > 1 or _has_share_returned(view, episode, event):
        episodes.end(key, episode.last, ClosedBy.QUIET)


def _has_share_returned(view: TimelineIndex, outage: Episode, error: Event) -> bool:
    """Return whether a share passed polls between an outage and its next error. Single failed polls stay a series."""
    is_polled_share = error.program == POLLER and outage.fields["kind"] in ("nfs", "cifs")
    if not is_polled_share or not (outage.start and outage.last and error.at):
        return False
    if error.at.seconds_since(outage.last) <= POLL_S:
        return False
    store, share = view.timeline.metric_store, MetricSubject("storage", outage.fields["storage"], error.node)
    earlier = outage.last.plus(-POLL_S)
    samples = store.samples(share, earlier, error.at, coarsest_s=_POLL_S)
    return outage.start <= earlier and len(samples) > 1 and samples[0].at >= outage.last.plus(-_POLL_S)


def _end_outage_before_refusal(episodes: NodeEpisodes, subject: str, sign: StorageSign, event: Event) -> None:
    """End the time in which an SMB server was away once it refuses the login, which does not explain that time."""
    episode = episodes.going_on.get(key := (subject, "offline", "dated"))
    is_refusal = event.kind == "storage.smb_error" and sign.how in REFUSALS
    if is_refusal and episode is not None and not episode.fields["refused"]:
        episodes.end(key, episode.last, ClosedBy.LAST_MESSAGE)


def _end_absence_of_imported_pool(episodes: NodeEpisodes, subject: str, sign: StorageSign, event: Event) -> None:
    """End the time in which a pool was missing once it is imported, even if its storage still fails."""
    episode = episodes.going_on.get(key := (subject, "offline", "dated"))
    if sign.is_pool_imported and episode is not None and episode.fields["how"] in ("", "missing"):
        episodes.recover(key, event)


def _end_outages_when_responding(view: TimelineIndex, node: str, episodes: NodeEpisodes) -> None:
    """End the open outages of the storages that the recorder found responding again."""
    for key, episode in list(episodes.going_on.items()):
        if episode.state != "offline" or episode.last is None:
            continue
        hangs = recorded_hangs(view, node, episode.fields["storage"], episode.last, episode.last)
        recovery = hangs[-1].following if hangs else None
        if recovery is not None and recovery.state == "responding":
            episode.cite_end(recovery.evidence)
            episodes.end(key, recovery.at, ClosedBy.BACK)


def _note_lapsed_shares(view: TimelineIndex, node: str, episodes: NodeEpisodes) -> None:
    """Mark the open NFS outages as possibly over if nothing confirms them in the last minutes of the node's log.

    The kernel does not log every recovery of an NFS server. No outage is marked if any storage was still reported
    offline, or something was waiting for one, in those minutes.
    """
    end = view.last_sign(node)
    if end is None or view.events_between(node, end.us - QUIET_US, end.us, *WAITS, "storage.offline"):
        return
    for episode in episodes.going_on.values():
        if episode.fields["kind"] == "nfs" and episode.last is not None and end.us - episode.last.us > QUIET_US:
            episode.note_lapse()


def _note_measured_storages(view: TimelineIndex, node: str, episodes: NodeEpisodes) -> None:
    """Mark the open outages that pvestatd reported as over, if it has since measured the usage of their storages."""
    for episode in episodes.going_on.values():
        # A task can fail before the first poll does.
        lines = episode.evidence if episode.fields["source"] == "daemon" else episode.evidence[:1]
        if episode.state == "offline" and episode.last is not None and any(POLLER in line.text for line in lines):
            store, storage = view.timeline.metric_store, MetricSubject("storage", episode.fields["storage"], node)
            newest = (*(run.last for run in store.runs(storage)[-1:]), *store.latest(storage))
            if any(sample.start > episode.last and not is_after_window(view, sample.start) for sample in newest):
                episode.note_lapse()


def _start_with_first_storage(view: TimelineIndex, outage: Interval, troubles: list[Interval]) -> Interval:
    """Return the outage of a server with several storages, moved back to when the first of them went offline.

    pvestatd reports a storage as offline before the kernel reports its server. Such an outage in `troubles` counts if
    it began at most `QUIET_US` earlier and had not ended yet. The field `also` is set only if the server has several
    storages, and `ids` lists them.
    """
    if not outage.fields["also"] or outage.state != "offline" or outage.start is None:
        return outage
    ids = outage.fields["ids"].split()
    noticed_us = outage.start.us
    first, first_us = outage, noticed_us
    for trouble in troubles:
        is_on_server = trouble.state == "offline" and trouble.fields["storage"] in ids
        began_us = trouble.start.us if trouble.start else FOREVER_US
        is_earlier = is_on_server and noticed_us - QUIET_US <= began_us < first_us
        if is_earlier and _has_lasted_until(view, trouble, outage.start, outage.fields["kind"]):
            first, first_us = trouble, began_us
    if first is outage:
        return outage
    lines = distinct_lines(*first.evidence[:1], *outage.evidence[:3], *outage.evidence[-1:])
    return replace(outage, start=first.start, evidence=lines)


def _has_lasted_until(view: TimelineIndex, trouble: Interval, noticed: Instant, kind: str) -> bool:
    """Return whether a storage was still offline when the kernel reported its server.

    For NFS, that takes minutes, in which pvestatd can hang on the share and log nothing. Only a sign of work ends it.
    """
    if trouble.end is None or trouble.end.us >= noticed.us:
        return True
    if kind != "nfs" or trouble.fields["closed_by"] not in (ClosedBy.QUIET, ClosedBy.LAST_MESSAGE):
        return False
    share = MetricSubject("storage", trouble.fields["storage"], trouble.node)
    has_responded = view.events_between(trouble.node, trouble.end.us, noticed.us, "storage.nfs_up")
    samples = view.timeline.metric_store.samples(share, trouble.end, noticed)
    return not has_responded and not any(sample.values and sample.start >= trouble.end for sample in samples)


def _resolve_multipath_sessions(view: TimelineIndex, node: str, troubles: list[Interval]) -> list[Interval]:
    """Replace the loss of an iSCSI or FC session by the state of the multipath device above it, if there is one.

    The session is only one path. The device is degraded if paths remain. If none does, its own outage covers the loss.
    """
    found = []
    for each in troubles:
        # multipathd logs the number of remaining paths within two minutes of the loss.
        # An undated loss gets a time beyond every log, so it matches no such line.
        start_us = each.start.us if each.start is not None else FOREVER_US
        after = view.events_between(node, start_us, start_us + 2 * MINUTE, "storage.paths_remaining")
        if each.state != "offline" or each.fields["kind"] not in ("iscsi", "fc") or not after:
            found.append(each)
        elif int(after[0][1].fields["count"]):
            name = after[0][1].fields["map"]
            fields = {**each.fields, "storage": name, "kind": "multipath", "devices": each.fields["storage"]}
            found.append(replace(each, subject=f"storage:{name}@{node}", state="degraded", fields=fields))
    paths = index_intervals(each for each in found if (each.state, each.fields["kind"]) == ("degraded", "multipath"))
    return [each for each in found if not _is_retry_of_path(each, paths)]


def _is_retry_of_path(outage: Interval, lost_paths: SpanIndex[Interval]) -> bool:
    """Return whether iscsid only keeps trying the portal of a path that has just failed, while another one works."""
    if outage.start is None or (outage.state, outage.fields["kind"], outage.fields["source"]) != _PORTAL_ERRORS:
        return False
    recent = (
        path for path in lost_paths.around(outage.start) if path.start and outage.start.us - path.start.us <= MINUTE
    )
    return any(set(path.fields["ids"].split()).issuperset(outage.fields["ids"].split()) for path in recent)


def _describe_trouble(view: TimelineIndex, node: str, sign: StorageSign, at: Instant | None) -> dict[str, str]:
    """Return the fields of a storage problem, from the message that shows it (sign) and from storage.cfg.

    `sign.by` states what the message names, such as a server, a pool or a volume group (`vg`). If exactly one
    configured storage matches, its ID is used. If several do, `also` lists them. The last four fields are defaults for
    later steps to fill in.
    """
    storages = setup_of(view).storages(at).or_else({})
    ids = storages_of_sign(view, node, sign, at)
    known = [storages[name] for name in ids if name in storages]
    # A fault in a layer below the storage, such as a path or a RAID volume, keeps the kind of that layer.
    is_below_storage = sign.kind == "multipath" or sign.by in ("session", "volume")
    missing_part = "vg" if sign.by == "vg" else ""
    is_server = sign.by == "server" and sign.name not in (*_PLACEHOLDERS["server"], WINDOWS_SHARE)
    named_by = "server" if is_server else missing_part
    return {
        "storage": ids[0] if len(ids) == 1 else sign.name,
        "kind": known[0].type if known and not is_below_storage else sign.kind,
        "source": sign.source,
        "pool": _name_of_pool(sign, storages.get(sign.name)),
        **_describe_name(sign, ids),
        "named_by": named_by if len(ids) != 1 else "",
        "lacks": missing_part,
        "ids": " ".join(ids),
        "also": ", ".join(ids) if len(ids) > 1 else "",
        "holds": _most_important_content(known),
        "how": sign.how,
        "devices": sign.devices,
        "unusable": sign.unusable,
        "error": sign.error,
        "refused": "",
        "phase": "",
        "blocked": "",
        "brief": "no",
        "dated_by": "",
    }


def _most_important_content(storages: Iterable[Storage]) -> str:
    """Return `guests` (their disks), `backups` or `images` (such as ISO files), or the empty text if unknown."""
    stated = [storage for storage in storages if storage.content]
    if any(storage.may_hold_disks for storage in stated):
        return "guests"
    content = {name for storage in stated for name in storage.content}
    if "backup" in content:
        return "backups"
    return "images" if content else ""


def _name_of_pool(sign: StorageSign, storage: Storage | None) -> str:
    """Return the pool of a ZFS storage as its error or storage.cfg names it. `local-zfs` is the name of no pool."""
    if sign.pool or (storage is None and sign.kind == "zfspool"):
        return sign.pool
    if storage is None or storage.type != "zfspool" or sign.by == "pool":
        return sign.name
    dataset = storage.options.get("pool", sign.name)
    return dataset.partition("/")[0]


def _describe_name(sign: StorageSign, ids: Sequence[str]) -> dict[str, str]:
    """Return the `name` of a storage, or mark it as `unnamed` if the line shows only its type."""
    if len(ids) == 1:
        return {"name": ids[0], "unnamed": ""}
    if sign.by == "tool" or sign.name in _PLACEHOLDERS.get(sign.by, ()):
        return {"name": "", "unnamed": "yes"}
    return {"name": sign.name, "unnamed": ""}


def _add_mount_error(view: TimelineIndex, outage: Interval) -> Interval:
    """Add the error that names a missing mount, a server that is down or a failed command. Others add nothing."""
    if outage.fields["how"] == "not_activated":
        return replace(outage, fields={**outage.fields, "mount_error": outage.fields["error"]})
    errors = (found[0] for line in outage.evidence if (found := _NOT_MOUNTED.search(line.text)))
    # The directory of a share is the first thing to time out when its server goes offline.
    at = outage.start
    was_mounted = at is not None and recorded_hangs(view, outage.node, outage.fields["storage"], at, at)
    if was_mounted or any("' is not online" in line.text for line in outage.evidence):
        errors = (error for error in errors if "is unreachable" not in error)
    return replace(outage, fields={**outage.fields, "mount_error": next(errors, "")})


def _refine_with_sign(episode: Episode, sign: StorageSign) -> None:
    """Update an ongoing storage problem with the details of a later message (sign) about the same storage.

    For example, the kernel names the fault where pvestatd only finds the storage offline. `kind` is the storage type,
    `source` is who reported the problem, and `how` is the specific fault. Once several disks of a pool are slow,
    `devices` lists up to four, and `how` stays empty because no single disk is to blame.
    """
    fields = episode.fields
    # A directory storage may be the mount point of something else, so a more specific kind replaces `dir`.
    if not fields["kind"] or (fields["kind"] == "dir" and sign.kind not in ("", "dir")):
        fields["kind"] = sign.kind
    if sign.source in SURE_SOURCES and fields["source"] not in SURE_SOURCES:
        fields["source"] = sign.source
    if sign.how == "disk" and sign.devices != fields["devices"]:  # More than one disk is slow.
        disks = [*fields["devices"].split(", "), sign.devices]
        fields["devices"], fields["how"] = ", ".join(list(dict.fromkeys(disks))[:4]), ""
    elif not (sign.state == "slow" and "," in fields["devices"]):
        # A thin pool whose metadata is full also reports itself as damaged.
        fields["how"] = sign.how if sign.how == "metadata" else fields["how"] or sign.how
    # Where the recovery will be logged, silence must not end the episode. The kernel logs no end of a hung thread.
    tells_its_end = fields["source"] in SURE_SOURCES and fields["kind"] in TELLS_ITS_END and not sign.thread
    episode.quiet_us = FOREVER_US if tells_its_end else QUIET_US


def _prefer_fault_of_pool(outage: Episode, sign: StorageSign) -> StorageSign:
    """Return the sign to add. A fault of the pool outweighs another error of an activation, in either order."""
    outage.fields["pool"] = sign.pool or outage.fields["pool"]
    if outage.fields["how"] != "not_activated":
        return sign._replace(how="", error="") if sign.how == "not_activated" else sign
    is_fault_of_pool = sign.is_pool_imported is False or sign.how not in ("", "not_activated")
    if is_fault_of_pool:
        outage.fields["how"] = ""
        outage.fields["error"] = ""
    return sign


def _add_unusable_devices(view: TimelineIndex, node: str, outage: Interval) -> Interval:
    """Name the devices of a suspended pool on which the kernel logged I/O errors as the pool was suspended."""
    if outage.fields["how"] != "suspended":
        return outage
    if outage.start is None:
        errors = [event for at, event in events_of_kinds(view, node, "storage.disk_error") if at is None]
    else:
        since_us, until_us = outage.start.us - MINUTE, outage.start.us + 10 * SECOND
        errors = [event for _, event in view.events_between(node, since_us, until_us, "storage.disk_error")]
    own = (
        event for event in filterfalse(is_checksum_error, errors) if event.fields.get("pool") == outage.fields["pool"]
    )
    names = {name_pool_member(view, node, event.fields.get("vdev", ""), outage.start) for event in own} - {""}
    unusable = join_names(sorted(names), 3)
    if not unusable and outage.start is None:  # Undated messages and `zpool status` describe the same suspension.
        reports = (sign for sign, _ in read_storage_reports(view, node) if sign.name == outage.fields["pool"])
        unusable = next((sign.unusable for sign in reports if sign.unusable), "")
    data_errors = _data_errors_of_pool(view, node, outage)
    return replace(outage, fields={**outage.fields, "unusable": unusable, "data_errors": data_errors})


def _data_errors_of_pool(view: TimelineIndex, node: str, outage: Interval) -> str:
    """Return `14 data errors` from the last `zpool status` of a pool that is still suspended, or the empty text."""
    if outage.end is not None:
        return ""
    pool = outage.fields["pool"]
    dumps = [dump for dump in view.snapshots_of(node, "zpool_status") if dump.fields.get("pool") == pool]
    found = re.match(r"\d+ data errors?", dumps[-1].fields.get("errors", "")) if dumps else None
    return found[0] if found else ""


def _add_what_waited(view: TimelineIndex, node: str, outage: Interval) -> Interval:
    """Add what the outage blocked: services, tasks, a running backup, and VMs that were paused by I/O errors."""
    if outage.start is None:
        return outage
    until = outage.end.us if outage.end is not None else outage.start.us + QUIET_US
    # The kernel reports a dead server minutes after the first process began to wait, and pvestatd logs its delay only
    # when it resumes.
    near = view.events_between(node, outage.start.us - 2 * MINUTE, until + 15 * SECOND, *WAITS, "task.end")
    # The first 200 events are enough, because they yield only a few distinct words.
    blocked = set(islice(filter(None, (_what_waited(event) for _, event in near)), 200))
    brief = "yes" if outage.end is not None and outage.end.us - outage.start.us <= _LONGEST_STALL_US else "no"
    backing_up = guest_in_backup(view, node, outage.start)
    fields = {"blocked": join_names(sorted(blocked)), "brief": brief, "backing_up": backing_up}
    if outage.fields["phase"] and brief == "no" and _has_refused_start(view, outage, outage.start.us, until):
        fields["phase"] = ""  # A storage that comes up late is harmless only while no guest needs it.
    if outage.state == "offline" and outage.end is None and (paused := _guests_in_io_error(view, node)):
        fields |= {"paused": " ".join(paused), "paused_names": join_names(paused)}
    return replace(outage, fields={**outage.fields, **fields})


def _has_refused_start(view: TimelineIndex, outage: Interval, first_us: int, last_us: int) -> bool:
    """Return whether a guest failed to start at boot with an error that names the storage."""
    failures = view.events_between(outage.node, first_us, last_us + _POLL_S * SECOND, "task.guest_of_all")
    errors = (failure.fields.get("error", "") for _, failure in failures if failure.fields.get("action") == "Starting")
    return any(f"storage '{outage.fields['storage']}'" in error for error in errors)


@remembered
def _guests_in_io_error(view: TimelineIndex, node: str) -> list[str]:
    """Return the VMs of a node that QEMU has paused after an I/O error."""
    return [pause.guest for pause in paused_guests(view).values() if (pause.node, pause.status) == (node, "io-error")]


def _what_waited(event: Event) -> str:
    """Return a name for what failed or hung, or the empty text for a task that succeeded."""
    process = event.fields.get("comm", "")
    if event.kind != "task.end":  # Services are named, because users notice their absence in the web interface.
        return process if re.fullmatch(r"pve[a-z-]{3,20}|pmxcfs|spiceproxy", process) else WAITS[event.kind]
    return "" if is_task_success(event.fields.get("status") or "OK") else "tasks"


class PoolRepairs:
    """Follows the last reported state of each device in the degraded pools of one node."""

    def __init__(self, episodes: NodeEpisodes) -> None:
        """Start with no known device."""
        self._episodes = episodes
        self._is_online: dict[str, dict[str, bool]] = defaultdict(dict)

    def read(self, event: Event) -> None:
        """Take the next event in order of time, and end the degraded episode of its ZFS pool if it shows a repair.

        A pool is repaired when all devices that zed reported are ONLINE again, or when a resilver finishes and the only
        reported device is a failed one.
        """
        if event.kind not in ("storage.zed_event", "zfs_deadman") or event.at is None:
            return
        pool, name = event.fields.get("pool", ""), event.fields.get("class", "")
        devices = self._is_online[pool]
        if name.endswith("statechange") and event.fields.get("vdev_state"):
            devices[event.fields.get("vdev", "")] = event.fields["vdev_state"] == "ONLINE"
            if all(devices.values()):
                self._end(pool, event, ClosedBy.BACK)
        elif name.endswith("resilver_finish") and list(devices.values()) == [False]:
            # The only failed device was replaced, or a spare took over. The line does not show the pool's new state.
            self._end(pool, event, ClosedBy.RESILVERED)

    def _end(self, pool: str, event: Event, closed_by: ClosedBy) -> None:
        """End the degraded episodes that zed reported for the pool, and cite the event that shows the repair."""
        del self._is_online[pool]
        for key, episode in list(self._episodes.going_on.items()):
            is_this_pool = episode.fields["pool"] == pool and episode.fields["source"] == "zed"
            if is_this_pool and episode.state == "degraded":
                episode.evidence += event.evidence[:1]
                self._episodes.end(key, event.at, closed_by)


def is_repaired_pool(trouble: Interval) -> bool:
    """Return whether zed ended a degraded state. A `zpool status` that still shows one is then a separate fact."""
    is_degraded_pool = trouble.state == "degraded" and trouble.fields["source"] == "zed"
    return is_degraded_pool and trouble.fields["closed_by"] in (ClosedBy.BACK, ClosedBy.RESILVERED)


class ScheduledRuns(Struct):
    """The latest error of each open storage problem, as long as it came from a scheduled job.

    Such a job logs nothing between its runs, so the errors of consecutive runs are joined.
    """

    episodes: NodeEpisodes
    latest: dict[tuple[str, ...], Event] = {}

    def bridge_pause(self, key: tuple[str, ...], error: Event) -> None:
        """Keep an episode open up to an error, if that is the next run of a job and failed like the previous one."""
        previous = self.latest.pop(key, None)
        if error.program not in _JOB_RUNNERS or error.at is None:
            return
        self.latest[key] = error
        episode = self.episodes.going_on.get(key)
        is_same_error = previous is not None and previous.fields.get("reason") == error.fields.get("reason")
        if episode is not None and is_same_error and self._has_persisted(episode, error.at):
            episode.last = error.at

    def _has_persisted(self, episode: Episode, until: Instant) -> bool:
        """Return whether nothing suggests that the storage worked after the last message of an episode."""
        view, node = self.episodes.view, self.episodes.node
        if episode.last is None or not 0 < until.us - episode.last.us <= LONGEST_DAILY_PAUSE:
            return False
        if view.events_between(node, episode.last.us, until.us, "backup.guest_end"):
            return False
        # A timeout can be sporadic. If it had lasted, a complete log would have the errors of pvestatd in between.
        return bool(episode.fields["refused"]) or not view.covered(node, episode.last, until)
