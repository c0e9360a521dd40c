"""The times during which guests were down, from their own end or that of their node to the line that shows a start."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import filterfalse, pairwise

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.history.cluster.outdated_copies import is_from_outdated_copy
from pveforensics.history.cluster.quorum import windows_by_span
from pveforensics.history.episodes import is_stopping
from pveforensics.history.guests.frozen_guests import (
    freeze_shown_by_status,
    is_kept_frozen_by_master,
    reboot_without_resumption,
)
from pveforensics.history.guests.guest_changes import (
    DOWN,
    ENDED,
    ORDER_HOLDS_US,
    GuestChange,
    GuestChangeKind,
    guest_changes,
)
from pveforensics.history.guests.guest_explanations import (
    GuestSetup,
    explain_downtime,
    explain_open_downtime,
    states_for_rules,
)
from pveforensics.history.guests.guest_implied_changes import guest_kills, recorded_changes, with_implied_changes
from pveforensics.history.guests.guest_listings import (
    confirm_by_listing,
    dated_listings,
    guest_sightings,
    listed_processes,
)
from pveforensics.history.guests.guest_reports import GuestReport, last_report
from pveforensics.history.guests.guest_witnesses import find_idle_guests, find_later_guests, witness_of_run
from pveforensics.history.guests.moves import find_stays, last_migrations
from pveforensics.history.guests.running_guests import listed_at_end, running_at_end
from pveforensics.history.guests.sampled_guests import SampledGuest
from pveforensics.history.guests.second_copies import remaining_starts, without_second_copies
from pveforensics.history.guests.start_at_boot import find_unstarted, starts_at_boot
from pveforensics.history.nodes.states import (
    LOCK_HOLDS_US,
    WATCHDOG_S,
    NodeDeath,
    find_node_deaths,
    is_off_on_purpose,
    nodes_missed_by_crm,
)
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import newest_time
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, ClosedBy, Evidence, Interval
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import name_guests
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_START_FOLLOWS_US = 15 * MINUTE
"""An LRM logs the start of a guest within this time after the CRM handed the guest to it."""
_SAME_END_US = 30 * SECOND
"""The kernel, systemd and qmeventd all report the end of one process within this time."""
_AFTER_QUORUM_US = 3 * MINUTE
"""A watchdog can still reset a node this long after it regained quorum."""
_TOGETHER_US = 30 * SECOND
"""Nodes whose last signs of life are at most this far apart went down together."""
_SIGHTING_HOLDS_US = 30 * MINUTE
"""A guest that was seen running is taken to run for this long, unless a line says otherwise."""
_RESET_AFTER_FENCE_STATE_S = 10
"""The CRM sets `fence` 60 s after its last round with the node, which may be one round before the loss."""
_END_BASES = {GuestChangeKind.STARTED: "start_logged", GuestChangeKind.SEEN: "seen_running"}
_MOST_LINES = 4
_UNPLANNED_STATES = ("error", "killed", "crashed")


class _NodeDeaths:
    """Failures of nodes in order of time, indexed for the questions that each downtime of a guest raises."""

    def __init__(self, deaths: Sequence[NodeDeath]) -> None:
        self._by_span = SpanIndex(deaths, NodeDeath.span)
        self._by_time = TimeSequence(deaths, lambda death: death.at)
        temporary = group_by_key((death.node, death) for death in deaths if death.back is not None)
        self._temporary = {node: TimeSequence(own, lambda death: death.at) for node, own in temporary.items()}
        self.final = {death.node: death for death in deaths if death.sure and death.back is None}

    def holding(self, node: str, at: Instant) -> list[NodeDeath]:
        """Return the failures of a node that explain what is logged about its guests at that time."""
        return [death for death in self._by_span.around(at) if death.node == node]

    def near(self, at: Instant, margin_us: int) -> list[NodeDeath]:
        """Return the failures of all nodes that began within a margin of a time."""
        return self._by_time.between(at.us - margin_us, at.us + margin_us)

    def last_with_return(self, node: str, before: Instant) -> NodeDeath | None:
        """Return the last failure before a time from which a node returned, or None."""
        deaths = self._temporary.get(node)
        last = deaths.last_until(before.us - 1) if deaths else None
        return deaths.first_from(last.at.us) if deaths and last else None


class _TrackedGuest(Struct):
    """What holds for one guest while its changes are read.

    `since` is when it went down (None if before the log), and `start_basis` is only reported. `handed` is the CRM's
    order to start it, `bookkeeping` the HA state that followed the failure without showing a start, and `last_start`
    what ended its latest downtime. `source` is the node that it is being migrated from. `missed` are the times at
    which the CRM lost contact with a node. `lag_s` is how long it may have kept running after `since`. `sighting` is
    the last line about it if that shows it running, and `is_presumed` means that no line shows it running before.
    `last_state` is the latest change of its HA service, and `started_us` the time of its latest start.
    """

    name: str
    deaths: _NodeDeaths
    missed: _NodeDeaths
    home: str = ""
    source: str = ""
    migrating_since_us: int = 0
    started_us: int = 0
    up: bool = False
    down: bool = False
    stop_failed: bool = False
    since: Instant | None = None
    start_basis: str = ""
    lag_s: int = 0
    is_presumed: bool = False
    is_frozen: bool = False
    sighting: GuestChange | None = None
    state: str = ""
    planned: str = ""
    before: str = ""
    after: str = ""
    bookkeeping: str = ""
    handed: GuestChange | None = None
    last_state: GuestChange | None = None
    last_start: GuestChange | None = None
    orders: dict[str, Instant] = field(default_factory=dict)
    evidence: list[Evidence] = field(default_factory=list)
    found: list[Interval] = field(default_factory=list)

    def goes_down(self, change: GuestChange, state: str, planned: str) -> None:
        """Begin a downtime at a line about the guest."""
        self.down = True
        self.up = False
        self.state = state
        self.planned = planned
        self.since = change.at
        self.evidence = list(change.evidence[:1])
        self.start_basis = "logged"
        if change.what in (GuestChangeKind.STATE, GuestChangeKind.RECOVERED):
            self.start_basis = "ha_state"
            self.since = change.at.meant_as(Meaning.FENCE_ORDER if state == "fence" else Meaning.DETECTED)
        self.lag_s = _RESET_AFTER_FENCE_STATE_S if state == "fence" else 0
        self.is_presumed = False
        self.before = self.home
        self.after = self.source = self.bookkeeping = ""
        self.handed = self.last_start = None

    def was_down_before(self, change: GuestChange, state: str) -> None:
        """Begin a downtime whose start is not in the logs."""
        self.goes_down(change, state, "no")
        self.since = None

    def goes_down_with_node(self, death: NodeDeath) -> None:
        """Begin a downtime at the last sign of life of the guest's node."""
        self.home = death.node
        self.goes_down(
            GuestChange(death.at, self.name, GuestChangeKind.ENDED, death.node, evidence=death.evidence), "node", "no"
        )
        self.start_basis, self.lag_s = "node_end", death.lag_s

    def has_run_since(self, death: NodeDeath) -> bool:
        """Return whether the guest came back after the end of a node, which then cannot explain a later downtime."""
        if not self.found:
            return False
        last_known = self.found[-1].end or self.found[-1].start
        return last_known is not None and last_known.us >= death.at.us

    def runs_on(self, death: NodeDeath) -> bool:
        """Return whether the guest was running on a node when that went down.

        A recent sighting takes precedence over the node on which the guest was last started.
        """
        if self.down:
            return False
        if self.source == death.node and death.at.us - self.migrating_since_us <= ORDER_HOLDS_US["move"]:
            return True  # The process on the target of a live migration takes over only at its end.
        seen = self.sighting
        if seen is not None and death.at.us - seen.at.us <= _SIGHTING_HOLDS_US:
            return seen.node == death.node
        return self.up and self.home == death.node

    def comes_up(self, start: GuestChange) -> None:
        """Mark the guest as running, and end its downtime at `start` if it was down.

        `up` is not simply the opposite of `down`. Both are false while the state of the guest is unknown, as before its
        first line. If `start` names no node, the guest is taken to run on the node that HA last assigned it to.
        """
        if self.down:
            self.after = start.node or self.after
            self.last_start = replace(start, node=self.after)
            self._close(start)
        self.up = True
        self.started_us = start.at.us

    def end_is_unknown(self) -> None:
        """Record the downtime without an end."""
        if self.down:
            self._close(None)

    def _close(self, start: GuestChange | None) -> None:
        """Record the current downtime, which ends at `start` or stays open if the guest did not start again."""
        fields = {
            "node_before": self.before,
            "node_after": "",
            "state": self.state,
            "closed_by": ClosedBy(self.bookkeeping),
            "planned": self.planned,
            "start_basis": self.start_basis,
            "end_basis": "",
            "lag_s": str(self.lag_s),
            "presumed": "yes" if self.is_presumed else "no",
            "frozen": "yes" if self.is_frozen else "no",
            "recovered_to": self._recovery_node(),
        }
        end = None
        lines = tuple(dict.fromkeys(self.evidence))[:_MOST_LINES]
        if start is not None:
            basis = _END_BASES.get(start.what, "handed_to_lrm")
            closed_by = ClosedBy.SEEN if start.what == GuestChangeKind.SEEN else ClosedBy.STARTED
            fields |= {"node_after": self.after, "closed_by": closed_by, "end_basis": basis}
            # A downtime cannot end before it began, even if the line of the start has an earlier time.
            end = self.since if self.since is not None and start.at.us < self.since.us else start.at
            earlier = [line for line in lines if line not in start.evidence]
            lines = (*earlier[: _MOST_LINES - 1], *start.evidence[:1])
        self.found.append(Interval(f"guest:{self.name}", "down", self.since, end, fields, lines))
        self.down, self.handed = False, None

    def _recovery_node(self) -> str:
        """Return the node to which HA recovered the guest, unless HA then failed to start it or left it stopped."""
        is_to_start = self.state in ("fence", "recovery", "node") and not self.bookkeeping
        return self.after if is_to_start and self.after != self.before else ""

    def starts_unseen(self) -> None:
        """End the downtime where the CRM handed the guest to an LRM, since no line shows the start itself."""
        if self.handed is not None:
            self.comes_up(self.handed)

    def ordered(self, at: Instant) -> str:
        """Return the order that explains an end of the guest at that time: stop, move, or empty."""
        return next((to for to, when in self.orders.items() if 0 <= at.us - when.us <= ORDER_HOLDS_US[to]), "")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `guest:<vm|ct>:<id>` down, frozen, hosted, running and listed, and `node:<n>` bearing and fallen_in_turn."""
    deaths = find_node_deaths(view)
    ends = [death for death in deaths if death.sure]
    changes = with_implied_changes(view, (*guest_kills(view), *guest_changes(view), *guest_sightings(view)))
    changes = without_second_copies(view, changes)
    guests, frozen = _follow_guests(view, changes, deaths)
    if recorded := recorded_changes(view, changes, [down for guest in guests.values() for down in guest.found]):
        changes = sorted((*changes, *recorded), key=lambda change: change.at.us)
        guests, frozen = _follow_guests(view, changes, deaths)
    stays = list(find_stays(changes))
    homes = _configured_nodes(view)
    sampled = _sampled_guests(view, guests, homes, stays, deaths)
    found, for_rules = _explained_downtimes(view, guests, sampled)
    starts = [guest.last_start for guest in guests.values() if guest.last_start is not None]
    arrivals = last_migrations(changes) | remaining_starts(view, changes)
    starts += [start for name, start in arrivals.items() if not guests[name].found]
    running = [confirm_by_listing(view, run, found) for run in running_at_end(view, starts, changes)]
    return (
        *found,
        *find_unstarted(view, changes, homes),
        *find_idle_guests(view, ends, {down.subject for down in found}),
        *find_later_guests(view, changes, ends),
        *for_rules,
        *frozen,
        *stays,
        *running,
        *_running_by_samples(sampled, found, running),
        *listed_at_end(view, dated_listings(view), changes),
        *_guests_stranded_on_nodes(view, guests, ends, found),
        *_fallen_in_turn(view, found, ends),
    )


def _sampled_guests(
    view: TimelineIndex,
    names: Iterable[str],
    homes: Mapping[str, str],
    stays: Sequence[Interval],
    deaths: Sequence[NodeDeath],
) -> dict[str, SampledGuest]:
    """Return the samples of each guest."""
    stays_by_guest = group_by_key((stay.subject.removeprefix("guest:"), stay) for stay in stays)
    return {name: SampledGuest(view, name, homes.get(name, ""), stays_by_guest.get(name, ()), deaths) for name in names}


def _running_by_samples(
    sampled: Mapping[str, SampledGuest], downs: Sequence[Interval], running: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield the guests that only their samples show running after their last downtime."""
    known = {run.subject for run in running}
    last_downs = {down.subject: down for down in downs if down.subject not in known}
    for subject, down in last_downs.items():
        yield from sampled[subject.removeprefix("guest:")].running_after(down)


