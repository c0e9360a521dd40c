"""Answers what state a node was in at a time, whether its corosync was running, and when it went down.

The answers come from the node's own boots and from what its peers logged. Each carries its lines. A missing line
proves nothing, so without evidence the answer is unknown.
"""

from __future__ import annotations

import enum
import math
from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.span_index import Span, SpanIndex, span_of_times
from pveforensics.history.cluster.forced_splits import ForcedSplit, forced_splits
from pveforensics.history.cluster.membership import losses_by_span, losses_by_start, losses_of_node, unreachable_nodes
from pveforensics.history.episodes import is_stopping
from pveforensics.index.by_node import remembered, sort_times_by_name
from pveforensics.index.corosync_runs import UNREACHABLE, CorosyncRun, corosync_runs
from pveforensics.index.links import link_outages
from pveforensics.index.logged_rings import RingMembership
from pveforensics.index.rings import ring_memberships, rings_by_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, BootManner, ClosedBy, Event, Evidence, Interval
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

WATCHDOG_S = 60
"""An isolated node keeps running its guests for this long after it lost quorum."""
LOCK_HOLDS_US = 2 * MINUTE
"""The lock of a lost node expires after this time, and its watchdog before that."""
_BEFORE_RING_US = MINUTE
"""The links to a dead node go down at most this long before its peers form a ring without it."""
SAME_RING_US = 10 * SECOND
"""Both sides of a partition form their new rings within this time of each other."""
_TREATED_AS_DOWN_US = 10 * MINUTE
"""HA may treat the guests of a failed node as down for this long, even if the node is up again by then."""
_HA_REPORT_DELAY_US = 10 * MINUTE
"""HA may log the consequences of a shutdown this long after it."""
LOSS_NOTICED_US = 30 * SECOND
"""Corosync forms a membership without a dead node within this time, unless its token timeout is unusually long."""
WRITES_UNTIL_RESET_US = 3 * MINUTE
"""A node that lost its peers keeps logging for at most this long before its watchdog resets it."""
_LEAVE_SEEN_US = 3 * SECOND
"""Peers log a clean leave within this time after the last line of the node's corosync."""
_RETRY_US = 10 * SECOND
"""While corosync is not running, pmxcfs fails to connect to it at least this often."""
_SECONDS_UNTIL_RESET = {
    "watchdog_expired": 10,
    "watchdog_client_died": 10,
    "softdog_reboot": 0,
    "sysrq_reboot": 0,
    "kernel_panic": 0,
}
"""The events after which a node cannot keep running, with the longest time that it has left."""
_FENCE_WARNINGS = ("ha_lock_lost", "watchdog_expired", "watchdog_client_died")

_WRITES_UNTIL_OFF_US = 3 * MINUTE
"""A node that logs for longer after its peers lost it was not lost because it powered off."""


class NodeCondition(enum.StrEnum):
    """What a node was doing.

    `DOWN` means that its own log shows its end, and nothing shows a return by then. `ABSENT` means that its peers had
    lost it, and nothing shows whether it was running.
    """

    UP = "up"
    STOPPING = "stopping"
    DOWN = "down"
    ABSENT = "absent"
    UNKNOWN = "unknown"


class NodeStatus(Struct, frozen=True):
    """The condition of a node at one time. `since` is None if the logs do not show when that condition began.

    `is_planned` means that the node was shut down, or left the cluster, in an orderly way. `boot` is the boot
    that was running or had ended. It is None if only the peers show the condition. `has_rebooted` means that an absent
    node booted before it returned.
    """

    condition: NodeCondition = NodeCondition.UNKNOWN
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    is_planned: bool = False
    boot: Boot | None = None
    has_rebooted: bool = False

    @property
    def is_alive(self) -> bool:
        """Whether evidence shows that the node was running. False does not mean that it was down."""
        return self.condition in (NodeCondition.UP, NodeCondition.STOPPING)


class CorosyncStatus(Struct, frozen=True):
    """Whether corosync was running on a node at one time. `is_running` is None if the logs do not show it.

    `has_crashed` means that it is not running because its process failed, while the node stayed up.
    """

    is_running: bool | None = None
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    has_crashed: bool = False


class NodeDeath(Struct, frozen=True):
    """An unexpected end of a node. `at` is its last sign of life, and `back` is when it returned.

    `sure` is set if the node was down, and not possibly just isolated. `lag_s` is how long it may have kept running
    after `at`, if only its peers report the loss.
    """

    at: Instant
    node: str
    back: Instant | None
    evidence: tuple[Evidence, ...]
    sure: bool = True
    lag_s: int = 0

    def span(self) -> Span:
        """Return the period in which this end explains what is logged about the node's guests."""
        return self.at.us, FOREVER_US if self.back is None else max(self.back.us, self.at.us + _TREATED_AS_DOWN_US)


