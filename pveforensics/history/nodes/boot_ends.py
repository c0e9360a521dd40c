"""Decides from the logs how a boot ended.

Shutdown markers before the end indicate a clean shutdown. Traces such as a file system recovery in the next boot
indicate an unclean one. If there are neither, the result depends on how complete the logs are.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.cluster.last_contact import has_left_cleanly
from pveforensics.history.nodes.boot_marks import NODE_SHUTDOWN
from pveforensics.history.nodes.boot_records import BootRecord, BootStart, end_in_wtmp
from pveforensics.index.by_node import first_lines, remembered
from pveforensics.index.meanings import meaning_of
from pveforensics.index.row_times import stated_moment
from pveforensics.index.sorted_times import line_times_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Coverage, Event, Evidence
from pveforensics.resources import read_table
from pveforensics.sources.logfiles import rotations_between
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant


class NodeLife(Struct, frozen=True):
    """One boot of a node, from its first to its last sign of life.

    `opening` is how this boot began, and `next` is how the following one began (None if no later boot is known).
    """

    node: str
    start: Instant | None
    end: Instant | None
    opening: BootStart
    next: BootStart | None

    @property
    def next_at(self) -> Instant | None:
        """When the next life began, if that is known."""
        return self.next.at if self.next is not None else None

    @property
    def last_us(self) -> int:
        """The last microsecond before the next life, or a time beyond every log."""
        return (self.next_at.us if self.next_at else FOREVER_US) - 1


DAEMON_STOP = "service.daemon_stop"
ShutdownMarks = list[tuple[Instant, Event]]
_Traces = dict[str, tuple[Evidence, ...]]
"""The lines that indicate an unclean end, by the kind of event."""

_MARKS = read_table(__file__, "shutdown_marks.toml")
CLEAN: dict[str, float] = _MARKS["worth"]
FINAL, DAEMONS, ORDERS = (frozenset(_MARKS[name].split()) for name in ("final", "daemons", "orders"))
COMPLETE = FINAL | {"corosync_stopped"}
"""After these lines, a shutdown has no guest left to interrupt."""
_MERE_REQUESTS = frozenset(_MARKS["mere_requests"].split())
_DAEMON_MARKS = frozenset((*_MARKS["daemons"].split(), DAEMON_STOP))
_UNDONE_BY: dict[str, str] = _MARKS["undone_by"]
_AFTER_LAST_STOP_US = 4 * MINUTE  # systemd gives a unit 90 s to stop, and as long again after it was killed.
REQUEST_US = 30 * MINUTE
_REQUESTS = ("clean_reboot_requested", "clean_poweroff_requested", "clean_kexec_requested", *NODE_SHUTDOWN)


def _find_shutdown_marks(view: TimelineIndex, life: NodeLife, end: Instant) -> ShutdownMarks:
    """Return the log events that indicate a shutdown near the `end` of the boot `life`, each with its time.

    Examples are a reboot request and the stop of the journal. An event does not count if the node kept running long
    after it: 30 minutes for a request, otherwise 10 minutes.
    """
    first = life.start.us if life.start is not None else -FOREVER_US
    # `opening.last` is the last startup message of this boot. Nothing before it can belong to its shutdown.
    if life.opening.last is not None and life.opening.last.us < end.us:
        first = max(first, life.opening.last.us)
    near = view.events_between(life.node, max(first, end.us - REQUEST_US), end.us + SECOND, *CLEAN)
    near = [(at, event) for at, event in near if event.kind != DAEMON_STOP or not _was_used_after(view, life, at)]
    timely = ((at, event) for at, event in near if event.kind in _REQUESTS or end.us - at.us <= 10 * MINUTE)
    marks = [(at, event) for at, event in timely if _indicates_node_shutdown(view, life, at, event)]
    return [] if life.next is not None and _have_expired(marks, end) else marks


def _have_expired(marks: ShutdownMarks, end: Instant) -> bool:
    """Return whether only services were stopped, and the node kept logging for longer than a shutdown would take."""
    return all(event.kind in _DAEMON_MARKS and end.us - at.us > _AFTER_LAST_STOP_US for at, event in marks)


def _indicates_node_shutdown(view: TimelineIndex, life: NodeLife, at: Instant, event: Event) -> bool:
    """Return whether a marker indicates a shutdown of the node, and not a daemon restart or the end of a session."""
    fields = event.fields
    # A service that was stopped earlier may have been started again.
    is_at_end = life.end is not None and life.end.us - at.us <= 15 * SECOND
    match event.kind:
        case "journal_stopped" | "rsyslog_stopped":
            # A logger that is back within ten seconds was only restarted. A shutdown stops rsyslog with SIGTERM (15).
            starts = view.times_of(life.node, event.kind.replace("stopped", "started"))
            was_restarted = starts.any_between(at.us, min(at.us + 10 * SECOND, life.last_us))
            return not was_restarted and (event.kind == "journal_stopped" or fields.get("signal", "15") == "15")
        case "journald_stopping":
            # The signal must come from systemd-shutdown, whose name the kernel truncates to `systemd-shutdow`.
            return "shutdow" in fields.get("comm", "")
        case "clean_shutdown_announced":
            # A shutdown that is announced for a later time may still be canceled.
            return not fields.get("when", "").startswith("at ")
        case "pve_guests_stop":
            # A shutdown of the node stops its guests with the bulk task `stopall`.
            return fields.get("type") == "stopall"
        case "service.stopped":
            # systemd stops a file system check during a shutdown, but also when the disk has vanished.
            return is_at_end and any("stopped systemd-fsck@" in line.text.lower() for line in event.evidence[:1])
        case "service.daemon_stop":
            # An upgrade also restarts daemons, and only those of Proxmox VE reliably log their start.
            is_conclusive = fields.get("what", "").startswith(("closing", "stopped", "shutdown")) or is_at_end
            return is_conclusive and _stays_stopped(view, life, at, event)
    return event.kind not in _UNDONE_BY or _stays_stopped(view, life, at, event)


def _was_used_after(view: TimelineIndex, life: NodeLife, at: Instant) -> bool:
    """Return whether a login, the collection script or `pvecm status` followed in the last boot, which thus went on."""
    if life.next is not None or life.end is None:
        return False
    if view.events_between(life.node, at.us + 1, life.end.us + SECOND, "session.opened"):
        return True
    # A status from long after the end of the log can belong to another boot.
    statuses = view.snapshots_of(life.node, "quorum_status")
    of_boot = (status for status in statuses if status.at and status.at.us <= life.end.us + MINUTE)
    outputs = (*view.snapshots_of(life.node, "collect_manifest"), *of_boot)
    return any(output.at and output.at.us > at.us for output in outputs)


def _stays_stopped(view: TimelineIndex, life: NodeLife, at: Instant, event: Event) -> bool:
    """Return whether a stopped daemon logged no restart before the next boot."""
    last_us = min(life.last_us, life.end.us if life.end is not None else FOREVER_US)
    starts = view.events_between(life.node, at.us, last_us, _UNDONE_BY[event.kind])
    is_back = any(start.program == event.program for _, start in starts)
    # A reload logs `server closing` like a stop, and only its next line says that it is a restart.
    stops = (stop for _, stop in view.events_between(life.node, at.us, at.us + 5 * SECOND, DAEMON_STOP))
    is_reload = any("restart" in stop.fields.get("what", "") for stop in stops if stop.program == event.program)
    return not is_back and not is_reload


def weigh_marks(clean_marks: Iterable[tuple[Instant, Event]]) -> float:
    """Return how strongly the markers indicate a shutdown.

    Each kind of marker counts once, except that each stopped daemon of Proxmox VE counts separately.
    """
    distinct = {(event.kind, event.program if event.kind == DAEMON_STOP else "") for _, event in clean_marks}
    return sum(CLEAN[kind] for kind, _ in distinct)


def kinds_of_marks(clean_marks: ShutdownMarks) -> tuple[str, ...]:
    """Return the distinct kinds of the markers, in order of appearance."""
    return tuple(dict.fromkeys(event.kind for _, event in clean_marks))


def way_of_shutdown(marks: ShutdownMarks) -> str:
    """Return `reboot`, `poweroff`, `kexec` or `unknown`. The messages of systemd and logind outrank the LRM's."""
    # The kinds of the LRM's messages begin with `node_`, so they sort last.
    for _, event in sorted(marks, key=lambda mark: mark[1].kind.startswith("node_")):
        text = " ".join((event.kind, *(f"{name}:{event.fields.get(name)}" for name in ("verb", "type", "what"))))
        if way := meaning_of("shutdown", text):
            return way
    return "unknown"


