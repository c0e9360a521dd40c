"""Turns the relevant routine lines into records, after the entire bundle has been read and the events are known."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

import numpy as np
from msgspec.structs import replace

from pveforensics.common.free_memory import return_free_memory
from pveforensics.common.grouping import group_by_key
from pveforensics.common.shared_rows import SharedRows
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.sources.logs.routine import FEW
from pveforensics.sources.logs.routine.activity import ActivityLines, identify_task
from pveforensics.sources.logs.routine.activity_periods import ActivityPeriods, find_errors
from pveforensics.sources.logs.routine.bridge_ports import select_ports
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers, RoutineColumns
from pveforensics.sources.logs.routine.guest_tasks import UPID, GuestTaskLines
from pveforensics.sources.logs.routine.guest_updates import GuestUpdates, find_updates
from pveforensics.sources.logs.routine.habits import HABIT, count_by_hour, find_news
from pveforensics.sources.logs.routine.last_backups import GoodBackups
from pveforensics.sources.logs.routine.line_times import FileTimes, StampReader, TimeSpan
from pveforensics.sources.logs.routine.mounts import find_error_times, select_mounts
from pveforensics.sources.logs.routine.near_events import NewsOfLog, find_storms
from pveforensics.sources.logs.routine.omissions import Omissions
from pveforensics.sources.logs.routine.sessions import NodeAddresses, find_session_lines, sort_session_lines
from pveforensics.sources.logs.scan.records import record_of_match
from pveforensics.sources.readings import MatchedLine, ScannedLog, WrittenStamp
from pveforensics.timebase import FOREVER_US, SECOND

BOOTS = frozenset({"boot_started", "boot_separator"})

ABOUT = frozenset({"lock.guest_locked", "guest.cleanup"})
"""Events whose analysis needs every action on their guest, on any node and at any time."""

_MOST_RESTORED = 100_000
_LAST_TIME_SOURCES = 20
_LAST_DELETIONS = 20
_LAST_UNFINISHED_BACKUPS = 100
_LOGIN_KINDS = frozenset({"session.opened", "ssh_password_login"})
_INFREQUENT_KINDS = frozenset(
    {"service.starting", "service.started", "service.stopped", "storage.zed_event", "timer.run"}
)
_UNIT = re.compile(rb"(?:: (?:Starting|Started|Finished|Stopping|Stopped) | class=)([^@.]+)")
"""The unit or its description without an instance name, or the class of a ZFS event with its pool."""

_BULK_START = re.compile(rb":startall::")
_DELETION = re.compile(rb"destroy:(?P<vmid>[1-9]\d{2,8}):")
_GUEST_PATTERNS = (
    re.compile(rb"Backup of VM (?P<vmid>[1-9]\d{2,8}) \("),
    re.compile(UPID + rb"(?:[^: ]*:(?P<vmid>[1-9]\d{2,8}):|vzdump::)"),
)
"""The VMID of a line. A backup job for several guests has no VMID and may concern any guest."""


class KnownFacts(NamedTuple):
    """What the options and the other files of a bundle add to the selection."""

    locked: Collection[str] = ()
    """The VMIDs of the guests whose configuration has a lock."""
    reported: Sequence[TimeSpan] = ()
    """The periods of a ticket."""
    peers: NodeAddresses = NodeAddresses()
    listed_tasks: Iterable[Mapping[str, str]] = ()
    """The fields of the tasks in task lists and task logs."""
    until_us: int = FOREVER_US


class _SelectedLines(NamedTuple):
    texts: list[bytes]
    columns: RoutineColumns


def select_routine_lines(
    scans: Sequence[ScannedLog],
    index: SignatureIndex,
    clocks: Mapping[str, StampReader],
    node_of_path: Mapping[str, str],
    known: KnownFacts = KnownFacts(),
) -> tuple[ScannedLog, ...]:
    """Return the scans with records added for the routine lines that matter. `clocks` date the lines of each file.

    A line matters if it is close to an event, concerns an affected or locked guest, changes the state or the node
    of a guest, or belongs to a storm. So do those of a ticket's periods, and the activity that a report
    can list. A file with few routine lines keeps them all.
    """
    guests = {*_guests_named_by(ABOUT, scans), *map(str.encode, known.locked)}
    moments = {scan.path: FileTimes(scan, clocks[scan.path]) for scan in scans}
    boots = list(_downtimes_before_boots(scans, moments))
    ends = list(_ends_of_logs(scans, moments, node_of_path))
    logs = {
        number: RoutineLog(scan.routine, moments[scan.path])
        for number, scan in enumerate(scans)
        if scan.routine is not None
    }
    nodes = {number: node_of_path.get(scans[number].path, scans[number].path) for number in logs}
    events = [(find_news(scan.records, index), moments[scan.path]) for scan in scans]
    news = [NewsOfLog(records, times, boots, known.reported) for records, times in events]
    errors = [*boots, *(span for records, times in events for span in find_errors(records, times, index))]
    periods = ActivityPeriods(ends, errors, known.until_us)
    activity = ActivityLines(periods, _known_tasks(scans, known.listed_tasks), guests)
    return_free_memory()  # Receiving the results of the workers has left large gaps.
    across = _LinesAcrossLogs(index, activity, _pids_of_logins(scans), known.peers)
    for number, log in logs.items():
        across.add(number, log, nodes[number])
        log.unload()
    across.tasks.apply_limit(guests.union(_guests_named_by({"service.oom_killed"}, scans)))
    places = across.select((*boots, *ends), news)
    by_node = group_by_key((node_of_path.get(scan.path), scan) for scan in scans)
    disk_errors = {node: find_error_times(own, moments) for node, own in by_node.items()}
    return_free_memory()
    selected, omissions = {}, Omissions(index)
    for number, log in logs.items():
        chosen = _select_within_log(log, index, news[number], guests)
        # With a gap between the updates of a guest, an outdated value would pass for the previous one.
        chosen.difference_update(find_updates(log, index).tolist())
        chosen |= places.pop(number)
        chosen.update(select_ports(scans[number], log, index))
        chosen.update(_pages_around_errors(scans[number], log, index))
        chosen.update(_bulk_starts(scans[number], log))
        chosen |= select_mounts(log, index, disk_errors[node_of_path.get(scans[number].path)])
        across.tasks.complete(number, chosen)
        positions = np.array(sorted(chosen), np.int64)
        omissions.add(number, log, nodes[number], activity.left_out(number, log, index, positions))
        selected[number] = _copy_lines(log, count_by_hour(log, index, positions, news[number].are_near(log)))
        log.unload()
    # Records are much larger than their lines, so they are made only once no log is unpacked any more.
    completed = list(scans)
    for number, omitted in omissions.by_log():
        restored = _records(selected.pop(number), index)
        records = sorted((*scans[number].records, *restored), key=lambda record: record.line)
        completed[number] = replace(
            scans[number],
            records=tuple(records),
            routine=None,
            has_thinned_backups=number in across.backups.thinned_logs,
            has_thinned_tasks=bool(across.tasks.omitted_guests),
            omitted=omitted,
        )
    return tuple(completed)


def restore_lines(
    scan: ScannedLog, index: SignatureIndex, clock: StampReader, kinds: Collection[str]
) -> list[MatchedLine]:
    """Return a record for each routine line of these kinds, whether or not an event is near."""
    if scan.routine is None:
        return []
    log = RoutineLog(scan.routine, FileTimes(scan, clock))
    places = log.places_of(index, lambda signature: signature.kind in kinds)
    return list(_records(_copy_lines(log, places[-_MOST_RESTORED:]), index))


def _downtimes_before_boots(scans: Sequence[ScannedLog], moments: Mapping[str, FileTimes]) -> Iterator[TimeSpan]:
    """Yield, for each boot in the logs, the period in which the node went down before it."""
    for scan in scans:
        for record in scan.records:
            if record.kind in BOOTS and record.stamp:
                yield moments[scan.path].cut(record.line, record.stamp)


class _LinesAcrossLogs:
    """Selects the routine lines whose relevance depends on the events of all logs together."""

    def __init__(
        self, index: SignatureIndex, activity: ActivityLines, logins: Collection[bytes], peers: NodeAddresses
    ) -> None:
        self.backups = GoodBackups()
        self.tasks = GuestTaskLines()
        self._index = index
        self._activity = activity
        self._logins = logins
        self._peers = peers
        self._updates = GuestUpdates()
        self._places: dict[int, set[int]] = {}
        self._storm_times: set[int] = set()

    def add(self, number: int, log: RoutineLog, node: str) -> None:
        """Note what the log with this number offers. Its storms and the sessions of people are kept in any case."""
        self.tasks.add(number, log)
        self.backups.add(number, log, self._index)
        self._updates.add(number, log, self._index)
        self._places[number] = places = set(find_storms(log, self._index))
        self._storm_times.update(log.at[[*places]].tolist())
        if len(log) <= FEW:
            return
        session_lines = find_session_lines(log, self._index)
        sessions = sort_session_lines(log, session_lines, self._logins, self._peers)
        places.update(sessions.personal)
        self._activity.add_sessions(number, log, node, sessions)
        if len(log) - len(session_lines) > FEW:
            self._activity.add_tasks(number, log, node, self._index)

    def select(self, ends: Sequence[TimeSpan], news: Sequence[NewsOfLog]) -> dict[int, set[int]]:
        """Return the selected positions by log number. A node may have gone down at each of the `ends`.

        They are the activity, the latest updates, and each guest's last good backup before an end, a storm or an event
        in `news`.
        """
        event_times = self._storm_times.union(*ends, *(each.moments for each in news))
        newest = set(self._updates.newest())
        self._activity.add_updates(self._updates, newest)
        for number, position in (*self._activity.select(), *self.backups.last_before(event_times), *newest):
            self._places[number].add(position)
        self._updates = GuestUpdates()  # It is large.
        return self._places


def _select_within_log(log: RoutineLog, index: SignatureIndex, news: NewsOfLog, guests: set[bytes]) -> set[int]:
    """Return the positions of the routine lines of one log that are worth keeping. A short log keeps them all.

    Otherwise, a line is kept if it is close to an event in `news`, concerns one of the `guests`, or is a rare service
    or ZFS event. Lines that are not routine, and were stored here only because they repeat so often, are always kept.
    """
    if len(log) <= FEW:
        return set(range(len(log)))
    sessions = find_session_lines(log, index)
    has_few_others = len(log) - len(sessions) <= FEW
    chosen = set(range(len(log))) if has_few_others else news.near_lines(log, index)
    # A login that was kept without its logout would seem to stay open.
    chosen.difference_update(sessions.tolist())
    guests = guests | _deleted_guests(log)
    chosen.update(_lines_about_guests(log, guests), _rare_lines(log, index), _unfinished_backups(log, index))
    time_sources = log.places_of(index, lambda signature: signature.kind == "time.source")
    chosen.update(time_sources[-_LAST_TIME_SOURCES:].tolist())
    # Storms and recurring messages that are not routine were set aside only because they have so many lines.
    chosen.update(log.places_of(index, lambda signature: signature.everyday is None).tolist())
    return chosen


def _known_tasks(scans: Sequence[ScannedLog], listed: Iterable[Mapping[str, str]]) -> set[bytes]:
    """Return the identities of the listed tasks, and of those that failed, whose end is no routine line."""
    failed = (record.fields for scan in scans for record in scan.records if record.kind == "task.end")
    return {*map(identify_task, listed), *map(identify_task, failed)}


def _pids_of_logins(scans: Sequence[ScannedLog]) -> set[bytes]:
    return {record.pid.encode() for scan in scans for record in scan.records if record.kind in _LOGIN_KINDS}


def _guests_named_by(kinds: Collection[str], scans: Sequence[ScannedLog]) -> Iterator[bytes]:
    """Yield the VMIDs in the events of these kinds."""
    for scan in scans:
        for record in (record for record in scan.records if record.kind in kinds):
            number = record.fields.get("vmid") or record.fields.get("unit", "").removesuffix(".scope")
            if number.isdigit():
                yield number.encode()


def _ends_of_logs(
    scans: Sequence[ScannedLog], moments: Mapping[str, FileTimes], node_of_path: Mapping[str, str]
) -> Iterator[TimeSpan]:
    """Yield the time at which the logs of each node end, because the node may have gone down then."""
    ends: dict[str, int] = {}
    for scan in scans:
        if (end := moments[scan.path].end) is not None:
            node = node_of_path.get(scan.path, scan.path)
            ends[node] = max(end, ends.get(node, end))
    return (TimeSpan(end, end) for end in ends.values())


def _deleted_guests(log: RoutineLog) -> set[bytes]:
    """Return the VMIDs of the guests that were deleted last. Only their other tasks show whether that was a mistake."""
    vmids = [found["vmid"] for _, found in log.find_all(_DELETION)]
    return set(vmids[-_LAST_DELETIONS:])


def _lines_about_guests(log: RoutineLog, guests: set[bytes]) -> Iterator[int]:
    """Yield the positions of the tasks and backups of these guests, and of backup jobs that may include them."""
    if not guests:
        return
    for pattern in _GUEST_PATTERNS:
        for position, found in log.find_all(pattern):
            if found["vmid"] is None or found["vmid"] in guests:
                yield position


def _bulk_starts(scan: ScannedLog, log: RoutineLog) -> Iterator[int]:
    """Yield the lines of the tasks that start all guests. Without a task list, only their end shows each result."""
    if any(record.kind == "pve_guests_stop" for record in scan.records):
        yield from (position for position, _ in log.find_all(_BULK_START))


def _pages_around_errors(scan: ScannedLog, log: RoutineLog, index: SignatureIndex) -> list[int]:
    """Return the start pages that pveproxy served last before and first after each of its errors."""
    served = log.places_of(index, lambda signature: signature.kind == "web.page_served")
    if not len(served):
        return []
    repeated = log.places_of(index, lambda signature: signature.kind == "web.page_failed")
    errors = [record.line for record in scan.records if record.kind == "web.page_failed"]
    following = np.searchsorted(log.columns.line[served], [*errors, *log.columns.line[repeated]])
    neighbors = np.concatenate((following - 1, following)).clip(0, len(served) - 1)
    return list(served[neighbors].tolist())


def _unfinished_backups(log: RoutineLog, index: SignatureIndex) -> list[int]:
    """Return the latest starts of guest backups that no success follows before the next start."""
    starts = log.places_of(index, lambda signature: signature.kind == "backup.guest_start")
    ends = log.places_of(index, lambda signature: signature.kind == "backup.guest_end")
    starts = starts[np.argsort(log.columns.line[starts])]
    earlier_ends = np.searchsorted(np.sort(log.columns.line[ends]), log.columns.line[starts])
    is_unfinished = np.diff(earlier_ends, append=len(ends)) == 0
    return list(starts[is_unfinished][-_LAST_UNFINISHED_BACKUPS:].tolist())


def _rare_lines(log: RoutineLog, index: SignatureIndex) -> Iterator[int]:
    """Yield the positions of infrequent service starts and stops, and of ZFS events such as scrubs.

    They may show that a failed service recovered or that a node was shut down.
    """
    # Agent queries, sessions and health checks recur under changing IDs, so the IDs are removed before counting.
    places = log.places_of(index, lambda signature: signature.kind in _INFREQUENT_KINDS)
    found = [(position, unit[1].translate(None, b"0123456789abcdef")) for position, unit in log.search(_UNIT, places)]
    often = Counter(unit for _, unit in found)
    return (position for position, unit in found if often[unit] <= HABIT)


def _copy_lines(log: RoutineLog, places: Numbers) -> _SelectedLines:
    return _SelectedLines([*log.lines(places)], RoutineColumns(*(column[places] for column in log.columns)))


def _records(lines: _SelectedLines, index: SignatureIndex) -> Iterator[MatchedLine]:
    """Yield a record for each of these lines that its signature matches, parsed like any other line."""
    reader, stored = LineReader(), lines.columns
    columns = (stored.line, stored.last - stored.moment, stored.signature, stored.boot, stored.times)
    rows = zip(lines.texts, *(column.tolist() for column in columns), strict=True)
    known_fields = SharedRows()
    for written, number, duration_us, signature_number, boot, count in rows:
        text = written.decode("utf-8", "replace")
        signature = index.signatures[signature_number]
        read = reader.read(text)
        if read is None:
            continue
        _, line = read
        match = signature.search(line.message)
        if match is None or not signature.may_be_tried(line.program, line.pid):
            continue
        more = {"count": count, "last": _stamp_of_last_line(line.stamp, duration_us), "boot": boot}
        record = record_of_match(signature, match, line, number, text, line.message_offset, **more)
        # Routine lines repeat their users and guests, and the fields are the largest part of a record.
        yield replace(record, fields=known_fields.share(record.fields))


def _stamp_of_last_line(stamp: WrittenStamp | None, delta_us: int) -> WrittenStamp | None:
    """Return the timestamp of the last line of a folded row, which is within the same hour as the first.

    The result is None for a single line or without a timestamp. Its text is empty, because the original was not stored
    and that of the first line would be wrong.
    """
    if stamp is None or delta_us <= 0:
        return None
    if stamp.epoch_us is not None:
        return replace(stamp, text="", epoch_us=stamp.epoch_us + delta_us)
    if stamp.uptime_us is not None:
        return replace(stamp, text="", uptime_us=stamp.uptime_us + delta_us)
    seconds, micro = divmod(stamp.micro + delta_us, SECOND)
    return replace(stamp, text="", second_of_day=stamp.second_of_day + seconds, micro=micro)