def state_at(view: TimelineIndex, node: str, at: Instant) -> NodeStatus:
    """Return the condition of a node at a time. Its own log outranks what its peers saw.

    A node is up only until its last sign of life. To learn whether it survived an event, ask for a time after it.
    """
    return _running_by_own_log(view, node, at) or _down_by_own_log(view, node, at) or state_for_peers(view, node, at)


def state_for_peers(view: TimelineIndex, node: str, at: Instant) -> NodeStatus:
    """Return a node as absent, up or unknown, from the logs of its peers alone."""
    status = _lost_by_peers(view, node, at) or _member_for_peers(view, node, at)
    return status or _rejoining(view, node, at) or NodeStatus()


def _rejoining(view: TimelineIndex, node: str, at: Instant) -> NodeStatus | None:
    """Return the node as up if its peers saw it join at that very time, even if their logs end there."""
    for loss in losses_by_span(view, node).around(at):
        if loss.end is not None and loss.end.us == at.us and loss.fields["closed_by"] == ClosedBy.JOINED:
            return NodeStatus(NodeCondition.UP, loss.end, loss.evidence[-1:])
    return None


def corosync_at(view: TimelineIndex, node: str, at: Instant) -> CorosyncStatus:
    """Return whether corosync was running on a node at a time."""
    status = state_at(view, node, at)
    if status.condition is NodeCondition.DOWN:
        return CorosyncStatus(False, status.since, status.evidence)
    own = _corosync_by_own_log(view, node, at)
    if own is not None:
        return own
    if status.condition is NodeCondition.ABSENT:
        # Only a corosync that is being stopped sends a leave message.
        return CorosyncStatus(False, status.since, status.evidence) if status.is_planned else CorosyncStatus()
    member = _member_for_peers(view, node, at)
    return CorosyncStatus() if member is None else CorosyncStatus(True, None, member.evidence)


def went_down(view: TimelineIndex, node: str, start: Instant, end: Instant | None = None) -> NodeStatus | None:
    """Return the first time from `start` to `end` at which a node is known to have gone down, planned or not.

    Without `end`, the search continues to the end of the logs. None does not mean that the node stayed up.
    """
    down = ends_by_time(view, node).first_from(start.us)
    is_too_late = down is not None and down.since is not None and end is not None and down.since.us > end.us
    return None if is_too_late else down


def may_have_gone_down(view: TimelineIndex, node: str, since: Instant) -> bool:
    """Return whether a node went down after that time, or left the cluster while no log shows that it stayed up."""
    if went_down(view, node, since) is not None or view.starts_of_boots(node).after(since.us) is not None:
        return True
    last_sign = view.last_sign(node)
    losses = (loss for loss in losses_of_node(view, node) if not _is_logged_leave(loss, last_sign))
    departures = (loss.start for loss in losses if loss.start is not None)
    # A node that kept logging long after it left the cluster survived that departure, so only later ones count.
    earliest_fatal_us = last_sign.us - WRITES_UNTIL_RESET_US if last_sign is not None else 0
    return any(departure.us > since.us and departure.us >= earliest_fatal_us for departure in departures)


def _is_logged_leave(loss: Interval, last_sign: Instant | None) -> bool:
    """Return whether a node stopped corosync within its own log, which would also show a stop of its guests."""
    if loss.fields["manner"] != "clean" or loss.start is None or last_sign is None:
        return False
    return last_sign.us >= loss.start.us - _LEAVE_SEEN_US


@remembered
def ends_by_time(view: TimelineIndex, node: str) -> TimeSequence[NodeStatus]:
    """Return `ends_of_node` for queries by time."""
    return TimeSequence(ends_of_node(view, node), lambda down: down.since)


@remembered
def ends_of_node(view: TimelineIndex, node: str) -> tuple[NodeStatus, ...]:
    """Return each dated time at which a node is known to have gone down, in order."""
    ends = [down for boot in view.boots_of(node) if (down := _end_of_boot(view, boot)) is not None]
    listed = {down.since for down in ends}
    for death in find_node_deaths(view):
        if death.node == node and death.sure and death.at not in listed:
            listed.add(death.at)
            ends.append(NodeStatus(NodeCondition.DOWN, death.at, death.evidence))
    return tuple(sorted(ends, key=lambda down: down.since.us if down.since else 0))


