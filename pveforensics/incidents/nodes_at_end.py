"""The state of each node at the end of the logs, from the last of its recorded periods.

This module decides only whether that period is recent and certain enough for the status line, and whether later command
output supersedes it.
"""

from pveforensics.findings.later_output import is_ended_by_output
from pveforensics.history.node_periods import last_logged_period
from pveforensics.history.trackers.node_life import FINAL_EVENTS
from pveforensics.incidents.case_index import CURRENT_US, CaseIndex
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.guests_at_end import SPARE_RUNNING_GUESTS
from pveforensics.model import (
    NODE_ENDING_CLASSES,
    Boot,
    BootManner,
    Evidence,
    Finding,
    NodeAtEnd,
    NodePeriod,
    NodeState,
    PeriodBasis,
)
from pveforensics.timebase import MINUTE, Instant
from pveforensics.wording import sort_names

_LAST_LINES_US = MINUTE
"""A node may keep logging for this long after its watchdog has expired or its kernel has panicked."""

_STALLED_BOOTS = ("boot.emergency_mode", "boot.rescue_mode")

_MEMBERSHIPS = ("totem_membership_changed", "corosync_members", "corosync_sync_members")

_NODE_OUTAGES = NODE_ENDING_CLASSES | {"quorum_loss", "network_failure"}

_REBOOT_US = 5 * MINUTE
"""A node that was reset may need this long to rejoin. Before that, its absence does not show that it stayed down."""


def find_nodes_at_end(index: CaseIndex) -> tuple[NodeAtEnd, ...]:
    """Return the state of every node, sorted by name."""
    return tuple(_Node(index, name).state_at_end() for name in sort_names(index.nodes))


def _boot_order(boot: Boot) -> int:
    """Return the time by which to sort a boot: its start, or else its end, or 0 if it is undated."""
    moment = boot.start or boot.end
    return moment.us if moment else 0


