"""Tracks the HA daemons by their `status change A => B` messages, the LRM's watchdog, and watchdog-mux.

The periods in which HA was disarmed come from the messages of both daemons and from `ha-manager status`.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct, field

from pveforensics.index.by_node import first_lines, for_every_node, group_neighbours, remembered
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval, Snapshot
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning


class DaemonStates(Struct):
    """The current state of a daemon while its log is read, and the intervals of its earlier states."""

    subject: str
    found: list[Interval] = field(default_factory=list)
    state: str = ""
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()

    def change(self, at: Instant, event: Event) -> None:
        """Apply a status change. If no earlier line showed the previous state, its start is unknown."""
        before, after = event.fields.get("from", ""), event.fields.get("to", "")
        if before == "startup":
            self.leave(at, ClosedBy.RESTART)  # This is a new process, so the old one had ended by now.
        elif self.state != before:
            self.leave(None, ClosedBy.LINES_MISSING)
            self.state, self.since, self.evidence = before, None, event.evidence[:1]
        self.leave(at, ClosedBy.CHANGE, after, event.evidence)
        self.state, self.since, self.evidence = after, at, event.evidence[:1]

    def leave(self, at: Instant | None, why: ClosedBy, to: str = "", evidence: tuple[Evidence, ...] = ()) -> None:
        """End the current state, if there is one, and record its interval."""
        if self.state:
            fields, lines = self.describe_end(why, to, evidence[:1])
            self.found.append(Interval(self.subject, self.state, self.since, at, fields, self.evidence + lines))
        self.state, self.since, self.evidence = "", None, ()

    def describe_end(
        self, why: ClosedBy, _to: str, _line: tuple[Evidence, ...]
    ) -> tuple[dict[str, str], tuple[Evidence, ...]]:
        """Return the fields and the additional evidence for a state that ends."""
        return {"closed_by": why}, ()


def events_and_boot_ends(view: TimelineIndex, node: str, *kinds: str) -> Iterator[tuple[Instant | None, Event | None]]:
    """Yield the events of these kinds in order, and `(last sign of life, None)` wherever a boot ended."""
    ends = [(boot.next_start or boot.end, boot.end) for boot in view.boots_of(node) if boot.has_ended]
    marks: list[tuple[int, int, Instant | None, Event | None]] = [
        (at.us, 1, at, event) for at, event in view.dated_events(node, *kinds)
    ]
    # A mark is a time, a rank that orders marks with equal times, and the pair to yield.
    # An event at the time of the next start belongs to the next boot, but a boot's last line belongs to that boot.
    marks += [(cut.us, 0 if cut is not end else 2, end, None) for cut, end in ends if cut is not None]
    return ((at, event) for _, _, at, event in sorted(marks, key=lambda mark: mark[:2]))


_KINDS = (
    "lrm_status_changed",
    "ha_watchdog_armed",
    "ha_watchdog_disarmed",
    "ha_disarmed_node",
    "ha_daemon_stopped",
    "lrm_fence_requested",
    "ha_lock_lost",
    "lrm_exit_without_lock",
)


class _LrmReader(DaemonStates):
    """The state of the LRM and of its watchdog while its log is read. `armed` is None while it is unknown."""

    armed: bool | None = None
    armed_since: Instant | None = None
    armed_by: tuple[Evidence, ...] = ()

    def describe_end(
        self, why: ClosedBy, to: str, line: tuple[Evidence, ...]
    ) -> tuple[dict[str, str], tuple[Evidence, ...]]:
        """Return the fields of an ending state. For a lost lock, they include `regained` and `armed` (the watchdog)."""
        fields: dict[str, str] = {"closed_by": why, "to": to}
        if self.state == "lost_agent_lock":
            fields |= {"regained": "yes" if to else "no", "armed": "no" if self.armed is False else "yes"}
        return fields, line

    def arm(self, at: Instant | None, event: Event) -> None:
        """Record that the watchdog is armed. `at` is None if it was armed before the log begins."""
        if not self.armed:
            self.armed, self.armed_since, self.armed_by = True, at, event.evidence[:1]

    def disarm(self, at: Instant | None, why: ClosedBy, evidence: tuple[Evidence, ...] = ()) -> None:
        """Record that the watchdog was closed or that the boot ended."""
        if self.armed:
            self.found.append(
                Interval(self.subject, "armed", self.armed_since, at, {"closed_by": why}, self.armed_by + evidence[:1])
            )
        self.armed, self.armed_since, self.armed_by = False, None, ()

    def read(self, at: Instant, event: Event) -> bool:
        """Apply one LRM message, and return whether it shows the state of the watchdog."""
        match event.kind:
            case "lrm_status_changed":
                self._change_with_watchdog(at, event)
            case "ha_watchdog_armed":
                self.arm(at, event)
            # An LRM that loses its agent lock had armed the watchdog. This matters only while that is unknown.
            case "ha_lock_lost":
                if self.armed is not None or not event.fields.get("lock", "").startswith("ha_agent_"):
                    return False
                self.arm(None, event)
            case "lrm_exit_without_lock":
                self.leave(at, ClosedBy.STOPPED, evidence=event.evidence)
                return False
            # The remaining messages all end the updates of the watchdog.
            case _:
                if event.kind == "ha_daemon_stopped":
                    self.leave(at, ClosedBy.STOPPED, evidence=event.evidence)
                # A watchdog that is being closed must have been armed before the log begins.
                elif self.armed is None and event.kind == "ha_watchdog_disarmed":
                    self.arm(None, event)
                self.disarm(at, ClosedBy.CLOSED, event.evidence)
        return True

    def _change_with_watchdog(self, at: Instant, event: Event) -> None:
        """Apply a status change and what it implies for the watchdog, which is armed while the LRM is active."""
        before, after = event.fields.get("from", ""), event.fields.get("to", "")
        # A new LRM has not armed the watchdog, so unknown becomes False. One left armed by its predecessor stays so.
        if before == "startup":
            self.armed = bool(self.armed)
        # The log begins in a state in which the watchdog is armed, so the time of arming is unknown.
        elif not self.state and before in {"active", "maintenance", "lost_agent_lock"}:
            self.arm(None, event)
        self.change(at, event)
        if after in ("active", "lost_agent_lock"):
            self.arm(at if after == "active" else None, event)
        elif after == "wait_for_agent_lock":
            self.disarm(at, ClosedBy.IDLE, event.evidence)


def is_lrm_line(event: Event) -> bool:
    """Return whether the LRM logged the event.

    The CRM also logs `watchdog closed (disabled)` when it loses quorum, but that does not disarm the node's watchdog.
    """
    if event.program:
        return event.program.lower() == "pve-ha-lrm"
    return event.fields.get("daemon", "lrm") == "lrm" and not event.kind.startswith("crm_")


def watchdog_armed_at(view: TimelineIndex, node: str, moment: Instant) -> bool | None:
    """Return whether the LRM's watchdog was armed at a time, or None if the LRM's messages do not show it."""
    return read_watchdog_state(view, node, moment)[0]


def read_watchdog_state(view: TimelineIndex, node: str, moment: Instant) -> tuple[bool | None, tuple[Evidence, ...]]:
    """Return whether the LRM's watchdog was armed at a moment, with the last LRM line or boot that shows it."""
    state = _watchdog_states(view, node).last_until(moment.us)
    return (state.is_armed, state.shown_by) if state else (None, ())