def _configured_nodes(view: TimelineIndex) -> dict[str, str]:
    """Return the node of each guest according to its configuration, or else to `.vmlist`."""
    homes: dict[str, str] = {}
    for dump in view.dumps("vmlist"):
        if not is_from_outdated_copy(view, dump):
            homes |= {f"{row['type']}:{row['vmid']}": row.get("node", "") for row in dump.rows if row["type"]}
    return homes | {name: node for name, node in setup_of(view).last_nodes.items() if node}


def _explained_downtimes(
    view: TimelineIndex,
    guests: Mapping[str, _TrackedGuest],
    sampled: Mapping[str, SampledGuest],
) -> tuple[list[Interval], list[Interval]]:
    """Return the downtimes of all guests with their explanations, and the states that rules report."""
    found: list[Interval] = []
    for_rules: list[Interval] = []
    for name, guest in guests.items():
        downs = [_with_missing_logs(view, _planned_with_node(view, down)) for down in guest.found]
        downs = [explain_downtime(view, down, _setup_during(view, name, down)) for down in downs]
        downs = sampled[name].complete(downs)
        if not downs:
            continue
        node = downs[-1].fields["node_before"]
        is_shut_down = any(boot.manner == BootManner.CLEAN and not boot.next_start for boot in view.boots_of(node)[-1:])
        downs[-1] = explain_open_downtime(
            view,
            downs[-1],
            _setup_during(view, name, downs[-1]),
            is_node_down=is_shut_down or node in guest.deaths.final,
        )
        found += downs
        for down in downs:
            for_rules += states_for_rules(view, down, _setup_during(view, name, down))
    return found, for_rules


