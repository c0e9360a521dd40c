"""What kept the HA services of a node from renewing their lock or updating the watchdog before a boot ended.

watchdog-mux expires 60 s after the last update by a client (pve-ha-manager:src/watchdog-mux.c). The fault therefore
began about a minute before the expiry, and what is first logged in the last seconds cannot be its cause.

The first of these mechanisms that the last minute shows is recorded:

- `client_died`: watchdog-mux reports a client that did not stop its watchdog.
- `clock_step`: The clock was stepped forward by more than 50 s at the time of the expiry.
- `pmxcfs_dead`: `pmxcfs not mounted?` or `ipcc_send_rec[1] failed: Connection refused`, and no restart of pmxcfs.
- `corosync_down`: Corosync was stopped or crashed, and was not started again.
- `no_quorum`: `This node is within the non-primary component`, usually followed by `lost lock` and `lost_agent_lock`.
- `no_links`: The log ends just after the links to the majority were lost, before corosync could report anything else.
- `membership_incomplete`: With quorum: `A new membership` repeats without `Completed service synchronization`. The LRM
  hangs silently.
- `retransmits`: With quorum: `Retransmit List` repeats throughout the minute, as when large packets are dropped.
- `token_losses`: With quorum: `A processor failed` repeats, as under packet loss.
- `stalled_then_no_quorum`: Token or retransmit errors at the last update, and a loss of quorum only later.
- `pmxcfs_blocked`: With quorum: pmxcfs keeps logging `cpg_send_message retry` or `cpg_send_message failed`.
- `lock_taken`: With quorum: `lost lock ... Permission denied`, after another node logged `successfully acquired lock`
  for this node. Typical after a split-brain.
- `lock_refused`: The same refusal, but no log shows who holds the lock.
- `disk_stalled`: Links and quorum are sound, and `blocked for more than` names pmxcfs or a file system journal.
- `corosync_silent`: The peers drop the node. Its log continues to the expiry without any corosync error.
- `daemon_silent`: Links and quorum are sound, and nothing but watchdog-mux logs an error. A hung LRM and a frozen
  pmxcfs look the same. The PID in `client (PID n)` identifies the LRM or CRM.

"With quorum" and "sound" require a complete log of that minute that includes corosync or pmxcfs. "Sound" also requires
a line that shows the end, because the last lines before a reset often do not reach the disk.
"""

from collections.abc import Callable, Iterator, Sequence

from msgspec import Struct

from pveforensics.history.cluster.ha_daemons import watchdog_armed_at
from pveforensics.history.cluster.last_contact import ERROR_TO_RESET_S
from pveforensics.history.cluster.membership import losses_by_start
from pveforensics.history.cluster.quorum import windows_by_span
from pveforensics.history.network.final_isolation import final_isolation
from pveforensics.history.nodes.states import runs_by_first_sign
from pveforensics.index.by_node import first_lines, for_every_node, remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, BootManner, Event, Evidence, Interval
from pveforensics.setup.quorum_votes import logged_membership_us
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_FINAL_EXPIRIES = ("watchdog_expired", "watchdog_client_died")
_EXPIRIES = (*_FINAL_EXPIRIES, "watchdog_about_to_expire")
_RING_ERRORS = ("totem_token_warning", "totem_token_lost", "totem_retransmit", "totem_failed_to_receive")
_LINK_ERRORS = ("knet_link_down", "nic_link_down", "bond_all_slaves_down", "nic_tx_hang")
_CLIENT_ERRORS = ("ha_lock_lost", "ha_cluster_fs_unavailable", "lrm_status_write_failed", "pmxcfs_ipc_failed")
_SEND_ERRORS = ("pmxcfs_cpg_failed", "pmxcfs_cpg_retry")
_NO_PMXCFS = ("pmxcfs not mounted", "Connection refused", "Transport endpoint is not connected")
_DISK_WRITERS = ("pmxcfs", "txg_sync", "jbd2", "systemd-journal")
"""Tasks that wait for a local disk. Any other task may just as well wait for /etc/pve or a share."""
_DAEMONS = {"pve-ha-lrm": "LRM", "pve-ha-crm": "CRM"}
_FEWEST_RETRANSMITS = 10