_REQUESTERS = {
    "power_button_pressed": "power button",
    "ups_shutdown_started": "its UPS",
    "thermal_shutdown": "the kernel, for heat",
}
_THROUGH_LOGIND = ("clean_reboot_requested", "clean_poweroff_requested", "clean_shutdown_announced")


def name_of_asker(clean_marks: Iterable[tuple[Instant, Event]]) -> str:
    """Return who requested the shutdown, or an empty string if the logs do not show it.

    The power button, a UPS or overheating takes precedence over logind, which may only have passed the request on.
    """
    events = [event for _, event in clean_marks]
    if requester := next((_REQUESTERS[event.kind] for event in events if event.kind in _REQUESTERS), ""):
        return requester
    reasons = (event.fields.get("reason") for event in events if event.kind.startswith("clean_"))
    reason = next(filter(None, reasons), "")
    if any(event.kind in _THROUGH_LOGIND for event in events):
        return f"logind ({reason})" if reason else "logind"
    return ""


class BootEnd(Struct, frozen=True):
    """How a boot ended.

    `markers` are the kinds of events that indicate a shutdown, and `unclean` those that indicate an unclean end.
    `asked` is when a shutdown was requested.
    """

    manner: BootManner
    why: str
    by: str = "unknown"
    who: str = ""
    markers: tuple[str, ...] = ()
    unclean: tuple[str, ...] = ()
    expired: bool = False
    evidence: tuple[Evidence, ...] = ()
    asked: Instant | None = None
    cut: bool = False
    """Whether a shutdown had begun but did not finish."""

    @property
    def is_only_requested(self) -> bool:
        """Whether the logs show a request for a shutdown, but nothing of the shutdown itself."""
        return bool(self.markers) and _MERE_REQUESTS.issuperset(self.markers)

    @property
    def has_only_service_stops(self) -> bool:
        """Whether the logs show clean stops of services, but neither a request for a shutdown nor one itself."""
        return bool(self.markers) and _DAEMON_MARKS.issuperset(self.markers)