def _running_by_own_log(view: TimelineIndex, node: str, at: Instant) -> NodeStatus | None:
    """Return the node as up or stopping if one of its boots shows signs of life both before and after that time."""
    boot = _boot_shown_at(view, node, at)
    if boot is None:
        return None
    if is_stopping(view, node, at):
        return NodeStatus(NodeCondition.STOPPING, None, boot.evidence[-1:], is_planned=True, boot=boot)
    return NodeStatus(NodeCondition.UP, boot.start, _next_own_line(view, boot, at), boot=boot)


def _boot_shown_at(view: TimelineIndex, node: str, at: Instant) -> Boot | None:
    """Return the boot that is known to include a time. One with an unknown start counts from its first line."""
    shown = _first_signs_of_boots(view, node).first_from(at.us)
    if shown is None:
        return None
    boot, first_sign = shown
    return boot if first_sign is not None and first_sign.us <= at.us else None


@remembered
def _first_signs_of_boots(view: TimelineIndex, node: str) -> TimeSequence[tuple[Boot, Instant | None]]:
    """Return each boot of a node with its first sign of life, for queries by its last one."""
    found = []
    previous_end_us = -FOREVER_US
    for boot in view.boots_of(node):
        if boot.end is not None:
            found.append((boot, boot.start or _signs_of_life(view, node).after(previous_end_us)))
            previous_end_us = boot.end.us
    return TimeSequence(found, lambda shown: shown[0].end)


@remembered
def _signs_of_life(view: TimelineIndex, node: str) -> SortedTimes:
    """Return the times of a node's events and of the first line of each of its logs."""
    log_starts = (span.start for span in view.coverage_of(node))
    return SortedTimes.build((*log_starts, *view.times_of(node).at))


def _next_own_line(view: TimelineIndex, boot: Boot, at: Instant) -> tuple[Evidence, ...]:
    """Return a line that a node wrote in this boot at or after a time, or else the lines that show the boot."""
    following = view.times_of(boot.node).after(at.us - 1)
    if following is not None and boot.end is not None and following.us <= boot.end.us:
        _, event = view.events_between(boot.node, following.us, following.us)[0]
        return event.evidence[:1]
    last_line = _last_lines(view, boot.node).get(boot.end)
    return (last_line,) if last_line else boot.evidence[-1:]


@remembered
def _last_lines(view: TimelineIndex, node: str) -> dict[Instant | None, Evidence]:
    """Return the last line of each of a node's logs by its time. Of logs that end together, the longest counts."""
    return {span.end: span.last_line for span in reversed(view.coverage_of(node)) if span.last_line}


def _down_by_own_log(view: TimelineIndex, node: str, at: Instant) -> NodeStatus | None:
    """Return the node as down if its last boot before that time is known to have ended, and it had not returned."""
    boot = view.boots_by_end(node).last_until(at.us - 1)
    if boot is None:
        return None
    down = _end_of_boot(view, boot)
    if down is None or down.since is None or (boot.next_start is not None and boot.next_start.us <= at.us):
        return None
    rejoined = _rejoins(view, node).last_until(at.us)
    return None if rejoined is not None and rejoined.us > down.since.us else down


def _end_of_boot(view: TimelineIndex, boot: Boot) -> NodeStatus | None:
    """Return how a boot is known to have ended, or None if the logs do not show or date its end."""
    if boot.end is None:
        return None
    if boot.manner == BootManner.CLEAN:
        return NodeStatus(NodeCondition.DOWN, boot.end, boot.evidence[::-1], is_planned=True, boot=boot)
    if death := _death_by_fatal_line(view, boot):
        return NodeStatus(NodeCondition.DOWN, death.at, death.evidence, boot=boot)
    if boot.has_ended:
        return NodeStatus(NodeCondition.DOWN, boot.end, _line_of_end(view, boot, boot.end), boot=boot)
    return None


def _death_by_fatal_line(view: TimelineIndex, boot: Boot) -> NodeDeath | None:
    """Return the end of a boot whose last minute has a watchdog expiry or a panic, if no later line shows that end.

    A watchdog may fail to reset its node, so the result is None if the peers still had the node as a member.
    """
    if boot.end is None or boot.manner in (BootManner.CLEAN, BootManner.UNCLEAN):
        return None
    first_us = max(boot.end.us - MINUTE, boot.start.us if boot.start else 0)
    fatal_lines = view.events_between(boot.node, first_us, boot.end.us, *_SECONDS_UNTIL_RESET)
    if not fatal_lines:
        return None
    at, event = fatal_lines[-1]
    lag_s = max(0, math.ceil(_SECONDS_UNTIL_RESET[event.kind] - boot.end.seconds_since(at)))
    rejoined = _rejoins(view, boot.node).first_from(boot.end.us + 1)
    back = boot.next_start or rejoined
    if back is None and _member_for_peers(view, boot.node, boot.end.plus(WATCHDOG_S)) is not None:
        return None
    end = boot.end.meant_as(Meaning.LAST_LINE_BEFORE_LOSS) if lag_s else boot.end
    return NodeDeath(end, boot.node, back, event.evidence[:1], lag_s=lag_s)


