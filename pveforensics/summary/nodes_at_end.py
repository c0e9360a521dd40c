"""The state of each node at the end of the logs, from its own log and from what its peers saw."""

from pveforensics.findings.later_output import is_ended_by_output
from pveforensics.history.trackers.node_life import FINAL_EVENTS
from pveforensics.model import Boot, BootManner, ClosedBy, Evidence, Finding, Interval, NodeAtEnd, NodeState
from pveforensics.summary.case_index import CURRENT_US, CaseIndex
from pveforensics.summary.failures import NODE_ENDING_CLASSES, is_failure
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


def _last_open(index: CaseIndex, subject: str, state: str) -> Interval | None:
    """Return the last interval of a subject in this state that neither a log nor later command output has ended."""
    last = next((each for each in reversed(index.intervals(subject, state)) if each.end is None), None)
    return None if last is None or is_ended_by_output(last, index.working) else last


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
        self.failures = [each for each in index.case.findings if name in each.nodes and is_failure(each)]

    def state_at_end(self) -> NodeAtEnd:
        """Return the first state that the evidence supports. The peers' view is newer than a log that has ended."""
        state = self._as_member_for_peers() or self._as_ended() or self._as_lost() or self._as_logging()
        if state is None or not state.evidence:
            return self._as_listed() or NodeAtEnd(self.name)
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

    def _state(self, state: NodeState, since: Instant | None, evidence: tuple[Evidence, ...]) -> NodeAtEnd:
        return NodeAtEnd(self.name, state, since, evidence[:3])

    def _as_member_for_peers(self) -> NodeAtEnd | None:
        """Return the state `online` if other nodes saw this node rejoin after its own log ended, or else None.

        Every loss of the node must have ended. One of the peers that saw the last loss must also have run corosync and
        kept logging to the end, so that another loss would have shown.
        """
        losses = self.index.intervals(f"node:{self.name}", "unreachable")
        if not losses or any(loss.end is None for loss in losses):
            return None
        last = losses[-1]
        if last.end is None or last.end not in self.index.returns_of(self.name):
            return None
        own_ends = (self.log_end, self.boot.end if self.boot else None)
        if any(end is not None and end.us > last.end.us for end in own_ends):
            return None
        peers = last.fields.get("seen_by", "").split()
        if not any(self._would_log_loss(peer, last.end) for peer in peers):
            return None
        lines = (*reversed(last.evidence), *self._membership_lines(peers))
        return self._state(NodeState.ONLINE, last.end, self.index.lines_at(last.end, lines))

    def _membership_lines(self, peers: list[str]) -> list[Evidence]:
        return [line for peer in peers for event in self.index.events(peer, *_MEMBERSHIPS) for line in event.evidence]

    def _would_log_loss(self, peer: str, since: Instant) -> bool:
        """Return whether a peer's corosync ran from a moment to the end of the logs, and so would show a new loss."""
        runs = self.index.intervals(f"service:corosync@{peer}", "running")
        has_stopped = any(run.end is not None and run.end.us >= since.us for run in runs)
        return self.index.has_current_log(peer) and not has_stopped

    def _as_ended(self) -> NodeAtEnd | None:
        """Return the state `shut down` or `down` if the node's last boot ended cleanly or uncleanly, or else None.

        The state is unknown if the log only shows services stopping.
        """
        boot = self.boot
        if boot is None or boot.next_start is not None:
            return None
        ends = self.index.intervals(f"node:{self.name}", "ended")
        if any(end.fields.get("outcome") == "services_stopped" for end in ends):
            return NodeAtEnd(self.name)  # The services may only have been restarted.
        if boot.manner == BootManner.CLEAN:
            return self._state(NodeState.SHUT_DOWN, boot.end, boot.evidence[::-1])
        if boot.manner == BootManner.UNCLEAN:
            return self._state(NodeState.DOWN, boot.end, boot.evidence)
        return None

    def _as_lost(self) -> NodeAtEnd | None:
        """Return the node as absent if its peers lost it and its own log does not continue, and otherwise None.

        An absent node is down only if its log ends with a fence or crash and it has had time to rejoin. In any other
        case, its state is unknown.
        """
        loss = _last_open(self.index, f"node:{self.name}", "unreachable")
        if loss is None or loss.start is None or self._logged_after(loss.start):
            return None
        if self._ran_commands_after(loss.start):
            return None
        if self.index.has_current_log(self.name) and self._stopped_corosync():
            return None  # Its own log says why it left.
        if loss.fields.get("side") == "inquorate":
            # An isolated node sees all others vanish, which says nothing about them.
            return None if self.index.has_current_log(self.name) else NodeAtEnd(self.name)
        state = NodeState.UNKNOWN
        if self._is_fenced_for_good(loss.start):
            state = NodeState.DOWN
        lines = self.index.lines_at(loss.start, reversed(loss.evidence)) or loss.evidence
        return NodeAtEnd(self.name, state, loss.start, lines[:3], absent=True)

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
        if not self.index.has_current_log(self.name) or self._may_have_ended():
            return None
        if stopped := self._stopped_corosync():
            if stopped.start and self.boot and self.boot.start and stopped.start.us < self.boot.start.us:
                return None  # The log ends before corosync starts in the new boot.
            return self._state(NodeState.CLUSTER_STOPPED, stopped.start, stopped.evidence[::-1])
        inquorate = _last_open(self.index, f"node:{self.name}", "inquorate") or self._quorum_never_regained()
        if inquorate is None and self._ends_in_token_loss():
            return None
        if inquorate is None:
            booted = self.boot.start if self.boot else None
            return self._state(NodeState.ONLINE, booted, self.index.last_line(self.name))
        # A node that has just started has no quorum for a moment. That matters only where something failed.
        return self._state(NodeState.NO_QUORUM, inquorate.start, inquorate.evidence) if self.failures else None

    def _quorum_never_regained(self) -> Interval | None:
        """Return the last time without quorum if only a reboot ended it, and the other nodes still miss this one."""
        windows = self.index.intervals(f"node:{self.name}", "inquorate")
        loss = _last_open(self.index, f"node:{self.name}", "unreachable")
        if (
            not windows
            or windows[-1].fields.get("closed_by") != ClosedBy.END_OF_BOOT
            or loss is None
            or loss.start is None
        ):
            return None
        peers = loss.fields.get("seen_by", "").split() if loss.fields.get("side") == "quorate" else ()
        return windows[-1] if any(self._would_log_loss(peer, loss.start) for peer in peers) else None

    def _ends_in_token_loss(self) -> bool:
        """Return whether the log ends before the new membership that would show if the node kept its peers."""
        losses = [event.last or event.at for event in self.index.events(self.name, "totem_token_lost")]
        lost = max(filter(None, losses), default=None)
        if lost is None or not self._is_at_log_end(lost):
            return False
        formed = (event.last or event.at for event in self.index.events(self.name, *_MEMBERSHIPS))
        return not any(at is not None and at.us >= lost.us for at in formed)

    def _stopped_corosync(self) -> Interval | None:
        """Return the interval in which corosync is stopped on this node, if it lasts to the end of the log.

        The result is None if there is no such interval, or if the node gained quorum after it began.
        """
        stopped = _last_open(self.index, f"service:corosync@{self.name}", "down")
        if stopped is None or stopped.start is None:
            return stopped
        windows = self.index.intervals(f"node:{self.name}", "inquorate")
        returns = [each.end for each in windows if each.fields.get("closed_by") == ClosedBy.GAINED]
        return None if any(at and at.us > stopped.start.us for at in returns) else stopped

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