Lines = tuple[Evidence, ...]


class _LastMinute(Struct, frozen=True):
    """The minute before a watchdog expired, or before the log ends if no line shows an expiry.

    Offsets are in seconds relative to `expiry`. `warnings` are the messages of watchdog-mux, with the latest first.
    """

    view: TimelineIndex
    node: str
    boot: Boot
    expiry: Instant
    warnings: Sequence[Event]

    def events(self, first_s: int, last_s: int, *kinds: str, node: str = "") -> list[Event]:
        """Return the events of these kinds between two offsets, in seconds, from the watchdog expiry.

        For example, `events(-70, 0, ...)` covers the last 70 s. One event can stand for a message that was repeated
        many times, so an event that began up to ten minutes earlier is included if its last repetition is not before
        the range. `node` selects the log of another node.
        """
        first_us = max(self.expiry.us + first_s * SECOND, self.boot.start.us if self.boot.start else 0)
        dated = self.view.events_between(node or self.node, first_us - 10 * MINUTE, self.offset(last_s), *kinds)
        return [event for at, event in dated if (event.last or at).us >= first_us]

    def offset(self, seconds: int) -> int:
        """Return a time relative to the expiry, in microseconds."""
        return self.expiry.us + seconds * SECOND

    def without_quorum(self, first_s: int, last_s: int, node: str = "") -> list[Interval]:
        """Return the windows without quorum that overlap the span between two offsets."""
        return windows_by_span(self.view, node or self.node).touching(self.offset(first_s), self.offset(last_s))

    def is_observed(self, node: str) -> bool:
        """Return whether the log of a node would show a loss of links or quorum in that minute."""
        has_stack = any({"corosync", "pmxcfs"} & log.programs for log in self.view.coverage_of(node))
        is_covered = self.view.covered(node, self.expiry.plus(-65), self.expiry.plus(-10))
        return has_stack and is_covered and not self.view.is_cut(node)

    @property
    def peers(self) -> list[str]:
        """The other nodes that have logs."""
        return [node for node in self.view.nodes if node != self.node]

    @property
    def quorum_deadline_s(self) -> int:
        """The offset by which corosync reports a loss of quorum that has stopped the updates.

        The first update is missed 50 s before the expiry. The report waits for the new membership, which takes 8 s on
        3 nodes and 50 s on 32.
        """
        membership_s = logged_membership_us(self.events(-70, -20, "totem_token_lost")) // SECOND
        return min(0, max(-40, membership_s - 50))

    @property
    def had_quorum(self) -> bool:
        """Whether the node is known to have had quorum when the updates stopped.

        If no expiry is logged, their end is uncertain, and the node must have had quorum for the whole minute.
        """
        last_s = self.quorum_deadline_s if self.warnings else 0
        # A stop of corosync is no window without quorum, but pmxcfs reports it.
        has_corosync = not self.events(-60, last_s, "pmxcfs_corosync_unreachable")
        return self.is_observed(self.node) and has_corosync and not self.without_quorum(-60, last_s)


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` lock_renewal for the last minute of each boot that a watchdog may have ended.

    `mechanism` is a key of `_MECHANISMS`, or empty. `network` is `sound` only if the logs would show an error and
    show none. `quorate` and `unarmed` name the nodes that stayed up, by the reason that their logs show.
    """
    for boot in view.boots_of(node):
        minute = _last_minute(view, boot)
        if minute is None:
            continue
        found = ((name, lines) for name, find in _MECHANISMS if (lines := find(minute)))
        mechanism, lines = next(found, ("", ()))
        fields = {
            "mechanism": mechanism,
            "daemon": _late_daemon(minute),
            "network": "sound" if _is_network_sound(minute) else "",
            "lacks_last_lines": "yes" if _links_lost_last(minute) else "",
            "witnessed": "yes" if any(map(minute.is_observed, minute.peers)) else "",
            **_survivors(minute),
        }
        evidence = distinct_lines(*lines, *first_lines(minute.warnings, 1)) or boot.evidence[-1:]
        yield Interval(f"node:{node}", "lock_renewal", minute.expiry.plus(-60), boot.end, fields, evidence)
        if fields["lacks_last_lines"]:
            yield from _reset_after_lost_links(minute)


def _last_minute(view: TimelineIndex, boot: Boot) -> _LastMinute | None:
    """Return the last minute of a boot if the watchdog may have ended that boot.

    The expiry is the logged one, or 10 s after the warning that announces it. Without either, the end of the boot takes
    its place, provided that the boot ended uncleanly or the LRM had just lost its lock.
    """
    if boot.end is None or boot.manner == BootManner.CLEAN:
        return None
    signs = view.events_between(boot.node, boot.end.us - 45 * SECOND, boot.end.us, *_EXPIRIES, "watchdog_fence_averted")
    if signs and signs[-1][1].kind != "watchdog_fence_averted":
        at, last = signs[-1]
        expiry = next((at for at, event in signs if event.kind in _FINAL_EXPIRIES), at.plus(10))
        return _LastMinute(view, boot.node, boot, expiry, [last, *(event for _, event in signs[:-1])])
    changes = view.events_between(boot.node, boot.end.us - 90 * SECOND, boot.end.us, "lrm_status_changed")
    has_lost_lock = bool(changes) and changes[-1][1].fields.get("to") == "lost_agent_lock"
    return (
        _LastMinute(view, boot.node, boot, boot.end, []) if has_lost_lock or boot.manner == BootManner.UNCLEAN else None
    )


def _client_died(minute: _LastMinute) -> Lines:
    """Return the line in which watchdog-mux reports that a client exited without closing the watchdog."""
    return first_lines((each for each in minute.warnings if each.kind == "watchdog_client_died"), 1)


def _clock_stepped(minute: _LastMinute) -> Lines:
    """Return the line of a forward clock step that made the watchdog expire, or nothing.

    A step of more than 50 s uses up nearly all of the 60 s timeout at once. Its line may carry the time from before or
    after the step, so the expiry must be within 15 s of the line's time, or of that time plus the step.
    """
    for at, event in minute.view.dated_events(minute.node, "clock_stepped"):
        seconds = _number(event.fields.get("seconds", ""))
        if minute.warnings and seconds > 50 and -15 <= minute.expiry.seconds_since(at) <= seconds + 15:
            is_at_edge = min(abs(minute.expiry.seconds_since(at) - shift) for shift in (0, seconds)) <= 15
            if is_at_edge:
                return event.evidence[:1]
    return ()


def _number(text: str) -> float:
    """Return the text as a number, or 0 if it is not one."""
    try:
        return float(text)
    except ValueError:
        return 0.0


def _pmxcfs_dead(minute: _LastMinute) -> Lines:
    """Return the errors that show that pmxcfs was not running."""
    errors = minute.events(-70, 0, *_CLIENT_ERRORS)
    refused = [each for each in errors if any(text in " ".join(each.fields.values()) for text in _NO_PMXCFS)]
    # A restart of pmxcfs also refuses its clients for a moment.
    return () if minute.events(-70, -20, "pmxcfs_started") else first_lines(refused, 2)


def _corosync_down(minute: _LastMinute) -> Lines:
    """Return the line that shows that corosync stopped or crashed in the 90 seconds before the expiry.

    If the log begins after that, it shows only that pmxcfs could not connect to corosync.
    """
    last = runs_by_first_sign(minute.view, minute.node).last_until(minute.expiry.us)
    if last is None:
        return first_lines(minute.events(-60, 0, "pmxcfs_corosync_unreachable"), 1)
    if last.end is None or last.ended not in ("clean", "crash"):
        return ()
    return last.evidence[-1:] if minute.offset(-90) <= last.end.us <= minute.expiry.us else ()


def _quorum_lost_first(minute: _LastMinute) -> Lines:
    """Return the loss of quorum if it came early enough to have stopped the watchdog updates.

    If no expiry is logged, quorum must be missing when the log ends.
    """
    if not minute.warnings:
        return first_lines(minute.without_quorum(-1, 0), 1)
    return first_lines(minute.without_quorum(-40, minute.quorum_deadline_s), 1)


def _links_lost_last(minute: _LastMinute) -> Lines:
    """Return the loss of the last link if the log ends before HA noticed it, and a watchdog can have caused the boot."""
    if minute.warnings or minute.events(-70, 0, "ha_lock_lost", "lrm_status_changed"):
        return ()
    isolation = final_isolation(minute.view, minute.node, minute.expiry)
    if isolation is None or watchdog_armed_at(minute.view, minute.node, minute.expiry) is False:
        return ()
    next_boot = minute.boot.next_start
    return isolation.evidence if next_boot is None or next_boot > isolation.at.plus(ERROR_TO_RESET_S) else ()


def _reset_after_lost_links(minute: _LastMinute) -> Iterator[Interval]:
    """Yield `watchdog_due`, from the last line until the earliest time of the reset."""
    isolation = final_isolation(minute.view, minute.node, minute.expiry)
    if isolation is not None and (due := isolation.at.plus(ERROR_TO_RESET_S)) > minute.expiry:
        due = due.meant_as(Meaning.LAST_LINE_BEFORE_LOSS)
        yield Interval(f"node:{minute.node}", "watchdog_due", minute.expiry, due, {}, isolation.evidence)


def _quorum_lost_later(minute: _LastMinute) -> Lines:
    """Return a loss of quorum at any time in the countdown to a logged expiry."""
    return first_lines(minute.without_quorum(-55, -10) if minute.warnings else (), 1)


def _stalled_before_quorum_loss(minute: _LastMinute) -> Lines:
    """Return the first corosync error and the loss of quorum, which came too late to have stopped the updates."""
    errors, loss = minute.events(-70, -45, *_RING_ERRORS), _quorum_lost_later(minute)
    return (*first_lines(errors, 1), *loss) if errors and loss else ()


def _membership_incomplete(minute: _LastMinute) -> Lines:
    """Return the memberships that followed each other without the synchronization that unblocks pmxcfs.

    It takes three in a row at the end of the minute, on a node that had quorum.

    The numbers are offsets in seconds from the watchdog expiry.
    """
    events = minute.events(-70, -10, "totem_membership_changed", "corosync_sync_completed", "corosync_members")
    pending: list[Event] = []
    for event in events:
        pending = [*pending, event] if event.kind == "totem_membership_changed" else []
    return first_lines(pending, 2) if len(pending) >= 3 and minute.had_quorum else ()


def _endless_retransmits(minute: _LastMinute) -> Lines:
    """Return the retransmit messages if they continued throughout the minute although the node had quorum.

    The numbers are offsets in seconds from the watchdog expiry.
    """
    events = minute.events(-70, -10, "totem_retransmit")
    is_lasting = bool(minute.events(-70, -45, "totem_retransmit") and minute.events(-30, -10, "totem_retransmit"))
    is_storm = is_lasting and sum(each.count for each in events) >= _FEWEST_RETRANSMITS
    return first_lines(events, 2) if is_storm and minute.had_quorum else ()


def _token_losses(minute: _LastMinute) -> Lines:
    """Return the token losses if there were several although the node had quorum."""
    losses = minute.events(-70, -20, "totem_token_lost")
    return first_lines(losses, 2) if len(losses) >= 2 and minute.had_quorum else ()


def _pmxcfs_blocked(minute: _LastMinute) -> Lines:
    """Return the errors that show that pmxcfs could not send to the cluster although the node had quorum.

    The numbers are offsets in seconds from the watchdog expiry.
    """
    errors = minute.events(-70, -10, *_SEND_ERRORS)
    is_lasting = bool(minute.events(-45, 0, *_SEND_ERRORS))
    # A frozen corosync blocks pmxcfs in the same way.
    return first_lines(errors, 2) if is_lasting and minute.had_quorum and not _corosync_silent(minute) else ()


def _lock_refused(minute: _LastMinute) -> Lines:
    """Return the line that shows that the node was denied its own HA lock although it had quorum."""
    losses = (each for each in minute.events(-70, 0, "ha_lock_lost") if each.fields.get("node") == minute.node)
    refused = [each for each in losses if "Permission denied" in each.fields.get("reason", "")]
    return first_lines(refused, 1) if minute.had_quorum else ()


def _lock_taken(minute: _LastMinute) -> Lines:
    """Return the lines that show that another node had taken over this node's HA lock, or nothing.

    The node must have been denied its lock although it had quorum. In addition, the last node to acquire that lock,
    between this node's boot and 45 s before its watchdog expired, must be another one. The result is the line of that
    acquisition, followed by the denial.
    """
    refusal = _lock_refused(minute)
    if not refusal:
        return ()
    lock = f"ha_agent_{minute.node}_lock"
    since_us = minute.boot.start.us if minute.boot.start else 0
    acquired = [
        (at.us, event)
        for at, event in minute.view.events_of_all("ha_lock_acquired")
        if event.fields.get("lock") == lock and since_us <= at.us <= minute.offset(-45)
    ]
    if not acquired:
        return ()
    _, last = max(acquired, key=lambda dated: dated[0])
    return (*last.evidence[:1], *refusal) if last.node != minute.node else ()


def _disk_stalled(minute: _LastMinute) -> Lines:
    """Return the hung tasks that were waiting for a local disk while the network was working."""
    hung = (
        each for each in minute.events(-180, 15, "hung_task") if each.fields.get("comm", "").startswith(_DISK_WRITERS)
    )
    return first_lines(hung, 2) if minute.warnings and _is_network_sound(minute) else ()


def _corosync_silent(minute: _LastMinute) -> Lines:
    """Return the lines by which peers dropped a node that kept logging, while its own corosync noticed nothing.

    The numbers are offsets in seconds from the watchdog expiry. `minute.warnings` is empty if watchdog-mux logged
    neither the expiry nor a warning of it.
    """
    has_noticed = minute.events(-90, 0, *_RING_ERRORS, *_LINK_ERRORS, "totem_membership_changed")
    if not minute.warnings or has_noticed or not minute.is_observed(minute.node):
        return ()
    losses = losses_by_start(minute.view, minute.node).between(minute.offset(-70) + 1, minute.offset(-20) - 1)
    return first_lines(losses, 1)


def _daemon_silent(minute: _LastMinute) -> Lines:
    """Return the watchdog warning if the HA daemons logged no error and the network was working."""
    is_silent = not minute.events(-70, 0, *_CLIENT_ERRORS, *_SEND_ERRORS) and _is_network_sound(minute)
    return first_lines(minute.warnings, 1) if is_silent else ()


_MECHANISMS: tuple[tuple[str, Callable[[_LastMinute], Lines]], ...] = (
    ("client_died", _client_died),
    ("clock_step", _clock_stepped),
    ("pmxcfs_dead", _pmxcfs_dead),
    ("corosync_down", _corosync_down),
    ("no_quorum", _quorum_lost_first),
    ("no_links", _links_lost_last),
    ("membership_incomplete", _membership_incomplete),
    ("retransmits", _endless_retransmits),
    ("token_losses", _token_losses),
    ("stalled_then_no_quorum", _stalled_before_quorum_loss),
    ("no_quorum", _quorum_lost_later),
    ("pmxcfs_blocked", _pmxcfs_blocked),
    ("lock_taken", _lock_taken),
    ("lock_refused", _lock_refused),
    ("disk_stalled", _disk_stalled),
    ("corosync_silent", _corosync_silent),
    ("daemon_silent", _daemon_silent),
)
"""The first entry that the logs show is the mechanism, because each can also produce the signs of those after it."""


def _is_network_sound(minute: _LastMinute) -> bool:
    """Return whether links, token and quorum were undisturbed when the updates stopped.

    The numbers are offsets in seconds from the watchdog expiry. `minute.warnings` is empty if watchdog-mux logged
    neither the expiry nor a warning of it.
    """
    # Without a line of the expiry, the lines that show the fault may be the ones that did not reach the disk.
    is_end_logged = bool(minute.warnings or _pmxcfs_dead(minute))
    if not is_end_logged or not minute.had_quorum:
        return False
    last_s = -20 if minute.warnings else 0
    if minute.events(-75, last_s, *_RING_ERRORS, *_LINK_ERRORS) or _membership_incomplete(minute):
        return False
    return not any(minute.events(-75, last_s, *_RING_ERRORS, node=peer) for peer in minute.peers)


@remembered
def _events_by_time(view: TimelineIndex, node: str, program: str) -> TimeSequence[Event]:
    return TimeSequence(view.events_of_program(node, program), lambda event: event.at)


def _late_daemon(minute: _LastMinute) -> str:
    """Return `LRM` or `CRM` if a line with the PID of the late client shows which of them it is."""
    client = minute.warnings[0].fields.get("client") if minute.warnings else ""
    since_us = minute.boot.start.us if minute.boot.start else 0
    for program, daemon in _DAEMONS.items() if client else ():
        lines = first_lines(_events_by_time(minute.view, minute.node, program).between(since_us, minute.expiry.us), 200)
        if any(f"{program}[{client}]" in line.text for line in lines):
            return daemon
    return ""


def _survivors(minute: _LastMinute) -> dict[str, str]:
    """Return the peers that stayed up because they kept quorum, and those whose LRM had not armed the watchdog.

    A peer with an unarmed watchdog is listed as `unarmed` only if it would otherwise have been reset, because it lost
    quorum or logged at least ten corosync errors or membership changes.
    """
    quorate, unarmed = [], []
    for peer in minute.peers:
        # A partial log that has the new membership would also have a loss of quorum, which corosync logs with it.
        is_observed = minute.is_observed(peer) or bool(minute.events(-70, -10, "corosync_members", node=peer))
        if not is_observed or not _stayed_up(minute, peer):
            continue
        armed_states = (watchdog_armed_at(minute.view, peer, minute.expiry.plus(offset)) for offset in (-60, 0))
        is_unarmed = all(each is False for each in armed_states)
        is_inquorate = bool(minute.without_quorum(-70, 30, peer))
        is_blocked = len(minute.events(-70, -10, *_RING_ERRORS, "totem_membership_changed", node=peer)) >= 10
        if is_unarmed and (is_inquorate or is_blocked):
            unarmed.append(peer)
        elif not is_inquorate and not minute.events(-70, 30, "corosync_stopped", node=peer):
            quorate.append(peer)
    return {"quorate": " ".join(quorate), "unarmed": " ".join(unarmed)}


def _stayed_up(minute: _LastMinute, peer: str) -> bool:
    """Return whether a peer kept running past the expiry and its own watchdog did not expire.

    The numbers are offsets in seconds from the watchdog expiry.
    """
    boot = minute.view.boot_at(peer, minute.expiry.plus(-60))
    if boot is None or boot.end is None or minute.events(-70, 180, *_FINAL_EXPIRIES, node=peer):
        return False
    # An unclean end within three minutes may be a reset by the same fault, so it needs a longer margin.
    return boot.end.us >= minute.offset(30 if boot.manner in (BootManner.OPEN, BootManner.CLEAN) else 180)