_CONCLUSIVE_WEIGHT = 3.0
_NAMES_OF_RECORDS = {"wtmp": "the login records", "tasks": "the task lists"}
_WATCHDOG_EXPIRIES = ("watchdog_expired", "watchdog_client_died", "watchdog_mux_exit_active")
_LRM_BLOCKS_SHUTDOWN = "lrm_shutdown_blocked"
"""An LRM without its lock waits for its guests, which blocks the shutdown until the watchdog resets the node."""
_NEXT_BOOT_TRACES_S = {
    "journal_unclean": 180,
    "filesystem_recovery": 120,
    "hardware_error_previous_boot": 300,
    "pstore_record": 300,
}
"""Traces that the next boot logs, with the seconds after its last boot marker in which they refer to the previous boot.

The file system of a container or snapshot is recovered whenever it is mounted, so only a recovery in the first two
minutes is attributed to the node.
"""
_PREVIOUS_BOOT_FILE_NAME = LazyPattern(r"(?<![a-z0-9])b(?:oot)?[-_ ]{0,2}-?1(?![0-9])[^/]*$", re.IGNORECASE)
"""A file named after `journalctl -b -1`, which shows a boot to its last line."""

_TRACES_OF_OPEN_FILES = frozenset({"journal_unclean", "filesystem_recovery", "syslog_nul_bytes"})
"""If a shutdown has no final message and two of these follow, the node went down before the shutdown finished."""

_FATAL_EVENTS_S = {
    "softdog_reboot": 60,
    "kernel_watchdog_pretimeout": 60,
    "kernel_panic": 120,
    "sysrq_reboot": 60,
    "wtmp_crash_record": 60,
}


def how_life_ended(view: TimelineIndex, life: NodeLife) -> BootEnd:
    """Return how a boot ended. The manner is `open` if neither a shutdown nor a later boot is known.

    `life` is the boot, from its first to its last log line, and `marks` are the log events near its end that indicate
    a shutdown. A boot without log lines is judged from the login records. A shutdown counts as interrupted if the
    watchdog expired, or the LRM was blocking it, in the last minute of the boot.
    """
    if life.end is None:
        return _end_without_lines(view, life)
    marks = _find_shutdown_marks(view, life, life.end)
    expiry = _final_expiry(view, life, life.end)
    blocks = _events_of_last_minute(view, life, life.end, _LRM_BLOCKS_SHUTDOWN)
    interruption = expiry or next(reversed(blocks), None)
    # A shutdown that the watchdog cut short has markers too, so it is checked first and not taken for a clean one.
    if interruption is not None and _is_shutdown_unfinished_at(marks, interruption[0]):
        return _cut_by_watchdog(view, life, marks, interruption)
    expiry_event = expiry[1] if expiry is not None else None
    if life.next is None:
        return _end_of_latest_boot(marks, expiry_event)
    return _end_before_next_boot(view, life, life.end, life.next, marks, expiry_event)


