"""Reconstructs the boots of each node, how each boot ended, and the gaps in the node's logs."""

import itertools
from bisect import bisect_left
from collections.abc import Iterator, Mapping
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.cluster.ha_daemons import read_watchdog_state, watchdog_armed_at
from pveforensics.history.cluster.last_contact import (
    LastContact,
    earliest_watchdog_reset,
    find_last_contact,
    is_lost_soon_after,
)
from pveforensics.history.nodes.boot_ends import FINAL, BootEnd, NodeLife, how_life_ended
from pveforensics.history.nodes.boot_marks import boot_starts
from pveforensics.history.nodes.boot_records import BootStart, end_in_wtmp, listed_boots, runs_by_uptime, wtmp_records
from pveforensics.history.nodes.shutdown_orders import CRON, SCHEDULE, UPDATES, name_order
from pveforensics.history.undated_lines import uptime_us
from pveforensics.index.by_node import first_field, remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import line_times_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, BootManner, Interval, join_names
from pveforensics.model.wording import sort_names
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.logs.coverage import HOLE_US
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_TRIGGERS = {
    "power button": "button",
    "its UPS": "ups",
    "the kernel, for heat": "heat",
    UPDATES: "updates",
    SCHEDULE: "schedule",
    CRON: "cron",
}
FINAL_EVENTS = ("kernel_panic", "softdog_reboot", "sysrq_reboot")
"""The events that end a boot. A watchdog expiry does not, because its unlogged reset follows up to 10 s later."""
_FATAL_MARKS = frozenset({"kernel_panic", "softdog_reboot", "kernel_watchdog_pretimeout", "sysrq_reboot"})
_TOGETHER_US = 30 * SECOND  # Machines that get their power back at the same time boot within this time of each other.
LogLine = tuple[Instant, str]
"""The time of a line in any log of a node, and its boot ID if the line states one."""


def find_boots(view: TimelineIndex) -> tuple[Boot, ...]:
    """Return the boots of every node in order, merged from its logs, login records and boot lists."""
    found = []
    for life, ending in (each for node in view.nodes for each in lives_with_ends(view, node)):
        lines = distinct_lines(*life.opening.evidence[:1], *ending.evidence)
        found.append(
            Boot(
                life.node,
                life.start,
                _last_sign_of_life(view, life, ending),
                ending.manner,
                ending.why,
                life.next_at,
                life.opening.boot_id,
                evidence=lines,
            )
        )
    return tuple(found)


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return the `node:<n>` intervals running, stopping, ended, outlived_log, watchdog_due and no_log.

    `stopping` lasts from the shutdown request to the last sign of life. `ended` spans the gap in the node's own log,
    and `outlived_log` is the part of it in which the node was still running. The field `logs` of `no_log` is `none` or
    `excerpts` for a node without any system log, and `daemons` or `silent` for a gap in one.
    """
    found: list[Interval] = []
    for node in view.nodes:
        lives = lives_with_ends(view, node)
        found += (interval for life, ending in lives for interval in _intervals_of_life(view, life, ending))
        found += _log_gaps(view, node, [life for life, _ in lives])
    return (
        *found,
        *_nodes_without_log(view),
        *runs_by_uptime(view),
    )


def _nodes_without_log(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the nodes without any log, and those that have only loose lines, such as a shell history, unlike others."""
    logs = (source for source in view.timeline.sources if source.format not in ("", "excerpt"))
    logged = {source.node for source in logs} | {span.node for span in view.timeline.coverage}
    # A log without a node can be that of any, and a bundle of loose lines is an excerpt as a whole.
    expects_logs = bool(logged) and UNKNOWN not in logged
    for node in view.naming.nodes:
        if node not in view.naming.in_bundle:
            yield Interval(f"node:{node}", "no_log", None, None, {"logs": "none"})
        elif expects_logs and node not in logged and node != UNKNOWN:
            yield Interval(f"node:{node}", "no_log", None, None, {"logs": "excerpts"})


