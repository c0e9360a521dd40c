"""Finds the starts of a node's boots.

Boot markers in all files, and daemons that started without having been stopped, are grouped into one start per boot.
"""

from bisect import bisect_left, bisect_right, insort
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain, pairwise, zip_longest
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.nodes.boot_records import BootRecord, BootStart, listed_boots, recorded_boots
from pveforensics.history.undated_lines import (
    dated_lines,
    time_by_neighbour,
    time_of_separator,
    times_around_separator,
    uptime_us,
)
from pveforensics.index.by_node import first_lines, group_neighbours
from pveforensics.index.evidence import pid_of_line
from pveforensics.index.sorted_times import TimeSequence, line_time_on_common_clock
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant, Meaning

_MOST_LISTED_BOOTS = 100
"""Without a log, this many of the newest recorded boots count."""

STRONG = frozenset({"boot_started", "boot_cmdline", "boot_separator", "boot_record"})
"""Markers that only a boot leaves: the kernel's first lines, journal separators, and rows of wtmp or the boot list."""

WEAK = frozenset({"boot_systemd_started", "journal_started"})
"""Markers that a re-executed systemd or a restarted journald also leaves (systemd:src/core/main.c, src/journal)."""

FINISHING = frozenset({"boot_finished", "boot_target_multiuser"})
"""Markers of a completed boot. They are added to a known start but never establish one."""

_LAST_MESSAGES = (
    "clean_reboot_requested",
    "clean_poweroff_requested",
    "clean_kexec_requested",
    "watchdog_expired",
    "softdog_reboot",
    "kernel_panic",
)
"""A log that ends with one of these messages ends because the node went down."""

_BOOT_SPAN_US = 5 * MINUTE
_MATCH_US = 5 * MINUTE
_REPEAT_US = {"boot_started": 5 * SECOND, "boot_cmdline": 5 * SECOND, "boot_separator": 5 * SECOND}
_EDGE_US = 2 * SECOND
_SAME_ID = 10 * _MATCH_US

_RESET_FOLLOWS_US = 20 * SECOND
_SHORTEST_REBOOT_US = MINUTE
_FEW_LINES = 3

_UPTIME_DRIFT_US = 5 * SECOND
_UPTIME_PROOF_US = 30 * SECOND


class _BootMark(Struct, frozen=True):
    """One marker of a boot in a file.

    `source` is the path of the file. For a list of boots, such as wtmp, it begins with `_ROW_PREFIX` and also names the
    list, because one pasted file can have several lists of the same boots.
    """

    source: str
    at: Instant
    kind: str
    boot_id: str
    evidence: Evidence


_FileMarks = list[_BootMark]
"""The markers of one boot in one file, in order."""
_ROW_PREFIX = "row:"


def _boot_id(marks: Iterable[_BootMark]) -> str:
    """Return the first boot ID that the markers state, or an empty string."""
    return next((mark.boot_id for mark in marks if mark.boot_id), "")


def _is_same_boot(marks: _FileMarks, mark: _BootMark) -> bool:
    """Return whether the next marker of a file belongs to the same boot as the previous ones.

    It must follow the first marker closely, have no different boot ID, and not repeat an earlier kind after a delay.
    """
    first = marks[0]
    same_kind_us = [known.at.us for known in marks if known.kind == mark.kind]
    if first.kind in FINISHING:
        return False
    # A separator precedes all lines of its boot, so a second or later one begins the next boot.
    # In a binary journal, it can be dated just after the first entry, but both then have the same boot ID.
    is_later = mark.at.us > first.at.us and not (mark.boot_id and mark.boot_id == _boot_id(marks))
    if mark.kind == "boot_separator" and (same_kind_us or is_later):
        return False
    if same_kind_us and mark.at.us - same_kind_us[-1] > _REPEAT_US.get(mark.kind, 30 * SECOND):
        return False
    # A boot can take much longer to complete than to log its first lines.
    reach_us = 15 * MINUTE if mark.kind in FINISHING else _BOOT_SPAN_US
    if mark.at.us - first.at.us > reach_us:
        return False
    return not mark.boot_id or _boot_id(marks) in ("", mark.boot_id)


