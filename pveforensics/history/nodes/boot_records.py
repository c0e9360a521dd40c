"""Reads the boots that wtmp (`last -x`), `journalctl --list-boots` and the task lists record."""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.sources.documents.dumps.boot_list import start_of_journal
from pveforensics.sources.documents.dumps.last import date_in_year
from pveforensics.timebase import (
    DAY,
    MINUTE,
    Instant,
    parse_local,
)

_LENGTH = LazyPattern(r"\((?:(\d{1,5})\+)?(\d{1,2}):(\d\d)(?::\d\d)?\)", re.ASCII)
_RECORD_DELAY_US = 5 * MINUTE
"""The login record of a boot and its first journal entry are at most this far apart."""

_TICKS_PER_SECOND = 100
_LONGEST_BOOT_S = 30 * 60


class BootStart(Struct, frozen=True):
    """The start of one boot. `at` is None if a boot is known to have followed but has no log lines.

    `last` is the time of the latest boot marker, and `after` that of the last line before the first marker in the same
    file.

    `by` names the source: `marks`, `daemons` (cluster daemons started without having been stopped), `ha_daemons` (both
    HA daemons did), `uptime` (the kernel's uptime timestamps restarted from zero) or `watchdog` (the log continues after
    an expiry and a gap).
    """

    at: Instant | None
    last: Instant | None
    boot_id: str = ""
    by: str = "marks"
    after: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    is_only_separator: bool = False
    """Whether only a separator shows the boot. In a filtered journal, it may then lie anywhere after `after`."""


class BootRecord(Struct, frozen=True):
    """A recorded boot or end of a boot. `what` is `reboot`, `shutdown`, `crash`, `unknown` or `journal_start`.

    A `journal_start` is the oldest entry that the journal still has, which may be from any time during a boot.
    For a crash, `at` is the start of the session or boot that the crash ended. Only the boot list provides `last`, the
    time of the boot's last journal entry.
    """

    at: Instant
    what: str
    evidence: tuple[Evidence, ...] = ()
    last: Instant | None = None
    boot_id: str = ""
    source: str = "wtmp"
    """The list that has the record: `wtmp`, `tasks` or `journal`."""


@remembered
def recorded_boots(view: TimelineIndex, node: str) -> list[BootRecord]:
    """Return the records that date a boot of a node, from its boot list and its login records, oldest first."""
    logins = [record for record in wtmp_records(view, node) if record.what == "reboot"]
    rows = listed_boots(view, node)
    listed = [
        row
        for previous, row in zip((None, *rows), rows, strict=False)
        if row.what == "reboot" and not _has_lost_first_entries(row, previous, logins)
    ]
    # Without -F, `last` truncates its times to minutes. A first journal entry within that minute is the better time.
    if all(login.at.us % MINUTE == 0 for login in logins):
        first_entries = SortedTimes.build(row.at for row in listed)
        logins = [each for each in logins if not first_entries.any_between(each.at.us + 1, each.at.us + MINUTE - 1)]
    return sorted([*listed, *logins], key=lambda record: record.at.us)


@remembered
def listed_boots(view: TimelineIndex, node: str) -> list[BootRecord]:
    """Return the rows of a node's boot lists, oldest first. The oldest row of each list is a `journal_start`."""
    found = []
    for dump in view.snapshots_of(node, "boot_list"):
        journal_start = start_of_journal(dump.rows)
        for row in dump.rows:
            at = row_time(view, node, row.get("first", ""), row.get("boot_id", ""))
            if at is None:
                continue
            what = "journal_start" if row["first"] == journal_start else "reboot"
            last = row_time(view, node, row.get("last", ""))
            found.append(BootRecord(at, what, lines_of_rows(dump, row), last, row["boot_id"], source="journal"))
    return sorted(found, key=lambda record: record.at.us)


def find_journal_starts(view: TimelineIndex) -> dict[str, Instant]:
    """Return the time of the oldest entry that the journal of each node still had when `collect` ran.

    A boot list from any other source may have been shortened, as with `tail`.
    """
    collected = (node for node in view.nodes if view.snapshots_of(node, "collect_manifest"))
    return {node: rows[0].at for node in collected if (rows := listed_boots(view, node))}