class _Node:
    """The last evidence about one node. Each `_as_...` method returns a state, or None if it does not apply."""

    def __init__(self, index: CaseIndex, name: str) -> None:
        self.index = index
        self.name = name
        self.log_end = index.log_ends.get(name)
        self.boot = max(index.nodes[name].boots, key=_boot_order, default=None)
        self.periods = index.nodes[name].periods
        self.last_logged = last_logged_period(self.periods)
        self.failures = [each for each in index.case.findings if name in each.nodes and is_failure(each)]

    def state_at_end(self) -> NodeAtEnd:
        """Return the first state that the evidence supports. The peers' view is newer than a log that has ended."""
        state = None
        if self.periods:
            last = self.periods[-1]
            state = self._as_rejoined(last) or self._as_ended(last) or self._as_lost(last) or self._as_logging()
        if state is None or not state.evidence:
            return self._as_listed() or self._as_source_of_output() or NodeAtEnd(self.name)
        return state

    def _as_listed(self) -> NodeAtEnd | None:
        """A node is online if recent command output lists it as a member, and it had no outage afterward."""
        end = self.index.end
        outages = [each for each in self.failures if each.class_ in _NODE_OUTAGES]
        for listing in reversed(self.index.intervals(f"node:{self.name}", "listed")):
            at = listing.start
            is_recent = end is None or (at is not None and end.us - at.us < CURRENT_US)
            if is_recent and all(each.recovered_by or (at and each.end and each.end.us < at.us) for each in outages):
                return self._state(NodeState.ONLINE, None, listing.evidence)
        return None

    def _as_source_of_output(self) -> NodeAtEnd | None:
        """Without logs, a node is online if its output shows something working on it, and only jobs have failed."""
        if self.index.end is not None or any(failure.class_ not in SPARE_RUNNING_GUESTS for failure in self.failures):
            return None
        lines = tuple(
            line for thing in self.index.working.values() for line in thing.evidence if line.node == self.name
        )
        return self._state(NodeState.ONLINE, None, lines) if lines and self.failures else None

    def _state(self, state: NodeState, since: Instant | None, evidence: tuple[Evidence, ...]) -> NodeAtEnd:
        return NodeAtEnd(self.name, state, since, evidence[:3])

    def _as_rejoined(self, last: NodePeriod) -> NodeAtEnd | None:
        """Return the state `online` if the node rejoined after its own log ended, and is still a member, or else None."""
        end = self.index.end
        if last.basis is not PeriodBasis.PEERS or last.state is not NodeState.ONLINE or last.since is None:
            return None
        is_current = last.end is None or end is None or end.us - last.end.us < CURRENT_US
        if not is_current or (self.log_end is not None and self.log_end.us > last.since.us):
            return None
        return self._state(NodeState.ONLINE, last.since, self._lines_of_change(last.since))

    def _lines_of_change(self, at: Instant) -> tuple[Evidence, ...]:
        """Return the lines in which peers logged that the node left or joined at that time."""
        losses = self.index.intervals(f"node:{self.name}", "unreachable")
        changed = [loss for loss in losses if at in (loss.start, loss.end)]
        lines = [line for loss in changed for line in reversed(loss.evidence)]
        peers = [peer for loss in changed if loss.end == at for peer in loss.fields.get("seen_by", "").split()]
        lines += [line for peer in peers for event in self.index.events(peer, *_MEMBERSHIPS) for line in event.evidence]
        return self.index.lines_at(at, lines)

    def _as_ended(self, last: NodePeriod) -> NodeAtEnd | None:
        """Return the state `shut down` or `down` if the node's last boot is known to be over, or else None."""
        if last.end is not None or last.basis is not PeriodBasis.OWN_LOG or last is self.last_logged:
            return None
        return self._state(last.state, last.since, last.evidence)

    def _as_lost(self, last: NodePeriod) -> NodeAtEnd | None:
        """Return the node as absent if its peers lost it and its own log does not continue, and otherwise None.

        An absent node is down only if its log ends with a fence or crash and it has had time to rejoin. In any other
        case, its state is unknown.
        """
        since = last.since
        if not last.absent or last.end is not None or since is None or self._is_ended_by_output("unreachable"):
            return None
        if self._logged_after(since) or self._ran_commands_after(since):
            return None
        has_stopped_corosync = self.last_logged is not None and self.last_logged.state is NodeState.CLUSTER_STOPPED
        if has_stopped_corosync and self.index.has_current_log(self.name):
            return None  # Its own log says why it left.
        state = NodeState.DOWN if self._is_fenced_for_good(since) else NodeState.UNKNOWN
        lines = self._lines_of_change(since) or last.evidence
        return NodeAtEnd(self.name, state, since, lines[:3], absent=True)

    def _is_ended_by_output(self, state: str, subject: str = "") -> bool:
        """Return whether later command output shows that the last open state of the node, or of a subject, is over."""
        intervals = self.index.intervals(subject or f"node:{self.name}", state)
        last = next((interval for interval in reversed(intervals) if interval.end is None), None)
        return last is not None and is_ended_by_output(last, self.index.working)

    def _logged_after(self, loss: Instant) -> bool:
        """Return whether the log continues for longer than a node that is about to be fenced can write."""
        return self.log_end is not None and self.log_end.us - loss.us > 2 * _LAST_LINES_US

    def _ran_commands_after(self, loss: Instant) -> bool:
        """Return whether recent command output shows something working on the node after its peers lost it."""
        since_us = max(loss.us, self.index.end.us - CURRENT_US) if self.index.end else loss.us
        starts = (shown.start for shown in self.index.working.values() if shown.node == self.name)
        return any(start is not None and start.us - start.error_us > since_us for start in starts)

    def _is_fenced_for_good(self, loss: Instant) -> bool:
        """Return whether the node's own log ends with a fence, long enough ago for it to have rejoined."""
        has_had_time = self.index.end is not None and self.index.end.us - loss.us >= _REBOOT_US
        return has_had_time and self.log_end is not None and any(map(self._is_final_failure, self.failures))

    def _as_logging(self) -> NodeAtEnd | None:
        """Return the state of a node whose log reaches the end: online, without quorum, or with corosync stopped.

        The result is None if that log ends in a crash, a shutdown, or a token loss whose outcome it does not show.
        """
        period = self.last_logged
        if period is None or period.state is NodeState.UNKNOWN:
            return None
        if not self.index.has_current_log(self.name) or self._may_have_ended():
            return None
        is_stopped = period.state is NodeState.CLUSTER_STOPPED
        if is_stopped and not self._is_ended_by_output("down", f"service:corosync@{self.name}"):
            return self._state(period.state, period.since, period.evidence)
        if period.state is NodeState.NO_QUORUM and not self._is_ended_by_output("inquorate"):
            # A node that has just started has no quorum for a moment. That matters only where something failed.
            return self._state(period.state, period.since, period.evidence) if self.failures else None
        if self._ends_in_token_loss():
            return None
        booted = self.boot.start if self.boot else None
        return self._state(NodeState.ONLINE, booted, self.index.last_line(self.name))

    def _ends_in_token_loss(self) -> bool:
        """Return whether the log ends before the new membership that would show if the node kept its peers."""
        losses = [event.last or event.at for event in self.index.events(self.name, "totem_token_lost")]
        lost = max(filter(None, losses), default=None)
        if lost is None or not self._is_at_log_end(lost):
            return False
        formed = (event.last or event.at for event in self.index.events(self.name, *_MEMBERSHIPS))
        return not any(at is not None and at.us >= lost.us for at in formed)

    def _may_have_ended(self) -> bool:
        """Return whether the log gives a reason to doubt that the node is still running.

        The reasons are a last boot with an unclear end, a shutdown by the UPS, and a log that ends in a panic, a
        stalled boot, a shutdown or a fence.
        """
        if self.boot is not None and self.boot.manner == BootManner.UNKNOWN and self.boot.next_start is None:
            return True
        booted_us = self.boot.start.us if self.boot and self.boot.start else 0
        if any(event.at and event.at.us > booted_us for event in self.index.events(self.name, "ups_shutdown_started")):
            return True
        moments = [event.at for event in self.index.events(self.name, *FINAL_EVENTS, *_STALLED_BOOTS)]
        moments += [each.end for each in self.index.intervals(f"node:{self.name}", "stopping")]
        return any(map(self._is_at_log_end, filter(None, moments))) or any(map(self._is_final_failure, self.failures))

    def _is_final_failure(self, failure: Finding) -> bool:
        """Return whether a fence, crash or unclean end is the last thing that happened to the node.

        It must be in the last boot. Unless it is a fence, it must also be at the end of the log, because a node can
        survive an oops.
        """
        if failure.class_ not in NODE_ENDING_CLASSES - {"node_lost"}:
            return False
        if failure.start is None:
            # Unless its incident dates it, it may be the last thing that happened.
            return failure.end is None and self.index.time_of_node_end(failure) is None
        is_last_boot = self.boot is None or self.boot.start is None or self.boot.start.us <= failure.start.us
        return is_last_boot and (failure.class_ == "fencing" or self._is_at_log_end(failure.end or failure.start))

    def _is_at_log_end(self, moment: Instant) -> bool:
        """Return whether the node's log ends at most a minute after a moment, with no boot in between."""
        has_booted_since = self.boot is not None and self.boot.start is not None and self.boot.start.us > moment.us
        return self.log_end is not None and self.log_end.us - moment.us <= _LAST_LINES_US and not has_booted_since