def _events_of_last_minute(
    view: TimelineIndex, life: NodeLife, end: Instant, *kinds: str
) -> Sequence[tuple[Instant, Event]]:
    """Return the events of these kinds in the last minute of a boot."""
    first_us = max(end.us - MINUTE, life.start.us if life.start is not None else 0)
    return view.events_between(life.node, first_us, end.us, *kinds)


def _final_expiry(view: TimelineIndex, life: NodeLife, end: Instant) -> tuple[Instant, Event] | None:
    """Return the first watchdog expiry in the last minute of a boot. The exit of watchdog-mux is a fallback."""
    expiries = _events_of_last_minute(view, life, end, *_WATCHDOG_EXPIRIES)
    return min(expiries, key=lambda item: (item[1].kind == "watchdog_mux_exit_active", item[0].us), default=None)


def _is_shutdown_unfinished_at(marks: ShutdownMarks, moment: Instant) -> bool:
    """Return whether a shutdown had begun and logged none of its final messages from that time on."""
    has_finished = any(event.kind in FINAL and at.us >= moment.us for at, event in marks)
    return weigh_marks(marks) >= _CONCLUSIVE_WEIGHT and not has_finished


def _end_of_latest_boot(marks: ShutdownMarks, expiry: Event | None) -> BootEnd:
    """Return the end of a boot that no other follows. Stopped daemons do not count, as the node may still be up."""
    if weigh_marks((at, event) for at, event in marks if event.kind not in DAEMONS) >= _CONCLUSIVE_WEIGHT:
        return _clean_end(marks, None, expired=expiry is not None)
    markers = kinds_of_marks(marks)
    if expiry is None:
        return BootEnd(BootManner.OPEN, "no shutdown or later boot was detected", markers=markers)
    why = "the log ends after the watchdog expired, and no later boot was detected"
    return BootEnd(
        BootManner.OPEN, why, markers=markers, unclean=(expiry.kind,), expired=True, evidence=expiry.evidence[:1]
    )


def _end_before_next_boot(
    view: TimelineIndex, life: NodeLife, end: Instant, next_boot: BootStart, marks: ShutdownMarks, expiry: Event | None
) -> BootEnd:
    """Return how the boot `life` ended, given that `next_boot` followed it.

    `marks` are the log events that indicate a shutdown, and `expiry` is a watchdog expiry at the end of the boot. The
    end is clean if the marks or the login records (wtmp) show a shutdown. The exception is a shutdown that did not
    complete and left files open, such as the journal.

    Without a shutdown, all traces of an unclean end are collected, and `_end_without_shutdown` decides.
    """
    has_begun = weigh_marks(marks) >= _CONCLUSIVE_WEIGHT
    wtmp_record = end_in_wtmp(view, life.node, life.next_at)
    unclean = _find_unclean_traces(view, life, end, next_boot)
    left_files_open = len(unclean.keys() & _TRACES_OF_OPEN_FILES) >= 2
    if has_begun and left_files_open and not _is_shutdown_complete(view, life, end, marks, wtmp_record):
        return _cut_with_open_files(life, marks, unclean)
    is_shutdown_recorded = wtmp_record is not None and wtmp_record.what == "shutdown"
    if has_begun or is_shutdown_recorded or _ends_with_clean_stop(view, life.node, end, marks):
        return _clean_end(marks, wtmp_record, expired=expiry is not None)
    if expiry is not None:
        unclean.setdefault(expiry.kind, expiry.evidence[:1])
    if next_boot.by == "daemons":
        # The next boot was detected from services that started without having been stopped.
        unclean["daemons_unstopped"] = next_boot.evidence[:2]
    if wtmp_record is not None:
        unclean[f"{wtmp_record.source}_{wtmp_record.what}"] = wtmp_record.evidence
    # The power button alone is too weak a marker, but it explains the end if nothing indicates a crash.
    if not unclean and _has_short_power_press(marks):
        return _clean_end(marks, None, expired=False)
    return _end_without_shutdown(view, life, kinds_of_marks(marks), unclean, expired=expiry is not None)


