"""Windows in which a node was without quorum, and the times when it had lost its quorum device."""

from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.history.by_node import first_lines, for_every_node, group_neighbours, remembered
from pveforensics.history.corosync_runs import DISCONNECTED, corosync_of, corosync_runs
from pveforensics.history.evidence import whole_number
from pveforensics.history.quorum_votes import needed_votes, quorum_by_votes, votes_of
from pveforensics.history.rings import RingMembership, ring_memberships
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval, Snapshot, join_names
from pveforensics.timebase import SECOND, Instant

LOST = ("corosync_quorum_lost", "pmxcfs_quorum_lost")
GAINED = ("corosync_quorum_gained", "pmxcfs_quorum_gained")
_LOSSES = (
    "corosync_quorum_lost",
    "totem_token_lost",
    "totem_leave_not_received",
    "knet_link_down",
    "knet_no_active_links",
    "ha_lock_lost",
    "watchdog_expired",
)
"""What stands beside a real loss of quorum and not beside an orderly stop of the node."""
_STARTS = (
    "ha_daemon_started",
    "watchdog_driver",
    "pmxcfs_started",
    "boot_started",
    "boot_systemd_started",
    "crm_status_changed",
    "lrm_status_changed",
)
_LAG_US = 2 * SECOND
_STOP_US = 10 * SECOND
_HA_ROUNDS_US = 20 * SECOND
_LAST = 1 << 62
_DOUBT_S = 5.0
_SILENT_US = 60 * SECOND
"""So long after its last line a log still tells how things are."""
_NO_NODE = ("0", "0x00000000")  # the row of the quorum device


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """`node:<n>` inquorate and quorum_forced, and `qdevice:<n>` lost."""
    return (*windows_without_quorum(view, node), *_forced_quorum(view, node), *_qdevice(view, node))


def _starts_of_daemons(view: TimelineIndex, node: str) -> Iterator[Instant]:
    for at, event in view.dated_events(node, *_STARTS):
        if event.fields.get("from", "startup") == "startup":
            yield at


class _QuorumChange(Struct, frozen=True):
    """A moment at which the quorum state may change."""

    at: Instant
    what: str
    evidence: tuple[Evidence, ...] = ()
    members: tuple[str, ...] = ()
    seq: int = 0


_OPENED_BY = {
    "start": "start",
    "crash": "corosync_down",
    "pmxcfs_lost_corosync": "corosync_down",
    "corosync_quorum_lost": "lost",
    "pmxcfs_quorum_lost": "lost",
    "crm_waits": "ha",
}
"""Changes after which a node has no quorum, and what is said to have opened the window."""

_CLOSED_BY = {"clean": "stopped", "boot_end": "end_of_boot", "unit_started": "restarted"}
"""Changes after which nothing is known of quorum."""