@remembered
def _rejoins(view: TimelineIndex, node: str) -> TimeSequence[Instant]:
    """Return the times at which peers that had lost a node saw it join again."""
    ended = (loss for loss in losses_of_node(view, node) if loss.fields["closed_by"] == ClosedBy.JOINED)
    return TimeSequence(sorted(loss.end for loss in ended if loss.end is not None), lambda at: at)


def _lost_by_peers(view: TimelineIndex, node: str, at: Instant) -> NodeStatus | None:
    """Return the node as absent if its peers had lost it.

    A fence shows that the node went down, but it may have booted again and still be cut off. An isolated node sees all
    others vanish, which says nothing about them, unless they then booted.
    """
    for loss in losses_by_span(view, node).around(at):
        has_rebooted = loss.fields["meanwhile"] == "restarted"
        if loss.start is None or (loss.fields["side"] == "inquorate" and not has_rebooted):
            continue
        if at.us < loss.start.us or (loss.end is not None and loss.end.us <= at.us):
            continue
        is_planned = _is_planned_leave(view, loss)
        return NodeStatus(NodeCondition.ABSENT, loss.start, loss.evidence[:1], is_planned, has_rebooted=has_rebooted)
    return None


def _member_for_peers(view: TimelineIndex, node: str, at: Instant) -> NodeStatus | None:
    """Return the node as up if a peer had it as a member, and would have logged its loss but did not."""
    ring = _confirmed_members(view, at.us).get(node) if witnesses_of(view, node) else None
    if ring is None:
        return None
    return NodeStatus(NodeCondition.UP, _rejoins(view, node).last_until(at.us), ring.evidence[-1:])


@remembered
def _confirmed_members(view: TimelineIndex, at_us: int) -> dict[str, RingMembership]:
    """Return the nodes for which a peer vouches at a time, each with the membership of the first such peer.

    All nodes are asked about the same times, so each peer is examined once for all of them.
    """
    at = Instant(at_us)
    noticed_by = Instant(at_us + LOSS_NOTICED_US)
    confirmed: dict[str, RingMembership] = {}
    for peer in _nodes_with_rings(view):
        rings = _rings_in_force(view, peer, at, noticed_by)
        if not rings:
            continue
        first, *later = rings
        members = set(first.members).difference(confirmed, [peer]).intersection(*(ring.members for ring in later))
        run = runs_by_first_sign(view, peer).last_until(first.at.us) if members else None
        has_kept_running = run is not None and (run.end is None or noticed_by.us <= run.end.us)
        if has_kept_running and view.covered(peer, first.at, noticed_by):
            confirmed |= dict.fromkeys(members, first)
    return confirmed


@remembered
def _nodes_with_rings(view: TimelineIndex) -> tuple[str, ...]:
    return tuple(node for node in view.nodes if ring_memberships(view, node))


def witnesses_of(view: TimelineIndex, node: str) -> Sequence[str]:
    """Return the peers that logged the node as a member at any time. No other peer can vouch for it."""
    return _witnesses_by_node(view).get(node, ())


@remembered
def _witnesses_by_node(view: TimelineIndex) -> dict[str, list[str]]:
    witnesses: dict[str, list[str]] = {}
    for peer in view.nodes:
        members: set[str] = set().union(*(ring.members for ring in ring_memberships(view, peer)))
        for member in members - {peer}:
            witnesses.setdefault(member, []).append(peer)
    return witnesses


def _rings_in_force(view: TimelineIndex, node: str, start: Instant, end: Instant) -> Sequence[RingMembership]:
    """Return a node's membership at `start` and those that followed until `end`, or none if the first is unknown."""
    rings = ring_memberships(view, node)
    begun = bisect_right(rings, start.us, key=lambda ring: ring.at.us)
    last = bisect_right(rings, end.us, key=lambda ring: ring.at.us)
    return rings[begun - 1 : last] if begun else ()


@remembered
def runs_by_first_sign(view: TimelineIndex, node: str) -> TimeSequence[CorosyncRun]:
    """Return the runs of corosync on a node, for queries by the time from which its log shows them."""
    return TimeSequence(corosync_runs(view, node), lambda run: run.seen)