def _ends_with_clean_stop(view: TimelineIndex, node: str, end: Instant, marks: ShutdownMarks) -> bool:
    """Return whether corosync or the journal stopped cleanly in the last seconds of a boot, which no crash causes."""
    # In a log that begins with the stop of the journal, that line is all that remains of the shutdown.
    if any(event.kind == "journal_stopped" and end.us - at.us <= SECOND for at, event in marks):
        return True
    stops = (at for at, event in marks if event.kind in ("corosync_stopped", "corosync_shutdown"))
    stopped_at = next((at for at in stops if end.us - at.us <= 30 * SECOND), None)
    # A shutdown stops the LRM before corosync. If the LRM then loses its lock, only corosync was stopped.
    return stopped_at is not None and not view.times_of(node, "ha_lock_lost").any_between(stopped_at.us, end.us)


def _has_short_power_press(marks: ShutdownMarks) -> bool:
    """Return whether the power button requested a shutdown. Holding it for four seconds cuts the power instead."""
    return any(event.kind == "power_button_pressed" and event.fields.get("len") != "long" for _, event in marks)


def _cut_with_open_files(life: NodeLife, marks: ShutdownMarks, unclean: _Traces) -> BootEnd:
    """Return the end of a shutdown that did not finish, because the next boot found files that were left open."""
    ended_by = f"there are signs that it did not finish ({describe_signs(unclean)})"
    evidence = (line for lines in unclean.values() for line in lines)
    ending = _interrupted_shutdown(life, marks, ended_by, unclean, evidence)
    return replace(ending, asked=_time_of_request(marks))


def _is_shutdown_complete(
    view: TimelineIndex, life: NodeLife, end: Instant, marks: ShutdownMarks, recorded: BootRecord | None
) -> bool:
    """Return whether a shutdown got as far as stopping corosync, after which no guest is left to interrupt."""
    if recorded is not None and recorded.what == "shutdown":
        return True
    # rsyslog is among the first to stop, so its exit is final only if the journal does not continue after it.
    last_kinds = {e.kind for at, e in marks if e.kind != "rsyslog_stopped" or end.us - at.us <= 15 * SECOND}
    if not last_kinds.isdisjoint(COMPLETE):
        return True
    # A text log ends before corosync stops, but the peers log that the node left.
    return life.next_at is not None and has_left_cleanly(view, life.node, marks[0][0].us, life.next_at.us - 1)


def _end_without_lines(view: TimelineIndex, life: NodeLife) -> BootEnd:
    """Return the end of a boot without log lines, for which the login records are the only source."""
    recorded = end_in_wtmp(view, life.node, life.next_at)
    if life.next is None:
        return BootEnd(BootManner.OPEN, "only the start of this boot is known")
    if recorded is None:
        return BootEnd(BootManner.UNKNOWN, "no log lines of that boot were found")
    kinds = (f"wtmp_{recorded.what}",)
    if recorded.what == "shutdown":
        return BootEnd(
            BootManner.CLEAN, _describe_recorded_shutdown(recorded), markers=kinds, evidence=recorded.evidence
        )
    return BootEnd(
        BootManner.UNCLEAN,
        f"{_NAMES_OF_RECORDS[recorded.source]} show two boots with no shutdown between them",
        unclean=kinds,
        evidence=recorded.evidence,
    )


def _describe_recorded_shutdown(recorded: BootRecord | None) -> str:
    source = recorded.source if recorded is not None else "wtmp"
    return f"{_NAMES_OF_RECORDS[source]} show a shutdown before the next boot"


def _clean_end(marks: ShutdownMarks, recorded: BootRecord | None, *, expired: bool) -> BootEnd:
    """Return a clean end that cites the strongest markers and the shutdown in the login records, if any."""
    kinds = kinds_of_marks(marks)
    why = "the log has shutdown messages at the end of this boot" if kinds else _describe_recorded_shutdown(recorded)
    if kinds and _DAEMON_MARKS.issuperset(kinds):
        why = "the log of this boot ends with stops of services, but no shutdown of the node itself is logged"
    strongest_first = sorted(marks, key=lambda item: (-CLEAN[item[1].kind], item[0].us))
    evidence = first_lines((event for _, event in strongest_first), 4)
    if recorded is not None and recorded.what == "shutdown":
        kinds = (*kinds, "wtmp_shutdown")
        evidence = (*evidence, *recorded.evidence)
    ending = BootEnd(
        BootManner.CLEAN,
        why,
        by=way_of_shutdown(marks),
        who=name_of_asker(marks),
        markers=kinds,
        expired=expired,
        evidence=evidence[:5],
        asked=_time_of_request(marks),
    )
    if ending.is_only_requested:
        request = "the power button was pressed" if ending.who == "power button" else "a shutdown was requested"
        return replace(ending, why=f"{request}, but the shutdown itself is not in the log")
    return ending