class _WatchdogState(Struct, frozen=True):
    """Whether the LRM's watchdog was armed from a time on, and the line that shows it."""

    since: Instant
    is_armed: bool | None
    shown_by: tuple[Evidence, ...]


@remembered
def _watchdog_states(view: TimelineIndex, node: str) -> TimeSequence[_WatchdogState]:
    """Return the state of the watchdog after each boot and LRM line, from the first line that shows it."""
    reader = _LrmReader("")
    is_known = False
    shown_by: tuple[Evidence, ...] = ()
    states = []
    for at, event in view.dated_events(node, *_KINDS, "boot_started", "boot_separator"):
        if event.kind in ("boot_started", "boot_separator"):
            reader = _LrmReader("", armed=False)
            shown_by = event.evidence[:1]
        elif is_lrm_line(event) and reader.read(at, event):
            is_known = True
            shown_by = event.evidence[:1]
        if is_known:
            states.append(_WatchdogState(at, reader.armed, shown_by))
    return TimeSequence(states, lambda state: state.since)


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the LRM's states and `armed` for `ha:<n>`, and `watchdog_expiring` for `node:<n>`."""
    return (*_states_of_lrm(view, node), *near_resets(view, node))


def _states_of_lrm(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the states of one node's LRM, and the periods in which its watchdog was armed."""
    reader = _LrmReader(f"ha:{node}")
    for at, event in events_and_boot_ends(view, node, *_KINDS):
        if event is None:
            reader.leave(at, ClosedBy.BOOT_END)
            reader.disarm(at, ClosedBy.BOOT_END)
        elif at is not None and is_lrm_line(event):
            reader.read(at, event)
    reader.leave(None, ClosedBy.NOTHING)
    reader.disarm(None, ClosedBy.NOTHING)
    return reader.found


_WARNINGS = ("watchdog_about_to_expire", "watchdog_fence_averted", "watchdog_client_removed")
_RESETS = ("watchdog_expired", "watchdog_client_died", "softdog_reboot")
"""After one of these, the machine is inevitably reset within seconds."""


def near_resets(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the periods in which the watchdog was about to reset a node, from the first warning or the expiry.

    `outcome` is `expired`, `averted`, `unknown`, or `quoted` if the lines have no timestamps.
    """
    # `watchdog did not stop!` is omitted because clean shutdowns log it too (linux:drivers/watchdog/watchdog_dev.c).
    signs = view.dated_events(node, *_WARNINGS, "watchdog_expired", "watchdog_client_died", "watchdog_mux_exit_active")
    for countdown in group_neighbours(signs, _continues_countdown):
        _, first_event = countdown[0]
        # The removal of a client can end a countdown, but it does not begin one.
        if first_event.kind != "watchdog_client_removed":
            yield _describe_countdown(view, node, countdown)
    quoted = [event for event in view.events_of(node, *_RESETS) if event.at is None]
    if quoted and not any(view.dated_events(node, *_RESETS)):  # A dated line may report the same reset.
        fields = {"outcome": "quoted", "why": "the log lines have no timestamps", "client": ""}
        yield Interval(f"node:{node}", "watchdog_expiring", None, None, fields, first_lines(quoted, 4))


def _continues_countdown(countdown: Sequence[tuple[Instant, Event]], line: tuple[Instant, Event]) -> bool:
    """Return whether a line belongs to an unresolved countdown. The watchdog resets within a minute or not at all."""
    (at, _), (first, _), (previous, _) = line, countdown[0], countdown[-1]
    if at.us - previous.us > 20 * SECOND or at.us - first.us > MINUTE:
        return False
    _, averted = _late_clients(countdown)
    return averted is None


def _describe_countdown(view: TimelineIndex, node: str, countdown: Sequence[tuple[Instant, Event]]) -> Interval:
    """Return the interval of one watchdog countdown, with its outcome and the clients that were late."""
    since, _ = countdown[0]
    clients, averted = _late_clients(countdown)
    expired = next((at for at, event in countdown if event.kind not in _WARNINGS), None)
    if expired is not None:
        outcome, why = "expired", ""
    elif averted is not None or _has_outlived_countdown(view, node, since):
        outcome, why = "averted", ""
    else:
        outcome, why = "unknown", "the log ends before the outcome is recorded"
    fields = {"outcome": outcome, "why": why, "client": " ".join(sorted(clients - {""}))}
    lines = first_lines((event for _, event in countdown), 4)
    return Interval(f"node:{node}", "watchdog_expiring", since, expired or averted, fields, lines)


def _has_outlived_countdown(view: TimelineIndex, node: str, since: Instant) -> bool:
    """Return whether a node kept running for a minute after a warning, which shows that it was not reset."""
    boot = view.boot_at(node, since)
    last_sign = boot.end if boot is not None else view.last_sign(node)
    return last_sign is not None and last_sign.us - since.us >= MINUTE


def _late_clients(countdown: Iterable[tuple[Instant, Event]]) -> tuple[set[str], Instant | None]:
    """Return the clients that watchdog-mux is still waiting for, and when the reset was averted, if it was.

    The reset is averted when the last late client responds or is removed before the expiry. A message that names no
    client applies to all of them.
    """
    late: set[str] = set()
    for at, event in countdown:
        client = event.fields.get("client", "")
        if event.kind == "watchdog_about_to_expire":
            late.add(client)
        elif event.kind not in _WARNINGS:
            break
        else:
            late.discard(client)
            if not late or not client:
                return late, at
    return late, None


@remembered
def times_disarmed(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `ha:cluster` disarmed, from the first sign of it until the master or a watchdog is armed again."""
    armed = SortedTimes.build(_times_armed(view))
    logged = [(at, event.evidence[:1]) for at, event in view.events_of_all("ha_disarmed", "ha_disarmed_node")]
    listed = [sign for dump in view.dumps("ha_status") for sign in _signs_in_status(view, dump)]
    states = (dump for dump in view.dumps("manager_status") if dump.fields.get("disarm"))
    listed += ((dump.at.meant_as(Meaning.OUTPUT), dump.evidence[:1]) for dump in states if dump.at)
    found: dict[Instant | None, Interval] = {}
    for at, lines in sorted((*logged, *listed), key=lambda sign: sign[0].us):
        end = armed.after(at.us)
        found.setdefault(end, Interval("ha:cluster", "disarmed", at, end, {}, lines))
    return tuple(found.values())


def still_disarmed(view: TimelineIndex) -> Interval | None:
    """Return the period of disarmed HA that lasts to the end of the logs, if there is one."""
    return next((period for period in times_disarmed(view) if period.end is None), None)


def resource_mode(view: TimelineIndex) -> str:
    """Return `freeze` or `ignore` if the status or the log of the manager shows how disarmed HA treats its resources."""
    rows = (row for dump in view.dumps("ha_status") for row in dump.rows if row["type"] in ("master", "fencing"))
    texts = [row["text"] for row in rows] + [dump.fields.get("disarm", "") for dump in view.dumps("manager_status")]
    modes = (re.search(r"mode\W+(freeze|ignore)", text) for text in texts)
    if listed := next((mode[1] for mode in modes if mode), ""):
        return listed
    last_order = max(view.events_of_all("ha_disarm_freeze"), key=lambda order: order[0], default=None)
    if last_order is None:
        return ""
    return "freeze" if last_order[1].fields.get("sid") else "ignore"


def guests_set_aside(view: TimelineIndex) -> set[str]:
    """Return the guests that the master froze while they were started, or stopped tracking, when it was disarmed."""
    orders = (order.fields for _, order in view.events_of_all("ha_disarm_freeze"))
    return {order.get("sid") or order["sid2"] for order in orders if order.get("state", "") in ("", "started")}


def _times_armed(view: TimelineIndex) -> Iterator[Instant]:
    """Yield the times at which a log or the master's status shows HA armed. The master's log may be missing."""
    yield from (at for at, _ in view.events_of_all("ha_rearmed", "ha_watchdog_armed"))
    for dump in view.dumps("ha_status"):
        if dump.fields.get("fencing", "").startswith(("armed", "standby")):
            masters = (row for row in dump.rows if row["type"] == "master")
            yield from filter(None, (row_time(view, dump.node, row.get("at", "")) for row in masters))


def _signs_in_status(view: TimelineIndex, dump: Snapshot) -> Iterator[tuple[Instant, tuple[Evidence, ...]]]:
    """Yield the timestamp of each daemon that a status lists as disarmed. That of a lost node precedes its loss."""
    is_disarmed = dump.fields.get("fencing", "").startswith(("disarmed", "disarming"))
    for row in dump.rows:
        is_disarmed_lrm = row["type"] == "lrm" and row["status"] == "disarm mode"
        is_disarmed_master = row["type"] == "master" and (is_disarmed or row.get("detail", "").startswith("- disarmed"))
        if (is_disarmed_lrm or is_disarmed_master) and (at := row_time(view, dump.node, row.get("at", ""))):
            yield at.meant_as(Meaning.OUTPUT), lines_of_rows(dump, row)