def _corosync_by_own_log(view: TimelineIndex, node: str, at: Instant) -> CorosyncStatus | None:
    """Return what a node's own log shows of its corosync at a time, or None if it shows nothing."""
    boot = _boot_shown_at(view, node, at)
    if boot is None:
        return None
    run = runs_by_first_sign(view, node).last_until(at.us)
    is_run_of_boot = run is not None and run.seen is not None and _boot_shown_at(view, node, run.seen) is boot
    if run is not None and is_run_of_boot and run.end is not None:
        if at.us < run.end.us or (at.us == run.end.us and run.ended == "boot_end"):
            return CorosyncStatus(True, run.start, run.evidence[:1])
        if run.ended in ("clean", "crash"):
            return CorosyncStatus(False, run.end, run.evidence[-1:], has_crashed=run.ended == "crash")
    if failed_connection := _failed_connection(view, node, at, run):
        return CorosyncStatus(False, None, failed_connection)
    if run is not None and is_run_of_boot and run.end is None:
        return CorosyncStatus(True, run.start, run.evidence[:1])
    return _corosync_by_later_line(view, boot, at)


def _failed_connection(view: TimelineIndex, node: str, at: Instant, run: CorosyncRun | None) -> tuple[Evidence, ...]:
    """Return a line in which pmxcfs could not reach corosync at that time, unless corosync has started since."""
    started_us = run.start.us if run is not None and run.start is not None else -FOREVER_US
    for first, event in _failed_connections(view, node).touching(at.us - _RETRY_US, at.us):
        if (event.last or first).us > started_us + _RETRY_US:
            return event.evidence[:1]
    return ()


@remembered
def _failed_connections(view: TimelineIndex, node: str) -> SpanIndex[tuple[Instant, Event]]:
    """Return the messages that pmxcfs could not reach corosync, by the time for which they were repeated."""
    return SpanIndex(view.dated_events(node, UNREACHABLE), lambda dated: span_of_times(dated[0], dated[1].last))


def _corosync_by_later_line(view: TimelineIndex, boot: Boot, at: Instant) -> CorosyncStatus | None:
    """Return corosync as running if it logs later in the boot, and a complete log shows no start in between."""
    run = runs_by_first_sign(view, boot.node).first_from(at.us + 1)
    if run is None or run.seen is None or run.start is not None:
        return None
    is_same_boot = _boot_shown_at(view, boot.node, run.seen) is boot
    if is_same_boot and view.covered(boot.node, at, run.seen):
        return CorosyncStatus(True, None, run.evidence[:1])
    return None


def is_off_on_purpose(view: TimelineIndex, node: str, at: Instant | None, least_us: int = _HA_REPORT_DELAY_US) -> bool:
    """Return whether a node was down for a planned shutdown at that time, by its own logs or those of its peers.

    This lasts from the shutdown request until the node is back, and at least `least_us` past the shutdown, because HA
    may log the consequences ten minutes late. A reset, or a failure after its return, ends it sooner.
    """
    return at is not None and (is_stopping(view, node, at) or bool(_planned_downtimes(view, node, least_us).around(at)))


@remembered
def _planned_downtimes(view: TimelineIndex, node: str, least_us: int) -> SpanIndex[Span]:
    """Return the periods of `is_off_on_purpose` that follow the end of a boot or a clean leave."""
    downtimes = [(boot.end, boot.next_start) for boot in view.boots_of(node) if boot.manner == BootManner.CLEAN]
    downtimes += [(loss.start, loss.end) for loss in losses_of_node(view, node) if _is_planned_leave(view, loss)]
    # `find_node_deaths` depends on these periods, so its result cannot be used here.
    vanished = (loss for loss in losses_of_node(view, node) if loss.fields["manner"] == "vanished")
    last_contacts = (_last_contact(view, loss, loss.start)[0] for loss in vanished if loss.start)
    resets = view.ends_of_boots(node, BootManner.UNCLEAN)
    failures = SortedTimes.build((*last_contacts, *resets.at))
    spans = []
    for end, back in downtimes:
        if end is None:
            continue
        last_us = FOREVER_US if back is None else max(back.us, end.us + least_us)
        # A node that only left the cluster can be reset before it is back.
        later = filter(None, (resets.after(end.us), failures.after(back.us) if back else None))
        spans.append((end.us, min([last_us, *(failure.us - 1 for failure in later)])))
    return SpanIndex(spans, lambda span: span)


def _is_planned_leave(view: TimelineIndex, loss: Interval) -> bool:
    return loss.fields["manner"] == "clean" and not (loss.start and has_kept_its_lock(view, loss.node, loss.start))