class _DaemonStart(NamedTuple):
    """The start of a daemon that was not preceded by a stop."""

    at: Instant
    daemon: str
    event: Event


class _MarkedBoots(NamedTuple):
    """The boots that markers show: `logged` in a log, `recorded` only in wtmp or the boot list.

    `matched_rows` are the rows of such records that belong to a logged boot.
    """

    logged: list[BootStart]
    recorded: list[BootStart]
    matched_rows: list[_BootMark]


class _KnownStarts:
    """The dated starts of boots that have been found so far, in order of time."""

    def __init__(self, starts: Iterable[BootStart]) -> None:
        self._starts = sorted((start for start in starts if start.at is not None), key=_start_us)

    def add(self, start: BootStart) -> None:
        """Add a start, if it has a time."""
        if start.at is not None:
            insort(self._starts, start, key=_start_us)

    def between(self, first_us: int, last_us: int) -> list[BootStart]:
        """Return the starts from one time to another, inclusive."""
        first = bisect_left(self._starts, first_us, key=_start_us)
        return self._starts[first : bisect_right(self._starts, last_us, key=_start_us)]


def _start_us(start: BootStart) -> int:
    return start.at.us if start.at else 0


def boot_starts(view: TimelineIndex, node: str, signs: list[Instant]) -> tuple[BootStart, ...]:
    """Return the starts of a node's boots from all files, in order. `signs` are its sorted signs of life.

    Markers in the logs are the best source. Boots that they miss are added from restarted daemons, the kernel's uptime,
    a separator at the end of a file, and finally wtmp and the boot list.
    """
    restarts = restarts_by_boot(view, node, signs)
    marked = _marked_boots(view, node, signs, restarts)
    starts = list(marked.logged)
    known = _KnownStarts(starts)
    for restart in restarts:
        if restart.at is None or not known.between(restart.at.us - _BOOT_SPAN_US, restart.at.us + MINUTE):
            starts.append(restart)
            known.add(restart)
    starts += _unmarked_boots(view, node, _KnownStarts((*starts, *marked.recorded)))
    starts = [_include_early_lines(start, signs) for start in starts]
    starts += _boots_after_last_line(view, node, starts)
    starts += _boots_after_expiry(view, node, signs, [*starts, *marked.recorded])
    known = _KnownStarts(starts)
    matched_rows = SpanIndex(marked.matched_rows, lambda row: span_of_times(row.at))
    unmatched = [record for record in marked.recorded if not _is_of_known_boot(record, known, matched_rows)]
    starts += (
        record for record in unmatched if record.at is not None and _is_boot_outside_logs(view, node, record.at, signs)
    )
    known = _KnownStarts(starts)
    distinct = [start for start in starts if not _is_late_separator(view, node, start, known)]
    return tuple(sorted(distinct, key=lambda start: ((start.at or start.after or Instant(0)).us, start.at is None)))


def _is_late_separator(view: TimelineIndex, node: str, start: BootStart, starts: _KnownStarts) -> bool:
    """Return whether a separator only repeats a boot that another file shows earlier.

    A filtered journal has the separator above its first line of that boot, which may be written days after the boot.
    """
    if not start.is_only_separator or start.at is None:
        return False
    previous_line, _ = times_around_separator(view, node, start.evidence[0])
    if previous_line is None:
        return False
    in_between = starts.between(previous_line.us + 1, start.at.us - 1)
    return any(not start.boot_id or other.boot_id in ("", start.boot_id) for other in in_between)