@remembered
def lives_with_ends(view: TimelineIndex, node: str) -> tuple[tuple[NodeLife, BootEnd], ...]:
    """Return every life of a node, which is its run from one boot to the next, together with how that run ended.

    The end is first judged from the log. A lost HA lock, the requester of a shutdown and an undated kernel panic then
    refine it.
    """
    lines = [(at, event.boot) for event in view.events_of(node) for at in line_times_of(event)]
    lines += ((c.end, "") for c in view.coverage_of(node))
    lines.sort(key=lambda line: line[0].us)
    # Every log line and both edges of every log are times at which the node is known to have run.
    signs = sorted(
        (*(at for at, _ in lines), *(c.start for c in view.coverage_of(node))),
        key=attrgetter("us", "error_us", "basis"),
    )
    found = []
    for opening, following in itertools.pairwise((None, *boot_starts(view, node, signs), None)):
        last_sign = _last_sign(view, node, lines, opening, following)
        life = _life_between_boots(view, node, signs, last_sign, opening, following)
        if life is not None:
            ending = _fence_by_lost_lock(view, life, how_life_ended(view, life))
            found.append((life, name_order(view, life, ending)))
    return _add_crash_record(view, node, signs, found)


def _life_between_boots(
    view: TimelineIndex,
    node: str,
    signs: list[Instant],
    last: Instant | None,
    opening: BootStart | None,
    following: BootStart | None,
) -> NodeLife | None:
    """Return the life between two boot starts, or None if no line and no record shows it.

    `signs` are the sorted times at which the node is known to have run, and `last` is the last one in this life.
    `opening` is None for the life in which the logs begin, and `following` for the one in which they end.
    """
    if opening is not None:
        # The logs hold no line of a last boot whose time is unknown.
        is_unlogged = opening.at is None and following is None
        return None if is_unlogged else NodeLife(node, opening.at, last, opening, following)
    next_boot_at = following.at if following is not None else None
    if last is None and end_in_wtmp(view, node, next_boot_at) is None:
        return None
    # A log that begins with the start of rsyslogd and of the cluster services begins with a boot.
    service_starts = view.times_of(node, "corosync_started", "pmxcfs_started", "watchdog_driver")
    rsyslog_starts = view.events_between(node, signs[0].us, signs[0].us + SECOND, "rsyslog_started") if signs else ()
    log_begins_with_boot = any(service_starts.any_between(at.us, at.us + 30 * SECOND) for at, _ in rsyslog_starts)
    start = signs[0] if log_begins_with_boot and (following is None or next_boot_at is not None) else None
    return NodeLife(node, start, last, BootStart(None, None), following)


def _last_sign(
    view: TimelineIndex, node: str, lines: list[LogLine], opening: BootStart | None, following: BootStart | None
) -> Instant | None:
    """Return the last time at which the node is known to have run between the boots `opening` and `following`.

    `opening` is None at the start of the logs, and `following` is None at their end. The candidates are the last log
    line, the ends in boot lists and wtmp, and `following.after`, the last time known to precede the next boot. If the
    next boot is undated, only `following.after` can be used. If the latest candidate precedes the opening boot, the
    time of that boot is returned.
    """
    if following is None:
        following = BootStart(None, None)
    elif following.at is None:
        return following.after
    start = opening.at if opening is not None else None
    start_us = start.us if start is not None else -FOREVER_US
    next_us = following.at.us if following.at is not None else FOREVER_US
    candidates = (
        _last_line_before(lines, next_us, following.boot_id),
        *_recorded_ends(view, node, start_us, next_us),
        following.after,
    )
    last = max((at for at in candidates if at is not None and at.us < next_us), default=None)
    if last is None and opening is None:
        return following.after
    return start if last is not None and last.us < start_us else last


