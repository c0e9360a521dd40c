"""The record of each guest: where it was, when it was down, and its state at the end of the logs.

The trackers establish these facts as intervals. Later stages ask the record, so that they all give the same answer.
"""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import chain

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.model import LAPSED_AT, GuestAtEnd, GuestState, History, Interval, NodeAtEnd, NodeState
from pveforensics.timebase import DAY, FOREVER_US, Instant

_RUNNING_NODES = (NodeState.ONLINE, NodeState.NO_QUORUM, NodeState.CLUSTER_STOPPED)
_KILLED = ("killed", "crashed")
_START_TAKES_S = 3.0
_LISTING_HOLDS_S = 300.0
"""Command output that is at most this much older than the last log line shows the state at the end."""


class EndOfLogs(Struct, frozen=True):
    """When the logs end, and the state of each node by then. `has_logs` is false if there is only command output."""

    at: Instant | None
    nodes: Mapping[str, NodeAtEnd]
    has_logs: bool = True


class GuestRecord(Struct, frozen=True):
    """What the bundle shows about one guest. Each sequence is in order of time, and downtimes do not overlap.

    `stays` are the periods on one node, `runs` the time since the last start or migration, and `listings` the command
    output that is newer than every log line about the guest.
    """

    guest: str
    name: str = ""
    configured_on: str = ""
    is_template: bool = False
    stays: Sequence[Interval] = ()
    downtimes: Sequence[Interval] = ()
    runs: Sequence[Interval] = ()
    listings: Sequence[Interval] = ()
    before_first_start: Sequence[Interval] = ()
    first_run: Sequence[Interval] = ()
    """The time for which a guest was running from before the logs begin."""
    idle: Sequence[Interval] = ()
    """The time for which a guest without a logged stop is known to have been stopped."""
    pause: Interval | None = None
    """The status that shows the VM paused at the end of the logs."""
    unstarted: Interval | None = None
    """The time since the guest should have started, if it still has not."""

    @property
    def migrations(self) -> list[Interval]:
        """The stays that began with a migration."""
        return [stay for stay in self.stays if stay.fields["arrived_by"] == "migration"]

    @property
    def first_start(self) -> Instant | None:
        """When the guest was started, if that is the first that the logs show of it."""
        is_first = self.stays and self.stays[0].fields["arrived_by"] == "start" and not self.first_run
        return self.stays[0].start if is_first else None

    @property
    def is_listed_as_running(self) -> bool:
        """Whether command output of any age shows the guest running."""
        return any(listing.fields.get("status") != "stopped" for listing in self.listings)

    @property
    def current_stay(self) -> Interval | None:
        """The last stay, unless the guest left that node for one that the logs do not name."""
        return self.stays[-1] if self.stays and self.stays[-1].end is None else None

    @property
    def open_downtime(self) -> Interval | None:
        """The last downtime, if no start ended it."""
        return self.downtimes[-1] if self.downtimes and self.downtimes[-1].end is None else None

    @property
    def last_change(self) -> Interval | None:
        """The period that began when the logs last show the guest going down, starting or migrating."""
        if self.open_downtime or self.runs:
            return self.open_downtime or self.runs[-1]
        if self.downtimes:
            ended = self.downtimes[-1]
            return Interval(ended.subject, "started", ended.end, None, evidence=ended.evidence[-1:])
        stay = self.current_stay
        return stay if stay is not None and stay.fields["arrived_by"] == "start" else None

    @property
    def _listed_node(self) -> str:
        return next((listing.fields["node"] for listing in reversed(self.listings) if listing.start), "")

    @property
    def last_node(self) -> str:
        """The node on which the guest was last listed, logged or configured, or an empty string."""
        logged = self.current_stay.fields["node"] if self.current_stay else ""
        seen = (sighting.fields.get("node", "") for sighting in reversed((*self.listings, *self.runs)))
        downs = (down.fields for down in reversed(self.downtimes))
        ended_on = (fields.get("node_after") or fields.get("node_before", "") for fields in downs)
        tried_on = self.unstarted.node if self.unstarted else ""
        return next(filter(None, chain((self._listed_node, logged, self.configured_on, tried_on), seen, ended_on)), "")

    def node_at(self, at: Instant | None) -> str:
        """Return the node that had the guest at a time, running or not, or an empty string if that is unknown."""
        if at is None:
            return self.last_node
        begun = _count_begun(self.stays, at)
        if begun and overlaps(self.stays[begun - 1], at, at):
            return self.stays[begun - 1].fields["node"]
        if self.stays and not begun:
            return self._node_before_first_stay(at)
        # After a migration to an unknown node, only the last location can be taken from the configuration.
        return self.last_node if begun == len(self.stays) else ""

    def _node_before_first_stay(self, at: Instant) -> str:
        first = self.stays[0]
        if first.fields["arrived_by"] != "start":
            return first.fields["came_from"]
        # A start alone does not show that the guest existed long before.
        is_long_before = first.start is not None and first.start.us - at.us > DAY
        return "" if is_long_before and not self.configured_on else first.fields["node"]

    def nodes_between(self, start: Instant | None, end: Instant | None) -> set[str]:
        """Return the nodes that had the guest at any time of a period, whose edges may be unknown."""
        stays = _overlapping(self.stays, start, end) if start else ()
        return {self.node_at(start), *(stay.fields["node"] for stay in stays)} - {""}

    def was_exposed_to(self, fault: Interval) -> bool:
        """Return whether the guest was on the node of a fault, such as a storage outage, while that lasted.

        The configuration decides unless the logs show a later move, because they may lack the most recent one.
        """
        since = fault.start
        moves = (stay.end or stay.start for stay in self.stays if stay.end or stay.fields["came_from"])
        has_moved = since is not None and any(move is not None and move.us > since.us for move in moves)
        until = Instant(int(fault.fields[LAPSED_AT])) if fault.fields.get(LAPSED_AT) else fault.end
        nodes = self.nodes_between(since, until) if has_moved else set()
        return fault.node in (nodes or {self.configured_on})

    def has_left(self, nodes: Collection[str], since: Instant | None) -> bool:
        """Return whether the guest was on one of these nodes at or after a time, and has moved on to none of them."""
        was_there = since is not None and not self.nodes_between(since, None).isdisjoint(nodes)
        stay = self.current_stay
        return was_there and bool(self.stays) and (stay is None or stay.fields["node"] not in nodes)

    def downtime_at(self, at: Instant) -> Interval | None:
        """Return the downtime that includes a time. None does not mean that the guest was running."""
        return next(iter(_overlapping(self.downtimes, at, at)), None)

    def was_running_at(self, at: Instant) -> bool | None:
        """Return whether the guest was running just before a time, or None if the bundle does not show that."""
        before = Instant(at.us - 1)
        if self.is_template or any(_overlapping(off, before, before) for off in (self.before_first_start, self.idle)):
            return False
        if down := self.downtime_at(before):
            is_edge_unknown = down.start is None or (down.end is None and down is not self.open_downtime)
            return None if is_edge_unknown or down.fields.get("unseen_on") else False
        if down := self.downtime_at(at):
            return None if down.fields.get("presumed") == "yes" else True
        return True if self._was_started_by(before) else None

    def was_seen_running_before(self, at_us: int) -> bool:
        """Return whether a start, a stop or the metrics show that the guest had run before a time."""
        if self.unstarted is not None and self.unstarted.fields.get("has_run"):
            return True
        shown = (down for down in self.downtimes if down.fields.get("presumed") != "yes")
        firsts = (next(shown, None), *self.runs[:1], *self.first_run[:1])
        return any(state and state.start and state.start.us < at_us for state in firsts)

    def was_in_use_at(self, at: Instant) -> bool:
        """Return whether the logs show the guest running before a time, and no user had left it stopped for a day."""
        before = Instant(at.us - 1)
        down = self.downtime_at(before)
        if down is None or down.start is None:
            return self._was_started_by(before)
        return down.fields.get("request") != "stop" or at.us - down.start.us <= DAY

    def _was_started_by(self, at: Instant) -> bool:
        """Return whether a start precedes a time, in the logs or before they begin."""
        if _count_begun(self.downtimes, at) or _count_begun(self.runs, at) or _overlapping(self.first_run, at, at):
            return True
        return any(stay.fields["arrived_by"] == "start" for stay in _overlapping(self.stays, at, at))

    def has_run_during(self, fault: Interval) -> bool:
        """Return whether the guest is known to have run in a fault. It may have been off at both ends, as at boots."""
        start, end = fault.start, fault.end
        until_us = end.us if end else int(fault.fields.get(LAPSED_AT) or FOREVER_US)
        starts = [down.end for down in _overlapping(self.downtimes, start, end)] if start else []
        was_started = any(at and at.us < until_us and self.node_at(at) in ("", fault.node) for at in starts)
        return was_started or any(edge and self.was_running_at(edge) for edge in (start, end))

    def was_down_throughout(self, start: Instant | None, end: Instant | None) -> bool:
        """Return whether one downtime covers a whole period, so that nothing in it can have slowed the guest."""
        down = self.downtime_at(start) if start else self.open_downtime
        return down is not None and (down.end is None or (end is not None and end.us <= down.end.us))

    def diagnosed_state(self) -> GuestAtEnd | None:
        """Return the state of a guest that the collected status shows paused, or stopped when it should have started."""
        if pause := self.pause:
            state = GuestState.HUNG if pause.fields["unwanted"] == "yes" else GuestState.STOPPED
            return GuestAtEnd(self.guest, state, pause.node, None, pause.evidence)
        idle = self.unstarted
        if idle is not None and idle.fields["down"] == "likely":
            return GuestAtEnd(self.guest)
        if idle is None or idle.fields["down"] != "yes":
            return None
        since = None if idle.fields["symptom"] == "stopped" else idle.start
        return GuestAtEnd(self.guest, GuestState.DOWN, idle.node, since, idle.evidence)

    def logged_state(self, end: EndOfLogs) -> GuestAtEnd:
        """Return the state that the last downtime or run shows. A run counts only if its node is still up."""
        if down := self.open_downtime:
            return self._state_after_going_down(down, end)
        if not self.runs or self.runs[-1].fields.get("basis") == "handed_to_lrm":  # An order to start is not a start.
            return GuestAtEnd(self.guest)
        run = self.runs[-1]
        node = end.nodes.get(run.fields.get("node", ""))
        is_listed = run.fields.get("basis") == "listed"  # Command output shows it running, and so its node too.
        if node is None or node.is_unavailable or not (is_listed or node.state in _RUNNING_NODES):
            return GuestAtEnd(self.guest)
        return GuestAtEnd(self.guest, GuestState.RUNNING, node.name, run.start, run.evidence)

    def collected_state(self, end: EndOfLogs) -> GuestAtEnd:
        """Return the state that a list of guests shows. Without one, a guest that has always run is still running."""
        return self.listed_state(end) if self.listings else self._unchanged_state(end)

    def _unchanged_state(self, end: EndOfLogs) -> GuestAtEnd:
        """Return the state of a guest that has neither stopped nor moved since the logs first show it running."""
        run = next((run for run in self.first_run if run.end is None), None) or self._first_start(end)
        node = end.nodes.get(run.fields["node"]) if run and len(self.stays) <= 1 else None
        if run is None or node is None or node.is_unavailable or node.state not in _RUNNING_NODES:
            return GuestAtEnd(self.guest)
        return GuestAtEnd(self.guest, GuestState.RUNNING, node.name, None, run.evidence)

    def _first_start(self, end: EndOfLogs) -> Interval | None:
        """Return the stay that began with a start, unless the guest or its node has been down since."""
        stay = self.current_stay
        if stay is None or stay.start is None or stay.fields["arrived_by"] != "start" or self.downtimes:
            return None
        node = end.nodes.get(stay.fields["node"])
        return stay if node is not None and node.since is not None and node.since <= stay.start else None

    def listed_state(self, end: EndOfLogs) -> GuestAtEnd:
        """Return whether the guest is running or stopped according to command output, such as `qm list`.

        The state is unknown unless the guest is listed exactly once (dated listings take precedence), the output is
        about as recent as the end of the logs, and the listed node is known and not unavailable.
        """
        listings = [listing for listing in self.listings if listing.start] or self.listings
        if len(listings) != 1:
            return GuestAtEnd(self.guest)
        listing = listings[0]
        if listing.start is None:  # Undated output may be older than any log.
            is_current = not end.has_logs
        else:
            is_current = end.at is None or end.at.seconds_since(listing.start) <= _LISTING_HOLDS_S
        node = end.nodes.get(listing.fields["node"])
        if not is_current or node is None or node.is_unavailable:
            return GuestAtEnd(self.guest)
        state = GuestState.STOPPED if listing.fields.get("status") == "stopped" else GuestState.RUNNING
        return GuestAtEnd(self.guest, state, node.name, None, listing.evidence)

    def _state_after_going_down(self, down: Interval, end: EndOfLogs) -> GuestAtEnd:
        """Return the state of a guest for which no start was logged. That alone does not prove that it is still down."""
        node = end.nodes.get(down.fields.get("node_before", ""), NodeAtEnd(""))
        if down.fields.get("removed"):
            return GuestAtEnd(self.guest, GuestState.STOPPED, node.name, down.start, down.evidence)
        if listing := self._listing_that_confirms(down, end):
            lines = (*down.evidence[:2], *listing.evidence)
            return GuestAtEnd(self.guest, GuestState.DOWN, listing.fields["node"], down.start, lines)
        if down.is_planned:
            is_known = node.state in (*_RUNNING_NODES, NodeState.SHUT_DOWN) and not down.fields.get("unseen_on")
            state = GuestState.STOPPED if is_known else GuestState.UNKNOWN
        else:
            state = GuestState.DOWN if _is_still_down(down, node, end) else GuestState.UNKNOWN
        if state is GuestState.UNKNOWN:
            return GuestAtEnd(self.guest)
        owner = self._listed_node or self._node_moved_to(down) or node.name
        return GuestAtEnd(self.guest, state, owner, down.start, down.evidence[:3])

    def _node_moved_to(self, down: Interval) -> str:
        """Return the node of a guest that was moved during a downtime, as by an HA recovery, or an empty string."""
        stay = self.current_stay
        if self.stays and stay is None:
            return self.configured_on  # No line names the target of its last migration.
        if stay is None or stay.start is None or (down.start is not None and stay.start.us < down.start.us):
            return ""
        # Moving the configuration back by hand is not logged.
        return self.configured_on or stay.fields["node"]

    def _listing_that_confirms(self, down: Interval, end: EndOfLogs) -> Interval | None:
        """Return the command output that shows the guest stopped after an unplanned end.

        Such a guest is down, because `stopped` would mean that someone wanted it so. Output without a date can only
        confirm a logged kill.
        """
        if not down.is_unplanned or down.fields.get("closed_by") or len(self.listings) != 1:
            return None
        listing = self.listings[0]
        if listing.fields.get("status") != "stopped":
            return None
        is_killed_there = down.fields.get("state") in _KILLED and listing.fields["node"] == down.fields["node_before"]
        return listing if is_killed_there or self.listed_state(end).state is GuestState.STOPPED else None