def _marked_boots(view: TimelineIndex, node: str, signs: list[Instant], restarts: list[BootStart]) -> _MarkedBoots:
    """Return the boots that the markers of all files establish."""
    boots = _MarkedBoots([], [], [])
    for groups in _merge(_marks_by_file(view, node, signs)):
        marks = [mark for group in groups for mark in group]
        start, kinds = _start(view, node, groups), {mark.kind for mark in marks}
        if kinds == {"boot_record"}:
            boots.recorded.append(start)
        elif _is_boot_confirmed(start, kinds, restarts) and not _may_be_upgrade(view, node, start, kinds, signs):
            boots.logged.append(start)
            boots.matched_rows.extend(mark for mark in marks if mark.kind == "boot_record")
    return boots


def _is_boot_confirmed(start: BootStart, kinds: set[str], restarts: list[BootStart]) -> bool:
    """Return whether markers prove a boot. Weak ones need a second kind, or daemons that started without a stop."""
    if kinds & STRONG:
        return True
    if len(kinds) >= 2 and not kinds.isdisjoint({"boot_systemd_started", "boot_finished"}):
        return True
    return any(start.at and restart.at and abs(restart.at.us - start.at.us) <= _BOOT_SPAN_US for restart in restarts)


def _may_be_upgrade(view: TimelineIndex, node: str, start: BootStart, kinds: set[str], signs: list[Instant]) -> bool:
    """Return whether a log begins with markers that a package upgrade also leaves, and nothing else shows a boot.

    An upgrade restarts the loggers and re-executes systemd. The stops that would reveal this precede the log.
    """
    at = start.at
    if at is None or start.after is not None or not kinds.isdisjoint(STRONG | FINISHING):
        return False
    # An upgrade does not restart watchdog-mux.
    has_watchdog_started = view.times_of(node, "watchdog_driver").any_between(at.us, at.us + _BOOT_SPAN_US)
    return not has_watchdog_started and not _has_logged_its_end(view, node, at, signs)


def _include_early_lines(start: BootStart, signs: list[Instant]) -> BootStart:
    """Move the start of a boot back to log lines that were written just before its first boot marker.

    Daemons do not log in strict order, so the marker may not be the first line of its boot. `signs` are the sorted
    times at which the node is known to have been running. The start moves to the earliest of these times in the 10 s
    before it, but only if that time is at most 2 s earlier. Older activity may still belong to the previous boot.
    """
    at = start.at or Instant(0)
    first = bisect_left(signs, at.us - 10 * SECOND, key=lambda sign: sign.us)
    last = bisect_left(signs, at.us, key=lambda sign: sign.us)
    if first < last and at.us - signs[first].us <= _EDGE_US:
        return replace(start, at=signs[first])
    return start


def _boots_after_last_line(view: TimelineIndex, node: str, known: list[BootStart]) -> list[BootStart]:
    """Return a boot without a time for each file that ends with a boot separator, unless a later boot is known."""
    found = []
    for event in view.events_of(node, "boot_separator"):
        if event.at is not None or not event.evidence:
            continue
        previous, following = times_around_separator(view, node, event.evidence[0])
        if previous is None or following is not None:
            continue
        if not any(start.at and start.at.us > previous.us for start in known):
            boot_id = event.fields.get("boot_id", "")
            found.append(BootStart(None, None, boot_id, after=previous, evidence=event.evidence[:1]))
    return found


def _boots_after_expiry(
    view: TimelineIndex, node: str, signs: list[Instant], known: list[BootStart]
) -> Iterator[BootStart]:
    """Yield the boot in each gap that follows an expired watchdog, if an excerpt continues without a boot marker.

    The first line after the gap is only the latest time of that boot.
    """
    starts = _KnownStarts(known)
    for expired, expiry in view.dated_events(node, "watchdog_expired", "softdog_reboot"):
        index = bisect_right(signs, expired.us + _RESET_FOLLOWS_US, key=lambda sign: sign.us)
        if index in (0, len(signs)):
            continue
        last, resumed = signs[index - 1], signs[index]
        has_gap = resumed.us - last.us >= _SHORTEST_REBOOT_US and _is_silent_between(view, node, last, resumed)
        if not has_gap or starts.between(expired.us, resumed.us + _BOOT_SPAN_US):
            continue
        if not _has_surviving_process(view, node, expired, resumed):
            at = resumed.meant_as(Meaning.DETECTED)
            start = BootStart(at, at, by="watchdog", after=last, evidence=expiry.evidence[:1])
            starts.add(start)
            yield start