def start_of_first_boot(view: TimelineIndex, node: str) -> Instant | None:
    """Return when a node booted, if nothing is known of it before that boot, as in the output of `journalctl -b`."""
    boots = view.boots_of(node)
    return boots[0].start if boots else None


def _has_lost_first_entries(row: BootRecord, previous: BootRecord | None, logins: list[BootRecord]) -> bool:
    """Return whether the login records date the boot of a row long before its first entry.

    A user's journal file can outlive newer files of the system journal, so even a later row may begin in mid-boot.
    """
    if previous is None or previous.last is None:
        return False
    reboots_us = [login.at.us for login in logins if previous.last.us < login.at.us <= row.at.us + _RECORD_DELAY_US]
    return bool(reboots_us) and max(reboots_us) < row.at.us - _RECORD_DELAY_US


@remembered
def wtmp_records(view: TimelineIndex, node: str) -> tuple[BootRecord, ...]:
    """Return the boots and their ends from wtmp and the output of `last`, oldest first and without duplicates.

    For a node that has neither these nor a log or a boot list, the task lists are used.
    """
    if not view.coverage_of(node) and not view.snapshots_of(node, "last", "wtmp", "boot_list"):
        return tuple(_records_of_tasks(view, node))
    found: list[BootRecord] = []
    known: set[tuple[int, str]] = set()
    for dump in view.snapshots_of(node, "last", "wtmp"):
        # `last` truncates to minutes the times that wtmp records in seconds.
        near = {(minute + step, what) for minute, what in known for step in (-1, 0, 1)}
        fresh = [
            record for record in _records_of_dump(view, node, dump) if (record.at.us // MINUTE, record.what) not in near
        ]
        known.update((record.at.us // MINUTE, record.what) for record in fresh)
        found += fresh
    return tuple(sorted(found, key=lambda record: record.at.us))


def _records_of_tasks(view: TimelineIndex, node: str) -> Iterator[BootRecord]:
    """Yield the end of a boot and the start of the next for each reboot in the task lists."""
    for reboot in find_listed_reboots(view, node):
        last_task = reboot.stopall or reboot.last_task
        ended = row_time(view, node, str(reboot.last_task.start_s))
        booted = row_time(view, node, str(reboot.startall.boot_s))
        if ended is not None and booted is not None:
            yield BootRecord(ended, "shutdown" if reboot.stopall else "crash", last_task.evidence, source="tasks")
            yield BootRecord(booted, "reboot", reboot.startall.evidence, source="tasks")


def _records_of_dump(view: TimelineIndex, node: str, dump: Snapshot) -> Iterator[BootRecord]:
    """Yield the boots, shutdowns and crashes in one wtmp file or output of `last`.

    Binary wtmp and `last -x` have a row for each shutdown. For output without such rows, the end of each boot is
    derived from the row of that boot.
    """
    rows = _rows_by_time(view, node, dump)
    is_binary_wtmp = dump.kind == "wtmp" and not any("end_word" in row for _, row in rows)
    lists_shutdowns = is_binary_wtmp or any(row["user"] in ("shutdown", "runlevel") for _, row in rows)
    if not lists_shutdowns:
        boots = [(at, row) for at, row in rows if row["user"] in ("reboot", "soft-reboot")]
        yield from _ends_by_boot_rows(view, dump, boots)
        return
    for at, row in rows:
        if row["user"] in ("reboot", "shutdown"):
            yield BootRecord(at, row["user"], lines_of_rows(dump, row))
        if row.get("end_word") == "crash" and row["user"] not in ("runlevel", "shutdown"):
            # The crash of a boot must sort after that boot.
            yield BootRecord(at.plus(0.001) if row["user"] == "reboot" else at, "crash", lines_of_rows(dump, row))


def _rows_by_time(view: TimelineIndex, node: str, dump: Snapshot) -> list[tuple[Instant, Mapping[str, str]]]:
    """Return the login records that have a start time, oldest first."""
    newest = view.last_sign(node) or dump.at or dump.saved
    rows = [(at, row) for row in dump.rows if (at := _row_start(view, node, row, newest)) is not None]
    if dump.kind == "last":
        rows.reverse()  # `last` prints the newest first, which decides the order of rows with equal times.
    return sorted(rows, key=lambda item: item[0].us)


def _ends_by_boot_rows(
    view: TimelineIndex, dump: Snapshot, boots: list[tuple[Instant, Mapping[str, str]]]
) -> Iterator[BootRecord]:
    """Yield the boots and their ends from output that has no shutdown rows (`last` without `-x`, and wtmpdb).

    A boot that ended before the next began was shut down. For a boot that crashed, `last` prints the end of a later
    boot or `still running` (util-linux:login-utils/last.c). A crash or an unknown end has no time, so it is dated a
    millisecond after its boot, which keeps the records in order.
    """
    for index, (at, row) in enumerate(boots):
        following = boots[index + 1][0] if index + 1 < len(boots) else None
        end = _row_end(view, dump.node, at, row)
        lines = lines_of_rows(dump, row)
        has_borrowed_end = following is not None and (
            row.get("end_word") == "still" or (end is not None and end.us > following.us + MINUTE)
        )
        yield BootRecord(at, "reboot", lines)
        if row.get("end_word") == "crash" or has_borrowed_end:
            yield BootRecord(at.plus(0.001), "crash", lines)
        elif end is not None:
            if following is not None and end.us >= following.us:
                end = following.plus(-0.001)  # The shutdown must sort before the next boot.
            yield BootRecord(end, "shutdown", lines)
        elif following is not None:
            yield BootRecord(at.plus(0.001), "unknown", lines)


def _row_end(view: TimelineIndex, node: str, start: Instant, row: Mapping[str, str]) -> Instant | None:
    """Return when a login record ended. If it gives only the time of day, the date follows from its duration."""
    written = row.get("end", "")
    if not re.fullmatch(r"\d\d:\d\d", written, re.ASCII):
        return row_time(view, node, written)
    length = _LENGTH.search(row.get("text", ""))
    local = parse_local(row["start"][:19])
    if length is None or local is None:
        return None
    days, hours, minutes = (int(part or 0) for part in length.group(1, 2, 3))
    duration_minutes = (days * 24 + hours) * 60 + minutes
    # The duration is truncated to minutes, so the time of day decides the exact minute.
    end_minute = int(written.partition(":")[2])
    correction = (end_minute - (local // MINUTE + duration_minutes)) % 60
    # The minutes wrap around, so 59 minutes ahead means one minute behind.
    if correction >= 30:
        correction -= 60
    return start.plus((duration_minutes + correction) * 60)


def _row_start(view: TimelineIndex, node: str, row: Mapping[str, str], newest: Instant | None) -> Instant | None:
    """Return when a login record began.

    A record without a year gets the latest year that matches its weekday and does not put it more than eight days after
    `newest`, the node's last sign of life.
    """
    if row["start"] or newest is None:
        return row_time(view, node, row["start"])
    this_year = newest.as_datetime().year
    days = filter(
        None, (date_in_year(row.get("written", ""), year) for year in range(this_year + 1, this_year - 7, -1))
    )
    moments = (row_time(view, node, day.local) for day in days)
    return next((at for at in moments if at is not None and at.us <= newest.us + 8 * DAY), None)


_UNITS = {"uptime": 1, "days": 86_400, "hours": 3600, "minutes": 60}


@remembered
def runs_by_uptime(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` up_since, from a boot to the last command output that shows the uptime since that boot.

    The field `logged` states whether a log contains that boot.
    """
    found: dict[str, list[Interval]] = {}
    dated_dumps = [(dump.at, dump) for dump in view.dumps("node_list", "uptime") if dump.at]
    for at, dump in sorted(dated_dumps, key=lambda dated: -dated[0].us):
        for row in dump.rows:
            node = view.resolve(row.get("name") or dump.node)
            start = at.plus(-_uptime_seconds(row))
            known = found.setdefault(node, [])
            # Starts within ten minutes of each other count as one boot. The newest output comes first and is kept.
            earliest_us = start.us - 10 * MINUTE
            latest_us = start.us + 10 * MINUTE
            is_known = any(run.start and earliest_us < run.start.us < latest_us for run in known)
            if start.us < at.us and not is_known:
                logged = "yes" if view.starts_of_boots(node).any_between(earliest_us, latest_us) else "no"
                known.append(
                    Interval(f"node:{node}", "up_since", start, at, {"logged": logged}, lines_of_rows(dump, row))
                )
    return tuple(run for runs in found.values() for run in runs)


def _uptime_seconds(row: Mapping[str, str]) -> int:
    """Return the uptime in a row of command output, which states it in several units."""
    return sum(whole_number(row.get(unit)) * seconds for unit, seconds in _UNITS.items())


def end_in_wtmp(view: TimelineIndex, node: str, following: Instant | None) -> BootRecord | None:
    """Return the login record that shows how a boot ended. `following` is the start of the next boot.

    The function finds the `reboot` record of that next boot and examines the records since the previous reboot. It
    returns the `shutdown` record if there is one, and otherwise the `crash` record. If there is neither, the node went
    down without a shutdown, so a `crash` record is made up. The result is None if the next boot has no record, nothing
    precedes that record, or the end is recorded as `unknown`.
    """
    if following is None:
        return None
    records, from_us = wtmp_records(view, node), following.us
    # The record of a boot may be written minutes after its first log line.
    near = [record for record in records if record.what == "reboot" and abs(record.at.us - from_us) <= 10 * MINUTE]
    reboot = min(near, key=lambda record: abs(record.at.us - from_us), default=None)
    if reboot is None:
        return None
    earlier = [record for record in records if record.at.us < reboot.at.us]
    previous_boot_index = max((index for index, record in enumerate(earlier) if record.what == "reboot"), default=0)
    between = {record.what: record for record in earlier[previous_boot_index:]}
    if not between or "unknown" in between:
        return None
    return between.get("shutdown") or between.get("crash") or replace(reboot, what="crash")


class ListedTask(NamedTuple):
    """A row of a task list. `start_s` and `boot_s` are seconds since the epoch on the node's clock."""

    type: str
    start_s: int
    boot_s: int
    evidence: tuple[Evidence, ...]


class ListedReboot(NamedTuple):
    """The last task before a reboot, the `stopall` of that boot if it has one, and the `startall` of the next boot."""

    last_task: ListedTask
    stopall: ListedTask | None
    startall: ListedTask


def find_listed_reboots(view: TimelineIndex, node: str) -> Iterator[ListedReboot]:
    """Yield the reboots that have tasks on both sides, oldest first.

    Each task ID holds the uptime at which its task started. The unit pve-guests runs the task `startall` at every boot
    and `stopall` at every shutdown.
    """
    tasks = sorted(_listed_tasks(view, node), key=lambda task: task.start_s)
    if all(task.type == "startall" for task in tasks):
        return  # A list that was filtered by type would not show a shutdown.
    earlier: list[ListedTask] = []
    for task in tasks:
        if task.type == "startall" and task.start_s - task.boot_s <= _LONGEST_BOOT_S:
            # After a clock step, the tasks of the same boot also seem to precede it, but they have less uptime.
            before = [other for other in earlier if other.start_s < task.boot_s]
            if before and before[-1].start_s - before[-1].boot_s > task.start_s - task.boot_s:
                stopall = next((other for other in reversed(before) if other.type == "stopall"), None)
                yield ListedReboot(before[-1], stopall, task)
            earlier = []
        earlier.append(task)


def _listed_tasks(view: TimelineIndex, node: str) -> Iterator[ListedTask]:
    for dump in view.snapshots_of(node, "task_list"):
        for row in dump.rows:
            if row.get("node") in ("", node) and row.get("starttime") and row.get("pstart"):
                start_s = int(row["starttime"], 16)
                uptime_s = int(row["pstart"], 16) // _TICKS_PER_SECOND
                yield ListedTask(row.get("type", ""), start_s, start_s - uptime_s, lines_of_rows(dump, row))