def _setup_during(view: TimelineIndex, guest: str, down: Interval) -> GuestSetup:
    """Return the setup at the start of a downtime. For an open one, it is that of the last chance to start the guest."""
    node = down.fields["node_before"]
    at = down.start or down.end
    if down.end is None:
        booted = next((boot.start for boot in view.boots_of(node)[-1:]), None)
        at = booted if at and booted and booted > at else newest_time(view)
    return GuestSetup(guest, starts_at_boot(view, guest, node, at), has_ha=_was_managed(view, guest, at))


def _was_managed(view: TimelineIndex, guest: str, at: Instant | None) -> bool:
    return guest in _ha_guests(view) and not setup_of(view).was_added_to_ha_after(guest, at)


def _follow_guests(
    view: TimelineIndex, changes: Sequence[GuestChange], deaths: Sequence[NodeDeath]
) -> tuple[dict[str, _TrackedGuest], list[Interval]]:
    """Return each guest with its downtimes after all changes, and the freezes that HA never lifted."""
    indexed = _NodeDeaths(deaths)
    missed = _NodeDeaths(nodes_missed_by_crm(view))
    homes = _configured_nodes(view)
    listings = listed_processes(view)
    names = (*(change.guest for change in changes), *homes)
    guests = {name: _TrackedGuest(name, indexed, missed) for name in names}
    _read_in_order(view, guests, homes, changes, [death for death in deaths if death.sure])
    frozen: list[Interval] = []
    for name, guest in guests.items():
        guest.starts_unseen()
        if name in homes:
            _apply_configured_node(view, guest, homes[name])
        frozen += _apply_lasting_freeze(view, guest, homes.get(name, ""))
        if name in listings and guest.down:
            _apply_listing(guest, listings[name])
        guest.end_is_unknown()
    return guests, frozen