def _is_silent_between(view: TimelineIndex, node: str, last: Instant, resumed: Instant) -> bool:
    """Return whether next to nothing was logged between two events. Most lines of a complete log are no events."""
    edges = [event.evidence[0] for _, event in view.events_between(node, last.us, resumed.us) if event.evidence]
    distances = (abs(later.line - earlier.line) for earlier, later in pairwise(edges) if later.at != earlier.at)
    return not view.covered(node, last, resumed) or min(distances, default=_FEW_LINES + 1) <= _FEW_LINES


def _has_surviving_process(view: TimelineIndex, node: str, expired: Instant, resumed: Instant) -> bool:
    """Return whether a cluster daemon has the same PID after a gap, as when the watchdog failed to reset the node."""
    for daemon in _DAEMONS:
        dated = [(event.at, event) for event in view.events_of_program(node, daemon) if event.at]
        before = [pid_of_line(event.text) for at, event in dated if at.us <= expired.us]
        after = [pid_of_line(event.text) for at, event in dated if at.us >= resumed.us]
        if before and after and before[-1] and before[-1] == after[0]:
            return True
    return False


def _unmarked_boots(view: TimelineIndex, node: str, known: _KnownStarts) -> list[BootStart]:
    """Return the boots that left no boot marker and show only as a kernel uptime that restarted from zero.

    Such a boot lies between the last line with the old uptime and the lines with the new one. It is skipped if a boot
    in `known`, or one already found in another file, starts in that range or up to five minutes later.
    """
    found: list[BootStart] = []
    for boot in restarts_by_uptime(view, node):
        first_us = (boot.after or Instant(0)).us
        last_us = (boot.last or Instant(0)).us + _MATCH_US
        if not known.between(first_us, last_us):
            found.append(boot)
            known.add(boot)
    return found


def _is_of_known_boot(record: BootStart, starts: _KnownStarts, rows: SpanIndex[_BootMark]) -> bool:
    """Return whether a boot from wtmp or the boot list (`record`) is one of the boots in `starts`.

    It is if a start lies within ten minutes of it, which allows for clock errors. There is one exception. `rows` are
    the records that were already matched to a logged boot. If one of them is that close and comes from the same file,
    `record` is a separate boot, because a file lists each boot only once.
    """
    files, reach = {line.path for line in record.evidence}, 2 * _MATCH_US
    if record.at is None or any(row.evidence.path in files for row in rows.around(record.at, reach)):
        return False
    return bool(starts.between(record.at.us - reach, record.at.us + reach))


def _find_marks(view: TimelineIndex, node: str, signs: list[Instant]) -> Iterator[_BootMark]:
    """Yield the boot markers of a node from its logs and its boot records."""
    for event in view.events_of(node, *STRONG, *WEAK, *FINISHING, "rsyslog_started"):
        if _is_restart_of_logger(view, node, event):
            continue
        for evidence in event.evidence or (Evidence("", 0, node, ""),):
            # A separator without a timestamp of its own is dated by the lines around it.
            logged_at = line_time_on_common_clock(event, evidence) or (
                event.at if event.kind != "boot_separator" else None
            )
            at = logged_at or time_of_separator(view, node, evidence, signs)
            if at is not None:
                yield _BootMark(evidence.path, at, event.kind, event.fields.get("boot_id") or event.boot, evidence)
    for row in _records_of_boots(view, node, signs):
        for line in row.evidence:
            yield _BootMark(f"{_ROW_PREFIX}{line.path}:{row.source}", row.at, "boot_record", row.boot_id, line)