def _is_still_down(down: Interval, node: NodeAtEnd, end: EndOfLogs) -> bool:
    """Return whether anything but the lack of a logged start shows that an unplanned downtime lasts."""
    state = down.fields.get("state")
    if down.fields.get("unseen_on"):  # HA may have started it on a node without logs.
        return False
    if state in _KILLED and down.start and end.at and end.at.seconds_since(down.start) <= _START_TAKES_S:
        return True  # The logs leave no time for a start.
    if state == "error" or node.is_unavailable or down.fields.get("stays_down") == "start_at_boot_failed":
        return True
    if down.fields.get("awaits_quorum") and node.state is NodeState.NO_QUORUM:
        return True
    # The log that shows the end of its process continues, and would show its start. Disarmed HA starts it nowhere else.
    is_watched = state == "ended" or "would_log_start" in down.fields
    stays_on_node = is_watched or down.fields.get("stays_down") == "ha_disarmed"
    return stays_on_node and down.is_unplanned and node.state in _RUNNING_NODES


def overlaps(period: Interval, start: Instant | None, end: Instant | None) -> bool:
    """Return whether a period may have lasted at any time from `start` to `end`. An unknown time excludes nothing."""
    began_later = period.start is not None and end is not None and period.start.us > end.us
    ended_earlier = period.end is not None and start is not None and period.end.us <= start.us
    return not began_later and not ended_earlier