def _apply_listing(guest: _TrackedGuest, listing: GuestChange) -> None:
    """End the last downtime at a later list of running guests, as when a guest starts after its log was collected."""
    is_before_last_state = guest.last_state is not None and listing.at.us < guest.last_state.at.us
    if guest.since is None or is_before_last_state or listing.at.seconds_since(guest.since) <= guest.lag_s + 1:
        return
    # On the node that HA gave up, the list may show a process that never ended.
    if guest.state not in DOWN or listing.node == guest.after:
        guest.comes_up(listing)
        guest.last_start = None  # The listing itself gives the state at the end.


def _read_in_order(
    view: TimelineIndex,
    guests: Mapping[str, _TrackedGuest],
    homes: Mapping[str, str],
    changes: Sequence[GuestChange],
    ends: Sequence[NodeDeath],
) -> None:
    """Apply the changes of the guests and the ends of their nodes by time."""
    marks: list[GuestChange | NodeDeath] = sorted((*changes, *ends), key=lambda mark: mark.at.us)
    for mark in marks:
        if isinstance(mark, NodeDeath):
            for guest in guests.values():
                if guest.runs_on(mark):
                    guest.goes_down_with_node(mark)
                elif not guest.up and not guest.down and guest.name in homes:
                    _apply_witness(view, guest, homes[guest.name], mark)
        elif mark.what != GuestChangeKind.UNIT_ENDED:
            _resolve_start_order(guests[mark.guest], mark)
            _apply_change(guests[mark.guest], mark)
            guests[mark.guest].sighting = mark if mark.what == GuestChangeKind.SEEN else None


def _apply_witness(view: TimelineIndex, guest: _TrackedGuest, configured_on: str, death: NodeDeath) -> None:
    """Begin a downtime at the end of a node that came back, for a guest whose start is not in the logs."""
    if death.back is None or guest.home not in ("", death.node):
        return
    # HA moves a guest without a task, so its configuration does not show where it was.
    home = guest.home or ("" if _was_managed(view, guest.name, death.at) else configured_on)
    if witness := witness_of_run(view, guest.name, home, death):
        guest.goes_down_with_node(death)
        guest.is_presumed = not view.covered(death.node, witness.at, death.at)
        guest.evidence.extend(witness.evidence)


def _resolve_start_order(guest: _TrackedGuest, change: GuestChange) -> None:
    """Decide whether a pending HA start order ends the guest's downtime, now that the next line about it is known.

    `guest.handed` is the line in which the HA master asked a node to start the guest. The order is discarded if the
    start failed or HA soon reports an error, so the guest stays down. If `change` is a start that was logged soon
    after, nothing happens here, because the caller ends the downtime at that line. In all other cases, the start itself
    was not logged and the downtime ends at the order.
    """
    if guest.handed is None:
        return
    is_soon = change.at.us - guest.handed.at.us <= _START_FOLLOWS_US
    if is_soon and (change.was, change.to) == ("started", "migrate"):
        return  # HA can order a failback while the start is still in progress.
    if change.what == GuestChangeKind.FAILED:  # A guest that was stopped on purpose ought to be running by now.
        guest.handed, guest.state, guest.planned = None, "error", "no"
    elif change.what == GuestChangeKind.STATE and change.to == "error" and is_soon:
        guest.handed, guest.planned = None, "no"
    elif change.what != GuestChangeKind.STARTED or not is_soon:
        guest.starts_unseen()