def _is_restart_of_logger(view: TimelineIndex, node: str, start: Event) -> bool:
    """Return whether a logger started right after its stop, unless that stop was the end of a shutdown."""
    stop_kind = _STOPPED_BY.get(start.kind)
    if stop_kind is None or start.at is None:
        return False
    just_before = (start.at.us - 10 * SECOND, start.at.us)
    has_shut_down = view.times_of(node, "clean_shutdown_exec").any_between(*just_before)
    return view.times_of(node, stop_kind).any_between(*just_before) and not has_shut_down


def _records_of_boots(view: TimelineIndex, node: str, signs: list[Instant]) -> Iterator[BootRecord]:
    """Yield the records that date a boot. The start of the journal does so only if the node had gone down before it."""
    yield from recorded_boots(view, node)
    for row in listed_boots(view, node):
        if row.what == "journal_start" and _has_logged_its_end(view, node, row.at, signs):
            yield row


def _has_logged_its_end(view: TimelineIndex, node: str, at: Instant, signs: list[Instant]) -> bool:
    """Return whether the last lines of a node before a time show that it was going down."""
    index = bisect_left(signs, at.us - _EDGE_US, key=lambda sign: sign.us)
    if index == 0:
        return False
    last_line_us = signs[index - 1].us
    return view.times_of(node, *_LAST_MESSAGES).any_between(last_line_us - MINUTE, last_line_us)


def _marks_by_file(view: TimelineIndex, node: str, signs: list[Instant]) -> list[_FileMarks]:
    """Return the markers grouped by file and boot. A group cannot begin with the marker of a completed boot."""
    marks = sorted(
        _find_marks(view, node, signs),
        key=lambda one: (one.source, one.at.us, one.kind != "boot_separator", one.evidence.line),
    )
    groups = group_neighbours(marks, lambda group, one: group[0].source == one.source and _is_same_boot(group, one))
    return [group for group in groups if group[0].kind not in FINISHING]


_STOPPED_BY = {"journal_started": "journal_stopped", "rsyslog_started": "rsyslog_stopped"}


def _last_before(view: TimelineIndex, node: str, marks: _FileMarks) -> Instant | None:
    """Return the time of the line that precedes the first marker in its file, and so belongs to the previous boot.

    The lines quoted just above the marker are tried first, and then up to 400 dated lines before it. The result is None
    if none fits, or if the file is a list of boots and not a log.
    """
    first_us = marks[0].at.us
    if marks[0].source.startswith(_ROW_PREFIX):
        return None
    file_lines, direction = dated_lines(view, node).get(marks[0].source, ([], 1))
    mark = min(marks, key=lambda mark: direction * mark.evidence.line)
    index = bisect_left(file_lines, direction * mark.evidence.line, key=lambda line: line[0])
    adjacent_times = (
        time_by_neighbour(text, mark.evidence, mark.at, view.naming.aliases) for text in reversed(mark.evidence.before)
    )
    for moment in chain(adjacent_times, (at for _, at in reversed(file_lines[max(0, index - 400) : index]))):
        if moment is None:
            continue
        # Daemons of the new boot may log just before rsyslogd does, and a file that was pasted newest first jumps by
        # hours. Both kinds of line are skipped.
        is_clearly_earlier = moment.us <= first_us - _EDGE_US
        is_slightly_later = first_us + _EDGE_US < moment.us <= first_us + 2 * _BOOT_SPAN_US
        if is_clearly_earlier or is_slightly_later:
            return moment
    return None