def _time_of_request(marks: ShutdownMarks) -> Instant | None:
    """Return when the shutdown was first requested, or None if no marker is one of `ORDERS`."""
    return min((at for at, event in marks if event.kind in ORDERS), default=None)


def _cut_by_watchdog(
    view: TimelineIndex, life: NodeLife, marks: ShutdownMarks, interruption: tuple[Instant, Event]
) -> BootEnd:
    """Return the end of a shutdown that did not finish because the watchdog expired or was about to.

    `interruption` is the time and event that show this: either the expiry itself, or a message that the LRM is
    blocking the shutdown, which lasts until the watchdog resets the node.
    """
    at, last_event = interruption
    # The first message of a blocked LRM explains why the shutdown was still unfinished.
    blocks = view.events_between(life.node, at.us - REQUEST_US, at.us - 1, _LRM_BLOCKS_SHUTDOWN)
    first_block = [event for _, event in blocks[:1]]
    expired = last_event.kind != _LRM_BLOCKS_SHUTDOWN
    ended_by = (
        "the watchdog expired before it finished"
        if expired
        else "the log ends while the shutdown was waiting for the LRM, which had lost its lock"
    )
    proof = (*first_block, last_event)
    return _interrupted_shutdown(
        life, marks, ended_by, [event.kind for event in proof], first_lines(reversed(proof), 2), expired=expired
    )


def _interrupted_shutdown(
    life: NodeLife,
    marks: ShutdownMarks,
    ended_by: str,
    unclean: Iterable[str],
    evidence: Iterable[Evidence],
    *,
    expired: bool = False,
) -> BootEnd:
    """Return the end of a shutdown that began but did not finish. `ended_by` completes the explanation."""
    _, first_mark = marks[0]
    return BootEnd(
        BootManner.UNCLEAN if life.next is not None else BootManner.OPEN,
        f"a shutdown had begun, and {ended_by}",
        by=way_of_shutdown(marks),
        who=name_of_asker(marks),
        markers=kinds_of_marks(marks),
        unclean=tuple(unclean),
        expired=expired,
        evidence=(*tuple(evidence)[:4], *first_mark.evidence[:1]),
        cut=True,
    )


def _find_unclean_traces(view: TimelineIndex, life: NodeLife, end: Instant, start: BootStart) -> _Traces:
    """Return the first line of each kind that shows an unclean end. `start` is that of the next boot."""
    events: list[Event] = []
    if start.at is not None and start.last is not None:
        events += traces_in_boot(view, life.node, start.at, start.last)
        events += _nul_bytes_between_boots(view, life.node, end, start.at, start.last)
    events += _fatal_events(view, life.node, end, start.at or end)
    found: _Traces = {}
    for event in events:
        found.setdefault(event.kind, event.evidence[:1])
    return found


@remembered
def _traces_by_time(view: TimelineIndex, node: str) -> SpanIndex[Event]:
    return SpanIndex(view.events_of(node, *_NEXT_BOOT_TRACES_S), lambda event: span_of_times(*line_times_of(event)))


def traces_in_boot(view: TimelineIndex, node: str, boot_start: Instant, last_marker: Instant) -> Iterator[Event]:
    """Yield the messages early in a boot that show that the previous one ended uncleanly, such as a journal replay."""
    first_us = boot_start.us - 2 * SECOND
    latest_us = last_marker.us + max(_NEXT_BOOT_TRACES_S.values()) * SECOND
    for event in _traces_by_time(view, node).touching(first_us, latest_us):
        last_us = last_marker.us + _NEXT_BOOT_TRACES_S[event.kind] * SECOND
        is_early = any(first_us <= at.us <= last_us for at in line_times_of(event))
        # A user's journal is often left open, so only the system journal is evidence of how the node went down.
        if is_early and "/user-" not in event.fields.get("path", ""):
            yield event


def _nul_bytes_between_boots(
    view: TimelineIndex, node: str, end: Instant, boot_start: Instant, last_marker: Instant
) -> Iterator[Event]:
    """Yield the runs of NUL bytes that show lost lines between the end of one boot and the start of the next."""
    first_us, last_us = max(boot_start.us - SECOND, end.us), last_marker.us + 2 * MINUTE
    for event in view.events_of(node, "syslog_nul_bytes"):
        # These are the times of the log lines before and after the NUL bytes.
        before = stated_moment(event.fields.get("before", ""))
        after = stated_moment(event.fields.get("after", "")) or event.at
        resumes_with_boot = after is not None and first_us <= after.us <= last_us
        if resumes_with_boot and (before is None or before.us <= boot_start.us):
            yield event