def _fallen_in_turn(view: TimelineIndex, downs: Sequence[Interval], deaths: Sequence[NodeDeath]) -> Iterator[Interval]:
    """Yield both nodes if a guest moved off a failed node and its new node failed too, within an hour.

    This suggests that the guest takes its host down. A node failed for another reason if it had lost quorum or went
    down together with another node.
    """
    indexed = _NodeDeaths(deaths)
    explained = {death for death in deaths if _fell_with_another_node(death, indexed) or _had_lost_quorum(view, death)}
    failures = group_by_key((down.subject, (down, death)) for down, death in _downtimes_with_node(downs, indexed))
    for subject, guest_failures in failures.items():
        turns = [turn for turn in _turns_of_nodes(guest_failures) if explained.isdisjoint(turn)]
        for first, second in turns:
            # HA moves guests after every failure, so one more outage after the recovery is no pattern.
            had_recovered = first.back is not None and second.at.us - first.back.us > 2 * MINUTE
            if len(turns) > 1 or not had_recovered:
                fields = {"guest": subject.partition(":")[2]}
                for death in (first, second):
                    yield Interval(f"node:{death.node}", "fallen_in_turn", death.at, death.at, fields, death.evidence)


def _turns_of_nodes(failures: Sequence[tuple[Interval, NodeDeath]]) -> Iterator[tuple[NodeDeath, NodeDeath]]:
    """Yield each failure of a guest's node with that of the node to which it moved, if that followed within an hour."""
    for (down, first), (_, second) in pairwise(failures):
        has_moved = down.fields["node_after"] == second.node != first.node
        if has_moved and down.end is not None and 0 <= second.at.seconds_since(down.end) <= 3600:
            yield first, second


def _downtimes_with_node(downs: Iterable[Interval], deaths: _NodeDeaths) -> Iterator[tuple[Interval, NodeDeath]]:
    """Yield each downtime of a guest that began with the failure of its node, together with that failure."""
    for down in downs:
        for death in deaths.holding(down.fields["node_before"], down.start) if down.start else ():
            yield down, death


def _fell_with_another_node(death: NodeDeath, deaths: _NodeDeaths) -> bool:
    return any(other.node != death.node for other in deaths.near(death.at, _TOGETHER_US))


def _had_lost_quorum(view: TimelineIndex, death: NodeDeath) -> bool:
    """Return whether a loss of quorum explains the failure of a node."""
    windows = windows_by_span(view, death.node).around(death.at, _AFTER_QUORUM_US)
    return any(_follows_quorum_loss(window, death) for window in windows)


def _follows_quorum_loss(window: Interval, death: NodeDeath) -> bool:
    """Return whether a node went down without quorum, or at most three minutes after regaining a lost one.

    Every start of corosync begins with a short wait for quorum, which explains nothing once it is over.
    """
    is_normal_start = window.fields["opened_by"] == "start" and window.fields["closed_by"] == ClosedBy.GAINED
    if window.start is None or is_normal_start:
        return False
    return window.start.us <= death.at.us <= (window.end or death.at).us + _AFTER_QUORUM_US


def _planned_with_node(view: TimelineIndex, down: Interval) -> Interval:
    """Mark a downtime as planned if the guest's node was shut down on purpose.

    HA also fences a node after a planned shutdown. The downtime stays unplanned if the guest crashed, was killed, or
    failed to start elsewhere.
    """
    if (
        down.fields["planned"] != "no"
        or down.fields["state"] in _UNPLANNED_STATES
        or down.fields["frozen"] == "yes"
        or _has_ended_unexpectedly(view, down)
        or not is_off_on_purpose(view, down.fields["node_before"], down.start)
    ):
        return down
    return replace(down, fields={**down.fields, "planned": "yes"})


def _has_ended_unexpectedly(view: TimelineIndex, down: Interval) -> bool:
    """Return whether a downtime began with an unclean end of its node, which a clean stop of corosync may precede."""
    if down.start is None:
        return False
    unclean_ends = view.ends_of_boots(down.fields["node_before"], BootManner.UNCLEAN)
    is_at_unclean_end = unclean_ends.any_between(down.start.us, down.start.us)
    return is_at_unclean_end and not is_stopping(view, down.fields["node_before"], down.start)


def _last_freeze(view: TimelineIndex, guest: _TrackedGuest) -> GuestChange | None:
    """Return the freeze of a guest that was running, if that is its last known HA state."""
    last = guest.last_state
    if last is not None and last.to == "freeze":
        return last if last.was == "started" else None
    if not guest.down or guest.since is None or (last is not None and last.at.us > guest.since.us):
        return None
    return freeze_shown_by_status(view, guest.name, guest.since)