def _merge(groups: list[_FileMarks]) -> list[list[_FileMarks]]:
    """Combine the groups of markers from different files that describe the same boot.

    A file describes each boot once and in order, so each group is paired with the best match after the previous one.
    """
    weight = Counter(marks[0].source for marks in groups if any(mark.kind in STRONG for mark in marks))
    merged: list[list[_FileMarks]] = []
    sources = {marks[0].source for marks in groups}
    # The log that shows the most boots comes first, and lists of boots come last.
    for source in sorted(sources, key=lambda source: (source.startswith(_ROW_PREFIX), -weight[source], source)):
        unpaired = merged
        new_boots = []
        of_source = [marks for marks in groups if marks[0].source == source]
        for marks, following in zip_longest(of_source, of_source[1:]):
            index = _find_match(marks, following, unpaired)
            if index is None:
                new_boots.append([marks])
            else:
                unpaired[index].append(marks)
                unpaired = unpaired[index + 1 :]
        merged = sorted([*merged, *new_boots], key=lambda others: min(other[0].at.us for other in others))
    return merged


def _find_match(marks: _FileMarks, following: _FileMarks | None, boots: list[list[_FileMarks]]) -> int | None:
    """Return the position of the boot that markers describe. `following` are those of the next boot in their file."""
    scores = [_match_score(marks, others) for others in boots]
    best = max(scores, default=0)
    if best <= 0:
        return None
    index = scores.index(best)
    # If the other files show only the second of two boots in quick succession, the first must not take its place.
    if following and _match_score(following, boots[index]) > best:
        has_later_match = any(_match_score(following, others) > 0 for others in boots[index + 1 :])
        return index if has_later_match else None
    return index


def _match_score(marks: _FileMarks, others: list[_FileMarks]) -> int:
    """Return how well markers match a boot, by boot ID or else by time. Zero or less means a different boot."""
    boot_id, ids = _boot_id(marks), {_boot_id(other) for other in others} - {""}
    if boot_id and ids:
        return _SAME_ID if boot_id in ids else -_SAME_ID
    return _MATCH_US - min(abs(mark.at.us - marks[0].at.us) for other in others for mark in other)


def _start(view: TimelineIndex, node: str, groups: list[_FileMarks]) -> BootStart:
    """Return the start of one boot from its markers, which `groups` holds as one list per log file.

    The boot starts at the first marker that is later than the last line of the previous boot (`after`). Earlier markers
    have an unreliable timestamp and are skipped. If no marker is later, the time of that last line is used. The
    evidence prefers the kernel's first line and the journal's boot separator.
    """
    marks = sorted((mark for group in groups for mark in group), key=lambda mark: mark.at.us)
    after = max(filter(None, (_last_before(view, node, group) for group in groups)), default=None)
    at = next((mark.at for mark in marks if after is None or mark.at.us > after.us), after or marks[0].at)
    boot_id = _boot_id(mark for group in groups for mark in group)
    best_first = sorted(marks, key=lambda mark: mark.kind not in ("boot_started", "boot_separator"))
    return BootStart(
        at,
        max(marks[-1].at, at),
        boot_id,
        after=after,
        evidence=tuple(dict.fromkeys(mark.evidence for mark in best_first))[:3],
        is_only_separator=all(mark.kind == "boot_separator" for mark in marks),
    )


def _is_boot_outside_logs(view: TimelineIndex, node: str, at: Instant, signs: list[Instant]) -> bool:
    """Return whether a boot that only wtmp or the boot list shows, at time `at`, should be reported.

    `signs` are the sorted times at which the node is known to have been running. The boot must be within a day of that
    range, at a time that no log covers. If a log covers the time and shows no boot, the clock of the record is wrong.
    For a node without logs, only the latest recorded boots are reported.
    """
    if not signs:
        # Without logs, only the latest boots are reported, because the records may go back for years.
        return at in [row.at for row in recorded_boots(view, node)[-_MOST_LISTED_BOOTS:]]
    is_near = signs[0].us - DAY <= at.us <= signs[-1].us + DAY
    return is_near and not view.covered(node, at.plus(-60), at.plus(60))