def _fatal_events(view: TimelineIndex, node: str, end: Instant, next_start: Instant) -> Iterator[Event]:
    """Yield the events at the end of a boot that take a node down, such as a kernel panic."""
    until_us = max(next_start.us, end.us + 1)
    for at, event in view.dated_events(node, *_FATAL_EVENTS_S):
        is_at_end = end.us - _FATAL_EVENTS_S[event.kind] * SECOND <= at.us < until_us
        # An emergency sync through SysRq does not end the boot.
        if is_at_end and not event.fields.get("action", "").startswith("Emergency "):
            yield event


def _end_without_shutdown(
    view: TimelineIndex,
    life: NodeLife,
    markers: tuple[str, ...],
    unclean: _Traces,
    *,
    expired: bool,
) -> BootEnd:
    """Return the end of a boot for which no shutdown was found.

    It is `unclean` if a trace shows that, or if the logs would contain a shutdown had there been one. Otherwise it is
    `unknown`, with the reason.
    """
    following = life.next.evidence[:1] if life.next is not None else ()
    # The line that shows the end itself comes before the traces that the next boot found.
    kinds = sorted(unclean, key=lambda kind: kind in _TRACES_OF_OPEN_FILES)
    evidence = (*tuple(dict.fromkeys(line for kind in kinds for line in unclean[kind]))[:5], *following)
    if unclean:
        why = f"there are signs of an unclean shutdown ({describe_signs(unclean)})"
        return BootEnd(
            BootManner.UNCLEAN, why, markers=markers, unclean=tuple(unclean), expired=expired, evidence=evidence
        )
    if doubt := _why_shutdown_may_be_unlogged(view, life, markers):
        return BootEnd(BootManner.UNKNOWN, doubt, markers=markers)
    why = "the log continues with the next boot, and no shutdown was detected before it"
    return BootEnd(BootManner.UNCLEAN, why, markers=markers, evidence=evidence)


_INDIRECT_BOOTS = {
    "ha_daemons": "both HA daemons started again after a gap in the log, and nothing else indicates a boot",
    "uptime": "only the kernel's uptime timestamps show that the node booted",
}


def _why_shutdown_may_be_unlogged(view: TimelineIndex, life: NodeLife, markers: tuple[str, ...]) -> str:
    """Return why a shutdown could be missing from the logs, or an empty string if they would show one."""
    if life.next is not None and life.next.by in _INDIRECT_BOOTS:
        return _INDIRECT_BOOTS[life.next.by]
    if "rsyslog_stopped" in markers or _ends_with_daemon_stops(view, life):
        return "daemons were being stopped when the log ended, which happens in an upgrade as well as in a shutdown"
    # A lost HA lock just before the end points to a watchdog reset, so truncated lines then raise no doubt.
    if view.is_cut(life.node) and not _ends_with_lost_lock(view, life):
        return "many lines of the log are truncated, and one of them may have reported a shutdown"
    if _ha_log_would_show_shutdown(view, life):
        return ""
    return _why_coverage_is_insufficient(view, life)


def _ends_with_daemon_stops(view: TimelineIndex, life: NodeLife) -> bool:
    """Return whether a daemon was stopped in the last 90 seconds of a boot and not started again."""
    if life.end is None:
        return False
    stops = view.events_between(life.node, life.end.us - 90 * SECOND, life.end.us, DAEMON_STOP)
    return any(_stays_stopped(view, life, at, event) for at, event in stops)


def _ends_with_lost_lock(view: TimelineIndex, life: NodeLife) -> bool:
    """Return whether an HA daemon lost its lock in the last two minutes of a boot."""
    if life.end is None:
        return False
    return view.times_of(life.node, "ha_lock_lost").any_between(life.end.us - 2 * MINUTE, life.end.us)


def _why_coverage_is_insufficient(view: TimelineIndex, life: NodeLife) -> str:
    """Return why the logs may miss a shutdown between a boot and the next one, or an empty string if they cannot.

    Logs that include shutdown messages must cover both the end of the boot and the start of the next.
    """
    end, next_boot = _end_of_system_log(view, life), life.next
    paths_with_end = _paths_covering(view, life.node, end.us - SECOND, end.us) if end is not None else set()
    if end is None or not paths_with_end:
        return "the logs of that boot may cover only some services or priorities and omit the shutdown messages"
    # The end suffices if the next boot is undated, or if `journalctl -b -1` shows this boot to its last line.
    is_shown_to_last_line = any(map(_PREVIOUS_BOOT_FILE_NAME.search, paths_with_end))
    if next_boot is None or next_boot.at is None or is_shown_to_last_line:
        return ""
    paths_with_start = _paths_covering(view, life.node, next_boot.at.us, (next_boot.last or next_boot.at).us + SECOND)
    if not paths_with_start:
        return "no complete log contains the next boot, so the lines before it may be missing"
    return _why_lines_may_be_missing(paths_with_end, paths_with_start, next_boot.at.us - end.us)