def _apply_lasting_freeze(view: TimelineIndex, guest: _TrackedGuest, configured_on: str) -> list[Interval]:
    """Return `guest:<sid>@<n>` frozen if HA never unfroze a guest.

    If the node's log shows a reboot, the guest is down and its downtime is unplanned. If only the master's log shows
    the freeze, the guest may be running.
    """
    freeze = _last_freeze(view, guest)
    if freeze is None:
        return []
    node = guest.home or configured_on
    if not node or guest.started_us > freeze.at.us:
        return []
    subject = f"guest:{guest.name}@{node}"
    boot = reboot_without_resumption(view, node, freeze)
    if boot is None or boot.end is None:
        frozen = Interval(subject, "frozen", freeze.at, None, {"guest": guest.name, "basis": "master"}, freeze.evidence)
        return [frozen] if is_kept_frozen_by_master(view, node, freeze) else []
    if not guest.down:
        guest.goes_down_with_node(NodeDeath(boot.end, node, boot.next_start, freeze.evidence))
    guest.planned, guest.is_frozen = "no", True
    lines = tuple(dict.fromkeys((*freeze.evidence, *guest.evidence)))
    return [Interval(subject, "frozen", guest.since, None, {"guest": guest.name, "basis": "reboot"}, lines)]


def _with_missing_logs(view: TimelineIndex, down: Interval) -> Interval:
    """Name the nodes without a log on which HA may have restarted a guest, if no log shows what the HA manager did."""
    since, guest = down.start, down.subject.removeprefix("guest:")
    if since is None or down.end is not None or down.fields["state"] != "node" or guest not in _ha_guests(view):
        return down
    decisions = view.events_of_all("crm_service_state_changed", "crm_node_state_changed")
    if any(at.us > since.us for at, _ in decisions):
        return down
    others = view.without_doubles(member.name for member in setup_of(view).members(since)) - {
        down.fields["node_before"]
    }
    unseen = sorted(node for node in others if view.last_sign(node) is None)
    return replace(down, fields={**down.fields, "unseen_on": " ".join(unseen)}) if unseen else down


@remembered
def _ha_guests(view: TimelineIndex) -> frozenset[str]:
    """Return the guests that a message or the status of HA shows to be managed by it."""
    events = view.events_of_all("ha_service_started", "ha_service_added", "crm_service_state_changed")
    # Only the master logs its decisions, and its node may be missing from the bundle.
    rows = (row for dump in view.dumps("ha_status", "manager_status") for row in dump.rows)
    listed = (row["name"] for row in rows if row.get("type") == "service" and "ignored" not in row.values())
    return frozenset(event.fields.get("sid", "") for _, event in events).union(listed)


def _guests_stranded_on_nodes(
    view: TimelineIndex, guests: Mapping[str, _TrackedGuest], deaths: Sequence[NodeDeath], downs: Sequence[Interval]
) -> Iterator[Interval]:
    """Yield `node:<n>` bearing, with the guests that are configured on a node that never came back.

    The logs do not show whether these guests were running, and nothing starts them on another node.
    """
    setup = setup_of(view)
    final_deaths = {death.node: death for death in deaths if death.back is None}
    with_downtime = {down.subject.removeprefix("guest:") for down in downs}
    unaccounted = group_by_key((node, name) for name, node in setup.last_nodes.items() if name not in with_downtime)
    for node, death in final_deaths.items():
        local = (setup.guest(name, death.at).value for name in unaccounted[node] if guests[name].home in ("", node))
        if stranded := [guest for guest in local if guest and not guest.template]:
            lines = distinct_lines(*(guest.evidence for guest in stranded))
            yield Interval(f"node:{node}", "bearing", death.at, None, {"guests": name_guests(stranded, 9)}, lines[:4])


def _apply_configured_node(view: TimelineIndex, guest: _TrackedGuest, node: str) -> None:
    """Complete a guest's history with the node that its configuration names, after all logs have been read.

    If HA fenced the guest and no log names its node, the configured node is filled in and dates the downtime. If the
    node failed and never came back, a guest that no log accounts for may have gone down with it.
    """
    if guest.down:
        if guest.state in ("fence", "recovery") and not guest.before:
            guest.before = node
            _date_downtime_by_node_failure(guest)
        return
    death = guest.deaths.final.get(node)
    if death is not None and not guest.has_run_since(death) and guest.home in ("", death.node):
        _apply_last_report(view, guest, death, last_report(view, guest.name))


def _apply_last_report(view: TimelineIndex, guest: _TrackedGuest, death: NodeDeath, report: GuestReport | None) -> None:
    """Begin a downtime at the end of a node if the guest was last reported running, or else is set to start at boot.

    The downtime is only presumed unless the last metrics of the node show the guest.
    """
    if report is None or report.at.seconds_since(death.at) > death.lag_s + WATCHDOG_S:
        if starts_at_boot(view, guest.name, death.node, death.at):
            guest.goes_down_with_node(death)
            guest.is_presumed = True
    elif report.is_running:
        guest.goes_down_with_node(death)
        guest.is_presumed = not report.is_measured or death.at.us - report.at.us > _SIGHTING_HOLDS_US
        guest.evidence.extend(report.evidence)