_DAEMONS = ("rsyslog", "corosync", "pmxcfs", "watchdog-mux", "pve-ha-lrm", "pve-ha-crm")
_STARTS = frozenset(
    {
        "rsyslog_started",
        "corosync_started",
        "pmxcfs_started",
        "watchdog_driver",
        "lrm_status_changed",
        "crm_status_changed",
        "ha_daemon_started",
    }
)
_STOPS = frozenset(
    {
        "rsyslog_stopped",
        "corosync_stopped",
        "corosync_shutdown",
        "corosync_stopping",
        "corosync_fatal_exit",
        "corosync_killed_by_peer",
        "pmxcfs_stopped",
        "pmxcfs_stopping",
        "watchdog_mux_exit_clean",
        "watchdog_mux_terminating",
        "ha_daemon_stopped",
        "ha_daemon_stopping",
        "ha_daemon_failed",
        "lrm_service_restart",
        "crm_shutdown_requested",
    }
)
NODE_SHUTDOWN = (
    "node_shutdown_requested",
    "node_reboot_requested",
    "node_poweroff_requested",
    "node_maintenance_shutdown",
)
"""The LRM logs these when the whole node shuts down, not just the daemon.

See `shutdown_request` in pve-ha-manager:src/PVE/HA/LRM.pm.
"""

_HA = frozenset({"pve-ha-lrm", "pve-ha-crm"})


def restarts_by_boot(view: TimelineIndex, node: str, signs: list[Instant]) -> list[BootStart]:
    """Return the boots that are inferred from daemons starting, without a previous stop, after a gap in the log."""
    starts = [start for daemon in _DAEMONS for start in _starts_without_stop(view, node, daemon)]
    starts.sort(key=lambda start: start.at.us)
    watchdog_events = TimeSequence(view.events_of(node, "watchdog_expired", "watchdog_driver"), lambda event: event.at)
    found: list[BootStart] = []
    for group in group_neighbours(starts, lambda group, start: start.at.us - group[0].at.us <= 3 * MINUTE):
        at = group[0].at
        daemons = {start.daemon for start in group}
        gap_us = _gap_before_us(signs, at)
        is_whole_node = _is_whole_node(view, node, at, daemons) and gap_us >= 15 * SECOND
        # After the watchdog has expired, watchdog-mux only starts again with the machine.
        previous = watchdog_events.last_until(at.us - 1)
        is_after_reset = "watchdog-mux" in daemons and previous is not None and previous.kind == "watchdog_expired"
        lines = first_lines((start.event for start in group), 4)
        if is_whole_node or is_after_reset:
            found.append(BootStart(at, at, by="daemons", evidence=lines))
        # The two HA daemons alone are weaker evidence, so they need a longer gap in the log.
        elif daemons >= _HA and gap_us >= 50 * SECOND:
            found.append(BootStart(at, at, by="ha_daemons", evidence=lines))
    return found


def _gap_before_us(signs: list[Instant], at: Instant) -> int:
    """Return how long the log was silent before a time, ignoring the last second. It is 0 at the start of the log."""
    index = bisect_left(signs, at.us - SECOND, key=lambda sign: sign.us)
    return at.us - signs[index - 1].us if index > 0 else 0


def _is_whole_node(view: TimelineIndex, node: str, at: Instant, daemons: set[str]) -> bool:
    """Return whether several daemons started without a stop, or rsyslog did and pmxcfs and corosync followed it.

    Either pattern shows that the whole node booted. `daemons` are those that started at about `at` without a logged
    stop. The two HA daemons count as one.
    """
    if len(daemons - _HA) + bool(daemons & _HA) >= 2:
        return True
    starts = (view.times_of(node, kind) for kind in ("pmxcfs_started", "corosync_started"))
    return "rsyslog" in daemons and all(each.any_between(at.us - _EDGE_US, at.us + 60 * SECOND) for each in starts)