def _end_of_system_log(view: TimelineIndex, life: NodeLife) -> Instant | None:
    """Return the end of a boot in its system log, which is often idle while a user's journal or a task has a later line.

    That counts only if the next boot is dated, because only its lines show that the system log was not simply cut off.
    """
    if life.end is None or life.next_at is None:
        return life.end
    since_us = max(life.end.us - HOLE_US, life.start.us if life.start else 0)
    logs = filter(_includes_shutdown_messages, view.coverage_between(life.node, since_us, life.end.us))
    return max((min(log.end, life.end) for log in logs), default=life.end)


def _why_lines_may_be_missing(paths_with_end: set[str], paths_with_start: set[str], gap_us: int) -> str:
    """Return why lines may be missing between the files that end a boot and those that begin the next, if they may."""
    # A single file has no lines missing in between.
    if not paths_with_end.isdisjoint(paths_with_start):
        return ""
    if gap_us > HOLE_US:
        return "the logs have a gap before the next boot that may hide a shutdown"
    rotations = (rotations_between(older, newer) for older in paths_with_end for newer in paths_with_start)
    if min(filter(None, rotations), default=1) > 1:
        return "a rotated log file from before the next boot is missing and may contain a shutdown"
    return ""


def _includes_shutdown_messages(log: Coverage) -> bool:
    """Return whether a log is complete, or is a journal with the info-level messages of the kernel and cron."""
    return log.whole or {"kernel", "cron"} <= {name.lower() for name in log.programs}


def _paths_covering(view: TimelineIndex, node: str, first_us: int, last_us: int) -> set[str]:
    """Return the paths of a node's logs that include shutdown messages and overlap a span of time."""
    return {log.path for log in view.coverage_between(node, first_us, last_us) if _includes_shutdown_messages(log)}


def _ha_log_would_show_shutdown(view: TimelineIndex, life: NodeLife) -> bool:
    """Return whether the journal of an HA daemon would show a shutdown of the boot `life`, had there been one.

    A journal of a single service lacks the usual shutdown messages, but every shutdown stops the HA daemons. Two
    things must hold for the same daemon and file. The daemon's last start or stop in this boot is a start, so it was
    still running. And a stop in another boot shows that the file does record stops.
    """
    if life.next is None or not life.next.boot_id or life.start is None or life.end is None:
        return False
    first, last = life.start.us, life.end.us + SECOND
    last_kinds, stopped_elsewhere = {}, set()
    for at, event in view.dated_events(life.node, "ha_daemon_started", "ha_daemon_stopped"):
        log = event.evidence[0].path, event.program
        if first <= at.us <= last:
            last_kinds[log] = event.kind  # A daemon that was stopped manually logs nothing in a shutdown.
        elif event.kind == "ha_daemon_stopped":
            stopped_elsewhere.add(log)
    return any(kind == "ha_daemon_started" and log in stopped_elsewhere for log, kind in last_kinds.items())


_DESCRIPTIONS_OF_TRACES = {
    "tasks_crash": "no shutdown in the task lists",
    "journal_unclean": "a journal file that was not closed",
    "filesystem_recovery": "file system recovery at the next boot",
    "syslog_nul_bytes": "NUL bytes in a log file",
    "hardware_error_previous_boot": "a hardware error reported at the next boot",
    "pstore_record": "a crash record in pstore",
    "softdog_reboot": "a softdog reset",
    "kernel_watchdog_pretimeout": "a watchdog pretimeout",
    "kernel_panic": "a kernel panic",
    "sysrq_reboot": "a SysRq command",
    "watchdog_expired": "an expired watchdog",
    "watchdog_client_died": "a lost watchdog client",
    "watchdog_mux_exit_active": "watchdog-mux exiting with active clients",
    "daemons_unstopped": "services that started without having been stopped",
}


def describe_signs(kinds: Iterable[str]) -> str:
    """Return the signs of an unclean shutdown in words. Kinds without an entry come from the login records."""
    return ", ".join(
        dict.fromkeys(_DESCRIPTIONS_OF_TRACES.get(kind, "no shutdown in the login records") for kind in kinds)
    )
