"""Finds NICs that hang, drop off their bus, lose their links or their speed, or are taken by PCI passthrough."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, open_span
from pveforensics.history.episodes import (
    Episode,
    NodeEpisodes,
    events_of_kinds,
    is_due_to_shutdown,
    is_starting,
    is_stopping,
)
from pveforensics.history.guests.bridges import bridges_without_uplink
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.network.card_names import card_of
from pveforensics.history.network.carriers import BACK, LOST, SETUP_TAKES_US, carriers_of, interface_of, link_ups
from pveforensics.history.undated_lines import uptime_us
from pveforensics.index.by_node import (
    boot_end_after,
    first_field,
    first_lines,
    for_every_node,
    group_neighbours,
    remembered,
)
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, Boot, BootManner, ClosedBy, Event, Evidence, Interval, join_names
from pveforensics.model.actions import NETWORKING
from pveforensics.resources import read_table
from pveforensics.setup.dated import setup_of
from pveforensics.setup.management import interfaces_with_gateway
from pveforensics.setup.service_table import unit_named_by
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant

HANGS: dict[str, str] = read_table(__file__, "network_signs.toml")["hangs"]
"""The condition of the NIC that each kind of event shows, with the most severe one last."""

STOPS = ("reset_failed", "recovery_mode", "removed", "overheated")
"""The conditions in which a NIC is silent until its link is up again or the node restarts."""

UNBOUND = "nic_unbound"

_EFFECTS_OF_LOST_LINK = (
    "knet_link_down",
    "knet_no_active_links",
    "totem_token_lost",
    "corosync_quorum_lost",
    "pmxcfs_quorum_lost",
    "storage.nfs_down",
    "storage.cifs_down",
    "storage.iscsi_down",
    "storage.offline",
)

CARDS_START_US = 4 * MINUTE
"""NICs are reconfigured repeatedly for this long after a boot, until the last service is running."""
_RENEGOTIATION_S = 30

_HANG_QUIET_US = 10 * MINUTE  # A NIC that hangs reports it again within minutes, until it is reset.
RESET_HOLDS_US = 20 * SECOND  # A driver has noticed within this time that its reset did not help.
_EXCERPT_GAP_US = DAY  # An excerpt may show only the first and the last message of a hang this long.

LEAST_FLAPS = 3  # Moving a cable or reconfiguring the network drops a link once or twice.

_PORT_SETUP_US = MINUTE  # With STP, a new bridge port needs half of this time before it forwards.

_LEAST_OCCASIONS = 3
_LEAST_PORTS = 2
_LEAST_SHARE = 0.8
"""A NIC is suspect if its ports drop together this often, and that makes up this share of the node's losses."""

_PORT = LazyPattern(r"(?P<card>en(?:p\d+|s\d+|o\d+)(?:s\d+)?)f\d+(?:np\d+)?(?:d\d+)?$")
"""Matches the udev name of one port of a multi-port NIC, such as `enp3s0f1` (systemd.net-naming-scheme(7))."""

NOTHING_TOLD = {
    "peers": "",
    "links": "",
    "numbers": "",
    "token_losses": "0",
    "token_warnings": "0",
    "memberships": "0",
    "retransmits": "0",
    "flaps": "0",
    "redundancy": "unknown",
    "quorum": "unknown",
    "explained_by": "",
    "decided": "no",
    "nic": "",
    "drops": "0",
    "closed_by": ClosedBy.LAST_MESSAGE,
}
"""The default fields of a `network_trouble` that is known only from a NIC message or a quoted line."""

_SPEED = LazyPattern(r"(?P<number>\d{1,6}(?:\.\d)?) ?(?P<unit>[MG])b", re.IGNORECASE)
_GIGABIT = 1000
"""The speed in Mbit/s that a NIC is assumed to have had if no earlier line states one."""

_SHORTEST_SLOWDOWN_US = MINUTE  # Ports pass through lower speeds while the device at the other end restarts.