def _presume_down_with_node(guest: _TrackedGuest, started: GuestChange) -> None:
    """Begin a presumed downtime at the failure of the node, for a guest that starts as that node boots again."""
    last = guest.deaths.last_with_return(started.node, started.at)
    # On a node with many guests, the last one may start 30 minutes after the boot.
    if (
        last is not None
        and last.back is not None
        and started.at.us - last.back.us <= 30 * MINUTE
        and guest.home in ("", last.node)
        and not guest.has_run_since(last)
        and not (guest.last_state and guest.last_state.at.us > last.at.us)  # HA was asked to start or move it.
    ):
        guest.goes_down_with_node(last)
        guest.is_presumed = True


def _date_downtime_by_node_failure(guest: _TrackedGuest) -> None:
    """Correct the start of a guest's downtime to the time at which its node actually went down.

    This applies only if the start was taken from an HA state change, which is inexact. HA sets `fence` a minute after
    it lost the node, and a new master sets it much later. The guest is left unchanged if no matching failure of the
    node is known.
    """
    since = guest.since
    if since is None or not since.meaning.is_latest:
        return
    # The CRM notices a loss last, so its report counts only if nothing else shows the end of the node.
    missed = guest.missed.holding(guest.before, since)
    holding = (*reversed(guest.deaths.holding(guest.before, since)), *reversed(missed))
    gone = _end_after_fence_state(guest, since) or next(filterfalse(guest.has_run_since, holding), None)
    if gone is not None:
        guest.since, guest.start_basis = gone.at, "ha_state" if gone in missed else "node_end"
        guest.lag_s = gone.lag_s
        guest.evidence[:0] = gone.evidence[:1]


def _end_after_fence_state(guest: _TrackedGuest, since: Instant) -> NodeDeath | None:
    """Return the failure of the guest's node if it came shortly after HA marked the node for fencing at `since`.

    The node was then still logging, and so still running its guests, after `since`. The result is None if the first
    failure near `since` is not later than `since`. It is also None if that failure is unconfirmed (not `sure`) and a
    confirmed one already covers `since`.
    """
    near = [death for death in guest.deaths.near(since, LOCK_HOLDS_US) if death.node == guest.before]
    if not near or near[0].at.us <= since.us:
        return None
    # A node that keeps dropping out after its fence does not take the guest down again.
    has_ended = any(death.sure for death in guest.deaths.holding(guest.before, since))
    return None if has_ended and not near[0].sure else near[0]