def _last_line_before(lines: list[LogLine], next_us: int, next_boot_id: str) -> Instant | None:
    """Return the time of the last line before the next boot, skipping its kernel lines that are stamped too early."""
    end = bisect_left(lines, next_us, key=lambda line: line[0].us)
    for index in reversed(range(end)):
        at, boot_id = lines[index]
        if not next_boot_id or boot_id != next_boot_id:
            return at
    return None


def _recorded_ends(view: TimelineIndex, node: str, start_us: int, next_us: int) -> Iterator[Instant]:
    """Yield the ends of the boot list rows that begin in a life, and the shutdowns in wtmp after its start."""
    for row in listed_boots(view, node):
        if row.last is not None and start_us - 5 * MINUTE <= row.at.us < next_us:
            yield row.last
    for record in wtmp_records(view, node):
        # A crash in the task lists is dated by the last task, which is a sign of life.
        is_last_task = record.source == "tasks" and record.what == "crash"
        if (record.what == "shutdown" or is_last_task) and record.at.us > start_us:
            yield record.at


def _add_crash_record(
    view: TimelineIndex, node: str, signs: list[Instant], lives: list[tuple[NodeLife, BootEnd]]
) -> tuple[tuple[NodeLife, BootEnd], ...]:
    """Attach an undated kernel panic, as copied from a console, to the boots that it may have ended.

    If several boots fit its uptime, each is marked with the weaker `undated_crash_record`.
    """
    panics = (event for event in view.events_of(node, "kernel_panic") if event.at is None and event.evidence)
    panic = next(panics, None)
    if panic is None:
        return tuple(lives)
    uptime = uptime_us(panic)
    possible = [index for index, (life, ending) in enumerate(lives) if _may_end_in_panic(life, ending, signs, uptime)]
    mark = "crash_record" if len(possible) == 1 else "undated_crash_record"
    for index in possible:
        life, ending = lives[index]
        # An unknown end may also have been a shutdown that none of these logs would show.
        if ending.manner == BootManner.UNCLEAN:
            lines = (*panic.evidence[:1], *ending.evidence)[:5]
            lives[index] = life, replace(ending, unclean=(*ending.unclean, mark), evidence=lines)
    return tuple(lives)


def _may_end_in_panic(life: NodeLife, ending: BootEnd, signs: list[Instant], uptime: int | None) -> bool:
    """Return whether an undated kernel panic may be what ended this run (life) of a node.

    The run must have ended without a known shutdown, and another boot must follow. If the panic states an `uptime` (in
    microseconds), it must match the length of the run to within 15 minutes. If the start of the run is unknown, the run
    is measured from the first of `signs`, the times at which the node is known to have run.
    """
    if ending.manner not in (BootManner.UNCLEAN, BootManner.UNKNOWN) or life.next is None or life.end is None:
        return False
    if uptime is None:
        return True
    first = life.start or next(iter(signs), life.end)
    unlogged_us = uptime - (life.end.us - first.us)
    # A kernel runs before its log begins, and may outlive it. Without a known start, the log shows only a minimum.
    most_us = 15 * MINUTE if life.start is not None else FOREVER_US
    return -15 * MINUTE < unlogged_us < most_us