def has_kept_its_lock(view: TimelineIndex, node: str, departed: Instant) -> bool:
    """Return whether the HA manager had to wait for the lock of a node that had left the cluster at that time.

    A shutdown releases that lock, or leaves no guest to recover. So only corosync was stopped, under an active LRM.
    """
    ordered = _fence_steps(view, node, "crm_node_state_changed").after(departed.us)
    if ordered is None or ordered.us > departed.us + LOCK_HOLDS_US:
        return False
    taken = _fence_steps(view, node, "node_fence_acknowledged").after(ordered.us - 1)
    # The manager gets a released lock at once, and one that has to expire after about a minute.
    return taken is not None and WATCHDOG_S / 2 < taken.seconds_since(ordered) < _TREATED_AS_DOWN_US / SECOND


@remembered
def _fence_steps(view: TimelineIndex, node: str, kind: str) -> SortedTimes:
    """Return when the HA manager began to fence a node, or when it succeeded."""
    lines = view.events_of_all_with("node", node, kind)
    return SortedTimes.build(at for at, event in lines if event.fields.get("to", "fence") == "fence")


def was_up_when_lost(view: TimelineIndex, boot: Boot, fenced: Instant) -> bool:
    """Return whether a boot is known to have been running already when the failure began for which HA fenced its node.

    If its log begins later, it may be the boot that followed the reset. The evidence is that its peers lost the node
    during this boot, or that the boot itself logged the loss of its HA lock or of its watchdog updates.
    """
    first_us = fenced.us - _TREATED_AS_DOWN_US
    losses = [loss.start for loss in losses_by_start(view, boot.node).between(first_us, fenced.us) if loss.start]
    for at, event in view.events_between(boot.node, first_us, fenced.us, "lrm_status_changed", *_FENCE_WARNINGS):
        if event.kind in _FENCE_WARNINGS or event.fields.get("to") == "lost_agent_lock":
            losses.append(at)
    return any(state_at(view, boot.node, at).boot is boot for at in losses)


def unproven_fence(view: TimelineIndex, manager: str, node: str, at: Instant) -> ForcedSplit | None:
    """Return the split across which an HA manager fenced a node, unless other evidence shows that it went down."""
    for split in forced_splits(view):
        is_current = split.start.us <= at.us and (split.healed is None or at.us <= split.healed.us)
        is_across = (manager in split.members) != (node in split.members)
        if is_current and is_across and not _has_gone_down(view, split, node, at):
            return split
    return None


def _has_gone_down(view: TimelineIndex, split: ForcedSplit, node: str, at: Instant) -> bool:
    """Return whether anything other than the fence shows that a node went down during the split.

    The evidence is a boot since the split began, a planned shutdown, or an unclean end of a boot with no new boot by
    `at`. For a node outside of the side that forced quorum, it is also enough that the quorate partition had lost it.
    """
    if view.starts_of_boots(node).any_between(split.cut.us, at.us) or is_off_on_purpose(view, node, at):
        return True
    for boot in view.boots_of(node):
        is_off = boot.next_start is None or boot.next_start.us > at.us
        if boot.manner == BootManner.UNCLEAN and boot.end is not None and boot.end.us <= at.us and is_off:
            return True
    is_lost_to_majority = any(loss.fields["side"] == "quorate" for loss in losses_by_span(view, node).around(at))
    return node not in split.members and is_lost_to_majority


@remembered
def find_node_deaths(view: TimelineIndex) -> Sequence[NodeDeath]:
    """Return the times when nodes went down without a shutdown, sorted by time.

    A node's own log is used if it shows an unclean end, or ends with a fatal line. Otherwise the end is inferred from
    the peers that lost the node. If a node flapped before it was fenced, its end is dated from the first loss.
    """
    own = [
        NodeDeath(boot.end, boot.node, boot.next_start, _line_of_end(view, boot, boot.end))
        for boot in view.boots
        if boot.manner == BootManner.UNCLEAN and boot.end is not None
    ]
    unclean_ends = _times_by_node(own)
    deaths = list(filter(None, (_death_seen_by_peers(view, gone, unclean_ends) for gone in unreachable_nodes(view))))
    logged = list(filter(None, (_death_by_fatal_line(view, boot) for boot in view.boots)))
    fatal_ends = _times_by_node(logged)
    deaths = [death for death in deaths if not _has_time_near(fatal_ends, death.node, death.at, _BEFORE_RING_US)]
    return sorted((*own, *logged, *_from_first_losses(view, deaths)), key=lambda death: (death.at.us, death.node))


def _times_by_node(deaths: Iterable[NodeDeath]) -> Mapping[str, SortedTimes]:
    return sort_times_by_name((death.node, death.at) for death in deaths)


def _has_time_near(times: Mapping[str, SortedTimes], node: str, at: Instant, margin_us: int) -> bool:
    return node in times and times[node].any_between(at.us - margin_us, at.us + margin_us)