def _apply_change(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply one change to the state of its guest.

    A guest that HA recovers was down, even if no earlier line shows that. `moved` and `move_aborted` are logged on the
    source of a migration, so the guest has left that node or has stayed on it, respectively.
    """
    match change.what:
        case GuestChangeKind.STATE:
            _apply_state(guest, change)
        case GuestChangeKind.RECOVERED:
            _separate_unseen_recovery(guest, change)
            if not guest.down:
                guest.was_down_before(change, "recovery")
            guest.before, guest.after = change.was or guest.before, change.to
            guest.evidence.extend(change.evidence)
            _date_downtime_by_node_failure(guest)
        case GuestChangeKind.PLACED:
            guest.home, guest.last_state = change.node, change
        case GuestChangeKind.STARTED:
            _apply_start(guest, change)
        case GuestChangeKind.SEEN:
            _apply_sighting(guest, change)
        case GuestChangeKind.STOPPED | GuestChangeKind.ENDED:
            _apply_end(guest, change)
        case GuestChangeKind.KILLED:
            _apply_kill(guest, change)
        case GuestChangeKind.ORDER if change.to != "backup":
            guest.orders[change.to] = change.at
        case GuestChangeKind.MOVED:
            if guest.home == change.node:
                guest.home, guest.up = "", False
            guest.source = ""
            guest.orders.pop("move", None)
        case GuestChangeKind.MOVE_ABORTED:
            guest.home = change.node
            guest.orders.pop("move", None)


def _separate_unseen_recovery(guest: _TrackedGuest, recovery: GuestChange) -> None:
    """Begin a new downtime if HA recovers a guest from another node than the one with which it had gone down.

    The guest was recovered in between, and the log that shows this is missing.
    """
    since = guest.since
    if (
        not guest.down
        or since is None
        or guest.start_basis != "node_end"
        or recovery.was in (guest.before, guest.after)
    ):
        return
    if any(death.at.us > since.us + LOCK_HOLDS_US for death in guest.deaths.holding(recovery.was, recovery.at)):
        guest.state = "node"
        del guest.evidence[1:]
        guest.end_is_unknown()
        guest.goes_down(recovery, "recovery", "no")


def _apply_start(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply a start, which during a live migration is that of the second process on the target node."""
    is_migrating = guest.ordered(change.at) == "move" and not guest.down
    if is_migrating and guest.home != change.node:
        guest.source, guest.migrating_since_us = guest.home, change.at.us
    if change.to in ("boot", "ha") and not guest.down:
        _presume_down_with_node(guest, change)
    guest.comes_up(change)
    guest.home = change.node
    guest.orders.clear()


def _apply_sighting(guest: _TrackedGuest, change: GuestChange) -> None:
    """End a downtime at a line that shows the guest running again.

    A sighting is ignored while the old process may still be running, which is until the watchdog has reset its node.
    While HA has the guest in a down state, only a sighting on the node to which it was recovered counts.
    """
    if not guest.down or guest.since is None or change.at.seconds_since(guest.since) <= guest.lag_s + WATCHDOG_S:
        return
    if guest.state not in DOWN or change.node == guest.after:
        guest.comes_up(change)
        guest.home = change.node


def _is_on_migration_target(guest: _TrackedGuest, change: GuestChange) -> bool:
    """Return whether the change concerns the target process of a live migration that has not succeeded."""
    return guest.source not in ("", change.node) and change.at.us - guest.migrating_since_us <= ORDER_HOLDS_US["move"]


def _apply_end(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply an ordered stop or the end of the guest's process.

    `stopped` means that a requested stop has finished, and `ended` that the QEMU process exited for any reason. Either
    begins a downtime, unless it is part of a migration. `guest.bookkeeping` is set if HA changed the state of a guest
    that was down without showing a start.
    """
    if _is_on_migration_target(guest, change):
        guest.home = guest.source  # The migration was canceled, and the guest keeps running where it was.
        guest.orders.pop("stop", None)
        return
    if change.what == GuestChangeKind.STOPPED:
        if not guest.down:
            guest.home = change.node
            guest.goes_down(change, "stopped", "yes")
        # The process ends before its stop task does, so the task explains the downtime that has just begun.
        elif guest.state == "ended":
            guest.state, guest.planned = "stopped", "yes"
        return
    if change.node == guest.source:
        guest.source = ""  # The source process ends when the migration has succeeded.
    order = guest.ordered(change.at)
    # The end of a process does not stop a guest that is being migrated or already runs on another node.
    if order == "move" or guest.home not in ("", change.node):
        return
    if guest.bookkeeping:
        guest.end_is_unknown()  # It had a process, so it was started at a time that is not in the logs.
    if not guest.down:
        # Without an order, a shutdown from inside the guest and a crash look alike.
        guest.home = change.node
        guest.goes_down(change, "ended", "yes" if order == "stop" else "")


def _apply_kill(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply an OOM kill or a crash of QEMU, which is unplanned whatever was ordered before."""
    if _is_on_migration_target(guest, change):
        guest.home = guest.source
        return
    is_same_end = guest.down and guest.since is not None and change.at.us - guest.since.us <= _SAME_END_US
    if not is_same_end:
        guest.end_is_unknown()
        guest.home = change.node
        guest.goes_down(change, change.to, "no")
    # The end of the process was read first, and this line supplies its cause.
    elif guest.state == "ended":
        guest.state, guest.planned = change.to, "no"
        guest.evidence[:0] = change.evidence


def _apply_state(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply a state change that the CRM logged for the guest's HA service.

    A change to a state in `DOWN` begins a downtime, but leaving that state does not end it. A change to `started` only
    hands the guest to an LRM (`handed`), and the other states in `ENDED` show no start at all (`bookkeeping`).
    """
    guest.last_state = change
    is_after_failed_stop = guest.stop_failed
    guest.stop_failed = (change.was, change.to) == ("request_stop", "error") and not guest.down
    if guest.stop_failed:
        return  # HA gave up on a guest that is still running.
    # Leaving a down state reveals a downtime with no logged start, unless the error was a failed stop.
    if change.was in DOWN and not guest.down and not is_after_failed_stop:
        guest.was_down_before(change, change.was)
    if change.to in DOWN:
        _apply_down_state(guest, change)
        return
    if change.was in ("migrate", "relocate"):
        _finish_migration(guest, change)
    if change.to in ENDED and guest.down and guest.state in (*DOWN, "node"):
        guest.after = change.node or guest.after
        guest.evidence.extend(change.evidence)
        if change.to != "started":
            guest.bookkeeping = change.to
        elif change.was != "freeze":  # The end of a freeze only restores the state before it.
            guest.handed = change
    guest.home = change.node or guest.home


def _finish_migration(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply the end of an HA migration. After a live one, the guest runs even if its target has no log."""
    guest.source = ""
    if (change.was, change.to) == ("migrate", "started") and not guest.down:
        guest.up = True


def _apply_down_state(guest: _TrackedGuest, change: GuestChange) -> None:
    """Apply a change to one of the HA states in which a guest does not run.

    The states are `fence`, `recovery` and `error`. A downtime begins unless one is already open. `guest.bookkeeping` is
    set if HA had moved on from an earlier failure without showing a start of the guest.
    """
    if guest.bookkeeping and change.to == "fence":
        guest.end_is_unknown()  # This is a new failure, and the guest may have run since the previous one.
    if not guest.down:
        guest.home = guest.home or change.node
        guest.goes_down(change, change.to, "no")
        if change.to == "fence":
            _date_downtime_by_node_failure(guest)
    guest.state = change.to
    guest.evidence.extend(change.evidence)