def _fence_by_lost_lock(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> BootEnd:
    """Mark an unknown end as unclean if only the HA services show the next boot, and the LRM had just lost its lock.

    The watchdog of an armed LRM without its lock is about to expire.
    """
    if ending.manner != BootManner.UNKNOWN or life.next is None or life.next.by != "ha_daemons" or life.end is None:
        return ending
    changes = view.events_between(life.node, life.end.us - 2 * MINUTE, life.end.us, "lrm_status_changed")
    lost = [event for _, event in changes if event.fields.get("to") == "lost_agent_lock"]
    if not lost or watchdog_armed_at(view, life.node, life.end) is not True:
        return ending
    why = "the LRM lost its lock while HA was armed, the log ends, and both HA daemons started again without having been stopped"
    lines = (*lost[-1].evidence[:1], *life.next.evidence[:2])
    return replace(ending, manner=BootManner.UNCLEAN, why=why, unclean=("lrm_lost_agent_lock",), evidence=lines)


def _contact_after_last_line(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> LastContact | None:
    """Return the peers' last contact with a node that kept running after its log ended, or None.

    A contact is looked for only between the node's last line and its next boot. None is looked for if the node logged
    its own end: a clean shutdown, an expired watchdog, or a fatal message such as a panic.
    """
    if _has_logged_its_end(ending) or life.end is None or life.next_at is None:
        return None
    return find_last_contact(view, life.node, life.end, life.next_at)


def _has_logged_its_end(ending: BootEnd) -> bool:
    return ending.manner == BootManner.CLEAN or bool(ending.expired) or not _FATAL_MARKS.isdisjoint(ending.unclean)


def _reset_after_last_line(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> Instant | None:
    """Return when the watchdog could first have reset a node whose log ends before that, or None."""
    if _has_logged_its_end(ending) or life.end is None or life.next_at is None:
        return None
    return earliest_watchdog_reset(view, life.node, life.end, life.next_at)


def _last_sign_of_life(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> Instant | None:
    """Return the end of a life: the last contact with its peers if that is later than its last line."""
    contact = _contact_after_last_line(view, life, ending)
    return contact.at if contact is not None else _last_line(view, life, ending)


def _last_line(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> Instant | None:
    """Return the time of the last line of a life, marked as a bound if the node went down without logging that."""
    end, next_boot = life.end, life.next_at
    if end is None or next_boot is None or ending.manner == BootManner.CLEAN:
        return end
    if view.times_of(life.node, *FINAL_EVENTS).any_between(end.us - 10 * SECOND, next_boot.us - 1):
        return end
    if _reset_after_last_line(view, life, ending):
        return end.meant_as(Meaning.LAST_LINE)  # The watchdog was not yet due, so the last lines are likely lost.
    is_end_near = ending.expired or is_lost_soon_after(view, life.node, end)
    return end.meant_as(Meaning.LAST_LINE_BEFORE_LOSS if is_end_near else Meaning.LAST_LINE)


def _nodes_booted_with(view: TimelineIndex, life: NodeLife) -> str:
    """Return the other nodes that booted within seconds of this one without a clean shutdown before."""
    back = life.next_at
    if back is None:
        return ""
    together = _boots_without_shutdown(view).around(back, _TOGETHER_US)
    return join_names(sort_names({boot.node for boot in together} - {life.node}))


@remembered
def _boots_without_shutdown(view: TimelineIndex) -> SpanIndex[Boot]:
    """Return the boots of all nodes that did not end cleanly, by the start of the next boot."""
    unclean = (boot for boot in view.boots if boot.manner != BootManner.CLEAN)
    return SpanIndex(unclean, lambda boot: span_of_times(boot.next_start))


@remembered
def _end_of_all_logs(view: TimelineIndex) -> Instant | None:
    return max((span.end for span in view.timeline.coverage), default=None)


def _intervals_of_life(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> Iterator[Interval]:
    """Yield the intervals of one life: when it was running, when it was stopping, and how it ended."""
    subject, opening = f"node:{life.node}", life.opening
    # The kernel's first line of a boot states its release and its package version.
    banner: Mapping[str, str] = {}
    if opening.at is not None and opening.last is not None:
        starts = view.events_between(life.node, opening.at.us - SECOND, opening.last.us + SECOND, "boot_started")
        banner = next((event.fields for _, event in starts), banner)
    end_of_all_logs = _end_of_all_logs(view)
    # Other logs continue for so long after this one that a running node would have logged something.
    ends_early = life.end is not None and end_of_all_logs is not None and end_of_all_logs.us - life.end.us > HOLE_US
    running_end = (
        None if ending.manner == BootManner.OPEN and not ends_early else _last_sign_of_life(view, life, ending)
    )
    yield Interval(
        subject,
        "running",
        life.start,
        running_end,
        {"boot_id": opening.boot_id, "kernel": banner.get("release", ""), "kernel_package": banner.get("package", "")},
        opening.evidence[:1],
    )
    next_boot_lines = life.next.evidence[:1] if life.next is not None else ()
    yield Interval(
        subject,
        "ended",
        _last_line(view, life, ending),
        life.next_at,
        _fields_of_end(view, life, ending),
        distinct_lines(*ending.evidence, *next_boot_lines),
    )
    yield from _unarmed_at_end(view, life)
    yield from _watchdog_left_running(view, life)
    if contact := _contact_after_last_line(view, life, ending):
        yield Interval(subject, "outlived_log", life.end, contact.at, {"basis": contact.basis}, contact.evidence)
    elif due := _reset_after_last_line(view, life, ending):
        yield Interval(subject, "watchdog_due", life.end, due, {}, ending.evidence[:1])
    if ending.asked is not None:
        fields = {"by": ending.by, "stage": "requested" if ending.is_only_requested else "begun"}
        yield Interval(subject, "stopping", ending.asked, life.end, fields, ending.evidence[:1])


def _unarmed_at_end(view: TimelineIndex, life: NodeLife) -> Iterator[Interval]:
    """Yield that the watchdog was not armed when a boot ended, with the line that shows it."""
    if life.end is None:
        return
    armed, shown_by = read_watchdog_state(view, life.node, life.end)
    if armed is False:
        yield Interval(f"node:{life.node}", "ended_unarmed", life.end, life.end, {}, shown_by)


def _watchdog_left_running(view: TimelineIndex, life: NodeLife) -> Iterator[Interval]:
    """Yield the kernel's reports of a running watchdog that are among the last lines before the next boot."""
    if life.end is None or life.next is None:
        return
    first_us = life.end.us - 30 * SECOND
    for at, event in view.events_between(life.node, first_us, life.end.us, "kernel_watchdog_not_stopped"):
        yield Interval(f"node:{life.node}", "left_watchdog_running", at, at, {}, event.evidence[:1])


def _fields_of_end(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> Mapping[str, str]:
    """Return the fields of the `ended` interval, which describe how a life ended and what followed."""
    armed = watchdog_armed_at(view, life.node, life.end) if life.end is not None else None
    return {
        "manner": ending.manner,
        "by": ending.by,
        "outcome": _outcome(life, ending),
        "carried_out": "yes" if _is_carried_out(life, ending) else "",
        # A shutdown that hangs until somebody resets the node is also followed by a boot, and can have a wtmp record.
        "completed": "yes" if _is_carried_out(life, ending) and FINAL.intersection(ending.markers) else "",
        "who": ending.who,
        "trigger": _trigger(life, ending),
        "silent_ups": _silent_ups(view, life) if ending.who == "its UPS" else "",
        "cut": "yes" if ending.cut else "",
        "why": ending.why,
        "gap_s": f"{life.next_at.seconds_since(life.end):.0f}"
        if life.next_at is not None and life.end is not None
        else "",
        "markers": " ".join(ending.markers),
        "unclean_markers": " ".join(ending.unclean),
        "armed": {True: "yes", False: "no", None: "unknown"}[armed],
        "expired": "yes" if ending.expired else "no",
        "restarted_by": life.next.by if life.next is not None else "",
        "booted_with": _nodes_booted_with(view, life) if ending.manner == BootManner.UNCLEAN else "",
        "collected": "yes" if view.snapshots_of(life.node, "collect_manifest") else "",
        "boot_to_select": _boot_to_select(view, life),
        "followed": "yes" if life.next is not None else "no",
    }


def _boot_to_select(view: TimelineIndex, life: NodeLife) -> str:
    """Return the boot ID if a wrong clock has put the journal out of order, so that a search by time can fail."""
    return life.opening.boot_id if life.node in view.timeline.misdated_boots else ""


def _trigger(life: NodeLife, ending: BootEnd) -> str:
    """Return what set off a shutdown, as a value of `_TRIGGERS`, or the empty text if it is none of those.

    If only the stops of services suggest a shutdown, the result is `services`, or `undecided` if no boot followed.
    """
    if _outcome(life, ending) == "services_stopped":
        return "undecided"
    is_inferred = ending.manner == BootManner.CLEAN and ending.has_only_service_stops
    return _TRIGGERS.get(ending.who, "services" if is_inferred else "")


def _is_carried_out(life: NodeLife, ending: BootEnd) -> bool:
    """Return whether a clean shutdown was not only requested, but the node also went down."""
    return ending.manner == BootManner.CLEAN and not ending.is_only_requested and _is_shutdown_finished(life, ending)


def _outcome(life: NodeLife, ending: BootEnd) -> str:
    """Return what came of a shutdown: its kind, such as `reboot`, if the logs show that it completed.

    Otherwise the result is, for example, `reboot_requested` or `reboot_begun`, or `services_stopped` if nothing else
    suggests a shutdown. A reboot is complete only once the node is seen again. For other kinds, a final message or a
    wtmp record is enough.
    """
    if ending.manner == BootManner.CLEAN and ending.has_only_service_stops and life.next is None:
        return "services_stopped"  # A restart of these services logs the same lines.
    if ending.is_only_requested:
        return f"{ending.by}_requested"
    is_open_reboot = ending.by in ("reboot", "kexec") and life.next is None
    return f"{ending.by}_begun" if is_open_reboot or not _is_shutdown_finished(life, ending) else ending.by


def _is_shutdown_finished(life: NodeLife, ending: BootEnd) -> bool:
    """Return whether a later boot, a final message or a wtmp record shows that the shutdown is over."""
    return life.next is not None or not {*FINAL, "wtmp_shutdown"}.isdisjoint(ending.markers)


def _silent_ups(view: TimelineIndex, life: NodeLife) -> str:
    """Return the UPS that was unreachable when its daemon shut the node down, or `the UPS` if it has no name.

    The result is empty if the daemon logged no lost contact in the last 30 minutes of the boot, before the shutdown.
    """
    ups_name, end_us = "", life.end.us if life.end is not None else 0
    kinds = ("ups_contact_lost", "ups.contact_back", "ups_shutdown_started")
    for _, event in view.events_between(life.node, end_us - 30 * MINUTE, end_us, *kinds):
        if event.kind == "ups_shutdown_started":
            break
        if event.kind == "ups.contact_back":
            ups_name = ""
        else:
            ups_name = first_field(event, "ups", "ups2", "ups3", "ups4") or ups_name or "the UPS"
    return ups_name


def _log_gaps(view: TimelineIndex, node: str, lives: list[NodeLife]) -> Iterator[Interval]:
    """Yield the long spans in which no complete log holds a line, except those between two boots.

    The field `logs` is `daemons` if logs of single services cover part of the gap, and otherwise `silent`.
    """
    downtimes = [(life.end.us, life.next_at.us) for life in lives if life.end is not None and life.next_at is not None]
    by_span = SpanIndex(downtimes, lambda downtime: (downtime[0] - MINUTE, downtime[1] + 5 * MINUTE))
    pauses = sorted(end.us - start.us for (_, start), (end, _) in itertools.pairwise(view.whole_coverage(node)))
    # Long pauses are normal in a sparse log, such as one that holds only warnings.
    median_pause_us = pauses[len(pauses) // 2] if len(pauses) > 4 else 0
    for (_, start), (end, _) in itertools.pairwise(view.whole_coverage(node)):
        was_off = any(end.us <= back_us + 5 * MINUTE for _, back_us in by_span.around(start))
        if end.us - start.us > max(HOLE_US, 4 * median_pause_us) and not was_off:
            has_daemon_logs = any(not log.whole for log in view.coverage_between(node, start.us + 1, end.us - 1))
            yield Interval(f"node:{node}", "no_log", start, end, {"logs": "daemons" if has_daemon_logs else "silent"})