def network_trouble(
    node: str, start: Instant | None, end: Instant | None, lines: tuple[Evidence, ...], **details: str
) -> Interval:
    """Return a `network_trouble` interval with the given details and defaults for all other fields."""
    return Interval(
        f"node:{node}", "network_trouble", start, end, {**NOTHING_TOLD, "reporters": node, **details}, lines
    )


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the problems of a node's NICs.

    These are `card:<interface>@<n>` hung and taken (by a `guest`), `card:<name>@<n>` cut_off, and `node:<n>`
    network_trouble with the shape `nic`.
    """
    return (
        *_hang_intervals(view, node),
        *_unbound_intervals(view, node),
        *_cards_losing_ports_together(view, node),
        *_link_failures_without_dated_loss(view, node),
    )


def _hang_intervals(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when a NIC hung, was reset by its driver, or stopped."""
    episodes = NodeEpisodes(view, node, _HANG_QUIET_US)
    for at, event in events_of_kinds(view, node, *HANGS, BACK):
        card = card_of(view, node, event)
        key = (f"card:{card['card']}@{node}", "hung")
        open_hang = episodes.going_on.get(key)
        if event.kind == BACK:
            if open_hang is not None and open_hang.fields["stop"]:
                episodes.end(key, at, ClosedBy.UP)
            elif open_hang is not None and _has_ended_hang(view, node, open_hang, at):
                episodes.recover(key, event)
            elif open_hang is not None:
                open_hang.note_lapse()  # The NIC works again, but it may hang again as part of this episode.
            continue
        # A first reset is harmless during a boot, when drivers set up their NICs. It is also harmless after a loss of
        # carrier with packets still queued, which is a matter of the cable.
        is_first_reset = event.kind == "net.nic_reset" and open_hang is None
        losses = carriers_of(view, node).during(at.us - 10 * SECOND, at.us) if at else ()
        was_unplugged = any(loss.interface == card["card"] for loss in losses)
        if is_first_reset and (was_unplugged or is_starting(view, node, at)):
            continue
        # A NIC that is known only by its PCI address has no interface name to report.
        interface = "" if card["card"] == event.fields.get("pci") else card["card"]
        _bridge_gap_of_excerpt(view, node, open_hang, at)
        fields = {**card, "interface": interface, "how": HANGS[event.kind], "has_gap": "", "intermittent": ""}
        _note_hang(episodes.add(at, event, *key, fields), event, card["driver"])
    return episodes.close()


def _has_ended_hang(view: TimelineIndex, node: str, hang: Episode, back: Instant | None) -> bool:
    """Return whether a link came up right after the last message about a hang, and the node then ran without another."""
    if back is None or hang.last is None or not 0 <= back.us - hang.last.us <= MINUTE:
        return False
    later = view.events_between(node, back.us + 1, back.us + _HANG_QUIET_US, *HANGS)
    has_hung_again = any(card_of(view, node, fault)["card"] == hang.fields["card"] for _, fault in later)
    return not has_hung_again and has_link_held(view, node, back)


def has_link_held(view: TimelineIndex, node: str, back: Instant) -> bool:
    """Return whether a boot and its log went on for long enough after a reset to show that the NIC hangs again."""
    until = boot_end_after(view, node, back) or view.last_sign(node)
    return until is not None and until.us - back.us > RESET_HOLDS_US


def _bridge_gap_of_excerpt(view: TimelineIndex, node: str, hang: Episode | None, at: Instant | None) -> None:
    """Keep a NIC's hang open across a gap in the logs, up to its next hang message at `at`.

    A long silence normally ends a hang, but an excerpt may show only its first and last message. The hang is extended
    and marked with `has_gap` if the NIC showed no recovery, the logs do not cover the time after the previous message,
    and both messages are from the same boot and at most a day apart.
    """
    if hang is None or hang.last is None or at is None or LAPSED_AT in hang.fields:
        return
    is_gap = hang.quiet_us < at.us - hang.last.us <= _EXCERPT_GAP_US
    if not is_gap or view.covered(node, hang.last, hang.last.plus(_HANG_QUIET_US / SECOND)):
        return
    if boot_end_after(view, node, hang.last) == boot_end_after(view, node, at):
        hang.last = at
        hang.fields["has_gap"] = "yes"