def _from_first_losses(view: TimelineIndex, deaths: Sequence[NodeDeath]) -> list[NodeDeath]:
    """Return the deaths with that of each fenced node moved back to the loss at which HA began to miss it.

    A flapping node rejoins briefly, so its peers log several losses before the fence. Those earlier, unproven losses
    are merged into the death that the fence shows.
    """
    unproven = TimeSequence((death for death in deaths if not death.sure), lambda death: death.at)
    joined: list[NodeDeath] = []
    merged: set[NodeDeath] = set()
    for fenced in (death for death in deaths if death.sure):
        missed = misses_of_node(view, fenced.node).last_until(fenced.at.us + _BEFORE_RING_US)
        if missed is None or not 0 < fenced.at.us - missed.at.us <= _TREATED_AS_DOWN_US:
            continue
        earlier = unproven.between(missed.at.us - _BEFORE_RING_US, fenced.at.us - 1)
        if losses := [loss for loss in earlier if loss.node == fenced.node and loss not in merged]:
            first = min(losses, key=lambda loss: loss.at.us)
            joined.append(replace(fenced, at=first.at, evidence=first.evidence, lag_s=first.lag_s))
            merged.update((fenced, *losses))
    return [*reversed(joined), *(death for death in deaths if death not in merged)]


@remembered
def misses_of_node(view: TimelineIndex, node: str) -> TimeSequence[NodeDeath]:
    """Return `nodes_missed_by_crm` of one node, for queries by time."""
    return TimeSequence((miss for miss in nodes_missed_by_crm(view) if miss.node == node), lambda miss: miss.at)


@remembered
def nodes_missed_by_crm(view: TimelineIndex) -> Sequence[NodeDeath]:
    """Return an unconfirmed death for each time that the HA manager changed a node from `online` to `unknown`.

    `back` is set to the time of the change itself, so that such a record explains a guest's fence state only for the
    next few minutes.
    """
    return [
        NodeDeath(
            at=at.meant_as(Meaning.DETECTED),
            node=view.resolve(event.fields.get("node", "")),
            back=at,
            evidence=event.evidence[:1],
            sure=False,
            lag_s=WATCHDOG_S,
        )
        for at, event in sorted(view.events_of_all("crm_node_state_changed"), key=lambda each: each[0].us)
        if event.fields.get("from") in ("online", "maintenance") and event.fields.get("to") == "unknown"
    ]


def _line_of_end(view: TimelineIndex, boot: Boot, end: Instant) -> tuple[Evidence, ...]:
    """Return the line that best shows an unclean end: the node's own, a peer's report of its loss, or its last one."""
    own = [line for line in boot.evidence if line.at is not None and abs(line.at.us - end.us) <= 15 * SECOND]
    own = [line for line in own if line.at not in (boot.start, boot.next_start)]
    if own:
        return (own[-1],)
    losses = losses_by_start(view, boot.node).between(end.us, end.us + _BEFORE_RING_US)
    if losses:
        return losses[0].evidence[:1]
    # In a log without fractions of a second, several lines have the time of the end.
    last = [line for _, event in view.events_between(boot.node, end.us, end.us) for line in event.evidence[:1]]
    return tuple(last[-1:]) or _next_own_line(view, boot, end)


def _kept_running_while_absent(view: TimelineIndex, gone: Interval, start: Instant) -> bool:
    """Return whether a node's own log shows that it kept running while its peers could not reach it.

    `gone` is that absence, which began at `start`. The node kept running if it did not boot meanwhile and itself logged
    a new membership (ring) both when the absence began and when it ended.
    """
    end = gone.end
    if end is None or view.starts_of_boots(gone.node).any_between(start.us - _BEFORE_RING_US, end.us):
        return False
    rings = rings_by_time(view, gone.node)
    has_both_edges = all(rings.between(edge.us - SAME_RING_US, edge.us + SAME_RING_US) for edge in (start, end))
    # In a shorter absence, a single ring could match both edges and would prove nothing.
    return has_both_edges and end.us - start.us > 2 * SAME_RING_US