class _QuorumReader(Struct):
    """What one node's lines tell so far: the open window, or that it has quorum; neither if that is unknown."""

    view: TimelineIndex
    node: str
    starts: SortedTimes
    """When the cluster's daemons started, as far as the log tells: it may begin right behind the start of corosync."""
    is_cut: bool
    """Where lines lack their ends, the first word on quorum may come long after that."""
    done: list[Interval] = field(default_factory=list)
    window: Interval | None = None
    quorate: bool = False
    corosync_stopped: bool = False
    begun: bool = False
    """The log has had a first word on quorum."""

    def read(self, change: _QuorumChange) -> None:
        """Let one change count."""
        what, unknown = change.what, self.window is None and not self.quorate
        if self.corosync_stopped and what.startswith("pmxcfs_"):
            return
        if what in ("members", "shrunk"):
            if self.window is not None:
                self._open(change, "")
            elif self.corosync_stopped or not unknown or (what == "members" and self._is_start(change)):
                return
            elif quorum_by_votes(self.view.cluster, change.members).quorate is False:
                self._open(change, "lost" if what == "shrunk" else "first_line")
            return
        self.corosync_stopped = what == "clean"
        if what in _CLOSED_BY:
            self._close(change, _CLOSED_BY[what])
        elif what in _OPENED_BY:
            if what != "start" or not self.is_cut:  # the word that quorum came is a long one
                self._open(change, self._opened_by(what))
        elif what == "pmxcfs_joined":
            if unknown:
                self._open(change, "start")
        else:
            if unknown and not self.begun and what in GAINED and not self._is_start(change):
                self._open(change, "first_line")  # until then it had none
            self._close(change, "gained")
            self.quorate = True

    def _opened_by(self, what: str) -> str:
        """Return what opens the window. A failure of corosync is a loss only if the node was seen with quorum."""
        return "corosync_failed" if what == "crash" and not self.quorate else _OPENED_BY[what]

    def _is_start(self, change: _QuorumChange) -> bool:
        return self.is_cut or self.starts.any_between(change.at.us - _SILENT_US, change.at.us + _SILENT_US // 2)

    def _open(self, change: _QuorumChange, why: str) -> None:
        members = " ".join(change.members)
        if self.window is None:
            start = None if why == "first_line" else change.at
            fields = {"opened_by": why, "closed_by": "", "members": members}
            self.window = Interval(f"node:{self.node}", "inquorate", start, None, fields, change.evidence[:4])
        elif not self.window.fields["members"]:
            self.window = replace(self.window, fields={**self.window.fields, "members": members})
        self.quorate, self.begun = False, True

    def _close(self, change: _QuorumChange, why: str) -> None:
        if self.window is not None:
            evidence = tuple(dict.fromkeys(self.window.evidence + change.evidence[:2]))
            self.done.append(
                replace(self.window, end=change.at, fields={**self.window.fields, "closed_by": why}, evidence=evidence)
            )
        self.window, self.quorate, self.begun = None, False, True


@remembered
def windows_without_quorum(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """The windows of one node, by start."""
    reader = _QuorumReader(view, node, SortedTimes.build(_starts_of_daemons(view, node)), view.is_cut(node))
    changes = sorted(_quorum_changes(view, node), key=lambda change: (change.at.us, change.seq))
    gained_us = -_LAG_US
    for change in changes:
        if change.what == "corosync_quorum_gained":
            gained_us = change.at.us
        # pmxcfs still tells what corosync has left behind
        if not (change.what == "pmxcfs_quorum_lost" and reader.quorate and change.at.us - gained_us <= _LAG_US):
            reader.read(change)
    windows = [*reader.done, reader.window] if reader.window is not None else reader.done
    found, cluster = [], view.cluster
    for window in _add_dumps(view, node, windows, changes):
        names = tuple(window.fields["members"].split())
        votes = str(votes_of(cluster, names)) if names and cluster.expected_votes else ""
        numbers = {"votes": votes, "expected": str(cluster.expected_votes or ""), "needed": str(cluster.quorum or "")}
        found.append(replace(window, fields={**numbers, **window.fields}))
    return tuple(found)


def _quorum_changes(view: TimelineIndex, node: str) -> Iterator[_QuorumChange]:
    """All moments of a node that bear on its quorum."""
    runs, start = corosync_runs(view, node), "start" if corosync_of(view, node) else "unit_started"
    for run in runs:
        if run.start is not None:
            yield _QuorumChange(run.start, start, run.evidence[:1], seq=run.start_seq)
        if run.end is not None and run.ended in ("clean", "crash"):
            yield _QuorumChange(run.end, run.ended, run.evidence[-1:], seq=run.end_seq)
    yield from _earlier_failures(view, node)
    for boot in view.boots_of(node):
        end = boot.end or boot.next_start
        if boot.manner != "open" and end is not None:
            yield _QuorumChange(
                _reset_after(view, node, end, boot.next_start) or end, "boot_end", boot.evidence[:1], seq=_LAST
            )
    for at, event in view.dated_events(node, "corosync_quorum_lost", "corosync_quorum_gained"):
        yield _QuorumChange(at, event.kind, event.evidence, seq=event.seq)
    for at, event in view.dated_events(
        node, "ha_lock_acquired"
    ):  # pmxcfs gives none without quorum, whatever an excerpt leaves out
        yield _QuorumChange(at, event.kind, event.evidence, seq=event.seq)
    yield from _from_pmxcfs(
        view, node, SortedTimes.build(run.end for run in runs if run.ended == "clean" and run.end is not None)
    )
    if not runs and not any({"pmxcfs", "corosync"} & log.programs for log in view.coverage_of(node)):
        yield from _from_ha_manager(view, node)
    for ring in ring_memberships(view, node):
        if ring.by_corosync:
            yield _QuorumChange(
                ring.settled or ring.at,
                "shrunk" if ring.departed else "members",
                ring.evidence[:2],
                ring.members,
                _LAST,
            )


def _from_ha_manager(view: TimelineIndex, node: str) -> Iterator[_QuorumChange]:
    """Yield what the states of the CRM show about quorum (CRM.pm `work`)."""
    for at, event in view.dated_events(node, "crm_status_changed"):
        before, after = event.fields.get("from"), event.fields.get("to")
        if (before, after) == ("slave", "wait_for_quorum"):
            # A standby CRM waits if it sees no quorum or has no HA service left.
            yield _QuorumChange(at, "crm_waits", event.evidence, seq=event.seq)
        elif (before, after) == ("lost_manager_lock", "wait_for_quorum") and _keeps_waiting(view, node, at):
            losses = view.dated_events(node, "ha_lock_lost")
            recent = ((lost_at, lost) for lost_at, lost in losses if 0 <= at.us - lost_at.us <= _HA_ROUNDS_US)
            since, first = next(recent, (at, event))
            yield _QuorumChange(since, "crm_waits", first_lines((first, event), 2), seq=first.seq)
        elif before == "wait_for_quorum" and after in ("slave", "master"):
            yield _QuorumChange(at, "crm_goes_on", event.evidence, seq=event.seq)


def _keeps_waiting(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a former master stayed in `wait_for_quorum`. With quorum, it leaves that state in its next round."""
    until_us = at.us + _HA_ROUNDS_US
    changes = view.dated_events(node, "crm_status_changed")
    if any(at.us <= then.us <= until_us and event.fields.get("from") == "wait_for_quorum" for then, event in changes):
        return False
    is_read_only = view.times_of(node, "etc_pve_read_only").any_between(at.us - _HA_ROUNDS_US, until_us)
    last = view.last_sign(node)
    return is_read_only or (last is not None and last.us > until_us)


def _earlier_failures(view: TimelineIndex, node: str) -> Iterator[_QuorumChange]:
    """Yield the failures of a restart loop that only systemd shows, before the first exit that it logged in full."""
    runs = corosync_runs(view, node)
    if not runs or corosync_of(view, node) or runs[0].start is not None or runs[0].ended != "crash":
        return
    exited = runs[0].end
    for at, event in view.dated_events(node, "service.failed"):
        is_failed_start = (event.fields.get("unit"), event.fields.get("result")) == ("corosync.service", "exit-code")
        if is_failed_start and exited is not None and at < exited:
            yield _QuorumChange(at, "crash", event.evidence, seq=event.seq)


def _reset_after(view: TimelineIndex, node: str, end: Instant, next_start: Instant | None) -> Instant | None:
    """When the kernel's watchdog reset the node, if its multiplexer let it run out right before the log's end.

    It resets 10 s after the last keepalive (pve-ha-manager:src/watchdog-mux.c `watchdog_timeout`); the multiplexer feeds
    it every second until it expires, and the kernel once more as the device is closed (`watchdog did not stop!`,
    linux:drivers/watchdog/watchdog_dev.c).
    """
    last: Instant | None = None
    for at, event in view.dated_events(node, "watchdog_expired", "watchdog_client_died", "kernel_watchdog_not_stopped"):
        if 0 <= end.us - at.us <= 15 * SECOND:
            fed = at if event.kind == "kernel_watchdog_not_stopped" else at.plus(-0.5)
            last = fed if last is None or event.kind == "kernel_watchdog_not_stopped" else last
    if last is None:
        return None
    reset = replace(last.plus(10.0), error_us=max(last.error_us, SECOND))
    return reset if reset.us >= end.us and (next_start is None or reset.us <= next_start.us) else None


def _from_pmxcfs(view: TimelineIndex, node: str, stops: SortedTimes) -> Iterator[_QuorumChange]:
    """Pmxcfs' words; it also says `lost` as its corosync stops, and `has quorum` as it starts itself."""
    clean_ends = SortedTimes.build(
        boot.end for boot in view.boots_of(node) if boot.manner == "clean" and boot.end is not None
    )
    corosync_is_logged = any(event.at is not None for event in corosync_of(view, node))
    # the ends that lines of a cut log lack may have told that corosync was stopped: then something else must tell of a loss
    losses = SortedTimes.build(at for at, _ in view.dated_events(node, *_LOSSES)) if view.is_cut(node) else None
    cut, joins, gained = (
        SortedTimes.build(at for at, _ in view.dated_events(node, *kinds))
        for kinds in ((DISCONNECTED,), ("pmxcfs_cluster_info", "pmxcfs_started"), ("pmxcfs_quorum_gained",))
    )
    for at, event in view.dated_events(node, "pmxcfs_quorum_lost", "pmxcfs_quorum_gained", "pmxcfs_cluster_info"):
        what = event.kind
        if what == "pmxcfs_quorum_lost":
            without_corosync = cut.any_between(at.us - _LAG_US, at.us + _LAG_US)
            goes_down = clean_ends.any_between(at.us - _STOP_US, at.us + 120 * SECOND)
            if stops.any_between(at.us - _STOP_US, at.us + _STOP_US) or (without_corosync and corosync_is_logged):
                continue
            if (goes_down and without_corosync) or (
                losses is not None and not losses.any_between(at.us - _SILENT_US, at.us + _SILENT_US)
            ):
                continue
            what = "pmxcfs_lost_corosync" if without_corosync else what
        elif what == "pmxcfs_quorum_gained":
            what = "pmxcfs_joined_quorate" if joins.any_between(at.us - _LAG_US, at.us) else what
        elif corosync_is_logged or gained.any_between(at.us, at.us + _LAG_US):
            continue
        else:
            what = "pmxcfs_joined"
        yield _QuorumChange(at, what, event.evidence, seq=event.seq)


def _add_dumps(view: TimelineIndex, node: str, windows: list[Interval], changes: list[_QuorumChange]) -> list[Interval]:
    """Add command output as evidence for the window that contains it, or as its own window if the log has none."""
    found = list(windows)
    for dump in _usable_dumps(view, node):
        at = dump.at
        index = next((k for k, window in enumerate(found) if at is not None and _is_inside(window, at)), None)
        if index is not None:
            found[index] = _apply_dump(found[index], dump)
            continue
        if quorum_in_dump(dump) or _log_tells_state(view, node, changes, at):
            continue
        by_dumps = [window for window in found if window.fields["opened_by"] == "dump"]
        if any(window.end is None for window in by_dumps):
            continue
        had_quorum = bool(by_dumps) or any(change.what in GAINED for change in changes)
        found.append(_window_of_dump(view, dump, at if had_quorum else None))
    return found


def _usable_dumps(view: TimelineIndex, node: str) -> list[Snapshot]:
    """Return the node's dumps that state its quorum, by time, with the undated ones last.

    A dump without quorum is left out if another one shows quorum and the two cannot be ordered, because either may be
    the present state.
    """
    dumps = [dump for dump in view.snapshots_of(node) if quorum_in_dump(dump) is not None]
    quorate = [dump for dump in dumps if quorum_in_dump(dump)]
    if quorate:
        dumps = [dump for dump in dumps if dump.at is not None]
    if any(dump.at is None for dump in quorate):
        dumps = [dump for dump in dumps if quorum_in_dump(dump)]
    return sorted(dumps, key=lambda dump: dump.at.us if dump.at is not None else _LAST)


def _apply_dump(window: Interval, dump: Snapshot) -> Interval:
    """Return the window as a dump from within it confirms or ends it."""
    if not quorum_in_dump(dump):
        return replace(window, evidence=window.evidence + dump.evidence[:1])
    if window.end is not None:
        return window
    return replace(window, end=dump.at, fields={**window.fields, "closed_by": "dump"})


def _window_of_dump(view: TimelineIndex, dump: Snapshot, start: Instant | None) -> Interval:
    """Return the open window that a dump without quorum shows."""
    rows = dump.rows if dump.kind != "ha_status" else ()  # The HA status lists agents and guests, not members.
    members = {
        view.resolve(who)
        for row in rows
        if (who := row.get("nodeid") or row.get("name")) and who not in _NO_NODE and row.get("online") != "no"
    }
    fields = {"opened_by": "dump", "closed_by": "", "members": " ".join(sorted(members)), **_votes_in_dump(dump)}
    return Interval(f"node:{dump.node}", "inquorate", start, None, fields, dump.evidence[:1])


def _votes_in_dump(dump: Snapshot) -> dict[str, str]:
    """`votes`, `expected` and `needed` as `pvecm status` counts them, if it does."""
    votes, expected = (dump.fields.get(name, "") for name in ("total", "expected_votes"))
    needed = dump.fields.get("quorum") or str(needed_votes(whole_number(expected)))
    return {"votes": votes, "expected": expected, "needed": needed} if votes and expected else {}


def dumps_that_contradict(view: TimelineIndex) -> Iterator[tuple[Snapshot, bool, Instant]]:
    """The dumps that contradict the log of their node by more than a few seconds, with what they say and when."""
    for dump in view.timeline.snapshots:
        says, at = quorum_in_dump(dump), dump.at
        if says is None or at is None or not _log_tells_state(view, dump.node, _quorum_changes(view, dump.node), at):
            continue
        windows = [w for w in windows_without_quorum(view, dump.node) if w.fields["opened_by"] != "dump"]
        inside = [[_is_inside(window, at.plus(doubt)) for doubt in (-_DOUBT_S, 0, _DOUBT_S)] for window in windows]
        if any(each[0] and each[2] for each in inside) if says else not any(map(any, inside)):
            yield dump, says, at


def _log_tells_state(view: TimelineIndex, node: str, changes: Iterable[_QuorumChange], at: Instant | None) -> bool:
    """True if the log tells the state at the dump's moment: any word of it before, if it goes on until then, or any at all if the dump has no time."""
    if at is not None and not any(
        each.start.us <= at.us <= each.end.us + _SILENT_US for each in view.coverage_of(node)
    ):
        return False
    return any(change.what in (*LOST, *GAINED, "start") and (at is None or change.at.us <= at.us) for change in changes)


def quorum_in_dump(dump: Snapshot) -> bool | None:
    """What a status dump says of quorum; None if it says nothing."""
    return {"yes": True, "no": False}.get(dump.fields.get("quorate", ""))


def _is_inside(window: Interval, at: Instant) -> bool:
    """True if the moment lies in the interval, with a second to spare."""
    slack = SECOND + at.error_us
    return (window.start is None or window.start.us - slack <= at.us) and (
        window.end is None or at.us <= window.end.us + slack
    )


def _forced_quorum(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the times from a lowering of the expected votes (`pvecm expected`) until more nodes joined."""
    for window, members, grown in forced_quorums(view, node):
        fields = {"votes": window.fields["votes"], "needed": window.fields["needed"], "members": join_names(members)}
        yield Interval(f"node:{node}", "quorum_forced", window.end, grown, fields, window.evidence[-3:])


def forced_quorums(view: TimelineIndex, node: str) -> Iterator[tuple[Interval, tuple[str, ...], Instant | None]]:
    """Yield each loss of quorum that ended without enough votes, the members at that time, and when more joined."""
    rings = [ring for ring in ring_memberships(view, node) if ring.by_corosync]
    for window in windows_without_quorum(view, node):
        is_regained = (window.fields["opened_by"], window.fields["closed_by"]) == ("lost", "gained")
        if window.end is None or window.start is None or not is_regained:
            continue
        before = [ring for ring in rings if ring.at.us <= window.end.us + _LAG_US]
        members = before[-1].members if before else ()
        could_be = quorum_by_votes(view.cluster, members)
        if not members or could_be.quorate is not False or not could_be.firm:
            continue
        yield window, members, _next_growth(rings, window.end, len(members))


def _next_growth(rings: Sequence[RingMembership], since: Instant, size: int) -> Instant | None:
    return next((ring.at for ring in rings if ring.at.us > since.us + _LAG_US and len(ring.members) > size), None)


def _qdevice(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """From the first word of a lost quorum device to the last; what follows within two tries belongs together."""
    kinds = (
        "qdevice_lost",
        "qdevice_server_timeout",
        "qdevice_connect_failed",
        "qdevice_disconnected",
        "qdevice_tls_failure",
    )
    stops = SortedTimes.build(run.end for run in corosync_runs(view, node) if run.end is not None)

    def belongs(group: list[tuple[Instant, Event]], item: tuple[Instant, Event]) -> bool:
        last, at = max((event.last or begin).us for begin, event in group[-4:]), item[0].us
        # corosync-qdevice tries again every 8 s by default (heartbeat 0.8 of its 10 s timeout)
        return at - last <= 80 * SECOND and not stops.any_between(last + 1, at)

    for group in group_neighbours(view.dated_events(node, *kinds), belongs):
        yield _qdevice_outage(view, node, group, stops)


def _qdevice_outage(view: TimelineIndex, node: str, group: list[tuple[Instant, Event]], stops: SortedTimes) -> Interval:
    """Return the interval of QDevice errors that belong together."""
    lines = first_lines((event for _, event in group[:3]), 3)
    end = max(event.last or at for at, event in group)
    # Only a connected client can miss an echo reply, so each such line is an outage of its own.
    outages = sum(event.count for _, event in group if event.kind == "qdevice_server_timeout")
    # Only the retries repeat while the device is unreachable, so only their end shows that it is back.
    is_quiet = group[-1][1].kind == "qdevice_connect_failed" and view.covered(node, end, end.plus(120))
    is_stopped = stops.any_between(end.us, end.us + 120 * SECOND)
    fields = {"lines": str(len(group)), "closed_by": "quiet" if is_quiet and not is_stopped else "last_message"}
    fields["repeated"] = str(outages) if outages > 1 else ""
    return Interval(f"qdevice:{node}", "lost", group[0][0], end, fields, lines)