def _note_hang(episode: Episode, event: Event, driver: str) -> None:
    """Update the episode of a hanging NIC with its latest message.

    The field `how` keeps the most severe condition so far. The field `LAPSED_AT`, which `note_lapse` sets, means that
    the fault may be over, so it is removed whenever a message shows that the fault persists.
    """
    fields = episode.fields
    if event.at is not None:  # An undated copy of a line does not show that the NIC hung again.
        fields.pop(LAPSED_AT, None)
    fields["how"] = max(fields["how"], HANGS[event.kind], key=tuple(HANGS.values()).index)
    fields["stop"] = fields["how"] if fields["how"] in STOPS else ""
    if fields["stop"] == "removed" and not fields["pci"]:
        fields["stop"] = "unplugged"
    fields["fault"], fields["condition"] = ("stopped", "down") if fields["stop"] else ("hung", "hung")
    fields["driver"] = fields["driver"] or driver
    is_reset_repeatedly = fields["how"] == "reset" and episode.count > 1
    fields["intermittent"] = "yes" if is_reset_repeatedly or fields["has_gap"] else ""
    if event.kind == "net.nic_reset":
        episode.note_lapse()  # The reset may have worked, so only another hang shows that the fault persists.
    if fields["stop"]:
        fields.pop(LAPSED_AT, None)
        episode.quiet_us = FOREVER_US