def _starts_without_stop(view: TimelineIndex, node: str, daemon: str) -> Iterator[_DaemonStart]:
    """Yield the starts of a daemon that had been running and was not stopped, or only by a shutdown of the node."""
    first_event = next((event for _, event in view.dated_events(node)), None)
    has_logged = False
    stopped: Instant | None = None
    started: Instant | None = None
    for event in _events_of_daemon(view, node, daemon):
        at = event.at
        if at is None:
            continue
        if event.kind in _STARTS and event.fields.get("from", "startup") == "startup":
            # One start logs both `starting server` and `status change startup => ...`.
            is_same_start = started is not None and at.us - started.us <= 10 * SECOND
            # Any earlier line of the node went through rsyslog, which shows that rsyslog was running.
            was_running = has_logged or (daemon == "rsyslog" and event is not first_event)
            if was_running and not is_same_start and (stopped is None or _is_during_shutdown(view, node, stopped)):
                yield _DaemonStart(at, daemon, event)
            started, stopped = at, None
        elif event.kind in _STOPS:
            stopped = at
        has_logged = True


def _events_of_daemon(view: TimelineIndex, node: str, daemon: str) -> Iterable[Event]:
    """Return the events of a daemon. Those of rsyslog are selected by kind, because their program name varies."""
    if daemon == "rsyslog":
        return view.events_of(node, "rsyslog_started", "rsyslog_stopped")
    return view.events_of_program(node, daemon)


def _is_during_shutdown(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the LRM logged a shutdown of the node around that time."""
    return view.times_of(node, *NODE_SHUTDOWN).any_between(at.us - 2 * MINUTE, at.us + 10 * MINUTE)


class _Stamp(NamedTuple):
    at: Instant
    uptime_us: int
    line: Evidence

    @property
    def boot_us(self) -> int:
        """Return when the kernel booted according to this line, which is its time less its uptime."""
        return self.at.us - self.uptime_us


def restarts_by_uptime(view: TimelineIndex, node: str) -> Iterator[BootStart]:
    """Yield the boots that show only in the uptime stamps of kernel lines, such as `[  12.345]`.

    A boot is assumed if the uptime falls from one line of a file to the next, and the boot time that the new uptime
    implies is after the earlier line. A later line must confirm that the new uptime advances with the clock.
    """
    for stamps in group_by_key((each.line.path, each) for each in _stamps(view, node)).values():
        late_positions = [index for index, stamp in enumerate(stamps) if stamp.uptime_us >= _UPTIME_PROOF_US]
        for index in range(1, len(stamps)):
            before, first = stamps[index - 1], stamps[index]
            has_restarted = first.uptime_us < before.uptime_us and first.boot_us > before.at.us
            if not has_restarted:
                continue
            # A line from the first seconds of a boot can only be confirmed by one with a longer uptime.
            positions = late_positions if first.uptime_us < _UPTIME_PROOF_US else range(len(stamps))
            following = (stamps[positions[rank]] for rank in range(bisect_left(positions, index), len(positions)))
            if _keeps_pace(first, following):
                at = first.at.plus(-first.uptime_us / SECOND)
                yield BootStart(at, first.at, by="uptime", after=before.at, evidence=(first.line,))


def _stamps(view: TimelineIndex, node: str) -> Iterator[_Stamp]:
    """Yield the kernel lines that have both a timestamp and an uptime."""
    for event in view.events_of_program(node, "kernel"):
        if event.at is not None and (uptime := uptime_us(event)) is not None:
            yield _Stamp(event.at, uptime, event.evidence[0])


def _keeps_pace(first: _Stamp, following: Iterable[_Stamp]) -> bool:
    """Return whether the uptime runs with the clock. It does not where a restarted logger repeats old messages."""
    later = next((each for each in following if abs(each.uptime_us - first.uptime_us) >= _UPTIME_PROOF_US), None)
    return later is not None and abs(later.boot_us - first.boot_us) <= _UPTIME_DRIFT_US