def _count_begun(periods: Sequence[Interval], at: Instant) -> int:
    """Return how many of the periods, which are in order of time, have begun at a time."""
    return bisect_right(periods, at.us, key=lambda period: period.start.us if period.start else -FOREVER_US)


def _overlapping(periods: Sequence[Interval], start: Instant, end: Instant | None) -> list[Interval]:
    """Return the periods that may have lasted at any time from `start` to `end`. They follow one another."""
    first = max(0, _count_begun(periods, start) - 1)
    stop = _count_begun(periods, end) if end else len(periods)
    return [period for period in periods[first:stop] if overlaps(period, start, end)]


def guest_records(history: History) -> dict[str, GuestRecord]:
    """Return the record of every guest that the bundle configures, names or tracks, by IDs such as `vm:100`."""
    of_guests = (interval for interval in history.intervals if interval.is_about("guest"))
    by_state = group_by_key(((interval.guest, interval.state), interval) for interval in of_guests)
    guests = dict.fromkeys((*(guest for guest, _ in by_state), *history.guest_nodes, *history.guest_names))
    return {
        guest: GuestRecord(
            guest,
            name=history.guest_names.get(guest, ""),
            configured_on=history.guest_nodes.get(guest, ""),
            is_template=guest in history.templates,
            stays=by_state.get((guest, "hosted"), ()),
            downtimes=by_state.get((guest, "down"), ()),
            runs=by_state.get((guest, "running"), ()),
            listings=by_state.get((guest, "listed"), ()),
            before_first_start=by_state.get((guest, "not_started"), ()),
            first_run=by_state.get((guest, "already_running"), ()),
            idle=by_state.get((guest, "idle"), ()),
            pause=next(iter(by_state.get((guest, "paused"), ())), None),
            unstarted=next(iter(by_state.get((guest, "unstarted"), ())), None),
        )
        for guest in guests
    }


def location_records(intervals: Iterable[Interval], homes: Mapping[str, str]) -> dict[str, GuestRecord]:
    """Return records that hold only where each guest was, for the stages that complete the history.

    `homes` maps the guests to their configured nodes.
    """
    stays = group_by_key((interval.guest, interval) for interval in intervals if interval.state == "hosted")
    return {guest: GuestRecord(guest, configured_on=home, stays=stays.get(guest, ())) for guest, home in homes.items()}