def _death_seen_by_peers(
    view: TimelineIndex, gone: Interval, unclean_ends: Mapping[str, SortedTimes]
) -> NodeDeath | None:
    """Return the end of a node that vanished from the cluster, as its peers saw it.

    The result is None if the node's own log shows that end, or if it continues, because then the node was only
    isolated.
    """
    node, start, end = gone.node, gone.start, gone.end
    if start is None or gone.fields["manner"] != "vanished":
        return None
    if _has_time_near(unclean_ends, node, start, _TREATED_AS_DOWN_US):
        return None
    # The lines of a later boot say nothing about how long the lost one lasted.
    over = min(filter(None, (end, view.starts_of_boots(node).after(start.us))), default=None)
    own_lines = view.events_between(node, start.us - _BEFORE_RING_US, FOREVER_US if over is None else over.us - 1)
    own_line_times = [at for at, _ in own_lines]
    has_outlived_reset = any(at.us > start.us + WRITES_UNTIL_RESET_US for at in own_line_times)
    if has_outlived_reset or _kept_running_while_absent(view, gone, start):
        return None
    last_contact, evidence = _last_contact(view, gone, start)
    last_sign = last_contact.meant_as(Meaning.PEER_REPORT)
    log_ends = _log_ends_during(view, replace(gone, end=over), start)
    last_line = max((*own_line_times, *log_ends), key=lambda at: at.us, default=None)
    if last_line is not None and last_line.us > last_contact.us:
        last_sign = last_line.meant_as(Meaning.LAST_LINE_BEFORE_LOSS)
    lag_s = max(0, round(start.seconds_since(last_sign)) + WATCHDOG_S)
    return NodeDeath(last_sign, node, end, evidence, sure=_is_shown_down(view, gone, start), lag_s=lag_s)


def _is_shown_down(view: TimelineIndex, gone: Interval, start: Instant) -> bool:
    """Return whether its BMC or a fence shows that a lost node was down, and not only isolated."""
    is_powered_off = gone.end is None and powered_off(view, gone.node) is not None
    return is_powered_off or _was_fenced_during(view, gone, start)


def _last_contact(view: TimelineIndex, gone: Interval, start: Instant) -> tuple[Instant, tuple[Evidence, ...]]:
    """Return when the first peer lost its last link to a node, which is before the new ring is formed.

    The line that shows it is returned too. Without a lost link in the logs, the result is `start`.
    """
    contacts = []
    for peer in gone.fields.get("seen_by", "").split():
        outages = _link_outages_by_start(view, peer).between(start.us - _BEFORE_RING_US, start.us)
        to_node = (outage for outage in outages if outage.link.peer == gone.node)
        if near := [(outage.start, outage.evidence[:1]) for outage in to_node if outage.start is not None]:
            contacts.append(max(near, key=lambda down: down[0].us))
    return min(contacts, key=lambda sign: sign[0].us, default=(start, gone.evidence[:1]))


@remembered
def _link_outages_by_start(view: TimelineIndex, node: str) -> TimeSequence[Interval]:
    return TimeSequence(link_outages(view, node), lambda outage: outage.start)


def _log_ends_during(view: TimelineIndex, gone: Interval, start: Instant) -> list[Instant]:
    """Return the times at which logs of a lost node end, shortly after its peers lost it at `start`.

    The node was still running at each of these times. Only ends before its HA lock expired and before it returned
    count.
    """
    logs = view.coverage_between(gone.node, start.us, start.us + LOCK_HOLDS_US)
    ends = (log.end for log in logs if log.end.us - start.us <= LOCK_HOLDS_US)
    return [at for at in ends if gone.end is None or at.us < gone.end.us]


def _was_fenced_during(view: TimelineIndex, gone: Interval, start: Instant) -> bool:
    """Return whether HA got the lock of a lost node. Its watchdog has reset it by then, if nothing else ended it."""
    last_us = FOREVER_US if gone.end is None else gone.end.us
    return any(
        view.resolve(event.fields.get("node", "")) == gone.node and not unproven_fence(view, manager, gone.node, at)
        for manager in view.nodes
        for at, event in view.events_between(manager, start.us, last_us, "node_fence_acknowledged")
    )


@remembered
def powered_off(view: TimelineIndex, node: str) -> Interval | None:
    """Return `node:<n>` powered_off, from the unexpected loss after which the node never returned.

    The output of a BMC rarely has a date, so it counts only if the logs agree that the node is still missing.
    """
    dumps = view.snapshots_of(node, "chassis_status")
    losses = losses_of_node(view, node)
    if not dumps or not losses or dumps[-1].fields["power"] != "off":
        return None
    dump, loss = dumps[-1], losses[-1]
    if loss.start is None or loss.end is not None or loss.fields["manner"] != "vanished":
        return None
    last_sign = view.last_sign(node)
    has_kept_logging = last_sign is not None and last_sign.us > loss.start.us + _WRITES_UNTIL_OFF_US
    is_outdated = dump.at is not None and dump.at.us < loss.start.us
    if has_kept_logging or is_outdated:
        return None
    return Interval(f"node:{node}", "powered_off", loss.start, None, {}, (*dump.evidence[:1], *loss.evidence[:1]))