def _unbound_intervals(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when a NIC was unbound from its driver while the node kept running, as for PCI passthrough."""
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    for at, event in events_of_kinds(view, node, UNBOUND, BACK):
        card = card_of(view, node, event)
        if event.kind == BACK:
            key = (f"card:{card['card']}@{node}", "taken")
            taken = episodes.going_on.get(key)
            if taken is not None and taken.last is not None and at is not None and at.us - taken.last.us <= MINUTE:
                del episodes.going_on[key]  # The driver was only reloaded.
            episodes.end(key, at, ClosedBy.UP)
            continue
        if not is_stopping(view, node, at) and not is_starting(view, node, at):
            # Name the VM that was being started at that time, if there was exactly one.
            tasks = view.events_between(node, at.us - MINUTE, at.us, "task.start") if at is not None else ()
            starts = {task.fields.get("tid", "") for _, task in tasks if task.fields.get("type") == "qmstart"}
            guest = f"vm:{starts.pop()}" if len(starts) == 1 else ""
            episodes.add(at, event, f"card:{card['card']}@{node}", "taken", {**card, "guest": guest})
    return episodes.leave_open()


# --- links that are lost ---------------------------------------------------------------------------


def _was_spare(view: TimelineIndex, node: str, event: Event) -> bool:
    """Return whether nothing used a NIC. One that has failed is often taken out of its bridge afterward."""
    nic = interface_of(event)
    is_spare = bool(setup_of(view).is_spare(node, nic, event.at).value)
    return is_spare and not (event.at and bridges_without_uplink(view, node, nic, event.at))


def explain_lost_link(view: TimelineIndex, node: str, event: Event) -> str:
    """Return why a lost link is harmless, or the empty text if it is not.

    The reasons are `startup` (the node boots), `planned_stop` (it or its direct peer shuts down), `reload` (new network
    settings are applied) and `unused` (nothing uses the NIC).
    """
    at = event.at
    if _is_loss_of_startup(view, node, event) and not is_due_to_shutdown(view, node, at):
        return "startup"
    if _was_spare(view, node, event):
        return "unused"
    if at is None:
        return ""
    if is_due_to_shutdown(view, node, at) or _ends_at_restarted_node(view, node, interface_of(event), at):
        return "planned_stop"
    is_reload = any(begin <= at.us <= end for begin, end in _reloads(view, node))
    restarts = _restarts(view, node) if event.kind == "bridge_port_down" else ()
    if not is_reload and not any(begin <= at.us <= end for begin, end in restarts):
        return ""
    # A reload explains a lost carrier only if the link returns within a minute. Otherwise the fault outlasted it.
    has_returned = carriers_of(view, node).down_until_us(interface_of(event), at) <= at.us + MINUTE
    return "reload" if (is_reload and event.kind != LOST) or has_returned else ""


def _is_loss_of_startup(view: TimelineIndex, node: str, event: Event) -> bool:
    """Return whether a link was lost soon after a boot, unless it stayed down although it had worked or was needed."""
    uptime, at = uptime_us(event), event.at
    boot = view.starts_of_boots(node).after(at.us - CARDS_START_US - 1) if at else None
    if at is None or boot is None or boot.us > at.us + SECOND:
        return (uptime is not None and uptime <= CARDS_START_US) or _is_first_negotiation(view, node, event)
    port = interface_of(event)
    returns = link_ups(view, node).get(port)
    if event.kind != LOST or returns is None:
        return True
    if not returns.any_between(boot.us, at.us - 1):
        return not _has_uplink_stayed_down(view, node, event)
    could_show_return = view.covered(node, at, at.plus(_RENEGOTIATION_S))
    return not could_show_return or carriers_of(view, node).down_until_us(port, at) <= at.us + CARDS_START_US


def _has_uplink_stayed_down(view: TimelineIndex, node: str, loss: Event) -> bool:
    """Return whether a needed port, or its whole bond, stayed down for longer than a startup takes.

    Silence counts only for a NIC that logs its link at other times.
    """
    port, at = interface_of(loss), loss.at
    if at is None:
        return False
    settled = at.plus(CARDS_START_US / SECOND)
    boot_end = boot_end_after(view, node, at)
    has_kept_running = view.covered(node, at, settled) and (boot_end is None or settled < boot_end)
    returns = link_ups(view, node).get(port)
    uplink = setup_of(view).bond_of(node, port, at).value or port
    if returns is None or not has_kept_running or carriers_of(view, node).down_until_us(uplink, at) <= settled.us:
        return False
    return _is_needed_after_boot(view, node, uplink, at, returns)


def _is_needed_after_boot(view: TimelineIndex, node: str, uplink: str, at: Instant, returns: SortedTimes) -> bool:
    """Return whether an uplink leads to the gateway, or had a link in the previous boot and serves guests in use.

    Any other one may have no cable on purpose.
    """
    bridges = bridges_without_uplink(view, node, uplink, at)
    if not interfaces_with_gateway(view, node).isdisjoint((uplink, *bridges)):
        return True
    earlier = [start.us for start in view.starts_of_boots(node).at if start.us <= at.us]
    previous_boot_us = earlier[-2] if len(earlier) > 1 else 0
    if not returns.any_between(previous_boot_us, at.us):
        return False
    guests = setup_of(view).guests_behind(sorted(bridges), at)
    tasks = (task for sid in guests for task in requests_between(view, sid, previous_boot_us, at.us + CARDS_START_US))
    return any(task.node == node and task.type in STARTING_TASKS for task in tasks)


def _is_first_negotiation(view: TimelineIndex, node: str, loss: Event) -> bool:
    """Return whether a NIC was just being set up, and then got its link. An excerpt may lack the start of that boot."""
    port = interface_of(loss)
    returns = link_ups(view, node).get(port)
    if loss.at is None or returns is None:
        return False
    if carriers_of(view, node).down_until_us(port, loss.at) > loss.at.us + _RENEGOTIATION_S * SECOND:
        return False
    since_us = loss.at.us - SETUP_TAKES_US
    if returns.any_between(since_us, loss.at.us - 1):
        return False
    lines = view.events_between(node, since_us, loss.at.us, "net.nic_opened", "bridge_port_state", "bridge_port_down")
    if any(line.kind == "net.nic_opened" and interface_of(line) in ("", port) for _, line in lines):
        return True
    # A port that joins a bridge is blocking, and may then be disabled. One that has its link goes on to forwarding.
    states = [line.fields.get("state", "disabled") for _, line in lines if interface_of(line) == port]
    return states[-1:] == ["blocking"] or states[-2:] == ["blocking", "disabled"]


@remembered
def boots_by_absence(view: TimelineIndex) -> SpanIndex[Boot]:
    """Return the boots that have ended, by the time from their end to the next boot."""
    ended = (boot for boot in view.boots if boot.has_ended and boot.end is not None)
    return SpanIndex(ended, lambda boot: open_span(boot.end, boot.next_start))


def _ends_at_restarted_node(view: TimelineIndex, node: str, nic: str, lost: Instant) -> bool:
    """Return whether the cable seems to lead directly to a node that was shut down cleanly.

    That is assumed if the link went down when that node did, and came up again with it.
    """
    carriers = carriers_of(view, node)
    for boot in boots_by_absence(view).touching(lost.us - CARDS_START_US, lost.us + 10 * SECOND):
        if boot.node == node or boot.manner != BootManner.CLEAN or boot.end is None:
            continue
        first_us, last_us = boot.end.us - 10 * SECOND, boot.end.us + MINUTE
        peer_up_us = boot.next_start.us if boot.next_start is not None else FOREVER_US
        # A link flaps while the other end boots, and the firmware brings it up before the kernel does.
        is_with_peer = lost.us <= last_us or lost.us >= peer_up_us - 10 * MINUTE
        own = (loss for loss in carriers.during(first_us, last_us) if loss.interface == nic)
        went_down = any(loss.start.us >= first_us for loss in own)
        if is_with_peer and went_down and carriers.down_until_us(nic, lost) <= peer_up_us + CARDS_START_US:
            return True
    return False


@remembered
def _reloads(view: TimelineIndex, node: str) -> tuple[tuple[int, int], ...]:
    """Return the spans in which network settings were applied, which resets the changed NICs."""
    tasks = [
        (at.us, event.fields["upid"], event.kind)
        for at, event in view.dated_events(node, "task.start", "task.end")
        if (event.fields.get("type"), event.fields.get("tid")) == ("srvreload", "networking")
    ]
    ends = {upid: at for at, upid, kind in tasks if kind == "task.end"}
    # A NIC needs a few seconds to negotiate its link, and its driver may log that late.
    logged = (
        (at - SECOND, ends.get(upid, at + MINUTE) + 10 * SECOND) for at, upid, kind in tasks if kind == "task.start"
    )
    # A typed command has no time, but the log that is printed next ends with its effects.
    typed = ((log.end.us - MINUTE, log.end.us) for log in view.coverage_of(node) if log.follows_network_restart)
    return (*logged, *typed)


@remembered
def _restarts(view: TimelineIndex, node: str) -> tuple[tuple[int, int], ...]:
    """Return the spans in which networking.service deleted or created the bridges, which disables their ports."""
    changes = view.dated_events(node, "service.stopped", "service.started")
    own = [(at.us, event.kind) for at, event in changes if unit_named_by(event) == NETWORKING]
    # Both the beginning and the end of a stop are logged. A restart that takes longer has left the network down.
    return tuple(
        (since, until + SETUP_TAKES_US)
        for (since, kind), (until, _) in pairwise(own)
        if kind == "service.stopped" and until - since <= _PORT_SETUP_US
    )


def _cards_losing_ports_together(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield each NIC whose ports repeatedly lose their links together, while the other NICs keep theirs."""
    losses = (
        (at, event)
        for at, event in view.dated_events(node, LOST)
        if not is_starting(view, node, at) and not is_stopping(view, node, at)
    )
    occasions = list(group_neighbours(losses, lambda group, loss: loss[0].us - group[0][0].us <= 10 * SECOND))
    by_card = group_by_key((_card_with_several_ports([event for _, event in losses]), losses) for losses in occasions)
    for card, own_occasions in by_card.items():
        if card and len(own_occasions) >= max(_LEAST_OCCASIONS, _LEAST_SHARE * len(occasions)):
            yield _cut_off_interval(node, card, own_occasions)


def _card_with_several_ports(losses: Sequence[Event]) -> str:
    """Return the NIC that all of these losses belong to if they affect several of its ports, or the empty text."""
    cards = {_card_of_port(event) for event in losses}
    ports = {event.fields.get("ifname") for event in losses}
    return cards.pop() if len(cards) == 1 and len(ports) >= _LEAST_PORTS else ""


def _cut_off_interval(node: str, card: str, occasions: Sequence[Sequence[tuple[Instant, Event]]]) -> Interval:
    """Return the interval from the first to the last time that the ports of a NIC lost their links together."""
    ports = sorted({event.fields.get("ifname", "") for occasion in occasions for _, event in occasion})
    fields = {
        "card": card,
        "ports": join_names(ports, 8),
        "number": str(len(ports)),
        "count": str(len(occasions)),
        "closed_by": ClosedBy.LAST_MESSAGE,
    }
    cited = (event for occasion in occasions[:6] for _, event in occasion[:2])
    lines = tuple(line for event in cited for line in event.evidence[:1])
    start, _ = occasions[0][0]
    end, _ = occasions[-1][-1]
    return Interval(f"card:{card}@{node}", "cut_off", start, end, fields, lines)


def _card_of_port(event: Event) -> str:
    """Return the NIC of a port by its PCI address without the function, or by its name; empty if neither shows it."""
    if pci := event.fields.get("pci"):
        return pci.rpartition(".")[0]
    found = _PORT.match(event.fields.get("ifname", ""))
    return found["card"] if found else ""


def _link_failures_without_dated_loss(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the link failures of a node whose NIC drivers logged no link loss with a timestamp.

    The evidence is then an undated `dmesg` or the messages of a bridge. A bond that lost all of its ports is reported
    first. Otherwise the result is the NICs that lost their links. The list is empty if a dated loss exists.
    """
    if any(view.dated_events(node, LOST)):
        return []
    undated = (event for event in view.events_of(node, "bond_all_slaves_down") if event.at is None)
    dead_bonds = [event for event in undated if not explain_lost_link(view, node, event)]
    if dead_bonds:
        # One such line is enough, because no port is left that could carry a packet.
        details = {"shape": "nic", "nic": dead_bonds[0].fields.get("bond", ""), "drops": "1", "times": ""}
        return [network_trouble(node, None, None, first_lines(dead_bonds, 4), **details)]
    # A single loss means nothing in a log of months, but it matters in a few lines that somebody selected.
    least = LEAST_FLAPS if _is_long_kernel_log(view, node) else 1
    # The driver's messages take precedence, because the bridge only reacts to them.
    return _flaps(view, node, LOST, least) or _flaps(view, node, "bridge_port_down", LEAST_FLAPS)


def is_failure_of_port(view: TimelineIndex, node: str, loss: Event) -> bool:
    """Return whether a port went down for a fault. Most drivers log nothing if a boot finds no link."""
    reason = explain_lost_link(view, node, loss)
    return not reason or (reason == "startup" and _has_uplink_stayed_down(view, node, loss))


def _is_long_kernel_log(view: TimelineIndex, node: str) -> bool:
    """Return whether the link messages are from a log that reaches back to the boot or is longer than an excerpt."""
    changes = view.events_of(node, LOST, BACK)
    if not changes:
        return False
    long_files = {source.path for source in view.timeline.sources if source.lines > 200}
    for event in changes:
        uptime = uptime_us(event)
        if (uptime is not None and uptime <= CARDS_START_US) or event.evidence[0].path in long_files:
            return True
    return False


def _flaps(view: TimelineIndex, node: str, kind: str, least: int) -> list[Interval]:
    """Return the flapping of each NIC that at least `least` unexplained events of one kind show."""
    by_card: dict[str, list[Event]] = defaultdict(list)
    effects = (event for event in view.events_of(node, *_EFFECTS_OF_LOST_LINK) if event.at is None)
    files_with_effect = {event.evidence[0].path for event in effects}
    for event in view.events_of(node, kind):
        # Without a timestamp or an uptime, the line may be from the boot, unless it was pasted with its effect.
        is_timed = event.at is not None or uptime_us(event) is not None
        if (is_timed or event.evidence[0].path in files_with_effect) and not explain_lost_link(view, node, event):
            by_card[first_field(event, "ifname", "ifname2")].append(event)
    return [flaps for card, losses in by_card.items() for flaps in _flaps_of_card(node, card, losses, least)]


def _flaps_of_card(node: str, card: str, lost: Sequence[Event], least: int) -> Iterator[Interval]:
    """Yield an interval for each period in which the link of one NIC went down at least `least` times.

    Losses at most an hour apart form one period. If no loss is dated, all of them form one period without times.
    """
    dated = ((event.at, event) for event in lost if event.at is not None)
    groups = group_neighbours(dated, lambda group, item: item[0].us - group[-1][0].us <= HOUR)
    stretches = [[event for _, event in group] for group in groups]
    if not stretches:
        # The same undated line may appear in several files.
        by_text = {event.evidence[0].text: event for event in lost}
        stretches = [list(by_text.values())]
    for stretch in stretches:
        drops = sum(event.count for event in stretch)
        end = stretch[-1].last or stretch[-1].at
        if drops >= least:
            details = {"shape": "nic", "nic": card, "drops": str(drops), "times": f"{drops} times" if drops > 1 else ""}
            yield network_trouble(node, stretch[0].at, end, first_lines(stretch, 6), **details)


class _LinkUp(NamedTuple):
    """A link that came up, with its speed in Mbit/s and whether it had been lost without a harmless reason."""

    at: Instant
    event: Event
    speed: int
    is_after_fault: bool


@for_every_node
def track_link_speeds(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `card:<interface>@<n>` slowed if a link came back slower, as it does over a damaged cable or port."""
    by_card = group_by_key((interface_of(up.event), up) for up in _logged_speeds(view, node))
    for card, ups in by_card.items():
        if card:
            yield from _slow_periods(view, node, card, ups)


def _logged_speeds(view: TimelineIndex, node: str) -> Iterator[_LinkUp]:
    """Yield each time that the link of a NIC came up with a stated speed."""
    for at, event in view.dated_events(node, BACK):
        found = _SPEED.search(event.fields.get("speed", ""))
        # A NIC drops to a low speed for Wake-on-LAN when its node shuts down.
        if found and not is_stopping(view, node, at):
            speed = float(found["number"]) * (_GIGABIT if found["unit"].upper() == "G" else 1)
            loss = carriers_of(view, node).loss_at(interface_of(event), at)
            is_after_fault = loss is not None and not explain_lost_link(view, node, loss.event)
            yield _LinkUp(at, event, round(speed), is_after_fault)


def _slow_periods(view: TimelineIndex, node: str, card: str, ups: Sequence[_LinkUp]) -> Iterator[Interval]:
    """Yield the periods from a link loss after which the NIC was slower, until it reached its former speed."""
    former: _LinkUp | None = None
    slow: _LinkUp | None = None
    for up in ups:
        is_slower = up.speed < (former.speed if former else _GIGABIT)
        if slow is None and is_slower and up.is_after_fault:
            slow = up
        elif slow is None:
            former = up
        elif not is_slower:
            if up.at.us - slow.at.us >= _SHORTEST_SLOWDOWN_US:
                yield _slow_interval(node, card, former, slow, up)
            former, slow = up, None
    last_sign = view.last_sign(node)
    if slow is not None and last_sign is not None and last_sign.us - slow.at.us >= _SHORTEST_SLOWDOWN_US:
        yield _slow_interval(node, card, former, slow, None)


def _slow_interval(node: str, card: str, former: _LinkUp | None, slow: _LinkUp, restored: _LinkUp | None) -> Interval:
    fields = {"card": card, "speed": _speed_words(slow.speed), "before": _speed_words(former.speed) if former else ""}
    if restored is not None:
        fields["closed_by"] = ClosedBy.UP
    lines = tuple(line for up in (slow, former, restored) if up is not None for line in up.event.evidence[:1])
    return Interval(f"card:{card}@{node}", "slowed", slow.at, restored.at if restored else None, fields, lines)


def _speed_words(speed: int) -> str:
    return f"{speed / _GIGABIT:g} Gbit/s" if speed >= _GIGABIT else f"{speed} Mbit/s"
